/* SPDX-License-Identifier: Apache-2.0
 *
 * fees.c - one price for each unit of gas, as Ethereum's tools expect.
 *
 * The kernel takes the whole units of the price of all gas. Afterwards the
 * sender has paid exactly the price of the gas that it used.
 */
#include "config/governed.h"
#include "modules/evm/private.h"

#define TRANSFER_GAS 21000u /* No transaction uses less. */

uint64_t vt_evm_block_gas(const struct vt_rules *rules)
{
    return rules->block_gas / VT_ETHEREUM_GAS_FACTOR;
}

/* The least gas must cover what the chain asks of a transfer. The ranges of the
 * parameters rule out an overflow. */
struct vt_amount vt_evm_base_fee(const struct vt_rules *rules)
{
    const uint64_t unit = vt_evm_wei_per_unit(rules);
    struct vt_amount flat = vt_amount_add_or_max(
        rules->fee_min, vt_amount_u64(rules->fees.transfer));
    struct vt_amount work =
        vt_amount_u64(rules->gas_price * VT_ETHEREUM_GAS_FACTOR);

    (void)!vt_amount_mul_u64(flat, unit, &flat);
    (void)!vt_amount_mul_div(
        vt_amount_add_or_max(flat, vt_amount_u64(TRANSFER_GAS - 1)), 1,
        TRANSFER_GAS, &flat);
    (void)!vt_amount_mul_u64(work, unit, &work);
    return vt_amount_add_or_max(flat, work);
}

static struct vt_amount saturated(const uint8_t word[32])
{
    struct vt_amount amount;

    return vt_run_read_amount(word, &amount)
               ? amount
               : (struct vt_amount){UINT64_MAX, UINT64_MAX};
}

struct vt_amount vt_evm_price(const struct vt_rules *rules,
                              const struct vt_eth_tx *tx)
{
    const struct vt_amount most = saturated(tx->max_fee);
    const struct vt_amount wanted =
        vt_amount_add_or_max(vt_evm_base_fee(rules), saturated(tx->max_tip));

    return vt_amount_cmp(wanted, most) < 0 ? wanted : most;
}

/* The highest price stands for all that have more than 128 bits. */
int vt_evm_cost(const struct vt_rules *rules, const struct vt_eth_tx *tx,
                uint64_t gas, struct vt_wei *out)
{
    const struct vt_amount price = vt_evm_price(rules, tx);

    return (price.lo & price.hi) != UINT64_MAX &&
           vt_wei_of_gas(rules, price, gas, out);
}

/* The proposer gets the whole units. The wei beyond them are burned, because
 * the proposer may have no Ethereum address yet. */
uint32_t vt_ethereum_settle(struct vt_exec *x, const struct vt_tx *tx,
                            const struct vt_view *p)
{
    struct vt_amount excess;
    struct vt_eth_tx inner;
    struct vt_wei cost;

    (void)vt_eth_tx_decode(*p, &inner);
    if (!vt_evm_cost(x->rules, &inner,
                     x->receipt.gas_used / VT_ETHEREUM_GAS_FACTOR, &cost) ||
        !vt_amount_sub(x->receipt.fee, cost.units, &excess)) {
        vt_store_fail(x->store, VT_E_INTERNAL);
        return VT_TX_DONE;
    }
    vt_exec_refund(x, excess);
    if (cost.rest != 0) {
        (void)vt_evm_pay(x, vt_evm_shown(&tx->sender),
                         vt_evm_shown(&vt_address_black_hole),
                         (struct vt_wei){.rest = cost.rest}, VT_CAUSE(FEE));
    }
    if (x->rules->version < VT_RULES_EMPTY_BLOCKS) {
        vt_evm_activity_save(x->store, x->block.height);
    }
    return VT_TX_DONE;
}
