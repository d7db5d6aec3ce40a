/* SPDX-License-Identifier: Apache-2.0
 *
 * needs.c - what an account may do with its keys while it may not transact.
 *
 * The delay of a recovery runs on without a certificate, so the owner must be
 * able to defend the account. Each of these transactions uses up something that
 * a permitted one has set up, so a stranger cannot send or repeat them.
 */
#include "modules/accounts/internal.h"

#include "modules/permissions/permissions.h"

/* With a higher fee, an excluded account could spend its gas. */
static uint32_t transact_unless(const struct vt_exec *x, const struct vt_tx *tx,
                                int succeeds)
{
    return succeeds && vt_amount_cmp(tx->fee, vt_tx_fee_min(x->rules, tx)) <= 0
               ? 0
               : VT_MAY_TRANSACT;
}

uint32_t vt_key_offer_needs(struct vt_exec *x, const struct vt_tx *tx,
                            const struct vt_address *p)
{
    struct vt_account_keys keys;

    vt_keys_of(x->store, &tx->sender, &keys);
    return transact_unless(x, tx,
                           vt_key_is_none(p) && !vt_key_is_none(&keys.offered));
}

uint32_t vt_key_accept_needs(struct vt_exec *x, const struct vt_tx *tx,
                             const struct vt_address *p)
{
    return transact_unless(x, tx, vt_key_accept_check(x, tx, p) == VT_TX_DONE);
}

uint32_t vt_guardians_set_needs(struct vt_exec *x, const struct vt_tx *tx,
                                const struct vt_tx_guardians_set *p)
{
    const int removes = p->count == 0 && p->threshold == 0 && p->delay_ms == 0;
    struct vt_account_keys keys;

    vt_keys_of(x->store, &tx->sender, &keys);
    return transact_unless(x, tx, removes && keys.guardian_count > 0);
}

uint32_t vt_recovery_cancel_needs(struct vt_exec *x, const struct vt_tx *tx,
                                  const struct vt_address *p)
{
    struct vt_account_keys keys;
    int is_approved = 0;

    vt_keys_of(x->store, &tx->sender, &keys);
    for (uint32_t i = 0; i < keys.guardian_count; i++) {
        is_approved |= vt_guardian_approves(&keys.guardians[i], p);
    }
    return transact_unless(x, tx, is_approved);
}

uint32_t vt_key_revoke_needs(struct vt_exec *x, const struct vt_tx *tx,
                             const struct vt_address *p)
{
    struct vt_tx_key_limit terms;

    return transact_unless(
        x, tx, vt_limited_key_load(x->store, &tx->sender, p, &terms));
}
