/* SPDX-License-Identifier: Apache-2.0
 *
 * tx.c - the envelope of a transaction.
 */
#include "wire/tx.h"

#include <vt/signature.h>

#include "base/bytes.h"
#include "base/hash_batch.h"
#include "base/status.h"
#include "wire/ethereum.h"
#include "wire/listed.h"
#include "wire/request_queue.h"

#include <string.h>

#define TX_TAG "VTC/tx/1"
#define LEAF_TAG "VTC/txleaf/1"

#define QUEUE_SCHEME 0xffu /* above the code of every signature scheme */

static void put_guard(const struct vt_tx *tx, struct vt_buf *out)
{
    if (tx->version == VT_TX_VERSION_3) {
        (void)vt_buf_put_u8(out, tx->guard);
    }
    if (vt_tx_has_request_id(tx)) {
        (void)vt_buf_put(out, tx->request_id.b, VT_HASH_LEN);
        (void)vt_buf_put_u64(out, tx->expires_ms);
    } else {
        (void)vt_buf_put_u64(out, tx->nonce);
        (void)vt_buf_put_u64(out, tx->valid_until);
    }
}

void vt_tx_set_sender(struct vt_tx *tx, const struct vt_address *account)
{
    vt_address_from_key(tx->scheme, tx->pk, &tx->signer);
    tx->sender = account == NULL ? tx->signer : *account;
    tx->form = VT_FORM_KEY;
    if (!vt_address_eq(&tx->sender, &tx->signer)) {
        tx->version = VT_TX_VERSION_3;
        tx->form = VT_FORM_ACCOUNT;
    }
}

vt_status vt_tx_encode_unsigned(const struct vt_tx *tx, struct vt_buf *out)
{
    (void)vt_buf_put_u16(out, tx->version);
    if (tx->version == VT_TX_VERSION_3) {
        (void)vt_buf_put_u8(out, tx->form);
    }
    (void)vt_buf_put(out, tx->chain_id.b, 32);
    if (tx->form == VT_FORM_ACCOUNT) {
        (void)vt_buf_put(out, tx->sender.b, VT_ADDRESS_LEN);
    }
    (void)vt_buf_put_u8(out, tx->scheme);
    (void)vt_buf_put_var(out, tx->pk);
    put_guard(tx, out);
    (void)vt_buf_put_u64(out, tx->gas_limit);
    (void)vt_buf_put_amount(out, tx->fee);
    (void)vt_buf_put_u16(out, tx->kind);
    return vt_buf_put_var(out, tx->payload);
}

void vt_tx_sign_hash(struct vt_view unsigned_bytes, struct vt_hash *out)
{
    vt_hash_bytes(TX_TAG, unsigned_bytes.ptr, unsigned_bytes.len, out);
}

void vt_tx_leaf(struct vt_view raw, struct vt_hash *out)
{
    vt_hash_bytes(LEAF_TAG, raw.ptr, raw.len, out);
}

vt_status vt_tx_append_sig(struct vt_buf *unsigned_bytes, struct vt_view sig)
{
    return vt_buf_put_var(unsigned_bytes, sig);
}

void vt_request_id_of_key(struct vt_view key, struct vt_hash *out)
{
    vt_hash_bytes("VTC/requestkey/1", key.ptr, key.len, out);
}

void vt_tx_intent(const struct vt_tx *tx, struct vt_hash *out)
{
    uint8_t kind[2];
    const struct vt_view parts[] = {{kind, sizeof kind}, tx->payload};

    vt_put_u16(kind, tx->kind);
    vt_hash_tagged("VTC/intent/1", parts, 2, out);
}

void vt_request_queue(const struct vt_address *sender, const struct vt_hash *id,
                      struct vt_address *out)
{
    const struct vt_view parts[] = {{sender->b, VT_ADDRESS_LEN},
                                    {id->b, VT_HASH_LEN}};
    struct vt_hash hash;

    vt_hash_tagged("VTC/requestqueue/1", parts, 2, &hash);
    out->b[0] = QUEUE_SCHEME;
    memcpy(out->b + 1, hash.b, VT_ADDRESS_LEN - 1);
}

static void read_guard(struct vt_rd *rd, struct vt_tx *tx)
{
    if (tx->version == VT_TX_VERSION_3) {
        tx->guard = vt_rd_u8(rd);
    }
    if (vt_tx_has_request_id(tx)) {
        vt_rd_copy(rd, tx->request_id.b, VT_HASH_LEN);
        tx->expires_ms = vt_rd_u64(rd);
        tx->nonce = VT_TX_NO_NONCE;
    } else {
        tx->nonce = vt_rd_u64(rd);
        tx->valid_until = vt_rd_u64(rd);
    }
}

/* From the chain id to the signature. */
static void read_fields(struct vt_rd *rd, struct vt_tx *tx)
{
    const int is_large = tx->version == VT_TX_VERSION_3;
    uint32_t pk_max = is_large ? VT_TX_LARGE_PK_MAX : VT_TX_PK_MAX;
    uint32_t sig_max = is_large ? VT_TX_LARGE_SIG_MAX : VT_TX_SIG_MAX;

    vt_rd_copy(rd, tx->chain_id.b, 32);
    if (tx->form == VT_FORM_ACCOUNT) {
        vt_rd_copy(rd, tx->sender.b, VT_ADDRESS_LEN);
    }
    tx->scheme = vt_rd_u8(rd);
    if (tx->scheme == VT_SCHEME_LISTED) {
        pk_max = VT_LISTED_PK_MAX;
        sig_max = VT_LISTED_SIG_MAX;
    }
    tx->pk = vt_rd_var(rd, pk_max);
    read_guard(rd, tx);
    tx->gas_limit = vt_rd_u64(rd);
    tx->fee = vt_rd_amount(rd);
    tx->kind = vt_rd_u16(rd);
    tx->payload = vt_rd_var(rd, VT_TX_MAX);
    tx->sig = vt_rd_var(rd, sig_max);
}

static vt_status check_fields(const struct vt_tx *tx, struct vt_err *err)
{
    struct vt_listed who;

    if (tx->version != VT_TX_VERSION && tx->version != VT_TX_VERSION_3) {
        return vt_err_set(err, VT_E_CORRUPT,
                          "transaction version %u is not known",
                          (unsigned)tx->version);
    }
    if (tx->guard > VT_GUARD_REQUEST_KEY) {
        return vt_err_set(err, VT_E_CORRUPT,
                          "transaction guard %u is not known: 0 is a nonce, 1 "
                          "a random id and 2 a request key",
                          (unsigned)tx->guard);
    }
    if (tx->expires_ms > INT64_MAX) {
        return vt_err_set(err, VT_E_CORRUPT,
                          "transaction's expiry is not a Unix time in "
                          "milliseconds below 2^63");
    }
    if (tx->scheme == VT_SCHEME_LISTED && !vt_listed_decode(tx->pk, &who)) {
        return vt_err_set(err, VT_E_CORRUPT,
                          "transaction's list of keys is not well-formed: 2 to "
                          "%u of them, in ascending order",
                          VT_LISTED_KEYS_MAX);
    }
    return VT_OK;
}

vt_status vt_tx_parse(struct vt_view bytes, struct vt_tx *out,
                      struct vt_err *err)
{
    struct vt_rd rd;

    if (bytes.len > VT_TX_MAX) {
        return vt_err_set(err, VT_E_CORRUPT,
                          "transaction has %zu bytes, at most %u", bytes.len,
                          VT_TX_MAX);
    }
    memset(out, 0, sizeof *out);
    vt_rd_init(&rd, bytes);
    out->version = vt_rd_u16(&rd);
    if (out->version == VT_TX_VERSION_ETHEREUM) {
        out->raw = bytes;
        return vt_ethereum_parse(&rd, out, err);
    }
    out->form = out->version == VT_TX_VERSION_3 ? vt_rd_u8(&rd) : VT_FORM_KEY;
    if (out->form > VT_FORM_ACCOUNT) {
        return vt_err_set(err, VT_E_CORRUPT,
                          "transaction has a reserved form; 0 and 1 are known");
    }
    read_fields(&rd, out);
    if (!vt_rd_end(&rd)) {
        return vt_err_set(err, VT_E_CORRUPT,
                          "transaction is cut short, has bytes left over or a "
                          "part that is too long");
    }
    if (check_fields(out, err) != VT_OK) {
        return VT_E_CORRUPT;
    }
    out->raw = bytes;
    vt_address_from_key(out->scheme, out->pk, &out->signer);
    if (out->form == VT_FORM_KEY) {
        out->sender = out->signer;
    } else if (vt_address_eq(&out->sender, &out->signer)) {
        return vt_err_set(err, VT_E_CORRUPT,
                          "transaction of form 1 names the address of its own "
                          "key; use form 0");
    }
    if (vt_tx_has_request_id(out)) {
        vt_request_queue(&out->sender, &out->request_id, &out->request_queue);
    }
    return VT_OK;
}

void vt_txs_hash(struct vt_tx *txs, size_t count)
{
    struct vt_hash_batch ids;
    struct vt_hash_batch leaves;

    vt_hash_batch_init(&ids, TX_TAG);
    vt_hash_batch_init(&leaves, LEAF_TAG);
    for (size_t i = 0; i < count; i++) {
        const struct vt_view raw = txs[i].raw;
        const size_t unsigned_len = raw.len - sizeof(uint32_t) - txs[i].sig.len;

        if (txs[i].version == VT_TX_VERSION_ETHEREUM) {
            vt_keccak256(txs[i].payload, txs[i].id.b);
        } else {
            vt_hash_batch_add(&ids, raw.ptr, unsigned_len, &txs[i].id);
        }
        vt_hash_batch_add(&leaves, raw.ptr, raw.len, &txs[i].leaf);
    }
    vt_hash_batch_flush(&ids);
    vt_hash_batch_flush(&leaves);
}

vt_status vt_tx_decode(struct vt_view bytes, struct vt_tx *out,
                       struct vt_err *err)
{
    const vt_status status = vt_tx_parse(bytes, out, err);

    if (status == VT_OK) {
        vt_txs_hash(out, 1);
    }
    return status;
}

static struct vt_view moved(struct vt_view view, const uint8_t *from,
                            const uint8_t *to)
{
    return view.len == 0 ? view : vt_view_of(to + (view.ptr - from), view.len);
}

void vt_tx_rebase(const struct vt_tx *tx, const uint8_t *raw, struct vt_tx *out)
{
    const uint8_t *from = tx->raw.ptr;

    *out = *tx;
    out->pk = moved(tx->pk, from, raw);
    out->payload = moved(tx->payload, from, raw);
    out->sig = moved(tx->sig, from, raw);
    out->raw = vt_view_of(raw, tx->raw.len);
}
