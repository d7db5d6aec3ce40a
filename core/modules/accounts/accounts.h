/* SPDX-License-Identifier: Apache-2.0
 *
 * accounts.h - the keys of an account. docs/key-rotation.md has the rules.
 *
 * Arguments are borrowed. Threads and errors are as in ledger/module.h.
 */
#ifndef VT_MODULES_ACCOUNTS_ACCOUNTS_H
#define VT_MODULES_ACCOUNTS_ACCOUNTS_H

#include "ledger/ledger.h"
#include "modules/accounts/schema.h"
#include "modules/bank/bank.h"

static inline int vt_key_is_none(const struct vt_address *key)
{
    return vt_address_eq(key, &vt_address_black_hole);
}

/* Whether the guardian approves this key, or any if `key` is none. */
static inline int vt_guardian_approves(const struct vt_guardian *guardian,
                                       const struct vt_address *key)
{
    return !vt_key_is_none(&guardian->approves) &&
           (vt_key_is_none(key) || vt_address_eq(&guardian->approves, key));
}

/* Returns the code that a key_accept with an authorised signer would get. */
uint32_t vt_key_accept_check(struct vt_exec *x, const struct vt_tx *tx,
                             const struct vt_address *key);

/* These carry out what the main chain has decided. The second returns 0 if the
 * account has no such limited key. */
void vt_key_inherit(struct vt_exec *x, const struct vt_address *account,
                    const struct vt_address *key);
int vt_key_end_limited(struct vt_exec *x, const struct vt_address *account,
                       const struct vt_address *key);

/* Works as vt_account_keys_load, but an account without an entry gets the key
 * of its address. */
void vt_keys_of(struct vt_ledger_store *store, const struct vt_address *account,
                struct vt_account_keys *out);

/* Whether this key could take the account over at that time. */
int vt_key_may_accept(const struct vt_state *state,
                      const struct vt_address *key,
                      const struct vt_address *account, int64_t now_ms);

/* Whether this is the owner's key. It is 0 after a failed read, too. */
int vt_key_owns(const struct vt_state *state, const struct vt_address *key,
                const struct vt_address *account);

#endif
