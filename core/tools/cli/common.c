/* SPDX-License-Identifier: Apache-2.0
 *
 * common.c - see common.h.
 */
#include "cli/common.h"

#include "base/items.h"

#include <stdio.h>
#include <string.h>
#include <sys/auxv.h>
#include <time.h>
#include <unistd.h>

int vt_program_dir(char out[PATH_MAX])
{
    const ssize_t len = readlink("/proc/self/exe", out, PATH_MAX - 1);
    char *slash = len > 0 ? memrchr(out, '/', (size_t)len) : NULL;

    if (slash == NULL || getauxval(AT_SECURE) != 0) {
        return 0;
    }
    *slash = '\0';
    return 1;
}

size_t vt_item_copy(const char **list, char *out, size_t size)
{
    const char *item = "";
    const size_t len = vt_item_next(list, &item);

    (void)snprintf(out, size, "%.*s", (int)len, item);
    return len;
}

int vt_text_trim(const char *from, const char *to, char *out, size_t size)
{
    size_t len;

    while (from < to && *from == ' ') {
        from++;
    }
    while (to > from && to[-1] == ' ') {
        to--;
    }
    len = (size_t)(to - from);
    if (len == 0 || len >= size) {
        return 0;
    }
    memcpy(out, from, len);
    out[len] = '\0';
    return 1;
}

const struct vt_json *vt_json_named(const struct vt_json *array,
                                    const char *name)
{
    for (size_t i = 0; i < vt_json_count(array); i++) {
        const struct vt_json *one = vt_json_item(array, i);

        if (strcmp(vt_json_text_or(one, "name", ""), name) == 0) {
            return one;
        }
    }
    return NULL;
}

void vt_sleep_ms(uint64_t ms)
{
    const struct timespec pause = {(time_t)(ms / 1000),
                                   (long)(ms % 1000) * 1000000};

    (void)nanosleep(&pause, NULL);
}
