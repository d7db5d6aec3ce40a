/* SPDX-License-Identifier: Apache-2.0
 *
 * outcomes.c - reads the receipts of final blocks: failures by cause, refused
 * calls, code and upgrades, migrations, and pauses. It executes nothing.
 */
#include "base/bytes.h"
#include "base/utf8.h"
#include "modules/compound/compound.h"
#include "modules/contracts/interface.h"
#include "monitor/inside.h"

#include <inttypes.h>

#define KEPT_TIMERS_READ_MAX 64u
#define TEXT(view)                                                             \
    (int)(view).len, (view).len == 0 ? "" : (const char *)(view).ptr

/* Why a call failed. The views borrow from its output or from `parsed`. */
struct failure {
    struct vt_json *parsed;
    struct vt_view cause, message, location;
};

/* The first string of ["method", argument...], without parsing the rest. */
static struct vt_view method_of(struct vt_view input)
{
    const uint8_t *open =
        input.len == 0 ? NULL : memchr(input.ptr, '"', input.len);
    const size_t left =
        open == NULL ? 0 : input.len - (size_t)(open - input.ptr) - 1;
    const uint8_t *close = left == 0 ? NULL : memchr(open + 1, '"', left);

    return close == NULL ||
                   memchr(input.ptr, '[', (size_t)(open - input.ptr)) == NULL
               ? vt_view_of(NULL, 0)
               : vt_view_of(open + 1, (size_t)(close - open) - 1);
}

int vt_invocation_read(const struct vt_tx *tx, struct vt_invocation *out)
{
    struct vt_tx_compound compound;
    struct vt_tx action;
    struct vt_tx_contract draft;
    struct vt_tx_invoke invoke;

    /* With more than one action, a finding could name the wrong one. */
    if (tx->kind == VT_TX_COMPOUND &&
        vt_tx_compound_decode(tx->payload, &compound) == VT_OK &&
        compound.count == 1 &&
        vt_compound_take(tx, &compound.actions, &action)) {
        tx = &action;
    }
    if (tx->kind == VT_TX_INVOKE &&
        vt_tx_invoke_decode(tx->payload, &invoke) == VT_OK) {
        *out = (struct vt_invocation){vt_tx_invoke_target(tx, &invoke),
                                      method_of(invoke.input),
                                      invoke.act == VT_INVOKE_UPGRADE};
        return 1;
    }
    if (tx->kind == VT_TX_CONTRACT &&
        vt_tx_contract_decode(tx->payload, &draft) == VT_OK &&
        draft.act != VT_CONTRACT_SEAL) {
        *out = (struct vt_invocation){
            .contract = vt_tx_contract_target(tx, &draft),
            .is_upgrade = draft.act == VT_CONTRACT_UPGRADE};
        return 1;
    }
    return 0;
}

/* Replaces the defaults in *f with what the output tells. The output of a draft
 * VM's revert is binary. */
static void read_failure(uint32_t outcome, struct vt_view output,
                         struct failure *f)
{
    f->parsed = vt_contract_json(output);
    if (vt_json_text_or(f->parsed, "[0]", NULL) != NULL) {
        f->cause = vt_view_str(vt_json_text_or(f->parsed, "[0]", ""));
        f->message = vt_view_str(vt_json_text_or(f->parsed, "[1]", ""));
        f->location = vt_view_str(vt_json_text_or(f->parsed, "[2]", ""));
    } else if (output.len > 0 &&
               (outcome != VT_OUT_REVERTED || vt_utf8_is_plain(output))) {
        f->message = output;
    }
}

/* A contract's own errors have a location, even if they use the same names. */
static int is_refused_by_interface(const struct failure *f)
{
    static const char *const names[] = {"TypeError", "UnknownMethod",
                                        "NotPayable", "NotAllowed"};

    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        if (vt_view_eq(f->cause, vt_view_str(names[i]))) {
            return f->location.len == 0;
        }
    }
    return 0;
}

static void count_failure(struct vt_monitor *m, struct vt_report *report,
                          uint32_t code, struct vt_view result)
{
    struct failure f = {.cause = vt_view_str(vt_tx_code_name(code)),
                        .message = vt_view_str(vt_tx_code_text(code))};
    struct vt_run_result run;

    if (result.len > 0 && vt_run_result_decode(result, &run) == VT_OK) {
        read_failure(run.outcome, run.output, &f);
    }
    report->kind = VT_FINDING_CALL_FAILED;
    report->cause = f.cause;
    report->location = f.location;
    if (code == VT_TX_INCOMPATIBLE) {
        report->kind = VT_FINDING_UPGRADE_REFUSED;
        vt_monitor_count(m, VT_COUNT_UPGRADES_REFUSED, 1);
    } else if (code == VT_TX_BAD_CODE) {
        report->kind = VT_FINDING_CODE_REFUSED;
        vt_monitor_count(m, VT_COUNT_CODE_REFUSED, 1);
    } else if (is_refused_by_interface(&f)) {
        report->kind = VT_FINDING_CALL_REFUSED;
        vt_monitor_count(m, VT_COUNT_CALLS_REFUSED, 1);
    }
    vt_monitor_count(m, VT_COUNT_FAILURES, 1);
    vt_findings_report(m->findings, report, "%.*s",
                       TEXT(f.message.len > 0 ? f.message : f.cause));
    vt_json_free(f.parsed);
}

/* What was found in the old code says nothing about the new. */
static void forget_code(struct vt_monitor *m, const struct vt_address *contract)
{
    static const enum vt_finding_kind kinds[] = {
        VT_FINDING_STORED_TYPE,      VT_FINDING_CODE_REFUSED,
        VT_FINDING_UNCHECKED_CALLER, VT_FINDING_UNBOUNDED_SCAN,
        VT_FINDING_WRITE_AFTER_CALL, VT_FINDING_UPGRADE_REFUSED};

    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        vt_findings_resolve(m->findings, kinds[i], contract, NULL);
    }
}

/* An upgrade runs `migrate` whenever there is one, even with an empty input. */
static void count_upgrade(struct vt_monitor *m, const struct vt_state *state,
                          struct vt_report *report)
{
    struct vt_interface *interface = vt_interface_of(state, report->contract);

    report->method = vt_view_str("migrate");
    vt_monitor_count(m, VT_COUNT_UPGRADES, 1);
    forget_code(m, report->contract);
    if (interface != NULL && interface->data_version == 0 &&
        vt_declaration_find(&interface->methods, report->method) != NULL) {
        vt_monitor_count(m, VT_COUNT_MIGRATIONS, 1);
        report->kind = VT_FINDING_MIGRATED;
        vt_findings_report(m->findings, report,
                           "an upgrade ran a migration, so its compatibility "
                           "was not checked");
    }
    vt_interface_free(interface);
}

void vt_outcomes_count(struct vt_monitor *m, struct vt_recent_block *recent)
{
    struct vt_rd failures;

    vt_rd_init(&failures, vt_buf_view(&recent->failures));
    for (uint32_t i = 0; i < recent->block->header.tx_count; i++) {
        const struct vt_tx *tx = &recent->block->txs[i];
        const uint32_t code = recent->receipts[i].code;
        const struct vt_view result =
            code == VT_TX_DONE ? vt_view_of(NULL, 0)
                               : vt_rd_var(&failures, VT_RUN_RESULT_MAX);
        struct vt_invocation call;
        struct vt_report report = {.contract = &call.contract,
                                   .height = recent->context.height,
                                   .tx = &tx->id};

        if (!vt_invocation_read(tx, &call)) {
            vt_manage_review(m, tx);
            continue;
        }
        report.method = call.method;
        vt_monitor_count(m, VT_COUNT_CALLS, 1);
        if (code != VT_TX_DONE) {
            count_failure(m, &report, code, result);
        } else if (call.is_upgrade) {
            count_upgrade(m, recent->state, &report);
        }
    }
    vt_buf_fini(&recent->failures);
}

/* ---- the present state of a contract ------------------------------------- */

/* Finds the oldest timer that is kept after its contract's own error, among the
 * first that are kept. *out borrows from the store. */
static int find_failed_timer(struct vt_ledger_store *store,
                             const struct vt_address *contract,
                             struct vt_last_timer *out)
{
    struct vt_kept_timer kept;
    struct vt_deployment d;
    struct vt_scan scan;

    vt_deployment_load(store, contract, &d);
    vt_kept_timer_seek(contract, 0, 0, VT_ADDRESS_LEN, &scan);
    for (uint32_t i = 0; !d.is_retired && i < KEPT_TIMERS_READ_MAX &&
                         vt_kept_timer_next(store, &scan, &kept);
         i++) {
        if (kept.reason == VT_OBSTACLE_FAILED) {
            *out = (struct vt_last_timer){.id = kept.id,
                                          .height = kept.height,
                                          .outcome = kept.outcome,
                                          .output = kept.error};
            return 1;
        }
    }
    return 0;
}

static void review_timer(struct vt_monitor *m, const struct vt_state *state,
                         const struct vt_address *contract)
{
    struct vt_ledger_store store;
    struct vt_last_timer timer;
    struct failure f = {0};

    vt_store_init(&store, state, m->seed);
    if ((!vt_last_timer_load(&store, contract, &timer) ||
         timer.outcome == VT_OUT_DONE) &&
        !find_failed_timer(&store, contract, &timer)) {
        vt_store_fini(&store);
        vt_findings_resolve(m->findings, VT_FINDING_TIMER_FAILED, contract,
                            NULL);
        return;
    }
    f.cause = vt_view_str(vt_outcome_text(timer.outcome));
    read_failure(timer.outcome, timer.output, &f);
    vt_findings_report(m->findings,
                       &(struct vt_report){.kind = VT_FINDING_TIMER_FAILED,
                                           .contract = contract,
                                           .cause = f.cause,
                                           .location = f.location,
                                           .height = timer.height},
                       "timer %" PRIu64 " failed: %.*s", timer.id,
                       TEXT(f.message.len > 0 ? f.message : f.cause));
    vt_json_free(f.parsed);
    vt_store_fini(&store);
}

static void review_migration(struct vt_monitor *m,
                             const struct vt_chain_view *view,
                             const struct vt_address *contract)
{
    struct vt_contract_migration migration;
    struct failure f = {0};

    if (vt_contract_migration_get(view->state, contract, &migration) != VT_OK ||
        migration.error.len == 0) {
        vt_findings_resolve(m->findings, VT_FINDING_CONTRACT_PAUSED, contract,
                            "migration");
        return;
    }
    read_failure(VT_OUT_REVERTED, migration.error, &f);
    vt_findings_report(m->findings,
                       &(struct vt_report){.kind = VT_FINDING_CONTRACT_PAUSED,
                                           .contract = contract,
                                           .cause = vt_view_str("migration"),
                                           .height = view->height},
                       "the contract's migration has stopped: %.*s",
                       TEXT(f.message.len > 0 ? f.message : f.cause));
    vt_json_free(f.parsed);
}

void vt_contract_review(struct vt_monitor *m, const struct vt_address *contract)
{
    const struct vt_chain_view view = vt_view_get(m);
    struct vt_deployment now;

    (void)vt_deployment_get(view.state, contract, &now);
    if (!now.is_retired && (now.paused_by_owner || now.paused_by_governors)) {
        vt_findings_report(
            m->findings,
            &(struct vt_report){.kind = VT_FINDING_CONTRACT_PAUSED,
                                .contract = contract,
                                .height = view.height},
            "the contract was paused by %s",
            now.paused_by_governors ? "the governors" : "its owner");
    } else {
        vt_findings_resolve(m->findings, VT_FINDING_CONTRACT_PAUSED, contract,
                            "");
    }
    review_migration(m, &view, contract);
    if (now.is_retired) {
        forget_code(m, contract);
        vt_findings_resolve(m->findings, VT_FINDING_TIMER_FAILED, contract,
                            NULL);
    } else {
        review_timer(m, view.state, contract);
    }
    vt_state_unref(view.state);
}

/* A vote by id can be the one that pauses or resumes a contract. */
static void review_vote(struct vt_monitor *m, uint64_t id)
{
    const struct vt_chain_view view = vt_view_get(m);
    struct vt_proposal_entry proposal;
    struct vt_tx_manage manage;
    struct vt_view payload;

    if (vt_proposal_entry_get(view.state, id, &proposal) == VT_OK &&
        proposal.kind == VT_TX_MANAGE &&
        vt_proposal_payload_get(view.state, id, &payload) == VT_OK &&
        vt_tx_manage_decode(payload, &manage) == VT_OK) {
        vt_contract_review(m, &manage.contract);
    }
    vt_state_unref(view.state);
}

void vt_manage_review(struct vt_monitor *m, const struct vt_tx *tx)
{
    struct vt_tx_proposal_vote vote;
    struct vt_tx_manage manage;

    if (tx->kind == VT_TX_PROPOSAL_VOTE &&
        vt_tx_proposal_vote_decode(tx->payload, &vote) == VT_OK) {
        review_vote(m, vote.proposal);
    }
    if (tx->kind == VT_TX_MANAGE &&
        vt_tx_manage_decode(tx->payload, &manage) == VT_OK) {
        vt_contract_review(m, &manage.contract);
    }
}
