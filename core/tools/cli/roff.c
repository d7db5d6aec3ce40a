/* SPDX-License-Identifier: Apache-2.0
 *
 * roff.c - text as roff takes it.
 */
#include "cli/roff.h"

void vt_roff_text(struct vt_buf *out, const char *text)
{
    if (*text == '.' || *text == '\'') {
        (void)vt_buf_printf(out, "\\&");
    }
    for (; *text != '\0'; text++) {
        switch (*text) {
        case '\\':
            (void)vt_buf_printf(out, "\\e");
            break;
        case '-':
            (void)vt_buf_printf(out, "\\-");
            break;
        case '`':
            (void)vt_buf_printf(out, "\\(ga");
            break;
        case '\'':
            (void)vt_buf_printf(out, "\\(aq");
            break;
        case '"':
            (void)vt_buf_printf(out, "\\(dq");
            break;
        default:
            (void)vt_buf_put(out, text, 1);
            break;
        }
    }
    (void)vt_buf_printf(out, "\n");
}

void vt_roff_term(struct vt_buf *out, const char *term, const char *text)
{
    (void)vt_buf_printf(out, ".TP\n.B ");
    vt_roff_text(out, term);
    vt_roff_text(out, text);
}
