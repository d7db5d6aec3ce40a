/* SPDX-License-Identifier: Apache-2.0
 *
 * restoring.c - see restoring.h.
 */
#include "node/restoring.h"

#include "base/bytes.h"
#include "base/file.h"
#include "base/status.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

static const char *path_of(const struct vt_node_config *config,
                           char out[PATH_MAX])
{
    (void)snprintf(out, PATH_MAX, "%.4000s/.restoring", config->data_dir);
    return out;
}

int vt_is_restoring(const struct vt_node_config *config)
{
    char path[PATH_MAX];

    return access(path_of(config, path), F_OK) == 0;
}

vt_status vt_set_restoring(const struct vt_node_config *config, int is_on,
                           struct vt_err *err)
{
    char path[PATH_MAX];
    int error = 0;

    (void)path_of(config, path);
    if (is_on && !vt_is_restoring(config)) {
        error = vt_file_create(path, vt_view_of(NULL, 0), 0600);
    } else if (!is_on && unlink(path) != 0) {
        error = errno;
    }
    error = error == 0 ? vt_parent_sync(path) : error;
    return error == 0
               ? VT_OK
               : vt_err_set(err, VT_E_IO, "%s: %s", path, strerror(error));
}
