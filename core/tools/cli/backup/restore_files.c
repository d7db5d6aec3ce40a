/* SPDX-License-Identifier: Apache-2.0
 *
 * restore_files.c - see restore_files.h. A file is written under a temporary
 * name, and the folder of a policy as a whole, so what exists is complete.
 */
#include "cli/backup/restore_files.h"

#include "api/backup_files.h"
#include "api/grants.h"
#include "api/sign_out.h"
#include "base/bytes.h"
#include "base/file.h"
#include "cli/backup/policy_files.h"
#include "cli/backup/report.h"
#include "cli/backup/view.h"
#include "cli/common.h"
#include "cli/progress.h"
#include "cli/scoped.h"
#include "net/loop.h"
#include "plugin/retired.h"
#include "plugin/search.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <sys/stat.h>
#include <unistd.h>

#define DRAFT_FILE "/.restoring" /* Backups skip names with a leading dot. */
#define DRAFT_FOLDER ".restoring"
#define COMMAND_MAX (16U * PATH_MAX)

/* Writes the records of files into the folders of `roots`. */
struct run {
    struct vt_restore_files *files;
    struct vt_err *err;
    struct vt_json_maker *listing; /* NULL unless the files are being staged */
    struct vt_progress progress;
    struct vt_file_roots roots;
    /* The root of the last record, and where its files go: nowhere if "". */
    const struct vt_file_root *root;
    char dir[PATH_MAX];
    char target[PATH_MAX]; /* to which the folder of a policy then moves */
    /* The file of the last record; fd is -1 unless it is being written. */
    int fd;
    uint32_t next_part;
    char path[PATH_MAX], draft[PATH_MAX];
    uint64_t bytes;
};

/* ---- writing ------------------------------------------------------------- */

static vt_status io_error(const struct run *r, const char *path)
{
    return vt_err_set(r->err, VT_E_IO, "%s: %s", path, strerror(errno));
}

static vt_status end_file(struct run *r)
{
    const int is_staged =
        r->listing != NULL; /* The next attempt begins anew. */
    vt_status status;

    if (r->fd < 0) {
        return VT_OK;
    }
    status = (is_staged || fsync(r->fd) == 0) &&
                     rename(r->draft, r->path) == 0 &&
                     (is_staged || vt_parent_sync(r->path) == 0)
                 ? VT_OK
                 : io_error(r, r->path);
    (void)close(r->fd);
    r->fd = -1;
    r->files->restored += status == VT_OK && !is_staged;
    return status;
}

static vt_status make_folders(char *path, struct vt_err *err)
{
    vt_status status = VT_OK;

    for (char *slash = strchr(path + 1, '/'); slash != NULL && status == VT_OK;
         slash = strchr(slash + 1, '/')) {
        *slash = '\0';
        status = access(path, F_OK) == 0 ? VT_OK : vt_dir_make(path, err);
        *slash = '/';
    }
    return status;
}

static vt_status end_root(struct run *r)
{
    const struct vt_file_root *root = r->root;
    const vt_status status = end_file(r);

    r->root = NULL;
    return status == VT_OK && root != NULL && root->is_policy &&
                   r->dir[0] != '\0'
               ? vt_move_durably(r->dir, r->target, r->err)
               : status;
}

/* Returns whether this user could make the draft of r->target. */
static int begin_policy(struct run *r)
{
    struct vt_err unused = VT_ERR_INIT;

    (void)snprintf(r->dir, sizeof r->dir, "%.4000s" DRAFT_FOLDER, r->target);
    vt_dir_remove(r->dir);
    return make_folders(r->dir, &unused) == VT_OK && mkdir(r->dir, 0700) == 0;
}

/* A package keeps the INI's folder from the node's user. */
static void divert_policy(struct run *r)
{
    struct vt_buf *command = &r->files->command;

    (void)snprintf(r->target, sizeof r->target, "%.3900s/restored.%s",
                   r->files->node->config->data_dir, r->root->name);
    vt_dir_remove(r->target);
    (void)begin_policy(r); /* Its first file reports a failure. */
    (void)vt_buf_printf(command, "%scp -aT ", command->len > 0 ? " && " : "");
    vt_shell_quote(r->target, command);
    (void)vt_buf_printf(command, " ");
    vt_shell_quote(r->root->dir, command);
}

static void begin_root(struct run *r, const struct vt_file_root *root)
{
    size_t len = strlen(root->dir);

    while (len > 1 && root->dir[len - 1] == '/') {
        len--;
    }
    r->root = root;
    (void)snprintf(r->target, sizeof r->target, "%.*s", (int)len, root->dir);
    if (!root->is_policy) {
        memcpy(r->dir, r->target, sizeof r->dir);
    } else if (access(root->dir, F_OK) == 0) {
        r->dir[0] = '\0';
    } else if (!begin_policy(r)) {
        divert_policy(r);
    }
}

static vt_status begin_file(struct run *r, const struct vt_file_key *key)
{
    const vt_status status = key->root == r->root ? end_file(r) : end_root(r);

    r->next_part = 0;
    if (status != VT_OK || key->root == NULL) {
        r->files->unused++;
        return status;
    }
    if (r->root == NULL) {
        begin_root(r, key->root);
    }
    if (snprintf(r->path, sizeof r->path, "%s/%s", r->dir, key->path) >=
        (int)(sizeof r->path - sizeof DRAFT_FILE)) {
        return vt_err_set(r->err, VT_E_LIMIT, "%s is too long", r->path);
    }
    if (r->dir[0] == '\0' || access(r->path, F_OK) == 0) {
        r->files->kept++;
        return VT_OK;
    }
    memcpy(r->draft, r->path, sizeof r->path);
    memcpy(r->draft + (strrchr(r->path, '/') - r->path), DRAFT_FILE,
           sizeof DRAFT_FILE);
    if (make_folders(r->draft, r->err) != VT_OK) {
        return VT_E_IO;
    }
    (void)unlink(r->draft);
    r->fd = open(r->draft, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    return r->fd < 0 ? io_error(r, r->path) : VT_OK;
}

static vt_status put_record(void *sink, uint32_t space,
                            const struct vt_dump_record *record,
                            struct vt_err *err)
{
    struct run *r = sink;
    struct vt_file_key key;
    vt_status status;

    (void)space;
    if (!vt_file_key_parse(&r->roots, record->key, &key) ||
        (key.part != 0 && key.part != r->next_part)) {
        return vt_err_set(err, VT_E_CORRUPT,
                          "the backup has a file with a malformed name");
    }
    if (r->listing != NULL) {
        vt_policy_list(r->files->node->cli, &key, record, r->listing);
    }
    status = key.part == 0 ? begin_file(r, &key) : VT_OK;
    r->next_part++;
    for (size_t done = 0;
         status == VT_OK && r->fd >= 0 && done < record->value.len;) {
        const ssize_t put =
            write(r->fd, record->value.ptr + done, record->value.len - done);

        status = put > 0 ? VT_OK : io_error(r, r->path);
        done += (size_t)put;
    }
    r->bytes += record->value.len;
    vt_progress_update(&r->progress, r->bytes);
    return status;
}

static void begin_run(struct run *r, struct vt_restore_files *files,
                      struct vt_err *err)
{
    *r = (struct run){.files = files, .err = err, .fd = -1};
    vt_progress_begin_logged(&r->progress, files->node->cli, "files", 0,
                             "bytes");
}

static vt_status end_run(struct run *r, vt_status status)
{
    status = status == VT_OK ? end_root(r) : status;
    vt_progress_end(&r->progress);
    if (r->fd >= 0) {
        (void)close(r->fd);
        (void)unlink(r->draft);
    }
    return status;
}

/* ---- staging ------------------------------------------------------------- */

/* Another node's grants and cursors are not this one's. */
static int wants_node_files(const struct vt_stopped *node,
                            const struct vt_backup_index *index)
{
    if (vt_cli_given(node->cli, "chain") || index->version < 2) {
        return 0;
    }
    if (strcmp(index->node, node->config->name) != 0) {
        vt_cli_note(node->cli,
                    "the backup is of %s, so its grants, cursors, receipts and "
                    "recovery files are not restored",
                    index->node);
        return 0;
    }
    return 1;
}

/* Makes files->staged of the node's roots. */
static void plan_stage(struct vt_restore_files *files)
{
    struct vt_stopped *node = files->node;

    (void)snprintf(files->stage, sizeof files->stage, "%.3800s/.staged-files",
                   node->config->data_dir);
    (void)snprintf(files->left.dir, sizeof files->left.dir, "%.3850s/left",
                   files->stage);
    vt_dir_remove(files->stage);
    vt_backup_roots(node->config, NULL, &files->staged);
    for (size_t i = 0; i < files->staged.count; i++) {
        struct vt_file_root *root = &files->staged.at[i];
        const bool is_absent = access(root->dir, F_OK) != 0;

        if (strcmp(root->name, "recoveries") == 0 && is_absent) {
            node->recoveries = root->dir;
        }
        root->is_policy = 0;
        (void)snprintf(root->dir, sizeof root->dir, "%.3850s/%s", files->stage,
                       root->name);
        if (strcmp(root->name, VT_RETIRED) == 0 && is_absent) {
            vt_registry_set_records(node->registry, root->dir);
        }
    }
}

static vt_status stage_node_files(struct vt_restore_files *files,
                                  const struct vt_series *series,
                                  struct vt_json_maker *m, struct vt_err *err)
{
    struct run r;

    plan_stage(files);
    begin_run(&r, files, err);
    r.roots = files->staged;
    r.listing = m;
    return end_run(
        &r, vt_backup_each_part(series, VT_NODE_FILES, put_record, &r, err));
}

static void compare_policies(const struct vt_restore_files *files,
                             struct vt_json_maker *m)
{
    struct vt_file_roots own;

    vt_backup_roots(files->node->config, NULL, &own);
    for (size_t i = 0; i < files->staged.count; i++) {
        if (own.at[i].is_policy && access(own.at[i].dir, F_OK) == 0) {
            vt_policy_compare(files->node->cli, &own.at[i],
                              files->staged.at[i].dir, m);
        }
    }
}

static vt_status restore_hosted(struct vt_restore_files *files,
                                const struct vt_series *series,
                                const char *chain, struct vt_err *err)
{
    struct run r;

    begin_run(&r, files, err);
    vt_backup_roots(files->node->config, chain, &r.roots);
    return end_run(&r, vt_backup_each_part(series, chain, put_record, &r, err));
}

vt_status vt_restore_files_stage(struct vt_restore_files *files,
                                 struct vt_stopped *node,
                                 const struct vt_series *series,
                                 struct vt_json_maker *m, struct vt_err *err)
{
    const struct vt_backup_index *index = &series->files[0]->index;
    vt_status status = VT_OK;

    files->node = node;
    vt_buf_init(&files->command, COMMAND_MAX);
    vt_json_open_array(m, "policy_files");
    if (wants_node_files(node, index)) {
        status = stage_node_files(files, series, m, err);
    }
    vt_json_close(m);
    vt_json_open_array(m, "policy_differences");
    if (status == VT_OK) {
        compare_policies(files, m);
    }
    vt_json_close(m);
    for (size_t i = 0; i < index->chain_count && status == VT_OK; i++) {
        if (vt_report_selects(node->cli, index->chains[i].name)) {
            status = restore_hosted(files, series, index->chains[i].name, err);
        }
    }
    if (files->unused > 0 && status == VT_OK) {
        vt_cli_note(node->cli,
                    "%" PRIu64 " files of the backup are not restored, because "
                    "the INI has no place for them, such as [hosting] url",
                    files->unused);
    }
    return status;
}

int vt_restore_files_has_left(const struct vt_restore_files *files,
                              const char *name)
{
    return files->stage[0] != '\0' && vt_hosted_is_left(&files->left, name);
}

/* ---- installing ---------------------------------------------------------- */

/* A subchain with an INI was joined again after the backup. */
static void drop_stale_mark(void *ctx, const char *name)
{
    const struct vt_restore_files *files = ctx;
    char path[PATH_MAX];

    (void)snprintf(path, sizeof path, "%s/%.40s.ini", files->node->hosted.dir,
                   name);
    if (access(path, F_OK) == 0) {
        (void)snprintf(path, sizeof path, "%s/%.40s.left", files->left.dir,
                       name);
        (void)unlink(path);
    }
}

struct disabling {
    const char *dir;
    struct vt_err *err;
    vt_status status;
    size_t count;
};

/* A grant that cannot be read admits nobody. Leaving a grant out instead would
 * give a certificate its default rights. */
static void disable_grant(void *ctx, const char *file)
{
    struct disabling *d = ctx;
    struct vt_grant grant;

    if (d->status == VT_OK && vt_grant_of_filename(file, &grant) &&
        vt_grant_load(d->dir, &grant, NULL) == VT_OK) {
        grant.is_disabled = 1;
        d->status = vt_grant_replace(d->dir, &grant, d->err);
        d->count++;
    }
}

/* A certificate that was revoked after the backup may have no grant in it. */
static vt_status add_grant_of_others(const char *dir, struct vt_err *err)
{
    const struct vt_grant others = {.kind = VT_GRANT_CERTIFICATE,
                                    .name = VT_GRANT_OTHERS,
                                    .rights = "*:read+submit+subscribe"};
    const vt_status status = vt_grant_save(dir, &others, err);

    return status == VT_E_STATE ? VT_OK : status;
}

/* The backup cannot tell what was revoked or erased after it was made. */
static vt_status hold_back(struct vt_restore_files *files, struct vt_err *err)
{
    const struct vt_cli *cli = files->node->cli;
    const struct vt_node_config *config = files->node->config;
    char path[PATH_MAX];
    struct disabling d = {.dir = path, .err = err};

    (void)snprintf(path, sizeof path, "%.3850s/enrolment", files->stage);
    if (!vt_cli_flag(cli, "enrolment") && access(path, F_OK) == 0) {
        vt_dir_remove(path);
        files->omits_enrolment = 1;
        vt_cli_note(cli, "the backup's requests to join are not restored, "
                         "because some may have been erased since; "
                         "--enrolment restores them");
    }
    (void)snprintf(path, sizeof path, "%.3850s/grants", files->stage);
    if (access(config->api_grants_dir, F_OK) != 0) {
        if (config->api_client_certs != VT_CLIENT_CERTS_OFF &&
            config->api_grants_dir[0] != '\0') {
            d.status = add_grant_of_others(path, err);
        }
        (void)vt_dir_each(path, "", disable_grant, &d);
    }
    if (d.count > 0) {
        vt_cli_note(cli, "the restored grants are disabled; run `vtchain "
                         "access enable NAME` for each one in `vtchain access "
                         "list` that you have not "
                         "revoked since the backup; the certificate '*' stands "
                         "for all that have no grant");
    }
    files->disabled_grants = d.count;
    return d.status;
}

/* They are copied, because a folder may be on another file system. */
static vt_status copy_staged(struct run *r)
{
    SCOPED_BUF page = VT_BUF_INIT(VT_DUMP_PAGE_MAX);
    struct vt_file_walk walk = {0};
    struct vt_dump_record record = {0};
    uint8_t after[UINT8_MAX];
    size_t after_len = 0;
    vt_status status;

    do {
        status = vt_file_page(&walk, &r->files->staged,
                              vt_view_of(after, after_len), &page, r->err);
        for (struct vt_view rest = vt_buf_view(&page);
             status == VT_OK && vt_dump_take(&rest, &record);) {
            status = put_record(r, VT_DUMP_FILES, &record, r->err);
            after_len = record.key.len;
            memcpy(after, record.key.ptr, after_len);
        }
    } while (status == VT_OK && page.len > 0);
    vt_file_walk_fini(&walk);
    return status;
}

vt_status vt_restore_files_install(struct vt_restore_files *files,
                                   struct vt_err *err)
{
    vt_status status = vt_sign_outs_end_all(files->node->config->data_dir,
                                            vt_clock_wall_ms(), err);
    struct run r;

    if (status != VT_OK || files->stage[0] == '\0') {
        return status;
    }
    status = hold_back(files, err);
    if (status != VT_OK) {
        return status;
    }
    (void)vt_dir_each(files->left.dir, ".left", drop_stale_mark, files);
    begin_run(&r, files, err);
    vt_backup_roots(files->node->config, NULL, &r.roots);
    status = end_run(&r, copy_staged(&r));
    if (status == VT_OK && files->command.len > 0) {
        vt_cli_note(files->node->cli,
                    "this user cannot make the folder of grants or of recovery "
                    "files; before you start the node, run as root:\n  %s",
                    vt_buf_text(&files->command));
    }
    return status;
}

void vt_restore_files_fini(struct vt_restore_files *files,
                           struct vt_json_maker *m)
{
    vt_json_put_u64(m, "restored", files->restored);
    vt_json_put_u64(m, "kept", files->kept);
    vt_json_put_u64(m, "unused", files->unused);
    vt_json_put_u64(m, "disabled_grants", files->disabled_grants);
    vt_json_put_bool(m, "enrolment_omitted", files->omits_enrolment);
    vt_report_put_text(m, "install_command",
                       files->command.len > 0 ? vt_buf_text(&files->command)
                                              : "");
    vt_buf_fini(&files->command);
    if (files->stage[0] != '\0') {
        vt_dir_remove(files->stage);
    }
}
