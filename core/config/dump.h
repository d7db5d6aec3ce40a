/* SPDX-License-Identifier: Apache-2.0
 *
 * dump.h - the effective values of a configuration, as a list and as an INI.
 *
 * No section or key is named here: the dump is every key of every table, and
 * then every row that no table has, so nothing new can be left out.
 * The functions borrow their arguments. Thread: any.
 */
#ifndef VT_CONFIG_DUMP_H
#define VT_CONFIG_DUMP_H

#include "config/sections.h"

struct vt_dump {
    const struct vt_sections *sections;
    struct vt_options *const *plugins; /* the options of plugins' sections */
    size_t plugin_count;
};

struct vt_dump_entry {
    const char *section, *key, *value;
    const char *origin; /* "file:line" or "default" */
    int is_secret;      /* value is "(secret)" */
    int is_literal;     /* value enters the chain's id as text */
};

void vt_dump_each(const struct vt_dump *dump,
                  void (*fn)(void *ctx, const struct vt_dump_entry *entry),
                  void *ctx);
/* Appends an INI that reads back as the same configuration, except for
 * secrets, which become comments. Returns VT_OK or the failure of out. */
vt_status vt_dump_text(const struct vt_dump *dump, struct vt_buf *out);

#endif
