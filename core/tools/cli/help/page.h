/* SPDX-License-Identifier: Apache-2.0
 *
 * page.h - writes a reference page as roff or as Markdown, so that one walk
 * over a table yields both. Errors stay in out->failed. Thread: main.
 */
#ifndef VT_CLI_HELP_PAGE_H
#define VT_CLI_HELP_PAGE_H

#include "base/buf.h"

struct vt_page {
    struct vt_buf *out; /* borrowed */
    int is_markdown;
};

void vt_page_section(const struct vt_page *page, const char *title);
void vt_page_subsection(const struct vt_page *page, const char *title);
void vt_page_paragraph(const struct vt_page *page, const char *text);
/* An entry of a list of terms and their descriptions. */
void vt_page_term(const struct vt_page *page, const char *term,
                  const char *text);
void vt_page_example(const struct vt_page *page, const char *command);

#endif
