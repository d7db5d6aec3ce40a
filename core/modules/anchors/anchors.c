/* SPDX-License-Identifier: Apache-2.0
 *
 * anchors.c - records the last block of another chain that each sender
 * anchored.
 */
#include "modules/anchors/internal.h"

uint32_t vt_anchor_execute(struct vt_exec *x, const struct vt_tx *tx,
                           const struct vt_tx_anchor *p)
{
    const struct vt_anchor anchor = {p->height, p->id, x->block.height};
    struct vt_anchor last;

    if (vt_hash_eq(&p->chain, &x->block.chain_id)) {
        return VT_TX_BAD_PAYLOAD;
    }
    vt_anchor_load(x->store, &p->chain, &tx->sender, &last);
    if (p->height <= last.height) {
        return VT_TX_ANCHOR_ORDER;
    }
    vt_anchor_save(x->store, &p->chain, &tx->sender, &anchor);
    return VT_TX_DONE;
}
