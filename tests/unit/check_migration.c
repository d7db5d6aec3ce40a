/* SPDX-License-Identifier: Apache-2.0
 *
 * check_migration.c - state stores of the first release are converted although
 * the power fails or the disk fills up at any commit.
 */
#include "unit/suite.h"

#include "base/bytes.h"
#include "base/status.h"
#include "chain/log/migration.h"
#include "support/state_disks.h"

#define LARGE 150u /* values of 64 KiB, which make several chunks */
#define SMALL 300u

struct old_stores {
    struct state_disks disks;
    struct vt_chain_config config;
    struct vt_ctx ctx;
    struct vt_hash root;
};

static struct vt_err err = VT_ERR_INIT;

static void put_mark(struct old_stores *s)
{
    struct vt_writer w = {.store = &s->disks.ledger[0], .err = &err};
    uint8_t mark[248] = {7};

    memcpy(mark + 48, s->root.b, 32);
    vt_put_u64(mark + 240, 99);
    vt_writer_put(&w, STATE_META, vt_view_str("mark"),
                  vt_view_of(mark, sizeof mark));
    ck_assert_int_eq(vt_writer_commit(&w, VT_COMMIT_SYNC), VT_OK);
}

static void make_stores(struct old_stores *s, unsigned disks, size_t large)
{
    static struct vt_state_change rows[SMALL];
    static uint8_t bytes[VT_STATE_VALUE_MAX] = {0xff};
    static char name[] = "main";
    struct vt_state *state = vt_state_new();
    struct vt_rng rng;

    *s = (struct old_stores){.config.name = name};
    state_disks_init(&s->disks, disks);
    s->ctx.args.config = &s->config;
    memcpy(s->ctx.args.ledger, s->disks.ledger, sizeof s->disks.ledger);
    vt_rng_init(&rng, 1);
    for (uint32_t k = 0; k < VT_LEDGER_COUNT; k++) {
        struct vt_writer w = {.store = &s->disks.ledger[k], .err = &err};
        struct vt_state *parent = state;

        for (size_t i = 0; i < SMALL; i++) {
            vt_rng_fill(&rng, rows[i].key.b, 32);
            rows[i].value =
                vt_view_of(bytes, k == 1 && i < large ? sizeof bytes : 1 + i);
            vt_writer_put(&w, STATE_ENTRY + k, vt_view_of(rows[i].key.b, 32),
                          rows[i].value);
        }
        ck_assert_int_eq(vt_writer_commit(&w, VT_COMMIT_SYNC), VT_OK);
        ck_assert_int_eq(vt_state_update(parent, k, rows, SMALL, &state),
                         VT_OK);
        vt_state_unref(parent);
    }
    vt_state_root(state, &s->root);
    vt_state_unref(state);
    put_mark(s);
}

/* What a start does with the stores. */
static vt_status start(struct old_stores *s)
{
    struct vt_pages pages = {.ledger = s->disks.ledger};
    struct vt_checkpoint point;
    vt_status status = vt_checkpoint_read(pages.ledger, &point);

    if (status == VT_E_NOTFOUND) {
        ck_assert_int_eq(vt_migration_read_mark(pages.ledger, &point), VT_OK);
        status = vt_migration_run(&s->ctx, &pages, &point, &err);
    }
    vt_state_unref(point.tip.state);
    vt_pages_close(&pages);
    return status == VT_OK ? vt_migration_finish(&s->ctx, &err) : status;
}

static uint64_t old_rows(const struct old_stores *s)
{
    uint64_t rows = 0;

    for (uint32_t k = 0; k < VT_LEDGER_COUNT; k++) {
        rows += state_disks_rows(&s->disks, STATE_ENTRY + k);
    }
    return rows;
}

static void require_converted(const struct old_stores *s)
{
    struct vt_checkpoint point;

    ck_assert_int_eq(vt_checkpoint_verify(s->disks.ledger, NULL, NULL, &err),
                     VT_OK);
    ck_assert_int_eq(vt_checkpoint_read(s->disks.ledger, &point), VT_OK);
    ck_assert(vt_hash_eq(&point.state_root, &s->root));
    ck_assert_uint_eq(point.tip.height, 7);
    ck_assert_uint_eq(point.tip.txs_total, 99);
    ck_assert_uint_eq(old_rows(s), 0);
    ck_assert_int_eq(vt_migration_read_mark(s->disks.ledger, &point),
                     VT_E_NOTFOUND);
}

START_TEST(a_fault_at_any_commit_loses_nothing)
{
    struct old_stores s;
    struct vt_rng rng;
    uint64_t fuse = 0;
    int has_failed = 1;

    while (has_failed) {
        vt_rng_init(&rng, ++fuse);
        make_stores(&s, _i < 2 ? 1 : 3, 0);
        s.disks.fault = (enum state_fault)(_i % 2);
        s.disks.fuse = fuse;
        ck_assert(start(&s) == VT_OK || s.disks.fault == STATE_DISK_FULL);
        has_failed = s.disks.has_failed;
        state_disks_restart(&s.disks, &rng);
        /* The second attempt fails as well, at another point. */
        s.disks.fuse = 1 + vt_rng_below(&rng, 30);
        (void)start(&s);
        state_disks_restart(&s.disks, &rng);
        ck_assert_msg(start(&s) == VT_OK, "%s", err.text);
        require_converted(&s);
        state_disks_fini(&s.disks);
    }
    ck_assert_uint_gt(fuse, 15);
}
END_TEST

START_TEST(without_room_nothing_is_changed)
{
    struct old_stores s;

    make_stores(&s, 1, LARGE);
    s.ctx.args.free_bytes = 12u << 20;
    s.disks.fuse = 1;
    ck_assert_int_eq(start(&s), VT_E_LIMIT);
    ck_assert_ptr_nonnull(strstr(err.text, "needs 20 MiB"));
    ck_assert(!s.disks.has_failed); /* there was no commit */
    s.disks.fuse = 0;
    s.ctx.args.free_bytes = 20u << 20;
    ck_assert_int_eq(start(&s), VT_OK);
    require_converted(&s);
    state_disks_fini(&s.disks);
}
END_TEST

START_TEST(rows_that_are_not_the_marked_state_make_no_checkpoint)
{
    struct vt_checkpoint point;
    struct old_stores s;

    make_stores(&s, 1, 0);
    s.root.b[0] ^= 1;
    put_mark(&s);
    ck_assert_int_eq(start(&s), VT_E_CORRUPT);
    ck_assert_int_eq(vt_checkpoint_read(s.disks.ledger, &point), VT_E_NOTFOUND);
    ck_assert_uint_eq(old_rows(&s), (uint64_t)VT_LEDGER_COUNT * SMALL);
    state_disks_fini(&s.disks);
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        without_room_nothing_is_changed,
        rows_that_are_not_the_marked_state_make_no_checkpoint};
    Suite *suite = suite_create("migration");
    TCase *faults = tcase_create("faults");

    (void)!vt_log_set_levels("error", &err);
    tcase_set_timeout(faults, 120);
    tcase_add_loop_test(faults, a_fault_at_any_commit_loses_nothing, 0, 4);
    suite_add_tcase(suite, faults);
    VT_SUITE_ADD(suite, "migration", tests);
    return vt_suite_run(suite);
}
