/* SPDX-License-Identifier: Apache-2.0
 *
 * recover.c - the entry `recover:FIRST-LAST` of a switch list. All other nodes
 * are lost for good, and the governor recovers the chain on the survivors.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "sim/cluster.h"

#include <string.h>

/* What was final on lost nodes only is no longer part of the chain. */
static void forget_above(struct sim_cluster *c, uint64_t height)
{
    for (; c->truth_count > height + 1; c->truth_count--) {
        vt_block_unref(c->truth[c->truth_count - 1].block);
        memset(&c->truth[c->truth_count - 1], 0, sizeof *c->truth);
    }
    for (size_t i = 0; i < c->tx_count; i++) {
        if (c->txs[i].final_height > height) {
            c->txs[i].final_height = 0;
            if (c->txs[i].client < c->client_count) {
                c->txs_final--;
                c->result->txs_final--;
                vt_sim_offer(c, i);
            }
        }
    }
}

static void install(struct sim_cluster *c, struct vt_block *block)
{
    struct vt_recovery *r = vt_alloc(sizeof *r);
    struct vt_buf raw = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx approval;

    if (r == NULL) {
        c->failed = 1;
        return;
    }
    *r = (struct vt_recovery){c->recoveries, vt_block_ref(block),
                              VT_BUF_INIT(VT_SEAL_MAX)};
    c->recoveries = r;
    vt_recovery_approval(block, &approval);
    (void)vt_buf_printf(&r->seal, VT_RECOVERY_TAG);
    c->failed |= !vt_sim_sign(c, &c->operators[0], &approval, &raw) ||
                 vt_buf_put_var(&r->seal, vt_buf_view(&raw)) != VT_OK;
    vt_buf_fini(&raw);
}

/* Returns 1 if all survivors run and have executed the same final blocks. */
static int are_level(const struct sim_cluster *c, struct vt_sim_range survivors,
                     uint64_t epoch)
{
    struct vt_chain_status status;

    for (uint32_t i = 0; i < survivors.count; i++) {
        const struct sim_node *node = &c->nodes[survivors.first + i];

        if (!node->up) {
            return 0;
        }
        vt_chain_get_status(node->chain, &status);
        if (status.epoch != epoch ||
            status.final_height != c->nodes[survivors.first].final_height ||
            status.executed_height != status.final_height) {
            return 0;
        }
    }
    return 1;
}

void vt_sim_recover(struct sim_cluster *c, const struct vt_sim_switch *entry,
                    uint64_t epoch)
{
    const struct vt_sim_range survivors = entry->validators;
    struct vt_buf validators = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_switch change = {.member_count = survivors.count};
    struct vt_err err = VT_ERR_INIT;
    struct vt_block *block = NULL;

    if (c->truth_count <= entry->at ||
        (c->recoveries != NULL &&
         c->recoveries->block->header.epoch == epoch)) {
        return;
    }
    for (uint32_t i = 0; i < c->slots; i++) {
        if (i - survivors.first >= survivors.count) {
            c->nodes[i].is_lost = 1;
            vt_sim_node_die(&c->nodes[i]);
        }
    }
    vt_sim_roles_encode(c, survivors, &validators);
    change.members = vt_buf_view(&validators);
    if (are_level(c, survivors, epoch) &&
        vt_chain_draft_recovery(c->nodes[survivors.first].chain, change, &block,
                                &err) == VT_OK) {
        install(c, block);
        for (uint32_t i = 0; i < survivors.count; i++) {
            c->nodes[survivors.first + i].away_ns = (i + 1) * 50 * VT_SIM_MS;
            vt_sim_node_die(&c->nodes[survivors.first + i]);
        }
        forget_above(c, block->header.height - 1);
    }
    vt_block_unref(block);
    vt_buf_fini(&validators);
}
