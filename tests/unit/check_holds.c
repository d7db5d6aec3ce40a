/* SPDX-License-Identifier: Apache-2.0
 *
 * check_holds.c - the holds of an entry and of an account, with the modules
 * that every build has. The ledger simulation compares the lists of all modules
 * with its model.
 */
#include "unit/suite.h"

#include "base/bytes.h"
#include "ledger/module.h"
#include "modules/bank/bank.h"
#include "modules/moves/moves.h"
#include "modules/staking/staking.h"
#include "support/ledger_box.h"

#include <inttypes.h>
#include <string.h>

#define UNBOND 3000u

static struct vt_ledger_box box;
static struct vt_hold_peer peers[2];
static struct vt_buf listed = VT_BUF_INIT(4096);
static uint32_t pages; /* of the last list */

static void send_amount(uint16_t kind, uint64_t units)
{
    const struct vt_amount amount = vt_amount_u64(units);

    ck_assert_uint_eq(vt_box_send(&box, 0, kind, &amount, NULL), VT_TX_DONE);
}

/* A subchain may send to any chain, so the moves need no registration. */
static void send_move(const struct vt_hold_peer *peer, uint64_t units)
{
    const struct vt_tx_move p = {.act = VT_MOVE_SEND,
                                 .chain = peer->id,
                                 .to = box.people[1],
                                 .amount = {units, 0},
                                 .until_ms = 9000000};

    ck_assert_uint_eq(vt_box_send(&box, 0, VT_TX_MOVE, &p, NULL), VT_TX_DONE);
}

/* Person 0 has a stake with two unbonding parts, and three moves under way. */
static void begin(uint32_t version)
{
    vt_box_begin(&box, NULL, 0);
    box.rules->version = version;
    box.rules->is_subchain = 1;
    box.rules->election.every = 1000;
    box.rules->election.unbond = UNBOND;
    peers[0] = (struct vt_hold_peer){.id = {{9}}, .name = "silver"};
    peers[1] = (struct vt_hold_peer){.id = {{3}}, .name = "gold"};
    send_amount(VT_TX_STAKE, 100);
    send_amount(VT_TX_UNSTAKE, 30);
    send_amount(VT_TX_UNSTAKE, 20);
    send_move(&peers[0], 5);
    send_move(&peers[1], 6);
    send_move(&peers[1], 7);
    /* Nothing has arrived in this state, so it stands in for the peers'. */
    peers[0].state = peers[1].state = box.state;
}

static void end(void)
{
    vt_buf_fini(&listed);
    vt_box_end(&box);
}

static void note(void *ctx, const struct vt_hold *hold)
{
    (void)vt_buf_printf(ctx, "%s %" PRIu64, hold->kind->name, hold->amount.lo);
    if (hold->peer != NULL) {
        (void)vt_buf_printf(ctx, " %s/%" PRIu64, hold->peer, hold->number);
    } else if (hold->until_height != 0) {
        (void)vt_buf_printf(ctx, " at %" PRIu64, hold->until_height);
    }
    (void)vt_buf_printf(ctx, "; ");
}

/* Returns the holds of all pages from the cursor on. */
static const char *list(uint32_t who, size_t reads,
                        struct vt_hold_cursor cursor)
{
    struct vt_ledger_store store;
    struct vt_hold_search search = {.store = &store,
                                    .owner = box.people[who],
                                    .peers = peers,
                                    .peer_count = 2,
                                    .handle = note,
                                    .ctx = &listed,
                                    .cursor = cursor};

    pages = 0;
    vt_buf_fini(&listed);
    vt_buf_init(&listed, 4096);
    vt_store_init(&store, box.state, (const uint8_t[16]){0});
    do {
        search.reads_left = reads;
        ck_assert_uint_le(++pages, 6); /* five entries, and an empty page */
    } while (vt_holds_list(&search));
    ck_assert_int_eq(store.failed, VT_OK);
    vt_store_fini(&store);
    return vt_buf_text(&listed);
}

static const char all_holds[] =
    "stake 50; unbonding 30 at 3002; unbonding 20 at 3003; "
    "move 7 gold/1; move 6 gold/0; move 5 silver/0; ";

START_TEST(every_rule_version_and_page_size_gives_the_same_list)
{
    begin((uint32_t)_i);
    for (size_t reads = 1; reads <= 5; reads++) {
        ck_assert_str_eq(list(0, reads, (struct vt_hold_cursor){0}), all_holds);
        ck_assert_str_eq(list(1, reads, (struct vt_hold_cursor){0}), "");
    }
    end();
}
END_TEST

START_TEST(only_moves_from_older_rules_are_read_for_other_accounts)
{
    const struct vt_hold_cursor start = {0};
    uint32_t before;

    begin(2);
    ck_assert_str_eq(list(1, 1, start), "");
    before = pages;
    box.rules->version = 3;
    send_move(&peers[1], 8);
    peers[0].state = peers[1].state = box.state;
    ck_assert_str_eq(list(1, 1, start), "");
    ck_assert_uint_eq(pages, before);
    ck_assert_str_eq(strstr(list(0, 1, start), "move"),
                     "move 8 gold/2; move 7 gold/1; move 6 gold/0; "
                     "move 5 silver/0; ");
    end();
}
END_TEST

START_TEST(any_cursor_gives_an_end_of_the_list)
{
    static const size_t lengths[] = {1, 2, 9, 41, 42, 1 + VT_ENTRY_KEY_MAX};
    uint64_t random = 1;

    begin(VT_RULES_NEWEST);
    for (uint32_t round = 0; round < 2000; round++) {
        struct vt_hold_cursor cursor = {.len = lengths[round % 6]};
        const char *rest;

        for (size_t i = 0; i < cursor.len; i++) {
            random = random * 6364136223846793005u + 1442695040888963407u;
            cursor.bytes[i] = (uint8_t)(random >> 60);
        }
        rest = list(0, 2, cursor);
        ck_assert_uint_le(strlen(rest), strlen(all_holds));
        ck_assert(strcmp(rest, strchr(all_holds, 0) - strlen(rest)) == 0);
    }
    end();
}
END_TEST

static struct vt_holds holds_at(const struct vt_hash *key, uint32_t claimant,
                                enum vt_ledger_kind ledger)
{
    struct vt_stored_entry entry = {
        .ledger = ledger, .key = key, .claimant = &box.people[claimant]};
    struct vt_holds holds;

    ck_assert_int_eq(
        vt_state_get(box.state, VT_LEDGER_ASSET, key, &entry.value), VT_OK);
    vt_entry_holds(&entry, &holds);
    return holds;
}

START_TEST(only_the_owner_of_a_key_is_its_beneficiary)
{
    struct vt_hash keys[2];
    const size_t counts[] = {3, 1};

    begin(VT_RULES_NEWEST);
    vt_stake_key(&box.people[0], &keys[0]);
    vt_balance_key(&box.people[0], &vt_asset_token, &keys[1]);
    for (size_t k = 0; k < 2; k++) {
        const struct vt_holds own = holds_at(&keys[k], 0, VT_LEDGER_ASSET);
        const struct vt_holds foreign = holds_at(&keys[k], 1, VT_LEDGER_ASSET);

        ck_assert_uint_ge(own.count, counts[k]);
        ck_assert_uint_eq(foreign.count, own.count);
        for (size_t i = 0; i < own.count; i++) {
            ck_assert(vt_address_eq(&own.items[i].beneficiary, &box.people[0]));
            ck_assert(vt_address_eq(&foreign.items[i].beneficiary,
                                    &vt_address_black_hole));
        }
        /* A contract could store the same bytes. */
        ck_assert_uint_eq(holds_at(&keys[k], 0, VT_LEDGER_CONTRACT).count, 0);
    }
    end();
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("holds");
    TCase *tcase = tcase_create("holds");

    tcase_add_loop_test(tcase,
                        every_rule_version_and_page_size_gives_the_same_list, 1,
                        VT_RULES_NEWEST + 1);
    tcase_add_test(tcase,
                   only_moves_from_older_rules_are_read_for_other_accounts);
    tcase_add_test(tcase, any_cursor_gives_an_end_of_the_list);
    tcase_add_test(tcase, only_the_owner_of_a_key_is_its_beneficiary);
    suite_add_tcase(suite, tcase);
    return vt_suite_run(suite);
}
