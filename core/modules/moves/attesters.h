/* SPDX-License-Identifier: Apache-2.0
 *
 * attesters.h - the validators whose attestations count, and their quorum.
 * Private to this module.
 */
#ifndef VT_MODULES_MOVES_ATTESTERS_H
#define VT_MODULES_MOVES_ATTESTERS_H

#include "modules/moves/internal.h"

/* What a main chain knows of a subchain; *out borrows from the store. Returns
 * VT_TX_DONE, VT_TX_NO_CHAIN or VT_TX_CHAIN_ARCHIVED. */
uint32_t vt_attesters_find(struct vt_exec *x, const struct vt_hash *chain,
                           struct vt_attesters *out);

/* The validators who agree, and all of them. */
struct vt_tally {
    uint64_t count, total_count, weight, total_weight;
};

void vt_tally_add(struct vt_tally *tally, uint64_t weight, int agrees);
/* `quorum` is an enum vt_quorum; 0 is two thirds by weight. */
int vt_tally_is_quorum(const struct vt_tally *tally, uint8_t quorum);

#endif
