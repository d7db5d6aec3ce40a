/* SPDX-License-Identifier: Apache-2.0
 *
 * recent.c - the recent blocks with contract transactions and the states before
 * them. States are immutable versions, so keeping one copies nothing.
 */
#include "base/alloc.h"
#include "ledger/module.h"
#include "monitor/inside.h"

#define FAILURES_MAX (2 * (size_t)VT_BLOCK_RESULT_BYTES_MAX)

static struct vt_recent_block **place(const struct vt_monitor *m,
                                      uint64_t number)
{
    return &m->recent.ring[number % m->config.trace_blocks];
}

static struct vt_recent_block *hold(struct vt_recent_block *recent)
{
    recent->references++;
    return recent;
}

void vt_recent_release(struct vt_recent_block *recent)
{
    if (recent != NULL && --recent->references == 0) {
        vt_block_unref(recent->block);
        vt_state_unref(recent->parent);
        vt_state_unref(recent->state);
        vt_buf_fini(&recent->failures);
        vt_free(recent);
    }
}

struct vt_recent_block *vt_recent_next(struct vt_monitor *m, uint64_t *cursor)
{
    if (*cursor < m->recent.first) {
        *cursor = m->recent.first;
    }
    return *cursor < m->recent.end ? hold(*place(m, (*cursor)++)) : NULL;
}

struct vt_recent_block *vt_recent_find(struct vt_monitor *m, uint64_t height)
{
    for (uint64_t i = m->recent.end; i-- > m->recent.first;) {
        if ((*place(m, i))->context.height == height) {
            return hold(*place(m, i));
        }
    }
    return NULL;
}

uint64_t vt_monitor_oldest_trace(struct vt_monitor *m)
{
    uint64_t height = 0;

    (void)pthread_mutex_lock(&m->lock);
    if (m->recent.first < m->recent.end) {
        height = (*place(m, m->recent.first))->context.height;
    }
    (void)pthread_mutex_unlock(&m->lock);
    return height;
}

/* ---- on the chain's thread, the only one that changes the ring ----------- */

static void drop_oldest(struct vt_monitor *m)
{
    struct vt_recent_block *oldest = *place(m, m->recent.first);

    (void)pthread_mutex_lock(&m->lock);
    if (m->recent.counted <= m->recent.first++) {
        m->recent.counted = m->recent.first;
        vt_monitor_count(m, VT_COUNT_BLOCKS_MISSED, 1);
    }
    (void)pthread_mutex_unlock(&m->lock);
    vt_recent_release(oldest);
}

void vt_recent_clear(struct vt_monitor *m)
{
    while (m->recent.first < m->recent.end) {
        drop_oldest(m);
    }
}

static int concerns_contracts(const struct vt_block *block)
{
    for (uint32_t i = 0; i < block->header.tx_count; i++) {
        if (block->txs[i].kind == VT_TX_MANAGE ||
            block->txs[i].kind == VT_TX_PROPOSAL_VOTE ||
            vt_tx_has_flag(&block->txs[i], VT_KIND_METERED)) {
            return 1;
        }
    }
    return 0;
}

static struct vt_recent_block *recent_new(const struct vt_monitor *m,
                                          const struct vt_chain_event *final)
{
    const uint32_t count = final->block->header.tx_count;
    struct vt_recent_block *recent =
        vt_alloc(sizeof *recent + count * sizeof recent->receipts[0]);
    uint64_t height;

    if (recent == NULL) {
        return NULL;
    }
    recent->references = 1;
    recent->block = vt_block_ref(final->block);
    recent->parent = vt_state_ref(final->parent);
    recent->state = vt_chain_state(m->chain, &height);
    recent->rules = final->exec->rules;
    recent->context = final->exec->block;
    recent->context.seed = m->seed;
    recent->changes_before = m->recent.changes;
    vt_buf_init(&recent->failures, FAILURES_MAX);
    for (uint32_t i = 0; i < count; i++) {
        recent->receipts[i] = final->receipts[i];
        if (final->receipts[i].code != VT_TX_DONE) {
            (void)vt_buf_put_var(&recent->failures, final->results[i]);
        }
    }
    return recent;
}

static void count_changes(struct vt_monitor *m, const struct vt_exec *exec)
{
    for (enum vt_ledger_kind i = 0; i < VT_LEDGER_COUNT; i++) {
        const struct vt_state_change *changes;
        size_t count;

        vt_exec_changes(exec, i, &changes, &count);
        m->recent.changes += count;
    }
}

int vt_recent_add(struct vt_monitor *m, const struct vt_chain_event *final)
{
    struct vt_recent *all = &m->recent;
    struct vt_recent_block *recent = NULL;

    if (concerns_contracts(final->block)) {
        recent = recent_new(m, final);
        vt_monitor_count(m, VT_COUNT_BLOCKS_MISSED, recent == NULL);
    }
    count_changes(m, final->exec);
    while (all->first < all->end &&
           (all->end - all->first + (recent != NULL) > m->config.trace_blocks ||
            all->changes - (*place(m, all->first))->changes_before >
                m->config.trace_changes)) {
        drop_oldest(m);
    }
    /* An older view would keep the pages alive that this block replaced. */
    vt_view_update(m, m->view.first_height, final->exec->rules);
    if (recent == NULL) {
        return 0;
    }
    (void)pthread_mutex_lock(&m->lock);
    *place(m, all->end++) = recent;
    (void)pthread_mutex_unlock(&m->lock);
    return 1;
}

/* ---- the latest state ---------------------------------------------------- */

void vt_view_update(struct vt_monitor *m, uint64_t first_height,
                    const struct vt_rules *rules)
{
    struct vt_chain_view view = {.rules = rules, .first_height = first_height};
    struct vt_state *old = m->view.state;

    view.state = vt_chain_state(m->chain, &view.height);
    (void)pthread_mutex_lock(&m->lock);
    m->view = view;
    (void)pthread_mutex_unlock(&m->lock);
    vt_state_unref(old);
}

struct vt_chain_view vt_view_get(struct vt_monitor *m)
{
    struct vt_chain_view view;

    (void)pthread_mutex_lock(&m->lock);
    view = m->view;
    (void)vt_state_ref(view.state);
    (void)pthread_mutex_unlock(&m->lock);
    return view;
}
