/* SPDX-License-Identifier: Apache-2.0
 *
 * fault_model.c - reads the fault model of a consensus plugin.
 */
#include "plugin/fault_model.h"

static const struct {
    const char *name, *text;
} quorums[] = {
    [VT_QUORUM_NONE] = {"none", "any one validator"},
    [VT_QUORUM_MAJORITY] = {"majority", "more than half of the validators"},
    [VT_QUORUM_TWO_THIRDS] = {"two_thirds",
                              "more than two thirds of the validators"},
    [VT_QUORUM_TWO_THIRDS_WEIGHT] =
        {"two_thirds_weight", "more than two thirds of the voting weight"},
};

static int is_declared(const struct vt_consensus *table)
{
    return VT_HAS(struct vt_consensus, table, quorum) &&
           (table->faults != 0 || table->quorum != 0);
}

struct vt_fault_model vt_fault_model_of(const struct vt_consensus *table)
{
    struct vt_fault_model model = {VT_FAULTS_ALL, VT_QUORUM_MAJORITY, 0, 0};

    if (is_declared(table)) {
        model.faults = table->faults;
        model.quorum = (enum vt_quorum)table->quorum;
        model.is_declared = 1;
    } else if (table->finality == VT_FIN_DEPTH) {
        model.quorum = VT_QUORUM_NONE;
    }
    if (VT_HAS(struct vt_consensus, table, exclusive_roles)) {
        model.exclusive_roles = table->exclusive_roles;
    }
    return model;
}

int vt_fault_model_is_valid(const struct vt_consensus *table)
{
    return !is_declared(table) ||
           ((table->faults & VT_FAULT_CRASH) != 0 &&
            (table->faults & ~VT_FAULTS_ALL) == 0 &&
            table->quorum >= VT_QUORUM_NONE &&
            table->quorum <= VT_QUORUM_TWO_THIRDS_WEIGHT);
}

enum vt_quorum vt_attestation_quorum(const struct vt_consensus *table)
{
    const struct vt_fault_model model = vt_fault_model_of(table);

    if (model.quorum == VT_QUORUM_TWO_THIRDS ||
        (model.quorum == VT_QUORUM_MAJORITY &&
         (model.faults & VT_FAULT_BYZANTINE) == 0)) {
        return model.quorum;
    }
    return VT_QUORUM_TWO_THIRDS_WEIGHT;
}

/* 3 * part > 2 * whole, in a form that cannot overflow. */
static int exceeds_two_thirds(uint64_t part, uint64_t whole)
{
    return whole > 0 && part >= whole - (whole - 1) / 3;
}

int vt_quorum_is_met(enum vt_quorum quorum, struct vt_voting_power present,
                     struct vt_voting_power total)
{
    switch (quorum) {
    case VT_QUORUM_NONE:
        return present.count > 0;
    case VT_QUORUM_MAJORITY:
        return present.count > total.count / 2;
    case VT_QUORUM_TWO_THIRDS:
        return exceeds_two_thirds(present.count, total.count);
    case VT_QUORUM_TWO_THIRDS_WEIGHT:
        return exceeds_two_thirds(present.weight, total.weight);
    }
    return 0;
}

const char *vt_quorum_name(enum vt_quorum quorum)
{
    return quorums[quorum].name;
}

const char *vt_quorum_text(enum vt_quorum quorum)
{
    return quorums[quorum].text;
}

const char *vt_faults_text(uint32_t faults)
{
    int partitions = (faults & VT_FAULT_PARTITION) != 0;

    if ((faults & VT_FAULT_BYZANTINE) != 0) {
        return partitions ? "crashes, partitions and Byzantine validators"
                          : "crashes and Byzantine validators";
    }
    return partitions ? "crashes and partitions" : "crashes";
}
