/* SPDX-License-Identifier: Apache-2.0
 *
 * sync.c - knowing where the others are, and catching up with final blocks and
 * their seals when this node is behind. Serving them is in serve.c.
 */
#include "chain/sync/sync.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/log.h"
#include "base/status.h"

#include <inttypes.h>
#include <string.h>

#define STATUS_LEN 41u
#define STATUS_NS (1000 * VT_MS)       /* after a change */
#define STATUS_IDLE_NS (10000 * VT_MS) /* without one */
#define STALL_NS (400 * VT_MS) /* this long behind without a step: ask */
#define FAR 16u                /* this far behind: ask at once */
#define RETRY_NS (2000 * VT_MS)
#define PRUNED_NS (3000 * VT_MS) /* for a peer with all blocks to connect */
#define ASK_COUNT 64u
#define UNDONE_MAX 256u /* decided blocks that are not executed yet */

void vt_sync_init(struct vt_sync *sync, struct vt_pipeline *pipe)
{
    sync->ctx = pipe->ctx;
    sync->epochs = pipe->epochs;
    sync->engine = pipe->engine;
    sync->pipe = pipe;
    sync->asked = VT_PEER_NONE;
    vt_list_init(&sync->fetches);
    vt_list_init(&sync->parked);
    vt_list_init(&sync->quorum.waiters);
}

struct vt_peer_state *vt_peer_get(struct vt_sync *sync, uint32_t id)
{
    for (size_t i = 0; i < sync->peer_count; i++) {
        if (sync->peers[i].id == id) {
            return &sync->peers[i];
        }
    }
    return NULL;
}

int vt_peer_set(struct vt_sync *sync, uint32_t peer, int up)
{
    struct vt_peer_state *state = vt_peer_get(sync, peer);

    if (state == NULL && up && sync->peer_count < VT_PEERS_TRACKED) {
        state = &sync->peers[sync->peer_count++];
        memset(state, 0, sizeof *state);
        state->id = peer;
    }
    if (state == NULL) {
        return 0;
    }
    state->up = up;
    if (!up) {
        state->has_reported = state->is_paused = state->was_paused = 0;
        state->first_height = 0;
        state->awaited_height =
            state->only_presumes ? 0 : state->awaited_height;
        state->branch = (struct vt_branch){0};
    }
    return 1;
}

void vt_peer_forget(struct vt_sync *sync, uint32_t peer)
{
    struct vt_peer_state *state = vt_peer_get(sync, peer);

    if (state != NULL) {
        *state = sync->peers[--sync->peer_count];
    }
}

/* The highest block that can be judged: whether an epoch ends there is known
 * so many heights before. */
static uint64_t horizon(const struct vt_sync *sync)
{
    return sync->ctx->tip.height + sync->ctx->args.config->switch_freeze;
}

/* The blocks of one request. Those beyond the horizon would be thrown away. */
static uint32_t ask_count(const struct vt_sync *sync)
{
    const uint64_t freeze = sync->ctx->args.config->switch_freeze;

    return freeze < ASK_COUNT ? (uint32_t)freeze : ASK_COUNT;
}

/* No block id begins with this many zeros. They say that voting is paused, and
 * the rest is the height that the node awaits after a loss, or 0. */
#define PAUSE_ZEROS 24u
/* It is set in that height if the node does not know that the block exists. */
#define PRESUMED (UINT64_C(1) << 63)

static void say_status(struct vt_sync *sync, uint32_t peer, int wants_answer)
{
    const struct vt_disk *disk = sync->pipe->disk;
    const uint64_t awaited = vt_disk_awaited_height(disk);
    const int is_known = awaited == disk->mark.awaited_height ||
                         awaited == disk->archived_height ||
                         awaited == disk->recorded_height;
    uint8_t bytes[STATUS_LEN] = {0};

    vt_put_u64(bytes, sync->ctx->tip.height);
    if (sync->pipe->decided_height < awaited) {
        vt_put_u64(bytes + 8 + PAUSE_ZEROS,
                   awaited | (is_known ? 0 : PRESUMED));
    } else if (!sync->engine->is_paused) {
        memcpy(bytes + 8, sync->ctx->tip.id.b, 32);
    }
    bytes[40] = (uint8_t)((wants_answer != 0) | sync->quorum.distance << 1);
    (void)vt_ctx_send(sync->ctx, peer, VT_FRAME_STATUS, VT_SEND_CERT,
                      vt_view_of(bytes, sizeof bytes));
}

void vt_sync_show_fork(struct vt_sync *sync, uint32_t peer,
                       const struct vt_fork *fork)
{
    uint8_t bytes[STATUS_LEN] = {0};

    vt_put_u64(bytes, fork->height);
    memcpy(bytes + 8, fork->id.b, sizeof fork->id.b);
    (void)vt_ctx_send(sync->ctx, peer, VT_FRAME_STATUS, VT_SEND_CERT,
                      vt_view_of(bytes, sizeof bytes));
}

/* Returns the height that a paused peer awaits, or else sets its block's id. */
static uint64_t read_status_id(struct vt_view status, struct vt_hash *id)
{
    static const uint8_t zeros[PAUSE_ZEROS];

    *id = (struct vt_hash){{0}};
    if (memcmp(status.ptr + 8, zeros, sizeof zeros) == 0) {
        return vt_get_u64(status.ptr + 8 + PAUSE_ZEROS);
    }
    memcpy(id->b, status.ptr + 8, sizeof id->b);
    return 0;
}

/* A status gets no answer, so that no peer counts on this node. */
void vt_sync_halted_frame(struct vt_sync *sync, uint32_t peer,
                          const struct vt_frame *frame)
{
    const struct vt_view payload = frame->payload;
    const int is_seeking = vt_ctx_seeks_forks(sync->ctx);
    struct vt_peer_state *state = vt_peer_get(sync, peer);
    struct vt_hash id;

    if (!is_seeking && !vt_ctx_is_forked(sync->ctx)) {
        return;
    }
    if (frame->kind == VT_FRAME_GET_BLOCKS && payload.len == 12 &&
        vt_get_u32(payload.ptr + 8) == 1) {
        vt_sync_get_blocks(sync, peer, payload);
    } else if (is_seeking && frame->kind == VT_FRAME_BLOCKS) {
        (void)vt_branch_take(sync, peer, payload);
    } else if (is_seeking && frame->kind == VT_FRAME_STATUS &&
               payload.len == STATUS_LEN && state != NULL &&
               !vt_peer_is_forked(state)) {
        (void)read_status_id(payload, &id);
        vt_branch_claim(sync, state, vt_get_u64(payload.ptr), &id);
        state->has_reported = 1;
        vt_ctx_leave(sync->ctx);
    }
}

void vt_sync_status(struct vt_sync *sync, uint32_t peer, struct vt_view payload)
{
    struct vt_peer_state *state = vt_peer_get(sync, peer);
    struct vt_hash id;
    uint64_t awaited;
    uint64_t height;

    if (payload.len != STATUS_LEN ||
        payload.ptr[40] >> 1 > VT_DISTANCE_CUT_OFF) {
        vt_ctx_penalize(sync->ctx, peer, "malformed status");
        return;
    }
    /* The heights of another history are nothing to catch up with. */
    height = vt_peer_is_forked(state) ? 0 : vt_get_u64(payload.ptr);
    awaited = read_status_id(payload, &id);
    if (state != NULL && !vt_peer_is_forked(state)) {
        vt_branch_claim(sync, state, height, &id);
    }
    if (state != NULL) {
        state->final_height = height;
        /* Under load every node is a few blocks behind some other one. */
        if (!state->has_reported || height < state->target_height ||
            height >= sync->ctx->tip.height + FAR) {
            state->target_height = height;
        }
        state->has_reported = 1;
        state->distance = payload.ptr[40] >> 1;
        state->is_paused = vt_hash_is_zero(&id);
        state->was_paused |= state->is_paused;
        state->awaited_height = awaited & ~PRESUMED;
        state->only_presumes = (awaited & PRESUMED) != 0;
    }
    if ((payload.ptr[40] & 1) != 0) {
        say_status(sync, peer, 0);
    }
    vt_sync_want(sync, height, peer);
}

void vt_sync_want(struct vt_sync *sync, uint64_t height, uint32_t peer)
{
    if (height > sync->wanted && height < UINT64_MAX / 2) {
        sync->wanted = height;
        if (peer == VT_PEER_NONE) { /* the engine knows: others may, too */
            say_status(sync, VT_PEER_ALL, 1);
        }
        vt_ctx_dirty(sync->ctx);
    }
}

void vt_sync_poll(struct vt_sync *sync)
{
    say_status(sync, VT_PEER_ALL, 1);
}

void vt_sync_tell_observers(struct vt_sync *sync)
{
    for (size_t i = 0; i < sync->peer_count; i++) {
        if (sync->peers[i].up && sync->peers[i].id >= VT_PEER_OBSERVER) {
            say_status(sync, sync->peers[i].id, 0);
        }
    }
}

void vt_sync_peer(struct vt_sync *sync, uint32_t peer, int up)
{
    struct vt_peer_state *state = vt_peer_get(sync, peer);

    if (up) {
        say_status(sync, peer, 1);
    } else if (state != NULL) {
        state->final_height = 0;
    }
    if (!up && sync->asked == peer) {
        sync->asked = VT_PEER_NONE;
        vt_ctx_dirty(sync->ctx);
    }
}

/* ---- asking -------------------------------------------------------------- */

/* A peer that says it is ahead; peers take turns. */
uint32_t vt_sync_next_peer(struct vt_sync *sync)
{
    for (size_t k = 0; k < sync->peer_count; k++) {
        size_t at = (sync->next_peer + k) % sync->peer_count;
        const struct vt_peer_state *p = &sync->peers[at];

        if (p->up && p->final_height > sync->pipe->decided_height) {
            sync->next_peer = at + 1;
            return p->id;
        }
    }
    return VT_PEER_NONE;
}

/* The next peer that is ahead. It has pruned the next block only if all have.
 */
static const struct vt_peer_state *next_source(struct vt_sync *sync)
{
    const struct vt_peer_state *peer = NULL;

    for (size_t k = 0; k < sync->peer_count; k++) {
        peer = vt_peer_get(sync, vt_sync_next_peer(sync));
        if (peer == NULL ||
            peer->first_height <= sync->pipe->decided_height + 1) {
            break;
        }
    }
    return peer;
}

/* A snapshot would cost a node that retains all history the blocks that it has,
 * and an index of all history a part of it. */
static int may_skip_blocks(const struct vt_sync *sync)
{
    const struct vt_chain_args *args = &sync->ctx->args;

    return vt_chain_config_prunes(args->config) ||
           (!args->keeps_history && !args->keeps_balances &&
            sync->pipe->decided_height == 0);
}

static int has_waited_for_blocks(const struct vt_sync *sync)
{
    return sync->pruned_height == sync->pipe->decided_height + 1 &&
           vt_ctx_now(sync->ctx) - sync->pruned_since_ns >= PRUNED_NS;
}

int vt_sync_is_cut_off(const struct vt_sync *sync)
{
    return has_waited_for_blocks(sync) && may_skip_blocks(sync);
}

/* The next block is pruned, or else only a retired plugin could verify it. */
static void note_out_of_reach(struct vt_sync *sync, uint64_t now_ns,
                              bool is_pruned)
{
    const uint64_t height = sync->pipe->decided_height + 1;

    /* If it is cut off and still comes here, no snapshot was to be had. */
    if (sync->pruned_height != height || vt_sync_is_cut_off(sync)) {
        sync->pruned_height = height;
        sync->pruned_since_ns = now_ns;
        sync->taking_attempts = 0;
    }
    sync->stalled_since_ns = now_ns;
    if (!has_waited_for_blocks(sync)) {
        return;
    }
    /* They are asked again, because one may get the block or open an archive.
     */
    for (size_t i = 0; i < sync->peer_count; i++) {
        sync->peers[i].first_height = 0;
    }
    if (sync->blocked_height == height) {
        return;
    }
    sync->blocked_height = height;
    if (is_pruned) {
        VT_CTX_LOG(sync->ctx, VT_LOG_WARN,
                   "its peers have pruned block %" PRIu64
                   ", and this node retains all history: connect it to a node "
                   "that retains all or has an archive, or set [chain] retain "
                   "to let it go on from a snapshot",
                   height);
    } else {
        VT_CTX_LOG(sync->ctx, VT_LOG_WARN,
                   "the blocks from %" PRIu64
                   " on need a retired consensus plugin, and this node "
                   "retains all history: install the plugin, restore another "
                   "node's backup, or set "
                   "[chain] retain to let it go on from a snapshot",
                   height);
    }
}

static void ask(struct vt_sync *sync, uint64_t now_ns)
{
    const struct vt_peer_state *source = next_source(sync);
    const uint32_t peer = source == NULL ? VT_PEER_NONE : source->id;
    const uint64_t decided = sync->pipe->decided_height;
    uint8_t bytes[12];

    if (source != NULL && (source->first_height > decided + 1 ||
                           vt_epochs_need_snapshot(sync->epochs, decided))) {
        note_out_of_reach(sync, now_ns, source->first_height > decided + 1);
        return;
    }
    sync->pruned_height = 0;
    sync->retry_at_ns = now_ns + RETRY_NS;
    if (peer == VT_PEER_NONE) {
        sync->wanted = sync->pipe->decided_height; /* nobody has it after all */
        sync->taking_attempts = 0; /* who comes back may have it */
        return;
    }
    sync->asked = peer;
    sync->asked_first = sync->pipe->decided_height + 1;
    vt_put_u64(bytes, sync->asked_first);
    vt_put_u32(bytes + 8, ask_count(sync));
    (void)vt_ctx_send(sync->ctx, peer, VT_FRAME_GET_BLOCKS, VT_SEND_CERT,
                      vt_view_of(bytes, sizeof bytes));
}

/* The peer did not answer or not well: the next one, until it says again that
 * it is ahead. */
static void give_up_peer(struct vt_sync *sync)
{
    struct vt_peer_state *state = vt_peer_get(sync, sync->asked);

    if (state != NULL && !vt_peer_is_forked(state)) {
        state->final_height = 0;
        state->has_reported = 0;
    }
    sync->asked = VT_PEER_NONE;
}

/* Blocks that came are checked, or are to be executed first. Who ends that
 * comes back to the chain: no deadline is needed, and one in the past would
 * keep a thread busy meanwhile. Half of an answer must fit below the horizon,
 * or else each executed block would cause a whole answer for one new block. */
static int has_enough(const struct vt_sync *sync)
{
    return sync->is_taking ||
           sync->pipe->decided_height - sync->ctx->tip.height > UNDONE_MAX ||
           sync->pipe->decided_height + ask_count(sync) / 2 > horizon(sync);
}

/* Then this node lacks time rather than blocks, and would get them twice. */
static int engine_has_next(const struct vt_sync *sync)
{
    VT_LIST_FOR (item, &sync->pipe->blocks.all) {
        const struct vt_candidate *c =
            VT_CONTAINER(item, struct vt_candidate, all);

        if (c->want_check && c->stage != VT_BLOCK_BAD &&
            !vt_header_is_batch(&c->block->header) &&
            c->block->header.height == sync->pipe->decided_height + 1) {
            return 1;
        }
    }
    return 0;
}

static int is_due(struct vt_sync *sync, uint64_t now_ns)
{
    if (sync->stalled_height != sync->pipe->decided_height) {
        sync->stalled_height = sync->pipe->decided_height;
        sync->stalled_since_ns = now_ns;
    }
    if (sync->wanted <= sync->pipe->decided_height) {
        sync->stalled_since_ns = now_ns;
        return 0;
    }
    if (has_enough(sync)) {
        return 0;
    }
    return sync->engine->is_paused ||
           (sync->wanted >= sync->pipe->decided_height + FAR &&
            !engine_has_next(sync)) ||
           now_ns - sync->stalled_since_ns >= STALL_NS;
}

void vt_sync_tick(struct vt_sync *sync, uint64_t now_ns)
{
    if (now_ns >= sync->status_at_ns) {
        if (sync->told_height != sync->ctx->tip.height ||
            now_ns >= sync->status_at_ns + STATUS_IDLE_NS) {
            sync->told_height = sync->ctx->tip.height;
            say_status(sync, VT_PEER_ALL, 0);
            sync->status_at_ns = now_ns + STATUS_NS;
        }
    }
    if (sync->asked != VT_PEER_NONE && now_ns >= sync->retry_at_ns &&
        !sync->is_taking) {
        give_up_peer(sync);
    }
    if (sync->asked == VT_PEER_NONE && !sync->is_taking &&
        !vt_taking_tick(sync, now_ns) && is_due(sync, now_ns)) {
        ask(sync, now_ns);
    }
}

uint64_t vt_sync_deadline(const struct vt_sync *sync)
{
    const uint64_t state_at = vt_taking_deadline(sync);
    uint64_t at = sync->status_at_ns + STATUS_IDLE_NS;

    if (state_at != UINT64_MAX) {
        return state_at < at ? state_at : at;
    }
    if (sync->told_height != sync->ctx->tip.height) {
        at = sync->status_at_ns;
    }
    if (sync->asked != VT_PEER_NONE && !sync->is_taking &&
        sync->retry_at_ns < at) {
        at = sync->retry_at_ns;
    }
    if (sync->asked == VT_PEER_NONE && !has_enough(sync) &&
        sync->wanted > sync->pipe->decided_height &&
        sync->stalled_since_ns + STALL_NS < at) {
        at = sync->stalled_since_ns + STALL_NS;
    }
    return at;
}

/* ---- taking blocks, checked on the pool ---------------------------------- */

struct taken {
    struct vt_block *block;
    struct vt_view seal; /* borrows from take.bytes */
};

struct take {
    struct vt_job job;
    struct vt_sync *sync;
    uint32_t peer;
    uint64_t first;
    struct vt_buf bytes;
    struct taken taken[ASK_COUNT];
    size_t count;
    uint64_t epoch; /* of this node, while the job runs */
    uint64_t end, horizon;
    struct vt_hash parent; /* of the first block, whatever its seal; or zero */
    int is_cut;
    vt_status status;
    struct vt_err err;
};

static void take_free(struct take *t)
{
    for (size_t i = 0; i < t->count; i++) {
        vt_block_unref(t->taken[i].block);
    }
    vt_buf_fini(&t->bytes);
    vt_free(t);
}

static vt_status take_one(struct take *t, struct vt_rd *rd)
{
    struct vt_view raw = vt_rd_var(rd, VT_BLOCK_MAX);
    struct vt_view seal = vt_rd_var(rd, VT_SEAL_MAX);
    struct taken *slot = &t->taken[t->count];
    vt_status status;

    if (rd->failed) {
        return vt_err_set(&t->err, VT_E_CORRUPT, "blocks are cut short");
    }
    status = vt_block_decode(raw, &slot->block, &t->err);
    if (status != VT_OK) {
        return status;
    }
    if (t->count == 0) {
        t->parent = slot->block->header.parent;
    }
    if (slot->block->header.epoch > t->epoch ||
        slot->block->header.height > t->horizon) {
        t->is_cut = 1; /* more than this node can judge: later */
        vt_block_unref(slot->block);
        return VT_OK;
    }
    slot->seal = seal;
    t->count++;
    if (slot->block->header.height != t->first + t->count - 1) {
        return vt_err_set(&t->err, VT_E_CORRUPT, "blocks are out of order");
    }
    return vt_seal_check(t->sync->epochs, t->end, &slot->block->header,
                         &slot->block->id, seal, &t->err);
}

static void take_run(struct vt_job *job)
{
    struct take *t = VT_CONTAINER(job, struct take, job);
    struct vt_rd rd;
    uint32_t count;

    vt_rd_init(&rd, vt_buf_view(&t->bytes));
    (void)vt_rd_u64(&rd);
    count = vt_rd_u32(&rd);
    if (rd.failed || count > ASK_COUNT) {
        t->status = vt_err_set(&t->err, VT_E_CORRUPT, "blocks are malformed");
        return;
    }
    for (uint32_t i = 0; i < count && t->status == VT_OK && !t->is_cut; i++) {
        t->status = take_one(t, &rd);
    }
    if (t->status == VT_OK && !t->is_cut && !vt_rd_end(&rd)) {
        t->status =
            vt_err_set(&t->err, VT_E_CORRUPT, "blocks have bytes left over");
    }
}

static void decide_taken(struct vt_sync *sync, struct take *t)
{
    for (size_t i = 0; i < t->count && !sync->ctx->is_halted; i++) {
        struct vt_block *block = t->taken[i].block;

        if (block->header.height != sync->pipe->decided_height + 1) {
            continue; /* decided meanwhile by the engine */
        }
        if (!vt_branch_continues(sync, t->peer, block->header.height,
                                 &block->header.parent) ||
            !vt_commit_synced(sync->pipe, block, t->taken[i].seal)) {
            return; /* asked for again later */
        }
    }
}

static void take_done(struct vt_job *job)
{
    struct take *t = VT_CONTAINER(job, struct take, job);
    struct vt_sync *sync = t->sync;

    sync->is_taking = 0;
    if (!vt_ctx_works(sync->ctx)) {
        take_free(t);
        return;
    }
    if (!vt_hash_is_zero(&t->parent) &&
        !vt_branch_continues(sync, t->peer, t->first, &t->parent)) {
        give_up_peer(sync);
        take_free(t);
        return;
    }
    if (t->status == VT_E_CORRUPT) {
        vt_ctx_penalize(sync->ctx, t->peer, t->err.text);
    }
    if (t->status == VT_E_DENIED) {
        /* The last block is a recovery that this node has no file for. */
        vt_block_unref(t->taken[--t->count].block);
        decide_taken(sync, t);
        if (sync->refused_height != t->first + t->count) {
            sync->refused_height = t->first + t->count;
            VT_CTX_LOG(sync->ctx, VT_LOG_WARN, "%s", t->err.text);
        }
    }
    if (t->status != VT_OK || t->count == 0) {
        give_up_peer(sync);
    } else {
        decide_taken(sync, t);
        sync->asked = VT_PEER_NONE;
        if (sync->wanted > sync->pipe->decided_height) {
            vt_sync_tick(sync, vt_ctx_now(sync->ctx));
        }
    }
    take_free(t);
}

/* No blocks, from a later height than was asked for: see serve.c. */
static void take_pruned(struct vt_sync *sync, struct vt_view payload)
{
    struct vt_peer_state *state = vt_peer_get(sync, sync->asked);
    const uint64_t first = vt_get_u64(payload.ptr);

    if (state != NULL && payload.len == 12 && first > sync->asked_first) {
        state->first_height = first;
        sync->asked = VT_PEER_NONE;
        vt_ctx_dirty(sync->ctx);
    }
}

void vt_sync_blocks(struct vt_sync *sync, uint32_t peer, struct vt_view payload)
{
    struct take *t;

    if (vt_branch_take(sync, peer, payload) || peer != sync->asked ||
        sync->is_taking || payload.len < 12) {
        return; /* late, or never asked for */
    }
    if (vt_get_u64(payload.ptr) != sync->asked_first) {
        take_pruned(sync, payload);
        return;
    }
    t = vt_alloc(sizeof *t);
    if (t == NULL) {
        return;
    }
    t->sync = sync;
    t->peer = peer;
    t->first = sync->asked_first;
    t->epoch = sync->epochs->current->cs.epoch;
    t->end = vt_handover_end(sync->epochs);
    t->horizon = horizon(sync);
    t->err.size = sizeof t->err;
    vt_buf_init(&t->bytes, VT_FRAME_MAX);
    (void)vt_buf_put(&t->bytes, payload.ptr, payload.len);
    sync->is_taking = 1;
    if (t->bytes.failed != VT_OK ||
        vt_ctx_run(sync->ctx, VT_LANE_POOL, &t->job, VT_STAGE_VERIFY, take_run,
                   take_done) != VT_OK) {
        sync->is_taking = 0;
        take_free(t);
    }
}
