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

/* Works as vt_account_keys_load, but an account without an entry gets the key
 * of its address. */
void vt_keys_of(struct vt_ledger_store *store, const struct vt_address *account,
                struct vt_account_keys *out);

/* Whether this is the owner's key. It is 0 after a failed read, too. */
int vt_key_owns(const struct vt_state *state, const struct vt_address *key,
                const struct vt_address *account);

#endif
