/* SPDX-License-Identifier: Apache-2.0
 *
 * batching.c - quotes the outside fees, and votes for batches. The chain
 * chooses what a batch pays.
 */
#include "modules/custody/cli/operator.h"

#include <inttypes.h>

/* A quote is renewed well before it stops counting. */
#define QUOTE_RENEWED_MS (VT_COSTS_AGE_MAX_MS / 4)
/* For so many pauses between rounds, a withdrawal waits for others to join. */
#define GATHERING_PAUSES 3u

int vt_operator_costs(struct vt_operator *op, const struct vt_ad_vault *vault,
                      struct vt_outside_costs *out)
{
    struct vt_ad_costs costs = {.size = VT_UPTO(struct vt_ad_costs, output)};
    struct vt_err err = VT_ERR_INIT;
    const vt_status status =
        op->adapter.table->costs(op->adapter.instance, vault, &costs, &err);

    *out = (struct vt_outside_costs){costs.rate, costs.base, costs.input,
                                     costs.output};
    return vt_operator_check(op, status, &err, "quote the outside fees");
}

void vt_operator_next_limit(struct vt_operator *op, struct vt_ad_payout *batch)
{
    const struct vt_amount room = vt_amount_excess(
        vt_coins_sum(batch->coins), vt_snapshot_units(batch->amount_be));
    SCOPED_JSON terms = NULL;
    struct vt_amount locked;

    (void)vt_operator_check_node(
        op, vt_cli_look_up(op->cli, "custody.batch", &terms,
                           AS_NUMBER("number", batch->number)));
    locked = vt_amount_u64(vt_json_u64_or(terms, "fee_locked", 0));
    if (terms != NULL) {
        vt_run_amount(vt_amount_cmp(locked, room) < 0 ? locked : room,
                      batch->fee_max_be);
    }
}

/* Each quote costs a fee, so small changes count only if a batch is near. */
static int is_outdated(const struct vt_operator *op, const struct vt_json *last,
                       const struct vt_outside_costs *costs, int is_needed)
{
    const uint64_t old = vt_json_u64_or(last, "costs.input", 0);
    const uint64_t change =
        old > costs->input ? old - costs->input : costs->input - old;

    return last == NULL || change > old / 8 ||
           (is_needed && costs->input > old) ||
           op->time_ms >= vt_json_u64_or(last, "time_ms", 0) + QUOTE_RENEWED_MS;
}

/* Returns whether the chain has this operator's present quote. */
static int quote(struct vt_operator *op, const struct vt_json *asset,
                 int is_needed)
{
    struct vt_tx_report_costs p = {
        .asset = vt_snapshot_hash(&op->now, asset, "asset")};
    SCOPED_JSON all = NULL;

    if (!vt_operator_costs(op, &op->now.vaults[op->now.vault_count - 1],
                           &p.costs) ||
        !vt_operator_check_node(op,
                                vt_cli_look_up(op->cli, "custody.costs", &all,
                                               AS_HASH("asset", &p.asset)))) {
        return 0;
    }
    return !is_outdated(op, vt_operator_own(op, vt_json_at(all, "quotes")),
                        &p.costs, is_needed) ||
           vt_operator_send(
               op, VT_TX_REPORT_COSTS, &p,
               "quoted the fee rate %" PRIu64 " for %s", p.costs.rate,
               vt_json_text_or(asset, "terms.symbol", "")) == VT_TX_DONE;
}

static int is_waiting_withdrawal(const struct vt_ad_payout *payout)
{
    return payout->rate == 0 && payout->to_vault == NULL;
}

/* One withdrawal that no transaction can pay would spoil its whole batch. */
static void check_new_withdrawals(struct vt_operator *op)
{
    if (op->checked_through == 0) {
        vt_buf_clear(&op->unpayable);
    }
    for (size_t i = 0; i < vt_json_count(op->now.queue); i++) {
        const struct vt_ad_payout *payout = &op->now.payouts[i];
        struct vt_sighting refusal = {.number = payout->number};
        struct vt_err err = VT_ERR_INIT;
        uint64_t unused;
        vt_status status;

        if (payout->number <= op->checked_through ||
            !is_waiting_withdrawal(payout)) {
            continue;
        }
        status = op->adapter.table->quote(op->adapter.instance, payout, &unused,
                                          &err);
        if (status == VT_E_INVALID) {
            vt_problem_set(refusal.problem, err.text);
            status = vt_buf_put(&op->unpayable, &refusal, sizeof refusal);
        }
        if (!vt_operator_check(op, status, &err, "check a withdrawal")) {
            return;
        }
        op->checked_through = payout->number;
    }
}

/* Lists those that still wait, and forgets the rest. */
static void list_unpayable(struct vt_operator *op, struct vt_tx_batch_start *p)
{
    struct vt_sighting *kept = (struct vt_sighting *)(void *)op->unpayable.data;
    size_t count = 0;

    VT_SIGHTINGS_FOR (one, &op->unpayable) {
        if (vt_snapshot_find(&op->now, one->number) ==
            vt_json_count(op->now.queue)) {
            continue;
        }
        vt_operator_warn(op, "cannot approve payout %" PRIu64 ": %s",
                         one->number, one->problem);
        vt_operator_remark(op, one->number, VT_NOTE_UNPAYABLE, one->problem);
        if (p->refused_count < VT_BATCH_MAX) {
            p->refused[p->refused_count++] = one->number;
        } else if (one->number <= p->through) {
            p->through = one->number - 1;
        }
        memmove(&kept[count++], one, sizeof *one);
    }
    op->unpayable.len = count * sizeof *kept;
}

static int has_gathered(const struct vt_operator *op)
{
    const uint64_t wait_ms =
        vt_cli_flag(op->cli, "once")
            ? 0
            : GATHERING_PAUSES * (vt_cli_u64(op->cli, "every") / 1000000);
    uint32_t count = 0;

    for (size_t i = 0; i < vt_json_count(op->now.queue); i++) {
        if (is_waiting_withdrawal(&op->now.payouts[i]) &&
            (++count == VT_BATCH_MAX ||
             vt_operator_has_waited(op, vt_json_item(op->now.queue, i),
                                    wait_ms))) {
            return 1;
        }
    }
    return 0;
}

void vt_operator_batch(struct vt_operator *op, const struct vt_json *asset)
{
    const int is_due = !vt_asset_is_paused(asset) && has_gathered(op);
    struct vt_tx_batch_start p = {
        .asset = vt_snapshot_hash(&op->now, asset, "asset")};

    check_new_withdrawals(op);
    p.through = op->checked_through;
    list_unpayable(op, &p);
    if (quote(op, asset, is_due) && is_due) {
        (void)vt_operator_send(op, VT_TX_BATCH_START, &p,
                               "approved the next batch of %s",
                               vt_json_text_or(asset, "terms.symbol", ""));
    }
}
