/* SPDX-License-Identifier: Apache-2.0
 *
 * check_attestation_queue.c - which states validators attest, and which ones a
 * subchain keeps, when it makes them faster than its parent makes blocks.
 */
#include "base/rng.h"
#include "duty_fixture.h"
#include "exit_fixture.h"

#define CHAINS 20u
#define VALIDATORS 3u
#define BLOCKS 120u
#define STATES_PER_BLOCK 3u

static struct subchain {
    struct vt_hash id;
    uint64_t height;
    uint64_t seen[VALIDATORS]; /* the height of each validator's copy */
    uint64_t sent_height;      /* the highest in any attestation */
    size_t sent_count;
    size_t waited; /* blocks of the parent since its last attestation */
    struct vt_kept_states kept;
} subchains[CHAINS];

static struct duty duties[VALIDATORS];
static size_t duty_count;

/* Of the validators that the parent knows, the first `running` attest. */
static void start(uint32_t rule_version, uint16_t known, size_t running)
{
    set_rules(&parent, rule_version, 0);
    for (uint8_t i = 0; i < CHAINS; i++) {
        char name[8];

        (void)snprintf(name, sizeof name, "s%d", i);
        subchains[i] = (struct subchain){.id.b = {3, i}};
        register_subchain(name, &subchains[i].id, known);
    }
    for (duty_count = 0; duty_count < running; duty_count++) {
        begin_duty(&duties[duty_count], &parent.id, parent.rules, parent.state,
                   &people[duty_count]);
        duties[duty_count].duties.moves.has_caught_up = 1;
    }
}

static void stop(void)
{
    for (size_t i = 0; i < duty_count; i++) {
        vt_moves_fini(&duties[i].duties);
    }
    for (size_t i = 0; i < CHAINS; i++) {
        vt_kept_states_fini(&subchains[i].kept);
    }
    end();
}

static uint64_t accepted_height(const struct subchain *s)
{
    return vt_vouched_highest(parent.state, &s->id).height;
}

static void confirm(struct duty *d, const struct subchain *s)
{
    const struct vt_vouched root = vt_vouched_highest(parent.state, &s->id);

    confirm_root(d, &s->id, &root.state);
}

static void queue(struct duty *d, const struct subchain *s, uint64_t height,
                  struct vt_view members)
{
    const struct vt_tx_move p = {.act = VT_MOVE_VOUCH,
                                 .chain = s->id,
                                 .height = height,
                                 .time_ms = height,
                                 .state.b = {1, (uint8_t)height},
                                 .members = members};

    queue_attestation(d, &p);
    confirm(d, s);
}

/* The subchain makes a block that asks for an attestation on `destination`. */
static void make_state(struct subchain *s, const struct vt_hash *destination,
                       int64_t time_ms)
{
    const struct vt_tx_move p = {.act = VT_MOVE_SHOW, .chain = *destination};
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx tx = {.kind = VT_TX_MOVE};
    const struct vt_block block = {
        .header = {.height = ++s->height, .time_ms = time_ms, .tx_count = 1},
        .txs = &tx};

    (void)vt_tx_move_encode(&p, &payload);
    tx.payload = vt_buf_view(&payload);
    vt_kept_states_note(&s->kept, &block, gold.state);
    vt_buf_fini(&payload);
}

/* A validator's copy of the subchain comes within `lag` blocks of its tip. */
static void follow(size_t validator, struct subchain *s, uint64_t lag)
{
    while (s->seen[validator] + lag < s->height) {
        queue(&duties[validator], s, ++s->seen[validator], (struct vt_view){0});
    }
}

static void queue_state(struct subchain *s)
{
    make_state(s, &parent.id, 0);
    follow(0, s, 0);
}

/* The parent takes a validator's attestation. Returns 0 if it had none. */
static int make_block(size_t validator)
{
    struct vt_tx_move *p = &duties[validator].pooled;
    struct subchain *s = &subchains[p->chain.b[1]];

    if (p->act == 0) {
        return 0;
    }
    ck_done(send(&parent, (enum person)validator, VT_TX_MOVE, p));
    s->waited = 0;
    s->sent_count++;
    s->sent_height = p->height > s->sent_height ? p->height : s->sent_height;
    p->act = 0;
    for (size_t i = 0; i < duty_count; i++) {
        duties[i].ctx.tip.state = parent.state;
        vt_moves_follow(&duties[i].duties);
        confirm(&duties[i], s);
    }
    return 1;
}

/* Each validator may have a full queue for each subchain, and one in the
 * mempool. */
static void drain(size_t count)
{
    for (size_t v = 0; v < duty_count; v++) {
        for (size_t i = 0; i < count; i++) {
            follow(v, &subchains[i], 0);
        }
    }
    for (size_t block = 0; block <= count * VT_VOUCHED_MAX; block++) {
        for (size_t v = 0; v < duty_count; v++) {
            (void)make_block(v);
        }
    }
}

/* ---- one validator ------------------------------------------------------- */

/* A quiet subchain makes a state only once its last one has been attested. */
static void run_load(size_t busy_count, size_t count)
{
    for (size_t block = 0; block < BLOCKS; block++) {
        for (size_t i = 0; i < busy_count * STATES_PER_BLOCK; i++) {
            queue_state(&subchains[i % busy_count]);
        }
        for (size_t i = 0; i < count; i++) {
            struct subchain *s = &subchains[i];

            if (s->sent_height == s->height) {
                queue_state(s);
            }
            if (s->waited++ > count) {
                ck_abort_msg("subchain %zu starves at block %zu", i, block);
            }
        }
        ck_assert(make_block(0));
    }
}

/* With a second validator, who is silent, no attestation reaches a quorum. */
START_TEST(every_subchain_gets_its_turn_and_its_last_state_attested)
{
    static const struct {
        size_t busy_count, count;
    } loads[] = {{1, 2}, {2, CHAINS}, {5, 6}};
    const size_t count = loads[_i / 4].count;

    start(_i % 2 == 0 ? 2 : 3, _i % 4 < 2 ? 1 : 2, 1);
    run_load(loads[_i / 4].busy_count, count);
    drain(count);
    for (size_t i = 0; i < count; i++) {
        ck_assert_uint_eq(subchains[i].sent_height, subchains[i].height);
    }
}
END_TEST

/* A program may ask for one proof, and then wait for just that state. */
START_TEST(no_state_of_a_short_burst_is_skipped)
{
    start(3, 1, 1);
    for (size_t i = 0; i < VT_VOUCHED_MAX; i++) {
        queue_state(&subchains[0]);
    }
    drain(1);
    ck_assert_uint_eq(subchains[0].sent_count, VT_VOUCHED_MAX);
}
END_TEST

/* Rule version 3 refuses an attestation that names validators. */
START_TEST(new_epochs_displace_no_state)
{
    struct vt_buf members = VT_BUF_INIT(VT_TX_MAX);
    struct subchain *s = &subchains[0];

    start(3, 1, 1);
    for (size_t i = 0; i < VT_VOUCHED_MAX; i++) {
        queue_state(s);
    }
    encode_validators(1, &members);
    for (size_t i = 1; i <= (size_t)2 * VT_VOUCHED_MAX; i++) {
        queue(&duties[0], s, s->height + i, vt_buf_view(&members));
    }
    vt_buf_fini(&members);
    drain(1);
    ck_assert_uint_eq(accepted_height(s), s->height);
    ck_assert_uint_ge(s->sent_count, VT_VOUCHED_MAX - 1);
}
END_TEST

/* Under older rules, the last of these that is accepted names the attesters. */
START_TEST(new_validators_keep_their_place_among_the_states)
{
    struct vt_buf members = VT_BUF_INIT(VT_TX_MAX);
    const struct vt_tx_move *pooled = &duties[0].pooled;
    uint64_t epochs = 0;

    start(2, 1, 1);
    encode_validators(1, &members);
    for (uint64_t height = 1; height <= 15; height++) {
        queue(&duties[0], &subchains[0], height,
              height % 5 == 0 ? vt_buf_view(&members) : (struct vt_view){0});
    }
    vt_buf_fini(&members);
    for (; pooled->act != 0; (void)make_block(0)) {
        ck_assert_uint_eq((pooled->height - 1) / 5, epochs);
        epochs += pooled->members.len > 0;
    }
    ck_assert_uint_eq(subchains[0].sent_count, 15);
}
END_TEST

/* The second validator has not attested them yet, and 18 has the place of 2. */
START_TEST(new_validators_are_overwritten_last)
{
    struct vt_buf members = VT_BUF_INIT(VT_TX_MAX);

    start(2, 2, 1);
    encode_validators(1, &members);
    queue(&duties[0], &subchains[0], 2, vt_buf_view(&members));
    vt_buf_fini(&members);
    queue(&duties[0], &subchains[0], 17, (struct vt_view){0});
    queue(&duties[0], &subchains[0], 18, (struct vt_view){0});
    ck_assert(vt_attestation_rank(18) > vt_attestation_rank(17));
    ck_assert(make_block(0) && duties[0].pooled.height == 17);
    ck_assert(make_block(0) && duties[0].pooled.height == 18);
}
END_TEST

/* ---- a quorum ------------------------------------------------------------ */

#define LOAD_BLOCKS 120u
#define LAG_BLOCKS 2u /* of the parent, by which a validator may be late */
#define WAIT_TURNS 24u

/* Each validator follows at its own distance, and misses some blocks. */
static void attest_unevenly(struct vt_rng *rng, size_t count, uint64_t rate)
{
    for (size_t v = 0; v < duty_count; v++) {
        for (size_t i = 0; i < count; i++) {
            follow(v, &subchains[i], vt_rng_below(rng, LAG_BLOCKS * rate));
        }
        if (vt_rng_below(rng, 4) > 0) {
            (void)make_block(v);
        }
    }
}

/* A client can prove what the highest accepted state has, if that is kept. All
 * three validators are needed. */
START_TEST(a_quorum_keeps_up_with_any_load)
{
    static const struct {
        size_t count;
        uint64_t rate; /* states of each subchain for a block of the parent */
    } loads[] = {{1, 2}, {1, 7}, {1, 16}, {1, 32}, {5, 3}};
    const size_t count = loads[_i].count;
    const uint64_t rate = loads[_i].rate;
    uint64_t provable[CHAINS] = {0};
    struct vt_rng rng;

    start(_i % 2 == 0 ? 2 : 3, VALIDATORS, VALIDATORS);
    vt_rng_init(&rng, (uint64_t)_i);
    for (size_t block = 0; block < LOAD_BLOCKS; block++) {
        for (size_t i = 0; i < count * rate; i++) {
            make_state(&subchains[i % count], &parent.id, 0);
        }
        attest_unevenly(&rng, count, rate);
        for (size_t i = 0; i < count; i++) {
            const struct subchain *s = &subchains[i];

            if (vt_kept_states_find(&s->kept, accepted_height(s)) != NULL) {
                provable[i] = accepted_height(s);
            }
            ck_assert_uint_le(s->height - provable[i],
                              WAIT_TURNS * count * rate);
        }
    }
    drain(count);
    for (size_t i = 0; i < count; i++) {
        ck_assert_uint_eq(accepted_height(&subchains[i]), subchains[i].height);
    }
}
END_TEST

/* ---- the source ---------------------------------------------------------- */

START_TEST(a_busy_destination_displaces_no_other_and_keeps_few_states)
{
    const struct vt_hash quiet = {{1}};
    const struct vt_hash busy = {{2}};
    struct subchain *s = &subchains[0];

    start(3, 1, 0);
    make_state(s, &quiet, 0);
    while (s->height < 60000) {
        make_state(s, &busy, (int64_t)s->height * 10);
    }
    ck_assert_uint_eq(vt_kept_states_newest(&s->kept, &quiet)->height, 1);
    ck_assert_uint_eq(vt_kept_states_newest(&s->kept, &busy)->height, 60000);
    for (uint64_t i = 0; i < VT_VOUCHED_MAX; i++) {
        ck_assert_ptr_nonnull(vt_kept_states_find(&s->kept, s->height - i));
    }
    ck_assert_uint_le(s->kept.count, 64);
    make_state(s, &busy, 3600000);
    ck_assert_uint_eq(s->kept.count, VT_VOUCHED_MAX);
    for (uint32_t i = 0; i < 3 * VT_SUBCHAINS_MAX; i++) {
        make_state(s, &(struct vt_hash){{3, (uint8_t)i, (uint8_t)(i >> 8)}},
                   3600000);
    }
    ck_assert_uint_eq(s->kept.count, (size_t)2 * VT_SUBCHAINS_MAX);
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("attestation queue");
    TCase *tcase = tcase_create("turns");
    TCase *loads = tcase_create("loads");

    tcase_add_checked_fixture(tcase, begin, stop);
    tcase_set_timeout(tcase, 120);
    tcase_add_test(tcase, no_state_of_a_short_burst_is_skipped);
    tcase_add_test(tcase, new_epochs_displace_no_state);
    tcase_add_test(tcase, new_validators_keep_their_place_among_the_states);
    tcase_add_test(tcase, new_validators_are_overwritten_last);
    tcase_add_test(tcase,
                   a_busy_destination_displaces_no_other_and_keeps_few_states);
    suite_add_tcase(suite, tcase);

    tcase_add_checked_fixture(loads, begin, stop);
    tcase_set_timeout(loads, 120);
    tcase_set_tags(loads, "long-single-threaded");
    tcase_add_loop_test(
        loads, every_subchain_gets_its_turn_and_its_last_state_attested, 0, 12);
    tcase_add_loop_test(loads, a_quorum_keeps_up_with_any_load, 0, 5);
    suite_add_tcase(suite, loads);
    return vt_suite_run(suite);
}
