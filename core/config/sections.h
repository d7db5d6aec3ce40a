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
#include "config/row.h"

#define VT_SECTIONS_MAX 16u

#define VT_CONFIG_ROWS_MAX 20000u

/* Receives each problem of a file, where a loader would stop at the first. */
struct vt_config_report {
    void (*problem)(void *ctx, const char *text);
    void *ctx;
};

/* Gives the name and the struct vt_setting rows of a section, or NULL. */
typedef const char *(*vt_section_fn)(uint32_t index, struct vt_tab *out_table);

struct vt_sections {
    vt_section_fn list;
    struct vt_options *options[VT_SECTIONS_MAX];
    uint32_t stored_count; /* vt_sections_store skips the tables after these */
    struct vt_config_row *rows, **tail; /* in the order of the file */
    size_t row_count;
    const char *dir;                /* relative paths start here */
    int is_literal;                 /* parameters keep their literal reading */
    struct vt_config_report report; /* zero: stop at the first problem */
    size_t problem_count;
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
/* Appends the rows of the file `name`, or of raw unless raw.ptr is NULL.
 * Returns as vt_ini_scan. */
vt_status vt_sections_read(struct vt_sections *s, const char *name,
                           struct vt_view raw, struct vt_err *err);
/* Appends a row whose value is in the strict grammar. Returns NULL and fills
 * err without memory. */
struct vt_config_row *vt_sections_add(struct vt_sections *s,
                                      const char *section, const char *key,
                                      const char *value, const char *where,
                                      struct vt_err *err);
/* Returns the first row with that key, or NULL. */
struct vt_config_row *vt_sections_row(const struct vt_sections *s,
                                      const char *section, const char *key);
/* Hands the error to s->report, if there is one, and then returns VT_OK so that
 * the caller goes on. Otherwise returns status. */
vt_status vt_sections_report(struct vt_sections *s, vt_status status,
                             const struct vt_err *err);
/* Passes each row that is not refused to `take`, and its error through
 * vt_sections_report. */
vt_status vt_sections_take(struct vt_sections *s,
                           vt_status (*take)(void *ctx,
                                             struct vt_config_row *row,
                                             struct vt_err *err),
                           void *ctx, struct vt_err *err);
/* Refuses the section of a row, once, with the nearest of the tables' names and
 * `lists`, which ends with NULL. `owner` is "chain" or "node". */
vt_status vt_sections_refuse(struct vt_sections *s, struct vt_config_row *row,
                             const char *owner, const char *const *lists,
                             struct vt_err *err);
/* Reports each required option that has no row in the file `name`. */
vt_status vt_sections_require(struct vt_sections *s, const char *name,
                              const struct vt_options *options,
                              struct vt_err *err);
/* Reads a section of the file `name` with a plugin's table, and marks its rows
 * as taken. Returns VT_OK and *out, which the caller frees. */
vt_status vt_sections_options(struct vt_sections *s, const char *name,
                              const char *section, struct vt_tab table,
                              struct vt_options **out, struct vt_err *err);
/* Logs each warning that has not been logged yet, in subsystem "config". */
void vt_sections_log_warnings(struct vt_sections *s);
/* Returns NULL if the section has no table. */
struct vt_options *vt_sections_find(const struct vt_sections *s,
                                    const char *section);
/* Sets the members of config that the tables name. Returns VT_OK, or
 * VT_E_INVALID if a required option is missing in the file `name`. */
vt_status vt_sections_store(struct vt_sections *s, const char *name,
                            void *config, struct vt_err *err);

/* sections_set.c: sets the option that a row of s names, and leaves the value
 * in the row in the strict grammar. Returns as vt_options_set. */
vt_status vt_sections_set(struct vt_sections *s, struct vt_options *options,
                          struct vt_config_row *row, struct vt_err *err);
/* Keeps the literal reading of a path, with a warning, if it holds data. */
void vt_sections_choose_path(struct vt_sections *s, struct vt_config_row *row);
/* Rewrites a list of keywords in lowercase. `separator` is "," or ", ". */
void vt_sections_clean_words(struct vt_sections *s, struct vt_config_row *row,
                             const char *separator);
/* Gives a row the warning that `literal` enters the chain's id. */
void vt_sections_warn_of_id(struct vt_sections *s, struct vt_config_row *row,
                            const char *literal, const char *ordinary);

#endif
