/* SPDX-License-Identifier: Apache-2.0
 *
 * writer.c - see writer.h.
 */
#include "cli/backup/writer.h"

#include "base/bytes.h"
#include "base/file.h"
#include "base/status.h"
#include "cli/backup/view.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#define PARTIAL "partial"
/* Verifying the state reads a whole page for each record of its tree. */
#define TREE_PAGE (16u << 10)
#define USE_FULL "use --full to start a new series"

static vt_status io_error(const struct vt_backup_writer *w, struct vt_err *err)
{
    return vt_err_set(err, VT_E_IO,
                      "%s: %s; no backup was added, and the earlier ones are "
                      "unchanged",
                      w->dir, strerror(errno));
}

static vt_status put(struct vt_backup_writer *w, const void *bytes, size_t len,
                     struct vt_err *err)
{
    return fwrite(bytes, 1, len, w->file) == len ? VT_OK : io_error(w, err);
}

static vt_status lock_folder(struct vt_backup_writer *w, struct vt_err *err)
{
    if (vt_dir_make(w->dir, err) != VT_OK) {
        return VT_E_IO;
    }
    w->dir_fd = open(w->dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (w->dir_fd < 0) {
        return io_error(w, err);
    }
    /* A store refuses to open with a foreign file in its folder. */
    if (faccessat(w->dir_fd, "lock", F_OK, 0) == 0 ||
        faccessat(w->dir_fd, "LOCK", F_OK, 0) == 0) {
        return vt_err_set(err, VT_E_INVALID,
                          "%s has a lock file, as a node's data has; give the "
                          "backups a folder of their own",
                          w->dir);
    }
    /* Some network file systems cannot lock a folder. */
    return flock(w->dir_fd, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK
               ? vt_err_set(err, VT_E_STATE,
                            "another backup is being written to %s; wait for "
                            "it",
                            w->dir)
               : VT_OK;
}

static vt_status open_partial(struct vt_backup_writer *w, struct vt_err *err)
{
    int fd;

    (void)unlinkat(w->dir_fd, PARTIAL, 0); /* of a backup that was killed */
    fd = openat(w->dir_fd, PARTIAL, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC,
                0600);
    w->file = fd < 0 ? NULL : fdopen(fd, "w");
    if (w->file == NULL) {
        (void)io_error(w, err);
        if (fd >= 0) {
            (void)close(fd);
        }
        return VT_E_IO;
    }
    return put(w, VT_BACKUP_MAGIC, VT_BACKUP_MAGIC_LEN, err);
}

vt_status vt_backup_begin(struct vt_backup_writer *w, const char *dir,
                          const char *node, uint64_t time_ms, int is_full,
                          struct vt_err *err)
{
    struct vt_backup_index head = {.time_ms = time_ms};
    vt_status status;

    *w = (struct vt_backup_writer){.dir = dir,
                                   .dir_fd = -1,
                                   .index = VT_BUF_INIT(VT_BACKUP_INDEX_MAX),
                                   .page = VT_BUF_INIT(VT_DUMP_PAGE_MAX)};
    status = lock_folder(w, err);
    if (status == VT_OK) {
        status = vt_backup_newest(dir, &w->number, err);
    }
    if (status == VT_OK && w->number == VT_BACKUP_NUMBER_MAX) {
        status = vt_err_set(err, VT_E_LIMIT,
                            "%s has no number left; use another folder", dir);
    }
    if (status == VT_OK && w->number > 0 && !is_full &&
        vt_series_open(dir, w->number, &w->base, err) != VT_OK) {
        status = vt_err_wrap(err, USE_FULL);
    }
    if (status != VT_OK) {
        return status;
    }
    if (w->base.count == VT_SERIES_MAX) {
        vt_series_close(&w->base);
    }
    if (w->base.count > 0) {
        head.previous = w->base.files[0]->hash;
    }
    head.number = ++w->number;
    (void)snprintf(head.node, sizeof head.node, "%s", node);
    for (char *c = head.node; *c != '\0'; c++) {
        *c = (char)(*c < ' ' || *c > '~' ? '?' : *c);
    }
    vt_backup_put_head(&w->index, &head);
    return open_partial(w, err);
}

static vt_status end_page(struct vt_backup_writer *w, struct vt_err *err)
{
    struct vt_backup_page page = {.space = w->space,
                                  .len = (uint32_t)w->page.len};
    vt_status status = VT_OK;

    if (vt_dump_check(vt_buf_view(&w->page), page.last, &page.last) > 0) {
        vt_hash_plain(w->page.data, w->page.len, &page.hash);
        vt_backup_put_page(&w->index, &page);
        status = put(w, w->page.data, w->page.len, err);
    }
    vt_buf_clear(&w->page);
    return status;
}

static vt_status add_change(void *sink, uint32_t space,
                            const struct vt_dump_record *record,
                            struct vt_err *err)
{
    struct vt_backup_writer *w = sink;
    const size_t full = space == VT_DUMP_TREE ? TREE_PAGE : VT_DUMP_PAGE;

    if ((space != w->space || w->page.len >= full) &&
        end_page(w, err) != VT_OK) {
        return VT_E_IO;
    }
    w->space = space;
    return vt_dump_put(&w->page, record) == VT_OK
               ? VT_OK
               : vt_err_set(err, VT_E_NOMEM, "no memory for a page");
}

vt_status vt_backup_add(struct vt_backup_writer *w,
                        const struct vt_backup_chain *chain,
                        struct vt_diff *diff, struct vt_err *err)
{
    struct vt_store_set stores;
    struct vt_backup_view *view =
        vt_backup_view_new(&w->base, chain->name, &stores);
    struct vt_err damage = VT_ERR_INIT;
    struct vt_dump old = {0};
    vt_status status =
        view == NULL ? vt_err_set(err, VT_E_NOMEM, "no memory for a backup")
                     : vt_dump_begin(&old, &stores, err);

    vt_backup_put_chain(&w->index, chain);
    diff->old = &old;
    diff->change = add_change;
    diff->sink = w;
    if (status == VT_OK) {
        status = vt_diff_run(diff, 0, VT_DUMP_SPACES, err);
    }
    if (status == VT_OK) {
        status = end_page(w, err);
    }
    (void)vt_backup_view_explain(view, status, &damage);
    if (damage.code != VT_OK) {
        (void)vt_err_set(err, status, "%s; " USE_FULL, damage.text);
    }
    vt_backup_put_chain_end(&w->index, diff->height);
    diff->old = NULL;
    vt_dump_end(&old);
    vt_backup_view_free(view);
    return status;
}

vt_status vt_backup_commit(struct vt_backup_writer *w, struct vt_err *err)
{
    uint8_t len[8];
    char path[PATH_MAX];
    struct vt_hash hash;

    if (w->index.failed != VT_OK) {
        return vt_err_set(err, VT_E_LIMIT,
                          "the backup is too large for one file; give each "
                          "chain a folder of its own with --chain");
    }
    vt_put_u64(len, w->index.len);
    vt_hash_plain(w->index.data, w->index.len, &hash);
    vt_backup_path(".", w->number, path);
    if (put(w, w->index.data, w->index.len, err) != VT_OK ||
        put(w, len, sizeof len, err) != VT_OK ||
        put(w, hash.b, sizeof hash.b, err) != VT_OK) {
        return VT_E_IO;
    }
    return fflush(w->file) == 0 && fsync(fileno(w->file)) == 0 &&
                   renameat(w->dir_fd, PARTIAL, w->dir_fd, path) == 0 &&
                   fsync(w->dir_fd) == 0
               ? VT_OK
               : io_error(w, err);
}

void vt_backup_fini(struct vt_backup_writer *w)
{
    if (w->file != NULL) {
        (void)fclose(w->file);
        (void)unlinkat(w->dir_fd, PARTIAL, 0);
    }
    if (w->dir_fd >= 0) {
        (void)close(w->dir_fd);
    }
    vt_series_close(&w->base);
    vt_buf_fini(&w->index);
    vt_buf_fini(&w->page);
}
