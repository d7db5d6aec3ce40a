/* SPDX-License-Identifier: Apache-2.0
 *
 * backfill_rows.c - see backfill_rows.h.
 */
#include "chain/log/backfill_rows.h"

#include "base/bytes.h"
#include "chain/log/base.h"
#include "chain/log/behind_space.h"
#include "chain/log/history.h"
#include "chain/log/tx_index.h"

/* ---- what is needed ------------------------------------------------------ */

/* Whether pruning would leave this block, which is the next below a ledger's
 * rows. */
static int is_retained(const struct vt_prune_rows *rows, int k,
                       const struct vt_block_measure *block)
{
    const struct vt_retain *retain = &rows->args->config->retain[k];

    switch (retain->unit) {
    case VT_RETAIN_BLOCKS:
        return rows->tip_height - block->height < retain->amount;
    case VT_RETAIN_MS:
        return block->time_ms >= rows->tip_ms - (int64_t)retain->amount;
    case VT_RETAIN_BYTES:
        return rows->ledgers[k].bytes + block->bytes <= retain->amount;
    case VT_RETAIN_ALL:
        break;
    }
    return 1;
}

/* A retention by size can be judged only when the log has been measured. */
static int is_measured(const struct vt_prune_rows *rows, int k)
{
    return rows->args->config->retain[k].unit != VT_RETAIN_BYTES ||
           rows->ledgers[k].counted > rows->tip_height ||
           (rows->is_synced && !rows->has_more);
}

/* A block that was never seen is no younger than the oldest one in the log. */
static struct vt_block_measure estimate(const struct vt_prune_rows *rows, int k,
                                        uint64_t height, uint64_t first_height)
{
    struct vt_block_measure measure = {height, rows->tip_ms, 1};
    struct vt_block *block = NULL;

    if (rows->ledgers[k].edge.height == height) {
        return rows->ledgers[k].edge;
    }
    if (rows->args->config->retain[k].unit == VT_RETAIN_MS &&
        vt_log_read_at(&rows->args->log,
                       height > first_height ? height : first_height, &block,
                       NULL, NULL) == VT_OK) {
        measure.time_ms = block->header.time_ms;
    }
    vt_block_unref(block);
    return measure;
}

/* Release 0.2.0 pruned without recording the edge. */
static int is_doubtful(const struct vt_prune_rows *rows, int k, uint64_t height)
{
    const struct vt_retain *retain = &rows->args->config->retain[k];
    const struct vt_ledger_progress *ledger = &rows->ledgers[k];

    return (retain->unit == VT_RETAIN_MS || retain->unit == VT_RETAIN_BYTES) &&
           ledger->edge.height != height && ledger->from > height &&
           ledger->executed_from == 0;
}

void vt_backfill_find_need(const struct vt_prune_rows *rows,
                           uint64_t first_height, struct vt_backfill_need *out)
{
    struct vt_retention kept;

    vt_holds_describe(rows->holds, &kept);
    *out = (struct vt_backfill_need){.lowest = UINT64_MAX, .is_doubtful = 1};
    for (int k = 0; k < VT_LEDGER_COUNT; k++) {
        const struct vt_retain *retain = &rows->args->config->retain[k];
        const uint64_t height = kept.ledger_from[k] - 1;
        struct vt_block_measure next;
        uint64_t lowest = 1;

        if (kept.ledger_from[k] <= 1) {
            continue;
        }
        next = estimate(rows, k, height, first_height);
        out->may_change |= !is_measured(rows, k);
        if (!is_measured(rows, k) || !is_retained(rows, k, &next)) {
            continue;
        }
        if (retain->unit == VT_RETAIN_BLOCKS &&
            rows->tip_height > retain->amount) {
            lowest = rows->tip_height - retain->amount + 1;
        }
        out->height = height > out->height ? height : out->height;
        out->lowest = lowest < out->lowest ? lowest : out->lowest;
        out->is_doubtful &= is_doubtful(rows, k, height);
    }
}

/* ---- the state store ----------------------------------------------------- */

/* Returns the ledgers that take the block, one bit for each. `from` has the
 * heights at which their rows begin. */
static uint32_t offer(struct vt_prune_rows *rows,
                      const struct vt_backfill_block *old, uint64_t *from)
{
    const struct vt_block_measure measure = {
        old->block->header.height, old->block->header.time_ms,
        old->block->raw.len + old->seal.len};
    uint32_t ledgers = 0;

    for (int k = 0; k < VT_LEDGER_COUNT; k++) {
        struct vt_ledger_progress *ledger = &rows->ledgers[k];

        if (from[k] != measure.height + 1 || !is_measured(rows, k)) {
            continue;
        }
        if (!is_retained(rows, k, &measure)) {
            ledger->edge = measure;
            continue;
        }
        if (measure.height < ledger->from) {
            ledger->bytes += measure.bytes;
        }
        ledger->oldest_ms = measure.time_ms;
        from[k] = measure.height;
        ledgers |= 1u << (uint32_t)k;
    }
    return ledgers;
}

static void put_rows(struct vt_writer *w, const struct vt_chain_args *args,
                     const struct vt_backfill_block *old, uint32_t ledgers)
{
    const struct vt_block *block = old->block;
    struct vt_buf scratch = VT_BUF_INIT(VT_TX_MAX + VT_RUN_RESULT_MAX);
    uint8_t height[8];

    vt_put_u64(height, block->header.height);
    vt_writer_put(w, STATE_BLOCK, vt_view_of(block->id.b, 32),
                  vt_view_of(height, sizeof height));
    for (uint32_t i = 0; i < block->header.tx_count; i++) {
        if ((ledgers >> (uint32_t)vt_tx_ledger(&block->txs[i]) & 1u) == 0) {
            continue;
        }
        vt_tx_index_put_one(w, block, i, &old->receipts[i], old->results[i],
                            &scratch);
        if (args->keeps_history) {
            vt_history_put_one(w, block, i, &scratch);
        }
    }
    vt_buf_fini(&scratch);
}

void vt_backfill_put_rows(struct vt_backfill *fill)
{
    struct vt_backfill_step *step = fill->step;
    struct vt_prune_rows *rows = &fill->rows;
    struct vt_writer w = {.store = &rows->args->ledger[VT_LEDGER_ASSET],
                          .refusal = STATE_REFUSAL,
                          .err = &step->err};
    struct vt_retention kept;

    vt_holds_describe(rows->holds, &kept);
    for (size_t i = 0; i < step->count; i++) {
        const uint32_t ledgers =
            offer(rows, &step->blocks[i], kept.ledger_from);

        if (ledgers != 0) {
            put_rows(&w, rows->args, &step->blocks[i], ledgers);
            fill->has_rows = 1;
        }
    }
    for (int k = 0; k < VT_LEDGER_COUNT && fill->has_rows; k++) {
        struct vt_ledger_progress *ledger = &rows->ledgers[k];

        ledger->from = kept.ledger_from[k] > 0 ? kept.ledger_from[k] : 1;
        ledger->executed_from = kept.executed_from[k];
        if (rows->args->config->retain[k].unit != VT_RETAIN_BYTES) {
            ledger->bytes = 0;
        }
        if (ledger->bytes == 0 || ledger->counted < ledger->from) {
            ledger->counted = ledger->from;
        }
    }
    vt_prune_rows_put_progress(&w, rows);
    step->status = vt_writer_commit(&w, VT_COMMIT_SYNC);
}

/* ---- the log ------------------------------------------------------------- */

static void put_block(struct vt_writer *w, const struct vt_backfill_block *old)
{
    const struct vt_block *block = old->block;
    struct vt_buf final = VT_BUF_INIT(VT_HASH_LEN + VT_SEAL_MAX);
    struct vt_log_key key;

    vt_log_key_body(block->header.height, &block->id, &key);
    vt_writer_put(w, VT_LOG_BODY, vt_log_key_view(&key), block->raw);
    (void)vt_buf_put(&final, block->id.b, VT_HASH_LEN);
    (void)vt_buf_put(&final, old->seal.ptr, old->seal.len);
    vt_log_key_final(block->header.height, &key);
    vt_writer_put_buf(w, VT_LOG_FINAL, vt_log_key_view(&key), &final);
    vt_buf_fini(&final);
}

void vt_backfill_put_blocks(struct vt_backfill *fill)
{
    struct vt_backfill_step *step = fill->step;
    const uint64_t lowest = vt_prune_rows_lowest(&fill->rows);
    const uint64_t first = lowest > 1 ? lowest : 0;
    struct vt_writer w = {.store = &fill->rows.args->log,
                          .refusal = VT_LOG_REFUSAL,
                          .err = &step->err};

    if (!fill->has_rows || first >= fill->first_height) {
        return;
    }
    for (size_t i = 0; i < step->count; i++) {
        const uint64_t height = step->blocks[i].block->header.height;

        if (first <= height && height < fill->first_height) {
            put_block(&w, &step->blocks[i]);
        }
    }
    /* Pruning has deleted the base's state, or a whole log needs none. */
    if (fill->first_height > fill->base_height || first == 0) {
        vt_base_forget(&w);
        fill->base_height = 0;
    }
    vt_log_lower_first(&w, first, fill->base_height);
    fill->first_height = first;
    step->status = vt_writer_commit(&w, VT_COMMIT_SYNC);
}
