/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_verify.c - backup list and backup verify, which only read backups.
 */
#include "cli/backup/commands.h"

#include "base/bytes.h"
#include "base/utc.h"
#include "chain/file_dump.h"
#include "cli/backup/conflicts.h"
#include "cli/backup/policy_files.h"
#include "cli/backup/report.h"
#include "cli/backup/view.h"
#include "cli/progress.h"

#include <inttypes.h>

#define SHORT_ID_LEN 4U /* bytes */

/* ---- backup list --------------------------------------------------------- */

static void put_summary(struct vt_json_maker *m, const char *key,
                        const struct vt_backup_index *index, int has_ids)
{
    SCOPED_BUF text = VT_BUF_INIT((size_t)VT_CHAINS_MAX * 80);
    char id[2 * SHORT_ID_LEN + 1];

    for (size_t i = 0; i < index->chain_count; i++) {
        const struct vt_backup_chain *chain = &index->chains[i];

        (void)vt_buf_printf(&text, "%s%s at %" PRIu64, i > 0 ? ", " : "",
                            chain->name, chain->height);
        if (has_ids && !vt_hash_is_zero(&chain->block)) {
            vt_hex_encode(chain->block.b, SHORT_ID_LEN, id);
            (void)vt_buf_printf(&text, " (%s)", id);
        }
    }
    vt_json_put_text(m, key, vt_buf_text(&text));
}

static void put_file(struct vt_json_maker *m, const struct vt_backup_file *file)
{
    const struct vt_backup_index *index = &file->index;
    char time[VT_UTC_SIZE];

    vt_json_put_text(m, "time",
                     vt_utc_format((int64_t)index->time_ms, 'T', time));
    vt_json_put_text(m, "node", index->node);
    vt_json_put_bool(m, "full", vt_hash_is_zero(&index->previous));
    vt_json_put_u64(m, "format", index->version);
    vt_json_put_u64(m, "bytes", file->blob.size);
    put_summary(m, "content", index, 0);
    put_summary(m, "positions", index, 1);
    vt_json_open_array(m, "chains");
    for (size_t i = 0; i < index->chain_count; i++) {
        vt_json_open_object(m, NULL);
        vt_json_put_text(m, "name", index->chains[i].name);
        vt_report_put_position(m, index->chains[i].height,
                               &index->chains[i].block);
        vt_json_close(m);
    }
    vt_json_close(m);
}

/* The catalog on S3 also has the backups that were deleted. */
static void put_backup(struct vt_json_maker *m,
                       const struct vt_repository *repository, uint64_t number)
{
    struct vt_err damage = VT_ERR_INIT;
    struct vt_backup_file *file;
    const vt_status status = vt_backup_open(repository, number, &file, &damage);

    if (status != VT_E_NOTFOUND || repository->bucket == NULL) {
        vt_json_open_object(m, NULL);
        vt_json_put_u64(m, "number", number);
        if (status == VT_OK) {
            put_file(m, file);
        }
        vt_report_put_text(m, "damage", damage.text);
        vt_json_close(m);
    }
    vt_backup_close(file);
}

int vt_cmd_backup_list(struct vt_cli *cli)
{
    static const struct vt_column columns[] = {
        {"NUMBER", "number", 1}, {"TIME", "time", 0},
        {"NODE", "node", 0},     {"FULL", "full", 0},
        {"BYTES", "bytes", 1},   {"CHAINS", "positions", 0},
        {"DAMAGE", "damage", 0}};
    SCOPED_BUF numbers = VT_BUF_INIT(VT_BACKUP_NUMBER_MAX);
    struct vt_repository repository;
    struct vt_err err = VT_ERR_INIT;
    vt_status status = vt_report_open_repository(cli, &repository, &err);
    struct vt_json_maker m;
    uint64_t number;

    if (status == VT_OK) {
        status = vt_backup_numbers(&repository, &numbers, &err);
    }
    vt_json_begin_array(&m);
    for (size_t at = 0; status == VT_OK && at < numbers.len;
         at += sizeof number) {
        memcpy(&number, numbers.data + at, sizeof number);
        put_backup(&m, &repository, number);
    }
    vt_repository_close(&repository);
    return vt_cli_show_rows(cli, vt_cli_check(cli, status, &err), &m,
                            VT_COLUMNS(columns), "no backups");
}

/* ---- backup verify ------------------------------------------------------- */

struct verification {
    struct vt_cli *cli;
    struct vt_series series;
    struct vt_json_maker answer, chains;
    struct vt_err damage; /* the last one that was found */
    struct vt_progress progress;
    uint64_t files, file_bytes;
    int lists_policies;
};

static vt_status count_part(void *sink, uint32_t space,
                            const struct vt_dump_record *record,
                            struct vt_err *err)
{
    static const struct vt_file_roots any;
    struct verification *v = sink;
    struct vt_file_key key;

    (void)space;
    if (!vt_file_key_parse(&any, record->key, &key)) {
        return vt_err_set(err, VT_E_CORRUPT, "a file has a malformed name");
    }
    if (v->lists_policies) {
        vt_policy_list(v->cli, &key, record, &v->answer);
    }
    v->files += key.part == 0;
    v->file_bytes += record->value.len;
    vt_progress_update(&v->progress, v->file_bytes);
    return VT_OK;
}

/* Reading a page checks it. */
static void verify_files(struct verification *v, const char *chain)
{
    struct vt_err why = VT_ERR_INIT;
    vt_status status;

    v->lists_policies = strcmp(chain, VT_NODE_FILES) == 0;
    vt_progress_begin_logged(&v->progress, v->cli, "files", 0, "bytes");
    status = vt_backup_each_part(&v->series, chain, count_part, v, &why);
    vt_progress_end(&v->progress);
    if (status != VT_OK) {
        (void)vt_err_set(&v->damage, status, "files: %s", why.text);
    }
}

static vt_status verify_chain(struct verification *v,
                              const struct vt_backup_chain *chain,
                              struct vt_err *err)
{
    struct vt_audit audit = {0};
    struct vt_store_set stores;
    struct vt_backup_view *view =
        vt_backup_view_new(&v->series, chain->name, &stores);
    const vt_status status =
        view == NULL ? vt_err_set(err, VT_E_NOMEM, "no memory for a backup")
                     : vt_report_audit(v->cli, &stores, &audit, err);

    vt_backup_view_free(view);
    if (status == VT_OK && audit.log.code == VT_OK && audit.height > 0 &&
        v->series.files[0]->index.version >= 2 &&
        (audit.height != chain->height ||
         !vt_hash_eq(&audit.block, &chain->block))) {
        (void)vt_err_set(&audit.log, VT_E_CORRUPT,
                         "its last block is not the one that the index names");
    }
    if (vt_report_damage(&audit, &v->damage) != VT_OK) {
        (void)vt_err_wrap(&v->damage, "chain %s", chain->name);
    }
    verify_files(v, chain->name);
    vt_json_open_object(&v->chains, NULL);
    vt_json_put_text(&v->chains, "name", chain->name);
    vt_report_put_audit(&v->chains, &audit);
    vt_json_close(&v->chains);
    return status;
}

static vt_status compare_chains(struct verification *v, struct vt_err *err)
{
    const vt_status status =
        vt_conflicts_of_backup(v->cli, &v->series, &v->answer, err);

    if (status == VT_E_STATE) {
        (void)vt_cli_fail(v->cli, VT_EXIT_FAILED, "inconsistent",
                          "%s; make a new backup, or try another one with "
                          "--number",
                          err->text);
    }
    return status;
}

static vt_status verify(struct verification *v, struct vt_err *err)
{
    const struct vt_backup_file *file = v->series.files[0];
    const int is_whole_node = !vt_cli_given(v->cli, "chain");
    vt_status status = VT_OK;
    size_t verified = 0;

    vt_json_put_u64(&v->answer, "number", file->index.number);
    if (is_whole_node) {
        vt_json_open_array(&v->answer, "policy_files");
        verify_files(v, VT_NODE_FILES);
        vt_json_close(&v->answer);
    }
    for (size_t i = 0; status == VT_OK && i < file->index.chain_count; i++) {
        if (vt_report_selects(v->cli, file->index.chains[i].name)) {
            status = verify_chain(v, &file->index.chains[i], err);
            verified++;
        }
    }
    vt_json_put_u64(&v->answer, "files", v->files);
    vt_json_put_u64(&v->answer, "file_bytes", v->file_bytes);
    if (status == VT_OK && verified == 0) {
        return vt_report_no_chain(v->cli, file->path, err);
    }
    return status == VT_OK && is_whole_node && v->damage.code == VT_OK
               ? compare_chains(v, err)
               : status;
}

int vt_cmd_backup_verify(struct vt_cli *cli)
{
    struct verification v = {.cli = cli, .damage = VT_ERR_INIT};
    struct vt_err err = VT_ERR_INIT;
    vt_status status = vt_report_open_series(cli, &v.series, &err);
    SCOPED_JSON rows = NULL;

    vt_json_begin(&v.answer);
    vt_json_begin_array(&v.chains);
    status = status == VT_OK ? verify(&v, &err) : status;
    if (status == VT_E_CORRUPT) {
        v.damage = err;
        status = VT_OK;
    }
    vt_series_close(&v.series);
    rows = vt_cli_made(cli, &v.chains);
    vt_json_open_array(&v.answer, "chains");
    VT_JSON_FOR (row, rows) {
        vt_json_put(&v.answer, NULL, row);
    }
    return vt_report_end_audits(cli, status, &err, &v.answer, &v.damage,
                                "make a new backup with --full, or try an "
                                "earlier one with --number");
}
