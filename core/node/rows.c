/* SPDX-License-Identifier: Apache-2.0
 *
 * rows.c - see rows.h.
 */
#include "node/rows.h"

#include "base/status.h"
#include "config/option.h"

#include <stdio.h>
#include <string.h>

/* Sets those rows whose key the host has, or those whose key it has not. */
static vt_status read_rows(struct vt_rows *rows, int are_own,
                           const struct vt_service_entry *entry,
                           struct vt_tab table, const char *dir,
                           struct vt_err *err)
{
    struct vt_options **out = are_own ? &rows->own : &rows->options;
    char section[64];
    vt_status status;

    (void)snprintf(section, sizeof section, "%s.%s",
                   entry->use == VT_USE_SERVICE ? "service" : "settlement",
                   entry->name);
    status = vt_options_new(section, table, dir, out, err);
    for (size_t i = 0; i < entry->row_count && status == VT_OK; i++) {
        struct vt_config_row *row = entry->rows[i];

        if ((vt_options_index(rows->own, row->key) >= 0) == are_own) {
            status = vt_sections_report(
                entry->sections,
                vt_sections_set(entry->sections, *out, row, err), err);
        }
    }
    return status;
}

vt_status vt_rows_own(struct vt_rows *rows,
                      const struct vt_service_entry *entry,
                      struct vt_tab own_table, const char *dir,
                      struct vt_err *err)
{
    return read_rows(rows, 1, entry, own_table, dir, err);
}

vt_status vt_rows_plugin(struct vt_rows *rows,
                         const struct vt_service_entry *entry,
                         const struct vt_module *module, const char *dir,
                         struct vt_err *err)
{
    vt_status status = read_rows(rows, 0, entry, module->desc.keys, dir, err);

    if (status == VT_OK && vt_options_check(rows->options, err) != VT_OK) {
        status = vt_err_wrap(err, "%s", entry->where);
    }
    if (status == VT_OK) {
        vt_options_cfg(rows->options, &rows->cfg);
    }
    return status;
}

void vt_rows_free(struct vt_rows *rows)
{
    vt_options_free(rows->own);
    vt_options_free(rows->options);
    memset(rows, 0, sizeof *rows);
}
