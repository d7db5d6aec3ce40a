/* SPDX-License-Identifier: Apache-2.0
 *
 * statement_check.h - checks a statement against its proof, trusting neither.
 * docs/journal.md describes the file and what it shows.
 *
 * Arguments are borrowed. Thread: any.
 */
#ifndef VT_MODULES_BANK_CLI_STATEMENT_CHECK_H
#define VT_MODULES_BANK_CLI_STATEMENT_CHECK_H

#include "json/json.h"
#include "ledger/ledger.h"

/* What the caller has verified: a chain, and the header in `proof.state`. */
struct vt_statement_ground {
    const char *chain;
    const struct vt_rules *rules;
    struct vt_header header;
};

/* Returns VT_OK and the statement without its proof, which the caller frees, or
 * an error that says what does not fit. */
vt_status vt_statement_check(const struct vt_json *file,
                             const struct vt_statement_ground *ground,
                             struct vt_json **out, struct vt_err *err);

#endif
