/* SPDX-License-Identifier: Apache-2.0
 *
 * execute.c - rotation, guardians and limited keys. signers.c has already
 * checked that the signer may send each of these transactions.
 */
#include "modules/accounts/internal.h"

#include "modules/governance/governance.h"
#include "modules/moves/moves.h"
#include "modules/staking/schema.h"
#include "modules/subchains/schema.h"

static const struct vt_address none;

/* ---- limited keys -------------------------------------------------------- */

/* Returns 0 if the account has no such key. The caller saves `keys`. */
static int end_limited(struct vt_exec *x, const struct vt_address *account,
                       struct vt_account_keys *keys, struct vt_address key)
{
    const uint32_t i =
        vt_address_find(keys->limited, keys->limited_count, &key);

    if (i == UINT32_MAX) {
        return 0;
    }
    vt_limited_key_delete(x->store, account, &key);
    keys->limited[i] = keys->limited[--keys->limited_count];
    return 1;
}

static void end_expired(struct vt_exec *x, const struct vt_address *account,
                        struct vt_account_keys *keys)
{
    for (uint32_t i = keys->limited_count; i-- > 0;) {
        struct vt_tx_key_limit terms;

        vt_limited_key_load(x->store, account, &keys->limited[i], &terms);
        if (x->block.time_ms > (int64_t)terms.expires_ms) {
            end_limited(x, account, keys, keys->limited[i]);
        }
    }
}

/* Scheme 0 is that of contracts and other addresses without a key. */
static int is_other_key(const struct vt_account_keys *keys,
                        const struct vt_address *key)
{
    return key->b[0] != 0 && !vt_address_eq(key, &keys->key);
}

/* As a key, the address of a rotated account means the key that it gave up,
 * which may be stolen. Only that account itself may return to it. */
static int is_replaced(struct vt_exec *x, const struct vt_address *account,
                       const struct vt_address *key)
{
    struct vt_account other;

    vt_account_load(x->store, key, &other);
    return other.is_rotated && !vt_address_eq(key, account);
}

static int are_good_terms(const struct vt_exec *x,
                          const struct vt_tx_key_limit *p)
{
    for (uint32_t i = 1; i < p->count; i++) {
        if (vt_hash_eq(&p->budgets[i - 1].asset, &p->budgets[i].asset)) {
            return 0;
        }
    }
    return (int64_t)p->expires_ms > x->block.time_ms;
}

uint32_t vt_key_limit_execute(struct vt_exec *x, const struct vt_tx *tx,
                              const struct vt_tx_key_limit *p)
{
    struct vt_account_keys keys;

    vt_keys_of(x->store, &tx->sender, &keys);
    /* The original key signs in form 0, for which no budget is charged. */
    if (!is_other_key(&keys, &p->key) || vt_address_eq(&p->key, &tx->sender)) {
        return VT_TX_UNFIT_KEY;
    }
    if (is_replaced(x, &tx->sender, &p->key)) {
        return VT_TX_REPLACED_KEY;
    }
    if (!are_good_terms(x, p)) {
        return VT_TX_BAD_KEY_TERMS;
    }
    end_expired(x, &tx->sender, &keys);
    end_limited(x, &tx->sender, &keys, p->key);
    if (keys.limited_count == VT_LIMITED_KEYS_MAX) {
        return VT_TX_TOO_MANY_KEYS;
    }
    keys.limited[keys.limited_count++] = p->key;
    vt_limited_key_save(x->store, &tx->sender, &p->key, p);
    vt_account_keys_save(x->store, &tx->sender, &keys);
    return VT_TX_DONE;
}

int vt_key_end_limited(struct vt_exec *x, const struct vt_address *account,
                       const struct vt_address *key)
{
    struct vt_account_keys keys;
    bool has_ended = false;

    vt_keys_of(x->store, account, &keys);
    for (uint32_t i = keys.limited_count; i-- > 0;) {
        if (x->rules->version < VT_RULES_ADDRESSES
                ? vt_address_eq(&keys.limited[i], key)
                : vt_address_may_be_same(&keys.limited[i], key)) {
            has_ended |= end_limited(x, account, &keys, keys.limited[i]) != 0;
        }
    }
    if (has_ended) {
        vt_account_keys_save(x->store, account, &keys);
    }
    return has_ended;
}

/* A main chain cannot know which limited keys its subchains have. */
static int revokes_elsewhere(struct vt_exec *x)
{
    uint64_t subchains;

    vt_subchain_count_load(x->store, &subchains);
    return x->rules->version >= VT_RULES_DECISIONS && subchains > 0;
}

uint32_t vt_key_revoke_execute(struct vt_exec *x, const struct vt_tx *tx,
                               const struct vt_address *p)
{
    return vt_key_end_limited(x, &tx->sender, p) || revokes_elsewhere(x)
               ? VT_TX_DONE
               : VT_TX_NO_LIMITED_KEY;
}

/* ---- guardians ----------------------------------------------------------- */

static int has_threshold(const struct vt_account_keys *keys,
                         const struct vt_address *key)
{
    uint32_t count = 0;

    for (uint32_t i = 0; i < keys->guardian_count; i++) {
        count += (uint32_t)vt_address_eq(&keys->guardians[i].approves, key);
    }
    return !vt_key_is_none(key) && count >= keys->threshold;
}

/* A recovery lasts while its key has the threshold. Another key then starts its
 * own delay. */
static void update_recovery(const struct vt_exec *x,
                            struct vt_account_keys *keys)
{
    if (has_threshold(keys, &keys->recovery_key)) {
        return;
    }
    keys->recovery_key = none;
    keys->recovery_ms = 0;
    for (uint32_t i = 0; i < keys->guardian_count; i++) {
        if (has_threshold(keys, &keys->guardians[i].approves)) {
            keys->recovery_key = keys->guardians[i].approves;
            keys->recovery_ms = (uint64_t)x->block.time_ms + keys->delay_ms;
            return;
        }
    }
}

/* Deletes the approvals of this key, or with `none` all. Returns their number.
 */
static uint32_t clear_approvals(const struct vt_exec *x,
                                struct vt_account_keys *keys,
                                const struct vt_address *key)
{
    uint32_t count = 0;

    for (uint32_t i = 0; i < keys->guardian_count; i++) {
        if (vt_guardian_approves(&keys->guardians[i], key)) {
            keys->guardians[i].approves = none;
            count++;
        }
    }
    update_recovery(x, keys);
    return count;
}

static int are_good_guardians(const struct vt_exec *x,
                              const struct vt_address *account,
                              const struct vt_tx_guardians_set *p)
{
    const struct vt_address *list = vt_address_list(p->guardians);

    if (p->count == 0) {
        return p->threshold == 0 && p->delay_ms == 0;
    }
    return p->threshold >= 1 && p->threshold <= p->count &&
           p->delay_ms >= VT_RECOVERY_DELAY_MIN_MS &&
           p->delay_ms <= VT_RECOVERY_DELAY_MAX_MS &&
           list[0].b[0] != 0 && /* An address without a key would be first. */
           vt_address_find_named(x->rules, list, p->count, account) ==
               UINT32_MAX;
}

uint32_t vt_guardians_set_execute(struct vt_exec *x, const struct vt_tx *tx,
                                  const struct vt_tx_guardians_set *p)
{
    struct vt_account_keys keys;

    if (!are_good_guardians(x, &tx->sender, p)) {
        return VT_TX_BAD_GUARDIANS;
    }
    if (!vt_exec_can_all_sign(x, p->guardians)) {
        return VT_TX_CANNOT_SIGN;
    }
    vt_keys_of(x->store, &tx->sender, &keys);
    clear_approvals(x, &keys, &none);
    keys.threshold = p->threshold;
    keys.delay_ms = p->delay_ms;
    keys.guardian_count = p->count;
    for (uint32_t i = 0; i < p->count; i++) {
        keys.guardians[i].address = vt_address_list(p->guardians)[i];
    }
    vt_account_keys_save(x->store, &tx->sender, &keys);
    return VT_TX_DONE;
}

uint32_t vt_recovery_approve_execute(struct vt_exec *x, const struct vt_tx *tx,
                                     const struct vt_tx_recovery_approve *p)
{
    struct vt_account_keys keys;

    vt_keys_of(x->store, &p->account, &keys);
    if (!vt_key_is_none(&p->key) && !is_other_key(&keys, &p->key)) {
        return VT_TX_UNFIT_KEY;
    }
    if (is_replaced(x, &p->account, &p->key)) {
        return VT_TX_REPLACED_KEY;
    }
    for (uint32_t i = 0; i < keys.guardian_count; i++) {
        if (vt_address_names(x->rules, &keys.guardians[i].address,
                             &tx->sender)) {
            keys.guardians[i].approves = p->key;
            update_recovery(x, &keys);
            vt_account_keys_save(x->store, &p->account, &keys);
            return VT_TX_DONE;
        }
    }
    return VT_TX_NOT_GUARDIAN;
}

uint32_t vt_recovery_cancel_execute(struct vt_exec *x, const struct vt_tx *tx,
                                    const struct vt_address *p)
{
    struct vt_account_keys keys;

    vt_keys_of(x->store, &tx->sender, &keys);
    if (clear_approvals(x, &keys, p) == 0) {
        return VT_TX_NO_RECOVERY;
    }
    vt_account_keys_save(x->store, &tx->sender, &keys);
    return VT_TX_DONE;
}

/* ---- rotation ------------------------------------------------------------ */

/* Votes, and approvals of a chain's recovery, are verified without a state, so
 * the original key would keep that power. */
static int holds_office(struct vt_exec *x, const struct vt_address *account)
{
    struct vt_nominee nominee;

    vt_nominee_load(x->store, account, &nominee);
    return nominee.stands || vt_is_validator(&x->block.now, account) ||
           vt_governor_index(x->rules, &x->block.now, account) != UINT32_MAX ||
           vt_switch_appoints(x, account);
}

uint32_t vt_key_offer_execute(struct vt_exec *x, const struct vt_tx *tx,
                              const struct vt_address *p)
{
    struct vt_account_keys keys;

    vt_keys_of(x->store, &tx->sender, &keys);
    if (vt_key_is_none(p)) {
        if (vt_key_is_none(&keys.offered)) {
            return VT_TX_NO_KEY_OFFER;
        }
    } else if (!is_other_key(&keys, p)) {
        return VT_TX_UNFIT_KEY;
    } else if (is_replaced(x, &tx->sender, p)) {
        return VT_TX_REPLACED_KEY;
    } else if (!vt_address_eq(p, &tx->sender) && holds_office(x, &tx->sender)) {
        return VT_TX_KEY_HOLDS_OFFICE;
    }
    keys.offered = *p;
    vt_account_keys_save(x->store, &tx->sender, &keys);
    return VT_TX_DONE;
}

static int is_recovery_by(const struct vt_exec *x,
                          const struct vt_account_keys *keys,
                          const struct vt_address *key)
{
    return !vt_address_eq(key, &keys->offered) ||
           (vt_address_eq(key, &keys->recovery_key) &&
            x->block.time_ms >= (int64_t)keys->recovery_ms);
}

uint32_t vt_key_accept_check(struct vt_exec *x, const struct vt_tx *tx,
                             const struct vt_address *key)
{
    struct vt_account_keys keys;

    vt_keys_of(x->store, &tx->sender, &keys);
    if (!vt_address_eq(key, &tx->signer) || !is_other_key(&keys, key)) {
        return VT_TX_NO_KEY_OFFER;
    }
    /* A recovery goes ahead in spite of an office, which nobody else could give
     * up for a lost key. */
    return !is_recovery_by(x, &keys, key) && !vt_address_eq(key, &tx->sender) &&
                   holds_office(x, &tx->sender)
               ? VT_TX_KEY_HOLDS_OFFICE
               : VT_TX_DONE;
}

static void end_guardians(struct vt_account_keys *keys)
{
    keys->guardian_count = keys->threshold = 0;
    keys->delay_ms = 0;
    keys->recovery_key = none;
}

static void take_over(struct vt_exec *x, const struct vt_address *account,
                      struct vt_account_keys *keys,
                      const struct vt_address *key)
{
    const int ends_all =
        x->rules->version >= VT_RULES_DECISIONS || is_recovery_by(x, keys, key);

    end_limited(x, account, keys, *key);
    while (ends_all && keys->limited_count > 0) {
        end_limited(x, account, keys, keys->limited[0]);
    }
    clear_approvals(x, keys, &none);
    keys->key = *key;
    keys->offered = none;
    vt_account_keys_save(x->store, account, keys);
    vt_exec_mark_rotated(x, account, !vt_address_eq(key, account));
    vt_moves_note_key(x, account, key);
}

uint32_t vt_key_accept_execute(struct vt_exec *x, const struct vt_tx *tx,
                               const struct vt_address *p)
{
    const uint32_t code = vt_key_accept_check(x, tx, p);
    struct vt_account_keys keys;

    if (code == VT_TX_DONE) {
        vt_keys_of(x->store, &tx->sender, &keys);
        /* A thief may have named them, and would take the account back. */
        if (x->rules->version >= VT_RULES_DECISIONS &&
            vt_address_eq(p, &keys.offered)) {
            end_guardians(&keys);
        }
        take_over(x, &tx->sender, &keys, p);
    }
    return code;
}

/* The old key may have named the guardians on this chain. */
void vt_key_inherit(struct vt_exec *x, const struct vt_address *account,
                    const struct vt_address *key)
{
    struct vt_account_keys keys;

    vt_keys_of(x->store, account, &keys);
    end_guardians(&keys);
    take_over(x, account, &keys, key);
}
