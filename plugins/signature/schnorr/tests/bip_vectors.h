/* SPDX-License-Identifier: Apache-2.0
 *
 * bip_vectors.h - finds the test vectors for BIP340, BIP327 and BIP458: our
 * own, or those in the folder that VT_BIP_VECTORS names.
 */
#ifndef SCHNORR_TESTS_BIP_VECTORS_H
#define SCHNORR_TESTS_BIP_VECTORS_H

#include "support/source.h"

#include <stdio.h>
#include <stdlib.h>

#define SCHNORR_TESTS_DIR "plugins/signature/schnorr/tests"

/* Returns the path of a vector file, in a buffer that the next call reuses.
 * It is not thread-safe. */
static inline const char *bip_vectors_path(const char *name)
{
    static char path[4096];
    const char *folder = getenv("VT_BIP_VECTORS");

    if (folder == NULL) {
        folder = vt_source_path(SCHNORR_TESTS_DIR "/own-vectors");
    }
    (void)snprintf(path, sizeof path, "%s/%s", folder, name);
    return path;
}

#endif
