/* SPDX-License-Identifier: Apache-2.0
 *
 * quorum.h - keeps revocations from stopping the chain, which could then not
 * even replace the validators that it has shut out. Private to this module.
 * Ownership, threads and errors are as in ledger/module.h.
 */
#ifndef VT_MODULES_CERTIFICATES_QUORUM_H
#define VT_MODULES_CERTIFICATES_QUORUM_H

#include "modules/certificates/internal.h"

#define VT_RULES_KEPT_QUORUM 4u

/* Returns VT_TX_QUORUM_NEEDS_NODE if `p` revokes a validator's only known
 * certificate, and the validators that are left are no quorum of the main
 * chain or of a subchain. It may write, to index older revocations. */
uint32_t vt_node_certificate_check(struct vt_exec *x, const struct vt_tx *tx,
                                   const struct vt_tx_certificate *p);
/* Whether `p` names a valid certificate of a node that is not known to have
 * one, such as one that older rules have recorded. */
bool vt_node_certificate_is_missed(struct vt_exec *x,
                                   const struct vt_tx_certificate *p);
/* Notes what `p` means for its node, after it has been applied. */
void vt_node_certificate_note(struct vt_exec *x,
                              const struct vt_tx_certificate *p);

#endif
