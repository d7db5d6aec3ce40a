/* SPDX-License-Identifier: Apache-2.0
 *
 * tx_index.h - the rows that lead from a transaction's id to its place and its
 * receipt. README.md has their format.
 * Private to core/chain/log. Thread: any.
 */
#ifndef VT_CHAIN_LOG_TX_INDEX_H
#define VT_CHAIN_LOG_TX_INDEX_H

#include "chain/log/behind.h"
#include "chain/log/logstore.h"

/* A longer value has the result of a contract's run from here on. */
#define TX_VALUE_LEN 48u

/* Writes the rows of a block. Errors stay in the writer. */
void vt_tx_index_put(struct vt_writer *w, const struct vt_behind_block *done);
/* The same for one transaction. `scratch` can hold the longest value. */
void vt_tx_index_put_one(struct vt_writer *w, const struct vt_block *block,
                         uint32_t index, const struct vt_receipt *receipt,
                         struct vt_view result, struct vt_buf *scratch);
/* Reads the value of a row. Returns VT_OK, VT_E_CORRUPT. */
vt_status vt_tx_place_decode(struct vt_view value, const struct vt_hash *id,
                             struct vt_tx_status *out);

#endif
