/* SPDX-License-Identifier: Apache-2.0
 *
 * open_state.c - moves the tip to the state from which the log is replayed: the
 * checkpoint, a converted store of the first release, or the log's first state.
 * In this file VT_E_NOTFOUND and VT_E_CORRUPT mean that the stores are of no
 * use.
 */
#include "base/bytes.h"
#include "base/log.h"
#include "base/status.h"
#include "chain/driver/driver.h"
#include "ledger/missing.h"

#include <inttypes.h>

struct opening {
    struct vt_chain *chain;
    struct vt_ctx *ctx;
    struct vt_pages *pages;
    const struct vt_base *base;
    uint64_t last;
    struct vt_checkpoint point;
    int lacks_rows; /* the stores are sound, but a new index is wanted */
    struct vt_err *err;
};

/* ---- do the stores fit? -------------------------------------------------- */

static vt_status check_block(const struct opening *o, const struct vt_tip *tip)
{
    struct vt_hash id = o->ctx->chain_id;
    vt_status status = VT_OK;

    if (tip->height > o->last || tip->height < o->base->height) {
        status = VT_E_NOTFOUND;
    } else if (tip->height > 0) {
        status = vt_log_read_final(&o->ctx->args.log, tip->height, &id, NULL,
                                   o->err);
    }
    if (status == VT_E_NOTFOUND ||
        (status == VT_OK && !vt_hash_eq(&id, &tip->id))) {
        return vt_err_set(o->err, VT_E_NOTFOUND,
                          "its block %" PRIu64 " is not in the log",
                          tip->height);
    }
    return status;
}

/* Where the blocks are gone, the journal begins with the next one instead. */
static int can_complete_journal(const struct opening *o)
{
    const struct vt_chain_args *args = &o->ctx->args;

    return (args->keeps_history || args->keeps_balances) &&
           vt_postings_first(args, o->point.tip.height) > o->base->height + 1 &&
           vt_base_is_replayable(&args->log);
}

static vt_status check_indexes(struct opening *o)
{
    const struct vt_chain_args *args = &o->ctx->args;
    const struct vt_store *store = &args->ledger[VT_LEDGER_ASSET];
    const char *why = NULL;

    if (args->keeps_history && !vt_history_is_whole(store)) {
        why = "this node is a coordinator now: the history of all "
              "transactions is made from the log";
    } else if (args->keeps_balances &&
               !vt_balances_reach(store, o->point.tip.height)) {
        why = "a service indexes this chain now, so its blocks are executed "
              "again to record the balances that they changed";
    } else if (can_complete_journal(o)) {
        why = "the blocks are executed again to record their postings";
    }
    o->lacks_rows = why != NULL;
    return why == NULL ? VT_OK : vt_err_set(o->err, VT_E_NOTFOUND, "%s", why);
}

static vt_status unreadable(const struct opening *o, vt_status status)
{
    return vt_err_set(o->err, status, "its checkpoint cannot be read: %s",
                      vt_status_text(status));
}

static vt_status check_fit(struct opening *o)
{
    struct vt_tip indexed = {0};
    vt_status status = check_block(o, &o->point.tip);

    if (status != VT_OK) {
        return status;
    }
    status = vt_indexed_read(o->ctx->args.ledger, &indexed);
    if (status == VT_E_NOTFOUND && o->point.tip.height == o->base->height) {
        return VT_OK; /* no block has been written yet */
    }
    status = status == VT_OK ? check_block(o, &indexed) : unreadable(o, status);
    return status == VT_OK ? check_indexes(o) : status;
}

/* ---- the three ways ------------------------------------------------------ */

static vt_status resume(struct opening *o)
{
    vt_status status = check_fit(o);

    if (status == VT_OK) {
        status = vt_behind_check_suspect(o->chain->disk.behind, o->err);
    }
    if (status == VT_OK) {
        status = vt_pages_open(o->pages, &o->point, o->err);
    }
    if (status == VT_OK) {
        status = vt_missing_check_state(o->point.tip.state, o->err);
    }
    return status == VT_OK ? vt_pages_roll_back(o->pages, o->err) : status;
}

static vt_status migrate(struct opening *o)
{
    vt_status status = vt_migration_read_mark(o->ctx->args.ledger, &o->point);

    status =
        status == VT_OK ? check_block(o, &o->point.tip) : unreadable(o, status);
    if (status == VT_OK) {
        status = check_indexes(o);
    }
    return status == VT_OK
               ? vt_migration_run(o->ctx, o->pages, &o->point, o->err)
               : status;
}

static vt_status rebuild(struct opening *o)
{
    const struct vt_store *log = &o->ctx->args.log;
    vt_status status;

    if (!vt_base_is_replayable(log)) {
        return vt_err_wrap(o->err,
                           "the state store cannot be made again, because the "
                           "log is pruned: run `vtchain db repair`; it cannot "
                           "be used as it is");
    }
    if (o->lacks_rows) {
        VT_CTX_LOG(o->ctx, VT_LOG_INFO, "%s", o->err->text);
    } else if (o->last > 1) {
        VT_CTX_LOG(o->ctx, VT_LOG_WARN,
                   "the state store is missing, damaged or not of this log: it "
                   "is made again from the log: %s",
                   o->err->text);
    }
    vt_state_unref(o->point.tip.state);
    o->point = (struct vt_checkpoint){0};
    vt_pages_close(o->pages);
    status = vt_behind_wipe(o->ctx->args.ledger, o->err);
    if (status == VT_OK) {
        status = vt_pages_create(o->pages, o->err);
    }
    if (status != VT_OK) {
        return status;
    }
    return o->base->height > 0 ? vt_base_load(log, o->pages, &o->point, o->err)
                               : vt_base_load_genesis(&o->ctx->tip, o->pages,
                                                      &o->point, o->err);
}

int vt_chain_can_rebuild(const struct vt_store *log)
{
    return vt_base_is_replayable(log);
}

vt_status vt_open_state(struct vt_chain *chain, const struct vt_base *base,
                        uint64_t last, struct vt_err *err)
{
    struct vt_err why = VT_ERR_INIT;
    struct opening o = {.chain = chain,
                        .ctx = &chain->ctx,
                        .pages = vt_behind_pages(chain->disk.behind),
                        .base = base,
                        .last = last,
                        .err = &why};
    struct vt_block *block = NULL;
    vt_status status = vt_checkpoint_read(o.ctx->args.ledger, &o.point);

    if (status == VT_E_NOTFOUND) {
        status = migrate(&o);
    } else {
        status = status == VT_OK ? resume(&o) : unreadable(&o, status);
    }
    if (status == VT_E_NOTFOUND || status == VT_E_CORRUPT) {
        status = rebuild(&o);
    }
    if (status == VT_OK) {
        status = vt_migration_finish(o.ctx, &why);
    }
    if (status == VT_OK && o.ctx->args.keeps_history) {
        status = vt_history_complete(
            &o.ctx->args.ledger[VT_LEDGER_ASSET],
            vt_postings_first(&o.ctx->args, o.point.tip.height), last, &why);
    }
    if (status == VT_OK) {
        status = vt_base_drop_others(&o.ctx->args.log, base->height, &why);
    }
    if (status == VT_OK && last > 0 && o.point.tip.height == last) {
        status = vt_log_read_at(&o.ctx->args.log, last, &block, NULL, &why);
    }
    if (status != VT_OK) {
        vt_state_unref(o.point.tip.state);
        return vt_err_set(err, status == VT_E_NOTFOUND ? VT_E_CORRUPT : status,
                          "%s", why.text);
    }
    vt_behind_reset(chain->disk.behind, &o.point);
    vt_commit_jump(&chain->pipe, &o.point.tip, block);
    vt_block_unref(block);
    return VT_OK;
}
