/* SPDX-License-Identifier: Apache-2.0
 *
 * pins_marker.c - see pins_marker.h.
 */
#include "node/pins_marker.h"

#include "base/file.h"
#include "base/log.h"
#include "base/status.h"
#include "chain/params.h"
#include "chain/setup.h"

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
    if ((strcmp(vt_buf_text(&first), vt_buf_text(&last)) != 0 ||
         vt_pins_have_changed(dir)) &&
        vt_file_write(marker_in(dir, path), &last, 0600, &err) != VT_OK) {
        vt_log("node", VT_LOG_WARN,
               "%s; the next start may need [chain] publishers_epoch",
               err.text);
    }
    vt_buf_fini(&first);
    vt_buf_fini(&last);
}

static vt_status add_pin(const char *line, size_t len, const char *path,
                         struct vt_plugin_rules *out, struct vt_err *err)
{
    static const char prefix[] = "publishers.";
    char row[256];
    char *equals;

    (void)snprintf(row, sizeof row, "%.*s", (int)len, line);
    equals = strchr(row, '=');
    if (equals == NULL || strncmp(row, prefix, strlen(prefix)) != 0) {
        return vt_err_set(err, VT_E_INVALID,
                          "%s is damaged; the node writes it again at the "
                          "next change of epoch",
                          path);
    }
    *equals = '\0';
    return vt_plugin_rules_add(out, row + strlen(prefix), equals + 1, path,
                               err);
}

static vt_status read_pins(const char *path, struct vt_plugin_rules *out,
                           struct vt_err *err)
{
    struct vt_buf text = VT_BUF_INIT(VT_PARAMS_MAX);
    const int error = vt_file_read(path, &text);
    vt_status status =
        error == 0 ? VT_OK
                   : vt_err_set(err, VT_E_IO, "%s: %s", path, strerror(error));

    for (const char *line = vt_buf_text(&text);
         status == VT_OK && *line != '\0';) {
        const size_t len = strcspn(line, "\n");

        status = add_pin(line, len, path, out, err);
        line += len + (line[len] == '\n');
    }
    vt_buf_fini(&text);
    return status;
}

vt_status vt_pins_permit(const char *dir, const struct vt_chain_config *genesis,
                         const struct vt_module *module, struct vt_err *err)
{
    struct vt_chain_config newest = *genesis;
    char path[PATH_MAX];
    vt_status status;

    newest.publishers = (struct vt_plugin_rules){.rows = NULL};
    status = read_pins(marker_in(dir, path), &newest.publishers, err);
    if (status == VT_OK) {
        status = vt_setup_permits(&newest, module, err);
    }
    vt_plugin_rules_fini(&newest.publishers);
    return status;
}
