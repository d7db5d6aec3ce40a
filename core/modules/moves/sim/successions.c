/* SPDX-License-Identifier: Apache-2.0
 *
 * successions.c - the steps that concern which validators a parent knows.
 * Validators send the valid successions by themselves.
 */
#include "modules/moves/moves.h"

#include <vt/consensus.h>

#include "modules/moves/exit.h"
#include "sim/parts.h"

static void expect_succession(struct vt_lsim_chain *c)
{
    (void)vt_lsim_await_succession(c);
}

/* A user names the next epoch, with or without a recovery that nobody signed.
 */
static void forge_succession(struct vt_lsim_chain *c)
{
    struct vt_buf members = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_succession p = {.chain = c->id,
                                 .epoch = c->epoch + 1,
                                 .quorum = VT_QUORUM_MAJORITY,
                                 .approvals = 1,
                                 .member_count = c->validators.count};

    vt_lsim_put_validators(c, c->validators, &members);
    p.members = vt_buf_view(&members);
    if (vt_lsim_is(c, "recovery", "forged")) {
        p.header = p.members;
    }
    if (vt_lsim_offer(c->parent, vt_lsim_user(c, "by"), VT_TX_SUCCESSION, &p) ==
        VT_TX_DONE) {
        vt_lsim_violation(c, "unauthorised: a user voted for an epoch of %s",
                          c->name);
    }
    vt_buf_fini(&members);
}

/* A governor names what the parent knows already. Once a state has paid, the
 * governor also takes that one and the highest for lost. */
static void appoint_stale(struct vt_lsim_chain *c)
{
    struct vt_buf members = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_appointment p = {.chain = c->id};
    struct vt_attesters known;
    struct vt_exit_root root;

    if (!vt_lsim_await_succession(c) ||
        !vt_attesters_load(c->parent->store, &c->id, &known)) {
        return;
    }
    (void)vt_buf_put(&members, known.members.ptr, known.members.len);
    (void)vt_exit_find_settled(c->parent->store, &c->id, &root);
    if (root.height > 0) {
        vt_exit_find_root(c->parent->store, &c->id, &root);
        p.foreign_height = root.height;
    }
    p.quorum = known.quorum;
    p.member_count = known.member_count;
    p.members = vt_buf_view(&members);
    if (vt_lsim_offer(c->parent, VT_ALICE, VT_TX_APPOINTMENT, &p) ==
        VT_TX_DONE) {
        vt_lsim_violation(c, "stale appointment: it changes nothing for %s",
                          c->name);
    }
    vt_buf_fini(&members);
}

/* The governors double all weights of an epoch that the parent knows, which
 * changes no quorum. The validators must then vote for that epoch again. */
static void appoint_known(struct vt_lsim_chain *c)
{
    struct vt_buf members = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_appointment p = {.chain = c->id};
    struct vt_switch_member member;
    struct vt_attesters known;

    if (!vt_lsim_await_succession(c) ||
        !vt_attesters_load(c->parent->store, &c->id, &known)) {
        return;
    }
    while (vt_switch_member_take(&known.members, &member)) {
        member.weight *= 2;
        (void)vt_switch_member_encode(&member, &members);
    }
    p.epoch = known.next_epoch - 1;
    p.quorum = known.quorum;
    p.member_count = known.member_count;
    p.members = vt_buf_view(&members);
    if (vt_lsim_propose(c->parent, VT_TX_APPOINTMENT, &p) == VT_TX_DONE) {
        (void)vt_lsim_await_succession(c);
    }
    vt_buf_fini(&members);
}

static void register_unused(struct vt_lsim_chain *c,
                            const struct vt_tx_appointment *like)
{
    const struct vt_tx_switch list = {.member_count = like->member_count,
                                      .members = like->members};
    struct vt_buf members = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_subchain p = {.act = VT_SUBCHAIN_REGISTER,
                               .name = vt_view_str("zinc"),
                               .chain = like->chain};

    (void)vt_tx_switch_encode(&list, &members);
    p.members = vt_buf_view(&members);
    (void)vt_lsim_send(c, VT_CAROL, VT_TX_SUBCHAIN, &p);
    vt_buf_fini(&members);
}

/* No node runs this subchain, so no succession competes with the governors. */
static void appoint_for_idle(struct vt_lsim_chain *c)
{
    struct vt_buf members = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_appointment p = {.chain = {{'z'}},
                                  .epoch = vt_lsim_number(c, "epoch"),
                                  .quorum = VT_QUORUM_TWO_THIRDS,
                                  .member_count = c->validators.count};

    vt_lsim_put_validators(c, c->validators, &members);
    p.members = vt_buf_view(&members);
    register_unused(c, &p);
    (void)vt_lsim_propose(c, VT_TX_APPOINTMENT, &p);
    vt_buf_fini(&members);
}

const struct vt_lsim_generator vt_succession_generators[] = {
    {"expect-succession", "", expect_succession, VT_ON_SUBCHAIN, 3},
    {"forge-succession", "by:user recovery:none|forged", forge_succession,
     VT_ON_SUBCHAIN, 6},
    {0}};
const struct vt_lsim_generator vt_appointment_generators[] = {
    {"appoint", "epoch:1|2", appoint_for_idle, VT_ON_PARENT, 6},
    {"appoint-known", "", appoint_known, VT_ON_SUBCHAIN, 6},
    {"appoint-stale", "", appoint_stale, VT_ON_SUBCHAIN, 6},
    {0}};
