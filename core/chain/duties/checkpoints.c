/* SPDX-License-Identifier: Apache-2.0
 *
 * checkpoints.c - keeps the state that the parent knows of this subchain
 * recent, so that an exit undoes little.
 *
 * Validators must attest the same height without talking to each other. A
 * checkpoint is therefore the first block at or after a time that they all
 * compute alike, and an idle chain makes an empty block for it. An empty block
 * changes nothing, so it asks for no further checkpoint.
 */
#include "base/status.h"
#include "chain/duties/duties.h"
#include "ledger/rules.h"

#define FIRST_RETRY_MS 1000
#define BLOCKS_READ_MAX 1024u /* to find the last change after a start */

static void keep(struct vt_shown *place, struct vt_state *state,
                 uint64_t height)
{
    struct vt_state *old = place->state;

    *place =
        (struct vt_shown){height, state == NULL ? NULL : vt_state_ref(state)};
    vt_state_unref(old);
}

struct vt_state *vt_checkpoints_find(const struct vt_duties *duties,
                                     uint64_t height)
{
    const struct vt_checkpoints *c = &duties->checkpoints;

    if (height == duties->ctx->tip.height) {
        return duties->ctx->tip.state;
    }
    for (uint32_t i = 0; i < VT_CHECKPOINTS_PENDING; i++) {
        if (c->pending[i].height == height) {
            return c->pending[i].state;
        }
    }
    return c->attested.height == height
               ? c->attested.state
               : vt_kept_states_find(&duties->moves.kept, height);
}

/* A kept state holds back the reuse of its pages, so older ones are dropped. */
static void keep_attested(struct vt_duties *duties)
{
    struct vt_checkpoints *c = &duties->checkpoints;
    const uint64_t height = c->demand.attested_height;
    struct vt_state *state = vt_checkpoints_find(duties, height);

    if (height > c->attested.height && state != NULL) {
        keep(&c->attested, state, height);
    }
    for (uint32_t i = 0; i < VT_CHECKPOINTS_PENDING; i++) {
        if (c->pending[i].height <= height) {
            keep(&c->pending[i], NULL, 0);
        }
    }
}

/* A validator may hear of the due time too late for the first block after it,
 * so further checkpoints follow at doubling distances, up to the period. */
static int64_t next_time(const struct vt_duties *duties, int64_t after_ms)
{
    const struct vt_checkpoints *c = &duties->checkpoints;
    const int64_t period_ms =
        vt_epochs_rules(duties->epochs)->exits.attest_every_ms;
    const int64_t regular_ms = (after_ms / period_ms + 1) * period_ms;
    const int64_t due_ms = c->demand.due_ms;
    const int has_changed = c->changed_height > c->demand.attested_height;
    int64_t delay_ms = 0;

    if (!c->demand.is_active || c->demand.is_closed) {
        return 0;
    }
    if (due_ms == 0) {
        return has_changed ? regular_ms : 0;
    }
    if (after_ms < due_ms) {
        return has_changed && regular_ms < due_ms ? regular_ms : due_ms;
    }
    while (due_ms + delay_ms <= after_ms && delay_ms < period_ms) {
        delay_ms = delay_ms == 0 ? FIRST_RETRY_MS : 2 * delay_ms;
    }
    return delay_ms < period_ms ? due_ms + delay_ms : regular_ms;
}

void vt_checkpoints_note(struct vt_duties *duties, const struct vt_block *block)
{
    struct vt_checkpoints *c = &duties->checkpoints;
    const struct vt_header *header = &block->header;
    const int64_t due_ms = next_time(duties, c->previous_ms);

    if (due_ms != 0 && header->time_ms >= due_ms) {
        c->height = header->height;
        keep(&c->pending[c->count++ % VT_CHECKPOINTS_PENDING],
             duties->ctx->tip.state, header->height);
    }
    if (header->tx_count > 0 ||
        (c->ledger_timer_ms != 0 && header->time_ms >= c->ledger_timer_ms)) {
        c->changed_height = header->height;
    }
    c->previous_ms = header->time_ms;
    keep_attested(duties);
}

int64_t vt_checkpoints_plan(struct vt_duties *duties, int64_t ledger_timer_ms)
{
    struct vt_checkpoints *c = &duties->checkpoints;
    const struct vt_tip *tip = &duties->ctx->tip;
    /* An archive takes a block only once the next header proves its receipts.
     */
    const int64_t due_ms =
        tip->height > 0 && tip->height == c->demand.attested_height
            ? tip->time_ms + 1
            : next_time(duties, tip->time_ms);

    c->previous_ms = tip->time_ms;
    c->ledger_timer_ms = ledger_timer_ms;
    return due_ms != 0 && (ledger_timer_ms == 0 || due_ms < ledger_timer_ms)
               ? due_ms
               : ledger_timer_ms;
}

/* Returns the height of the last block with transactions above `floor`, or 0.
 * After too many empty blocks it assumes that there is one. */
static uint64_t find_last_change(const struct vt_ctx *ctx, uint64_t floor)
{
    for (uint64_t height = ctx->tip.height; height > floor; height--) {
        struct vt_err err = VT_ERR_INIT;
        struct vt_block *block;
        uint32_t tx_count;

        if (vt_log_read_at(&ctx->args.log, height, &block, NULL, &err) !=
            VT_OK) {
            break;
        }
        tx_count = block->header.tx_count;
        vt_block_unref(block);
        if (tx_count > 0 || ctx->tip.height - height == BLOCKS_READ_MAX) {
            return height;
        }
    }
    return 0;
}

void vt_checkpoints_demand(struct vt_duties *duties,
                           const struct vt_exit_demand *demand)
{
    struct vt_checkpoints *c = &duties->checkpoints;

    /* An appointment may make the parent forget states that it had accepted. */
    if (c->changed_height == 0 && demand->is_active &&
        (!c->demand.is_active ||
         demand->attested_height < c->demand.attested_height)) {
        c->changed_height =
            find_last_change(duties->ctx, demand->attested_height);
    }
    c->demand = *demand;
    duties->ctx->closes_ms = demand->closes_ms;
    duties->ctx->attested_height = demand->attested_height;
    keep_attested(duties);
}

/* Returns 0 if the block after that height is pruned. */
static int find_root(const struct vt_duties *duties, uint64_t height,
                     struct vt_hash *out)
{
    const struct vt_state *kept = vt_checkpoints_find(duties, height);
    struct vt_err err = VT_ERR_INIT;
    struct vt_block *next;

    if (kept != NULL) {
        vt_state_root(kept, out);
        return 1;
    }
    if (vt_log_read_at(&duties->ctx->args.log, height + 1, &next, NULL, &err) !=
        VT_OK) {
        return 0;
    }
    *out = next->header.state_root;
    vt_block_unref(next);
    return 1;
}

int vt_checkpoints_have_forked(const struct vt_duties *duties,
                               const struct vt_exit_root *accepted)
{
    const struct vt_tip *tip = &duties->ctx->tip;
    struct vt_hash root;

    /* A node that is merely behind has no block of a later time. */
    if (tip->height < accepted->height) {
        return tip->time_ms > (int64_t)accepted->time_ms;
    }
    return accepted->height > 0 && find_root(duties, accepted->height, &root) &&
           !vt_hash_eq(&root, &accepted->state);
}

void vt_checkpoints_fini(struct vt_duties *duties)
{
    struct vt_checkpoints *c = &duties->checkpoints;

    for (uint32_t i = 0; i < VT_CHECKPOINTS_PENDING; i++) {
        vt_state_unref(c->pending[i].state);
    }
    vt_state_unref(c->attested.state);
}
