/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_dev.c - a whole development network with one command: make it, start it,
 * say what it is and what to try, wait for Ctrl-C, clean up.
 */
#include "base/bech32.h"
#include "cli/commands.h"
#include "cli/contexts.h"
#include "cli/dev/devnet.h"
#include "cli/dev/devnet_child.h"
#include "cli/extension.h"
#include "cli/plugins.h"
#include "cli/table.h"
#include "net/loop.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#define READY_MS 30000u

/* What runs on the network, if it was asked for. */
struct extras {
    struct vt_devnet_child children[VT_CLI_EXTENSIONS_MAX];
};

/* A closed terminal stops the network just as Ctrl-C does. */
static void catch_signals(void)
{
    struct sigaction action;

    vt_catch_interrupts(0);
    (void)sigaction(SIGTERM, NULL, &action);
    (void)sigaction(SIGHUP, &action, NULL);
}

/* ---- what to try --------------------------------------------------------- */

static void address_of(const struct vt_devnet *net, uint32_t account,
                       const char *hrp, char out[VT_BECH32_TEXT_MAX])
{
    (void)vt_address_format(hrp, &net->accounts[account].address, out);
}

/* How this program was called, so that what is printed can be typed. */
static void program_name(char out[PATH_MAX])
{
    /* The first argument ends at its own NUL. */
    (void)vt_file_head("/proc/self/cmdline", out, PATH_MAX);
    if (out[0] == '\0') {
        (void)snprintf(out, PATH_MAX, "vtchain");
    }
}

/* Options the examples need when there is no place for a context. */
static void example_options(const struct vt_devnet *net, int has_context,
                            int with_keys, char *out, size_t len)
{
    out[0] = '\0';
    if (!has_context && with_keys) {
        (void)snprintf(out, len, " --node %s --keys %s/keys", net->nodes[0].api,
                       net->dir);
    } else if (!has_context) {
        (void)snprintf(out, len, " --node %s", net->nodes[0].api);
    }
}

static void print_examples(const struct vt_devnet *net, int has_context)
{
    char name[PATH_MAX];
    char bob[VT_BECH32_TEXT_MAX];
    char bob_sub[VT_BECH32_TEXT_MAX];
    char ask[PATH_MAX];
    char sign[PATH_MAX + 64];

    program_name(name);
    address_of(net, 1, "vt", bob);
    address_of(net, 1, "vs", bob_sub);
    example_options(net, has_context, 0, ask, sizeof ask);
    example_options(net, has_context, 1, sign, sizeof sign);
    (void)printf("\nTry, in another terminal:\n"
                 "  %s status%s\n"
                 "  %s tx send %s 12.5 --key alice%s\n"
                 "  %s account show %s --proof%s\n"
                 "  %s tx send %s 3 --chain trade --key erin%s\n"
                 "  %s tx send %s 1 --chain scratch --key alice%s\n"
                 "  %s chain switch trade --to raft --at +120 --key alice%s\n"
                 "  %s chain list%s\n",
                 name, ask, name, bob, sign, name, bob, ask, name, bob_sub,
                 sign, name, bob_sub, sign, name, sign, name, ask);
    if (strstr(net->engines, VT_SDK_BYTECODE) != NULL) {
        (void)printf("\nYour first contract, in JavaScript:\n"
                     "  %s contract new counter\n"
                     "  %s contract deploy counter --key alice%s\n"
                     "  %s contract call counter add 5 --key alice%s\n",
                     name, name, sign, name, sign);
    }
}

static void print_network(const struct vt_devnet *net,
                          const struct vt_json *json)
{
    static const struct vt_column nodes[] = {{"NODE", NULL, 0},
                                             {"CLIENTS AT", NULL, 0},
                                             {"NODES AT", NULL, 0},
                                             {"PID", NULL, 1}};
    static const struct vt_column accounts[] = {
        {"KEY", "name", 0}, {"SCHEME", "scheme", 0}, {"ADDRESS", "address", 0}};
    struct vt_table table;
    char text[VT_BECH32_TEXT_MAX];

    (void)printf("%u chains (", net->chain_count);
    for (uint32_t i = 0; i < net->chain_count; i++) {
        (void)printf("%s%s", i == 0 ? "" : ", ", net->chains[i].name);
    }
    (void)printf(") on %u nodes, files in %s\n\n", net->node_count, net->dir);
    vt_table_init(&table, nodes, 4);
    for (uint32_t i = 0; i < net->node_count; i++) {
        const struct vt_devnet_node *node = &net->nodes[i];

        vt_table_cell(&table, node->name);
        vt_table_cell(&table, node->api);
        (void)snprintf(text, sizeof text, "127.0.0.1:%u", node->port);
        vt_table_cell(&table, text);
        (void)snprintf(text, sizeof text, "%d", (int)node->pid);
        vt_table_cell(&table, text);
    }
    (void)vt_table_print(&table, 1, stdout);
    vt_table_fini(&table);
    (void)printf("\nFunded accounts; their keys are plain files, for "
                 "development only\n\n");
    (void)vt_table_array(vt_json_at(json, "accounts"), VT_COLUMNS(accounts), "",
                         stdout);
}

static void print_pages(const struct vt_json *json)
{
    if (vt_json_at(json, "web") != NULL) {
        vt_json_show(json, "\nOpen in a browser:\n"
                           "  Explorer      {web.explorer}\n"
                           "  Wallet        {web.wallet}\n"
                           "  Applications  {web.apps}\n");
    }
}

static void print_extras(const struct vt_devnet *net, int has_context,
                         const struct vt_json *json, enum vt_dev_stage stage)
{
    char name[PATH_MAX];
    char sign[PATH_MAX + 64];

    program_name(name);
    example_options(net, has_context, 1, sign, sizeof sign);
    for (size_t i = 0; vt_cli_extensions[i] != NULL; i++) {
        const struct vt_cli_extension *e = vt_cli_extensions[i];

        if (e->dev_stage == stage && e->dev_print != NULL) {
            e->dev_print(json, name, sign);
        }
    }
}

static void put_page(struct vt_json_maker *m, const char *name,
                     const char *host, unsigned port)
{
    char url[64];

    (void)snprintf(url, sizeof url, "http://%s:%u/%s/", host, port, name);
    vt_json_put_text(m, name, url);
}

static struct vt_json *describe(struct vt_cli *cli, const struct vt_devnet *net,
                                const struct extras *extras)
{
    struct vt_json_maker m;
    char text[VT_BECH32_TEXT_MAX];

    vt_json_begin(&m);
    vt_json_put_text(&m, "dir", net->dir);
    vt_json_open_array(&m, "chains");
    for (uint32_t i = 0; i < net->chain_count; i++) {
        vt_json_put_text(&m, NULL, net->chains[i].name);
    }
    vt_json_close(&m);
    vt_json_open_array(&m, "nodes");
    for (uint32_t i = 0; i < net->node_count; i++) {
        vt_json_put_object(&m, NULL, AS_TEXT("name", net->nodes[i].name),
                           AS_TEXT("api", net->nodes[i].api),
                           AS_NUMBER("port", net->nodes[i].port),
                           AS_NUMBER("pid", (uint64_t)net->nodes[i].pid));
    }
    vt_json_close(&m);
    vt_json_open_array(&m, "accounts");
    for (uint32_t i = 0; i < VT_DEVNET_ACCOUNTS; i++) {
        address_of(net, i, "vt", text);
        vt_json_put_object(&m, NULL, AS_TEXT("name", net->accounts[i].name),
                           AS_TEXT("scheme", net->accounts[i].stem),
                           AS_TEXT("address", text));
    }
    vt_json_close(&m);
    if (net->web.is_on) {
        vt_json_open_object(&m, "web");
        put_page(&m, "explorer", "127.0.0.1", net->web.port);
        put_page(&m, "wallet",
                 net->web.is_localhost ? "localhost" : "127.0.0.1",
                 net->web.port + 1u);
        put_page(&m, "apps", "127.0.0.1", net->web.port);
        vt_json_close(&m);
    }
    for (size_t i = 0; vt_cli_extensions[i] != NULL; i++) {
        if (extras->children[i].network != NULL &&
            vt_cli_extensions[i]->dev_describe != NULL) {
            vt_cli_extensions[i]->dev_describe(&m, net,
                                               extras->children[i].network);
        }
    }
    return vt_cli_made(cli, &m);
}

/* ---- running ------------------------------------------------------------- */

/* Another network that runs keeps the context: its terminal says that commands
 * need no --node. One that was killed left its own behind. */
static int is_taken(void)
{
    struct vt_context other;
    const char *port;

    if (vt_context_load(VT_CONTEXT_DEV, &other, NULL) != VT_OK) {
        return 0;
    }
    port = strrchr(other.node, ':');
    return port != NULL &&
           !vt_devnet_is_free((uint16_t)strtoul(port + 1, NULL, 10));
}

static int save_context(const struct vt_cli *cli, const struct vt_devnet *net)
{
    struct vt_context context = {.name = VT_CONTEXT_DEV};
    struct vt_err err = VT_ERR_INIT;

    (void)snprintf(context.node, sizeof context.node, "%s", net->nodes[0].api);
    (void)snprintf(context.keys, sizeof context.keys, "%s/keys", net->dir);
    if (vt_context_save(&context, &err) != VT_OK) {
        vt_cli_trace(cli, "no context: %s", err.text);
        return 0;
    }
    return 1;
}

static void watch(struct vt_cli *cli, struct vt_devnet *net)
{
    uint64_t wait_ns = vt_cli_u64(cli, "for");
    uint64_t end = wait_ns == 0 ? UINT64_MAX : vt_clock_mono_ns() + wait_ns;
    uint64_t states[VT_CLI_EXTENSIONS_MAX] = {0};

    while (!vt_interrupted && vt_clock_mono_ns() < end) {
        int dead = vt_devnet_reap(net);

        if (dead >= 0) {
            vt_cli_note(cli, "%s has exited; its log is %s/%s/node.log",
                        net->nodes[dead].name, net->dir, net->nodes[dead].name);
        }
        for (size_t i = 0; vt_cli_extensions[i] != NULL; i++) {
            if (vt_cli_extensions[i]->dev_poll != NULL) {
                vt_cli_extensions[i]->dev_poll(cli, net, &states[i]);
            }
        }
        vt_devnet_faucet_serve(cli, net);
        (void)fflush(stdout);
        vt_sleep_ms(200);
    }
}

static int start_extras(struct vt_cli *cli, const struct vt_devnet *net,
                        struct extras *extras, enum vt_dev_stage stage)
{
    int code = 0;

    for (size_t i = 0; vt_cli_extensions[i] != NULL && code == 0; i++) {
        const struct vt_cli_extension *e = vt_cli_extensions[i];

        if (e->dev_stage == stage && e->dev_start != NULL) {
            code = e->dev_start(cli, net, &extras->children[i]);
        }
    }
    return code;
}

static void stop_extras(struct extras *extras, enum vt_dev_stage stage)
{
    for (size_t i = 0; vt_cli_extensions[i] != NULL; i++) {
        if (vt_cli_extensions[i]->dev_stage == stage) {
            vt_devnet_child_stop(&extras->children[i]);
        }
    }
}

static void stop_all(struct vt_devnet *net, struct extras *extras)
{
    stop_extras(extras, VT_DEV_CLIENT);
    stop_extras(extras, VT_DEV_SERVICE);
    vt_devnet_stop(net);
}

static int run(struct vt_cli *cli, struct vt_devnet *net,
               struct vt_registry *registry)
{
    struct vt_err err = VT_ERR_INIT;
    const int has_other = is_taken(); /* before our own ports are */
    struct extras extras = {0};
    struct vt_json *json;
    int has_context;
    int code = 0;

    for (size_t i = 0; vt_cli_extensions[i] != NULL; i++) {
        if (vt_cli_extensions[i]->dev_prepare != NULL &&
            vt_cli_extensions[i]->dev_prepare(cli, net, registry) != 0) {
            return cli->exit_code;
        }
    }
    if (vt_devnet_start(net, &err) != VT_OK ||
        vt_devnet_wait_ready(net, READY_MS, &err) != VT_OK) {
        code = vt_interrupted ? 0 : vt_cli_fail_err(cli, &err);
        vt_devnet_stop(net);
        return code;
    }
    if (start_extras(cli, net, &extras, VT_DEV_SERVICE) != 0 ||
        start_extras(cli, net, &extras, VT_DEV_CLIENT) != 0) {
        stop_all(net, &extras);
        return cli->exit_code;
    }
    has_context = !has_other && save_context(cli, net);
    json = describe(cli, net, &extras);
    if (cli->json || json == NULL) {
        code = vt_cli_show(cli, json, NULL);
    } else {
        print_network(net, json);
        print_examples(net, has_context);
        print_extras(net, has_context, json, VT_DEV_SERVICE);
        print_pages(json);
        print_extras(net, has_context, json, VT_DEV_CLIENT);
        vt_json_free(json);
        (void)printf("\nCtrl-C stops all.\n");
    }
    (void)fflush(stdout);
    watch(cli, net);
    vt_cli_note(cli, "stopping");
    stop_all(net, &extras);
    if (has_context) {
        (void)vt_context_remove(VT_CONTEXT_DEV, &err);
    }
    return code;
}

static int vt_cmd_dev(struct vt_cli *cli)
{
    const struct vt_devnet_args args = {
        .chains = vt_cli_text(cli, "chain"),
        .rows = vt_cli_text(cli, "set"),
        .engines =
            vt_cli_given(cli, "engines") ? vt_cli_text(cli, "engines") : NULL,
        .port = (uint16_t)vt_cli_u64(cli, "port"),
        .has_coordinator = 1,
        .wants_localhost = vt_cli_flag(cli, "localhost"),
        .wants_web = !vt_cli_flag(cli, "no_web")};

    for (size_t i = 0; vt_cli_extensions[i] != NULL; i++) {
        if (vt_cli_extensions[i]->dev_check != NULL &&
            vt_cli_extensions[i]->dev_check(cli) != 0) {
            return cli->exit_code;
        }
    }
    catch_signals();
    return vt_cli_devnet_run(cli, "vtchain-dev", args, run);
}

const struct vt_cli_command vt_cli_dev_commands[] = {
    {.path = "dev",
     .summary = "run a development network on this machine",
     .details =
         "Creates a CA, certificates, keys, four nodes and three "
         "chains, and starts the nodes as processes connected by TLS. "
         "Prints funded accounts, commands to try, and the addresses of the "
         "explorer, the wallet and the application client. Ctrl-C stops the "
         "network and removes its files unless --keep is given.",
     .options =
         {COUNT("nodes", "4", "1..16",
                "number of nodes, all of them validators"),
          STRING("chain", "LIST",
                 "more subchains with their consensus plugins, such as "
                 "`fast=raft`"),
          SET,
          STRING("engines", "LIST",
                 "virtual machines of new chains; wasm by default, and "
                 "'' for none"),
          PATH("keep", "DIR", VT_COMPLETE_DIR,
               "folder to use and keep; run again to resume"),
          COUNT("port", "0", "0..65000",
                "first port; 0 picks free ports from 7101"),
          DURATION("for", "0s", "0s..24h", "stop after this time; 0 is never"),
          FLAG("no_web", "serve no web pages, and keep no SQL index"),
          FLAG(
              "localhost",
              "serve the wallet under the name localhost, which passkeys need"),
          PLUGINS},
     .example = "vtchain dev --for 2s",
     .run = vt_cmd_dev},
    {0}};
