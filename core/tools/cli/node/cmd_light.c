/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_light.c - light: an ordinary node from a line of arguments. They become
 * an INI, so that the next start needs nothing but `vtchaind` and that file.
 */
#include "cli/commands.h"

#include "base/status.h"
#include "base/typed.h"
#include "cli/paths.h"
#include "cli/plugins.h"
#include "config/chain_config.h"
#include "node/node.h"
#include "node/scratch.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define INI_MAX 1048576u

struct light {
    char dir[PATH_MAX], file[PATH_MAX + 16];
    char genesis[PATH_MAX], plugins[PATH_MAX], ca[PATH_MAX];
    char recoveries[PATH_MAX];
    char chain[33];
    struct vt_scratch scratch; /* holds the INI of a check */
};

/* ---- the INI ------------------------------------------------------------- */

/* The chain's name is in its parameters. */
static int read_genesis(struct vt_cli *cli, struct light *l)
{
    const char *path = vt_cli_text(cli, "genesis");
    struct vt_chain_config *config = NULL;
    struct vt_err err = VT_ERR_INIT;

    if (realpath(path, l->genesis) == NULL) {
        return vt_cli_bad_input(cli, "--genesis %s: %s", path, strerror(errno));
    }
    if (vt_chain_config_load(l->genesis, &config, &err) != VT_OK) {
        return vt_cli_fail_err(cli, &err);
    }
    (void)snprintf(l->chain, sizeof l->chain, "%s", config->name);
    vt_chain_config_free(config);
    return 0;
}

/* Without the option, the file is looked for beside the INI. */
static int resolve(struct vt_cli *cli, const char *option, const char *beside,
                   char out[PATH_MAX])
{
    const char *path = vt_cli_text(cli, option);

    (void)snprintf(out, PATH_MAX, "%s", beside);
    return path[0] == '\0' || realpath(path, out) != NULL
               ? 0
               : vt_cli_bad_input(cli, "--%s %s: %s", option, path,
                                  strerror(errno));
}

/* A check keeps its INI in a temporary folder, with links to the data and the
 * CA certificate that a start would use. */
static vt_status choose_scratch(struct light *l, struct vt_err *err)
{
    const char *const names[] = {l->chain, "lock", "ca.crt", "recoveries"};
    char dir[PATH_MAX];
    char target[PATH_MAX + 40];
    char link[PATH_MAX + 40];
    vt_status status = vt_scratch_new(&l->scratch, err);

    (void)snprintf(l->file, sizeof l->file, "%s/light.ini", l->scratch.dir);
    if (status != VT_OK || realpath(l->dir, dir) == NULL) {
        return status;
    }
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        (void)snprintf(target, sizeof target, "%s/%s", dir, names[i]);
        (void)snprintf(link, sizeof link, "%s/%s", l->scratch.dir, names[i]);
        if (symlink(target, link) != 0) {
            return vt_err_set(err, VT_E_IO, "%s: %s", link, strerror(errno));
        }
    }
    return VT_OK;
}

static int choose_dir(struct vt_cli *cli, struct light *l)
{
    const char *given = vt_cli_text(cli, "data");
    struct vt_err err = VT_ERR_INIT;
    char tail[64];
    vt_status status;

    (void)snprintf(tail, sizeof tail, "light/%s", l->chain);
    if (given[0] != '\0') {
        (void)snprintf(l->dir, sizeof l->dir, "%s", given);
        status = VT_OK;
    } else {
        status =
            vt_path_user("XDG_DATA_HOME", ".local/share", tail, l->dir, &err);
    }
    if (status == VT_OK && vt_cli_flag(cli, "check")) {
        status = choose_scratch(l, &err);
    } else if (status == VT_OK) {
        (void)snprintf(l->file, sizeof l->file, "%s/light.ini", l->dir);
        status = vt_path_make_parent(l->file, &err);
    }
    return vt_cli_check(cli, status, &err);
}

/* "a:1,b:2" to rows; who serves has no other name here than its number. */
static void put_peers(const char *list, struct vt_buf *text)
{
    unsigned number = 0;
    const char *item;
    size_t len;

    while ((len = vt_typed_word(&list, &item)) > 0) {
        (void)vt_buf_printf(text, "data%u = %.*s\n", ++number, (int)len, item);
    }
}

static int write_file(struct vt_cli *cli, const struct light *l)
{
    SCOPED_BUF text = VT_BUF_INIT(INI_MAX);
    struct vt_err err = VT_ERR_INIT;
    vt_status status;

    (void)vt_buf_printf(
        &text,
        "; written by vtchain light; `vtchaind` runs it again\n"
        "[node]\nname = light\nroles = ordinary\ndata = .\nrecoveries = %s\n\n"
        "[network]\nca = %s\nlag_max = %s\ntoken_file = "
        "%s\n\n[api]\nlisten = %s\n\n"
        "[plugins]\npath = %s\n\n[chains]\n%s = %s\n\n[peers]\n",
        l->recoveries, l->ca, vt_cli_text(cli, "lag_max"),
        vt_cli_text(cli, "token_file"), vt_cli_text(cli, "listen"), l->plugins,
        l->chain, l->genesis);
    put_peers(vt_cli_text(cli, "connect"), &text);
    status = vt_file_write(l->file, &text, 0666, &err);
    return vt_cli_check(cli, status, &err);
}

/* ---- running ------------------------------------------------------------- */

/* The daemon lacks what only commands need, which is half of this program's
 * memory. Returns when it is not where the package or a build tree has it. */
static void become_daemon(const char *file)
{
    static const char *const places[] = {"vtchaind", "../sbin/vtchaind"};
    char program[PATH_MAX];
    char path[PATH_MAX + 32];

    if (!vt_program_dir(program)) {
        return;
    }
    for (size_t i = 0; i < sizeof places / sizeof places[0]; i++) {
        (void)snprintf(path, sizeof path, "%s/%s", program, places[i]);
        (void)execl(path, "vtchaind", file, (char *)NULL);
    }
}

static int vt_cmd_light(struct vt_cli *cli)
{
    struct light l = {.dir = ""};
    struct vt_node_run run = {.host_name = "vtchaind",
                              .plugin_path = "",
                              .check_only = vt_cli_flag(cli, "check")};
    struct vt_err err = VT_ERR_INIT;
    int code = read_genesis(cli, &l);

    if (code == 0) {
        code = resolve(cli, "ca", "ca.crt", l.ca);
    }
    if (code == 0) {
        code = resolve(cli, "recoveries", "recoveries", l.recoveries);
    }
    if (code == 0) {
        code = choose_dir(cli, &l);
    }
    if (code == 0) {
        code = vt_cli_plugin_path(cli, l.plugins);
    }
    if (code == 0) {
        code = write_file(cli, &l);
    }
    if (code == 0 && !run.check_only) {
        vt_cli_note(cli, "wrote %s; reach the light client with --node %s",
                    l.file, vt_cli_text(cli, "listen"));
        (void)fflush(stderr);
        become_daemon(l.file);
    }
    run.config_path = l.file;
    if (code == 0 && vt_node_main(&run, &err) != VT_OK) {
        vt_scratch_translate(&l.scratch, l.dir, &err);
        code = vt_cli_fail_err(cli, &err);
    }
    vt_scratch_free(&l.scratch);
    if (code == 0 && cli->json) {
        code = vt_cli_show_text(cli, "result", "ok");
    }
    return code;
}

const struct vt_cli_command vt_cli_light_commands[] = {
    {.path = "light",
     .summary = "run a light client, which keeps only headers and verifies "
                "every answer",
     .details =
         "A light client (an `ordinary` node) needs no certificate. It queries "
         "full nodes over HTTP, verifies their answers starting from the "
         "genesis file, and reports nodes that answer falsely. Commands use it "
         "like any other node. Its settings are saved as an INI for vtchaind.",
     .options =
         {OPTION("connect", VT_T_STRING, VT_KF_REQUIRED, NULL, NULL,
                 "ADDRESSES", VT_COMPLETE_NONE,
                 "API addresses of full nodes, separated by commas; give two "
                 "or more so that they can be compared"),
          OPTION("genesis", VT_T_PATH, VT_KF_REQUIRED, NULL, NULL, "CHAIN.INI",
                 VT_COMPLETE_FILE, "the chain's genesis file"),
          TEXT("listen", "127.0.0.1:7201", "ADDRESS", VT_COMPLETE_NONE,
               "loopback address of its API"),
          PATH("ca", "FILE", VT_COMPLETE_FILE,
               "the network's CA certificate, to discover more full nodes"),
          PATH("data", "DIR", VT_COMPLETE_DIR,
               "folder for the headers instead of the default"),
          TEXT("lag_max", "10s", "TIME", VT_COMPLETE_NONE,
               "drop a full node that lags behind the others for this long"),
          FLAG("check", "check the configuration and change nothing"),
          RECOVERIES, PLUGINS},
     .example = "vtchain light --connect 127.0.0.1:7201,127.0.0.1:7202 "
                "--genesis main.ini --check",
     .run = vt_cmd_light},
    {0}};
