/* SPDX-License-Identifier: Apache-2.0
 *
 * endpoint.h - where a node listens, as people write it.
 */
#ifndef VT_API_ENDPOINT_H
#define VT_API_ENDPOINT_H

#include "base/status.h"

struct vt_endpoint {
    char url[200];    /* "http://host:7201/prefix", no slash at the end */
    char socket[108]; /* path of a unix socket, "" = none */
    int is_tls;
    int is_local; /* loopback or a unix socket */
};

/* host:port, http://host:port, https://host[:port] or unix:/path. The first
 * three may end in a path prefix, and then http:// needs no port either.
 * Returns VT_OK, VT_E_INVALID with the text and these forms. */
vt_status vt_endpoint_parse(const char *text, struct vt_endpoint *out,
                            struct vt_err *err);

/* Returns 1 for several nodes with commas between them. */
int vt_endpoint_is_list(const char *nodes);
/* Returns 1 if `nodes`, one or a list, has that node in any spelling. */
int vt_endpoint_is_among(const char *node, const char *nodes);

#endif
