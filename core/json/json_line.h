/* SPDX-License-Identifier: Apache-2.0
 *
 * json_line.h - a maker that prints an object while it is made. The bytes are
 * those that vt_json_print() gives for one line, but no tree is built.
 * Thread: any, one line by one thread at a time.
 */
#ifndef VT_JSON_JSON_LINE_H
#define VT_JSON_JSON_LINE_H

#include "json/json.h"

#define VT_JSON_LINE_KEYS 64u

/* All members are private. It must not be moved between its begin and end. */
struct vt_json_line {
    struct vt_json_maker maker;
    struct vt_buf *out;
    size_t start; /* of the line in `out` */
    struct {
        uint8_t is_array, has_items;
        uint8_t first_key; /* in `keys` */
    } levels[VT_JSON_DEPTH_MAX];
    uint32_t keys[VT_JSON_LINE_KEYS]; /* hashes, of the open objects */
    uint8_t key_count;
    int may_repeat_key;
};

/* Opens an object at the end of `out`, which is borrowed until the end. Returns
 * the maker, which takes every call but vt_json_end(). */
struct vt_json_maker *vt_json_line_begin(struct vt_json_line *line,
                                         struct vt_buf *out);
/* Closes what is open. A failure, as of vt_json_end(), is in out->failed. */
void vt_json_line_end(struct vt_json_line *line);

#endif
