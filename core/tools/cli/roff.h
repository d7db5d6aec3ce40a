/* SPDX-License-Identifier: Apache-2.0
 *
 * roff.h - pieces of manual pages. Private to core/tools/cli.
 */
#ifndef VT_CLI_ROFF_H
#define VT_CLI_ROFF_H

#include "base/buf.h"

/* One line of text: no control line by accident, hyphens that can be copied. */
void vt_roff_text(struct vt_buf *out, const char *text);
/* A term in bold with text behind or below it. */
void vt_roff_term(struct vt_buf *out, const char *term, const char *text);

#endif
