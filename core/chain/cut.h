/* SPDX-License-Identifier: Apache-2.0
 *
 * cut.h - whether the stores of several chains are a consistent cut: no chain
 * relies on a block that another one lacks, so nothing has arrived on one that
 * has not left the other.
 *
 * Nothing is executed, so no plugin is needed. A chain counts up to its log's
 * last final block, also where its stored state is older. Arguments are
 * borrowed. Thread: any, while no chain uses the stores.
 */
#ifndef VT_CHAIN_CUT_H
#define VT_CHAIN_CUT_H

#include "chain/dump.h"

struct vt_cut_chain {
    const char *name;
    struct vt_store_set stores; /* of a node, or the view of a backup */
};

enum vt_conflict_kind {
    VT_CONFLICT_ARRIVAL,     /* a move has arrived that has not left */
    VT_CONFLICT_REFUND,      /* a move was refunded against a missing block */
    VT_CONFLICT_EXIT,        /* a subchain was closed at a missing block */
    VT_CONFLICT_ATTESTATION, /* moves can be claimed against a missing block */
    VT_CONFLICT_ANCHOR,      /* a missing block is anchored */
    VT_CONFLICT_FORK,        /* the attested block is of another history */
    /* No conflict: no stored root tells whether the attested block is this one,
     * because it is pruned, or the last one and above the checkpoint. */
    VT_CONFLICT_NOT_COMPARED,
    VT_CONFLICT_KINDS
};

/* `chain` relies on block `needed_height` of `other`, which ends at
 * `other_height`. */
struct vt_conflict {
    enum vt_conflict_kind kind;
    const char *chain, *other;
    uint64_t needed_height, other_height;
    struct vt_hash root; /* the attested one of a fork, or if not compared */
    uint64_t number;     /* of the move of an arrival or a refund */
    /* The move, unless the block that tells of it is pruned. */
    int has_move;
    struct vt_address sender, to;
    struct vt_amount amount;
    uint8_t decimals;
    struct vt_view symbol;
};

/* The conflict is valid during the call. */
typedef void vt_conflict_fn(void *ctx, const struct vt_conflict *conflict);

/* Reports the conflicts among up to VT_CHAINS_MAX chains; for each pair the
 * moves come first. Returns VT_OK, also if there are some; otherwise
 * VT_E_CORRUPT, VT_E_IO or VT_E_NOMEM with the chain's name. */
vt_status vt_cut_check(const struct vt_cut_chain *chains, size_t count,
                       vt_conflict_fn *report, void *ctx, struct vt_err *err);

/* ---- a running chain; thread: the chain's -------------------------------- */

/* Heights. An anchored block need not be final. */
struct vt_reliance {
    uint64_t attested, anchored;
};
/* The highest blocks of the chain `other` that this one relies on. */
void vt_chain_reliance(const struct vt_chain *chain,
                       const struct vt_hash *other, struct vt_reliance *out);
/* The highest blocks of this chain that another one may rely on. */
void vt_chain_extent(const struct vt_chain *chain, struct vt_reliance *out);

#endif
