/* SPDX-License-Identifier: Apache-2.0
 *
 * prune_rows.c - see prune_rows.h. Rows are found through the blocks in the
 * log, which is why those are deleted afterwards.
 */
#include "chain/log/prune_rows.h"

#include "base/bytes.h"
#include "base/status.h"
#include "chain/log/behind_space.h"
#include "chain/log/history.h"
#include "chain/log/posting_steps.h"
#include "chain/log/postings.h"

#include <string.h>

#define PROGRESS_KEY "pruned"
#define PROGRESS_LEN (VT_LEDGER_COUNT * 24u)
#define EDGES_KEY "edges"
#define EDGES_LEN (VT_LEDGER_COUNT * 32u)
/* A step ends with the block that reaches one of these. */
#define STEP_BLOCKS 1024u
#define STEP_BYTES (4u << 20)

struct budget {
    size_t blocks, bytes;
};

static int is_spent(const struct budget *spent)
{
    return spent->blocks >= STEP_BLOCKS || spent->bytes >= STEP_BYTES;
}

/* ---- progress ------------------------------------------------------------ */

void vt_prune_rows_reset(struct vt_prune_rows *rows, uint64_t first_height)
{
    const uint64_t from = first_height > 0 ? first_height : 1;

    for (int k = 0; k < VT_LEDGER_COUNT; k++) {
        rows->ledgers[k] =
            (struct vt_ledger_progress){.from = from, .counted = from};
    }
}

static void take_progress(struct vt_prune_rows *rows, enum vt_ledger_kind k,
                          const uint8_t *stored)
{
    struct vt_ledger_progress *ledger = &rows->ledgers[k];
    const uint64_t from = vt_get_u64(stored);

    if (from < ledger->from) {
        return;
    }
    if (from > ledger->from) {
        vt_holds_raise(rows->holds, k, from);
    }
    ledger->from = ledger->counted = from;
    if (rows->args->config->retain[k].unit == VT_RETAIN_BYTES) {
        ledger->counted = vt_get_u64(stored + 8);
        ledger->bytes = vt_get_u64(stored + 16);
    }
}

static vt_status read_row(const struct vt_prune_rows *rows, const char *key,
                          struct vt_buf *out)
{
    const vt_status status = vt_log_read(&rows->args->ledger[VT_LEDGER_ASSET],
                                         STATE_META, vt_view_str(key), out);

    return status == VT_OK && out->len != out->max ? VT_E_CORRUPT : status;
}

static vt_status read_edges(struct vt_prune_rows *rows)
{
    struct vt_buf value = VT_BUF_INIT(EDGES_LEN);
    const vt_status status = read_row(rows, EDGES_KEY, &value);
    struct vt_rd rd;

    vt_rd_init(&rd, vt_buf_view(&value));
    for (int k = 0; k < VT_LEDGER_COUNT && status == VT_OK; k++) {
        struct vt_ledger_progress *ledger = &rows->ledgers[k];

        ledger->edge.height = vt_rd_u64(&rd);
        ledger->edge.time_ms = (int64_t)vt_rd_u64(&rd);
        ledger->edge.bytes = vt_rd_u64(&rd);
        ledger->executed_from = vt_rd_u64(&rd);
        vt_holds_raise_executed(rows->holds, (enum vt_ledger_kind)k,
                                ledger->executed_from);
    }
    vt_buf_fini(&value);
    return status == VT_E_NOTFOUND ? VT_OK : status;
}

int vt_prune_rows_were_filled(const struct vt_prune_rows *rows)
{
    uint64_t any = 0;

    for (int k = 0; k < VT_LEDGER_COUNT; k++) {
        any |= rows->ledgers[k].executed_from;
    }
    return any != 0;
}

vt_status vt_prune_rows_open(struct vt_prune_rows *rows, uint64_t first_height,
                             uint64_t base_height, struct vt_err *err)
{
    struct vt_buf value = VT_BUF_INIT(PROGRESS_LEN);
    vt_status status;

    vt_prune_rows_reset(rows, first_height);
    status = read_edges(rows);
    /* Stores that were made again from the base have no rows below it. */
    for (int k = 0; k < VT_LEDGER_COUNT; k++) {
        if (base_height > first_height && !vt_prune_rows_were_filled(rows)) {
            rows->ledgers[k].from = rows->ledgers[k].counted = base_height;
        }
    }
    if (status == VT_OK) {
        status = read_row(rows, PROGRESS_KEY, &value);
    }
    for (size_t k = 0; k < VT_LEDGER_COUNT && status == VT_OK; k++) {
        take_progress(rows, (enum vt_ledger_kind)k, value.data + 24 * k);
    }
    vt_buf_fini(&value);
    if (status != VT_OK && status != VT_E_NOTFOUND) {
        return vt_err_set(err, status,
                          "the state store does not tell how far it is pruned: "
                          "%s; run `vtchain db repair`",
                          vt_status_text(status));
    }
    return VT_OK;
}

void vt_prune_rows_put_progress(struct vt_writer *w,
                                const struct vt_prune_rows *rows)
{
    uint8_t value[PROGRESS_LEN];
    uint8_t edges[EDGES_LEN];

    for (size_t k = 0; k < VT_LEDGER_COUNT; k++) {
        const struct vt_ledger_progress *ledger = &rows->ledgers[k];

        vt_put_u64(value + 24 * k, ledger->from);
        vt_put_u64(value + 24 * k + 8, ledger->counted);
        vt_put_u64(value + 24 * k + 16, ledger->bytes);
        vt_put_u64(edges + 32 * k, ledger->edge.height);
        vt_put_u64(edges + 32 * k + 8, (uint64_t)ledger->edge.time_ms);
        vt_put_u64(edges + 32 * k + 16, ledger->edge.bytes);
        vt_put_u64(edges + 32 * k + 24, ledger->executed_from);
    }
    vt_writer_put(w, STATE_META, vt_view_str(EDGES_KEY),
                  vt_view_of(edges, sizeof edges));
    vt_writer_put(w, STATE_META, vt_view_str(PROGRESS_KEY),
                  vt_view_of(value, sizeof value));
}

uint64_t vt_prune_rows_lowest(const struct vt_prune_rows *rows)
{
    uint64_t lowest = UINT64_MAX;

    for (int k = 0; k < VT_LEDGER_COUNT; k++) {
        if (rows->ledgers[k].from < lowest) {
            lowest = rows->ledgers[k].from;
        }
    }
    return lowest;
}

/* ---- what is due --------------------------------------------------------- */

/* Whether the retention of a ledger's oldest block may be over. */
static int is_expired(const struct vt_prune_rows *rows, int k)
{
    const struct vt_retain *retain = &rows->args->config->retain[k];
    const struct vt_ledger_progress *ledger = &rows->ledgers[k];

    if (ledger->from >= rows->tip_height) {
        return 0;
    }
    switch (retain->unit) {
    case VT_RETAIN_BLOCKS:
        return rows->tip_height - ledger->from >= retain->amount;
    case VT_RETAIN_MS:
        return ledger->oldest_ms < rows->tip_ms - (int64_t)retain->amount;
    case VT_RETAIN_BYTES:
        return ledger->bytes > retain->amount;
    case VT_RETAIN_ALL:
        break;
    }
    return 0;
}

static int is_counting(const struct vt_prune_rows *rows, int k)
{
    return rows->args->config->retain[k].unit == VT_RETAIN_BYTES &&
           rows->ledgers[k].counted <= rows->tip_height;
}

/* The next block to prune, or to count; UINT64_MAX if there is none. */
static uint64_t next_expired(const struct vt_prune_rows *rows)
{
    uint64_t height = UINT64_MAX;

    for (int k = 0; k < VT_LEDGER_COUNT; k++) {
        if (is_expired(rows, k) && rows->ledgers[k].from < height) {
            height = rows->ledgers[k].from;
        }
    }
    return height;
}

static uint64_t next_uncounted(const struct vt_prune_rows *rows)
{
    uint64_t height = UINT64_MAX;

    for (int k = 0; k < VT_LEDGER_COUNT; k++) {
        if (is_counting(rows, k) && rows->ledgers[k].counted < height) {
            height = rows->ledgers[k].counted;
        }
    }
    return height;
}

int vt_prune_rows_is_due(const struct vt_prune_rows *rows)
{
    return next_expired(rows) != UINT64_MAX ||
           next_uncounted(rows) != UINT64_MAX;
}

/* ---- one step ------------------------------------------------------------ */

struct old_block {
    struct vt_block *block;
    size_t bytes; /* with its seal */
};

static vt_status read_old(const struct vt_prune_rows *rows, uint64_t height,
                          struct old_block *out, struct budget *spent,
                          struct vt_err *err)
{
    struct vt_buf seal = VT_BUF_INIT(VT_SEAL_MAX);
    const vt_status status =
        vt_log_read_at(&rows->args->log, height, &out->block, &seal, err);

    if (status == VT_OK) {
        out->bytes = out->block->raw.len + seal.len;
        spent->blocks++;
        spent->bytes += out->bytes;
    }
    vt_buf_fini(&seal);
    return status;
}

static vt_status count_sizes(struct vt_prune_rows *rows, struct vt_err *err)
{
    struct budget spent = {0, 0};
    uint64_t height;

    while ((height = next_uncounted(rows)) != UINT64_MAX && !is_spent(&spent)) {
        struct old_block old;
        const vt_status status = read_old(rows, height, &old, &spent, err);

        if (status != VT_OK) {
            return status;
        }
        for (int k = 0; k < VT_LEDGER_COUNT; k++) {
            if (is_counting(rows, k) && rows->ledgers[k].counted == height) {
                rows->ledgers[k].counted++;
                rows->ledgers[k].bytes += old.bytes;
            }
        }
        vt_block_unref(old.block);
    }
    rows->has_more |= is_spent(&spent);
    return VT_OK;
}

static int has_ledger(uint32_t ledgers, enum vt_ledger_kind k)
{
    return (ledgers >> (uint32_t)k & 1u) != 0;
}

static void delete_rows(struct vt_writer *w, const struct vt_prune_rows *rows,
                        const struct vt_block *block, uint32_t ledgers)
{
    uint8_t height[8];

    for (uint32_t i = 0; i < block->header.tx_count; i++) {
        if (!has_ledger(ledgers, vt_tx_ledger(&block->txs[i]))) {
            continue;
        }
        vt_writer_del(w, STATE_TX, vt_view_of(block->txs[i].id.b, 32));
        if (rows->args->keeps_history) {
            vt_history_delete(w, block, i);
        }
    }
    vt_put_u64be(height, block->header.height);
    if (has_ledger(ledgers, VT_LEDGER_ASSET)) {
        vt_writer_del(w, STATE_BALANCES, vt_view_of(height, sizeof height));
        vt_postings_delete(w, rows->args, block);
        if (rows->args->keeps_history) {
            vt_posting_step_delete(w, block->header.height);
        }
    }
    if (has_ledger(ledgers, VT_LEDGER_CONTRACT)) {
        vt_writer_del(w, STATE_TIMERS, vt_view_of(height, sizeof height));
    }
    if (vt_prune_rows_lowest(rows) > block->header.height) {
        vt_writer_del(w, STATE_BLOCK, vt_view_of(block->id.b, 32));
    }
}

static void advance(struct vt_ledger_progress *ledger, size_t bytes)
{
    if (ledger->counted > ledger->from) {
        ledger->bytes -= bytes < ledger->bytes ? bytes : ledger->bytes;
    } else {
        ledger->counted++;
    }
    ledger->from++;
}

static void prune_block(struct vt_writer *w, struct vt_prune_rows *rows,
                        const struct old_block *old)
{
    const struct vt_header *header = &old->block->header;
    uint32_t ledgers = 0;

    for (int k = 0; k < VT_LEDGER_COUNT; k++) {
        if (rows->ledgers[k].from == header->height) {
            rows->ledgers[k].oldest_ms = header->time_ms;
            ledgers |= (uint32_t)is_expired(rows, k) << (uint32_t)k;
        }
    }
    if (ledgers == 0) {
        return;
    }
    rows->held_by = vt_holds_claim(rows->holds, ledgers, header->height);
    rows->held_at = header->height;
    if (rows->held_by != NULL) {
        return;
    }
    for (int k = 0; k < VT_LEDGER_COUNT; k++) {
        if (has_ledger(ledgers, (enum vt_ledger_kind)k)) {
            advance(&rows->ledgers[k], old->bytes);
            rows->ledgers[k].edge = (struct vt_block_measure){
                header->height, header->time_ms, old->bytes};
        }
    }
    delete_rows(w, rows, old->block, ledgers);
}

static void prune_blocks(struct vt_writer *w, struct vt_prune_rows *rows)
{
    struct budget spent = {0, 0};
    uint64_t height;

    while ((height = next_expired(rows)) != UINT64_MAX && !is_spent(&spent) &&
           rows->held_by == NULL && w->status == VT_OK) {
        struct old_block old;

        w->status = read_old(rows, height, &old, &spent, w->err);
        if (w->status == VT_OK) {
            prune_block(w, rows, &old);
            vt_block_unref(old.block);
        }
    }
    rows->has_more |= is_spent(&spent) && rows->held_by == NULL;
}

vt_status vt_prune_rows_step(struct vt_prune_rows *rows, struct vt_err *err)
{
    struct vt_writer w = {.store = &rows->args->ledger[VT_LEDGER_ASSET],
                          .refusal = STATE_REFUSAL,
                          .err = err};
    struct vt_prune_rows next = *rows;

    next.held_by = NULL;
    next.has_more = 0;
    w.status = count_sizes(&next, err);
    prune_blocks(&w, &next);
    if (!rows->is_synced ||
        memcmp(next.ledgers, rows->ledgers, sizeof next.ledgers) != 0) {
        vt_prune_rows_put_progress(&w, &next);
    }
    if (vt_writer_commit(&w, VT_COMMIT_SYNC) == VT_OK) {
        *rows = next;
        rows->is_synced = 1;
    }
    return w.status;
}
