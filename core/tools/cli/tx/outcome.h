/* SPDX-License-Identifier: Apache-2.0
 *
 * outcome.h - shows the `outcome` of a transaction. Arguments are borrowed.
 * Thread: main.
 */
#ifndef VT_CLI_TX_OUTCOME_H
#define VT_CLI_TX_OUTCOME_H

#include "cli/table.h"

#define VT_PAYMENT_LINE_MAX 4096u /* bytes */

/* Prints the sentence, the payments, the fee and the process. Both may be NULL.
 */
void vt_cli_print_outcome(const struct vt_json *outcome,
                          const struct vt_json *process);
/* Replaces `out` with a line about the payments: one for each, and then one if
 * some are missing. Returns false after the last. */
bool vt_cli_payment_line(const struct vt_json *outcome, size_t number,
                         struct vt_buf *out);

#endif
