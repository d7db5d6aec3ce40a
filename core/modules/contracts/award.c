/* SPDX-License-Identifier: Apache-2.0
 *
 * award.c - the governors name a recipient for what a contract has paid to an
 * address that cannot spend, or to an immutable contract that declines it.
 *
 * Only the contract's code knows whose funds they were. Neither its owner nor
 * its caller may decide, because some contracts destroy funds in this way.
 */
#include "modules/contracts/internal.h"

#include "modules/bank/controls.h"
#include "modules/contracts/run.h"
#include "modules/governance/governance.h"

/* An owner can get the funds out, and code from older rules had no way to say
 * that it accepts them. A contract that took part in the call expects them. */
static bool is_stranded(const struct vt_run *run, const struct vt_posting *p)
{
    const struct vt_plain_payment payment = {&p->from.address, &p->to.address,
                                             &p->asset};
    struct vt_ledger_store *store = run->x->store;
    struct vt_deployment d;

    return vt_address_find(vt_address_list(vt_buf_view(&run->called)),
                           (uint32_t)(run->called.len / VT_ADDRESS_LEN),
                           payment.to) == UINT32_MAX &&
           vt_deployment_load(store, payment.to, &d) && d.has_v4_code &&
           vt_contract_is_immutable(store, payment.to) &&
           vt_contracts_declines(store, &payment);
}

/* An issuer's decisions are about the 20 bytes, so those about the contract
 * hold for this address too. No scheme can have its first byte. */
void vt_declined_address(const struct vt_address *contract,
                         struct vt_address *out)
{
    *out = *contract;
    out->b[0] = UINT8_MAX;
}

/* The recipient has not run since the payment, so it cannot have counted on the
 * funds. Left with it, they could be both spent and awarded. */
static void set_aside(struct vt_exec *x, struct vt_posting *p)
{
    const struct vt_address recipient = p->to.address;

    vt_declined_address(&recipient, &p->to.address);
    if (vt_amount_cmp(vt_bank_balance(x, &recipient, &p->asset), p->amount) >=
            0 &&
        vt_bank_force(x, &recipient, &p->to.address, &p->asset, p->amount,
                      VT_CAUSE(CONTRACT)) == VT_TX_DONE) {
        vt_undelivered_add(x, p);
    }
}

/* No recipient may make a contract's payment fail, so it is judged afterwards.
 * The postings show every way of paying, in either VM. */
void vt_run_set_declined_aside(const struct vt_run *run)
{
    const struct vt_buf *postings = &run->x->store->postings;
    const size_t end = postings->len;

    if (run->x->rules->version < VT_RULES_ADDRESSES) {
        return;
    }
    /* New postings may move the list, so only an offset lasts. */
    for (size_t at = run->posted; at < end;) {
        struct vt_view rest = vt_view_of(postings->data + at, end - at);
        struct vt_posting p;

        if (!vt_posting_take(&rest, &p)) {
            return;
        }
        at = end - rest.len;
        if ((p.cause.reason == VT_REASON_CONTRACT ||
             p.cause.reason == VT_REASON_PAYMENT) &&
            p.from.kind == VT_PARTY_ADDRESS && p.to.kind == VT_PARTY_ADDRESS &&
            p.to.address.b[0] == 0 && is_stranded(run, &p)) {
            set_aside(run->x, &p);
        }
    }
}

static struct vt_undelivered part_of(const struct vt_tx_contract_award *p)
{
    return (struct vt_undelivered){.contract = p->contract,
                                   .paid_to = p->paid_to,
                                   .asset = p->asset,
                                   .amount = p->amount};
}

uint32_t vt_contract_award_admit(struct vt_exec *x, const struct vt_tx *tx,
                                 const struct vt_tx_contract_award *p)
{
    const struct vt_undelivered part = part_of(p);

    return vt_require_governor(x, tx) != VT_TX_DONE
               ? VT_TX_NOT_GOVERNOR
               : vt_undelivered_check(x, &part, &p->to);
}

uint32_t vt_contract_award_execute(struct vt_exec *x, const struct vt_tx *tx,
                                   const struct vt_tx_contract_award *p)
{
    /* The payload begins with the three fields that name the payment. */
    const struct vt_view topic =
        vt_view_of(tx->payload.ptr, 2 * VT_ADDRESS_LEN + VT_HASH_LEN);
    const struct vt_undelivered part = part_of(p);
    uint32_t code = vt_contract_award_admit(x, tx, p);
    struct vt_motion motion = {0};
    int is_rest_left;

    if (code != VT_TX_DONE || !vt_motion_approve_on(x, tx, topic, &motion)) {
        return code;
    }
    code = vt_undelivered_redirect(x, &part, &p->to, &is_rest_left);
    if (!is_rest_left) {
        vt_motion_end(x, VT_TX_CONTRACT_AWARD, topic);
    }
    return code;
}
