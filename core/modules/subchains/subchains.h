/* SPDX-License-Identifier: Apache-2.0
 *
 * subchains.h - the register of subchains.
 * Ownership, threads and errors are as in ledger/module.h.
 */
#ifndef VT_MODULES_SUBCHAINS_SUBCHAINS_H
#define VT_MODULES_SUBCHAINS_SUBCHAINS_H

#include "modules/governance/governance.h"
#include "modules/subchains/schema.h"

struct vt_chain_config;

/* Returns 2 if the node is a validator of the subchain, 1 if it may run it
 * without a vote, and otherwise 0. */
int vt_subchain_admits(const struct vt_subchain *subchain, struct vt_view node);
/* Returns 0 if no subchain has this id. */
int vt_subchain_find(struct vt_exec *x, const struct vt_hash *id,
                     struct vt_subchain *out);
/* Appends the validators of a genesis file as a registration lists them. */
void vt_subchain_put_founders(const struct vt_chain_config *config,
                              struct vt_buf *out);
/* The hash of such a list in the entry `subchain_founders`. */
void vt_subchain_founders_digest(struct vt_view members, struct vt_hash *out);
/* Replaces the registered validators with those of a switch payload. */
uint32_t vt_subchain_set_validators(struct vt_exec *x, const struct vt_hash *id,
                                    struct vt_view members);
/* Nodes stop a subchain that is archived, and may start it once it is not. */
void vt_subchain_set_archived(struct vt_exec *x, const struct vt_hash *id,
                              int is_archived);

#endif
