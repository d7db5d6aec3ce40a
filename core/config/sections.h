/* SPDX-License-Identifier: Apache-2.0
 *
 * sections.h - the storage behind a node's or a chain's configuration: its
 * rows, the typed options of its sections, and every string that its members
 * point to. All of it lives until vt_sections_fini. Thread: one at a time.
 */
#ifndef VT_CONFIG_SECTIONS_H
#define VT_CONFIG_SECTIONS_H

#include "base/arena.h"
#include "config/option.h"

#define VT_SECTIONS_MAX 9u

struct vt_config_row {
    struct vt_config_row *next;
    char *section, *key, *value, *where;
    int taken; /* 0 while it waits for a plugin's table */
};

/* Gives the name and the struct vt_setting rows of a section, or NULL. */
typedef const char *(*vt_section_fn)(uint32_t index, struct vt_tab *out_table);

struct vt_sections {
    vt_section_fn list;
    struct vt_options *options[VT_SECTIONS_MAX];
    struct vt_config_row *rows, **tail; /* in the order of the file */
    struct vt_arena arena;
    int is_out_of_memory;
};

/* s starts zeroed. Relative paths start at dir. Returns VT_OK or VT_E_NOMEM. */
vt_status vt_sections_init(struct vt_sections *s, vt_section_fn list,
                           const char *dir, struct vt_err *err);
void vt_sections_fini(struct vt_sections *s);
/* Formats a string that s owns. Without memory it is empty, and
 * is_out_of_memory stays set, so that one check at the end is enough. */
char *vt_sections_text(struct vt_sections *s, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));
/* Appends a copy of a row. Returns NULL and fills err without memory. */
struct vt_config_row *vt_sections_add(struct vt_sections *s,
                                      const char *section, const char *key,
                                      const char *value, const char *where,
                                      struct vt_err *err);
/* Returns NULL if the section has no table. */
struct vt_options *vt_sections_find(const struct vt_sections *s,
                                    const char *section);
/* Sets the members of config that the tables name. Returns VT_OK, or
 * VT_E_INVALID if a required option is missing. */
vt_status vt_sections_store(const struct vt_sections *s, void *config,
                            struct vt_err *err);

#endif
