/* SPDX-License-Identifier: Apache-2.0
 *
 * sign_in.c - see sign_in.h.
 */
#include "api/sign_in.h"

#include "base/bytes.h"
#include "base/items.h"
#include "base/status.h"

#define PREFIX_LEN (sizeof VT_SIGN_IN_PREFIX - 1)
#define BYTES_MAX 8192U /* half of the longest header */

static void chain_id_of(struct vt_view audience, struct vt_hash *out)
{
    vt_hash_bytes("VTC/sign-in/1", audience.ptr, audience.len, out);
}

vt_status vt_sign_in_envelope(struct vt_view audience, int64_t now_ms,
                              int64_t expires_ms, struct vt_tx *out)
{
    *out = (struct vt_tx){.version = VT_TX_VERSION_3,
                          .guard = VT_GUARD_RANDOM_ID,
                          .nonce = VT_TX_NO_NONCE,
                          .gas_limit = (uint64_t)now_ms,
                          .expires_ms = (uint64_t)expires_ms,
                          .payload = audience};
    chain_id_of(audience, &out->chain_id);
    return vt_random(out->request_id.b, sizeof out->request_id.b);
}

int vt_is_sign_in_token(struct vt_view token)
{
    return token.len >= PREFIX_LEN &&
           memcmp(token.ptr, VT_SIGN_IN_PREFIX, PREFIX_LEN) == 0;
}

/* Without the test of the chain id, anybody could sign in with a transaction
 * that she has found in a block. */
static int decode(struct vt_view token, uint8_t bytes[BYTES_MAX],
                  struct vt_tx *out)
{
    const size_t digits = token.len - PREFIX_LEN;
    struct vt_hash chain_id;

    if (digits == 0 || digits / 2 > BYTES_MAX ||
        vt_hex_decode((const char *)token.ptr + PREFIX_LEN, digits, bytes,
                      digits / 2) != 0 ||
        vt_tx_decode(vt_view_of(bytes, digits / 2), out, NULL) != VT_OK) {
        return 0;
    }
    chain_id_of(out->payload, &chain_id);
    return out->kind == 0 && out->gas_limit <= out->expires_ms &&
           out->guard == VT_GUARD_RANDOM_ID &&
           vt_hash_eq(&out->chain_id, &chain_id);
}

static int is_listed(const char *list, struct vt_view audience)
{
    const char *item;
    size_t len;

    while ((len = vt_item_next(&list, &item)) > 0) {
        if (vt_view_eq(vt_view_of(item, len), audience)) {
            return 1;
        }
    }
    return 0;
}

struct vt_view vt_sign_in_audience(const struct vt_sign_in *sign_in,
                                   const char *audiences)
{
    const char *item;
    struct vt_hash id;

    for (size_t len; (len = vt_item_next(&audiences, &item)) > 0;) {
        chain_id_of(vt_view_of(item, len), &id);
        if (vt_hash_eq(&id, &sign_in->audience)) {
            return vt_view_of(item, len);
        }
    }
    return vt_view_of(NULL, 0);
}

static vt_status verify(const struct vt_sign_in_terms *terms,
                        struct vt_view token, struct vt_sign_in *out,
                        struct vt_err *err)
{
    struct vt_schemes schemes = {.accepts_version_3 = 1};
    uint8_t bytes[BYTES_MAX];
    uint8_t verdict = VT_BAD;
    struct vt_tx tx;
    const struct vt_tx *const txs[] = {&tx};

    if (!decode(token, bytes, &tx)) {
        return vt_err_set(err, VT_E_DENIED,
                          "the sign-in token is malformed; sign in again");
    }
    if (!is_listed(terms->audiences, tx.payload)) {
        return vt_err_set(err, VT_E_DENIED,
                          "the sign-in is for a site that [api] sign_in of "
                          "this node does not list");
    }
    terms->get_schemes(terms->ctx, &schemes);
    if (schemes.count == 0 ||
        vt_txs_verify(&schemes, txs, 1, &verdict) != VT_OK) {
        return vt_err_set(err, VT_E_STATE,
                          "the node cannot check a sign-in yet; try again");
    }
    if (verdict != VT_GOOD) {
        return vt_err_set(err, VT_E_DENIED,
                          "the sign-in has a wrong signature, or one of a "
                          "scheme that this node's chains do not list");
    }
    *out = (struct vt_sign_in){tx.sender, tx.signer, (int64_t)tx.gas_limit,
                               (int64_t)tx.expires_ms, tx.chain_id};
    return VT_OK;
}

static vt_status check_time(const struct vt_sign_in_terms *terms,
                            struct vt_sign_in *sign_in, struct vt_err *err)
{
    const int64_t longest_ms = terms->lifetime_max_ms + VT_SIGN_IN_SKEW_MS;
    const int64_t expires_ms = sign_in->expires_ms;

    if (expires_ms <= terms->now_ms) {
        return vt_err_set(err, VT_E_DENIED,
                          "the sign-in has expired; sign in again, and check "
                          "this device's clock");
    }
    if (sign_in->issued_ms == 0) { /* It counts as old as it can be. */
        sign_in->issued_ms = expires_ms - longest_ms;
    }
    if (sign_in->issued_ms > terms->now_ms + VT_SIGN_IN_SKEW_MS ||
        expires_ms - terms->now_ms > longest_ms ||
        expires_ms - sign_in->issued_ms > longest_ms) {
        return vt_err_set(err, VT_E_DENIED,
                          "the sign-in lasts longer than the %lld minutes of "
                          "[api] sign_in_max; check this device's clock",
                          (long long)(terms->lifetime_max_ms / 60000));
    }
    return VT_OK;
}

vt_status vt_sign_in_check(const struct vt_sign_in_terms *terms,
                           struct vt_sign_in_cache *cache, struct vt_view token,
                           struct vt_sign_in *out, struct vt_err *err)
{
    struct vt_hash hash;
    size_t slot;

    vt_hash_plain(token.ptr, token.len, &hash);
    slot = (size_t)(vt_get_u64(hash.b) % VT_SIGN_IN_CACHED);
    if (!vt_hash_eq(&cache->slots[slot].token, &hash)) {
        const vt_status status =
            verify(terms, token, &cache->slots[slot].proven, err);

        if (status != VT_OK) {
            return status;
        }
        cache->slots[slot].token = hash;
    }
    *out = cache->slots[slot].proven;
    return check_time(terms, out, err);
}
