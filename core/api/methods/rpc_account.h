/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_account.h - the state and the proof of an answer. Arguments are borrowed,
 * and errors stay in the JSON maker. Thread: loop.
 */
#ifndef VT_API_METHODS_RPC_ACCOUNT_H
#define VT_API_METHODS_RPC_ACCOUNT_H

#include "api/methods.h"

/* The state to answer from, borrowed from snap, and its height; NULL when the
 * call was answered with an error. */
const struct vt_state *vt_api_choose_state(struct vt_call *call,
                                           const struct vt_snap *snap,
                                           int wants_proof, uint64_t *height);
/* The time that the next block would have. An idle chain's last block can be
 * old, so what depends on the time is judged by this. */
int64_t vt_api_next_time_ms(const struct vt_snap *snap);
/* Looks up an asset by its label or id. Returns VT_OK or VT_E_NOTFOUND.
 * Thread: any. */
vt_status vt_api_name_asset(struct vt_api_chain *chain,
                            const struct vt_state *state, const char *name,
                            struct vt_hash *id, struct vt_asset *out,
                            struct vt_err *err);
/* Looks up the parameter `asset`. Returns 0 after it has failed the call. */
int vt_api_find_asset(struct vt_call *call, const struct vt_args *args,
                      const struct vt_state *state, struct vt_hash *id,
                      struct vt_asset *out);
void vt_show_state_root(struct vt_json_maker *m, const struct vt_state *state,
                        uint64_t height);
/* key, proof and the header whose state root it leads to. */
void vt_show_state_proof(struct vt_json_maker *m, const struct vt_snap *snap,
                         enum vt_ledger_kind ledger, const struct vt_hash *key);

/* Replaces each 0x parameter by the account that it means. args may then borrow
 * from *json, which must be NULL at first and which the caller frees. Returns 0
 * after it has failed the call. */
int vt_args_name_accounts(struct vt_call *call, struct vt_args *args,
                          struct vt_json **json);

#endif
