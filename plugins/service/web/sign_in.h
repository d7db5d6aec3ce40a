/* SPDX-License-Identifier: Apache-2.0
 *
 * sign_in.h - the page on which staff sign in with OpenID Connect. It alone may
 * contact the provider that the node names. Thread: the server's.
 */
#ifndef WEB_SIGN_IN_H
#define WEB_SIGN_IN_H

#include "../common/upstream.h"

#define WEB_SIGN_IN_PATH "/sign-in/"

/* Takes the request over. The folder of the pages must outlive upstream. */
void web_sign_in_serve(struct web_upstream *upstream, const char *folder,
                       struct vt_http_call *request);

#endif
