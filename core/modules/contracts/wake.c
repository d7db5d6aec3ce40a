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
        job.message.to = tx->sender;
        job.message.input = p->input;
        (void)vt_contract_job_call(&job);
        job.run.block->timer_gas += (uint64_t)job.run.used + 1;
        last.outcome = (uint32_t)job.message.result.outcome;
        last.output = vt_buf_view(&job.output);
        vt_last_timer_save(x->store, &tx->sender, &last);
    }
    vt_contract_job_end(&job);
    return VT_TX_DONE;
}
