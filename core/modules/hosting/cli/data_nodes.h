/* SPDX-License-Identifier: Apache-2.0
 *
 * data_nodes.h - a registrar's part in making a node a data node.
 * Arguments are borrowed. Thread: main.
 */
#ifndef VT_MODULES_HOSTING_CLI_DATA_NODES_H
#define VT_MODULES_HOSTING_CLI_DATA_NODES_H

#include "cli/keys.h"

/* Records the certificate unless it is, binds the node's account to it, and
 * sends that account the fee for its registration if it lacks it. The account
 * is --account, or that of node.key beside the certificate. Without `must_wait`
 * the transactions are only submitted. Returns 0 or an exit code. */
int vt_cli_data_node_add(struct vt_cli *cli, struct vt_cli_key *registrar,
                         const char *certificate, int must_wait);

struct vt_devnet;
/* devnet_hosting.c: makes the nodes data nodes of each chain that lists a file.
 * Until then no transaction is sent, so a new network has an empty history.
 * `done` has a bit for each chain that was dealt with, and begins as 0. */
void vt_devnet_host_files(const struct vt_cli *cli, const struct vt_devnet *net,
                          uint64_t *done);
/* Does the same at once, with the chain and the key of a parsed `data-node
 * add`. Returns 0 or an exit code. */
int vt_devnet_add_data_nodes(struct vt_cli *cli, const struct vt_devnet *net);

struct vt_doctor;
/* Adds findings about the chain's files that lack copies. */
void vt_cli_examine_files(struct vt_doctor *doctor, const char *chain);

#endif
