/* SPDX-License-Identifier: Apache-2.0
 *
 * fault_model.h - the faults a consensus plugin tolerates and the quorum it
 * needs, with the defaults for plugins that declare neither.
 *
 * All functions are pure, cannot fail and may be called from any thread.
 * Returned strings are static.
 */
#ifndef VT_PLUGIN_FAULT_MODEL_H
#define VT_PLUGIN_FAULT_MODEL_H

#include <vt/consensus.h>

#define VT_FAULTS_ALL (VT_FAULT_CRASH | VT_FAULT_PARTITION | VT_FAULT_BYZANTINE)

struct vt_fault_model {
    uint32_t faults; /* VT_FAULT_ bits */
    enum vt_quorum quorum;
    int is_declared; /* 0: the other members hold the defaults */
    uint64_t exclusive_roles;
};

/* The model that a table declares, or the defaults of vt/consensus.h. */
struct vt_fault_model vt_fault_model_of(const struct vt_consensus *table);

/* Whether a table declares either nothing or a complete, known model. */
int vt_fault_model_is_valid(const struct vt_consensus *table);

/* The quorum with which a subchain's validators attest, from rule version 3. It
 * is the plugin's own, unless that is too small for the faults it tolerates. */
enum vt_quorum vt_attestation_quorum(const struct vt_consensus *table);

/* The size of a set of validators. */
struct vt_voting_power {
    uint32_t count;
    uint64_t weight;
};

/* Whether the validators `present`, a subset of `total`, can make progress. */
int vt_quorum_is_met(enum vt_quorum quorum, struct vt_voting_power present,
                     struct vt_voting_power total);

/* An identifier for JSON, such as "majority". */
const char *vt_quorum_name(enum vt_quorum quorum);
/* A phrase for messages, such as "more than half of the validators". */
const char *vt_quorum_text(enum vt_quorum quorum);
/* A list of the faults of a valid model, such as "crashes and partitions". */
const char *vt_faults_text(uint32_t faults);

#endif
