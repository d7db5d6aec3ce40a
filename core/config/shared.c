/* SPDX-License-Identifier: Apache-2.0
 *
 * shared.c - the part of a chain's INI that is everybody's business. What a
 * node stores where, and how much it spends on the chain, is its own: a
 * stranger's INI must not say it.
 */
#include "config/chain_config.h"

#include "base/bytes.h"
#include "base/file.h"
#include "base/status.h"
#include "config/chain_reading.h"
#include "config/ini.h"

#include <string.h>

/* A plugin's table is not known here, so its rows must keep both readings. */
static const char *plugin_value(const struct vt_sections *s,
                                const struct vt_config_row *row)
{
    if (s->is_literal) {
        return vt_row_as_written(row);
    }
    return vt_row_is_plain(row->value) ? row->value : row->quoted;
}

static vt_status put_row(struct vt_sections *s, struct vt_config_row *row,
                         struct vt_buf *out, struct vt_err *err)
{
    struct vt_options *options = vt_sections_find(s, row->section);

    if (vt_chain_is_plugin_section(row->section)) {
        vt_row_put(row->key, plugin_value(s, row), 1, out);
    } else if (options == NULL) {
        vt_row_put(row->name, row->value, 1, out);
    } else if (vt_sections_set(s, options, row, err) == VT_OK) {
        vt_row_put(
            row->key, row->value,
            (vt_options_key(options, row->key)->flags & VT_KF_CONSENSUS) != 0,
            out);
    } else {
        return VT_E_INVALID;
    }
    return vt_buf_put_u8(out, '\n') == VT_OK
               ? VT_OK
               : vt_err_set(err, out->failed,
                            "%s: more than %zu bytes without comments",
                            row->where, out->max);
}

vt_status vt_chain_config_shared(const char *name, const char *text, size_t len,
                                 struct vt_buf *out, struct vt_err *err)
{
    struct vt_sections s = {.rows = NULL};
    const char *section = "";
    vt_status status = vt_sections_init(&s, vt_chain_config_table, "/", err);

    if (status == VT_OK) {
        status =
            vt_sections_read(&s, name, vt_view_of(len ? text : "", len), err);
    }
    if (status == VT_OK) {
        status = vt_chain_reading_settle(&s, err);
    }
    for (struct vt_config_row *row = s.rows; row != NULL && status == VT_OK;
         row = row->next) {
        if (vt_chain_is_local_row(row)) {
            continue;
        }
        if (strcmp(section, row->section) != 0) {
            section = row->section;
            (void)vt_buf_printf(out, "[%s]\n", section);
        }
        status = put_row(&s, row, out, err);
    }
    vt_sections_fini(&s);
    return status;
}

vt_status vt_chain_config_shared_file(const char *path, struct vt_buf *out,
                                      struct vt_err *err)
{
    struct vt_buf text = VT_BUF_INIT(VT_INI_FILE_MAX);
    const int error = vt_file_read(path, &text);
    const vt_status status =
        error == 0 ? vt_chain_config_shared(path, (const char *)text.data,
                                            text.len, out, err)
                   : vt_err_set(err, VT_E_IO, "%s: %s", path, strerror(error));

    vt_buf_fini(&text);
    return status;
}
