/* SPDX-License-Identifier: Apache-2.0
 *
 * evidence.c - verifies evidence of misbehaviour, and slashes and jails the
 * offender.
 */
#include "modules/staking/internal.h"

#define VALID_EPOCHS 2u

/* Fills in the offender. *status reports a local failure of the judge. */
static uint32_t verify(const struct vt_electorate *now,
                       const struct vt_tx_evidence *p,
                       struct vt_offence *offence, vt_status *status)
{
    int is_good = 0;

    *status = VT_E_NOTFOUND;
    if (p->epoch + VALID_EPOCHS < now->epoch) {
        return VT_TX_OLD_EVIDENCE;
    }
    if (now->judge != NULL && p->epoch <= now->epoch) {
        *status = now->judge->judge(now->judge->ctx, p, &is_good,
                                    &offence->member, &offence->offender);
    }
    return *status == VT_OK && is_good ? VT_TX_DONE : VT_TX_BAD_EVIDENCE;
}

int vt_evidence_is_new(const struct vt_electorate *now,
                       const struct vt_state *state,
                       const struct vt_tx_evidence *evidence)
{
    struct vt_offence offence = {0};
    vt_status status;
    uint64_t number;

    return verify(now, evidence, &offence, &status) == VT_TX_DONE &&
           vt_punished_get(state, evidence->epoch, offence.member,
                           evidence->kind, &number) == VT_E_NOTFOUND;
}

static uint32_t check(struct vt_exec *x, const struct vt_tx_evidence *p,
                      struct vt_offence *offence)
{
    vt_status status;
    const uint32_t code = verify(&x->block.now, p, offence, &status);
    uint64_t number;

    if (status != VT_E_NOTFOUND) {
        vt_store_fail(x->store, status);
    }
    return code == VT_TX_DONE &&
                   vt_punished_load(x->store, p->epoch, offence->member,
                                    p->kind, &number)
               ? VT_TX_KNOWN_EVIDENCE
               : code;
}

uint32_t vt_evidence_waive_fee(struct vt_exec *x, const struct vt_tx *tx,
                               const struct vt_tx_evidence *p)
{
    struct vt_offence offence = {0};

    return vt_is_validator(&x->block.now, &tx->sender) ? check(x, p, &offence)
                                                       : VT_TX_FEE_TOO_LOW;
}

uint32_t vt_evidence_execute(struct vt_exec *x, const struct vt_tx *tx,
                             const struct vt_tx_evidence *p)
{
    const uint64_t until = x->block.now.epoch + x->rules->election.jail_epochs;
    struct vt_offence o = {.height = x->block.height,
                           .epoch = p->epoch,
                           .kind = p->kind,
                           .reporter = tx->sender};
    const uint32_t code = check(x, p, &o);
    struct vt_nominee nominee;
    uint64_t number;

    if (code != VT_TX_DONE) {
        return code;
    }
    o.slashed = vt_stake_slash(x, &o.offender);
    vt_nominee_load(x->store, &o.offender, &nominee);
    (void)!vt_amount_add(nominee.slashed, o.slashed, &nominee.slashed);
    nominee.offences++;
    nominee.jailed_until =
        until > nominee.jailed_until ? until : nominee.jailed_until;
    vt_nominee_save(x->store, &o.offender, &nominee);

    vt_hash_tagged("VTC/evidence/1", &tx->payload, 1, &o.evidence);
    vt_offence_count_load(x->store, &number);
    vt_offence_count_save(x->store, number + 1);
    vt_offence_save(x->store, number, &o);
    vt_punished_save(x->store, o.epoch, o.member, o.kind, number);
    return VT_TX_DONE;
}
