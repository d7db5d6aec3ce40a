/* SPDX-License-Identifier: Apache-2.0
 *
 * writer.c - see writer.h.
 */
#include "cli/backup/writer.h"

#include "base/bytes.h"
#include "base/status.h"
#include "cli/backup/view.h"
#include "cli/scoped.h"

/* Verifying the state reads a whole page for each record of its tree. */
#define TREE_PAGE (16u << 10)
/* A checkpoint is the whole index, so it waits for this many times its size. */
#define CHECKPOINT_SPACING 16u
#define USE_FULL "use --full to start a new series"

static vt_status put(struct vt_backup_writer *w, const void *bytes, size_t len,
                     struct vt_err *err)
{
    return vt_new_blob_put(&w->draft, vt_view_of(bytes, len), err);
}

static void push(struct vt_series *series, struct vt_backup_file *file)
{
    for (size_t i = series->count++; i > 0; i--) {
        series->files[i] = series->files[i - 1];
    }
    series->files[0] = file;
}

static int has_hosted_files(const struct vt_backup_index *index)
{
    const struct vt_backup_page *pages = (const void *)index->pages.data;

    for (size_t i = index->node_files.page_count;
         i < index->pages.len / sizeof *pages; i++) {
        if (pages[i].space == VT_DUMP_FILES) {
            return 1;
        }
    }
    return 0;
}

static int can_resume(const struct vt_backup_file *file,
                      const struct vt_backup_index *head, unsigned flags)
{
    int has_files = has_hosted_files(&file->index);

    for (size_t i = 0; i < file->earlier_count; i++) {
        has_files |= has_hosted_files(file->earlier[i]);
    }
    return file->earlier_count < VT_RESUMES_MAX &&
           !(has_files && (flags & VT_BACKUP_NO_HOSTED_FILES)) &&
           file->index.number == head->number &&
           vt_hash_eq(&file->index.previous, &head->previous) &&
           strcmp(file->index.node, head->node) == 0 &&
           strcmp(file->index.omitted, head->omitted) == 0;
}

/* The pages of an interrupted attempt become one more layer of the series, to
 * which this attempt adds the changes. So the backup is a cut of this moment.
 * Returns VT_E_NOTFOUND if it has to begin anew. */
static vt_status resume(struct vt_backup_writer *w,
                        struct vt_backup_index *head, unsigned flags,
                        struct vt_err *err)
{
    struct vt_backup_file *file = NULL;
    struct vt_err why = VT_ERR_INIT;
    vt_status status =
        vt_backup_open_checkpoint(&w->draft, head->number, &file, &why);

    if (status == VT_OK) {
        status = can_resume(file, head, flags)
                     ? vt_new_blob_resume(&w->draft, file->index.pages_end,
                                          &file->blob, &why)
                     : VT_E_NOTFOUND;
    }
    if (status != VT_OK) {
        vt_backup_close(file);
        return status == VT_E_NOTFOUND || status == VT_E_CORRUPT
                   ? VT_E_NOTFOUND
                   : vt_err_set(err, status, "%s", why.text);
    }
    push(&w->series, file);
    w->kept_bytes = file->index.pages_end;
    w->checkpoint_at = w->draft.blob.size;
    head->earlier = vt_buf_view(&file->raw);
    head->earlier_bytes = w->draft.blob.size - VT_BACKUP_MAGIC_LEN;
    return VT_OK;
}

static vt_status begin_file(struct vt_backup_writer *w,
                            struct vt_backup_index *head, unsigned flags,
                            struct vt_err *err)
{
    vt_status status = resume(w, head, flags, err);

    vt_backup_put_head(&w->index, head);
    if (status != VT_E_NOTFOUND) {
        return status;
    }
    status = vt_new_blob_begin(&w->draft, head->number, err);
    return status == VT_OK ? put(w, VT_BACKUP_MAGIC, VT_BACKUP_MAGIC_LEN, err)
                           : status;
}

vt_status vt_backup_begin(struct vt_backup_writer *w,
                          const struct vt_repository *repository,
                          const char *node, const char *omitted,
                          uint64_t time_ms, unsigned flags, struct vt_err *err)
{
    struct vt_backup_index head = {.time_ms = time_ms};
    vt_status status;

    *w = (struct vt_backup_writer){.index = VT_BUF_INIT(VT_BACKUP_INDEX_MAX),
                                   .page = VT_BUF_INIT(VT_DUMP_PAGE_MAX)};
    status = vt_new_blob_init(&w->draft, repository, err);
    if (status == VT_OK) {
        status = vt_backup_newest(repository, &head.number, err);
    }
    if (status == VT_OK && head.number == VT_BACKUP_NUMBER_MAX) {
        status = vt_err_set(err, VT_E_LIMIT,
                            "%s has no number left; use another folder",
                            repository->name);
    }
    if (status == VT_OK && head.number > 0 && !(flags & VT_BACKUP_FULL) &&
        vt_series_open(repository, head.number, &w->series, err) != VT_OK) {
        status = vt_err_wrap(err, USE_FULL);
    }
    if (status != VT_OK) {
        return status;
    }
    if (w->series.count == VT_SERIES_MAX) {
        vt_series_close(&w->series);
    }
    if (w->series.count > 0) {
        head.previous = w->series.files[0]->hash;
    }
    head.number++;
    (void)snprintf(head.node, sizeof head.node, "%s", node);
    for (char *c = head.node; *c != '\0'; c++) {
        *c = (char)(*c < ' ' || *c > '~' ? '?' : *c);
    }
    (void)snprintf(head.omitted, sizeof head.omitted, "%s", omitted);
    return begin_file(w, &head, flags, err);
}

/* A checkpoint is the index so far, ended as if nothing followed. */
static vt_status save_checkpoint(struct vt_backup_writer *w, struct vt_err *err)
{
    SCOPED_BUF index = VT_BUF_INIT(VT_BACKUP_INDEX_MAX);

    (void)vt_buf_put(&index, w->index.data, w->index.len);
    if (w->is_in_chain) {
        vt_backup_put_chain_end(&index, 0, &(struct vt_hash){{0}});
    } else {
        vt_backup_put_pages_end(&index);
    }
    w->checkpoint_at = w->draft.blob.size;
    return index.failed == VT_OK && w->index.failed == VT_OK
               ? vt_new_blob_checkpoint(&w->draft, vt_buf_view(&index), err)
               : VT_OK;
}

/* The pages before one that completes a part can be made durable. */
static vt_status put_page(struct vt_backup_writer *w,
                          const struct vt_backup_page *page, struct vt_err *err)
{
    const uint64_t at = w->draft.blob.size;
    vt_status status = put(w, w->page.data, w->page.len, err);

    if (status == VT_OK &&
        at / VT_UPLOAD_PART < w->draft.blob.size / VT_UPLOAD_PART &&
        (at - w->checkpoint_at) / CHECKPOINT_SPACING >= w->index.len) {
        status = save_checkpoint(w, err);
    }
    vt_backup_put_page(&w->index, page);
    return status;
}

static vt_status end_page(struct vt_backup_writer *w, struct vt_err *err)
{
    struct vt_backup_page page = {.space = w->space,
                                  .len = (uint32_t)w->page.len};
    vt_status status = VT_OK;

    if (vt_dump_check(vt_buf_view(&w->page), page.last, &page.last) > 0) {
        vt_hash_plain(w->page.data, w->page.len, &page.hash);
        status = put_page(w, &page, err);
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

static vt_status read_nothing(void *source, uint32_t space,
                              struct vt_view after, struct vt_view guess,
                              struct vt_buf *page, struct vt_err *err)
{
    (void)source, (void)space, (void)after, (void)guess, (void)err;
    vt_buf_clear(page);
    return VT_OK;
}

/* Writes the changes to a chain's stores, or to its files. */
static vt_status add_changes(struct vt_backup_writer *w, const char *name,
                             int are_files, struct vt_diff *diff,
                             struct vt_err *err)
{
    struct vt_store_set stores;
    struct vt_backup_view *view = vt_backup_view_new(&w->series, name, &stores);
    struct vt_err damage = VT_ERR_INIT;
    struct vt_dump old = {0};
    vt_status status;

    if (view == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a backup");
    }
    if (are_files) {
        vt_backup_view_files(view, &stores);
    }
    status = vt_dump_begin(&old, &stores, err);
    diff->old = &old;
    diff->change = add_change;
    diff->sink = w;
    if (status == VT_OK) {
        status = are_files
                     ? vt_diff_run(diff, VT_DUMP_FILES, VT_DUMP_FILES + 1, err)
                     : vt_diff_run(diff, 0, VT_DUMP_SPACES, err);
    }
    if (status == VT_OK) {
        status = end_page(w, err);
    }
    (void)vt_backup_view_explain(view, status, &damage);
    if (damage.code != VT_OK) {
        (void)vt_err_set(err, status, "%s; " USE_FULL, damage.text);
    }
    /* An empty checkpoint keeps the next attempt from those pages. */
    if (w->kept_bytes > 0 &&
        (damage.code == VT_E_CORRUPT || damage.code == VT_E_NOTFOUND)) {
        (void)vt_new_blob_checkpoint(&w->draft, vt_view_str(""), &damage);
    }
    diff->old = NULL;
    vt_dump_end(&old);
    vt_backup_view_free(view);
    return status;
}

vt_status vt_backup_add_node_files(struct vt_backup_writer *w,
                                   struct vt_diff *diff, struct vt_err *err)
{
    const vt_status status = add_changes(w, VT_NODE_FILES, 1, diff, err);

    w->has_node_files = 1;
    vt_backup_put_pages_end(&w->index);
    return status;
}

/* A backup without files deletes those of the previous one, which might not
 * fit its chains. */
vt_status vt_backup_add(struct vt_backup_writer *w,
                        const struct vt_backup_chain *chain, int has_files,
                        struct vt_diff *diff, struct vt_err *err)
{
    struct vt_diff none = {.read = read_nothing};
    vt_status status =
        w->has_node_files ? VT_OK : vt_backup_add_node_files(w, &none, err);

    vt_backup_put_chain(&w->index, chain);
    w->is_in_chain = 1;
    if (status == VT_OK) {
        status = add_changes(w, chain->name, 0, diff, err);
    }
    if (status == VT_OK) {
        status = add_changes(w, chain->name, 1, has_files ? diff : &none, err);
    }
    vt_backup_put_chain_end(&w->index, diff->height, &diff->block);
    return status;
}

vt_status vt_backup_finish(struct vt_backup_writer *w, struct vt_err *err)
{
    struct vt_series *series = &w->series;
    uint8_t len[8];
    struct vt_hash hash;

    if (w->index.failed != VT_OK) {
        return vt_err_set(err, VT_E_LIMIT,
                          "the backup is too large for one file; leave out the "
                          "hosted files, or give each chain a folder of its "
                          "own with --chain");
    }
    vt_put_u64(len, w->index.len);
    vt_hash_plain(w->index.data, w->index.len, &hash);
    if (put(w, w->index.data, w->index.len, err) != VT_OK ||
        put(w, len, sizeof len, err) != VT_OK ||
        put(w, hash.b, sizeof hash.b, err) != VT_OK) {
        return VT_E_IO;
    }
    vt_buf_fini(&w->index);
    if (w->kept_bytes > 0) {
        vt_backup_close(series->files[0]);
    } else {
        push(series, NULL);
    }
    return vt_backup_open_draft(&w->draft, &series->files[0], err);
}

vt_status vt_backup_commit(struct vt_backup_writer *w, struct vt_err *err)
{
    return vt_new_blob_publish(&w->draft, err);
}

void vt_backup_fini(struct vt_backup_writer *w)
{
    vt_series_close(&w->series);
    vt_new_blob_fini(&w->draft);
    vt_buf_fini(&w->index);
    vt_buf_fini(&w->page);
}
