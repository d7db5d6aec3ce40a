/* SPDX-License-Identifier: Apache-2.0
 *
 * inclusion.h - the Merkle paths in a transaction's proof (tx_proof.h), checked
 * against headers whose finality is the caller's concern.
 *
 * Arguments are borrowed. Each function returns VT_OK, or an error with what is
 * missing or does not fit. Thread: any.
 */
#ifndef VT_LIGHT_INCLUSION_H
#define VT_LIGHT_INCLUSION_H

#include "json/json.h"
#include "ledger/ledger.h"

/* `json` is the member `block` or `early`. *index is the position of `tx`. */
vt_status vt_inclusion_check_tx(const struct vt_json *json,
                                const struct vt_header *header,
                                const struct vt_tx *tx, uint64_t *index,
                                struct vt_err *err);
/* `json` is the member `executed`, and `next` the header in it. The caller sets
 * receipt->tx, and this fills in the rest. */
vt_status vt_inclusion_check_receipt(const struct vt_json *json,
                                     const struct vt_header *block,
                                     const struct vt_hash *block_id,
                                     const struct vt_header *next,
                                     uint64_t index, struct vt_receipt *receipt,
                                     struct vt_err *err);

#endif
