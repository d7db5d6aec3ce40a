/* SPDX-License-Identifier: Apache-2.0
 *
 * policy_files.c - see policy_files.h.
 */
#include "cli/backup/policy_files.h"

#include "api/grants.h"
#include "base/bytes.h"
#include "base/file.h"
#include "base/utf8.h"
#include "chain/recovery.h"
#include "cli/backup/report.h"
#include "cli/common.h"
#include "cli/scoped.h"
#include "plugin/retired.h"

#include <unistd.h>

#define GRANTS_ROOT "grants"
#define RECOVERIES_ROOT "recoveries"

/* ---- listing ------------------------------------------------------------- */

static int is_in(const struct vt_dump_record *record, const char *prefix)
{
    return strncmp((const char *)record->key.ptr, prefix, strlen(prefix)) == 0;
}

/* Gives "" for a file that is no valid grant. */
static void read_rights(const char *file, struct vt_view text,
                        char out[VT_GRANT_RIGHTS_MAX + 1])
{
    struct vt_err unused = VT_ERR_INIT;
    struct vt_grant grant = {0};

    out[0] = '\0';
    if (vt_grant_of_filename(file, &grant) &&
        vt_grant_parse(file, text, &grant, &unused) == VT_OK) {
        vt_utf8_clean(vt_view_str(grant.rights), out, VT_GRANT_RIGHTS_MAX + 1);
    }
}

void vt_policy_list(const struct vt_cli *cli, const struct vt_file_key *key,
                    const struct vt_dump_record *record,
                    struct vt_json_maker *m)
{
    const int is_grant = is_in(record, GRANTS_ROOT "/");
    const bool is_retired = is_in(record, VT_RETIRED "/");
    char rights[VT_GRANT_RIGHTS_MAX + 1];
    char file[NAME_MAX + 1];

    if (key->part != 0 ||
        !(is_grant || is_retired || is_in(record, RECOVERIES_ROOT "/"))) {
        return;
    }
    vt_utf8_clean(vt_view_str(key->path), file, sizeof file);
    vt_json_open_object(m, NULL);
    vt_json_put_text(m, "folder",
                     is_grant     ? GRANTS_ROOT
                     : is_retired ? VT_RETIRED
                                  : RECOVERIES_ROOT);
    vt_json_put_text(m, "file", file);
    if (is_grant) {
        read_rights(key->path, record->value, rights);
        vt_report_put_text(m, "rights", rights);
        vt_cli_note(cli, "the backup has the grant %s: %s", file,
                    rights[0] != '\0' ? rights : "it is malformed");
    } else {
        vt_cli_note(cli, "the backup has the %s %s",
                    is_retired ? "record of a plugin" : "recovery file", file);
    }
    vt_json_close(m);
}

/* ---- comparing ----------------------------------------------------------- */

struct comparison {
    const struct vt_cli *cli;
    const struct vt_file_root *root;
    const char *saved;
    struct vt_json_maker *m;
    size_t count;
};

static const char *path_in(const char *dir, const char *name,
                           char out[PATH_MAX])
{
    (void)snprintf(out, PATH_MAX, "%.3800s/%.255s", dir, name);
    return out;
}

static void report(struct comparison *c, const char *name, const char *code,
                   const char *words)
{
    char file[NAME_MAX + 1];

    if (c->count++ == 0) {
        vt_cli_note(c->cli,
                    "%s exists, so the backup's %s are not restored; decide "
                    "about these files before you start the node:",
                    c->root->dir, c->root->name);
    }
    vt_utf8_clean(vt_view_str(name), file, sizeof file);
    vt_cli_note(c->cli, "  %s %s", file, words);
    vt_json_open_object(c->m, NULL);
    vt_json_put_text(c->m, "folder", c->root->name);
    vt_json_put_text(c->m, "file", file);
    vt_json_put_text(c->m, "difference", code);
    vt_json_close(c->m);
}

static void visit_saved(void *ctx, const char *name)
{
    SCOPED_BUF saved = VT_BUF_INIT(VT_RECOVERY_FILE_MAX);
    SCOPED_BUF own = VT_BUF_INIT(VT_RECOVERY_FILE_MAX);
    struct comparison *c = ctx;
    char path[PATH_MAX];

    if (name[0] == '.') {
        return;
    }
    if (access(path_in(c->root->dir, name, path), F_OK) != 0) {
        report(c, name, "only_in_backup", "is only in the backup");
    } else if (vt_file_read(path, &own) != 0 ||
               vt_file_read(path_in(c->saved, name, path), &saved) != 0 ||
               !vt_view_eq(vt_buf_view(&own), vt_buf_view(&saved))) {
        report(c, name, "changed", "differs from the backup's");
    }
}

static void visit_own(void *ctx, const char *name)
{
    struct comparison *c = ctx;
    struct vt_grant grant;
    char path[PATH_MAX];

    if (name[0] != '.' && access(path_in(c->saved, name, path), F_OK) != 0 &&
        (strcmp(c->root->name, GRANTS_ROOT) != 0 ||
         vt_grant_of_filename(name, &grant))) {
        report(c, name, "only_on_node",
               "is not in the backup, so it is newer or was withdrawn");
    }
}

void vt_policy_compare(const struct vt_cli *cli,
                       const struct vt_file_root *root, const char *saved,
                       struct vt_json_maker *m)
{
    struct comparison c = {.cli = cli, .root = root, .saved = saved, .m = m};

    (void)vt_dir_each(saved, "", visit_saved, &c);
    (void)vt_dir_each(root->dir, "", visit_own, &c);
}
