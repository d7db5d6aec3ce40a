/* SPDX-License-Identifier: Apache-2.0
 *
 * rewards.c - fills the data nodes' pool from fees, rent and the emission, and
 * pays it out at the end of each period.
 */
#include "base/bytes.h"
#include "ledger/timer.h"
#include "modules/bank/bank.h"
#include "modules/hosting/private.h"

/* Every sum in this file is a part of the gas supply, so none overflows. */
static void add(struct vt_amount *sum, struct vt_amount amount)
{
    (void)!vt_amount_add(*sum, amount, sum);
}

static struct vt_amount part_of(struct vt_amount amount, uint64_t part,
                                uint64_t whole)
{
    (void)!vt_amount_mul_div(amount, part, whole, &amount);
    return amount;
}

/* Returns what the pool took, which is nothing without data nodes. */
static struct vt_amount fill_pool(struct vt_exec *x, struct vt_amount amount)
{
    struct vt_hosting_period period = {0};
    struct vt_amount pool;

    if (!vt_amount_is_zero(amount)) {
        vt_hosting_period_load(x->store, &period);
    }
    if (period.node_count == 0) {
        return vt_amount_u64(0);
    }
    vt_reward_pool_load(x->store, &pool);
    add(&pool, amount);
    vt_reward_pool_save(x->store, pool);
    return amount;
}

void vt_rewards_add(struct vt_exec *x, struct vt_amount amount)
{
    const struct vt_amount taken =
        fill_pool(x, part_of(amount, x->rules->fees.data_share, 100));

    (void)!vt_amount_sub(amount, taken, &amount);
    if (!vt_amount_is_zero(amount)) {
        (void)vt_bank_credit(x, &x->block.proposer, &vt_asset_gas, amount,
                             VT_CAUSE(REWARD));
    }
}

void vt_hosting_end_block(struct vt_exec *x)
{
    const struct fee_rules *fees = &x->rules->fees;
    struct vt_amount amount =
        part_of(vt_economy_emission(x->rules, x->block.parent_time_ms,
                                    x->block.time_ms),
                fees->data_reward, 100);

    add(&amount, part_of(x->listed_fees, fees->data_share, 100));
    add(&x->withheld, fill_pool(x, amount));
}

static void pay(struct vt_exec *x, struct vt_data_node *node,
                struct vt_amount amount, struct vt_amount *from)
{
    (void)!vt_amount_sub(*from, amount, from);
    if (!vt_amount_is_zero(amount)) {
        (void)vt_bank_credit(x, &node->account, &vt_asset_gas, amount,
                             VT_CAUSE(REWARD));
    }
    add(&node->earned, amount);
    vt_data_node_save(x->store, &node->account, node);
}

struct vt_amount vt_hosting_share(struct vt_exec *x, const struct vt_hash *id,
                                  struct vt_amount amount)
{
    struct vt_data_node nodes[VT_COPIES_MAX];
    struct vt_amount left = amount;
    struct vt_hosting_period period;
    struct vt_hosted_file file;
    uint32_t count = 0;

    vt_hosting_period_load(x->store, &period);
    vt_hosted_file_load(x->store, id, &file);
    for (uint32_t i = 0; i < file.holder_count; i++) {
        count += !vt_holder_has_lapsed(&file.holders[i], &period) &&
                 vt_data_node_find(x, &file.holders[i].node, &nodes[count]);
    }
    for (uint32_t i = 0; i < count; i++) {
        pay(x, &nodes[i], part_of(amount, 1, count), &left);
    }
    return left;
}

/* ---- periods ------------------------------------------------------------- */

/* The seed takes in the state, so it is not known before the period begins. */
static void draw_seed(const struct vt_exec *x, struct vt_hash *seed)
{
    const struct vt_hash previous = *seed;
    struct vt_hash root;
    uint8_t time[8];
    const struct vt_view parts[] = {{previous.b, sizeof previous.b},
                                    {root.b, sizeof root.b},
                                    {x->block.random, sizeof x->block.random},
                                    {time, sizeof time}};

    vt_state_root(x->store->parent, &root);
    vt_put_u64(time, (uint64_t)x->block.time_ms);
    vt_hash_tagged("VTC/challengeseed/1", parts, 4, seed);
}

void vt_period_begin(struct vt_exec *x, struct vt_hosting_period *period)
{
    uint8_t number[8]; /* the payload of period_end */
    struct vt_timer timer = {
        .due_ms = (uint64_t)(x->block.time_ms + x->rules->fees.period_ms),
        .kind = VT_TX_PERIOD_END,
        .payload = {number, sizeof number}};

    period->proven_bytes = period->end_ms = 0;
    if (period->node_count > 0) {
        period->end_ms = timer.due_ms;
        vt_put_u64(number, ++period->number);
        draw_seed(x, &period->seed);
        vt_timer_add(x, &timer);
    }
    vt_hosting_period_save(x->store, period);
}

/* Every signed transaction has a scheme. */
uint32_t vt_period_end_permit(struct vt_exec *x, const struct vt_tx *tx)
{
    (void)x;
    return tx->scheme == 0 ? VT_TX_DONE : VT_TX_UNKNOWN_KIND;
}

/* A node whose certificate has ended is removed, so that it frees its place. */
uint32_t vt_period_end_execute(struct vt_exec *x, const struct vt_tx *tx,
                               const uint64_t *p)
{
    struct vt_hosting_period period;
    struct vt_amount pool;
    struct vt_data_node node;
    struct vt_amount all;
    struct vt_scan scan;

    (void)tx;
    vt_hosting_period_load(x->store, &period);
    if (*p != period.number) {
        return VT_TX_BAD_PAYLOAD;
    }
    vt_reward_pool_load(x->store, &pool);
    all = pool;
    vt_data_node_seek(&vt_address_black_hole, 0, &scan);
    while (vt_data_node_next(x->store, &scan, &node)) {
        const struct vt_address account = node.account;

        if (!vt_data_node_find(x, &account, &node)) {
            vt_data_node_delete(x->store, &account);
            period.node_count--;
            continue;
        }
        node.last_reward =
            node.proven_bytes == 0
                ? vt_amount_u64(0)
                : part_of(all, node.proven_bytes, period.proven_bytes);
        node.proven_bytes = 0;
        pay(x, &node, node.last_reward, &pool);
    }
    vt_reward_pool_save(x->store, pool);
    vt_period_begin(x, &period);
    return VT_TX_DONE;
}
