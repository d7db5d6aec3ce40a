/* SPDX-License-Identifier: Apache-2.0
 *
 * monitor.c - watches what the operators say about the vaults of outside
 * assets.
 */
#include "base/bytes.h"
#include "modules/custody/custody.h"
#include "monitor/kinds.h"
#include "net/loop.h"

#include <stdio.h>

/* Operators count at least twice as often. */
#define AUDIT_AGE_MAX_MS UINT64_C(7200000)

enum { RESERVES_SHORT, RESERVES_UNCHECKED, CUSTODY_PAUSED, PAYOUT_HELD };

static void judge(const struct vt_check_run *run, uint32_t type,
                  const char *subject, const char *trouble)
{
    const enum vt_finding_kind kind = run->first_kind + type;

    if (trouble == NULL) {
        vt_findings_resolve(run->findings, kind, NULL, subject);
        return;
    }
    vt_findings_report(run->findings,
                       &(struct vt_report){.kind = kind,
                                           .cause = vt_view_str(subject),
                                           .height = run->height},
                       "%s: %s", subject, trouble);
}

static void review(const struct vt_check_run *run,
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
    judge(run, RESERVES_SHORT, symbol, missing_count > 0 ? shortfall : NULL);
    judge(run, RESERVES_UNCHECKED, symbol,
          is_overdue ? "too few operators have counted in two hours" : NULL);
    judge(run, CUSTODY_PAUSED, symbol, pauses[asset->paused]);
}

static void review_network(const struct vt_check_run *run,
                           const struct vt_network *network)
{
    const int may_hold =
        network->payouts > 0 && network->ledger.model == VT_MODEL_ACCOUNTS;
    uint32_t stalled_count = 0;
    char trouble[128];

    for (uint32_t i = 0; may_hold && i < network->progress_count; i++) {
        stalled_count += vt_operator_is_stalled(network->progress[i].height,
                                                network->progress[i].tip,
                                                network->ledger.depth) != 0;
    }
    (void)snprintf(trouble, sizeof trouble,
                   "%u of %u operators are stalled with a payout open; see "
                   "`vtchain settlement networks`",
                   stalled_count, network->progress_count);
    judge(run, PAYOUT_HELD, network->ledger.name,
          stalled_count > 0 ? trouble : NULL);
}

static void review_all(const struct vt_check_run *run)
{
    struct vt_outside_asset asset;
    struct vt_network network;
    struct vt_scan scan;

    vt_outside_asset_seek(&(struct vt_hash){{0}}, 0, &scan);
    while (vt_outside_asset_next(run->store, &scan, &asset)) {
        review(run, &asset);
    }
    vt_network_seek(0, 0, &scan);
    while (vt_network_next(run->store, &scan, &network)) {
        review_network(run, &network);
    }
}

const struct vt_module_check vt_custody_monitor = {
    .run = review_all,
    .types[RESERVES_SHORT] =
        {"reserves_short", VT_DUTY_CHAIN, VT_SEVERITY_CRITICAL,
         .is_condition = 1,
         .fix = "See `vtchain settlement reserves` and the operators' logs. If "
                "only one operator says so, check its outside node."},
    .types[RESERVES_UNCHECKED] =
        {"reserves_unchecked", VT_DUTY_CHAIN, VT_SEVERITY_WARNING,
         .is_condition = 1,
         .fix = "Check that the operators and their outside nodes run; see "
                "`vtchain settlement networks`."},
    .types[CUSTODY_PAUSED] =
        {"custody_paused", VT_DUTY_CHAIN, VT_SEVERITY_CRITICAL,
         .is_condition = 1,
         .fix = "Find the cause in the operators' logs. The governors can then "
                "run `vtchain settlement resume`."},
    .types[PAYOUT_HELD] = {"payout_held", VT_DUTY_CHAIN, VT_SEVERITY_WARNING,
                           .is_condition = 1, .fix = VT_STALL_CURE},
};
