/* SPDX-License-Identifier: Apache-2.0
 *
 * enrolment.h - answers the routes under /enrolment; see docs/enrolment.md.
 *
 *   request -> parse -> the node: who asks, and is she a registrar?
 *           -> the store's thread -> the loop: answer
 *
 * Thread: init to check, create and free, and the server's in between.
 */
#ifndef WEB_ENROLMENT_H
#define WEB_ENROLMENT_H

#include "../common/upstream.h"

#define WEB_ENROLMENT_PREFIX "/enrolment/"

struct web_enrolment;

struct web_enrolment_args {
    struct event_base *base;
    struct web_upstream *upstream; /* is freed before the enrolment */
    const struct sv_worker *worker;
    const char *path;   /* copied */
    const char *origin; /* of the pages; outlives the enrolment */
    uint64_t unfiled_max;
    uint64_t per_hour; /* from one network; at least 1 */
};

/* Tells whether a store can be at the path, and creates nothing. Returns VT_OK
 * or VT_E_INVALID. */
vt_status web_enrolment_check(const char *path, struct vt_err *err);
/* Opens the store. Returns VT_OK, VT_E_IO or VT_E_NOMEM. */
vt_status web_enrolment_new(const struct web_enrolment_args *args,
                            struct web_enrolment **out, struct vt_err *err);
/* Ends the requests that wait. NULL is fine. */
void web_enrolment_free(struct web_enrolment *enrolment);
/* Takes the request over. `verb` is its path after the prefix. `enrolment` is
 * NULL if the service has none. */
void web_enrolment_serve(struct web_enrolment *enrolment,
                         struct vt_http_call *request, const char *verb);

#endif
