/* SPDX-License-Identifier: Apache-2.0
 *
 * check_compact.c - compact blocks between two nodes whose frames the test
 * carries, drops or alters.
 */
#include "unit/suite.h"

#include <vt/signature.h>

#include "base/bytes.h"
#include "base/rng.h"
#include "chain/sync/sync.h"
#include "wire/compact.h"

#include <string.h>

#define TXS 21u
#define SENDER 1u /* the member that the receiver knows it as */
#define LIAR 2u
#define FRAME_MAX (1u << 20)

struct node {
    struct vt_world world;
    struct vt_ctx ctx;
    struct vt_epochs epochs;
    struct vt_engine engine;
    struct vt_intake intake;
    struct vt_pipeline pipe;
    struct vt_sync sync;
    struct vt_buf sent; /* the payload of its last frame */
    uint8_t sent_kind;
    size_t frames, proposal_len, penalties;
    struct vt_job *job; /* the last one; none is run */
};

static struct node sender, receiver;
static struct vt_chain_config config;
static struct vt_epoch epoch;
static struct vt_block *block;
static uint64_t clock_ns;

static uint64_t now_ns(struct vt_world *world)
{
    (void)world;
    return clock_ns;
}

static vt_status send_frame(struct vt_world *world, uint32_t peer,
                            uint32_t klass, const struct vt_frame *frame)
{
    struct node *n = VT_CONTAINER(world, struct node, world);

    (void)peer, (void)klass;
    n->frames++;
    n->sent_kind = frame->kind;
    if (frame->kind == VT_FRAME_CONSENSUS) {
        n->proposal_len = frame->payload.len;
    }
    vt_buf_clear(&n->sent);
    return vt_buf_put(&n->sent, frame->payload.ptr, frame->payload.len);
}

static void penalize(struct vt_world *world, uint32_t peer, const char *reason)
{
    (void)peer, (void)reason;
    VT_CONTAINER(world, struct node, world)->penalties++;
}

static vt_status keep_job(struct vt_world *world, enum vt_lane lane,
                          struct vt_job *job)
{
    (void)lane;
    VT_CONTAINER(world, struct node, world)->job = job;
    return VT_OK;
}

static void arrived(struct vt_chain *chain, const struct vt_candidate *c)
{
    vt_compact_arrived(&((struct node *)(void *)chain)->sync, &c->block->id);
}

static struct vt_block *make_block(uint64_t height, uint32_t count)
{
    struct vt_header header = {
        .version = VT_HEADER_VERSION, .height = height, .proposer_index = 3};
    struct vt_buf raw[TXS];
    struct vt_view views[TXS] = {{0}};
    struct vt_block *made;

    for (uint32_t i = 0; i < count; i++) {
        const uint8_t key[32] = {(uint8_t)i, (uint8_t)height};
        const struct vt_tx tx = {.version = VT_TX_VERSION,
                                 .scheme = VT_SCHEME_SCHNORR,
                                 .pk = vt_view_of(key, sizeof key)};

        vt_buf_init(&raw[i], VT_TX_MAX);
        ck_assert_int_eq(vt_tx_encode_unsigned(&tx, &raw[i]), VT_OK);
        ck_assert_int_eq(vt_tx_append_sig(&raw[i], tx.pk), VT_OK);
        views[i] = vt_buf_view(&raw[i]);
    }
    ck_assert_int_eq(vt_block_make(&header, views, count, &made, NULL), VT_OK);
    for (uint32_t i = 0; i < count; i++) {
        vt_buf_fini(&raw[i]);
    }
    return made;
}

/* The engine is never stepped, so the tests can count its events. */
static void node_init(struct node *n)
{
    static const struct vt_world_ops ops = {.now_ns = now_ns,
                                            .send = send_frame,
                                            .run = keep_job,
                                            .penalize = penalize};
    static const struct vt_hooks hooks = {.arrived = arrived};
    struct vt_disk disk = {.ctx = &n->ctx};

    memset(n, 0, sizeof *n);
    n->world.ops = &ops;
    n->ctx = (struct vt_ctx){.chain = (struct vt_chain *)(void *)n,
                             .hooks = &hooks,
                             .args = {.config = &config, .world = &n->world},
                             .genesis = make_block(0, 0),
                             .is_running = 1};
    n->epochs = (struct vt_epochs){.ctx = &n->ctx, .current = &epoch};
    vt_engine_setup(&n->engine, &n->epochs);
    n->engine.cs = (struct vt_cs *)(void *)n;
    n->engine.self = 0;
    n->engine.epoch.members.count = 4;
    ck_assert_int_eq(vt_intake_init(&n->intake, &n->engine, &n->pipe.blocks),
                     VT_OK);
    ck_assert_int_eq(vt_pipeline_init(&n->pipe, &disk, &n->engine, &n->intake),
                     VT_OK);
    n->pipe.disk = NULL;
    vt_sync_init(&n->sync, &n->pipe);
    vt_buf_init(&n->sent, FRAME_MAX);
}

static void node_fini(struct node *n)
{
    vt_fetch_drop_all(&n->sync);
    vt_engine_forget(&n->engine);
    vt_intake_fini(&n->intake);
    vt_pipeline_fini(&n->pipe);
    vt_block_unref(n->ctx.genesis);
    vt_buf_fini(&n->sent);
}

static void begin(void)
{
    config = (struct vt_chain_config){.block_max_bytes = FRAME_MAX,
                                      .mempool_max_bytes = FRAME_MAX,
                                      .mempool_max_count = 100,
                                      .mempool_per_sender = 1};
    epoch.config = &config;
    node_init(&sender);
    node_init(&receiver);
    block = make_block(1, TXS);
    ck_assert_ptr_nonnull(vt_commit_have(&sender.pipe, block, VT_PEER_NONE));
}

static void end(void)
{
    node_fini(&sender);
    node_fini(&receiver);
    vt_block_unref(block);
}

static void hold(const struct vt_tx *tx)
{
    const struct vt_mempool_arrival arrival = {.tx = tx};
    struct vt_pooled *p;

    ck_assert_uint_eq(vt_mempool_add(receiver.intake.pool, &arrival, &p),
                      VT_TX_DONE);
}

static void hold_from(uint32_t first)
{
    for (uint32_t i = first; i < TXS; i++) {
        hold(&block->txs[i]);
    }
}

static void propose(const struct vt_block *proposed, uint32_t as)
{
    const struct vt_eff_send send = {.msg = vt_view_str("proposal")};
    struct vt_frame frame = {.kind = VT_FRAME_CONSENSUS};

    vt_compact_send(&sender.sync, &send, proposed);
    frame.payload = vt_buf_view(&sender.sent);
    vt_frames_consensus(&receiver.sync, as, &frame);
}

/* Carries the receiver's last request, and returns how many transactions the
 * answer has in full. */
static uint32_t serve(void)
{
    struct vt_compact answer;
    uint32_t count = 0;

    ck_assert_uint_eq(receiver.sent_kind, VT_FRAME_GET_BLOCK_TXS);
    vt_compact_get_txs(&sender.sync, 0, vt_buf_view(&receiver.sent));
    ck_assert_uint_eq(sender.sent_kind, VT_FRAME_BLOCK_TXS);
    ck_assert_int_eq(
        vt_compact_decode(vt_buf_view(&sender.sent), &answer, NULL), VT_OK);
    for (uint32_t i = 0; i < TXS; i++) {
        count += (uint32_t)vt_compact_includes(answer.included, i);
    }
    return count;
}

static void answer(uint32_t as)
{
    vt_compact_block_txs(&receiver.sync, as, vt_buf_view(&sender.sent));
}

static void is_delivered(size_t messages)
{
    const struct vt_candidate *c =
        vt_blocks_get(&receiver.pipe.blocks, &block->id);

    ck_assert_uint_eq(receiver.engine.event_count, messages);
    ck_assert_int_eq(c != NULL, messages > 0);
    ck_assert(c == NULL || vt_view_eq(c->block->raw, block->raw));
}

START_TEST(any_part_that_is_missing_is_fetched_and_nothing_else)
{
    struct vt_rng rng;

    vt_rng_init(&rng, 31);
    for (uint32_t round = 0; round < 200; round++) {
        uint32_t missing = 0;

        begin();
        for (uint32_t i = 0; i < TXS; i++) {
            if (vt_rng_chance(&rng, round % 11, 10)) {
                missing++;
            } else {
                hold(&block->txs[i]);
            }
        }
        propose(block, SENDER);
        ck_assert_uint_lt(sender.proposal_len, block->raw.len);
        ck_assert_uint_eq(receiver.frames, missing > 0);
        if (missing > 0) {
            is_delivered(0);
            ck_assert_uint_eq(serve(), missing);
            answer(SENDER);
        }
        is_delivered(1);
        end();
    }
}
END_TEST

START_TEST(a_small_block_travels_whole)
{
    struct vt_block *small = make_block(1, 4);

    begin();
    propose(small, SENDER);
    ck_assert_uint_gt(sender.proposal_len, small->raw.len);
    ck_assert_uint_eq(receiver.frames, 0);
    ck_assert_uint_eq(receiver.engine.event_count, 1);
    vt_block_unref(small);
    end();
}
END_TEST

START_TEST(a_colliding_short_id_costs_a_whole_block_and_no_penalty)
{
    struct vt_block *other = make_block(2, 1);
    struct vt_tx twin = other->txs[0];

    begin();
    memcpy(twin.leaf.b, block->txs[0].leaf.b, VT_SHORT_ID_LEN);
    hold(&twin);
    hold_from(1);
    propose(block, SENDER);
    is_delivered(0);
    ck_assert_uint_eq(serve(), TXS);
    answer(SENDER);
    is_delivered(1);
    ck_assert_uint_eq(receiver.penalties, 0);
    vt_block_unref(other);
    end();
}
END_TEST

START_TEST(a_transaction_that_left_the_mempool_meanwhile_is_fetched_too)
{
    begin();
    hold_from(1);
    propose(block, SENDER);
    vt_mempool_remove(receiver.intake.pool, &block->txs[5].id);
    ck_assert_uint_eq(serve(), 1);
    answer(SENDER);
    ck_assert_uint_eq(serve(), TXS);
    answer(SENDER);
    is_delivered(1);
    end();
}
END_TEST

START_TEST(a_repeated_message_repeats_a_lost_request_after_a_while)
{
    begin();
    propose(block, SENDER);
    propose(block, SENDER);
    ck_assert_uint_eq(receiver.frames, 1);
    clock_ns += 100 * VT_MS;
    propose(block, SENDER);
    ck_assert_uint_eq(receiver.frames, 2);
    (void)serve();
    answer(SENDER);
    is_delivered(3);
    end();
}
END_TEST

START_TEST(a_false_or_unasked_answer_does_not_keep_the_true_one_out)
{
    begin();
    propose(block, LIAR);
    (void)serve();
    answer(SENDER);
    is_delivered(0);
    sender.sent.data[sender.sent.len - 1] ^= 1;
    answer(LIAR);
    ck_assert_uint_eq(receiver.penalties, 1);
    is_delivered(0);
    propose(block, SENDER);
    ck_assert_uint_eq(receiver.frames, 2);
    (void)serve();
    answer(SENDER);
    is_delivered(2);
    end();
}
END_TEST

START_TEST(a_peer_displaces_only_its_own_messages)
{
    begin();
    propose(block, SENDER);
    for (uint32_t i = 0; i < 200; i++) {
        propose(block, LIAR);
    }
    propose(block, VT_PEER_OBSERVER);
    (void)serve();
    answer(SENDER);
    is_delivered(1 + 64);
    end();
}
END_TEST

START_TEST(short_ids_do_not_expand_beyond_the_largest_block)
{
    begin();
    hold_from(0);
    config.block_max_bytes = block->raw.len / 2;
    propose(block, LIAR);
    is_delivered(0);
    end();
}
END_TEST

START_TEST(a_request_must_fit_its_block)
{
    uint8_t request[VT_HASH_LEN + 4] = {0};

    begin();
    memcpy(request, block->id.b, VT_HASH_LEN);
    request[VT_HASH_LEN + 2] = 1u << TXS % 8; /* one bit past the end */
    for (size_t len = 0; len <= sizeof request; len++) {
        vt_compact_get_txs(&sender.sync, LIAR, vt_view_of(request, len));
        ck_assert_uint_eq(sender.penalties, len + 1);
    }
    ck_assert_uint_eq(sender.frames, 0);
    end();
}
END_TEST

/* A later message named the block before its own message came. */
START_TEST(a_block_that_arrives_during_the_search_of_the_log_is_not_fetched)
{
    struct vt_eff_fetch fetch = {.holders = vt_view_str("")};

    begin();
    ck_assert(vt_peer_set(&receiver.sync, SENDER, 1));
    memcpy(fetch.id, block->id.b, sizeof fetch.id);
    vt_fetch_want(&receiver.sync, &fetch);
    hold_from(0);
    propose(block, SENDER);
    receiver.job->finish(receiver.job);
    ck_assert_uint_eq(receiver.frames, 0);
    is_delivered(2); /* the message, and the answer to the fetch */
    ck_assert(!vt_blocks_get(&receiver.pipe.blocks, &block->id)->is_stored);
    end();
}
END_TEST

/* Returns 1 if the receiver asks a peer that is far ahead for blocks. */
static int syncs_at(uint64_t at_ns)
{
    ck_assert(vt_peer_set(&receiver.sync, SENDER, 1));
    vt_peer_get(&receiver.sync, SENDER)->final_height = 50;
    receiver.sync.wanted = 50;
    vt_sync_tick(&receiver.sync, at_ns);
    return receiver.sent_kind == VT_FRAME_GET_BLOCKS;
}

START_TEST(a_slow_node_syncs_only_if_its_engine_lacks_the_next_block_or_stalls)
{
    for (int has_next = 0; has_next < 2; has_next++) {
        begin();
        config.switch_freeze = 100;
        hold_from(0);
        propose(block, SENDER);
        vt_blocks_get(&receiver.pipe.blocks, &block->id)->want_check =
            (uint8_t)has_next;
        ck_assert_int_eq(syncs_at(VT_MS), !has_next);
        ck_assert(syncs_at(500 * VT_MS));
        end();
    }
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        any_part_that_is_missing_is_fetched_and_nothing_else,
        a_small_block_travels_whole,
        a_colliding_short_id_costs_a_whole_block_and_no_penalty,
        a_transaction_that_left_the_mempool_meanwhile_is_fetched_too,
        a_repeated_message_repeats_a_lost_request_after_a_while,
        a_false_or_unasked_answer_does_not_keep_the_true_one_out,
        a_peer_displaces_only_its_own_messages,
        short_ids_do_not_expand_beyond_the_largest_block,
        a_request_must_fit_its_block,
        a_block_that_arrives_during_the_search_of_the_log_is_not_fetched,
        a_slow_node_syncs_only_if_its_engine_lacks_the_next_block_or_stalls};
    Suite *suite = suite_create("compact blocks");

    VT_SUITE_ADD(suite, "compact", tests);
    return vt_suite_run(suite);
}
