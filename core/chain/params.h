/* SPDX-License-Identifier: Apache-2.0
 *
 * params.h - the canonical text of all that must be equal on a chain's nodes;
 * its hash is in every header.
 */
#ifndef VT_CHAIN_PARAMS_H
#define VT_CHAIN_PARAMS_H

#include "config/chain_config.h"
#include "modules/contracts/machines.h"
#include "plugin/registry.h"

struct vt_params_args {
    const struct vt_chain_config *config;
    const struct vt_module *consensus;
    const struct vt_options *consensus_options;
    const struct vt_signature *const *schemes; /* config->scheme_count */
    const struct vt_machines *machines;        /* config->engine_count */
    const struct vt_options *const *machine_options;
};

#define VT_PARAMS_MAX (4u << 20) /* bytes */

/* What headers carry of that text. */
/* Appends only what concerns the virtual machines. Returns as above. */
vt_status vt_params_machines(const struct vt_params_args *args,
                             struct vt_buf *out);
/* Appends the signature schemes from index `first` on; out->failed has errors.
 */
void vt_params_schemes(const struct vt_params_args *args, uint32_t first,
                       struct vt_buf *out);
/* Appends a subchain's quorum of attestations, if its rules depend on what the
 * consensus plugin declares. */
void vt_params_quorum(const struct vt_chain_config *config,
                      const struct vt_consensus *table, struct vt_buf *out);
void vt_params_hash(struct vt_view text, struct vt_hash *out);

/* Appends the text: options flagged consensus of chain, economy and engine,
 * validators, genesis, who the plugins are (id and protocol, scheme and
 * ruleset; of a virtual machine what code it runs by which revision and the
 * hash of its gas table; never a file or release). Returns VT_OK, VT_E_LIMIT
 * above the buffer's maximum, VT_E_NOMEM. Thread: any. */
vt_status vt_params_text(const struct vt_params_args *args, struct vt_buf *out);

/* The text with which the chain began; amendments do not change it. It lives as
 * long as the chain. Thread: chain. */
struct vt_chain;
struct vt_view vt_chain_genesis_params(const struct vt_chain *chain);

#endif
