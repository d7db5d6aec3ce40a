/* SPDX-License-Identifier: Apache-2.0
 *
 * attestations.h - both ends of the attestation of a chain's states. The source
 * keeps the states for proofs, and the destination queues this node's
 * attestations of them.
 *
 * A validator attests one state in each block of the destination, and a source
 * can make states faster than that. A later state proves all that an earlier
 * one does, so some may be skipped, but a quorum must skip alike. Each height
 * therefore has a rank that is the same on all nodes. Validators attest the
 * states of the highest rank first, and the source keeps those longest.
 *
 * Private to core/chain. Arguments are borrowed. Thread: the chain's own.
 */
#ifndef VT_CHAIN_DUTIES_ATTESTATIONS_H
#define VT_CHAIN_DUTIES_ATTESTATIONS_H

#include "modules/moves/moves.h"

struct vt_duties;

/* The factor is (6 + g) / 16 of the range, where g is the golden ratio's
 * fraction. High ranks so spread evenly over the heights, and also over those
 * that share a place in the ledger, which stores attested states by their
 * height modulo 16. Nodes of all releases must agree, or they attest less under
 * load. */
static inline uint64_t vt_attestation_rank(uint64_t height)
{
    return height * UINT64_C(0x69e3779b97f4a7c1);
}

/* ---- kept_states.c, on the source ---------------------------------------- */

struct vt_kept_state {
    struct vt_state *state; /* a reference */
    uint64_t height;
    int64_t time_ms;
    struct vt_hash destination;
    uint32_t outranked; /* by so many later states for that destination */
};

/* All zero is empty. */
struct vt_kept_states {
    struct vt_kept_state *items; /* the oldest first */
    size_t count, cap;
};

/* Call it for each final block, with the state after it. It keeps that state
 * for each chain on which the block asks for an attestation. Without memory it
 * keeps none, and a client asks again. */
void vt_kept_states_note(struct vt_kept_states *kept,
                         const struct vt_block *block, struct vt_state *state);
/* Returns the newest one for that destination, or with NULL for any. The result
 * is NULL if there is none, and is borrowed until the next block. */
const struct vt_kept_state *vt_kept_states_newest(
    const struct vt_kept_states *kept, const struct vt_hash *destination);
/* Returns the state after this height, likewise borrowed, or NULL. */
struct vt_state *vt_kept_states_find(const struct vt_kept_states *kept,
                                     uint64_t height);
void vt_kept_states_fini(struct vt_kept_states *kept);

/* ---- attestations.c, on the destination ---------------------------------- */

/* All zero is empty. */
struct vt_attestations {
    struct vt_attestation_source *sources;
    size_t count, cap;
    uint64_t last_turn;
};

/* Returns as vt_say(), for the payload of a `vouch`. */
uint32_t vt_attestations_say(struct vt_duties *duties, struct vt_view payload);
/* Sends the attestation whose turn it is. Returns 0 if the ledger wants none.
 */
int vt_attestations_send(struct vt_duties *duties);
/* Queues the payload of a `vouch`, unless it is malformed or memory lacks. */
void vt_attestations_add(struct vt_duties *duties, struct vt_view payload);
/* The subchain has this root, which its parent accepted, in its history. */
void vt_attestations_confirm(struct vt_attestations *queue,
                             const struct vt_hash *chain,
                             const struct vt_hash *root);
void vt_attestations_fini(struct vt_attestations *queue);

#endif
