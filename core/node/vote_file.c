/* SPDX-License-Identifier: Apache-2.0
 *
 * vote_file.c - see vote_file.h.
 *
 * While the node runs, the record is overwritten without a sync, which would
 * double the cost of a vote. It may therefore lag after a power failure, and
 * the boot time in the header tells when that can be the case.
 */
#include "node/vote_file.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "chain/params.h"
#include "chain/restored.h"
#include "net/loop.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define MAGIC "VTVOTES1"
#define SAME_BOOT_MS 2000U /* no machine restarts faster */

/* The folders that may hold a record, from the safest to the least safe. */
enum place { BESIDE_KEY, BESIDE_DATA, IN_DATA, PLACES };

struct header {
    uint8_t magic[8];
    uint8_t identity[16]; /* inode and time of birth in nanoseconds */
    uint8_t boot_ms[8];
    uint8_t is_synced;
};

struct vt_vote_file {
    struct vt_vote_store store;
    char path[PATH_MAX];       /* "" when nothing is kept */
    char moved_from[PATH_MAX]; /* deleted after the first save; or "" */
    int fd;                    /* -1 until the first save */
    uint8_t bytes[VT_VOTE_RECORD_MAX];
};

static void make_header(int fd, struct header *out)
{
    struct statx info = {0};

    memset(out, 0, sizeof *out);
    memcpy(out->magic, MAGIC, sizeof out->magic);
    (void)statx(fd, "", AT_EMPTY_PATH, STATX_INO | STATX_BTIME, &info);
    vt_put_u64(out->identity, info.stx_ino);
    if ((info.stx_mask & STATX_BTIME) != 0) {
        vt_put_u64(out->identity + 8,
                   (uint64_t)info.stx_btime.tv_sec * 1000000000U +
                       info.stx_btime.tv_nsec);
    }
    vt_put_u64(out->boot_ms,
               (uint64_t)vt_clock_wall_ms() - vt_clock_mono_ns() / 1000000);
}

static enum vt_vote_origin origin_of(int fd, const struct header *stored)
{
    struct header now;
    uint64_t shift_ms;

    make_header(fd, &now);
    if (memcmp(stored->identity, now.identity, sizeof now.identity) != 0) {
        return VT_VOTES_COPIED;
    }
    shift_ms = vt_get_u64(now.boot_ms) - vt_get_u64(stored->boot_ms);
    return stored->is_synced || shift_ms < SAME_BOOT_MS ||
                   -shift_ms < SAME_BOOT_MS
               ? VT_VOTES_CURRENT
               : VT_VOTES_LAGGING;
}

/* A damaged file counts as none, which makes the chain cautious. */
static void load(struct vt_vote_file *file, int fd)
{
    struct header header;
    const ssize_t len =
        pread(fd, file->bytes, sizeof file->bytes, sizeof header);

    file->store.stored = vt_view_of(NULL, 0);
    if (len > 0 && pread(fd, &header, sizeof header, 0) == sizeof header &&
        memcmp(header.magic, MAGIC, sizeof header.magic) == 0) {
        file->store.stored = vt_view_of(file->bytes, (size_t)len);
        file->store.origin = origin_of(fd, &header);
    }
}

static int write_at(int fd, struct vt_view bytes, off_t offset)
{
    errno = ENOSPC; /* a short write sets none */
    return pwrite(fd, bytes.ptr, bytes.len, offset) == (ssize_t)bytes.len;
}

/* Each start and stop makes a new inode, so that a backup is also recognised
 * when it is copied over the existing file. Returns 0 and errno on failure. */
static int replace(struct vt_vote_file *file, struct vt_view record,
                   uint8_t is_synced)
{
    char temporary[PATH_MAX + sizeof ".new"];
    struct header header;

    (void)snprintf(temporary, sizeof temporary, "%s.new", file->path);
    file->fd = open(temporary, O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    if (file->fd < 0) {
        return 0;
    }
    make_header(file->fd, &header);
    header.is_synced = is_synced;
    /* The second sync makes the new name durable. */
    return write_at(file->fd, vt_view_of(&header, sizeof header), 0) &&
           write_at(file->fd, record, sizeof header) && fsync(file->fd) == 0 &&
           rename(temporary, file->path) == 0 && fsync(file->fd) == 0;
}

static vt_status failure(const struct vt_vote_file *file, struct vt_err *err)
{
    return vt_err_set(err, VT_E_IO, "vote record %s: %s", file->path,
                      strerror(errno));
}

static vt_status save(void *ctx, struct vt_view record, struct vt_err *err)
{
    struct vt_vote_file *file = ctx;

    if (file->path[0] == '\0' ||
        (file->fd < 0 ? replace(file, record, 0)
                      : write_at(file->fd, record, sizeof(struct header)))) {
        if (file->moved_from[0] != '\0') {
            (void)unlink(file->moved_from);
            file->moved_from[0] = '\0';
        }
        return VT_OK;
    }
    return failure(file, err);
}

static int is_writable_folder(const char *path)
{
    return (mkdir(path, 0700) == 0 || errno == EEXIST) &&
           access(path, W_OK | X_OK) == 0;
}

static void folder_of(enum place place, const char *key_path,
                      const char *data_dir, char out[PATH_MAX])
{
    const char *base = place == BESIDE_KEY ? key_path : data_dir;
    size_t len = strlen(base);

    while (len > 1 && base[len - 1] == '/') {
        len--;
    }
    (void)snprintf(out, PATH_MAX, "%.*s%s.votes", (int)len, base,
                   place == IN_DATA ? "/" : "");
}

static void path_of(const char *folder, const char *chain,
                    const struct vt_hash *params, char out[PATH_MAX])
{
    char hex[17];

    vt_hex_encode(params->b, sizeof hex / 2, hex);
    (void)snprintf(out, PATH_MAX, "%.4000s/%.40s-%s", folder, chain, hex);
}

/* Returns the height of the record at this path, or -1 if there is none. */
static int64_t height_at(const char *path)
{
    struct vt_vote_file file = {0};
    const int fd = open(path, O_RDONLY | O_CLOEXEC);

    if (fd < 0) {
        return -1;
    }
    load(&file, fd);
    (void)close(fd);
    return (int64_t)vt_vote_store_height(&file.store);
}

/* A node that has run under several users may have left several records. If one
 * is above `height`, this gives the path of the highest. Returns the highest
 * height. */
static int64_t find_newer(const char *key_path, const char *data_dir,
                          const char *chain, const struct vt_hash *params,
                          int64_t height, char out[PATH_MAX])
{
    for (enum place place = BESIDE_KEY; place < PLACES; place++) {
        char folder[PATH_MAX];
        char path[PATH_MAX];
        int64_t found;

        folder_of(place, key_path, data_dir, folder);
        path_of(folder, chain, params, path);
        found = height_at(path);
        if (found > height) {
            height = found;
            memcpy(out, path, sizeof path);
        }
    }
    return height;
}

uint64_t vt_vote_file_height(const char *key_path, const char *data_dir,
                             const struct vt_chain_status *chain)
{
    char path[PATH_MAX];

    return (uint64_t)find_newer(key_path, data_dir, chain->name, &chain->params,
                                0, path);
}

/* If no folder can be written, the first save reports it. */
static void choose_folder(const char *key_path, const char *data_dir,
                          char out[PATH_MAX])
{
    for (enum place place = BESIDE_KEY; place < PLACES; place++) {
        folder_of(place, key_path, data_dir, out);
        if (is_writable_folder(out)) {
            return;
        }
    }
}

vt_status vt_vote_file_open(const char *key_path, const char *data_dir,
                            struct vt_chain_args *chain,
                            struct vt_vote_file **out, struct vt_err *err)
{
    struct vt_vote_file *file = vt_alloc(sizeof *file);
    char folder[PATH_MAX];
    struct vt_hash params;
    int fd;

    *out = file;
    if (file == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for the vote record");
    }
    file->store = (struct vt_vote_store){.save = save, .ctx = file};
    file->fd = -1;
    chain->votes = &file->store;
    if (key_path == NULL || (chain->log.table->flags & VT_SF_VOLATILE) != 0) {
        return VT_OK;
    }
    vt_params_hash(chain->canonical, &params);
    choose_folder(key_path, data_dir, folder);
    path_of(folder, chain->config->name, &params, file->path);
    (void)find_newer(key_path, data_dir, chain->config->name, &params,
                     height_at(file->path), file->moved_from);
    fd = open(file->moved_from[0] != '\0' ? file->moved_from : file->path,
              O_RDONLY | O_CLOEXEC);
    if (fd < 0 && errno != ENOENT) {
        return failure(file, err);
    }
    if (fd >= 0) {
        load(file, fd);
        (void)close(fd);
    }
    return VT_OK;
}

void vt_vote_file_close(struct vt_vote_file *file)
{
    if (file != NULL && file->fd >= 0) {
        const int written = file->fd;

        load(file, written);
        if (file->store.stored.len > 0) {
            /* If this fails, the file stays as after a crash. */
            (void)replace(file, file->store.stored, 1);
            (void)close(written);
        }
        if (file->fd >= 0) {
            (void)close(file->fd);
        }
    }
    vt_free(file);
}
