/* SPDX-License-Identifier: Apache-2.0
 *
 * check_parallel.c - a block comes to the same with speculation as in order,
 * and speculation stops where it does not pay. VT_TEST_SEEDS=N runs more seeds.
 */
#include "base/alloc.h"
#include "base/pool_each.h"
#include "ledger/speculate.h"
#include "modules/bank/changes.h"
#include "modules/contracts/run.h"
#include "modules/contracts/tests/random_calls.h"

#include <semaphore.h>

#define HEAVY 2000000u

static struct vt_speculator speculator;
static struct vt_pool *pool; /* NULL runs a wave on the block's thread */
static size_t adopted, discarded;
static uint32_t codes_seen[256];

static void run_each(struct vt_speculator *s,
                     void (*fn)(void *arg, size_t index), void *arg,
                     size_t count)
{
    vt_pool_each(pool, pool == NULL ? 1 : s->threads, fn, arg, count);
}

static void report(struct vt_speculator *s, size_t good, size_t bad)
{
    (void)s;
    adopted += good;
    discarded += bad;
}

static void begin(uint32_t threads, int is_eager)
{
    random_calls_begin();
    h.box.rules->block_gas = 1000000000;
    speculator = (struct vt_speculator){.threads = threads,
                                        .is_eager = is_eager,
                                        .run_each = run_each,
                                        .report = report};
    pool = vt_pool_new(threads - 1, 64);
    adopted = discarded = 0;
}

static void end(void)
{
    vt_pool_free(pool);
    harness_end();
}

/* The counters that decide whether the next call fits into the block. */
static void put_usage(const struct vt_exec *x, struct vt_buf *out)
{
    const struct vt_block_usage *used = x->scratch[VT_MODULE_INDEX_CONTRACTS];

    if (used != NULL) {
        (void)vt_buf_put(out, used, offsetof(struct vt_block_usage, slots));
        (void)vt_buf_put_u64(out, vt_map_count(used->slots));
    }
}

static vt_status finish(struct vt_exec *x, struct vt_state **next,
                        struct vt_buf *out)
{
    const struct vt_receipt *receipts;
    struct vt_hash roots[2];
    size_t count;
    const vt_status status = vt_exec_finish(x, next, &receipts, &count, roots);

    if (status == VT_OK) {
        vt_state_root(*next, &roots[1]);
        (void)vt_buf_put(out, roots, sizeof roots);
        for (size_t i = 0; i < count; i++) {
            (void)vt_buf_put_var(out, vt_exec_results(x)[i]);
        }
        (void)vt_buf_put_var(out, vt_timer_results(x));
        vt_bank_list_changes(x, out);
        (void)vt_buf_put_var(out, vt_exec_postings(x));
    }
    return status == VT_OK ? out->failed : status;
}

/* Writes all that can be seen of the block to `out`. */
static vt_status execute(const struct block *b, struct vt_speculator *s,
                         struct vt_state **next, struct vt_buf *out)
{
    const int64_t time_ms = 1000000 + (int64_t)h.box.height;
    const struct vt_exec_block header = {.height = h.box.height + 1,
                                         .time_ms = time_ms + 1,
                                         .parent_time_ms = time_ms,
                                         .proposer = h.box.people[0]};
    struct vt_exec *x;
    vt_status status = vt_exec_new(h.box.rules, h.box.state, &header, &x);

    *next = NULL;
    vt_exec_expect(x, s, b->txs, b->count);
    for (size_t i = 0; i < b->count && status == VT_OK; i++) {
        uint32_t code;

        status = vt_exec_tx(x, &b->txs[i], &code);
        (void)vt_buf_put_u32(out, code);
        codes_seen[code % 256]++;
        if (status == VT_OK) {
            put_usage(x, out);
        }
    }
    status = status == VT_OK ? finish(x, next, out) : status;
    vt_exec_free(x);
    return status;
}

/* Executes the block both ways, makes it the tip, and empties it. */
static void compare(struct block *b)
{
    struct vt_buf in_order = VT_BUF_INIT(1u << 24);
    struct vt_buf parallel = VT_BUF_INIT(1u << 24);
    struct vt_state *next;

    ck_assert_int_eq(execute(b, NULL, &next, &in_order), VT_OK);
    vt_state_unref(next);
    ck_assert_int_eq(execute(b, &speculator, &next, &parallel), VT_OK);
    ck_assert_msg(vt_view_eq(vt_buf_view(&in_order), vt_buf_view(&parallel)),
                  "block %u differs", (unsigned)h.box.height + 1);
    vt_state_unref(h.box.state);
    h.box.state = next;
    h.box.height++;
    vt_buf_fini(&in_order);
    vt_buf_fini(&parallel);
    *b = (struct block){0};
}

START_TEST(random_blocks_come_to_the_same)
{
    static const uint32_t expected[] = {VT_TX_DONE,       VT_TX_RUN_REVERTED,
                                        VT_TX_RUN_FAILED, VT_TX_RUN_NO_GAS,
                                        VT_TX_BLOCK_GAS,  VT_TX_NONCE_GAP};
    static struct block b;
    struct vt_rng rng;

    begin(2 + (uint32_t)_i % 3, 1);
    vt_rng_init(&rng, (uint64_t)_i);
    for (int i = 0; i < 40; i++) {
        h.box.rules->block_gas = i % 4 == 3 ? 2000000 : 1000000000;
        speculator.streak = i % 5 - 1;
        fill_randomly(&b, &rng);
        compare(&b);
    }
    for (size_t i = 0; i < sizeof expected / sizeof expected[0]; i++) {
        ck_assert_uint_gt(codes_seen[expected[i] % 256], 0);
    }
    ck_assert_uint_gt(adopted, 100);
    ck_assert_uint_gt(discarded, 100);
    end();
}
END_TEST

/* Few ids, so that many transactions repeat one of their own block. */
START_TEST(request_ids_come_to_the_same)
{
    static struct block b;
    struct vt_rng rng;

    begin(3, 1);
    h.box.rules->version = 3;
    vt_rng_init(&rng, 1);
    for (uint8_t i = 0; i < 40; i++) {
        fill_randomly(&b, &rng);
        for (struct vt_tx *tx = b.txs; tx < b.txs + b.count; tx++) {
            if (tx->sender.b[1] % 2 == i % 2 || vt_rng_chance(&rng, 1, 8)) {
                tx->version = VT_TX_VERSION_3;
                tx->guard = VT_GUARD_RANDOM_ID;
                tx->nonce = VT_TX_NO_NONCE;
                tx->request_id =
                    (struct vt_hash){{i, (uint8_t)vt_rng_below(&rng, 8)}};
                tx->expires_ms = 1000100 + h.box.height;
            }
        }
        compare(&b);
    }
    ck_assert_uint_gt(codes_seen[VT_TX_REQUEST_CONFLICT], 0);
    ck_assert_uint_gt(adopted, 100);
    end();
}
END_TEST

/* Runs full blocks of calls that change so many different keys. */
static void count(int blocks, uint8_t keys, uint64_t gas)
{
    static struct block b;

    adopted = discarded = 0;
    while (blocks-- > 0) {
        while (b.count < BLOCK_TXS_MAX) {
            add_count(&b, (uint8_t)(b.count % keys), gas);
        }
        compare(&b);
    }
}

START_TEST(independent_calls_of_one_sender_run_once)
{
    static struct block b;

    begin(2, 0);
    for (uint8_t key = 0; key < 28; key++) {
        add_count(&b, key, HEAVY);
        add_transfer(&b, 0, 1);
    }
    compare(&b);
    ck_assert_uint_eq(adopted, 28);
    ck_assert_uint_eq(discarded, 0);
    end();
}
END_TEST

START_TEST(conflicts_pause_it_for_a_while)
{
    begin(2, 0);
    count(64, 1, HEAVY);
    ck_assert_uint_gt(discarded, 0);
    ck_assert_uint_lt(discarded, 64 * BLOCK_TXS_MAX / 80);
    count(8, BLOCK_TXS_MAX, HEAVY);
    count(1, BLOCK_TXS_MAX, HEAVY);
    ck_assert_uint_eq(adopted, BLOCK_TXS_MAX);
    end();
}
END_TEST

START_TEST(light_calls_are_only_sampled)
{
    begin(2, 0);
    count(64, BLOCK_TXS_MAX, 0);
    ck_assert_uint_lt(adopted + discarded, 64 * BLOCK_TXS_MAX / 80);
    end();
}
END_TEST

START_TEST(no_call_runs_that_the_block_has_no_gas_for)
{
    begin(4, 0);
    h.box.rules->block_gas = 5 * HEAVY;
    count(1, BLOCK_TXS_MAX, HEAVY);
    ck_assert_uint_eq(adopted, 3);
    ck_assert_uint_eq(discarded, 0);
    end();
}
END_TEST

START_TEST(a_lack_of_memory_never_changes_a_result)
{
    static struct block b;
    struct vt_buf expected = VT_BUF_INIT(1u << 24);
    struct vt_state *next;
    struct vt_rng rng;
    size_t in_a_row = 0;
    size_t failures = 0;

    begin(2, 1);
    vt_pool_free(pool);
    pool = NULL;
    vt_rng_init(&rng, 1);
    fill_randomly(&b, &rng);
    b.count = b.count < 10 ? b.count : 10;
    ck_assert_int_eq(execute(&b, NULL, &next, &expected), VT_OK);
    vt_state_unref(next);
    for (uint64_t n = 1; in_a_row < 500; n++) {
        struct vt_buf got = VT_BUF_INIT(1u << 24);
        vt_status status;

        vt_alloc_fail_at(n);
        status = execute(&b, &speculator, &next, &got);
        vt_alloc_fail_at(0);
        ck_assert(status == VT_E_NOMEM ||
                  vt_view_eq(vt_buf_view(&got), vt_buf_view(&expected)));
        in_a_row = status == VT_OK ? in_a_row + 1 : 0;
        failures += status != VT_OK;
        vt_state_unref(next);
        vt_buf_fini(&got);
    }
    ck_assert(failures > 0 && adopted > 0);
    vt_buf_fini(&expected);
    end();
}
END_TEST

START_TEST(a_failed_read_discards_the_block)
{
    static struct block b;
    vt_status status = VT_E_IO;
    uint64_t n = 0;

    begin(2, 1);
    vt_pool_free(pool);
    pool = NULL;
    while (status != VT_OK) {
        struct vt_state *sound = vt_state_ref(h.box.state);
        struct vt_buf got = VT_BUF_INIT(1u << 24);
        struct vt_state *next;

        add_transfer(&b, 0, 1);
        compare(
            &b); /* A failure condemns the version, so it needs a new one. */
        add_count(&b, 0, HEAVY);
        add_count(&b, 1, HEAVY);
        vt_state_fail_read_at(++n);
        status = execute(&b, &speculator, &next, &got);
        ck_assert_int_eq(status, vt_state_failure(h.box.state));
        vt_state_unref(next);
        vt_state_unref(h.box.state);
        h.box.state = sound;
        b = (struct block){0};
        vt_buf_fini(&got);
    }
    ck_assert_uint_gt(n, 10);
    end();
}
END_TEST

START_TEST(modules_with_scratch_data_can_merge_it)
{
    for (size_t i = 0; i < vt_ledger_module_count; i++) {
        ck_assert_msg(vt_ledger_modules[i].release == NULL ||
                          vt_ledger_modules[i].merge != NULL,
                      "%s needs the hook `merge`", vt_ledger_modules[i].name);
    }
}
END_TEST

static void meet(void *arg, size_t index)
{
    sem_t *arrived = arg;

    (void)sem_post(&arrived[index]);
    (void)sem_wait(&arrived[1 - index]);
}

static void occupy(void *gate)
{
    (void)sem_wait(gate);
}

static void tally(void *arg, size_t index)
{
    ((uint8_t *)arg)[index]++;
}

START_TEST(a_loop_uses_a_free_worker_and_needs_none)
{
    uint8_t times[3] = {0};
    sem_t sems[2];

    pool = vt_pool_new(1, 8);
    (void)sem_init(&sems[0], 0, 0);
    (void)sem_init(&sems[1], 0, 0);
    vt_pool_each(pool, 2, meet, sems, 2);
    ck_assert_int_eq(vt_pool_submit(pool, occupy, sems), VT_OK);
    vt_pool_each(pool, 2, tally, times, 3);
    (void)sem_post(sems);
    vt_pool_free(pool);
    ck_assert_mem_eq(times, "\1\1\1", 3);
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {independent_calls_of_one_sender_run_once,
                                  request_ids_come_to_the_same,
                                  conflicts_pause_it_for_a_while,
                                  light_calls_are_only_sampled,
                                  no_call_runs_that_the_block_has_no_gas_for,
                                  a_lack_of_memory_never_changes_a_result,
                                  a_failed_read_discards_the_block,
                                  modules_with_scratch_data_can_merge_it,
                                  a_loop_uses_a_free_worker_and_needs_none};
    const char *seeds = getenv("VT_TEST_SEEDS");
    Suite *suite = suite_create("parallel calls");
    TCase *seeded = tcase_create("seeded");

    VT_SUITE_ADD(suite, "speculation", tests);
    tcase_set_timeout(seeded, 60);
    tcase_add_loop_test(seeded, random_blocks_come_to_the_same, 0,
                        seeds == NULL ? 12 : (int)strtol(seeds, NULL, 10));
    suite_add_tcase(suite, seeded);
    return vt_suite_run(suite);
}
