/* SPDX-License-Identifier: Apache-2.0
 *
 * link.h - writes the links that commands print for customers. A failure shows
 * in the buffer. Thread: the command's.
 */
#ifndef VT_CLI_LINK_H
#define VT_CLI_LINK_H

#include "cli/node.h"

#define VT_CLI_LINK_MAX 4096u

/* Appends the address in the command's `option` or, if that is empty, the one
 * of `path` at the node's web service. That service sends a browser on to the
 * wallet's own origin. */
void vt_cli_link_page(struct vt_cli *cli, const char *option, const char *path,
                      struct vt_buf *out);
/* Messengers end a link at punctuation, so all but a few characters are
 * escaped. */
void vt_cli_link_text(const char *text, struct vt_buf *out);

#endif
