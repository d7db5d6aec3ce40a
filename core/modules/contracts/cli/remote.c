/* SPDX-License-Identifier: Apache-2.0
 *
 * remote.c - a node's chain as the target of contract commands and tests.
 */
#include "modules/contracts/cli/remote.h"

#include "api/codes.h"
#include "base/alloc.h"
#include "ledger/rules.h"

#define SIGNERS_MAX 32u

struct remote {
    struct vt_target target;
    struct vt_rules rules;
    struct vt_cli_asset token;
    /* Each password is asked for once. */
    struct signer {
        char *name;
        struct vt_cli_key key;
    } signers[SIGNERS_MAX];
    size_t signer_count;
};

/* ---- names --------------------------------------------------------------- */

static int find_account(struct vt_target *t, const char *name,
                        struct vt_address *out)
{
    return vt_cli_signer_address(t->cli, name, out);
}

static int find_name(void *t, const char *name, struct vt_address *out)
{
    return find_account(t, name, out);
}

struct vt_word_reader vt_remote_reader(struct vt_target *t)
{
    return (struct vt_word_reader){find_name, t, 0, NULL};
}

int vt_remote_address(struct vt_target *t, const char *word,
                      struct vt_address *out)
{
    struct vt_err err = VT_ERR_INIT;

    return vt_address_read(word, out, &err) == VT_OK ||
                   vt_cli_signer_address(t->cli, word, out)
               ? 0
               : vt_cli_bad_input(t->cli, "no key is called '%.64s', and %s",
                                  word, err.text);
}

static int find_asset(struct vt_target *t, const char *name,
                      struct vt_cli_asset *out)
{
    *out = ((struct remote *)t)->token;
    return name == NULL ? 0 : vt_cli_asset_get(t->cli, name, out);
}

void vt_remote_params(const struct vt_cli *cli,
                      const struct vt_address *contract,
                      struct vt_json_maker *m)
{
    vt_cli_chain_params(cli, m);
    vt_json_put_address(m, "address", contract);
}

int vt_remote_interface(struct vt_cli *cli, const struct vt_json *contract,
                        struct vt_interface **out)
{
    const struct vt_json *json = vt_json_at(contract, "interface");
    SCOPED_BUF text = VT_BUF_INIT(VT_INTERFACE_MAX + 1);
    struct vt_err err = VT_ERR_INIT;
    int code = 0;

    *out = NULL;
    if (json != NULL) {
        (void)vt_json_print(json, 0, &text);
        if (vt_interface_parse(vt_buf_view(&text), out, &err) != VT_OK) {
            code = vt_cli_bad_answer(cli, "contract.get", &err);
        }
    }
    return code;
}

/* ---- transactions -------------------------------------------------------- */

struct vt_cli_key *vt_remote_key(struct vt_target *t, const char *name)
{
    struct remote *r = (struct remote *)t;

    for (size_t i = 0; i < r->signer_count; i++) {
        if (strcmp(r->signers[i].name, name) == 0) {
            return &r->signers[i].key;
        }
    }
    return NULL;
}

static int open_key(struct remote *r, const char *name)
{
    struct vt_cli *cli = r->target.cli;
    struct signer *signer = &r->signers[r->signer_count];

    if (r->signer_count == SIGNERS_MAX) {
        return vt_cli_bad_input(cli, "one command signs with at most %u keys",
                                SIGNERS_MAX);
    }
    signer->name = vt_strdup(name);
    if (signer->name == NULL) {
        return vt_cli_no_memory(cli);
    }
    r->signer_count++;
    return vt_cli_key_open(cli, name, 0, &signer->key);
}

int vt_remote_unlock(struct vt_target *t, const char *name)
{
    return vt_remote_key(t, name) != NULL ? 0
                                          : open_key((struct remote *)t, name);
}

/* `run` may be NULL. */
static int make_outcome(struct vt_cli *cli, const char *code, const char *text,
                        const struct vt_json *run, struct vt_json **out)
{
    *out = vt_cli_object(cli, AS_TEXT("code", code), AS_TEXT("text", text),
                         AS_JSON(run != NULL ? "run" : NULL, run));
    return *out != NULL ? 0 : cli->exit_code;
}

int vt_remote_submit(struct vt_target *t, const char *sender,
                     const struct vt_cli_send *send, struct vt_json **outcome)
{
    struct vt_cli *cli = t->cli;
    struct vt_cli_send step = *send;
    SCOPED_JSON answer = NULL;
    int64_t rpc_code = 0;
    int code = vt_remote_unlock(t, sender);

    if (code != 0) {
        return code;
    }
    step.chain = vt_cli_chain(cli);
    step.key = vt_remote_key(t, sender);
    code = vt_cli_tx_step(cli, &step, outcome == NULL ? NULL : &answer);
    (void)vt_json_get_i64(cli->details, "node.code", &rpc_code, NULL);
    if (outcome != NULL && code == 0) {
        code = make_outcome(cli, vt_json_text_or(answer, "receipt.code", "?"),
                            vt_json_text_or(answer, "receipt.text", ""),
                            vt_json_at(answer, "run"), outcome);
    } else if (outcome != NULL && rpc_code == VT_RPC_REFUSED) {
        /* The mempool saw what a block would have said. */
        code = make_outcome(cli, cli->code,
                            vt_json_text_or(cli->details, "node.message", ""),
                            NULL, outcome);
        vt_cli_forget_error(cli);
    }
    return code;
}

static int send(struct vt_target *t, const char *sender, uint16_t kind,
                struct vt_view payload, struct vt_json **outcome)
{
    const struct vt_cli_send tx = {.kind = kind, .payload = payload};

    return vt_remote_submit(t, sender, &tx, outcome);
}

/* ---- contracts ----------------------------------------------------------- */

static void begin_call(const struct vt_cli *cli,
                       const struct vt_invocation *call,
                       struct vt_json_maker *m)
{
    static const struct vt_address nobody;

    vt_cli_chain_params(cli, m);
    if (call->payload.act != VT_INVOKE_DEPLOY) {
        vt_json_put_address(m, "address", &call->payload.contract);
    }
    /* Without one, the node takes the account that has signed in. */
    if (!vt_address_eq(&call->caller, &nobody)) {
        vt_json_put_address(m, "caller", &call->caller);
    }
    vt_json_put_hex(m, "input", call->payload.input);
    vt_json_put_u64(m, "gas", call->gas);
}

static int query(struct vt_cli *cli, const struct vt_invocation *call,
                 struct vt_json **outcome)
{
    SCOPED_JSON run = NULL;
    struct vt_json_maker m;
    int code;

    begin_call(cli, call, &m);
    code = vt_cli_call(cli, "contract.ask", &m, VT_CLI_RUN_WAIT_MS, &run);
    if (code == 0) {
        const uint32_t receipt =
            vt_query_code(vt_json_u64_or(run, "outcome", VT_OUT_TRAP));

        code = make_outcome(cli, vt_tx_code_name(receipt),
                            vt_tx_code_text(receipt), run, outcome);
    }
    return code;
}

static int simulate(struct vt_cli *cli, const struct vt_invocation *call,
                    struct vt_json **outcome)
{
    struct vt_json_maker m;

    begin_call(cli, call, &m);
    if (call->payload.act != VT_INVOKE_CALL) {
        vt_json_put_hash(&m, "package", &call->payload.code);
    }
    vt_json_put_hash(&m, "asset", &call->payload.asset);
    vt_json_put_amount(&m, "units", call->payload.amount, 0);
    return vt_cli_call(cli, "contract.simulate", &m, VT_CLI_RUN_WAIT_MS,
                       outcome);
}

/* A failing call is sent too, so that a test sees what a block does. */
static int transact(struct vt_target *t, const struct vt_invocation *call,
                    struct vt_json **outcome)
{
    struct vt_cli_send tx = {.kind = VT_TX_INVOKE, .gas = call->gas};
    SCOPED_BUF payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_json *simulation = NULL;
    int code = 0;

    if (tx.gas == 0) {
        code = simulate(t->cli, call, &simulation);
        tx.gas = vt_json_u64_or(simulation, "gas_estimate", 0);
        vt_json_free(simulation);
    }
    if (code == 0) {
        (void)vt_tx_invoke_encode(&call->payload, &payload);
        tx.payload = vt_buf_view(&payload);
        code = vt_remote_submit(t, call->sender, &tx, outcome);
    }
    return code;
}

static int invoke(struct vt_target *t, const struct vt_invocation *call,
                  struct vt_json **outcome)
{
    return call->mode == VT_MODE_QUERY      ? query(t->cli, call, outcome)
           : call->mode == VT_MODE_SIMULATE ? simulate(t->cli, call, outcome)
                                            : transact(t, call, outcome);
}

/* The API's JSON has other escapes than the canonical form. */
static int put_stored(struct vt_target *t, const struct vt_type *type,
                      const struct vt_json *item, struct vt_buf *out)
{
    SCOPED_BUF text = VT_BUF_INIT(8 * (size_t)VT_STORAGE_VALUE_MAX);
    struct vt_err err = VT_ERR_INIT;
    vt_status status;

    if (item == NULL) {
        status = vt_buf_printf(out, "null");
    } else if (vt_json_at(item, "value") == NULL) {
        status = vt_json_get_hex(item, "value_hex", out, &err);
    } else {
        (void)vt_json_print(vt_json_at(item, "value"), 0, &text);
        status = vt_value_check(t->rules, type, vt_buf_view(&text), out, &err);
    }
    return vt_cli_check(t->cli, status, &err);
}

static int read_storage(struct vt_target *t, const struct vt_address *contract,
                        const struct vt_declaration *storage,
                        struct vt_view key, struct vt_buf *out)
{
    SCOPED_JSON parts = NULL;
    SCOPED_JSON page = NULL;
    struct vt_err err = VT_ERR_INIT;
    struct vt_json_maker m;

    if (vt_json_parse(key, key.len, &parts, &err) != VT_OK) {
        return vt_cli_fail_err(t->cli, &err);
    }
    vt_remote_params(t->cli, contract, &m);
    vt_json_put_view(&m, "storage", storage->name);
    vt_json_put(&m, "prefix", parts);
    return vt_cli_call(t->cli, "contract.storage", &m, 0, &page) != 0
               ? t->cli->exit_code
               : put_stored(t, storage->result, vt_json_at(page, "items[0]"),
                            out);
}

static int balance(struct vt_target *t, const struct vt_address *owner,
                   const struct vt_cli_asset *asset, struct vt_amount *out)
{
    SCOPED_JSON answer = NULL;
    struct vt_err err = VT_ERR_INIT;
    int code = vt_cli_query(t->cli, "balance.get", &answer,
                            AS_ADDRESS("address", owner),
                            AS_HASH("asset", &asset->id));

    if (code == 0 && vt_json_get_amount(answer, "amount", asset->decimals, out,
                                        &err) != VT_OK) {
        code = vt_cli_bad_answer(t->cli, "balance.get", &err);
    }
    return code;
}

static int wait(struct vt_target *t, uint64_t ms, struct vt_json **outcome)
{
    vt_sleep_ms(ms);
    return make_outcome(t->cli, "done", "", NULL, outcome);
}

/* ---- life cycle ---------------------------------------------------------- */

static void close_remote(struct vt_target *t)
{
    struct remote *r = (struct remote *)t;

    for (size_t i = 0; i < r->signer_count; i++) {
        vt_cli_key_free(&r->signers[i].key);
        vt_free(r->signers[i].name);
    }
    vt_free(r);
}

int vt_status_runs_packages(const struct vt_json *status)
{
    int found = 0;

    VT_JSON_FOR (engine, vt_json_at(status, "contracts.engines")) {
        found |= vt_json_bool_or(engine, "packages", 0);
    }
    return found;
}

static const struct vt_target_ops *keep(const struct vt_target_ops *ops)
{
    return ops;
}

struct vt_target_adapter vt_target_adapter = {keep, ""};

int vt_remote_open(struct vt_cli *cli, struct vt_target **out)
{
    static const struct vt_target_ops ops = {
        close_remote, find_account, find_asset,   vt_remote_upload,
        invoke,       send,         read_storage, balance,
        wait,         NULL,         NULL,         vt_remote_await_migration,
        NULL};
    struct remote *r = vt_alloc(sizeof *r);
    SCOPED_JSON status = NULL;
    int code;

    *out = (struct vt_target *)r;
    if (r == NULL) {
        return vt_cli_no_memory(cli);
    }
    r->target =
        (struct vt_target){vt_target_adapter.wrap(&ops), cli, &r->rules};
    code = vt_cli_chain_status(cli, vt_cli_chain(cli), &status);
    if (code == 0 && !vt_status_runs_packages(status)) {
        code = vt_cli_fail(
            cli, VT_EXIT_FAILED, "no_machine",
            "chain %s runs no packages; its governors can run "
            "`vtchain chain set %s chain.engines=" VT_SDK_BYTECODE
            " contracts.block_gas=%u`",
            vt_cli_chain(cli), vt_cli_chain(cli), VT_CONTRACT_BLOCK_GAS);
    }
    r->rules.version =
        (uint32_t)vt_json_u64_or(status, "rules", VT_RULES_NEWEST);
    r->rules.is_subchain = vt_json_text_or(status, "parent", "")[0] != '\0';
    (void)snprintf(r->rules.token_name, sizeof r->rules.token_name, "%s",
                   vt_json_text_or(status, "token.symbol", ""));
    (void)snprintf(r->rules.gas_name, sizeof r->rules.gas_name, "%s",
                   vt_json_text_or(status, "gas.symbol", ""));
    r->token.id = vt_asset_token;
    r->token.decimals = (uint32_t)vt_json_u64_or(status, "token.decimals", 0);
    r->token.decimals = r->token.decimals > 18 ? 18 : r->token.decimals;
    memcpy(r->token.symbol, r->rules.token_name, sizeof r->rules.token_name);
    memcpy(r->token.label, r->rules.token_name, sizeof r->rules.token_name);
    return code;
}
