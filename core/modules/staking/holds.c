/* SPDX-License-Identifier: Apache-2.0
 *
 * holds.c - a stake and its unbonding parts as holds.
 */
#include "base/bytes.h"
#include "modules/staking/internal.h"

_Static_assert(1 + VT_LEAVING_MAX <= VT_ENTRY_HOLDS_MAX, "all parts must fit");

static const struct vt_hold_kind staked = {
    "stake", VT_HOLD_NO_ID, "stake withdraw {amount}",
    "Its owner can start unbonding it at any time."};
static const struct vt_hold_kind unbonding = {
    "unbonding", VT_HOLD_NO_ID, "stake withdraw",
    "Its owner can collect it from the given height on."};

static void add_stake(const struct vt_stake *stake, struct vt_address owner,
                      struct vt_holds *out)
{
    struct vt_hold hold = {.kind = &staked,
                           .beneficiary = owner,
                           .asset = vt_asset_token,
                           .amount = stake->staked};

    vt_holds_add(out, hold);
    hold.kind = &unbonding;
    for (uint32_t i = 0; i < stake->leaving_count; i++) {
        hold.amount = stake->leaving[i].amount;
        hold.until_height = stake->leaving[i].free_at;
        vt_holds_add(out, hold);
    }
}

void vt_staking_holds(const struct vt_stored_entry *entry, struct vt_holds *out)
{
    struct vt_address owner = {{0}};
    struct vt_stake stake;
    struct vt_hash key;

    if (entry->ledger != VT_LEDGER_ASSET ||
        vt_stake_decode(entry->value, &stake) != VT_OK) {
        return;
    }
    if (entry->claimant != NULL) {
        vt_stake_key(entry->claimant, &key);
        owner = vt_entry_owner(entry, &key);
    }
    add_stake(&stake, owner, out);
}

void vt_staking_list_holds(struct vt_hold_search *search)
{
    struct vt_holds holds = {0};
    struct vt_stake stake;
    struct vt_view after;

    if (vt_hold_source_begin(search, 0, &after) && after.len == 0 &&
        vt_stake_load(search->store, &search->owner, &stake)) {
        add_stake(&stake, search->owner, &holds);
        (void)vt_hold_source_add(search, vt_view_of("", 1), &holds);
    }
}

uint32_t vt_staking_take_exit(struct vt_exec *x, const struct vt_tx *as_owner,
                              struct vt_view kind, uint64_t number,
                              const struct vt_hash *hash)
{
    struct vt_stake stake = {0};

    (void)number, (void)hash;
    if (vt_view_eq(kind, vt_view_str(staked.name))) {
        vt_stake_load(x->store, &as_owner->sender, &stake);
    } else if (!vt_view_eq(kind, vt_view_str(unbonding.name))) {
        return VT_TX_DONE;
    }
    return vt_unstake_execute(x, as_owner, &stake.staked);
}
