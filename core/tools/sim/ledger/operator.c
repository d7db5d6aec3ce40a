/* SPDX-License-Identifier: Apache-2.0
 *
 * operator.c - what operators do to nodes, outside of any transaction.
 */
#include "sim/ledger/world.h"

#include "modules/moves/moves.h"

#include <string.h>

#define POLL_MS 100u
#define POLLS_MAX 600u

struct vt_chain *vt_lsim_node(struct vt_lsim_chain *c, uint32_t index)
{
    const struct sim_node *node = &vt_lsim_inside(c)->cluster.nodes[index];

    return node->up ? node->chain : NULL;
}

void vt_lsim_put_validators(struct vt_lsim_chain *c, struct vt_sim_range range,
                            struct vt_buf *out)
{
    vt_sim_roles_encode(&vt_lsim_inside(c)->cluster, range, out);
}

static int has_faulty_nodes(const struct lsim_chain *c)
{
    return !vt_sim_is_empty(&c->cluster.liars);
}

static int damages_frames(const struct vt_sim_plan *plan)
{
    for (size_t i = 0; i < plan->count; i++) {
        if (plan->faults[i].verb == VT_SIM_CORRUPT) {
            return 1;
        }
    }
    return 0;
}

int vt_lsim_can_run(struct vt_lsim_chain *c, const char *consensus)
{
    const struct lsim_chain *inside = vt_lsim_inside(c);

    return strcmp(consensus, "raft") != 0 ||
           (!has_faulty_nodes(inside) && !damages_frames(inside->args.plan));
}

void vt_lsim_await_calm(struct vt_lsim_chain *c)
{
    const struct lsim_world *w = vt_lsim_inside(c)->world;

    while (w->now_ns < w->scenario->sim.plan.calm_ns &&
           vt_lsim_wait(c, POLL_MS)) {
    }
}

int vt_lsim_await_parent(struct vt_lsim_chain *c)
{
    struct lsim_world *w = vt_lsim_inside(c)->world;

    if (c->is_closed || !vt_lsim_has_first_node(c->parent)) {
        return 0;
    }
    vt_lsim_await_calm(c);
    vt_lsim_settle(c);
    vt_lsim_await_nodes(w);
    return !vt_lsim_is_over(w);
}

int vt_lsim_has_first_node(struct vt_lsim_chain *c)
{
    return !vt_lsim_inside(c)->cluster.nodes[0].is_lost;
}

int vt_lsim_can_spare_first_node(struct vt_lsim_chain *c)
{
    return c->validators.count >= (strcmp(c->consensus, "raft") == 0 ? 3u : 4u);
}

static int has_current_survivor(const struct lsim_chain *c)
{
    for (uint32_t i = 1; i < c->shown.nodes; i++) {
        if (c->cluster.nodes[i].final_height >= c->shown.height) {
            return 1;
        }
    }
    return 0;
}

int vt_lsim_await_succession(struct vt_lsim_chain *c)
{
    for (uint32_t i = 0; i < POLLS_MAX && !c->is_closed; i++) {
        struct vt_attesters known;

        if (vt_attesters_load(c->parent->store, &c->id, &known) &&
            known.next_epoch > c->epoch) {
            return 1;
        }
        if (!vt_lsim_wait(c, POLL_MS)) {
            return 0;
        }
    }
    if (!c->is_closed) {
        vt_lsim_violation(c,
                          "succession stalls: %s does not learn the validators "
                          "of %s",
                          c->parent->name, c->name);
    }
    return 0;
}

/* The model cannot undo a block, so the node takes none with it. Nor does it
 * take a vote that the parent needs, which only an appointment would replace.
 */
int vt_lsim_destroy_first_node(struct vt_lsim_chain *c)
{
    struct lsim_chain *inside = vt_lsim_inside(c);

    if (has_faulty_nodes(inside) || c->is_closed) {
        return 0;
    }
    vt_lsim_settle(c);
    if (!vt_lsim_await_succession(c)) {
        return 0;
    }
    for (uint32_t i = 0; i < POLLS_MAX && vt_lsim_wait(c, POLL_MS); i++) {
        if (has_current_survivor(inside)) {
            vt_lsim_say(inside->world, "  %s loses node1 for good", c->name);
            inside->cluster.nodes[0].is_lost = 1;
            vt_sim_node_die(&inside->cluster.nodes[0]);
            return 1;
        }
    }
    return 0;
}

int vt_lsim_recover(struct vt_lsim_chain *c)
{
    struct sim_cluster *cluster = &vt_lsim_inside(c)->cluster;
    const struct vt_sim_switch entry = {.validators = {1, c->nodes - 1}};
    const struct vt_recovery *before = cluster->recoveries;
    uint64_t epoch = 0;

    if (c->height == 0 || !vt_lsim_destroy_first_node(c)) {
        return 0;
    }
    for (uint32_t i = 0; i < POLLS_MAX && vt_lsim_wait(c, POLL_MS); i++) {
        struct vt_chain_status status;

        if (vt_lsim_node(c, 1) == NULL) {
            continue;
        }
        vt_chain_get_status(vt_lsim_node(c, 1), &status);
        if (cluster->recoveries == before) {
            epoch = status.epoch;
            vt_sim_recover(cluster, &entry, epoch);
        } else if (status.epoch > epoch) {
            return 1;
        }
    }
    vt_lsim_violation(c, "no recovery: %s does not go on", c->name);
    return 0;
}

static struct vt_chain *find_full_node(const struct lsim_chain *c)
{
    for (uint32_t i = 0; i < c->shown.nodes; i++) {
        const struct sim_node *node = &c->cluster.nodes[i];

        if (vt_lsim_is_current(c, node) && node->first_height <= 1 &&
            node->final_height + 1 >= c->cluster.truth_count) {
            return node->chain;
        }
    }
    return NULL;
}

struct vt_chain *vt_lsim_stop_all_nodes(struct vt_lsim_chain *c)
{
    vt_lsim_settle(c);
    for (uint32_t i = 0; i < POLLS_MAX; i++) {
        struct vt_chain *survivor = find_full_node(vt_lsim_inside(c));

        if (survivor != NULL) {
            vt_lsim_say(vt_lsim_inside(c)->world, "  %s stops", c->name);
            c->is_closed = 1;
            return survivor;
        }
        (void)vt_lsim_wait(c, POLL_MS);
    }
    return NULL;
}
