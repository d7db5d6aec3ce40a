/* SPDX-License-Identifier: Apache-2.0
 *
 * help.h - pieces of help that text, JSON and the manual page share. Private
 * to core/tools/cli.
 */
#ifndef VT_CLI_HELP_HELP_H
#define VT_CLI_HELP_HELP_H

#include "cli/cli.h"
#include "cli/help/page.h"
#include "cli/help/topics.h"
#include "plugin/registry.h"

/* Help of the row, group or topic these words name; count 0: the overview.
 * Returns 0 or -1 when there is none. */
int vt_help_print(const char *const *words, size_t count, int colour,
                  struct vt_buf *out);
/* Every command, by topic. */
void vt_help_print_all(int colour, struct vt_buf *out);
/* The table as JSON. */
vt_status vt_help_json(const char *const *words, size_t count,
                       struct vt_json **out);
/* The manual page of vtchain. */
void vt_help_man(const struct vt_page *page);
/* That of node.ini or chain.ini, as roff. Returns 0 for another word. */
int vt_help_man_file(const char *word, struct vt_buf *out);
/* Both files as one Markdown page, followed by the options of the plugins that
 * are built in or whose path starts with dir. */
void vt_help_ini_reference(struct vt_registry *registry, const char *dir,
                           struct vt_buf *out);

/* "--keys DIR". */
void vt_help_option_left(const struct vt_cli_option *option, char out[80]);
/* What it does, its range, its default; replaces the content of out. */
#define VT_HELP_TEXT_MAX 4096u
void vt_help_option_right(const struct vt_cli_option *option,
                          struct vt_buf *out);
/* "vtchain key new NAME [options]", appended. */
void vt_help_usage(const struct vt_cli_command *command, struct vt_buf *out);

/* Pairs of word and meaning, ended by NULL. */
extern const char *const vt_help_exit_codes[][2];
extern const char *const vt_help_environment[][2];

#endif
