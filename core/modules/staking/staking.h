/* SPDX-License-Identifier: Apache-2.0
 *
 * staking.h - stake and evidence of misbehaviour.
 * Ownership, threads and errors are as in ledger/module.h.
 */
#ifndef VT_MODULES_STAKING_STAKING_H
#define VT_MODULES_STAKING_STAKING_H

#include "ledger/ledger.h"
#include "modules/staking/schema.h"

/* Asks the consensus plugin of an epoch whether evidence is valid. */
struct vt_judge {
    void *ctx;
    /* Returns VT_OK with *is_good, and then the offender; VT_E_NOTFOUND for an
     * unknown epoch; or a local failure. Must be pure. Thread: any. */
    vt_status (*judge)(void *ctx, const struct vt_tx_evidence *evidence,
                       int *is_good, uint32_t *member,
                       struct vt_address *offender);
};

/* Returns 1 if the evidence is valid and the offender was not punished for it.
 */
int vt_evidence_is_new(const struct vt_electorate *now,
                       const struct vt_state *state,
                       const struct vt_tx_evidence *evidence);
/* Bonded and unbonding stake together. */
struct vt_amount vt_stake_sum(const struct vt_stake *stake);
/* Burns the configured share of an account's stake. Returns the amount. */
struct vt_amount vt_stake_slash(struct vt_exec *x,
                                const struct vt_address *offender);

#endif
