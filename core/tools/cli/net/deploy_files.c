/* SPDX-License-Identifier: Apache-2.0
 *
 * deploy_files.c - changes the files of a deployment's folders, and lists what
 * it changes.
 */
#include "cli/net/deploy.h"

#include "cli/paths.h"

#include <errno.h>
#include <stdarg.h>
#include <string.h>
#include <unistd.h>

const char *vt_deploy_path(const struct vt_deploy *run, char out[PATH_MAX],
                           const char *format, ...)
{
    const size_t len = (size_t)snprintf(out, PATH_MAX, "%s/", run->dir);
    va_list args;

    va_start(args, format);
    (void)vsnprintf(out + len, PATH_MAX - len, format, args);
    va_end(args);
    return out;
}

const char *vt_deploy_record(const struct vt_deploy *run,
                             const struct vt_deployment_chain *chain,
                             const char *kind, const char *name,
                             char out[PATH_MAX])
{
    return vt_deploy_path(run, out, VT_NET_ADMIN "/applied/%s/%s%s",
                          chain->name, kind, name);
}

int vt_deploy_exists(const char *path)
{
    return access(path, F_OK) == 0;
}

int vt_deploy_save(struct vt_deploy *run, const char *path,
                   struct vt_view bytes)
{
    SCOPED_BUF text = VT_BUF_INIT(VT_DEPLOY_TEXT_MAX);
    struct vt_err err = VT_ERR_INIT;

    if (!run->writes) {
        return 0;
    }
    (void)vt_buf_put(&text, bytes.ptr, bytes.len);
    return vt_path_make_parent(path, &err) == VT_OK &&
                   vt_file_replace(path, &text, 0600, &err) == VT_OK
               ? 0
               : vt_cli_failed(run->cli, "%s", err.text);
}

int vt_deploy_move(struct vt_deploy *run, const char *from, const char *to)
{
    struct vt_err err = VT_ERR_INIT;

    if (!run->writes) {
        return 0;
    }
    if (vt_path_make_parent(to, &err) != VT_OK) {
        return vt_cli_fail_err(run->cli, &err);
    }
    return rename(from, to) == 0 && vt_parent_sync(to) == 0
               ? 0
               : vt_cli_failed(run->cli, "%s: %s", to, strerror(errno));
}

int vt_deploy_read(struct vt_deploy *run, const char *path, struct vt_doc *out)
{
    struct vt_err err = VT_ERR_INIT;

    return !vt_deploy_exists(path) ||
                   vt_doc_read(out, path, vt_view_of(NULL, 0), &err) == VT_OK
               ? 0
               : vt_cli_fail_err(run->cli, &err);
}

int vt_deploy_read_written(struct vt_deploy *run, const char *host,
                           struct vt_doc *out)
{
    char path[PATH_MAX];

    return vt_deploy_read(
        run, vt_deploy_path(run, path, VT_DEPLOY_WRITTEN "/%s/node.ini", host),
        out);
}

void vt_deploy_note(struct vt_deploy *run, const char *format, ...)
{
    char text[4 * PATH_MAX];
    va_list args;

    va_start(args, format);
    (void)vsnprintf(text, sizeof text, format, args);
    va_end(args);
    if (strstr(vt_buf_text(&run->notes), text) == NULL) {
        (void)vt_buf_printf(&run->notes, "%s", text);
    }
}

int vt_deploy_file_is(const char *path, struct vt_view bytes)
{
    SCOPED_BUF text = VT_BUF_INIT(VT_DEPLOY_TEXT_MAX);

    return vt_file_read(path, &text) == 0 && text.len == bytes.len &&
           (bytes.len == 0 || memcmp(text.data, bytes.ptr, bytes.len) == 0);
}

/* ---- the list of changes ------------------------------------------------- */

/* The output may go to a log, and any part of a plugin's URL may be secret. */
static int may_be_secret(const struct vt_doc_row *row)
{
    const int is_of_plugin = strchr(row->section, '.') != NULL;

    return (strstr(row->value, "://") != NULL &&
            strpbrk(row->value, "@?") != NULL) ||
           (is_of_plugin &&
            vt_list_has("url index_urls proxy token pin", row->key)) ||
           strstr(row->key, "secret") != NULL ||
           strstr(row->key, "password") != NULL;
}

static void put_rows(struct vt_json_maker *m, char sign,
                     const struct vt_doc *doc, const struct vt_doc *other)
{
    char line[1024];

    VT_DOC_FOR (row, doc) {
        if (!vt_doc_has(other, row)) {
            const int len = snprintf(
                line, sizeof line, "%c [%s] %s = %s", sign, row->section,
                row->key, may_be_secret(row) ? "(hidden)" : row->value);

            vt_json_put_text(m, NULL,
                             len < (int)sizeof line ? line : "(a long row)");
        }
    }
}

void vt_deploy_report(struct vt_deploy *run, const char *action,
                      const char *what, const struct vt_doc *before,
                      const struct vt_doc *after)
{
    struct vt_json_maker *m = &run->changes;

    vt_json_open_object(m, NULL);
    vt_json_put_text(m, "action", action);
    vt_json_put_text(m, "what", what);
    vt_json_open_array(m, "rows");
    if (before != NULL) {
        put_rows(m, '-', before, after);
        put_rows(m, '+', after, before);
    }
    vt_json_close(m);
    vt_json_close(m);
}

static void report_file(struct vt_deploy *run, const char *what,
                        const char *path, struct vt_view bytes)
{
    const size_t len = strlen(path);
    SCOPED_DOC before = {.first = NULL};
    SCOPED_DOC after = {.first = NULL};
    struct vt_err err = VT_ERR_INIT;
    const int has_rows =
        strcmp(path + len - 4, ".ini") == 0 &&
        vt_doc_read(&before, path, vt_view_of(NULL, 0), &err) == VT_OK &&
        vt_doc_read(&after, path, bytes, &err) == VT_OK;

    vt_deploy_report(run, vt_deploy_exists(path) ? "update" : "create", what,
                     has_rows ? &before : NULL, &after);
}

/* ---- what hosts need ----------------------------------------------------- */

const char *vt_deploy_restart_mark(const struct vt_deploy *run, size_t host,
                                   char out[PATH_MAX])
{
    return vt_deploy_path(run, out, VT_NET_ADMIN "/hosts/%s.restart",
                          run->file.inventory.hosts[host].name);
}

int vt_deploy_require(struct vt_deploy *run, size_t host,
                      enum vt_deploy_need need)
{
    char path[PATH_MAX];

    if (need <= run->needs[host]) {
        return 0;
    }
    run->needs[host] = need;
    return need < VT_NEEDS_RESTART
               ? 0
               : vt_deploy_save(run, vt_deploy_restart_mark(run, host, path),
                                vt_view_str(""));
}

static int require_of(struct vt_deploy *run, const char *folder,
                      enum vt_deploy_need need)
{
    for (size_t i = 0; i < run->file.inventory.count; i++) {
        if (strcmp(run->file.inventory.hosts[i].name, folder) == 0) {
            return vt_deploy_require(run, i, need);
        }
    }
    return 0;
}

/* ---- files --------------------------------------------------------------- */

/* Sets an edited file aside with --overwrite, and else refuses to touch it. */
static int release_edited(struct vt_deploy *run, const char *what,
                          const char *path, const char *record)
{
    SCOPED_BUF text = VT_BUF_INIT(VT_DEPLOY_TEXT_MAX);
    const int error = vt_file_read(path, &text);
    char copy[PATH_MAX];

    if (error == ENOENT || vt_deploy_file_is(record, vt_buf_view(&text))) {
        return 0;
    }
    if (error != 0) {
        return vt_cli_failed(run->cli, "%s: %s", path, strerror(error));
    }
    if (!vt_cli_flag(run->cli, "overwrite")) {
        return vt_cli_fail(
            run->cli, VT_EXIT_FAILED, "edited",
            "%s was edited by hand, and %s now changes it too. Compare it with "
            "%s, move the edits into the deployment's [nodes], [host.NAME] or "
            "[chain.NAME], and repeat with --overwrite",
            path, run->file.path, record);
    }
    (void)vt_deploy_path(run, copy, VT_NET_ADMIN "/edited/%s", what);
    for (unsigned number = 2;
         vt_deploy_exists(copy) && !vt_deploy_file_is(copy, vt_buf_view(&text));
         number++) {
        (void)vt_deploy_path(run, copy, VT_NET_ADMIN "/edited/%s.%u", what,
                             number);
    }
    (void)vt_buf_printf(&run->notes, "The edited %s is kept as %s.\n", path,
                        copy);
    return vt_deploy_save(run, copy, vt_buf_view(&text));
}

int vt_deploy_put(struct vt_deploy *run, const char *folder, const char *name,
                  struct vt_view bytes, enum vt_deploy_need need)
{
    char what[PATH_MAX];
    char path[PATH_MAX];
    char record[PATH_MAX];
    int is_recorded;
    int is_current;

    (void)snprintf(what, sizeof what, "%s/%s", folder, name);
    is_current =
        vt_deploy_file_is(vt_deploy_path(run, path, "%s", what), bytes);
    is_recorded = vt_deploy_file_is(
        vt_deploy_path(run, record, VT_DEPLOY_WRITTEN "/%s", what), bytes);
    vt_doc_set(&run->files, folder, name, "%s", "");
    if (is_recorded && is_current) {
        return 0;
    }
    if (is_recorded && vt_deploy_exists(path) &&
        !vt_cli_flag(run->cli, "overwrite")) {
        vt_deploy_note(run, "%s was edited by hand, and stays as it is.\n",
                       path);
        return 0;
    }
    if (!is_current && release_edited(run, what, path, record) != 0) {
        return run->cli->exit_code;
    }
    report_file(run, what, path, bytes);
    if (require_of(run, folder, need) != 0 ||
        vt_deploy_save(run, path, bytes) != 0) {
        return run->cli->exit_code;
    }
    return vt_deploy_save(run, record, bytes);
}

struct sweep {
    struct vt_deploy *run;
    const char *folder, *below; /* "" or a subfolder with its slash */
};

static void sweep_file(void *ctx, const char *entry)
{
    const struct sweep *s = ctx;
    struct vt_deploy *run = s->run;
    char name[512];
    char what[1024];
    char path[PATH_MAX];
    char record[PATH_MAX];

    (void)snprintf(name, sizeof name, "%s%s", s->below, entry);
    (void)snprintf(what, sizeof what, "%s/%s", s->folder, name);
    (void)vt_deploy_path(run, path, "%s", what);
    (void)vt_deploy_path(run, record, VT_DEPLOY_WRITTEN "/%s", what);
    if (run->cli->exit_code != 0 || entry[0] == '.' ||
        strcmp(name, "grants") == 0 ||
        vt_doc_find(&run->files, s->folder, name) != NULL) {
        return;
    }
    if (vt_deploy_exists(path)) {
        /* The record of this certificate has its claims, not its bytes. */
        if ((strcmp(name, "pages.crt") != 0 &&
             release_edited(run, what, path, record) != 0) ||
            require_of(run, s->folder, VT_NEEDS_COPY) != 0) {
            return;
        }
        vt_deploy_report(run, "remove", what, NULL, NULL);
        if (s->below[0] != '\0') {
            (void)vt_buf_printf(&run->notes,
                                "Delete %s on its host too; until then that "
                                "grant is valid.\n",
                                what);
        }
    }
    if (run->writes) {
        (void)unlink(path);
        (void)unlink(record);
    }
}

int vt_deploy_sweep(struct vt_deploy *run, const char *folder)
{
    struct sweep top = {run, folder, ""};
    struct sweep grants = {run, folder, "grants/"};
    char path[PATH_MAX];

    if (run->files.has_failed) {
        return vt_cli_no_memory(run->cli);
    }
    (void)vt_dir_each(
        vt_deploy_path(run, path, VT_DEPLOY_WRITTEN "/%s", folder), "",
        sweep_file, &top);
    (void)vt_dir_each(
        vt_deploy_path(run, path, VT_DEPLOY_WRITTEN "/%s/grants", folder), "",
        sweep_file, &grants);
    return run->cli->exit_code;
}
