/* SPDX-License-Identifier: Apache-2.0
 *
 * routes.h - what each of the two origins serves, and to whom.
 *
 * Thread: the server's.
 */
#ifndef WEB_ROUTES_H
#define WEB_ROUTES_H

#include "branding.h"
#include "enrolment.h"
#include "index.h"
#include "viewers.h"

#include <limits.h>

#define WEB_ORIGIN_SIZE 208u

enum web_site { WEB_MAIN, WEB_WALLET, WEB_SITES };

struct web_routes {
    char origins[WEB_SITES][WEB_ORIGIN_SIZE]; /* as "SCHEME://HOST[:PORT]" */
    char pages[PATH_MAX];
    char faucet[PATH_MAX]; /* "" on all but development networks */
    struct web_upstream *upstream;
    struct web_viewers *viewers;
    struct web_index *index;
    struct web_enrolment *enrolment; /* or NULL */
    struct web_branding branding;
};

/* Does the request's Host name that site? */
int web_is_for(const struct web_routes *routes, enum web_site site,
               const struct vt_http_call *request);
/* Takes the request over. */
void web_route(const struct web_routes *routes, enum web_site site,
               struct vt_http_call *request);

#endif
