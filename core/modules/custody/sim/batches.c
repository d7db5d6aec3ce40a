/* SPDX-License-Identifier: Apache-2.0
 *
 * batches.c - quotes, batches, merges and unknown spends in the ledger
 * simulation.
 */
#include "modules/custody/sim/part.h"

#include <stdio.h>

#define MERGED_COINS (VT_PAYOUT_COINS_MAX + 2u)
/* Each merge makes a coin that is many times larger than the last. */
#define MERGED_UNITS_MAX 1000000u

static void quote(struct vt_lsim_chain *c, uint32_t input, int is_step)
{
    const struct vt_tx_report_costs p = {
        vt_lsim_set_up_outside(c, VT_MODEL_COINS).asset, {1, 1, input, 1}};

    vt_lsim_operate(c, VT_TX_REPORT_COSTS, &p, is_step);
}

static void quote_costs(struct vt_lsim_chain *c)
{
    quote(c, vt_lsim_number(c, "input"), 1);
}

static struct vt_vault newest_vault(struct vt_lsim_chain *c)
{
    struct vt_network network;
    struct vt_vault vault;

    vt_network_load(c->store, VT_LSIM_NETWORK, &network);
    vt_vault_load(c->store, VT_LSIM_NETWORK, network.vault, &vault);
    return vault;
}

/* *out is zero if the vault has none. */
static void largest_coin(struct vt_lsim_chain *c, struct vt_outside_coin *out)
{
    const struct vt_hash id = vt_lsim_outside_asset();
    struct vt_scan scan;

    vt_free_coin_seek(&id, newest_vault(c).number, 0, &(struct vt_hash){{0}},
                      sizeof id + sizeof(uint32_t), &scan);
    if (!vt_free_coin_next(c->store, &scan, out)) {
        *out = (struct vt_outside_coin){.id = vt_view_str("none")};
    }
}

/* The user gets coins in the newest vault. */
static void deposit_anew(struct vt_lsim_chain *c, enum vt_lsim_actor user,
                         uint32_t amount, uint32_t count)
{
    const struct vt_tx_deposit_open p = {
        vt_lsim_set_up_outside(c, VT_MODEL_COINS).network, c->actors[user]};

    (void)vt_lsim_send(c, user, VT_TX_DEPOSIT_OPEN, &p);
    vt_lsim_deposit(c, VT_MODEL_COINS, user, amount, count);
}

static void ask(struct vt_lsim_chain *c, enum vt_lsim_actor user,
                uint32_t amount, uint32_t fee_max)
{
    vt_lsim_post(
        c, user, VT_TX_WITHDRAW,
        &(struct vt_tx_withdraw){
            vt_lsim_outside_asset(), {amount, 0}, {fee_max, 0}, "elsewhere"});
}

/* Their limits differ, so that some cannot pay an even share. */
static void ask_several(struct vt_lsim_chain *c)
{
    deposit_anew(c, VT_BOB, 200, 1);
    vt_lsim_provide_outside_funds(c, VT_CAROL);
    ask(c, VT_BOB, 20, 12);
    ask(c, VT_BOB, 10, VT_LSIM_WITHDRAWAL_FEE);
    ask(c, VT_CAROL, 15, 5);
}

/* The model needs the earlier steps to be final; see model.c. */
static void start(struct vt_lsim_chain *c, int refuses_last, int is_step)
{
    struct vt_tx_batch_start p = {.asset = vt_lsim_outside_asset()};
    struct vt_custody_counts counts;
    struct vt_asset_costs costs;

    if (!vt_asset_costs_load(c->store, &p.asset, &costs) ||
        costs.quote_count < VT_LSIM_QUORUM) {
        quote(c, 1, 0);
    }
    vt_lsim_settle(c);
    vt_custody_counts_load(c->store, &counts);
    p.through = p.refused[0] = counts.payouts;
    p.refused_count = (uint32_t)refuses_last;
    vt_lsim_operate(c, VT_TX_BATCH_START, &p, is_step);
}

static void start_batch(struct vt_lsim_chain *c)
{
    ask_several(c);
    start(c, vt_lsim_is(c, "refused", "last"), 1);
}

/* The withdrawal needs more coins than a payout can have. */
static void merge_coins(struct vt_lsim_chain *c)
{
    const enum vt_lsim_actor user = vt_lsim_user(c, "by");
    const uint32_t fee_max = vt_lsim_number(c, "limit");
    struct vt_outside_coin coin;
    uint32_t units;

    vt_lsim_finish_payouts(c);
    largest_coin(c, &coin);
    if (coin.units > MERGED_UNITS_MAX) {
        return;
    }
    units = (uint32_t)coin.units + fee_max;
    deposit_anew(c, user, units, MERGED_COINS);
    ask(c, user, MERGED_COINS * units - fee_max, fee_max);
    start(c, 0, 1);
    if (vt_lsim_is(c, "then", "pay")) {
        vt_lsim_finish_payouts(c);
        start(c, 0, 0);
    }
}

/* Splits what is left into coins of the vault's own slot. */
static uint32_t make_change(struct vt_lsim_chain *c, uint32_t vault_number,
                            uint64_t units, uint32_t count,
                            struct vt_outside_coin *out)
{
    struct vt_vault vault;

    vt_vault_load(c->store, VT_LSIM_NETWORK, vault_number, &vault);
    count = units < count ? (uint32_t)units : count;
    for (uint32_t i = 0; i < count; i++) {
        out[i] = (struct vt_outside_coin){vt_lsim_new_coin(c), vault.first_slot,
                                          units / count + (i < units % count)};
    }
    return count;
}

void vt_lsim_report_batch(struct vt_lsim_chain *c,
                          const struct vt_payout *batch, uint64_t cost,
                          int is_step)
{
    struct vt_tx_report_batch p = {.number = batch->number, .cost = cost};
    const uint64_t gone = batch->amount.lo + cost;
    struct vt_payout_batch terms;
    uint64_t units = 0;

    for (uint32_t i = 0; i < batch->coin_count; i++) {
        units += batch->coins[i].units;
    }
    vt_payout_batch_load(c->store, batch->number, &terms);
    p.change_count =
        make_change(c, batch->vault, units > gone ? units - gone : 0,
                    terms.change_count, p.change);
    vt_lsim_operate(c, VT_TX_REPORT_BATCH, &p, is_step);
}

static int find_batch(struct vt_lsim_chain *c, struct vt_payout *out)
{
    *out = (struct vt_payout){0};
    while (vt_lsim_next_payout(c, out->number, out)) {
        if (vt_address_eq(&out->owner, &vt_address_outside)) {
            return 1;
        }
    }
    return 0;
}

static void report_batch(struct vt_lsim_chain *c)
{
    struct vt_payout batch;

    vt_lsim_settle(c);
    if (!find_batch(c, &batch)) {
        ask_several(c);
        start(c, 0, 0);
        (void)find_batch(c, &batch);
    }
    vt_lsim_report_batch(c, &batch, vt_lsim_number(c, "cost"), 1);
}

/* An unknown transaction has paid Bob's withdrawal out of the largest coin. */
static void report_spend(struct vt_lsim_chain *c)
{
    const uint32_t amount = 20;
    struct vt_tx_report_spend p = {.asset = vt_lsim_outside_asset(),
                                   .coin_count = 1,
                                   .paid_count = 1,
                                   .cost = vt_lsim_number(c, "cost")};
    const uint64_t gone = amount + p.cost + vt_lsim_number(c, "lost");
    struct vt_custody_counts counts;

    deposit_anew(c, VT_BOB, 100, 1);
    vt_custody_counts_load(c->store, &counts);
    p.paid[0] = counts.payouts + 1;
    ask(c, VT_BOB, amount, 4);
    vt_lsim_settle(c);
    largest_coin(c, &p.coins[0]);
    p.vault = newest_vault(c).number;
    if (p.coins[0].units > gone) {
        p.change_count =
            make_change(c, p.vault, p.coins[0].units - gone, 1, p.change);
    }
    (void)snprintf(p.reference, sizeof p.reference, "%s",
                   (const char *)vt_lsim_new_coin(c).ptr);
    vt_lsim_operate(c, VT_TX_REPORT_SPEND, &p, 1);
}

const struct vt_lsim_generator vt_report_costs_generators[] = {
    {"quote-outside-fees", "input:1|1|3", .run = quote_costs, .rarity = 3},
    {0}};
const struct vt_lsim_generator vt_batch_start_generators[] = {
    {"start-batch", "refused:none|none|last", .run = start_batch, .rarity = 1},
    {"merge-coins", "by:user limit:20|40|200 then:wait|pay", .run = merge_coins,
     .rarity = 5},
    {0}};
const struct vt_lsim_generator vt_report_batch_generators[] = {
    {"report-batch", "cost:1|8|14|999", .run = report_batch, .rarity = 1}, {0}};
const struct vt_lsim_generator vt_report_spend_generators[] = {
    {"report-spend", "cost:1|3|6 lost:0|0|7", .run = report_spend, .rarity = 4},
    {0}};
