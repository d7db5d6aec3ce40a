/* SPDX-License-Identifier: Apache-2.0
 *
 * rejoin.h - when a validator that may have lost votes can vote again.
 *
 * Until then its engine gets no events, and the node follows the chain by
 * block sync. docs/recovery.md states the rules for operators. Private to
 * core/chain. Everything runs on the chain's thread.
 */
#ifndef VT_CHAIN_DRIVER_REJOIN_H
#define VT_CHAIN_DRIVER_REJOIN_H

#include "chain/chain.h"
#include "chain/epoch/epoch.h"
#include "chain/log/guard.h"

struct vt_rejoin {
    int64_t started_ms;
    uint64_t new_height; /* the first block made after it caught up; or 0 */
    uint64_t new_epoch;  /* the first epoch that began after the start; or 0 */
    uint64_t settled_ns; /* set while all validators are level; else 0 */
    uint64_t warn_at_ns;
    int has_warned; /* of the pause, so its end is logged, too */
};

/* Whether an engine that is made for this epoch now must be paused. */
int vt_rejoin_pauses(const struct vt_chain *chain,
                     const struct vt_epoch *epoch);
void vt_rejoin_start(struct vt_chain *chain);
/* Resumes voting if that is safe now. Call it after vt_quorum_update(). */
void vt_rejoin_update(struct vt_chain *chain);
/* Whether this signature could contradict a lost vote. It logs a refusal. */
int vt_rejoin_forbids(struct vt_chain *chain,
                      const struct vt_guard_position *at,
                      const struct vt_hash *message);
/* The cause of the pause and what ends it; "" when there is none. */
void vt_rejoin_describe(const struct vt_chain *chain, char out[VT_PAUSE_TEXT]);

#endif
