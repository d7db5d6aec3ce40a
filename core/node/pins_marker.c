/* SPDX-License-Identifier: Apache-2.0
 *
 * pins_marker.c - see pins_marker.h.
 */
#include "node/pins_marker.h"

#include "base/file.h"
#include "base/log.h"
#include "base/status.h"
#include "chain/params.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

static const char *marker_in(const char *dir, char path[PATH_MAX])
{
    (void)snprintf(path, PATH_MAX, "%s/publishers-changed", dir);
    return path;
}

int vt_pins_have_changed(const char *dir)
{
    char path[PATH_MAX];

    return access(marker_in(dir, path), F_OK) == 0;
}

void vt_pins_note_change(const char *dir, const struct vt_chain_config *genesis,
                         const struct vt_chain_config *current)
{
    struct vt_buf first = VT_BUF_INIT(VT_PARAMS_MAX);
    struct vt_buf last = VT_BUF_INIT(VT_PARAMS_MAX);
    struct vt_err err = VT_ERR_INIT;
    char path[PATH_MAX];

    vt_plugin_rules_canonical(&genesis->publishers, &first);
    vt_plugin_rules_canonical(&current->publishers, &last);
    if (strcmp(vt_buf_text(&first), vt_buf_text(&last)) != 0 &&
        vt_file_write(marker_in(dir, path), &last, 0600, &err) != VT_OK) {
        vt_log("node", VT_LOG_WARN,
               "%s; the next start may need [chain] publishers_epoch",
               err.text);
    }
    vt_buf_fini(&first);
    vt_buf_fini(&last);
}
