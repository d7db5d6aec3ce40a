/* SPDX-License-Identifier: Apache-2.0
 *
 * check_posting_count.c - sequence numbers and their proofs, with enough
 * balances to split the buckets several times.
 */
#include "base/bytes.h"
#include "ledger/posting_count.h"
#include "modules/bank/schema.h"
#include "unit/suite.h"

#define OWNERS 400u
#define ASSETS 3u

static const uint8_t seed[16];
static struct vt_state *state;
static uint64_t expected[OWNERS][ASSETS];

static void begin(void)
{
    state = vt_state_new();
    memset(expected, 0, sizeof expected);
}

static void end(void)
{
    vt_state_unref(state);
}

static struct vt_address owner_at(uint32_t i)
{
    return (struct vt_address){{1, (uint8_t)i, (uint8_t)(i >> 8)}};
}

/* The token, the gas asset, and a registered one. */
static struct vt_hash asset_at(uint32_t i)
{
    return (struct vt_hash){{(uint8_t)i}};
}

static void check_side(const struct vt_party *party,
                       const struct vt_hash *asset)
{
    const uint32_t owner = party->address.b[1] + 256u * party->address.b[2];

    ck_assert_uint_eq(party->sequence, ++expected[owner][asset->b[0]]);
}

/* Runs a block with the postings from `first` on of a fixed series. */
static void run_block(uint32_t first, uint32_t count)
{
    struct vt_state_change *changes;
    struct vt_ledger_store store;
    struct vt_posting posting;
    struct vt_state *next;
    struct vt_view list;
    size_t changed;

    vt_store_init(&store, state, seed);
    for (uint32_t i = first; i < first + count; i++) {
        const struct vt_address from = owner_at(i * 7 % OWNERS);
        const struct vt_address to = owner_at(i * i % OWNERS);

        posting = (struct vt_posting){.from = {VT_PARTY_ADDRESS, from, {0}, 0},
                                      .to = {VT_PARTY_ADDRESS, to, {0}, 0},
                                      .asset = asset_at(i % ASSETS),
                                      .amount = vt_amount_u64(1)};
        vt_store_post(&store, &posting);
    }
    vt_postings_number(&store);
    for (list = vt_buf_view(&store.postings); vt_posting_take(&list, &posting);
         count--) {
        check_side(&posting.from, &posting.asset);
        check_side(&posting.to, &posting.asset);
    }
    ck_assert_uint_eq(count, 0);
    changed = vt_store_changes(&store, VT_LEDGER_ASSET, &changes);
    ck_assert_int_eq(store.failed, VT_OK);
    ck_assert_int_eq(
        vt_state_update(state, VT_LEDGER_ASSET, changes, changed, &next),
        VT_OK);
    vt_store_fini(&store);
    vt_state_unref(state);
    state = next;
}

/* Proves one balance's counter, and reads the proof as that of another. */
static vt_status read_as(uint32_t proven, uint32_t read, uint32_t asset,
                         uint64_t *out)
{
    const struct vt_address owners[] = {owner_at(proven), owner_at(read)};
    const struct vt_hash id = asset_at(asset);
    struct vt_buf proof = VT_BUF_INIT(SIZE_MAX);
    struct vt_hash root;
    vt_status status;

    vt_state_root(state, &root);
    ck_assert_int_eq(vt_balance_count_prove(state, &owners[0], &id, &proof),
                     VT_OK);
    status = vt_balance_count_check(&root, &owners[1], &id, vt_buf_view(&proof),
                                    out);
    vt_buf_fini(&proof);
    return status;
}

static void check_all_proofs(void)
{
    for (uint32_t i = 0; i < OWNERS * ASSETS; i++) {
        uint64_t count;

        ck_assert_int_eq(read_as(i / ASSETS, i / ASSETS, i % ASSETS, &count),
                         VT_OK);
        ck_assert_uint_eq(count, expected[i / ASSETS][i % ASSETS]);
    }
}

START_TEST(every_count_is_proven_also_if_it_is_zero)
{
    check_all_proofs();
    run_block(0, 5);
    check_all_proofs();
    for (uint32_t block = 0; block < 30; block++) {
        run_block(block * 40, 40);
    }
    check_all_proofs();
}
END_TEST

START_TEST(the_buckets_do_not_depend_on_where_blocks_end)
{
    struct vt_hash in_one, in_many;

    run_block(0, 900);
    vt_state_root(state, &in_one);
    end();
    begin();
    for (uint32_t first = 0; first < 900; first += 9) {
        run_block(first, 9);
    }
    vt_state_root(state, &in_many);
    ck_assert_mem_eq(&in_one, &in_many, sizeof in_one);
}
END_TEST

START_TEST(another_bucket_cannot_show_a_count_of_zero)
{
    uint32_t refused = 0;

    run_block(0, 1200);
    for (uint32_t other = 1; other < OWNERS; other++) {
        uint64_t count;

        if (read_as(other, 0, 0, &count) == VT_OK) {
            ck_assert_uint_eq(count, expected[0][0]);
        } else {
            refused++;
        }
    }
    ck_assert_uint_gt(expected[0][0], 0);
    ck_assert_uint_gt(refused, OWNERS - VT_BUCKET_MAX - 1);
}
END_TEST

/* Skips the roots, the depth and the bits of a proof. */
static const uint8_t *first_siblings(const struct vt_buf *proof)
{
    const uint8_t *depth = proof->data + 4 * VT_HASH_LEN;

    return depth + 2 + (vt_get_u16(depth) + 7) / 8;
}

/* With 800 counters, a bucket's depth is at least 2, which is four levels. */
START_TEST(a_bucket_lies_among_its_balances)
{
    run_block(0, 1200);
    for (uint32_t i = 0; i < OWNERS * ASSETS; i++) {
        const struct vt_address owner = owner_at(i / ASSETS);
        const struct vt_hash asset = asset_at(i % ASSETS);
        struct vt_buf own = VT_BUF_INIT(SIZE_MAX);
        struct vt_buf counted = VT_BUF_INIT(SIZE_MAX);
        struct vt_hash key;

        if (i % ASSETS < 2) {
            vt_account_key(&owner, &key);
        } else {
            vt_holding_key(&owner, &asset, &key);
        }
        ck_assert_int_eq(vt_state_prove(state, VT_LEDGER_ASSET, &key, &own),
                         VT_OK);
        ck_assert_int_eq(
            vt_balance_count_prove(state, &owner, &asset, &counted), VT_OK);
        ck_assert_mem_eq(first_siblings(&own), first_siblings(&counted),
                         4 * VT_HASH_LEN);
        vt_buf_fini(&own);
        vt_buf_fini(&counted);
    }
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("core/ledger posting counters");
    TCase *tcase = tcase_create("posting counters");

    tcase_add_checked_fixture(tcase, begin, end);
    tcase_add_test(tcase, every_count_is_proven_also_if_it_is_zero);
    tcase_add_test(tcase, the_buckets_do_not_depend_on_where_blocks_end);
    tcase_add_test(tcase, another_bucket_cannot_show_a_count_of_zero);
    tcase_add_test(tcase, a_bucket_lies_among_its_balances);
    suite_add_tcase(suite, tcase);
    return vt_suite_run(suite);
}
