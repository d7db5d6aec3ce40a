/* SPDX-License-Identifier: Apache-2.0
 *
 * filter_file.c - keeps each filter in a file, so that it survives a restart.
 * ethers never replaces a lost filter, and viem misses the logs in between.
 *
 * A file has the filter's id as its name. It holds a line with the position,
 * and then the criteria and the principal, each with a NUL. Nothing is synced,
 * because a poll must not wait for the disk.
 */
#include "filters.h"

#include <dirent.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define POSITION_LEN 34u /* two numbers of 16 hexadecimal digits, as a line */
#define FILE_MAX (2 * ETHRPC_CRITERIA_MAX)

static bool write_at(int fd, const void *bytes, size_t len, off_t offset)
{
    return pwrite(fd, bytes, len, offset) == (ssize_t)len;
}

static void write_file(const struct vt_sv *sv, struct ethrpc_filter *filter,
                       bool is_new)
{
    const size_t texts_size =
        strlen(filter->criteria) + strlen(filter->principal) + 2;
    char position[POSITION_LEN + 1];

    if (sv->filter_folder < 0) {
        return;
    }
    const int fd = openat(sv->filter_folder, filter->id,
                          O_WRONLY | O_CLOEXEC | (is_new ? O_CREAT : 0), 0600);

    (void)snprintf(position, sizeof position, "%016" PRIx64 " %016" PRIx64 "\n",
                   filter->next_block, filter->next_log);
    if (fd < 0 || !write_at(fd, position, POSITION_LEN, 0) ||
        (is_new && !write_at(fd, filter->criteria, texts_size, POSITION_LEN))) {
        ethrpc_filter_delete_file(sv, filter->id);
    }
    if (fd >= 0) {
        (void)close(fd);
    }
    filter->saved_block = filter->next_block;
}

void ethrpc_filter_create_file(const struct vt_sv *sv,
                               struct ethrpc_filter *filter)
{
    write_file(sv, filter, true);
}

void ethrpc_filter_save_position(const struct vt_sv *sv,
                                 struct ethrpc_filter *filter)
{
    write_file(sv, filter, false);
}

void ethrpc_filter_delete_file(const struct vt_sv *sv, const char *id)
{
    if (sv->filter_folder >= 0) {
        (void)unlinkat(sv->filter_folder, id, 0);
    }
}

/* `bytes` has a further NUL after its end. Returns NULL for a damaged file. */
static struct ethrpc_filter *decode(const char *bytes, size_t len)
{
    const char *criteria = bytes + POSITION_LEN;
    const char *end = bytes + len;
    struct ethrpc_filter *filter;
    char *rest;

    if (len <= POSITION_LEN || strlen(criteria) > ETHRPC_CRITERIA_MAX) {
        return NULL;
    }
    const char *principal = criteria + strlen(criteria) + 1;
    const uint64_t next_block = strtoull(bytes, &rest, 16);
    const uint64_t next_log = strtoull(rest, &rest, 16);

    if (rest + 1 != criteria || next_block == 0 || principal >= end ||
        principal + strlen(principal) + 1 != end) {
        return NULL;
    }
    filter = ethrpc_filter_new(criteria, principal);
    if (filter != NULL) {
        filter->next_block = filter->saved_block = next_block;
        filter->next_log = next_log;
    }
    return filter;
}

static struct ethrpc_filter *read_file(const struct vt_sv *sv, const char *id)
{
    const int fd = openat(sv->filter_folder, id, O_RDONLY | O_CLOEXEC);
    char *bytes = calloc(1, FILE_MAX + 1);
    const ssize_t len =
        fd < 0 || bytes == NULL ? -1 : read(fd, bytes, FILE_MAX);
    struct ethrpc_filter *filter = len < 0 ? NULL : decode(bytes, (size_t)len);

    if (fd >= 0) {
        (void)close(fd);
    }
    free(bytes);
    return filter;
}

static void read_folder(struct vt_sv *sv, DIR *folder)
{
    size_t count = 0;

    for (const struct dirent *entry; (entry = readdir(folder)) != NULL;) {
        struct ethrpc_filter *filter = NULL;

        if (strlen(entry->d_name) + 1 != sizeof filter->id) {
            continue;
        }
        if (count < ETHRPC_FILTERS_MAX) {
            filter = read_file(sv, entry->d_name);
        }
        if (filter == NULL) {
            ethrpc_filter_delete_file(sv, entry->d_name);
            continue;
        }
        memcpy(filter->id, entry->d_name, sizeof filter->id);
        filter->next = sv->filters;
        sv->filters = filter;
        count++;
    }
}

vt_status ethrpc_filters_load(struct vt_sv *sv, const char *stem,
                              struct vt_err *err)
{
    char path[PATH_MAX];

    sv->filter_folder = -1;
    if (stem[0] == '\0') {
        return VT_OK;
    }
    (void)snprintf(path, sizeof path, "%s.filters", stem);
    (void)mkdir(path, 0700);
    sv->filter_folder = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    DIR *folder = sv->filter_folder < 0 ? NULL : opendir(path);

    if (folder == NULL) {
        return sv_error(err, VT_E_IO,
                        "cannot open %s; make it a folder that the node's user "
                        "can write",
                        path);
    }
    read_folder(sv, folder);
    (void)closedir(folder);
    return VT_OK;
}
