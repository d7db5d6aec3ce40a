/* SPDX-License-Identifier: Apache-2.0
 *
 * returns.c - returns the funds of an account that may not transact.
 *
 * The ledger cannot list an account's assets, and its holds may be many. The
 * governors therefore decide once, and later steps name what to move.
 */
#include "modules/permissions/internal.h"

#include "base/bytes.h"
#include "modules/bank/bank.h"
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
    vt_return_order_delete(x->store, account);
}

uint32_t vt_funds_return_admit(struct vt_exec *x, const struct vt_tx *tx,
                               const struct vt_tx_funds_return *p)
{
    if (vt_require_governor(x, tx) != VT_TX_DONE) {
        return VT_TX_NOT_GOVERNOR;
    }
    if (cancels(p)) {
        return VT_TX_DONE;
    }
    if (vt_may_transact(x, &p->account)) {
        return VT_TX_STILL_PERMITTED;
    }
    return vt_address_eq(&p->to, &p->account)
               ? VT_TX_RETURN_TO_ITSELF
               : vt_exec_check_payment(x, &p->account, &p->to, NULL);
}

uint32_t vt_funds_return_execute(struct vt_exec *x, const struct vt_tx *tx,
                                 const struct vt_tx_funds_return *p)
{
    const struct vt_return_order order = {
        p->to, (uint64_t)x->block.time_ms + VT_RETURN_LIFETIME_MS, p->reason};
    const struct vt_view topic = vt_view_of(p->account.b, VT_ADDRESS_LEN);
    const uint32_t code = vt_funds_return_admit(x, tx, p);
    struct vt_motion unused = {0};

    if (code != VT_TX_DONE || !vt_motion_approve_on(x, tx, topic, &unused)) {
        return code;
    }
    if (cancels(p)) {
        vt_return_order_delete(x->store, &p->account);
    } else {
        vt_return_order_save(x->store, &p->account, &order);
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

/* Nothing is burned, because the holder has not chosen to pay. The bank applies
 * the issuer's controls to both sides. */
static uint32_t pay(struct vt_exec *x, const struct vt_tx_return_step *p,
                    const struct vt_return_order *order)
{
    const uint32_t code =
        vt_amount_is_zero(p->amount)
            ? VT_TX_BAD_AMOUNT
            : vt_exec_check_payment(x, &p->account, &order->to, &p->asset);

    return code != VT_TX_DONE
               ? code
               : vt_bank_send(x, &p->account, &order->to, &p->asset, p->amount,
                              NULL,
                              (struct vt_posting_cause){VT_REASON_RETURN,
                                                        order->reason});
}

uint32_t vt_return_step_execute(struct vt_exec *x, const struct vt_tx *tx,
                                const struct vt_tx_return_step *p)
{
    struct vt_view holds = p->holds;
    struct vt_return_order order;
    struct vt_hold_name hold;

    if (!vt_return_order_find(x->store, x->block.time_ms, &p->account,
                              &order)) {
        return VT_TX_NO_RETURN;
    }
    if (!vt_address_eq(&tx->sender, &order.to) &&
        vt_require_governor(x, tx) != VT_TX_DONE) {
        return VT_TX_NOT_COLLECTOR;
    }
    if (vt_may_transact(x, &p->account)) {
        return VT_TX_STILL_PERMITTED;
    }
    if (p->act == VT_RETURN_PAY) {
        return pay(x, p, &order);
    }
    while (vt_hold_name_take(&holds, &hold)) {
        release(x, &p->account, &hold);
    }
    return VT_TX_DONE;
}
