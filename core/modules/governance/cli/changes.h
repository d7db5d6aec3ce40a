/* SPDX-License-Identifier: Apache-2.0
 *
 * changes.h - prints the node's description of parameters and of what a
 * proposal changes. Arguments are borrowed. Thread: main.
 */
#ifndef VT_MODULES_GOVERNANCE_CLI_CHANGES_H
#define VT_MODULES_GOVERNANCE_CLI_CHANGES_H

#include "cli/node.h"

/* Appends a value with its unit, or `otherwise` if the reading is null. */
void vt_cli_put_reading(const struct vt_json *reading, const char *otherwise,
                        struct vt_buf *out);
/* Prints the `parameters` of chain.params as a table. */
void vt_cli_print_parameters(const struct vt_json *parameters);
/* Appends a line for each part of an answer of proposal.describe. */
void vt_cli_put_changes(const struct vt_json *description, struct vt_buf *out);
/* Returns that answer, or NULL if the node cannot give it. */
struct vt_json *vt_cli_describe_proposal(struct vt_cli *cli, uint64_t id);
/* These print the changes as notes, and never fail the command. */
void vt_cli_preview_vote(struct vt_cli *cli, uint64_t id);
void vt_cli_preview_switch(struct vt_cli *cli, struct vt_view payload);
void vt_cli_preview_proposal(struct vt_cli *cli, const char *chain,
                             uint16_t kind, struct vt_view payload);

#endif
