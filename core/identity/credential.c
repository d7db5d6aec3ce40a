/* SPDX-License-Identifier: Apache-2.0
 *
 * credential.c - see credential.h.
 */
#include "identity/credential.h"

#include <stdlib.h>
#include <string.h>

int vt_is_credential(const char *path, const struct stat *info)
{
    const char *folder = secure_getenv("CREDENTIALS_DIRECTORY");
    const char *slash = strrchr(path, '/');

    return folder != NULL && slash != NULL &&
           (size_t)(slash - path) == strlen(folder) &&
           strncmp(path, folder, strlen(folder)) == 0 &&
           (info->st_mode & (S_IWGRP | S_IRWXO)) == 0;
}
