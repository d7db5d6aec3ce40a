/* SPDX-License-Identifier: Apache-2.0
 *
 * transaction.c - see transaction.h.
 */
#include "transaction.h"

#include "keccak.h"

#include <string.h>

#define PARITY_AT 64u
#define TYPE_MAX 0x7fu
#define AUTHORIZATION_MAGIC 5u
/* A legacy `v` is the parity plus one of these. With the second, it also has
 * twice the chain id (EIP-155). */
#define V_UNPROTECTED 27u
#define V_PROTECTED 35u

#define MALFORMED "rlp: the transaction is malformed"

int vt_eth_access_take(struct vt_rlp *list, struct vt_eth_access *out)
{
    struct vt_rlp entry = {{NULL, 0}, 0};
    struct vt_rlp slots;
    uint8_t slot[32];

    if (!vt_rlp_has_more(list)) {
        return 0;
    }
    entry.rest = vt_rlp_list(list);
    vt_rlp_fixed(&entry, out->address, sizeof out->address);
    slots = out->slots = (struct vt_rlp){vt_rlp_list(&entry), 0};
    for (out->slot_count = 0; vt_rlp_has_more(&slots); out->slot_count++) {
        vt_rlp_fixed(&slots, slot, sizeof slot);
    }
    list->has_failed |= slots.has_failed || !vt_rlp_is_complete(&entry);
    return !list->has_failed;
}

/* Returns `v`, and what came before it in *fields. */
static uint64_t read_signature(struct vt_rlp *r, struct vt_view *fields,
                               uint8_t signature[VT_ETH_SIGNATURE_LEN])
{
    uint64_t v;

    fields->len -= r->rest.len;
    v = vt_rlp_u64(r);
    vt_rlp_word(r, signature);
    vt_rlp_word(r, signature + 32);
    signature[PARITY_AT] = (uint8_t)v;
    return v;
}

int vt_eth_authorization_take(struct vt_rlp *list,
                              struct vt_eth_authorization *out)
{
    struct vt_rlp entry = {{NULL, 0}, 0};
    uint64_t parity;

    if (!vt_rlp_has_more(list)) {
        return 0;
    }
    entry.rest = out->signed_fields = vt_rlp_list(list);
    vt_rlp_word(&entry, out->chain_id);
    vt_rlp_fixed(&entry, out->address, sizeof out->address);
    out->nonce = vt_rlp_u64(&entry);
    parity = read_signature(&entry, &out->signed_fields, out->signature);
    list->has_failed |= parity > UINT8_MAX || !vt_rlp_is_complete(&entry);
    return !list->has_failed;
}

static int has_good_lists(const struct vt_eth_tx *tx)
{
    struct vt_rlp accesses = {tx->access_list, 0};
    struct vt_rlp authorizations = {tx->authorizations, 0};
    struct vt_eth_authorization authorization;
    struct vt_eth_access access;

    while (vt_eth_access_take(&accesses, &access) ||
           vt_eth_authorization_take(&authorizations, &authorization)) {
    }
    return !accesses.has_failed && !authorizations.has_failed;
}

static void read_fields(struct vt_rlp *r, struct vt_eth_tx *tx)
{
    if (tx->type != VT_ETH_LEGACY) {
        tx->chain_id = vt_rlp_u64(r);
    }
    tx->nonce = vt_rlp_u64(r);
    vt_rlp_word(r, tx->max_tip);
    if (tx->type >= VT_ETH_DYNAMIC_FEE) {
        vt_rlp_word(r, tx->max_fee);
    } else {
        memcpy(tx->max_fee, tx->max_tip, sizeof tx->max_fee);
    }
    tx->gas_limit = vt_rlp_u64(r);
    tx->creates = r->rest.len > 0 && r->rest.ptr[0] == VT_RLP_STRING;
    vt_rlp_fixed(r, tx->to, tx->creates ? 0 : sizeof tx->to);
    vt_rlp_word(r, tx->value);
    tx->input = vt_rlp_string(r);
    if (tx->type != VT_ETH_LEGACY) {
        tx->access_list = vt_rlp_list(r);
    }
    if (tx->type == VT_ETH_SET_CODE) {
        tx->authorizations = vt_rlp_list(r);
    }
}

/* Returns 0 if `v` is none that this type of transaction can have. */
static int take_parity(struct vt_eth_tx *tx, uint64_t v)
{
    if (tx->type != VT_ETH_LEGACY) {
        return v <= 1;
    }
    tx->signature[PARITY_AT] = v % 2 == 0;
    tx->chain_id = v < V_PROTECTED ? 0 : (v - V_PROTECTED) / 2;
    return tx->chain_id != 0 || v == V_UNPROTECTED || v == V_UNPROTECTED + 1;
}

static const char *check_rules(const struct vt_eth_tx *tx)
{
    if (tx->nonce == UINT64_MAX) {
        return "nonce has max value";
    }
    if (memcmp(tx->max_tip, tx->max_fee, sizeof tx->max_fee) > 0) {
        return "max priority fee per gas higher than max fee per gas";
    }
    if (tx->type == VT_ETH_SET_CODE && tx->creates) {
        return "EIP-7702 transaction cannot be used to create contract";
    }
    return tx->type == VT_ETH_SET_CODE && tx->authorizations.len == 0
               ? "EIP-7702 transaction with empty auth list"
               : NULL;
}

const char *vt_eth_tx_decode(struct vt_view bytes, struct vt_eth_tx *out)
{
    struct vt_rlp whole = {bytes, 0};
    struct vt_rlp r = {{NULL, 0}, 0};
    uint64_t v;

    memset(out, 0, sizeof *out);
    if (bytes.len > 0 && bytes.ptr[0] <= TYPE_MAX) {
        out->type = bytes.ptr[0];
        whole.rest = (struct vt_view){bytes.ptr + 1, bytes.len - 1};
        if (out->type != VT_ETH_ACCESS_LIST &&
            out->type != VT_ETH_DYNAMIC_FEE && out->type != VT_ETH_SET_CODE) {
            return "transaction type not supported";
        }
    }
    r.rest = out->signed_fields = vt_rlp_list(&whole);
    read_fields(&r, out);
    v = read_signature(&r, &out->signed_fields, out->signature);
    if (!vt_rlp_is_complete(&whole) || !vt_rlp_is_complete(&r) ||
        !has_good_lists(out)) {
        return MALFORMED;
    }
    return take_parity(out, v) ? check_rules(out)
                               : "invalid transaction v, r, s values";
}

/* The hash of a type, unless it is 0, and a list with these two parts. */
static void hash_list(uint8_t type, struct vt_view fields, struct vt_view tail,
                      uint8_t out[32])
{
    uint8_t head[1 + VT_RLP_HEAD_MAX] = {type};
    struct vt_rlp_writer w = {head, sizeof head, type != 0};
    struct vt_view parts[] = {{head, 0}, fields, tail};

    vt_rlp_put_head(&w, VT_RLP_LIST, fields.len + tail.len);
    parts[0].len = w.len;
    vt_keccak256_parts(parts, 3, out);
}

void vt_eth_tx_signing_hash(const struct vt_eth_tx *tx, uint8_t out[32])
{
    uint8_t tail[VT_RLP_HEAD_MAX + 2];
    struct vt_rlp_writer w = {tail, sizeof tail, 0};

    if (tx->type == VT_ETH_LEGACY && tx->chain_id != 0) {
        vt_rlp_put_u64(&w, tx->chain_id);
        vt_rlp_put_u64(&w, 0);
        vt_rlp_put_u64(&w, 0);
    }
    hash_list((uint8_t)tx->type, tx->signed_fields,
              (struct vt_view){tail, w.len}, out);
}

void vt_eth_authorization_hash(const struct vt_eth_authorization *authorization,
                               uint8_t out[32])
{
    hash_list(AUTHORIZATION_MAGIC, authorization->signed_fields,
              (struct vt_view){NULL, 0}, out);
}

static void put_fields(const struct vt_eth_tx *tx, struct vt_rlp_writer *w)
{
    uint64_t v = tx->signature[PARITY_AT];

    if (tx->type == VT_ETH_LEGACY) {
        v += tx->chain_id == 0 ? V_UNPROTECTED : V_PROTECTED + 2 * tx->chain_id;
    } else {
        vt_rlp_put_u64(w, tx->chain_id);
    }
    vt_rlp_put_u64(w, tx->nonce);
    if (tx->type >= VT_ETH_DYNAMIC_FEE) {
        vt_rlp_put_word(w, tx->max_tip);
    }
    vt_rlp_put_word(w, tx->max_fee);
    vt_rlp_put_u64(w, tx->gas_limit);
    vt_rlp_put_string(
        w, (struct vt_view){tx->to, tx->creates ? 0 : sizeof tx->to});
    vt_rlp_put_word(w, tx->value);
    vt_rlp_put_string(w, tx->input);
    if (tx->type != VT_ETH_LEGACY) {
        vt_rlp_put_list(w, tx->access_list);
    }
    if (tx->type == VT_ETH_SET_CODE) {
        vt_rlp_put_list(w, tx->authorizations);
    }
    vt_rlp_put_u64(w, v);
    vt_rlp_put_word(w, tx->signature);
    vt_rlp_put_word(w, tx->signature + 32);
}

void vt_eth_tx_encode(const struct vt_eth_tx *tx, struct vt_rlp_writer *out)
{
    const uint8_t type = (uint8_t)tx->type;
    struct vt_rlp_writer measure = {NULL, 0, 0};

    put_fields(tx, &measure);
    vt_rlp_put_raw(out, (struct vt_view){&type, type != VT_ETH_LEGACY});
    vt_rlp_put_head(out, VT_RLP_LIST, measure.len);
    put_fields(tx, out);
}

static void last_bytes(const uint8_t hash[32], uint8_t out[VT_ETH_ADDRESS_LEN])
{
    memcpy(out, hash + 32 - VT_ETH_ADDRESS_LEN, VT_ETH_ADDRESS_LEN);
}

void vt_eth_address_of_key(const uint8_t key[VT_ETH_KEY_LEN],
                           uint8_t out[VT_ETH_ADDRESS_LEN])
{
    uint8_t hash[32];

    vt_keccak256((struct vt_view){key, VT_ETH_KEY_LEN}, hash);
    last_bytes(hash, out);
}

void vt_eth_address_of_creation(const uint8_t sender[VT_ETH_ADDRESS_LEN],
                                uint64_t nonce, uint8_t out[VT_ETH_ADDRESS_LEN])
{
    uint8_t fields[1 + VT_ETH_ADDRESS_LEN + VT_RLP_HEAD_MAX];
    struct vt_rlp_writer w = {fields, sizeof fields, 0};
    uint8_t hash[32];

    vt_rlp_put_string(&w, (struct vt_view){sender, VT_ETH_ADDRESS_LEN});
    vt_rlp_put_u64(&w, nonce);
    hash_list(0, (struct vt_view){fields, w.len}, (struct vt_view){NULL, 0},
              hash);
    last_bytes(hash, out);
}
