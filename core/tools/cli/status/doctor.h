/* SPDX-License-Identifier: Apache-2.0
 *
 * doctor.h - the findings of `vtchain doctor`, and the examinations that
 * produce them. Thread: main.
 */
#ifndef VT_CLI_STATUS_DOCTOR_H
#define VT_CLI_STATUS_DOCTOR_H

#include "cli/cli.h"

struct vt_doctor {
    struct vt_cli *cli;
    struct vt_json_maker findings; /* an open array */
    unsigned errors;
};

struct vt_finding {
    const char *cause; /* stable name */
    const char *fix;
    const char *chain; /* NULL: the whole node */
    int is_warning;    /* it does not stop progress by itself */
};

/* Copies the finding. Its texts may come from a node and are sanitised. */
void vt_doctor_add(struct vt_doctor *doctor, struct vt_finding finding,
                   const char *fmt, ...) __attribute__((format(printf, 3, 4)));
/* Adds the two warnings of identity/trust.h unless they are empty. */
void vt_doctor_add_certificates(struct vt_doctor *doctor, const char *expiry,
                                const char *crl);

/* Examines a node through its API. Returns 0, or the exit code of a failed
 * call. */
int vt_doctor_ask_node(struct vt_doctor *doctor);

#endif
