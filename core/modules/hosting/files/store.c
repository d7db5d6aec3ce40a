/* SPDX-License-Identifier: Apache-2.0
 *
 * store.c - the lists, and which of their chunks are present, are in memory.
 * Chunks are read, hashed and synced without the lock.
 */
#include "modules/hosting/files/store.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/file.h"
#include "base/map.h"
#include "base/status.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <unistd.h>

#define LIST_BYTES_MAX (8 + VT_HASH_LEN + VT_CHUNKS_MAX * VT_HASH_LEN)

struct file {
    struct vt_chunk_list list;
    size_t present_count;
    uint8_t is_present[]; /* for each chunk of the list */
};

struct vt_chunk_store {
    char dir[PATH_MAX - 160];
    struct vt_file_quota *quota;
    _Atomic unsigned temporaries;
    pthread_mutex_t lock; /* of what follows, and of the names on the disk */
    struct vt_map *files;
};

/* ---- the disk ------------------------------------------------------------ */

static vt_status io_error(const char *path, int error, struct vt_err *err)
{
    return vt_err_set(err, VT_E_IO, "%.190s: %s", path, strerror(error));
}

/* DIR/FOLDER/ID, or a chunk in it. */
static void path_of(const struct vt_chunk_store *s, const char *folder,
                    const struct vt_hash *id, const struct vt_hash *chunk,
                    char out[PATH_MAX])
{
    char file[2 * VT_HASH_LEN + 1];
    char name[2 * VT_HASH_LEN + 2] = "";

    vt_hex_encode(id->b, VT_HASH_LEN, file);
    if (chunk != NULL) {
        name[0] = '/';
        vt_hex_encode(chunk->b, VT_HASH_LEN, name + 1);
    }
    (void)snprintf(out, PATH_MAX, "%s/%.6s/%s%s", s->dir, folder, file, name);
}

/* Removes a folder without subfolders. What stays goes at the next start. */
static void remove_folder(const char *path)
{
    DIR *dir = opendir(path);
    const struct dirent *entry;

    while (dir != NULL && (entry = readdir(dir)) != NULL) {
        (void)unlinkat(dirfd(dir), entry->d_name, 0);
    }
    if (dir != NULL) {
        (void)closedir(dir);
    }
    (void)rmdir(path);
}

static vt_status write_temporary(struct vt_chunk_store *s, struct vt_view bytes,
                                 char path[PATH_MAX], struct vt_err *err)
{
    int error;

    (void)snprintf(path, PATH_MAX, "%s/tmp/%u", s->dir, s->temporaries++);
    error = vt_file_create(path, bytes, 0600);
    return error == 0 ? VT_OK : io_error(path, error, err);
}

static void folder_of(const char *path, char out[PATH_MAX])
{
    (void)snprintf(out, PATH_MAX, "%.*s", (int)(strrchr(path, '/') - path),
                   path);
}

static vt_status put_in_place(const char *temporary, const char *path,
                              struct vt_err *err)
{
    char folder[PATH_MAX];
    vt_status status;

    folder_of(path, folder);
    status = vt_dir_make(folder, err);
    if (status == VT_OK && rename(temporary, path) != 0) {
        status = io_error(path, errno, err);
    }
    if (status != VT_OK) {
        (void)unlink(temporary);
    }
    return status;
}

/* A file that the node has proven must outlast a power failure. */
static void sync_name(const char *path)
{
    char folder[PATH_MAX];
    int fd;

    folder_of(path, folder);
    fd = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (fd >= 0) {
        (void)fsync(fd);
        (void)close(fd);
    }
}

/* ---- the index, under the lock ------------------------------------------- */

static void set_present(struct file *file, size_t index, int is_present)
{
    file->present_count -= file->is_present[index];
    file->is_present[index] = (uint8_t)is_present;
    file->present_count += file->is_present[index];
}

/* Returns NULL unless the store has a list with this chunk. */
static struct file *file_with(const struct vt_chunk_store *s,
                              const struct vt_hash *id, size_t index)
{
    struct file *file = vt_map_get(s->files, id);

    return file != NULL && index < file->list.count ? file : NULL;
}

static vt_status copy_list(const struct vt_chunk_list *list,
                           struct vt_chunk_list *out)
{
    *out = *list;
    out->hashes = vt_memdup(list->hashes, vt_chunk_list_bytes(list).len);
    return out->hashes == NULL ? VT_E_NOMEM : VT_OK;
}

static void free_file(struct file *file)
{
    if (file != NULL) {
        vt_chunk_list_fini(&file->list);
        vt_free(file);
    }
}

static vt_status index_file(struct vt_chunk_store *s, const struct vt_hash *id,
                            const struct vt_chunk_list *list,
                            struct vt_err *err)
{
    struct file *file = vt_alloc(sizeof *file + list->count);

    if (file != NULL && copy_list(list, &file->list) == VT_OK &&
        vt_map_put(s->files, id, file, NULL) == VT_OK) {
        return VT_OK;
    }
    free_file(file);
    return vt_err_set(err, VT_E_NOMEM, "no room in memory for another file");
}

/* ---- opening ------------------------------------------------------------- */

typedef vt_status visit_fn(struct vt_chunk_store *s, const char *path,
                           const struct vt_hash *id, struct vt_err *err);

static vt_status load_list(struct vt_chunk_store *s, const char *path,
                           const struct vt_hash *id, struct vt_err *err)
{
    struct vt_buf bytes = VT_BUF_INIT(LIST_BYTES_MAX);
    const int error = vt_file_read(path, &bytes);
    struct vt_chunk_list list = {0};
    struct vt_hash root = {{0}};
    struct vt_rd rd;
    uint64_t size;
    vt_status status;

    vt_rd_init(&rd, vt_buf_view(&bytes));
    size = vt_rd_u64(&rd);
    vt_rd_copy(&rd, root.b, sizeof root.b);
    status = error != 0 ? io_error(path, error, err)
                        : vt_chunk_list_parse(vt_view_of(rd.ptr, rd.left),
                                              &root, size, &list);
    if (status == VT_OK) {
        status = index_file(s, id, &list, err);
    }
    s->quota->used += status == VT_OK ? size : 0;
    vt_chunk_list_fini(&list);
    vt_buf_fini(&bytes);
    if (status == VT_E_CORRUPT) {
        (void)unlink(path);
        return VT_OK;
    }
    return status;
}

static vt_status find_chunks(struct vt_chunk_store *s, const char *path,
                             const struct vt_hash *id, struct vt_err *err)
{
    struct file *file = vt_map_get(s->files, id);
    char chunk[PATH_MAX];

    (void)err;
    if (file == NULL) {
        remove_folder(path);
        return VT_OK;
    }
    for (size_t i = 0; i < file->list.count; i++) {
        path_of(s, "chunks", id, &file->list.hashes[i], chunk);
        set_present(file, i, access(chunk, F_OK) == 0);
    }
    return VT_OK;
}

/* Makes the folder if need be, and visits the entries named after a file. */
static vt_status walk(struct vt_chunk_store *s, const char *name,
                      visit_fn *visit, struct vt_err *err)
{
    char path[PATH_MAX];
    const struct dirent *entry;
    vt_status status;
    DIR *dir;

    (void)snprintf(path, sizeof path, "%s/%.6s", s->dir, name);
    status = vt_dir_make(path, err);
    dir = status == VT_OK ? opendir(path) : NULL;
    if (dir == NULL) {
        return status == VT_OK ? io_error(path, errno, err) : status;
    }
    while (status == VT_OK && (entry = readdir(dir)) != NULL) {
        struct vt_hash id;

        if (vt_hex_decode(entry->d_name, strlen(entry->d_name), id.b,
                          VT_HASH_LEN) == 0) {
            path_of(s, name, &id, NULL, path);
            status = visit(s, path, &id, err);
        }
    }
    (void)closedir(dir);
    return status;
}

static vt_status load(struct vt_chunk_store *s, struct vt_err *err)
{
    char temporaries[PATH_MAX];
    vt_status status = vt_dir_make(s->dir, err);

    (void)snprintf(temporaries, sizeof temporaries, "%s/tmp", s->dir);
    remove_folder(temporaries);
    status = status == VT_OK ? vt_dir_make(temporaries, err) : status;
    status = status == VT_OK ? walk(s, "lists", load_list, err) : status;
    return status == VT_OK ? walk(s, "chunks", find_chunks, err) : status;
}

vt_status vt_chunk_store_open(const char *dir, struct vt_file_quota *quota,
                              struct vt_chunk_store **out, struct vt_err *err)
{
    struct vt_chunk_store *s = vt_alloc(sizeof *s);
    vt_status status = VT_E_NOMEM;
    uint8_t seed[16] = {0};

    (void)!vt_random(seed, sizeof seed);
    if (s != NULL) {
        (void)pthread_mutex_init(&s->lock, NULL);
        s->quota = quota;
        s->files = vt_map_new(VT_HASH_LEN, VT_STORED_FILES_MAX, seed);
    }
    if (s != NULL && s->files != NULL) {
        status = snprintf(s->dir, sizeof s->dir, "%s", dir) < (int)sizeof s->dir
                     ? load(s, err)
                     : io_error(dir, ENAMETOOLONG, err);
    }
    if (status != VT_OK) {
        vt_chunk_store_free(s);
        s = NULL;
    }
    *out = s;
    return status == VT_E_NOMEM
               ? vt_err_set(err, status, "no memory for the index of %s", dir)
               : status;
}

void vt_chunk_store_free(struct vt_chunk_store *s)
{
    void *value;

    if (s == NULL) {
        return;
    }
    for (size_t at = 0;
         s->files != NULL && vt_map_next(s->files, &at, NULL, &value);) {
        s->quota->used -= ((struct file *)value)->list.size;
        free_file(value);
    }
    vt_map_free(s->files);
    (void)pthread_mutex_destroy(&s->lock);
    vt_free(s);
}

/* ---- files --------------------------------------------------------------- */

static vt_status save_list(struct vt_chunk_store *s, const struct vt_hash *id,
                           const struct vt_chunk_list *list, struct vt_err *err)
{
    struct vt_buf bytes = VT_BUF_INIT(LIST_BYTES_MAX);
    char temporary[PATH_MAX];
    char path[PATH_MAX];
    vt_status status;

    (void)vt_buf_put_u64(&bytes, list->size);
    (void)vt_buf_put(&bytes, list->root.b, VT_HASH_LEN);
    (void)vt_buf_put(&bytes, list->hashes, vt_chunk_list_bytes(list).len);
    path_of(s, "lists", id, NULL, path);
    status = bytes.failed == VT_OK
                 ? write_temporary(s, vt_buf_view(&bytes), temporary, err)
                 : vt_err_set(err, VT_E_NOMEM, "no memory for a chunk list");
    vt_buf_fini(&bytes);
    if (status == VT_OK) {
        status = put_in_place(temporary, path, err);
    }
    if (status == VT_OK) {
        sync_name(path);
        status = index_file(s, id, list, err);
    }
    if (status != VT_OK) {
        (void)unlink(path);
    }
    return status;
}

vt_status vt_chunk_store_add(struct vt_chunk_store *s, const struct vt_hash *id,
                             const struct vt_chunk_list *list,
                             struct vt_err *err)
{
    vt_status status = VT_OK;

    (void)pthread_mutex_lock(&s->lock);
    if (vt_map_get(s->files, id) == NULL) {
        const uint64_t used = atomic_fetch_add(&s->quota->used, list->size);

        status =
            used + list->size <= s->quota->capacity
                ? save_list(s, id, list, err)
                : vt_err_set(err, VT_E_LIMIT,
                             "the file does not fit into [hosting] capacity");
        s->quota->used -= status == VT_OK ? 0 : list->size;
    }
    (void)pthread_mutex_unlock(&s->lock);
    return status;
}

vt_status vt_chunk_store_remove(struct vt_chunk_store *s,
                                const struct vt_hash *id, struct vt_err *err)
{
    vt_status status = VT_OK;
    char path[PATH_MAX];
    struct file *file;

    path_of(s, "lists", id, NULL, path);
    (void)pthread_mutex_lock(&s->lock);
    file = vt_map_get(s->files, id);
    if (file == NULL) {
        status = VT_E_NOTFOUND;
    } else if (unlink(path) != 0 && errno != ENOENT) {
        status = io_error(path, errno, err);
    } else {
        path_of(s, "chunks", id, NULL, path);
        remove_folder(path);
        s->quota->used -= file->list.size;
        free_file(vt_map_remove(s->files, id));
    }
    (void)pthread_mutex_unlock(&s->lock);
    return status;
}

enum vt_copy_state vt_chunk_store_state(struct vt_chunk_store *s,
                                        const struct vt_hash *id)
{
    enum vt_copy_state state = VT_COPY_NONE;
    struct file *file;

    (void)pthread_mutex_lock(&s->lock);
    file = vt_map_get(s->files, id);
    if (file != NULL) {
        state = file->present_count == file->list.count ? VT_COPY_COMPLETE
                                                        : VT_COPY_PARTIAL;
    }
    (void)pthread_mutex_unlock(&s->lock);
    return state;
}

vt_status vt_chunk_store_list(struct vt_chunk_store *s,
                              const struct vt_hash *id,
                              struct vt_chunk_list *out)
{
    const struct file *file;
    vt_status status;

    *out = (struct vt_chunk_list){0};
    (void)pthread_mutex_lock(&s->lock);
    file = vt_map_get(s->files, id);
    status = file == NULL ? VT_E_NOTFOUND : copy_list(&file->list, out);
    (void)pthread_mutex_unlock(&s->lock);
    return status;
}

/* ---- chunks -------------------------------------------------------------- */

struct chunk {
    size_t len; /* 0 if the store has no list with it */
    int is_present;
    struct vt_hash hash;
};

static struct chunk look_up(struct vt_chunk_store *s, const struct vt_hash *id,
                            size_t index)
{
    struct chunk chunk = {0};
    const struct file *file;

    (void)pthread_mutex_lock(&s->lock);
    file = file_with(s, id, index);
    if (file != NULL) {
        chunk =
            (struct chunk){vt_chunk_length(file->list.size, index),
                           file->is_present[index], file->list.hashes[index]};
    }
    (void)pthread_mutex_unlock(&s->lock);
    return chunk;
}

int vt_chunk_store_has(struct vt_chunk_store *s, const struct vt_hash *id,
                       size_t index)
{
    return look_up(s, id, index).is_present;
}

static vt_status lacks(struct vt_err *err)
{
    return vt_err_set(err, VT_E_NOTFOUND, "this node lacks that chunk");
}

static vt_status lose(struct vt_chunk_store *s, const struct vt_hash *id,
                      size_t index, const char *path, struct vt_err *err)
{
    struct file *file;
    int was_present; /* Its file may have been removed meanwhile. */

    (void)pthread_mutex_lock(&s->lock);
    file = file_with(s, id, index);
    was_present = file != NULL && file->is_present[index];
    if (was_present) {
        set_present(file, index, 0);
        (void)unlink(path);
    }
    (void)pthread_mutex_unlock(&s->lock);
    return was_present ? vt_err_set(err, VT_E_CORRUPT,
                                    "%.200s is damaged or lost", path)
                       : lacks(err);
}

/* A shortage of memory or descriptors says nothing about the chunk. */
vt_status vt_chunk_store_read(struct vt_chunk_store *s,
                              const struct vt_hash *id, size_t index,
                              struct vt_buf *out, struct vt_err *err)
{
    const struct chunk chunk = look_up(s, id, index);
    struct vt_hash found = {{0}};
    char path[PATH_MAX];
    int error;

    if (!chunk.is_present) {
        return lacks(err);
    }
    path_of(s, "chunks", id, &chunk.hash, path);
    vt_buf_clear(out);
    error = vt_file_read(path, out);
    if (out->failed == VT_E_NOMEM ||
        (error == 0 && vt_chunk_hash(vt_buf_view(out), &found) == VT_E_NOMEM)) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a chunk");
    }
    if (error != 0 && error != ENOENT && error != EIO && error != EFBIG) {
        return io_error(path, error, err);
    }
    /* An owner can list one hash for a whole chunk and for the shorter last. */
    return vt_hash_eq(&found, &chunk.hash) && out->len == chunk.len
               ? VT_OK
               : lose(s, id, index, path, err);
}

vt_status vt_chunk_store_write(struct vt_chunk_store *s,
                               const struct vt_hash *id, size_t index,
                               struct vt_view bytes, struct vt_err *err)
{
    struct chunk chunk = look_up(s, id, index);
    const struct vt_chunk_list one = {
        .size = chunk.len, .count = 1, .hashes = &chunk.hash};
    vt_status status =
        chunk.len == 0 ? VT_E_NOTFOUND : vt_chunk_check(&one, 0, bytes);
    char temporary[PATH_MAX];
    char path[PATH_MAX];
    struct file *file;

    if (status != VT_OK) {
        return vt_err_set(
            err, status, "%s",
            status == VT_E_CORRUPT ? "the bytes are not that chunk"
            : status == VT_E_NOMEM ? "no memory for a chunk"
                                   : "this node lacks the file's chunk list");
    }
    if (chunk.is_present) {
        return VT_OK;
    }
    status = write_temporary(s, bytes, temporary, err);
    if (status != VT_OK) {
        return status;
    }
    path_of(s, "chunks", id, &chunk.hash, path);
    (void)pthread_mutex_lock(&s->lock);
    file = file_with(s, id, index);
    if (file == NULL) {
        (void)unlink(temporary);
        status = vt_err_set(err, VT_E_NOTFOUND, "the file was removed");
    } else if ((status = put_in_place(temporary, path, err)) == VT_OK) {
        set_present(file, index, 1);
    }
    (void)pthread_mutex_unlock(&s->lock);
    sync_name(path);
    return status;
}

/* Moves the position to a chunk of a list. Returns 0 after the last. */
static int seek_chunk(struct vt_chunk_store *s, struct vt_scrub_position *at,
                      struct vt_hash *id)
{
    size_t next = at->file;
    const void *key;
    void *file;
    int is_found = 0;

    (void)pthread_mutex_lock(&s->lock);
    while (!is_found && vt_map_next(s->files, &next, &key, &file)) {
        memcpy(id, key, sizeof *id);
        is_found = at->chunk < ((struct file *)file)->list.count;
        *at = is_found ? *at : (struct vt_scrub_position){.file = next};
    }
    (void)pthread_mutex_unlock(&s->lock);
    return is_found;
}

vt_status vt_chunk_store_scrub(struct vt_chunk_store *s,
                               struct vt_scrub_position *position,
                               struct vt_err *err)
{
    struct vt_buf bytes = VT_BUF_INIT(VT_CHUNK_BYTES);
    vt_status status = VT_E_NOTFOUND;
    struct vt_hash id;

    while (status == VT_E_NOTFOUND && seek_chunk(s, position, &id)) {
        status = vt_chunk_store_read(s, &id, position->chunk++, &bytes, err);
    }
    vt_buf_fini(&bytes);
    return status;
}
