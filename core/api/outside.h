/* SPDX-License-Identifier: Apache-2.0
 *
 * outside.h - HTTP requests of plugins to hosts that an operator has named:
 * vt.net/1 of vt/adapter.h and x.net/1 of vt/settlement.h.
 */
#ifndef VT_API_OUTSIDE_H
#define VT_API_OUTSIDE_H

#include <vt/settlement.h>

/* All borrowed. */
struct vt_outside {
    const char *hosts; /* "a.example, b.example:8443"; a port when it is not the
                          scheme's own; NULL allows all */
    const _Atomic int *stop; /* not 0: nobody waits for answers any more */
    uint32_t limit_ms;       /* of one request; 0 for half a minute */
    const char *ca_file;     /* trusted besides the system's CAs; or NULL */
};

/* As ask of struct vt_svc_net; ctx is the struct vt_outside. Thread: any. */
vt_status vt_outside_ask(void *ctx, const struct vt_net_request *request,
                         uint32_t *http_status, struct vt_sink *answer,
                         struct vt_err *err);
/* The same with more header fields: a name, its value, and so on up to NULL. */
vt_status vt_outside_ask_with(const struct vt_outside *outside,
                              const char *const *fields,
                              const struct vt_net_request *request,
                              uint32_t *http_status, struct vt_sink *answer,
                              struct vt_err *err);
/* As vt_outside_ask, for a caller that is never stopped. */
vt_status vt_outside_ask_hosts(const char *hosts,
                               const struct vt_net_request *request,
                               uint32_t *http_status, struct vt_sink *answer,
                               struct vt_err *err);

#endif
