/* SPDX-License-Identifier: Apache-2.0
 *
 * namesakes.h - which assets of a chain have symbols that read alike.
 *
 * The state has no index by symbol, so a node notes the assets that it meets,
 * in one table for the process. Only labels depend on it. Arguments are
 * borrowed. Thread: any.
 */
#ifndef VT_MODULES_BANK_NAMESAKES_H
#define VT_MODULES_BANK_NAMESAKES_H

#include "ledger/state.h"
#include "modules/bank/schema.h"

/* Gives the table a secret, so that nobody can choose symbols that collide. */
void vt_namesakes_seed(const uint8_t seed[16]);
/* Notes an asset, if a user has registered it on this chain. Without memory,
 * the asset stays unknown. */
void vt_namesakes_note(const char *chain, const struct vt_state *state,
                       const struct vt_hash *id);
void vt_namesakes_forget(const char *chain);

/* Returns whether a user has registered this asset, and `state` has another
 * noted one that reads like it. */
bool vt_has_namesake(const char *chain, const struct vt_state *state,
                     const struct vt_hash *id, const struct vt_asset *asset);

#endif
