/* SPDX-License-Identifier: Apache-2.0
 *
 * inspect.c - samples successful calls, looks for risky patterns in their
 * traces, and replays their blocks in both modes of the VMs.
 */
#include "base/bytes.h"
#include "base/map.h"
#include "monitor/inside.h"

#define FIRST_CALLS 3u /* of each method of each code */
#define FIRSTS_MAX 16u /* in one block */
#define METHOD_NAME_MAX 48u
/* A replay cannot pause, so a whole large block would take the CPU share of a
 * minute at once. This much may precede a drawn call, and follow the last. */
#define REPLAY_GAS 16000000u

struct inspection {
    struct vt_monitor *monitor;
    const struct vt_recent_block *recent;
    const struct vt_tx *tx;
    /* The calls before `drawn` are inspected, and so are the first ones of
     * their methods. All of them are before `end`. */
    uint32_t drawn, end;
    uint32_t firsts[FIRSTS_MAX];
    size_t first_count;
};

static int read_call(const struct vt_recent_block *recent, uint32_t index,
                     struct vt_invocation *call)
{
    return recent->receipts[index].code == VT_TX_DONE &&
           vt_invocation_read(&recent->block->txs[index], call);
}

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

/* A replay executes everything before the call that it is after. So the sample
 * is all the first calls of a few blocks, and not a few calls of every block.
 * The seed is secret, so nobody knows which blocks those are. */
static int is_drawn(const struct vt_monitor *m, const struct vt_hash *block)
{
    return vt_siphash(block->b, sizeof block->b, m->seed) % m->config.sample ==
           0;
}

static void choose(struct inspection *in, int is_behind)
{
    const struct vt_recent_block *recent = in->recent;
    const int is_sample =
        !is_behind && is_drawn(in->monitor, &recent->block->id);
    uint64_t gas = 0;

    for (uint32_t i = 0; i < recent->block->header.tx_count;
         gas += recent->receipts[i++].gas_used) {
        struct vt_invocation call;

        if (!read_call(recent, i, &call)) {
            continue;
        }
        if (is_sample && gas <= REPLAY_GAS) {
            in->end = in->drawn = i + 1;
        }
        if (in->first_count < FIRSTS_MAX &&
            is_first_call(in->monitor, recent->state, &call)) {
            in->firsts[in->first_count++] = i;
            in->end = i + 1;
        }
    }
}

static int is_chosen(const struct inspection *in, uint32_t index)
{
    struct vt_invocation call;

    for (size_t i = 0; i < in->first_count; i++) {
        if (in->firsts[i] == index) {
            return 1;
        }
    }
    return index < in->drawn && read_call(in->recent, index, &call);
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
    const uint32_t last = in->end - 1;
    struct vt_replay replay;
    vt_status status =
        vt_replay_begin(&replay, in->monitor, in->recent, interpret);

    for (uint32_t i = 0; !interpret && i < in->end && status == VT_OK; i++) {
        if (!is_chosen(in, i)) {
            continue;
        }
        in->tx = &in->recent->block->txs[i];
        status = vt_replay_trace(&replay, i);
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
    if (in.end > 0 && replay_block(&in, 0) == VT_OK &&
        replay_block(&in, 1) == VT_OK) {
        vt_monitor_count(m, VT_COUNT_BLOCKS_REPLAYED, 1);
    }
}
