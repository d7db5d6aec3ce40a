/* SPDX-License-Identifier: Apache-2.0
 *
 * roles.c - which simulated nodes are validators, and the peer ids that follow.
 *
 * A chain knows a validator by its index in the current epoch and any other
 * peer by an observer id. Nodes enter an epoch at different times, so each has
 * its own mapping, as the links of a real node do.
 */
#include "sim/cluster.h"

#include "base/bytes.h"
#include "modules/governance/governance.h"

#include <stdio.h>
#include <stdlib.h>

uint32_t vt_sim_peer_id(const struct sim_node *node, uint32_t member)
{
    uint32_t index = member - node->validators.first;

    return index < node->validators.count ? index : VT_PEER_OBSERVER + member;
}

void vt_sim_roles_load(struct sim_node *node)
{
    struct vt_epoch_info info;

    for (uint64_t e = 0; vt_chain_epoch(node->chain, e, &info) == VT_OK; e++) {
        /* Validators are named "n" and the number of their node. */
        node->validators.first =
            (uint32_t)strtoul(info.member_names[0] + 1, NULL, 10);
        node->validators.count = info.member_count;
    }
}

static void tell_links(struct sim_node *node, int up)
{
    const struct sim_cluster *c = node->cluster;

    for (uint32_t i = 0; i < c->args->nodes; i++) {
        if (i != node->member && (!up || c->nodes[i].up)) {
            vt_chain_on_peer(node->chain, vt_sim_peer_id(node, i), up);
        }
    }
}

void vt_sim_roles_relink(struct sim_node *node)
{
    const struct vt_sim_range now = node->validators;

    if (now.first == node->linked.first && now.count == node->linked.count) {
        return;
    }
    node->validators = node->linked;
    tell_links(node, 0);
    node->validators = node->linked = now;
    tell_links(node, 1);
}

void vt_sim_roles_encode(const struct sim_cluster *c,
                         struct vt_sim_range validators, struct vt_buf *out)
{
    for (uint32_t i = 0; i < validators.count; i++) {
        const struct sim_node *node = &c->nodes[validators.first + i];
        struct vt_switch_member member = {.pk = node->signer.pk, .weight = 1};
        char name[16];

        (void)snprintf(name, sizeof name, "n%u", node->member);
        member.name = vt_view_str(name);
        (void)vt_switch_member_encode(&member, out);
    }
}
