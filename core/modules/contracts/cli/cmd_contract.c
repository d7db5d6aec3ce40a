/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_contract.c - the commands that apply to any deployed contract. It handles
 * the plain code of a draft VM itself, and passes packages on.
 */
#include "modules/contracts/cli/commands.h"

#include <vt/engine.h>

#include "base/bytes.h"
#include "base/typed.h"
#include "cli/node.h"
#include "cli/send.h"
#include "cli/table.h"
#include "cli/tx.h"
#include "modules/contracts/cli/remote.h"

#include <string.h>
#include <strings.h>

/* ---- what goes along ----------------------------------------------------- */

static int put_number(struct vt_cli *cli, const char *text, struct vt_buf *out)
{
    struct vt_err err = VT_ERR_INIT;
    uint8_t bytes[8];
    uint64_t number;

    if (vt_typed_u64(text, &number, &err) != VT_OK) {
        return vt_cli_bad_input(
            cli,
            "input '%.40s' is not a valid number: give a whole number that "
            "fits into 8 bytes, or 0x and hexadecimal bytes%s",
            text, vt_ambiguity(&err));
    }
    vt_put_u64be(bytes, number);
    return vt_buf_put(out, bytes, sizeof bytes) == VT_OK
               ? 0
               : vt_cli_no_memory(cli);
}

static int put_word(struct vt_cli *cli, const char *text, struct vt_buf *out)
{
    const size_t before = out->len;
    size_t len = strlen(text);
    uint8_t *bytes;

    if (strncasecmp(text, "0x", 2) != 0) {
        if (strchr("-.0123456789", text[0]) != NULL) {
            return put_number(cli, text, out);
        }
        return vt_buf_put(out, text, len) == VT_OK ? 0 : vt_cli_no_memory(cli);
    }
    bytes = vt_buf_grow(out, (len - 2) / 2);
    if (bytes == NULL || vt_typed_hex(vt_view_str(text), bytes, (len - 2) / 2,
                                      &len, NULL) != VT_OK) {
        return vt_cli_bad_input(cli,
                                "input '%.40s': 0x must be followed by pairs "
                                "of hexadecimal digits",
                                text);
    }
    out->len = before + len;
    return 0;
}

int vt_cli_raw_input(struct vt_cli *cli, size_t first, struct vt_buf *out)
{
    int code = 0;

    for (size_t i = first; vt_cli_arg(cli, i) != NULL && code == 0; i++) {
        code = put_word(cli, vt_cli_arg(cli, i), out);
    }
    return code;
}

/* ---- calling ------------------------------------------------------------- */

static int call_draft(struct vt_cli *cli)
{
    const char *value = vt_cli_text(cli, "value");
    struct vt_tx_contract p = {.act = VT_CONTRACT_CALL};
    SCOPED_BUF input = VT_BUF_INIT(VT_TX_MAX);

    if (vt_cli_address(cli, vt_cli_arg(cli, 0), &p.contract) != 0) {
        return cli->exit_code;
    }
    if (vt_cli_given(cli, "asset")) {
        return vt_cli_usage(cli, "--asset needs a package; a contract on a "
                                 "draft VM receives only the token");
    }
    if (vt_cli_raw_input(cli, 1, &input) != 0 ||
        (strcmp(value, "0") != 0 &&
         vt_cli_asset_amount(cli, NULL, value, NULL, &p.value) != 0)) {
        return cli->exit_code;
    }
    p.input = vt_buf_view(&input);
    return vt_cli_send_as(cli,
                          (struct vt_cli_send){.kind = VT_TX_CONTRACT,
                                               .gas = vt_cli_u64(cli, "gas")},
                          &p);
}

/* ---- packages or plain code ---------------------------------------------- */

/* The name of a method must not go to a package as raw bytes. */
static int may_name_method(struct vt_cli *cli)
{
    const char *word = vt_cli_arg(cli, 1);
    SCOPED_JSON status = NULL;

    return word != NULL && strchr("-0123456789", word[0]) == NULL &&
           vt_cli_chain_status(cli, vt_cli_chain(cli), &status) == 0 &&
           vt_status_runs_packages(status);
}

/* A node may be unable to describe a contract that it can send a transaction
 * to: it is a light node, or the deployment is still pending. */
static int route(struct vt_cli *cli,
                 int (*to_package)(struct vt_cli *, const struct vt_json *),
                 int (*to_draft)(struct vt_cli *))
{
    SCOPED_JSON contract = NULL;
    int code = vt_cli_query(cli, "contract.get", &contract,
                            AS_TEXT("address", vt_cli_arg(cli, 0)));

    if (code == VT_EXIT_UNREACHABLE || (code != 0 && may_name_method(cli))) {
        return code;
    }
    vt_cli_forget_error(cli);
    return vt_json_at(contract, "package") != NULL ? to_package(cli, contract)
                                                   : to_draft(cli);
}

int vt_cmd_contract_call(struct vt_cli *cli)
{
    struct vt_address contract;

    return vt_cli_default_key(cli) != 0 || vt_cli_recall_contract(cli) != 0 ||
                   vt_cli_address(cli, vt_cli_arg(cli, 0), &contract) != 0
               ? cli->exit_code
               : route(cli, vt_cmd_package_call, call_draft);
}

int vt_cmd_contract_prove(struct vt_cli *cli)
{
    return vt_cli_recall_contract(cli) != 0
               ? cli->exit_code
               : route(cli, vt_cmd_package_prove, vt_cli_no_named_storage);
}

int vt_cmd_contract_history(struct vt_cli *cli)
{
    return vt_cli_recall_contract(cli) != 0
               ? cli->exit_code
               : route(cli, vt_cmd_package_history, vt_cli_no_named_storage);
}

/* ---- asking -------------------------------------------------------------- */

static int ask_draft(struct vt_cli *cli)
{
    static const struct vt_column fields[] = {{"outcome", "text", 0},
                                              {"output", "output", 0},
                                              {"gas used", "gas_used", 0}};
    const char *caller = vt_cli_text(cli, "caller");
    SCOPED_BUF input = VT_BUF_INIT(VT_TX_MAX);
    struct vt_json *answer = NULL;

    if (vt_cli_given(cli, "value") || vt_cli_given(cli, "asset") ||
        vt_cli_given(cli, "key")) {
        return vt_cli_usage(cli, "a query to a contract on a draft VM takes no "
                                 "--value, --asset or --key");
    }
    if (vt_cli_flag(cli, "all")) {
        return vt_cli_usage(cli, "--all needs a contract with an interface");
    }
    if (vt_cli_raw_input(cli, 1, &input) != 0 ||
        vt_cli_query(cli, "contract.ask", &answer,
                     AS_TEXT("address", vt_cli_arg(cli, 0)),
                     AS_HEX("input", vt_buf_view(&input)),
                     AS_NUMBER("gas", vt_cli_u64(cli, "gas")),
                     AS_TEXT(caller[0] != '\0' ? "caller" : NULL, caller)) !=
            0) {
        return cli->exit_code;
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

int vt_cmd_contract_ask(struct vt_cli *cli)
{
    return vt_cli_recall_contract(cli) != 0
               ? cli->exit_code
               : route(cli, vt_cmd_package_ask, ask_draft);
}

/* key starts zeroed. */
static int read_key(struct vt_cli *cli, const char *text, uint8_t key[32])
{
    struct vt_hash whole;
    uint64_t number;

    if (vt_read_id(text, &whole)) {
        memcpy(key, whole.b, sizeof whole.b);
    } else if (vt_typed_u64(text, &number, NULL) == VT_OK) {
        vt_put_u64be(key + 24, number);
    } else {
        return vt_cli_bad_input(
            cli, "--entry '%.70s': give a number or 64 hexadecimal digits",
            text);
    }
    return 0;
}

int vt_cmd_contract_show(struct vt_cli *cli)
{
    static const struct vt_column fields[] = {
        {"contract", "contract", 0}, {"status", "status", 0},
        {"owner", "owner", 0},       {"offered to", "offered_to", 0},
        {"bytecode", "bytecode", 0}, {"published in", "since", 0},
        {"version", "version", 0},   {"balance", "balance", 0},
        {"entry", "entry", 0}};
    SCOPED_JSON answer = NULL;
    const char *entry = vt_cli_text(cli, "entry");
    uint8_t key[32] = {0};
    struct vt_json_maker m;

    if ((entry[0] != '\0' && read_key(cli, entry, key) != 0) ||
        vt_cli_recall_contract(cli) != 0) {
        return cli->exit_code;
    }
    vt_cli_chain_params(cli, &m);
    vt_json_put_text(&m, "address", vt_cli_arg(cli, 0));
    if (entry[0] != '\0') {
        vt_json_put_hex(&m, "key", vt_view_of(key, sizeof key));
    }
    if (vt_cli_call_all(cli, "contract.get", &m, "versions", &answer) != 0) {
        return cli->exit_code;
    }
    if (cli->arg_count > 1) {
        return vt_cmd_package_storage(cli, answer);
    }
    return vt_json_at(answer, "package") != NULL
               ? vt_cmd_package_show(cli, answer)
               : vt_cli_show_fields(cli, vt_json_hold(answer),
                                    VT_COLUMNS(fields));
}
