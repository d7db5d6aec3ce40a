/* SPDX-License-Identifier: Apache-2.0
 *
 * node.c - from a command to a node and back to an exit code.
 */
#include "cli/node.h"

#include "api/codes.h"
#include "api/endpoint.h"
#include "base/items.h"
#include "cli/contexts.h"
#include "ledger/request.h"
#include "net/loop.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define DEFAULT_NODE "127.0.0.1:7201"
#define RATE_LIMIT_RETRIES 3
/* A busy node is behind for moments, so it is asked a few times. */
#define PROBES_MAX 5
#define PROBE_PAUSE_US 100000
/* How long a command without --timeout waits for a node to catch up. */
#define CATCH_UP_NS UINT64_C(10000000000)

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

static const char *variable(const char *name)
{
    const char *value = secure_getenv(name);

    return value == NULL ? "" : value;
}

const char *vt_cli_named_node(const struct vt_cli *cli)
{
    const char *given = vt_cli_text(cli, "node");

    return given[0] != '\0' ? given : variable("VTCHAIN_NODE");
}

int vt_cli_choose_node(struct vt_cli *cli, struct vt_context *context)
{
    const char *given = vt_cli_named_node(cli);
    char *out = context->node;
    struct vt_err err = VT_ERR_INIT;
    vt_status status;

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

static int next_node(const char **nodes, char out[VT_ENDPOINT_MAX])
{
    const char *item = "";
    const size_t len = vt_item_next(nodes, &item);

    (void)snprintf(out, VT_ENDPOINT_MAX, "%.*s", (int)len, item);
    return len > 0;
}

int vt_cli_has_node_list(struct vt_cli *cli)
{
    struct vt_context context = {.name = ""};

    return vt_cli_choose_node(cli, &context) == 0 &&
           vt_endpoint_is_list(context.node);
}

/* Returns NULL for a healthy node. */
static const char *trouble_of(const struct vt_json *status)
{
    if (vt_json_bool_or(status, "halted", 0)) {
        return "its chain is halted";
    }
    if (!vt_json_bool_or(status, "quorum_reachable", 1)) {
        return "it cannot reach a quorum of validators";
    }
    return vt_json_bool_or(status, "caught_up", 1) ? NULL
                                                   : "it has not caught up yet";
}

vt_status vt_cli_check_health(struct vt_client *client, const char *chain,
                              struct vt_err *err)
{
    SCOPED_JSON params = NULL;
    struct vt_json_maker m;

    vt_cli_params(chain, &m);
    if (vt_json_end(&m, &params) != VT_OK) {
        return VT_OK; /* The command's own call reports the bad name. */
    }
    for (int probes = 1;; probes++) {
        SCOPED_JSON status = NULL;
        int64_t code = 0;
        const vt_status asked =
            vt_client_call(client, "chain.status", params, 0, &status, err);

        if (asked != VT_OK) {
            (void)vt_json_get_i64(vt_client_error(client), "code", &code, NULL);
            /* The caller may have only the right to submit. */
            return code == VT_RPC_DENIED || code == VT_RPC_NOT_FOUND ? VT_OK
                                                                     : asked;
        }
        if (trouble_of(status) == NULL) {
            return VT_OK;
        }
        if (probes == PROBES_MAX || vt_json_bool_or(status, "halted", 0) ||
            !vt_json_bool_or(status, "quorum_reachable", 1)) {
            return vt_err_set(err, VT_E_STATE, "%s: %s",
                              vt_client_endpoint(client), trouble_of(status));
        }
        (void)usleep(PROBE_PAUSE_US);
    }
}

/* Commands that are about no particular chain judge a node by the main one. */
static const char *chain_to_check(const struct vt_cli *cli)
{
    const int has_chain = cli->each != NULL ||
                          (cli->command->args[0].flags & VT_ARG_CHAIN) != 0 ||
                          vt_options_index(cli->options, "chain") >= 0;

    return has_chain && vt_cli_chain(cli) != NULL ? vt_cli_chain(cli) : "main";
}

/* If none is healthy, it takes the first node that answers, or else the first.
 * That one may yet catch up, and can be asked what is wrong. */
static int connect_to_healthy(struct vt_cli *cli, struct vt_client_args args,
                              struct vt_client **out)
{
    const char *nodes = args.endpoint;
    char node[VT_ENDPOINT_MAX];
    char best[VT_ENDPOINT_MAX] = "";
    struct vt_err err = VT_ERR_INIT;
    int has_answered = 0;

    args.endpoint = node;
    while (next_node(&nodes, node)) {
        struct vt_client *client = NULL;
        vt_status health;
        const int code =
            vt_cli_check(cli, vt_client_new_lazy(&args, &client, &err), &err);

        if (code != 0) {
            return code;
        }
        health = vt_cli_check_health(client, chain_to_check(cli), &err);
        if (health == VT_OK) {
            *out = client;
            return 0;
        }
        if (best[0] == '\0' || (health == VT_E_STATE && !has_answered)) {
            memcpy(best, node, strlen(node) + 1);
            has_answered = health == VT_E_STATE;
        }
        vt_client_free(client);
        vt_cli_trace(cli, "passing over %s", err.text);
    }
    args.endpoint = best;
    return vt_cli_check(cli, vt_client_new_lazy(&args, out, &err), &err);
}

/* `is_named`: the user has given args.endpoint on the command line. */
static int connect_to(struct vt_cli *cli, struct vt_client_args args,
                      int is_named, struct vt_client **out)
{
    static const char *const variables[VT_CLIENT_FILES] = {
        "VTCHAIN_TOKEN_FILE", "VTCHAIN_TLS_CA", "VTCHAIN_TLS_CERT",
        "VTCHAIN_TLS_KEY", "VTCHAIN_TLS_PASSWORD_FILE"};
    struct vt_context context = {.name = ""};
    struct vt_err err = VT_ERR_INIT;
    const int code = vt_cli_choose_node(cli, &context);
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
        !vt_endpoint_is_among(args.endpoint, context.node)) {
        args.token = NULL;
        args.files[VT_CLIENT_TOKEN] =
            is_named ? vt_cli_text(cli, vt_context_file_keys[VT_CLIENT_TOKEN])
                     : NULL;
    }
    args.own_nodes = context.node;
    if (args.endpoint == context.node && vt_endpoint_is_list(context.node)) {
        return connect_to_healthy(cli, args, out);
    }
    return vt_cli_check(cli, vt_client_new_lazy(&args, out, &err), &err);
}

int vt_cli_connect(struct vt_cli *cli, struct vt_client_args args,
                   struct vt_client **out)
{
    return connect_to(cli, args, 0, out);
}

int vt_cli_connect_named(struct vt_cli *cli, const char *endpoint,
                         struct vt_client **out)
{
    return connect_to(cli, (struct vt_client_args){.endpoint = endpoint}, 1,
                      out);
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
    case VT_RPC_FORKED:
        return vt_cli_fail(cli, VT_EXIT_FAILED, "forked", "%s", text);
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

int vt_cli_check_unproven(struct vt_cli *cli)
{
    return vt_cli_allows_stale(cli)
               ? 0
               : vt_cli_fail(cli, VT_EXIT_FAILED, "not_caught_up",
                             "no block at %s proves the newest state yet, so "
                             "the answer would be out of date; try again after "
                             "the next block, or accept it with --allow-stale",
                             vt_client_endpoint(cli->client));
}

static int call(struct vt_cli *cli, const char *method,
                const struct vt_json *params, uint32_t wait_ms,
                struct vt_json **out)
{
    const uint64_t start_ns = vt_clock_mono_ns();
    struct vt_client *client = NULL;
    struct vt_err err = VT_ERR_INIT;
    const struct vt_json *stale;
    vt_status status;

    if (vt_cli_client(cli, &client) != 0) {
        return cli->exit_code;
    }
    status = vt_client_call(client, method, params, wait_ms, out, &err);
    /* A call refused with 429 was not executed, so repeating it is safe. */
    for (int i = 0; i < RATE_LIMIT_RETRIES && status != VT_OK &&
                    vt_client_http_status(client) == 429;
         i++) {
        (void)sleep(1);
        status = vt_client_call(client, method, params, wait_ms, out, &err);
    }
    vt_cli_trace(cli, "%s %s: %s in %.1f ms", vt_client_endpoint(client),
                 method, vt_status_text(status),
                 (double)(vt_clock_mono_ns() - start_ns) / 1e6);
    if (status == VT_OK) {
        return 0;
    }
    stale = status == VT_E_DENIED
                ? vt_json_at(vt_client_error(client), "data.stale_result")
                : NULL;
    if (stale == NULL) {
        return failed_call(cli, method, client, &err);
    }
    if (vt_cli_check_unproven(cli) != 0) {
        return cli->exit_code;
    }
    *out = vt_json_hold(stale);
    return 0;
}

static int is_listed(const char *list, const char *name)
{
    const char *item = "";
    size_t len;

    while ((len = vt_item_next(&list, &item)) > 0) {
        if (len == strlen(name) && strncmp(item, name, len) == 0) {
            return 1;
        }
    }
    return 0;
}

/* Could a node that lags give an answer that has since become wrong? */
static int can_be_stale(const char *method, const struct vt_json *params)
{
    /* These are about the node itself, or give what never changes. */
    static const char timeless[] =
        "chain.status, chain.directory, chain.evidence, chain.genesis, "
        "chain.borders, block.get, tx.proof, tx.submit";

    return vt_json_text_or(params, "chain", NULL) != NULL &&
           vt_json_at(params, "height") == NULL && !is_listed(timeless, method);
}

static void note_fresh(struct vt_cli *cli, const char *chain)
{
    const size_t used = strlen(cli->fresh_chains);

    if (!is_listed(cli->fresh_chains, chain) &&
        used + strlen(chain) + 1 < sizeof cli->fresh_chains) {
        (void)snprintf(cli->fresh_chains + used,
                       sizeof cli->fresh_chains - used, "%s,", chain);
    }
}

/* All waits of one command share a deadline. */
static int keeps_waiting(struct vt_cli *cli)
{
    if (cli->catch_up_end_ns == 0) {
        cli->catch_up_end_ns =
            vt_clock_mono_ns() + (vt_options_index(cli->options, "timeout") >= 0
                                      ? vt_cli_u64(cli, "timeout")
                                      : CATCH_UP_NS);
    }
    if (vt_clock_mono_ns() >= cli->catch_up_end_ns) {
        return 0;
    }
    (void)usleep(PROBE_PAUSE_US);
    return 1;
}

/* A node that has caught up hears enough validators to know of every final
 * block, even if they are too few to make another. */
static int await_catch_up(struct vt_cli *cli, const char *chain)
{
    SCOPED_JSON params = vt_json_object(AS_TEXT("chain", chain));
    int is_halted = 0;

    do {
        SCOPED_JSON status = NULL;

        if (call(cli, "chain.status", params, 0, &status) != 0) {
            if (cli->exit_code == VT_EXIT_UNREACHABLE ||
                strcmp(cli->code, "busy") == 0) {
                return cli->exit_code;
            }
            /* The call itself reports a missing chain or right. */
            vt_cli_forget_error(cli);
            return 0;
        }
        is_halted = vt_json_bool_or(status, "halted", 0);
        if (!is_halted && vt_json_bool_or(status, "caught_up", 1)) {
            note_fresh(cli, chain);
            return 0;
        }
    } while (!is_halted && keeps_waiting(cli));
    return vt_cli_fail(
        cli, VT_EXIT_FAILED, is_halted ? "halted" : "not_caught_up",
        "%s %s chain %s, so its answers may be out of date; use another node, "
        "run `vtchain doctor`, or accept them with --allow-stale",
        vt_client_endpoint(cli->client),
        is_halted ? "has halted" : "has not caught up with", chain);
}

int vt_cli_allows_stale(const struct vt_cli *cli)
{
    return (cli->command->flags & VT_CLI_ANY_STATE) != 0 ||
           vt_cli_flag(cli, "allow_stale");
}

int vt_cli_call(struct vt_cli *cli, const char *method,
                struct vt_json_maker *params, uint32_t wait_ms,
                struct vt_json **out)
{
    SCOPED_JSON made = NULL;
    const vt_status status =
        params == NULL ? VT_OK : vt_json_end(params, &made);
    const char *chain = vt_json_text_or(made, "chain", "");

    if (status == VT_E_NOMEM) {
        return vt_cli_no_memory(cli);
    }
    if (status != VT_OK) {
        return vt_cli_bad_input(cli,
                                "an argument is too large or not valid UTF-8");
    }
    if (can_be_stale(method, made) && !vt_cli_allows_stale(cli) &&
        !is_listed(cli->fresh_chains, chain) &&
        await_catch_up(cli, chain) != 0) {
        return cli->exit_code;
    }
    return call(cli, method, made, wait_ms, out);
}

struct vt_json *vt_cli_peek_with(struct vt_cli *cli, const char *method,
                                 const struct vt_json_entry *params)
{
    SCOPED_JSON made = NULL;
    struct vt_json *answer = NULL;
    struct vt_json_maker m;

    vt_cli_params(chain_to_check(cli), &m);
    vt_json_put_list(&m, params);
    if (vt_json_end(&m, &made) == VT_OK && cli->exit_code == 0 &&
        call(cli, method, made, 0, &answer) != 0) {
        vt_cli_forget_error(cli);
        return NULL;
    }
    return answer;
}

void vt_cli_site(struct vt_cli *cli, char out[VT_CLI_SITE_SIZE])
{
    SCOPED_JSON node = NULL;

    if (cli->exit_code == 0 &&
        vt_cli_call(cli, "node.status", NULL, 0, &node) != 0) {
        vt_cli_forget_error(cli);
    }
    (void)snprintf(out, VT_CLI_SITE_SIZE, "%s",
                   vt_json_text_or(node, "site", "http://127.0.0.1:7217"));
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

/* No command can send to such a chain, but it is about to move on. */
static int is_leaving_old_rules(const struct vt_json *status)
{
    return vt_json_u64_or(status, "rules", 0) < VT_RULES_REQUEST_IDS &&
           !vt_json_bool_or(status, "rules_pinned", 1) &&
           !vt_json_is_null(vt_json_at(status, "self")) &&
           vt_json_is_null(vt_json_at(status, "upgrade_obstacle"));
}

int vt_cli_chain_status(struct vt_cli *cli, const char *chain,
                        struct vt_json **out)
{
    for (;;) {
        struct vt_json_maker m;
        int code;

        vt_cli_params(chain, &m);
        code = vt_cli_call(cli, "chain.status", &m, 0, out);
        if (code != 0 || vt_cli_allows_stale(cli) ||
            !is_leaving_old_rules(*out) || !keeps_waiting(cli)) {
            return code;
        }
        vt_json_free(*out);
        *out = NULL;
    }
}

uint64_t vt_cli_node_time_ms(const struct vt_cli *cli,
                             const struct vt_json *status)
{
    return vt_client_time_ms(cli->client,
                             vt_json_u64_or(status, "final_time_ms", 0));
}

int vt_cli_check_node_time(struct vt_cli *cli, uint64_t node_ms)
{
    struct vt_err err = VT_ERR_INIT;

    return vt_client_check_time(node_ms, &err) == VT_OK
               ? 0
               : vt_cli_fail(cli, VT_EXIT_FAILED, "clock_skew", "%s", err.text);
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
