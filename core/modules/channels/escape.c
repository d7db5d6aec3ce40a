/* SPDX-License-Identifier: Apache-2.0
 *
 * escape.c - spells any organisation in the characters that rule version 1
 * allows, as RFC 4514 does: a backslash and two hexadecimal digits for a byte.
 */
#include "base/bytes.h"
#include "modules/channels/channels.h"

#include <stdio.h>
#include <stdlib.h>

int vt_organisation_escape(struct vt_view name,
                           char out[VT_CHANNEL_NAME_MAX + 1])
{
    size_t len = 0;

    if (!vt_organisation_is_good(name) || vt_channel_name_is_good(name)) {
        return 0;
    }
    for (size_t i = 0; i < name.len && len <= VT_CHANNEL_NAME_MAX; i++) {
        const uint8_t c = name.ptr[i];

        len += (size_t)snprintf(
            out + len, VT_CHANNEL_NAME_MAX + 1 - len,
            c > '~' || c == ',' || c == '\\' ? "\\%02X" : "%c", c);
    }
    return len <= VT_CHANNEL_NAME_MAX;
}

/* Only what vt_organisation_escape would write is an escaped name. Any other
 * backslash is an ordinary character, as it always was. */
struct vt_view vt_organisation_unescape(struct vt_view listed,
                                        uint8_t room[VT_CHANNEL_NAME_MAX])
{
    char again[VT_CHANNEL_NAME_MAX + 1];
    struct vt_view name = {room, 0};

    if (listed.len > VT_CHANNEL_NAME_MAX) {
        return listed;
    }
    for (size_t i = 0; i < listed.len; i++) {
        room[name.len] = listed.ptr[i];
        if (listed.ptr[i] == '\\' && i + 2 < listed.len) {
            const char digits[] = {(char)listed.ptr[i + 1],
                                   (char)listed.ptr[i + 2], '\0'};

            room[name.len] = (uint8_t)strtoul(digits, NULL, 16);
            i += 2;
        }
        name.len++;
    }
    return vt_organisation_escape(name, again) &&
                   vt_view_eq(vt_view_str(again), listed)
               ? name
               : listed;
}

void vt_describe_organisation(const struct vt_describe *d, const char *key,
                              struct vt_view listed)
{
    uint8_t room[VT_CHANNEL_NAME_MAX];

    vt_describe_text(d, key, vt_organisation_unescape(listed, room));
}
