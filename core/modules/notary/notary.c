/* SPDX-License-Identifier: Apache-2.0
 *
 * notary.c - keeps the first record of each document.
 */
#include "modules/notary/internal.h"

/* A node runs this before it accepts the transaction, so a sender who comes
 * second pays nothing, unless the first record was still pending. */
uint32_t vt_notarize_admit(struct vt_exec *x, const struct vt_tx *tx,
                           const struct vt_tx_notarize *p)
{
    struct vt_document first;

    (void)tx;
    return vt_document_load(x->store, &p->hash, &first) ? VT_TX_ALREADY_RECORDED
                                                        : VT_TX_DONE;
}

uint32_t vt_notarize_execute(struct vt_exec *x, const struct vt_tx *tx,
                             const struct vt_tx_notarize *p)
{
    const uint64_t height = x->block.height;
    const struct vt_document document = {tx->sender, height,
                                         (uint64_t)x->block.time_ms, p->note};
    const struct vt_document_by_sender listed = {height, p->hash};
    const uint32_t code = vt_notarize_admit(x, tx, p);

    if (code == VT_TX_DONE) {
        vt_document_save(x->store, &p->hash, &document);
        vt_document_by_sender_save(x->store, &tx->sender, height, &p->hash,
                                   &listed);
    }
    return code;
}
