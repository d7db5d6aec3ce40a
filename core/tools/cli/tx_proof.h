/* SPDX-License-Identifier: Apache-2.0
 *
 * tx_proof.h - a transaction's proof (light/tx_proof.h) asked from a node, as a
 * file for somebody else.
 */
#ifndef VT_CLI_TX_PROOF_H
#define VT_CLI_TX_PROOF_H

#include "chain/setup.h"
#include "cli/cli.h"
#include "light/tx_proof.h"

#define VT_TX_PROOF_MAX (64u << 20) /* bytes of a file */

/* Asks the node, and with `needs_receipt` waits until --timeout for a proof
 * that has it. Returns 0 and *out, or an exit code. */
int vt_cli_tx_proof(struct vt_cli *cli, const char *chain,
                    const struct vt_hash *id, int needs_receipt,
                    struct vt_json **out);

/* The same of an answer of tx.proof, or of what tx.submit gives as proof. */
int vt_cli_tx_proof_of(struct vt_cli *cli, const char *chain,
                       const struct vt_json *answer, struct vt_json **out);

/* The proof of a state entry, from the answer of a look-up with `proof`. */
int vt_cli_state_proof(struct vt_cli *cli, const struct vt_json *answer,
                       struct vt_json **out);

/* Reads the proof in the last argument and the file in --genesis, and lends
 * them to the verifier. Both functions return the exit code. */
typedef int vt_cli_verifier(struct vt_cli *cli, const struct vt_json *proof,
                            const struct vt_setup *setup,
                            struct vt_follow *follow, const void *context);
int vt_cli_verify(struct vt_cli *cli, vt_cli_verifier *verifier,
                  const void *context);

#endif
