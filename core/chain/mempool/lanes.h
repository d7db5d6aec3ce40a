/* SPDX-License-Identifier: Apache-2.0
 *
 * lanes.h - whose lane takes which waiting transactions, as the engine said
 * with LANES: who gets them, and whose turn it is when that member is gone.
 * Private to core/chain. One thread.
 */
#ifndef VT_CHAIN_MEMPOOL_LANES_H
#define VT_CHAIN_MEMPOOL_LANES_H

#include <vt/consensus.h>

#include "chain/mempool/mempool.h"

/* Transactions gathered for one frame. */
struct vt_outlet {
    struct vt_buf frame; /* VT_FRAME_TXS payload */
    uint32_t count;
};

struct vt_lane_seat {
    uint32_t shard, lane;
    uint32_t lanes; /* of its shard */
    int is_up;      /* can this node reach the member? */
    struct vt_outlet out;
};

struct vt_lanes {
    uint32_t shards, count;
    uint64_t wait_ns; /* before the next lane takes a transaction; 0: never */
    struct vt_lane_seat member[];
};

/* Returns VT_E_INVALID when the seats are not those of `members` members. */
vt_status vt_lanes_new(const struct vt_eff_lanes *said, uint32_t members,
                       struct vt_lanes **out);
void vt_lanes_free(struct vt_lanes *lanes);

/* What decides about a transaction's lane; the same on all nodes. */
uint64_t vt_lane_key(struct vt_pooled *p);
/* Lanes whose turn comes before that of (shard, lane). */
uint64_t vt_lane_away(uint64_t key, const struct vt_eff_batch *own);
/* Members within reach whose turn comes before that of `member`. */
uint64_t vt_lanes_before(const struct vt_lanes *lanes, uint64_t key,
                         uint32_t member);
/* The member within reach whose turn comes first; VT_PEER_NONE: none is. */
uint32_t vt_lanes_owner(const struct vt_lanes *lanes, uint64_t key);

#endif
