/* SPDX-License-Identifier: Apache-2.0
 *
 * sign_in.h - bearer tokens that an account signs for itself.
 *
 * A token is a transaction envelope that no chain accepts, so every signer can
 * make one without a node. docs/sign-in.md has its format.
 * Arguments are borrowed. Thread: any, but a cache belongs to one thread.
 */
#ifndef VT_API_SIGN_IN_H
#define VT_API_SIGN_IN_H

#include "plugin/host.h"

#define VT_SIGN_IN_PREFIX "vts_"
#define VT_SIGN_IN_CACHED 1024U
/* How far a browser's clock may be ahead of the node's. */
#define VT_SIGN_IN_SKEW_MS 600000

/* What a token proves. Whether `signer` rules `account` differs by chain. */
struct vt_sign_in {
    struct vt_address account, signer;
    int64_t issued_ms, expires_ms;
    struct vt_hash audience; /* see vt_sign_in_audience */
};

/* The tokens whose signatures were good. A zeroed one is empty. */
struct vt_sign_in_cache {
    struct {
        struct vt_hash token;
        struct vt_sign_in proven;
    } slots[VT_SIGN_IN_CACHED];
};

struct vt_sign_in_terms {
    const char *audiences; /* a list */
    int64_t now_ms, lifetime_max_ms;
    /* Fills in the schemes that may sign. It runs only for a new token. */
    void (*get_schemes)(void *ctx, struct vt_schemes *out);
    void *ctx;
};

/* Sets all of an envelope but its sender. It borrows `audience`. Returns VT_OK,
 * or VT_E_IO if the system has no random numbers. */
vt_status vt_sign_in_envelope(struct vt_view audience, int64_t now_ms,
                              int64_t expires_ms, struct vt_tx *out);
/* Returns the item of the list that the token is for, or an empty view. */
struct vt_view vt_sign_in_audience(const struct vt_sign_in *sign_in,
                                   const char *audiences);
int vt_is_sign_in_token(struct vt_view token);
/* Returns VT_OK; VT_E_DENIED or VT_E_STATE, with a text for the client. */
vt_status vt_sign_in_check(const struct vt_sign_in_terms *terms,
                           struct vt_sign_in_cache *cache, struct vt_view token,
                           struct vt_sign_in *out, struct vt_err *err);

#endif
