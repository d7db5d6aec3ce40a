/* SPDX-License-Identifier: Apache-2.0
 *
 * staking.c - stake, votes and candidates. Votes are kept as sums, so that an
 * election reads no voter. All amounts are parts of one supply and cannot
 * overflow.
 */
#include "modules/staking/staking.h"

#include "base/bytes.h"
#include "modules/bank/bank.h"
#include "modules/staking/internal.h"

static int has_vote(const struct vt_stake *stake)
{
    return !vt_address_eq(&stake->vote, &vt_address_black_hole);
}

static void tally(struct vt_exec *x, const struct vt_stake *stake,
                  int (*operation)(struct vt_amount, struct vt_amount,
                                   struct vt_amount *))
{
    struct vt_nominee nominee;

    if (has_vote(stake) && vt_nominee_load(x->store, &stake->vote, &nominee)) {
        (void)operation(nominee.votes, stake->staked, &nominee.votes);
        vt_nominee_save(x->store, &stake->vote, &nominee);
    }
}

/* Every change of stake goes through here, which keeps the sums right. */
static void update_stake(struct vt_exec *x, const struct vt_address *owner,
                         const struct vt_stake *stake)
{
    struct vt_stake before;

    vt_stake_load(x->store, owner, &before);
    tally(x, &before, vt_amount_sub);
    tally(x, stake, vt_amount_add);
    if (vt_amount_is_zero(stake->staked) && stake->leaving_count == 0 &&
        !has_vote(stake)) {
        vt_stake_delete(x->store, owner);
    } else {
        vt_stake_save(x->store, owner, stake);
    }
}

/* Pays out what has finished unbonding. Returns the rest, not yet saved. */
static struct vt_stake withdraw_unbonded(struct vt_exec *x,
                                         const struct vt_address *owner)
{
    struct vt_stake stake;
    uint32_t kept = 0;

    vt_stake_load(x->store, owner, &stake);
    for (uint32_t i = 0; i < stake.leaving_count; i++) {
        if (stake.leaving[i].free_at <= x->block.height) {
            vt_bank_credit(x, owner, &vt_asset_token, stake.leaving[i].amount,
                           VT_CAUSE(UNSTAKE));
        } else {
            stake.leaving[kept++] = stake.leaving[i];
        }
    }
    stake.leaving_count = kept;
    return stake;
}

/* Stake outlasts the elections. It still unbonds, because evidence against a
 * validator of the last ones may yet arrive. */
uint32_t vt_staking_permit(struct vt_exec *x, const struct vt_tx *tx)
{
    struct vt_stake stake;

    return x->rules->election.every > 0 ||
                   (x->rules->version >= VT_RULES_ENDINGS &&
                    tx->kind == VT_TX_UNSTAKE &&
                    vt_stake_load(x->store, &tx->sender, &stake))
               ? VT_TX_DONE
               : VT_TX_NO_ELECTION;
}

uint32_t vt_stake_execute(struct vt_exec *x, const struct vt_tx *tx,
                          const struct vt_amount *p)
{
    const uint32_t code = vt_amount_is_zero(*p)
                              ? VT_TX_BAD_AMOUNT
                              : vt_bank_debit(x, &tx->sender, &vt_asset_token,
                                              *p, VT_CAUSE(STAKE));

    if (code == VT_TX_DONE) {
        struct vt_stake stake = withdraw_unbonded(x, &tx->sender);

        (void)!vt_amount_add(stake.staked, *p, &stake.staked);
        update_stake(x, &tx->sender, &stake);
    }
    return code;
}

uint32_t vt_unstake_execute(struct vt_exec *x, const struct vt_tx *tx,
                            const struct vt_amount *p)
{
    struct vt_stake stake = withdraw_unbonded(x, &tx->sender);

    if (!vt_amount_sub(stake.staked, *p, &stake.staked)) {
        return VT_TX_NO_FUNDS;
    }
    if (!vt_amount_is_zero(*p)) {
        if (stake.leaving_count == VT_LEAVING_MAX) {
            return VT_TX_LEAVING_FULL;
        }
        stake.leaving[stake.leaving_count++] = (struct vt_leaving){
            x->block.height + x->rules->election.unbond, *p};
    }
    update_stake(x, &tx->sender, &stake);
    return VT_TX_DONE;
}

static int is_candidate(struct vt_exec *x, const struct vt_address *address)
{
    struct vt_nominee nominee;

    return vt_nominee_load(x->store, address, &nominee) && nominee.stands;
}

uint32_t vt_vote_execute(struct vt_exec *x, const struct vt_tx *tx,
                         const struct vt_address *p)
{
    struct vt_stake stake;

    if (is_candidate(x, &tx->sender) && !vt_address_eq(p, &tx->sender)) {
        return VT_TX_OWN_VOTE;
    }
    vt_stake_load(x->store, &tx->sender, &stake);
    stake.vote = *p;
    if (has_vote(&stake) && !is_candidate(x, p)) {
        return VT_TX_NOT_CANDIDATE;
    }
    update_stake(x, &tx->sender, &stake);
    return VT_TX_DONE;
}

struct vt_amount vt_stake_slash(struct vt_exec *x,
                                const struct vt_address *offender)
{
    struct vt_amount total = {0, 0};
    struct vt_stake stake;

    vt_stake_load(x->store, offender, &stake);
    for (uint32_t i = 0; i <= stake.leaving_count; i++) {
        struct vt_amount *part =
            i == 0 ? &stake.staked : &stake.leaving[i - 1].amount;
        struct vt_amount penalty = *part;

        (void)!vt_amount_mul_div(*part, x->rules->election.slash_permille, 1000,
                                 &penalty);
        (void)!vt_amount_sub(*part, penalty, part);
        (void)!vt_amount_add(total, penalty, &total);
    }
    update_stake(x, offender, &stake);
    vt_bank_credit(x, &vt_address_black_hole, &vt_asset_token, total,
                   VT_CAUSE(SLASH));
    return total;
}

/* ---- candidates ---------------------------------------------------------- */

static int claim_name(struct vt_exec *x, const struct vt_address *sender,
                      struct vt_view name)
{
    const struct vt_electorate *now = &x->block.now;
    struct vt_address owner;

    for (uint32_t i = 0; i < now->count; i++) {
        if (vt_view_eq(vt_view_str(now->names[i]), name) &&
            !vt_address_eq(&now->members[i], sender)) {
            return 0;
        }
    }
    if (vt_name_owner_load(x->store, name, &owner)) {
        return vt_address_eq(&owner, sender);
    }
    vt_name_owner_save(x->store, name, sender);
    return 1;
}

/* Adds an address to the candidates or removes it. Returns 0 if they are full.
 */
static int set_listed(struct vt_exec *x, const struct vt_address *address,
                      int is_listed)
{
    struct vt_address list[VT_NOMINEES_MAX + 1];
    struct vt_nominees before;
    struct vt_nominees after = {0};

    vt_nominees_load(x->store, &before);
    while (vt_address_item_take(&before.list, &list[after.count])) {
        after.count += !vt_address_eq(&list[after.count], address);
    }
    if (is_listed) {
        list[after.count++] = *address;
    }
    if (after.count > VT_NOMINEES_MAX) {
        return 0;
    }
    after.list = vt_view_of(list, after.count * sizeof *list);
    vt_nominees_save(x->store, &after);
    return 1;
}

static uint32_t resign(struct vt_exec *x, const struct vt_address *address,
                       struct vt_nominee *self)
{
    if (!self->stands) {
        return VT_TX_NOT_CANDIDATE;
    }
    self->stands = 0;
    vt_nominee_save(x->store, address, self);
    set_listed(x, address, 0);
    return VT_TX_DONE;
}

uint32_t vt_candidate_execute(struct vt_exec *x, const struct vt_tx *tx,
                              const struct vt_view *p)
{
    struct vt_nominee self;
    struct vt_stake stake;

    /* A validator's account is the address of its key. Any key of the account
     * may resign. */
    if (tx->form == VT_FORM_KEY ? tx->scheme != x->block.now.scheme
                                : p->len > 0) {
        return VT_TX_BAD_PAYLOAD; /* This key could not sign votes. */
    }
    vt_nominee_load(x->store, &tx->sender, &self);
    if (p->len == 0) {
        return resign(x, &tx->sender, &self);
    }
    vt_stake_load(x->store, &tx->sender, &stake);
    if (vt_amount_cmp(stake.staked, x->rules->election.candidate_stake) < 0) {
        return VT_TX_LOW_STAKE;
    }
    if (!self.stands && !set_listed(x, &tx->sender, 1)) {
        return VT_TX_CANDIDATES_FULL;
    }
    if (!claim_name(x, &tx->sender, *p)) {
        return VT_TX_NAME_TAKEN;
    }
    self.stands = 1;
    self.name = *p;
    self.pk = tx->pk;
    vt_nominee_save(x->store, &tx->sender, &self);
    return vt_vote_execute(x, tx, &tx->sender);
}

/* ---- invariants ---------------------------------------------------------- */

struct vt_amount vt_stake_sum(const struct vt_stake *stake)
{
    struct vt_amount sum = stake->staked;

    for (uint32_t i = 0; i < stake->leaving_count; i++) {
        (void)!vt_amount_add(sum, stake->leaving[i].amount, &sum);
    }
    return sum;
}

static int add_cast(void *ctx, const struct vt_hash *key, struct vt_view entry)
{
    struct vt_amount *sum = ctx;
    struct vt_stake stake;

    (void)key;
    return vt_stake_decode(entry, &stake) == VT_OK && has_vote(&stake) &&
           !vt_amount_add(*sum, stake.staked, sum);
}

static int add_received(void *ctx, const struct vt_hash *key,
                        struct vt_view entry)
{
    struct vt_amount *sum = ctx;
    struct vt_nominee nominee;

    (void)key;
    return vt_nominee_decode(entry, &nominee) == VT_OK &&
           !vt_amount_add(*sum, nominee.votes, sum);
}

const char *vt_staking_invariants(const struct vt_rules *rules,
                                  const struct vt_state *state)
{
    struct vt_amount cast = {0, 0};
    struct vt_amount received = {0, 0};

    (void)rules;
    vt_state_walk(state, VT_LEDGER_ASSET, add_cast, &cast);
    vt_state_walk(state, VT_LEDGER_LOG, add_received, &received);
    return vt_amount_cmp(cast, received) == 0
               ? NULL
               : "the candidates' votes differ from the voters' stake";
}
