/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_migrate.c - db migrate. The chain's INI says which stores count, so the
 * rename that replaces it is the one step that switches them.
 */
#include "cli/backup/commands.h"

#include "base/bytes.h"
#include "cli/backup/report.h"
#include "cli/backup/transfer.h"
#include "cli/plugins.h"
#include "config/ini.h"

#include <errno.h>
#include <fnmatch.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

struct migration {
    struct vt_cli *cli;
    const char *to;
    const struct vt_chain_config *old;
    struct vt_transfer transfer;
    char ini[PATH_MAX], draft[PATH_MAX + 16];
    struct vt_json_maker answer;
};

static int moves(const struct migration *m, uint32_t index)
{
    return index == VT_STORE_LOG ? m->transfer.has_log : m->transfer.has_state;
}

static vt_status choose_stores(struct migration *m, struct vt_err *err)
{
    const char *which = vt_cli_text(m->cli, "stores");
    uint32_t there = 0;

    for (uint32_t i = VT_STORE_LEDGER; i < VT_STORE_COUNT; i++) {
        there += strcmp(vt_store_plugin(m->old, i), m->to) == 0;
    }
    m->transfer.has_log =
        strcmp(which, "state") != 0 && strcmp(m->old->log_storage, m->to) != 0;
    m->transfer.has_state =
        strcmp(which, "log") != 0 && there < VT_LEDGER_COUNT;
    return m->transfer.has_state && there > 0
               ? vt_err_set(err, VT_E_UNSUPPORTED,
                            "some ledgers are in %s already; to regroup them, "
                            "make a backup, edit the INI and restore it",
                            m->to)
               : VT_OK;
}

/* ---- the new INI --------------------------------------------------------- */

static int stays_in_use(const struct migration *m, const char *plugin)
{
    int is_used = strcmp(plugin, m->to) == 0;

    for (uint32_t i = 0; i < VT_STORE_COUNT; i++) {
        is_used |=
            !moves(m, i) && strcmp(vt_store_plugin(m->old, i), plugin) == 0;
    }
    return is_used;
}

static int is_outdated(const struct migration *m,
                       const struct vt_config_row *row)
{
    const int is_chain = strcmp(row->section, "chain") == 0;

    if (fnmatch("storage.*", row->section, 0) == 0) {
        return !stays_in_use(m, strchr(row->section, '.') + 1);
    }
    if (strcmp(row->key, "storage") == 0) {
        return m->transfer.has_state &&
               (is_chain || fnmatch("ledger.*", row->section, 0) == 0);
    }
    return m->transfer.has_log && is_chain &&
           strcmp(row->key, "log_storage") == 0;
}

static unsigned long line_of(const struct vt_config_row *row)
{
    const char *colon = strrchr(row->where, ':');

    return colon == NULL ? 0 : strtoul(colon + 1, NULL, 10);
}

/* Outdated rows become comments and new ones are appended, so that everything
 * else stays as the operator wrote it. */
static void rewrite(const struct migration *m, const char *text,
                    struct vt_buf *out)
{
    const struct vt_config_row *row = m->old->sections.rows;
    const char *options = vt_cli_rows(m->cli);

    for (unsigned long line = 1; *text != '\0'; line++) {
        const size_t len = strcspn(text, "\n");
        int is_comment = 0;

        for (; row != NULL && line_of(row) <= line; row = row->next) {
            is_comment = line_of(row) == line && is_outdated(m, row);
        }
        (void)vt_buf_printf(out, "%s%.*s\n", is_comment ? "; " : "", (int)len,
                            text);
        text += len + (text[len] == '\n');
    }
    (void)vt_buf_printf(out, "\n; Set by `vtchain db migrate`.\n[chain]\n");
    if (m->transfer.has_log) {
        (void)vt_buf_printf(out, "log_storage = %s\n", m->to);
    }
    if (m->transfer.has_state) {
        (void)vt_buf_printf(out, "storage = %s\n", m->to);
    }
    if (options[0] != '\0') {
        (void)vt_buf_printf(out, "[storage.%s]\n%s\n", m->to, options);
    }
}

static vt_status choose_path(struct migration *m, const char *old,
                             struct vt_err *err)
{
    if (!vt_cli_given(m->cli, "ini_out")) {
        return realpath(old, m->ini) != NULL
                   ? VT_OK
                   : vt_err_set(err, VT_E_IO, "%s: %s", old, strerror(errno));
    }
    (void)snprintf(m->ini, sizeof m->ini, "%s", vt_cli_text(m->cli, "ini_out"));
    return access(m->ini, F_OK) != 0
               ? VT_OK
               : vt_err_set(err, VT_E_INVALID,
                            "%s exists; give --ini-out a new file", m->ini);
}

static vt_status write_draft(struct migration *m, const char *old,
                             struct vt_err *err)
{
    SCOPED_BUF text = VT_BUF_INIT(VT_INI_FILE_MAX);
    SCOPED_BUF draft = VT_BUF_INIT(VT_INI_FILE_MAX);
    struct stat info;
    int error = stat(old, &info) == 0 ? vt_file_read(old, &text) : errno;

    (void)snprintf(m->draft, sizeof m->draft, "%s.migrating", m->ini);
    (void)unlink(m->draft);
    if (error == 0) {
        rewrite(m, vt_buf_text(&text), &draft);
        error = draft.failed != VT_OK
                    ? EFBIG
                    : vt_file_create(m->draft, vt_buf_view(&draft),
                                     info.st_mode & 0777);
    }
    return error == 0 ? VT_OK
                      : vt_err_set(err, VT_E_IO,
                                   "%s: %s; --ini-out writes it elsewhere",
                                   m->draft, strerror(error));
}

static vt_status check_draft(const struct migration *m,
                             const struct vt_stopped_chain *chain,
                             const struct vt_setup *setup, struct vt_err *err)
{
    int is_right = vt_view_eq(vt_buf_view(&setup->canonical),
                              vt_buf_view(&chain->setup->canonical));

    for (uint32_t i = 0; i < VT_STORE_COUNT; i++) {
        is_right &=
            strcmp(vt_store_plugin(setup->config, i),
                   moves(m, i) ? m->to : vt_store_plugin(m->old, i)) == 0;
        if (moves(m, i) && vt_stopped_is_volatile(setup, i)) {
            return vt_err_set(err, VT_E_INVALID,
                              "%s keeps nothing on disk; choose another plugin",
                              m->to);
        }
    }
    return is_right ? VT_OK
                    : vt_err_set(err, VT_E_INVALID,
                                 "the new INI would change more than the "
                                 "storage; check --to and --options");
}

/* ---- moving -------------------------------------------------------------- */

static vt_status check_source(struct migration *m,
                              struct vt_stopped_chain *chain,
                              struct vt_err *err)
{
    struct vt_audit audit;
    vt_status status = vt_stores_open(&chain->stores, 0, VT_STORE_COUNT, err);

    m->transfer.from = chain->stores.set;
    if (status == VT_OK) {
        status = vt_report_audit(m->cli, &chain->stores.set, &audit, err);
    }
    if (status == VT_OK) {
        status = vt_report_damage(&audit, err);
    }
    return status == VT_E_CORRUPT
               ? vt_err_wrap(err, "run `vtchain db repair` first")
               : status;
}

static vt_status switch_over(struct migration *m,
                             struct vt_stopped_chain *chain, struct vt_err *err)
{
    vt_status status;

    vt_stores_close(&chain->stores);
    status = vt_stopped_install(chain, err);
    if (status == VT_OK) {
        status = vt_move_durably(m->draft, m->ini, err);
    }
    if (status == VT_OK && vt_cli_given(m->cli, "ini_out")) {
        vt_cli_note(m->cli,
                    "put %s in place of %s before you start the node; until "
                    "then it uses the old stores",
                    m->ini, chain->ini);
        return VT_OK;
    }
    for (uint32_t i = 0; i < VT_STORE_COUNT && status == VT_OK; i++) {
        char name[VT_STORE_NAME_SIZE];

        if (moves(m, i)) {
            status = vt_stopped_set_aside(chain, vt_store_name(m->old, i, name),
                                          err);
        }
    }
    return status;
}

static vt_status move_stores(struct migration *m,
                             struct vt_stopped_chain *chain, struct vt_err *err)
{
    struct vt_setup *setup = NULL;
    vt_status status = choose_path(m, chain->ini, err);

    if (status != VT_OK) {
        return status;
    }
    status = write_draft(m, chain->ini, err);
    if (status == VT_OK) {
        status = vt_stopped_setup(chain, m->draft, &setup, err);
    }
    m->transfer.setup = setup;
    status = status == VT_OK ? check_draft(m, chain, setup, err) : status;
    status = status == VT_OK ? check_source(m, chain, err) : status;
    if (status == VT_OK) {
        status = vt_transfer_run(&m->transfer, chain, err);
    }
    status = status == VT_OK ? switch_over(m, chain, err) : status;
    (void)unlink(m->draft);
    vt_setup_free(setup);
    return status;
}

static vt_status migrate(void *ctx, struct vt_stopped_chain *chain,
                         struct vt_err *err)
{
    struct migration *m = ctx;
    vt_status status;
    int is_needed;

    m->old = chain->setup->config;
    status = choose_stores(m, err);
    is_needed = m->transfer.has_log || m->transfer.has_state;
    if (status == VT_OK && is_needed) {
        status = move_stores(m, chain, err);
    }
    if (status == VT_OK) {
        vt_json_open_object(&m->answer, NULL);
        vt_json_put_text(&m->answer, "name", chain->name);
        vt_json_put_text(&m->answer, "result",
                         is_needed ? "migrated" : "unchanged");
        vt_json_put_u64(&m->answer, "records", m->transfer.records);
        vt_report_put_text(&m->answer, "ini", m->ini);
        vt_report_put_text(&m->answer, "replaced", chain->replaced);
        vt_json_close(&m->answer);
    }
    return status;
}

int vt_cmd_db_migrate(struct vt_cli *cli)
{
    static const struct vt_column columns[] = {{"CHAIN", "name", 0},
                                               {"RESULT", "result", 0},
                                               {"RECORDS", "records", 1},
                                               {"NEW INI", "ini", 0},
                                               {"OLD DATA", "replaced", 0}};
    struct migration m = {.cli = cli, .to = vt_cli_text(cli, "to")};
    struct vt_err err = VT_ERR_INIT;
    struct vt_stopped node;
    vt_status status = vt_stopped_open(cli, vt_cli_arg(cli, 0), &node, &err);

    vt_json_begin(&m.answer);
    vt_json_open_array(&m.answer, "chains");
    if (status == VT_OK) {
        status = vt_stopped_each(&node, migrate, &m, &err);
    }
    vt_stopped_close(&node);
    return vt_report_end(cli, status, &err, &m.answer, VT_COLUMNS(columns));
}
