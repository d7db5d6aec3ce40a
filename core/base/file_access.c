/* SPDX-License-Identifier: Apache-2.0
 *
 * file_access.c - see file_access.h.
 */
#include "base/file_access.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/statvfs.h>
#include <unistd.h>

#ifndef STATX_ATTR_MOUNT_ROOT
#define STATX_ATTR_MOUNT_ROOT 0x2000
#endif

static int is_our_group(gid_t group)
{
    return group == getegid() || group_member(group);
}

/* Before Linux 5.8, only the mount of another file system shows. */
static int is_mount_point(const char *path, const struct stat *info)
{
    char above[PATH_MAX + 3];
    struct statx more;
    struct stat parent;

    (void)snprintf(above, sizeof above, "%s/..", path);
    return (stat(above, &parent) == 0 && parent.st_dev != info->st_dev) ||
           (statx(AT_FDCWD, path, 0, 0, &more) == 0 &&
            (more.stx_attributes & STATX_ATTR_MOUNT_ROOT) != 0);
}

/* A primary group with the user's own number is by convention that user's
 * alone. */
static int is_private_group(gid_t group)
{
    return group == getegid() && group == geteuid();
}

/* A team's shared folder has the same owner and mode, but is not mounted. */
static int is_volume(const char *path, const struct stat *info)
{
    const mode_t marks = S_ISGID | S_IWGRP;

    return S_ISDIR(info->st_mode) && info->st_uid == 0 &&
           (info->st_mode & marks) == marks && is_our_group(info->st_gid) &&
           (is_private_group(info->st_gid) || is_mount_point(path, info));
}

static int is_on_volume(const char *path, const struct stat *info)
{
    char folder[PATH_MAX];
    char *end = realpath(path, folder) == NULL ? NULL : strchr(folder, '\0');

    for (; end != NULL && end != folder; end = strrchr(folder, '/')) {
        struct stat above;

        *end = '\0';
        if (stat(folder, &above) == 0 && above.st_gid == info->st_gid &&
            is_volume(folder, &above)) {
            return 1;
        }
    }
    return 0;
}

/* For root itself, a file of root's is no sign of a hand-over. */
static int is_lent_by_root(const struct stat *info)
{
    return info->st_uid == 0 && geteuid() != 0 &&
           (info->st_mode & S_IWGRP) == 0 && is_our_group(info->st_gid);
}

static int is_credential(const char *path, const struct stat *info)
{
    const char *folder = secure_getenv("CREDENTIALS_DIRECTORY");
    const char *slash = strrchr(path, '/');

    return folder != NULL && slash != NULL &&
           (size_t)(slash - path) == strlen(folder) &&
           strncmp(path, folder, strlen(folder)) == 0 &&
           (info->st_mode & S_IWGRP) == 0 &&
           (info->st_gid == 0 || info->st_gid == getegid());
}

static int is_handed_over(const char *path, const struct stat *info)
{
    return (info->st_uid == 0 || info->st_uid == geteuid()) &&
           (is_lent_by_root(info) || is_credential(path, info) ||
            is_on_volume(path, info));
}

/* The folder of a ConfigMap or Secret has every right in its mode. */
static int is_read_only_volume(const char *path, const struct stat *info)
{
    struct statvfs mount;

    return is_volume(path, info) && statvfs(path, &mount) == 0 &&
           (mount.f_flag & ST_RDONLY) != 0;
}

int vt_file_is_exposed(const char *path, const struct stat *info,
                       enum vt_file_use use)
{
    const mode_t of_others = use == VT_FILE_CODE ? S_IWOTH : S_IRWXO;
    const mode_t of_group = use == VT_FILE_CODE ? S_IWGRP : S_IRWXG;

    if ((info->st_mode & of_others) != 0) {
        return !is_read_only_volume(path, info);
    }
    return use != VT_FILE_GROUP_SECRET && (info->st_mode & of_group) != 0 &&
           !is_handed_over(path, info);
}

int vt_dir_claim(const char *path)
{
    struct stat info;

    if ((mkdir(path, 0700) != 0 && errno != EEXIST) ||
        lstat(path, &info) != 0) {
        return errno;
    }
    if (!S_ISDIR(info.st_mode) || info.st_uid != geteuid() ||
        vt_file_is_exposed(path, &info, VT_FILE_CODE)) {
        return EPERM;
    }
    if ((info.st_mode & S_IWGRP) != 0 &&
        chmod(path, info.st_mode & 07777 & ~(mode_t)S_IWGRP) != 0) {
        return errno;
    }
    return 0;
}
