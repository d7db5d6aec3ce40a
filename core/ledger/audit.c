/* SPDX-License-Identifier: Apache-2.0
 *
 * audit.c - holdings and invariants across all modules.
 */
#include "ledger/module.h"

struct total {
    const struct vt_hash *asset;
    struct vt_amount sum;
    int overflowed;
};

static int add_entry(void *ctx, const struct vt_hash *key, struct vt_view value)
{
    struct total *t = ctx;

    (void)key;
    for (size_t i = 0; i < vt_ledger_module_count; i++) {
        vt_holdings_hook *holdings = vt_ledger_modules[i].holdings;

        t->overflowed |=
            holdings != NULL &&
            !vt_amount_add(t->sum, holdings(value, t->asset), &t->sum);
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
