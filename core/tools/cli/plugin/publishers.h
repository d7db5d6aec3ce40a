/* SPDX-License-Identifier: Apache-2.0
 *
 * publishers.h - what the commands about publishers of plugins share.
 */
#ifndef VT_CLI_PLUGIN_PUBLISHERS_H
#define VT_CLI_PLUGIN_PUBLISHERS_H

#include "cli/cli.h"
#include "identity/publishers.h"

/* Reads those in --trusted. Returns 0 or an exit code. */
int vt_cli_open_publishers(struct vt_cli *cli, struct vt_publishers **out);

/* One row of the array in m. */
void vt_cli_put_publisher(struct vt_json_maker *m, const struct vt_publisher *p,
                          int64_t now_ms);
/* Ends the array: a table, or JSON. none: what to say of an empty one. */
int vt_cli_publishers(struct vt_cli *cli, struct vt_json_maker *m,
                      const char *none);

#endif
