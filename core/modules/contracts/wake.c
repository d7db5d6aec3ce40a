/* SPDX-License-Identifier: Apache-2.0
 *
 * wake.c - runs the timers of contracts. They have gas of their own in each
 * block, so that neither timers nor transactions can starve the others.
 */
#include "base/bytes.h"
#include "modules/contracts/job.h"
#include "modules/contracts/kept.h"
#include "modules/contracts/meter.h"

/* Every signed transaction has a scheme. */
uint32_t vt_wake_permit(struct vt_exec *x, const struct vt_tx *tx)
{
    (void)x;
    return tx->scheme == 0 ? VT_TX_DONE : VT_TX_NOT_TIMER;
}

uint32_t vt_wake_admit(struct vt_exec *x, const struct vt_tx *tx,
                       const struct vt_tx_wake *p)
{
    (void)p;
    return vt_wake_permit(x, tx);
}

uint32_t vt_wake_fits(struct vt_exec *x, const struct vt_tx *tx)
{
    const struct vt_block_usage *used = x->scratch[VT_MODULE_INDEX_CONTRACTS];
    struct vt_tx_wake p;

    if (used == NULL || tx->scheme != 0 ||
        vt_tx_wake_decode(tx->payload, &p) != VT_OK) {
        return VT_TX_DONE;
    }
    return used->timer_gas == 0 ||
                   (vt_block_has_room(used) &&
                    used->timer_gas + vt_timer_gas(x->rules, p.gas) <=
                        vt_timer_gas_max(x->rules))
               ? VT_TX_DONE
               : VT_TX_BLOCK_GAS;
}

/* A timer has no receipt, so its result is kept in a list of the block. */
static void keep_result(const struct vt_contract_job *job, uint64_t id)
{
    struct vt_block_usage *block = job->run.block;
    struct vt_buf result = VT_BUF_INIT(VT_RUN_RESULT_MAX);

    vt_contract_job_result(job, &result);
    vt_store_fail(job->x->store, result.failed);
    (void)vt_buf_put_u64(&block->timer_results, id);
    vt_store_fail(job->x->store,
                  vt_buf_put_var(&block->timer_results, vt_buf_view(&result)));
    block->result_bytes += result.len;
    vt_buf_fini(&result);
}

uint32_t vt_meter_run_timer(struct vt_exec *x, const struct vt_tx *tx,
                            uint64_t id)
{
    struct vt_contract_job job;
    struct vt_meter meter = {.run = &job.run, .gas_left = UINT64_MAX};
    uint32_t code = VT_TX_NODE_FAILURE;

    if (vt_contract_job_begin(&job, x, &tx->sender, 0)) {
        code = vt_meter_act(&meter, tx);
    }
    if (code == VT_TX_DONE && job.run.event_count > 0 &&
        !x->store->has_invalid_write) {
        job.message.to = vt_address_ledger;
        job.run.block->timer_count++;
        keep_result(&job, id);
    }
    vt_contract_job_end(&job);
    return code;
}

struct vt_view vt_timer_results(const struct vt_exec *x)
{
    const struct vt_block_usage *used = x->scratch[VT_MODULE_INDEX_CONTRACTS];

    return used == NULL ? vt_view_of(NULL, 0)
                        : vt_buf_view(&used->timer_results);
}

int vt_timer_result_take(struct vt_view *list, struct vt_timer_result *out)
{
    struct vt_rd rd;

    vt_rd_init(&rd, *list);
    out->id = vt_rd_u64(&rd);
    out->run = vt_rd_var(&rd, VT_RUN_RESULT_MAX);
    if (out->run.len == 0) {
        return 0;
    }
    list->len -= (size_t)(out->run.ptr - list->ptr) + out->run.len;
    list->ptr = out->run.ptr + out->run.len;
    return 1;
}

static void save_last(const struct vt_contract_job *job, uint64_t id)
{
    const struct vt_last_timer last = {
        .id = id,
        .height = job->x->block.height,
        .outcome = (uint32_t)job->message.result.outcome,
        .output = vt_buf_view(&job->output)};

    vt_last_timer_save(job->x->store, &job->message.to, &last);
}

/* The kernel would roll back the timer's records too, but not its result. So an
 * invalid write fails only the call, and the timer is kept. */
static void call_and_save(struct vt_contract_job *job, uint64_t id)
{
    struct vt_ledger_store *store = job->x->store;
    const size_t savepoint = vt_store_savepoint(store);
    const int had_invalid_write = store->has_invalid_write;

    store->has_invalid_write = 0;
    (void)vt_contract_job_call(job);
    save_last(job, id);
    if (store->has_invalid_write) {
        vt_store_rollback(store, savepoint);
        vt_buf_clear(&job->output);
        vt_buf_clear(&job->run.events);
        job->run.event_count = 0;
        vt_contract_job_refuse(
            job, "InvalidWrite",
            "a module tried to store a value that is out of range");
        job->message.result.gas_left -= job->run.used;
        job->run.obstacle = (struct vt_obstacle){
            .reason = VT_OBSTACLE_INVALID_WRITE, .subject = job->message.to};
        save_last(job, id);
    }
    store->has_invalid_write = had_invalid_write;
}

/* Returns what made the call fail, if the timer is to be kept for that. */
static struct vt_obstacle call(struct vt_exec *x,
                               const struct vt_address *contract,
                               const struct vt_tx_wake *p)
{
    const uint64_t gas = vt_timer_gas(x->rules, p->gas);
    struct vt_obstacle obstacle = {0};
    struct vt_contract_job job;
    int has_failed = 0;

    if (vt_contract_job_begin(&job, x, contract, gas)) {
        const struct vt_posting_origin outer = x->store->origin;

        x->store->origin = (struct vt_posting_origin){
            VT_POSTED_BY_TIMER, job.run.block->timer_count++};
        job.message.to = *contract;
        job.message.input = p->input;
        call_and_save(&job, p->id);
        job.run.block->timer_gas += (uint64_t)job.run.used + 1;
        x->receipt.gas_used = (uint64_t)job.run.used;
        has_failed = job.message.result.outcome != VT_OUT_DONE;
        keep_result(&job, p->id);
        x->store->origin = outer;
    }
    if (has_failed && job.run.obstacle.reason != 0) {
        obstacle = job.run.obstacle;
    } else if (has_failed && gas < p->gas) {
        obstacle.reason = VT_OBSTACLE_GAS_LIMIT;
        obstacle.subject = *contract;
    } else if (has_failed && vt_keeps_failed_timers(x, contract)) {
        obstacle.reason = VT_OBSTACLE_FAILED;
        obstacle.subject = *contract;
    }
    vt_contract_job_end(&job);
    return obstacle;
}

/* Returns 1 if the timer was kept before; *out is then that record. */
static int recall(struct vt_exec *x, const struct vt_address *contract,
                  const struct vt_tx_wake *p, struct vt_kept_timer *out)
{
    uint64_t due_ms;

    vt_contract_timer_load(x->store, contract, p->id, &due_ms);
    if (vt_kept_timer_load(x->store, contract, due_ms, p->id, out)) {
        return 1;
    }
    *out = (struct vt_kept_timer){
        .id = p->id, .due_ms = due_ms, .gas = p->gas, .input = p->input};
    return 0;
}

uint32_t vt_wake_execute(struct vt_exec *x, const struct vt_tx *tx,
                         const struct vt_tx_wake *p)
{
    const struct vt_address *contract = &tx->sender;
    const int keeps = x->rules->version >= VT_RULES_KEPT_TIMERS;
    struct vt_kept_timer timer = {0};
    const int was_kept = keeps && recall(x, contract, p, &timer);
    const struct vt_kept_timer before = timer;
    struct vt_obstacle obstacle = {0};
    struct vt_deployment d;

    if (keeps && vt_kept_timers_go_first(x, contract, &timer)) {
        return VT_TX_DONE;
    }
    vt_contract_timer_delete(x->store, contract, p->id);
    if (was_kept) {
        vt_kept_timer_delete(x->store, contract, timer.due_ms, timer.id);
    }
    vt_deployment_load(x->store, contract, &d);
    if (!d.is_retired) {
        obstacle = call(x, contract, p);
    }
    if (keeps && obstacle.reason != 0) {
        vt_timer_keep(x, contract, &timer, &obstacle);
    }
    if (was_kept) {
        vt_kept_timers_continue(x, contract, &before);
    }
    return VT_TX_DONE;
}
