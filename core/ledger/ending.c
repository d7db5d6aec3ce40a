/* SPDX-License-Identifier: Apache-2.0
 *
 * ending.c - see ending.h.
 */
#include "ledger/ending.h"

#include <vt/signature.h>

#include "base/bytes.h"
#include "base/items.h"
#include "ledger/internal.h"

#define SCHEME_CODE_MAX 127u /* No plugin with a higher code is loaded. */

/* The kernel and its modules number their own addresses in the last byte. */
int vt_address_is_void(const struct vt_address *address)
{
    const size_t last = VT_ADDRESS_LEN - 1;

    return address->b[0] > SCHEME_CODE_MAX ||
           (memcmp(address->b, vt_address_black_hole.b, last) == 0 &&
            address->b[last] != 0);
}

static int is_bundled(struct vt_view stem)
{
    static const char *const stems[] = {"schnorr", "ed25519", "p256",     "sm2",
                                        "mldsa",   "passkey", "secp256k1"};

    for (size_t i = 0; i < sizeof stems / sizeof stems[0]; i++) {
        if (vt_view_eq(stem, vt_view_str(stems[i]))) {
            return 1;
        }
    }
    return 0;
}

int vt_schemes_have_other(const char *list)
{
    const char *item;
    size_t len;

    while ((len = vt_item_next(&list, &item)) > 0) {
        if (!is_bundled(vt_view_of(item, len))) {
            return 1;
        }
    }
    return 0;
}

/* Governors can add a scheme of this release to any chain, so its keys count
 * even before they have. The code of another plugin is not in the chain's
 * parameters, so with such a plugin every code may be in use. Both
 * the stems and the highest code belong to the rule version. */
int vt_scheme_may_sign(const struct vt_rules *rules, uint8_t scheme)
{
    return scheme != 0 &&
           scheme <= (rules->has_other_schemes ? SCHEME_CODE_MAX
                                               : (uint32_t)VT_SCHEME_SECP256K1);
}

enum vt_standing vt_address_standing(struct vt_ledger_store *store,
                                     const struct vt_address *address)
{
    const int may_have_code =
        address->b[0] == 0 || address->b[0] == VT_SCHEME_SECP256K1;
    enum vt_standing standing = VT_STANDING_NONE;

    for (size_t i = 0; may_have_code && i < vt_ledger_module_count &&
                       standing == VT_STANDING_NONE;
         i++) {
        if (vt_ledger_modules[i].standing != NULL) {
            standing = vt_ledger_modules[i].standing(store, address);
        }
    }
    return standing;
}

int vt_address_is_stopped(uint32_t version, struct vt_ledger_store *store,
                          const struct vt_address *address)
{
    return version >= VT_RULES_ENDINGS &&
           vt_address_standing(store, address) >= VT_STANDING_PAUSED;
}

uint32_t vt_exec_check_recipient(struct vt_exec *x, const struct vt_address *to)
{
    enum vt_standing standing;

    if (x->rules->version < VT_RULES_ENDINGS ||
        vt_scheme_may_sign(x->rules, to->b[0]) ||
        vt_address_eq(to, &vt_address_black_hole)) {
        return VT_TX_DONE;
    }
    standing = vt_address_standing(x->store, to);
    return standing == VT_STANDING_NONE || standing == VT_STANDING_RETIRED
               ? VT_TX_DEAD_RECIPIENT
               : VT_TX_DONE;
}

uint32_t vt_exec_announce(struct vt_exec *x, const struct vt_address *address)
{
    enum vt_standing standing;
    uint32_t code = VT_TX_DONE;

    if (x->rules->version < VT_RULES_ENDINGS) {
        return VT_TX_DONE;
    }
    standing = vt_address_standing(x->store, address);
    for (size_t i = 0; i < vt_ledger_module_count && code == VT_TX_DONE; i++) {
        if (vt_ledger_modules[i].notice != NULL) {
            code = vt_ledger_modules[i].notice(x, address, standing);
        }
    }
    return code;
}

void vt_exec_end_grants(struct vt_exec *x, const struct vt_address *account)
{
    for (size_t i = 0; i < vt_ledger_module_count; i++) {
        if (vt_ledger_modules[i].end_grants != NULL) {
            vt_ledger_modules[i].end_grants(x, account);
        }
    }
}
