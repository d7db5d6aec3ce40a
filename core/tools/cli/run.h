/* SPDX-License-Identifier: Apache-2.0
 *
 * run.h - shows the `run` of a transaction or a query: a contract's result,
 * error and events. JSON arguments are borrowed, and `run` may be NULL.
 * Thread: main.
 */
#ifndef VT_CLI_RUN_H
#define VT_CLI_RUN_H

#include "cli/table.h"

/* Adds the run's `contract`, `result` and `events` to the open object. */
void vt_cli_put_run(struct vt_json_maker *m, const struct vt_json *run);
/* Prints the fields of `answer`, and then the decoded parts of its run, which
 * take the place of the field "output". */
void vt_cli_print_run(const struct vt_json *answer, const struct vt_json *run,
                      const struct vt_column *fields, size_t count);
/* Writes "Name: message (file:line)", or the receipt's code and text if the
 * contract gave no error. */
void vt_cli_failure_text(const struct vt_json *receipt,
                         const struct vt_json *run, struct vt_buf *out);

#endif
