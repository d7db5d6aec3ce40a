/* SPDX-License-Identifier: Apache-2.0
 *
 * option.h - tables of options and their values: one declaration gives
 * parsing, ranges, defaults, help, man page and completion.
 *
 * Core sections and plugins use the same row, struct vt_key of the ABI.
 */
#ifndef VT_CONFIG_OPTION_H
#define VT_CONFIG_OPTION_H

#include <vt/plugin.h>

#include "base/buf.h"
#include "base/hash.h"

/* The parsed values of one table, by index. */
struct vt_options;

/* All defaults; required ones are unset. table's strings live as long as the
 * options. dir is where relative PATH values start (copied). Returns VT_OK,
 * VT_E_NOMEM, VT_E_INVALID when the table itself is wrong (bad type, default
 * outside range, duplicate name): err names the row. */
vt_status vt_options_new(const char *section, struct vt_tab table,
                         const char *dir, struct vt_options **out,
                         struct vt_err *err);
void vt_options_free(struct vt_options *options);

/* Set one by name from INI text. Unknown name: VT_E_NOTFOUND with the nearest
 * name; bad value or out of range: VT_E_INVALID with the allowed range. where
 * ("file:line") opens the text and is remembered. A key set twice is an
 * error that names both places. */
vt_status vt_options_set(struct vt_options *options, const char *name,
                         const char *value, const char *where,
                         struct vt_err *err);
/* The same for a value as people type it; see vt_value_clean. */
vt_status vt_options_set_typed(struct vt_options *options, const char *name,
                               const char *value, const char *where,
                               struct vt_err *err);
/* All required ones set? The error names the missing key and section. */
vt_status vt_options_check(const struct vt_options *options,
                           struct vt_err *err);

const char *vt_options_section(const struct vt_options *options);
struct vt_tab vt_options_table(const struct vt_options *options);
/* Returns the table's row of that name, or NULL. */
const struct vt_key *vt_options_key(const struct vt_options *options,
                                    const char *name);
/* Index of a name, or -1. */
int vt_options_index(const struct vt_options *options, const char *name);
int64_t vt_options_i64(const struct vt_options *options, uint32_t index);
uint64_t vt_options_u64(const struct vt_options *options, uint32_t index);
struct vt_view vt_options_bytes(const struct vt_options *options,
                                uint32_t index);
const char *vt_options_text(const struct vt_options *options, uint32_t index);
/* Where it was set, "default" otherwise. */
const char *vt_options_origin(const struct vt_options *options, uint32_t index);

/* A row of a core section's table: the option, and the member of the
 * configuration that receives its value. The member's type decides the form. */
struct vt_setting {
    struct vt_key key;
    uint32_t offset;
    uint32_t width; /* bytes of a number; 0 for a string */
};
#define VT_SETTING(T, member, ...)                                             \
    {                                                                          \
        {__VA_ARGS__}, (uint32_t)offsetof(T, member),                          \
            _Generic(((T *)0)->member, char * : 0, int : 4, uint32_t : 4,      \
                     int64_t : 8, uint64_t : 8)                                \
    }
/* Only for a table of struct vt_setting. Strings borrow from the options. */
void vt_options_store(const struct vt_options *options, void *config);

/* The ABI's view of these values; valid while options lives. */
void vt_options_cfg(const struct vt_options *options, struct vt_cfg *out);

/* "section.name=canonical value\n" of each VT_KF_CONSENSUS key, sorted by
 * name, appended to out. Canonical: durations in ns, bytes in bytes, bools 0/1.
 * A key that came after the table's first release is left out while it has its
 * default, so that chains which are older than it go on. */
vt_status vt_options_consensus(const struct vt_options *options,
                               struct vt_buf *out);

/* Commented INI text of a table: what `vtchain config defaults` prints and the
 * shipped <stem>.ini files are. One form, so a test can compare them:
 *   ; <doc>
 *   ; <type>, <range>, [consensus, ]default <default>
 *   <name> = <default>          (";name =" when required)
 */
vt_status vt_options_print(const char *section, struct vt_tab table,
                           struct vt_buf *out);
/* The same rows as a Markdown table for READMEs:
 *   | option | type | default | range | meaning |
 */
vt_status vt_options_markdown(struct vt_tab table, struct vt_buf *out);

#endif
