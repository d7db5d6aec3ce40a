/* SPDX-License-Identifier: Apache-2.0
 *
 * exit_stored.c - rebuilds a subchain's attested state from a node's data
 * folder or from an archive.
 */
#include "cli/backup/stopped.h"
#include "cli/multisig/multisig.h"
#include "cli/node.h"
#include "cli/table.h"
#include "config/ini.h"
#include "modules/moves/cli/exit_source.h"
#include "node/scratch.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

struct source {
    struct vt_cli *cli;
    const struct vt_exit_info *info;
    vt_exit_state_fn *use;
    void *ctx;
};

static vt_status use_unit(void *ctx, const struct vt_unit *unit,
                          struct vt_err *err)
{
    struct source *s = ctx;
    const uint64_t height = s->info->height;
    uint64_t newest = 0;
    struct vt_state *state = vt_chain_state(vt_unit_chain(unit), &newest);
    vt_status status = VT_OK;

    if (newest != height) {
        vt_state_unref(state);
        status = vt_archive_rebuild(vt_unit_chain(unit), vt_unit_archive(unit),
                                    height, &s->info->root, &state, err);
    }
    if (status == VT_E_NOTFOUND) {
        return vt_err_set(
            err, status,
            "it lacks blocks of %.40s that lead to height %" PRIu64
            "; use another archive or the data of another node",
            s->info->name, height);
    }
    if (status == VT_OK) {
        s->use(s->ctx, state);
        vt_state_unref(state);
    }
    return status;
}

static int read_genesis(struct source *s, struct vt_buf *out)
{
    const char *path = vt_cli_text(s->cli, "genesis");
    SCOPED_BUF text = VT_BUF_INIT(VT_INI_FILE_MAX);
    SCOPED_JSON answer = NULL;
    struct vt_err err = VT_ERR_INIT;

    if (path[0] != '\0') {
        return vt_cli_file_text(s->cli, path, &text) != 0
                   ? s->cli->exit_code
                   : vt_cli_check(s->cli,
                                  vt_chain_config_shared(path,
                                                         vt_buf_text(&text),
                                                         text.len, out, &err),
                                  &err);
    }
    if (vt_cli_query(s->cli, "subchain.ini", &answer,
                     AS_TEXT("name", s->info->name)) != 0) {
        return s->cli->exit_code;
    }
    (void)vt_buf_printf(out, "%s", vt_json_text_or(answer, "ini", ""));
    return 0;
}

/* A node deletes the INI of a subchain that it drops. This writes one to a
 * temporary folder, where a running node does not find it. */
static vt_status replay_dropped(struct source *s,
                                struct vt_stopped_chain *chain,
                                struct vt_view genesis, struct vt_err *err)
{
    struct vt_hosted_files files = {.config = chain->node->config};
    struct vt_hash params;
    const struct vt_hosted_ask ask = {.name = chain->name,
                                      .parent = vt_cli_chain(s->cli),
                                      .chain = &s->info->id,
                                      .params = &params,
                                      .ini = genesis,
                                      .host_name = "vtchain",
                                      .registry = chain->node->registry};
    struct vt_chain_entry entry;
    vt_status status = vt_json_get_hash(s->info->json, "params", &params, err);

    (void)snprintf(files.dir, sizeof files.dir, "%.3800s/exit-XXXXXX",
                   chain->dir);
    if (status != VT_OK || mkdtemp(files.dir) == NULL) {
        return vt_err_set(err, VT_E_IO, "%s: %s", files.dir, strerror(errno));
    }
    status = vt_hosted_install(&files, &ask, &entry, err);
    if (status == VT_OK) {
        (void)snprintf(chain->ini, sizeof chain->ini, "%s", entry.path);
        vt_hosted_entry_fini(&entry);
        status = vt_stopped_replay(chain, use_unit, s, err);
    }
    vt_dir_remove(files.dir);
    return status;
}

static vt_status read_chain(struct source *s, struct vt_stopped *node,
                            struct vt_err *err)
{
    SCOPED_BUF genesis = VT_BUF_INIT(VT_INI_FILE_MAX);
    struct vt_stopped_chain chain;

    vt_stopped_chain_init(node, s->info->name, &chain);
    if (vt_cli_given(s->cli, "archive")) {
        if (vt_dir_make(chain.dir, err) != VT_OK) {
            return VT_E_IO;
        }
    } else if (!vt_stopped_has(&chain, VT_LOG_FOLDERS)) {
        return vt_err_set(err, VT_E_NOTFOUND,
                          "%s holds no log; name an archive with --archive",
                          chain.dir);
    }
    if (access(chain.ini, F_OK) == 0) {
        const vt_status status = vt_stopped_lock(node, err);

        return status == VT_OK ? vt_stopped_replay(&chain, use_unit, s, err)
                               : status;
    }
    return read_genesis(s, &genesis) != 0
               ? VT_OK
               : replay_dropped(s, &chain, vt_buf_view(&genesis), err);
}

static vt_status read_node(struct source *s, const char *ini,
                           struct vt_err *err)
{
    struct vt_stopped node;
    vt_status status = vt_stopped_open_unlocked(s->cli, ini, &node, err);

    if (status == VT_OK) {
        status = read_chain(s, &node, err);
    }
    vt_stopped_close(&node);
    return status;
}

/* Describes a node that has this archive and no data. */
static vt_status write_ini(const char *path, const char *archive,
                           struct vt_err *err)
{
    const char *region = getenv("AWS_REGION");
    SCOPED_BUF text = VT_BUF_INIT(VT_INI_FILE_MAX);
    char folder[PATH_MAX];

    (void)vt_buf_printf(
        &text,
        "[node]\nname = exit\nroles = data\ndata = .\nkey =\n[archive]\n");
    if (strstr(archive, "://") != NULL) {
        (void)vt_buf_printf(&text, "s3 = %s\n", archive);
        if (region != NULL) {
            (void)vt_buf_printf(&text, "region = %s\n", region);
        }
    } else if (realpath(archive, folder) != NULL) {
        (void)vt_buf_printf(&text, "folder = %s\n", folder);
    } else {
        return vt_err_set(err, VT_E_IO, "%s", strerror(errno));
    }
    return vt_file_replace(path, &text, 0600, err);
}

static vt_status read_archive(struct source *s, const char *archive,
                              struct vt_err *err)
{
    struct vt_scratch scratch = {.remover = 0};
    char ini[PATH_MAX];
    vt_status status = vt_scratch_new(&scratch, err);

    (void)snprintf(ini, sizeof ini, "%.4000s/node.ini", scratch.dir);
    if (status == VT_OK) {
        status = write_ini(ini, archive, err);
    }
    if (status == VT_OK) {
        status = read_node(s, ini, err);
    }
    vt_scratch_free(&scratch);
    return status;
}

int vt_cli_exit_rebuild(struct vt_cli *cli, const struct vt_exit_info *info,
                        vt_exit_state_fn *use, void *ctx)
{
    const int is_archive = vt_cli_given(cli, "archive");
    const char *option = is_archive ? "archive" : "data";
    const char *place = vt_cli_text(cli, option);
    struct source s = {cli, info, use, ctx};
    struct vt_err err = VT_ERR_INIT;

    if (is_archive && vt_cli_given(cli, "data")) {
        return vt_cli_usage(cli, "give either --archive or --data");
    }
    if ((is_archive ? read_archive : read_node)(&s, place, &err) != VT_OK) {
        (void)vt_err_wrap(&err, "--%s %s", option, place);
        return vt_cli_fail_err(cli, &err);
    }
    return cli->exit_code;
}
