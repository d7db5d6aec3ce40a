/* SPDX-License-Identifier: Apache-2.0
 *
 * store.c - the lists and the use counts of chunks are in memory. Chunks are
 * read, hashed and synced without the lock.
 */
#include "files/store.h"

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
#define STORED_CHUNKS_MAX ((size_t)1 << 26)

struct chunk {
    uint64_t uses;
    int is_present;
};

struct file {
    struct vt_chunk_list list;
    /* That many first chunks were present when the store had these losses. */
    size_t present;
    uint64_t losses;
};

struct vt_chunk_store {
    char dir[PATH_MAX - 128];
    struct vt_file_quota *quota;
    _Atomic unsigned temporaries;
    pthread_mutex_t lock; /* of what follows, and of the names on the disk */
    struct vt_map *files, *chunks;
    uint64_t losses;
};

/* ---- the disk ------------------------------------------------------------ */

static vt_status io_error(const char *path, int error, struct vt_err *err)
{
    return vt_err_set(err, VT_E_IO, "%.190s: %s", path, strerror(error));
}

static void list_path(const struct vt_chunk_store *s, const struct vt_hash *id,
                      char out[PATH_MAX])
{
    char hex[2 * VT_HASH_LEN + 1];

    vt_hex_encode(id->b, VT_HASH_LEN, hex);
    (void)snprintf(out, PATH_MAX, "%s/lists/%s", s->dir, hex);
}

static void chunk_path(const struct vt_chunk_store *s,
                       const struct vt_hash *hash, char out[PATH_MAX])
{
    char hex[2 * VT_HASH_LEN + 1];

    vt_hex_encode(hash->b, VT_HASH_LEN, hex);
    (void)snprintf(out, PATH_MAX, "%s/chunks/%.2s/%s", s->dir, hex, hex);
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

static void release_chunks(struct vt_chunk_store *s,
                           const struct vt_chunk_list *list, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        struct chunk *chunk = vt_map_get(s->chunks, &list->hashes[i]);
        char path[PATH_MAX];

        if (--chunk->uses > 0) {
            continue;
        }
        if (chunk->is_present) {
            chunk_path(s, &list->hashes[i], path);
            (void)unlink(path);
        }
        vt_free(vt_map_remove(s->chunks, &list->hashes[i]));
    }
}

static int use_chunk(struct vt_chunk_store *s, const struct vt_hash *hash)
{
    struct chunk *chunk = vt_map_get(s->chunks, hash);

    if (chunk == NULL) {
        chunk = vt_alloc(sizeof *chunk);
        if (chunk == NULL ||
            vt_map_put(s->chunks, hash, chunk, NULL) != VT_OK) {
            vt_free(chunk);
            return 0;
        }
    }
    chunk->uses++;
    return 1;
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
    struct file *file = vt_alloc(sizeof *file);
    size_t used = 0;

    if (file != NULL && copy_list(list, &file->list) == VT_OK) {
        while (used < list->count && use_chunk(s, &list->hashes[used])) {
            used++;
        }
    }
    if (used == list->count && vt_map_put(s->files, id, file, NULL) == VT_OK) {
        return VT_OK;
    }
    release_chunks(s, list, used);
    free_file(file);
    return vt_err_set(err, VT_E_NOMEM, "no room in memory for another file");
}

/* ---- opening ------------------------------------------------------------- */

/* Returns VT_E_NOTFOUND or VT_E_CORRUPT to have the file deleted. */
typedef vt_status visit_fn(struct vt_chunk_store *s, const char *path,
                           const struct vt_hash *name, struct vt_err *err);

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
    return status;
}

static vt_status find_chunk(struct vt_chunk_store *s, const char *path,
                            const struct vt_hash *hash, struct vt_err *err)
{
    struct chunk *chunk = vt_map_get(s->chunks, hash);

    (void)path;
    (void)err;
    if (chunk == NULL) {
        return VT_E_NOTFOUND;
    }
    chunk->is_present = 1;
    return VT_OK;
}

/* Without `visit` it empties the folder; with it, foreign names are left. */
static vt_status walk(struct vt_chunk_store *s, const char *name,
                      visit_fn *visit, struct vt_err *err)
{
    char folder[PATH_MAX];
    char path[PATH_MAX + NAME_MAX + 2];
    const struct dirent *entry;
    vt_status status = VT_OK;
    DIR *dir;

    (void)snprintf(folder, sizeof folder, "%s/%.16s", s->dir, name);
    dir = opendir(folder);
    if (dir == NULL) {
        return errno == ENOENT ? VT_OK : io_error(folder, errno, err);
    }
    while (status == VT_OK && (entry = readdir(dir)) != NULL) {
        struct vt_hash hash;

        (void)snprintf(path, sizeof path, "%s/%s", folder, entry->d_name);
        if (visit == NULL) {
            status = VT_E_NOTFOUND;
        } else if (vt_hex_decode(entry->d_name, strlen(entry->d_name), hash.b,
                                 VT_HASH_LEN) == 0) {
            status = visit(s, path, &hash, err);
        }
        if (status == VT_E_NOTFOUND || status == VT_E_CORRUPT) {
            (void)unlink(path);
            status = VT_OK;
        }
    }
    (void)closedir(dir);
    return status;
}

static vt_status load(struct vt_chunk_store *s, struct vt_err *err)
{
    static const char *const folders[] = {"", "lists", "chunks", "tmp"};
    char path[PATH_MAX];
    vt_status status = VT_OK;

    for (size_t i = 0; i < 4 && status == VT_OK; i++) {
        (void)snprintf(path, sizeof path, "%s/%.8s", s->dir, folders[i]);
        status = vt_dir_make(path, err);
    }
    if (status == VT_OK) {
        status = walk(s, "tmp", NULL, err);
    }
    if (status == VT_OK) {
        status = walk(s, "lists", load_list, err);
    }
    for (unsigned i = 0; i < 256 && status == VT_OK; i++) {
        (void)snprintf(path, sizeof path, "chunks/%02x", i);
        status = walk(s, path, find_chunk, err);
    }
    return status;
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
        s->chunks = vt_map_new(VT_HASH_LEN, STORED_CHUNKS_MAX, seed);
    }
    if (s != NULL && s->files != NULL && s->chunks != NULL) {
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
    for (size_t at = 0;
         s->chunks != NULL && vt_map_next(s->chunks, &at, NULL, &value);) {
        vt_free(value);
    }
    vt_map_free(s->files);
    vt_map_free(s->chunks);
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
    list_path(s, id, path);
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
        status =
            (s->quota->used += list->size) <= s->quota->capacity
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

    list_path(s, id, path);
    (void)pthread_mutex_lock(&s->lock);
    file = vt_map_get(s->files, id);
    if (file == NULL) {
        status = VT_E_NOTFOUND;
    } else if (unlink(path) != 0 && errno != ENOENT) {
        status = io_error(path, errno, err);
    } else {
        release_chunks(s, &file->list, file->list.count);
        s->quota->used -= file->list.size;
        free_file(vt_map_remove(s->files, id));
    }
    (void)pthread_mutex_unlock(&s->lock);
    return status;
}

static int is_present(const struct vt_chunk_store *s,
                      const struct vt_hash *hash)
{
    const struct chunk *chunk = vt_map_get(s->chunks, hash);

    return chunk != NULL && chunk->is_present;
}

enum vt_copy_state vt_chunk_store_state(struct vt_chunk_store *s,
                                        const struct vt_hash *id)
{
    enum vt_copy_state state = VT_COPY_NONE;
    struct file *file;

    (void)pthread_mutex_lock(&s->lock);
    file = vt_map_get(s->files, id);
    if (file != NULL) {
        file->present = file->losses == s->losses ? file->present : 0;
        file->losses = s->losses;
        while (file->present < file->list.count &&
               is_present(s, &file->list.hashes[file->present])) {
            file->present++;
        }
        state = file->present == file->list.count ? VT_COPY_COMPLETE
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

int vt_chunk_store_has(struct vt_chunk_store *s, const struct vt_hash *chunk)
{
    int has;

    (void)pthread_mutex_lock(&s->lock);
    has = is_present(s, chunk);
    (void)pthread_mutex_unlock(&s->lock);
    return has;
}

/* Returns the chunk's length, or 0 if the store knows of no such chunk. */
static size_t look_up(struct vt_chunk_store *s, const struct vt_hash *id,
                      size_t index, struct vt_hash *hash)
{
    const struct file *file;
    size_t len = 0;

    (void)pthread_mutex_lock(&s->lock);
    file = vt_map_get(s->files, id);
    if (file != NULL && index < file->list.count) {
        *hash = file->list.hashes[index];
        len = vt_chunk_length(file->list.size, index);
    }
    (void)pthread_mutex_unlock(&s->lock);
    return len;
}

static vt_status lose(struct vt_chunk_store *s, const struct vt_hash *hash,
                      const char *path, struct vt_err *err)
{
    vt_status status = VT_E_NOTFOUND; /* its file was removed meanwhile */

    (void)pthread_mutex_lock(&s->lock);
    if (is_present(s, hash)) {
        ((struct chunk *)vt_map_get(s->chunks, hash))->is_present = 0;
        s->losses++;
        (void)unlink(path);
        status =
            vt_err_set(err, VT_E_CORRUPT, "%.200s is damaged or lost", path);
    }
    (void)pthread_mutex_unlock(&s->lock);
    return status;
}

/* A shortage of memory or descriptors says nothing about the chunk. */
static vt_status read_chunk(struct vt_chunk_store *s,
                            const struct vt_hash *hash, struct vt_buf *out,
                            struct vt_err *err)
{
    struct vt_hash found = {{0}};
    char path[PATH_MAX];
    int error;

    chunk_path(s, hash, path);
    vt_buf_clear(out);
    error = vt_file_read(path, out);
    if (out->failed == VT_E_NOMEM ||
        (error == 0 && vt_chunk_hash(vt_buf_view(out), &found) == VT_E_NOMEM)) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a chunk");
    }
    if (error != 0 && error != ENOENT && error != EIO && error != EFBIG) {
        return io_error(path, error, err);
    }
    return vt_hash_eq(&found, hash) ? VT_OK : lose(s, hash, path, err);
}

vt_status vt_chunk_store_read(struct vt_chunk_store *s,
                              const struct vt_hash *id, size_t index,
                              struct vt_buf *out, struct vt_err *err)
{
    struct vt_hash hash;
    const size_t len = look_up(s, id, index, &hash);
    vt_status status = len > 0 && vt_chunk_store_has(s, &hash)
                           ? read_chunk(s, &hash, out, err)
                           : VT_E_NOTFOUND;

    /* An owner can state a wrong size for another file's sound chunk. */
    if (status == VT_E_NOTFOUND || (status == VT_OK && out->len != len)) {
        status = vt_err_set(err, VT_E_NOTFOUND, "this node lacks that chunk");
    }
    return status;
}

vt_status vt_chunk_store_write(struct vt_chunk_store *s,
                               const struct vt_hash *id, size_t index,
                               struct vt_view bytes, struct vt_err *err)
{
    struct vt_hash hash;
    const struct vt_chunk_list one = {
        .size = look_up(s, id, index, &hash), .count = 1, .hashes = &hash};
    vt_status status =
        one.size == 0 ? VT_E_NOTFOUND : vt_chunk_check(&one, 0, bytes);
    char temporary[PATH_MAX];
    char path[PATH_MAX];
    struct chunk *chunk;

    if (status != VT_OK) {
        return vt_err_set(
            err, status, "%s",
            status == VT_E_CORRUPT ? "the bytes are not that chunk"
            : status == VT_E_NOMEM ? "no memory for a chunk"
                                   : "this node lacks the file's chunk list");
    }
    if (vt_chunk_store_has(s, &hash)) {
        return VT_OK;
    }
    status = write_temporary(s, bytes, temporary, err);
    if (status != VT_OK) {
        return status;
    }
    chunk_path(s, &hash, path);
    (void)pthread_mutex_lock(&s->lock);
    chunk = vt_map_get(s->chunks, &hash);
    if (chunk == NULL) {
        (void)unlink(temporary);
        status = vt_err_set(err, VT_E_NOTFOUND, "the file was removed");
    } else {
        status = put_in_place(temporary, path, err);
        chunk->is_present |= status == VT_OK;
    }
    (void)pthread_mutex_unlock(&s->lock);
    sync_name(path);
    return status;
}

vt_status vt_chunk_store_scrub(struct vt_chunk_store *s, size_t *position,
                               struct vt_err *err)
{
    struct vt_buf bytes = VT_BUF_INIT(VT_CHUNK_BYTES);
    vt_status status = VT_E_NOTFOUND;
    struct vt_hash hash;
    const void *key;
    void *value;

    (void)pthread_mutex_lock(&s->lock);
    while (status != VT_OK && vt_map_next(s->chunks, position, &key, &value)) {
        memcpy(&hash, key, sizeof hash);
        status = ((struct chunk *)value)->is_present ? VT_OK : status;
    }
    (void)pthread_mutex_unlock(&s->lock);
    if (status == VT_OK) {
        status = read_chunk(s, &hash, &bytes, err);
        status = status == VT_E_NOTFOUND ? VT_OK : status;
    }
    vt_buf_fini(&bytes);
    return status;
}
