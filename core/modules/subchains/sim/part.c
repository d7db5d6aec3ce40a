/* SPDX-License-Identifier: Apache-2.0
 *
 * part.c - the register of subchains in the ledger simulation. Carol owns those
 * that run. The step `archive` is among those of exits, in the module moves.
 */
#include "modules/subchains/schema.h"

#include "modules/ownership/sim/part.h"
#include "sim/parts.h"

/* `like` lends its validators. */
static uint32_t register_as(struct vt_lsim_chain *like, const char *name,
                            struct vt_hash id, enum vt_lsim_actor owner)
{
    struct vt_buf list = VT_BUF_INIT(VT_TX_MAX);
    struct vt_buf members = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_subchain p = {
        .act = VT_SUBCHAIN_REGISTER, .name = vt_view_str(name), .chain = id};
    uint32_t code;

    vt_lsim_put_validators(like, like->validators, &list);
    (void)vt_tx_switch_encode(
        &(struct vt_tx_switch){.member_count = like->validators.count,
                               .members = vt_buf_view(&list)},
        &members);
    p.members = vt_buf_view(&members);
    code = vt_lsim_offer(vt_lsim_chain_at(like, 0), owner, VT_TX_SUBCHAIN, &p);
    vt_buf_fini(&members);
    vt_buf_fini(&list);
    return code;
}

static void start(struct vt_lsim_chain *c)
{
    if (c->parent != NULL &&
        register_as(c, c->name, c->id, VT_CAROL) != VT_TX_DONE) {
        vt_lsim_violation(c, "not registered: %s", c->name);
    }
}

/* No node runs it. */
static void register_idle(struct vt_lsim_chain *c)
{
    const char *name = vt_lsim_word(c, "name");
    struct vt_hash id;

    vt_hash_plain(name, strlen(name), &id);
    (void)register_as(c, name, id, vt_lsim_user(c, "by"));
}

static void change_guests(struct vt_lsim_chain *c)
{
    struct vt_buf guests = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_subchain p = {.act = vt_lsim_is(c, "act", "invite")
                                          ? VT_SUBCHAIN_INVITE
                                          : VT_SUBCHAIN_DISMISS,
                               .name = vt_view_str(c->name),
                               .guest_count = 1};

    (void)vt_guest_encode(vt_view_str(vt_lsim_word(c, "node")), &guests);
    p.guests = vt_buf_view(&guests);
    (void)vt_lsim_offer(c->parent, VT_CAROL, VT_TX_SUBCHAIN, &p);
    vt_buf_fini(&guests);
}

const struct vt_lsim_generator vt_subchain_generators[] = {
    {"register-subchain", "by:user name:copper|tin", register_idle,
     VT_ON_PARENT, 2},
    {"change-guests", "act:invite|dismiss node:north|south", change_guests,
     VT_ON_SUBCHAIN, 1},
    {0}};

static uint32_t send_ownership(struct vt_lsim_chain *c,
                               enum vt_lsim_actor sender, uint8_t act,
                               struct vt_address to)
{
    const struct vt_tx_subchain_ownership p = {act, vt_view_str("lead"), to};

    return vt_lsim_send(c, sender, VT_TX_SUBCHAIN_OWNERSHIP, &p);
}

static void hand_over(struct vt_lsim_chain *c)
{
    struct vt_hash id;

    /* No node runs it, so it cannot be archived while Grace has it. */
    vt_hash_plain("lead", 4, &id);
    (void)register_as(c, "lead", id, VT_CAROL);
    vt_lsim_hand_over(c, VT_CAROL, send_ownership);
}

const struct vt_lsim_generator vt_subchain_ownership_generators[] = {
    {"hand-over-subchain", VT_LSIM_HAND_OVER, hand_over, VT_ON_PARENT, 4}, {0}};

static void predict(struct vt_lsim_chain *c, const struct vt_lsim_outcome *o)
{
    const struct vt_tx_subchain *p = o->payload;
    struct vt_lsim_chain *sub;

    for (uint32_t i = 1;
         o->kind == VT_TX_SUBCHAIN && (sub = vt_lsim_chain_at(c, i)) != NULL;
         i++) {
        if (!vt_view_eq(p->name, vt_view_str(sub->name))) {
            continue;
        }
        if (!vt_address_eq(&o->tx->sender, &c->actors[VT_CAROL])) {
            vt_lsim_violation(c, "unauthorised: a stranger changed %s",
                              sub->name);
        }
    }
}

const struct vt_lsim_part vt_subchains_sim = {.start = start,
                                              .predict = predict};
