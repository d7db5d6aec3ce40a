/* SPDX-License-Identifier: Apache-2.0
 *
 * page.c - see page.h.
 */
#include "cli/help/page.h"

#include <ctype.h>
#include <string.h>

/* One line of text: no control line by accident, hyphens that can be copied. */
static void put_roff(struct vt_buf *out, const char *request, const char *text)
{
    static const char special[] = "\\-`'\"";
    static const char *const escapes[] = {"e", "-", "(ga", "(aq", "(dq"};

    (void)vt_buf_printf(out, "%s%s", request, *text == '.' ? "\\&" : "");
    for (; *text != '\0'; text++) {
        const char *found = strchr(special, *text);

        if (found != NULL) {
            (void)vt_buf_printf(out, "\\%s", escapes[found - special]);
        } else {
            (void)vt_buf_put(out, text, 1);
        }
    }
    (void)vt_buf_put_u8(out, '\n');
}

/* Backticks mark code in help texts, too, and code needs no escapes. */
static void put_markdown(struct vt_buf *out, const char *prefix,
                         const char *text)
{
    int is_code = 0;

    (void)vt_buf_printf(out, "%s", prefix);
    for (; *text != '\0'; text++) {
        is_code ^= *text == '`';
        (void)vt_buf_printf(
            out, "%s%c", !is_code && strchr("\\*<", *text) != NULL ? "\\" : "",
            *text);
    }
    (void)vt_buf_put_u8(out, '\n');
}

static void put(const struct vt_page *page, const char *roff,
                const char *markdown, const char *text)
{
    if (page->is_markdown) {
        put_markdown(page->out, markdown, text);
    } else {
        put_roff(page->out, roff, text);
    }
}

void vt_page_section(const struct vt_page *page, const char *title)
{
    char upper[80] = "";

    for (size_t i = 0; title[i] != '\0' && i + 1 < sizeof upper; i++) {
        upper[i] = (char)toupper((unsigned char)title[i]);
    }
    put(page, ".SH ", "\n## ", page->is_markdown ? title : upper);
}

void vt_page_subsection(const struct vt_page *page, const char *title)
{
    put(page, ".SS ", "\n### ", title);
}

void vt_page_paragraph(const struct vt_page *page, const char *text)
{
    put(page, ".PP\n", "\n", text);
}

void vt_page_term(const struct vt_page *page, const char *term,
                  const char *text)
{
    if (page->is_markdown) {
        (void)vt_buf_printf(page->out, "\n- `%s`: ", term);
    } else {
        put_roff(page->out, ".TP\n.B ", term);
    }
    put(page, "", "", text);
}

void vt_page_example(const struct vt_page *page, const char *command)
{
    vt_page_paragraph(page, "Example:");
    if (page->is_markdown) {
        (void)vt_buf_printf(page->out, "\n    %s\n", command);
    } else {
        put_roff(page->out, ".PP\n.in +4n\n.EX\n", command);
        (void)vt_buf_printf(page->out, ".EE\n.in\n");
    }
}
