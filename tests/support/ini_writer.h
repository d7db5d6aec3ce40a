/* SPDX-License-Identifier: Apache-2.0
 *
 * ini_writer.h - writes random INI files of a chain, the same for one seed.
 *
 * It walks the chain's tables, so a new key or section is covered by itself.
 * The caller owns the buffers. Thread: any.
 */
#ifndef VT_TESTS_SUPPORT_INI_WRITER_H
#define VT_TESTS_SUPPORT_INI_WRITER_H

#include <vt/plugin.h>

#include "base/buf.h"

#define VT_INI_WRITER_PLUGIN "consensus.sample"

/* The table of that section: a consensus parameter of each type. */
extern const struct vt_tab vt_ini_writer_plugin_keys;

enum vt_ini_style {
    VT_INI_STRICT, /* one plain spelling */
    VT_INI_TYPED,  /* the same chain, with its rows as people type them */
    VT_INI_ODD     /* strict, but with comments and quotes in names */
};

/* Appends the file and returns the number of its rows. */
size_t vt_ini_write(uint64_t seed, enum vt_ini_style style, struct vt_buf *out);

#endif
