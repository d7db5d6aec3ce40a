/* SPDX-License-Identifier: Apache-2.0
 *
 * common.h - small operations that commands share: lists, JSON members,
 * pauses. Thread: any.
 */
#ifndef VT_CLI_COMMON_H
#define VT_CLI_COMMON_H

#include "base/file.h"
#include "cli/json_members.h"
#include "cli/scoped.h"
#include "wire/tx.h"

#include <limits.h>

/* Calls visit for each entry of dir that ends in suffix, with the rest of its
 * name, in sorted order. Returns 0 or an errno value. */
int vt_dir_each(const char *dir, const char *suffix,
                void (*visit)(void *ctx, const char *name), void *ctx);
/* Returns 1 and the directory of this program, or 0. Also 0 for a program with
 * more rights than its caller, who may have placed a link to it. */
int vt_program_dir(char out[PATH_MAX]);
/* Finds a folder of the installation, which moves with the program if all of it
 * is somewhere else. Returns 0, and `dir` in out, if it does not exist. */
int vt_installed_dir(const char *dir, char out[PATH_MAX]);

/* JSON numbers are exact up to about this height. */
#define VT_CLI_HEIGHT_MAX UINT64_C(999999999999999)

/* Returns "; " and the two readings if a parser of base/typed.h found its text
 * ambiguous, else "". The result lasts until the next call. Thread: main. */
const char *vt_ambiguity(const struct vt_err *err);
/* Reads a hash or an id as people type it. Returns 0 if the text is none. */
int vt_read_id(const char *text, struct vt_hash *out);
/* Reads an account's address as people type it. err may be NULL. */
vt_status vt_read_account(const char *text, struct vt_address *out,
                          struct vt_err *err);
/* Writes a time to the minute, in UTC. */
void vt_cli_date(int64_t ms, char out[32]);
/* Writes a duration in its largest whole unit, as INI files have it: "7d". */
void vt_duration_text(uint64_t ms, char out[32]);
/* vt_typed_word, with the item copied to out and cut to fit. */
size_t vt_item_copy(const char **list, char *out, size_t size);
/* Copies the text from `from` to `to` without the spaces around it. Returns 0
 * if that is empty or does not fit. */
int vt_trim_copy(const char *from, const char *to, char *out, size_t size);
/* Appends text as one word for a shell. */
void vt_shell_quote(const char *text, struct vt_buf *out);

/* Puts an address as a node takes it in a parameter. */
void vt_json_put_address(struct vt_json_maker *m, const char *key,
                         const struct vt_address *address);
/* Is this the text at the path? Whatever is no text counts as "". */
int vt_json_text_is(const struct vt_json *json, const char *path,
                    const char *text);
/* Declares `item`, and runs the body for each element of an array or NULL. */
#define VT_JSON_FOR(item, array)                                               \
    for (size_t item##_at = 0, item##_runs = 1; item##_runs; item##_runs = 0)  \
        for (const struct vt_json *(item);                                     \
             ((item) = vt_json_item(array, item##_at)) != NULL; item##_at++)
/* The first element of array whose "name" is name, borrowed; or NULL. */
const struct vt_json *vt_json_named(const struct vt_json *array,
                                    const char *name);

/* SIGINT and SIGTERM set vt_interrupted from now on. flags are sa_flags. */
void vt_catch_interrupts(int flags);
extern _Atomic int vt_interrupted;
/* A signal ends the pause early. */
void vt_sleep_ms(uint64_t ms);

#endif
