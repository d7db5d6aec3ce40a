/* SPDX-License-Identifier: Apache-2.0
 *
 * exit_funds.c - whether any funds on this chain depend on a subchain.
 *
 * The state has no list of an account's assets. The first transfers in each
 * direction are therefore read, and the assets of later ones are recorded.
 */
#include "modules/moves/exit.h"

#include "modules/bank/bank.h"
#include "modules/moves/exit_rules.h"

#include <string.h>

#define MOVES_READ_MAX 1000u
#define LATE_ASSETS_MAX 64u

int vt_exit_came_from(struct vt_ledger_store *store,
                      const struct vt_hash *chain, const struct vt_hash *id)
{
    struct vt_asset_origin origin;

    return vt_asset_origin_load(store, id, &origin) &&
           vt_hash_eq(&origin.chain, chain);
}

int vt_exit_has_issued(struct vt_ledger_store *store,
                       const struct vt_hash *chain, const struct vt_hash *id,
                       struct vt_asset *out)
{
    return vt_exit_came_from(store, chain, id) &&
           vt_asset_load(store, id, out) && !vt_amount_is_zero(out->supply);
}

static int is_outstanding(struct vt_exec *x, const struct vt_hash *chain,
                          const struct vt_hash *id)
{
    struct vt_address escrow;
    struct vt_asset asset;

    vt_moved_escrow(chain, &escrow);
    return !vt_amount_is_zero(vt_bank_balance(x, &escrow, id)) ||
           vt_exit_has_issued(x->store, chain, id, &asset);
}

/* Refunded transfers leave gaps among those that arrived. */
static int has_late_moves(struct vt_exec *x, const struct vt_hash *chain)
{
    struct vt_moved_arrived arrived;
    uint64_t sends;
    int is_found;

    vt_moved_count_load(x->store, chain, 0, &sends);
    is_found = sends > MOVES_READ_MAX;
    for (uint64_t i = 0; i < MOVES_READ_MAX && !is_found; i++) {
        is_found = vt_moved_arrived_load(x->store, chain, MOVES_READ_MAX + i,
                                         &arrived);
    }
    return is_found;
}

void vt_exit_note_asset(struct vt_exec *x, const struct vt_hash *chain,
                        uint64_t number, const struct vt_hash *id)
{
    struct vt_hash ids[LATE_ASSETS_MAX];
    struct vt_late_assets late;
    size_t count;

    if (number < MOVES_READ_MAX || x->rules->version < VT_RULES_EXITS ||
        x->rules->is_subchain) {
        return;
    }
    if (!vt_late_assets_load(x->store, chain, &late)) {
        late =
            (struct vt_late_assets){.is_incomplete = has_late_moves(x, chain)};
    } else if (late.is_incomplete) {
        return;
    }
    for (count = 0; count < late.ids.len / VT_HASH_LEN; count++) {
        memcpy(ids[count].b, late.ids.ptr + count * VT_HASH_LEN, VT_HASH_LEN);
        if (vt_hash_eq(&ids[count], id)) {
            return;
        }
    }
    if (count == LATE_ASSETS_MAX) {
        late.is_incomplete = 1;
    } else {
        ids[count++] = *id;
    }
    late.ids = vt_view_of(ids, count * sizeof *ids);
    vt_late_assets_save(x->store, chain, &late);
}

static int has_late_funds(struct vt_exec *x, const struct vt_hash *chain)
{
    struct vt_late_assets late;
    struct vt_hash id;
    int is_found;

    if (!vt_late_assets_load(x->store, chain, &late)) {
        return has_late_moves(x, chain);
    }
    is_found = late.is_incomplete;
    for (size_t at = 0; at < late.ids.len && !is_found; at += VT_HASH_LEN) {
        memcpy(id.b, late.ids.ptr + at, VT_HASH_LEN);
        is_found = is_outstanding(x, chain, &id);
    }
    return is_found;
}

int vt_exit_has_funds(struct vt_exec *x, const struct vt_hash *chain)
{
    struct vt_moved_arrived arrived;
    struct vt_moved moved;
    int is_found = has_late_funds(x, chain);

    for (uint64_t i = 0; i < MOVES_READ_MAX && !is_found; i++) {
        is_found = (vt_moved_load(x->store, chain, i, &moved) &&
                    (moved.flags & VT_MOVED_HOME) == 0 &&
                    is_outstanding(x, chain, &moved.asset)) ||
                   (vt_moved_arrived_load(x->store, chain, i, &arrived) &&
                    is_outstanding(x, chain, &arrived.asset));
    }
    return is_found;
}
