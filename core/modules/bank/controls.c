/* SPDX-License-Identifier: Apache-2.0
 *
 * controls.c - decides whom an asset's controls stop. issuer.c changes them.
 */
#include "modules/bank/controls.h"

#include "modules/bank/internal.h"

#include <stdio.h>

enum side { SENDER, RECIPIENT, PAID_BY_CONTRACT };

const char *vt_control_name(uint32_t control)
{
    return control == VT_CONTROL_FREEZE      ? "freeze"
           : control == VT_CONTROL_CLAWBACK  ? "clawback"
           : control == VT_CONTROL_ALLOWLIST ? "allowlist"
                                             : "pause";
}

int vt_controls_load(struct vt_exec *x, const struct vt_hash *asset,
                     struct vt_asset_controls *out)
{
    if (x->rules->version < VT_RULES_CONTROLS || vt_asset_is_native(asset)) {
        *out = (struct vt_asset_controls){0};
        return 0;
    }
    return vt_asset_controls_load(x->store, asset, out);
}

int vt_asset_is_home(const struct vt_hash *id, const struct vt_asset *asset)
{
    struct vt_hash registered;

    vt_asset_id(&asset->issuer, vt_view_str(asset->symbol), &registered);
    return vt_hash_eq(id, &registered) && !vt_address_is_void(&asset->issuer);
}

/* The asset's own entry keeps the first issuer, from which its id derives. */
int vt_asset_is_issuer(struct vt_exec *x, const struct vt_hash *id,
                       const struct vt_asset *asset,
                       const struct vt_address *account)
{
    struct vt_asset_controls controls;

    return vt_address_eq(account, vt_controls_load(x, id, &controls) &&
                                          vt_asset_is_home(id, asset)
                                      ? &controls.issuer
                                      : &asset->issuer);
}

static uint32_t judge(const struct vt_asset_controls *c,
                      const struct vt_asset_holder *holder, enum side side)
{
    const int has_allowlist = (c->controls & VT_CONTROL_ALLOWLIST) != 0;

    if (c->is_paused) {
        return VT_TX_TRANSFERS_PAUSED;
    }
    if (side == PAID_BY_CONTRACT) {
        return has_allowlist && holder->listing == VT_LISTING_UNLISTED
                   ? VT_TX_RECIPIENT_NOT_ALLOWED
                   : VT_TX_DONE;
    }
    if ((c->controls & VT_CONTROL_FREEZE) != 0 && holder->is_frozen) {
        return side == SENDER ? VT_TX_SENDER_FROZEN : VT_TX_RECIPIENT_FROZEN;
    }
    if (has_allowlist && holder->listing != VT_LISTING_ALLOWED) {
        return side == SENDER ? VT_TX_SENDER_NOT_ALLOWED
                              : VT_TX_RECIPIENT_NOT_ALLOWED;
    }
    return VT_TX_DONE;
}

static uint32_t check_side(struct vt_exec *x, const struct vt_hash *asset,
                           const struct vt_asset_controls *c,
                           const struct vt_address *address, enum side side)
{
    struct vt_asset_holder holder = {0};

    if ((c->controls & (VT_CONTROL_FREEZE | VT_CONTROL_ALLOWLIST)) != 0) {
        vt_asset_holder_load(x->store, asset, address, &holder);
    }
    return judge(c, &holder, side);
}

uint32_t vt_controls_may_send(struct vt_exec *x, const struct vt_address *from,
                              const struct vt_hash *asset)
{
    struct vt_asset_controls c;

    return vt_controls_load(x, asset, &c)
               ? check_side(x, asset, &c, from, SENDER)
               : VT_TX_DONE;
}

uint32_t vt_controls_may_receive(struct vt_exec *x, const struct vt_address *to,
                                 const struct vt_hash *asset)
{
    struct vt_asset_controls c;

    return vt_controls_load(x, asset, &c)
               ? check_side(x, asset, &c, to, RECIPIENT)
               : VT_TX_DONE;
}

int vt_address_is_module_account(struct vt_exec *x,
                                 const struct vt_address *address)
{
    return !vt_scheme_may_sign(x->rules, address->b[0]) &&
           vt_address_standing(x->store, address) == VT_STANDING_NONE &&
           vt_exec_check_recipient(x, address) != VT_TX_DONE;
}

uint32_t vt_controls_check(struct vt_exec *x, const struct vt_address *from,
                           const struct vt_address *to,
                           const struct vt_hash *asset, int is_payment)
{
    struct vt_asset_controls c;
    uint32_t code;

    if (!vt_controls_load(x, asset, &c) || c.controls == 0 ||
        (!is_payment && vt_address_is_module_account(x, from))) {
        return VT_TX_DONE;
    }
    code = check_side(x, asset, &c, from, SENDER);
    if (code != VT_TX_DONE ||
        (!is_payment && vt_address_is_module_account(x, to))) {
        return code;
    }
    return check_side(x, asset, &c, to,
                      is_payment && vt_address_standing(x->store, from) !=
                                        VT_STANDING_NONE
                          ? PAID_BY_CONTRACT
                          : RECIPIENT);
}

void vt_controls_end_holds(struct vt_exec *x, const struct vt_address *owner,
                           const struct vt_hash *asset,
                           const struct vt_amount *needed)
{
    for (size_t i = 0; i < vt_ledger_module_count; i++) {
        if (vt_ledger_modules[i].end_holds != NULL) {
            vt_ledger_modules[i].end_holds(x, owner, asset, needed);
        }
    }
}

/* ---- JSON ---------------------------------------------------------------- */

void vt_describe_controls(const struct vt_describe *d, const char *key,
                          uint32_t controls)
{
    vt_json_open_array(d->json, key);
    for (uint32_t control = 1; control <= VT_CONTROLS_ALL; control *= 2) {
        if ((controls & control) != 0) {
            vt_json_put_text(d->json, NULL, vt_control_name(control));
        }
    }
    vt_json_close(d->json);
}

void vt_describe_asset_roles(const struct vt_describe *d,
                             const struct vt_asset_controls *controls)
{
    vt_describe_controls(d, "controls", controls->controls);
    for (uint32_t control = 1; control <= VT_CONTROLS_ALL; control *= 2) {
        char key[32];

        if ((controls->controls & control) != 0) {
            (void)snprintf(key, sizeof key, "%s_role",
                           vt_control_name(control));
            vt_describe_address(d, key, vt_controls_role(controls, control));
        }
    }
    if ((controls->controls & VT_CONTROL_PAUSE) != 0) {
        vt_describe_bool(d, "paused", controls->is_paused);
    }
    if (controls->is_paused) {
        vt_describe_name(d, "pause_reason", controls->pause_reason);
    }
    if (!vt_address_eq(&controls->offered_to, &vt_address_black_hole)) {
        vt_describe_address(d, "offered_to", controls->offered_to);
    }
}

void vt_describe_holder(const struct vt_describe *d,
                        const struct vt_asset_controls *controls,
                        const struct vt_asset_holder *holder)
{
    const uint32_t code = judge(controls, holder, SENDER);
    const int is_frozen = code == VT_TX_SENDER_FROZEN;

    if (controls->controls != 0) {
        vt_describe_controls(d, "controls", controls->controls);
    }
    if (code != VT_TX_DONE) {
        vt_describe_name(d, "restriction",
                         controls->is_paused ? "paused"
                         : is_frozen         ? "frozen"
                                             : "not_allowed");
        vt_describe_name(d, "restriction_reason",
                         controls->is_paused ? controls->pause_reason
                         : is_frozen         ? holder->freeze_reason
                                             : holder->listing_reason);
    }
}

void vt_describe_restriction(const struct vt_describe *d,
                             const struct vt_address *owner,
                             const struct vt_hash *asset)
{
    struct vt_asset_controls c;
    struct vt_asset_holder holder;

    if (!vt_asset_is_native(asset) &&
        vt_asset_controls_get(d->state, asset, &c) == VT_OK) {
        (void)vt_asset_holder_get(d->state, asset, owner, &holder);
        vt_describe_holder(d, &c, &holder);
    }
}
