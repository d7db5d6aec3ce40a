/* SPDX-License-Identifier: Apache-2.0
 *
 * holds.h - an account's holds on the command line. Arguments are borrowed.
 * Thread: main.
 */
#ifndef VT_MODULES_BANK_CLI_HOLDS_H
#define VT_MODULES_BANK_CLI_HOLDS_H

#include "cli/cli.h"
#include "wire/tx.h"

/* Joins all pages of account.holds into an object with `items` and the first
 * page's `height`, which the caller frees. Returns 0 or an exit code. It is an
 * error if there are more than `pages_max` pages. */
int vt_cli_read_holds(struct vt_cli *cli, const struct vt_address *owner,
                      uint32_t pages_max, struct vt_json **out);
/* Prints an array of holds as a table, with the way to release each. */
void vt_cli_print_holds(const struct vt_json *holds);

#endif
