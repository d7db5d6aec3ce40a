/* SPDX-License-Identifier: Apache-2.0
 *
 * retention.c - see retention.h.
 */
#include "config/retention.h"

#include "base/status.h"
#include "config/value.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#define NS_PER_MS 1000000

static int ends_with(const char *text, const char *end)
{
    const size_t len = strlen(text);

    return len >= strlen(end) && strcasecmp(text + len - strlen(end), end) == 0;
}

static vt_status read_blocks(const char *text, int64_t *out)
{
    size_t len = strlen(text) - (ends_with(text, "blocks") ? 6 : 0);
    char number[VT_VALUE_SIZE];

    while (len > 0 && text[len - 1] == ' ') {
        len--;
    }
    (void)snprintf(number, sizeof number, "%.*s", (int)len, text);
    return vt_value_read(VT_T_UINT, "1..1000000000000", number, out, NULL);
}

vt_status vt_retain_read(const char *text, struct vt_retain *out,
                         struct vt_err *err)
{
    int64_t number = 0;

    if (strcasecmp(text, "all") == 0) {
        *out = (struct vt_retain){VT_RETAIN_ALL, 0};
    } else if (read_blocks(text, &number) == VT_OK) {
        *out = (struct vt_retain){VT_RETAIN_BLOCKS, (uint64_t)number};
    } else if (ends_with(text, "b") &&
               vt_value_read(VT_T_BYTES, "1KiB..1048576GiB", text, &number,
                             NULL) == VT_OK) {
        *out = (struct vt_retain){VT_RETAIN_BYTES, (uint64_t)number};
    } else if (vt_value_read(VT_T_DURATION_NS, "1s..36500d", text, &number,
                             NULL) == VT_OK) {
        *out = (struct vt_retain){VT_RETAIN_MS, (uint64_t)number / NS_PER_MS};
    } else {
        return vt_err_set(err, VT_E_INVALID,
                          "retain is '%.40s': give all, a duration from 1s "
                          "such as 30d, a number such as 100000 blocks, or a "
                          "size from 1KiB such as 20GiB",
                          text);
    }
    return VT_OK;
}
