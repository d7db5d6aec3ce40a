/* SPDX-License-Identifier: Apache-2.0
 *
 * receipt.c - codes in words, the leaf of a receipt.
 */
#include "base/bytes.h"
#include "base/hash_batch.h"
#include "ledger/module.h"

static const struct vt_tx_error *error_of(uint32_t code)
{
    const struct vt_tx_error *error = vt_tx_errors;

    while (error->code != code && error->code != UINT32_MAX) {
        error++;
    }
    return error;
}

const char *vt_tx_code_name(uint32_t code)
{
    return error_of(code)->name;
}

const char *vt_tx_code_text(uint32_t code)
{
    return error_of(code)->text;
}

int vt_tx_code_is_void(uint32_t code)
{
    return error_of(code)->is_void;
}

void vt_run_result_hash(struct vt_view bytes, struct vt_hash *out)
{
    vt_hash_bytes("VTC/result/1", bytes.ptr, bytes.len, out);
}

static void add_leaf(struct vt_hash_batch *plain, const struct vt_receipt *r,
                     struct vt_hash *out)
{
    uint8_t bytes[108];

    memcpy(bytes, r->tx.b, 32);
    vt_put_u32(bytes + 32, r->code);
    vt_amount_put(r->fee, bytes + 36);
    vt_amount_put(r->burned, bytes + 52);
    if (vt_hash_is_zero(&r->result)) {
        vt_hash_batch_add(plain, bytes, 68, out);
        return;
    }
    vt_put_u64(bytes + 68, r->gas_used);
    memcpy(bytes + 76, r->result.b, 32);
    vt_hash_bytes("VTC/receipt/2", bytes, sizeof bytes, out);
}

void vt_receipt_leaves(const struct vt_receipt *receipts, size_t count,
                       struct vt_hash *out)
{
    struct vt_hash_batch plain;

    vt_hash_batch_init(&plain, "VTC/receipt/1");
    for (size_t i = 0; i < count; i++) {
        add_leaf(&plain, &receipts[i], &out[i]);
    }
    vt_hash_batch_flush(&plain);
}

void vt_receipt_leaf(const struct vt_receipt *r, struct vt_hash *out)
{
    vt_receipt_leaves(r, 1, out);
}
