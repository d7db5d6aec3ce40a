/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_verify.c - backup list and backup verify, which only read backups.
 */
#include "cli/backup/commands.h"

#include "base/utc.h"
#include "cli/backup/report.h"
#include "cli/backup/view.h"

#include <inttypes.h>

static void put_file(struct vt_json_maker *m, const struct vt_backup_file *file)
{
    const struct vt_backup_index *index = &file->index;
    SCOPED_BUF heights = VT_BUF_INIT(VT_CHAINS_MAX * 64u);
    char time[VT_UTC_SIZE];

    vt_json_put_text(m, "time",
                     vt_utc_format((int64_t)index->time_ms, 'T', time));
    vt_json_put_text(m, "node", index->node);
    vt_json_put_bool(m, "full", vt_hash_is_zero(&index->previous));
    vt_json_put_u64(m, "bytes", file->size);
    for (size_t i = 0; i < index->chain_count; i++) {
        (void)vt_buf_printf(&heights, "%s%s at %" PRIu64, i > 0 ? ", " : "",
                            index->chains[i].name, index->chains[i].height);
    }
    vt_json_put_text(m, "content", vt_buf_text(&heights));
}

int vt_cmd_backup_list(struct vt_cli *cli)
{
    static const struct vt_column columns[] = {
        {"NUMBER", "number", 1}, {"TIME", "time", 0},
        {"NODE", "node", 0},     {"FULL", "full", 0},
        {"BYTES", "bytes", 1},   {"CHAINS", "content", 0},
        {"DAMAGE", "damage", 0}};
    const char *dir = vt_cli_arg(cli, 0);
    SCOPED_BUF numbers = VT_BUF_INIT(VT_BACKUP_NUMBER_MAX);
    struct vt_err err = VT_ERR_INIT;
    const int code =
        vt_cli_check(cli, vt_backup_numbers(dir, &numbers, &err), &err);
    struct vt_json_maker m;

    vt_json_begin_array(&m);
    for (size_t at = 0; code == 0 && at < numbers.len; at += sizeof(uint64_t)) {
        struct vt_err damage = VT_ERR_INIT;
        struct vt_backup_file *file;
        uint64_t number;

        memcpy(&number, numbers.data + at, sizeof number);
        vt_json_open_object(&m, NULL);
        vt_json_put_u64(&m, "number", number);
        if (vt_backup_open(dir, number, &file, &damage) == VT_OK) {
            put_file(&m, file);
        }
        vt_report_put_text(&m, "damage", damage.text);
        vt_json_close(&m);
        vt_backup_close(file);
    }
    return vt_cli_show_rows(cli, code, &m, VT_COLUMNS(columns), "no backups");
}

static vt_status verify_chain(const struct vt_cli *cli,
                              const struct vt_series *series, const char *name,
                              struct vt_audit *audit, struct vt_err *err)
{
    struct vt_store_set stores;
    struct vt_backup_view *view = vt_backup_view_new(series, name, &stores);
    const vt_status status =
        view == NULL ? vt_err_set(err, VT_E_NOMEM, "no memory for a backup")
                     : vt_report_audit(cli, &stores, audit, err);

    vt_backup_view_free(view);
    return status;
}

int vt_cmd_backup_verify(struct vt_cli *cli)
{
    struct vt_err damage = VT_ERR_INIT;
    struct vt_err err = VT_ERR_INIT;
    struct vt_series series;
    struct vt_json_maker m;
    size_t verified = 0;
    vt_status status = vt_series_open(vt_cli_arg(cli, 0),
                                      vt_cli_u64(cli, "number"), &series, &err);
    const struct vt_backup_index *index =
        status == VT_OK ? &series.files[0]->index : NULL;

    vt_json_begin(&m);
    if (index != NULL) {
        vt_json_put_u64(&m, "number", index->number);
    }
    vt_json_open_array(&m, "chains");
    for (size_t i = 0;
         index != NULL && status == VT_OK && i < index->chain_count; i++) {
        const char *name = index->chains[i].name;
        struct vt_audit audit = {0};

        if (!vt_report_selects(cli, name)) {
            continue;
        }
        status = verify_chain(cli, &series, name, &audit, &err);
        if (vt_report_damage(&audit, &damage) != VT_OK) {
            (void)vt_err_wrap(&damage, "chain %s", name);
        }
        vt_json_open_object(&m, NULL);
        vt_json_put_text(&m, "name", name);
        vt_report_put_audit(&m, &audit);
        vt_json_close(&m);
        verified++;
    }
    if (status == VT_OK && verified == 0) {
        status = vt_report_no_chain(cli, series.files[0]->path, &err);
    } else if (status == VT_E_CORRUPT) {
        damage = err;
        status = VT_OK;
    }
    vt_series_close(&series);
    return vt_report_end_audits(cli, status, &err, &m, &damage,
                                "make a new backup with --full, or try an "
                                "earlier one with --number");
}
