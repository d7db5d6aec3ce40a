/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_contract.c - contract publish, upgrade, seal, call, ask, show.
 */
#include "cli/commands.h"

#include <vt/engine.h>

#include "base/alloc.h"
#include "base/bytes.h"
#include "cli/node.h"
#include "cli/table.h"
#include "cli/tx.h"
#include "modules/contracts/contracts.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

/* ---- what goes along ----------------------------------------------------- */

static int is_number(const char *text)
{
    return text[0] != '\0' && text[strspn(text, "0123456789")] == '\0';
}

static int put_word(struct vt_cli *cli, const char *text, struct vt_buf *out)
{
    uint8_t number[8];
    size_t len = strlen(text);
    uint8_t *bytes;

    if (is_number(text)) {
        errno = 0;
        vt_put_u64be(number, strtoull(text, NULL, 10));
        return errno == 0 && vt_buf_put(out, number, sizeof number) == VT_OK
                   ? 0
                   : vt_cli_bad_input(
                         cli,
                         "input '%.40s': the number does not fit into 8 bytes",
                         text);
    }
    if (strncmp(text, "0x", 2) != 0 &&
        strchr("-.0123456789", text[0]) != NULL) {
        return vt_cli_bad_input(cli,
                                "input '%.40s' is not a valid number: give a "
                                "whole number, or 0x and hexadecimal bytes",
                                text);
    }
    if (strncmp(text, "0x", 2) != 0) {
        return vt_buf_put(out, text, len) == VT_OK ? 0 : vt_cli_no_memory(cli);
    }
    bytes = vt_buf_grow(out, (len - 2) / 2);
    if (len == 2) {
        return 0;
    }
    return bytes != NULL &&
                   vt_hex_decode(text + 2, len - 2, bytes, (len - 2) / 2) == 0
               ? 0
               : vt_cli_bad_input(cli,
                                  "input '%.40s': 0x must be followed by pairs "
                                  "of hexadecimal digits",
                                  text);
}

/* The arguments from number `first` on. */
static int read_input(struct vt_cli *cli, size_t first, struct vt_buf *out)
{
    int code = 0;

    for (size_t i = first; vt_cli_arg(cli, i) != NULL && code == 0; i++) {
        code = put_word(cli, vt_cli_arg(cli, i), out);
    }
    return code;
}

/* The only kind of code the chain runs, when none is named. */
static int choose_bytecode(struct vt_cli *cli, char out[VT_BYTECODE_MAX + 1])
{
    const char *name = vt_cli_text(cli, "bytecode");
    struct vt_json *status = NULL;
    size_t count = 0;
    int code = 0;

    if (name[0] == '\0') {
        code = vt_cli_chain_status(cli, vt_cli_chain(cli), &status);
        count = vt_json_count(vt_json_at(status, "contracts.engines"));
        name = vt_json_text_or(
            vt_json_item(vt_json_at(status, "contracts.engines"), 0),
            "bytecode", "");
    }
    if (code == 0 && status != NULL && count != 1) {
        code = vt_cli_bad_input(
            cli,
            count == 0 ? "chain %.40s runs no contracts: `engines` in its INI "
                         "names no virtual machine"
                       : "chain %.40s has several virtual machines: choose one "
                         "with --bytecode",
            vt_cli_chain(cli));
    }
    (void)snprintf(out, VT_BYTECODE_MAX + 1, "%s", name);
    vt_json_free(status);
    return code;
}

static int read_code(struct vt_cli *cli, const char *path, struct vt_buf *out)
{
    const int error = vt_file_read(path, out);

    if (error == EFBIG || out->len == VT_TX_MAX) {
        return vt_cli_bad_input(cli, "%s: does not fit into a transaction",
                                path);
    }
    if (error != 0 || out->len == 0) {
        return vt_cli_bad_input(cli, "%s: %s", path,
                                error == 0 ? "is empty" : strerror(error));
    }
    return 0;
}

/* Said before it is paid for. Nodes that keep no state cannot say it. */
static int check_code(struct vt_cli *cli, const char *path,
                      const char *bytecode, struct vt_view code)
{
    struct vt_json *answer = NULL;
    struct vt_err err = VT_ERR_INIT;
    struct vt_json_maker m;
    int is_good = 1;
    int exit_code;

    vt_cli_chain_params(cli, &m);
    vt_json_put_text(&m, "bytecode", bytecode);
    vt_json_put_hex(&m, "code", code);
    exit_code = vt_cli_call(cli, "contract.check", &m, 0, &answer);
    if (exit_code != 0) {
        return strcmp(cli->code, "denied") == 0 ? 0 : exit_code;
    }
    if (vt_json_get_bool(answer, "good", &is_good, &err) != VT_OK) {
        exit_code = vt_cli_bad_answer(cli, "contract.check", &err);
    } else if (!is_good) {
        exit_code = vt_cli_fail(cli, VT_EXIT_BAD_INPUT, "bad_code", "%s: %s",
                                path, vt_json_text_or(answer, "text", "?"));
    }
    vt_json_free(answer);
    return exit_code;
}

/* ---- saying it ----------------------------------------------------------- */

static int send(struct vt_cli *cli, const struct vt_tx_contract *p)
{
    struct vt_buf payload = VT_BUF_INIT(2 * VT_TX_MAX);
    const vt_status status = vt_tx_contract_encode(p, &payload);
    const struct vt_cli_send tx = {
        .chain = vt_cli_chain(cli),
        .kind = VT_TX_CONTRACT,
        .payload = vt_buf_view(&payload),
        .gas = p->act == VT_CONTRACT_SEAL ? 0 : vt_cli_u64(cli, "gas")};
    const int code =
        status == VT_OK ? vt_cli_tx_send_as(cli, &tx) : vt_cli_no_memory(cli);

    vt_buf_fini(&payload);
    return code;
}

/* Code and call; the file is argument number `file`, NULL-less acts have none.
 */
static int act(struct vt_cli *cli, enum vt_contract_act what, size_t last)
{
    int has_code = what != VT_CONTRACT_CALL;
    struct vt_tx_contract p = {.act = what};
    struct vt_buf code_bytes = VT_BUF_INIT(VT_TX_MAX);
    struct vt_buf input = VT_BUF_INIT(VT_TX_MAX);
    char bytecode[VT_BYTECODE_MAX + 1] = "";
    int code = what == VT_CONTRACT_PUBLISH
                   ? 0
                   : vt_cli_address(cli, vt_cli_arg(cli, 0), &p.contract);

    if (code == 0 && has_code) {
        code = choose_bytecode(cli, bytecode);
    }
    if (code == 0 && has_code) {
        code = read_code(cli, vt_cli_arg(cli, last), &code_bytes);
    }
    if (code == 0 && has_code) {
        code = check_code(cli, vt_cli_arg(cli, last), bytecode,
                          vt_buf_view(&code_bytes));
    }
    if (code == 0) {
        code = read_input(cli, last + 1, &input);
    }
    if (code == 0 && strcmp(vt_cli_text(cli, "value"), "0") != 0) {
        code = vt_cli_asset_amount(cli, NULL, vt_cli_text(cli, "value"), NULL,
                                   &p.value);
    }
    if (code == 0) {
        p.bytecode = vt_view_str(bytecode);
        p.code = vt_buf_view(&code_bytes);
        p.input = vt_buf_view(&input);
        code = send(cli, &p);
    }
    vt_buf_fini(&code_bytes);
    vt_buf_fini(&input);
    return code;
}

static int vt_cmd_contract_publish(struct vt_cli *cli)
{
    return act(cli, VT_CONTRACT_PUBLISH, 0);
}

static int vt_cmd_contract_upgrade(struct vt_cli *cli)
{
    return act(cli, VT_CONTRACT_UPGRADE, 1);
}

static int vt_cmd_contract_call(struct vt_cli *cli)
{
    return act(cli, VT_CONTRACT_CALL, 0);
}

static int vt_cmd_contract_seal(struct vt_cli *cli)
{
    struct vt_tx_contract p = {.act = VT_CONTRACT_SEAL};
    int code = vt_cli_address(cli, vt_cli_arg(cli, 0), &p.contract);

    return code == 0 ? send(cli, &p) : code;
}

/* ---- asking -------------------------------------------------------------- */

static int vt_cmd_contract_ask(struct vt_cli *cli)
{
    static const struct vt_column fields[] = {{"outcome", "text", 0},
                                              {"output", "output", 0},
                                              {"gas used", "gas_used", 0}};
    const char *caller = vt_cli_text(cli, "caller");
    struct vt_buf input = VT_BUF_INIT(VT_TX_MAX);
    struct vt_json *answer = NULL;
    struct vt_json_maker m;
    int code = read_input(cli, 1, &input);

    if (code == 0) {
        vt_cli_chain_params(cli, &m);
        vt_json_put_text(&m, "address", vt_cli_arg(cli, 0));
        vt_json_put_hex(&m, "input", vt_buf_view(&input));
        vt_json_put_u64(&m, "gas", vt_cli_u64(cli, "gas"));
        if (caller[0] != '\0') {
            vt_json_put_text(&m, "caller", caller);
        }
        code = vt_cli_call(cli, "contract.ask", &m, 0, &answer);
    }
    vt_buf_fini(&input);
    if (code != 0) {
        return code;
    }
    if (vt_json_u64_or(answer, "outcome", 0) != 0) {
        const char *output = vt_json_text_or(answer, "output", "");

        cli->details = answer;
        return vt_cli_fail(cli, VT_EXIT_FAILED, "contract_failed",
                           "the contract: %s%s%s%s",
                           vt_json_text_or(answer, "text", "?"),
                           output[0] == '\0' ? "" : "; output ", output,
                           vt_json_u64_or(answer, "outcome", 0) == VT_OUT_TRAP
                               ? "; a query cannot change state: use `vtchain "
                                 "contract call` to store or pay"
                               : "");
    }
    return vt_cli_show_fields(cli, answer, VT_COLUMNS(fields));
}

/* key starts zeroed. */
static int read_key(struct vt_cli *cli, const char *text, uint8_t key[32])
{
    errno = 0;
    if (is_number(text) && strlen(text) <= 20) {
        vt_put_u64be(key + 24, strtoull(text, NULL, 10));
    }
    if ((errno != 0 || !is_number(text) || strlen(text) > 20) &&
        vt_hex_decode(text, strlen(text), key, 32) != 0) {
        return vt_cli_bad_input(
            cli, "--entry '%.70s': give a number or 64 hexadecimal digits",
            text);
    }
    return 0;
}

static int vt_cmd_contract_show(struct vt_cli *cli)
{
    static const struct vt_column fields[] = {
        {"contract", "contract", 0}, {"owner", "owner", 0},
        {"bytecode", "bytecode", 0}, {"published in", "since", 0},
        {"version", "version", 0},   {"balance", "balance", 0},
        {"entry", "entry", 0}};
    struct vt_json *answer = NULL;
    const char *entry = vt_cli_text(cli, "entry");
    uint8_t key[32] = {0};
    struct vt_json_maker m;

    if (entry[0] != '\0' && read_key(cli, entry, key) != 0) {
        return cli->exit_code;
    }
    vt_cli_chain_params(cli, &m);
    vt_json_put_text(&m, "address", vt_cli_arg(cli, 0));
    if (entry[0] != '\0') {
        vt_json_put_hex(&m, "key", vt_view_of(key, sizeof key));
    }
    return vt_cli_call_all(cli, "contract.get", &m, "versions", &answer) == 0
               ? vt_cli_show_fields(cli, answer, VT_COLUMNS(fields))
               : cli->exit_code;
}

#define EXAMPLE_CONTRACT "vs1qxjuyccrwswsched0ltdzl9uhnaje7xmnursftxa"
#define CONTRACT_INPUT                                                         \
    {                                                                          \
        "INPUT",                                                               \
            "numbers (8 bytes, big-endian), 0x and hexadecimal bytes, or "     \
            "text; concatenated",                                              \
            VT_ARG_OPTIONAL | VT_ARG_MANY, VT_COMPLETE_NONE                    \
    }
#define CONTRACT_GAS                                                           \
    COUNT("gas", "1000000", NULL, "gas limit; unused gas is not charged")
#define CONTRACT_VALUE                                                         \
    TEXT("value", "0", "AMOUNT", VT_COMPLETE_NONE,                             \
         "tokens to send along, in whole units")
#define CONTRACT_BYTECODE                                                      \
    STRING("bytecode", "NAME",                                                 \
           "bytecode format, if the chain has several virtual machines; see "  \
           "`contracts` in `chain status --json`")

const struct vt_cli_command vt_cli_contract_commands[] = {
    {.path = "contract publish",
     .alias = "contract deploy",
     .summary = "deploy a contract",
     .details = "The chain's virtual machine validates the code and runs it "
                "once with the input. The deployer can upgrade the contract "
                "until it is made immutable.",
     .args = {FILE_ARG("FILE", "file with the code"), CONTRACT_INPUT},
     .options = {TX_OPTIONS, CONTRACT_GAS, CONTRACT_VALUE, CONTRACT_BYTECODE},
     .example = "vtchain contract deploy counter.txt --chain gold --key alice",
     .run = vt_cmd_contract_publish,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "contract upgrade",
     .summary = "replace the code of a contract",
     .details = "The address and the storage are kept. Every version remains "
                "provable.",
     .args = {ARG("CONTRACT", "the contract's address"),
              FILE_ARG("FILE", "file with the code"), CONTRACT_INPUT},
     .options = {TX_OPTIONS, CONTRACT_GAS, CONTRACT_VALUE, CONTRACT_BYTECODE},
     .example = "vtchain contract upgrade " EXAMPLE_CONTRACT
                " counter.txt --chain gold --key alice",
     .run = vt_cmd_contract_upgrade,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "contract seal",
     .alias = "contract make-immutable",
     .summary = "permanently disable upgrades of a contract",
     .args = {ARG("CONTRACT", "the contract's address")},
     .options = {TX_OPTIONS},
     .example = "vtchain contract make-immutable " EXAMPLE_CONTRACT
                " --chain gold --key alice",
     .run = vt_cmd_contract_seal,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "contract call",
     .summary = "call a contract in a transaction",
     .details = "A failed call is rolled back, but its fee is charged.",
     .args = {ARG("CONTRACT", "the contract's address"), CONTRACT_INPUT},
     .options = {TX_OPTIONS, CONTRACT_GAS, CONTRACT_VALUE},
     .example = "vtchain contract call " EXAMPLE_CONTRACT
                " 5 --chain gold --key alice",
     .run = vt_cmd_contract_call,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "contract ask",
     .alias = "contract query",
     .summary = "query a contract without a transaction",
     .details = "The query runs on one node against the latest state and "
                "cannot change it.",
     .args = {ARG("CONTRACT", "the contract's address"), CONTRACT_INPUT},
     .options = {CHAIN, CONTRACT_GAS,
                 STRING("caller", "ADDRESS",
                        "address that the contract sees as the caller")},
     .example = "vtchain contract query " EXAMPLE_CONTRACT " 0 --chain gold",
     .run = vt_cmd_contract_ask,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "contract show",
     .summary = "show a contract's owner, version and balance",
     .args = {ARG("CONTRACT", "the contract's address")},
     .options = {CHAIN, STRING("entry", "KEY",
                               "also show the storage entry with this key: a "
                               "number or 64 hexadecimal digits")},
     .example = "vtchain contract show " EXAMPLE_CONTRACT " --chain gold",
     .run = vt_cmd_contract_show,
     .flags = VT_CLI_NEEDS_NODE},
    {0}};
