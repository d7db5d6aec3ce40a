/* SPDX-License-Identifier: Apache-2.0
 *
 * monitor.c - watches what the operators say about the vaults of outside
 * assets, and what waits too long.
 */
#include "base/bytes.h"
#include "modules/custody/waits.h"
#include "monitor/kinds.h"
#include "net/loop.h"

#include <inttypes.h>
#include <stdio.h>

/* More than one network's open payouts and notes together. */
#define READS_MAX 16384u
#define TROUBLE_SIZE 256u

enum {
    RESERVES_SHORT,
    RESERVES_UNCHECKED,
    CUSTODY_PAUSED,
    PAYOUT_HELD,
    WITHDRAWAL_LATE,
    DEPOSIT_LATE,
    OPERATOR_NO_GAS,
    OPERATOR_SILENT,
    RESERVES_SURPLUS,
    VAULT_UNPROVEN,
    ASSET_REFUSED,
    RETIRED_FUNDS
};

/* The waits of a network that cause one kind of finding, and the first. */
struct tally {
    uint32_t count;
    char first[TROUBLE_SIZE - 32];
};

struct review {
    const struct vt_check_run *run;
    uint64_t time_ms;
    struct {
        struct tally withdrawals, deposits, gas;
    } networks[VT_NETWORKS_MAX];
};

static void judge(const struct review *r, uint32_t type, const char *subject,
                  const char *trouble)
{
    const struct vt_check_run *run = r->run;
    const enum vt_finding_kind kind = run->first_kind + type;

    if (trouble == NULL || trouble[0] == '\0') {
        vt_findings_resolve(run->findings, kind, NULL, subject);
        return;
    }
    vt_findings_report(run->findings,
                       &(struct vt_report){.kind = kind,
                                           .cause = vt_view_str(subject),
                                           .height = run->height},
                       "%s: %s", subject, trouble);
}

/* An objection counts at once, and a missing check once it is late. */
static void explain_checks(const struct review *r,
                           const struct vt_operator_check *checks,
                           uint32_t count, uint32_t needed,
                           uint64_t proposed_ms, char out[TROUBLE_SIZE])
{
    for (uint32_t i = 0; i < count; i++) {
        if (checks[i].problem[0] != '\0') {
            (void)snprintf(out, TROUBLE_SIZE, "an operator objects: %s",
                           checks[i].problem);
            return;
        }
    }
    if (r->time_ms >= proposed_ms + VT_STEP_LATE_MS) {
        (void)snprintf(out, TROUBLE_SIZE,
                       "%u of the %u operators that it takes have checked it",
                       count, needed);
    }
}

/* ---- assets -------------------------------------------------------------- */

static void review_counts(const struct review *r,
                          const struct vt_outside_asset *asset,
                          const char *symbol)
{
    static const char *const pauses[] = {
        [VT_PAUSE_BY_HAND] = "it was paused by hand",
        [VT_PAUSE_REORGANISATION] =
            "it is paused after a reorganisation below the depth",
        [VT_PAUSE_SHORTFALL] = "it is paused for a shortfall"};
    const int is_overdue = !vt_amount_is_zero(asset->held) &&
                           asset->audited_ms != 0 &&
                           asset->audited_ms + VT_SILENCE_MAX_MS < r->time_ms;
    struct vt_asset_balance balance;
    char trouble[TROUBLE_SIZE];
    char amount[64];
    uint32_t missing_count = 0;

    for (uint32_t i = 0; i < asset->audit_count; i++) {
        missing_count += !vt_amount_is_zero(asset->audits[i].missing);
    }
    (void)snprintf(trouble, sizeof trouble,
                   "%u of %u operators miss funds in the vaults", missing_count,
                   asset->audit_count);
    judge(r, RESERVES_SHORT, symbol, missing_count > 0 ? trouble : NULL);
    judge(r, RESERVES_UNCHECKED, symbol,
          is_overdue ? "too few operators have counted in two hours" : NULL);
    judge(r, CUSTODY_PAUSED, symbol, pauses[asset->paused]);
    /* Anybody can send dust to a vault. */
    vt_asset_balance_load(r->run->store, &asset->asset, &balance);
    vt_amount_format(balance.surplus, asset->terms.decimals, amount);
    (void)snprintf(trouble, sizeof trouble,
                   "the vaults hold %s that nothing explains", amount);
    judge(r, RESERVES_SURPLUS, symbol,
          vt_amount_cmp(balance.surplus, asset->terms.amount_min) >= 0 ? trouble
                                                                       : NULL);
}

/* Less than the minimum and a fee cannot be swept. */
static void review_retired(const struct review *r,
                           const struct vt_outside_asset *asset,
                           uint32_t newest, const char *symbol)
{
    const struct vt_amount least = vt_amount_add_or_max(
        asset->terms.amount_min, asset->terms.withdrawal_fee);
    char trouble[TROUBLE_SIZE] = "";
    struct vt_vault_funds funds;
    struct vt_scan scan;
    char amount[64];

    vt_vault_funds_seek(&asset->asset, 0, sizeof asset->asset, &scan);
    while (vt_vault_funds_next(r->run->store, &scan, &funds)) {
        if (funds.vault != newest &&
            vt_amount_cmp(funds.available, least) >= 0) {
            vt_amount_format(funds.available, funds.decimals, amount);
            (void)snprintf(trouble, sizeof trouble,
                           "the retired vault %u holds %s that no sweep has "
                           "taken",
                           funds.vault, amount);
        }
    }
    judge(r, RETIRED_FUNDS, symbol, trouble);
}

static void review_asset(const struct review *r,
                         const struct vt_outside_asset *asset)
{
    struct vt_ledger_store *store = r->run->store;
    char symbol[VT_SYMBOL_MAX + 1] = "";
    char trouble[TROUBLE_SIZE] = "";
    struct vt_asset_proposal proposal;
    struct vt_network network;
    struct vt_vault vault;

    memcpy(symbol, asset->terms.symbol.ptr, asset->terms.symbol.len);
    vt_network_load(store, asset->terms.network, &network);
    review_counts(r, asset, symbol);
    review_retired(r, asset, network.vault, symbol);
    if (vt_asset_proposal_load(store, &asset->asset, &proposal)) {
        vt_vault_load(store, network.number, network.vault, &vault);
        explain_checks(r, proposal.checks, proposal.check_count,
                       vault.terms.threshold, proposal.proposed_ms, trouble);
    }
    judge(r, ASSET_REFUSED, symbol, trouble);
}

/* A corrected listing can replace a symbol, whose findings then end. */
static void forget_replaced(const struct review *r)
{
    const struct vt_check_run *run = r->run;
    struct vt_finding f = {.number = 0};
    struct vt_outside_asset asset;
    struct vt_hash id;

    while (vt_findings_next(run->findings, f.number, &f)) {
        if (f.kind == run->first_kind + ASSET_REFUSED ||
            f.kind == run->first_kind + CUSTODY_PAUSED) {
            vt_asset_id(&vt_address_outside, vt_view_str(f.cause), &id);
            if (!vt_outside_asset_load(run->store, &id, &asset)) {
                vt_findings_resolve(run->findings, f.kind, NULL, f.cause);
            }
        }
    }
}

/* ---- networks ------------------------------------------------------------ */

static void add_wait(struct tally *tally, const struct vt_wait *w)
{
    char text[VT_WAIT_TEXT_SIZE];
    char number[24] = "";

    if (tally->count++ == 0) {
        vt_wait_text(w, text);
        if (w->number != 0) {
            (void)snprintf(number, sizeof number, " %" PRIu64, w->number);
        }
        (void)snprintf(tally->first, sizeof tally->first, "%.10s%s: %.180s",
                       vt_wait_kind_names[w->kind], number,
                       w->problem[0] != '\0' ? w->problem : text);
    }
}

static void count_wait(void *context, const struct vt_wait *w)
{
    struct review *r = context;
    const uint32_t at = w->network->number - 1;

    if (w->is_late) {
        add_wait(w->kind >= VT_WAIT_WITHDRAWAL ? &r->networks[at].withdrawals
                                               : &r->networks[at].deposits,
                 w);
    }
    if (w->reason == VT_WHY_NO_GAS) {
        add_wait(&r->networks[at].gas, w);
    }
}

static void judge_tally(const struct review *r, uint32_t type,
                        const char *network, const struct tally *tally)
{
    char trouble[TROUBLE_SIZE];

    (void)snprintf(trouble, sizeof trouble, "%u in all; %s", tally->count,
                   tally->first);
    judge(r, type, network, tally->count > 0 ? trouble : NULL);
}

static void review_operators(const struct review *r,
                             const struct vt_network *network)
{
    const int may_hold =
        network->payouts > 0 && network->ledger.model == VT_MODEL_ACCOUNTS;
    const uint32_t silent =
        vt_silent_operators(r->run->store, network, r->time_ms);
    uint32_t stalled_count = 0;
    uint32_t silent_count = 0;
    char trouble[TROUBLE_SIZE];

    for (uint32_t i = 0; i < network->progress_count; i++) {
        silent_count += silent >> i & 1u;
        stalled_count +=
            may_hold && vt_operator_is_stalled(network->progress[i].height,
                                               network->progress[i].tip,
                                               network->ledger.depth);
    }
    (void)snprintf(trouble, sizeof trouble,
                   "%u of %u operators are stalled with a payout open; see "
                   "`vtchain settlement networks`",
                   stalled_count, network->progress_count);
    judge(r, PAYOUT_HELD, network->ledger.name,
          stalled_count > 0 ? trouble : NULL);
    (void)snprintf(trouble, sizeof trouble, "%u of %u operators are silent",
                   silent_count, network->progress_count);
    judge(r, OPERATOR_SILENT, network->ledger.name,
          silent_count > 0 ? trouble : NULL);
}

static void review_network(const struct review *r,
                           const struct vt_network *network)
{
    const char *name = network->ledger.name;
    const uint32_t at = network->number - 1;
    char trouble[TROUBLE_SIZE] = "";
    struct vt_vault_proposal p;

    review_operators(r, network);
    judge_tally(r, WITHDRAWAL_LATE, name, &r->networks[at].withdrawals);
    judge_tally(r, DEPOSIT_LATE, name, &r->networks[at].deposits);
    judge_tally(r, OPERATOR_NO_GAS, name, &r->networks[at].gas);
    if (vt_vault_proposal_load(r->run->store, network->number, &p) &&
        (p.number == 1 || r->time_ms < p.proposed_ms + VT_VAULT_PROPOSAL_MS)) {
        explain_checks(r, p.checks, p.check_count, p.terms.operator_count,
                       p.proposed_ms, trouble);
    }
    judge(r, VAULT_UNPROVEN, name, trouble);
}

static void review_all(const struct vt_check_run *run)
{
    struct review r = {.run = run, .time_ms = (uint64_t)vt_clock_wall_ms()};
    const struct vt_wait_search search = {.store = run->store,
                                          .time_ms = r.time_ms,
                                          .reads_max = READS_MAX,
                                          .count_max = READS_MAX,
                                          .visit = count_wait,
                                          .context = &r};
    struct vt_outside_asset asset;
    struct vt_network network;
    struct vt_scan scan;

    vt_outside_asset_seek(&(struct vt_hash){{0}}, 0, &scan);
    while (vt_outside_asset_next(run->store, &scan, &asset)) {
        review_asset(&r, &asset);
    }
    forget_replaced(&r);
    (void)vt_waits_find(&search, &(struct vt_wait_place){0});
    vt_network_seek(0, 0, &scan);
    while (vt_network_next(run->store, &scan, &network)) {
        review_network(&r, &network);
    }
}

#define CONDITION(name, severity, cure)                                        \
    {                                                                          \
        name, VT_DUTY_CHAIN, VT_SEVERITY_##severity, .is_condition = 1,        \
                                                     .fix = (cure)             \
    }
#define SEE_WAITING                                                            \
    "`vtchain settlement waiting --late` gives each reason, and the way "      \
    "forward or back."

const struct vt_module_check vt_custody_monitor = {
    .run = review_all,
    .types[RESERVES_SHORT] = CONDITION(
        "reserves_short", CRITICAL,
        "See `vtchain settlement reserves` and the operators' logs. If only "
        "one operator says so, check its outside node."),
    .types[RESERVES_UNCHECKED] =
        CONDITION("reserves_unchecked", WARNING,
                  "Check that the operators and their outside nodes run; see "
                  "`vtchain settlement networks`."),
    .types[CUSTODY_PAUSED] =
        CONDITION("custody_paused", CRITICAL,
                  "Find the cause in the operators' logs. The governors can "
                  "then run `vtchain settlement resume`."),
    .types[PAYOUT_HELD] = CONDITION("payout_held", WARNING, VT_STALL_CURE),
    .types[WITHDRAWAL_LATE] =
        CONDITION("withdrawal_late", WARNING, SEE_WAITING),
    .types[DEPOSIT_LATE] = CONDITION("deposit_late", WARNING, SEE_WAITING),
    .types[OPERATOR_NO_GAS] = CONDITION(
        "operator_no_gas", WARNING,
        "Send the network's coin to the operator's outside account. `vtchain "
        "settlement waiting` names the operator."),
    .types[OPERATOR_SILENT] = CONDITION(
        "operator_silent", WARNING,
        "`vtchain settlement networks` shows how far each operator is. Check "
        "its process, its outside node and its balance for this chain's fees."),
    .types[RESERVES_SURPLUS] = CONDITION(
        "reserves_surplus", WARNING,
        "Find the transfer on the outside ledger. The governors can give it to "
        "its sender with `vtchain settlement assign`. A coin is listed for "
        "that in `vtchain settlement strays`."),
    .types[VAULT_UNPROVEN] = CONDITION(
        "vault_unproven", WARNING,
        "`vtchain settlement networks` shows who has not proven a key. Start "
        "that operator, or run `vtchain settlement vault` with the right "
        "keys."),
    .types[ASSET_REFUSED] = CONDITION(
        "asset_refused", WARNING,
        "See `vtchain settlement reserves`. Start the operators, or run "
        "`vtchain settlement asset` with the right terms."),
    .types[RETIRED_FUNDS] = CONDITION(
        "retired_funds", WARNING,
        "Give an operator's account some of the asset for the fee, or run "
        "`vtchain settlement sweep` as a governor."),
};
