/* SPDX-License-Identifier: Apache-2.0
 *
 * wake.c - runs the timers of contracts. They have gas of their own in each
 * block, so that neither timers nor transactions can starve the others.
 */
#include "base/bytes.h"
#include "modules/contracts/job.h"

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
                    used->timer_gas + p.gas <= vt_timer_gas_max(x->rules))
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

uint32_t vt_wake_execute(struct vt_exec *x, const struct vt_tx *tx,
                         const struct vt_tx_wake *p)
{
    struct vt_last_timer last = {.id = p->id, .height = x->block.height};
    struct vt_contract_job job;
    struct vt_deployment d;

    vt_contract_timer_delete(x->store, &tx->sender, p->id);
    vt_deployment_load(x->store, &tx->sender, &d);
    if (d.is_retired) {
        return VT_TX_DONE;
    }
    if (vt_contract_job_begin(&job, x, &tx->sender, p->gas)) {
        const struct vt_posting_origin outer = x->store->origin;

        x->store->origin = (struct vt_posting_origin){
            VT_POSTED_BY_TIMER, job.run.block->timer_count++};
        job.message.to = tx->sender;
        job.message.input = p->input;
        (void)vt_contract_job_call(&job);
        job.run.block->timer_gas += (uint64_t)job.run.used + 1;
        last.outcome = (uint32_t)job.message.result.outcome;
        last.output = vt_buf_view(&job.output);
        vt_last_timer_save(x->store, &tx->sender, &last);
        keep_result(&job, p->id);
        x->store->origin = outer;
    }
    vt_contract_job_end(&job);
    return VT_TX_DONE;
}
