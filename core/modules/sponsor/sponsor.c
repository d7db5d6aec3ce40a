/* SPDX-License-Identifier: Apache-2.0
 *
 * sponsor.c - a sponsor's terms, and what it has paid.
 */
#include "modules/sponsor/sponsor.h"

#include "base/bytes.h"
#include "modules/bank/bank.h"
#include "modules/certificates/certificates.h"
#include "modules/permissions/permissions.h"
#include "modules/sponsor/internal.h"

/* No transaction can give this as a role. */
#define ANYBODY vt_view_str("*")

int vt_role_is_good(struct vt_view role)
{
    return vt_roles_are_good(role) && memchr(role.ptr, ',', role.len) == NULL;
}

static uint32_t set_terms(struct vt_exec *x, const struct vt_address *sponsor,
                          const struct vt_tx_sponsor_offer *p)
{
    const struct vt_sponsorship terms = {.budget = p->budget,
                                         .fee_max = p->fee_max,
                                         .account_max = p->account_max,
                                         .role = p->anybody ? ANYBODY : p->role,
                                         .contract_count = p->contract_count,
                                         .contracts = p->contracts};

    if (x->rules->version >= VT_RULES_NAMED_SPONSORED) {
        vt_sponsor_accounts_delete(x->store, sponsor);
    }
    if (vt_amount_is_zero(p->budget)) {
        vt_sponsorship_delete(x->store, sponsor);
        return VT_TX_DONE;
    }
    vt_sponsorship_save(x->store, sponsor, &terms);
    if (p->account_count > 0) {
        vt_sponsor_accounts_save(
            x->store, sponsor,
            &(struct vt_sponsor_accounts){.account_count = p->account_count,
                                          .accounts = p->accounts});
    }
    return VT_TX_DONE;
}

/* The budget is an allowance on the sponsor's own balance. */
void vt_sponsor_end_grants(struct vt_exec *x, const struct vt_address *account)
{
    vt_sponsorship_delete(x->store, account);
    vt_sponsor_accounts_delete(x->store, account);
}

uint32_t vt_sponsor_admit(struct vt_exec *x, const struct vt_tx *tx,
                          const struct vt_tx_sponsor *p)
{
    (void)tx;
    return x->rules->version >= VT_RULES_NAMED_SPONSORED && p->role.len == 0 &&
                   !vt_amount_is_zero(p->budget)
               ? VT_TX_SPONSOR_NAMES_NOBODY
               : VT_TX_DONE;
}

uint32_t vt_sponsor_execute(struct vt_exec *x, const struct vt_tx *tx,
                            const struct vt_tx_sponsor *p)
{
    const struct vt_tx_sponsor_offer offer = {.budget = p->budget,
                                              .fee_max = p->fee_max,
                                              .account_max = p->account_max,
                                              .role = p->role,
                                              .contract_count =
                                                  p->contract_count,
                                              .contracts = p->contracts};
    const uint32_t code = vt_sponsor_admit(x, tx, p);

    return code != VT_TX_DONE ? code : set_terms(x, &tx->sender, &offer);
}

uint32_t vt_sponsor_offer_execute(struct vt_exec *x, const struct vt_tx *tx,
                                  const struct vt_tx_sponsor_offer *p)
{
    return set_terms(x, &tx->sender, p);
}

/* An offer of rule version 3 without a role names nobody after the upgrade. */
static int is_named(struct vt_exec *x, const struct vt_address *sponsor,
                    const struct vt_sponsorship *terms,
                    const struct vt_address *sender)
{
    struct vt_sponsor_accounts named;

    if (vt_view_eq(terms->role, ANYBODY) ||
        (terms->role.len > 0 &&
         vt_list_has_name(
             vt_signer_roles(x->rules, x->store, sender, x->block.time_ms),
             terms->role))) {
        return 1;
    }
    if (x->rules->version < VT_RULES_NAMED_SPONSORED) {
        return terms->role.len == 0;
    }
    return vt_sponsor_accounts_load(x->store, sponsor, &named) &&
           vt_address_find_named(x->rules, vt_address_list(named.accounts),
                                 named.account_count, sender) != UINT32_MAX;
}

static int pays_for(const struct vt_sponsorship *terms,
                    const struct vt_address *callee)
{
    struct vt_view list = terms->contracts;
    struct vt_address listed;

    while (vt_address_item_take(&list, &listed)) {
        if (vt_address_eq(&listed, callee)) {
            return !vt_address_eq(callee, &vt_address_black_hole);
        }
    }
    return terms->contract_count == 0;
}

static int exceeds(struct vt_amount amount, struct vt_amount limit)
{
    return !vt_amount_is_zero(limit) && vt_amount_cmp(amount, limit) > 0;
}

uint32_t vt_sponsor_check(struct vt_exec *x, const struct vt_address *sponsor,
                          const struct vt_tx *tx,
                          const struct vt_address *callees, uint32_t count)
{
    struct vt_sponsorship terms;
    struct vt_sponsored use;

    if (!vt_sponsorship_load(x->store, sponsor, &terms)) {
        return VT_TX_NO_SPONSORSHIP;
    }
    if (!vt_may_transact(x, sponsor)) {
        return VT_TX_SPONSOR_NOT_PERMITTED;
    }
    for (uint32_t i = 0; i < count; i++) {
        if (!pays_for(&terms, &callees[i])) {
            return VT_TX_NOT_SPONSORED;
        }
    }
    if (!is_named(x, sponsor, &terms, &tx->sender)) {
        return VT_TX_NOT_SPONSORED;
    }
    vt_sponsored_load(x->store, sponsor, &tx->sender, &use);
    if (exceeds(tx->fee, terms.fee_max) ||
        !vt_amount_add(use.paid, tx->fee, &use.paid) ||
        exceeds(use.paid, terms.account_max)) {
        return VT_TX_SPONSOR_LIMIT;
    }
    return vt_amount_cmp(tx->fee, terms.budget) > 0 ||
                   vt_amount_cmp(tx->fee,
                                 vt_bank_balance(x, sponsor, &vt_asset_gas)) > 0
               ? VT_TX_SPONSOR_BUDGET
               : VT_TX_DONE;
}

void vt_sponsor_count(struct vt_exec *x, const struct vt_address *sponsor,
                      const struct vt_address *account, struct vt_amount fee)
{
    struct vt_sponsorship terms;
    struct vt_sponsored use;

    /* Both results were in range for the whole fee, before its refund. */
    if (vt_sponsorship_load(x->store, sponsor, &terms)) {
        (void)!vt_amount_sub(terms.budget, fee, &terms.budget);
        vt_sponsorship_save(x->store, sponsor, &terms);
    }
    vt_sponsored_load(x->store, sponsor, account, &use);
    (void)!vt_amount_add(use.paid, fee, &use.paid);
    use.account = *account;
    use.transactions++;
    vt_sponsored_save(x->store, sponsor, account, &use);
}
