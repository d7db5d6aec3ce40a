/* SPDX-License-Identifier: Apache-2.0
 *
 * pay.c - approves, signs and sends payouts, and sweeps retired vaults.
 */
#include "modules/custody/cli/operator.h"

#include <inttypes.h>

static int is_paused(const struct vt_operator *op, const struct vt_json *payout)
{
    return vt_asset_is_paused(vt_snapshot_asset(
        &op->now, "asset", vt_json_text_or(payout, "asset", "")));
}

static int check(struct vt_operator *op, vt_status status,
                 const struct vt_err *err, const char *verb, uint64_t number)
{
    char what[64];

    (void)snprintf(what, sizeof what, "%s payout %" PRIu64, verb, number);
    return vt_operator_check(op, status, err, what);
}

/* A sweep cannot be undone once it has started, so its target is checked first.
 */
static vt_status quote(const struct vt_operator *op,
                       const struct vt_ad_payout *payout, int is_waiting,
                       uint64_t *rate, struct vt_err *err)
{
    const struct vt_adapter *table = op->adapter.table;
    struct vt_ad_address own = {.size = VT_UPTO(struct vt_ad_address, memo)};
    vt_status status = VT_OK;

    if (payout->to_vault != NULL) {
        /* Approving a waiting sweep into a retired vault cancels it. That must
         * work for a false vault too, or the sweep would block the next one. */
        if (payout->to_vault != &op->now.vaults[op->now.vault_count - 1] &&
            is_waiting) {
            *rate = 1;
            return VT_OK;
        }
        status = table->address(op->adapter.instance, payout->to_vault,
                                payout->to_vault->first_slot, &own, err);
    }
    return status == VT_OK
               ? table->quote(op->adapter.instance, payout, rate, err)
               : status;
}

/* Returns what vt_operator_send does, or VT_TX_DONE if there is nothing to
 * send. After a quote that may work later, it returns VT_TX_NODE_FAILURE. */
static uint32_t approve(struct vt_operator *op, const struct vt_json *json,
                        struct vt_ad_payout payout)
{
    const uint64_t agreed = payout.rate;
    const uint64_t own = vt_json_u64_or(
        vt_operator_own(op, vt_json_at(json, "rates")), "rate", 0);
    struct vt_tx_payout_approve p = {
        vt_snapshot_address(&op->now, json, "owner"), payout.number, 0};
    struct vt_err err = VT_ERR_INIT;
    vt_status status;

    /* Until the payout is stuck, an operator gives its first opinion only. A
     * payout that has started without approvals has the quoted rate. */
    if (agreed != 0 && !vt_operator_has_waited(op, json, op->bump_after_ms)) {
        if (own != 0 || vt_json_count(vt_json_at(json, "rates")) == 0) {
            return VT_TX_DONE;
        }
        payout.rate = 0;
        payout.coins.count = 0;
    }
    if (payout.outputs.count > 0) {
        vt_operator_next_limit(op, &payout);
    }
    status = quote(op, &payout, agreed == 0, &p.rate, &err);
    if (status == VT_E_INVALID && agreed == 0) {
        vt_operator_remark(op, p.number, VT_NOTE_UNPAYABLE, err.text);
    }
    if (!check(op, status, &err, "approve", p.number)) {
        return status == VT_E_INVALID ? VT_TX_DONE : VT_TX_NODE_FAILURE;
    }
    if (agreed != 0 && (p.rate <= agreed || p.rate <= own)) {
        return VT_TX_DONE;
    }
    /* A waiting payout keeps its first rate, so a repetition costs no fee. */
    p.rate = agreed == 0 && own != 0 ? own : p.rate;
    return vt_operator_send(op, VT_TX_PAYOUT_APPROVE, &p,
                            "approved payout %" PRIu64 " at rate %" PRIu64,
                            p.number, p.rate);
}

enum vt_start vt_operator_start_waiting(struct vt_operator *op)
{
    enum vt_start start = VT_START_NONE;

    for (size_t i = 0; i < vt_json_count(op->now.queue); i++) {
        const struct vt_json *json = vt_json_item(op->now.queue, i);

        if (vt_operator_starts_alone(op, &op->now.payouts[i]) &&
            !is_paused(op, json)) {
            const uint32_t code = approve(op, json, op->now.payouts[i]);

            if (code == VT_TX_NODE_FAILURE) {
                start = VT_START_FAILED;
            } else if (code == VT_TX_REPORTED && start == VT_START_NONE) {
                start = VT_START_APPROVED;
            }
        }
    }
    return start;
}

/* Sending without signatures succeeds only for a used number. A payout that can
 * never be made goes on to its quote, which says why. */
int vt_operator_ask_used(struct vt_operator *op,
                         const struct vt_ad_payout *payout, int *is_used)
{
    static const struct vt_view none[VT_AD_KEYS_MAX];
    const struct vt_tab table = {none, payout->vault->keys.count, sizeof *none};
    struct vt_err err = VT_ERR_INIT;
    const vt_status status =
        op->adapter.table->send(op->adapter.instance, payout, table, &err);

    *is_used = status == VT_OK;
    return status == VT_E_STATE || status == VT_E_INVALID ||
           check(op, status, &err, "look up the number of", payout->number);
}

/* After a restore, a new payout may get the number of an undone one, and a
 * vault with accounts pays each number once. If it started, its owner could not
 * cancel it. */
static int may_be_used(struct vt_operator *op,
                       const struct vt_ad_payout *payout)
{
    int is_used = 0;

    if (op->now.has_coins || payout->rate != 0) {
        return 0;
    }
    if (!vt_operator_ask_used(op, payout, &is_used)) {
        return 1;
    }
    if (is_used) {
        vt_operator_warn(
            op,
            "the vault has paid number %" PRIu64
            " before, so that payout cannot start; unless that was its "
            "own payment, its owner should cancel it and ask again",
            payout->number);
        vt_operator_remark(op, payout->number, VT_NOTE_UNPAYABLE,
                           "the vault has paid this number before");
    }
    return is_used;
}

/* The chain starts no sweep whose limit is below the quoted fee, which may
 * rise. */
static struct vt_amount sweep_limit(struct vt_operator *op,
                                    const struct vt_json *asset, uint32_t vault)
{
    const struct vt_amount least =
        vt_asset_amount(asset, "terms.withdrawal_fee");
    struct vt_outside_costs costs;
    struct vt_amount quoted;

    if (!op->now.has_coins) {
        return vt_amount_u64(0);
    }
    if (!vt_operator_has_batches(op) ||
        !vt_operator_costs(op, &op->now.vaults[vault - 1], &costs)) {
        return least;
    }
    quoted = vt_amount_u64(2 * vt_custody_fee(&costs, VT_PAYOUT_COINS_MAX));
    return vt_amount_cmp(quoted, least) > 0 ? quoted : least;
}

static void mend_low_limit(struct vt_operator *op, const struct vt_json *json)
{
    const struct vt_json *asset = vt_snapshot_asset(
        &op->now, "asset", vt_json_text_or(json, "asset", ""));
    const struct vt_address owner =
        vt_snapshot_address(&op->now, json, "owner");
    struct vt_tx_withdraw_raise p = {
        .number = vt_json_u64_or(json, "number", 0),
        .asset = vt_snapshot_hash(&op->now, json, "asset")};

    vt_operator_warn(
        op,
        "payout %" PRIu64 " cannot start, because its fee limit is below the "
        "quoted fee; anybody can add to it with `vtchain settlement raise`",
        p.number);
    if (vt_json_u64_or(json, "to_vault", 0) == 0 ||
        !vt_address_eq(&owner, &op->adapter.key.account)) {
        return;
    }
    p.fee_max =
        sweep_limit(op, asset, (uint32_t)vt_json_u64_or(json, "vault", 0));
    (void)vt_operator_send(op, VT_TX_WITHDRAW_RAISE, &p,
                           "raised the fee limit of sweep %" PRIu64, p.number);
}

void vt_operator_approve(struct vt_operator *op)
{
    const size_t count = vt_json_count(op->now.queue);
    int has_started = 0;
    int is_blocked = 0;

    for (size_t i = 0; i < count; i++) {
        has_started |= op->now.payouts[i].rate != 0;
    }
    for (size_t i = 0; i < count; i++) {
        const struct vt_json *json = vt_json_item(op->now.queue, i);
        const struct vt_ad_payout *payout = &op->now.payouts[i];
        uint32_t code;

        if (is_paused(op, json) ||
            (payout->rate == 0 && !vt_operator_starts_alone(op, payout)) ||
            (is_blocked && payout->rate == 0 && payout->to_vault == NULL) ||
            may_be_used(op, payout)) {
            continue;
        }
        /* While change is on its way, later withdrawals do not overtake one
         * that waits for it. */
        code = approve(op, json, *payout);
        if (code == VT_TX_VAULT_SHORT) {
            is_blocked = op->now.has_coins && has_started;
        } else if (code == VT_TX_FEE_BELOW_QUOTE) {
            mend_low_limit(op, json);
        }
    }
}

static void sign(struct vt_operator *op, const struct vt_json *json,
                 const struct vt_ad_payout *payout)
{
    SCOPED_BUF signature = VT_BUF_INIT(VT_AD_SIGNATURE_MAX);
    struct vt_err err = VT_ERR_INIT;
    struct vt_sink sink;

    vt_buf_sink(&signature, &sink);
    if (check(
            op,
            op->adapter.table->sign(op->adapter.instance, payout, &sink, &err),
            &err, "sign", payout->number)) {
        const struct vt_tx_payout_sign p = {
            vt_snapshot_address(&op->now, json, "owner"), payout->number,
            (uint32_t)vt_json_u64_or(json, "attempt", 0),
            vt_buf_view(&signature)};

        (void)vt_operator_send(op, VT_TX_PAYOUT_SIGN, &p,
                               "signed attempt %" PRIu32 " of payout %" PRIu64,
                               p.attempt, p.number);
    }
}

static const struct vt_json *operators_of(const struct vt_operator *op,
                                          const struct vt_ad_payout *payout)
{
    return vt_json_at(vt_json_item(op->now.vault_list,
                                   (size_t)(payout->vault - op->now.vaults)),
                      "terms.operators");
}

static void submit(struct vt_operator *op, const struct vt_json *json,
                   const struct vt_ad_payout *payout)
{
    const struct vt_json *operators = operators_of(op, payout);
    struct vt_view signatures[VT_AD_KEYS_MAX] = {{NULL, 0}};
    const struct vt_tab table = {signatures, payout->vault->keys.count,
                                 sizeof *signatures};
    struct vt_err err = VT_ERR_INIT;

    for (uint32_t i = 0; i < table.count; i++) {
        const char *account =
            vt_json_text_or(vt_json_item(operators, i), "account", "");

        VT_JSON_FOR (one, vt_json_at(json, "signatures")) {
            if (vt_json_text_is(one, "account", account)) {
                signatures[i] = vt_snapshot_bytes(&op->now, one, "signature");
            }
        }
    }
    (void)check(
        op, op->adapter.table->send(op->adapter.instance, payout, table, &err),
        &err, "send", payout->number);
}

/* A process has one outside key, but an account may have a different one in
 * each vault. */
static void warn_of_other_key(struct vt_operator *op,
                              const struct vt_json *json,
                              const struct vt_ad_payout *payout)
{
    const struct vt_json *signatures = vt_json_at(json, "signatures");

    if (vt_json_count(signatures) < payout->vault->threshold &&
        vt_operator_own(op, signatures) == NULL &&
        vt_operator_own(op, operators_of(op, payout)) != NULL) {
        vt_operator_warn(op,
                         "cannot sign payout %" PRIu64
                         ", because vault %" PRIu64
                         " has another outside key of this operator; run a "
                         "second `settlement operate` with that key",
                         payout->number, vt_json_u64_or(json, "vault", 0));
    }
}

void vt_operator_pay_one(struct vt_operator *op, const struct vt_json *json,
                         const struct vt_ad_payout *payout)
{
    const struct vt_json *signatures = vt_json_at(json, "signatures");
    const uint32_t place = vt_operator_place(op, payout->vault);
    /* Sending may cost a fee, so the operators take turns. */
    const uint64_t turn = (place + payout->number) % payout->vault->keys.count;

    if (place == UINT32_MAX) {
        warn_of_other_key(op, json, payout);
        return;
    }
    if (vt_operator_own(op, signatures) == NULL) {
        sign(op, json, payout);
    }
    if (vt_json_count(signatures) >= payout->vault->threshold &&
        vt_operator_has_waited(op, json, turn * op->handover_ms)) {
        submit(op, json, payout);
    }
}

void vt_operator_pay(struct vt_operator *op)
{
    for (size_t i = 0; i < vt_json_count(op->now.queue); i++) {
        const struct vt_json *json = vt_json_item(op->now.queue, i);

        if (op->now.payouts[i].rate != 0 && !is_paused(op, json)) {
            vt_operator_pay_one(op, json, &op->now.payouts[i]);
        }
    }
}

static int is_being_swept(const struct vt_operator *op, const char *asset,
                          uint64_t vault)
{
    for (size_t i = 0; i < vt_json_count(op->now.queue); i++) {
        const struct vt_json *json = vt_json_item(op->now.queue, i);

        if (op->now.payouts[i].to_vault != NULL &&
            vt_json_u64_or(json, "vault", 0) == vault &&
            vt_json_text_is(json, "asset", asset)) {
            return 1;
        }
    }
    return 0;
}

static void ask_to_sweep(struct vt_operator *op, const struct vt_json *asset,
                         const struct vt_tx_custody_sweep *p)
{
    const char *symbol = vt_json_text_or(asset, "terms.symbol", "");

    if (vt_operator_send(op, VT_TX_CUSTODY_SWEEP, p,
                         "asked to sweep the %s of vault %" PRIu32
                         " at its own cost",
                         symbol, p->vault) == VT_TX_NO_FUNDS) {
        vt_operator_warn(
            op,
            "a sweep's fee is paid by its sender, so give this operator's "
            "account some "
            "%s, or let a governor run `vtchain settlement sweep %s %" PRIu32
            "`",
            symbol, symbol, p->vault);
    }
}

void vt_operator_sweep(struct vt_operator *op, const struct vt_json *asset)
{
    struct vt_tx_custody_sweep p = {
        .asset = vt_snapshot_hash(&op->now, asset, "asset")};
    SCOPED_JSON funds = NULL;

    if (op->now.vault_count < 2) {
        return;
    }
    (void)vt_operator_check_node(op,
                                 vt_cli_scan(op->cli, "custody.funds", &funds,
                                             AS_HASH("asset", &p.asset)));
    VT_JSON_FOR (one, funds) {
        p.vault = (uint32_t)vt_json_u64_or(one, "vault", 0);
        if (p.vault > 0 && p.vault < op->now.vault_count &&
            strcmp(vt_json_text_or(one, "available", "0"), "0") != 0 &&
            !is_being_swept(op, vt_json_text_or(asset, "asset", ""), p.vault)) {
            p.fee_max = sweep_limit(op, asset, p.vault);
            ask_to_sweep(op, asset, &p);
        }
    }
}
