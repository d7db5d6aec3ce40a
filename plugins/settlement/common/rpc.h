/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc.h - JSON-RPC calls to an outside node, through the host's vt.net/1.
 * Arguments are borrowed unless noted. Thread: pool, one call at a time.
 */
#ifndef VT_SETTLEMENT_COMMON_RPC_H
#define VT_SETTLEMENT_COMMON_RPC_H

#include <vt/adapter.h>

#include <jansson.h>

#define OUTSIDE_NOT_SECP256K1                                                  \
    "the signer's public key is not on the curve secp256k1; link another key"
#define OUTSIDE_OTHER_KEY                                                      \
    "the signer's signature does not fit the operator's public key; put the "  \
    "operator's key back into the signer"

#define OUTSIDE_THROTTLED 429u /* the HTTP status of too many requests */

struct outside_rpc {
    const struct vt_host *host;
    const struct vt_svc_net *net;
    const char *url;
    /* The node's error code in the last call, or 0 if it gave none. */
    json_int_t code;
    uint32_t http_status; /* of the last call, or 0 if it had no answer */
    /* The last pause, its end on the host's clock, and the call it began at. */
    uint64_t pause_s, resume_ns;
    char throttled[48];
};

/* The operator's signer, or NULL if its key comes from the secret. */
static inline const struct vt_ad_signer *outside_signer(
    const struct vt_ad_args *args)
{
    return VT_HAS(struct vt_ad_args, args, signer) ? args->signer : NULL;
}

/* Sets the text of an error; err may be NULL. Returns status. */
vt_status outside_fail(struct vt_err *err, vt_status status, const char *format,
                       ...) __attribute__((format(printf, 3, 4)));

/*
 * Calls a method, and takes over `params`; NULL means that making them failed.
 * Returns VT_OK and *result, which the caller releases; VT_E_DENIED if the node
 * refuses the call or the credentials; VT_E_IO; or VT_E_NOMEM. After
 * OUTSIDE_THROTTLED, calls fail in the same way for a while, without a request.
 */
vt_status outside_call(struct outside_rpc *rpc, const char *method,
                       json_t *params, json_t **result, struct vt_err *err);

/* Whether this method has caused a pause that ended less than its length ago.
 * A caller that can do without the method then leaves the others their time. */
int outside_is_throttled(const struct outside_rpc *rpc, const char *method);

/* Returns 1 if `text` is exactly len bytes in hexadecimal. It may be NULL. */
int outside_from_hex(const char *text, uint8_t *out, size_t len);
/* `out` has room for 2 * len + 1 characters. */
void outside_to_hex(const uint8_t *bytes, size_t len, char *out);

#endif
