/* SPDX-License-Identifier: Apache-2.0
 *
 * file_access.h - decides whether other users can reach a secret, or change
 * code that this process will load. Thread: any.
 *
 * Rights of a file's group count as those of others, unless root has handed the
 * file to this process in one of these ways:
 *   - It belongs to root, and one of the process's groups may only read it.
 *     Kubernetes mounts a Secret like this.
 *   - It lies on a volume, and has the volume's group. A volume is a mount
 *     point of root's that is setgid and writable for one of the process's
 *     groups, which is what a pod's fsGroup makes of it at each mount.
 *     With the user's private group, it need not be a mount point.
 *   - It is a credential from systemd, whose ACL shows as a right of the group.
 */
#ifndef VT_BASE_FILE_ACCESS_H
#define VT_BASE_FILE_ACCESS_H

#include <sys/stat.h>

enum vt_file_use {
    VT_FILE_SECRET,       /* others may have no right */
    VT_FILE_GROUP_SECRET, /* the same, but any group may, as ssl-cert does */
    VT_FILE_CODE          /* others may not write */
};

/* Returns 1 if the mode gives others more than the use allows. `info` is the
 * status of `path`. */
int vt_file_is_exposed(const char *path, const struct stat *info,
                       enum vt_file_use use);
/* Makes a folder for code unless it exists. On a volume, it takes back the
 * group's right to write. Returns 0, EPERM if the path is not a folder of this
 * user alone, or another errno value. */
int vt_dir_claim(const char *path);

#endif
