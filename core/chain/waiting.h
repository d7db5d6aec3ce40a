/* SPDX-License-Identifier: Apache-2.0
 *
 * waiting.h - finds pending transactions. Thread: chain.
 */
#ifndef VT_CHAIN_WAITING_H
#define VT_CHAIN_WAITING_H

#include "chain/chain.h"

/* Returns the id of the transaction in the mempool, or NULL. The id is borrowed
 * until the mempool changes. */
const struct vt_hash *vt_chain_waiting(const struct vt_chain *chain,
                                       const struct vt_address *sender,
                                       const struct vt_hash *request_id);
/* These borrow in the same way, and return NULL if there is none. The second
 * gives all in the order of their arrival; start with *position = 0. */
const struct vt_tx *vt_chain_waiting_tx(const struct vt_chain *chain,
                                        const struct vt_hash *id);
const struct vt_tx *vt_chain_next_waiting(const struct vt_chain *chain,
                                          size_t *position);

#endif
