/* SPDX-License-Identifier: Apache-2.0
 *
 * executor.c - how the executors of members differ. Every second one runs calls
 * speculatively, and must still agree with the others. A spoiled one makes a
 * mistake from some moment on: it burns a tenth of each transfer. All who have
 * it make the same mistake, as the nodes of one bad release would.
 */
#include "sim/cluster.h"

#define WRONG_BURN 1000000u /* tenths of a millionth */

/* Backwards, so that nothing can rely on the order of the block. */
static void run_each(struct vt_speculator *speculator,
                     void (*fn)(void *arg, size_t index), void *arg,
                     size_t count)
{
    (void)speculator;
    while (count-- > 0) {
        fn(arg, count);
    }
}

static void report(struct vt_speculator *speculator, size_t adopted,
                   size_t discarded)
{
    struct vt_sim_result *result = speculator->ctx;

    result->calls_adopted += adopted;
    result->calls_discarded += discarded;
}

void vt_sim_speculate(struct sim_node *node)
{
    node->speculator = (struct vt_speculator){.threads = 2,
                                              .is_eager = 1,
                                              .run_each = run_each,
                                              .report = report,
                                              .ctx = node->cluster->result};
    node->world.speculator = node->index % 2 == 1 ? &node->speculator : NULL;
}

static vt_status new_pair(struct sim_cluster *c, struct sim_node *node,
                          struct vt_err *err)
{
    uint64_t burn = c->config->burn_ppm_x10;
    vt_status status = vt_rules_new(c->config, &node->rules, err);

    if (status == VT_OK) {
        c->config->burn_ppm_x10 = WRONG_BURN;
        status = vt_rules_new(c->config, &node->wrong_rules, err);
        c->config->burn_ppm_x10 = burn;
    }
    return status;
}

vt_status vt_sim_executors_new(struct sim_cluster *c, struct vt_err *err)
{
    struct vt_sim_group members =
        vt_sim_plan_members(c->args->plan, VT_SIM_WRONG_STATE);
    vt_status status = VT_OK;

    for (uint32_t i = 0; i < c->slots && status == VT_OK; i++) {
        if (vt_sim_is_in(&members, c->nodes[i].member)) {
            status = new_pair(c, &c->nodes[i], err);
        }
    }
    return status;
}

void vt_sim_executors_spoil(struct sim_cluster *c,
                            const struct vt_sim_group *members)
{
    for (uint32_t i = 0; i < c->slots; i++) {
        struct sim_node *node = &c->nodes[i];

        if (vt_sim_is_in(members, node->member) && node->wrong_rules != NULL) {
            vt_rules_swap(node->rules, node->wrong_rules);
            vt_rules_free(node->wrong_rules);
            node->wrong_rules = NULL;
        }
    }
}
