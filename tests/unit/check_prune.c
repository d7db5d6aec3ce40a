/* SPDX-License-Identifier: Apache-2.0
 *
 * check_prune.c - reading a retention, holds and archives, and the steps that
 * prune a log.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "chain/log/disk.h"
#include "chain/sync/sync.h"
#include "sim/disk.h"
#include "unit/suite.h"

#include <inttypes.h>
#include <stdio.h>

#define BLOCKS 6000u

START_TEST(a_retention_is_read_in_its_unit)
{
    static const struct {
        const char *end;
        enum vt_retain_unit unit;
        uint64_t factor;
    } units[] = {{"", VT_RETAIN_BLOCKS, 1},
                 {" blocks", VT_RETAIN_BLOCKS, 1},
                 {"m", VT_RETAIN_MS, 60000},
                 {"d", VT_RETAIN_MS, 86400000},
                 {"MiB", VT_RETAIN_BYTES, UINT64_C(1) << 20},
                 {" GiB", VT_RETAIN_BYTES, UINT64_C(1) << 30}};
    static const char *const bad[] = {
        "", "0", "0s", "-1", "blocks", "10B", "1ms", "none", "1.5 blocks"};
    struct vt_retain retain;
    struct vt_rng rng;

    vt_rng_init(&rng, 30);
    for (size_t i = 0; i < 600; i++) {
        const uint64_t number = 1 + vt_rng_below(&rng, 30000);
        char text[40];

        (void)snprintf(text, sizeof text, "%" PRIu64 "%s", number,
                       units[i % 6].end);
        ck_assert_msg(vt_retain_read(text, &retain, NULL) == VT_OK, "%s", text);
        ck_assert_int_eq(retain.unit, units[i % 6].unit);
        ck_assert_uint_eq(retain.amount, number * units[i % 6].factor);
    }
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        ck_assert_msg(vt_retain_read(bad[i], &retain, NULL) == VT_E_INVALID,
                      "'%s'", bad[i]);
    }
}
END_TEST

START_TEST(a_height_needs_enough_archives_and_no_hold)
{
    const struct vt_chain_config config = {.retain_archives = 2};
    struct vt_archive_info one = {"one", "", 0, 100};
    const struct vt_archive_info two = {"two", "", 10, 50};
    struct vt_holds *holds = vt_holds_new(&config);

    vt_holds_set_archive(holds, &one);
    vt_holds_set_archive(holds, &one);
    ck_assert_pstr_eq(vt_holds_claim(holds, 1, 20), "archives");
    vt_holds_set_archive(holds, &two);
    ck_assert_pstr_eq(vt_holds_claim(holds, 1, 9), "archives");
    ck_assert_pstr_eq(vt_holds_claim(holds, 1, 51), "archives");
    ck_assert_uint_eq(vt_holds_set(holds, "backup", 21), 21);
    ck_assert_pstr_eq(vt_holds_claim(holds, 1, 20), NULL);
    ck_assert_pstr_eq(vt_holds_claim(holds, 1, 21), "backup");
    (void)vt_holds_set(holds, "backup", VT_HOLD_NONE);
    ck_assert_pstr_eq(vt_holds_claim(holds, 1, 21), NULL);
    one.last_height = 0;
    vt_holds_set_archive(holds, &one);
    ck_assert_pstr_eq(vt_holds_claim(holds, 1, 22), "archives");
    ck_assert_uint_eq(vt_holds_set(holds, "late", 5), 22);
    vt_holds_free(holds);
}
END_TEST

/* Just enough of a chain to keep and offer snapshots. */
static struct {
    struct vt_world world;
    struct vt_ctx ctx;
    struct vt_pipeline pipe;
    struct vt_sync sync;
    struct vt_block block;
    uint64_t now_ns;
} fast;

static uint64_t fast_now(struct vt_world *world)
{
    (void)world;
    return fast.now_ns;
}

static vt_status drop_frame(struct vt_world *world, uint32_t peer,
                            uint32_t klass, const struct vt_frame *frame)
{
    (void)world;
    (void)peer;
    (void)klass;
    (void)frame;
    return VT_OK;
}

/* Adds a block after 10 ms. Returns the height that snapshots hold. */
static uint64_t add_block(void)
{
    fast.now_ns += 10 * VT_MS;
    fast.pipe.recent[++fast.ctx.tip.height % VT_RECENT_BLOCKS] = &fast.block;
    vt_snapshot_note(&fast.sync);
    return vt_snapshot_hold(&fast.sync);
}

static void assert_only_the_newest_holds(unsigned blocks)
{
    for (unsigned i = 0; i < blocks; i++) {
        const uint64_t held = add_block();
        const uint64_t below = fast.ctx.tip.height - 1;

        ck_assert_uint_eq(held, below < VT_SNAPSHOT_EVERY
                                    ? VT_HOLD_NONE
                                    : below - below % VT_SNAPSHOT_EVERY);
    }
}

static void begin_fast(size_t entries)
{
    static const struct vt_world_ops ops = {.now_ns = fast_now,
                                            .send = drop_frame};
    static struct vt_state_change changes[4000];
    struct vt_state *empty = vt_state_new();

    memset(&fast, 0, sizeof fast);
    for (size_t i = 0; i < entries; i++) {
        vt_hash_plain(&i, sizeof i, &changes[i].key);
        changes[i].value = vt_view_str("value");
    }
    ck_assert_int_eq(vt_state_update(empty, VT_LEDGER_ASSET, changes, entries,
                                     &fast.ctx.tip.below),
                     VT_OK);
    vt_state_unref(empty);
    fast.world.ops = &ops;
    fast.ctx.args.world = &fast.world;
    fast.sync.ctx = &fast.ctx;
    fast.sync.pipe = &fast.pipe;
}

static void ask_for_an_offer(void)
{
    const struct vt_snapshot_ask ask = {.what = VT_SNAPSHOT_OFFER};
    uint8_t question[VT_SNAPSHOT_ASK_LEN];

    vt_snapshot_ask_encode(&ask, question);
    vt_snapshot_get(&fast.sync, 1, vt_view_of(question, sizeof question));
}

/* Adds the blocks between two snapshots, whose times span so much. */
static uint64_t add_period(int64_t span_ms)
{
    fast.ctx.tip.time_ms += span_ms;
    for (unsigned i = 1; i < VT_SNAPSHOT_EVERY; i++) {
        (void)add_block();
    }
    return add_block();
}

START_TEST(a_state_that_loads_too_slowly_has_snapshots_only_on_request)
{
    begin_fast(4000); /* 40 ms to load, and four periods until it is replaced */
    (void)add_block();
    ck_assert_uint_eq(add_period(10), 256);
    ck_assert_uint_eq(add_period(9), VT_HOLD_NONE);
    ask_for_an_offer();
    ck_assert_uint_eq(add_period(9), 512);
    fast.now_ns += 60000 * VT_MS;
    ck_assert_uint_eq(add_period(9), VT_HOLD_NONE);
    ck_assert_uint_eq(add_period(10), 1280);
    vt_snapshot_fini(&fast.sync);
    vt_state_unref(fast.ctx.tip.below);
}
END_TEST

START_TEST(a_snapshot_holds_for_a_minute_only_if_a_peer_asked)
{
    uint64_t offered;

    begin_fast(1);
    assert_only_the_newest_holds(10 * VT_SNAPSHOT_EVERY);
    offered = add_block();
    ask_for_an_offer();
    for (unsigned i = 1; i < 6000; i++) {
        ck_assert_uint_eq(add_block(), offered);
    }
    assert_only_the_newest_holds(VT_SNAPSHOT_EVERY);
    vt_snapshot_fini(&fast.sync);
    vt_state_unref(fast.ctx.tip.below);
}
END_TEST

/* Seals of one byte, and two roles that sign at each of 500 positions in each
 * of two epochs. */
static void fill_log(const struct vt_store *log)
{
    static const struct vt_hash message = {{1}};
    struct vt_err err = VT_ERR_INIT;
    struct vt_writer w = {.store = log, .refusal = "refused", .err = &err};
    struct vt_log_key key;

    for (uint64_t height = 1; height <= BLOCKS; height++) {
        vt_log_key_final(height, &key);
        vt_writer_put(&w, VT_LOG_FINAL, vt_log_key_view(&key),
                      vt_view_str("s"));
    }
    for (uint32_t i = 0; i < 2000; i++) {
        vt_log_key_guard(i % 2, i / 2 % 2, i / 4, 0, &key);
        vt_writer_put(&w, VT_LOG_GUARD, vt_log_key_view(&key),
                      vt_view_of(message.b, 32));
    }
    ck_assert_int_eq(vt_writer_commit(&w, VT_COMMIT_SYNC), VT_OK);
}

static vt_status step(struct vt_prune_log *prune, const struct vt_store *log)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_writer w = {.store = log, .refusal = "refused", .err = &err};

    return vt_prune_log_step(prune, &w);
}

static void assert_guarded(const struct vt_store *log, uint64_t epoch)
{
    static const struct vt_hash other = {{2}};
    struct vt_err err = VT_ERR_INIT;
    struct vt_guard *guard;

    ck_assert_int_eq(vt_guard_new(log, epoch, &guard, &err), VT_OK);
    for (uint32_t i = 0; i < 1000; i++) {
        const struct vt_guard_position at = {i % 2, i / 2, 0};

        ck_assert_int_eq(vt_guard_allow(guard, NULL, &at, &other), VT_E_DENIED);
    }
    vt_guard_free(guard);
}

START_TEST(steps_outlast_a_full_disk_and_never_allow_a_second_signature)
{
    struct vt_sim_disk *disk = vt_sim_disk_new(NULL);
    const struct vt_store log = {&vt_sim_disk_table, vt_sim_disk_db(disk)};
    struct vt_prune_log prune = {.first_height = BLOCKS - 9, .first_epoch = 1};
    uint64_t first = 1;

    fill_log(&log);
    vt_sim_disk_set_full(disk, 1);
    ck_assert_int_eq(step(&prune, &log), VT_E_IO);
    ck_assert_int_eq(vt_log_first(&log, &first, NULL), VT_OK);
    ck_assert_uint_eq(first, 0);
    vt_sim_disk_set_full(disk, 0);
    ck_assert_int_eq(step(&prune, &log), VT_OK);
    ck_assert(prune.has_more);
    ck_assert_int_eq(step(&prune, &log), VT_OK);
    ck_assert(!prune.has_more);
    ck_assert_int_eq(vt_log_first(&log, &first, NULL), VT_OK);
    ck_assert_uint_eq(first, BLOCKS - 9);
    ck_assert_uint_eq(vt_sim_disk_bytes(disk, VT_LOG_FINAL), 90);
    ck_assert_uint_eq(vt_sim_disk_bytes(disk, VT_LOG_GUARD),
                      UINT64_C(64) * (2 + 1000));
    assert_guarded(&log, 0);
    assert_guarded(&log, 1);
    vt_sim_disk_free(disk);
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        a_retention_is_read_in_its_unit,
        a_height_needs_enough_archives_and_no_hold,
        a_state_that_loads_too_slowly_has_snapshots_only_on_request,
        a_snapshot_holds_for_a_minute_only_if_a_peer_asked,
        steps_outlast_a_full_disk_and_never_allow_a_second_signature};
    Suite *suite = suite_create("pruning");

    VT_SUITE_ADD(suite, "pruning", tests);
    return vt_suite_run(suite);
}
