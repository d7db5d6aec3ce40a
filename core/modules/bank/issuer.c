/* SPDX-License-Identifier: Apache-2.0
 *
 * issuer.c - the transactions of an asset's issuer and of its roles.
 */
#include <vt/signature.h>

#include "base/bytes.h"
#include "modules/bank/controls.h"
#include "modules/bank/internal.h"

static const struct vt_address nobody;

static struct vt_address *role_in(struct vt_asset_controls *c, uint32_t control)
{
    return control == VT_CONTROL_FREEZE      ? &c->freeze_role
           : control == VT_CONTROL_CLAWBACK  ? &c->clawback_role
           : control == VT_CONTROL_ALLOWLIST ? &c->allowlist_role
                                             : &c->pause_role;
}

struct vt_address vt_controls_role(const struct vt_asset_controls *controls,
                                   uint32_t control)
{
    struct vt_asset_controls c = *controls;
    const struct vt_address *role = role_in(&c, control);

    return vt_address_eq(role, &nobody) ? c.issuer : *role;
}

/* An asset without the entry has no controls, and its first issuer. */
static uint32_t load(struct vt_exec *x, const struct vt_hash *id,
                     struct vt_asset_controls *out)
{
    struct vt_asset asset;

    if (vt_controls_load(x, id, out)) {
        return VT_TX_DONE;
    }
    if (!vt_bank_asset(x, id, &asset)) {
        return VT_TX_NO_ASSET;
    }
    out->issuer = asset.issuer;
    return VT_TX_DONE;
}

/* A copy has checked the officer's key only under the address that was named,
 * so another form may have replaced its key on the issuing chain. */
static bool holds_role(struct vt_exec *x, const struct vt_hash *id,
                       const struct vt_address *role,
                       const struct vt_address *sender)
{
    struct vt_asset asset;

    return vt_address_eq(role, sender) ||
           (vt_address_names(x->rules, role, sender) &&
            vt_bank_asset(x, id, &asset) && vt_asset_is_home(id, &asset));
}

uint32_t vt_controls_authorise(struct vt_exec *x, const struct vt_hash *asset,
                               uint32_t control,
                               const struct vt_address *sender)
{
    struct vt_asset_controls c;
    const uint32_t code = load(x, asset, &c);
    const struct vt_address role = vt_controls_role(&c, control);

    return code != VT_TX_DONE                    ? code
           : (c.controls & control) == 0         ? VT_TX_NO_CONTROL
           : holds_role(x, asset, &role, sender) ? VT_TX_DONE
                                                 : VT_TX_NOT_CONTROLLER;
}

/* A role that the issuer has is stored as zero, so that it goes with the
 * ownership. A control that is gone leaves neither a role nor a pause. */
static void normalise(struct vt_asset_controls *c)
{
    for (uint32_t control = 1; control <= VT_CONTROLS_ALL; control *= 2) {
        struct vt_address *role = role_in(c, control);

        if ((c->controls & control) == 0 || vt_address_eq(role, &c->issuer)) {
            *role = nobody;
        }
    }
    if ((c->controls & VT_CONTROL_PAUSE) == 0) {
        c->is_paused = 0;
        c->pause_reason[0] = '\0';
    }
}

void vt_controls_register(struct vt_exec *x, const struct vt_hash *asset,
                          const struct vt_asset_controls *controls)
{
    struct vt_asset_controls c = *controls;
    struct vt_asset_controls before;
    struct vt_asset_holder holder;

    if (vt_controls_load(x, asset, &before)) {
        c.controls &= before.controls;
    }
    normalise(&c);
    vt_asset_controls_save(x->store, asset, &c);
    if ((c.controls & VT_CONTROL_ALLOWLIST) != 0 &&
        !vt_address_eq(&c.issuer, &before.issuer)) {
        vt_asset_holder_load(x->store, asset, &c.issuer, &holder);
        holder.address = c.issuer;
        holder.listing = VT_LISTING_ALLOWED;
        vt_asset_holder_save(x->store, asset, &c.issuer, &holder);
    }
}

/* ---- the roles ----------------------------------------------------------- */

static uint32_t control_of(enum vt_decision_kind act)
{
    return act <= VT_DECISION_UNFREEZE   ? VT_CONTROL_FREEZE
           : act <= VT_DECISION_DISALLOW ? VT_CONTROL_ALLOWLIST
                                         : VT_CONTROL_PAUSE;
}

static void set_reason(char out[VT_CONTROL_REASON_MAX + 1], struct vt_view text)
{
    memset(out, 0, VT_CONTROL_REASON_MAX + 1);
    if (text.len > 0 && text.len <= VT_CONTROL_REASON_MAX) {
        memcpy(out, text.ptr, text.len);
    }
}

/* Anybody can make up an address with the bytes of a stopped account, but only
 * its owner can have signed for one. Stops under two forms leave the Ethereum
 * form as the one that frees. Returns 0 if the transaction must fail. */
static int name_holder(struct vt_exec *x, struct vt_asset_holder *holder,
                       const struct vt_address *address, int stops)
{
    struct vt_account account;

    if (!holder->is_frozen && (holder->listing == VT_LISTING_ALLOWED ||
                               holder->listing_reason[0] == '\0')) {
        holder->address = *address;
    } else if (stops && !vt_address_eq(&holder->address, address)) {
        holder->address.b[0] = VT_SCHEME_SECP256K1;
    }
    vt_account_load(x->store, address, &account);
    return stops || vt_address_eq(&holder->address, address) ||
           account.nonce > 0;
}

static uint32_t change_holder(struct vt_exec *x,
                              const struct vt_tx_asset_control *p)
{
    const int stops =
        p->act == VT_DECISION_FREEZE || p->act == VT_DECISION_DISALLOW;
    struct vt_asset_holder holder;
    struct vt_address form = p->address;
    int is_named;

    vt_asset_holder_load(x->store, &p->asset, &p->address, &holder);
    is_named = name_holder(x, &holder, &p->address, stops);
    if (control_of(p->act) == VT_CONTROL_FREEZE) {
        holder.is_frozen = p->act == VT_DECISION_FREEZE;
        set_reason(holder.freeze_reason, p->reason);
    } else {
        /* Contracts can pay a removed account, but not an unlisted one. */
        if (p->act == VT_DECISION_ALLOW) {
            holder.listing = VT_LISTING_ALLOWED;
        } else if (holder.listing == VT_LISTING_ALLOWED) {
            holder.listing = VT_LISTING_REMOVED;
        }
        set_reason(holder.listing_reason, p->reason);
    }
    vt_asset_holder_save(x->store, &p->asset, &p->address, &holder);
    for (form.b[0] = 0;
         stops && (form.b[0] == 0 || vt_scheme_may_sign(x->rules, form.b[0]));
         form.b[0]++) {
        vt_controls_end_holds(x, &form, &p->asset, NULL);
    }
    return is_named ? VT_TX_DONE : VT_TX_STOPPED_AS_OTHER;
}

uint32_t vt_controls_decide(struct vt_exec *x,
                            const struct vt_tx_asset_control *p)
{
    struct vt_asset_controls c;

    if (control_of(p->act) != VT_CONTROL_PAUSE) {
        return change_holder(x, p);
    }
    if (vt_controls_load(x, &p->asset, &c)) {
        c.is_paused = p->act == VT_DECISION_PAUSE;
        set_reason(c.pause_reason, p->reason);
        vt_asset_controls_save(x->store, &p->asset, &c);
    }
    return VT_TX_DONE;
}

int vt_controls_are_relayed(struct vt_exec *x, const struct vt_hash *asset)
{
    uint64_t since;

    return vt_relayed_asset_load(x->store, asset, &since);
}

void vt_controls_mark_relayed(struct vt_exec *x, const struct vt_hash *asset)
{
    if (!vt_controls_are_relayed(x, asset)) {
        vt_relayed_asset_save(x->store, asset, x->block.height);
    }
}

/* Admission is free, so it must not cancel orders as a rehearsal would. */
uint32_t vt_asset_control_admit(struct vt_exec *x, const struct vt_tx *tx,
                                const struct vt_tx_asset_control *p)
{
    return vt_controls_are_relayed(x, &p->asset)
               ? VT_TX_NOT_ISSUING_CHAIN
               : vt_controls_authorise(x, &p->asset, control_of(p->act),
                                       &tx->sender);
}

uint32_t vt_asset_control_execute(struct vt_exec *x, const struct vt_tx *tx,
                                  const struct vt_tx_asset_control *p)
{
    const uint32_t code = vt_asset_control_admit(x, tx, p);

    return code != VT_TX_DONE ? code : vt_controls_decide(x, p);
}

static struct vt_undelivered payment_of(const struct vt_tx_asset_clawback *p)
{
    return (struct vt_undelivered){.contract = p->paid_by,
                                   .paid_to = p->holder,
                                   .asset = p->asset,
                                   .amount = p->amount};
}

uint32_t vt_asset_clawback_admit(struct vt_exec *x, const struct vt_tx *tx,
                                 const struct vt_tx_asset_clawback *p)
{
    const uint32_t code =
        vt_controls_authorise(x, &p->asset, VT_CONTROL_CLAWBACK, &tx->sender);
    const struct vt_undelivered payment = payment_of(p);
    struct vt_asset_controls c;

    if (code != VT_TX_DONE) {
        return code;
    }
    if (vt_amount_is_zero(p->amount)) {
        return VT_TX_BAD_AMOUNT;
    }
    if (!vt_address_eq(&p->paid_by, &nobody)) {
        return vt_undelivered_covers(x, &payment) ? VT_TX_DONE
                                                  : VT_TX_NOT_UNDELIVERED;
    }
    vt_controls_load(x, &p->asset, &c);
    /* A module's account holds what the module owes to others. */
    return vt_address_eq(&p->holder, &c.issuer) ||
                   vt_address_is_module_account(x, &p->holder)
               ? VT_TX_NO_CLAWBACK_SOURCE
               : VT_TX_DONE;
}

uint32_t vt_asset_clawback_execute(struct vt_exec *x, const struct vt_tx *tx,
                                   const struct vt_tx_asset_clawback *p)
{
    const uint32_t code = vt_asset_clawback_admit(x, tx, p);
    const struct vt_undelivered payment = payment_of(p);
    struct vt_asset_controls c;

    if (code != VT_TX_DONE) {
        return code;
    }
    if (!vt_address_eq(&p->paid_by, &nobody)) {
        (void)vt_undelivered_lower(x, &payment);
    }
    vt_controls_load(x, &p->asset, &c);
    return vt_bank_force(
        x, &p->holder, &c.issuer, &p->asset, p->amount,
        (struct vt_posting_cause){VT_REASON_CLAWBACK, p->reason});
}

/* ---- the issuer ---------------------------------------------------------- */

/* Loads an asset of the sender that has all these controls. */
static uint32_t load_own(struct vt_exec *x, const struct vt_tx *tx,
                         const struct vt_hash *asset, uint32_t controls,
                         struct vt_asset_controls *out)
{
    const uint32_t code = load(x, asset, out);
    struct vt_asset entry;

    if (code != VT_TX_DONE || !vt_address_eq(&out->issuer, &tx->sender)) {
        return code != VT_TX_DONE ? code : VT_TX_NOT_ASSET_OWNER;
    }
    /* A copy follows its issuing chain, which would undo a change here. */
    if (!vt_bank_asset(x, asset, &entry) || !vt_asset_is_home(asset, &entry)) {
        return VT_TX_NOT_ISSUING_CHAIN;
    }
    return (out->controls & controls) == controls ? VT_TX_DONE
                                                  : VT_TX_NO_CONTROL;
}

/* All zero leaves a role to the issuer, or withdraws an offer. */
static uint32_t check_officer(struct vt_exec *x, const struct vt_address *to)
{
    return vt_address_eq(to, &nobody) ? VT_TX_DONE
                                      : vt_exec_check_signer(x, to);
}

uint32_t vt_asset_assign_execute(struct vt_exec *x, const struct vt_tx *tx,
                                 const struct vt_tx_asset_assign *p)
{
    struct vt_asset_controls c;
    const uint32_t code = load_own(x, tx, &p->asset, p->controls, &c);

    if (code != VT_TX_DONE) {
        return code;
    }
    for (uint32_t control = 1; control <= VT_CONTROLS_ALL; control *= 2) {
        if ((p->controls & control) != 0) {
            *role_in(&c, control) = p->to;
        }
    }
    vt_controls_register(x, &p->asset, &c);
    return check_officer(x, &p->to);
}

uint32_t vt_asset_renounce_execute(struct vt_exec *x, const struct vt_tx *tx,
                                   const struct vt_tx_asset_renounce *p)
{
    struct vt_asset_controls c;
    const uint32_t code = load_own(x, tx, &p->asset, p->controls, &c);

    if (code == VT_TX_DONE) {
        c.controls ^= p->controls;
        vt_controls_register(x, &p->asset, &c);
    }
    return code;
}

uint32_t vt_asset_offer_execute(struct vt_exec *x, const struct vt_tx *tx,
                                const struct vt_tx_asset_offer *p)
{
    struct vt_asset_controls c;
    const uint32_t code = load_own(x, tx, &p->asset, 0, &c);

    if (code != VT_TX_DONE) {
        return code;
    }
    c.offered_to = p->to;
    vt_controls_register(x, &p->asset, &c);
    return check_officer(x, &p->to);
}

uint32_t vt_asset_accept_execute(struct vt_exec *x, const struct vt_tx *tx,
                                 const struct vt_hash *p)
{
    struct vt_asset_controls c;

    if (!vt_controls_load(x, p, &c) ||
        !vt_address_names(x->rules, &c.offered_to, &tx->sender)) {
        return VT_TX_NO_ASSET_OFFER;
    }
    c.issuer = tx->sender;
    c.offered_to = nobody;
    vt_controls_register(x, p, &c);
    return VT_TX_DONE;
}
