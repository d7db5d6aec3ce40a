/* SPDX-License-Identifier: Apache-2.0
 *
 * fork.h - two different final blocks at one height. docs/recovery.md explains
 * what stops then, and the way on.
 */
#ifndef VT_CHAIN_FORK_H
#define VT_CHAIN_FORK_H

#include "base/hash.h"

/* What stops because of a fork. */
enum vt_fork_effect {
    /* This node's chain. It is not ready, and refuses its clients. */
    VT_FORK_STOPS_CHAIN,
    /* Something that follows the chain and has stored a block of another
     * history, such as a cursor or an index. The chain goes on. */
    VT_FORK_STOPS_READER,
    /* Nothing here: another node has the other history, and is ignored. */
    VT_FORK_OF_PEER
};

#define VT_FORK_OTHER_SIZE 80u

struct vt_fork {
    enum vt_fork_effect effect;
    /* Who has the other block, such as "peer node2" or "cursor shop". */
    char other[VT_FORK_OTHER_SIZE];
    uint64_t height;
    int is_first;            /* the histories are known to agree below it */
    struct vt_hash id;       /* this node's block; zero if it has none there */
    struct vt_hash other_id; /* zero if it is not known */
};

#endif
