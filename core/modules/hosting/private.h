/* SPDX-License-Identifier: Apache-2.0
 *
 * private.h - what the files of this module share. Ownership, threads and
 * errors are as in ledger/module.h.
 */
#ifndef VT_MODULES_HOSTING_PRIVATE_H
#define VT_MODULES_HOSTING_PRIVATE_H

#include "modules/hosting/internal.h"

/* Takes the rent up to now from file->deposit and applies the current price.
 * The caller saves the file. */
void vt_rent_collect(struct vt_exec *x, struct vt_hosted_file *file);
int vt_file_is_handed_over(struct vt_ledger_store *store,
                           const struct vt_hosted_file *file);
/* Adds a new file, and a few older ones, to the index by owner. It does nothing
 * before rule version 3. */
void vt_file_index_add(struct vt_exec *x, const struct vt_address *owner,
                       const struct vt_hash *id);
/* Divides an amount that no account holds between the pool and the proposer. */
void vt_rewards_add(struct vt_exec *x, struct vt_amount amount);
/* Begins the next period, unless there are no data nodes, and saves it. */
void vt_period_begin(struct vt_exec *x, struct vt_hosting_period *period);
/* Returns 0 unless the node is registered and its certificate is valid. */
int vt_data_node_find(struct vt_exec *x, const struct vt_address *account,
                      struct vt_data_node *out);

#endif
