/* SPDX-License-Identifier: Apache-2.0
 *
 * payout.c - checks a payout, and works out its fee and its outputs.
 */
#include "payout.h"

#include "../common/rpc.h"

#include <inttypes.h>
#include <string.h>

/* Virtual bytes: the version, two counts of one byte and the lock time. */
#define FRAME_SIZE 10u
#define INPUT_SIZE 41u /* without its witness */
#define OUTPUT_SIZE 9u /* without its script */

static uint64_t lesser(uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

static uint64_t greater(uint64_t a, uint64_t b)
{
    return a > b ? a : b;
}

/* Gives BTC_AMOUNT_MAX for anything from there on. */
static uint64_t read_amount(const uint8_t amount_be[32])
{
    uint64_t amount = 0;

    for (size_t i = 0; i < 32; i++) {
        amount = lesser(amount << 8 | amount_be[i], BTC_AMOUNT_MAX);
    }
    return amount;
}

void btc_amount_write(uint64_t amount, uint8_t out_be[32])
{
    memset(out_be, 0, 32);
    for (size_t i = 0; i < 8; i++) {
        out_be[31 - i] = (uint8_t)(amount >> 8 * i);
    }
}

void btc_coin_id(const uint8_t txid[32], uint64_t index,
                 uint8_t out[BTC_COIN_ID_SIZE])
{
    memcpy(out, txid, 32);
    for (size_t i = 0; i < 4; i++) {
        out[35 - i] = (uint8_t)(index >> 8 * i);
    }
}

vt_status btc_coin_read(const struct vt_ad_coin *coin, struct btc_coin *out,
                        struct vt_err *err)
{
    *out = (struct btc_coin){.slot = coin->slot,
                             .amount = read_amount(coin->amount_be)};
    if (coin->id.len != BTC_COIN_ID_SIZE || out->amount == BTC_AMOUNT_MAX) {
        return outside_fail(err, VT_E_INVALID,
                            "a coin's id or amount is not one of this ledger");
    }
    btc_reverse(coin->id.ptr, out->outpoint);
    for (size_t i = 0; i < 4; i++) {
        out->outpoint[32 + i] = coin->id.ptr[35 - i];
    }
    return VT_OK;
}

static vt_status read_coins(struct vt_tab coins, struct btc_payout *out,
                            struct vt_err *err)
{
    if (coins.count > VT_AD_COINS_MAX) {
        return outside_fail(err, VT_E_INVALID,
                            "a payout spends at most %u coins",
                            VT_AD_COINS_MAX);
    }
    for (uint32_t i = 0; i < coins.count; i++) {
        struct btc_coin *coin = &out->coins[out->coin_count++];
        const vt_status status =
            btc_coin_read(VT_AT(struct vt_ad_coin, coins, i), coin, err);

        if (status != VT_OK) {
            return status;
        }
        for (uint32_t j = 0; j < i; j++) {
            if (memcmp(out->coins[j].outpoint, coin->outpoint,
                       BTC_OUTPOINT_SIZE) == 0) {
                return outside_fail(err, VT_E_INVALID,
                                    "the payout spends a coin twice");
            }
        }
        out->total += coin->amount;
    }
    if (coins.count > 0 && (out->is_sweep ? out->total != out->amount
                                          : out->total < out->amount)) {
        return outside_fail(err, VT_E_INVALID,
                            "coins of %" PRIu64
                            " units do not make a payout of "
                            "%" PRIu64,
                            out->total, out->amount);
    }
    return VT_OK;
}

static vt_status add_recipient(const char *address, uint64_t amount,
                               struct btc_payout *out, struct vt_err *err)
{
    struct btc_recipient *to = &out->recipients[out->recipient_count++];
    uint64_t dust;

    to->amount = amount;
    if (!btc_address_read(out->network, address, &to->script)) {
        return outside_fail(err, VT_E_INVALID,
                            "%.127s is not an address that can be paid on %s",
                            address, out->network->name);
    }
    dust = btc_dust_limit(out->network, &to->script);
    if (amount < dust || amount == BTC_AMOUNT_MAX) {
        return outside_fail(err, VT_E_INVALID,
                            "a payment to this address must be from %" PRIu64
                            " units, the dust limit, to below 2^53",
                            dust);
    }
    return VT_OK;
}

static vt_status read_batch(const struct vt_ad_payout *payout,
                            struct btc_payout *out, struct vt_err *err)
{
    vt_status status = VT_OK;
    uint64_t sum = 0;

    if (out->is_sweep || payout->outputs.count > VT_AD_OUTPUTS_MAX ||
        payout->change_count > VT_AD_CHANGE_MAX) {
        return outside_fail(err, VT_E_INVALID,
                            "a batch is no sweep, and has at most %u "
                            "recipients and %u coins of change",
                            VT_AD_OUTPUTS_MAX, VT_AD_CHANGE_MAX);
    }
    out->change_count = (uint32_t)greater(payout->change_count, 1);
    for (uint32_t i = 0; i < payout->outputs.count && status == VT_OK; i++) {
        const struct vt_ad_output *one =
            VT_AT(struct vt_ad_output, payout->outputs, i);
        const uint64_t amount = read_amount(one->amount_be);

        status = add_recipient(one->address, amount, out, err);
        sum += amount;
    }
    if (status == VT_OK && (sum != out->amount || sum == BTC_AMOUNT_MAX)) {
        return outside_fail(err, VT_E_INVALID,
                            "the outputs of a batch must add up to its amount, "
                            "and to less than 2^53");
    }
    return status;
}

static vt_status read_recipients(const struct vt_ad_payout *payout,
                                 struct btc_payout *out, struct vt_err *err)
{
    struct btc_vault to;
    vt_status status;

    if (out->is_batch) {
        return read_batch(payout, out, err);
    }
    if (!out->is_sweep) {
        out->change_count = 1;
        return add_recipient(payout->address, out->amount, out, err);
    }
    out->recipient_count = 1;
    status = btc_vault_read(out->vault.curve, payout->to_vault, &to, err);
    return status != VT_OK ? status
                           : btc_vault_script(&to, to.first_slot,
                                              &out->recipients[0].script, err);
}

vt_status btc_payout_read(const struct btc_network *network,
                          const secp256k1_context *curve,
                          const struct vt_ad_payout *payout,
                          struct btc_payout *out, struct vt_err *err)
{
    vt_status status;

    *out = (struct btc_payout){.network = network,
                               .is_sweep = payout->to_vault != NULL,
                               .amount = read_amount(payout->amount_be),
                               .fee_max = read_amount(payout->fee_max_be)};
    out->is_batch = VT_HAS(struct vt_ad_payout, payout, change_count) &&
                    payout->outputs.count > 0;
    if (payout->token[0] != '\0') {
        return outside_fail(err, VT_E_INVALID, "%s has no tokens",
                            network->name);
    }
    status = btc_vault_read(curve, payout->vault, &out->vault, err);
    if (status == VT_OK) {
        status = btc_vault_script(&out->vault, out->vault.first_slot,
                                  &out->change, err);
    }
    if (status == VT_OK) {
        status = read_recipients(payout, out, err);
    }
    return status == VT_OK ? read_coins(payout->coins, out, err) : status;
}

static uint64_t witness_size(const struct btc_vault *vault)
{
    const uint64_t script = 3 + 34 * (uint64_t)vault->script_key_count;

    /* The count, an empty item, the signatures and the script. */
    return 2 + 73 * (uint64_t)vault->threshold + (script < 253 ? 1 : 3) +
           script;
}

uint64_t btc_payout_size(const struct btc_payout *payout)
{
    uint64_t base = FRAME_SIZE + INPUT_SIZE * (uint64_t)payout->coin_count +
                    (OUTPUT_SIZE + payout->change.len) * payout->change_count;

    base += payout->recipient_count + payout->change_count < 253 ? 0 : 2;
    for (uint32_t i = 0; i < payout->recipient_count; i++) {
        base += OUTPUT_SIZE + payout->recipients[i].script.len;
    }
    return base +
           (2 + witness_size(&payout->vault) * payout->coin_count + 3) / 4;
}

static uint64_t price(uint64_t size, uint64_t rate)
{
    return (lesser(rate, BTC_RATE_MAX) * size + 999) / 1000;
}

uint64_t btc_payout_price(const struct btc_payout *payout, uint64_t rate)
{
    return price(btc_payout_size(payout), rate);
}

/* Change below the dust limit goes to the miners, so the base includes that
 * limit. Coins that cover the amount and these costs then always leave room for
 * the whole price. */
void btc_payout_costs(const struct btc_network *network,
                      const struct btc_vault *vault, struct vt_ad_costs *out)
{
    const struct btc_script change = {34, {0, 32}};

    /* With a long count of outputs, and the marker of witnesses. */
    out->base =
        price(FRAME_SIZE + 2 + 1, out->rate) + btc_dust_limit(network, &change);
    out->input = price(INPUT_SIZE + (witness_size(vault) + 3) / 4, out->rate);
    out->output = price(OUTPUT_SIZE + sizeof change.bytes, out->rate);
}

vt_status btc_payout_fee(const struct btc_payout *payout, uint64_t rate,
                         uint64_t *fee, struct vt_err *err)
{
    /* The fee comes out of the change, or of a sweep's only output. */
    const uint64_t dust = btc_dust_limit(payout->network, &payout->change);
    uint64_t rest;

    *fee = lesser(btc_payout_price(payout, rate), payout->fee_max);
    if (rate == 0 || payout->coin_count == 0) {
        return outside_fail(err, VT_E_INVALID, "the payout has not started");
    }
    rest = payout->total - (payout->is_sweep ? 0 : payout->amount);
    if (rest >= *fee + dust) {
        return VT_OK;
    }
    if (!payout->is_sweep && rest <= payout->fee_max) {
        *fee = rest;
        return VT_OK;
    }
    if (rest < dust) {
        return outside_fail(
            err, VT_E_INVALID,
            "the payout would leave %" PRIu64 " units, which is "
            "dust%s",
            rest, payout->is_sweep ? "" : "; raise its fee limit to that");
    }
    *fee = rest - dust;
    return VT_OK;
}

/* BIP125: a replacement pays the old fee, and the increment for its own size.
 * Steps of a quarter reach any rate in few attempts. */
uint64_t btc_payout_bump(const struct btc_payout *payout, uint64_t rate,
                         uint64_t paid, uint64_t market, uint64_t increment)
{
    const uint64_t size = btc_payout_size(payout);
    const uint64_t old_rate = lesser(rate, BTC_RATE_MAX);
    const uint64_t needed =
        lesser(paid + price(size, increment), BTC_AMOUNT_MAX);
    const uint64_t higher = greater(greater(market, old_rate + old_rate / 4),
                                    (needed * 1000 + size - 1) / size);
    uint64_t fee;

    return higher > rate &&
                   btc_payout_fee(payout, higher, &fee, NULL) == VT_OK &&
                   fee >= needed
               ? higher
               : rate;
}

static void put_output(struct btc_buffer *out, uint64_t amount,
                       const struct btc_script *script)
{
    btc_put_number(out, amount, 8);
    btc_put_counted(out, script->bytes, script->len);
}

static uint64_t change_at(const struct btc_payout *payout, uint64_t fee)
{
    return payout->is_sweep ? 0 : payout->total - payout->amount - fee;
}

/* It depends on the fee alone, so that the fee tells the whole transaction. */
static uint64_t count_change(const struct btc_payout *payout, uint64_t change)
{
    const uint64_t dust = btc_dust_limit(payout->network, &payout->change);

    return change == 0
               ? 0
               : lesser(payout->change_count, greater(change / dust, 1));
}

size_t btc_payout_output_count(const struct btc_payout *payout, uint64_t fee)
{
    return payout->recipient_count +
           (size_t)count_change(payout, change_at(payout, fee));
}

void btc_payout_outputs(const struct btc_payout *payout, uint64_t fee,
                        struct btc_buffer *out)
{
    const uint64_t paid = payout->amount - (payout->is_sweep ? fee : 0);
    const uint64_t change = change_at(payout, fee);
    const uint64_t count = count_change(payout, change);

    for (uint32_t i = 0; i < payout->recipient_count; i++) {
        const struct btc_recipient *to = &payout->recipients[i];

        put_output(out, payout->is_batch ? to->amount : paid, &to->script);
    }
    for (uint64_t i = 0; i < count; i++) {
        put_output(out, change / count + (i < change % count), &payout->change);
    }
}

int btc_payout_matches(const struct btc_payout *payout, const struct btc_tx *tx,
                       uint64_t *fee)
{
    struct btc_reader inputs = tx->inputs;
    struct btc_reader outputs = tx->outputs;
    struct btc_buffer expected;

    if (tx->input_count != payout->coin_count) {
        return 0;
    }
    for (uint32_t i = 0; i < payout->coin_count; i++) {
        if (memcmp(btc_take_input(&inputs).ptr, payout->coins[i].outpoint,
                   BTC_OUTPOINT_SIZE) != 0) {
            return 0;
        }
    }
    *fee = payout->total;
    for (size_t i = 0; i < tx->output_count; i++) {
        const uint64_t amount = btc_take_output(&outputs).amount;

        if (amount > *fee) {
            return 0;
        }
        *fee -= amount;
    }
    if (!payout->is_sweep && *fee > payout->total - payout->amount) {
        return 0;
    }
    expected.len = 0;
    btc_payout_outputs(payout, *fee, &expected);
    return btc_payout_output_count(payout, *fee) == tx->output_count &&
           expected.len == tx->outputs.left - outputs.left &&
           memcmp(expected.bytes, tx->outputs.at, expected.len) == 0;
}
