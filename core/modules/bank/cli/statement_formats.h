/* SPDX-License-Identifier: Apache-2.0
 *
 * statement_formats.h - prints a statement, as `account statement --json` has
 * it, to stdout. It is borrowed, and write errors stay in the stream.
 * Thread: main.
 */
#ifndef VT_MODULES_BANK_CLI_STATEMENT_FORMATS_H
#define VT_MODULES_BANK_CLI_STATEMENT_FORMATS_H

#include "json/json.h"

/* Returns VT_OK or VT_E_NOMEM. */
vt_status vt_statement_print_text(const struct vt_json *statement);
void vt_statement_print_csv(const struct vt_json *statement,
                            int has_decimal_comma);
/* A page without scripts or other files, laid out for printing. */
void vt_statement_print_html(const struct vt_json *statement);

#endif
