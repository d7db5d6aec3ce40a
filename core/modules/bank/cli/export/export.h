/* SPDX-License-Identifier: Apache-2.0
 *
 * export.h - the rows of `vtchain tx export`.
 *
 * An account's amounts come from the journal. A transaction's row shows the
 * posting from its sender to its recipient, and every other posting gets a row
 * of its own. For a whole chain, a row shows what its transaction states.
 *
 * Functions that return int return 0, or an exit code with the command's error
 * set. Thread: main.
 */
#ifndef VT_MODULES_BANK_CLI_EXPORT_EXPORT_H
#define VT_MODULES_BANK_CLI_EXPORT_EXPORT_H

#include "cli/csv/records.h"
#include "modules/bank/cli/export/postings.h"

#define VT_EXPORT_PAGE_MAX 1000u /* transactions */

struct vt_export {
    struct vt_cli *cli;
    struct vt_json *status;
    struct vt_csv_writer writer;
    const struct vt_address *account; /* NULL for the whole chain */
    uint64_t from, to, rows;
    struct vt_account_postings postings;
    size_t next_posting; /* the first of the block that may be unused */
    /* The page that is being written. */
    const struct vt_json *page;
    uint64_t first;
    size_t chosen[VT_EXPORT_PAGE_MAX];
};

/* Writes the header, and the account's allocations if the range has them. */
void vt_export_begin(struct vt_export *e);
/* The visitor of a vt_walk, whose context is the export. */
int vt_export_page(void *ctx, const struct vt_json *page, uint64_t first);
/* Writes the postings after the last transaction. */
int vt_export_end(struct vt_export *e);
/* Sets the error for a failed write, from errno. */
int vt_export_cannot_write(struct vt_cli *cli);

#endif
