/* SPDX-License-Identifier: Apache-2.0
 *
 * tx_index.c - see tx_index.h. Ids are random, so a store that compacts writes
 * each row many times, and the more often the more bytes all rows have. Most
 * bytes of a value are zero, and the short form leaves those out.
 */
#include "chain/log/tx_index.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/sort.h"
#include "chain/log/behind_space.h"
#include "modules/contracts/contracts.h"

#define BITMAP_LEN (TX_VALUE_LEN / 8)

/* Returns the length, which may also reach that of the full form. */
static size_t shorten(const uint8_t full[TX_VALUE_LEN],
                      uint8_t out[BITMAP_LEN + TX_VALUE_LEN])
{
    size_t len = BITMAP_LEN;

    for (size_t i = 0; i < BITMAP_LEN; i++) {
        uint64_t word = vt_get_u64(full + 8 * i);

        out[i] = 0;
        for (unsigned bit = 0; word != 0; bit++, word >>= 8) {
            out[len] = (uint8_t)word;
            out[i] |= (uint8_t)((out[len] != 0) << bit);
            len += out[len] != 0;
        }
    }
    return len;
}

/* Returns 0 if the bytes are no short form. */
static int expand(struct vt_view value, uint8_t out[TX_VALUE_LEN])
{
    struct vt_rd rd;
    struct vt_view bitmap;

    vt_rd_init(&rd, value);
    bitmap = vt_rd_bytes(&rd, BITMAP_LEN);
    for (size_t i = 0; i < TX_VALUE_LEN && !rd.failed; i++) {
        out[i] = (bitmap.ptr[i / 8] >> i % 8 & 1) != 0 ? vt_rd_u8(&rd) : 0;
    }
    return vt_rd_end(&rd);
}

void vt_tx_index_put_one(struct vt_writer *w, const struct vt_block *block,
                         uint32_t index, const struct vt_receipt *receipt,
                         struct vt_view result, struct vt_buf *scratch)
{
    const struct vt_view id = vt_view_of(block->txs[index].id.b, 32);
    uint8_t full[TX_VALUE_LEN];
    uint8_t brief[BITMAP_LEN + TX_VALUE_LEN];
    size_t len;

    vt_put_u64(full, block->header.height);
    vt_put_u32(full + 8, index);
    vt_put_u32(full + 12, receipt->code);
    vt_amount_put(receipt->fee, full + 16);
    vt_amount_put(receipt->burned, full + 32);
    len = shorten(full, brief);
    if (result.len == 0 && len < TX_VALUE_LEN) {
        vt_writer_put(w, STATE_TX, id, vt_view_of(brief, len));
        return;
    }
    vt_buf_clear(scratch);
    (void)vt_buf_put(scratch, full, sizeof full);
    (void)vt_buf_put(scratch, result.ptr, result.len);
    vt_writer_put_buf(w, STATE_TX, id, scratch);
}

/* A store finds the places of sorted keys with fewer cache misses. They descend
 * because it could take rising ones for a range that is only appended to. */
void vt_tx_index_put(struct vt_writer *w, const struct vt_behind_block *done)
{
    const uint32_t count = done->block->header.tx_count;
    struct vt_buf scratch = VT_BUF_INIT(TX_VALUE_LEN + VT_RUN_RESULT_MAX);
    uint64_t *order = vt_alloc_array(count, sizeof *order);

    for (uint32_t i = 0; order != NULL && i < count; i++) {
        order[i] = vt_get_u64be(done->block->txs[i].id.b) >> 32 << 32 | i;
    }
    if (order != NULL) {
        (void)vt_sort_u64(order, count); /* Any order is correct. */
    }
    for (uint32_t i = 0; i < count; i++) {
        const uint32_t at = order != NULL ? (uint32_t)order[count - 1 - i] : i;

        vt_tx_index_put_one(w, done->block, at, &done->receipts[at],
                            vt_exec_results(done->exec)[at], &scratch);
    }
    vt_free(order);
    vt_buf_fini(&scratch);
}

vt_status vt_tx_place_decode(struct vt_view value, const struct vt_hash *id,
                             struct vt_tx_status *out)
{
    uint8_t full[TX_VALUE_LEN] = {0};
    struct vt_run_result result;
    struct vt_view rest;

    if (value.len < TX_VALUE_LEN) {
        if (!expand(value, full)) {
            return VT_E_CORRUPT;
        }
        value = vt_view_of(full, sizeof full);
    }
    memset(&out->receipt, 0, sizeof out->receipt);
    rest = vt_view_of(value.ptr + TX_VALUE_LEN, value.len - TX_VALUE_LEN);
    if (rest.len > 0) {
        if (vt_run_result_decode(rest, &result) != VT_OK) {
            return VT_E_CORRUPT;
        }
        out->receipt.gas_used = result.gas_used;
        vt_run_result_hash(rest, &out->receipt.result);
    }
    out->height = vt_get_u64(value.ptr);
    out->index = vt_get_u32(value.ptr + 8);
    out->receipt.tx = *id;
    out->receipt.code = vt_get_u32(value.ptr + 12);
    out->receipt.fee = vt_amount_get(value.ptr + 16);
    out->receipt.burned = vt_amount_get(value.ptr + 32);
    return VT_OK;
}
