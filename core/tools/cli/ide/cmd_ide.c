/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_ide.c - `vtchain ide`: opens the folders, chooses a network and serves
 * until it is interrupted.
 */
#include "base/bytes.h"
#include "cli/commands.h"
#include "cli/contexts.h"
#include "cli/dev/devnet_child.h"
#include "cli/ide/folder.h"
#include "cli/ide/ide.h"
#include "cli/table.h"
#include "modules/contracts/cli/sdk.h"
#include "net/loop.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

#define WEB_PORT 7501u
#define WEB_OFFSET 400u /* from --port */
#define IDLE_TURN_MS 250u
#define BUSY_TURN_MS 10u
#define PAGES_IN_BUILD_TREE "web-built/pages/ide"
#define PAGES_INSTALLED VT_CONTRACTDIR "/../web/ide"

static int open_folder(const char *path)
{
    return open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
}

static int open_pages(void)
{
    char program[PATH_MAX];
    char path[PATH_MAX + sizeof PAGES_IN_BUILD_TREE];
    int folder = -1;

    if (vt_program_dir(program)) {
        (void)snprintf(path, sizeof path, "%s/" PAGES_IN_BUILD_TREE, program);
        folder = open_folder(path);
    }
    return folder < 0 && vt_installed_dir(PAGES_INSTALLED, path)
               ? open_folder(path)
               : folder;
}

static int open_folders(struct vt_ide *ide)
{
    struct vt_cli *cli = ide->cli;
    const char *dir = cli->arg_count > 0 ? vt_cli_arg(cli, 0) : ".";
    char sdks[PATH_MAX];

    if (realpath(dir, ide->path) == NULL ||
        (ide->folder = open_folder(ide->path)) < 0) {
        return vt_cli_bad_input(cli, "%s: %s; name a folder that exists", dir,
                                strerror(errno));
    }
    ide->pages = open_pages();
    if (ide->pages < 0) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, "no_pages",
                           "the IDE's page is not installed; install the "
                           "plugin `web`, or build without --disable-web");
    }
    if (vt_sdk_root(cli, sdks) != 0) {
        return cli->exit_code;
    }
    ide->sdks = open_folder(sdks);
    return 0;
}

static int make_token(struct vt_cli *cli, char out[VT_IDE_TOKEN_SIZE])
{
    uint8_t bytes[VT_IDE_TOKEN_SIZE / 2];

    if (vt_random(bytes, sizeof bytes) != VT_OK) {
        return vt_cli_failed(cli, "the system gives no random numbers");
    }
    vt_hex_encode(bytes, sizeof bytes, out);
    return 0;
}

/* ---- the network --------------------------------------------------------- */

/* A network that was killed leaves its context behind. */
static int is_dev_running(void)
{
    struct vt_context context;
    const struct vt_client_args args = {.endpoint = context.node};
    struct vt_client *client = NULL;
    struct vt_json *chains = NULL;
    const int is_running =
        vt_context_load(VT_CONTEXT_DEV, &context, NULL) == VT_OK &&
        vt_client_new(&args, &client, NULL) == VT_OK &&
        vt_client_call(client, "chain.list", NULL, 0, &chains, NULL) == VT_OK;

    vt_json_free(chains);
    vt_client_free(client);
    return is_running;
}

static int use_node(struct vt_cli *cli, const char *node)
{
    struct vt_err err = VT_ERR_INIT;

    return vt_cli_check(
        cli, vt_options_set(cli->globals, "node", node, "--node", &err), &err);
}

/* The current context is never taken by default: it may be a real network, and
 * the IDE sends transactions at a click. */
static int choose_network(struct vt_ide *ide, struct vt_devnet_child *child)
{
    struct vt_cli *cli = ide->cli;
    const char *named = secure_getenv("VTCHAIN_NODE");

    (void)snprintf(ide->keys, sizeof ide->keys, "%s", vt_cli_text(cli, "keys"));
    if (vt_cli_given(cli, "node")) {
        return 0;
    }
    if (named != NULL && named[0] != '\0') {
        return use_node(cli, named);
    }
    if (!vt_cli_given(cli, "keep") && is_dev_running()) {
        return use_node(cli, VT_CONTEXT_DEV);
    }
    vt_cli_note(cli, "starting a development network");
    if (vt_devnet_child_start(child, cli) != 0) {
        return cli->exit_code;
    }
    if (ide->keys[0] == '\0') {
        (void)snprintf(ide->keys, sizeof ide->keys, "%s/keys",
                       vt_json_text_or(child->network, "dir", ""));
    }
    return use_node(cli, vt_json_text_or(child->network, "nodes[0].api", ""));
}

/* ---- the command --------------------------------------------------------- */

/* The secret is in the fragment, which a browser sends to no server. */
static int announce(const struct vt_ide *ide)
{
    static const struct vt_column fields[] = {{"open", "url", 0},
                                              {"node", "node", 0}};
    struct vt_json_maker m;
    char url[sizeof ide->server.host + VT_IDE_TOKEN_SIZE + 24];
    int code;

    (void)snprintf(url, sizeof url, "http://%s/#/?secret=%s", ide->server.host,
                   ide->secret);
    vt_json_begin(&m);
    vt_json_put_text(&m, "url", url);
    vt_json_put_text(&m, "node", vt_cli_text(ide->cli, "node"));
    code = vt_cli_show_fields(ide->cli, vt_cli_made(ide->cli, &m),
                              VT_COLUMNS(fields));
    (void)fflush(stdout);
    vt_cli_note(ide->cli, "Whoever has this address can edit and build in the "
                          "folder. Ctrl-C stops the IDE.");
    return code;
}

static int serve(struct vt_ide *ide)
{
    const uint64_t port = vt_cli_u64(ide->cli, "port");
    const uint64_t wait_ns = vt_cli_u64(ide->cli, "for");
    uint64_t now_ns = vt_clock_mono_ns();
    const uint64_t end_ns = wait_ns == 0 ? UINT64_MAX : now_ns + wait_ns;

    if (vt_web_server_open(
            &ide->server, ide->cli,
            (uint16_t)(port == 0 ? WEB_PORT : port + WEB_OFFSET)) != 0 ||
        announce(ide) != 0) {
        return ide->cli->exit_code;
    }
    for (; !vt_interrupted && now_ns < end_ns; now_ns = vt_clock_mono_ns()) {
        vt_web_server_turn(&ide->server, vt_ide_finish_jobs(ide, now_ns, 0) > 0
                                             ? BUSY_TURN_MS
                                             : IDLE_TURN_MS);
    }
    (void)vt_ide_finish_jobs(ide, now_ns, 1);
    vt_cli_forget_error(ide->cli);
    return 0;
}

static int run_ide(struct vt_cli *cli)
{
    struct vt_ide ide = {
        .cli = cli,
        .server = {.handle = vt_ide_route,
                   .ctx = &ide,
                   .body_max = VT_IDE_FILE_MAX,
                   .answer_ms = VT_IDE_JOB_MS + VT_GATE_ANSWER_MS,
                   .public_path = VT_IDE_SANDBOX_SCRIPT},
        .folder = -1,
        .pages = -1,
        .sdks = -1};
    const int *const folders[] = {&ide.folder, &ide.pages, &ide.sdks};
    struct vt_devnet_child child = {0};
    int code;

    vt_catch_interrupts(0);
    code = open_folders(&ide) != 0 || make_token(cli, ide.secret) != 0 ||
                   make_token(cli, ide.style_nonce) != 0 ||
                   choose_network(&ide, &child) != 0
               ? cli->exit_code
               : serve(&ide);
    vt_web_server_fini(&ide.server);
    vt_devnet_child_stop(&child);
    for (size_t i = 0; i < sizeof folders / sizeof *folders; i++) {
        if (*folders[i] >= 0) {
            (void)close(*folders[i]);
        }
    }
    return code;
}

const struct vt_cli_command vt_cli_ide_commands[] = {
    {.path = "ide",
     .summary = "edit, test and publish contracts and applications in a "
                "browser",
     .details = "Serves the IDE on 127.0.0.1 and prints its address, which "
                "contains a secret. The IDE works on the files in DIR. It uses "
                "the node that --node or VTCHAIN_NODE names, or else the "
                "running development network, or else starts one.",
     .args = {{"DIR", "the folder to work in; the current one by default",
               VT_ARG_OPTIONAL, VT_COMPLETE_DIR}},
     .options = {COUNT("nodes", "4", "1..16", "nodes of a new network"),
                 PATH("keep", "DIR", VT_COMPLETE_DIR,
                      "start a network in this folder, and keep it"),
                 COUNT("port", "0", "0..65000",
                       "first port of a new network; the IDE takes the first "
                       "free one from 400 above it, or from 7501"),
                 DURATION("for", "0s", "0s..24h",
                          "stop after this time; 0 is never"),
                 KEYS, PASSWORD_FILE, PLUGINS},
     .example = "vtchain ide --nodes 1 --for 1s",
     .run = run_ide},
    {0}};
