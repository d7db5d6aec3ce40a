/* SPDX-License-Identifier: Apache-2.0
 *
 * route.c - see route.h.
 */
#include "modules/moves/route.h"

#include "modules/bank/bank.h"
#include "modules/moves/internal.h"
#include "modules/moves/origin.h"

static int has_routes(const struct vt_exec *x)
{
    return x->rules->version >= 3 && x->rules->is_subchain;
}

static int find_parent(struct vt_exec *x, struct vt_vouched *out)
{
    struct vt_hash key;

    vt_fact_key(VT_FACT_PARENT, NULL, &key);
    return vt_vouched_load(x->store, &key, VT_FACT_HEIGHT, out);
}

int vt_move_route_is_parent(struct vt_exec *x, const struct vt_hash *chain)
{
    struct vt_vouched parent;

    return find_parent(x, &parent) && vt_hash_eq(&parent.state, chain);
}

/* Validators attest the parent before any state, so the parent is known by the
 * time of a claim, unless they do not run it and nothing can come from there.
 */
static uint32_t check_parent(struct vt_exec *x, const struct vt_hash *chain)
{
    struct vt_vouched parent;

    return find_parent(x, &parent) && !vt_hash_eq(&parent.state, chain)
               ? VT_TX_MOVE_ROUTE
               : VT_TX_DONE;
}

uint32_t vt_move_route_check_send(struct vt_exec *x, const struct vt_tx_move *p)
{
    struct vt_asset_origin origin;

    if (!has_routes(x)) {
        return VT_TX_DONE;
    }
    if (!vt_asset_origin_load(x->store, &p->asset, &origin)) {
        return check_parent(x, &p->chain);
    }
    return vt_hash_eq(&origin.chain, &p->chain) ? VT_TX_DONE : VT_TX_MOVE_ROUTE;
}

uint32_t vt_move_route_check_source(struct vt_exec *x,
                                    const struct vt_hash *chain)
{
    return has_routes(x) ? check_parent(x, chain) : VT_TX_DONE;
}

/* ---- the free second leg ------------------------------------------------- */

static int has_transit(const struct vt_exec *x)
{
    return x->rules->version >= 3 && !x->rules->is_subchain;
}

static void grant_free_send(struct vt_exec *x, const struct vt_address *account,
                            const struct vt_hash *asset)
{
    uint64_t count;

    vt_transit_load(x->store, account, asset, &count);
    vt_transit_save(x->store, account, asset, count + 1);
}

void vt_move_route_note_arrival(struct vt_exec *x, const struct vt_moved *moved,
                                const struct vt_hash *asset)
{
    if (has_transit(x) && vt_address_eq(&moved->to, &moved->sender)) {
        grant_free_send(x, &moved->to, asset);
    }
}

void vt_move_route_note_refund(struct vt_exec *x, const struct vt_tx_move *p,
                               const struct vt_moved *moved)
{
    struct vt_hash asset;
    uint64_t restored;

    if (has_transit(x) &&
        vt_transit_send_load(x->store, &p->chain, p->number, &asset)) {
        vt_transit_send_delete(x->store, &p->chain, p->number);
        grant_free_send(x, &moved->sender, &asset);
        vt_restored_transit_load(x->store, &moved->sender, &asset, &restored);
        vt_restored_transit_save(x->store, &moved->sender, &asset,
                                 restored + 1);
    }
}

static uint64_t free_sends(struct vt_exec *x, const struct vt_tx *tx,
                           const struct vt_tx_move *p)
{
    uint64_t count = 0;

    if (has_transit(x) && vt_move_is_send(p) && vt_amount_is_zero(tx->fee)) {
        vt_transit_load(x->store, &tx->sender, &p->asset, &count);
    }
    return count;
}

/* A send that failed would keep its right, so the funds must be there. */
int vt_move_route_is_free(struct vt_exec *x, const struct vt_tx *tx,
                          const struct vt_tx_move *p)
{
    return free_sends(x, tx, p) > 0 &&
           vt_amount_cmp(vt_bank_balance(x, &tx->sender, &p->asset),
                         p->amount) >= 0;
}

/* Returns 0 if the account has no free send that a refund has restored. */
static int use_restored_send(struct vt_exec *x,
                             const struct vt_address *account,
                             const struct vt_hash *asset)
{
    uint64_t count;

    vt_restored_transit_load(x->store, account, asset, &count);
    if (count == 1) {
        vt_restored_transit_delete(x->store, account, asset);
    } else if (count > 1) {
        vt_restored_transit_save(x->store, account, asset, count - 1);
    }
    return count > 0;
}

/* Refunds are free too, so a free send that always came back would pay for any
 * number of transactions. */
void vt_move_route_note_send(struct vt_exec *x, const struct vt_tx *tx,
                             const struct vt_tx_move *p, uint64_t number)
{
    const uint64_t count = free_sends(x, tx, p);

    if (count > 0 && !use_restored_send(x, &tx->sender, &p->asset)) {
        vt_transit_send_save(x->store, &p->chain, number, &p->asset);
    }
    if (count == 1) {
        vt_transit_delete(x->store, &tx->sender, &p->asset);
    } else if (count > 1) {
        vt_transit_save(x->store, &tx->sender, &p->asset, count - 1);
    }
}
