/* SPDX-License-Identifier: Apache-2.0
 *
 * check_plain.c - plain addresses, strays and what is pending. It is a part of
 * check_adapter.
 */
#include "../answer.h"
#include "../plain.h"
#include "../vault.h"
#include "fixture.h"

#include <stdio.h>
#include <string.h>

#define STRANGER "0x4444444444444444444444444444444444444444"
#define ETHER (ETH_GWEI * ETH_GWEI)

static json_t *word_of(const char *address)
{
    return json_sprintf("0x%024d%s", 0, address + 2);
}

static json_t *transfer(const char *from, const char *to, uint8_t amount,
                        uint64_t index)
{
    static const uint8_t transaction[32] = {1};
    const uint8_t word[32] = {[31] = amount};
    uint8_t block[32];

    simulated_block(101, block);
    return json_pack(
        "{s:s, s:o, s:s, s:o, s:o, s:[o, o, o], s:o}", "address", TOKEN,
        "blockHash", eth_json_data(block, 32), "blockNumber", "0x65",
        "logIndex", eth_json_quantity(index), "transactionHash",
        eth_json_data(transaction, 32), "topics", eth_transfer_topic(),
        word_of(from), word_of(to), "data", eth_json_data(word, 32));
}

static struct vt_ad_address address_of(uint32_t slot)
{
    struct vt_ad_address out = {.size = sizeof out};

    ck_assert_int_eq(adapter->address(ad, &vault, slot, &out, &err), VT_OK);
    return out;
}

START_TEST(a_basic_vault_keeps_its_ids_and_has_no_plain_address)
{
    static struct eth_bytes creation;
    uint8_t id[VT_AD_ID_MAX] = {1};
    uint8_t hash[32];

    ck_assert_uint_eq(strlen(address_of(11).plain), ETH_ADDRESS_TEXT - 1);
    creation.len = 0;
    eth_put(&creation, eth_vault_code.ptr, eth_vault_code.len);
    eth_put_number(&creation, 1);
    eth_put_number(&creation, 2 * ETH_WORD);
    eth_put_number(&creation, 1);
    eth_put_word(&creation, key.ptr, key.len);
    eth_keccak(creation.at, creation.len, hash);
    eth_salted_address(node.creator, 0, hash, locator.at);
    ck_assert_str_eq(address_of(11).plain, "");
    add_log(DEPOSITED, 12, 101, 0, 1);
    add_log(DEPOSITED, 11, 101, 1, 1);
    node.omitted = 1; /* It has no count to ask for. */
    ck_assert_int_eq(scan_from(0), VT_OK);
    memcpy(id + 32, locator.at, ETH_ADDRESS);
    id[32 + ETH_ADDRESS + 3] = 1;
    ck_assert_mem_eq(events.ids[1], id, sizeof id);
}
END_TEST

START_TEST(a_collection_that_moves_other_funds_has_other_ids)
{
    uint8_t first[2][VT_AD_ID_MAX];

    add_log(DEPOSITED, 11, 101, 0, 1);
    add_log(DEPOSITED, 12, 101, 1, 1);
    ck_assert_int_eq(scan_from(0), VT_OK);
    memcpy(first, events.ids, sizeof first);
    json_array_remove(node.logs, 0);
    ck_assert_int_eq(scan_from(0), VT_OK);
    ck_assert_mem_eq(events.ids[0], first[1], VT_AD_ID_MAX);
    json_object_set_new(json_array_get(node.logs, 0), "data",
                        json_sprintf("0x%0128d", 1));
    ck_assert_int_eq(scan_from(0), VT_OK);
    ck_assert_mem_ne(events.ids[0], first[1], VT_AD_ID_MAX);
}
END_TEST

/* The token logs 6 for a deposit of 5, between two plain transfers of 9. */
START_TEST(only_an_unexplained_transfer_is_a_stray)
{
    const struct vt_ad_address own = address_of(10);
    json_t *deposit;

    host_has_tokens = 1;
    add_log(DEPOSITED, 11, 101, 2, 1);
    deposit = json_array_get(node.logs, 0);
    json_object_set_new(deposit, "data",
                        json_sprintf("0x%024d%s%064d", 0, &TOKEN[2], 5));
    node.transfers =
        json_pack("[o, o, o]", transfer(STRANGER, own.address, 9, 0),
                  transfer(STRANGER, own.address, 6, 1),
                  transfer(STRANGER, own.address, 9, 3));
    node.receipt = json_pack("{s:o}", "logs", json_copy(node.transfers));
    json_array_insert(json_object_get(node.receipt, "logs"), 2, deposit);
    ck_assert_msg(scan_from(0) == VT_OK, "%s", err.text);
    ck_assert(events.count == 3 && events.last_kind == VT_AD_STRAY);
    ck_assert_mem_eq(events.subjects, ((uint64_t[]){10, 11, 10}), 24);
    ck_assert_mem_eq(events.amounts, ((uint64_t[]){9, 5, 9}), 24);
    ck_assert_mem_ne(events.ids[0], events.ids[2], VT_AD_ID_MAX);
    json_array_clear(node.logs);
    expect(scan_from(0), VT_E_IO, "left out logs");
    json_object_clear(node.receipt);
    expect(scan_from(0), VT_E_IO, "no receipt");
    json_decref(node.receipt);
}
END_TEST

/* Only the last token is a second address of the listed one. */
START_TEST(a_deposit_through_a_second_address_counts_once)
{
    static const struct {
        const char *token;
        int amount;
        size_t count;
    } cases[] = {{"0x0000000000000000000000000000000000000000", 5, 2},
                 {STRANGER, 4, 2},
                 {STRANGER, 5, 1}};
    json_t *deposit;

    host_has_tokens = 1;
    add_log(DEPOSITED, 11, 101, 1, 1);
    deposit = json_array_get(node.logs, 0);
    node.transfers =
        json_pack("[o]", transfer(STRANGER, address_of(10).address, 5, 0));
    node.receipt = json_pack("{s:[O, O]}", "logs",
                             json_array_get(node.transfers, 0), deposit);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        json_object_set_new(deposit, "data",
                            json_sprintf("0x%024d%s%064d", 0,
                                         &cases[i].token[2], cases[i].amount));
        ck_assert_msg(scan_from(0) == VT_OK, "%s", err.text);
        ck_assert_uint_eq(events.count, cases[i].count);
        ck_assert_uint_eq(events.last_kind, VT_AD_DEPOSIT);
    }
    json_decref(node.receipt);
}
END_TEST

START_TEST(a_node_needs_no_index_of_transactions)
{
    json_t *log = transfer(STRANGER, address_of(10).address, 9, 0);

    host_has_tokens = 1;
    node.transfers = json_pack("[o]", log);
    expect(scan_from(0), VT_E_IO, "or eth_getBlockReceipts");
    node.block_receipts =
        json_pack("[{s:o, s:[]}, {s:O, s:[O]}]", "transactionHash",
                  word_of(STRANGER), "logs", "transactionHash",
                  json_object_get(log, "transactionHash"), "logs", log);
    for (int is_refused = 0; is_refused < 2; is_refused++) {
        node.receipt = is_refused ? NULL : json_null();
        ck_assert_msg(scan_from(0) == VT_OK, "%s", err.text);
        ck_assert(events.count == 1 && events.last_kind == VT_AD_STRAY);
    }
    json_decref(node.block_receipts);
}
END_TEST

static void expect_pending(size_t count)
{
    ck_assert_msg(ask_pending() == VT_OK, "%s", err.text);
    ck_assert_uint_eq(events.count, count);
}

START_TEST(new_and_hinted_slots_come_first_and_all_get_a_turn)
{
    uint8_t ids[2][VT_AD_ID_MAX];

    host_has_tokens = 1;
    node.balance = ETHER;
    vault.slot_count = SIMULATED_SLOTS - vault.first_slot;
    node.holdings[SIMULATED_SLOTS - 1][0] = node.holdings[11][1] = 7;
    node.transfers =
        json_pack("[o]", transfer(STRANGER, address_of(11).plain, 7, 0));
    expect_pending(2);
    ck_assert_mem_eq(events.subjects, ((uint64_t[]){11, SIMULATED_SLOTS - 1}),
                     16);
    ck_assert_uint_eq(events.last_wait, VT_AD_UNCOLLECTED);
    memcpy(ids, events.ids, sizeof ids);
    node.holdings[12][0] = node.holdings[1000][1] = node.holdings[11][1] = 8;
    for (int i = 0; i < 11; i++) {
        const size_t before = events.count;

        node.requests = 0;
        ck_assert_int_eq(ask_pending(), VT_OK);
        ck_assert(events.count >= before && node.requests <= 10);
    }
    ck_assert(events.count == 4 && events.amounts[0] == 8);
    ck_assert_mem_eq(events.ids, ids, sizeof ids);
    memset(node.holdings, 0, sizeof node.holdings);
    expect_pending(0);
}
END_TEST

START_TEST(a_collection_is_sent_once_and_only_for_funds_that_move)
{
    static const uint32_t slots[] = {11, 12, 13};
    const struct vt_ad_collection collection = {
        .token = TOKEN, .vault = &vault, .slots = {slots, 3, sizeof *slots}};
    char list[3 * 64];

    ck_assert_int_eq(adapter->collect(ad, &collection, &err), VT_OK);
    node.holdings[11][1] = 1;
    node.blocked_slot = 11;
    expect(adapter->collect(ad, &collection, &err), VT_E_DENIED, "slot 11");
    ck_assert_uint_eq(node.offers, 0);
    node.holdings[13][1] = 1;
    ck_assert_int_eq(adapter->collect(ad, &collection, &err), VT_OK);
    (void)snprintf(list, sizeof list, "%s%064x%064xc0", &TOKEN[2], 1u, 13u);
    ck_assert_ptr_nonnull(strstr(node.offer, list));
    node.holdings[12][1] = 1;
    ck_assert_int_eq(adapter->collect(ad, &collection, &err), VT_OK);
    ck_assert_uint_eq(node.offers, 1);
    node.height += 3;
    ck_assert_int_eq(adapter->collect(ad, &collection, &err), VT_OK);
    ck_assert(node.pool[1].price_max > 2 * node.price &&
              node.pool[2].price_max == 0);
    node.height += 3;
    node.price = (CAP_GWEI + 1) * ETH_GWEI;
    expect(adapter->collect(ad, &collection, &err), VT_E_DENIED,
           "above the cap");
}
END_TEST

START_TEST(a_slot_that_needs_more_gas_is_collected_by_itself)
{
    static const uint32_t slots[] = {11, 12, 13};
    const struct vt_ad_collection collection = {
        .token = TOKEN, .vault = &vault, .slots = {slots, 3, sizeof *slots}};
    char arguments[3 * 64];

    node.holdings[11][1] = node.holdings[12][1] = 1;
    node.blocked_slot = 11;
    node.heavy_slot = 12;
    ck_assert_int_eq(adapter->collect(ad, &collection, &err), VT_OK);
    (void)snprintf(arguments, sizeof arguments, "%064x%024d%sc0", 12u, 0,
                   &TOKEN[2]);
    ck_assert_ptr_nonnull(strstr(node.offer, arguments));
}
END_TEST

START_TEST(the_signed_gas_and_the_fee_follow_the_price_of_new_state)
{
    static const struct {
        uint64_t slot_gas, rate;
        unsigned signed_gas, covered_gas;
    } cases[] = {{0, 1, 400000, 540000},
                 {22108, 1, 400000, 540000},
                 {110028, 2, 800000, 1240000}};
    struct eth_bytes fee = {0};
    char word[65];

    node.slot_gas = cases[_i].slot_gas;
    payout.rate = 0;
    node.throttled = "eth_call";
    ck_assert_int_eq(adapter->quote(ad, &payout, &(uint64_t){}, &err), VT_E_IO);
    node.throttled = NULL;
    node.time_s += 64;
    ck_assert_int_eq(adapter->quote(ad, &payout, &payout.rate, &err), VT_OK);
    ck_assert_uint_eq(payout.rate, cases[_i].rate);

    node.slot_gas = 110028; /* A payout that has started keeps its figures. */
    ck_assert_int_eq(adapter->quote(ad, &payout, &payout.rate, &err), VT_OK);
    node.price = 120 * ETH_GWEI;
    eth_put_number(&fee, 150 * ETH_GWEI * cases[_i].covered_gas);
    memcpy(payout.fee_max_be, fee.at, ETH_WORD);
    ck_assert_int_eq(send_number(5), VT_OK);
    ck_assert_uint_eq(node.pool[1].price_max, 150 * ETH_GWEI);
    (void)snprintf(word, sizeof word, "%064x", cases[_i].signed_gas);
    ck_assert_ptr_nonnull(strstr(node.offer, word));
}
END_TEST

static void expect_wait(uint32_t wait)
{
    expect_pending(1);
    ck_assert_uint_eq(events.last_kind, VT_AD_PAID);
    ck_assert_uint_eq(events.last_wait, wait);
}

START_TEST(a_payout_says_why_it_waits_and_a_raise_lifts_the_cap)
{
    const uint64_t fee = 150 * ETH_GWEI * 540000;
    struct eth_bytes word = {0};
    char hash[2 * 32 + 3];

    node.balance = 1;
    expect_wait(VT_AD_NO_GAS);
    node.balance = ETHER;
    expect_pending(0);
    node.price = 120 * ETH_GWEI;
    expect_wait(VT_AD_FEE_TOO_LOW);
    eth_put_number(&word, fee);
    memcpy(payout.fee_max_be, word.at, ETH_WORD);
    payout.token = TOKEN; /* Its fee is not in wei. */
    expect(send_number(5), VT_E_DENIED, "above the cap of 100");
    payout.token = "";
    ck_assert_int_eq(send_number(5), VT_OK);
    ck_assert_uint_eq(node.pool[1].price_max, 150 * ETH_GWEI);
    eth_to_text(node.offer_hash, 32, hash);
    expect_wait(VT_AD_IN_MEMPOOL);
    ck_assert_str_eq(events.last_reference, hash);
    node.height += 3;
    expect(send_number(5), VT_E_DENIED, "stuck at the cap of 150");
    expect_wait(VT_AD_FEE_TOO_LOW);
    ck_assert_str_eq(events.last_reference, hash);
    node.nonce++;
    expect_pending(0);
}
END_TEST

START_TEST(uncollected_ether_names_the_transaction_of_its_payer)
{
    static const char own[] = "0x"
                              "abababababababababababababababab"
                              "abababababababababababababababab";
    static const char form[] = "{s:s?, s:s, s:s}";

    node.balance = ETHER;
    node.holdings[11][0] = 7;
    node.transactions = json_pack(
        "[o, o, o]",
        json_pack(form, "to", address_of(11).plain, "value", "0x7", "hash",
                  own),
        json_pack(form, "to", address_of(11).plain, "value", "0x0", "hash", ""),
        json_pack(form, "to", nullptr, "value", "0x7", "hash", ""));
    expect_pending(1);
    ck_assert_str_eq(events.last_reference, own);
    json_decref(node.transactions);
    node.transactions = nullptr;
    expect_pending(1);
    ck_assert_str_eq(events.last_reference, own);
}
END_TEST

void add_plain_tests(TCase *tcase)
{
    tcase_add_test(tcase, a_basic_vault_keeps_its_ids_and_has_no_plain_address);
    tcase_add_test(tcase, a_collection_that_moves_other_funds_has_other_ids);
    tcase_add_test(tcase, only_an_unexplained_transfer_is_a_stray);
    tcase_add_test(tcase, a_deposit_through_a_second_address_counts_once);
    tcase_add_test(tcase, a_node_needs_no_index_of_transactions);
    tcase_add_test(tcase, new_and_hinted_slots_come_first_and_all_get_a_turn);
    tcase_add_test(tcase,
                   a_collection_is_sent_once_and_only_for_funds_that_move);
    tcase_add_test(tcase, uncollected_ether_names_the_transaction_of_its_payer);
    tcase_add_test(tcase, a_slot_that_needs_more_gas_is_collected_by_itself);
    tcase_add_loop_test(
        tcase, the_signed_gas_and_the_fee_follow_the_price_of_new_state, 0, 3);
    tcase_add_test(tcase, a_payout_says_why_it_waits_and_a_raise_lifts_the_cap);
}
