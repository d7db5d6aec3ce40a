/* SPDX-License-Identifier: Apache-2.0
 *
 * fuzz.c - the key of the known stamp has signed nothing else, so a response
 * either says what that stamp says or is refused with a printable reason.
 */
#include "fuzz.h"

#include "../token.h"

#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static char known_text[TOKEN_TEXT_MAX];
    const struct timestamp_pins *pins = NULL;
    const struct vt_view known = timestamp_known(&pins);
    char text[TOKEN_TEXT_MAX];
    char why[TOKEN_WHY_MAX];
    uint8_t digest[32];
    int good;

    memset(digest, 0x11, sizeof digest);
    if (known_text[0] == '\0' &&
        !timestamp_verify(known, digest, pins, known_text, why)) {
        abort();
    }
    good =
        timestamp_verify((struct vt_view){data, size}, digest, pins, text, why)
            ? strcmp(text, known_text) == 0
            : why[0] != '\0';
    for (const char *at = why; *at != '\0'; at++) {
        good = good && *at >= ' ' && *at <= '~';
    }
    if (!good) {
        abort();
    }
    return 0;
}
