/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_contract.c - the contract commands that ask a node. It handles plain code
 * on a draft VM itself, and passes packages to the folder contract/.
 */
#include "modules/contracts/cli/commands.h"

#include <vt/engine.h>

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/typed.h"
#include "cli/node.h"
#include "cli/paths.h"
#include "cli/table.h"
#include "cli/tx.h"
#include "modules/contracts/cli/package.h"
#include "modules/contracts/contracts.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#define DEFAULT_KEY "alice"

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

/* Counts the VMs that run packages, or the others. *name is the last one's. */
static size_t count_machines(const struct vt_json *status, int packages,
                             const char **name)
{
    const struct vt_json *all = vt_json_at(status, "contracts.engines");
    size_t count = 0;

    for (size_t i = 0; i < vt_json_count(all); i++) {
        if (vt_json_bool_or(vt_json_item(all, i), "packages", 0) == packages) {
            *name = vt_json_text_or(vt_json_item(all, i), "bytecode", "");
            count++;
        }
    }
    return count;
}

/* The only kind of code the chain runs, when none is named. */
static int choose_bytecode(struct vt_cli *cli, const char *path,
                           char out[VT_BYTECODE_MAX + 1])
{
    const char *name = vt_cli_text(cli, "bytecode");
    struct vt_json *status = NULL;
    size_t count = 0;
    int code = 0;

    if (name[0] == '\0') {
        code = vt_cli_chain_status(cli, vt_cli_chain(cli), &status);
        count = count_machines(status, 0, &name);
    }
    if (count == 0 && count_machines(status, 1, &name) > 0) {
        code = vt_cli_bad_input(
            cli,
            "%s: %s; give a contract's folder, or the package that `vtchain "
            "contract build` made of it",
            path,
            access(path, R_OK) == 0 ? "is not a package" : strerror(errno));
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

static int refuse_asset(struct vt_cli *cli)
{
    return vt_cli_given(cli, "asset")
               ? vt_cli_usage(cli, "--asset needs a package; a contract on a "
                                   "draft VM receives only the token")
               : 0;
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

    if (code == 0) {
        code = refuse_asset(cli);
    }
    if (code == 0 && has_code) {
        code = choose_bytecode(cli, vt_cli_arg(cli, last), bytecode);
    }
    if (code == 0 && has_code) {
        code = read_code(cli, vt_cli_arg(cli, last), &code_bytes);
    }
    if (code == 0 && has_code) {
        code = check_code(cli, vt_cli_arg(cli, last), bytecode,
                          vt_buf_view(&code_bytes));
    }
    if (code == 0) {
        code = vt_cli_raw_input(cli, last + 1, &input);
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

/* ---- packages or plain code ---------------------------------------------- */

/* On a development network, alice signs unless --key says otherwise. The user's
 * own keys are never chosen silently. */
int vt_cli_default_key(struct vt_cli *cli)
{
    char dirs[VT_KEY_DIRS_MAX][PATH_MAX];
    char path[PATH_MAX + 16];
    struct vt_err err = VT_ERR_INIT;

    if (vt_cli_given(cli, "key")) {
        return 0;
    }
    if (vt_path_key_dirs(cli, dirs, &err) > !vt_cli_given(cli, "keys")) {
        (void)snprintf(path, sizeof path, "%s/" DEFAULT_KEY ".key", dirs[0]);
        if (access(path, F_OK) == 0) {
            vt_cli_trace(cli, "signing as " DEFAULT_KEY);
            return vt_cli_check(
                cli,
                vt_options_set(cli->options, "key", DEFAULT_KEY, "--key", &err),
                &err);
        }
    }
    return vt_cli_usage(cli,
                        "%s: --key NAME is missing (name or path of the "
                        "signing key); example: `%s`",
                        vt_cli_name(cli->command), cli->command->example);
}

/* The name of a method must not go to a package as raw bytes. */
static int may_name_method(struct vt_cli *cli)
{
    const char *word = vt_cli_arg(cli, 1);
    struct vt_json *status = NULL;
    const char *name;
    const int may = word != NULL && strchr("-0123456789", word[0]) == NULL &&
                    vt_cli_chain_status(cli, vt_cli_chain(cli), &status) == 0 &&
                    count_machines(status, 1, &name) > 0;

    vt_json_free(status);
    return may;
}

/* A node may be unable to describe a contract that it can send a transaction
 * to: it is a light node, or the deployment is still pending. */
static int route(struct vt_cli *cli,
                 int (*to_package)(struct vt_cli *, const struct vt_json *),
                 int (*to_draft)(struct vt_cli *))
{
    struct vt_json *contract = NULL;
    struct vt_json_maker m;
    int code;

    vt_cli_chain_params(cli, &m);
    vt_json_put_text(&m, "address", vt_cli_arg(cli, 0));
    code = vt_cli_call(cli, "contract.get", &m, 0, &contract);
    if (code == VT_EXIT_UNREACHABLE || (code != 0 && may_name_method(cli))) {
        return code;
    }
    vt_cli_forget_error(cli);
    code = vt_json_at(contract, "package") != NULL ? to_package(cli, contract)
                                                   : to_draft(cli);
    vt_json_free(contract);
    return code;
}

int vt_cmd_contract_publish(struct vt_cli *cli)
{
    return vt_cli_default_key(cli) != 0 ? cli->exit_code
           : vt_cli_is_package(vt_cli_arg(cli, 0))
               ? vt_cmd_package_deploy(cli)
               : act(cli, VT_CONTRACT_PUBLISH, 0);
}

int vt_cmd_contract_upgrade(struct vt_cli *cli)
{
    return vt_cli_default_key(cli) != 0 || vt_cli_recall_contract(cli) != 0
               ? cli->exit_code
           : vt_cli_is_package(vt_cli_arg(cli, 1))
               ? vt_cmd_package_upgrade(cli)
               : act(cli, VT_CONTRACT_UPGRADE, 1);
}

int vt_cmd_contract_upload(struct vt_cli *cli)
{
    return vt_cli_default_key(cli) != 0 ? cli->exit_code
                                        : vt_cmd_package_upload(cli);
}

static int call_draft(struct vt_cli *cli)
{
    return act(cli, VT_CONTRACT_CALL, 0);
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

/* ---- status -------------------------------------------------------------- */

static int manage(struct vt_cli *cli, enum vt_manage_act what)
{
    struct vt_tx_manage p = {.act = what};
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_cli_asset asset = {.id = vt_asset_token};

    if (vt_cli_default_key(cli) != 0 || vt_cli_recall_contract(cli) != 0 ||
        vt_cli_address(cli, vt_cli_arg(cli, 0), &p.contract) != 0 ||
        (what == VT_MANAGE_RETIRE && vt_cli_given(cli, "asset") &&
         vt_cli_asset_get(cli, vt_cli_text(cli, "asset"), &asset) != 0)) {
        return cli->exit_code;
    }
    p.asset = asset.id;
    p.as_governor = what != VT_MANAGE_RETIRE && vt_cli_flag(cli, "as_governor");
    return vt_cli_tx_send_encoded(cli, VT_TX_MANAGE,
                                  vt_tx_manage_encode(&p, &payload), &payload);
}

int vt_cmd_contract_pause(struct vt_cli *cli)
{
    return manage(cli, VT_MANAGE_PAUSE);
}

int vt_cmd_contract_resume(struct vt_cli *cli)
{
    return manage(cli, VT_MANAGE_RESUME);
}

int vt_cmd_contract_retire(struct vt_cli *cli)
{
    return manage(cli, VT_MANAGE_RETIRE);
}

int vt_cmd_contract_seal(struct vt_cli *cli)
{
    struct vt_tx_contract p = {.act = VT_CONTRACT_SEAL};

    return vt_cli_default_key(cli) != 0 || vt_cli_recall_contract(cli) != 0 ||
                   vt_cli_address(cli, vt_cli_arg(cli, 0), &p.contract) != 0
               ? cli->exit_code
               : send(cli, &p);
}

/* ---- asking -------------------------------------------------------------- */

static int ask_draft(struct vt_cli *cli)
{
    static const struct vt_column fields[] = {{"outcome", "text", 0},
                                              {"output", "output", 0},
                                              {"gas used", "gas_used", 0}};
    const char *caller = vt_cli_text(cli, "caller");
    struct vt_buf input = VT_BUF_INIT(VT_TX_MAX);
    struct vt_json *answer = NULL;
    struct vt_json_maker m;
    int code = vt_cli_given(cli, "value") || vt_cli_given(cli, "asset") ||
                       vt_cli_given(cli, "key")
                   ? vt_cli_usage(cli, "a query to a contract on a draft VM "
                                       "takes no --value, --asset or --key")
                   : vt_cli_raw_input(cli, 1, &input);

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
        {"contract", "contract", 0},  {"status", "status", 0},
        {"owner", "owner", 0},        {"bytecode", "bytecode", 0},
        {"published in", "since", 0}, {"version", "version", 0},
        {"balance", "balance", 0},    {"entry", "entry", 0}};
    struct vt_json *answer = NULL;
    const char *entry = vt_cli_text(cli, "entry");
    uint8_t key[32] = {0};
    struct vt_json_maker m;
    int code;

    if ((entry[0] != '\0' && read_key(cli, entry, key) != 0) ||
        vt_cli_recall_contract(cli) != 0) {
        return cli->exit_code;
    }
    vt_cli_chain_params(cli, &m);
    vt_json_put_text(&m, "address", vt_cli_arg(cli, 0));
    if (entry[0] != '\0') {
        vt_json_put_hex(&m, "key", vt_view_of(key, sizeof key));
    }
    code = vt_cli_call_all(cli, "contract.get", &m, "versions", &answer);
    if (code == 0 && cli->arg_count > 1) {
        code = vt_cmd_package_storage(cli, answer);
    } else if (code == 0 && vt_json_at(answer, "package") != NULL) {
        code = vt_cmd_package_show(cli, answer);
    } else if (code == 0) {
        code =
            vt_cli_show_fields(cli, vt_json_hold(answer), VT_COLUMNS(fields));
    }
    vt_json_free(answer);
    return code;
}
