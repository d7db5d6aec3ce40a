/* SPDX-License-Identifier: Apache-2.0
 *
 * part.c - switches of consensus, validators and parameters, and recovery, in
 * the ledger simulation.
 */
#include "modules/governance/amendment.h"

#include "sim/parts.h"

#define LEAD 150u /* blocks: the freeze, and time for the votes */
#define POLL_MS 200u
#define POLLS_MAX 600u

/* Waits for the first block of the next epoch, if one is on its way. */
static void await_switch(struct vt_lsim_chain *c)
{
    struct vt_epoch_entry next;
    struct vt_switch pending;

    vt_lsim_settle(c);
    for (uint32_t i = 0; i < POLLS_MAX && !c->is_closed; i++) {
        if ((!vt_switch_load(c->store, &pending) &&
             !vt_epoch_entry_load(c->store, c->epoch + 1, &next)) ||
            !vt_lsim_wait(c, POLL_MS)) {
            return;
        }
    }
}

/* Other steps go on while the chain approaches the switch. */
static void propose(struct vt_lsim_chain *c, struct vt_tx_switch p)
{
    await_switch(c);
    p.at = c->height + LEAD;
    (void)vt_lsim_propose(c, VT_TX_SWITCH, &p);
}

static void set_parameter(struct vt_lsim_chain *c)
{
    struct vt_buf text = VT_BUF_INIT(VT_SWITCH_OPTIONS_MAX);

    vt_amendment_begin(VT_RULES_NEWEST, &text);
    (void)vt_amendment_add(vt_view_str(vt_lsim_word(c, "to")), &text, NULL);
    propose(c, (struct vt_tx_switch){.engine = vt_view_str(VT_AMENDMENT_NAME),
                                     .options = vt_buf_view(&text)});
    vt_buf_fini(&text);
}

static void end_elections(struct vt_lsim_chain *c)
{
    set_parameter(c);
    await_switch(c);
}

static void switch_consensus(struct vt_lsim_chain *c)
{
    const char *plugin = vt_lsim_word(c, "to");

    if (vt_lsim_can_run(c, plugin)) {
        propose(c, (struct vt_tx_switch){.engine = vt_view_str(plugin)});
    }
}

static void withdraw_switch(struct vt_lsim_chain *c)
{
    if (vt_lsim_has_first_node(c)) {
        (void)vt_lsim_propose(c, VT_TX_SWITCH, &(struct vt_tx_switch){0});
    }
}

/* The first node leaves and the last one joins, or the other way round. */
static void rotate(struct vt_lsim_chain *c)
{
    const struct vt_sim_range next = {c->validators.first == 0, c->nodes - 1};
    struct vt_buf members = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_switch p = {.at = c->height + LEAD,
                             .member_count = next.count};

    vt_lsim_put_validators(c, next, &members);
    p.members = vt_buf_view(&members);
    (void)vt_lsim_decide(c, VT_TX_SWITCH, &p);
    vt_buf_fini(&members);
}

static void replace_validator(struct vt_lsim_chain *c)
{
    await_switch(c);
    if (vt_lsim_has_first_node(c)) {
        c->fate = "a subchain with new validators";
        rotate(c);
    }
}

static void replace_dead_validator(struct vt_lsim_chain *c)
{
    await_switch(c);
    if (c->validators.first == 0 && vt_lsim_can_spare_first_node(c) &&
        vt_lsim_destroy_first_node(c)) {
        c->fate = "a subchain that lost a validator";
        rotate(c);
        await_switch(c);
    }
}

static void recover(struct vt_lsim_chain *c)
{
    const struct vt_tx_transfer first = {.to = c->actors[VT_BOB],
                                         .amount = {1, 0}};

    await_switch(c);
    if (c->height == 0) { /* A recovery needs a block to stand on. */
        (void)vt_lsim_send(c, VT_ALICE, VT_TX_TRANSFER, &first);
    }
    if (c->validators.first == 0 && vt_lsim_recover(c)) {
        c->fate = "a recovered subchain";
    }
}

/* Validators send the valid ones by themselves. */
static void forge_ready(struct vt_lsim_chain *c)
{
    struct vt_switch pending;

    vt_switch_load(c->store, &pending);
    if (vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_READY, &pending.digest) ==
        VT_TX_DONE) {
        vt_lsim_violation(c, "unauthorised: a user of %s reported readiness",
                          c->name);
    }
}

const struct vt_lsim_generator vt_switch_generators[] = {
    {"set-parameter",
     "to:economy.burn_rate=0|economy.burn_rate=250000|chain.fee_min=0|"
     "chain.fee_min=50|contracts.gas_price=0|fees.transfer=40|"
     "fees.data_share=100|chain.tx_max=1",
     .run = set_parameter, .rarity = 5},
    {"end-elections", "to:election.every=0", .run = end_elections,
     .rarity = 10},
    {"switch-consensus", "to:raft|raft|pbft|universal", .run = switch_consensus,
     .rarity = 5},
    {"withdraw-switch", "", .run = withdraw_switch, .rarity = 5},
    {"replace-validator", "", .run = replace_validator, .rarity = 5},
    {"replace-dead-validator", "", replace_dead_validator, VT_ON_SUBCHAIN, 5},
    {"recover", "", recover, VT_ON_SUBCHAIN, 8},
    {0}};
const struct vt_lsim_generator vt_ready_generators[] = {
    {"forge-ready", "by:user", .run = forge_ready, .rarity = 2}, {0}};

static void predict(struct vt_lsim_chain *c, const struct vt_lsim_outcome *o)
{
    if (o->kind == VT_TX_SWITCH) {
        (void)vt_lsim_tally_governors(c, o->tx, "a switch");
    }
}

const struct vt_lsim_part vt_governance_sim = {.predict = predict,
                                               .drain = await_switch};
