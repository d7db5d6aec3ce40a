/* SPDX-License-Identifier: Apache-2.0
 *
 * source.h - finds a test's data in the source tree. The tree's place is not
 * compiled in, so that all clones share the objects in a compiler cache.
 */
#ifndef VT_TESTS_SUPPORT_SOURCE_H
#define VT_TESTS_SUPPORT_SOURCE_H

#include <check.h>

#include <stdio.h>
#include <stdlib.h>

/* Returns the absolute form of a path in the source tree, in a buffer that the
 * next call reuses. It is not thread-safe, and fails the test on an error. */
static inline const char *vt_source_path(const char *relative)
{
    static char path[4096];
    const char *top = getenv("VT_TEST_SRC_DIR");

    if (top == NULL) {
        ck_abort_msg("set VT_TEST_SRC_DIR to the source tree, as make does");
        abort();
    }
    (void)snprintf(path, sizeof path, "%s/%s", top, relative);
    return path;
}

#endif
