/* SPDX-License-Identifier: Apache-2.0
 *
 * outline.c - walks the sections of a module, and reads its exports.
 */
#include "outline.h"

#include "guests.h"
#include "leb.h"

#include <string.h>

#define HEADER_BYTES 8u
#define U32_BYTES 5u

enum { EXPORT_SECTION = 7, DATA_SECTION = 11 };

static bool take_vector(struct vt_view *from, struct vt_view *bytes)
{
    uint64_t size;

    return take_leb(from, U32_BYTES, &size) && take_bytes(from, size, bytes);
}

/* Returns an empty view if there is no such section. */
static struct vt_view find_section(struct vt_view module, uint8_t wanted)
{
    struct vt_view id, section;
    bool has_header = take_bytes(&module, HEADER_BYTES, &section);

    while (has_header && take_bytes(&module, 1, &id) &&
           take_vector(&module, &section)) {
        if (*id.ptr == wanted) {
            return section;
        }
    }
    return (struct vt_view){NULL, 0};
}

static const struct guest *runtime_marked(struct vt_view name)
{
    for (const struct guest *const *guest = guests; *guest != NULL; guest++) {
        if ((*guest)->evaluate != NULL && strlen((*guest)->mark) == name.len &&
            memcmp((*guest)->mark, name.ptr, name.len) == 0) {
            return *guest;
        }
    }
    return NULL;
}

static bool has_only_large_marks(struct vt_view exports)
{
    struct vt_view name, kind;
    uint64_t count, index;
    bool is_large = false;

    if (!take_leb(&exports, U32_BYTES, &count) ||
        count > wasm_large_limits.exports) {
        return false;
    }
    while (count-- > 0 && take_vector(&exports, &name) &&
           take_bytes(&exports, 1, &kind) &&
           take_leb(&exports, U32_BYTES, &index)) {
        const struct guest *guest = runtime_marked(name);

        if (guest != NULL && !guest->is_large) {
            return false;
        }
        is_large |= guest != NULL;
    }
    return is_large;
}

bool outline_is_large(struct vt_view module, struct outline *outline)
{
    struct vt_view data;

    *outline = (struct outline){0, 0};
    if (!has_only_large_marks(find_section(module, EXPORT_SECTION))) {
        return false;
    }
    data = find_section(module, DATA_SECTION);
    if (take_leb(&data, U32_BYTES, &outline->data_segments)) {
        outline->data_bytes = data.len;
    }
    return true;
}
