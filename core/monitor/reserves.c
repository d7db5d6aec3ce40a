/* SPDX-License-Identifier: Apache-2.0
 *
 * reserves.c - watches what the operators say about the vaults of outside
 * assets.
 */
#include "base/bytes.h"
#include "modules/custody/custody.h"
#include "monitor/inside.h"
#include "net/loop.h"

#include <stdio.h>

/* Operators count at least twice as often. */
#define AUDIT_AGE_MAX_MS UINT64_C(7200000)

static void judge(struct vt_monitor *m, const struct vt_chain_view *view,
                  enum vt_finding_kind kind, const char *symbol,
                  const char *trouble)
{
    if (trouble == NULL) {
        vt_findings_resolve(m->findings, kind, NULL, symbol);
        return;
    }
    vt_findings_report(m->findings,
                       &(struct vt_report){.kind = kind,
                                           .cause = vt_view_str(symbol),
                                           .height = view->height},
                       "%s: %s", symbol, trouble);
}

static void review(struct vt_monitor *m, const struct vt_chain_view *view,
                   const struct vt_outside_asset *asset)
{
    static const char *const pauses[] = {
        [VT_PAUSE_BY_HAND] = "it was paused by hand",
        [VT_PAUSE_REORGANISATION] =
            "it is paused after a reorganisation below the depth",
        [VT_PAUSE_SHORTFALL] = "it is paused for a shortfall"};
    const int is_overdue =
        !vt_amount_is_zero(asset->held) && asset->audited_ms != 0 &&
        asset->audited_ms + AUDIT_AGE_MAX_MS < (uint64_t)vt_clock_wall_ms();
    char symbol[VT_SYMBOL_MAX + 1] = "";
    char shortfall[96];
    uint32_t missing_count = 0;

    memcpy(symbol, asset->terms.symbol.ptr, asset->terms.symbol.len);
    for (uint32_t i = 0; i < asset->audit_count; i++) {
        missing_count += !vt_amount_is_zero(asset->audits[i].missing);
    }
    (void)snprintf(shortfall, sizeof shortfall,
                   "%u of %u operators miss funds in the vaults", missing_count,
                   asset->audit_count);
    judge(m, view, VT_FINDING_RESERVES_SHORT, symbol,
          missing_count > 0 ? shortfall : NULL);
    judge(m, view, VT_FINDING_RESERVES_UNCHECKED, symbol,
          is_overdue ? "too few operators have counted in two hours" : NULL);
    judge(m, view, VT_FINDING_CUSTODY_PAUSED, symbol, pauses[asset->paused]);
}

int vt_reserves_step(struct vt_monitor *m, const struct vt_chain_view *view)
{
    struct vt_ledger_store store;
    struct vt_outside_asset asset;
    struct vt_scan scan;

    vt_store_init(&store, view->state, m->seed);
    vt_outside_asset_seek(&(struct vt_hash){{0}}, 0, &scan);
    while (vt_outside_asset_next(&store, &scan, &asset)) {
        review(m, view, &asset);
    }
    vt_store_fini(&store);
    return 0;
}
