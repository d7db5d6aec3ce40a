/* SPDX-License-Identifier: Apache-2.0
 *
 * invariant.c - once a chain could have learned of a decision, no transaction
 * there contradicts it.
 *
 * It follows docs/decisions.md, and takes the decisions from the users'
 * transactions on their home chain. It reads no queue, vote or relayed entry.
 */
#include "modules/decisions/sim/invariant.h"

#include "modules/accounts/accounts.h"
#include "modules/bank/sim/part.h"
#include "modules/certificates/schema.h"
#include "modules/certificates/sim/part.h"

static struct vt_decided *decided_on(struct vt_lsim_chain *c)
{
    return vt_lsim_data(c, &vt_decisions_sim);
}

static uint32_t actor_of(struct vt_lsim_chain *c, const struct vt_address *a)
{
    return a == NULL ? UINT32_MAX
                     : vt_address_find(c->actors, VT_LSIM_ACTORS, a);
}

/* ---- what was decided ---------------------------------------------------- */

static void restrict_since(uint64_t *since, bool is_restricted, uint64_t height)
{
    if (!is_restricted || *since == 0) {
        *since = is_restricted ? height : 0;
    }
}

/* A new key ends every other one, also the limited keys on subchains. */
static void follow_keys(struct vt_lsim_chain *c,
                        const struct vt_lsim_outcome *o, uint32_t account)
{
    struct vt_decided *d = decided_on(c);
    const struct vt_tx_key_limit *limit = o->payload;
    const struct vt_address *key = o->payload;

    if (o->kind == VT_TX_KEY_ACCEPT) {
        d->keys[account] = *key;
        for (uint32_t i = 0; i < VT_LSIM_ACTORS; i++) {
            d->key_ended[account][i] = i == actor_of(c, key) ? 0 : c->height;
        }
    } else if (o->kind == VT_TX_KEY_REVOKE &&
               !vt_address_eq(key, vt_key_is_none(&d->keys[account])
                                       ? &c->actors[account]
                                       : &d->keys[account])) {
        d->key_ended[account][actor_of(c, key)] = c->height;
    } else if (o->kind == VT_TX_KEY_LIMIT && c->parent != NULL) {
        d->key_granted[account][actor_of(c, &limit->key)] = c->parent->height;
    }
}

static void follow_revocations(struct vt_lsim_chain *c,
                               const struct vt_lsim_outcome *o)
{
    const struct vt_tx_enrollment *enrollment = o->payload;
    const struct vt_tx_participant *binding = o->payload;
    uint32_t account = UINT32_MAX;

    if (o->kind == VT_TX_ACCOUNT_REVOCATION) {
        account = actor_of(c, o->payload);
    } else if (o->kind == VT_TX_ENROLLMENT) {
        account = actor_of(c, &enrollment->account);
    } else if (o->kind == VT_TX_PARTICIPANT && binding->roles.len > 0) {
        account = actor_of(c, &binding->account);
    }
    if (account != UINT32_MAX) {
        restrict_since(&decided_on(c)->revoked[account],
                       o->kind == VT_TX_ACCOUNT_REVOCATION, c->height);
    }
}

/* The bank's part has predicted this transaction already. */
static void follow_controls(struct vt_lsim_chain *c)
{
    const struct vt_bank_model *bank = vt_lsim_data(c, &vt_bank_sim);
    struct vt_decided *d = decided_on(c);

    for (uint32_t i = 0; i < c->asset_count; i++) {
        for (uint32_t user = 0; user < VT_LSIM_USERS; user++) {
            restrict_since(&d->stopped[i][user],
                           vt_bank_sim_is_stopped(&bank->assets[i], user),
                           c->height);
        }
    }
}

/* ---- what contradicts it ------------------------------------------------- */

/* Whether `c` could have learned what `home` decided at that height. */
static bool could_know(const struct vt_lsim_chain *c,
                       const struct vt_lsim_chain *home, uint64_t height)
{
    return height != 0 &&
           (c == home ? height < c->height : height <= c->known_parent_height);
}

/* A revoked account keeps its office, and may defend itself against a thief. */
static bool is_excused(struct vt_lsim_chain *c, uint32_t account, uint16_t kind)
{
    return account < c->governors || account == vt_lsim_registrar(c) ||
           kind == VT_TX_KEY_REVOKE || kind == VT_TX_KEY_OFFER ||
           kind == VT_TX_RECOVERY_CANCEL || kind == VT_TX_GUARDIANS_SET;
}

/* A transaction that fails counts too, because it costs the account a fee. */
static void check_sender(struct vt_lsim_chain *c, struct vt_lsim_chain *home,
                         const struct vt_tx *tx, uint32_t account)
{
    const struct vt_decided *d = decided_on(home);
    const uint32_t key = actor_of(c, &tx->signer);
    const uint64_t ended = key == UINT32_MAX ? 0 : d->key_ended[account][key];
    const char *name = vt_lsim_account_name(c, &tx->sender);

    if (name == NULL) {
        return;
    }
    if (c != home && could_know(c, home, ended) &&
        decided_on(c)->key_granted[account][key] < ended) {
        vt_lsim_violation(c,
                          "decision ignored: a key that %s has ended on %s "
                          "signs on %s",
                          name, home->name, c->name);
    } else if (could_know(c, home, d->revoked[account]) &&
               !is_excused(c, account, tx->kind)) {
        vt_lsim_violation(
            c, "decision ignored: %s, who is revoked on %s, transacts on %s",
            name, home->name, c->name);
    }
}

void vt_decided_follow(struct vt_lsim_chain *c, const struct vt_lsim_outcome *o)
{
    const uint32_t account = actor_of(c, &o->tx->sender);

    if (account == UINT32_MAX) {
        return;
    }
    if (o->receipt != NULL) {
        check_sender(c, c, o->tx, account);
        if (c->parent != NULL) {
            check_sender(c, c->parent, o->tx, account);
        }
    }
    follow_keys(c, o, account);
    follow_revocations(c, o);
    follow_controls(c);
}

static void check_holder(struct vt_lsim_chain *c,
                         const struct vt_lsim_asset *origin,
                         const struct vt_address *holder, const char *verb)
{
    struct vt_lsim_chain *home = origin->chain;
    const uint32_t user = actor_of(c, holder);

    if (user < VT_LSIM_USERS &&
        could_know(c, home,
                   decided_on(home)->stopped[origin - home->assets][user])) {
        vt_lsim_violation(
            c, "decision ignored: %s, who is stopped on %s, %s %s on %s",
            vt_lsim_account_name(c, holder), home->name, verb, origin->name,
            c->name);
    }
}

/* A clawback takes from a stopped account, and refunds and contracts pay it. */
void vt_decided_check_booking(struct vt_lsim_chain *c,
                              const struct vt_lsim_outcome *o,
                              const struct vt_address *from,
                              const struct vt_address *to,
                              const struct vt_hash *id)
{
    const struct vt_lsim_asset *asset = vt_lsim_find_asset(c, id);

    if (asset == NULL || asset->origin == NULL ||
        o->kind == VT_TX_ASSET_CLAWBACK) {
        return;
    }
    check_holder(c, asset->origin, from, "spends");
    if (o->kind == VT_TX_TRANSFER) {
        check_holder(c, asset->origin, to, "receives");
    }
}
