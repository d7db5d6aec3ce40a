/* SPDX-License-Identifier: Apache-2.0
 *
 * rules_change.c - collects the limits that a change of parameters breaks.
 */
#include "ledger/rules_change.h"

#include "base/status.h"
#include "ledger/module.h"

#include <string.h>

/* Keeps the first parameter, and its strictest limit. */
static void note(struct vt_rules_change *change, const char *parameter,
                 uint64_t limit, int is_maximum, const char *feature)
{
    if (change->parameter == NULL ||
        (strcmp(change->parameter, parameter) == 0 &&
         (is_maximum ? limit < change->limit : limit > change->limit))) {
        change->parameter = parameter;
        change->feature = feature;
        change->limit = limit;
        change->is_maximum = is_maximum;
    }
}

void vt_change_needs_at_least(struct vt_rules_change *change,
                              const char *parameter, uint64_t before,
                              uint64_t after, uint64_t least,
                              const char *feature)
{
    if (after < before && after < least) {
        /* The present value is always accepted. */
        note(change, parameter, least < before ? least : before, 0, feature);
    }
}

void vt_change_needs_at_most(struct vt_rules_change *change,
                             const char *parameter, uint64_t before,
                             uint64_t after, uint64_t most, const char *feature)
{
    if (after > before && after > most) {
        note(change, parameter, most > before ? most : before, 1, feature);
    }
}

void vt_change_needs_payload(struct vt_rules_change *change, uint64_t bytes,
                             const char *feature)
{
    vt_change_needs_at_least(change, "chain.tx_max", change->before->tx_max,
                             change->after->tx_max, change->envelope + bytes,
                             feature);
}

/* Forms take a price in whole units, so its limit names the asset. */
static vt_status refuse(const struct vt_rules_change *change,
                        struct vt_err *err)
{
    const bool is_price =
        strncmp(change->parameter, "fees.", strlen("fees.")) == 0 ||
        strcmp(change->parameter, "contracts.gas_price") == 0;
    char limit[64];

    vt_amount_format(vt_amount_u64(change->limit),
                     is_price ? change->after->gas_decimals : 0, limit);
    return vt_err_set(
        err, VT_E_INVALID,
        "this %s would break %s; the %s value that works is %s%s%s",
        change->parameter, change->feature,
        change->is_maximum ? "largest" : "smallest", limit, is_price ? " " : "",
        is_price ? change->after->gas_name : "");
}

vt_status vt_rules_change_check(struct vt_rules_change *change,
                                const struct vt_state *state,
                                struct vt_err *err)
{
    static const uint8_t seed[16]; /* The hooks read few entries. */
    struct vt_ledger_store store;
    vt_status status;

    vt_store_init(&store, state, seed);
    change->store = &store;
    change->parameter = NULL;
    for (size_t i = 0; i < vt_ledger_module_count; i++) {
        if (vt_ledger_modules[i].check_rules != NULL) {
            vt_ledger_modules[i].check_rules(change);
        }
    }
    status = store.failed;
    change->store = NULL;
    vt_store_fini(&store);
    if (status != VT_OK) {
        return vt_err_set(err, status, "the state cannot be read");
    }
    return change->parameter == NULL ? VT_OK : refuse(change, err);
}
