/* SPDX-License-Identifier: Apache-2.0
 *
 * origin.h - where an asset comes from, and which asset a bare symbol means.
 *
 * A subchain's ledger has no register of chains. Its validators therefore
 * attest the few facts that it needs. A fact is an ordinary `vouch` of height 1
 * whose `chain` is the fact's key and whose `state` is its value, so it needs
 * the quorum of a state and works under every rule version.
 *
 * Arguments are borrowed. A failed read of a state counts as an absent entry.
 * Thread: any.
 */
#ifndef VT_MODULES_MOVES_ORIGIN_H
#define VT_MODULES_MOVES_ORIGIN_H

#include "modules/moves/moves.h"

#define VT_FACT_HEIGHT 1u

enum vt_fact {
    VT_FACT_PARENT, /* The parent's id. It has no subject. */
    VT_FACT_ISSUER, /* The chain from which the parent has an asset. */
    VT_FACT_NAME    /* A chain's registered name, padded with zeros. */
};

void vt_fact_key(enum vt_fact fact, const struct vt_hash *subject,
                 struct vt_hash *out);
/* Returns 1, with the value, once the validators have attested the fact. */
int vt_fact_get(const struct vt_state *state, enum vt_fact fact,
                const struct vt_hash *subject, struct vt_hash *out);
/* The same by the fact's key, without the value. */
int vt_fact_is_known(const struct vt_state *state, const struct vt_hash *key);

/* Returns 1, with the id here, if the token, the gas asset or a custody asset
 * of the chain of this name has this symbol and has arrived here. That chain
 * is the parent or a registered subchain. */
int vt_asset_reserved_on(const struct vt_rules *rules,
                         const struct vt_state *state, const char *chain,
                         const char *symbol, struct vt_hash *out);
/* Returns 1, with the id, if a bare symbol means an asset. The first choice is
 * the token or the gas asset, then a custody asset, then these on the parent.
 * Without a state, only the native assets are known. */
int vt_asset_reserved(const struct vt_rules *rules,
                      const struct vt_state *state, const char *symbol,
                      struct vt_hash *out);

#endif
