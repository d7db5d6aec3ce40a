/* SPDX-License-Identifier: Apache-2.0
 *
 * record.c - see record.h.
 */
#include "archive/record.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "modules/contracts/contracts.h"

#define AMOUNT_LEN 16u
#define GAS_PER_BYTE 64u

void vt_archived_put_block(struct vt_buf *out, const struct vt_block *block,
                           struct vt_view seal)
{
    (void)vt_buf_put_var(out, block->raw);
    (void)vt_buf_put_var(out, seal);
}

void vt_archived_put_receipt(struct vt_buf *out,
                             const struct vt_receipt *receipt,
                             struct vt_view result)
{
    uint8_t amounts[2 * AMOUNT_LEN];

    vt_amount_put(receipt->fee, amounts);
    vt_amount_put(receipt->burned, amounts + AMOUNT_LEN);
    (void)vt_buf_put_u32(out, receipt->code);
    (void)vt_buf_put(out, amounts, sizeof amounts);
    (void)vt_buf_put_var(out, result);
}

void vt_archived_put_effects(struct vt_buf *out, const struct vt_archived *from)
{
    const struct vt_view lists[] = {from->timers, from->postings,
                                    from->balances};

    if (from->effects != 0) {
        (void)vt_buf_put_u8(out, (uint8_t)from->effects);
    }
    for (uint32_t i = 0; i < sizeof lists / sizeof lists[0]; i++) {
        if ((from->effects >> i & 1u) != 0) {
            (void)vt_buf_put_var(out, lists[i]);
        }
    }
}

void vt_archived_encode(const struct vt_archived *from, struct vt_buf *out)
{
    vt_archived_put_block(out, from->block, from->seal);
    for (uint32_t i = 0; i < from->block->header.tx_count; i++) {
        vt_archived_put_receipt(out, &from->receipts[i], from->results[i]);
    }
    vt_archived_put_effects(out, from);
}

/* A record of release 0.2.0 ends before them. */
static int read_effects(struct vt_rd *rd, struct vt_archived *out)
{
    struct vt_view *const lists[] = {&out->timers, &out->postings,
                                     &out->balances};

    if (rd->left == 0) {
        return 1;
    }
    out->effects = vt_rd_u8(rd);
    for (uint32_t i = 0; i < sizeof lists / sizeof lists[0]; i++) {
        if ((out->effects >> i & 1u) != 0) {
            *lists[i] = vt_rd_var(rd, rd->left);
        }
    }
    return out->effects != 0 && out->effects <= VT_BLOCK_EFFECTS;
}

static int read_receipt(struct vt_rd *rd, struct vt_receipt *out,
                        struct vt_view *result)
{
    uint8_t amounts[2 * AMOUNT_LEN] = {0};
    struct vt_run_result run;

    out->code = vt_rd_u32(rd);
    vt_rd_copy(rd, amounts, sizeof amounts);
    out->fee = vt_amount_get(amounts);
    out->burned = vt_amount_get(amounts + AMOUNT_LEN);
    *result = vt_rd_var(rd, VT_RUN_RESULT_MAX);
    if (result->len == 0) {
        return !rd->failed;
    }
    if (vt_run_result_decode(*result, &run) != VT_OK) {
        return 0;
    }
    out->gas_used = run.gas_used;
    vt_run_result_hash(*result, &out->result);
    return 1;
}

static vt_status read_rest(struct vt_view rest, struct vt_archived *out,
                           struct vt_err *err)
{
    const uint32_t count = out->block->header.tx_count;
    struct vt_rd rd;
    int is_good = 1;

    out->bytes = vt_memdup(rest.ptr, rest.len);
    out->receipts = vt_alloc_array(count, sizeof *out->receipts);
    out->results = vt_alloc_array(count, sizeof *out->results);
    if (out->bytes == NULL || out->receipts == NULL || out->results == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a block");
    }
    vt_rd_init(&rd, vt_view_of(out->bytes, rest.len));
    out->seal = vt_rd_var(&rd, VT_SEAL_MAX);
    for (uint32_t i = 0; i < count && is_good; i++) {
        out->receipts[i].tx = out->block->txs[i].id;
        is_good = read_receipt(&rd, &out->receipts[i], &out->results[i]);
    }
    return is_good && read_effects(&rd, out) && vt_rd_end(&rd)
               ? VT_OK
               : vt_err_set(err, VT_E_CORRUPT, "its receipts are malformed");
}

vt_status vt_archived_decode(struct vt_view record, struct vt_archived *out,
                             struct vt_err *err)
{
    struct vt_rd rd;
    vt_status status;

    memset(out, 0, sizeof *out);
    vt_rd_init(&rd, record);
    status = vt_block_decode(vt_rd_var(&rd, VT_BLOCK_MAX), &out->block, err);
    if (status == VT_OK) {
        status = read_rest(vt_view_of(rd.ptr, rd.left), out, err);
    }
    if (status != VT_OK) {
        vt_archived_fini(out);
    }
    return status;
}

void vt_archived_fini(struct vt_archived *archived)
{
    vt_block_unref(archived->block);
    vt_free(archived->receipts);
    vt_free(archived->results);
    vt_free(archived->bytes);
    memset(archived, 0, sizeof *archived);
}

vt_status vt_archived_check_receipts(const struct vt_archived *archived,
                                     const struct vt_hash *root)
{
    const uint32_t count = archived->block->header.tx_count;
    struct vt_hash *leaves = vt_alloc_array(count, sizeof *leaves);
    vt_status status = leaves == NULL ? VT_E_NOMEM : VT_OK;
    struct vt_hash found;

    if (status == VT_OK) {
        vt_receipt_leaves(archived->receipts, count, leaves);
        status = vt_merkle_root(leaves, count, &found);
    }
    vt_free(leaves);
    return status == VT_OK && !vt_hash_eq(&found, root) ? VT_E_CORRUPT : status;
}

uint64_t vt_replay_work(const struct vt_block *block,
                        const struct vt_receipt *receipts)
{
    uint64_t work = block->raw.len;

    for (uint32_t i = 0; i < block->header.tx_count; i++) {
        work += receipts[i].gas_used / GAS_PER_BYTE;
    }
    return work;
}
