/* SPDX-License-Identifier: Apache-2.0
 *
 * rights.c - see rights.h.
 */
#include "rights.h"

#include <string.h>

int web_has_right(const json_t *response, const char *right)
{
    const json_t *rights =
        json_object_get(json_object_get(response, "result"), "rights");

    for (size_t i = 0; i < json_array_size(rights); i++) {
        const char *name = json_string_value(json_array_get(rights, i));

        if (name != NULL && strcmp(name, right) == 0) {
            return 1;
        }
    }
    return 0;
}
