/* SPDX-License-Identifier: Apache-2.0
 *
 * model.c - restricts a plan to a fault model.
 *
 * The plan is drawn first and restricted afterwards, so a seed means the same
 * crashes and losses for every plugin.
 */
#include "sim/model.h"

#include <vt/consensus.h>

#include "sim/switch_list.h"

#define MS UINT64_C(1000000)
/* A synchronous network is disturbed for at most this long in a run, divided
 * by the number of nodes, because every node adds hash rate. */
#define DISTURBANCE_MS 4000u
#define SLOWDOWN_MAX 10

static int marks_node_faulty(enum vt_sim_verb verb)
{
    return verb >= VT_SIM_BLIND;
}

/* Silence, delay and replay are what an honest node's network may do, too. */
static int is_byzantine(enum vt_sim_verb verb)
{
    return marks_node_faulty(verb) && verb != VT_SIM_SILENT &&
           verb != VT_SIM_LATE && verb != VT_SIM_STALE;
}

/* Whether the fault keeps running nodes from accepting each other's blocks. */
static int breaks_synchrony(enum vt_sim_verb verb)
{
    switch (verb) {
    case VT_SIM_PARTITION:
    case VT_SIM_CUT:
    case VT_SIM_GRAPH:
    case VT_SIM_FLAP:
    case VT_SIM_SLOW:
    case VT_SIM_HOLD:
    case VT_SIM_BANDWIDTH:
    case VT_SIM_DELAY:
    case VT_SIM_SYNC_STALL:
    case VT_SIM_CLOCK:
    case VT_SIM_NO_FETCH:
    case VT_SIM_SIGNER_DOWN:
    case VT_SIM_SILENT:
    case VT_SIM_LATE:
    case VT_SIM_GARBAGE:
    case VT_SIM_EQUIVOCATE:
    case VT_SIM_DOUBLE_VOTE:
        return 1;
    default:
        return 0;
    }
}

static int64_t clamp(int64_t value, int64_t limit)
{
    if (value > limit) {
        return limit;
    }
    return value < -limit ? -limit : value;
}

static void shorten(struct vt_sim_fault *f, uint64_t limit_ns)
{
    if (f->for_ns == 0 || f->for_ns > limit_ns) {
        f->for_ns = limit_ns;
    }
    /* These delays outlast the fault that caused them. */
    if (f->verb == VT_SIM_SYNC_STALL || f->verb == VT_SIM_CLOCK ||
        f->verb == VT_SIM_LATE) {
        f->by = clamp(f->by, (int64_t)limit_ns);
    } else if (f->verb == VT_SIM_SLOW) {
        f->by = clamp(f->by, SLOWDOWN_MAX);
    }
}

static void keep_synchronous(struct vt_sim_plan *plan, uint32_t nodes)
{
    uint64_t count = 0;
    uint64_t share_ms;

    for (size_t i = 0; i < plan->count; i++) {
        count += (uint64_t)breaks_synchrony(plan->faults[i].verb);
    }
    if (count == 0) {
        return;
    }
    share_ms = DISTURBANCE_MS / nodes / count;
    for (size_t i = 0; i < plan->count; i++) {
        if (breaks_synchrony(plan->faults[i].verb)) {
            shorten(&plan->faults[i], (share_ms > 0 ? share_ms : 1) * MS);
        }
    }
}

static uint32_t smallest_validator_set(const struct vt_sim_args *run)
{
    uint32_t count = run->nodes - run->observers;
    struct vt_sim_switch entry;

    for (size_t i = 0; vt_sim_switch_at(run->switches, i, &entry); i++) {
        if (entry.validators.count > 0 && entry.validators.count < count) {
            count = entry.validators.count;
        }
    }
    return count;
}

void vt_sim_plan_restrict(struct vt_sim_plan *plan, uint32_t faults,
                          const struct vt_sim_args *run)
{
    const int allows_byzantine = (faults & VT_FAULT_BYZANTINE) != 0;
    uint32_t may_fail = (smallest_validator_set(run) - 1) / 3;

    for (size_t i = plan->count; i > 0; i--) {
        struct vt_sim_fault *f = &plan->faults[i - 1];

        if (f->verb == VT_SIM_CORRUPT && !allows_byzantine) {
            f->verb = VT_SIM_LOSS; /* TLS never delivers a damaged frame */
        }
        if (!marks_node_faulty(f->verb)) {
            continue;
        }
        if (may_fail == 0 || (is_byzantine(f->verb) && !allows_byzantine)) {
            vt_sim_plan_drop(plan, i - 1, 1);
        } else {
            may_fail--;
        }
    }
    if ((faults & VT_FAULT_PARTITION) == 0) {
        keep_synchronous(plan, run->nodes);
    }
}
