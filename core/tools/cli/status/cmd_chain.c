/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_chain.c - what a node says about itself, its peers, its chains and their
 * blocks.
 */
#include "base/typed.h"
#include "cli/commands.h"
#include "cli/hooks.h"
#include "cli/node.h"
#include "cli/plugins.h"
#include "cli/table.h"
#include "cli/term.h"

#include <inttypes.h>
#include <string.h>
#include <unistd.h>

static const struct vt_column chain_columns[] = {
    {"CHAIN", "name", 0},    {"ENGINE", "engine", 0},   {"PARENT", "parent", 0},
    {"HEIGHT", "height", 1}, {"MEMBERS", "members", 1}, {"ROLE", "role", 0}};

static const struct vt_column peer_columns[] = {
    {"PEER", "name", 0},
    {"ADDRESS", "address", 0},
    {"UP", "connected", 0},
    {"BYTES IN", "bytes_in", 1},
    {"BYTES OUT", "bytes_out", 1},
    {"SCORE", "score", 1},
    {"LAST ERROR", "last_error", 0}};

/* ---- status, peers, chain list ------------------------------------------- */

static void print_chains(const struct vt_json *answer)
{
    (void)vt_table_array(answer, VT_COLUMNS(chain_columns), "no chains",
                         stdout);
}

void vt_cli_print_peers(const struct vt_json *answer)
{
    (void)vt_table_array(answer, VT_COLUMNS(peer_columns), "no peers", stdout);
}

static void print_uptime(uint64_t ms)
{
    uint64_t s = ms / 1000;

    if (s >= 86400) {
        (void)printf("%" PRIu64 "d ", s / 86400);
    }
    (void)printf("%" PRIu64 "h %02" PRIu64 "m %02" PRIu64 "s", s / 3600 % 24,
                 s / 60 % 60, s % 60);
}

/* Prints nothing if text is missing or empty. */
static void print_alert(const char *label, const struct vt_json *text)
{
    char shown[400];

    if (vt_json_text_or(text, "", "")[0] != '\0') {
        (void)printf("%s%s%s %s\n", vt_term_style(stdout, VT_TERM_RED), label,
                     vt_term_plain(stdout),
                     vt_json_shown(text, shown, sizeof shown));
    }
}

/* owner is the node's status or one of its chains. */
static void print_problems(const struct vt_json *owner)
{
    VT_JSON_FOR (problem, vt_json_at(owner, "problems")) {
        (void)printf("%sproblem%s ", vt_term_style(stdout, VT_TERM_RED),
                     vt_term_plain(stdout));
        vt_json_show(owner, "{name}: ");
        vt_json_show(problem, "{message}\n  fix: {fix}\n");
    }
    VT_JSON_FOR (chain, vt_json_at(owner, "chains")) {
        print_problems(chain);
    }
    VT_JSON_FOR (chain, vt_json_at(owner, "unavailable_chains")) {
        print_problems(chain);
    }
}

static void print_compilers(const struct vt_json *chains)
{
    VT_JSON_FOR (chain, chains) {
        if (vt_json_u64_or(chain, "compiler.units", 0) > 0) {
            vt_json_show(chain, "{name}: compiling to native code, "
                                "{compiler.units_done} of {compiler.units} "
                                "units are done\n");
        }
        if (vt_json_u64_or(chain, "compiler.failures", 0) > 0) {
            vt_json_show(chain, "{name}: modules that could not be compiled "
                                "and are interpreted: {compiler.failures}\n");
        }
    }
}

static void print_status(const struct vt_json *status)
{
    const int ready = vt_json_bool_or(status, "ready", 0);
    char name[128];
    char text[400];

    (void)printf(
        "%snode %s%s  vtchain %s  ", vt_term_style(stdout, VT_TERM_BOLD),
        vt_json_shown(vt_json_at(status, "name"), name, sizeof name),
        vt_term_plain(stdout),
        vt_json_shown(vt_json_at(status, "version"), text, sizeof text));
    (void)printf("%s%s%s  up ",
                 vt_term_style(stdout, ready ? VT_TERM_GREEN : VT_TERM_RED),
                 ready ? "ready" : "not ready", vt_term_plain(stdout));
    print_uptime(vt_json_u64_or(status, "uptime_ms", 0));
    (void)printf("\n");
    if (!ready && !vt_json_is_null(vt_json_at(status, "reason"))) {
        vt_json_show(status, "reason: {reason}\n");
    }
    print_alert("certificate", vt_json_at(status, "certificate.warning"));
    print_alert("warning:", vt_json_at(status, "certificate.crl_warning"));
    print_problems(status);
    print_compilers(vt_json_at(status, "chains"));
    VT_JSON_FOR (plugin, vt_json_at(status, "plugins")) {
        print_alert("plugin", vt_json_at(plugin, "trouble"));
    }
    (void)printf("\n");
    print_chains(vt_json_at(status, "chains"));
    (void)printf("\n");
    vt_cli_print_peers(vt_json_at(status, "peers"));
}

static int vt_cmd_status(struct vt_cli *cli)
{
    if (vt_cli_flag(cli, "plugins")) {
        return vt_cmd_status_plugins(cli);
    }
    return vt_cli_show(cli, vt_cli_ask(cli, "node.status", NULL), print_status);
}

static int list_chains(struct vt_cli *cli)
{
    SCOPED_JSON node = NULL;
    struct vt_client *client;

    if (vt_cli_client(cli, &client) != 0) {
        return cli->exit_code;
    }
    (void)vt_client_call(client, "node.status", NULL, 0, &node, NULL);
    if (!vt_json_bool_or(node, "chains_complete", 1)) {
        vt_cli_note(cli, "warning: the node cannot open one of its chains, so "
                         "this list lacks it; see `vtchain status`");
    }
    return vt_cli_show(cli, vt_cli_ask(cli, "chain.list", NULL), print_chains);
}

/* ---- chain status -------------------------------------------------------- */

/* What the engine counts on this node, by the names it gave. */
static void print_engine(const struct vt_json *status)
{
    const struct vt_json *values = vt_json_at(status, "engine_values");
    const char *key = NULL;
    char text[64];

    if (vt_json_count(values) > 0) {
        (void)printf("\nits engine here:\n");
    }
    for (size_t i = 0; i < vt_json_count(values); i++) {
        const struct vt_json *value = vt_json_member(values, i, &key);

        (void)printf("  %-24s %s\n", key,
                     vt_json_shown(value, text, sizeof text));
    }
}

void vt_cli_print_chain(const struct vt_json *status)
{
    static const struct vt_column fields[] = {
        {"chain", "name", 0},
        {"engine", "engine", 0},
        {"id", "chain_id", 0},
        {"final height", "final_height", 0},
        {"final block", "final_id", 0},
        {"executed height", "executed_height", 0},
        {"blocks kept from", "first_height", 0},
        {"all receipts from", "retention.complete_from", 0},
        {"pruning held by", "retention.held.by", 0},
        {"pruning held at", "retention.held.height", 0},
        {"state root", "state_root", 0},
        {"epoch", "epoch", 0},
        {"epoch began at", "epoch_start", 0},
        {"switch to", "switch.to", 0},
        {"switch at", "switch.at", 0},
        {"switch is", "switch.phase", 0},
        {"ready", "switch.ready", 0},
        {"some want", "switch.instead.to", 0},
        {"transactions", "txs_total", 0},
        {"evidence", "evidence_count", 0},
        {"waiting", "mempool_count", 0},
        {"members", "member_count", 0},
        {"peers up", "peers_up", 0},
        {"catching up", "syncing", 0},
        {"quorum in reach", "quorum_reachable", 0},
        {"parent age (ms)", "parent_age_ms", 0},
        {"parent too old", "parent_too_old", 0},
        {"voting paused", "voting_paused", 0},
        {"not ready", "switch_obstacle", 0},
        {"rule version", "rules", 0},
        {"version pinned", "rules_pinned", 0},
        {"upgrade waits", "upgrade_obstacle", 0},
        {"token", "token.symbol", 0},
        {"gas", "gas.symbol", 0},
        {"gas minted", "emitted", 0},
        {"token burnt", "burned", 0},
        {"halted", "halted", 0},
        {"why", "halted_why", 0}};

    (void)vt_table_fields(status, VT_COLUMNS(fields), stdout);
    VT_JSON_FOR (task, vt_json_at(status, "backfill")) {
        vt_json_show(task, "blocks {first_height} to {last_height} are needed "
                           "({purpose}): {state}, at block {height}\n");
    }
    print_engine(status);
}

/* ---- block show ---------------------------------------------------------- */

/* A height, an id, or the last final block. Returns 0 or an exit code. */
static int put_block(struct vt_cli *cli, const char *which,
                     struct vt_json_maker *m)
{
    SCOPED_JSON status = NULL;
    struct vt_hash id;
    struct vt_err err = VT_ERR_INIT;
    uint64_t height;
    int code;

    if (which == NULL) {
        code = vt_cli_chain_status(cli, vt_cli_chain(cli), &status);
        vt_json_put_u64(m, "height",
                        vt_json_u64_or(status, "executed_height", 0));
        return code;
    }
    if (vt_read_id(which, &id)) {
        vt_json_put_hash(m, "id", &id);
        return 0;
    }
    if (vt_typed_u64(which, &height, &err) != VT_OK ||
        height > VT_CLI_HEIGHT_MAX) {
        return vt_cli_bad_input(
            cli,
            "block '%.70s': give a height or an id of 64 hexadecimal digits%s",
            which, vt_ambiguity(&err));
    }
    vt_json_put_u64(m, "height", height);
    return 0;
}

static void print_block(const struct vt_json *block)
{
    static const struct vt_column fields[] = {
        {"height", "height", 0},         {"id", "id", 0},
        {"parent", "parent", 0},         {"time (Unix ms)", "time_ms", 0},
        {"epoch", "epoch", 0},           {"proposer", "proposer", 0},
        {"transactions", "tx_count", 0}, {"state root", "state_root", 0},
        {"body root", "body_root", 0}};
    static const struct vt_column columns[] = {
        {"TRANSACTION", "id", 0}, {"KIND", "kind", 0},
        {"FROM", "sender", 0},    {"TO", "to", 0},
        {"AMOUNT", "amount", 1},  {"", "symbol", 0}};
    const struct vt_json *txs = vt_json_at(block, "txs");

    (void)vt_table_fields(block, VT_COLUMNS(fields), stdout);
    if (vt_json_at(vt_json_item(txs, 0), "id") != NULL) { /* decoded */
        (void)printf("\n");
        (void)vt_table_array(txs, VT_COLUMNS(columns), "", stdout);
        return;
    }
    VT_JSON_FOR (id, txs) {
        vt_json_show(id, "  {}\n");
    }
}

static int vt_cmd_block_show(struct vt_cli *cli)
{
    struct vt_json_maker m;
    int code;

    vt_cli_chain_params(cli, &m);
    vt_json_put_bool(&m, "txs", vt_cli_flag(cli, "txs"));
    code = put_block(cli, vt_cli_arg(cli, 0), &m);
    if (code != 0) {
        return vt_cli_report(cli, code, &m);
    }
    return vt_cli_show(cli, vt_cli_ask(cli, "block.get", &m), print_block);
}

/* ---- events -------------------------------------------------------------- */

#define SILENCE_MAX_MS 40000u /* A node sends a comment every 15 seconds. */
#define RECONNECT_US 100000

struct following {
    struct vt_cli *cli;
    uint64_t count, wanted;
    int code;
    int has_list, must_move;
    char last_id[96];
};

static int on_event(void *ctx, const char *name, const char *id,
                    const struct vt_json *data)
{
    struct following *f = ctx;
    const char *block = vt_json_text_or(data, "block", "");

    f->code = vt_cli_say(
        f->cli,
        vt_cli_object(f->cli, AS_TEXT("event", name), AS_TEXT("id", id),
                      AS_JSON("data", data)),
        strcmp(name, "evicted") == 0
            ? "{event} {id}  {data.reason}\n"
            : "{event} {id}  {data.tx_count} transactions  {data.id}\n");
    (void)fflush(stdout);
    f->count++;
    /* An event that repeats the previous id leaves its block in place. */
    if (strncmp(f->last_id, id, strlen(id)) != 0 ||
        f->last_id[strlen(id)] != '@') {
        (void)snprintf(f->last_id, sizeof f->last_id, "%s%s%s", id,
                       block[0] == '\0' ? "" : "@", block);
    }
    return f->code != 0 || f->count == f->wanted || ferror(stdout) != 0;
}

/* A node that is cut off still sends these comments. */
static int on_comment(void *ctx)
{
    struct following *f = ctx;
    const struct vt_client_args same = {.endpoint =
                                            vt_client_endpoint(f->cli->client)};
    struct vt_client *asker = NULL;
    struct vt_err err = VT_ERR_INIT;

    f->code = vt_cli_connect(f->cli, same, &asker);
    if (f->code == 0 &&
        vt_cli_check_health(asker, vt_cli_chain(f->cli), &err) != VT_OK) {
        f->must_move = f->has_list;
        (void)fprintf(stderr, "warning: %s, so events may be late\n", err.text);
    }
    vt_client_free(asker);
    return f->code != 0 || f->must_move;
}

/* With a list of nodes, it continues on a healthy one after the last event. */
static vt_status follow(struct following *f, struct vt_err *err)
{
    struct vt_cli *cli = f->cli;
    struct vt_client_subscription wish = {.chain = vt_cli_chain(cli),
                                          .types = vt_cli_text(cli, "types"),
                                          .after = f->last_id,
                                          .on_comment = on_comment};
    struct vt_client *client = cli->client;
    SCOPED_JSON start = NULL;

    if (f->has_list) {
        f->code = vt_cli_chain_status(cli, wish.chain, &start);
        wish.from = vt_json_u64_or(start, "final_height", 0) + 1;
        wish.silence_ms = SILENCE_MAX_MS;
    }
    while (f->code == 0) {
        const vt_status status = vt_client_subscribe(client, &wish, on_event, f,
                                                     &vt_interrupted, err);

        if (!f->must_move && !(f->has_list && status == VT_E_IO)) {
            return status;
        }
        f->must_move = 0;
        vt_client_free(cli->client);
        cli->client = NULL;
        (void)usleep(RECONNECT_US);
        f->code = vt_cli_client(cli, &client);
    }
    return VT_OK;
}

static int vt_cmd_events(struct vt_cli *cli)
{
    struct following f = {.cli = cli, .wanted = vt_cli_u64(cli, "count")};
    struct vt_client *client = NULL;
    struct vt_err err = VT_ERR_INIT;
    vt_status status;
    int code = vt_cli_client(cli, &client);

    if (code != 0) {
        return code;
    }
    vt_catch_interrupts(0);
    f.has_list = vt_cli_has_node_list(cli);
    status = follow(&f, &err);
    if (status == VT_OK || f.code != 0) {
        return f.code;
    }
    if (status == VT_E_DENIED) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, "denied", "%s", err.text);
    }
    if (status == VT_E_NOTFOUND) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, "not_found", "%s", err.text);
    }
    return vt_cli_fail(cli, VT_EXIT_UNREACHABLE, "unreachable", "%s", err.text);
}

const struct vt_cli_command vt_cli_status_commands[] = {
    {.path = "status",
     .summary = "show a node's state, chains and peers",
     .options = {FLAG("plugins",
                      "compare the plugin files of this node and its peers")},
     .example = "vtchain status",
     .run = vt_cmd_status,
     .flags = VT_CLI_NEEDS_NODE | VT_CLI_ANY_STATE},
    {0}};

const struct vt_cli_command vt_cli_chain_commands[] = {
    {.path = "chain list",
     .summary = "list the chains of a node",
     .example = "vtchain chain list",
     .run = list_chains,
     .flags = VT_CLI_NEEDS_NODE | VT_CLI_ANY_STATE},
    {.path = "block show",
     .summary = "show a final block",
     .args = {OPTIONAL_ARG("BLOCK", "height or id; the latest by default")},
     .options = {CHAIN, FLAG("txs", "decode its transactions")},
     .example = "vtchain block show 1",
     .run = vt_cmd_block_show,
     .flags = VT_CLI_NEEDS_NODE},
    {.path = "events",
     .summary = "follow the final blocks of a chain until Ctrl-C",
     .details = "With --json each event is one line of JSON.",
     .options = {CHAIN,
                 STRING("types", "LIST", "event types to show: final, halted"),
                 COUNT("count", "0", NULL, "stop after N events; 0 is never")},
     .example = "vtchain events --count 1",
     .run = vt_cmd_events,
     .flags = VT_CLI_NEEDS_NODE | VT_CLI_ANY_STATE},
    {0}};
