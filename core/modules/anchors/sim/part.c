/* SPDX-License-Identifier: Apache-2.0
 *
 * part.c - users' anchors in the ledger simulation. The validators of the
 * subchains send theirs by themselves.
 */
#include "modules/anchors/schema.h"

#include "sim/parts.h"

static const struct vt_hash other_chain = {{7}};

struct model {
    uint64_t heights[VT_LSIM_USERS];
};

static void anchor(struct vt_lsim_chain *c)
{
    const struct vt_tx_anchor p = {.chain = other_chain,
                                   .height = vt_lsim_number(c, "height"),
                                   .id = {{1}}};

    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_ANCHOR, &p);
}

static void anchor_itself(struct vt_lsim_chain *c)
{
    const struct vt_tx_anchor p = {.chain = c->id, .height = UINT32_MAX};

    if (vt_lsim_offer(c, VT_ERIN, VT_TX_ANCHOR, &p) == VT_TX_DONE) {
        vt_lsim_violation(c, "wrong verdict: %s anchors itself", c->name);
    }
}

const struct vt_lsim_generator vt_anchor_generators[] = {
    {"anchor", "by:user height:0|1|2|3|5|900", .run = anchor, .rarity = 2},
    {"anchor-itself", "", .run = anchor_itself, .rarity = 5},
    {0}};

static void predict(struct vt_lsim_chain *c, const struct vt_lsim_outcome *o)
{
    const uint32_t user =
        vt_address_find(c->actors, VT_LSIM_USERS, &o->tx->sender);
    struct model *m = vt_lsim_data(c, &vt_anchors_sim);
    const struct vt_tx_anchor *p = o->payload;

    if (o->kind == VT_TX_ANCHOR && user != UINT32_MAX) {
        if (p->height <= m->heights[user]) {
            vt_lsim_violation(c, "anchor replaced: a height on %s did not grow",
                              c->name);
        }
        m->heights[user] = p->height;
    }
}

const struct vt_lsim_part vt_anchors_sim = {.data_size = sizeof(struct model),
                                            .predict = predict};
