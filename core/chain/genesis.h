/* SPDX-License-Identifier: Apache-2.0
 *
 * genesis.h - the block at height 0. Thread: any.
 */
#ifndef VT_CHAIN_GENESIS_H
#define VT_CHAIN_GENESIS_H

#include "config/chain_config.h"
#include "ledger/ledger.h"

/* The block at height 0 of this configuration and the state it stands for. */
vt_status vt_genesis_make(const struct vt_chain_config *config,
                          const struct vt_rules *rules,
                          const struct vt_hash *params,
                          struct vt_block **out_block,
                          struct vt_state **out_state, struct vt_err *err);
/* Fill what a header says about the version below it. */
void vt_header_set_state(struct vt_header *header, const struct vt_state *state,
                         const struct vt_hash *receipts_root);

#endif
