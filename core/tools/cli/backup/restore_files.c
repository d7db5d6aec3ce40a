/* SPDX-License-Identifier: Apache-2.0
 *
 * restore_files.c - see restore_files.h. A file is written under a temporary
 * name, and the folder of a policy as a whole, so what exists is complete.
 */
#include "cli/backup/restore_files.h"

#include "api/backup_files.h"
#include "base/bytes.h"
#include "base/file.h"
#include "cli/backup/report.h"
#include "cli/backup/view.h"
#include "cli/progress.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <unistd.h>

#define DRAFT_FILE "/.restoring" /* Backups skip names with a leading dot. */
#define DRAFT_FOLDER ".restoring"

struct run {
    const struct vt_cli *cli;
    struct vt_err *err;
    struct vt_progress progress;
    struct vt_file_roots roots;
    /* The root of the last record, and where its files go: nowhere if "". */
    const struct vt_file_root *root;
    char dir[PATH_MAX];
    /* The file of the last record; fd is -1 unless it is being written. */
    int fd;
    uint32_t next_part;
    char path[PATH_MAX], draft[PATH_MAX];
    uint64_t restored, kept, unused, bytes;
};

static vt_status io_error(const struct run *r, const char *path)
{
    return vt_err_set(r->err, VT_E_IO, "%s: %s", path, strerror(errno));
}

static vt_status end_file(struct run *r)
{
    vt_status status;

    if (r->fd < 0) {
        return VT_OK;
    }
    status = fsync(r->fd) == 0 && rename(r->draft, r->path) == 0 &&
                     vt_parent_sync(r->path) == 0
                 ? VT_OK
                 : io_error(r, r->path);
    (void)close(r->fd);
    r->fd = -1;
    r->restored += status == VT_OK;
    return status;
}

static vt_status end_root(struct run *r)
{
    const struct vt_file_root *root = r->root;
    const vt_status status = end_file(r);

    r->root = NULL;
    return status == VT_OK && root != NULL && root->is_policy &&
                   r->dir[0] != '\0'
               ? vt_move_durably(r->dir, root->dir, r->err)
               : status;
}

static void begin_root(struct run *r, const struct vt_file_root *root)
{
    size_t len = strlen(root->dir);

    while (len > 1 && root->dir[len - 1] == '/') {
        len--;
    }
    r->root = root;
    (void)snprintf(r->dir, sizeof r->dir, "%.*s%s", (int)len, root->dir,
                   root->is_policy ? DRAFT_FOLDER : "");
    if (root->is_policy && access(root->dir, F_OK) == 0) {
        vt_cli_note(r->cli,
                    "%s exists, so the backup's %s are not restored; they may "
                    "have been withdrawn since",
                    root->dir, root->name);
        r->dir[0] = '\0';
    } else if (root->is_policy) {
        vt_dir_remove(r->dir);
    }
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

static vt_status begin_file(struct run *r, const struct vt_file_key *key)
{
    const vt_status status = key->root == r->root ? end_file(r) : end_root(r);

    r->next_part = 0;
    if (status != VT_OK || key->root == NULL) {
        r->unused++;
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
        r->kept++;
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

/* `chain` is NULL for the node's own files. */
static vt_status restore_set(struct run *r, const struct vt_stopped *node,
                             const struct vt_series *series, const char *chain)
{
    vt_status status;

    vt_backup_roots(node->config, chain, &r->roots);
    status = vt_backup_each_part(series, chain == NULL ? VT_NODE_FILES : chain,
                                 put_record, r, r->err);
    return status == VT_OK ? end_root(r) : status;
}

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

vt_status vt_restore_files(const struct vt_stopped *node,
                           const struct vt_series *series,
                           struct vt_json_maker *m, struct vt_err *err)
{
    const struct vt_backup_index *index = &series->files[0]->index;
    struct run r = {.cli = node->cli, .err = err, .fd = -1};
    const int has_node_files = wants_node_files(node, index);
    vt_status status;

    vt_progress_begin_logged(&r.progress, r.cli, "files", 0, "bytes");
    status = has_node_files ? restore_set(&r, node, series, NULL) : VT_OK;
    for (size_t i = 0; i < index->chain_count && status == VT_OK; i++) {
        if (vt_report_selects(r.cli, index->chains[i].name)) {
            status = restore_set(&r, node, series, index->chains[i].name);
        }
    }
    vt_progress_end(&r.progress);
    if (r.fd >= 0) {
        (void)close(r.fd);
        (void)unlink(r.draft);
    }
    if (r.unused > 0 && status == VT_OK) {
        vt_cli_note(r.cli,
                    "%" PRIu64 " files of the backup are not restored, because "
                    "the INI has no place for them, such as [hosting] url",
                    r.unused);
    }
    vt_json_open_object(m, "files");
    vt_json_put_u64(m, "restored", r.restored);
    vt_json_put_u64(m, "kept", r.kept);
    vt_json_put_u64(m, "unused", r.unused);
    vt_json_close(m);
    return status;
}
