/* SPDX-License-Identifier: Apache-2.0
 *
 * fuzz_script.c - the fuzz target for the list of source files. Whatever the
 * parser accepts must be the only way to write those files.
 */
#include "guest_script.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct vt_view code = {data, size};
    struct script_file file;

    while (script_next_file(&code, &file) == NULL) {
        char header[SCRIPT_NAME_MAX + 32];
        size_t length =
            (size_t)snprintf(header, sizeof header, "%zu %.*s\n", file.text.len,
                             (int)file.name.len, (const char *)file.name.ptr);

        if (memcmp(data, header, length) != 0 ||
            file.text.ptr != data + length ||
            file.text.ptr[file.text.len] != '\n' ||
            code.ptr != file.text.ptr + file.text.len + 1 ||
            code.len != size - (size_t)(code.ptr - data)) {
            abort();
        }
        data = code.ptr;
        size = code.len;
    }
    return 0;
}
