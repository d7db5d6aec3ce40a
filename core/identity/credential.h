/* SPDX-License-Identifier: Apache-2.0
 *
 * credential.h - recognises the secrets that systemd passes to a service.
 * Thread: any.
 */
#ifndef VT_IDENTITY_CREDENTIAL_H
#define VT_IDENTITY_CREDENTIAL_H

#include <sys/stat.h>

/* Whether the file lies directly in $CREDENTIALS_DIRECTORY and is closed to
 * others. Such a file may belong to root, and the ACL that lets the service
 * read it shows as a right of the group. `info` is the file's status. */
int vt_is_credential(const char *path, const struct stat *info);

#endif
