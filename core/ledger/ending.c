/* SPDX-License-Identifier: Apache-2.0
 *
 * ending.c - see ending.h.
 */
#include "ledger/ending.h"

#include <vt/signature.h>

#include "ledger/internal.h"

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
