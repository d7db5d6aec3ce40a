/* SPDX-License-Identifier: Apache-2.0
 *
 * check_attestation_queue.c - the order in which a validator attests subchains
 * that make states faster than their parent makes blocks.
 */
#include "chain/duties/duties.h"
#include "exit_fixture.h"

#define CHAINS 20u
#define BLOCKS 120u
#define STATES_PER_BLOCK 3u
/* So many attestations can wait, and each block takes one. */
#define QUEUE_MAX(chains) (VT_VOUCHED_MAX + 2 * (chains))

static struct subchain {
    struct vt_hash id;
    uint64_t height, attested_height;
    size_t waited; /* blocks of the parent since its last attestation */
} subchains[CHAINS];

static struct vt_ctx ctx;
static struct vt_duties duties;
static struct vt_tx_move pooled; /* The mempool takes one at a time. */

uint32_t say(struct vt_intake *in, uint16_t kind, struct vt_view payload,
             uint64_t valid_until) __asm__("__wrap_vt_say");
uint32_t rehearse(const struct vt_intake *in, uint16_t kind,
                  struct vt_view payload) __asm__("__wrap_vt_say_rehearse");

uint32_t say(struct vt_intake *in, uint16_t kind, struct vt_view payload,
             uint64_t valid_until)
{
    (void)in, (void)kind, (void)valid_until;
    return pooled.act != 0 || vt_tx_move_decode(payload, &pooled) == VT_OK
               ? VT_TX_DONE
               : VT_TX_BAD_PAYLOAD;
}

uint32_t rehearse(const struct vt_intake *in, uint16_t kind,
                  struct vt_view payload)
{
    const struct vt_electorate now = {.scheme = VT_SCHEME_SCHNORR};
    const struct vt_tx tx = {.chain_id = parent.id,
                             .sender = people[VALIDATOR],
                             .kind = kind,
                             .payload = payload};

    (void)in;
    return vt_ledger_waives_fee(parent.rules, &now, parent.state, &tx);
}

static void leave(struct vt_chain *chain)
{
    (void)chain;
}

static void start_duty(uint32_t rule_version, uint16_t validator_count)
{
    static const struct vt_hooks hooks = {.leave = leave};
    static const struct vt_signer signer;
    static struct vt_epoch epoch;
    static const struct vt_epochs epochs = {.current = &epoch};

    set_rules(&parent, rule_version, 0);
    for (uint8_t i = 0; i < CHAINS; i++) {
        char name[8];

        (void)snprintf(name, sizeof name, "s%d", i);
        subchains[i] = (struct subchain){.id.b = {3, i}};
        register_subchain(name, &subchains[i].id, validator_count);
    }
    epoch.rules = parent.rules;
    ctx = (struct vt_ctx){.hooks = &hooks,
                          .args.signer = &signer,
                          .tip.state = parent.state,
                          .is_running = 1};
    duties = (struct vt_duties){
        .ctx = &ctx, .epochs = &epochs, .moves.has_caught_up = 1};
    pooled.act = 0;
}

static void confirm_root(const struct subchain *s)
{
    struct vt_hash ids[2] = {s->id};
    struct vt_exit_demand demand;

    vt_exit_demand_of(parent.rules, parent.state, &s->id, &demand);
    ids[1] = demand.root.state;
    vt_moves_confirm(&duties, vt_view_of(ids, sizeof ids));
}

static void queue(const struct subchain *s, uint64_t height,
                  struct vt_view members)
{
    const struct vt_tx_move p = {.act = VT_MOVE_VOUCH,
                                 .chain = s->id,
                                 .height = height,
                                 .time_ms = now_ms,
                                 .state.b = {1, (uint8_t)height},
                                 .members = members};
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);

    ck_assert_int_eq(vt_tx_move_encode(&p, &payload), VT_OK);
    vt_moves_vouch(&duties, vt_buf_view(&payload));
    vt_buf_fini(&payload);
    confirm_root(s);
}

static void queue_state(struct subchain *s)
{
    queue(s, ++s->height, (struct vt_view){0});
}

static void make_block(void)
{
    struct subchain *s = &subchains[pooled.chain.b[1]];

    ck_assert_uint_eq(pooled.act, VT_MOVE_VOUCH);
    ck_done(send(&parent, VALIDATOR, VT_TX_MOVE, &pooled));
    s->waited = 0;
    if (pooled.height > s->attested_height) {
        s->attested_height = pooled.height;
    }
    pooled.act = 0;
    ctx.tip.state = parent.state;
    vt_moves_follow(&duties);
    confirm_root(s);
}

/* A quiet subchain makes a state only once its last one has been attested. */
static void run_load(size_t busy_count, size_t count)
{
    for (size_t block = 0; block < BLOCKS; block++) {
        for (size_t i = 0; i < busy_count * STATES_PER_BLOCK; i++) {
            queue_state(&subchains[i % busy_count]);
        }
        for (size_t i = 0; i < count; i++) {
            struct subchain *s = &subchains[i];

            if (s->attested_height == s->height) {
                queue_state(s);
            }
            if (s->waited++ > QUEUE_MAX(count)) {
                ck_abort_msg("subchain %zu starves at block %zu", i, block);
            }
        }
        make_block();
    }
}

static void expect_last_states(size_t count)
{
    for (size_t i = 0; i < QUEUE_MAX(count) && pooled.act != 0; i++) {
        make_block();
    }
    for (size_t i = 0; i < count; i++) {
        ck_assert_uint_eq(subchains[i].attested_height, subchains[i].height);
    }
    vt_moves_fini(&duties);
}

/* With a second validator, who is silent, no attestation reaches a quorum. */
START_TEST(every_subchain_gets_its_turn_and_its_last_state_attested)
{
    static const struct {
        size_t busy_count, count;
    } loads[] = {{1, 2}, {2, CHAINS}, {5, 6}};
    const size_t count = loads[_i / 4].count;

    start_duty(_i % 2 == 0 ? 2 : 3, _i % 4 < 2 ? 1 : 2);
    run_load(loads[_i / 4].busy_count, count);
    expect_last_states(count);
}
END_TEST

/* Rule version 3 refuses an attestation that names validators. */
START_TEST(a_new_epoch_displaces_no_state)
{
    struct vt_buf members = VT_BUF_INIT(VT_TX_MAX);

    start_duty(3, 1);
    for (size_t i = 0; i < CHAINS; i++) {
        queue_state(&subchains[i]);
    }
    encode_validators(1, &members);
    queue(&subchains[1], 2, vt_buf_view(&members));
    vt_buf_fini(&members);
    expect_last_states(CHAINS);
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("attestation queue");
    TCase *tcase = tcase_create("turns");

    tcase_add_checked_fixture(tcase, begin, end);
    tcase_set_timeout(tcase, 120);
    tcase_add_loop_test(
        tcase, every_subchain_gets_its_turn_and_its_last_state_attested, 0, 12);
    tcase_add_test(tcase, a_new_epoch_displaces_no_state);
    suite_add_tcase(suite, tcase);
    return vt_suite_run(suite);
}
