/* SPDX-License-Identifier: Apache-2.0
 *
 * checks.c - checks a proposed vault or asset against the operator's key and
 * its outside node.
 */
#include "base/bytes.h"
#include "modules/custody/cli/operator.h"

#include <inttypes.h>

#define TRIAL_UNITS UINT64_C(100000000)

void vt_problem_set(char out[VT_PROBLEM_MAX + 1], const char *text)
{
    size_t len = 0;

    for (; len < VT_PROBLEM_MAX && text[len] != '\0'; len++) {
        out[len] =
            (char)(text[len] >= ' ' && text[len] <= '~' ? text[len] : '?');
    }
    out[len] = '\0';
}

/* Returns 0 after a warning if the failure may pass. A lasting one becomes the
 * problem. */
static int judge(struct vt_operator *op, vt_status status,
                 const struct vt_err *err, const char *what,
                 char problem[VT_PROBLEM_MAX + 1])
{
    if (status == VT_E_INVALID) {
        vt_problem_set(problem, err->text[0] != '\0' ? err->text
                                                     : vt_status_text(status));
        return 1;
    }
    return vt_operator_check(op, status, err, what);
}

/* A signer names its key even while it cannot sign. The signature never leaves
 * this function. An adapter may refuse both trials, since their coin is made
 * up; the key has been compared by then. */
static vt_status try_signing(struct vt_operator *op,
                             const struct vt_ad_vault *vault,
                             const struct vt_ad_address *own,
                             struct vt_err *err)
{
    static const uint8_t id[36];
    struct vt_ad_coin coin = {.size = VT_UPTO(struct vt_ad_coin, id),
                              .slot = vault->first_slot,
                              .id = {id, sizeof id}};
    struct vt_ad_payout trial = {
        .size = VT_UPTO(struct vt_ad_payout, coins),
        .rate = 1,
        .token = "",
        .address = "",
        .vault = vault,
        .to_vault = vault,
        .coins = {&coin, (uint32_t)op->now.has_coins, sizeof coin}};
    SCOPED_BUF signature = VT_BUF_INIT((size_t)2 * VT_AD_SIGNATURE_MAX);
    struct vt_sink sink;
    vt_status status;

    vt_buf_sink(&signature, &sink);
    vt_run_amount(vt_amount_u64(TRIAL_UNITS), coin.amount_be);
    vt_run_amount(vt_amount_u64(TRIAL_UNITS), trial.amount_be);
    status = op->adapter.table->sign(op->adapter.instance, &trial, &sink, err);
    if (status == VT_E_INVALID) {
        trial.to_vault = NULL;
        trial.address = own->plain[0] != '\0' ? own->plain : own->address;
        status =
            op->adapter.table->sign(op->adapter.instance, &trial, &sink, err);
    }
    return status == VT_E_INVALID ? VT_OK : status;
}

/* Returns 0 after a warning if there is nothing to report yet. */
static int examine_vault(struct vt_operator *op, const struct vt_json *listed,
                         struct vt_tx_report_vault *p)
{
    const struct vt_adapter *table = op->adapter.table;
    struct vt_ad_address own = {.size = VT_UPTO(struct vt_ad_address, plain)};
    struct vt_err err = VT_ERR_INIT;
    struct vt_ad_vault vault;
    uint64_t tip = 0;
    vt_status status;

    if (!vt_view_eq(vt_snapshot_bytes(&op->now, listed, "key"),
                    vt_buf_view(&op->adapter.public_key))) {
        vt_problem_set(p->problem,
                       "the listed key is not the one that `settlement key` "
                       "prints for this operator and network");
        return 1;
    }
    vt_snapshot_read_vault(&op->now, op->now.vault_proposal, &vault);
    vault.slot_count = 1;
    status = table->tip(op->adapter.instance, &tip, &err);
    if (status == VT_OK && tip < vt_json_u64_or(op->now.network, "height", 0)) {
        vt_problem_set(p->problem,
                       "the outside node lacks the first block; if that is "
                       "wrong, run `settlement network --from-block`");
        return 1;
    }
    status = status == VT_E_DENIED ? VT_E_INVALID : status;
    if (status == VT_OK) {
        status = table->address(op->adapter.instance, &vault, 0, &own, &err);
    }
    if (status == VT_OK) {
        status = try_signing(op, &vault, &own, &err);
    }
    memcpy(p->destination, own.address, VT_OUTSIDE_TEXT_MAX);
    return judge(op, status, &err, "prove its key for the proposed vault",
                 p->problem);
}

static int is_new(const struct vt_json *last, const char *problem)
{
    return last == NULL || !vt_json_text_is(last, "problem", problem);
}

/* An account may run a second process with an older key, which must not take
 * the proof back. */
int vt_operator_prove(struct vt_operator *op)
{
    const struct vt_json *proposal = op->now.vault_proposal;
    const struct vt_json *listed =
        vt_operator_own(op, vt_json_at(proposal, "terms.operators"));
    const struct vt_json *last =
        vt_operator_own(op, vt_json_at(proposal, "checks"));
    const uint64_t number = vt_json_u64_or(proposal, "number", 0);
    struct vt_tx_report_vault p = {
        .network = op->now.number,
        .revision = (uint32_t)vt_json_u64_or(proposal, "revision", 0)};

    if (listed == NULL ||
        (number > 1 &&
         op->time_ms >= vt_json_u64_or(proposal, "proposed_ms", 0) +
                            VT_VAULT_PROPOSAL_MS)) {
        return 0;
    }
    if (!is_new(last, "") || !examine_vault(op, listed, &p)) {
        return 1;
    }
    if (p.problem[0] == '\0' &&
        vt_operator_send(op, VT_TX_REPORT_VAULT, &p,
                         "proved its key for vault %" PRIu64,
                         number) == VT_TX_BAD_DESTINATION) {
        vt_problem_set(p.problem, "the vault's addresses do not have the form "
                                  "that `settlement network` has set");
    }
    if (p.problem[0] != '\0') {
        vt_operator_warn(op,
                         "the proposed vault %" PRIu64 " cannot be used: %s",
                         number, p.problem);
    }
    if (p.problem[0] != '\0' && last == NULL) {
        (void)vt_operator_send(op, VT_TX_REPORT_VAULT, &p,
                               "objected to vault %" PRIu64, number);
    }
    return 1;
}

/* With coins, the smallest withdrawal must be above the dust limit. */
static vt_status try_minimum(struct vt_operator *op,
                             const struct vt_json *asset,
                             const struct vt_ad_vault *vault,
                             struct vt_err *err)
{
    const struct vt_adapter *table = op->adapter.table;
    struct vt_ad_address own = {.size = VT_UPTO(struct vt_ad_address, memo)};
    struct vt_ad_payout trial = {.size = VT_UPTO(struct vt_ad_payout, coins),
                                 .token =
                                     vt_json_text_or(asset, "terms.token", ""),
                                 .address = own.address,
                                 .vault = vault,
                                 .coins.stride = sizeof(struct vt_ad_coin)};
    uint64_t rate;

    /* A false vault is no fault of the asset. */
    if (table->address(op->adapter.instance, vault, vault->first_slot, &own,
                       err) != VT_OK) {
        return VT_E_STATE;
    }
    vt_run_amount(vt_asset_amount(asset, "terms.amount_min"), trial.amount_be);
    vt_run_amount(vt_asset_amount(asset, "terms.withdrawal_fee"),
                  trial.fee_max_be);
    return table->quote(op->adapter.instance, &trial, &rate, err);
}

void vt_operator_check_asset(struct vt_operator *op,
                             const struct vt_json *asset)
{
    const struct vt_json *proposal = vt_snapshot_proposal(&op->now, asset);
    const struct vt_json *last =
        vt_operator_own(op, vt_json_at(proposal, "checks"));
    const char *symbol = vt_json_text_or(asset, "terms.symbol", "");
    const struct vt_ad_audit audit = {
        .size = VT_UPTO(struct vt_ad_audit, coins),
        .decimals = (uint32_t)vt_json_u64_or(asset, "terms.decimals", 0),
        .token = vt_json_text_or(asset, "terms.token", ""),
        .vault = &op->now.vaults[op->now.vault_count - 1],
        .coins.stride = sizeof(struct vt_ad_coin)};
    struct vt_tx_report_asset p = {
        .asset = vt_snapshot_hash(&op->now, asset, "asset"),
        .revision = (uint32_t)vt_json_u64_or(proposal, "revision", 0)};
    struct vt_err err = VT_ERR_INIT;
    uint8_t unused[32];
    vt_status status;

    if (!is_new(last, "")) {
        return;
    }
    status =
        op->adapter.table->audit(op->adapter.instance, &audit, unused, &err);
    if (status == VT_OK && op->now.has_coins) {
        status = try_minimum(op, asset, audit.vault, &err);
    }
    if (!judge(op, status, &err, "check a proposed asset", p.problem)) {
        return;
    }
    if (p.problem[0] != '\0') {
        vt_operator_warn(op,
                         "%s cannot open until the governors correct it: %s",
                         symbol, p.problem);
    }
    if (is_new(last, p.problem)) {
        (void)vt_operator_send(
            op, VT_TX_REPORT_ASSET, &p, "%s the terms of %s",
            p.problem[0] == '\0' ? "confirmed" : "objected to", symbol);
    }
}
