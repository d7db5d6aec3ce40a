/* SPDX-License-Identifier: Apache-2.0
 *
 * asset_words.h - reads what a user types to register an asset. The functions
 * return 0, or an exit code with the command's error set. Thread: main.
 */
#ifndef VT_MODULES_BANK_CLI_ASSET_WORDS_H
#define VT_MODULES_BANK_CLI_ASSET_WORDS_H

#include "cli/cli.h"

int vt_cli_check_symbol(struct vt_cli *cli, const char *symbol);
/* The text is a list of names such as "freeze,pause". */
int vt_cli_parse_controls(struct vt_cli *cli, const char *text, uint8_t *out);

#endif
