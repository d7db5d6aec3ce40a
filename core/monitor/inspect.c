/* SPDX-License-Identifier: Apache-2.0
 *
 * inspect.c - samples successful calls, looks for risky patterns in their
 * traces, and replays their blocks in both modes of the VMs.
 */
#include "base/bytes.h"
#include "base/map.h"
#include "monitor/inside.h"

#define FIRST_CALLS 3u  /* of each method of each code */
#define SAMPLES_MAX 16u /* traces of one block */
#define METHOD_NAME_MAX 48u
/* A replay cannot pause, so a whole large block would take the CPU share of a
 * minute at once. This much may precede a drawn call, and follow the last. */
#define REPLAY_GAS 16000000u

struct inspection {
    struct vt_monitor *monitor;
    const struct vt_recent_block *recent;
    const struct vt_tx *tx;
    uint32_t samples[SAMPLES_MAX];
    size_t count;
};

static int is_first_call(struct vt_monitor *m, const struct vt_state *state,
                         const struct vt_invocation *call)
{
    uint8_t key[sizeof(struct vt_hash) + METHOD_NAME_MAX] = {0};
    struct vt_method_calls *calls;
    struct vt_contract contract;
    uint64_t hash;

    (void)vt_contract_get(state, &call->contract, &contract);
    memcpy(key, contract.code.b, sizeof contract.code);
    if (call->method.len > 0 && call->method.len <= METHOD_NAME_MAX) {
        memcpy(key + sizeof contract.code, call->method.ptr, call->method.len);
    }
    hash = vt_siphash(key, sizeof key, m->seed);
    calls = &m->methods[hash % VT_METHODS_TRACKED];
    if (calls->tag != hash >> 32) {
        *calls = (struct vt_method_calls){.tag = (uint32_t)(hash >> 32)};
    }
    if (calls->count == FIRST_CALLS) {
        return 0;
    }
    calls->count++;
    return 1;
}

/* The seed is secret, so a sender cannot avoid the sample. */
static int is_drawn(const struct vt_monitor *m, const struct vt_tx *tx)
{
    return vt_siphash(tx->id.b, sizeof tx->id, m->seed) % m->config.sample == 0;
}

static void choose(struct inspection *in, int is_behind)
{
    const struct vt_block *block = in->recent->block;
    uint64_t gas = 0;
    size_t drawn = 0;

    for (uint32_t i = 0; i < block->header.tx_count && in->count < SAMPLES_MAX;
         gas += in->recent->receipts[i++].gas_used) {
        struct vt_invocation call;

        if (in->recent->receipts[i].code != VT_TX_DONE ||
            !vt_invocation_read(&block->txs[i], &call)) {
            continue;
        }
        if (is_first_call(in->monitor, in->recent->state, &call)) {
            in->samples[in->count++] = i;
        } else if (!is_behind && drawn < SAMPLES_MAX / 2 && gas <= REPLAY_GAS &&
                   is_drawn(in->monitor, &block->txs[i])) {
            in->samples[in->count++] = i;
            drawn++;
        }
    }
}

/* Code that has been replaced or retired since is no risk any more. */
static void on_pattern(void *ctx, struct vt_report *report,
                       const struct vt_hash *code, const char *message)
{
    const struct inspection *in = ctx;
    const struct vt_chain_view view = vt_view_get(in->monitor);
    struct vt_deployment deployment;
    struct vt_contract contract;

    (void)vt_deployment_get(view.state, report->contract, &deployment);
    if (vt_contract_get(view.state, report->contract, &contract) == VT_OK &&
        vt_hash_eq(&contract.code, code) && !deployment.is_retired) {
        report->height = in->recent->context.height;
        report->tx = &in->tx->id;
        vt_findings_report(in->monitor->findings, report, "%s", message);
    }
    vt_state_unref(view.state);
}

static uint64_t gas_after(const struct vt_recent_block *recent, uint32_t index)
{
    uint64_t gas = 0;

    while (++index < recent->block->header.tx_count) {
        gas += recent->receipts[index].gas_used;
    }
    return gas;
}

static vt_status replay_block(struct inspection *in, int interpret)
{
    const uint32_t last = in->samples[in->count - 1];
    struct vt_replay replay;
    vt_status status =
        vt_replay_begin(&replay, in->monitor, in->recent, interpret);

    for (size_t i = 0; !interpret && i < in->count && status == VT_OK; i++) {
        in->tx = &in->recent->block->txs[in->samples[i]];
        status = vt_replay_trace(&replay, in->samples[i]);
        if (status == VT_OK) {
            vt_patterns_find(vt_buf_view(&replay.trace.steps), on_pattern, in);
            vt_monitor_count(in->monitor, VT_COUNT_CALLS_INSPECTED, 1);
        }
    }
    if (status == VT_OK && gas_after(in->recent, last) <= REPLAY_GAS) {
        status = vt_replay_finish(&replay);
    } else if (status == VT_OK && interpret) {
        status = vt_replay_trace(&replay, last);
    }
    vt_replay_end(&replay);
    return status;
}

void vt_inspect_block(struct vt_monitor *m,
                      const struct vt_recent_block *recent, int is_behind)
{
    struct inspection in = {.monitor = m, .recent = recent};

    choose(&in, is_behind);
    /* Both modes, because the chain may have run either one. */
    if (in.count > 0 && replay_block(&in, 0) == VT_OK &&
        replay_block(&in, 1) == VT_OK) {
        vt_monitor_count(m, VT_COUNT_BLOCKS_REPLAYED, 1);
    }
}
