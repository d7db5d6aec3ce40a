/* SPDX-License-Identifier: Apache-2.0
 *
 * facts.h - what a validator tells a subchain about other chains when it
 * attests one of their states there; see modules/moves/origin.h.
 *
 * A list of facts is an array of struct vt_told_fact without duplicates. A fact
 * that cannot be read or does not fit is left out, and is told again later.
 * Arguments are borrowed. Thread: the chain's own.
 */
#ifndef VT_CHAIN_FACTS_H
#define VT_CHAIN_FACTS_H

#include "chain/chain.h"

struct vt_told_fact {
    struct vt_hash key, value;
};

#define VT_FACTS_BYTES_MAX (1024u * sizeof(struct vt_told_fact))
/* How many earlier transfers are looked at again, in each of two places. */
#define VT_FACTS_REVIEWED 32u

/* Appends the fact to a list, unless the list has it or is full. */
void vt_facts_add(struct vt_buf *list, const struct vt_told_fact *fact);
/* Appends the issuers of what the parent, in this state, has sent to a
 * subchain: with the newest `new_count` transfers, with some before these, and
 * with some from the place that `sample` selects. */
void vt_facts_of_transfers(const struct vt_state *state,
                           const struct vt_hash *subchain, uint64_t new_count,
                           uint64_t sample, struct vt_buf *out);
/* Appends the facts for a subchain of `parent`. `block` is the newest final
 * block of `chain`. */
void vt_tell_facts(const struct vt_chain *chain, const struct vt_block *block,
                   const struct vt_hash *subchain, const struct vt_hash *parent,
                   struct vt_buf *out);
/* Gives the subchain such a list. Its attestations begin with the next state
 * that vt_chain_vouch() brings, or with its next block. */
void vt_chain_post_facts(struct vt_chain *chain, struct vt_view list);

#endif
