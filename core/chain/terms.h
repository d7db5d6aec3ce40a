/* SPDX-License-Identifier: Apache-2.0
 *
 * terms.h - what was in force at a height, and whether a switch could follow.
 * Thread: chain.
 */
#ifndef VT_CHAIN_TERMS_H
#define VT_CHAIN_TERMS_H

#include "modules/governance/changes.h"

struct vt_chain;

/* The pointers are valid as long as the chain. A future height gets the
 * present terms. */
struct vt_epoch_terms vt_chain_terms(const struct vt_chain *chain,
                                     uint64_t height);
/* Returns VT_OK if this node could run the epoch that the payload of a switch
 * describes, and otherwise the reason. */
vt_status vt_chain_try_switch(const struct vt_chain *chain,
                              struct vt_view payload, struct vt_err *err);
/* The part of that for an amendment's values and sizes. It only parses
 * text, and loads no plugin. Any other switch passes. Thread: any. */
vt_status vt_switch_check_values(const struct vt_chain_config *config,
                                 struct vt_view payload, struct vt_err *err);

#endif
