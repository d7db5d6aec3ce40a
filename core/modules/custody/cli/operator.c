/* SPDX-License-Identifier: Apache-2.0
 *
 * operator.c - an operator's round, its transactions and its log.
 */
#include "modules/custody/cli/operator.h"

#include "base/bytes.h"
#include "base/log.h"
#include "ledger/module.h"
#include "net/loop.h"

#include <inttypes.h>
#include <stdarg.h>

#define LINE_SIZE 600u

void vt_operator_warn(struct vt_operator *op, const char *fmt, ...)
{
    const char *known = vt_buf_text(&op->known_troubles);
    char line[LINE_SIZE];
    va_list args;

    va_start(args, fmt);
    (void)vsnprintf(line, sizeof line, fmt, args);
    va_end(args);
    if (!vt_interrupted && (known == NULL || strstr(known, line) == NULL)) {
        vt_log("operator", VT_LOG_WARN, "%s", line);
    }
    (void)vt_buf_printf(&op->troubles, "%s\n", line);
}

int vt_operator_check(struct vt_operator *op, vt_status status,
                      const struct vt_err *err, const char *what)
{
    if (status != VT_OK) {
        vt_operator_warn(op, "cannot %s: %s", what,
                         err->text[0] != '\0' ? err->text
                                              : vt_status_text(status));
    }
    return status == VT_OK;
}

int vt_operator_check_node(struct vt_operator *op, int exit_code)
{
    if (exit_code != 0) {
        vt_operator_warn(op, "%s", op->cli->message);
        vt_cli_forget_error(op->cli);
    }
    return exit_code == 0;
}

static void log_action(const struct vt_operator *op, uint16_t kind,
                       const char *line)
{
    if (kind == VT_TX_REPORT_PROGRESS || kind == VT_TX_REPORT_NOTE) {
        vt_cli_trace(op->cli, "%s", line);
    } else if (op->cli->json) {
        (void)vt_cli_emit_object(op->cli,
                                 AS_TEXT("kind", vt_tx_kind_name(kind)),
                                 AS_TEXT("action", line));
    } else {
        (void)puts(line);
    }
    (void)fflush(stdout);
}

static uint32_t code_named(const char *name)
{
    const struct vt_tx_error *error = vt_tx_errors;

    while (error->code != UINT32_MAX && strcmp(error->name, name) != 0) {
        error++;
    }
    return error->code == UINT32_MAX ? VT_TX_NODE_FAILURE : error->code;
}

static int is_expected(uint32_t code)
{
    return code == VT_TX_REPORTED || code == VT_TX_NO_PAYOUT ||
           code == VT_TX_VAULT_SHORT || code == VT_TX_ASSET_PAUSED ||
           code == VT_TX_DUST || code == VT_TX_NO_FEE_QUOTE ||
           code == VT_TX_FEE_BELOW_QUOTE || code == VT_TX_NO_STRAY ||
           code == VT_TX_NOT_PAUSED;
}

uint32_t vt_operator_send(struct vt_operator *op, uint16_t kind,
                          const void *record, const char *fmt, ...)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    uint32_t code = VT_TX_DONE;
    char line[LINE_SIZE];
    va_list args;

    va_start(args, fmt);
    (void)vsnprintf(line, sizeof line, fmt, args);
    va_end(args);
    if (vt_interrupted || op->now.is_malformed ||
        vt_record_encode(vt_tx_type_find(kind)->record, record, &payload) !=
            VT_OK) {
        vt_buf_fini(&payload);
        vt_operator_warn(op, "not %s: its data is malformed", line);
        return VT_TX_NODE_FAILURE;
    }
    if (vt_cli_step(op->cli, &op->adapter.key, kind, &payload, 1) == 0) {
        op->has_acted = 1;
        log_action(op, kind, line);
        return VT_TX_DONE;
    }
    code = code_named(op->cli->code);
    if (!is_expected(code)) {
        vt_operator_warn(op, "not %s: %s", line, op->cli->message);
    }
    vt_cli_forget_error(op->cli);
    return code;
}

int vt_operator_has_batches(const struct vt_operator *op)
{
    return op->now.has_coins && (op->adapter.table->flags & VT_ADF_BATCH) != 0;
}

int vt_operator_starts_alone(const struct vt_operator *op,
                             const struct vt_ad_payout *payout)
{
    return payout->rate == 0 &&
           (payout->to_vault != NULL || !vt_operator_has_batches(op));
}

const struct vt_json *vt_operator_own(const struct vt_operator *op,
                                      const struct vt_json *list)
{
    VT_JSON_FOR (item, list) {
        struct vt_address account;

        if (vt_read_account(vt_json_text_or(item, "account", ""), &account,
                            NULL) == VT_OK &&
            vt_address_may_be_same(&account, &op->adapter.key.account)) {
            return item;
        }
    }
    return NULL;
}

uint32_t vt_operator_place(const struct vt_operator *op,
                           const struct vt_ad_vault *vault)
{
    for (uint32_t i = 0; i < vault->keys.count; i++) {
        if (vt_view_eq(*VT_AT(struct vt_view, vault->keys, i),
                       vt_buf_view(&op->adapter.public_key))) {
            return i;
        }
    }
    return UINT32_MAX;
}

int vt_asset_is_paused(const struct vt_json *asset)
{
    return !vt_json_text_is(asset, "paused", "no");
}

int vt_operator_has_waited(const struct vt_operator *op,
                           const struct vt_json *payout, uint64_t ms)
{
    return ms == 0 ||
           op->time_ms >= vt_json_u64_or(payout, "changed_ms", 0) + ms;
}

static int has_vault(struct vt_operator *op, int is_proposed)
{
    for (uint32_t i = 0; i < op->now.vault_count; i++) {
        if (vt_operator_place(op, &op->now.vaults[i]) != UINT32_MAX) {
            return 1;
        }
    }
    if (is_proposed) {
        return 0;
    }
    vt_operator_warn(
        op, "no vault of this network has this operator's key; give "
            "the governors what `vtchain settlement key` prints, or after "
            "`account rotate` name the old key with --payout-key");
    return 0;
}

static int ask_final_height(struct vt_operator *op)
{
    const struct vt_adapter *table = op->adapter.table;
    const uint64_t depth =
        vt_json_u64_or(op->now.network, "ledger.depth", UINT64_MAX);
    const uint64_t deep = op->tip + 1 < depth ? 0 : op->tip + 1 - depth;
    struct vt_err err = VT_ERR_INIT;
    uint64_t own = UINT64_MAX;
    const int is_known =
        table->final_height == NULL ||
        vt_operator_check(op,
                          table->final_height(op->adapter.instance, &own, &err),
                          &err, "find the last final block");

    op->final_height = own < deep ? own : deep;
    return is_known;
}

static int ask_tip(struct vt_operator *op)
{
    const uint64_t agreed = vt_json_u64_or(op->now.network, "height", 0);
    struct vt_err err = VT_ERR_INIT;

    if (!vt_operator_check(
            op, op->adapter.table->tip(op->adapter.instance, &op->tip, &err),
            &err, "use the outside node")) {
        return 0;
    }
    if (op->tip < agreed) {
        vt_operator_warn(op,
                         "the outside node is behind: the operators have read "
                         "block %" PRIu64 ", which it does not have",
                         agreed);
    }
    return op->tip >= agreed && ask_final_height(op);
}

static void check_assets(struct vt_operator *op)
{
    VT_JSON_FOR (asset, op->now.assets) {
        if (vt_snapshot_is_own(&op->now, asset) &&
            !vt_snapshot_is_open(&op->now, asset)) {
            vt_operator_check_asset(op, asset);
        }
    }
}

static void serve_asset(struct vt_operator *op, const struct vt_json *asset)
{
    vt_operator_audit(op, asset, 0);
    vt_operator_balance(op, asset);
    if (op->is_reorganised) {
        return;
    }
    if (!vt_asset_is_paused(asset)) {
        vt_operator_release(op, asset);
        vt_operator_sweep(op, asset);
    }
    if (vt_operator_has_batches(op)) {
        vt_operator_batch(op, asset);
    }
}

/* Only the operators of the newest vault report and approve. */
static void report(struct vt_operator *op)
{
    check_assets(op);
    vt_operator_name_addresses(op);
    vt_operator_scan(op);
    vt_operator_preview(op);
    vt_operator_reread(op);
    VT_JSON_FOR (asset, op->now.assets) {
        if (vt_snapshot_is_open(&op->now, asset)) {
            serve_asset(op, asset);
        }
    }
    if (!op->is_reorganised) {
        vt_operator_approve(op);
    }
}

/* After a restore, a payout that waits may have been paid in the undone blocks.
 * The scan sees only started ones, so they start without a signature, and
 * before later deposits can change their choice of coins. With batches, the
 * scan reports the transaction itself instead. The count comes last. An early
 * shortfall would pause the asset, and keep them from starting. */
static void reconcile(struct vt_operator *op)
{
    enum vt_start start;

    vt_operator_warn(op,
                     "custody is paused after a restore; nothing is signed "
                     "or sent until `vtchain settlement reconcile` has run");
    if (vt_operator_own(op, vt_json_at(op->now.network, "progress")) == NULL) {
        return;
    }
    start = vt_operator_start_waiting(op);
    if (op->has_acted || (start == VT_START_FAILED && op->now.has_coins)) {
        return;
    }
    op->checked_through = 0;
    check_assets(op);
    vt_operator_name_addresses(op);
    vt_operator_scan(op);
    for (uint32_t i = 0; i < op->reading.unowned_count; i++) {
        vt_operator_warn(op, "%s", op->reading.unowned[i]);
    }
    if (op->has_acted || op->is_reorganised ||
        op->reading.height < op->final_height ||
        op->reading.unowned_count > 0) {
        return;
    }
    VT_JSON_FOR (asset, op->now.assets) {
        if (vt_snapshot_is_own(&op->now, asset) &&
            vt_operator_audit_payouts(op, asset)) {
            vt_operator_audit(op, asset, start != VT_START_NONE);
        }
    }
}

static void work(struct vt_operator *op)
{
    const int is_reporter =
        vt_operator_own(op, vt_json_at(op->now.network, "progress")) != NULL;

    if (op->now.paused_ms != 0) {
        reconcile(op);
        return;
    }
    if (is_reporter) {
        report(op);
    }
    if (!op->is_reorganised) {
        vt_operator_pay(op);
    }
    vt_operator_mend(op);
    if (is_reporter) {
        vt_operator_publish(op);
    }
}

/* The mark is only in this node's log, and other operators may ask a node that
 * lacks it. */
static void record_restore(struct vt_operator *op)
{
    if (op->now.is_restored && !op->now.is_recorded &&
        vt_operator_own(op, vt_json_at(op->now.network, "progress")) != NULL) {
        (void)vt_operator_send(op, VT_TX_REPORT_RESTORE, &op->now.number,
                               "recorded the restore on the chain");
    }
}

static int take_snapshot(struct vt_operator *op)
{
    const uint32_t network =
        (uint32_t)vt_json_u64_or(op->adapter.network, "number", 0);

    return vt_operator_check_node(op,
                                  vt_snapshot_take(op->cli, network, &op->now));
}

int vt_operator_survey(struct vt_operator *op)
{
    const int is_done =
        take_snapshot(op) && ask_tip(op) && vt_operator_find_unowned(op);

    vt_snapshot_free(&op->now);
    return is_done;
}

static void allow(struct vt_buf *buffer)
{
    if (buffer->data == NULL) {
        *buffer = (struct vt_buf)VT_BUF_INIT(VT_SIGHTINGS_BYTES_MAX);
    }
}

void vt_operator_fini(struct vt_operator *op)
{
    vt_buf_fini(&op->preview.mined);
    vt_buf_fini(&op->preview.unmined);
    vt_buf_fini(&op->undoing.payouts);
    vt_buf_fini(&op->undoing.older);
    vt_buf_fini(&op->rereading.differences);
    vt_buf_fini(&op->unpayable);
}

void vt_operator_round(struct vt_operator *op)
{
    const struct vt_buf spare = op->known_troubles;

    allow(&op->preview.mined);
    allow(&op->preview.unmined);
    allow(&op->undoing.payouts);
    allow(&op->undoing.older);
    allow(&op->rereading.differences);
    allow(&op->unpayable);
    vt_buf_clear(&op->preview.unmined);
    op->preview.is_current = 0;
    op->known_troubles = op->troubles;
    op->troubles = spare;
    vt_buf_clear(&op->troubles);
    op->has_acted = 0;
    op->is_reorganised = 0;
    op->awaits_others = 0;
    op->stray_count = 0;
    op->time_ms = (uint64_t)vt_clock_wall_ms();
    if (take_snapshot(op) && has_vault(op, vt_operator_prove(op))) {
        record_restore(op);
        if (ask_tip(op)) {
            work(op);
        }
    }
    vt_snapshot_free(&op->now);
    vt_json_free(op->free_coins);
    op->free_coins = NULL;
    if (op->troubles.len == 0 && op->known_troubles.len > 0) {
        vt_log("operator", VT_LOG_INFO, "the troubles are over");
    }
}
