/* SPDX-License-Identifier: Apache-2.0
 *
 * audit.c - totals and invariants across all modules.
 */
#include "ledger/module.h"

struct total {
    const struct vt_hash *asset;
    struct vt_amount sum;
    int overflowed;
};

static int add_entry(void *ctx, const struct vt_hash *key, struct vt_view value)
{
    const struct vt_stored_entry entry = {.ledger = VT_LEDGER_ASSET,
                                          .value = value};
    struct total *t = ctx;
    struct vt_holds holds;

    (void)key;
    vt_entry_holds(&entry, &holds);
    for (size_t i = 0; i < holds.count; i++) {
        t->overflowed |= vt_hash_eq(&holds.items[i].asset, t->asset) &&
                         !vt_amount_add(t->sum, holds.items[i].amount, &t->sum);
    }
    return t->overflowed;
}

vt_status vt_ledger_total(const struct vt_state *state,
                          const struct vt_hash *asset, struct vt_amount *out)
{
    struct total t = {.asset = asset};

    vt_state_walk(state, VT_LEDGER_ASSET, add_entry, &t);
    *out = t.sum;
    return t.overflowed ? VT_E_CORRUPT : vt_state_failure(state);
}

int vt_ledger_held_asset(const struct vt_record_type *record,
                         struct vt_view entry, struct vt_hash *out)
{
    for (size_t i = 0; i < vt_ledger_module_count; i++) {
        vt_held_asset_hook *held_asset = vt_ledger_modules[i].held_asset;

        if (held_asset != NULL && held_asset(record, entry, out)) {
            return 1;
        }
    }
    return 0;
}

const char *vt_ledger_violation(const struct vt_rules *rules,
                                const struct vt_state *state)
{
    const char *violation = NULL;

    for (size_t i = 0; i < vt_ledger_module_count && violation == NULL; i++) {
        if (vt_ledger_modules[i].invariants != NULL) {
            violation = vt_ledger_modules[i].invariants(rules, state);
        }
    }
    return violation;
}
