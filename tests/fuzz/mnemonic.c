/* SPDX-License-Identifier: Apache-2.0
 *
 * mnemonic.c - the fuzz target for typed recovery words.
 */
#include "base/bytes.h"
#include "fuzz/targets.h"
#include "identity/mnemonic.h"

#include <string.h>

void vt_fuzz_mnemonic(const struct vt_fuzz_target *self, struct vt_view bytes)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_mnemonic read, again;
    char text[VT_MNEMONIC_TEXT_SIZE];
    size_t len;

    (void)self;
    if (vt_mnemonic_parse(bytes, &read, &err) != VT_OK) {
        vt_fuzz_must(err.text[0] != '\0', "refused words have a reason");
        return;
    }
    len = vt_mnemonic_format(&read, text);
    vt_fuzz_must(vt_mnemonic_parse(vt_view_of(text, len), &again, &err) ==
                         VT_OK &&
                     again.language == read.language &&
                     memcmp(again.words, read.words, sizeof read.words) == 0,
                 "accepted words are written so that they read the same");
}
