/* SPDX-License-Identifier: Apache-2.0
 *
 * coin.c - the gas asset with Ethereum's 18 decimals. The bank has the whole
 * units of a balance, and the address's entry has the remainder. Nothing is
 * ever rounded.
 */
#include "modules/evm/private.h"

#define COIN_DECIMALS 18u
#define WORD_NIBBLES 64u

const struct vt_address vt_address_evm_reserve = {{[VT_ADDRESS_LEN - 1] = 3}};

uint64_t vt_evm_wei_per_unit(const struct vt_rules *rules)
{
    uint64_t wei = 1;

    for (uint32_t i = rules->gas_decimals; i < COIN_DECIMALS; i++) {
        wei *= 10;
    }
    return wei;
}

/* The conversions go by nibbles, because 16 times 10^18 still has 64 bits. */
int vt_wei_of_word(const struct vt_rules *rules, const uint8_t word[32],
                   struct vt_wei *out)
{
    const uint64_t unit = vt_evm_wei_per_unit(rules);
    size_t i = 0;

    *out = (struct vt_wei){{0, 0}, 0};
    while (i < WORD_NIBBLES && word[i / 2] == 0) {
        i += 2;
    }
    for (; i < WORD_NIBBLES; i++) {
        const uint64_t part =
            out->rest << 4 |
            ((i % 2 == 0 ? word[i / 2] >> 4 : word[i / 2]) & 15u);

        if (out->units.hi >> 60 != 0) {
            return 0;
        }
        out->units.hi = out->units.hi << 4 | out->units.lo >> 60;
        out->units.lo = out->units.lo << 4 | part / unit;
        out->rest = part % unit;
    }
    return 1;
}

void vt_wei_to_word(const struct vt_rules *rules, struct vt_wei wei,
                    uint8_t out[32])
{
    const uint64_t unit = vt_evm_wei_per_unit(rules);
    uint64_t carry = wei.rest;

    memset(out, 0, 32);
    for (size_t i = 0; (wei.units.lo | wei.units.hi | carry) != 0; i++) {
        carry += (wei.units.lo & 15) * unit;
        out[31 - i / 2] |= (uint8_t)((carry & 15) << (i % 2 * 4));
        carry >>= 4;
        wei.units.lo = wei.units.lo >> 4 | wei.units.hi << 60;
        wei.units.hi >>= 4;
    }
}

int vt_wei_of_gas(const struct vt_rules *rules, struct vt_amount price,
                  uint64_t gas, struct vt_wei *out)
{
    const uint64_t unit = vt_evm_wei_per_unit(rules);

    if (!vt_amount_mul_div(price, gas, unit, &out->units)) {
        return 0;
    }
    /* The difference is below the unit, so its low bits are all of it. */
    out->rest = price.lo * gas - out->units.lo * unit;
    return 1;
}

int vt_wei_take(const struct vt_rules *rules, struct vt_wei *wei,
                struct vt_wei part)
{
    const uint64_t borrowed = wei->rest < part.rest;
    struct vt_amount units;

    if (!vt_amount_sub(wei->units, part.units, &units) ||
        !vt_amount_sub(units, vt_amount_u64(borrowed), &wei->units)) {
        return 0;
    }
    wei->rest = wei->rest + borrowed * vt_evm_wei_per_unit(rules) - part.rest;
    return 1;
}

struct vt_wei vt_evm_balance(struct vt_exec *x,
                             const struct vt_evm_place *place)
{
    return (struct vt_wei){vt_bank_balance(x, &place->owner, &vt_asset_gas),
                           place->entry.remainder};
}

static uint32_t book(struct vt_exec *x, const struct vt_address *from,
                     const struct vt_address *to, struct vt_amount units,
                     struct vt_posting_cause cause)
{
    return vt_amount_is_zero(units)
               ? VT_TX_DONE
               : vt_bank_send(x, from, to, &vt_asset_gas, units, NULL, cause);
}

/* A remainder that is too small takes one of the sender's units, and one that
 * grows too large becomes one of the recipient's. If only one of these happens,
 * the unit goes to or comes from the reserve. */
static uint32_t move_rest(struct vt_exec *x, struct vt_evm_place *from,
                          struct vt_evm_place *to, struct vt_wei *amount,
                          struct vt_posting_cause cause)
{
    const struct vt_address *reserve = &vt_address_evm_reserve;
    const struct vt_amount one = vt_amount_u64(1);
    const uint64_t unit = vt_evm_wei_per_unit(x->rules);
    const int borrows = from->entry.remainder < amount->rest;
    const int carries = to->entry.remainder + amount->rest >= unit;

    from->entry.remainder =
        (from->entry.remainder + unit - amount->rest) % unit;
    to->entry.remainder = (to->entry.remainder + amount->rest) % unit;
    vt_evm_keep(x, from);
    vt_evm_keep(x, to);
    if (borrows && carries) {
        amount->units = vt_amount_add_or_max(amount->units, one);
        return VT_TX_DONE;
    }
    return borrows   ? book(x, &from->owner, reserve, one, cause)
           : carries ? book(x, reserve, &to->owner, one, cause)
                     : VT_TX_DONE;
}

/* Code may burn, as on Ethereum, but a transaction's own value may not. */
static uint32_t check_payee(struct vt_exec *x, const struct vt_address *from,
                            const struct vt_address *to, enum vt_reason reason)
{
    return reason == VT_REASON_TRANSFER &&
                   vt_address_eq(to, &vt_address_black_hole)
               ? vt_exec_check_payment(x, from, to, &vt_asset_gas)
               : vt_exec_check_recipient(x, to);
}

uint32_t vt_evm_pay(struct vt_exec *x, const uint8_t from[20],
                    const uint8_t to[20], struct vt_wei amount,
                    struct vt_posting_cause cause)
{
    struct vt_evm_place payer;
    struct vt_evm_place payee;
    struct vt_wei balance;
    uint32_t code;

    vt_evm_find(x, from, &payer);
    vt_evm_find(x, to, &payee);
    balance = vt_evm_balance(x, &payer);
    if (!vt_wei_take(x->rules, &balance, amount)) {
        return VT_TX_NO_FUNDS;
    }
    /* The CREATE2 factory and Multicall3 pass on what they get. */
    code =
        vt_evm_predeployed(x->rules, &payee).len > 0 && !vt_evm_is_history(to)
            ? VT_TX_DONE
            : check_payee(x, &payer.owner, &payee.owner, cause.reason);
    if (code != VT_TX_DONE || vt_address_eq(&payer.alias, &payee.alias)) {
        return code;
    }
    /* The gas asset has no controls and a bounded supply, so from here on only
     * a broken reserve could make a booking fail. */
    if ((amount.rest != 0 &&
         move_rest(x, &payer, &payee, &amount, cause) != VT_TX_DONE) ||
        book(x, &payer.owner, &payee.owner, amount.units, cause) !=
            VT_TX_DONE) {
        vt_store_fail(x->store, VT_E_INTERNAL);
    }
    return VT_TX_DONE;
}

static int add_remainder(void *ctx, const struct vt_hash *key,
                         struct vt_view value)
{
    struct vt_amount *sum = ctx;
    struct vt_evm_address entry;

    (void)key;
    if (vt_evm_address_decode(value, &entry) == VT_OK) {
        *sum = vt_amount_add_or_max(*sum, vt_amount_u64(entry.remainder));
    }
    return 0;
}

/* The reserve can have more, because a contract may pay any address. */
const char *vt_evm_invariants(const struct vt_rules *rules,
                              const struct vt_state *state)
{
    struct vt_amount remainders = {0, 0};
    struct vt_amount reserve;

    if (!vt_evm_is_on(rules)) {
        return NULL;
    }
    vt_state_walk(state, VT_LEDGER_CONTRACT, add_remainder, &remainders);
    return vt_balance_get(state, &vt_address_evm_reserve, &vt_asset_gas,
                          &reserve) == VT_OK &&
                   vt_amount_mul_u64(reserve, vt_evm_wei_per_unit(rules),
                                     &reserve) &&
                   vt_amount_cmp(reserve, remainders) >= 0
               ? NULL
               : "the remainders of Ethereum's balances exceed the reserve";
}
