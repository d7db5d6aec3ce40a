/* SPDX-License-Identifier: Apache-2.0
 *
 * copies.c - see copies.h.
 */
#include "modules/moves/copies.h"

#include "base/bytes.h"
#include "ledger/salt.h"
#include "modules/moves/attesters.h"
#include "modules/moves/keys.h"
#include "modules/moves/route.h"

#include <stdio.h>

void vt_copy_register(struct vt_exec *x, const struct vt_asset_origin *origin,
                      struct vt_view symbol, uint8_t decimals,
                      struct vt_hash *out)
{
    const uint8_t *chain = origin->chain.b;
    struct vt_asset asset = {.decimals = decimals};

    vt_moved_asset(&origin->chain, &origin->asset, out);
    vt_moved_escrow(&origin->chain, &asset.issuer);
    memcpy(asset.symbol, symbol.ptr, symbol.len);
    (void)snprintf(asset.name, sizeof asset.name,
                   VT_MOVED_NAME "%02x%02x%02x%02x", chain[0], chain[1],
                   chain[2], chain[3]);
    if (vt_bank_register(x, out, &asset) == VT_TX_DONE) {
        vt_asset_origin_save(x->store, out, origin);
    }
}

int vt_copy_needs_controls(struct vt_exec *x, const struct vt_hash *asset)
{
    struct vt_asset_controls c;

    return vt_controls_load(x, asset, &c) && c.controls != 0;
}

/* ---- where an asset may go ----------------------------------------------- */

uint32_t vt_asset_destination_execute(struct vt_exec *x, const struct vt_tx *tx,
                                      const struct vt_tx_asset_destination *p)
{
    const struct vt_destination next = {p->chain,
                                        p->act == VT_DESTINATION_APPROVE};
    struct vt_destination before;
    struct vt_asset_controls c;

    if (!vt_controls_load(x, &p->asset, &c) || c.controls == 0) {
        return VT_TX_NO_CONTROL;
    }
    if (!vt_address_eq(&c.issuer, &tx->sender)) {
        return VT_TX_NOT_ASSET_OWNER;
    }
    if (vt_hash_eq(&p->chain, &x->block.chain_id)) {
        return VT_TX_BAD_PAYLOAD;
    }
    if (!next.is_approved &&
        !vt_destination_load(x->store, &p->asset, &p->chain, &before)) {
        return VT_TX_CHAIN_NOT_APPROVED;
    }
    vt_destination_save(x->store, &p->asset, &p->chain, &next);
    return VT_TX_DONE;
}

/* Controls reach neither a chain that ignores them nor a transfer under way, so
 * a holder must not be free to choose the chain or the deadline. */
static uint32_t check_way(struct vt_exec *x, const struct vt_tx_move *p)
{
    struct vt_destination destination;
    struct vt_asset_origin origin;
    const int goes_home = vt_asset_origin_load(x->store, &p->asset, &origin) &&
                          vt_hash_eq(&origin.chain, &p->chain);

    if (!goes_home &&
        !(vt_destination_load(x->store, &p->asset, &p->chain, &destination) &&
          destination.is_approved)) {
        return VT_TX_CHAIN_NOT_APPROVED;
    }
    return p->until_ms > (uint64_t)x->block.time_ms + VT_CONTROLLED_MOVE_MS_MAX
               ? VT_TX_MOVE_TOO_LONG
               : VT_TX_DONE;
}

/* ---- whom the controls stop ---------------------------------------------- */

/* What the controls of this chain say about an account. */
struct verdict {
    int is_frozen, is_barred;
};

static struct verdict judge(struct vt_exec *x, const struct vt_hash *asset,
                            const struct vt_asset_controls *c,
                            const struct vt_address *account)
{
    struct vt_asset_holder holder;

    vt_asset_holder_load(x->store, asset, account, &holder);
    return (struct verdict){
        .is_frozen = (c->controls & VT_CONTROL_FREEZE) != 0 && holder.is_frozen,
        .is_barred = (c->controls & VT_CONTROL_ALLOWLIST) != 0 &&
                     holder.listing != VT_LISTING_ALLOWED};
}

/* An account that is stopped here gets nothing on another chain either. */
uint32_t vt_copy_check_send(struct vt_exec *x, const struct vt_address *sender,
                            const struct vt_tx_move *p)
{
    struct vt_asset_controls c;
    struct verdict recipient;
    uint32_t code;

    if (!vt_controls_load(x, &p->asset, &c) || c.controls == 0) {
        return VT_TX_DONE;
    }
    code = vt_controls_may_send(x, sender, &p->asset);
    code = code != VT_TX_DONE ? code : check_way(x, p);
    recipient = judge(x, &p->asset, &c, &p->to);
    if (code != VT_TX_DONE || recipient.is_frozen) {
        return code != VT_TX_DONE ? code : VT_TX_RECIPIENT_FROZEN;
    }
    return recipient.is_barred && x->rules->version >= VT_RULES_DECISIONS
               ? VT_TX_RECIPIENT_NOT_ALLOWED
               : VT_TX_DONE;
}

/* Funds may reach a frozen account, because a clawback could not take them
 * while they are under way. Those of a frozen account may reach no other. */
static uint32_t check_payout(struct vt_exec *x, const struct vt_hash *asset,
                             const struct vt_asset_controls *c,
                             const struct vt_address *from,
                             const struct vt_address *to)
{
    const struct verdict recipient = judge(x, asset, c, to);

    if (c->is_paused) {
        return VT_TX_TRANSFERS_PAUSED;
    }
    if (recipient.is_barred) {
        return VT_TX_RECIPIENT_NOT_ALLOWED;
    }
    return !recipient.is_frozen && judge(x, asset, c, from).is_frozen
               ? VT_TX_SENDER_FROZEN
               : VT_TX_DONE;
}

uint32_t vt_copy_check_arrival(struct vt_exec *x, const struct vt_hash *chain,
                               const struct vt_moved *moved)
{
    struct vt_hash asset = moved->asset;
    struct vt_asset_controls c;

    if ((moved->flags & VT_MOVED_HOME) == 0) {
        vt_moved_asset(chain, &moved->asset, &asset);
    }
    if (vt_controls_load(x, &asset, &c)) {
        return check_payout(x, &asset, &c, &moved->sender, &moved->to);
    }
    return (moved->flags & VT_MOVED_CONTROLLED) != 0 ? VT_TX_CONTROLS_MISSING
                                                     : VT_TX_DONE;
}

/* A subchain's validators must not be able to freeze accounts here, so a freeze
 * there only makes the claim wait until the officer has repeated it. */
static uint32_t check_freeze_there(struct vt_exec *x,
                                   const struct vt_tx_exit *p,
                                   const struct vt_hash *root)
{
    struct vt_asset_holder holder = {0};
    struct vt_hash voucher;
    struct vt_view value;
    struct vt_hash key;
    int is_present = 0;

    vt_moved_asset(&x->block.chain_id, &p->asset, &voucher);
    vt_asset_holder_key(&voucher, &p->owner, &key);
    if (vt_state_check_proof(root, VT_LEDGER_LOG, &key, p->holder_proof,
                             &is_present, &value) != VT_OK ||
        (is_present && vt_asset_holder_decode(value, &holder) != VT_OK)) {
        return VT_TX_EXIT_BAD_PROOF;
    }
    return holder.is_frozen ? VT_TX_EXIT_FROZEN : VT_TX_DONE;
}

uint32_t vt_copy_check_exit(struct vt_exec *x, const struct vt_tx_exit *p,
                            const struct vt_hash *root)
{
    const struct vt_address *to = p->act == VT_EXIT_CLAIM ? &p->owner : &p->to;
    struct vt_asset_controls c;
    uint32_t code;

    if (!vt_controls_load(x, &p->asset, &c)) {
        return VT_TX_DONE;
    }
    code = check_payout(x, &p->asset, &c, root == NULL ? to : &p->owner, to);
    return code == VT_TX_DONE && root != NULL &&
                   (c.controls & VT_CONTROL_FREEZE) != 0 &&
                   !judge(x, &p->asset, &c, to).is_frozen
               ? check_freeze_there(x, p, root)
               : code;
}

/* ---- following the issuing chain ----------------------------------------- */

int vt_copy_may_follow(struct vt_exec *x, const struct vt_hash *asset,
                       const struct vt_hash *chain)
{
    const struct vt_tx_move send = {.asset = *asset, .chain = *chain};
    struct vt_asset_origin origin;
    struct vt_attesters known;

    if (vt_asset_origin_load(x->store, asset, &origin) &&
        vt_hash_eq(&origin.chain, chain)) {
        return 0;
    }
    return (x->rules->is_subchain
                ? vt_move_route_check_send(x, &send)
                : vt_attesters_find(x, chain, &known)) == VT_TX_DONE;
}

/* A copy whose holders got it without controls never gets any. A pause and the
 * issuer's place on the allowlist may have been decided before this. */
void vt_copy_follow(struct vt_exec *x, const struct vt_asset_origin *origin,
                    struct vt_view symbol, uint8_t decimals,
                    struct vt_asset_controls controls)
{
    struct vt_tx_asset_control removal = {.act = VT_DECISION_DISALLOW,
                                          .address = controls.issuer};
    struct vt_asset_controls before;
    struct vt_asset_holder issuer;
    struct vt_asset existing;
    struct vt_hash id;
    int is_first;

    vt_moved_asset(&origin->chain, &origin->asset, &id);
    is_first = !vt_controls_load(x, &id, &before);
    if (vt_asset_load(x->store, &id, &existing)) {
        controls.controls &= before.controls;
    }
    if (before.is_paused) {
        controls.is_paused = 1;
        memcpy(controls.pause_reason, before.pause_reason,
               sizeof before.pause_reason);
    }
    controls.offered_to = vt_address_black_hole;
    vt_asset_holder_load(x->store, &id, &controls.issuer, &issuer);
    vt_copy_register(x, origin, symbol, decimals, &removal.asset);
    vt_controls_register(x, &id, &controls);
    vt_controls_mark_relayed(x, &id);
    if (is_first && issuer.listing == VT_LISTING_REMOVED) {
        removal.reason = vt_view_str(issuer.listing_reason);
        (void)vt_controls_decide(x, &removal);
    }
}

struct update {
    struct vt_hash id; /* here */
    uint64_t time_ms;
    struct vt_hash root;
    struct vt_asset asset;
    struct vt_asset_controls controls;
    int is_first, is_change;
};

static uint32_t read_proofs(struct vt_exec *x,
                            const struct vt_tx_controls_sync *p,
                            struct update *out)
{
    struct vt_vouched there;
    struct vt_view controls;
    struct vt_view asset;
    struct vt_hash keys[2];
    uint32_t code;

    if (!vt_vouched_load(x->store, &p->chain, p->height % VT_VOUCHED_MAX,
                         &there) ||
        there.height != p->height) {
        return VT_TX_NOT_VOUCHED;
    }
    out->time_ms = there.time_ms;
    out->root = there.state;
    vt_asset_key(&p->asset, &keys[0]);
    vt_asset_controls_key(&p->asset, &keys[1]);
    code = vt_salt_read_proof(x, &there.state, &keys[0], p->asset_proof,
                              VT_TX_BAD_PROOF, &asset);
    if (code != VT_TX_DONE) {
        return code;
    }
    return vt_is_proven(&there.state, &keys[1], p->controls_proof, &controls) &&
                   vt_asset_decode(asset, &out->asset) == VT_OK &&
                   vt_asset_controls_decode(controls, &out->controls) == VT_OK
               ? VT_TX_DONE
               : VT_TX_BAD_PROOF;
}

static int differs(const struct vt_asset_controls *before,
                   const struct vt_asset_controls *after)
{
    int is_different = before->controls != after->controls ||
                       !vt_address_eq(&before->issuer, &after->issuer);

    for (uint32_t control = 1; control <= VT_CONTROLS_ALL; control *= 2) {
        const struct vt_address roles[] = {vt_controls_role(before, control),
                                           vt_controls_role(after, control)};

        is_different |= (after->controls & control) != 0 &&
                        !vt_address_eq(&roles[0], &roles[1]);
    }
    return is_different;
}

/* A copy has its own pause, also at first: anybody can prove an older state, in
 * which the source was paused. One whose holders got it without controls never
 * gets any. */
static void merge(struct vt_exec *x, struct update *u)
{
    struct vt_asset_controls *c = &u->controls;
    struct vt_asset_controls before;
    struct vt_asset existing;

    u->is_first = !vt_controls_load(x, &u->id, &before);
    c->offered_to = (struct vt_address){{0}};
    if (vt_asset_load(x->store, &u->id, &existing)) {
        c->controls &= before.controls;
    }
    c->is_paused = before.is_paused;
    memcpy(c->pause_reason, before.pause_reason, sizeof c->pause_reason);
    u->is_change = u->is_first || differs(&before, c);
}

/* Officers are checked when they gain a role, so a copy from before the
 * approval would keep keys that they have replaced since. A revoked approval
 * counts, because the officers must reach funds that were under way. */
static uint32_t check_approval(struct vt_exec *x, const struct update *u,
                               const struct vt_tx_controls_sync *p)
{
    struct vt_view value;
    struct vt_hash key;

    vt_destination_key(&p->asset, &x->block.chain_id, &key);
    return !u->is_first || u->controls.controls == 0 ||
                   vt_is_proven(&u->root, &key, p->destination_proof, &value)
               ? VT_TX_DONE
               : VT_TX_CHAIN_NOT_APPROVED;
}

/* Only an account that gains a role is checked, so that an officer with another
 * key here cannot keep the issuer from taking its role away. Nor can any key
 * keep controls in force that were all given up. */
static uint32_t check_officers(struct vt_exec *x, const struct update *u,
                               struct vt_view proofs)
{
    const struct vt_asset_controls *c = &u->controls;
    struct vt_asset_controls before;
    uint32_t code = VT_TX_DONE;

    (void)vt_controls_load(x, &u->id, &before);
    if (c->controls != 0 && !vt_address_eq(&before.issuer, &c->issuer)) {
        code = vt_key_check_officer(x, &u->root, &c->issuer, proofs);
    }
    for (uint32_t control = 1; control <= VT_CONTROLS_ALL; control *= 2) {
        const struct vt_address roles[] = {vt_controls_role(&before, control),
                                           vt_controls_role(c, control)};

        if (code == VT_TX_DONE && (c->controls & control) != 0 &&
            !vt_address_eq(&roles[0], &roles[1])) {
            code = vt_key_check_officer(x, &u->root, &roles[1], proofs);
        }
    }
    return code;
}

/* States are ordered by their times, because a recovery may reuse heights. */
static uint32_t prepare(struct vt_exec *x, const struct vt_tx_controls_sync *p,
                        struct update *out)
{
    struct vt_address own_escrow;
    uint64_t synced_ms;
    uint32_t code = vt_attesters_have_diverged(x, &p->chain)
                        ? VT_TX_RECOVERY_TOO_LOW
                        : vt_move_route_check_source(x, &p->chain);

    code = code != VT_TX_DONE ? code : read_proofs(x, p, out);
    if (code != VT_TX_DONE) {
        return code;
    }
    vt_moved_escrow(&x->block.chain_id, &own_escrow);
    if (vt_address_eq(&out->asset.issuer, &own_escrow) ||
        vt_hash_eq(&p->chain, &x->block.chain_id)) {
        return VT_TX_CONTROLS_FROM_COPY;
    }
    vt_moved_asset(&p->chain, &p->asset, &out->id);
    if (vt_controls_are_relayed(x, &out->id) ||
        (vt_controls_synced_load(x->store, &out->id, &synced_ms) &&
         out->time_ms <= synced_ms)) {
        return VT_TX_CONTROLS_OUTDATED;
    }
    merge(x, out);
    code = check_approval(x, out, p);
    return code != VT_TX_DONE ? code : check_officers(x, out, p->key_proofs);
}

uint32_t vt_controls_sync_execute(struct vt_exec *x, const struct vt_tx *tx,
                                  const struct vt_tx_controls_sync *p)
{
    struct update u;
    const uint32_t code = prepare(x, p, &u);

    (void)tx;
    if (code == VT_TX_DONE) {
        vt_copy_register(x, &(struct vt_asset_origin){p->chain, p->asset},
                         vt_view_str(u.asset.symbol), u.asset.decimals, &u.id);
        vt_controls_register(x, &u.id, &u.controls);
        vt_controls_synced_save(x->store, &u.id, u.time_ms);
    }
    return code;
}

uint32_t vt_controls_sync_admit(struct vt_exec *x, const struct vt_tx *tx,
                                const struct vt_tx_controls_sync *p)
{
    struct update u;

    (void)tx;
    return prepare(x, p, &u);
}

/* One that changes nothing still shuts out older states, but at a fee. */
uint32_t vt_controls_sync_waive_fee(struct vt_exec *x, const struct vt_tx *tx,
                                    const struct vt_tx_controls_sync *p)
{
    struct update u;
    const uint32_t code = prepare(x, p, &u);

    (void)tx;
    return code == VT_TX_DONE && !u.is_change ? VT_TX_FEE_TOO_LOW : code;
}
