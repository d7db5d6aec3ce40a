/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_solidity.c - the `contract` commands for Solidity. Most of them only find
 * the contract's ABI, and then run the usual command.
 */
#include "base/bytes.h"
#include "base/text.h"
#include "cli/table.h"
#include "modules/contracts/cli/commands.h"
#include "modules/contracts/cli/remote.h"
#include "modules/contracts/cli/sdk.h"
#include "modules/evm/cli/solidity.h"

#include <sys/stat.h>

#define ABI_FILE_MAX (16u << 20)

/* A contract on the chain. */
struct subject {
    struct vt_cli *cli;
    const char *dir; /* from which Node.js looks for packages */
    struct vt_address address;
    struct vt_json *entry; /* of evm.address, or NULL */
};

static int is_folder(const char *path)
{
    struct stat info;

    return stat(path, &info) == 0 && S_ISDIR(info.st_mode);
}

/* Whatever is wrong with the path is for the usual command to report. */
static int is_solidity(struct vt_cli *cli, const char *path)
{
    struct vt_cli_package package = {0};
    struct vt_project project;
    const int is =
        is_folder(path)
            ? vt_project_read(cli, path, &project) == 0 &&
                  strcmp(project.language, "solidity") == 0
            : vt_cli_is_package(path) &&
                  vt_cli_package_open(cli, path, VT_REBUILD_IF_CHANGED,
                                      &package) == 0 &&
                  vt_solidity_is_package(&package);

    vt_cli_package_fini(&package);
    vt_cli_forget_error(cli);
    return is;
}

/* ---- commands about a folder or a package -------------------------------- */

static int test(struct vt_cli *cli)
{
    return vt_cli_flag(cli, "on_chain") && vt_cli_require_evm(cli) != 0
               ? cli->exit_code
               : vt_cmd_contract_test(cli);
}

static int deploy(struct vt_cli *cli)
{
    return vt_cli_require_evm(cli) != 0 ? cli->exit_code
                                        : vt_cmd_package_deploy(cli);
}

static int refuse_upgrade(struct vt_cli *cli)
{
    return vt_cli_bad_input(cli, "the code of a Solidity contract cannot be "
                                 "replaced; deploy it again, or use a proxy");
}

static int refuse_upload(struct vt_cli *cli)
{
    return vt_cli_bad_input(cli, "Solidity needs no upload; `vtchain contract "
                                 "deploy` sends it in one transaction");
}

static int refuse_bindings(struct vt_cli *cli)
{
    return vt_cli_bad_input(cli, "there are no bindings for Solidity; give "
                                 "build/abi.json to viem, ethers or abigen");
}

/* ---- commands about a contract ------------------------------------------- */

/* The ABI is that of --abi, or else the deployer's, or else that of ERC-20. */
static int describe(const struct subject *s, struct vt_json **out)
{
    struct vt_cli *cli = s->cli;
    SCOPED_BUF file = VT_BUF_INIT(ABI_FILE_MAX);
    SCOPED_JSON stored = NULL;
    struct vt_err err = VT_ERR_INIT;

    if (vt_cli_given(cli, "abi")) {
        const char *path = vt_cli_text(cli, "abi");

        return vt_text_read(path, 0, &file, &err) != VT_OK
                   ? vt_cli_bad_input(cli, "%s", err.text)
                   : vt_solidity_ask(cli, s->dir, "describe", out,
                                     AS_TEXT("path", path),
                                     AS_TEXT("text", vt_buf_text(&file)));
    }
    return vt_cli_look_up(cli, "evm.description", &stored,
                          AS_ADDRESS("alias", &s->address)) != 0
               ? cli->exit_code
               : vt_solidity_ask(
                     cli, s->dir, "describe", out,
                     AS_TEXT("description",
                             vt_json_text_or(stored, "description", "")));
}

/* Call data in hexadecimal, or a payment alone, needs no ABI. */
static int is_raw(const struct vt_cli *cli)
{
    return cli->arg_count > 1 ? strncmp(vt_cli_arg(cli, 1), "0x", 2) == 0
                              : vt_cli_given(cli, "value");
}

/* `command` takes an answer of contract.get, which has no Solidity contracts.
 */
static int invoke(const struct subject *s,
                  int (*command)(struct vt_cli *, const struct vt_json *))
{
    struct vt_cli *cli = s->cli;
    SCOPED_JSON artifact = NULL;
    char message[sizeof cli->message];
    int code;

    if (!is_raw(cli) &&
        (describe(s, &artifact) != 0 ||
         vt_solidity_add_contract(cli, &s->address, artifact) != 0)) {
        return cli->exit_code;
    }
    code = command(cli, artifact);
    if (code != 0 && strcmp(cli->code, "unknown_method") == 0 &&
        vt_json_text_is(artifact, "origin", "erc20")) {
        memcpy(message, cli->message, sizeof message);
        (void)vt_cli_fail(cli, code, "unknown_method",
                          "the chain has no ABI for this contract, so give one "
                          "with --abi FILE; %s",
                          message);
    }
    return code;
}

static int call(const struct subject *s)
{
    return vt_cli_default_key(s->cli) != 0 ? s->cli->exit_code
                                           : invoke(s, vt_cmd_package_call);
}

static int ask(const struct subject *s)
{
    return invoke(s, vt_cmd_package_ask);
}

static int require_contract(const struct subject *s)
{
    return vt_json_text_is(s->entry, "role", "contract") ||
                   vt_json_text_is(s->entry, "role", "token")
               ? 0
               : vt_cli_fail(s->cli, VT_EXIT_FAILED, "not_found",
                             "there is no contract at this address");
}

/* *out is NULL for an asset's contract, whose code is not stored. */
static int load_code(const struct subject *s, struct vt_json **out)
{
    return require_contract(s) != 0
               ? s->cli->exit_code
               : vt_cli_look_up(
                     s->cli, "evm.bytecode", out,
                     AS_TEXT("hash", vt_json_text_or(s->entry, "id", "")));
}

static int show(const struct subject *s)
{
    static const struct vt_column fields[] = {
        {"contract", "contract", 0},
        {"Ethereum address", "ethereum_address", 0},
        {"bytecode", "bytecode", 0},
        {"code hash", "code_hash", 0},
        {"code bytes", "size_bytes", 0},
        {"asset", "asset", 0},
        {"ABI", "abi_text", 0},
        {"built with", "compiler", 0}};
    struct vt_cli *cli = s->cli;
    const int is_token = vt_json_text_is(s->entry, "role", "token");
    SCOPED_JSON code = NULL;
    SCOPED_JSON artifact = NULL;
    struct vt_interface *interface = NULL;
    char ethereum[VT_ETH_ADDRESS_TEXT_SIZE];
    char address[VT_BECH32_TEXT_MAX];
    int exit_code;

    if (cli->arg_count > 1) {
        return vt_cli_no_named_storage(cli);
    }
    if (load_code(s, &code) != 0 || describe(s, &artifact) != 0 ||
        vt_cli_evm_format(cli, &s->address, address) != 0 ||
        vt_remote_interface(cli, artifact, &interface) != 0) {
        return cli->exit_code;
    }
    vt_eth_address_text(vt_evm_shown(&s->address), ethereum);
    exit_code = vt_cli_show_object(
        cli, fields, AS_TEXT("contract", address),
        AS_TEXT("ethereum_address", ethereum),
        AS_TEXT("bytecode", VT_EVM_BYTECODE),
        AS_TEXT(is_token ? "asset" : "code_hash",
                vt_json_text_or(s->entry, "id", "")),
        AS_NUMBER(is_token ? NULL : "size_bytes",
                  strlen(vt_json_text_or(code, "code", "")) / 2),
        MEMBERS_OF(artifact));
    if (exit_code == 0 && !cli->json) {
        vt_cli_print_interface(interface);
    }
    vt_interface_free(interface);
    return exit_code;
}

static int verify(const struct subject *s)
{
    static const struct vt_column fields[] = {
        {"contract", "contract", 0},
        {"built with", "compiler", 0},
        {"match", "match", 0},
        {"immutables", "immutables_text", 0},
        {"verified", "verified", 0}};
    struct vt_cli *cli = s->cli;
    const char *path = vt_cli_arg(cli, 1);
    struct vt_cli_package package = {0};
    SCOPED_JSON code = NULL;
    SCOPED_JSON artifact = NULL;
    SCOPED_JSON verdict = NULL;
    const int has_failed =
        load_code(s, &code) != 0 ||
        vt_cli_package_open(cli, path, VT_REBUILD_ALWAYS, &package) != 0 ||
        vt_solidity_artifact(cli, &package, &artifact) != 0 ||
        vt_solidity_ask(cli, is_folder(path) ? path : ".", "verify", &verdict,
                        AS_JSON("artifact", artifact),
                        AS_TEXT("code", vt_json_text_or(code, "code", ""))) !=
            0;

    vt_cli_package_fini(&package);
    if (has_failed) {
        return cli->exit_code;
    }
    if (vt_json_text_is(verdict, "match", "partial")) {
        vt_cli_note(cli, "the code is the same but for the hash of its "
                         "metadata, so comments, names or paths may differ");
    }
    return vt_cli_show_object(cli, fields,
                              AS_TEXT("contract", vt_cli_arg(cli, 0)),
                              MEMBERS_OF(verdict), AS_BOOL("verified", 1));
}

static int refuse_replacing(const struct subject *s)
{
    return refuse_upgrade(s->cli);
}

/* ---- choosing ------------------------------------------------------------ */

static int run_on_source(struct vt_cli *cli, int *is_done)
{
    static const struct {
        const char *path;
        size_t argument;
        int (*run)(struct vt_cli *cli);
    } commands[] = {{"contract test", 0, test},
                    {"contract deploy", 0, deploy},
                    {"contract upgrade", 1, refuse_upgrade},
                    {"contract upload", 0, refuse_upload},
                    {"contract bindings", 0, refuse_bindings}};
    int code = 0;

    for (size_t i = 0; i < sizeof commands / sizeof *commands; i++) {
        const char *given = vt_cli_arg(cli, commands[i].argument);
        const char *path = given != NULL ? given : ".";

        if (strcmp(cli->command->path, commands[i].path) == 0 &&
            is_solidity(cli, path)) {
            *is_done = 1;
            vt_solidity_begin(is_folder(path) ? path : ".",
                              commands[i].run == test);
            code = commands[i].run(cli);
            vt_solidity_end();
        }
    }
    return code;
}

static int run_on(struct subject *s, int (*run)(const struct subject *s),
                  int *is_done)
{
    static char owner[VT_BECH32_TEXT_MAX];
    struct vt_cli *cli = s->cli;
    int code;

    if (vt_cli_require_evm(cli) != 0 ||
        vt_cli_evm_owner(cli, &s->address, &s->entry) != 0) {
        return cli->exit_code;
    }
    /* It is the Ethereum address of another VM's contract. */
    if (s->address.b[0] != VT_SCHEME_SECP256K1) {
        cli->args[0] = owner;
        return vt_cli_evm_format(cli, &s->address, owner);
    }
    *is_done = 1;
    vt_solidity_begin(s->dir, 0);
    code = run(s);
    vt_solidity_end();
    return code;
}

static int run_on_contract(struct vt_cli *cli, int *is_done)
{
    static const struct {
        const char *path;
        int (*run)(const struct subject *s);
    } commands[] = {{"contract call", call},
                    {"contract query", ask},
                    {"contract show", show},
                    {"contract verify", verify},
                    {"contract upgrade", refuse_replacing}};
    struct subject s = {.cli = cli, .dir = "."};
    int code = 0;

    for (size_t i = 0; i < sizeof commands / sizeof *commands; i++) {
        if (strcmp(cli->command->path, commands[i].path) != 0) {
            continue;
        }
        if (is_folder(vt_cli_arg(cli, 0)) &&
            is_solidity(cli, vt_cli_arg(cli, 0))) {
            s.dir = vt_cli_arg(cli, 0);
            code = vt_cli_recall_contract(cli);
        }
        if (code == 0 &&
            vt_read_account(vt_cli_arg(cli, 0), &s.address, NULL) == VT_OK &&
            s.address.b[0] == VT_SCHEME_SECP256K1) {
            code = run_on(&s, commands[i].run, is_done);
        }
    }
    vt_json_free(s.entry);
    return code;
}

int vt_solidity_run(struct vt_cli *cli, int *is_done)
{
    const int code = run_on_source(cli, is_done);

    return *is_done ? code : run_on_contract(cli, is_done);
}
