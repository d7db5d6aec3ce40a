/* SPDX-License-Identifier: Apache-2.0
 *
 * statement_proof.h - gets the proof of a statement from a node. The account is
 * the command's first argument. Arguments are borrowed, and the caller frees
 * *out. Both functions return the exit code. Thread: main.
 */
#ifndef VT_MODULES_BANK_CLI_STATEMENT_PROOF_H
#define VT_MODULES_BANK_CLI_STATEMENT_PROOF_H

#include "cli/cli.h"

/* So many fit into a file that a verifier reads. */
#define VT_PROVEN_ENTRIES_MAX 10000u

/* Gives a result of account.anchor. It waits for one that covers the account's
 * newest transaction before `to_ms`, which is negative for no limit. */
int vt_statement_anchor(struct vt_cli *cli, const struct vt_hash *asset,
                        int64_t to_ms, struct vt_json **out);
/* Gives the file for a statement that ends no later than the anchor. */
int vt_statement_prove(struct vt_cli *cli, const struct vt_json *statement,
                       const struct vt_json *anchor, struct vt_json **out);

#endif
