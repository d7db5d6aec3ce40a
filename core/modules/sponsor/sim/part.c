/* SPDX-License-Identifier: Apache-2.0
 *
 * part.c - sponsors in the ledger simulation.
 */
#include "modules/compound/schema.h"

#include "ledger/ending.h"
#include "modules/accounts/schema.h"
#include "sim/parts.h"

struct model {
    uint64_t budgets[VT_LSIM_USERS];
};

static void set_terms(struct vt_lsim_chain *c)
{
    const struct vt_tx_sponsor p = {
        .budget = vt_lsim_amount(c, "budget"),
        .account_max = vt_lsim_amount(c, "each"),
        .role = vt_view_str(vt_lsim_is(c, "role", "any") ? "" : "member")};

    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_SPONSOR, &p);
}

const struct vt_lsim_generator vt_sponsor_generators[] = {
    {"set-sponsorship",
     "by:alice|bob budget:900000000|900000000|70000000|0 each:0|0|70000000 "
     "role:any|any|any|member",
     .run = set_terms, .rarity = 1},
    {0}};

/* A sponsor also pays for a transaction that fails. */
static void predict_fee(struct vt_lsim_chain *c,
                        const struct vt_lsim_outcome *o,
                        const struct vt_address *sponsor)
{
    const uint32_t user = vt_address_find(c->actors, VT_LSIM_USERS, sponsor);
    struct model *m = vt_lsim_data(c, &vt_sponsor_sim);
    const uint64_t fee = o->receipt->fee.lo;

    if (user == UINT32_MAX) {
        return;
    }
    if (fee > m->budgets[user]) {
        vt_lsim_violation(c, "beyond the budget: %s paid a fee on %s",
                          vt_lsim_account_name(c, sponsor), c->name);
    }
    m->budgets[user] -= fee;
    vt_lsim_book(c, sponsor, &o->tx->sender, &vt_asset_gas, fee);
}

static void predict(struct vt_lsim_chain *c, const struct vt_lsim_outcome *o)
{
    struct model *m = vt_lsim_data(c, &vt_sponsor_sim);
    const uint32_t sender =
        vt_address_find(c->actors, VT_LSIM_USERS, &o->tx->sender);
    struct vt_tx_compound compound;

    if (o->kind == VT_TX_SPONSOR) {
        const struct vt_tx_sponsor *p = o->payload;

        m->budgets[sender] = p->budget.lo;
    } else if (o->kind == VT_TX_KEY_ACCEPT && sender != UINT32_MAX &&
               vt_rules_version(c->rules) >= VT_RULES_GRANTS_END) {
        m->budgets[sender] = 0;
    } else if (o->tx->kind == VT_TX_COMPOUND &&
               vt_tx_compound_decode(o->tx->payload, &compound) == VT_OK) {
        predict_fee(c, o, &compound.sponsor);
    }
}

const struct vt_lsim_part vt_sponsor_sim = {.data_size = sizeof(struct model),
                                            .predict = predict};
