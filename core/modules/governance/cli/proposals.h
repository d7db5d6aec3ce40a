/* SPDX-License-Identifier: Apache-2.0
 *
 * proposals.h - what the governors' commands say about proposals. Arguments
 * are borrowed. Thread: main.
 */
#ifndef VT_MODULES_GOVERNANCE_CLI_PROPOSALS_H
#define VT_MODULES_GOVERNANCE_CLI_PROPOSALS_H

#include "cli/node.h"
#include "wire/tx.h"

/* Appends the state and the votes of a proposal from the API, in words. */
void vt_cli_proposal_status(const struct vt_json *proposal, struct vt_buf *out);
/* Counts only a vote that was cast in block `since` or later. */
int vt_cli_proposal_has_vote(const struct vt_json *proposal,
                             const struct vt_address *voter, uint64_t since);
/* Whether the options of an amendment remove all governors of the chain. It
 * returns 0 if the node cannot tell. */
int vt_cli_leaves_no_governor(struct vt_cli *cli, const char *chain,
                              const char *amendment);
#define VT_NO_GOVERNOR_STAYS                                                   \
    "this removes every governor, so the validators then govern: a decision "  \
    "needs more than two thirds of them, each with its node's key as --key, "  \
    "and can name governors again"
/* If the transaction in block `height` was a vote on a proposal, adds
 * `proposal`, `took_effect` and `decision` to the open object. It adds nothing
 * if the node cannot tell, and never fails the command. An open proposal
 * makes the command pending. */
void vt_cli_put_decision(struct vt_cli *cli, const char *chain,
                         struct vt_view raw, uint64_t height,
                         struct vt_json_maker *m);

#endif
