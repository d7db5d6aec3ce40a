/* SPDX-License-Identifier: Apache-2.0
 *
 * facts.h - what a validator tells a subchain about other chains before it
 * attests one of their states there; see modules/moves/origin.h.
 *
 * Each fact reaches `tell` as a borrowed payload for vt_chain_vouch() of the
 * subchain. A fact that cannot be read or encoded is left out.
 */
#ifndef VT_CHAIN_FACTS_H
#define VT_CHAIN_FACTS_H

#include "chain/chain.h"

struct vt_fact_listener {
    const struct vt_hash *subchain;
    const struct vt_hash *parent; /* NULL if this node does not run it */
    void (*tell)(const void *ctx, const struct vt_buf *payload);
    const void *ctx;
};

/* `block` is the newest final block of `chain`. Thread: that chain's own. */
void vt_tell_facts(const struct vt_chain *chain, const struct vt_block *block,
                   const struct vt_fact_listener *to);

#endif
