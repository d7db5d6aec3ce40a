/* SPDX-License-Identifier: Apache-2.0
 *
 * check_history.c - an account's history has the transactions that pay it
 * without naming it.
 */
#include "unit/suite.h"

#include <vt/signature.h>

#include "base/status.h"
#include "chain/log/history.h"
#include "chain/log/postings.h"
#include "chain/log/tx_index.h"
#include "support/state_disks.h"

enum { TXS = 3, HEIGHT = 5 };

static const struct vt_address contract = {{0, 1}};
static const struct vt_address payee = {{VT_SCHEME_SCHNORR, 2}};
static struct vt_err err = VT_ERR_INIT;
static struct state_disks disks;
static struct vt_block *block;
static struct vt_buf postings;
static struct vt_writer w;

static void make_block(void)
{
    struct vt_header header = {.version = VT_HEADER_VERSION, .height = HEIGHT};
    struct vt_view views[TXS];
    struct vt_buf raw[TXS];

    for (uint32_t i = 0; i < TXS; i++) {
        const uint8_t key[32] = {(uint8_t)i};
        const struct vt_tx tx = {.version = VT_TX_VERSION,
                                 .scheme = VT_SCHEME_SCHNORR,
                                 .pk = vt_view_of(key, sizeof key)};

        vt_buf_init(&raw[i], VT_TX_MAX);
        ck_assert_int_eq(vt_tx_encode_unsigned(&tx, &raw[i]), VT_OK);
        ck_assert_int_eq(vt_tx_append_sig(&raw[i], tx.pk), VT_OK);
        views[i] = vt_buf_view(&raw[i]);
    }
    ck_assert_int_eq(vt_block_make(&header, views, TXS, &block, NULL), VT_OK);
    for (uint32_t i = 0; i < TXS; i++) {
        vt_buf_fini(&raw[i]);
    }
}

static void post(enum vt_posting_origin_kind kind, uint32_t index,
                 const struct vt_address *from, const struct vt_address *to)
{
    const struct vt_amount one = vt_amount_u64(1);

    vt_posting_put(&postings,
                   &(struct vt_posting){.origin = {kind, index},
                                        .from = vt_party_at(from, one),
                                        .to = vt_party_at(to, one),
                                        .amount = one,
                                        .cause = VT_CAUSE(CONTRACT)});
}

/* The payee is paid in the transactions 0 and 2, and by the timer 1. */
static void begin(void)
{
    struct vt_buf scratch = VT_BUF_INIT(VT_TX_MAX);

    state_disks_init(&disks, 1);
    w = (struct vt_writer){.store = &disks.ledger[0], .err = &err};
    make_block();
    vt_buf_init(&postings, VT_POSTINGS_MAX);
    post(VT_POSTED_BY_TRANSACTION, 0, &contract, &payee);
    post(VT_POSTED_BY_TRANSACTION, 0, &contract, &payee);
    post(VT_POSTED_BY_TRANSACTION, 1, &block->txs[1].sender,
         &vt_address_black_hole);
    post(VT_POSTED_BY_TRANSACTION, 2, &block->txs[2].sender, &payee);
    post(VT_POSTED_BY_TIMER, 1, &contract, &payee);
    for (uint32_t i = 0; i < TXS; i++) {
        vt_tx_index_put_one(&w, block, i, &(struct vt_receipt){0},
                            vt_view_of(NULL, 0), &scratch);
    }
    vt_buf_fini(&scratch);
}

static void end(void)
{
    vt_buf_fini(&postings);
    vt_block_unref(block);
    state_disks_fini(&disks);
}

/* Returns a bit for the index of each listed transaction. */
static uint32_t listed(const struct vt_address *address)
{
    const struct vt_history_place newest = {UINT64_MAX, 0};
    struct vt_history_row rows[TXS];
    struct vt_concern concern;
    uint32_t bits = 0;
    size_t count = 0;

    ck_assert_int_eq(vt_writer_commit(&w, 0), VT_OK);
    vt_concern_address(address, &concern);
    ck_assert_int_eq(
        vt_history_read(w.store, &concern, &newest, rows, TXS, &count), VT_OK);
    for (size_t i = 0; i < count; i++) {
        bits |= 1u << rows[i].at.index;
    }
    vt_history_free(rows, count);
    return bits;
}

START_TEST(each_party_of_a_posting_has_a_row_until_it_is_pruned)
{
    vt_history_put(&w, block, vt_buf_view(&postings));
    ck_assert_uint_eq(listed(&payee), 0b101);
    ck_assert_uint_eq(listed(&contract), 0b001);
    ck_assert_uint_eq(listed(&block->txs[1].sender), 0b010);
    ck_assert_uint_eq(listed(&vt_address_black_hole), 0);
    vt_history_delete(&w, block, 2);
    ck_assert_uint_eq(listed(&payee), 0b001);
    vt_history_delete(&w, block, 0);
    vt_history_delete(&w, block, 1);
    ck_assert_uint_eq(listed(&payee), 0);
    ck_assert_uint_eq(state_disks_rows(&disks, STATE_HISTORY), 0);
    ck_assert_uint_eq(state_disks_rows(&disks, STATE_RAW), 0);
}
END_TEST

START_TEST(a_block_that_is_not_stored_yet_gives_the_same_rows)
{
    struct vt_concern concern;
    bool marks[TXS] = {};

    vt_concern_address(&payee, &concern);
    vt_history_mark_parties(&concern, vt_buf_view(&postings), marks);
    ck_assert(marks[0] && !marks[1] && marks[2]);
    ck_assert_int_eq(vt_writer_commit(&w, 0), VT_OK);
}
END_TEST

START_TEST(the_journal_completes_the_history_of_an_earlier_release)
{
    vt_postings_put(&w, &(struct vt_chain_args){.keeps_history = 1}, 1, block,
                    vt_buf_view(&postings));
    vt_history_put(&w, block, vt_view_of(NULL, 0));
    vt_history_delete(&w, block, 0);
    vt_writer_put(&w, STATE_META, vt_view_str("history"), vt_view_str("1"));
    ck_assert_uint_eq(listed(&payee), 0);
    ck_assert_int_eq(vt_history_complete(w.store, 1, HEIGHT, &err), VT_OK);
    ck_assert_uint_eq(listed(&payee), 0b100);
    ck_assert_uint_eq(state_disks_rows(&disks, STATE_HISTORY), 3);
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("history");
    TCase *tests = tcase_create("parties");

    tcase_add_checked_fixture(tests, begin, end);
    tcase_set_timeout(tests, 60);
    tcase_add_test(tests, each_party_of_a_posting_has_a_row_until_it_is_pruned);
    tcase_add_test(tests, a_block_that_is_not_stored_yet_gives_the_same_rows);
    tcase_add_test(tests,
                   the_journal_completes_the_history_of_an_earlier_release);
    suite_add_tcase(suite, tests);
    return vt_suite_run(suite);
}
