/* SPDX-License-Identifier: Apache-2.0
 *
 * part.c - transfers and assets in the ledger simulation.
 */
#include "modules/bank/sim/part.h"

#include "modules/bank/bank.h"
#include "sim/parts.h"

#include <inttypes.h>
#include <string.h>

#define FIRST_ISSUE 1000000u

/* ---- generators ---------------------------------------------------------- */

static void transfer_to(struct vt_lsim_chain *c, struct vt_address to)
{
    const struct vt_tx_transfer p = {.to = to,
                                     .asset = vt_lsim_asset(c, "asset"),
                                     .amount = vt_lsim_amount(c, "amount")};

    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_TRANSFER, &p);
}

static void transfer(struct vt_lsim_chain *c)
{
    transfer_to(c, vt_lsim_address(c, "to"));
}

static void pay_any_address(struct vt_lsim_chain *c)
{
    transfer_to(c, vt_lsim_any_address(c, "to"));
}

static struct vt_tx_asset_register terms(const char *symbol, uint32_t decimals)
{
    return (struct vt_tx_asset_register){.symbol = vt_view_str(symbol),
                                         .name = vt_view_str(symbol),
                                         .decimals = (uint8_t)decimals};
}

static void register_asset(struct vt_lsim_chain *c)
{
    struct vt_tx_asset_register p = terms("NEW", vt_lsim_number(c, "decimals"));

    p.supply_max = vt_lsim_amount(c, "limit");
    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_ASSET_REGISTER, &p);
}

static void post_issue(struct vt_lsim_chain *c, enum vt_lsim_actor issuer,
                       const char *symbol, uint32_t to)
{
    struct vt_tx_asset_issue p = {.to = c->actors[to],
                                  .amount = vt_amount_u64(FIRST_ISSUE)};

    vt_asset_id(&c->actors[issuer], vt_view_str(symbol), &p.asset);
    vt_lsim_post(c, issuer, VT_TX_ASSET_ISSUE, &p);
}

/* An asset with the symbol of the parent's token. The steps call it FAKE. */
static void register_lookalike(struct vt_lsim_chain *c)
{
    const char *symbol = vt_lsim_chain_at(c, 0)->assets[0].name;
    const struct vt_tx_asset_register p = terms(symbol, 2);
    const enum vt_lsim_actor by = vt_lsim_user(c, "by");

    if (vt_lsim_send(c, by, VT_TX_ASSET_REGISTER, &p) == VT_TX_DONE) {
        post_issue(c, by, symbol, by);
        vt_lsim_settle(c);
    }
}

static void issue_to(struct vt_lsim_chain *c, struct vt_address to)
{
    const struct vt_tx_asset_issue p = {vt_lsim_asset(c, "asset"), to,
                                        vt_lsim_amount(c, "amount")};

    (void)vt_lsim_offer(c, vt_bank_sim_issuer(c, &p.asset), VT_TX_ASSET_ISSUE,
                        &p);
}

static void issue(struct vt_lsim_chain *c)
{
    issue_to(c, vt_lsim_address(c, "to"));
}

static void issue_to_any_address(struct vt_lsim_chain *c)
{
    issue_to(c, vt_lsim_any_address(c, "to"));
}

const struct vt_lsim_generator vt_transfer_generators[] = {
    {"transfer", "by:user to:user asset:asset amount:amount", .run = transfer},
    {"pay-address",
     "by:user to:" VT_LSIM_ANY_ADDRESS " asset:asset amount:amount",
     .run = pay_any_address, .rarity = 1},
    {0}};
const struct vt_lsim_generator vt_asset_register_generators[] = {
    {"register-asset", "by:user decimals:0|2|8 limit:0|0|5000",
     .run = register_asset},
    {"register-lookalike", "by:user", .run = register_lookalike, .rarity = 2},
    {0}};
const struct vt_lsim_generator vt_asset_issue_generators[] = {
    {"issue", "asset:asset to:user amount:amount", .run = issue},
    {"issue-to-address", "asset:asset to:" VT_LSIM_ANY_ADDRESS " amount:amount",
     .run = issue_to_any_address, .rarity = 3},
    {0}};

static void start(struct vt_lsim_chain *c)
{
    const struct vt_tx_asset_register dollars = terms("USD", 2);
    const struct vt_tx_asset_register shares = terms("SHARE", 0);

    if (c->parent != NULL) {
        return;
    }
    vt_lsim_post(c, VT_ALICE, VT_TX_ASSET_REGISTER, &dollars);
    vt_lsim_post(c, VT_BOB, VT_TX_ASSET_REGISTER, &shares);
    vt_lsim_settle(c);
    for (uint32_t user = 0; user < VT_LSIM_USERS; user++) {
        post_issue(c, VT_ALICE, "USD", user);
        post_issue(c, VT_BOB, "SHARE", user);
    }
}

/* ---- the model ----------------------------------------------------------- */

static void predict_transfer(struct vt_lsim_chain *c,
                             const struct vt_address *sender,
                             const struct vt_tx_transfer *p)
{
    (void)vt_lsim_pay(c, sender, &p->to, &p->asset, p->amount.lo);
    vt_lsim_check_payment(c,
                          (struct vt_lsim_payment){*sender, p->to, p->asset});
}

static void predict_register(struct vt_lsim_chain *c,
                             const struct vt_address *sender,
                             struct vt_view symbol)
{
    const char *name =
        vt_lsim_text(c, "%.*s", (int)symbol.len, (const char *)symbol.ptr);
    const char *token = vt_lsim_chain_at(c, 0)->assets[0].name;
    struct vt_hash id;

    vt_asset_id(sender, symbol, &id);
    vt_lsim_add_asset(c, &id, strcmp(name, token) == 0 ? "FAKE" : name, NULL);
    vt_bank_sim_asset(c, &id)->issuer = *sender;
}

static void predict(struct vt_lsim_chain *c, const struct vt_lsim_outcome *o)
{
    if (o->kind == VT_TX_TRANSFER) {
        predict_transfer(c, &o->tx->sender, o->payload);
    } else if (o->kind == VT_TX_ASSET_REGISTER) {
        const struct vt_tx_asset_register *p = o->payload;

        predict_register(c, &o->tx->sender, p->symbol);
    } else if (o->kind == VT_TX_ASSET_REGISTER_CONTROLLED) {
        const struct vt_tx_asset_register_controlled *p = o->payload;

        predict_register(c, &o->tx->sender, p->symbol);
    } else if (o->kind == VT_TX_ASSET_ISSUE) {
        const struct vt_tx_asset_issue *p = o->payload;

        if (!vt_address_eq(&vt_bank_sim_asset(c, &p->asset)->issuer,
                           &o->tx->sender)) {
            vt_lsim_violation(c, "unauthorised: a stranger issued %s on %s",
                              vt_lsim_asset_name(c, &p->asset), c->name);
        }
        vt_lsim_book(c, NULL, &p->to, &p->asset, p->amount.lo);
        vt_lsim_check_payment(
            c, (struct vt_lsim_payment){o->tx->sender, p->to, p->asset});
    }
    vt_bank_sim_predict_controls(c, o);
}

static void check_supply(struct vt_lsim_chain *c, const struct vt_hash *id)
{
    struct vt_amount total;
    struct vt_asset asset = {0};

    (void)vt_asset_find(c->rules, c->store->parent, id, &asset);
    if (vt_hash_eq(id, &vt_asset_gas)) {
        asset.supply = vt_economy_gas_supply(c->rules, (int64_t)c->time_ms);
    }
    if (vt_ledger_total(c->store->parent, id, &total) != VT_OK ||
        vt_amount_cmp(total, asset.supply) != 0 ||
        (!vt_amount_is_zero(asset.supply_max) &&
         vt_amount_cmp(total, asset.supply_max) > 0)) {
        vt_lsim_violation(c,
                          "wrong supply: %" PRIu64 " %s exist on %s, with a "
                          "supply of %" PRIu64 " and a limit of %" PRIu64,
                          total.lo, vt_lsim_asset_name(c, id), c->name,
                          asset.supply.lo, asset.supply_max.lo);
    }
}

static void check(struct vt_lsim_chain *c)
{
    for (uint32_t i = 0; i < c->asset_count; i++) {
        check_supply(c, &c->assets[i].id);
    }
    vt_bank_sim_check_controls(c);
}

const struct vt_lsim_part vt_bank_sim = {
    .data_size = sizeof(struct vt_bank_model),
    .ini = "[fees]\ntransfer = 3\nasset = 5\n",
    .start = start,
    .predict = predict,
    .check = check,
    .drain = vt_bank_sim_drain};
