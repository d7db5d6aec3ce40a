/* SPDX-License-Identifier: Apache-2.0
 *
 * oidc.h - accepts the tokens of an OpenID Connect provider. A thread of its
 * own fetches the provider's keys, so no request waits for the provider.
 * Thread: loop.
 */
#ifndef VT_API_OIDC_H
#define VT_API_OIDC_H

#include "config/node_config.h"
#include "json/json.h"

struct vt_oidc;

/* Checks the options and contacts nobody. It borrows `config`. *out stays NULL
 * without an issuer. Returns VT_OK, VT_E_INVALID or VT_E_NOMEM. */
vt_status vt_oidc_new(const struct vt_node_config *config, struct vt_oidc **out,
                      struct vt_err *err);
void vt_oidc_free(struct vt_oidc *oidc); /* NULL is fine */
/* Starts to fetch the keys when that is due. Call it every second. */
void vt_oidc_on_clock(struct vt_oidc *oidc);
/* Returns VT_OK and the claims of a valid token, which the caller frees;
 * VT_E_DENIED; VT_E_STATE while its key may yet arrive. The text is meant for
 * the client. */
vt_status vt_oidc_check(struct vt_oidc *oidc, struct vt_view token,
                        struct vt_json **claims, struct vt_err *err);

#endif
