/* SPDX-License-Identifier: Apache-2.0
 *
 * disk.c - what a chain's folder holds, against what it may.
 */
#include "node/disk.h"

#include "base/bytes.h"
#include "base/file.h"
#include "net/loop.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#define EACH_NS UINT64_C(10000000000)
#define LEVELS 3u
#define BLOCK_BYTES 512u /* st_blocks counts in these */
#define MIB 1048576u
#define QUICK_START_BYTES (UINT64_C(2) * MIB) /* needs no note of a stop */
#define ROOM_MIN_BYTES MIB
#define ROOM_MIN_INODES 8u
#define RESERVE_MIN_BYTES (UINT64_C(16) * MIB)
#define RESERVE_MAX_BYTES (UINT64_C(1024) * MIB)

typedef void (*file_fn)(void *ctx, const char *path, const struct stat *st);

/* All files in dir and the levels below it. */
static void each_file(const char *dir, unsigned levels, file_fn fn, void *ctx)
{
    DIR *open = opendir(dir);
    const struct dirent *entry;

    while (open != NULL && (entry = readdir(open)) != NULL) {
        char path[4096];
        struct stat st;

        if (entry->d_name[0] == '.' ||
            snprintf(path, sizeof path, "%s/%s", dir, entry->d_name) >=
                (int)sizeof path ||
            lstat(path, &st) != 0) {
            continue; /* stores remove files while we look */
        }
        if (S_ISREG(st.st_mode)) {
            fn(ctx, path, &st);
        } else if (S_ISDIR(st.st_mode) && levels > 1) {
            each_file(path, levels - 1, fn, ctx);
        }
    }
    if (open != NULL) {
        (void)closedir(open);
    }
}

static void add_blocks(void *total, const char *path, const struct stat *st)
{
    (void)path;
    *(uint64_t *)total += (uint64_t)st->st_blocks * BLOCK_BYTES;
}

uint64_t vt_disk_used(const char *dir)
{
    uint64_t bytes = 0;

    each_file(dir, LEVELS, add_blocks, &bytes);
    return bytes;
}

int vt_disk_is_used_up(struct vt_disk_share *share)
{
    const int is_whole_mib = share->max_bytes % MIB == 0;
    uint64_t now_ns = vt_clock_mono_ns();
    uint64_t used;

    if (share->max_bytes == 0 ||
        (share->looked_ns != 0 && now_ns - share->looked_ns < EACH_NS)) {
        return 0;
    }
    share->looked_ns = now_ns;
    used = vt_disk_used(share->dir);
    if (used <= share->max_bytes) {
        return 0;
    }
    (void)snprintf(share->why, sizeof share->why,
                   "its files take %" PRIu64 " MiB, disk_max in its INI is "
                   "%" PRIu64 " %s: raise it",
                   (used + MIB - 1) / MIB,
                   share->max_bytes / (is_whole_mib ? MIB : 1),
                   is_whole_mib ? "MiB" : "bytes");
    return 1;
}

int vt_disk_space(const char *dir, struct vt_disk_space *out)
{
    struct statvfs fs;

    if (statvfs(dir, &fs) != 0 || fs.f_blocks == 0) {
        return 0;
    }
    out->size_bytes = (uint64_t)fs.f_blocks * fs.f_frsize;
    out->free_bytes = (uint64_t)fs.f_bavail * fs.f_frsize;
    out->lacks = NULL;
    if (out->free_bytes < ROOM_MIN_BYTES) {
        out->lacks = "space";
    } else if (fs.f_files > 0 && fs.f_favail < ROOM_MIN_INODES) {
        out->lacks = "inodes";
    }
    return 1;
}

static uint64_t reserve_of(uint64_t limit)
{
    const uint64_t tenth = limit / 10;

    if (tenth < RESERVE_MIN_BYTES) {
        return RESERVE_MIN_BYTES;
    }
    return tenth < RESERVE_MAX_BYTES ? tenth : RESERVE_MAX_BYTES;
}

vt_status vt_disk_check_reserve(const char *dir, uint64_t max_bytes,
                                struct vt_err *err)
{
    struct vt_disk_space space;

    if (vt_disk_space(dir, &space) &&
        space.free_bytes <= reserve_of(space.size_bytes)) {
        return vt_err_set(err, VT_E_LIMIT,
                          "it leaves the last %" PRIu64
                          " MiB of the disk to new blocks; make room, or "
                          "shorten [chain] retain",
                          reserve_of(space.size_bytes) / MIB);
    }
    if (max_bytes != 0 &&
        vt_disk_used(dir) + reserve_of(max_bytes) >= max_bytes) {
        return vt_err_set(err, VT_E_LIMIT,
                          "it leaves the last %" PRIu64
                          " MiB of disk_max to new blocks; raise that or "
                          "shorten [chain] retain, and restart",
                          reserve_of(max_bytes) / MIB);
    }
    return VT_OK;
}

static void keep_largest(void *ctx, const char *path, const struct stat *st)
{
    off_t *largest = ctx;

    (void)path;
    if (st->st_size > *largest) {
        *largest = st->st_size;
    }
}

int vt_disk_probe(const char *dir)
{
    char path[4096];
    off_t largest = 0;
    int error;
    int fd;

    (void)snprintf(path, sizeof path, "%.4000s/.probe", dir);
    if (mkdir(dir, 0700) != 0 && errno != EEXIST) {
        return errno;
    }
    each_file(dir, LEVELS, keep_largest, &largest);
    fd = open(path, O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600);
    if (fd < 0) {
        return errno;
    }
    (void)unlink(path);
    /* The offset makes a limit on file sizes fail the probe, too. */
    error = posix_fallocate(fd, largest, ROOM_MIN_BYTES);
    if (error == 0 && fdatasync(fd) != 0) {
        error = errno;
    }
    (void)close(fd);
    return error;
}

static void drop_pages(void *ctx, const char *path, const struct stat *st)
{
    const int fd = open(path, O_RDONLY | O_CLOEXEC);

    (void)ctx;
    (void)st;
    if (fd >= 0) {
        (void)posix_fadvise(fd, 0, 0, POSIX_FADV_DONTNEED);
        (void)close(fd);
    }
}

void vt_disk_drop_cache(const char *dir)
{
    each_file(dir, LEVELS, drop_pages, NULL);
}

static const char *clean_stop_in(const char *dir, char path[PATH_MAX])
{
    (void)snprintf(path, PATH_MAX, "%s/stopped-cleanly", dir);
    return path;
}

void vt_disk_note_clean_stop(const char *dir)
{
    char path[PATH_MAX];

    if (vt_disk_used(dir) > QUICK_START_BYTES) {
        (void)vt_file_create(clean_stop_in(dir, path), vt_view_str(""), 0600);
    }
}

int vt_disk_take_clean_stop(const char *dir)
{
    char path[PATH_MAX];

    return unlink(clean_stop_in(dir, path)) == 0 && vt_parent_sync(path) == 0;
}
