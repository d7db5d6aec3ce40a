/* SPDX-License-Identifier: Apache-2.0
 *
 * planner.c - chooses the next batch, or the merges that must come before it.
 *
 * The oldest withdrawal that can pay for a transaction of its own leads. Others
 * join if they can pay for what they add. So a payout never starts with a fee
 * limit that is too low, and one that cannot start holds nobody up.
 */
#include "base/bytes.h"
#include "modules/custody/private.h"

/* A payout that has not changed for this long is stuck, so nothing waits for
 * its change. */
#define CHANGE_AWAITED_MS UINT64_C(21600000)
/* Every working operator has checked a withdrawal of this age. A vote that
 * leaves one out could keep all batches small, so it counts only with its
 * equals. */
#define CHECKED_MS UINT64_C(60000)
/* A merge may pay this many times its quoted fee. */
#define MERGE_MARGIN 4u

struct candidate {
    uint64_t number, amount, fee_max;
};

struct plan {
    struct vt_exec *x;
    struct vt_custody *c;
    struct vt_outside_costs costs;
    struct vt_coin_sums coins;
    struct candidate waiting[VT_PAYOUTS_MAX];
    uint32_t waiting_count;
    uint32_t awaited_count; /* of the coins that started payouts will bring */
    struct vt_vote_reach reach;
};

static uint64_t locked_by(const struct candidate *one)
{
    return vt_units_add(one->amount, one->fee_max);
}

static void require_checked(struct plan *plan, uint64_t number)
{
    plan->reach.least = number > plan->reach.least ? number : plan->reach.least;
}

static uint32_t count_awaited(const struct plan *plan,
                              const struct vt_payout *payout)
{
    struct vt_payout_batch terms;

    return vt_payout_batch_load(plan->x->store, payout->number, &terms)
               ? terms.change_count
               : 1;
}

static void read_queue(struct plan *plan)
{
    const uint64_t now = (uint64_t)plan->x->block.time_ms;
    struct vt_payout payout;
    struct vt_scan scan;

    vt_open_payout_seek(plan->c->network.number, 0, sizeof(uint32_t), &scan);
    while (vt_open_payout_next(plan->x->store, &scan, &payout)) {
        if (!vt_hash_eq(&payout.asset, &plan->c->asset.asset)) {
            continue;
        }
        if (payout.state == VT_PAYOUT_STARTED) {
            if (payout.coin_count > 0 &&
                now < payout.changed_ms + CHANGE_AWAITED_MS) {
                plan->awaited_count += count_awaited(plan, &payout);
            }
        } else if (payout.to_vault == 0 &&
                   !vt_is_refused(plan->x, &plan->c->vault, payout.number)) {
            if (now >= payout.requested_ms + CHECKED_MS) {
                require_checked(plan, payout.number);
            }
            if (payout.number <= plan->reach.through &&
                plan->waiting_count < VT_PAYOUTS_MAX) {
                plan->waiting[plan->waiting_count++] = (struct candidate){
                    payout.number, vt_units_of(payout.amount),
                    vt_units_of(payout.fee_max)};
            }
        }
    }
}

/* Starts one merge, whose fee comes out of the withdrawal's limit. `margin` is
 * that limit in percent of all the fees that the withdrawal needs. */
static int start_merge(struct plan *plan, struct vt_payout *withdrawal,
                       uint32_t count, uint64_t margin)
{
    struct vt_custody *c = plan->c;
    struct vt_payout merge = {.asset = c->asset.asset,
                              .vault = c->vault.number,
                              .to_vault = c->vault.number,
                              .rate = plan->costs.rate};
    uint64_t fee;
    uint64_t limit;

    vt_funds_choose_largest(plan->x, &merge, count);
    merge.amount = vt_payout_funds(&merge);
    fee = vt_costs_total(&plan->costs, merge.coin_count, 1);
    limit = fee * margin / 100;
    /* A sweep leaves something for its coin, whatever its fee becomes. */
    if (limit > merge.amount.lo / 2) {
        limit = merge.amount.lo / 2;
    }
    merge.fee_max = vt_amount_u64(limit);
    if (merge.coin_count < 2 || merge.amount.hi != 0 || limit < fee ||
        !vt_amount_sub(withdrawal->fee_max, merge.fee_max,
                       &withdrawal->fee_max)) {
        return 0;
    }
    (void)vt_funds_take_coins(plan->x, &merge);
    vt_payout_begin(plan->x, c, &withdrawal->owner, &merge);
    merge.state = VT_PAYOUT_STARTED;
    vt_payout_next_attempt(plan->x, &merge);
    vt_payout_save(plan->x, &merge);
    return 1;
}

static int start_merges(struct plan *plan, const struct candidate *leader,
                        uint32_t coin_count)
{
    const uint64_t fee = vt_custody_fee(&plan->costs, coin_count);
    struct vt_amount margin = vt_amount_u64(100 * MERGE_MARGIN);
    struct vt_payout withdrawal;
    uint32_t left =
        coin_count < VT_COINS_READ_MAX ? coin_count : VT_COINS_READ_MAX;
    int has_started = 0;

    if (leader->fee_max / MERGE_MARGIN < fee) {
        (void)!vt_amount_mul_div(vt_amount_u64(leader->fee_max), 100, fee,
                                 &margin);
    }
    vt_open_payout_load(plan->x->store, plan->c->network.number, leader->number,
                        &withdrawal);
    while (left > 1) {
        const uint32_t count =
            left < VT_PAYOUT_COINS_MAX ? left : VT_PAYOUT_COINS_MAX;

        if (!start_merge(plan, &withdrawal, count, margin.lo)) {
            break;
        }
        has_started = 1;
        left -= count;
    }
    if (has_started) {
        vt_payout_save(plan->x, &withdrawal);
    }
    return has_started;
}

/* While the vault has few coins, the change is split, so that the next batches
 * need not wait for each other. Change on its way counts, or the coins would
 * multiply until every withdrawal had one of its own. */
static uint32_t count_change(struct plan *plan, const struct vt_payout *batch,
                             uint32_t recipients)
{
    const uint64_t change = vt_units_of(vt_payout_funds(batch)) -
                            batch->amount.lo - batch->fee_max.lo;
    const uint64_t amount_min = vt_units_of(plan->c->asset.terms.amount_min);
    const uint64_t useful =
        batch->amount.lo > amount_min ? batch->amount.lo : amount_min;
    uint32_t free_count;
    uint32_t count = 1;

    vt_coin_sums_init(&plan->coins, plan->x->store, &batch->asset,
                      batch->vault);
    free_count = vt_coin_sums_read(&plan->coins, VT_CHANGE_MAX);
    while (free_count + plan->awaited_count + count < VT_CHANGE_MAX &&
           change / (count + 1) >= useful &&
           vt_costs_total(&plan->costs, batch->coin_count,
                          recipients + count + 1) <= batch->fee_max.lo / 2) {
        count++;
    }
    return count;
}

/* The fee is shared evenly, so a small withdrawal would pay for a large one's
 * coins. */
static int is_fair(struct plan *plan, uint32_t count, uint32_t coin_count,
                   uint64_t least_locked)
{
    return vt_costs_total(&plan->costs, coin_count, count + 1) / count <=
           vt_custody_fee(&plan->costs,
                          vt_coin_sums_needed(&plan->coins, least_locked));
}

static uint32_t start_batch(struct plan *plan, const struct candidate *leader,
                            uint32_t coin_count)
{
    struct vt_payout batch = {.asset = plan->c->asset.asset,
                              .vault = plan->c->vault.number,
                              .rate = plan->costs.rate};
    uint64_t numbers[VT_BATCH_MAX] = {leader->number};
    struct candidate sum = *leader;
    uint64_t least_locked = locked_by(leader);
    uint32_t count = 1;
    uint32_t code;

    for (uint32_t i = 0; i < plan->waiting_count && count < VT_BATCH_MAX; i++) {
        const struct candidate *one = &plan->waiting[i];
        const uint64_t units = vt_units_add(locked_by(&sum), locked_by(one));
        const uint32_t needed = vt_coin_sums_needed(&plan->coins, units);

        if (one != leader && needed > 0 && needed <= VT_PAYOUT_COINS_MAX &&
            units < UINT64_MAX &&
            one->fee_max >= plan->costs.output +
                                (needed - coin_count) * plan->costs.input) {
            numbers[count++] = one->number;
            sum.amount += one->amount;
            sum.fee_max += one->fee_max;
            coin_count = needed;
            if (locked_by(one) < least_locked) {
                least_locked = locked_by(one);
            }
        }
    }
    if (!is_fair(plan, count, coin_count, least_locked)) {
        sum = *leader;
        count = 1;
    }
    batch.amount = vt_amount_u64(sum.amount);
    batch.fee_max = vt_amount_u64(sum.fee_max);
    code = vt_funds_take(plan->x, plan->c, &batch);
    return code != VT_TX_DONE
               ? code
               : vt_batch_open(plan->x, plan->c, &batch, numbers, count,
                               count_change(plan, &batch, count));
}

/* Later withdrawals do not overtake one that waits for change, or they could
 * keep it waiting for ever. */
static uint32_t start(struct plan *plan)
{
    uint32_t code = VT_TX_NO_PAYOUT;

    for (uint32_t i = 0; i < plan->waiting_count; i++) {
        const struct candidate *one = &plan->waiting[i];
        const uint32_t needed =
            locked_by(one) == UINT64_MAX
                ? 0
                : vt_coin_sums_needed(&plan->coins, locked_by(one));

        if (one->fee_max <
            vt_custody_fee(&plan->costs, needed > 0 ? needed : 1)) {
            code = VT_TX_FEE_BELOW_QUOTE;
        } else if (needed > 0 && needed <= VT_PAYOUT_COINS_MAX) {
            require_checked(plan, one->number);
            return start_batch(plan, one, needed);
        } else if (plan->awaited_count > 0) {
            return VT_TX_VAULT_SHORT;
        } else if (needed > 0 && start_merges(plan, one, needed)) {
            require_checked(plan, one->number);
            return VT_TX_DONE;
        } else {
            code = VT_TX_VAULT_SHORT;
        }
    }
    return code;
}

/* Acts on the withdrawals within the reach, and sets its `least`. It gets a
 * copy of the asset and the network, because the caller may roll back. */
static uint32_t carry_out(struct vt_exec *x, struct vt_custody c,
                          struct vt_vote_reach *reach)
{
    struct plan plan = {.x = x, .c = &c, .reach = *reach};
    uint32_t code;

    if (!vt_custody_costs(x->store, &c.asset.asset, &c.vault,
                          (uint64_t)x->block.time_ms, &plan.costs)) {
        return VT_TX_NO_FEE_QUOTE;
    }
    read_queue(&plan);
    vt_coin_sums_init(&plan.coins, x->store, &c.asset.asset, c.vault.number);
    code = start(&plan);
    reach->least = plan.reach.least;
    return code;
}

/* Refusals count one by one, because anybody could keep whole lists from ever
 * agreeing. A vote reaches up to the first one that too few operators share. No
 * vote can reach beyond a full list, so the withdrawals in it fail. */
static uint32_t refuse(struct vt_exec *x, struct vt_custody *c,
                       const struct vt_tx *tx,
                       const struct vt_tx_batch_start *p,
                       struct vt_vote_reach *reach, int *has_news)
{
    uint32_t code = VT_TX_DONE;

    for (uint32_t i = 0; i < p->refused_count && code == VT_TX_DONE; i++) {
        const uint64_t number = p->refused[i];
        struct vt_payout payout;

        if (!vt_open_payout_load(x->store, c->network.number, number,
                                 &payout) ||
            payout.state != VT_PAYOUT_WAITING || payout.to_vault != 0 ||
            !vt_hash_eq(&payout.asset, &p->asset)) {
            continue;
        }
        if (!vt_is_refused(x, &c->vault, number)) {
            *has_news |= vt_refusal_add(x, &c->vault, number, &tx->sender);
        }
        if (!vt_is_refused(x, &c->vault, number)) {
            reach->through =
                number <= reach->through ? number - 1 : reach->through;
        } else if (p->refused_count == VT_BATCH_MAX) {
            code = vt_payout_end(x, c, &payout, VT_PAYOUT_FAILED);
            *has_news = 1;
        }
    }
    return code;
}

/* Only what k operators have checked starts. Each vote is tried out, so one
 * that could start nothing is refused before it costs a fee. */
static uint32_t vote(struct vt_exec *x, const struct vt_custody *c,
                     const struct vt_tx *tx, struct vt_vote_reach *reach,
                     int has_news)
{
    const size_t savepoint = vt_store_savepoint(x->store);
    uint32_t code = carry_out(x, *c, reach);
    int has_passed = 0;

    vt_store_rollback(x->store, savepoint);
    if (code == VT_TX_DONE) {
        code = vt_ballot_cast_through(x, tx, &c->vault,
                                      vt_view_of(c->asset.asset.b, VT_HASH_LEN),
                                      reach, &has_passed);
    }
    if (has_passed) {
        return carry_out(x, *c, reach);
    }
    return has_news ? VT_TX_DONE : code;
}

uint32_t vt_batch_start_execute(struct vt_exec *x, const struct vt_tx *tx,
                                const struct vt_tx_batch_start *p)
{
    struct vt_vote_reach reach = {.through = p->through};
    struct vt_custody c;
    int has_news = 0;
    uint32_t code =
        vt_require_operator(vt_custody_load_asset(x, &p->asset, &c), &c, tx);

    if (code != VT_TX_DONE || c.asset.paused != 0) {
        return code != VT_TX_DONE ? code : VT_TX_ASSET_PAUSED;
    }
    if (!vt_custody_has_coins(&c)) {
        return VT_TX_NO_FEE_QUOTE;
    }
    code = refuse(x, &c, tx, p, &reach, &has_news);
    return code != VT_TX_DONE ? code : vote(x, &c, tx, &reach, has_news);
}
