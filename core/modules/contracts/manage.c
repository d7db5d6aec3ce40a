/* SPDX-License-Identifier: Apache-2.0
 *
 * manage.c - pauses, resumes and retires contracts.
 */
#include "modules/contracts/garbage.h"

#include "modules/contracts/migration.h"
#include "modules/governance/governance.h"
#include "modules/ownership/ownership.h"

enum vt_standing vt_contracts_standing(struct vt_ledger_store *store,
                                       const struct vt_address *address)
{
    struct vt_deployment d;
    struct vt_contract c;

    if (!vt_contract_load(store, address, &c)) {
        return VT_STANDING_NONE;
    }
    vt_deployment_load(store, address, &d);
    return d.is_retired                                 ? VT_STANDING_RETIRED
           : d.paused_by_owner || d.paused_by_governors ? VT_STANDING_PAUSED
                                                        : VT_STANDING_ACTIVE;
}

/* The owner can always get its payment back, by an upgrade or by retiring. A
 * contract that runs timers spends the gas asset without any method for it, and
 * an immutable one would stop for good if nobody could refill it. */
int vt_contracts_declines(struct vt_ledger_store *store,
                          const struct vt_plain_payment *payment)
{
    struct vt_last_timer timer;
    struct vt_contract c;
    struct vt_hash code;

    return vt_contract_load(store, payment->to, &c) &&
           !vt_address_eq(&c.owner, payment->from) &&
           !vt_accepts_payments_load(store, payment->to, &code) &&
           !(payment->asset != NULL &&
             vt_hash_eq(payment->asset, &vt_asset_gas) &&
             vt_last_timer_load(store, payment->to, &timer));
}

uint32_t vt_manage_admit(struct vt_exec *x, const struct vt_tx *tx,
                         const struct vt_tx_manage *p)
{
    struct vt_contract c;

    if (!vt_contract_load(x->store, &p->contract, &c)) {
        return VT_TX_NO_CONTRACT;
    }
    return p->as_governor ? vt_require_governor(x, tx)
                          : vt_contract_require_owner(&c, &tx->sender);
}

static int is_approved(struct vt_exec *x, const struct vt_tx *tx,
                       const struct vt_address *contract)
{
    struct vt_motion motion;

    vt_pause_motion_load(x->store, contract, &motion);
    if (vt_motion_approve(x, tx, &motion)) {
        vt_pause_motion_delete(x->store, contract);
        return 1;
    }
    vt_pause_motion_save(x->store, contract, &motion);
    return 0;
}

static uint32_t change(struct vt_exec *x, const struct vt_address *contract,
                       const struct vt_deployment *d)
{
    vt_deployment_save(x->store, contract, d);
    return vt_exec_announce(x, contract);
}

/* Earlier rules let an owner pause a contract and then give it up. Whether its
 * code may run again is for the governors to decide. */
static uint32_t govern(struct vt_exec *x, const struct vt_tx_manage *p,
                       struct vt_deployment *d)
{
    struct vt_contract c;

    d->paused_by_governors = p->act == VT_MANAGE_PAUSE;
    if (p->act == VT_MANAGE_RESUME && x->rules->version >= VT_RULES_ENDINGS &&
        vt_contract_load(x->store, &p->contract, &c) &&
        vt_address_eq(&c.owner, &vt_address_black_hole)) {
        d->paused_by_owner = 0;
    }
    return change(x, &p->contract, d);
}

/* The owner pays for a migration's steps, and so may suspend them. */
static uint32_t pause_or_resume(struct vt_exec *x, const struct vt_tx_manage *p,
                                struct vt_deployment *d)
{
    d->paused_by_owner = p->act == VT_MANAGE_PAUSE;
    if (d->paused_by_governors && !d->paused_by_owner) {
        return VT_TX_FROZEN;
    }
    if (vt_contract_is_migrating(x, &p->contract)) {
        (d->paused_by_owner ? vt_migration_suspend
                            : vt_migration_start)(x, &p->contract);
    }
    return change(x, &p->contract, d);
}

static uint32_t retire(struct vt_exec *x, const struct vt_tx *tx,
                       const struct vt_tx_manage *p, struct vt_deployment *d)
{
    const struct vt_hash *assets[] = {&vt_asset_token, &vt_asset_gas,
                                      &p->asset};
    struct vt_garbage item = {.what = VT_GARBAGE_STORAGE,
                              .address = p->contract};
    struct vt_contract c;
    uint32_t code;

    /* The owner must not take the funds that the governors have frozen. */
    if (d->paused_by_governors) {
        return VT_TX_FROZEN;
    }
    if (!d->is_retired && d->is_package) {
        vt_contract_load(x->store, &p->contract, &c);
        vt_garbage_count_use(x, &c.code, -1);
        vt_garbage_count_use(x, &d->runtime, -1);
        vt_garbage_add(x, &item, 0);
    }
    vt_last_timer_delete(x->store, &p->contract);
    if (x->rules->version >= VT_RULES_ADDRESSES) {
        vt_accepts_payments_delete(x->store, &p->contract);
    }
    if (vt_contract_is_migrating(x, &p->contract)) {
        vt_contract_migration_delete(x->store, &p->contract);
    }
    vt_ownership_end_offer(x, VT_TX_CONTRACT_OWNERSHIP,
                           vt_view_of(p->contract.b, VT_ADDRESS_LEN));
    d->is_retired = 1;
    /* The modules return what they hold before the balances are read. */
    code = change(x, &p->contract, d);
    for (size_t i = 0; i < 3 && code == VT_TX_DONE; i++) {
        const struct vt_amount held =
            vt_bank_balance(x, &p->contract, assets[i]);

        if (!vt_amount_is_zero(held)) {
            code = vt_bank_send(x, &p->contract, &tx->sender, assets[i], held,
                                i == 0 ? &x->receipt.burned : NULL,
                                VT_CAUSE(CONTRACT));
        }
    }
    return code;
}

uint32_t vt_manage_execute(struct vt_exec *x, const struct vt_tx *tx,
                           const struct vt_tx_manage *p)
{
    uint32_t code = vt_manage_admit(x, tx, p);
    struct vt_deployment d;

    if (code != VT_TX_DONE) {
        return code;
    }
    vt_deployment_load(x->store, &p->contract, &d);
    if (p->act == VT_MANAGE_RETIRE) {
        code = retire(x, tx, p, &d);
    } else if (d.is_retired) {
        code = VT_TX_RETIRED;
    } else if (!p->as_governor) {
        code = pause_or_resume(x, p, &d);
    } else if (is_approved(x, tx, &p->contract)) {
        code = govern(x, p, &d);
    } else {
        /* The state root has this entry even after a vote without effect. */
        vt_deployment_save(x->store, &p->contract, &d);
    }
    return code;
}
