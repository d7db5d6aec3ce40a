/* SPDX-License-Identifier: Apache-2.0
 *
 * tools.h - the record of the tools that built a package.
 *
 * It is a text in the interface, which docs/contract-abi.md describes. Nobody
 * checks it, so it is only the claim of whoever made the package. Thread: main.
 */
#ifndef VT_MODULES_CONTRACTS_CLI_TOOLS_H
#define VT_MODULES_CONTRACTS_CLI_TOOLS_H

#include "cli/cli.h"

/* Adds this program's version and the lines of the file `tools` in the folder
 * out_dir to a valid interface. Returns 0, or an exit code with the command's
 * error set. */
int vt_tools_record(struct vt_cli *cli, const char *out_dir,
                    struct vt_buf *interface);

/* Returns the record as a list of objects with `name` and `version`, which are
 * safe on a terminal. The list is empty if there is no record or `interface` is
 * NULL. The caller frees it; it is NULL if memory runs out. */
struct vt_json *vt_tools_of(const struct vt_json *interface);

/* Returns a copy of an interface with another record, or without one if
 * `record` is NULL. The caller frees it; it is NULL if memory runs out. */
struct vt_json *vt_tools_replace(const struct vt_json *interface,
                                 const char *record);

#endif
