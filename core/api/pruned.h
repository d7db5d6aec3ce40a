/* SPDX-License-Identifier: Apache-2.0
 *
 * pruned.h - answers about data that this node has pruned: they say where to
 * ask. Read the data first and look at the retention then, because pruning goes
 * on meanwhile. Thread: any for the questions, loop for the answers.
 */
#ifndef VT_API_PRUNED_H
#define VT_API_PRUNED_H

#include "api/chains.h"
#include "api/rpc.h"
#include "chain/retention.h"

/* The question named an id, and what is pruned has no index here. */
#define VT_HEIGHT_UNKNOWN UINT64_MAX

/* All zeros in a light node. */
void vt_api_retention(const struct vt_api_chain *chain,
                      struct vt_retention *out);
/* Whether receipts of this height, and perhaps its block, are pruned. With
 * VT_HEIGHT_UNKNOWN, whether those of any height are. */
int vt_api_is_pruned(const struct vt_api_chain *chain, uint64_t height);
/* The same for the block alone. */
int vt_api_is_block_pruned(const struct vt_api_chain *chain, uint64_t height);

/* Returns 1 after failing the call, if a look-up of a transaction that ended
 * with this status and place may have missed it, because the node lacks old or
 * new blocks. `is_absent` says that an archive has searched all old ones. */
int vt_call_fail_missing_tx(struct vt_call *call,
                            const struct vt_api_chain *chain, vt_status status,
                            const struct vt_tx_status *where, int is_absent);
/* Ends a call for something that a lagging node has not found. */
void vt_call_fail_lagging(struct vt_call *call, const char *what);
/* Ends a call with VT_RPC_PRUNED. */
void vt_call_fail_pruned(struct vt_call *call, const struct vt_api_chain *chain,
                         uint64_t height);
/* Puts the members of that error's `data`. */
void vt_show_pruned(struct vt_json_maker *m, const struct vt_api_chain *chain,
                    uint64_t height);
/* Answers an HTTP request with 410 and the error as JSON. */
void vt_http_answer_pruned(struct vt_http_call *http,
                           const struct vt_api_chain *chain, uint64_t height);
/* Puts the members `retention` and `backfill` of chain.status. */
void vt_show_retention(struct vt_json_maker *m,
                       const struct vt_api_chain *chain);

#endif
