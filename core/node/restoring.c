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
                           enum vt_restore_step step, char out[PATH_MAX])
{
    (void)snprintf(out, PATH_MAX, "%.4000s/%s", config->data_dir,
                   step == VT_RESTORE_BEGUN ? VT_RESTORE_BEGUN_FILE
                                            : ".restoring");
    return out;
}

int vt_is_restoring(const struct vt_node_config *config,
                    enum vt_restore_step step)
{
    char path[PATH_MAX];

    return access(path_of(config, step, path), F_OK) == 0;
}

vt_status vt_set_restoring(const struct vt_node_config *config,
                           enum vt_restore_step step, int is_on,
                           struct vt_err *err)
{
    char path[PATH_MAX];
    int error = 0;

    (void)path_of(config, step, path);
    if (is_on && !vt_is_restoring(config, step)) {
        error = vt_file_create(path, vt_view_of(NULL, 0), 0600);
    } else if (!is_on && unlink(path) != 0) {
        error = errno;
    }
    error = error == 0 ? vt_parent_sync(path) : error;
    return error == 0
               ? VT_OK
               : vt_err_set(err, VT_E_IO, "%s: %s", path, strerror(error));
}

vt_status vt_check_restored(const struct vt_node_config *config,
                            struct vt_err *err)
{
    if (vt_is_restoring(config, VT_RESTORE_MOVING)) {
        return vt_err_set(err, VT_E_STATE,
                          "a restore was interrupted, so the chains may not "
                          "fit together; run `vtchain backup restore` again "
                          "with --replace");
    }
    if (vt_is_restoring(config, VT_RESTORE_BEGUN)) {
        return vt_err_set(err, VT_E_STATE,
                          "a restore did not finish; run `vtchain backup "
                          "restore` again. To start without it, and with no "
                          "block of the chains that have no data, "
                          "delete " VT_RESTORE_BEGUN_FILE
                          " in the data folder");
    }
    return VT_OK;
}
