/* SPDX-License-Identifier: Apache-2.0
 *
 * describe.c - shows the amount of a transfer, and whom its arrival concerns.
 */
#include "base/bytes.h"
#include "modules/bank/bank.h"
#include "modules/moves/check.h"
#include "modules/moves/moves.h"

void vt_concerns_arrival(const struct vt_concerns *d,
                         const struct vt_tx_move *p)
{
    struct vt_moved moved;
    struct vt_hash root;
    struct vt_hash asset;

    if (p->act != VT_MOVE_CLAIM ||
        vt_state_proof_root(p->proof, &root) != VT_OK ||
        vt_moved_claimed(&root, &d->tx->chain_id, p, &moved) != VT_OK) {
        return;
    }
    vt_moved_asset(&p->chain, &moved.asset, &asset);
    vt_concerns_address(d, moved.to);
    vt_concerns_asset(d,
                      (moved.flags & VT_MOVED_HOME) != 0 ? moved.asset : asset);
}

void vt_describe_moved_amount(const struct vt_describe *d, const char *key,
                              struct vt_amount amount, struct vt_hash id)
{
    struct vt_asset asset = {0};
    const int is_known =
        d->state != NULL &&
        vt_asset_find(d->rules, d->state, &id, &asset) == VT_OK;

    if (is_known) {
        vt_describe_asset_symbol(d, "symbol", &id, &asset);
    }
    vt_describe_decimal(d, is_known ? key : "units", amount, asset.decimals);
}
