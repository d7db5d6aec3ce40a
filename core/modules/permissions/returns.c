/* SPDX-License-Identifier: Apache-2.0
 *
 * returns.c - returns the funds of an account that may not transact.
 *
 * The ledger cannot list an account's assets, and its holds may be many. The
 * governors therefore decide once, and later steps name what to move.
 */
#include "modules/permissions/internal.h"

#include <vt/signature.h>

#include "base/bytes.h"
#include "modules/bank/controls.h"
#include "modules/certificates/certificates.h"
#include "modules/governance/governance.h"

static int cancels(const struct vt_tx_funds_return *p)
{
    return vt_address_eq(&p->to, &vt_address_black_hole);
}

int vt_return_order_find(struct vt_ledger_store *store, int64_t time_ms,
                         const struct vt_address *account,
                         struct vt_return_order *out)
{
    return vt_return_order_load(store, account, out) &&
           (uint64_t)time_ms < out->until_ms;
}

void vt_return_order_end(struct vt_exec *x, const struct vt_address *account)
{
    struct vt_forms forms;

    vt_forms_load(x->rules, x->store, account, &forms);
    for (uint32_t i = 0; i < forms.count; i++) {
        vt_return_order_delete(x->store, &forms.items[i]);
    }
}

/* A decision covers all forms of an address. Until the named one has signed,
 * another may be the real account, and its permission then counts. Only the
 * Ethereum form lists those of all schemes. */
static bool is_permitted(struct vt_exec *x, const struct vt_address *account)
{
    struct vt_forms forms;

    vt_forms_load(x->rules, x->store, account, &forms);
    if (forms.count > 1 && account->b[0] != VT_SCHEME_SECP256K1) {
        const struct vt_address alias = forms.items[1];

        vt_forms_load(x->rules, x->store, &alias, &forms);
    }
    for (uint32_t i = 0;
         i < forms.count && !vt_address_has_signed(x->store, account); i++) {
        const struct vt_address *form = &forms.items[i];

        if (vt_may_transact(x, form) &&
            (vt_address_has_signed(x->store, form) ||
             vt_participant_roles(x->store, form, x->block.time_ms).len > 0 ||
             vt_permissions_exemption(vt_policy_of(x), x->store, form) !=
                 NULL)) {
            return true;
        }
    }
    return vt_may_transact(x, account);
}

uint32_t vt_funds_return_admit(struct vt_exec *x, const struct vt_tx *tx,
                               const struct vt_tx_funds_return *p)
{
    const struct vt_address account = vt_exec_account(x, &p->account);

    if (vt_require_governor(x, tx) != VT_TX_DONE) {
        return VT_TX_NOT_GOVERNOR;
    }
    if (cancels(p)) {
        return VT_TX_DONE;
    }
    if (is_permitted(x, &account)) {
        return VT_TX_STILL_PERMITTED;
    }
    if (x->rules->version < VT_RULES_ADDRESSES
            ? vt_address_eq(&p->to, &account)
            : vt_address_may_be_same(&p->to, &account)) {
        return VT_TX_RETURN_TO_ITSELF;
    }
    return vt_exec_check_payment(x, &account, &p->to, NULL);
}

uint32_t vt_funds_return_execute(struct vt_exec *x, const struct vt_tx *tx,
                                 const struct vt_tx_funds_return *p)
{
    const struct vt_return_order order = {
        p->to, (uint64_t)x->block.time_ms + VT_RETURN_LIFETIME_MS, p->reason};
    const struct vt_address account = vt_exec_account(x, &p->account);
    const struct vt_view topic = vt_view_of(account.b, VT_ADDRESS_LEN);
    const uint32_t code = vt_funds_return_admit(x, tx, p);
    struct vt_motion unused = {0};

    if (code != VT_TX_DONE || !vt_motion_approve_on(x, tx, topic, &unused)) {
        return code;
    }
    if (cancels(p)) {
        vt_return_order_delete(x->store, &account);
    } else {
        vt_return_order_save(x->store, &account, &order);
    }
    return VT_TX_DONE;
}

/* A hold may have ended since it was listed, which must not stop the others. */
static void release(struct vt_exec *x, const struct vt_address *owner,
                    const struct vt_hold_name *hold)
{
    const struct vt_tx as_owner = {.sender = *owner};

    for (size_t i = 0; i < vt_ledger_module_count; i++) {
        vt_take_exit_hook *take_exit = vt_ledger_modules[i].take_exit;
        const size_t savepoint = vt_store_savepoint(x->store);

        if (take_exit != NULL &&
            take_exit(x, &as_owner, hold->kind, hold->number, &hold->hash) !=
                VT_TX_DONE) {
            vt_store_rollback(x->store, savepoint);
        }
    }
}

/* Brings in what the account's other forms hold, unless the issuer has stopped
 * one of them. */
static void gather(struct vt_exec *x, const struct vt_address *account,
                   const struct vt_hash *asset)
{
    struct vt_forms forms;

    vt_forms_load(x->rules, x->store, account, &forms);
    for (uint32_t i = 1; i < forms.count; i++) {
        const struct vt_address *form = &forms.items[i];
        const struct vt_amount held = vt_bank_balance(x, form, asset);

        if (!vt_amount_is_zero(held) &&
            vt_controls_may_send(x, form, asset) == VT_TX_DONE) {
            (void)vt_bank_force(x, form, account, asset, held,
                                VT_CAUSE(TRANSFER));
        }
    }
}

/* Nothing is burned, because the holder has not chosen to pay. The bank applies
 * the issuer's controls to both sides. */
static uint32_t pay(struct vt_exec *x, const struct vt_address *account,
                    const struct vt_tx_return_step *p,
                    const struct vt_return_order *order)
{
    const uint32_t code =
        vt_amount_is_zero(p->amount)
            ? VT_TX_BAD_AMOUNT
            : vt_exec_check_payment(x, account, &order->to, &p->asset);

    if (code != VT_TX_DONE) {
        return code;
    }
    gather(x, account, &p->asset);
    return vt_bank_send(
        x, account, &order->to, &p->asset, p->amount, NULL,
        (struct vt_posting_cause){VT_REASON_RETURN, order->reason});
}

uint32_t vt_return_step_execute(struct vt_exec *x, const struct vt_tx *tx,
                                const struct vt_tx_return_step *p)
{
    const struct vt_address account = vt_exec_account(x, &p->account);
    struct vt_view holds = p->holds;
    struct vt_return_order order;
    struct vt_hold_name hold;

    if (!vt_return_order_find(x->store, x->block.time_ms, &account, &order)) {
        return VT_TX_NO_RETURN;
    }
    if (!vt_address_eq(&tx->sender, &order.to) &&
        vt_require_governor(x, tx) != VT_TX_DONE) {
        return VT_TX_NOT_COLLECTOR;
    }
    if (is_permitted(x, &account)) {
        return VT_TX_STILL_PERMITTED;
    }
    if (p->act == VT_RETURN_PAY) {
        return pay(x, &account, p, &order);
    }
    while (vt_hold_name_take(&holds, &hold)) {
        release(x, &account, &hold);
    }
    return VT_TX_DONE;
}
