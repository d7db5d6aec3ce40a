/* SPDX-License-Identifier: Apache-2.0
 *
 * value.c - see value.h.
 */
#include "json/value.h"

vt_status vt_json_parse_value(struct vt_view text, struct vt_json **out)
{
    struct vt_buf wrapped = VT_BUF_INIT(text.len + 2);
    struct vt_json *array = NULL;
    vt_status status;

    (void)vt_buf_put_u8(&wrapped, '[');
    (void)vt_buf_put(&wrapped, text.ptr, text.len);
    status = vt_buf_put_u8(&wrapped, ']');
    if (status == VT_OK) {
        status =
            vt_json_parse(vt_buf_view(&wrapped), wrapped.len, &array, NULL);
    }
    if (status == VT_OK && vt_json_count(array) != 1) {
        status = VT_E_INVALID;
    }
    if (status == VT_OK) {
        *out = vt_json_hold(vt_json_item(array, 0));
    }
    vt_json_free(array);
    vt_buf_fini(&wrapped);
    return status;
}
