/* SPDX-License-Identifier: Apache-2.0
 *
 * trial.h - what a check of the node does in place of starting it.
 *
 * The functions borrow their arguments. Thread: main, before the loop runs.
 */
#ifndef VT_NODE_TRIAL_H
#define VT_NODE_TRIAL_H

#include "node/units.h"

/* Judges the listen addresses, and logs the warnings of a start about them and
 * the certificates. links may be NULL. Returns what a start would, except that
 * an address may be in use. */
vt_status vt_trial_network(const struct vt_node_config *config,
                           const struct vt_links *links, struct vt_err *err);

/* Looks for the logs of the configured chains in the real data folder, of which
 * a check may have no copy. Returns VT_E_STATE if one is of another plugin, or
 * if a vote record shows that one is lost and no peer can replace it. */
vt_status vt_trial_find_logs(const char *data_dir, const struct vt_units *units,
                             struct vt_err *err);

/* A running node keeps its stores to itself, so it notes the ids of its chains
 * in its lock file. A failure to write only weakens later checks. */
void vt_trial_note_chains(int lock_fd, const struct vt_units *units);
/* Returns VT_E_INVALID if the node that runs in data_dir has noted another id
 * for one of these chains, and otherwise VT_OK. */
vt_status vt_trial_compare_chains(const char *data_dir,
                                  const struct vt_units *units,
                                  struct vt_err *err);

#endif
