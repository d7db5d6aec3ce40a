/* SPDX-License-Identifier: Apache-2.0
 *
 * target.c - a target whose callers exchange JSON with Solidity contracts, as
 * they do with any other. Calls to other contracts pass through.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "cli/send.h"
#include "modules/contracts/cli/remote.h"
#include "modules/contracts/cli/sdk.h"
#include "modules/evm/cli/solidity.h"

/* A package that can be deployed, or a contract on the chain. */
struct known {
    struct known *next;
    struct vt_hash package; /* zero for a contract */
    struct vt_address address;
    struct vt_json
        *artifact; /* NULL for an account, or another VM's contract */
    struct vt_interface *interface;
};

static struct {
    const char *dir;
    int is_test;
    struct vt_target_ops ops;
    const struct vt_target_ops *inner;
    struct vt_target_adapter before;
    struct known *known;        /* the newest first */
    const struct known *callee; /* of the last call, or NULL */
    char method[VT_SDK_NAME_MAX + 1];
} session;

/* ---- what is known ------------------------------------------------------- */

static int add(struct vt_cli *cli, struct known item, struct vt_view interface)
{
    struct known *copy = vt_memdup(&item, sizeof item);
    struct vt_err err = VT_ERR_INIT;

    if (copy == NULL) {
        vt_json_free(item.artifact);
        return vt_cli_no_memory(cli);
    }
    copy->next = session.known;
    session.known = copy;
    return interface.len == 0 || vt_interface_parse(interface, &copy->interface,
                                                    &err) == VT_OK
               ? 0
               : vt_cli_bad_input(cli, "the ABI gives no valid interface: %s",
                                  err.text);
}

static const struct known *find(const struct vt_tx_invoke *call)
{
    for (const struct known *k = session.known; k != NULL; k = k->next) {
        if (vt_hash_is_zero(&k->package)
                ? call->act == VT_INVOKE_CALL &&
                      vt_address_eq(&k->address, &call->contract)
                : call->act != VT_INVOKE_CALL &&
                      vt_hash_eq(&k->package, &call->code)) {
            return k;
        }
    }
    return NULL;
}

static int is_solidity(const struct known *k)
{
    return k != NULL && k->artifact != NULL;
}

int vt_solidity_is_package(const struct vt_cli_package *package)
{
    return vt_view_eq(package->parts.bytecode, vt_view_str(VT_EVM_BYTECODE));
}

int vt_solidity_artifact(struct vt_cli *cli,
                         const struct vt_cli_package *package,
                         struct vt_json **out)
{
    const struct vt_view code = package->parts.code;

    return vt_solidity_is_package(package) &&
                   vt_json_parse(code, code.len, out, NULL) == VT_OK
               ? 0
               : vt_cli_bad_input(cli, "%s: is not a package of Solidity",
                                  package->path);
}

static int add_package(struct vt_cli *cli, const struct vt_cli_package *package)
{
    struct known item = {.package = package->id};

    return vt_solidity_artifact(cli, package, &item.artifact) != 0
               ? cli->exit_code
               : add(cli, item, package->parts.interface);
}

int vt_solidity_add_contract(struct vt_cli *cli,
                             const struct vt_address *address,
                             const struct vt_json *artifact)
{
    SCOPED_BUF text = VT_BUF_INIT(2 * (size_t)VT_INTERFACE_MAX);

    (void)vt_json_print(vt_json_at(artifact, "interface"), 0, &text);
    return add(
        cli,
        (struct known){.address = *address, .artifact = vt_json_hold(artifact)},
        vt_buf_view(&text));
}

/* ---- converting ---------------------------------------------------------- */

/* Adds the Ethereum address as `evm`, `result`, `error` and the fields of
 * events. */
static int decode_run(struct vt_cli *cli, const struct vt_json *run,
                      struct vt_json **out)
{
    const int is_ours = is_solidity(session.callee);
    SCOPED_JSON known = NULL;
    struct vt_json_maker m;

    vt_json_begin_array(&m);
    for (const struct known *k = session.known; k != NULL; k = k->next) {
        vt_json_put_object(&m, NULL, AS_ADDRESS("address", &k->address),
                           AS_JSON(is_solidity(k) ? "abi" : NULL,
                                   vt_json_at(k->artifact, "abi")));
    }
    known = vt_cli_made(cli, &m);
    return known == NULL
               ? cli->exit_code
               : vt_solidity_ask(
                     cli, session.dir, "decode", out, AS_JSON("run", run),
                     AS_JSON("known", known),
                     AS_BOOL("is_test", session.is_test),
                     AS_JSON(is_ours ? "abi" : NULL,
                             is_ours
                                 ? vt_json_at(session.callee->artifact, "abi")
                                 : NULL),
                     AS_TEXT("method", session.method));
}

/* The transaction has run, so it is shown even if it cannot be decoded. */
static struct vt_json *explain_run(struct vt_cli *cli,
                                   const struct vt_json *run)
{
    struct vt_json *decoded = NULL;

    if (decode_run(cli, run, &decoded) != 0) {
        vt_cli_note(cli, "warning: %s", cli->message);
        vt_cli_forget_error(cli);
        return vt_json_hold(run);
    }
    return decoded;
}

static int decode_outcome(struct vt_cli *cli, struct vt_json **outcome)
{
    SCOPED_JSON before = *outcome;
    SCOPED_JSON run = NULL;
    struct vt_json_maker m;
    const char *key = NULL;

    *outcome = NULL;
    if (vt_json_at(before, "run") != NULL &&
        decode_run(cli, vt_json_at(before, "run"), &run) != 0) {
        return cli->exit_code;
    }
    vt_json_begin(&m);
    for (size_t i = 0; i < vt_json_count(before); i++) {
        const struct vt_json *value = vt_json_member(before, i, &key);

        vt_json_put(&m, key, strcmp(key, "run") == 0 ? run : value);
    }
    *outcome = vt_cli_made(cli, &m);
    return *outcome != NULL ? 0 : cli->exit_code;
}

/* Appends the call data, or the initialisation code. */
static int encode_input(struct vt_target *t, const struct vt_tx_invoke *call,
                        struct vt_buf *out)
{
    const struct known *k = session.callee;
    const struct vt_declaration *method = NULL;
    SCOPED_BUF canonical = VT_BUF_INIT(2 * (size_t)VT_TX_MAX);
    SCOPED_JSON answer = NULL;
    struct vt_err err = {.size = sizeof err, .text = "they are too long"};

    if (vt_input_check(t->rules, k->interface,
                       call->input.len > 0 ? call->input
                                           : vt_view_str("[\"init\"]"),
                       &method, &canonical, &err) != VT_OK) {
        return vt_cli_fail(t->cli, VT_EXIT_BAD_INPUT,
                           method == NULL ? "unknown_method" : "bad_arguments",
                           "%s", err.text);
    }
    (void)snprintf(session.method, sizeof session.method, "%.*s",
                   VT_VIEW_ARGS(method->name));
    if (vt_solidity_ask(t->cli, session.dir, "encode", &answer,
                        AS_JSON("artifact", k->artifact),
                        AS_TEXT("input", vt_buf_text(&canonical)),
                        AS_BOOL("deploys", call->act == VT_INVOKE_DEPLOY),
                        AS_BOOL("pays", !vt_amount_is_zero(call->amount))) !=
        0) {
        return t->cli->exit_code;
    }
    return vt_json_get_hex(answer, "data", out, NULL) == VT_OK
               ? 0
               : vt_cli_bad_input(t->cli,
                                  "the input does not fit into a transaction");
}

static int encode_deployment(struct vt_cli *cli,
                             const struct vt_tx_invoke *call,
                             struct vt_view code, struct vt_buf *out)
{
    SCOPED_BUF description = VT_BUF_INIT(VT_TX_MAX);

    if (code.len > VT_EVM_INIT_CODE_MAX) {
        return vt_cli_bad_input(cli,
                                "the code and its arguments have %zu bytes, "
                                "and Ethereum's limit is %u",
                                code.len, VT_EVM_INIT_CODE_MAX);
    }
    if (vt_json_get_hex(session.callee->artifact, "description", &description,
                        NULL) != VT_OK ||
        vt_tx_evm_deploy_encode(
            &(struct vt_tx_evm_deploy){.value = call->amount,
                                       .code = code,
                                       .description =
                                           vt_buf_view(&description)},
            out) != VT_OK) {
        return vt_cli_bad_input(cli,
                                "the code and its description do not fit into "
                                "a transaction; turn off publish_source");
    }
    return 0;
}

/* Turns *call into what the chain takes. It then borrows from `bytes`. */
static int translate(struct vt_target *t, struct vt_invocation *call,
                     struct vt_buf *bytes)
{
    struct vt_tx_invoke *p = &call->payload;
    SCOPED_BUF code = VT_BUF_INIT(2 * (size_t)VT_TX_MAX);

    session.callee = find(p);
    if (!is_solidity(session.callee)) {
        return 0;
    }
    if (p->act == VT_INVOKE_UPGRADE) {
        return vt_cli_bad_input(t->cli, "Solidity code cannot be the upgrade "
                                        "of a contract; use a proxy");
    }
    if (!vt_amount_is_zero(p->amount) &&
        !vt_hash_eq(&p->asset, &vt_asset_gas)) {
        return vt_cli_bad_input(t->cli,
                                "Solidity can be sent only the gas asset; use "
                                "another asset's ERC-20 contract, which "
                                "`vtchain evm token` names");
    }
    if (encode_input(t, p, p->act == VT_INVOKE_CALL ? bytes : &code) != 0 ||
        (p->act == VT_INVOKE_DEPLOY &&
         encode_deployment(t->cli, p, vt_buf_view(&code), bytes) != 0)) {
        return t->cli->exit_code;
    }
    call->kind = p->act == VT_INVOKE_DEPLOY ? VT_TX_EVM_DEPLOY : 0;
    p->input = vt_buf_view(bytes);
    return 0;
}

/* ---- the target's operations --------------------------------------------- */

/* Ether is the gas asset, so that is the default. */
static int find_asset(struct vt_target *t, const char *name,
                      struct vt_cli_asset *out)
{
    return session.inner->find_asset(
        t, name != NULL ? name : vt_rules_asset_name(t->rules, 1), out);
}

static int note_address(struct vt_cli *cli, const struct vt_address *address)
{
    const struct vt_tx_invoke call = {.act = VT_INVOKE_CALL,
                                      .contract = *address};

    return find(&call) != NULL
               ? 0
               : add(cli, (struct known){.address = *address}, vt_view_str(""));
}

/* A test compares results with its accounts, of which Solidity has 20 bytes. */
static int note_accounts(struct vt_target *t, const struct vt_address *caller)
{
    static const char *const usual[] = {"alice", "bob", "carol", "dave",
                                        "erin"};
    struct vt_address address;
    int code = note_address(t->cli, caller);

    for (size_t i = 0; i < sizeof usual / sizeof *usual && code == 0; i++) {
        if (session.inner->find_account(t, usual[i], &address)) {
            code = note_address(t->cli, &address);
        }
    }
    return code;
}

static int upload(struct vt_target *t, const char *sender,
                  const struct vt_cli_package *package)
{
    const struct vt_tx_invoke deploy = {.act = VT_INVOKE_DEPLOY,
                                        .code = package->id};

    return !vt_solidity_is_package(package)
               ? session.inner->upload(t, sender, package)
           : find(&deploy) != NULL ? 0
                                   : add_package(t->cli, package);
}

static int deploy_on_node(struct vt_target *t, const struct vt_invocation *call,
                          struct vt_json **outcome)
{
    struct vt_cli_send tx = {
        .kind = call->kind, .payload = call->payload.input, .gas = call->gas};
    SCOPED_JSON trial = NULL;

    if ((call->mode != VT_MODE_SEND || tx.gas == 0) &&
        vt_cli_query(t->cli, "tx.simulate", &trial,
                     AS_ADDRESS("caller", &call->caller),
                     AS_NUMBER("kind", tx.kind), AS_HEX("payload", tx.payload),
                     AS_NUMBER("gas", tx.gas)) != 0) {
        return t->cli->exit_code;
    }
    if (call->mode != VT_MODE_SEND) {
        *outcome = vt_json_hold(trial);
        return 0;
    }
    tx.gas = vt_json_u64_or(trial, "gas_estimate", tx.gas);
    return vt_remote_submit(t, call->sender, &tx, outcome);
}

static int note_deployment(struct vt_cli *cli, const struct vt_json *outcome)
{
    const struct known *package = session.callee;
    struct known item = {0};

    if (vt_address_parse(vt_json_text_or(outcome, "run.contract", ""),
                         &item.address, NULL) != VT_OK) {
        return 0;
    }
    item.artifact = package == NULL ? NULL : vt_json_hold(package->artifact);
    return add(cli, item,
               package == NULL || package->interface == NULL
                   ? vt_view_str("")
                   : package->interface->text);
}

/* A test can expect the errors with which a chain refuses other contracts'
 * arguments. */
static int refuse_in_test(struct vt_cli *cli, struct vt_json **outcome)
{
    const char *name = strcmp(cli->code, "bad_arguments") == 0 ? "TypeError"
                       : strcmp(cli->code, "bad_payment") == 0 ? "NotPayable"
                       : strcmp(cli->code, "unknown_method") == 0
                           ? "UnknownMethod"
                           : NULL;
    struct vt_json_maker m;

    if (!session.is_test || name == NULL) {
        return cli->exit_code;
    }
    vt_outcome_begin(&m, VT_TX_RUN_REVERTED);
    vt_json_open_object(&m, "run");
    vt_json_put_object(&m, "error", AS_TEXT("name", name),
                       AS_TEXT("message", cli->message));
    vt_json_close(&m);
    vt_cli_forget_error(cli);
    *outcome = vt_cli_made(cli, &m);
    return *outcome != NULL ? 0 : cli->exit_code;
}

static int invoke(struct vt_target *t, const struct vt_invocation *given,
                  struct vt_json **outcome)
{
    struct vt_invocation call = *given;
    SCOPED_BUF bytes = VT_BUF_INIT(VT_TX_MAX);
    int code;

    if (session.is_test && note_accounts(t, &call.caller) != 0) {
        return t->cli->exit_code;
    }
    if (translate(t, &call, &bytes) != 0) {
        return refuse_in_test(t->cli, outcome);
    }
    code = call.kind != 0 && t->ops->reset == NULL
               ? deploy_on_node(t, &call, outcome)
               : session.inner->invoke(t, &call, outcome);
    if (code == 0 && call.payload.act == VT_INVOKE_DEPLOY &&
        vt_outcome_is_done(*outcome)) {
        code = note_deployment(t->cli, *outcome);
    }
    return code != 0 || (!session.is_test && !is_solidity(session.callee))
               ? code
               : decode_outcome(t->cli, outcome);
}

static int submit(struct vt_target *t, const struct vt_invocation *given,
                  struct vt_cli_send tx)
{
    struct vt_invocation call = *given;
    SCOPED_BUF bytes = VT_BUF_INIT(VT_TX_MAX);

    if (translate(t, &call, &bytes) != 0) {
        return t->cli->exit_code;
    }
    tx.explain_run = is_solidity(session.callee) ? explain_run : NULL;
    if (call.kind == 0) {
        return vt_cli_send_as(t->cli, tx, &call.payload);
    }
    tx.chain = vt_cli_chain(t->cli);
    tx.kind = call.kind;
    tx.payload = call.payload.input;
    return vt_cli_tx_send_as(t->cli, &tx);
}

/* ---- life cycle ---------------------------------------------------------- */

static const struct vt_target_ops *wrap(const struct vt_target_ops *inner)
{
    session.inner = inner;
    session.ops = *inner;
    session.ops.find_asset = find_asset;
    session.ops.upload = upload;
    session.ops.invoke = invoke;
    session.ops.submit = submit;
    return &session.ops;
}

void vt_solidity_begin(const char *dir, int is_test)
{
    session.dir = dir;
    session.is_test = is_test;
    session.before = vt_target_adapter;
    vt_target_adapter = (struct vt_target_adapter){
        wrap, ", " VT_EVM_BYTECODE "\nsignatures = schnorr, secp256k1"};
}

void vt_solidity_end(void)
{
    while (session.known != NULL) {
        struct known *k = session.known;

        session.known = k->next;
        vt_json_free(k->artifact);
        vt_interface_free(k->interface);
        vt_free(k);
    }
    session.callee = NULL;
    vt_target_adapter = session.before;
}
