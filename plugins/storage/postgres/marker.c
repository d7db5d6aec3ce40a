/* SPDX-License-Identifier: Apache-2.0
 *
 * The file is four 64-bit numbers in little endian: the three of a position and
 * a checksum. It lies within one sector, so overwriting it is atomic.
 */
#include "marker.h"

#include "report.h"

#include <dirent.h>
#include <endian.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/random.h>
#include <unistd.h>

#define PREFIX "vtchain_"
#define UNFINISHED "new" /* the file's name until it is complete */
#define WORDS 4

static vt_status failure(const struct pg_marker *marker, const char *action,
                         struct vt_err *err)
{
    return pg_fail(err, VT_E_IO, marker->dir,
                   "cannot %s: %s: check the folder's owner, mode and disk",
                   action, strerror(errno));
}

vt_status pg_random(uint64_t *out, struct vt_err *err)
{
    if (getentropy(out, sizeof *out) != 0) {
        return pg_fail(err, VT_E_IO, "getentropy", "%s: allow the system call",
                       strerror(errno));
    }
    *out = *out >> 1 | 1;
    return VT_OK;
}

/* FNV-1a over words. */
static uint64_t checksum(const struct pg_marker *marker)
{
    const struct pg_position *p = &marker->position;
    const uint64_t words[] = {marker->id, p->previous_writer, p->writer,
                              p->number};
    uint64_t sum = 0xcbf29ce484222325u;

    for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
        sum = (sum ^ words[i]) * 0x100000001b3u;
    }
    return sum;
}

static void set_id(struct pg_marker *marker, uint64_t id)
{
    marker->id = id;
    (void)snprintf(marker->schema, sizeof marker->schema, PREFIX "%016" PRIx64,
                   id);
}

/* Takes the id from the name, if that is the folder's first and a schema's. */
static int adopt(struct pg_marker *marker, const char *name)
{
    if (marker->schema[0] != '\0' ||
        strncmp(name, PREFIX, strlen(PREFIX)) != 0) {
        return 0;
    }
    set_id(marker, strtoull(name + strlen(PREFIX), NULL, 16));
    return strcmp(name, marker->schema) == 0;
}

static vt_status find_file(struct pg_marker *marker, struct vt_err *err)
{
    DIR *listing = opendir(marker->dir);
    const struct dirent *entry;
    int is_ours = 1;

    if (listing == NULL) {
        return failure(marker, "list the folder", err);
    }
    while (is_ours && (entry = readdir(listing)) != NULL) {
        const char *name = entry->d_name;

        is_ours = strcmp(name, ".") == 0 || strcmp(name, "..") == 0 ||
                  strcmp(name, UNFINISHED) == 0 || adopt(marker, name);
    }
    (void)closedir(listing);
    return is_ours ? VT_OK
                   : pg_fail(err, VT_E_INVALID, marker->dir,
                             "the folder holds other files: give this store an "
                             "empty folder of its own");
}

static vt_status load(struct pg_marker *marker, struct vt_err *err)
{
    uint64_t words[WORDS + 1] = {0};
    ssize_t len;

    marker->fd = openat(marker->dir_fd, marker->schema, O_RDWR | O_CLOEXEC);
    len = marker->fd < 0 ? -1 : pread(marker->fd, words, sizeof words, 0);
    if (len < 0) {
        return failure(marker, "read the store's file", err);
    }
    marker->is_empty = len == 0;
    marker->position = (struct pg_position){
        le64toh(words[0]), le64toh(words[1]), le64toh(words[2])};
    if (len != 0 && ((size_t)len != WORDS * sizeof *words ||
                     le64toh(words[3]) != checksum(marker))) {
        return pg_fail(err, VT_E_CORRUPT, marker->dir,
                       "the file %s is damaged: truncate it to accept what the "
                       "database holds",
                       marker->schema);
    }
    return VT_OK;
}

vt_status pg_marker_open(struct pg_marker *marker, const char *dir,
                         struct vt_err *err)
{
    uint64_t id = 0;
    vt_status status;

    *marker = (struct pg_marker){.dir = dir, .fd = -1};
    marker->dir_fd = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (marker->dir_fd < 0 ||
        faccessat(marker->dir_fd, ".", W_OK, AT_EACCESS) != 0) {
        return failure(marker, "use the folder", err);
    }
    if (flock(marker->dir_fd, LOCK_EX | LOCK_NB) != 0) {
        return pg_fail(err, VT_E_IO, dir,
                       "the folder is in use: stop the process that has it");
    }
    status = find_file(marker, err);
    if (status != VT_OK) {
        return status;
    }
    if (marker->schema[0] != '\0') {
        return load(marker, err);
    }
    status = pg_random(&id, err);
    set_id(marker, id);
    return status;
}

void pg_marker_close(struct pg_marker *marker)
{
    if (marker->fd >= 0) {
        (void)close(marker->fd);
    }
    if (marker->dir_fd >= 0) {
        (void)close(marker->dir_fd);
    }
}

static int write_position(const struct pg_marker *marker, int must_sync)
{
    const struct pg_position *p = &marker->position;
    const uint64_t words[WORDS] = {htole64(p->previous_writer),
                                   htole64(p->writer), htole64(p->number),
                                   htole64(checksum(marker))};

    return pwrite(marker->fd, words, sizeof words, 0) ==
               (ssize_t)sizeof words &&
           (!must_sync || fdatasync(marker->fd) == 0);
}

static int create(struct pg_marker *marker)
{
    const int dir = marker->dir_fd;

    marker->fd =
        openat(dir, UNFINISHED, O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC, 0666);
    return marker->fd >= 0 && write_position(marker, 1) &&
           renameat(dir, UNFINISHED, dir, marker->schema) == 0 &&
           fsync(dir) == 0;
}

vt_status pg_marker_save(struct pg_marker *marker, int must_sync,
                         struct vt_err *err)
{
    const int is_saved =
        marker->fd < 0 ? create(marker) : write_position(marker, must_sync);

    return is_saved ? VT_OK : failure(marker, "write the store's file", err);
}
