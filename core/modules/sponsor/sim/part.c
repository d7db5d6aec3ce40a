/* SPDX-License-Identifier: Apache-2.0
 *
 * part.c - sponsors in the ledger simulation.
 */
#include "modules/sponsor/sponsor.h"

#include "ledger/ending.h"
#include "modules/accounts/schema.h"
#include "modules/compound/schema.h"
#include "sim/parts.h"

struct model {
    struct offer {
        uint64_t budget;
        int names_nobody, has_account;
        struct vt_address account;
    } offers[VT_LSIM_USERS];
    uint32_t version; /* of the rules, after the first epoch */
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
     "role:any|any|member",
     .run = set_terms, .rarity = 1},
    {0}};

static void name_senders(struct vt_lsim_chain *c)
{
    const struct vt_address account = vt_lsim_address(c, "account");
    struct vt_tx_sponsor_offer p = {.budget = vt_lsim_amount(c, "budget"),
                                    .account_max = vt_lsim_amount(c, "each"),
                                    .anybody = 1};

    if (vt_lsim_is(c, "for", "account")) {
        p.anybody = 0;
        p.account_count = 1;
        p.accounts = vt_view_of(account.b, sizeof account.b);
    }
    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_SPONSOR_OFFER, &p);
}

const struct vt_lsim_generator vt_sponsor_offer_generators[] = {
    {"name-sponsored",
     "by:alice|bob budget:900000000|900000000|70000000|0 each:0|0|70000000 "
     "for:anybody|account account:user",
     .run = name_senders, .rarity = 1},
    {0}};

static int is_named(struct vt_lsim_chain *c, const struct offer *offer,
                    const struct vt_address *sender)
{
    const struct model *m = vt_lsim_data(c, &vt_sponsor_sim);

    if (offer->names_nobody) {
        return (m->version != 0 ? m->version : vt_rules_version(c->rules)) <
               VT_RULES_NAMED_SPONSORED;
    }
    return !offer->has_account || vt_address_eq(&offer->account, sender);
}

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
    if (!is_named(c, &m->offers[user], &o->tx->sender)) {
        vt_lsim_violation(c, "unauthorised: %s paid a stranger's fee on %s",
                          vt_lsim_account_name(c, sponsor), c->name);
    }
    if (fee > m->offers[user].budget) {
        vt_lsim_violation(c, "beyond the budget: %s paid a fee on %s",
                          vt_lsim_account_name(c, sponsor), c->name);
    }
    m->offers[user].budget -= fee;
    vt_lsim_book(c, sponsor, &o->tx->sender, &vt_asset_gas, fee);
}

static void predict(struct vt_lsim_chain *c, const struct vt_lsim_outcome *o)
{
    struct model *m = vt_lsim_data(c, &vt_sponsor_sim);
    struct vt_tx_compound compound;
    const uint32_t user =
        vt_address_find(c->actors, VT_LSIM_USERS, &o->tx->sender);

    if (o->kind == VT_TX_SPONSOR) {
        const struct vt_tx_sponsor *p = o->payload;

        m->offers[user] = (struct offer){.budget = p->budget.lo,
                                         .names_nobody = p->role.len == 0};
    } else if (o->kind == VT_TX_SPONSOR_OFFER) {
        const struct vt_tx_sponsor_offer *p = o->payload;
        struct vt_view accounts = p->accounts;
        struct offer *offer = &m->offers[user];

        *offer = (struct offer){.budget = p->budget.lo};
        offer->has_account = vt_address_item_take(&accounts, &offer->account);
    } else if (o->kind == VT_TX_KEY_ACCEPT && user != UINT32_MAX &&
               vt_rules_version(c->rules) >= VT_RULES_GRANTS_END) {
        m->offers[user] = (struct offer){0};
    } else if (o->tx->kind == VT_TX_COMPOUND &&
               vt_tx_compound_decode(o->tx->payload, &compound) == VT_OK) {
        predict_fee(c, o, &compound.sponsor);
    }
}

static void begin_epoch(struct vt_lsim_chain *c)
{
    struct model *m = vt_lsim_data(c, &vt_sponsor_sim);

    m->version = vt_rules_version(c->new_rules);
}

const struct vt_lsim_part vt_sponsor_sim = {.data_size = sizeof(struct model),
                                            .begin_epoch = begin_epoch,
                                            .predict = predict};
