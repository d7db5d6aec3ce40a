/* SPDX-License-Identifier: Apache-2.0
 *
 * check_payout.c - keys, slots, fees and signatures.
 */
#include "../../common/fake_signer.h"
#include "../../common/rpc.h"
#include "../signing.h"
#include "../slots.h"
#include "random.h"
#include "unit/suite.h"

#include <string.h>

#define DUST 330u

static struct btc_keys keys[VT_AD_KEYS_MAX];
static struct vt_view views[VT_AD_KEYS_MAX];
static uint8_t ids[VT_AD_COINS_MAX][BTC_COIN_ID_SIZE];
static struct vt_ad_coin coins[VT_AD_COINS_MAX];
static struct vt_err err = {.size = sizeof err};

static struct vt_ad_vault make_vault(uint32_t threshold, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        if (keys[i].curve == NULL) {
            ck_assert_int_eq(
                btc_keys_open(&keys[i], (uint8_t[32]){(uint8_t)i}, &err),
                VT_OK);
        }
        views[i] = (struct vt_view){keys[i].public_key, BTC_KEY_SIZE};
    }
    return (struct vt_ad_vault){.threshold = threshold,
                                .slot_count = 20,
                                .keys = {views, count, sizeof views[0]}};
}

/* A withdrawal of 50,000 units, from coins of 100,000 each. */
static struct vt_ad_payout make_payout(const struct vt_ad_vault *vault,
                                       uint32_t count)
{
    struct vt_ad_payout payout = {.token = "",
                                  .address =
                                      "1A1zP1eP5QGefi2DMPTfTL5SLmv7DivfNa",
                                  .vault = vault,
                                  .coins = {coins, count, sizeof coins[0]}};

    for (uint32_t i = 0; i < count; i++) {
        ids[i][35] = (uint8_t)i;
        coins[i] =
            (struct vt_ad_coin){.slot = i, .id = {ids[i], sizeof ids[i]}};
        btc_amount_write(100000, coins[i].amount_be);
    }
    btc_amount_write(50000, payout.amount_be);
    btc_amount_write(20000, payout.fee_max_be);
    return payout;
}

/* Makes it a batch of `count` equal payments, to addresses that repeat. */
static void make_batch(struct vt_ad_payout *payout, uint32_t count,
                       uint32_t change_count)
{
    static const char *const addresses[] = {
        /* The longest script: 40 bytes in witness version 1. */
        ("bc1pw508d6qejxtdg4y5r3zarvary0c5xw7kw508d6qejxtdg4y5r3zarvary0c5xw7k"
         "t5nd6y"),
        "1A1zP1eP5QGefi2DMPTfTL5SLmv7DivfNa", "BC1SW50QGDZ25J"};
    static struct vt_ad_output outputs[VT_AD_OUTPUTS_MAX];

    for (uint32_t i = 0; i < count; i++) {
        outputs[i].address = addresses[count < 10 ? i % 3 : 0];
        btc_amount_write(1000, outputs[i].amount_be);
    }
    payout->size = sizeof *payout;
    payout->address = "";
    payout->outputs = (struct vt_tab){outputs, count, sizeof outputs[0]};
    payout->change_count = change_count;
    btc_amount_write(1000 * count, payout->amount_be);
}

static vt_status read_payout(const struct vt_ad_payout *given,
                             struct btc_payout *out)
{
    return btc_payout_read(
        btc_network_find("bip122:000000000019d6689c085ae165831e93"),
        keys[0].curve, given, out, &err);
}

START_TEST(the_key_is_that_of_the_fourth_vector_of_bip32)
{
    struct btc_keys master = {0};
    uint8_t seed[32];
    char hex[2 * BTC_KEY_SIZE + 1];

    ck_assert(outside_from_hex(
        "3ddd5602285899a946114506157c7997e5444528f3003f6134712147db19b678",
        seed, 32));
    ck_assert_int_eq(btc_keys_open(&master, seed, &err), VT_OK);
    outside_to_hex(master.public_key, BTC_KEY_SIZE, hex);
    ck_assert_str_eq(
        hex,
        "026f6fedc9240f61daa9c7144b682a430a3a1366576f840bf2d070101fcbc9a02d"
        "d0c8a1f6edf2500798c3e0b54f1b56e45f6d03e6076abd36e5e2f54101e44ce6");
    btc_keys_close(&master);
}
END_TEST

static int is_watched(const struct btc_slots *slots,
                      const struct vt_ad_vault *given, uint32_t slot)
{
    struct btc_vault vault;
    struct btc_script script;
    const struct btc_slot *found;

    ck_assert_int_eq(btc_vault_read(keys[0].curve, given, &vault, &err), VT_OK);
    ck_assert_int_eq(btc_vault_script(&vault, slot, &script, &err), VT_OK);
    found = btc_slots_find(slots, (struct vt_view){script.bytes, script.len});
    return found != NULL && found->slot == slot &&
           btc_slots_own(slots, found) == given->first_slot;
}

START_TEST(the_cache_follows_the_vaults_and_skips_a_bad_one)
{
    static const uint32_t counts[] = {1, 2, 9, 100, 30};
    static struct btc_slots slots;
    struct vt_ad_vault vaults[] = {make_vault(3, 2), make_vault(2, 3)};
    const struct vt_ad_vault *good = &vaults[1];

    vaults[1].first_slot = 20;
    for (uint32_t i = 0; i < 10; i++) {
        vaults[1].slot_count = counts[i / 2];
        vaults[1].threshold = 2 + (i + 1) / 2 % 2;
        ck_assert_int_eq(btc_slots_update(&slots, keys[0].curve,
                                          (struct vt_tab)VT_TAB(vaults), &err),
                         VT_OK);
        for (uint32_t slot = 19; slot < 125; slot++) {
            ck_assert_int_eq(is_watched(&slots, good, slot),
                             slot >= 20 && slot < 20 + good->slot_count);
        }
    }
    btc_slots_clear(&slots);
}
END_TEST

START_TEST(what_cannot_be_paid_is_refused)
{
    static const char *const causes[] = {
        "one owner",      "key 3",      "no tokens",
        "dust limit",     "coin twice", "do not make",
        "not an address", "dust limit", "key 2"};

    for (size_t i = 0; i < sizeof causes / sizeof causes[0]; i++) {
        const struct vt_ad_vault vault = make_vault(2, 3);
        struct vt_ad_payout given = make_payout(&vault, i == 7 ? 0 : 2);
        const uint8_t no_point[BTC_KEY_SIZE] = {2, [32] = 5};
        struct btc_payout payout;

        views[1] = views[i == 0 ? 0 : 1];
        views[1].ptr = i == 8 ? no_point : views[1].ptr;
        views[2].len -= i == 1;
        given.token = i == 2 ? "0x01" : "";
        btc_amount_write(i == 3 || i == 7 ? 545
                         : i == 5         ? 200001
                                          : 546,
                         given.amount_be);
        coins[1] = coins[i == 4 ? 0 : 1];
        given.address += i == 6;
        ck_assert_int_eq(read_payout(&given, &payout), VT_E_INVALID);
        ck_assert_ptr_nonnull(strstr(err.text, causes[i]));
    }
}
END_TEST

START_TEST(a_faulty_batch_is_refused)
{
    const struct vt_ad_vault vault = make_vault(2, 3);

    for (uint32_t i = 0; i < 5; i++) {
        struct vt_ad_payout given = make_payout(&vault, 0);
        struct btc_payout payout;

        make_batch(&given, 3, VT_AD_CHANGE_MAX + (i == 1));
        given.amount_be[31] ^= i == 2;
        given.to_vault = i == 3 ? &vault : NULL;
        given.outputs.count = i == 4 ? VT_AD_OUTPUTS_MAX + 1 : 3;
        ck_assert_int_eq(read_payout(&given, &payout),
                         i == 0 ? VT_OK : VT_E_INVALID);
    }
}
END_TEST

static void check_fees(const struct btc_payout *payout, uint64_t rest,
                       uint64_t rate)
{
    const uint64_t size = btc_payout_size(payout);
    const uint64_t price = (rate * size + 999) / 1000;
    uint64_t fee = 0;
    uint64_t next_fee = 0;
    uint64_t next = 0;

    if (btc_payout_fee(payout, rate, &fee, &err) != VT_OK) {
        ck_assert(rest < DUST && (payout->is_sweep || rest > payout->fee_max));
        return;
    }
    ck_assert(fee <= payout->fee_max && fee <= rest);
    ck_assert(rest - fee >= DUST || (fee == rest && !payout->is_sweep));
    ck_assert(fee == price || fee == payout->fee_max || rest - fee <= DUST);
    ck_assert(fee < price + DUST);
    next = btc_payout_bump(payout, rate, fee, 3000, 1000);
    ck_assert_int_eq(btc_payout_fee(payout, next == rate ? UINT64_MAX : next,
                                    &next_fee, &err),
                     VT_OK);
    ck_assert(next == rate
                  ? next_fee >= fee && next_fee < fee + size
                  : next > rate && next >= 3000 && next_fee >= fee + size);
}

START_TEST(a_fee_keeps_its_limit_leaves_no_dust_and_can_be_replaced)
{
    const struct vt_ad_vault vault = make_vault(2, 3);
    const struct vt_ad_payout given = make_payout(&vault, 1);
    struct btc_payout payout;
    uint64_t seed = 125;

    ck_assert_int_eq(read_payout(&given, &payout), VT_OK);
    for (size_t i = 0; i < 20000; i++) {
        const uint64_t rest = below(&seed, 3000);

        payout.is_sweep = i % 4 == 0;
        payout.change_count = !payout.is_sweep;
        payout.amount = payout.is_sweep ? rest : 50000;
        payout.total = payout.is_sweep ? rest : 50000 + rest;
        payout.fee_max = below(&seed, 3000);
        check_fees(&payout, rest, 1 + below(&seed, 15000));
    }
}
END_TEST

/* The change must have as many coins as can be above the dust limit. */
static void check_change(const struct btc_payout *payout, uint64_t fee)
{
    static struct btc_buffer buffer;
    const size_t count = btc_payout_output_count(payout, fee);
    const size_t coin_count = count - payout->recipient_count;
    const uint64_t change = payout->total - payout->amount - fee;
    struct btc_reader reader;
    uint64_t sum = fee;
    int is_even = 1;

    buffer.len = 0;
    btc_payout_outputs(payout, fee, &buffer);
    reader = (struct btc_reader){buffer.bytes, buffer.len, 0};
    for (size_t i = 0; i < count; i++) {
        const uint64_t amount = btc_take_output(&reader).amount;

        sum += amount;
        is_even &= i < payout->recipient_count ||
                   (amount >= DUST && amount - change / coin_count <= 1);
    }
    ck_assert(is_even && sum == payout->total && reader.left == 0);
    ck_assert(coin_count == payout->change_count ||
              (coin_count < payout->change_count &&
               change < (coin_count + 1) * DUST));
}

static void check_rebuilt(struct btc_payout *payout, uint64_t fee,
                          uint64_t rate)
{
    uint8_t paid[32];
    uint8_t again[32];

    btc_payout_txid(payout, fee, paid);
    payout->fee_max = fee;
    ck_assert_int_eq(btc_payout_fee(payout, rate, &fee, &err), VT_OK);
    btc_payout_txid(payout, fee, again);
    ck_assert_mem_eq(paid, again, 32);
}

START_TEST(a_paid_fee_as_the_limit_rebuilds_the_transaction)
{
    const struct vt_ad_vault vault = make_vault(2, 3);
    uint32_t seen[VT_AD_CHANGE_MAX + 1] = {0};
    struct btc_payout payout;
    uint64_t seed = 51;

    for (uint32_t i = 0; i < 6000; i++) {
        struct vt_ad_payout given = make_payout(&vault, 1 + i % 3);
        struct vt_ad_costs costs = {.rate = 1 + below(&seed, 6000)};
        const uint64_t kind = below(&seed, 6);
        const uint64_t rest = below(&seed, 4000);
        uint64_t fee;

        if (kind == 0) {
            given.to_vault = &vault;
            btc_amount_write(100000 * given.coins.count, given.amount_be);
        } else if (kind > 1) {
            make_batch(&given, 1 + (uint32_t)below(&seed, 11),
                       (uint32_t)kind - 1);
        }
        ck_assert_int_eq(read_payout(&given, &payout), VT_OK);
        payout.amount = payout.is_sweep ? rest : payout.amount;
        payout.total = payout.is_sweep ? rest : payout.amount + rest;
        payout.fee_max = below(&seed, 4000);
        check_fees(&payout, rest, costs.rate);
        if (btc_payout_fee(&payout, costs.rate, &fee, &err) != VT_OK) {
            continue;
        }
        btc_payout_costs(payout.network, &payout.vault, &costs);
        ck_assert_uint_le(fee, costs.base + costs.input * payout.coin_count +
                                   costs.output * (payout.recipient_count +
                                                   payout.change_count));
        if (!payout.is_sweep) {
            check_change(&payout, fee);
        }
        if (payout.change_count == VT_AD_CHANGE_MAX) {
            seen[btc_payout_output_count(&payout, fee) -
                 payout.recipient_count]++;
        }
        check_rebuilt(&payout, fee, costs.rate + below(&seed, 3) * 2000);
    }
    for (size_t i = 0; i <= VT_AD_CHANGE_MAX; i++) {
        ck_assert_uint_gt(seen[i], 10);
    }
}
END_TEST

static vt_status keep(struct vt_sink *sink, const void *bytes, size_t len)
{
    ck_assert_uint_le(len, VT_AD_SIGNATURE_MAX);
    memcpy(sink->ctx, bytes, len);
    return VT_OK;
}

static struct vt_tab sign_all(const struct btc_payout *payout, uint64_t rate)
{
    static uint8_t bytes[VT_AD_KEYS_MAX][VT_AD_SIGNATURE_MAX];
    static struct vt_view signatures[VT_AD_KEYS_MAX];

    for (uint32_t i = 0; i < payout->vault.key_count; i++) {
        struct vt_sink sink = {sizeof sink, 0, bytes[i], keep};

        ck_assert_int_eq(btc_sign(&keys[i], payout, rate, &sink, &err), VT_OK);
        signatures[i] =
            (struct vt_view){bytes[i], payout->coin_count * BTC_SIGNATURE_SIZE};
    }
    return (struct vt_tab){signatures, payout->vault.key_count,
                           sizeof signatures[0]};
}

START_TEST(the_largest_transaction_fits_its_size_and_is_recognised)
{
    static struct btc_buffer buffer;
    const struct vt_ad_vault vault = make_vault(VT_AD_KEYS_MAX, VT_AD_KEYS_MAX);
    struct vt_ad_payout given = make_payout(&vault, VT_AD_COINS_MAX);
    struct btc_payout payout;
    struct btc_reader reader;
    uint8_t txid[32];
    struct btc_tx tx;
    uint64_t fee = 0;
    uint64_t weight;

    make_batch(&given, VT_AD_OUTPUTS_MAX, VT_AD_CHANGE_MAX);
    btc_amount_write(100000, given.fee_max_be);
    ck_assert_int_eq(read_payout(&given, &payout), VT_OK);
    ck_assert_int_eq(
        btc_assemble(&payout, 1000, sign_all(&payout, 1000), &buffer, &err),
        VT_OK);
    reader = (struct btc_reader){buffer.bytes, buffer.len, 0};
    ck_assert(btc_take_tx(&reader, &tx) && reader.left == 0);
    ck_assert(btc_payout_matches(&payout, &tx, &fee));
    weight = 3 * (8 + tx.hashed[1].len) + buffer.len;
    ck_assert(4 * fee >= weight && 4 * fee < weight + weight / 100);
    btc_payout_txid(&payout, fee, txid);
    ck_assert(
        btc_tx_read((struct vt_view){buffer.bytes, buffer.len}, txid, &tx));
    ck_assert_uint_eq(tx.output_count, VT_AD_OUTPUTS_MAX + VT_AD_CHANGE_MAX);
    payout.amount++;
    ck_assert(!btc_payout_matches(&payout, &tx, &fee));
    payout.amount--;
    payout.change.bytes[2] ^= 1;
    ck_assert(!btc_payout_matches(&payout, &tx, &fee));
}
END_TEST

START_TEST(only_valid_signatures_of_this_attempt_count)
{
    static struct btc_buffer buffer;
    const struct vt_ad_vault vault = make_vault(2, 4);
    const struct vt_ad_payout given = make_payout(&vault, 2);
    struct vt_view offered[4];
    const struct vt_tab tab = VT_TAB(offered);
    uint8_t half_false[2 * BTC_SIGNATURE_SIZE];
    struct btc_payout payout;

    ck_assert_int_eq(read_payout(&given, &payout), VT_OK);
    memcpy(offered, sign_all(&payout, 1000).ptr, sizeof offered);
    ck_assert_int_eq(btc_assemble(&payout, 2000, tab, &buffer, &err),
                     VT_E_STATE);
    memcpy(half_false, offered[0].ptr, sizeof half_false);
    half_false[sizeof half_false - 1] ^= 1;
    offered[0].ptr = half_false;
    offered[1] = offered[2];
    ck_assert_int_eq(btc_assemble(&payout, 1000, tab, &buffer, &err), VT_OK);
    offered[3].len = 0;
    ck_assert_int_eq(btc_assemble(&payout, 1000, tab, &buffer, &err),
                     VT_E_STATE);
}
END_TEST

/* The largest vault, in which every operator has a signer with a high s. */
START_TEST(fixed_keys_sign_and_still_give_each_slot_its_own_script)
{
    static struct btc_buffer buffer;
    static struct fake_signer signers[VT_AD_KEYS_MAX];
    static struct btc_keys own[VT_AD_KEYS_MAX];
    const struct vt_ad_vault vault = make_vault(VT_AD_KEYS_MAX, VT_AD_KEYS_MAX);
    const struct vt_ad_payout given = make_payout(&vault, VT_AD_COINS_MAX);
    uint8_t signature[BTC_SIGNATURE_SIZE];
    struct btc_payout payout;
    struct btc_script other;

    memcpy(own, keys, sizeof own);
    for (uint32_t i = 0; i < VT_AD_KEYS_MAX; i++) {
        signers[i] = fake_signer_of(own[i].curve, own[i].secret);
        signers[i].is_high = 1;
        ck_assert_int_eq(
            btc_keys_link(&keys[i], &signers[i].table, (uint8_t[32]){0}, &err),
            VT_OK);
    }
    ck_assert_int_eq(read_payout(&given, &payout), VT_OK);
    ck_assert_int_eq(
        btc_assemble(&payout, 1000, sign_all(&payout, 1000), &buffer, &err),
        VT_OK);
    ck_assert_uint_ge(4 * btc_payout_size(&payout), buffer.len);
    ck_assert_int_eq(btc_vault_script(&payout.vault, 1, &other, &err), VT_OK);
    ck_assert_mem_ne(other.bytes, payout.change.bytes, other.len);
    keys[3].public_key[BTC_KEY_SIZE - 1] ^= 1; /* as on another chain */
    other = payout.change;
    ck_assert_int_eq(read_payout(&given, &payout), VT_OK);
    ck_assert_mem_ne(other.bytes, payout.change.bytes, other.len);
    signers[0].secret[31] ^= 1;
    ck_assert_int_eq(btc_keys_sign(&keys[0], 0, other.bytes, signature, &err),
                     VT_E_IO);
    for (uint32_t i = 0; i < VT_AD_KEYS_MAX; i++) {
        btc_keys_close(&keys[i]);
        keys[i] = own[i];
    }
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        the_key_is_that_of_the_fourth_vector_of_bip32,
        the_cache_follows_the_vaults_and_skips_a_bad_one,
        what_cannot_be_paid_is_refused,
        a_faulty_batch_is_refused,
        a_paid_fee_as_the_limit_rebuilds_the_transaction,
        a_fee_keeps_its_limit_leaves_no_dust_and_can_be_replaced,
        the_largest_transaction_fits_its_size_and_is_recognised,
        only_valid_signatures_of_this_attempt_count,
        fixed_keys_sign_and_still_give_each_slot_its_own_script};
    Suite *suite = suite_create("settlement/bitcoin");

    VT_SUITE_ADD(suite, "payouts", tests);
    return vt_suite_run(suite);
}
