/* SPDX-License-Identifier: Apache-2.0
 *
 * replay.c - executes old blocks again for their effects, which no header
 * commits to. It begins at the newest snapshot that an archive offers, or at
 * genesis, and compares every root with the verified header above.
 */
#include "archive/sources.h"

#include "base/bytes.h"
#include "base/status.h"
#include "modules/contracts/changes.h"
#include "modules/contracts/contracts.h"

#include <inttypes.h>

#define NEAR_BLOCKS 64u /* so few are not worth a snapshot */
#define ENTRY_BYTES 64u /* about what an entry takes in a snapshot */

static void drop_loading(struct vt_replay *r)
{
    vt_state_unref(r->loading.state);
    memset(&r->loading, 0, sizeof r->loading);
}

void vt_replay_fini(struct vt_replay *r)
{
    drop_loading(r);
    vt_source_fini(&r->parts);
    vt_state_unref(r->state);
    memset(r, 0, sizeof *r);
}

static vt_status check_size(const struct vt_history *h, uint64_t bytes,
                            struct vt_err *err)
{
    return bytes <= h->args.config->archive.state_max_bytes
               ? VT_OK
               : vt_err_set(err, VT_E_LIMIT,
                            "they must be executed again on a state that is "
                            "larger than [archive] state_max; raise it");
}

/* ---- executing ----------------------------------------------------------- */

static vt_status keep_effects(const struct vt_exec *exec,
                              struct vt_archived *block, struct vt_buf *storage)
{
    const struct vt_view timers = vt_timer_results(exec);
    const struct vt_view postings = vt_exec_postings(exec);
    struct vt_rd rd;

    (void)vt_buf_put(storage, timers.ptr, timers.len);
    (void)vt_buf_put(storage, postings.ptr, postings.len);
    vt_block_list_changes(exec, storage);
    vt_rd_init(&rd, vt_buf_view(storage));
    block->timers = vt_rd_bytes(&rd, timers.len);
    block->postings = vt_rd_bytes(&rd, postings.len);
    block->balances = vt_view_of(rd.ptr, rd.left);
    block->effects = VT_BLOCK_EFFECTS;
    return storage->failed;
}

static uint64_t estimate_bytes(const struct vt_state *state)
{
    uint64_t entries = 0;

    for (enum vt_ledger_kind k = 0; k < VT_LEDGER_COUNT; k++) {
        entries += vt_state_count(state, k);
    }
    return entries * ENTRY_BYTES;
}

static vt_status run(struct vt_history *h, const struct vt_replay *r,
                     const struct vt_commitment *commitment,
                     const struct vt_block *block, struct vt_exec **exec,
                     struct vt_state **next)
{
    const struct vt_receipt *receipts;
    struct vt_hash receipts_root;
    struct vt_hash root;
    size_t count;
    vt_status status =
        vt_stored_execute(h->args.chain, block, r->state, r->time_ms, exec);

    if (status == VT_OK) {
        status = vt_exec_finish(*exec, next, &receipts, &count, &receipts_root);
    }
    if (status != VT_OK) {
        return status;
    }
    vt_state_root(*next, &root);
    return vt_hash_eq(&root, &commitment->state_root) &&
                   vt_hash_eq(&receipts_root, &commitment->receipts_root)
               ? VT_OK
               : VT_E_CORRUPT;
}

vt_status vt_replay_execute(struct vt_history *h, struct vt_replay *r,
                            const struct vt_commitment *commitment,
                            struct vt_archived *block, struct vt_buf *storage,
                            struct vt_err *err)
{
    struct vt_state *next = NULL;
    struct vt_exec *exec = NULL;
    vt_status status = check_size(h, estimate_bytes(r->state), err);

    if (status != VT_OK) {
        return status;
    }
    status = run(h, r, commitment, block->block, &exec, &next);
    if (status == VT_OK && storage != NULL) {
        status = keep_effects(exec, block, storage);
        r->has_chosen = 0;
    }
    vt_exec_free(exec);
    if (status != VT_OK) {
        vt_state_unref(next);
        return vt_err_set(err, status == VT_E_NOMEM ? status : VT_E_CORRUPT,
                          "block %" PRIu64 " cannot be replayed: %s",
                          commitment->height, vt_status_text(status));
    }
    vt_state_unref(r->state);
    r->state = next;
    r->height = commitment->height;
    r->time_ms = block->block->header.time_ms;
    return VT_OK;
}

/* ---- snapshots ----------------------------------------------------------- */

/* Takes only the height from a first part. Its root is verified later. */
static vt_status accept_offer(void *ctx, struct vt_view item, int is_own,
                              struct vt_err *err)
{
    uint64_t *height = ctx;

    (void)is_own;
    if (item.len < sizeof *height || vt_get_u64(item.ptr) > *height) {
        return vt_err_set(err, VT_E_CORRUPT, "its snapshot is malformed");
    }
    *height = vt_get_u64(item.ptr);
    return VT_OK;
}

static vt_status accept_part(void *ctx, struct vt_view item, int is_own,
                             struct vt_err *err)
{
    struct vt_snapshot_loading *l = ctx;
    vt_status status = VT_E_CORRUPT;
    uint32_t next_address;
    struct vt_rd rd;
    int is_last = 0;

    (void)is_own;
    vt_rd_init(&rd, item);
    (void)vt_rd_u64(&rd);
    next_address = vt_rd_u32(&rd);
    if (!rd.failed && next_address < UINT32_MAX) {
        status = vt_state_take(&l->root, (enum vt_ledger_kind)l->ledger,
                               vt_view_of(rd.ptr, rd.left), &l->from, &l->state,
                               &is_last);
    }
    if (status != VT_OK) {
        return vt_err_set(err, status == VT_E_NOMEM ? status : VT_E_CORRUPT,
                          "its snapshot does not fit the chain");
    }
    l->address = next_address;
    l->bytes += rd.left;
    if (is_last) {
        l->ledger++;
        memset(&l->from, 0, sizeof l->from);
    }
    return VT_OK;
}

static vt_status begin_loading(struct vt_history *h, struct vt_replay *r,
                               struct vt_verifier *v,
                               struct vt_progress *progress, struct vt_err *err)
{
    struct vt_archived block;
    vt_status status =
        vt_verifier_step(h, v, r->loading.height, progress, &block, err);

    if (status == VT_OK && block.block != NULL) {
        r->loading.time_ms = block.block->header.time_ms;
        r->loading.root = v->commitment.state_root;
        r->loading.state = vt_state_new();
        if (r->loading.state == NULL) {
            status = vt_err_set(err, VT_E_NOMEM, "there is no memory");
        }
    }
    vt_archived_fini(&block);
    return status;
}

static vt_status load_part(struct vt_history *h, struct vt_replay *r,
                           struct vt_err *err)
{
    struct vt_snapshot_loading *l = &r->loading;
    const struct vt_history_request request = {.item = VT_HISTORY_STATE_PART,
                                               .height = l->height,
                                               .count = l->address + 1};
    vt_status status = check_size(h, l->bytes, err);

    if (status == VT_OK) {
        status = vt_source_get(h, &r->parts, request, accept_part, l, err);
    }
    if (status == VT_E_NOTFOUND) {
        /* The replay goes on from where it is, or from genesis. */
        drop_loading(r);
    } else if (status == VT_OK && l->ledger == VT_LEDGER_COUNT) {
        vt_state_unref(r->state);
        r->state = vt_state_ref(l->state);
        r->height = l->height;
        r->time_ms = l->time_ms;
        drop_loading(r);
    }
    return status;
}

static void choose_snapshot(struct vt_history *h, struct vt_replay *r,
                            uint64_t height)
{
    const struct vt_history_request request = {
        .item = VT_HISTORY_STATE_PART, .height = height, .count = 1};
    struct vt_err err = VT_ERR_INIT;
    uint64_t offered = height;

    r->has_chosen = 1;
    if (height - r->height > NEAR_BLOCKS &&
        vt_source_get(h, &r->parts, request, accept_offer, &offered, &err) ==
            VT_OK &&
        offered > r->height) {
        r->loading.height = offered;
    }
}

/* ---- the way to a height ------------------------------------------------- */

static vt_status begin_at_genesis(struct vt_history *h, struct vt_replay *r,
                                  struct vt_err *err)
{
    struct vt_block *genesis = NULL;
    vt_status status = vt_stored_block(h->args.chain, 0, &genesis, NULL, err);

    if (status == VT_OK) {
        r->time_ms = genesis->header.time_ms;
        status =
            vt_rules_genesis(vt_chain_rules(h->args.chain), &r->state, err);
    }
    vt_block_unref(genesis);
    return status;
}

vt_status vt_replay_step(struct vt_history *h, struct vt_replay *r,
                         struct vt_verifier *v, uint64_t height,
                         struct vt_progress *progress, struct vt_err *err)
{
    struct vt_archived block;
    vt_status status;

    if (!r->has_chosen) {
        choose_snapshot(h, r, height);
    }
    if (r->loading.height > 0) {
        return r->loading.state == NULL ? begin_loading(h, r, v, progress, err)
                                        : load_part(h, r, err);
    }
    if (r->state == NULL) {
        return begin_at_genesis(h, r, err);
    }
    status = vt_verifier_step(h, v, r->height + 1, progress, &block, err);
    if (status == VT_OK && block.block != NULL) {
        progress->state = "executing";
        status = vt_replay_execute(h, r, &v->commitment, &block, NULL, err);
    }
    /* A snapshot beyond a missing block may have appeared. */
    r->has_chosen = status != VT_E_NOTFOUND;
    vt_archived_fini(&block);
    return status;
}
