/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_tx.c - transfers, finished bytes, and what became of a transaction.
 */
#include "base/bytes.h"
#include "base/typed.h"
#include "cli/commands.h"
#include "cli/run.h"
#include "cli/tx.h"
#include "cli/tx/outcome.h"
#include "cli/tx/process.h"
#include "cli/tx_proof.h"
#include "cli/tx_warnings.h"
#include "modules/bank/bank.h"
#include "net/loop.h"

#include <inttypes.h>
#include <string.h>

#define POLL_FIRST_MS 50u
#define POLL_MAX_MS 500u

/* ---- send ---------------------------------------------------------------- */

/* TO AMOUNT [ASSET]; the token when no asset is named. */
static int vt_cmd_tx_send(struct vt_cli *cli)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_transfer transfer;
    const char *memo = vt_cli_text(cli, "memo");
    int code = vt_cli_address(cli, vt_cli_arg(cli, 0), &transfer.to);

    if (code != 0) {
        return code;
    }
    if (strlen(memo) > VT_MEMO_MAX) {
        return vt_cli_bad_input(cli, "--memo has %zu bytes; the limit is %u",
                                strlen(memo), VT_MEMO_MAX);
    }
    code = vt_cli_asset_amount(cli, vt_cli_arg(cli, 2), vt_cli_arg(cli, 1),
                               &transfer.asset, &transfer.amount);
    if (code != 0) {
        return code;
    }
    vt_cli_warn_of_prefix(cli, vt_cli_arg(cli, 0));
    transfer.memo = vt_view_str(memo);
    return vt_cli_tx_send_encoded(cli, VT_TX_TRANSFER,
                                  vt_tx_transfer_encode(&transfer, &payload),
                                  &payload);
}

/* ---- submit -------------------------------------------------------------- */

static int vt_cmd_tx_submit(struct vt_cli *cli)
{
    const struct vt_cli_send send = {.chain = vt_cli_chain(cli)};
    const char *hex = vt_cli_arg(cli, 0);
    size_t len = 0;
    uint8_t raw[VT_TX_MAX];
    struct vt_tx tx;
    struct vt_err err = VT_ERR_INIT;

    if (strlen(hex) / 2 > VT_TX_MAX + 1) {
        return vt_cli_bad_input(cli, "a transaction has at most %u bytes",
                                VT_TX_MAX);
    }
    if (vt_typed_hex(vt_view_str(hex), raw, sizeof raw, &len, NULL) != VT_OK ||
        len == 0) {
        return vt_cli_bad_input(cli,
                                "RAW must be the transaction in hexadecimal, "
                                "as `vtchain tx send --dry-run` prints it");
    }
    if (vt_tx_decode(vt_view_of(raw, len), &tx, &err) != VT_OK) {
        return vt_cli_bad_input(cli, "these bytes are not a transaction: %s",
                                err.text);
    }
    return vt_cli_tx_submit(cli, &send, vt_view_of(raw, len), 0);
}

/* ---- show, wait ---------------------------------------------------------- */

static void print_tx(const struct vt_json *tx)
{
    static const struct vt_column fields[] = {
        {"transaction", "id", 0},        {"where", "where", 0},
        {"height", "height", 0},         {"index", "index", 0},
        {"receipt", "receipt.code", 0},  {"text", "receipt.text", 0},
        {"fee", "receipt.fee", 0},       {"burned", "receipt.burned", 0},
        {"contract", "run.contract", 0}, {"output", "run.output", 0},
        {"gas used", "run.gas_used", 0}, {"took (ms)", "took_ms", 0}};
    const struct vt_json *decoded = vt_json_at(tx, "tx");
    const char *key = NULL;
    char text[512];

    vt_cli_print_outcome(vt_json_at(tx, "outcome"), vt_json_at(tx, "process"));
    vt_cli_print_run(tx, vt_json_at(tx, "run"), VT_COLUMNS(fields));
    for (size_t i = 0; i < vt_json_count(decoded); i++) {
        const struct vt_json *value = vt_json_member(decoded, i, &key);

        if (key != NULL) {
            (void)printf("  %s: %s\n", key,
                         vt_json_shown(value, text, sizeof text));
        }
    }
}

static int read_id(struct vt_cli *cli, struct vt_hash *id)
{
    const char *text = vt_cli_arg(cli, 0);

    return vt_read_id(text, id)
               ? 0
               : vt_cli_bad_input(
                     cli,
                     "transaction '%.70s': an id has 64 hexadecimal digits, "
                     "but this has %zu characters",
                     text, strlen(text));
}

/* tx.get with the id and the process added. */
static int ask_tx(struct vt_cli *cli, const struct vt_hash *id,
                  uint64_t took_ms, struct vt_json **out)
{
    struct vt_json_maker m;
    struct vt_json *answer = NULL;
    struct vt_json *process;
    int code;

    vt_cli_chain_params(cli, &m);
    vt_json_put_hash(&m, "id", id);
    code = vt_cli_call(cli, "tx.get", &m, 0, &answer);
    if (code != 0) {
        return code;
    }
    vt_json_begin(&m);
    vt_json_put_hash(&m, "id", id);
    vt_json_put_members(&m, answer);
    process = vt_json_bool_or(answer, "outcome.may_be_step", false)
                  ? vt_cli_tx_process(cli, id, false)
                  : NULL;
    if (process != NULL) {
        vt_json_put(&m, "process", process);
    }
    vt_json_free(process);
    if (took_ms != UINT64_MAX) {
        vt_json_put_u64(&m, "took_ms", took_ms);
    }
    vt_json_free(answer);
    return vt_json_end(&m, out) == VT_OK ? 0 : vt_cli_no_memory(cli);
}

/* Prints it; a transaction nobody knows is a failure. */
static int show(struct vt_cli *cli, struct vt_json *tx)
{
    if (strcmp(vt_json_text_or(tx, "where", "unknown"), "unknown") == 0) {
        char id[80];

        (void)snprintf(id, sizeof id, "%s", vt_json_text_or(tx, "id", "?"));
        vt_json_free(tx);
        return vt_cli_fail(cli, VT_EXIT_FAILED, "not_found",
                           "transaction %s is neither pending nor final on "
                           "chain %s of this node",
                           id, vt_cli_text(cli, "chain"));
    }
    return vt_cli_show(cli, tx, print_tx);
}

static int vt_cmd_tx_show(struct vt_cli *cli)
{
    struct vt_json *tx = NULL;
    struct vt_hash id;
    int code = read_id(cli, &id);

    if (code == 0 && vt_cli_flag(cli, "proof")) {
        code = vt_cli_tx_proof(cli, vt_cli_chain(cli), &id,
                               !vt_cli_flag(cli, "inclusion_only"), &tx);
        return code != 0 ? code : vt_cli_emit(cli, tx);
    }
    if (code == 0) {
        code = ask_tx(cli, &id, UINT64_MAX, &tx);
    }
    return code != 0 ? code : show(cli, tx);
}

static int vt_cmd_tx_wait(struct vt_cli *cli)
{
    uint64_t limit_ms = vt_cli_u64(cli, "timeout") / 1000000;
    uint64_t start_ns = vt_clock_mono_ns();
    uint64_t pause_ms = POLL_FIRST_MS;
    struct vt_hash id;
    int code = read_id(cli, &id);

    while (code == 0) {
        struct vt_json *tx = NULL;
        uint64_t took_ms = (vt_clock_mono_ns() - start_ns) / 1000000;

        code = ask_tx(cli, &id, took_ms, &tx);
        /* A light node knows the receipt one block after `final`. */
        if (code == 0 && vt_json_text_or(tx, "receipt.code", NULL) != NULL) {
            return vt_json_text_is(tx, "receipt.code", "done")
                       ? show(cli, tx)
                       : vt_cli_tx_failed(cli, tx);
        }
        if (code == 0 && took_ms >= limit_ms) {
            code = vt_cli_time_over(
                cli,
                "no outcome after %" PRIu64 " ms, it is %s; wait "
                "longer with --timeout",
                took_ms, vt_json_text_or(tx, "where", "unknown"));
        }
        vt_json_free(tx);
        if (code == 0) {
            vt_sleep_ms(pause_ms);
            pause_ms = pause_ms * 2 < POLL_MAX_MS ? pause_ms * 2 : POLL_MAX_MS;
        }
    }
    return code;
}

#define EXAMPLE_ID                                                             \
    "9f2c4d1e0b7a68539f2c4d1e0b7a68539f2c4d1e0b7a68539f2c4d1e0b7a6853"

const struct vt_cli_command vt_cli_tx_send_commands[] = {
    {.path = "tx send",
     .summary = "transfer an amount and wait until it is final",
     .details = "With several chains, such as `--chain trade,gold`, each gets "
                "its own transaction, and the output shows which accepted it.",
     .args =
         {ARG("TO", "recipient's address"),
          ARG("AMOUNT", "in whole units, such as 12.5"),
          OPTIONAL_ARG(
              "ASSET",
              "a label such as BVC or GLD@gold, an id, or ISSUER/SYMBOL; the "
              "token by default")},
     .options = {TX_OPTIONS, ACTION_OPTIONS,
                 STRING("memo", "TEXT", "text to attach, at most 256 bytes")},
     .example = "vtchain tx send " EXAMPLE_ADDRESS " 12.5 --key alice",
     .run = vt_cmd_tx_send,
     .flags = VT_CLI_NEEDS_NODE | VT_CLI_FOR_EACH},
    {.path = "tx submit",
     .summary = "submit a signed transaction, as --dry-run prints it",
     .args = {ARG("RAW", "the transaction in hexadecimal")},
     .options = {CHAIN, WAIT, TIMEOUT, PROOF},
     .example = "vtchain tx submit \"$(vtchain tx send " EXAMPLE_ADDRESS
                " 1 --key alice --dry-run)\"",
     .run = vt_cmd_tx_submit,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};

const struct vt_cli_command vt_cli_tx_show_commands[] = {
    {.path = "tx show",
     .summary = "show the outcome and receipt of a transaction",
     .args = {ARG("ID", "64 hexadecimal digits")},
     .options = {CHAIN,
                 FLAG("proof",
                      "print a proof of it and its receipt, for `tx verify`"),
                 FLAG("inclusion_only", "with --proof, do not wait for the "
                                        "block that proves the receipt"),
                 TIMEOUT},
     .example = "vtchain tx show " EXAMPLE_ID,
     .run = vt_cmd_tx_show,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};

const struct vt_cli_command vt_cli_tx_wait_commands[] = {
    {.path = "tx wait",
     .summary = "wait until a transaction is final, and fail if it has failed",
     .args = {ARG("ID", "64 hexadecimal digits")},
     .options = {CHAIN, TIMEOUT},
     .example = "vtchain tx wait " EXAMPLE_ID,
     .run = vt_cmd_tx_wait,
     .flags = VT_CLI_NEEDS_NODE | VT_CLI_ANY_STATE},
    {0}};
