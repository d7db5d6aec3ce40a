/* SPDX-License-Identifier: Apache-2.0
 *
 * names.c - character classes of names.
 */
#include "wire/names.h"

#include "base/bytes.h"
#include "base/utf8.h"

/* A class is a string of pairs: the first and last character of each range. */
static int matches(struct vt_view name, const char *first, const char *others)
{
    for (size_t i = 0; i < name.len; i++) {
        const uint8_t *range = (const uint8_t *)(i == 0 ? first : others);

        while (*range != 0 &&
               (name.ptr[i] < range[0] || name.ptr[i] > range[1])) {
            range += 2;
        }
        if (*range == 0) {
            return 0;
        }
    }
    return name.len > 0;
}

int vt_member_name_is_good(struct vt_view name)
{
    return name.len <= VT_MEMBER_NAME_MAX && matches(name, "!~", "!~");
}

int vt_channel_name_is_good(struct vt_view name)
{
    return matches(name, "!+-~", " +-~") && name.ptr[name.len - 1] != ' ';
}

int vt_organisation_is_good(struct vt_view name)
{
    return name.len > 0 && vt_utf8_is_plain(name) && name.ptr[0] != ' ' &&
           name.ptr[name.len - 1] != ' ';
}

int vt_chain_name_is_good(struct vt_view name)
{
    return name.len <= VT_CHAIN_NAME_MAX && matches(name, "az", "az09--");
}

int vt_plugin_name_is_good(struct vt_view name)
{
    return matches(name, "az", "az09__");
}

int vt_symbol_is_good(struct vt_view name)
{
    return matches(name, "AZ", "AZ09");
}

int vt_bytecode_name_is_good(struct vt_view name)
{
    return name.len <= VT_BYTECODE_MAX && matches(name, "az09__-.", "az09__-.");
}

int vt_outside_text_is_good(struct vt_view text)
{
    return matches(text, "!~", "!~");
}

int vt_rows_are_good(struct vt_view rows)
{
    while (rows.len > 0) {
        const uint8_t *end = memchr(rows.ptr, '\n', rows.len);
        size_t len = end == NULL ? rows.len : (size_t)(end - rows.ptr);

        if (!vt_utf8_is_plain(vt_view_of(rows.ptr, len))) {
            return 0;
        }
        len += end != NULL;
        rows = vt_view_of(rows.ptr + len, rows.len - len);
    }
    return 1;
}

int vt_list_has_name(struct vt_view list, struct vt_view name)
{
    size_t start = 0;

    for (size_t i = 1; i <= list.len && name.len > 0; i++) {
        if (i < list.len && list.ptr[i] != ',') {
            continue;
        }
        if (i - start == name.len &&
            memcmp(list.ptr + start, name.ptr, name.len) == 0) {
            return 1;
        }
        start = i + 1;
    }
    return 0;
}

int vt_marker_is_good(struct vt_view marker)
{
    return marker.len == 1 && marker.ptr[0] == 1;
}
