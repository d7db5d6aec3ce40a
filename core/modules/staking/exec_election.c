/* SPDX-License-Identifier: Apache-2.0
 *
 * exec_election.c - the end of a block on a chain that elects its members:
 * who made it, and whether it is time to elect. An election is a
 * switch nobody has to vote for: same engine, same options, other members.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "ledger/timer.h"
#include "modules/governance/governance.h"
#include "modules/staking/election.h"
#include "modules/staking/internal.h"

#include <string.h>

#define WEIGHT_MAX                                                             \
    (UINT64_C(1) << 50) /* so that sums fit, whatever the token */

vt_status vt_staking_configure(const struct vt_chain_config *config,
                               struct vt_rules *r, struct vt_err *err)
{
    const struct vt_election_config *from = &config->election;
    struct election_rules *to = &r->election;

    /* Elections and unbonding count blocks, so on a quiet chain stake would
     * never come free. */
    if (from->every > 0) {
        vt_rules_pace(r, config);
    }
    to->every = from->every;
    to->unbond = from->unbond;
    to->presence_percent = from->presence_percent;
    to->slash_permille = from->slash_permille;
    to->jail_epochs = from->jail_epochs;
    to->seats = from->seats;
    to->by_stake = from->by_stake;
    to->whole_token = 1;
    for (uint32_t i = 0; i < r->token_decimals; i++) {
        to->whole_token *= 10;
    }
    return vt_amount_parse(from->candidate_stake, r->token_decimals,
                           &to->candidate_stake, err) == VT_OK
               ? VT_OK
               : vt_err_wrap(err, "[election] candidate_stake");
}

/* ---- each block ---------------------------------------------------------- */

/* Only where the count decides something: it costs a change in each block. */
static void count_block(struct vt_exec *x)
{
    const struct vt_electorate *now = &x->block.now;
    uint32_t who =
        vt_address_find(now->members, now->count, &x->block.proposer);
    uint8_t made[4 * VT_MEMBERS_MAX] = {0};
    const struct vt_production next = {now->epoch,
                                       {made, 4 * (size_t)now->count}};
    struct vt_production old;

    if (x->rules->election.presence_percent == 0 || who == UINT32_MAX) {
        return;
    }
    vt_production_load(x->store, &old);
    if (old.made.len == next.made.len && old.epoch == now->epoch) {
        memcpy(made, old.made.ptr, old.made.len);
    }
    vt_put_u32(made + 4 * (size_t)who, vt_get_u32(made + 4 * (size_t)who) + 1);
    vt_production_save(x->store, &next);
}

/* ---- the election -------------------------------------------------------- */

static int is_time(const struct vt_exec *x)
{
    const struct election_rules *r = &x->rules->election;
    uint64_t done = x->block.height + 1 - x->block.now.start_height;

    return r->every > 0 &&
           (done + x->rules->freeze + VT_ELECTION_LEAD) % r->every == 0;
}

static uint64_t weight_of(const struct vt_exec *x, struct vt_amount votes)
{
    struct vt_amount whole;

    if (!x->rules->election.by_stake) {
        return 1;
    }
    if (!vt_amount_mul_div(votes, 1, x->rules->election.whole_token, &whole) ||
        whole.hi != 0 || whole.lo > WEIGHT_MAX) {
        return WEIGHT_MAX;
    }
    return whole.lo == 0 ? 1 : whole.lo;
}

/* What the members of an epoch made, and what that is measured by. */
struct output {
    uint32_t made[VT_MEMBERS_MAX];
    uint64_t all, weights;
};

/* Less than its share of the blocks, where the chain asks for it? */
static int is_absent(const struct vt_exec *x, const struct output *o,
                     uint32_t i)
{
    uint64_t percent = x->rules->election.presence_percent;
    struct vt_amount share;

    return percent > 0 && o->weights > 0 &&
           vt_amount_mul_div(vt_amount_u64(o->all * percent / 100),
                             x->block.now.weights[i], o->weights, &share) &&
           share.hi == 0 && o->made[i] < share.lo;
}

struct field {
    struct contender *list;
    uint32_t count;
};

/* A member's own standing, and a candidate's. */
static void add(struct vt_exec *x, struct field *field,
                const struct vt_address *address, uint32_t seat, int is_gone)
{
    const struct vt_electorate *now = &x->block.now;
    struct vt_nominee n;
    struct vt_stake stake;
    struct contender *c = &field->list[field->count];
    int is_candidate;

    vt_nominee_load(x->store, address, &n);
    vt_stake_load(x->store, address, &stake);
    if (n.jailed_until > x->block.now.epoch) {
        return;
    }
    is_candidate =
        n.stands &&
        vt_amount_cmp(stake.staked, x->rules->election.candidate_stake) >= 0;
    if (seat == UINT32_MAX && !is_candidate) {
        return;
    }
    memset(c, 0, sizeof *c);
    c->address = *address;
    c->sits = seat != UINT32_MAX;
    c->votes = is_candidate ? n.votes : vt_amount_u64(0);
    c->weight = is_candidate || !x->rules->election.by_stake
                    ? weight_of(x, c->votes)
                    : now->weights[seat];
    c->name = c->sits ? vt_view_str(now->names[seat]) : n.name;
    c->pk = c->sits ? now->keys[seat] : n.pk;
    c->rank = is_gone        ? CONTENDER_ABSENT
              : is_candidate ? CONTENDER_CANDIDATE
                             : CONTENDER_SITTING;
    field->count++;
}

static void gather(struct vt_exec *x, struct field *field)
{
    const struct vt_electorate *now = &x->block.now;
    struct vt_production production;
    struct vt_nominees standing;
    struct output output = {0};
    struct vt_address address;

    vt_production_load(x->store, &production);
    for (size_t i = 0; i < now->count; i++) {
        if (production.made.len == 4 * (size_t)now->count) {
            output.made[i] = vt_get_u32(production.made.ptr + 4 * i);
        }
        output.all += output.made[i];
        output.weights += now->weights[i];
    }
    for (uint32_t i = 0; i < now->count; i++) {
        add(x, field, &now->members[i], i, is_absent(x, &output, i));
    }
    vt_nominees_load(x->store, &standing);
    while (vt_address_item_take(&standing.list, &address)) {
        if (!vt_is_validator(now, &address)) {
            add(x, field, &address, UINT32_MAX, 0);
        }
    }
}

static vt_status schedule(struct vt_exec *x, const struct field *field,
                          uint32_t chosen)
{
    struct vt_buf members = VT_BUF_INIT(VT_TX_MAX);
    struct vt_buf spec = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_switch p = {.at = x->block.height + x->rules->freeze +
                                   VT_ELECTION_LEAD,
                             .member_count = chosen};
    vt_status status;

    for (uint32_t i = 0; i < chosen; i++) {
        const struct vt_switch_member m = {.name = field->list[i].name,
                                           .pk = field->list[i].pk,
                                           .weight = field->list[i].weight};

        (void)vt_switch_member_encode(&m, &members);
    }
    p.members = vt_buf_view(&members);
    (void)vt_tx_switch_encode(&p, &spec);
    status = members.failed != VT_OK ? members.failed : spec.failed;
    if (status == VT_OK) {
        vt_switch_schedule(x, p.at, vt_buf_view(&spec));
    }
    vt_buf_fini(&members);
    vt_buf_fini(&spec);
    return status;
}

static vt_status elect(struct vt_exec *x)
{
    struct field field = {
        .list = vt_alloc_array(VT_NOMINEES_MAX + x->block.now.count,
                               sizeof *field.list)};
    uint32_t chosen;
    vt_status status;

    if (field.list == NULL) {
        return VT_E_NOMEM;
    }
    gather(x, &field);
    chosen = vt_election_run(field.list, field.count, x->block.now.count,
                             x->rules->election.seats);
    status = chosen == 0 ? VT_OK : schedule(x, &field, chosen);
    vt_free(field.list);
    return status;
}

void vt_staking_end_block(struct vt_exec *x)
{
    struct vt_switch sw;

    count_block(x);
    if (is_time(x) &&
        (!vt_switch_load(x->store, &sw) || sw.phase == VT_SWITCH_PROPOSED)) {
        vt_store_fail(x->store, elect(x));
    }
}
