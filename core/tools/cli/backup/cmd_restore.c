/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_restore.c - backup restore. It never touches a vote record: the mark in
 * the restored log makes the node compare the two and pause.
 */
#include "cli/backup/commands.h"

#include "cli/backup/report.h"
#include "cli/backup/restore_files.h"
#include "cli/backup/transfer.h"
#include "cli/backup/view.h"
#include "cli/plugins.h"

#include <unistd.h>

struct restore {
    struct vt_stopped node;
    struct vt_series series;
    struct vt_json_maker answer;
};

static vt_status check_target(const struct vt_stopped_chain *chain,
                              const struct vt_backup_chain *saved,
                              struct vt_err *err)
{
    if (chain->is_hosted && !saved->is_hosted) {
        return vt_err_set(err, VT_E_NOTFOUND,
                          "it is not in [chains] of %s; add it, or restore the "
                          "others with --chain",
                          chain->node->config->path);
    }
    if (!vt_cli_flag(chain->node->cli, "replace") &&
        (vt_stopped_has(chain, VT_LOG_FOLDERS) ||
         vt_stopped_has(chain, VT_STATE_FOLDERS))) {
        return vt_err_set(err, VT_E_STATE,
                          "%s has data; --replace sets it aside", chain->dir);
    }
    return VT_OK;
}

/* The node adds its own limits, as when it takes a subchain at run time. */
static vt_status host(const struct vt_stopped_chain *chain,
                      struct vt_view genesis, struct vt_err *err)
{
    struct vt_setup *setup = NULL;
    struct vt_chain_entry entry = {0};
    struct vt_hash id;
    struct vt_hash params;
    struct vt_hosted_ask ask = {.name = chain->name,
                                .chain = &id,
                                .params = &params,
                                .ini = genesis,
                                .host_name = "vtchain",
                                .registry = chain->node->registry};
    vt_status status =
        vt_cli_setup(ask.registry, chain->ini, genesis, &setup, err);

    if (status == VT_OK) {
        ask.parent = setup->config->parent;
        status = vt_setup_id(setup, &id, &params, err);
    }
    if (status == VT_OK) {
        status = vt_hosted_install(&chain->node->hosted, &ask, &entry, err);
    }
    vt_hosted_entry_fini(&entry);
    vt_setup_free(setup);
    return status;
}

static vt_status provide_ini(const struct vt_stopped_chain *chain,
                             struct vt_view genesis, struct vt_err *err)
{
    char draft[PATH_MAX + 16];
    int error;

    if (access(chain->ini, F_OK) == 0) {
        return VT_OK;
    }
    if (chain->is_hosted) {
        return host(chain, genesis, err);
    }
    /* A second attempt would take half an INI for the operator's own. */
    (void)snprintf(draft, sizeof draft, "%s.restoring", chain->ini);
    (void)unlink(draft);
    error = vt_file_create(draft, genesis, 0644);
    if (error != 0) {
        return vt_err_set(err, VT_E_IO, "%s: %s", chain->ini, strerror(error));
    }
    if (vt_move_durably(draft, chain->ini, err) != VT_OK) {
        return VT_E_IO;
    }
    vt_cli_note(chain->node->cli,
                "wrote %s, with default settings for storage and limits",
                chain->ini);
    return VT_OK;
}

static vt_status replace_stores(struct vt_stopped_chain *chain,
                                struct vt_transfer *transfer,
                                struct vt_err *err)
{
    vt_status status = vt_transfer_run(transfer, chain, err);

    if (status == VT_OK) {
        status = vt_stopped_set_aside(chain, VT_LOG_FOLDERS, err);
    }
    if (status == VT_OK) {
        status = vt_stopped_set_aside(chain, VT_STATE_FOLDERS, err);
    }
    return status == VT_OK ? vt_stopped_install(chain, err) : status;
}

static vt_status restore_from(struct restore *r, struct vt_stopped_chain *chain,
                              const struct vt_backup_chain *saved,
                              struct vt_transfer *transfer, struct vt_err *err)
{
    struct vt_audit audit;
    vt_status status =
        vt_report_audit(r->node.cli, &transfer->from, &audit, err);

    if (status == VT_OK && vt_report_damage(&audit, err) != VT_OK) {
        return vt_err_wrap(err, "the backup is damaged");
    }
    status = status == VT_OK ? provide_ini(chain, saved->genesis, err) : status;
    status = status == VT_OK ? vt_stopped_load(chain, err) : status;
    if (status != VT_OK) {
        return status;
    }
    transfer->setup = chain->setup;
    transfer->has_log = !vt_stopped_is_volatile(chain->setup, VT_STORE_LOG);
    transfer->has_state = 1;
    status = vt_audit_parameters(&transfer->from.at[VT_STORE_LOG],
                                 vt_buf_view(&chain->setup->canonical), err);
    if (status == VT_OK && transfer->has_log) {
        status = replace_stores(chain, transfer, err);
    }
    if (status == VT_OK) {
        vt_json_open_object(&r->answer, NULL);
        vt_json_put_text(&r->answer, "name", chain->name);
        vt_json_put_text(&r->answer, "result",
                         transfer->has_log ? "restored" : "log_in_memory");
        vt_json_put_u64(&r->answer, "height", audit.height);
        vt_report_put_text(&r->answer, "replaced", chain->replaced);
        vt_json_close(&r->answer);
    }
    return status;
}

static vt_status restore_chain(struct restore *r,
                               struct vt_stopped_chain *chain,
                               const struct vt_backup_chain *saved,
                               struct vt_err *err)
{
    struct vt_transfer transfer = {.is_restore = 1};
    struct vt_backup_view *view =
        vt_backup_view_new(&r->series, chain->name, &transfer.from);
    vt_status status =
        view == NULL ? vt_err_set(err, VT_E_NOMEM, "no memory for a backup")
                     : restore_from(r, chain, saved, &transfer, err);

    status = vt_backup_view_explain(view, status, err);
    vt_backup_view_free(view);
    return status;
}

static vt_status each_chain(struct restore *r, int only_checks,
                            struct vt_err *err)
{
    const struct vt_backup_file *file = r->series.files[0];
    size_t selected = 0;

    for (size_t i = 0; i < file->index.chain_count; i++) {
        const struct vt_backup_chain *saved = &file->index.chains[i];
        struct vt_stopped_chain chain;
        vt_status status;

        if (!vt_report_selects(r->node.cli, saved->name)) {
            continue;
        }
        vt_stopped_chain_init(&r->node, saved->name, &chain);
        status = only_checks ? check_target(&chain, saved, err)
                             : restore_chain(r, &chain, saved, err);
        vt_stopped_chain_fini(&chain);
        if (status != VT_OK) {
            (void)vt_err_wrap(err, "chain %s", saved->name);
            return status;
        }
        selected++;
    }
    return selected > 0 ? VT_OK
                        : vt_report_no_chain(r->node.cli, file->path, err);
}

int vt_cmd_backup_restore(struct vt_cli *cli)
{
    static const struct vt_column columns[] = {{"CHAIN", "name", 0},
                                               {"RESULT", "result", 0},
                                               {"HEIGHT", "height", 1},
                                               {"OLD DATA", "replaced", 0}};
    struct restore r = {.node.lock_fd = -1};
    struct vt_err err = VT_ERR_INIT;
    vt_status status = vt_report_open_series(cli, &r.series, &err);

    if (status == VT_E_CORRUPT) {
        (void)vt_err_wrap(&err, "copy the backup again, or choose an earlier "
                                "one with --number");
    }
    vt_json_begin(&r.answer);
    if (status == VT_OK) {
        vt_json_put_u64(&r.answer, "number", r.series.files[0]->index.number);
        status = vt_stopped_open(cli, vt_cli_arg(cli, 1), &r.node, &err);
    }
    status = status == VT_OK ? each_chain(&r, 1, &err) : status;
    if (status == VT_OK) {
        status = vt_restore_files(&r.node, &r.series, &r.answer, &err);
    }
    vt_json_open_array(&r.answer, "chains");
    status = status == VT_OK ? each_chain(&r, 0, &err) : status;
    if (status == VT_OK) {
        vt_cli_note(cli, "a validator will pause its voting until it cannot "
                         "contradict its earlier votes; `vtchain chain status` "
                         "shows what it waits for");
    }
    vt_stopped_close(&r.node);
    vt_series_close(&r.series);
    return vt_report_end(cli, status, &err, &r.answer, VT_COLUMNS(columns));
}
