/* SPDX-License-Identifier: Apache-2.0
 *
 * bench_token.c - the token of a language's template as the benchmark's load.
 */
#include "cli/bench/bench.h"

#include "base/alloc.h"
#include "base/bech32.h"
#include "base/bytes.h"
#include "modules/contracts/cli/remote.h"
#include "modules/contracts/cli/sdk.h"

#include <errno.h>
#include <inttypes.h>
#include <unistd.h>

#define FUNDER "alice"
#define GRANT UINT64_C(1000000000)
/* Seconds that a node may neither compile nor run native code. */
#define PATIENCE 30u
#define SAMPLES 64u

struct vt_bench_token {
    struct vt_cli_package package;
    int is_precompiled;
    /* The command line of a user who sends to the benchmark's first node. */
    struct vt_cli user;
    struct vt_target *chain;
    char keys[PATH_MAX];
    uint64_t block_gas;
};

static int set_mode(struct vt_cli *cli, const struct vt_bench *bench)
{
    SCOPED_BUF text = VT_BUF_INIT(1u << 20);
    struct vt_err err = VT_ERR_INIT;
    char path[PATH_MAX];
    int code;

    (void)snprintf(path, sizeof path, "%s/chains/%.32s.ini", bench->net->dir,
                   bench->chain);
    code = vt_file_read(path, &text) == 0
               ? 0
               : vt_cli_bad_input(cli, "the network has no chain '%.40s'",
                                  bench->chain);
    (void)vt_buf_printf(&text, "\n[engine." VT_SDK_BYTECODE "]\nmode = %s\n",
                        vt_cli_text(cli, "mode"));
    return code != 0 ? code
                     : vt_cli_check(
                           cli, vt_file_replace(path, &text, 0600, &err), &err);
}

/* Nodes that share their folder of native code take turns, so that only the
 * first one runs the compiler. */
static int share_native_code(struct vt_cli *cli, const struct vt_devnet *net)
{
    struct vt_err err = VT_ERR_INIT;
    char path[PATH_MAX];

    (void)snprintf(path, sizeof path, "%s/native", net->dir);
    if (vt_dir_make(path, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    for (uint32_t i = 0; i < net->node_count; i++) {
        const char *name = net->nodes[i].name;

        (void)snprintf(path, sizeof path, "%s/%.16s/data", net->dir, name);
        if (vt_dir_make(path, &err) != VT_OK) {
            return vt_cli_fail_err(cli, &err);
        }
        (void)snprintf(path, sizeof path, "%s/%.16s/data/native", net->dir,
                       name);
        if (symlink("../../native", path) != 0 && errno != EEXIST) {
            return vt_cli_failed(cli, "%s: %s", path, strerror(errno));
        }
    }
    return 0;
}

int vt_bench_token_new(struct vt_cli *cli, const struct vt_bench *bench,
                       struct vt_bench_token **out)
{
    char dir[PATH_MAX];

    *out = vt_alloc(sizeof **out);
    if (*out == NULL) {
        return vt_cli_no_memory(cli);
    }
    (*out)->is_precompiled = strcmp(vt_cli_text(cli, "mode"), "dynamic") != 0;
    (void)snprintf(dir, sizeof dir, "%s/token", bench->net->dir);
    return vt_project_create(cli, dir, vt_cli_text(cli, "language"), "token") !=
                       0 ||
                   vt_cli_package_open(cli, dir, VT_REBUILD_ALWAYS,
                                       &(*out)->package) != 0 ||
                   share_native_code(cli, bench->net) != 0
               ? cli->exit_code
               : set_mode(cli, bench);
}

void vt_bench_token_free(struct vt_bench_token *token)
{
    if (token != NULL) {
        vt_target_close(token->chain);
        vt_cli_fini(&token->user);
        vt_cli_package_fini(&token->package);
        vt_free(token);
    }
}

vt_status vt_bench_token_transfer(const struct vt_bench *bench,
                                  const struct vt_address *to, uint64_t amount,
                                  struct vt_buf *payload)
{
    struct vt_tx_invoke call = {.act = VT_INVOKE_CALL,
                                .contract = bench->contract};
    char address[VT_BECH32_TEXT_MAX];
    char input[VT_BECH32_TEXT_MAX + 64];

    (void)vt_address_format("vt", to, address);
    (void)snprintf(input, sizeof input, "[\"transfer\",\"%s\",\"%" PRIu64 "\"]",
                   address, amount);
    call.input = vt_view_str(input);
    return vt_tx_invoke_encode(&call, payload);
}

/* ---- setting up; errors are in token->user --------------------------------
 */

static int connect_user(struct vt_bench_token *token,
                        const struct vt_bench *bench)
{
    static const char *const words[] = {"contract", "upload",        "token",
                                        "--quiet",  "--timeout=60s", NULL};
    const struct vt_devnet *net = bench->net;
    const char *const options[] = {
        "--chain", bench->chain, "--node", net->nodes[0].api,
        "--keys",  token->keys,  NULL};
    SCOPED_JSON status = NULL;
    int code;

    (void)snprintf(token->keys, sizeof token->keys, "%s/keys", net->dir);
    code = vt_cli_parse_words(&token->user, words, options, net->plugins);
    code = code != 0 ? code : vt_remote_open(&token->user, &token->chain);
    if (code != 0) {
        return code;
    }
    status = vt_cli_ask_chain(&token->user, "chain.status");
    token->block_gas = vt_json_u64_or(status, "contracts.block_gas", 0);
    return status == NULL ? token->user.exit_code : 0;
}

/* Frees the outcome. */
static int require_done(struct vt_bench_token *token, int code,
                        struct vt_json *outcome)
{
    if (code == 0 && !vt_outcome_is_done(outcome)) {
        code = vt_cli_failed(&token->user, "the token failed: %s",
                             vt_json_text_or(outcome, "text", ""));
    }
    vt_json_free(outcome);
    return code;
}

static int deploy(struct vt_bench_token *token, struct vt_bench *bench)
{
    struct vt_invocation call = {
        .sender = FUNDER,
        .gas = token->block_gas,
        .payload = {.act = VT_INVOKE_DEPLOY,
                    .code = token->package.id,
                    .input = vt_view_str("[\"init\",\"1000000000000\"]")}};
    struct vt_json *outcome = NULL;
    int code = vt_remote_upload(token->chain, FUNDER, &token->package);

    if (code == 0) {
        code = token->chain->ops->invoke(token->chain, &call, &outcome);
    }
    (void)vt_address_parse(vt_json_text_or(outcome, "run.contract", ""),
                           &bench->contract, NULL);
    return require_done(token, code, outcome);
}

/* Waiting for a transfer also sets the gas limit of the following ones. */
static int give(struct vt_bench_token *token, struct vt_bench *bench,
                uint32_t sender, uint64_t amount, int waits)
{
    struct vt_cli_send tx = {.kind = VT_TX_INVOKE,
                             .gas = bench->gas_limit != 0 ? bench->gas_limit
                                                          : token->block_gas};
    SCOPED_BUF payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_json *outcome = NULL;
    int code;

    (void)vt_bench_token_transfer(bench, &bench->senders[sender].address,
                                  amount, &payload);
    tx.payload = vt_buf_view(&payload);
    code = vt_remote_submit(token->chain, FUNDER, &tx, waits ? &outcome : NULL);
    if (bench->gas_limit == 0) {
        bench->gas_limit = 4 * vt_json_u64_or(outcome, "run.gas_used", 0);
    }
    return waits ? require_done(token, code, outcome) : code;
}

/* The measurement must include neither the compiler nor the interpreter. */
static int await_native_code(struct vt_bench_token *token,
                             struct vt_bench *bench)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_bench_cost cost;

    for (unsigned idle = 0; idle < PATIENCE && !vt_interrupted; idle++) {
        if (give(token, bench, 0, 1, 1) != 0 ||
            vt_cli_check(&token->user, vt_bench_cost_read(bench, &cost, &err),
                         &err) != 0) {
            return token->user.exit_code;
        }
        if (cost.precompiled_nodes == bench->net->node_count) {
            return 0;
        }
        idle = cost.children > 0 ? 0 : idle;
        vt_sleep_ms(1000);
    }
    return vt_cli_failed(&token->user,
                         vt_interrupted
                             ? "interrupted"
                             : "the nodes do not compile the token: install "
                               "gcc, or measure with --mode dynamic");
}

vt_status vt_bench_token_deploy(struct vt_cli *cli,
                                struct vt_bench_token *token,
                                struct vt_bench *bench, struct vt_err *err)
{
    int code = connect_user(token, bench);

    if (code == 0) {
        code = deploy(token, bench);
    }
    for (uint32_t i = 0; i < VT_BENCH_SENDERS && code == 0; i++) {
        code =
            give(token, bench, i, GRANT, i == 0 || i + 1 == VT_BENCH_SENDERS);
    }
    if (code == 0 && token->is_precompiled) {
        vt_cli_notice(
            cli, "waiting for the token's native code; compiling a runtime "
                 "that is not installed takes many minutes, and --mode "
                 "dynamic needs none");
        code = await_native_code(token, bench);
    }
    return code == 0 ? VT_OK
                     : vt_err_set(err, VT_E_IO, "%s", token->user.message);
}

/* A transfer that fails is final too, and would cost less. */
vt_status vt_bench_token_check(struct vt_bench_token *token,
                               const struct vt_bench *bench, uint64_t *gas_used,
                               struct vt_err *err)
{
    const size_t step = (size_t)(atomic_load(&bench->sent) / SAMPLES + 1);
    uint64_t count = 0;
    uint64_t gas = 0;
    int code = 0;

    for (size_t i = 0; i < bench->count && code == 0; i += step) {
        SCOPED_JSON tx = NULL;

        if (bench->txs[i].final_ns != 0) {
            code = vt_cli_query(&token->user, "tx.get", &tx,
                                AS_HASH("id", &bench->txs[i].id));
            code = require_done(token, code,
                                vt_json_hold(vt_json_at(tx, "receipt")));
            gas += vt_json_u64_or(tx, "run.gas_used", 0);
            count++;
        }
    }
    *gas_used = count == 0 ? 0 : gas / count;
    return code == 0 ? VT_OK
                     : vt_err_set(err, VT_E_IO, "%s", token->user.message);
}
