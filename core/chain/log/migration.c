/* SPDX-License-Identifier: Apache-2.0
 *
 * migration.c - see migration.h.
 */
#include "chain/log/migration.h"

#include "base/bytes.h"
#include "base/status.h"
#include "chain/log/behind_space.h"
#include "chain/log/loading.h"
#include "chain/log/wipe.h"

#include <inttypes.h>

#define MARK_KEY "mark"
#define MARK_LEN 248u
#define MIB (UINT64_C(1) << 20)
/* An entry's key, its share of the links, and the deletion of its old row. */
#define ENTRY_EXTRA 96u
/* For the files that a store writes before it frees others. */
#define ROOM_EXTRA (32 * MIB)

vt_status vt_migration_read_mark(const struct vt_store *ledger,
                                 struct vt_checkpoint *out)
{
    struct vt_buf value = VT_BUF_INIT(MARK_LEN);
    const vt_status status = vt_log_read(&ledger[VT_LEDGER_ASSET], STATE_META,
                                         vt_view_str(MARK_KEY), &value);
    struct vt_rd rd;

    memset(out, 0, sizeof *out);
    vt_rd_init(&rd, vt_buf_view(&value));
    out->tip.height = vt_rd_u64(&rd);
    vt_rd_copy(&rd, out->tip.id.b, 32);
    out->tip.time_ms = (int64_t)vt_rd_u64(&rd);
    vt_rd_copy(&rd, out->state_root.b, 32);
    vt_rd_copy(&rd, out->tip.receipts_root.b, 32);
    /* The state root covers the roots of the ledgers. */
    (void)vt_rd_bytes(&rd, VT_LEDGER_COUNT * sizeof(struct vt_hash));
    out->tip.txs_total = vt_rd_u64(&rd);
    vt_buf_fini(&value);
    return status == VT_E_LIMIT || (status == VT_OK && !vt_rd_end(&rd))
               ? VT_E_CORRUPT
               : status;
}

struct survey {
    const struct vt_ctx *ctx;
    uint64_t entries, bytes;
    uint64_t tenths; /* reported so far */
};

static vt_status measure_row(void *ctx, struct vt_view key,
                             struct vt_view value, struct vt_err *err)
{
    struct survey *s = ctx;

    (void)key;
    (void)err;
    s->entries++;
    s->bytes += ENTRY_EXTRA + value.len;
    return VT_OK;
}

static vt_status check_room(struct survey *s, struct vt_err *err)
{
    const struct vt_chain_args *args = &s->ctx->args;
    vt_status status = VT_OK;
    uint64_t needed;

    for (uint32_t i = 0; i < VT_LEDGER_COUNT && status == VT_OK; i++) {
        status = vt_log_walk(&args->ledger[i], STATE_ENTRY + i,
                             vt_view_of(NULL, 0), measure_row, s, err);
    }
    /* A small store never has that much in files that it is about to free. */
    needed = s->bytes + (s->bytes < ROOM_EXTRA ? s->bytes : ROOM_EXTRA);
    if (status == VT_OK && args->free_bytes != 0 && args->free_bytes < needed) {
        return vt_err_set(err, VT_E_LIMIT,
                          "the state store is of an earlier release, and "
                          "converting it needs %" PRIu64 " MiB of free disk "
                          "space, but there are %" PRIu64
                          ": make room and start again; nothing was changed",
                          (needed + MIB - 1) / MIB, args->free_bytes / MIB);
    }
    return status;
}

static void report(void *ctx, uint64_t loaded)
{
    struct survey *s = ctx;

    if (loaded * 10 / s->entries > s->tenths) {
        s->tenths = loaded * 10 / s->entries;
        VT_CTX_LOG(s->ctx, VT_LOG_INFO,
                   "converting the state store: %" PRIu64 " of %" PRIu64
                   " entries",
                   loaded, s->entries);
    }
}

static vt_status prepare(struct vt_pages *pages, const struct vt_tip *mark,
                         struct vt_err *err)
{
    struct vt_writer w = {.store = &pages->ledger[VT_LEDGER_ASSET],
                          .refusal = STATE_REFUSAL,
                          .err = err};

    vt_indexed_put(&w, mark);
    return vt_writer_commit(&w, 0) == VT_OK ? vt_pages_create(pages, err)
                                            : w.status;
}

vt_status vt_migration_run(const struct vt_ctx *ctx, struct vt_pages *pages,
                           struct vt_checkpoint *point, struct vt_err *err)
{
    struct survey survey = {.ctx = ctx};
    struct vt_loading l;
    vt_status status = check_room(&survey, err);

    if (status != VT_OK) {
        return status;
    }
    VT_CTX_LOG(ctx, VT_LOG_INFO,
               "the state store is of an earlier release: converting its "
               "%" PRIu64 " entries; it is safe to interrupt this",
               survey.entries);
    status = prepare(pages, &point->tip, err);
    if (status != VT_OK) {
        return status;
    }
    vt_loading_begin(&l, pages, point, err);
    l.progress = report;
    l.ctx = &survey;
    for (enum vt_ledger_kind i = 0; i < VT_LEDGER_COUNT; i++) {
        vt_loading_copy(&l, i, &pages->ledger[i], STATE_ENTRY + (uint32_t)i,
                        vt_view_of(NULL, 0));
    }
    status = vt_loading_end(&l, &point->state_root);
    if (status != VT_OK) {
        vt_pages_close(pages);
    }
    return status;
}

/* The mark goes last, once every store has durably lost its rows. */
vt_status vt_migration_finish(const struct vt_ctx *ctx, struct vt_err *err)
{
    const struct vt_store *ledger = ctx->args.ledger;
    struct vt_writer w = {.refusal = STATE_REFUSAL, .err = err};
    struct vt_checkpoint mark;

    if (vt_migration_read_mark(ledger, &mark) == VT_E_NOTFOUND) {
        return VT_OK;
    }
    VT_CTX_LOG(ctx, VT_LOG_INFO, "%s",
               "the state store is converted: deleting its old entries");
    w.status = vt_stores_wipe(ledger, STATE_ENTRY,
                              STATE_ENTRY + VT_LEDGER_COUNT - 1, err);
    for (int i = VT_LEDGER_COUNT - 1; i >= 0; i--) {
        w.store = &ledger[i];
        if (vt_writer_begin(&w) && i == VT_LEDGER_ASSET) {
            vt_writer_del(&w, STATE_META, vt_view_str(MARK_KEY));
        }
        (void)vt_writer_commit(&w, VT_COMMIT_SYNC);
    }
    return w.status;
}
