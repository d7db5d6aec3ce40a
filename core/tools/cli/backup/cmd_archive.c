/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_archive.c - archive verify.
 */
#include "cli/backup/commands.h"

#include "archive/verify.h"
#include "base/bytes.h"
#include "cli/backup/report.h"
#include "cli/backup/stopped.h"
#include "cli/progress.h"

#include <dirent.h>
#include <inttypes.h>
#include <sys/stat.h>

#define LISTED_MAX 100u /* findings of each chain; all are counted */

struct run {
    struct vt_cli *cli;
    const struct vt_archive_config *config;
    struct vt_json_maker m;
    struct vt_progress progress;
    uint64_t chains, all_findings;
    uint64_t findings; /* of the current chain */
};

static void on_progress(void *ctx, uint64_t done, uint64_t total)
{
    vt_report_blocks(&((struct run *)ctx)->progress, done, total);
}

static void add_finding(struct run *run, const char *kind, const char *text)
{
    if (run->findings++ >= LISTED_MAX) {
        return;
    }
    vt_json_open_object(&run->m, NULL);
    vt_json_put_text(&run->m, "kind", kind);
    vt_report_put_text(&run->m, "message", text);
    vt_json_close(&run->m);
    vt_cli_note(run->cli, "%s: %s", kind, text);
}

static void on_damage(void *ctx, const char *text)
{
    add_finding(ctx, "damage", text);
}

static void on_gap(void *ctx, uint64_t first, uint64_t last)
{
    char text[96];

    (void)snprintf(text, sizeof text,
                   "blocks %" PRIu64 " to %" PRIu64 " were never archived",
                   first, last);
    add_finding(ctx, "gap", text);
}

static vt_status verify_chain(struct run *run, const char *name,
                              const struct vt_hash *id, struct vt_err *err)
{
    const struct vt_verify_args args = {.config = run->config,
                                        .chain_id = *id,
                                        .first_segment =
                                            vt_cli_u64(run->cli, "from"),
                                        .ctx = run,
                                        .progress = on_progress,
                                        .damage = on_damage,
                                        .gap = on_gap};
    struct vt_json_maker *m = &run->m;
    struct vt_verified found;
    vt_status status;

    run->findings = 0;
    vt_json_open_object(m, NULL);
    vt_json_put_text(m, "name", name);
    vt_json_put_hash(m, "chain_id", id);
    vt_json_open_array(m, "findings");
    vt_progress_begin_logged(&run->progress, run->cli, name, 0, "objects");
    status = vt_archive_verify(&args, &found, err);
    vt_progress_end(&run->progress);
    if (status == VT_E_NOTFOUND) {
        add_finding(run, "gap", "the archive has no blocks of this chain");
        status = VT_OK;
    }
    vt_json_close(m);
    vt_json_put_u64(m, "finding_count", run->findings);
    vt_json_put_u64(m, "segments", found.segments);
    vt_json_put_u64(m, "snapshots", found.snapshots);
    vt_json_put_u64(m, "blocks", found.blocks);
    vt_json_put_u64(m, "txs", found.txs);
    vt_json_put_u64(m, "first_height", found.first_height);
    vt_json_put_u64(m, "last_height", found.last_height);
    vt_json_put_hash(m, "last_id", &found.last_id);
    vt_json_close(m);
    run->chains++;
    run->all_findings += run->findings;
    return status;
}

/* Returns VT_E_NOTFOUND if the text is no id. */
static vt_status verify_id(struct run *run, const char *text,
                           struct vt_err *err)
{
    struct vt_hash id;
    char name[13];

    if (vt_hex_decode(text, strlen(text), id.b, sizeof id.b) != 0) {
        return vt_err_set(err, VT_E_NOTFOUND,
                          "--chain-id needs 64 hexadecimal digits, as "
                          "`vtchain chain status --json` prints them");
    }
    vt_hex_encode(id.b, sizeof name / 2, name);
    return verify_chain(run, name, &id, err);
}

static vt_status verify_folder(struct run *run, struct vt_err *err)
{
    DIR *folder = opendir(run->config->folder);
    const struct dirent *entry;
    vt_status status = VT_OK;

    if (folder == NULL) {
        return vt_err_set(err, VT_E_IO, "%s cannot be listed",
                          run->config->folder);
    }
    while (status == VT_OK && (entry = readdir(folder)) != NULL) {
        status = verify_id(run, entry->d_name, err);
        status = status == VT_E_NOTFOUND ? VT_OK : status;
    }
    (void)closedir(folder);
    return status;
}

static vt_status verify_named(struct run *run, struct vt_stopped *node,
                              const char *name, struct vt_err *err)
{
    struct vt_stopped_chain chain;
    struct vt_setup *setup = NULL;
    struct vt_hash params;
    struct vt_hash id;
    vt_status status;

    if (!vt_report_selects(run->cli, name)) {
        return VT_OK;
    }
    vt_stopped_chain_init(node, name, &chain);
    status = vt_stopped_setup(&chain, chain.ini, &setup, err);
    if (status == VT_OK) {
        status = vt_setup_id(setup, &id, &params, err);
    }
    vt_setup_free(setup);
    return status == VT_OK ? verify_chain(run, name, &id, err) : status;
}

/* A bucket cannot be listed, so the node's chains give the ids. */
static vt_status verify_node(struct run *run, const char *path,
                             struct vt_err *err)
{
    struct vt_chain_entry hosted[VT_CHAINS_MAX];
    struct vt_stopped node;
    vt_status status = vt_stopped_open_unlocked(run->cli, path, &node, err);
    const size_t count =
        status == VT_OK ? vt_hosted_list(&node.hosted, hosted, VT_CHAINS_MAX)
                        : 0;

    for (size_t i = 0; status == VT_OK && i < node.config->chain_count; i++) {
        status = verify_named(run, &node, node.config->chains[i].name, err);
    }
    for (size_t i = 0; i < count; i++) {
        if (status == VT_OK) {
            status = verify_named(run, &node, hosted[i].name, err);
        }
        vt_hosted_entry_fini(&hosted[i]);
    }
    vt_stopped_close(&node);
    return status;
}

static vt_status verify_all(struct run *run, const char *source,
                            struct vt_err *err)
{
    const char *id = vt_cli_text(run->cli, "chain_id");
    const struct vt_archive_config folder = {.folder =
                                                 (char *)(uintptr_t)source};
    struct vt_node_config *config = NULL;
    struct stat info;
    vt_status status = VT_OK;

    if (vt_cli_u64(run->cli, "from") > 0 && id[0] == '\0' &&
        vt_cli_text(run->cli, "chain")[0] == '\0') {
        return vt_err_set(err, VT_E_INVALID,
                          "--from counts the segments of one chain; add "
                          "--chain or --chain-id");
    }
    run->config = &folder;
    if (stat(source, &info) != 0 || !S_ISDIR(info.st_mode)) {
        status = vt_node_config_load(source, &config, err);
        run->config = config != NULL ? &config->archive : &folder;
    } else if (vt_cli_given(run->cli, "chain")) {
        status = vt_err_set(err, VT_E_INVALID,
                            "a folder has no names of chains; give the node's "
                            "INI, or --chain-id");
    }
    if (config != NULL && config->archive.folder[0] == '\0' &&
        config->archive.s3[0] == '\0') {
        status = vt_err_set(err, VT_E_INVALID, "%s has no [archive]", source);
    }
    if (status == VT_OK) {
        status = id[0] != '\0'    ? verify_id(run, id, err)
                 : config == NULL ? verify_folder(run, err)
                                  : verify_node(run, source, err);
    }
    run->config = NULL;
    vt_node_config_free(config);
    return status;
}

int vt_cmd_archive_verify(struct vt_cli *cli)
{
    static const struct vt_column columns[] = {
        {"CHAIN", "name", 0},          {"FROM", "first_height", 1},
        {"TO", "last_height", 1},      {"SEGMENTS", "segments", 1},
        {"SNAPSHOTS", "snapshots", 1}, {"FINDINGS", "finding_count", 1},
        {"LAST BLOCK", "last_id", 0}};
    const char *source = vt_cli_arg(cli, 0);
    struct vt_err err = VT_ERR_INIT;
    struct run run = {.cli = cli};
    vt_status status;

    vt_json_begin(&run.m);
    vt_json_open_array(&run.m, "chains");
    status = verify_all(&run, source, &err);
    if (status == VT_OK && run.chains == 0) {
        status = vt_report_no_chain(cli, source, &err);
    } else if (status == VT_OK && run.all_findings > 0) {
        (void)vt_cli_fail(cli, VT_EXIT_FAILED, "damaged",
                          "the archive is damaged or incomplete; put the named "
                          "objects back from a copy, and keep the blocks of "
                          "each gap on another node");
    }
    return vt_report_end(cli, status, &err, &run.m, VT_COLUMNS(columns));
}
