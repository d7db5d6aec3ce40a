/* SPDX-License-Identifier: Apache-2.0
 *
 * node.c - from a command to a node and back to an exit code.
 */
#include "cli/node.h"

#include "api/codes.h"
#include "api/endpoint.h"
#include "cli/contexts.h"
#include "net/loop.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define DEFAULT_NODE "127.0.0.1:7201"
#define RATE_LIMIT_RETRIES 3

static int copy_endpoint(struct vt_cli *cli, const char *text,
                         char out[VT_ENDPOINT_MAX])
{
    if (strlen(text) >= VT_ENDPOINT_MAX) {
        return vt_cli_bad_input(cli,
                                "node '%.60s...': too long, give host:port, "
                                "http://host:port or unix:/path",
                                text);
    }
    memcpy(out, text, strlen(text) + 1);
    return 0;
}

/* Fills a zeroed context. It has a name only if it is a saved one. */
static int choose_node(struct vt_cli *cli, struct vt_context *context)
{
    const char *given = vt_cli_text(cli, "node");
    const char *env = secure_getenv("VTCHAIN_NODE");
    char *out = context->node;
    struct vt_err err = VT_ERR_INIT;
    vt_status status;

    if (given[0] == '\0' && env != NULL) {
        given = env;
    }
    if (given[0] != '\0' && strchr(given, ':') != NULL) {
        return copy_endpoint(cli, given, out);
    }
    status = vt_context_load(given[0] == '\0' ? NULL : given, context, &err);
    if (status == VT_OK && context->node[0] != '\0') {
        return 0;
    }
    memset(context, 0, sizeof *context);
    if (given[0] != '\0' && status == VT_E_NOTFOUND) {
        return vt_cli_bad_input(
            cli,
            "node '%.60s' is neither a context nor host:port, "
            "http://host:port or unix:/path",
            given);
    }
    if (status != VT_OK && status != VT_E_NOTFOUND) {
        return vt_cli_fail_err(cli, &err);
    }
    return copy_endpoint(cli, DEFAULT_NODE, out);
}

static const char *variable(const char *name)
{
    const char *value = secure_getenv(name);

    return value == NULL ? "" : value;
}

/* Credentials in the environment do not follow --node to a saved context, or
 * away from the node that the environment names. */
static int environment_applies(const struct vt_cli *cli,
                               const struct vt_context *context)
{
    const char *given = vt_cli_text(cli, "node");
    const char *named = variable("VTCHAIN_NODE");

    return given[0] == '\0' || strcmp(given, named) == 0 ||
           (named[0] == '\0' && context->name[0] == '\0');
}

static int is_same_node(const char *a, const char *b)
{
    struct vt_endpoint one;
    struct vt_endpoint other;

    return vt_endpoint_parse(a, &one, NULL) == VT_OK &&
           vt_endpoint_parse(b, &other, NULL) == VT_OK &&
           strcmp(one.url, other.url) == 0;
}

int vt_cli_connect(struct vt_cli *cli, struct vt_client_args args,
                   struct vt_client **out)
{
    static const char *const variables[VT_CLIENT_FILES] = {
        "VTCHAIN_TOKEN_FILE", "VTCHAIN_TLS_CA", "VTCHAIN_TLS_CERT",
        "VTCHAIN_TLS_KEY", "VTCHAIN_TLS_PASSWORD_FILE"};
    struct vt_context context = {.name = ""};
    struct vt_err err = VT_ERR_INIT;
    const int code = choose_node(cli, &context);
    const int uses_environment = environment_applies(cli, &context);

    if (code != 0) {
        return code;
    }
    args.endpoint = args.endpoint == NULL ? context.node : args.endpoint;
    args.token = uses_environment ? variable("VTCHAIN_TOKEN") : "";
    if (args.token[0] != '\0') {
        context.files[VT_CLIENT_TOKEN][0] = '\0';
    }
    for (size_t i = 0; i < VT_CLIENT_FILES; i++) {
        const char *path = vt_cli_text(cli, vt_context_file_keys[i]);

        if (path[0] == '\0' && uses_environment) {
            path = variable(variables[i]);
        }
        args.files[i] = path[0] != '\0' ? path : context.files[i];
    }
    /* Unlike a certificate, a token can be reused by whoever is shown it. */
    if (args.endpoint != context.node &&
        !is_same_node(args.endpoint, context.node)) {
        args.token = args.files[VT_CLIENT_TOKEN] = NULL;
    }
    return vt_cli_check(cli, vt_client_new(&args, out, &err), &err);
}

int vt_cli_client(struct vt_cli *cli, struct vt_client **out)
{
    const struct vt_client_args defaults = {.endpoint = NULL};
    const int code =
        cli->client == NULL ? vt_cli_connect(cli, defaults, &cli->client) : 0;

    *out = cli->client;
    return code;
}

/* Everything the node said goes into the JSON error as "node". */
static void keep_details(struct vt_cli *cli, const struct vt_json *error)
{
    struct vt_json_maker m;

    vt_json_begin(&m);
    vt_json_put(&m, "node", error);
    (void)vt_cli_report(cli, VT_EXIT_FAILED, &m);
}

static int refused_tx(struct vt_cli *cli, const struct vt_json *error)
{
    const char *code = vt_json_text_or(error, "data.code", "refused");
    const char *text = vt_json_text_or(error, "message", "no reason given");
    const char *have = vt_json_text_or(error, "data.have", NULL);
    const char *need = vt_json_text_or(error, "data.need", NULL);

    if (have != NULL && need != NULL) {
        const char *asset = vt_json_text_or(error, "data.asset", "");

        return vt_cli_fail(cli, VT_EXIT_FAILED, code,
                           "refused: %s (%s): have %s %s, need %s %s", text,
                           code, have, asset, need, asset);
    }
    return vt_cli_fail(cli, VT_EXIT_FAILED, code, "refused: %s (%s)", text,
                       code);
}

static int refused(struct vt_cli *cli, const char *method,
                   const struct vt_json *error)
{
    const char *text = vt_json_text_or(error, "message", "no reason given");
    int64_t code = 0;

    (void)vt_json_get_i64(error, "code", &code, NULL);
    keep_details(cli, error);
    switch (code) {
    case VT_RPC_REFUSED:
        return refused_tx(cli, error);
    case VT_RPC_NOT_FOUND:
        return vt_cli_fail(cli, VT_EXIT_FAILED, "not_found", "%s", text);
    case VT_RPC_PRUNED:
        return vt_cli_fail(cli, VT_EXIT_FAILED, "pruned", "%s", text);
    case VT_RPC_BUSY:
        return vt_cli_fail(cli, VT_EXIT_FAILED, "busy",
                           "%s; the node is busy, try again", text);
    case VT_RPC_TIME_OVER:
        return vt_cli_fail(cli, VT_EXIT_FAILED, "time_over", "%s", text);
    case VT_RPC_HALTED:
        return vt_cli_fail(cli, VT_EXIT_FAILED, "halted",
                           "%s; `vtchain chain status` shows why", text);
    case VT_RPC_DENIED:
        return vt_cli_fail(cli, VT_EXIT_FAILED, "denied", "%s", text);
    case VT_RPC_PARAMS:
        return vt_cli_bad_input(cli, "%s", text);
    case VT_RPC_METHOD:
        return vt_cli_failed(cli,
                             "this node has no method %s; `vtchain rpc "
                             "rpc.discover` lists those of its release and "
                             "plugins",
                             method);
    default:
        return vt_cli_failed(cli, "%s: %s", method, text);
    }
}

static int failed_call(struct vt_cli *cli, const char *method,
                       const struct vt_client *client, const struct vt_err *err)
{
    const long http = vt_client_http_status(client);

    if (err->code == VT_E_CORRUPT &&
        (http == 401 || http == 403 || http == 429)) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, http == 429 ? "busy" : "denied",
                           "%s", err->text);
    }
    switch (err->code) {
    case VT_E_DENIED:
        return refused(cli, method, vt_client_error(client));
    case VT_E_IO:
    case VT_E_CORRUPT:
        return vt_cli_fail(cli, VT_EXIT_UNREACHABLE, "unreachable", "%s",
                           err->text);
    default:
        return vt_cli_failed(cli, "%s", err->text);
    }
}

int vt_cli_call(struct vt_cli *cli, const char *method,
                struct vt_json_maker *params, uint32_t wait_ms,
                struct vt_json **out)
{
    struct vt_client *client = NULL;
    SCOPED_JSON made = NULL;
    struct vt_err err = VT_ERR_INIT;
    uint64_t start_ns = vt_clock_mono_ns();
    vt_status status = params == NULL ? VT_OK : vt_json_end(params, &made);
    int code;

    if (status == VT_E_NOMEM) {
        return vt_cli_no_memory(cli);
    }
    if (status != VT_OK) {
        return vt_cli_bad_input(cli,
                                "an argument is too large or not valid UTF-8");
    }
    code = vt_cli_client(cli, &client);
    if (code == 0) {
        status = vt_client_call(client, method, made, wait_ms, out, &err);
        /* A call refused with 429 was not executed, so repeating it is safe. */
        for (int i = 0; i < RATE_LIMIT_RETRIES && status != VT_OK &&
                        vt_client_http_status(client) == 429;
             i++) {
            (void)sleep(1);
            status = vt_client_call(client, method, made, wait_ms, out, &err);
        }
        vt_cli_trace(cli, "%s %s: %s in %.1f ms", vt_client_endpoint(client),
                     method, vt_status_text(status),
                     (double)(vt_clock_mono_ns() - start_ns) / 1e6);
        code = status == VT_OK ? 0 : failed_call(cli, method, client, &err);
    }
    return code;
}

int vt_cli_bad_answer(struct vt_cli *cli, const char *method,
                      const struct vt_err *err)
{
    return vt_cli_failed(cli,
                         "the node's answer to %s is not as expected: %s; its "
                         "release may differ from this command's",
                         method, err->text);
}

const char *vt_cli_chain(const struct vt_cli *cli)
{
    if (cli->each != NULL) {
        return cli->each->chain;
    }
    return (cli->command->args[0].flags & VT_ARG_CHAIN) != 0
               ? vt_cli_arg(cli, 0)
               : vt_cli_text(cli, "chain");
}

void vt_cli_params(const char *chain, struct vt_json_maker *m)
{
    vt_json_begin(m);
    vt_json_put_text(m, "chain", chain);
}

void vt_cli_chain_params(const struct vt_cli *cli, struct vt_json_maker *m)
{
    vt_cli_params(vt_cli_chain(cli), m);
}

int vt_cli_chain_status(struct vt_cli *cli, const char *chain,
                        struct vt_json **out)
{
    struct vt_json_maker m;

    vt_cli_params(chain, &m);
    return vt_cli_call(cli, "chain.status", &m, 0, out);
}

int vt_cli_chain_id(struct vt_cli *cli, const char *chain, struct vt_hash *out)
{
    SCOPED_JSON status = NULL;
    struct vt_err err = VT_ERR_INIT;
    const int code = vt_cli_chain_status(cli, chain, &status);

    return code != 0 || vt_json_get_hash(status, "chain_id", out, &err) == VT_OK
               ? code
               : vt_cli_bad_answer(cli, "chain.status", &err);
}

int vt_cli_query_by(struct vt_cli *cli, enum vt_cli_query_kind how,
                    const char *method, struct vt_json **out,
                    const struct vt_json_entry *params)
{
    SCOPED_JSON answer = NULL;
    const struct vt_json *result;
    struct vt_json_maker m;
    int code;

    vt_cli_chain_params(cli, &m);
    vt_json_put_list(&m, params);
    code = how == VT_ASK_SCAN ? vt_cli_scan_all(cli, method, &m, &answer)
                              : vt_cli_call(cli, method, &m, 0, &answer);
    result = how == VT_ASK_VALUE ? vt_json_at(answer, "value") : answer;
    *out = code != 0 || (how == VT_ASK_VALUE && vt_json_is_null(result))
               ? NULL
               : vt_json_hold(result);
    return code;
}

struct vt_json *vt_cli_ask(struct vt_cli *cli, const char *method,
                           struct vt_json_maker *params)
{
    struct vt_json *answer = NULL;

    return vt_cli_call(cli, method, params, 0, &answer) == 0 ? answer : NULL;
}

struct vt_json *vt_cli_ask_chain(struct vt_cli *cli, const char *method)
{
    struct vt_json_maker params;

    vt_cli_chain_params(cli, &params);
    return vt_cli_ask(cli, method, &params);
}
