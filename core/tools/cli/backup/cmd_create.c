/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_create.c - backup create, from a running node or a stopped one.
 *
 * The node's own files are read before its chains are pinned, so that no cursor
 * is ahead of its chain. Hosted files are read afterwards, so that the backup
 * has those which the chain lists.
 */
#include "cli/backup/commands.h"

#include "api/backup_files.h"
#include "base/bytes.h"
#include "cli/backup/conflicts.h"
#include "cli/backup/report.h"
#include "cli/backup/running.h"
#include "cli/backup/stopped.h"
#include "cli/backup/writer.h"
#include "cli/progress.h"
#include "net/loop.h"
#include "wire/names.h"

#include <inttypes.h>

#define ATTEMPTS 3U

struct creation {
    struct vt_cli *cli;
    const struct vt_repository *repository;
    struct vt_backup_writer writer;
    struct vt_json_maker answer, chains;
    char omitted[VT_OMITTED_SIZE]; /* as in the index */
    int has_begun, has_node_files, has_hosted_files;
    int is_inconsistent;
    int may_repeat; /* Another attempt may find a consistent cut. */
    /* What is being read of a stopped node. */
    struct vt_dump dump;
    struct vt_file_roots roots;
    struct vt_file_walk walk;
};

static void omit(struct creation *c, const char *name)
{
    const size_t len = strlen(c->omitted);

    if (!vt_report_selects(c->cli, name)) {
        (void)snprintf(c->omitted + len, sizeof c->omitted - len, "%s%s",
                       len > 0 ? "," : "", name);
    }
}

/* Begins the file with the node's own files, which the diff reads. */
static vt_status begin(struct creation *c, const char *node,
                       struct vt_diff *diff, struct vt_err *err)
{
    const unsigned flags =
        (vt_cli_flag(c->cli, "full") ? VT_BACKUP_FULL : 0U) |
        (c->has_hosted_files ? 0U : VT_BACKUP_NO_HOSTED_FILES);
    const vt_status status =
        vt_backup_begin(&c->writer, c->repository, node, c->omitted,
                        (uint64_t)vt_clock_wall_ms(), flags, err);

    c->has_begun = 1;
    if (c->writer.kept_bytes > 0) {
        vt_cli_note(c->cli,
                    "keeping %" PRIu64 " bytes of the interrupted backup",
                    c->writer.kept_bytes);
    }
    return status == VT_OK && c->has_node_files
               ? vt_backup_add_node_files(&c->writer, diff, err)
               : status;
}

static vt_status add_chain(struct creation *c, const char *name,
                           struct vt_backup_chain *chain, struct vt_diff *diff,
                           struct vt_err *err)
{
    struct vt_progress progress;
    vt_status status;

    (void)snprintf(chain->name, sizeof chain->name, "%s", name);
    vt_progress_begin_logged(&progress, c->cli, name, 0, "bytes");
    diff->progress = vt_report_bytes;
    diff->ctx = &progress;
    status = vt_backup_add(&c->writer, chain, c->has_hosted_files, diff, err);
    diff->ctx = NULL;
    vt_progress_end(&progress);
    vt_json_open_object(&c->chains, NULL);
    vt_json_put_text(&c->chains, "name", name);
    vt_json_put_bool(&c->chains, "hosted", chain->is_hosted);
    vt_report_put_position(&c->chains, diff->height, &diff->block);
    vt_json_put_u64(&c->chains, "bytes", diff->bytes);
    vt_json_put_u64(&c->chains, "changes", diff->changes);
    vt_json_close(&c->chains);
    return status;
}

/* Takes the outcome of a comparison of the chains. */
static vt_status judge(struct creation *c, vt_status status)
{
    if (status == VT_E_STATE && vt_cli_flag(c->cli, "allow_conflicts")) {
        return VT_OK;
    }
    c->is_inconsistent = status == VT_E_STATE;
    return status;
}

/* ---- a stopped node ------------------------------------------------------ */

static vt_status read_stopped(void *source, uint32_t space,
                              struct vt_view after, struct vt_view guess,
                              struct vt_buf *page, struct vt_err *err)
{
    struct creation *c = source;

    (void)guess;
    return space == VT_DUMP_FILES
               ? vt_file_page(&c->walk, &c->roots, after, page, err)
               : vt_dump_page(&c->dump, space, after, page, err);
}

static vt_status add_stopped(void *ctx, struct vt_stopped_chain *chain,
                             struct vt_err *err)
{
    const struct vt_node_config *config = chain->node->config;
    SCOPED_BUF genesis = VT_BUF_INIT(VT_CHAIN_SHARED_MAX);
    struct creation *c = ctx;
    struct vt_diff files = {.read = read_stopped, .source = c};
    struct vt_diff diff = files;
    vt_status status = vt_chain_config_shared_file(chain->ini, &genesis, err);

    if (status == VT_OK) {
        chain->stores.is_dry_run = 1;
        status = vt_stores_open(&chain->stores, 0, VT_STORE_COUNT, err);
    }
    if (status == VT_OK) {
        status = vt_dump_begin(&c->dump, &chain->stores.set, err);
    }
    if (status == VT_OK && !c->has_begun) {
        vt_backup_roots(config, NULL, &c->roots);
        status = begin(c, config->name, &files, err);
    }
    if (status == VT_OK) {
        struct vt_backup_chain about = {.is_hosted = chain->is_hosted,
                                        .genesis = vt_buf_view(&genesis)};

        vt_backup_roots(config, chain->name, &c->roots);
        status = add_chain(c, chain->name, &about, &diff, err);
    }
    vt_file_walk_fini(&c->walk);
    vt_dump_end(&c->dump);
    return status;
}

static void omit_stopped(struct creation *c, const struct vt_stopped *node)
{
    struct vt_chain_entry hosted[VT_CHAINS_MAX];
    const size_t count = vt_hosted_list(&node->hosted, hosted, VT_CHAINS_MAX);

    for (size_t i = 0; i < node->config->chain_count; i++) {
        omit(c, node->config->chains[i].name);
    }
    for (size_t i = 0; i < count; i++) {
        omit(c, hosted[i].name);
        vt_hosted_entry_fini(&hosted[i]);
    }
}

static vt_status from_stopped(struct creation *c, struct vt_err *err)
{
    struct vt_stopped node;
    vt_status status =
        vt_stopped_open(c->cli, vt_cli_text(c->cli, "config"), &node, err);

    if (status == VT_OK) {
        omit_stopped(c, &node);
        status = vt_stopped_each(&node, add_stopped, c, err);
    }
    vt_stopped_close(&node);
    return status;
}

/* ---- a running node ------------------------------------------------------ */

static vt_status add_running(struct creation *c, struct vt_running_chain *chain,
                             struct vt_err *err)
{
    SCOPED_BUF genesis = VT_BUF_INIT(VT_CHAIN_SHARED_MAX);
    struct vt_diff diff = {.read = vt_running_read, .source = chain};
    vt_status status =
        vt_json_get_hex(chain->session, "genesis", &genesis, err);

    if (status == VT_OK) {
        struct vt_backup_chain about = {
            .is_hosted = vt_json_bool_or(chain->session, "hosted", 0),
            .genesis = vt_buf_view(&genesis)};

        status = add_chain(c, chain->name, &about, &diff, err);
    }
    vt_running_end(chain);
    return status;
}

/* A client that sees no problems may not see all chains either. */
static void omit_running(struct creation *c, const struct vt_json *status)
{
    const struct vt_json *chains = vt_json_at(status, "chains");

    if (vt_json_at(status, "problems") == NULL) {
        omit(c, VT_ANY_CHAIN);
    }
    VT_JSON_FOR (chain, chains) {
        const char *name = vt_json_text_or(chain, "name", "");

        if (vt_chain_name_is_good(vt_view_str(name))) {
            omit(c, name);
        }
    }
}

static vt_status from_running(struct creation *c, struct vt_err *err)
{
    struct vt_running node;
    struct vt_diff files = {.read = vt_running_read_node,
                            .source = node.chains};
    vt_status status = vt_running_open(c->cli, &node, err);

    if (status == VT_OK && !node.has_files) {
        vt_cli_note(c->cli, "the node's release cannot send its files; "
                            "upgrade it, or stop it and use --config");
        c->has_node_files = c->has_hosted_files = 0;
    }
    if (status == VT_OK) {
        omit_running(c, node.status);
        status = begin(c, node.name, &files, err);
    }
    if (status == VT_OK) {
        status = judge(c, vt_running_pin(&node, err));
    }
    c->may_repeat = status == VT_OK;
    if (status == VT_OK && vt_running_has_new_chain(&node)) {
        status = vt_err_set(err, VT_E_STATE,
                            "the node has taken another chain meanwhile");
    }
    status = c->cli->exit_code == 0 ? status : VT_E_IO;
    for (size_t i = 0; status == VT_OK && i < node.count; i++) {
        status = add_running(c, &node.chains[i], err);
    }
    vt_running_close(&node);
    return status;
}

/* ---- the command --------------------------------------------------------- */

static void describe(struct creation *c)
{
    static const char *const secrets[] = {
        "node keys", "TLS keys and certificates",
        "passwords", "API tokens",
        "S3 keys",   "the node's INI with its webhook and database secrets"};
    const struct vt_backup_file *file = c->writer.series.files[0];
    const int is_full = c->writer.series.count == 1;
    struct vt_json_maker *m = &c->answer;

    vt_json_put_u64(m, "number", file->index.number);
    vt_report_put_text(m, "file", file->path);
    vt_json_put_bool(m, "full", is_full);
    vt_json_put_u64(m, "bytes", file->blob.size);
    vt_json_put_u64(m, "resumed_bytes", c->writer.kept_bytes);
    vt_json_put_bool(m, "node_files", c->has_node_files);
    vt_json_put_bool(m, "hosted_files", c->has_hosted_files);
    vt_json_open_array(m, "secrets_left_out");
    for (size_t i = 0; i < sizeof secrets / sizeof secrets[0]; i++) {
        vt_json_put_text(m, NULL, secrets[i]);
    }
    vt_json_close(m);
    vt_cli_note(c->cli,
                "wrote %s (%s, %" PRIu64 " bytes%s%s); it has no keys, "
                "certificates, passwords, tokens or node INI, so keep a copy "
                "of those",
                file->path, is_full ? "full" : "incremental", file->blob.size,
                c->has_node_files ? "" : ", without grants and cursors",
                c->has_hosted_files ? "" : ", without hosted files");
}

/* The file is compared as `backup verify` would, before it gets its name. */
static vt_status attempt(struct creation *c, struct vt_err *err)
{
    vt_status status = vt_cli_given(c->cli, "config") ? from_stopped(c, err)
                                                      : from_running(c, err);

    if (status == VT_OK) {
        status = vt_backup_finish(&c->writer, err);
    }
    if (status == VT_OK) {
        status = judge(c, vt_conflicts_of_draft(c->cli, &c->writer.series,
                                                &c->answer, err));
    }
    if (status == VT_OK) {
        status = vt_backup_commit(&c->writer, err);
    }
    if (status == VT_OK) {
        describe(c);
    }
    return status;
}

static void reset(struct creation *c, struct vt_cli *cli,
                  const struct vt_repository *repository)
{
    memset(c, 0, sizeof *c);
    c->cli = cli;
    c->repository = repository;
    c->has_node_files = !vt_cli_given(cli, "chain");
    c->has_hosted_files = !vt_cli_flag(cli, "no_hosted_files");
    vt_json_begin(&c->answer);
    vt_json_begin_array(&c->chains);
}

/* Leaves the answer with its array `chains` open. */
static void conclude(struct creation *c, vt_status status)
{
    SCOPED_JSON rows = vt_cli_made(c->cli, &c->chains);

    if (c->has_begun) {
        vt_backup_fini(&c->writer);
    }
    vt_json_open_array(&c->answer, "chains");
    for (size_t i = 0; status == VT_OK && i < vt_json_count(rows); i++) {
        vt_json_put(&c->answer, NULL, vt_json_item(rows, i));
    }
}

int vt_cmd_backup_create(struct vt_cli *cli)
{
    static const struct vt_column columns[] = {{"CHAIN", "name", 0},
                                               {"HEIGHT", "height", 1},
                                               {"BYTES READ", "bytes", 1},
                                               {"CHANGES", "changes", 1},
                                               {"LAST BLOCK", "block", 0}};
    struct vt_repository repository;
    struct vt_err err = VT_ERR_INIT;
    struct creation c;
    vt_status status = vt_report_open_repository(cli, &repository, &err);

    for (unsigned n = 1;; n++) {
        reset(&c, cli, &repository);
        status = status == VT_OK ? attempt(&c, &err) : status;
        conclude(&c, status);
        if (status != VT_E_STATE || !c.may_repeat || n == ATTEMPTS) {
            break;
        }
        vt_cli_note(cli, "%s; trying again", err.text);
        vt_json_free(vt_cli_made(cli, &c.answer));
        status = VT_OK;
    }
    vt_repository_close(&repository);
    if (status != VT_OK && c.is_inconsistent) {
        (void)vt_cli_fail(cli, VT_EXIT_FAILED, "inconsistent",
                          "%s; no backup was added. Let the node catch up with "
                          "its peers, or add --allow-conflicts",
                          err.text);
    }
    return vt_report_end(cli, status, &err, &c.answer, VT_COLUMNS(columns));
}
