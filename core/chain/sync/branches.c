/* SPDX-License-Identifier: Apache-2.0
 *
 * branches.c - finds out whether a peer has another history. Its word only
 * raises a suspicion. This node then bisects with requests for single blocks,
 * which every release answers, and believes only blocks whose seals it checks.
 */
#include "chain/sync/sync.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"

#include <stdio.h>

#define ANSWER_NS (4000 * VT_MS)
/* These bound the work that one peer can cause. */
#define LOG_READ_NS (1000 * VT_MS)
#define REST_NS (10000 * VT_MS)

/* ---- what peers say ------------------------------------------------------ */

static int is_claim_due(const struct vt_sync *sync, const struct vt_branch *b)
{
    return b->has_claim && b->claimed_height <= sync->pipe->decided_height;
}

static void check_claim(struct vt_sync *sync, struct vt_peer_state *peer,
                        uint64_t now_ns)
{
    struct vt_branch *b = &peer->branch;
    struct vt_hash id;
    const int is_known = vt_commit_id_at(sync->pipe, b->claimed_height, &id);

    b->has_claim = 0;
    if (b->claimed_height < sync->ctx->tip.height &&
        sync->ctx->tip.height - b->claimed_height >= VT_RECENT_BLOCKS) {
        b->rest_until_ns = now_ns + LOG_READ_NS;
    }
    if (vt_peer_is_forked(peer)) {
        return;
    }
    b->agrees = !is_known || vt_hash_eq(&id, &b->claimed_id);
    b->ask_height = b->agrees ? 0 : b->claimed_height;
}

void vt_branch_claim(struct vt_sync *sync, struct vt_peer_state *peer,
                     uint64_t height, const struct vt_hash *id)
{
    const uint64_t own = sync->pipe->decided_height;
    const uint64_t lag = sync->ctx->args.config->snapshot_lag;
    const uint64_t now_ns = vt_ctx_now(sync->ctx);
    struct vt_branch *b = &peer->branch;

    if (is_claim_due(sync, b) && now_ns >= b->rest_until_ns) {
        check_claim(sync, peer, now_ns);
    }
    b->has_claim = !vt_hash_is_zero(id);
    b->claimed_height = height;
    b->claimed_id = *id;
    if (own == 0) {
        b->agrees = 1;
    } else if (!peer->has_reported && lag > 0 && height > own + lag) {
        b->ask_height = own + 1; /* a snapshot would hide a conflict */
    }
    if (is_claim_due(sync, b) && now_ns >= b->rest_until_ns) {
        check_claim(sync, peer, now_ns);
    }
}

int vt_branch_continues(struct vt_sync *sync, uint32_t from, uint64_t height,
                        const struct vt_hash *parent)
{
    struct vt_peer_state *peer = vt_peer_get(sync, from);
    struct vt_hash id;
    const int continues = !vt_commit_id_at(sync->pipe, height - 1, &id) ||
                          vt_hash_eq(&id, parent);

    if (peer != NULL && !vt_peer_is_forked(peer)) {
        peer->branch.agrees = continues;
        peer->branch.ask_height = continues ? peer->branch.ask_height : height;
    }
    return continues;
}

/* ---- the verdict --------------------------------------------------------- */

/* Where one validator can forge a seal, it takes most of them to be believed.
 */
static int have_most_validators_forked(const struct vt_sync *sync)
{
    const struct vt_epoch *epoch = sync->epochs->current;
    struct vt_voting_power forked = {0};

    for (size_t i = 0; i < sync->peer_count; i++) {
        const struct vt_peer_state *peer = &sync->peers[i];

        if (peer->id < epoch->cs.members.count && vt_peer_is_forked(peer) &&
            !peer->branch.is_abandoned) {
            vt_power_add(&forked, epoch, peer->id);
        }
    }
    return forked.weight > vt_power_total(epoch).weight / 2;
}

static void conclude(struct vt_sync *sync, int is_answered)
{
    const struct vt_probe probe = sync->probe;
    struct vt_peer_state *peer = vt_peer_get(sync, probe.found.peer);
    const int is_proven = probe.found.fork.height != 0;

    sync->probe = (struct vt_probe){.turn = probe.turn};
    if (peer != NULL && peer->up) {
        struct vt_branch *b = &peer->branch;

        b->rest_until_ns = vt_ctx_now(sync->ctx) + REST_NS;
        b->ask_height = is_answered || is_proven ? 0 : b->ask_height;
        b->compared_height = probe.compared_height;
        if (is_proven && sync->ctx->is_alarmed) {
            /* It gets no other status from here that could tell it. */
            vt_sync_show_fork(sync, peer->id, &probe.found.fork);
        }
        if (is_proven) {
            b->agrees = 0;
            b->fork = probe.found.fork;
            b->is_abandoned = probe.found.time_ms <= sync->abandoned_ms;
            peer->final_height = peer->target_height = 0;
            peer->has_reported = 1;
            sync->has_met_fork = 1;
            vt_ctx_dirty(sync->ctx);
        }
    }
    if (probe.is_conclusive ||
        (is_proven && have_most_validators_forked(sync))) {
        vt_ctx_stop_at_fork(sync->ctx, &probe.found);
    }
}

/* ---- bisection ----------------------------------------------------------- */

static void ask(struct vt_sync *sync, uint64_t height)
{
    uint8_t bytes[12];

    sync->probe.asked = height;
    sync->probe.deadline_ns = vt_ctx_now(sync->ctx) + ANSWER_NS;
    vt_put_u64(bytes, height);
    vt_put_u32(bytes + 8, 1);
    (void)vt_ctx_send(sync->ctx, sync->probe.found.peer, VT_FRAME_GET_BLOCKS,
                      VT_SEND_CERT, vt_view_of(bytes, sizeof bytes));
}

/* An answer, which is decoded and checked on the pool. */
struct answer {
    struct vt_job job;
    struct vt_sync *sync;
    uint64_t end;
    struct vt_buf bytes;
    struct vt_block *block; /* NULL: the peer has none, or sent garbage */
    int is_sealed, is_conclusive;
};

/* The governors' approvals show a recovery, but only its file gives consent. */
static void check_seal(struct answer *a, struct vt_view seal)
{
    const struct vt_epochs *epochs = a->sync->epochs;
    const struct vt_header *header = &a->block->header;
    struct vt_err err = VT_ERR_INIT;
    const struct vt_epoch *epoch;

    if (header->epoch >= epochs->count ||
        !vt_hash_eq(&header->chain_id, &a->sync->ctx->chain_id)) {
        return;
    }
    epoch = epochs->list[header->epoch];
    if (vt_seal_is_recovery(seal)) {
        a->is_sealed =
            vt_header_is_recovery(header) &&
            vt_recovery_verify(a->block, seal, epoch->rules, &epoch->electorate,
                               epoch->schemes, &err) == VT_OK;
        return;
    }
    a->is_sealed = vt_seal_check(epochs, a->end, header, &a->block->id, seal,
                                 &err) == VT_OK;
    a->is_conclusive = epoch == epochs->current && vt_epoch_seals_resist(epoch);
}

static void answer_run(struct vt_job *job)
{
    struct answer *a = VT_CONTAINER(job, struct answer, job);
    struct vt_err err = VT_ERR_INIT;
    struct vt_view raw;
    struct vt_view seal;
    struct vt_rd rd;
    uint64_t height;

    vt_rd_init(&rd, vt_buf_view(&a->bytes));
    height = vt_rd_u64(&rd);
    (void)vt_rd_u32(&rd);
    raw = vt_rd_var(&rd, VT_BLOCK_MAX);
    seal = vt_rd_var(&rd, VT_SEAL_MAX);
    if (rd.failed || vt_block_decode(raw, &a->block, &err) != VT_OK) {
        a->block = NULL;
    } else if (a->block->header.height != height ||
               vt_header_is_batch(&a->block->header)) {
        vt_block_unref(a->block);
        a->block = NULL;
    } else {
        check_seal(a, seal);
    }
}

/* Returns 1 if this node has another block at that height. */
static int note_if_differs(struct vt_sync *sync, const struct answer *a,
                           uint64_t height, const struct vt_hash *other_id)
{
    const int64_t time_ms = a->block->header.time_ms;
    struct vt_probe *probe = &sync->probe;
    struct vt_fork fork = {.effect = VT_FORK_OF_PEER,
                           .other = "a peer",
                           .height = height,
                           .is_first = height == 1,
                           .other_id = *other_id};
    struct vt_hash below;

    if (height == 0 || !vt_commit_id_at(sync->pipe, height, &fork.id) ||
        vt_hash_eq(&fork.id, other_id)) {
        return 0;
    }
    if (a->is_sealed) {
        fork.is_first |= vt_commit_id_at(sync->pipe, height - 1, &below) &&
                         vt_hash_eq(&below, &a->block->header.parent);
        probe->found.fork = fork;
        if (time_ms > probe->found.time_ms) {
            probe->found.time_ms = time_ms;
        }
        probe->is_conclusive |=
            a->is_conclusive && time_ms > sync->abandoned_ms;
    }
    return 1;
}

/* A block tells the ids of two heights. The first conflict is above `low`, and
 * at most at `high`, which is 0 before the first answer. */
static void narrow(struct vt_sync *sync, const struct answer *a)
{
    struct vt_probe *probe = &sync->probe;
    const uint64_t height = probe->asked;

    if (a->block != NULL &&
        note_if_differs(sync, a, height - 1, &a->block->header.parent)) {
        probe->high = height - 1;
    } else if (a->block != NULL &&
               note_if_differs(sync, a, height, &a->block->id)) {
        probe->high = 0;
    } else {
        probe->low = height;
        probe->compared_height = a->block != NULL ? height : 0;
    }
    if (probe->high <= probe->low) {
        conclude(sync, 1);
    } else {
        ask(sync, probe->high - (probe->high - probe->low) / 2);
    }
}

static void answer_free(struct answer *a)
{
    vt_block_unref(a->block);
    vt_buf_fini(&a->bytes);
    vt_free(a);
}

static void answer_done(struct vt_job *job)
{
    struct answer *a = VT_CONTAINER(job, struct answer, job);

    a->sync->probe.is_checking = 0;
    if (vt_ctx_seeks_forks(a->sync->ctx)) {
        narrow(a->sync, a);
    }
    answer_free(a);
}

int vt_branch_take(struct vt_sync *sync, uint32_t peer, struct vt_view payload)
{
    struct vt_probe *probe = &sync->probe;
    struct answer *a;

    /* A longer answer belongs to a request for catching up. */
    if (probe->asked == 0 || probe->is_checking || peer != probe->found.peer ||
        payload.len < 12 || vt_get_u64(payload.ptr) != probe->asked ||
        vt_get_u32(payload.ptr + 8) > 1) {
        return 0;
    }
    a = vt_alloc(sizeof *a);
    if (a == NULL) {
        return 1;
    }
    a->sync = sync;
    a->end = vt_handover_end(sync->epochs);
    vt_buf_init(&a->bytes, VT_FRAME_MAX);
    if (vt_buf_put(&a->bytes, payload.ptr, payload.len) == VT_OK &&
        vt_ctx_run(sync->ctx, VT_LANE_POOL, &a->job, VT_STAGE_VERIFY,
                   answer_run, answer_done) == VT_OK) {
        probe->is_checking = 1;
    } else {
        answer_free(a);
    }
    return 1;
}

/* ---- time ---------------------------------------------------------------- */

static int needs_probe(const struct vt_sync *sync, const struct vt_branch *b)
{
    return b->ask_height != 0 && sync->probe.asked == 0;
}

/* After an alarm no blocks are fetched, which is how a conflict with a peer
 * that is ahead would show. So each peer is asked for the block at this
 * node's tip, and then for the last decided one, which a peer that has halted
 * too may be unable to show. It is asked again after each rest until it does.
 */
static int needs_review(const struct vt_sync *sync,
                        const struct vt_peer_state *peer)
{
    return sync->ctx->is_alarmed && peer->up &&
           peer->branch.compared_height < sync->pipe->decided_height &&
           peer->branch.ask_height == 0 && !vt_peer_is_forked(peer);
}

void vt_branches_tick(struct vt_sync *sync, uint64_t now_ns)
{
    const uint64_t first = sync->pipe->disk->first_height;
    struct vt_probe *probe = &sync->probe;
    const size_t turn = probe->turn;

    if (probe->asked != 0 && !probe->is_checking &&
        now_ns >= probe->deadline_ns) {
        conclude(sync, 0);
    }
    for (size_t k = 0; k < sync->peer_count && vt_ctx_seeks_forks(sync->ctx);
         k++) {
        const size_t at = (turn + k) % sync->peer_count;
        struct vt_peer_state *peer = &sync->peers[at];

        if (now_ns < peer->branch.rest_until_ns) {
            continue;
        }
        if (is_claim_due(sync, &peer->branch)) {
            check_claim(sync, peer, now_ns);
        }
        if (needs_review(sync, peer)) {
            const uint64_t tip = sync->ctx->tip.height;

            peer->branch.ask_height = peer->branch.compared_height < tip
                                          ? tip
                                          : sync->pipe->decided_height;
        }
        if (needs_probe(sync, &peer->branch)) {
            probe->turn = at + 1;
            probe->found.peer = peer->id;
            probe->low = first > 0 ? first - 1 : 0;
            ask(sync, peer->branch.ask_height);
        }
    }
}

uint64_t vt_branches_deadline(const struct vt_sync *sync)
{
    const struct vt_probe *probe = &sync->probe;
    uint64_t at = probe->asked != 0 && !probe->is_checking ? probe->deadline_ns
                                                           : UINT64_MAX;

    for (size_t i = 0; i < sync->peer_count; i++) {
        const struct vt_branch *b = &sync->peers[i].branch;

        /* A claim that fitted before can wait for the next input. */
        if (b->rest_until_ns < at &&
            (needs_probe(sync, b) || needs_review(sync, &sync->peers[i]) ||
             (!b->agrees && is_claim_due(sync, b)))) {
            at = b->rest_until_ns;
        }
    }
    return at;
}
