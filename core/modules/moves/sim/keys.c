/* SPDX-License-Identifier: Apache-2.0
 *
 * keys.c - the model of which key rules a user on each chain. The steps of the
 * module accounts replace the keys.
 */
#include "modules/moves/sim/model.h"

#include <vt/signature.h>

#include "modules/moves/sim/part.h"

static const struct vt_address none;

/* Returns NULL for an account that is no user's. */
static struct vt_lsim_keys *keys_of(struct vt_lsim_chain *c,
                                    const struct vt_address *account)
{
    const uint32_t user = vt_address_find(c->actors, VT_LSIM_USERS, account);

    return user == UINT32_MAX ? NULL : &vt_lsim_moves_of(c)->keys[user];
}

void vt_moves_sim_note_key(struct vt_lsim_chain *c,
                           const struct vt_address *account,
                           const struct vt_address *key)
{
    const uint32_t actor = vt_address_find(c->actors, VT_LSIM_ACTORS, key);
    struct vt_lsim_keys *keys = keys_of(c, account);

    if (keys != NULL && actor != UINT32_MAX) {
        keys->ruling = *key;
        keys->has_accepted[actor] = 1;
    }
}

struct vt_address vt_lsim_key_of(struct vt_lsim_chain *c,
                                 const struct vt_address *account)
{
    const struct vt_lsim_keys *keys = keys_of(c, account);

    return keys == NULL ? none : keys->ruling;
}

int vt_lsim_key_rules(struct vt_lsim_chain *c, const struct vt_address *account,
                      const struct vt_address *key)
{
    const struct vt_address here = vt_lsim_key_of(c, account);

    return vt_address_eq(key, &none) ||
           vt_address_eq(key, vt_address_eq(&here, &none) ? account : &here);
}

int vt_lsim_key_has_ruled(struct vt_lsim_chain *c,
                          const struct vt_address *account,
                          const struct vt_address *key)
{
    const uint32_t actor = vt_address_find(c->actors, VT_LSIM_ACTORS, key);
    const struct vt_lsim_keys *keys = keys_of(c, account);

    return vt_lsim_key_rules(c, account, key) || vt_address_eq(key, account) ||
           (keys != NULL && actor != UINT32_MAX && keys->has_accepted[actor]);
}

uint32_t vt_lsim_user_in_any_form(struct vt_lsim_chain *c,
                                  const struct vt_address *address)
{
    struct vt_address own = *address;

    if (own.b[0] == VT_SCHEME_SECP256K1) {
        own.b[0] = c->actors[0].b[0];
    }
    return vt_address_find(c->actors, VT_LSIM_USERS, &own);
}

void vt_lsim_require_key(struct vt_lsim_chain *c, int is_right,
                         const struct vt_address *account, const char *what)
{
    if (!is_right) {
        vt_lsim_violation(c, "replaced key: %s got %s on %s under another key",
                          vt_lsim_account_name(c, account), what, c->name);
    }
}
