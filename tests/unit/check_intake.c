/* SPDX-License-Identifier: Apache-2.0
 *
 * check_intake.c - how transactions from clients and from the batches of other
 * validators reach the mempool. The test runs the jobs and moves the clock.
 */
#include <vt/signature.h>

#include "base/bytes.h"
#include "chain/mempool/intake.h"
#include "ledger/rules.h"
#include "modules/bank/bank.h"
#include "modules/certificates/certificates.h"
#include "modules/compound/compound.h"
#include "modules/governance/governance.h"
#include "modules/sponsor/sponsor.h"
#include "support/ledger_box.h"
#include "unit/suite.h"

#define TXS_MAX 8u
#define JOBS_MAX 8u
#define MINUTE_NS (60000 * VT_MS)

/* A transfer is written as a letter, which is also its signature. */
#define VALID 'v'
#define FORGED 'f'
#define OF_OTHER_CHAIN 'o'
#define BY_STRANGER 'k' /* a good signature by another key */
#define SPONSORED 's'   /* by the second person */
#define VOTE 'g'        /* as a governor, which the sender is not */
#define FAILING 'x'     /* It pays its fee, but its admission refuses it. */

#define ROLE_ENDS_MS 2000000

static struct {
    struct vt_ledger_box box;
    struct vt_world world;
    struct vt_ctx ctx;
    struct vt_epoch epoch;
    struct vt_disk disk;
    struct vt_epochs epochs;
    struct vt_engine engine;
    struct vt_blocks blocks;
    struct vt_intake intake;
    struct vt_job *jobs[JOBS_MAX];
    size_t job_count, verified, penalties;
    uint64_t now_ns;
    int64_t wall_ms;
    uint32_t dropped_for;
} node;

struct reply {
    unsigned count;
    uint32_t code;
    size_t pooled; /* the size of the mempool at that moment */
};

static vt_status verify_many(struct vt_tab items, uint8_t *verdicts)
{
    const struct vt_sig_item *item = items.ptr;

    for (uint32_t i = 0; i < items.count; i++) {
        verdicts[i] = item[i].sig.ptr[0] == FORGED ? VT_BAD : VT_GOOD;
    }
    node.verified += items.count;
    return VT_OK;
}

static uint64_t now_ns(struct vt_world *world)
{
    (void)world;
    return node.now_ns;
}

static int64_t wall_ms(struct vt_world *world)
{
    (void)world;
    return node.wall_ms;
}

static void publish(struct vt_world *world, const struct vt_chain_event *event)
{
    (void)world;
    ck_assert_int_eq(event->type, VT_CHAIN_DROPPED);
    node.dropped_for = event->code;
}

static uint64_t at_once(struct vt_world *world)
{
    (void)world;
    return 0;
}

static vt_status keep_job(struct vt_world *world, enum vt_lane lane,
                          struct vt_job *job)
{
    (void)world, (void)lane;
    ck_assert_uint_lt(node.job_count, JOBS_MAX);
    node.jobs[node.job_count++] = job;
    return VT_OK;
}

static void penalize(struct vt_world *world, uint32_t peer, const char *reason)
{
    (void)world, (void)peer, (void)reason;
    node.penalties++;
}

static vt_status drop_frame(struct vt_world *world, uint32_t peer,
                            uint32_t klass, const struct vt_frame *frame)
{
    (void)world, (void)peer, (void)klass, (void)frame;
    return VT_OK;
}

static void leave(struct vt_chain *chain)
{
    (void)chain;
}

static void begin(void)
{
    static const struct vt_world_ops ops = {.now_ns = now_ns,
                                            .wall_ms = wall_ms,
                                            .publish = publish,
                                            .spare_at = at_once,
                                            .run = keep_job,
                                            .send = drop_frame,
                                            .penalize = penalize};
    static const struct vt_signature scheme = {
        .code = VT_SCHEME_SCHNORR, .pk_len = 32, .verify_many = verify_many};
    static const struct vt_schemes schemes = {.scheme = {&scheme}, .count = 1};
    static const struct vt_hooks hooks = {.leave = leave};

    memset(&node, 0, sizeof node);
    vt_box_begin(&node.box, "registrars", 1);
    node.world.ops = &ops;
    node.ctx = (struct vt_ctx){.hooks = &hooks,
                               .args = {.config = node.box.config,
                                        .rules = node.box.rules,
                                        .world = &node.world,
                                        .schemes = &schemes},
                               .tip.state = node.box.state,
                               .is_running = 1};
    node.epoch.config = node.box.config;
    node.epoch.rules = node.box.rules;
    node.epoch.schemes = &schemes;
    node.epochs = (struct vt_epochs){
        .ctx = &node.ctx, .disk = &node.disk, .current = &node.epoch};
    vt_engine_setup(&node.engine, &node.epochs);
    ck_assert_int_eq(vt_blocks_init(&node.blocks, node.ctx.args.seed), VT_OK);
    ck_assert_int_eq(vt_intake_init(&node.intake, &node.engine, &node.blocks),
                     VT_OK);
}

static void end(void)
{
    vt_intake_fini(&node.intake);
    vt_blocks_fini(&node.blocks);
    vt_box_end(&node.box);
}

static void add_sponsor(struct vt_buf *payload)
{
    struct vt_buf action = VT_BUF_INIT(VT_TX_MAX);

    (void)vt_action_encode(
        &(struct vt_action){VT_TX_TRANSFER, vt_buf_view(payload)}, &action);
    vt_buf_clear(payload);
    (void)vt_tx_compound_encode(
        &(struct vt_tx_compound){.sponsor = node.box.people[1],
                                 .actions = vt_buf_view(&action),
                                 .count = 1},
        payload);
    vt_buf_fini(&action);
}

/* The sender is the first person of the ledger. */
static struct vt_buf make_transfer(uint64_t nonce, char letter)
{
    static const uint8_t key[32] = {1};
    const struct vt_tx_transfer transfer = {.to = node.box.people[1],
                                            .amount = vt_amount_u64(1)};
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_buf raw = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx tx = {.version = VT_TX_VERSION,
                       .chain_id = {{letter == OF_OTHER_CHAIN}},
                       .scheme = VT_SCHEME_SCHNORR,
                       .pk = vt_view_of(key, sizeof key),
                       .nonce = nonce,
                       .kind = VT_TX_TRANSFER};

    ck_assert_int_eq(vt_tx_transfer_encode(&transfer, &payload), VT_OK);
    if (letter == BY_STRANGER) {
        static const uint8_t other[32] = {9};

        tx.version = VT_TX_VERSION_3;
        tx.pk = vt_view_of(other, sizeof other);
        vt_tx_set_sender(&tx, &node.box.people[0]);
    }
    if (letter == SPONSORED) {
        tx.kind = VT_TX_COMPOUND;
        add_sponsor(&payload);
    }
    if (letter == FAILING) {
        tx.kind = VT_TX_REGISTRARS; /* The payload is not one of that kind. */
    }
    if (letter == VOTE) {
        tx.kind = VT_TX_PROPOSAL_VOTE;
        vt_buf_clear(&payload);
        ck_assert_int_eq(vt_tx_proposal_vote_encode(
                             &(struct vt_tx_proposal_vote){
                                 .proposal = 1, .choice = VT_VOTE_APPROVE},
                             &payload),
                         VT_OK);
    }
    tx.payload = vt_buf_view(&payload);
    ck_assert_int_eq(vt_tx_encode_unsigned(&tx, &raw), VT_OK);
    ck_assert_int_eq(vt_tx_append_sig(&raw, vt_view_of(&letter, 1)), VT_OK);
    vt_buf_fini(&payload);
    return raw;
}

/* The nonces begin at 0. */
static struct vt_candidate *receive_batch(const char *letters)
{
    const uint32_t count = (uint32_t)strlen(letters);
    struct vt_header header = {.version = VT_HEADER_BATCH};
    struct vt_buf raw[TXS_MAX];
    struct vt_view views[TXS_MAX] = {{0}};
    struct vt_candidate *c;
    struct vt_block *batch;

    for (uint32_t i = 0; i < count; i++) {
        raw[i] = make_transfer(i, letters[i]);
        views[i] = vt_buf_view(&raw[i]);
    }
    ck_assert_int_eq(vt_block_make(&header, views, count, &batch, NULL), VT_OK);
    ck_assert_int_eq(vt_blocks_add(&node.blocks, batch, 1, &c), VT_OK);
    vt_batched_arrived(&node.intake, c);
    vt_block_unref(batch);
    for (uint32_t i = 0; i < count; i++) {
        vt_buf_fini(&raw[i]);
    }
    return c;
}

static void on_reply(void *ctx, const struct vt_hash *id, uint32_t code,
                     const char *text)
{
    struct reply *reply = ctx;

    (void)id, (void)text;
    reply->count++;
    reply->code = code;
    reply->pooled = vt_mempool_count(node.intake.pool);
}

static void submit(uint64_t nonce, char letter, struct reply *reply)
{
    struct vt_buf raw = make_transfer(nonce, letter);

    *reply = (struct reply){0};
    vt_submit(&node.intake, vt_buf_view(&raw), 0, on_reply, reply);
    vt_buf_fini(&raw);
}

static void pass_a_minute(void)
{
    node.now_ns += MINUTE_NS;
    vt_batched_tick(&node.intake, node.now_ns);
}

static void run_jobs(void)
{
    vt_submit_flush(&node.intake);
    for (size_t i = 0; i < node.job_count; i++) {
        node.jobs[i]->fn(node.jobs[i]);
        node.jobs[i]->done(node.jobs[i]);
    }
    node.job_count = 0;
}

static uint64_t next_nonce(void)
{
    return vt_submit_next_nonce(&node.intake, &node.box.people[0]);
}

START_TEST(only_a_verified_or_certified_batch_moves_the_next_nonce)
{
    struct vt_candidate *c;

    begin();
    c = receive_batch("vv");
    ck_assert_uint_eq(next_nonce(), 0);
    c->stage = VT_BLOCK_CHECKING;
    ck_assert_uint_eq(next_nonce(), 0);
    c->stage = VT_BLOCK_BAD;
    ck_assert_uint_eq(next_nonce(), 0);
    c->stage = VT_BLOCK_GOOD;
    ck_assert_uint_eq(next_nonce(), 2);
    c->stage = VT_BLOCK_HAVE;
    c->is_marked = 1;
    ck_assert_uint_eq(next_nonce(), 2);
    end();
}
END_TEST

START_TEST(a_transfer_of_another_chain_is_neither_counted_nor_adopted)
{
    begin();
    receive_batch("vo")->stage = VT_BLOCK_GOOD;
    ck_assert_uint_eq(next_nonce(), 1);
    pass_a_minute();
    run_jobs();
    ck_assert_uint_eq(vt_mempool_count(node.intake.pool), 1);
    end();
}
END_TEST

START_TEST(a_key_that_only_names_the_sender_is_not_counted_or_kept)
{
    struct vt_candidate *c;

    begin();
    node.box.rules->version = 3;
    c = receive_batch("vk");
    c->stage = VT_BLOCK_GOOD;
    ck_assert_uint_eq(next_nonce(), 1);
    vt_submit_readd(&node.intake, c->block);
    ck_assert_uint_eq(vt_mempool_count(node.intake.pool), 1);
    pass_a_minute();
    run_jobs();
    ck_assert_uint_eq(vt_mempool_count(node.intake.pool), 1);
    end();
}
END_TEST

START_TEST(an_unverified_batch_is_adopted_without_its_forgeries)
{
    begin();
    (void)receive_batch("vvf");
    pass_a_minute();
    run_jobs();
    ck_assert_uint_eq(node.verified, 3);
    ck_assert_uint_eq(next_nonce(), 2);
    ck_assert_uint_eq(node.penalties, 0);
    end();
}
END_TEST

START_TEST(a_verified_batch_is_not_verified_again_but_its_neighbours_are)
{
    struct reply before;
    struct reply after;

    begin();
    receive_batch("vvv")->stage = VT_BLOCK_GOOD;
    submit(3, FORGED, &before);
    pass_a_minute();
    submit(4, FORGED, &after);
    run_jobs();
    ck_assert_uint_eq(node.verified, 2);
    ck_assert_uint_eq(before.code, VT_TX_BAD_SIGNATURE);
    ck_assert_uint_eq(after.code, VT_TX_BAD_SIGNATURE);
    ck_assert_uint_eq(vt_mempool_count(node.intake.pool), 3);
    end();
}
END_TEST

START_TEST(accepted_transactions_are_answered_once_and_together)
{
    struct reply accepted[3];
    struct reply refused[3];

    begin();
    for (size_t i = 0; i < 3; i++) {
        submit(i, FORGED, &refused[i]);
        submit(i, VALID, &accepted[i]);
    }
    run_jobs();
    for (size_t i = 0; i < 3; i++) {
        ck_assert_uint_eq(refused[i].count, 1);
        ck_assert_uint_eq(refused[i].code, VT_TX_BAD_SIGNATURE);
        ck_assert_uint_eq(accepted[i].count, 1);
        ck_assert_uint_eq(accepted[i].code, VT_TX_DONE);
        ck_assert_uint_eq(accepted[i].pooled, 3);
    }
    end();
}
END_TEST

static vt_status sign(const uint8_t *sk, const uint8_t hash[32], uint8_t *sig,
                      uint32_t *len)
{
    (void)sk, (void)hash;
    sig[0] = VALID;
    *len = 1;
    return VT_OK;
}

/* The node signs as the first person of the ledger. */
static void begin_with_signer(void)
{
    static const uint8_t key[32] = {1};
    static const struct vt_signature scheme = {.code = VT_SCHEME_SCHNORR,
                                               .sign = sign};
    static const struct vt_signer signer = {
        &scheme, NULL, {key, sizeof key}, NULL};

    begin();
    node.ctx.args.signer = &signer;
}

static void say(uint16_t kind, const char *payload, uint64_t valid_until)
{
    ck_assert_uint_eq(
        vt_say(&node.intake, kind, vt_view_str(payload), valid_until),
        VT_TX_DONE);
}

static const struct vt_tx *own_at(uint64_t nonce)
{
    const struct vt_pooled *p =
        vt_mempool_at(node.intake.pool, &node.box.people[0], nonce);

    ck_assert_ptr_nonnull(p);
    return &p->tx;
}

/* No module has these kinds, so admission accepts them. */
#define ONE_DUTY 60000u
#define OTHER_DUTY 60001u

START_TEST(duties_of_one_moment_get_different_nonces)
{
    begin_with_signer();
    say(ONE_DUTY, "a", 0);
    say(OTHER_DUTY, "b", 0);
    run_jobs();
    ck_assert(vt_say_is_due(&node.intake, node.now_ns));
    say(ONE_DUTY, "a", 0);
    say(OTHER_DUTY, "b", 0);
    run_jobs();
    ck_assert_uint_eq(own_at(0)->kind, ONE_DUTY);
    ck_assert_uint_eq(own_at(1)->kind, OTHER_DUTY);
    ck_assert_uint_eq(node.verified, 2);
    end();
}
END_TEST

START_TEST(a_duty_that_was_lost_or_fits_no_block_is_signed_again)
{
    struct vt_hash id;

    begin_with_signer();
    say(ONE_DUTY, "a", 5);
    run_jobs();
    id = own_at(0)->id;
    vt_mempool_remove(node.intake.pool, &id);
    ck_assert(!vt_say_is_due(&node.intake, node.now_ns));
    ck_assert(vt_say_is_due(&node.intake, node.now_ns + MINUTE_NS));
    say(ONE_DUTY, "a", 5);
    run_jobs();
    ck_assert_uint_eq(own_at(0)->valid_until, 5);
    node.ctx.tip.height = 5;
    say(OTHER_DUTY, "b", 0);
    run_jobs();
    ck_assert_uint_eq(own_at(0)->kind, OTHER_DUTY);
    end();
}
END_TEST

/* ---- unpayable transactions ---------------------------------------------- */

static void make_final(uint32_t who, uint16_t kind, const void *record)
{
    ck_assert_uint_eq(vt_box_send(&node.box, who, kind, record, NULL),
                      VT_TX_DONE);
    node.ctx.tip.state = node.box.state;
}

static void set_budget(uint64_t budget)
{
    make_final(1, VT_TX_SPONSOR,
               &(struct vt_tx_sponsor){.budget = vt_amount_u64(budget),
                                       .role = vt_view_str("guest")});
}

/* The sender gets the role that the sponsor asks for. Returns its next nonce.
 */
static uint64_t begin_sponsored(void)
{
    const struct vt_tx_certificate certificate = {.state = VT_CERTIFICATE_GOOD,
                                                  .id = {{9}},
                                                  .not_after_ms = ROLE_ENDS_MS,
                                                  .name = vt_view_str("a")};

    begin();
    node.box.rules->version = 2;
    make_final(0, VT_TX_CERTIFICATE, &certificate);
    make_final(0, VT_TX_PARTICIPANT,
               &(struct vt_tx_participant){node.box.people[0], certificate.id,
                                           vt_view_str("guest")});
    set_budget(1);
    return next_nonce();
}

static uint32_t answer_to(uint64_t nonce, char letter)
{
    struct reply reply;

    submit(nonce, letter, &reply);
    run_jobs();
    return reply.code;
}

static void relay(uint64_t nonce, char letter)
{
    struct vt_buf raw = make_transfer(nonce, letter);
    struct vt_buf frame = VT_BUF_INIT(VT_TX_MAX);

    (void)vt_buf_put_u32(&frame, 1);
    (void)vt_buf_put_var(&frame, vt_buf_view(&raw));
    vt_submit_frame(&node.intake, 1, vt_buf_view(&frame));
    run_jobs();
    vt_buf_fini(&frame);
    vt_buf_fini(&raw);
}

START_TEST(a_peer_may_relay_what_a_sweep_would_keep)
{
    const uint64_t nonce = begin_sponsored();

    set_budget(0);
    relay(nonce, SPONSORED);
    ck_assert_uint_eq(vt_mempool_count(node.intake.pool), 0);
    ck_assert_uint_eq(answer_to(nonce, FAILING), VT_TX_BAD_PAYLOAD);
    relay(nonce, FAILING);
    vt_unpayable_sweep(&node.intake);
    ck_assert_uint_eq(next_nonce(), nonce + 1);
    end();
}
END_TEST

START_TEST(a_peer_cannot_relay_a_strangers_free_vote)
{
    begin();
    node.box.rules->version = 3;
    ck_assert_uint_eq(answer_to(0, VOTE), VT_TX_NOT_GOVERNOR);
    relay(0, VOTE);
    ck_assert_uint_eq(vt_mempool_count(node.intake.pool), 0);
    end();
}
END_TEST

START_TEST(a_sweep_drops_what_has_become_too_large)
{
    begin();
    ck_assert_uint_eq(answer_to(0, VALID), VT_TX_DONE);
    node.box.config->tx_max_bytes = 16;
    node.now_ns += MINUTE_NS;
    vt_unpayable_sweep(&node.intake);
    ck_assert_uint_eq(node.dropped_for, VT_TX_TOO_LARGE);
    end();
}
END_TEST

START_TEST(a_sweep_drops_what_a_sponsor_no_longer_pays)
{
    const uint64_t nonce = begin_sponsored();

    ck_assert_uint_eq(answer_to(nonce, SPONSORED), VT_TX_DONE);
    ck_assert_uint_eq(answer_to(nonce + 1, SPONSORED), VT_TX_DONE);
    ck_assert_uint_eq(answer_to(nonce + 2, VALID), VT_TX_DONE);
    vt_unpayable_sweep(&node.intake);
    ck_assert_uint_eq(next_nonce(), nonce + 3);
    set_budget(0);
    ck_assert_uint_eq(next_nonce(), nonce);
    vt_unpayable_sweep(&node.intake);
    ck_assert_uint_eq(vt_mempool_count(node.intake.pool), 1);
    ck_assert_uint_eq(node.dropped_for, VT_TX_NO_SPONSORSHIP);
    end();
}
END_TEST

START_TEST(an_unpayable_transaction_gives_way_to_an_equal_bid)
{
    const uint64_t nonce = begin_sponsored();

    ck_assert_uint_eq(answer_to(nonce, SPONSORED), VT_TX_DONE);
    ck_assert_uint_eq(answer_to(nonce, VALID), VT_TX_POOL_UNDERPRICED);
    set_budget(0);
    ck_assert_uint_eq(answer_to(nonce, VALID), VT_TX_DONE);
    end();
}
END_TEST

START_TEST(an_expired_role_is_neither_admitted_nor_kept)
{
    const uint64_t nonce = begin_sponsored();

    node.wall_ms = ROLE_ENDS_MS - 1;
    ck_assert_uint_eq(answer_to(nonce, SPONSORED), VT_TX_DONE);
    node.wall_ms = ROLE_ENDS_MS + 1;
    ck_assert_uint_eq(answer_to(nonce + 1, SPONSORED), VT_TX_NOT_SPONSORED);
    node.now_ns += MINUTE_NS;
    vt_gossip_tick(&node.intake, node.now_ns);
    ck_assert_uint_eq(vt_mempool_count(node.intake.pool), 0);
    end();
}
END_TEST

START_TEST(sweeps_spare_young_transfers_and_those_in_blocks)
{
    struct vt_candidate *c;

    begin();
    for (uint64_t nonce = 0; nonce < 3; nonce++) {
        ck_assert_uint_eq(answer_to(nonce, VALID), VT_TX_DONE);
    }
    c = receive_batch("v");
    vt_mempool_block_add(node.intake.pool, c->block);
    node.box.rules->fee_min = vt_amount_u64(1);
    vt_unpayable_sweep(&node.intake);
    ck_assert_uint_eq(vt_mempool_count(node.intake.pool), 3);
    node.now_ns += MINUTE_NS;
    vt_unpayable_sweep(&node.intake);
    ck_assert_uint_eq(vt_mempool_count(node.intake.pool), 1);
    ck_assert_uint_eq(node.dropped_for, VT_TX_FEE_TOO_LOW);
    end();
}
END_TEST

START_TEST(a_sweep_is_bounded_and_the_next_one_continues)
{
    const uint64_t first = begin_sponsored();

    for (uint64_t i = 0; i < 100; i++) {
        ck_assert_uint_eq(answer_to(first + i, VALID), VT_TX_DONE);
    }
    ck_assert_uint_eq(answer_to(first + 100, SPONSORED), VT_TX_DONE);
    set_budget(0);
    node.now_ns += MINUTE_NS;
    vt_unpayable_sweep(&node.intake);
    ck_assert_uint_eq(vt_mempool_count(node.intake.pool), 101);
    vt_unpayable_sweep(&node.intake);
    ck_assert_uint_eq(vt_mempool_count(node.intake.pool), 100);
    end();
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        only_a_verified_or_certified_batch_moves_the_next_nonce,
        a_transfer_of_another_chain_is_neither_counted_nor_adopted,
        a_key_that_only_names_the_sender_is_not_counted_or_kept,
        an_unverified_batch_is_adopted_without_its_forgeries,
        a_verified_batch_is_not_verified_again_but_its_neighbours_are,
        accepted_transactions_are_answered_once_and_together,
        duties_of_one_moment_get_different_nonces,
        a_duty_that_was_lost_or_fits_no_block_is_signed_again,
        a_peer_may_relay_what_a_sweep_would_keep,
        a_peer_cannot_relay_a_strangers_free_vote,
        a_sweep_drops_what_has_become_too_large,
        a_sweep_drops_what_a_sponsor_no_longer_pays,
        an_unpayable_transaction_gives_way_to_an_equal_bid,
        an_expired_role_is_neither_admitted_nor_kept,
        sweeps_spare_young_transfers_and_those_in_blocks,
        a_sweep_is_bounded_and_the_next_one_continues};
    Suite *suite = suite_create("intake");

    VT_SUITE_ADD(suite, "intake", tests);
    return vt_suite_run(suite);
}
