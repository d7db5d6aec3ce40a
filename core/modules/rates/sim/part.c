/* SPDX-License-Identifier: Apache-2.0
 *
 * part.c - feeders and their reports in the ledger simulation.
 */
#include "modules/bank/bank.h"

#include "modules/rates/rates.h"
#include "sim/parts.h"

#define DECIMALS_MAX 8u /* of the simulated assets */

struct model {
    struct vt_address feeder; /* There is at most one. */
};

static struct vt_tx_feeders terms(struct vt_lsim_chain *c,
                                  enum vt_lsim_actor feeder)
{
    return (struct vt_tx_feeders){.count = 1,
                                  .list = {c->actors[feeder].b, VT_ADDRESS_LEN},
                                  .age_max_ms = 10000,
                                  .jump_max = 6000,
                                  .pause_ms = 500};
}

static void appoint(struct vt_lsim_chain *c)
{
    const struct vt_tx_feeders p = terms(c, vt_lsim_user(c, "for"));

    (void)vt_lsim_propose(c, VT_TX_FEEDERS, &p);
}

static void vote(struct vt_lsim_chain *c)
{
    const struct vt_tx_feeders p = terms(c, vt_lsim_user(c, "for"));

    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_FEEDERS, &p);
}

/* A smallest unit of the step's asset is worth `price` of any other. */
static void put_prices(struct vt_lsim_chain *c, struct vt_tx_report *p,
                       struct vt_buf *out)
{
    for (uint32_t i = 0; i < c->asset_count && i < VT_REPORT_PRICES_MAX; i++) {
        struct vt_asset_price item = {.asset = c->assets[i].id};
        struct vt_asset asset;

        if (vt_asset_find(c->rules, c->store->parent, &item.asset, &asset) ==
                VT_OK &&
            vt_amount_mul_u64(vt_power_of_ten(VT_PRICE_DECIMALS - DECIMALS_MAX +
                                              asset.decimals),
                              vt_lsim_is(c, "asset", c->assets[i].name)
                                  ? vt_lsim_number(c, "price")
                                  : 1,
                              &item.price)) {
            (void)vt_asset_price_encode(&item, out);
            p->count++;
        }
    }
    p->prices = vt_buf_view(out);
}

static void report(struct vt_lsim_chain *c)
{
    const struct model *m = vt_lsim_data(c, &vt_rates_sim);
    const struct vt_tx_feeders first = terms(c, VT_ERIN);
    struct vt_buf prices = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_report p = {0};

    if (vt_address_eq(&m->feeder, &vt_address_black_hole)) {
        (void)vt_lsim_decide(c, VT_TX_FEEDERS, &first);
    }
    p.time_ms = vt_lsim_now_ms(c) - vt_lsim_number(c, "age");
    put_prices(c, &p, &prices);
    (void)vt_lsim_offer(
        c, vt_address_eq(&m->feeder, &c->actors[VT_FRANK]) ? VT_FRANK : VT_ERIN,
        VT_TX_REPORT, &p);
    vt_buf_fini(&prices);
}

const struct vt_lsim_generator vt_feeders_generators[] = {
    {"appoint-feeder", "for:erin|frank", .run = appoint, .rarity = 3},
    {"vote-feeder", "by:alice|bob|carol for:erin|frank", .run = vote},
    {0}};
const struct vt_lsim_generator vt_report_generators[] = {
    {"report-prices", "asset:asset price:1|2|2|3|0 age:0|0|0|60000",
     .run = report},
    {0}};

static void predict(struct vt_lsim_chain *c, const struct vt_lsim_outcome *o)
{
    struct model *m = vt_lsim_data(c, &vt_rates_sim);
    const struct vt_tx_feeders *p = o->payload;

    if (o->kind == VT_TX_FEEDERS &&
        vt_lsim_tally_governors(c, o->tx, "the feeders")) {
        m->feeder = *vt_address_list(p->list);
    } else if (o->kind == VT_TX_REPORT &&
               vt_address_eq(&o->tx->sender, &c->actors[VT_DAVE])) {
        vt_lsim_violation(c, "unauthorised: dave reported prices on %s",
                          c->name);
    }
}

static void check(struct vt_lsim_chain *c)
{
    const struct model *m = vt_lsim_data(c, &vt_rates_sim);
    struct vt_tx_feeders set;

    if (!vt_address_eq(&m->feeder, vt_feeder_set_load(c->store, &set)
                                       ? vt_address_list(set.list)
                                       : &vt_address_black_hole)) {
        vt_lsim_violation(c,
                          "votes for a feeder erased: the choice of the "
                          "majority on %s is not the feeder",
                          c->name);
    }
}

const struct vt_lsim_part vt_rates_sim = {
    .data_size = sizeof(struct model), .predict = predict, .check = check};
