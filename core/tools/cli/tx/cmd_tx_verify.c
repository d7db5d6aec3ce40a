/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_tx_verify.c - tx verify: a proof against the parameters a chain began
 * with, without a node.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "chain/setup.h"
#include "cli/commands.h"
#include "cli/plugins.h"
#include "cli/table.h"
#include "cli/tx.h"
#include "cli/tx/process.h"
#include "cli/tx_proof.h"
#include "json/json_file.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>
#include <unistd.h>

/* ---- the file ------------------------------------------------------------ */

static int read_proof(struct vt_cli *cli, struct vt_json **out)
{
    const char *path = vt_cli_arg(cli, cli->arg_count - 1);
    struct vt_err err = VT_ERR_INIT;

    return vt_json_load(strcmp(path, "-") == 0 ? NULL : path, VT_TX_PROOF_MAX,
                        out, &err) == VT_OK
               ? 0
               : vt_cli_bad_input(cli, "%s", err.text);
}

/* ---- the parameters ------------------------------------------------------ */

static vt_status open_setup(struct vt_cli *cli, struct vt_registry *registry,
                            struct vt_setup **setup, struct vt_follow **follow,
                            struct vt_err *err)
{
    const struct vt_view in_file = {NULL, 0};
    vt_status status = vt_cli_setup(registry, vt_cli_text(cli, "genesis"),
                                    in_file, setup, err);

    if (status == VT_OK && vt_cli_given(cli, "recoveries")) {
        const char *path = vt_cli_text(cli, "recoveries");

        status = access(path, R_OK) == 0
                     ? vt_recoveries_load(path, &(*setup)->recoveries, err)
                     : vt_err_set(err, VT_E_IO, "--recoveries %s: %s", path,
                                  strerror(errno));
    }
    if (status == VT_OK) {
        const struct vt_chain_args chain = vt_setup_chain_args(*setup);

        status = vt_follow_new(&chain, follow, err);
    }
    return status;
}

/* ---- the answer ---------------------------------------------------------- */

static void put_receipt(struct vt_json_maker *m,
                        const struct vt_tx_proven *proven,
                        const struct vt_rules *rules)
{
    uint32_t decimals = vt_rules_asset_decimals(rules, 1);

    if (proven->is_executed) {
        vt_json_open_object(m, "receipt");
        vt_json_put_text(m, "code", vt_tx_code_name(proven->receipt.code));
        vt_json_put_text(m, "text", vt_tx_code_text(proven->receipt.code));
        vt_json_put_amount(m, "fee", proven->receipt.fee, decimals);
        vt_json_put_amount(m, "burned", proven->receipt.burned,
                           vt_rules_asset_decimals(rules, 0));
        vt_json_close(m);
    }
}

/* Whether the receipt proves only the beginning of what was signed. */
static bool may_be_refunded(const struct vt_json *tx)
{
    bool may = vt_cli_may_be_refunded(tx);

    for (size_t i = 0; i < vt_json_count(vt_json_at(tx, "actions")); i++) {
        may |= vt_cli_may_be_refunded(
            vt_json_at(vt_json_item(vt_json_at(tx, "actions"), i), "action"));
    }
    return may;
}

static void print_proven(const struct vt_json *made)
{
    static const struct vt_column fields[] = {
        {"transaction", "id", 0},       {"stage", "stage", 0},
        {"height", "height", 0},        {"block", "block", 0},
        {"chain", "chain", 0},          {"chain id", "chain_id", 0},
        {"epochs", "epochs", 0},        {"engine", "engine", 0},
        {"receipt", "receipt.code", 0}, {"text", "receipt.text", 0},
        {"fee", "receipt.fee", 0},      {"burned", "receipt.burned", 0}};

    (void)vt_table_fields(made, VT_COLUMNS(fields), stdout);
    if (may_be_refunded(vt_json_at(made, "tx"))) {
        (void)puts("\nThe proof does not show whether the amount has arrived "
                   "or was refunded.");
    } else if (vt_json_text_is(made, "tx.kind", "move") &&
               vt_json_text_is(made, "tx.act", "return")) {
        (void)puts("\nThis is the refund of a transfer that has not arrived.");
    }
    (void)puts("\nwhat was signed:");
    vt_cli_tx_members(vt_json_at(made, "tx"), stdout);
}

static int answer(struct vt_cli *cli, const struct vt_setup *setup,
                  const struct vt_follow *follow,
                  const struct vt_tx_proven *proven)
{
    struct vt_json_maker m;

    vt_json_begin(&m);
    vt_json_put_hash(&m, "id", &proven->tx.id);
    vt_json_put_text(&m, "stage", proven->stage_name);
    vt_json_put_u64(&m, "height", proven->height);
    vt_json_put_hash(&m, "block", &proven->block_id);
    vt_json_put_i64(&m, "time_ms", proven->time_ms);
    vt_json_put_text(&m, "chain", setup->config->name);
    vt_json_put_hash(&m, "chain_id", vt_follow_chain_id(follow));
    vt_json_put_u64(&m, "epochs", vt_follow_epoch(follow) + 1);
    vt_json_put_text(&m, "engine", proven->engine);
    put_receipt(&m, proven, setup->rules);
    vt_describe_tx(&(struct vt_describe){.json = &m, .rules = setup->rules},
                   "tx", &proven->tx);
    struct vt_json *made = vt_cli_made(cli, &m);

    if (!vt_cli_flag(cli, "inclusion_only") &&
        may_be_refunded(vt_json_at(made, "tx"))) {
        vt_json_free(made);
        return vt_cli_fail(cli, VT_EXIT_FAILED, "arrival_unproven",
                           "%s: the proof shows only that the amount has left, "
                           "so it may have been refunded; verify the last step "
                           "that `vtchain tx show ID` lists, or only this one "
                           "with --inclusion-only",
                           vt_cli_arg(cli, 0));
    }
    return vt_cli_show(cli, made, print_proven);
}

static int verify(struct vt_cli *cli, const struct vt_json *proof,
                  const struct vt_setup *setup, struct vt_follow *follow,
                  const void *context)
{
    struct vt_tx_proven proven;
    struct vt_err err = VT_ERR_INIT;
    const vt_status status =
        vt_tx_proof_check(proof, setup->config->name, follow, &proven, &err);
    const int needs_success = !vt_cli_flag(cli, "inclusion_only");
    int code;

    (void)context;
    /* Witnesses check the signature, but not whom its key may sign for. */
    if (proven.stage > 0 && proven.tx.form != VT_FORM_KEY) {
        code = vt_cli_fail(cli, VT_EXIT_FAILED, "sender_unproven",
                           "%s: an early proof does not show that the signer "
                           "may act for the sender; get a new one with "
                           "`vtchain tx show ID --proof` once it is final",
                           vt_cli_arg(cli, 0));
    } else if (status != VT_OK) {
        code = vt_cli_fail(cli, VT_EXIT_FAILED, "bad_proof",
                           "%s: the proof is invalid: %s", vt_cli_arg(cli, 0),
                           err.text);
    } else if (needs_success && !proven.is_executed) {
        code = vt_cli_fail(cli, VT_EXIT_FAILED, "outcome_unproven",
                           "%s: the proof has no receipt, so the transaction "
                           "may have failed; get a new one with `vtchain tx "
                           "show ID --proof`, or check its stage %s with "
                           "--inclusion-only",
                           vt_cli_arg(cli, 0), proven.stage_name);
    } else if (needs_success && proven.receipt.code != VT_TX_DONE) {
        code = vt_cli_fail(cli, VT_EXIT_FAILED, "tx_failed",
                           "%s: the proof shows that the transaction failed: "
                           "%s (%s); --inclusion-only shows what was signed",
                           vt_cli_arg(cli, 0),
                           vt_tx_code_text(proven.receipt.code),
                           vt_tx_code_name(proven.receipt.code));
    } else {
        code = answer(cli, setup, follow, &proven);
    }
    vt_tx_proven_fini(&proven);
    return code;
}

int vt_cli_verify(struct vt_cli *cli, vt_cli_verifier *verifier,
                  const void *context)
{
    struct vt_registry *registry = NULL;
    struct vt_setup *setup = NULL;
    struct vt_follow *follow = NULL;
    struct vt_json *proof = NULL;
    struct vt_err err = VT_ERR_INIT;
    int code = read_proof(cli, &proof);

    if (code == 0) {
        code = vt_cli_registry(cli, &registry);
    }
    if (code == 0) {
        code = open_setup(cli, registry, &setup, &follow, &err) == VT_OK
                   ? verifier(cli, proof, setup, follow, context)
                   : vt_cli_fail_err(cli, &err);
    }
    vt_follow_free(follow);
    vt_setup_free(setup);
    vt_registry_free(registry);
    vt_json_free(proof);
    return code;
}

static int vt_cmd_tx_verify(struct vt_cli *cli)
{
    return vt_cli_verify(cli, verify, NULL);
}

const struct vt_cli_command vt_cli_tx_verify_commands[] = {
    {.path = "tx verify",
     .summary =
         "verify that a transaction has succeeded, by its proof, and show it",
     .details = "Works offline. The genesis file names the first validators, "
                "and the proof leads from them to the transaction.",
     .args = {FILE_ARG("FILE", "the proof, - for standard input")},
     .options =
         {GENESIS,
          FLAG("inclusion_only",
               "accept a proof without a receipt, or of a failed transaction"),
          RECOVERIES, PLUGINS},
     .example = "vtchain tx verify payment.json --genesis main.ini",
     .run = vt_cmd_tx_verify},
    {0}};
