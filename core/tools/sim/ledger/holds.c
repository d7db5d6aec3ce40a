/* SPDX-License-Identifier: Apache-2.0
 *
 * holds.c - checks the ledger's lists of holds. The parts find the holds
 * without the modules' hooks, so the two sides are independent.
 */
#include "sim/ledger/world.h"

#define PAGES_MAX 100000u
#define READS_MAX 7u /* Short pages end at every kind of position. */

/* Sums of these differ if a hold is missing, doubled, split or changed. */
static uint64_t digest_of(uint64_t amount)
{
    uint8_t bytes[8];

    vt_put_u64(bytes, amount);
    return vt_sim_digest(vt_view_of(bytes, sizeof bytes));
}

void vt_lsim_expect_listed(struct vt_lsim_chain *c,
                           const struct vt_address *owner,
                           const struct vt_hash *asset, uint64_t amount)
{
    struct lsim_funds *funds = vt_lsim_funds_of(c, owner, asset);

    if (funds != NULL && amount > 0) {
        funds->listed += digest_of(amount);
    }
}

static void strike_off(void *ctx, const struct vt_hold *hold)
{
    struct vt_lsim_chain *c = ctx;
    struct lsim_funds *funds =
        vt_lsim_funds_of(c, &hold->beneficiary, &hold->asset);

    if (funds == NULL || hold->amount.hi != 0) {
        vt_lsim_violation(c,
                          "wrong list of holds: %s lists one of kind %s with "
                          "an impossible asset or amount",
                          c->name, hold->kind->name);
    } else {
        funds->listed -= digest_of(hold->amount.lo);
    }
}

static void check_account(struct lsim_chain *c,
                          const struct lsim_account *account,
                          struct vt_hold_search search)
{
    uint32_t pages = 0;

    search.owner = account->address;
    do {
        search.reads_left = 1 + (size_t)((c->shown.height + pages) % READS_MAX);
    } while (vt_holds_list(&search) && ++pages < PAGES_MAX);
    for (uint32_t i = 0; i < c->shown.asset_count; i++) {
        if (account->funds[i].listed != 0) {
            vt_lsim_violation(&c->shown,
                              "wrong list of holds: those of %s in %s on %s "
                              "differ from the model",
                              account->name, c->shown.assets[i].name,
                              c->shown.name);
        }
    }
}

void vt_lsim_check_holds(struct lsim_chain *c)
{
    struct vt_hold_peer peers[VT_LSIM_CHAINS_MAX];
    struct vt_hold_search search = {.store = &c->store,
                                    .chain_id = c->shown.id,
                                    .peers = peers,
                                    .handle = strike_off,
                                    .ctx = &c->shown};

    for (uint32_t i = 0; i < c->world->chain_count; i++) {
        const struct lsim_chain *other = &c->world->chains[i];

        if (other != c && !other->shown.is_closed && !c->shown.is_closed) {
            peers[search.peer_count++] = (struct vt_hold_peer){
                other->shown.id, other->shown.name, other->state};
        }
    }
    for (uint32_t i = 0; i < c->account_count; i++) {
        check_account(c, &c->accounts[i], search);
    }
}
