/* SPDX-License-Identifier: Apache-2.0
 *
 * snapshot_take.c - taking over a state from others: one question at a time,
 * each answer checked before the next. Who answers falsely is penalized, who
 * does not is passed over; when nobody is left it begins anew, and in the end
 * blocks are asked for as usual.
 */
#include "chain/sync/snapshot.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/log.h"
#include "base/status.h"
#include "chain/sync/sync.h"

#include <inttypes.h>

#define RETRY_NS (3000 * VT_MS)
#define FAILURES_MAX 8u /* in a row; then it begins anew */
#define ATTEMPTS_MAX 4u /* then it is blocks again */

struct vt_taking {
    struct vt_follow *follow;
    struct vt_buf borders; /* that it knows; of vt_landing */
    struct vt_landing *landing;
    int is_storing;             /* the next question waits for the log */
    struct vt_snapshot_ask ask; /* under way, or to be said next */
    uint32_t asked;             /* peer, or VT_PEER_NONE */
    uint64_t retry_at_ns;
    uint32_t failures;
};

static void begin_anew(struct vt_taking *t)
{
    vt_landing_free(t->landing);
    t->landing = NULL;
    t->ask = (struct vt_snapshot_ask){.what = VT_SNAPSHOT_OFFER};
    t->asked = VT_PEER_NONE;
    t->failures = 0;
}

void vt_taking_free(struct vt_sync *sync)
{
    struct vt_taking *t = sync->taking;

    if (t != NULL) {
        vt_landing_free(t->landing);
        vt_buf_fini(&t->borders);
        vt_follow_free(t->follow);
        vt_free(t);
        sync->taking = NULL;
    }
}

/* ---- asking -------------------------------------------------------------- */

static int is_far_behind(const struct vt_sync *sync)
{
    const uint64_t lag = sync->ctx->args.config->snapshot_lag;

    if (vt_sync_is_cut_off(sync)) {
        return sync->taking_attempts < ATTEMPTS_MAX;
    }
    return lag > 0 && sync->wanted > sync->pipe->decided_height + lag &&
           sync->taking_attempts < ATTEMPTS_MAX &&
           !sync->ctx->args.keeps_balances &&
           !sync->ctx->args.keeps_history; /* of all blocks */
}

static int begin(struct vt_sync *sync)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_taking *t = vt_alloc(sizeof *t);

    sync->taking_attempts++;
    if (t == NULL ||
        vt_follow_new(&sync->ctx->args, &t->follow, &err) != VT_OK) {
        vt_free(t);
        return 0;
    }
    vt_follow_enforce_pins_after(t->follow, sync->epochs->current->cs.epoch);
    vt_buf_init(&t->borders, VT_BORDERS_MAX);
    begin_anew(t);
    sync->taking = t;
    VT_CTX_LOG(sync->ctx, VT_LOG_INFO,
               "%" PRIu64 " blocks behind: taking over the others' state",
               sync->wanted - sync->pipe->decided_height);
    return 1;
}

static void ask(struct vt_sync *sync, uint64_t now_ns)
{
    struct vt_taking *t = sync->taking;
    uint8_t bytes[VT_SNAPSHOT_ASK_LEN];

    t->retry_at_ns = now_ns + RETRY_NS;
    t->is_storing = 0;
    if (t->asked == VT_PEER_NONE) {
        t->asked = vt_sync_next_peer(sync);
    }
    if (t->asked == VT_PEER_NONE) {
        t->failures++;
        return;
    }
    vt_snapshot_ask_encode(&t->ask, bytes);
    (void)vt_ctx_send(sync->ctx, t->asked, VT_FRAME_GET_STATE, VT_SEND_CERT,
                      vt_view_of(bytes, sizeof bytes));
}

static void ask_borders(struct vt_taking *t)
{
    t->ask.what = VT_SNAPSHOT_BORDERS;
    t->ask.at = vt_follow_epoch(t->follow) + 1;
}

/* The one asked has it not, or nothing came: another one is next. Who gives the
 * blocks has to tell himself what leads there, or he would be blamed for what
 * the one before left out. */
static void pass_over(struct vt_taking *t)
{
    t->asked = VT_PEER_NONE;
    t->retry_at_ns = 0;
    t->failures++;
    if (t->ask.what == VT_SNAPSHOT_BLOCKS) {
        ask_borders(t);
    }
}

/* Nobody seems to have it any more. */
static void try_again(struct vt_sync *sync)
{
    if (sync->taking_attempts < ATTEMPTS_MAX) {
        sync->taking_attempts++;
        begin_anew(sync->taking);
        return;
    }
    vt_log("chain", VT_LOG_WARN,
           "%s: nobody gives a state to take over: executing all blocks",
           sync->ctx->args.config->name);
    vt_taking_free(sync);
}

int vt_taking_tick(struct vt_sync *sync, uint64_t now_ns)
{
    struct vt_taking *t = sync->taking;

    if (t == NULL && (!is_far_behind(sync) || !begin(sync))) {
        return 0;
    }
    t = sync->taking;
    if (t->landing != NULL &&
        t->landing->height <= sync->pipe->decided_height) {
        vt_taking_free(sync); /* the engine was faster */
        return 0;
    }
    if (now_ns < t->retry_at_ns) {
        return 1;
    }
    if (t->asked != VT_PEER_NONE) {
        pass_over(t);
    }
    if (t->failures >= FAILURES_MAX) {
        try_again(sync);
    }
    if (sync->taking != NULL) {
        ask(sync, now_ns);
    }
    return sync->taking != NULL;
}

uint64_t vt_taking_deadline(const struct vt_sync *sync)
{
    return sync->taking == NULL ? UINT64_MAX : sync->taking->retry_at_ns;
}

/* ---- answers ------------------------------------------------------------- */

static vt_status take_offer(struct vt_sync *sync, struct vt_taking *t,
                            struct vt_rd *rd)
{
    const uint64_t height = vt_rd_u64(rd);
    struct vt_landing *landing;

    if (height <= sync->pipe->decided_height) {
        return VT_E_NOTFOUND; /* not yet */
    }
    landing = vt_landing_new(height, vt_rd_u64(rd));
    if (landing == NULL) {
        return VT_E_NOMEM;
    }
    t->landing = landing;
    ask_borders(t);
    return VT_OK;
}

static vt_status take_border(struct vt_taking *t, struct vt_rd *rd,
                             struct vt_err *err)
{
    const struct vt_view last = vt_rd_var(rd, VT_BORDER_MAX);
    const struct vt_view handoff = vt_rd_var(rd, VT_BORDER_MAX);
    vt_status status = rd->failed
                           ? VT_E_CORRUPT
                           : vt_follow_next(t->follow, last, handoff, err);

    if (status == VT_OK) {
        (void)vt_buf_put_u64(&t->borders, t->ask.at++);
        (void)vt_buf_put_var(&t->borders, last);
        status = vt_buf_put_var(&t->borders, handoff);
    }
    return status;
}

static vt_status take_borders(struct vt_taking *t, struct vt_rd *rd,
                              struct vt_err *err)
{
    vt_status status = VT_OK;

    if (rd->left == 0) { /* no more epochs */
        t->ask.what = VT_SNAPSHOT_BLOCKS;
        t->ask.at = t->landing->height;
    }
    while (rd->left > 0 && status == VT_OK) {
        status = take_border(t, rd, err);
    }
    return status;
}

static vt_status take_blocks(struct vt_taking *t, struct vt_rd *rd,
                             struct vt_err *err)
{
    struct vt_landing *l = t->landing;
    const struct vt_view raw = vt_rd_var(rd, VT_BLOCK_MAX);
    const struct vt_view seal = vt_rd_var(rd, VT_SEAL_MAX);
    const struct vt_view above = vt_rd_var(rd, VT_BLOCK_MAX);
    const struct vt_view above_seal = vt_rd_var(rd, VT_SEAL_MAX);
    struct vt_header header;
    struct vt_hash id;
    vt_status status;

    vt_block_unref(l->block); /* somebody else's, that was not right */
    l->block = NULL;
    status = rd->failed ? VT_E_CORRUPT : vt_block_decode(raw, &l->block, err);
    if (status == VT_OK) {
        status = vt_follow_header(t->follow, l->block->raw_header, seal,
                                  &header, &id, err);
    }
    if (status == VT_OK) {
        status =
            vt_follow_header(t->follow, above, above_seal, &header, &id, err);
    }
    if (status == VT_OK && (l->block->header.height != l->height ||
                            !vt_hash_eq(&header.parent, &l->block->id))) {
        status = vt_err_set(err, VT_E_CORRUPT,
                            "the two blocks do not follow one another");
    }
    if (status == VT_OK) {
        status = vt_buf_put(&l->seal, seal.ptr, seal.len);
        l->receipts_root = header.receipts_root;
        l->state_root = header.state_root;
        t->ask.what = VT_SNAPSHOT_PART;
    }
    return status;
}

/* The entries count only once the landing makes their height the base. */
static vt_status store_part(struct vt_sync *sync, struct vt_taking *t,
                            struct vt_view part, int *is_last)
{
    struct vt_hash next = t->ask.from;
    struct vt_state_change *entries;
    size_t count = 0;
    vt_status status =
        vt_state_check_part(&t->landing->state_root, t->ask.ledger, part, &next,
                            &entries, &count, is_last);

    for (size_t i = 0; i < count && status == VT_OK; i++) {
        struct vt_log_key key;

        vt_log_key_state(t->landing->height, t->ask.ledger, &entries[i].key,
                         &key);
        status = vt_journal_put(sync->pipe->disk->journal, VT_LOG_STATE,
                                vt_log_key_view(&key), entries[i].value);
    }
    vt_free(entries);
    vt_ctx_dirty(sync->ctx);
    t->ask.from = status == VT_OK ? next : t->ask.from;
    return status;
}

static vt_status take_part(struct vt_sync *sync, struct vt_taking *t,
                           struct vt_rd *rd)
{
    int is_last = 0;
    vt_status status = store_part(sync, t, vt_rd_bytes(rd, rd->left), &is_last);
    struct vt_landing *done = t->landing;

    if (status != VT_OK || !is_last) {
        return status;
    }
    t->ask.from = (struct vt_hash){{0}};
    if (++t->ask.ledger < VT_LEDGER_COUNT) {
        return VT_OK;
    }
    done->borders = t->borders;
    vt_buf_init(&t->borders, 0);
    t->landing = NULL;
    vt_taking_free(sync);
    if (done->height <= sync->pipe->decided_height) {
        vt_landing_free(done); /* the engine was faster */
        return VT_OK;
    }
    sync->landing = done;
    sync->ctx->is_suspended = 1;
    vt_ctx_dirty(sync->ctx);
    return VT_OK;
}

/* Returns VT_E_CORRUPT for a lie. */
static vt_status take(struct vt_sync *sync, struct vt_rd *rd,
                      struct vt_err *err)
{
    struct vt_taking *t = sync->taking;

    switch (t->ask.what) {
    case VT_SNAPSHOT_OFFER:
        return rd->left == 0 ? VT_E_NOTFOUND : take_offer(sync, t, rd);
    case VT_SNAPSHOT_BORDERS:
        return take_borders(t, rd, err);
    case VT_SNAPSHOT_BLOCKS:
        return rd->left == 0 ? VT_E_NOTFOUND : take_blocks(t, rd, err);
    case VT_SNAPSHOT_PART:
        return rd->left == 0 ? VT_E_NOTFOUND : take_part(sync, t, rd);
    }
    return VT_E_CORRUPT;
}

static void on_stored(void *ctx, uint64_t unused)
{
    struct vt_sync *sync = ctx;

    (void)unused;
    if (sync->taking != NULL && sync->taking->is_storing &&
        vt_ctx_works(sync->ctx)) {
        ask(sync, vt_ctx_now(sync->ctx));
    }
}

/* Parts must not arrive faster than the disk takes them. */
static void ask_when_stored(struct vt_sync *sync)
{
    sync->taking->is_storing = 1;
    sync->taking->retry_at_ns = vt_ctx_now(sync->ctx) + RETRY_NS;
    if (sync->taking->ask.what != VT_SNAPSHOT_PART ||
        vt_journal_then(sync->pipe->disk->journal, on_stored, NULL, sync, 0) !=
            VT_OK) {
        ask(sync, vt_ctx_now(sync->ctx));
    }
}

void vt_taking_answer(struct vt_sync *sync, uint32_t peer,
                      struct vt_view payload)
{
    struct vt_taking *t = sync->taking;
    uint8_t asked[VT_SNAPSHOT_ASK_LEN];
    struct vt_err err = VT_ERR_INIT;
    struct vt_rd rd;
    vt_status status;

    if (t == NULL || peer != t->asked) {
        return; /* late */
    }
    vt_snapshot_ask_encode(&t->ask, asked);
    vt_rd_init(&rd, payload);
    if (!vt_view_eq(vt_rd_bytes(&rd, sizeof asked),
                    vt_view_of(asked, sizeof asked))) {
        return;
    }
    status = take(sync, &rd, &err);
    if (sync->taking == NULL) {
        return;
    }
    if (status != VT_OK) {
        if (status == VT_E_CORRUPT) {
            vt_ctx_penalize(sync->ctx, peer,
                            "its state is not the one the chain has");
        }
        pass_over(t);
        return;
    }
    if (t->ask.what != VT_SNAPSHOT_BLOCKS) { /* "no more borders" is no step */
        t->failures = 0;
    }
    ask_when_stored(sync);
}

struct vt_landing *vt_landing_end(struct vt_sync *sync)
{
    struct vt_landing *landing = sync->landing;

    sync->landing = NULL;
    sync->taking_attempts = 0;
    return landing;
}
