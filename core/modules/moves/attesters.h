/* SPDX-License-Identifier: Apache-2.0
 *
 * attesters.h - the validators whose attestations count, and their quorum.
 * For this module, and for the check in chain/cut.h.
 */
#ifndef VT_MODULES_MOVES_ATTESTERS_H
#define VT_MODULES_MOVES_ATTESTERS_H

#include "modules/governance/governance.h"
#include "modules/moves/internal.h"
#include "modules/subchains/schema.h"

/* The enum vt_quorum that the plugins of a registration name. */
uint8_t vt_registered_quorum(struct vt_view plugins);
/* What a main chain knows of a subchain; *out borrows from the store. Returns
 * VT_TX_DONE, VT_TX_NO_CHAIN or VT_TX_CHAIN_ARCHIVED. */
uint32_t vt_attesters_find(struct vt_exec *x, const struct vt_hash *chain,
                           struct vt_attesters *out);
/* The same for a registration that the caller has loaded. */
void vt_attesters_of(struct vt_ledger_store *store, uint32_t rule_version,
                     const struct vt_subchain *s, struct vt_attesters *out);
/* Whether they have reported a recovery that dropped attested blocks. */
int vt_attesters_have_diverged(struct vt_exec *x, const struct vt_hash *chain);

#endif
