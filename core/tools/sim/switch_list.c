/* SPDX-License-Identifier: Apache-2.0
 *
 * switch_list.c - reads the entries of a switch list.
 */
#include "sim/switch_list.h"

#include "base/bytes.h"
#include "base/status.h"
#include "sim/group.h"

#include <string.h>

/* Reads the digits after a one-character prefix. Returns what follows them. */
static const char *read_number(const char *text, uint64_t *out)
{
    *out = 0;
    for (text++; *text >= '0' && *text <= '9' && *out < UINT32_MAX; text++) {
        *out = *out * 10 + (uint64_t)(*text - '0');
    }
    return text;
}

static const char *read_range(const char *text, struct vt_sim_switch *out)
{
    uint64_t first;
    uint64_t last = 0;

    text = read_number(text, &first);
    if (*text == '-') {
        text = read_number(text, &last);
    }
    out->has_bad_range = first == 0 || first > last ||
                         last > VT_SIM_NODES_MAX || strcspn(text, ", ") > 0;
    if (!out->has_bad_range) {
        out->validators.first = (uint32_t)first - 1;
        out->validators.count = (uint32_t)(last - first) + 1;
    }
    return text + strcspn(text, ", ");
}

int vt_sim_switch_at(const char *list, size_t index, struct vt_sim_switch *out)
{
    const char *start;

    for (; list != NULL && index > 0; index--) {
        list = strchr(list, ',');
        list = list == NULL ? NULL : list + 1;
    }
    if (list == NULL) {
        return 0;
    }
    memset(out, 0, sizeof *out);
    start = list + strspn(list, " ");
    out->stem = vt_view_of((const uint8_t *)start, strcspn(start, ", @:"));
    list = start + out->stem.len;
    out->keeps_engine = vt_view_eq(out->stem, vt_view_str("same")) ||
                        vt_view_eq(out->stem, vt_view_str("rules")) ||
                        vt_view_eq(out->stem, vt_view_str("upgrade")) ||
                        vt_view_eq(out->stem, vt_view_str("recover"));
    if (*list == '@') {
        list = read_number(list, &out->at);
    }
    if (*list == ':') {
        list = read_range(list, out);
    }
    out->head = vt_view_of((const uint8_t *)start, (size_t)(list - start));
    list += strspn(list, " ");
    out->rows = vt_view_of((const uint8_t *)list, strcspn(list, ","));
    return out->stem.len > 0;
}

vt_status vt_sim_switch_check(const char *list, uint32_t nodes,
                              struct vt_err *err)
{
    struct vt_sim_switch entry;

    for (size_t i = 0; vt_sim_switch_at(list, i, &entry); i++) {
        if (entry.has_bad_range ||
            (entry.validators.count == 0 &&
             vt_view_eq(entry.stem, vt_view_str("recover"))) ||
            entry.validators.first + entry.validators.count > nodes) {
            return vt_err_set(err, VT_E_INVALID,
                              "switch \"%.*s\": the validators must be a range "
                              "of the %u nodes, as in same:1-%u",
                              (int)entry.head.len, (const char *)entry.head.ptr,
                              nodes, nodes);
        }
    }
    return VT_OK;
}
