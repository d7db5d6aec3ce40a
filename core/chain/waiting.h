/* SPDX-License-Identifier: Apache-2.0
 *
 * waiting.h - finds a pending transaction by its request id. Thread: chain.
 */
#ifndef VT_CHAIN_WAITING_H
#define VT_CHAIN_WAITING_H

#include "chain/chain.h"

/* Returns the id of the transaction in the mempool, or NULL. The id is borrowed
 * until the mempool changes. */
const struct vt_hash *vt_chain_waiting(const struct vt_chain *chain,
                                       const struct vt_address *sender,
                                       const struct vt_hash *request_id);

#endif
