/* SPDX-License-Identifier: Apache-2.0
 *
 * asset_steps.c - the steps of a test that register, issue and control assets.
 */
#include "base/bytes.h"
#include "modules/bank/bank.h"
#include "modules/bank/cli/asset_words.h"
#include "modules/contracts/cli/steps.h"

#define REASON "a test"

const struct vt_cli_asset *vt_tester_own_asset(const struct vt_tester *t,
                                               const char *symbol)
{
    for (size_t i = 0; i < t->asset_count && symbol != NULL; i++) {
        if (strcmp(t->assets[i].symbol, symbol) == 0) {
            return &t->assets[i];
        }
    }
    return NULL;
}

int vt_tester_asset(struct vt_tester *t, const char *name,
                    struct vt_cli_asset *out)
{
    const struct vt_cli_asset *own = vt_tester_own_asset(t, name);

    if (own == NULL) {
        return t->target->ops->find_asset(t->target, name, out);
    }
    *out = *own;
    return 0;
}

static int check_registration(struct vt_tester *t, const char *symbol)
{
    struct vt_cli *cli = t->target->cli;

    if (t->target->ops->reset == NULL) {
        return vt_cli_bad_input(cli, "`asset` does not work with --on-chain; "
                                     "name an asset that the chain has");
    }
    if (t->asset_count == VT_TEST_ASSETS_MAX) {
        return vt_cli_bad_input(cli, "a test registers at most %u assets",
                                VT_TEST_ASSETS_MAX);
    }
    return vt_tester_own_asset(t, symbol) != NULL
               ? vt_cli_bad_input(cli, "the symbol '%.40s' is taken", symbol)
               : vt_cli_check_symbol(cli, symbol);
}

static int register_asset(struct vt_tester *t, const struct vt_step *step)
{
    const struct vt_view symbol = vt_view_str(step->words[0]);
    struct vt_tx_asset_register_controlled p = {.symbol = symbol,
                                                .name = symbol};
    struct vt_cli_asset asset = {};
    struct vt_address issuer;
    int code;

    if (check_registration(t, step->words[0]) != 0 ||
        vt_tester_sender(t, step, &issuer) != 0 ||
        (step->count > 1 &&
         vt_cli_parse_controls(t->target->cli, step->words[1], &p.controls) !=
             0)) {
        return t->target->cli->exit_code;
    }
    code = p.controls != 0
               ? vt_tester_send(t, step, VT_TX_ASSET_REGISTER_CONTROLLED, &p)
               : vt_tester_send(t, step, VT_TX_ASSET_REGISTER,
                                &(struct vt_tx_asset_register){.symbol = symbol,
                                                               .name = symbol});
    if (code == 0 && vt_outcome_is_done(t->last_tx)) {
        vt_asset_id(&issuer, symbol, &asset.id);
        memcpy(asset.symbol, symbol.ptr, symbol.len);
        memcpy(asset.label, symbol.ptr, symbol.len);
        t->assets[t->asset_count++] = asset;
    }
    return code;
}

/* Issues to an account, or claws back from it. */
static int change_balance(struct vt_tester *t, const struct vt_step *step,
                          const struct vt_cli_asset *asset)
{
    struct vt_address account;
    struct vt_amount amount;

    if (vt_tester_address(t, step->words[1], &account) != 0 ||
        vt_cli_amount(t->target->cli, step->words[2], asset, &amount) != 0) {
        return t->target->cli->exit_code;
    }
    if (step->verb == VT_VERB_ISSUE) {
        const struct vt_tx_asset_issue issue = {asset->id, account, amount};

        return vt_tester_send(t, step, VT_TX_ASSET_ISSUE, &issue);
    }
    return vt_tester_send(
        t, step, VT_TX_ASSET_CLAWBACK,
        &(struct vt_tx_asset_clawback){.asset = asset->id,
                                       .holder = account,
                                       .amount = amount,
                                       .reason = vt_view_str(REASON)});
}

static int control(struct vt_tester *t, const struct vt_step *step,
                   const struct vt_cli_asset *asset)
{
    static const char *const acts[] = {
        [VT_DECISION_FREEZE] = "freeze", [VT_DECISION_UNFREEZE] = "unfreeze",
        [VT_DECISION_ALLOW] = "allow",   [VT_DECISION_DISALLOW] = "disallow",
        [VT_DECISION_PAUSE] = "pause",   [VT_DECISION_RESUME] = "resume"};
    struct vt_tx_asset_control p = {.asset = asset->id,
                                    .reason = vt_view_str(REASON)};
    const bool has_account = step->count > 2;

    while (p.act < VT_DECISION_RESUME &&
           strcmp(acts[p.act], step->words[1]) != 0) {
        p.act++;
    }
    if (strcmp(acts[p.act], step->words[1]) != 0 ||
        has_account != (p.act < VT_DECISION_PAUSE)) {
        return vt_cli_bad_input(
            t->target->cli, "after the asset, write freeze, unfreeze, allow "
                            "or disallow with an account, or pause or "
                            "resume");
    }
    return has_account && vt_tester_address(t, step->words[2], &p.address) != 0
               ? t->target->cli->exit_code
               : vt_tester_send(t, step, VT_TX_ASSET_CONTROL, &p);
}

int vt_asset_step(struct vt_tester *t, const struct vt_step *step)
{
    struct vt_cli_asset asset;

    if (step->verb == VT_VERB_ASSET) {
        return register_asset(t, step);
    }
    if (vt_tester_asset(t, step->words[0], &asset) != 0) {
        return t->target->cli->exit_code;
    }
    return step->verb == VT_VERB_CONTROL ? control(t, step, &asset)
                                         : change_balance(t, step, &asset);
}
