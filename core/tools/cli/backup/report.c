/* SPDX-License-Identifier: Apache-2.0
 *
 * report.c - see report.h.
 */
#include "cli/backup/report.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/utf8.h"
#include "cli/progress.h"

vt_status vt_report_open_repository(const struct vt_cli *cli,
                                    struct vt_repository *out,
                                    struct vt_err *err)
{
    return vt_repository_open(
        out, vt_cli_arg(cli, 0), vt_cli_text(cli, "s3_region"),
        vt_cli_text(cli, "s3_credentials"), vt_cli_text(cli, "s3_ca"), err);
}

vt_status vt_report_open_series(const struct vt_cli *cli, struct vt_series *out,
                                struct vt_err *err)
{
    struct vt_repository *repository = vt_alloc(sizeof *repository);
    vt_status status;

    *out = (struct vt_series){0};
    if (repository == NULL) {
        (void)vt_err_set(err, VT_E_NOMEM, "no memory for a backup");
        return VT_E_NOMEM;
    }
    status = vt_report_open_repository(cli, repository, err);
    if (status == VT_OK) {
        status =
            vt_series_open(repository, vt_cli_u64(cli, "number"), out, err);
    }
    out->owned = repository;
    return status;
}

int vt_report_selects(const struct vt_cli *cli, const char *name)
{
    const char *wanted = vt_cli_text(cli, "chain");

    return wanted[0] == '\0' || strcmp(wanted, name) == 0;
}

vt_status vt_report_no_chain(const struct vt_cli *cli, const char *where,
                             struct vt_err *err)
{
    const char *wanted = vt_cli_text(cli, "chain");

    return vt_err_set(err, VT_E_NOTFOUND, "%s has no data of %s%s", where,
                      wanted[0] == '\0' ? "any chain" : "chain ", wanted);
}

void vt_report_bytes(void *ctx, uint64_t bytes)
{
    vt_progress_update(ctx, bytes);
}

void vt_report_blocks(void *ctx, uint64_t done, uint64_t total)
{
    struct vt_progress *progress = ctx;

    progress->total = total;
    vt_progress_update(progress, done);
}

vt_status vt_report_audit(const struct vt_cli *cli,
                          const struct vt_store_set *stores,
                          struct vt_audit *out, struct vt_err *err)
{
    struct vt_progress progress;
    vt_status status;

    vt_progress_begin_logged(&progress, cli, "checking", 0, "items");
    status = vt_audit_run(stores, vt_report_blocks, &progress, out);
    vt_progress_end(&progress);
    return status == VT_OK ? VT_OK
                           : vt_err_set(err, status, "no memory for the check");
}

vt_status vt_report_damage(const struct vt_audit *audit, struct vt_err *err)
{
    if (audit->log.code != VT_OK) {
        return vt_err_set(err, VT_E_CORRUPT, "log: %s", audit->log.text);
    }
    return audit->state.code == VT_OK
               ? VT_OK
               : vt_err_set(err, VT_E_CORRUPT, "state: %s", audit->state.text);
}

void vt_report_put_text(struct vt_json_maker *m, const char *key,
                        const char *text)
{
    char clean[PATH_MAX];

    if (text[0] == '\0') {
        vt_json_put_null(m, key);
        return;
    }
    vt_utf8_clean(vt_view_str(text), clean, sizeof clean);
    vt_json_put_text(m, key, clean);
}

void vt_report_put_position(struct vt_json_maker *m, uint64_t height,
                            const struct vt_hash *block)
{
    vt_json_put_u64(m, "height", height);
    if (vt_hash_is_zero(block)) {
        vt_json_put_null(m, "block");
    } else {
        vt_json_put_hash(m, "block", block);
    }
}

void vt_report_put_audit(struct vt_json_maker *m, const struct vt_audit *audit)
{
    vt_json_put_u64(m, "first_height", audit->first_height);
    vt_json_put_u64(m, "height", audit->height);
    if (audit->log.code == VT_OK && audit->whole_height > 0) {
        vt_json_put_hash(m, "chain_id", &audit->chain_id);
        vt_json_put_hash(m, "block", &audit->block);
    }
    if (audit->has_state) {
        vt_json_put_u64(m, "state_height", audit->state_height);
        vt_json_put_hash(m, "state_root", &audit->state_root);
    }
    vt_report_put_text(m, "log_damage", audit->log.text);
    vt_report_put_text(m, "state_damage", audit->state.text);
}

int vt_report_end(struct vt_cli *cli, vt_status status,
                  const struct vt_err *err, struct vt_json_maker *m,
                  const struct vt_column *columns, size_t count)
{
    const int code =
        cli->exit_code != 0 ? cli->exit_code : vt_cli_check(cli, status, err);
    const struct vt_json *rows;
    struct vt_json *answer;

    vt_json_close(m);
    if (cli->json) {
        return vt_cli_report(cli, code, m);
    }
    answer = vt_cli_made(cli, m);
    rows = answer == NULL ? NULL : vt_json_at(answer, "chains");
    if (vt_json_count(rows) > 0) {
        (void)vt_table_array(rows, columns, count, "", stdout);
    }
    vt_json_free(answer);
    return cli->exit_code;
}

int vt_report_end_audits(struct vt_cli *cli, vt_status status,
                         const struct vt_err *err, struct vt_json_maker *m,
                         const struct vt_err *damage, const char *cure)
{
    static const struct vt_column columns[] = {
        {"CHAIN", "name", 0},
        {"FROM", "first_height", 1},
        {"TO", "height", 1},
        {"STATE AT", "state_height", 1},
        {"LAST BLOCK", "block", 0},
        {"LOG DAMAGE", "log_damage", 0},
        {"STATE DAMAGE", "state_damage", 0}};

    if (status == VT_OK && damage->code != VT_OK) {
        (void)vt_cli_fail(cli, VT_EXIT_FAILED, "damaged", "%s; %s",
                          damage->text, cure);
    }
    return vt_report_end(cli, status, err, m, VT_COLUMNS(columns));
}
