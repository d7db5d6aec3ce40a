/* SPDX-License-Identifier: Apache-2.0
 *
 * part.c - switches of consensus, validators and parameters, and recovery, in
 * the ledger simulation.
 */
#include "modules/governance/amendment.h"

#include "modules/governance/sim/votes.h"
#include "sim/parts.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#define LEAD 150u /* blocks: the freeze, and time for the votes */
#define FREEZE 80u
#define GOVERNORS_MAX 32u
#define POLL_MS 200u
#define POLLS_MAX 600u

/* The switch that a majority has approved, until its epoch begins. */
struct decision {
    uint64_t at; /* 0 if there is none */
    struct vt_hash digest;
    struct vt_hash proposed; /* the digest before it was postponed */
    /* Each is empty or zero if the switch keeps it. */
    char consensus[VT_SWITCH_ENGINE_MAX + 1];
    char amendment[128];
    struct vt_hash validators;
};

/* The open change that a governor approves. */
struct approval {
    uint64_t opened; /* its place in the order of proposals; 0 for none */
    struct vt_hash digest;
};

struct model {
    struct decision decided;
    uint64_t recovered_epoch; /* It begins without a vote. */
    uint64_t opened;          /* proposals of changes and withdrawals so far */
    struct approval approvals[GOVERNORS_MAX];
    uint64_t withdrawal;  /* the place of the open one, or 0 */
    uint32_t withdrawing; /* one bit for each governor who approves it */
    struct vt_lsim_ballot ballots[VT_LSIM_PROPOSALS_MAX];
};

static struct model *model_of(struct vt_lsim_chain *c)
{
    return vt_lsim_data(c, &vt_governance_sim);
}

struct vt_lsim_ballot *vt_lsim_ballots(struct vt_lsim_chain *c)
{
    return model_of(c)->ballots;
}

/* ---- the model ----------------------------------------------------------- */

static void drop_changes_before(struct model *m, uint64_t place)
{
    for (uint32_t i = 0; i < GOVERNORS_MAX; i++) {
        if (m->approvals[i].opened < place) {
            m->approvals[i].opened = 0;
        }
    }
}

/* A withdrawal ends the scheduled switch and the changes proposed before it,
 * and lapses when none of them is left. */
static void predict_withdrawal(struct vt_lsim_chain *c, uint32_t governor)
{
    struct model *m = model_of(c);
    int has_target = m->decided.at != 0;

    for (uint32_t i = 0; i < c->governors; i++) {
        has_target |= m->approvals[i].opened != 0 &&
                      m->approvals[i].opened < m->withdrawal;
    }
    if (m->withdrawal == 0 || !has_target) {
        m->withdrawal = ++m->opened;
        m->withdrawing = 0;
    }
    m->withdrawing |= 1u << governor;
    if ((uint32_t)__builtin_popcount(m->withdrawing) > c->governors / 2) {
        drop_changes_before(m, m->withdrawal);
        m->withdrawal = m->decided.at = 0;
    }
}

/* Returns 1 if the change passes with this approval. */
static int approve_change(struct vt_lsim_chain *c, uint32_t governor,
                          struct vt_view payload)
{
    struct model *m = model_of(c);
    struct approval mine = {.opened = ++m->opened};
    uint32_t agreeing = 1;

    vt_tx_switch_digest(payload, &mine.digest);
    if (m->decided.at != 0 && (vt_hash_eq(&mine.digest, &m->decided.proposed) ||
                               vt_hash_eq(&mine.digest, &m->decided.digest))) {
        return 0;
    }
    for (uint32_t i = 0; i < c->governors; i++) {
        if (m->approvals[i].opened != 0 &&
            vt_hash_eq(&m->approvals[i].digest, &mine.digest)) {
            mine.opened = m->approvals[i].opened;
            agreeing += i != governor;
        }
    }
    m->approvals[governor] = mine;
    return agreeing > c->governors / 2;
}

/* A change that passes late is postponed, to leave time for the validators. */
static void schedule(struct vt_lsim_chain *c, struct vt_tx_switch p,
                     struct vt_view payload)
{
    const uint64_t earliest = c->height + FREEZE + (c->governors > 1 ? 64 : 16);
    struct vt_buf spec = VT_BUF_INIT(VT_TX_MAX);
    struct model *m = model_of(c);

    p.at = p.at > earliest ? p.at : earliest;
    m->decided = (struct decision){.at = p.at};
    m->withdrawal = 0;
    drop_changes_before(m, UINT64_MAX);
    (void)vt_tx_switch_encode(&p, &spec);
    vt_tx_switch_digest(vt_buf_view(&spec), &m->decided.digest);
    vt_tx_switch_digest(payload, &m->decided.proposed);
    vt_buf_fini(&spec);
}

static void predict(struct vt_lsim_chain *c, const struct vt_lsim_outcome *o)
{
    struct decision *d = &model_of(c)->decided;
    const struct vt_tx_switch *p = o->payload;
    uint32_t governor;

    if (o->kind == VT_TX_PROPOSAL_VOTE) {
        vt_lsim_predict_vote(c, o);
    }
    if (o->kind != VT_TX_SWITCH) {
        return;
    }
    governor = vt_address_find(c->actors, c->governors, &o->tx->sender);
    if (governor == UINT32_MAX) {
        vt_lsim_violation(c, "unauthorised: a switch by no governor of %s",
                          c->name);
        return;
    }
    if (p->at == 0) {
        predict_withdrawal(c, governor);
        return;
    }
    if (!approve_change(c, governor, o->tx->payload)) {
        return;
    }
    schedule(c, *p, o->tx->payload);
    if (vt_view_eq(p->engine, vt_view_str(VT_AMENDMENT_NAME))) {
        (void)snprintf(d->amendment, sizeof d->amendment, "%.*s",
                       (int)p->options.len, (const char *)p->options.ptr);
    } else if (p->engine.len > 0) {
        memcpy(d->consensus, p->engine.ptr, p->engine.len);
    }
    if (p->member_count > 0) {
        vt_hash_plain(p->members.ptr, p->members.len, &d->validators);
    }
}

/* Returns `before` unless the decision sets this row, given as "\nKEY=". */
static uint64_t amended(const struct decision *d, const char *row,
                        uint64_t before)
{
    const char *found = strstr(d->amendment, row);

    return found == NULL ? before : strtoull(found + strlen(row), NULL, 10);
}

static int is_in_effect(struct vt_lsim_chain *c, const struct decision *d)
{
    struct vt_buf members = VT_BUF_INIT(VT_TX_MAX);
    struct vt_hash validators;

    vt_lsim_put_validators(c, c->validators, &members);
    vt_hash_plain(members.data, members.len, &validators);
    vt_buf_fini(&members);
    return (d->consensus[0] == '\0' ||
            strcmp(d->consensus, c->consensus) == 0) &&
           (vt_hash_is_zero(&d->validators) ||
            vt_hash_eq(&d->validators, &validators)) &&
           amended(d, "\nfee_min=", c->fee_min) == c->fee_min;
}

static void begin_epoch(struct vt_lsim_chain *c)
{
    struct model *m = model_of(c);

    if (c->epoch == m->recovered_epoch) {
        /* The operators have decided it. */
    } else if (m->decided.at == 0 || c->height != m->decided.at + 1) {
        vt_lsim_violation(c,
                          "switch without a majority: epoch %" PRIu64
                          " of %s begins at height %" PRIu64,
                          c->epoch, c->name, c->height);
    } else if (!is_in_effect(c, &m->decided)) {
        vt_lsim_violation(c,
                          "switch without effect: epoch %" PRIu64
                          " of %s is not what the majority chose",
                          c->epoch, c->name);
    } else {
        c->burn_rate = amended(&m->decided, "\nburn_rate=", c->burn_rate);
    }
    m->decided.at = 0;
    drop_changes_before(m, UINT64_MAX);
}

/* A chain makes no blocks for a switch that is only proposed. */
static int load_scheduled(struct vt_lsim_chain *c, struct vt_switch *out)
{
    return vt_switch_load(c->store, out) && out->phase != VT_SWITCH_PROPOSED;
}

/* A switch is cancelled if too few validators are ready in time. */
static void check(struct vt_lsim_chain *c)
{
    struct decision *d = &model_of(c)->decided;
    struct vt_switch_last last;
    struct vt_switch pending;

    vt_lsim_check_ballots(c);
    if (load_scheduled(c, &pending)) {
        if (d->at == 0 || !vt_hash_eq(&pending.digest, &d->digest)) {
            vt_lsim_violation(
                c, "switch without a majority: %s has scheduled one", c->name);
        }
    } else if (vt_switch_last_load(c->store, &last) &&
               last.outcome == VT_SWITCH_NOT_READY &&
               vt_hash_eq(&last.digest, &d->digest) &&
               3 * last.ready <= 2 * last.total) {
        d->at = 0;
    } else if (d->at != 0 && c->height != d->at) {
        vt_lsim_violation(
            c, "switch without effect: %s ignores the one at height %" PRIu64,
            c->name, d->at);
    }
}

/* ---- generators ---------------------------------------------------------- */

/* Waits for the first block of the next epoch, if one is on its way. */
static void await_switch(struct vt_lsim_chain *c)
{
    const struct vt_tx_transfer filler = {
        .to = c->actors[VT_ERIN], .asset = vt_asset_gas, .amount = {1, 0}};
    struct vt_epoch_entry next;
    struct vt_switch pending;
    uint64_t height = 0;

    vt_lsim_settle(c);
    /* Slow plugins need minutes for the lead, so only a pause counts. */
    for (uint32_t i = 0; !c->is_closed && load_scheduled(c, &pending); i++) {
        if (c->height > height && c->height <= pending.at) {
            height = c->height;
            i = 0;
        }
        if (i == POLLS_MAX) {
            vt_lsim_violation(c,
                              "switch stalls: %s stays at height %" PRIu64
                              " with one at %" PRIu64,
                              c->name, c->height, pending.at);
        }
        if (!vt_lsim_wait(c, POLL_MS)) {
            return;
        }
    }
    /* Some plugins make that block only for a transaction. */
    if (vt_epoch_entry_load(c->store, c->epoch + 1, &next)) {
        (void)vt_lsim_send(c, VT_GRACE, VT_TX_TRANSFER, &filler);
    }
    check(c); /* The next switch overwrites this one's outcome. */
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

    vt_amendment_begin(vt_rules_version(c->rules), &text);
    (void)vt_amendment_add(vt_view_str(vt_lsim_word(c, "to")), &text, NULL);
    propose(c, (struct vt_tx_switch){.engine = vt_view_str(VT_AMENDMENT_NAME),
                                     .options = vt_buf_view(&text)});
    vt_buf_fini(&text);
}

int vt_lsim_amend(struct vt_lsim_chain *c, const char *const *assignments)
{
    struct vt_buf text = VT_BUF_INIT(VT_SWITCH_OPTIONS_MAX);
    struct vt_tx_switch p = {.engine = vt_view_str(VT_AMENDMENT_NAME)};
    uint64_t epoch;

    vt_amendment_begin(vt_rules_version(c->rules), &text);
    for (; *assignments != NULL; assignments++) {
        (void)vt_amendment_add(vt_view_str(*assignments), &text, NULL);
    }
    await_switch(c);
    epoch = c->epoch;
    p.at = c->height + LEAD;
    p.options = vt_buf_view(&text);
    (void)vt_lsim_decide(c, VT_TX_SWITCH, &p);
    await_switch(c);
    vt_buf_fini(&text);
    return c->epoch > epoch;
}

static void set_unusable(struct vt_lsim_chain *c)
{
    const char *const assignments[] = {vt_lsim_word(c, "to"), NULL};

    if (vt_lsim_amend(c, assignments)) {
        vt_lsim_violation(c, "unusable parameter: %s accepts %s", c->name,
                          assignments[0]);
    }
}

/* The models expect the governors to stay, so it names only those whom the
 * manual bars: an address without a key, or one whose key was replaced. */
static void name_governor(struct vt_lsim_chain *c)
{
    const struct vt_address address = vt_lsim_any_address(c, "to");
    struct vt_account account;
    char assignment[128];
    char text[91];

    vt_lsim_settle(c);
    vt_account_load(c->store, &address, &account);
    (void)vt_address_format("vt", &address, text);
    (void)snprintf(assignment, sizeof assignment, "governors.carol=%s", text);
    if ((!vt_lsim_has_key(c, &address) || account.is_rotated) &&
        vt_lsim_amend(c, (const char *const[]){assignment, NULL})) {
        vt_lsim_check_role(c, &address, "a governor");
        vt_lsim_violation(c, "replaced key: its account governs %s", c->name);
    }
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
    model_of(c)->recovered_epoch = c->epoch + 1;
    if (c->validators.first == 0 && vt_lsim_recover(c)) {
        c->fate = "a recovered subchain";
    } else {
        model_of(c)->recovered_epoch = 0;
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

/* The chains have the newest rules, so no release would send this. The switch
 * `upgrade` of the consensus simulation has the valid votes. */
static void forge_upgrade(struct vt_lsim_chain *c)
{
    const uint32_t version = VT_RULES_NEWEST + 1;

    if (vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_UPGRADE, &version) ==
        VT_TX_DONE) {
        vt_lsim_violation(c, "unauthorised: a user of %s voted for new rules",
                          c->name);
    }
}

const struct vt_lsim_generator vt_switch_generators[] = {
    {"set-parameter",
     "to:economy.burn_rate=0|economy.burn_rate=250000|chain.fee_min=0|"
     "chain.fee_min=50|contracts.gas_price=0|fees.transfer=40|"
     "fees.data_share=100|chain.tx_max=1|chain.tx_max=4096|"
     "contracts.block_gas=80000000",
     .run = set_parameter, .rarity = 5},
    {"set-unusable", "to:chain.tx_max=512|fees.transfer=9000000000000000",
     .run = set_unusable, .rarity = 10},
    {"name-governor", "to:" VT_LSIM_ANY_ADDRESS, name_governor, VT_ON_PARENT,
     10},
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
const struct vt_lsim_generator vt_upgrade_generators[] = {
    {"forge-upgrade", "by:user", .run = forge_upgrade, .rarity = 5}, {0}};

const struct vt_lsim_part vt_governance_sim = {.data_size =
                                                   sizeof(struct model),
                                               .predict = predict,
                                               .begin_epoch = begin_epoch,
                                               .check = check,
                                               .drain = await_switch};
