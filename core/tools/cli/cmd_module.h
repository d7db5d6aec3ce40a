/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_module.h - the functions behind the `commands` of the schemas, whose rows
 * are generated. Each returns an exit code. Thread: main.
 */
#ifndef VT_CLI_CMD_MODULE_H
#define VT_CLI_CMD_MODULE_H

#include "cli/cli.h"

#define LOOKUP_OPTIONS                                                         \
    CHAIN, TIMEOUT, FLAG("proof", "print a proof that can be verified offline")
#define SCAN_OPTIONS                                                           \
    CHAIN, COUNT("count", "50", "1..200", "entries on a page"),                \
        TEXT("after", "", "CURSOR", VT_COMPLETE_NONE,                          \
             "`next` of the last page")

/* The arguments are the fields in order; an optional text is an option. */
int vt_cli_module_send(struct vt_cli *cli, uint16_t kind);
/* The arguments are the parts of the key. For `verify`, a proof follows. */
int vt_cli_module_query(struct vt_cli *cli, const char *method);
int vt_cli_module_verify(struct vt_cli *cli, const char *method);

#endif
