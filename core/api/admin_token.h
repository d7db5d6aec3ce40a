/* SPDX-License-Identifier: Apache-2.0
 *
 * admin_token.h - the token with which a local client administers a node that
 * is not exposed.
 *
 * The node writes a new one into its data folder at each start, and names the
 * file when it refuses a call. A stranger behind a proxy cannot read it.
 * Arguments are borrowed. Thread: any.
 */
#ifndef VT_API_ADMIN_TOKEN_H
#define VT_API_ADMIN_TOKEN_H

#include "api/endpoint.h"

#include <limits.h>

#define VT_ADMIN_TOKEN_SIZE 86U /* "vta_", 16 digits, "_", 64 digits, NUL */

/* A zeroed one matches no token. */
struct vt_admin_token {
    char path[PATH_MAX];
    char text[VT_ADMIN_TOKEN_SIZE];
};

/* Makes the token for the API at `endpoint`. A failure is only logged, because
 * a node must also start on a full disk. data_dir may be NULL. */
void vt_admin_token_write(struct vt_admin_token *token, const char *data_dir,
                          const char *endpoint);
void vt_admin_token_remove(struct vt_admin_token *token);
int vt_admin_token_matches(const struct vt_admin_token *token,
                           const char *presented);
/* For a client: reads the file that the node at `node` has named. Returns 0 and
 * leaves `out` alone unless it holds the token of a local node at that port or
 * socket, so that no server can ask for another file's content. */
int vt_admin_token_read(const char *path, const struct vt_endpoint *node,
                        char out[VT_ADMIN_TOKEN_SIZE]);

#endif
