/* SPDX-License-Identifier: Apache-2.0
 *
 * compound.c - checks the actions of a transaction, and finds who pays for it.
 * The contracts module runs them, because they share its gas and its limits.
 */
#include "modules/compound/compound.h"

#include "ledger/missing.h"
#include "modules/compound/internal.h"
#include "modules/contracts/contracts.h"
#include "modules/permissions/permissions.h"
#include "modules/sponsor/sponsor.h"

static int is_nobody(const struct vt_address *address)
{
    return vt_address_eq(address, &vt_address_black_hole);
}

int vt_compound_take(const struct vt_tx *tx, struct vt_view *actions,
                     struct vt_tx *out)
{
    struct vt_action action;

    if (!vt_action_take(actions, &action)) {
        return 0;
    }
    *out = *tx;
    out->kind = action.kind;
    out->payload = action.payload;
    return 1;
}

int vt_tx_is_sponsored(const struct vt_tx *tx)
{
    struct vt_tx_compound p;

    return tx->kind == VT_TX_COMPOUND &&
           vt_tx_compound_decode(tx->payload, &p) == VT_OK &&
           !is_nobody(&p.sponsor);
}

int vt_tx_or_action_has_flag(const struct vt_tx *tx, uint32_t flag)
{
    struct vt_tx_compound p;
    struct vt_tx action;

    if (tx->kind == VT_TX_COMPOUND &&
        vt_tx_compound_decode(tx->payload, &p) == VT_OK) {
        while (vt_compound_take(tx, &p.actions, &action)) {
            if (vt_tx_has_flag(&action, VT_KIND_ACTION) &&
                vt_tx_has_flag(&action, flag)) {
                return 1;
            }
        }
    }
    return vt_tx_has_flag(tx, flag);
}

struct vt_amount vt_compound_charge(const struct vt_rules *rules,
                                    const struct vt_tx *tx)
{
    struct vt_amount sum = {0, 0};
    struct vt_tx_compound p;
    struct vt_tx action;

    if (vt_tx_compound_decode(tx->payload, &p) != VT_OK) {
        return sum;
    }
    while (vt_compound_take(tx, &p.actions, &action)) {
        if (vt_tx_has_flag(&action, VT_KIND_ACTION)) {
            sum = vt_amount_add_or_max(sum, vt_tx_charge(rules, &action));
        }
    }
    return sum;
}

static struct vt_view paid_contracts(struct vt_exec *x,
                                     const struct vt_tx *action)
{
    struct vt_view contracts = {NULL, 0};

    for (size_t i = 0; i < vt_ledger_module_count && contracts.len == 0; i++) {
        if (vt_ledger_modules[i].paid_contracts != NULL) {
            contracts = vt_ledger_modules[i].paid_contracts(x, action);
        }
    }
    return contracts;
}

/* A use fee is paid on the same terms as the call right after it, if that goes
 * to the same application. */
static struct vt_address callee_of(struct vt_exec *x,
                                   const struct vt_tx *action,
                                   struct vt_view rest)
{
    struct vt_view contracts = paid_contracts(x, action);
    struct vt_address contract;
    struct vt_tx next;

    if (contracts.len > 0 && vt_compound_take(action, &rest, &next)) {
        const struct vt_address callee = vt_action_callee(&next);

        while (vt_address_item_take(&contracts, &contract)) {
            if (vt_address_eq(&contract, &callee)) {
                return callee;
            }
        }
    }
    return vt_action_callee(action);
}

uint32_t vt_compound_choose_payer(struct vt_exec *x, const struct vt_tx *tx,
                                  const struct vt_tx_compound *p)
{
    struct vt_address callees[VT_ACTIONS_MAX];
    struct vt_view list = p->actions;
    struct vt_tx action;
    uint32_t count = 0;

    /* This hook runs first, and the fee depends on every action. */
    while (vt_compound_take(tx, &list, &action)) {
        if (vt_exec_lacks(x, vt_missing_kind(action.kind))) {
            return VT_TX_NODE_FAILURE;
        }
    }
    if (is_nobody(&p->sponsor)) {
        return VT_TX_DONE;
    }
    list = p->actions;
    while (vt_compound_take(tx, &list, &action)) {
        callees[count++] = callee_of(x, &action, list);
    }
    x->payer = p->sponsor;
    return vt_sponsor_check(x, &p->sponsor, tx, callees, count);
}

uint32_t vt_compound_settle(struct vt_exec *x, const struct vt_tx *tx,
                            const struct vt_tx_compound *p)
{
    if (!is_nobody(&p->sponsor)) {
        vt_sponsor_count(x, &p->sponsor, &tx->sender, x->receipt.fee);
    }
    return VT_TX_DONE;
}

uint32_t vt_compound_needs(struct vt_exec *x, const struct vt_tx *tx,
                           const struct vt_tx_compound *p)
{
    struct vt_view list = p->actions;
    uint32_t needs = VT_MAY_TRANSACT;
    struct vt_tx action;

    while (vt_compound_take(tx, &list, &action)) {
        if (vt_tx_has_flag(&action, VT_KIND_ACTION)) {
            needs |= vt_permissions_needed(x, &action);
        }
    }
    return needs;
}

uint32_t vt_compound_admit(struct vt_exec *x, const struct vt_tx *tx,
                           const struct vt_tx_compound *p)
{
    struct vt_view list = p->actions;
    struct vt_tx action;

    while (vt_compound_take(tx, &list, &action)) {
        const struct vt_address callee = vt_action_callee(&action);

        if (!vt_tx_is_action(x->rules, &action) ||
            (action.kind == VT_TX_INVOKE && is_nobody(&callee))) {
            return VT_TX_NOT_ACTION;
        }
    }
    return tx->gas_limit > x->rules->block_gas ? VT_TX_GAS_LIMIT : VT_TX_DONE;
}

uint32_t vt_compound_execute(struct vt_exec *x, const struct vt_tx *tx,
                             const struct vt_tx_compound *p)
{
    const uint32_t code = vt_compound_admit(x, tx, p);
    struct vt_tx actions[VT_ACTIONS_MAX];
    struct vt_view list = p->actions;

    if (code != VT_TX_DONE) {
        return code;
    }
    for (uint32_t i = 0; i < p->count; i++) {
        (void)vt_compound_take(tx, &list, &actions[i]);
    }
    return vt_actions_run(x, actions, p->count);
}
