/* SPDX-License-Identifier: Apache-2.0
 *
 * entries.h - reads all state entries of one type from a node, although their
 * keys are hashed. Thread: main.
 */
#ifndef VT_CLI_ENTRIES_H
#define VT_CLI_ENTRIES_H

#include "cli/node.h"
#include "ledger/state.h"
#include "wire/record.h"

/* `value` is the decoded record; both it and `key` last for the call. Returns 0
 * to continue, or an exit code. */
typedef int vt_cli_entry_visitor(void *ctx, const struct vt_hash *key,
                                 const void *value);

/* Visits the entries of the command's chain. Returns 0 or an exit code. */
int vt_cli_entries(struct vt_cli *cli, enum vt_ledger_kind ledger,
                   const struct vt_record_type *record,
                   vt_cli_entry_visitor *visit, void *ctx);

#endif
