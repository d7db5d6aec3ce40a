/* SPDX-License-Identifier: Apache-2.0
 *
 * payout.c - checks a payout, and works out its fee and its outputs.
 */
#include "payout.h"

#include "../common/rpc.h"

#include <inttypes.h>
#include <string.h>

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

static vt_status read_recipient(const struct vt_ad_payout *payout,
                                struct btc_payout *out, struct vt_err *err)
{
    struct btc_vault to;
    uint64_t dust;

    if (out->is_sweep) {
        const vt_status status =
            btc_vault_read(out->vault.curve, payout->to_vault, &to, err);

        return status != VT_OK
                   ? status
                   : btc_vault_script(&to, to.first_slot, &out->recipient, err);
    }
    if (!btc_address_read(out->network, payout->address, &out->recipient)) {
        return outside_fail(err, VT_E_INVALID,
                            "%.127s is not an address that can be paid on %s",
                            payout->address, out->network->name);
    }
    dust = btc_dust_limit(out->network, &out->recipient);
    if (out->amount < dust || out->amount == BTC_AMOUNT_MAX) {
        return outside_fail(err, VT_E_INVALID,
                            "a payment to this address must be from %" PRIu64
                            " units, the dust limit, to below 2^53",
                            dust);
    }
    return VT_OK;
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
        status = read_recipient(payout, out, err);
    }
    return status == VT_OK ? read_coins(payout->coins, out, err) : status;
}

uint64_t btc_payout_size(const struct btc_payout *payout)
{
    const uint64_t script = 3 + 34 * (uint64_t)payout->vault.script_key_count;
    /* The count, an empty item, the signatures and the script. */
    const uint64_t witness = 2 + 73 * (uint64_t)payout->vault.threshold +
                             (script < 253 ? 1 : 3) + script;
    const uint64_t base = 10 + 41 * (uint64_t)payout->coin_count + 9 +
                          payout->recipient.len +
                          (payout->is_sweep ? 0 : 9 + payout->change.len);

    return base + (2 + witness * payout->coin_count + 3) / 4;
}

static uint64_t price(const struct btc_payout *payout, uint64_t rate)
{
    return (lesser(rate, BTC_RATE_MAX) * btc_payout_size(payout) + 999) / 1000;
}

vt_status btc_payout_fee(const struct btc_payout *payout, uint64_t rate,
                         uint64_t *fee, struct vt_err *err)
{
    /* The fee comes out of the last output: the change, or a sweep's only one.
     */
    const uint64_t dust = btc_dust_limit(payout->network, &payout->change);
    uint64_t rest;

    *fee = lesser(price(payout, rate), payout->fee_max);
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
vt_status btc_payout_bump(const struct btc_payout *payout, uint64_t rate,
                          uint64_t market, uint64_t increment, uint64_t *out,
                          struct vt_err *err)
{
    const uint64_t size = btc_payout_size(payout);
    const uint64_t old_rate = lesser(rate, BTC_RATE_MAX);
    uint64_t needed;
    uint64_t higher;
    uint64_t fee;
    vt_status status = btc_payout_fee(payout, rate, &fee, err);

    *out = rate;
    if (status != VT_OK) {
        return status;
    }
    needed = lesser(fee + price(payout, increment), BTC_AMOUNT_MAX);
    higher = greater(greater(market, old_rate + old_rate / 4),
                     (needed * 1000 + size - 1) / size);
    status = btc_payout_fee(payout, higher, &fee, err);
    if (status == VT_OK && fee >= needed) {
        *out = higher;
    }
    return status;
}

static void put_output(struct btc_buffer *out, uint64_t amount,
                       const struct btc_script *script)
{
    btc_put_number(out, amount, 8);
    btc_put_counted(out, script->bytes, script->len);
}

size_t btc_payout_outputs(const struct btc_payout *payout, uint64_t fee,
                          struct btc_buffer *out)
{
    const uint64_t paid = payout->amount - (payout->is_sweep ? fee : 0);
    const uint64_t change = payout->total - paid - fee;

    put_output(out, paid, &payout->recipient);
    if (change == 0) {
        return 1;
    }
    put_output(out, change, &payout->change);
    return 2;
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
    expected.len = 0;
    return (payout->is_sweep || *fee <= payout->total - payout->amount) &&
           btc_payout_outputs(payout, *fee, &expected) == tx->output_count &&
           expected.len == tx->outputs.left - outputs.left &&
           memcmp(expected.bytes, tx->outputs.at, expected.len) == 0;
}
