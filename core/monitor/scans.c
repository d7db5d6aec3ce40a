/* SPDX-License-Identifier: Apache-2.0
 *
 * scans.c - the repeated passes over stored blocks, module invariants,
 * contract storage and reserves. They take turns, so a long one does not delay
 * the others.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "chain/retention.h"
#include "monitor/inside.h"
#include "monitor/kinds.h"
#include "net/loop.h"

#include <inttypes.h>
#include <stdio.h>

#define SLICE_NS UINT64_C(2000000)
#define RETRY_NS (2 * VT_SECOND_NS)
#define MODULES_NS (10 * VT_SECOND_NS)

static const char *damage_of(vt_status status)
{
    switch (status) {
    case VT_E_CORRUPT:
        return "does not match its hash";
    case VT_E_NOTFOUND:
        return "is missing";
    case VT_E_IO:
        return "cannot be read";
    default:
        return NULL; /* it is intact, or memory is short */
    }
}

/* Returns what is wrong with the block, or NULL. *id is zero if it is unread.
 */
static const char *verify_block(struct vt_monitor *m, uint64_t height,
                                struct vt_hash *id)
{
    const struct vt_scans *scans = &m->scans;
    struct vt_block *block = NULL;
    const vt_status status = vt_chain_stored_block(m->chain, height, &block);
    int is_linked;

    *id = (struct vt_hash){{0}};
    if (status != VT_OK) {
        return damage_of(status);
    }
    *id = block->id;
    is_linked = scans->height + 1 != height || vt_hash_is_zero(&scans->block) ||
                vt_hash_eq(&block->header.parent, &scans->block);
    /* No state lists the paused contracts, so a restarted node learns here. */
    for (uint32_t i = 0; i < block->header.tx_count; i++) {
        vt_manage_review(m, &block->txs[i]);
    }
    vt_block_unref(block);
    return is_linked ? NULL : "does not follow the block before it";
}

static int block_step(struct vt_monitor *m, const struct vt_chain_view *view)
{
    struct vt_scans *scans = &m->scans;
    const uint64_t height = scans->height < view->first_height
                                ? view->first_height
                                : scans->height + 1;
    const char *damage;
    struct vt_hash id;
    char cause[32];

    if (height > view->height) {
        scans->height = 0;
        scans->block = (struct vt_hash){{0}};
        return 0;
    }
    damage = verify_block(m, height, &id);
    if (damage != NULL && height < vt_chain_first_height(m->chain)) {
        scans->height = vt_chain_first_height(m->chain) - 1; /* It is pruned. */
        scans->block = (struct vt_hash){{0}};
        return 1;
    }
    /* A snapshot may just have replaced the log. The next view would tell. */
    scans->is_second_attempt = damage != NULL && !scans->is_second_attempt;
    if (scans->is_second_attempt) {
        scans->due_ns[VT_SCAN_BLOCKS] = vt_clock_mono_ns() + RETRY_NS;
        return 1;
    }
    (void)snprintf(cause, sizeof cause, "block %" PRIu64, height);
    if (damage != NULL) {
        vt_findings_report(m->findings,
                           &(struct vt_report){.kind = VT_FINDING_BLOCK_DAMAGED,
                                               .cause = vt_view_str(cause),
                                               .height = height},
                           "stored %s %s", cause, damage);
    } else if (!vt_hash_is_zero(&id)) {
        vt_findings_resolve(m->findings, VT_FINDING_BLOCK_DAMAGED, NULL, cause);
        vt_monitor_count(m, VT_COUNT_BLOCKS_VERIFIED, 1);
    }
    scans->height = height;
    scans->block = id;
    return 1;
}

/* Returns 0 if the monitor is stopping. It cancels the walk of this reader. */
static int set_walked(struct vt_monitor *m, struct vt_state *reader)
{
    int goes_on;

    (void)pthread_mutex_lock(&m->lock);
    m->scans.walked = reader;
    goes_on = !m->is_stopping;
    (void)pthread_mutex_unlock(&m->lock);
    return goes_on;
}

/* The modules walk whole ledgers, so this is one long step and a long pause. */
static int invariant_step(struct vt_monitor *m,
                          const struct vt_chain_view *view)
{
    const char *violation = NULL;
    const int is_first = !m->scans.has_begun;
    struct vt_state *reader;
    int is_whole;

    /* A start does not read a large state. That waits for the next pass. */
    m->scans.has_begun = 1;
    if (is_first && vt_state_exceeds_cache(view->state)) {
        return 0;
    }
    reader = vt_state_reader(view->state);
    if (set_walked(m, reader)) {
        violation = vt_ledger_violation(view->rules, reader);
    }
    /* A page that cannot be read halts the chain, and proves no violation. */
    is_whole = set_walked(m, NULL) && vt_state_failure(reader) == VT_OK;
    vt_state_unref(reader);
    if (!is_whole) {
        return 0;
    }
    if (violation == NULL) {
        vt_findings_resolve(m->findings, VT_FINDING_INVARIANT_VIOLATED, NULL,
                            NULL);
    } else {
        vt_findings_report(
            m->findings,
            &(struct vt_report){.kind = VT_FINDING_INVARIANT_VIOLATED,
                                .cause = vt_view_str(violation),
                                .height = view->height},
            "%s", violation);
    }
    vt_monitor_count(m, VT_COUNT_INVARIANT_CHECKS, 1);
    return 0;
}

uint64_t vt_scans_due(const struct vt_scans *scans)
{
    uint64_t due_ns = UINT64_MAX;

    for (size_t i = 0; i < VT_SCANS; i++) {
        due_ns = scans->due_ns[i] < due_ns ? scans->due_ns[i] : due_ns;
    }
    return due_ns;
}

static int module_step(struct vt_monitor *m, const struct vt_chain_view *view)
{
    struct vt_ledger_store store;
    struct vt_check_run run = {&store, view->height, m->findings,
                               VT_FINDING_OF_MODULES};

    vt_store_init(&store, view->state, m->seed);
    for (size_t i = 0; vt_module_checks[i] != NULL; i++) {
        vt_module_checks[i]->run(&run);
        run.first_kind += VT_CHECK_KINDS_MAX;
    }
    vt_store_fini(&store);
    return 0;
}

/* The modules' checks read a few entries, and their alerts cannot wait. */
static uint64_t pause_of(const struct vt_monitor *m, enum vt_scan_kind kind)
{
    return kind == VT_SCAN_MODULES && m->config.scan_interval_ns > MODULES_NS
               ? MODULES_NS
               : m->config.scan_interval_ns;
}

void vt_scans_step(struct vt_monitor *m)
{
    static int (*const steps[VT_SCANS])(struct vt_monitor *,
                                        const struct vt_chain_view *) = {
        [VT_SCAN_STORAGE] = vt_storage_step,
        [VT_SCAN_INVARIANTS] = invariant_step,
        [VT_SCAN_BLOCKS] = block_step,
        [VT_SCAN_MODULES] = module_step};
    const uint64_t now_ns = vt_clock_mono_ns();
    const struct vt_chain_view view = vt_view_get(m);
    const enum vt_scan_kind kind = (m->scans.last + 1) % VT_SCANS;
    uint64_t *due_ns = &m->scans.due_ns[kind];

    m->scans.last = kind;
    while (*due_ns <= now_ns) {
        if (!steps[kind](m, &view)) {
            *due_ns = vt_clock_mono_ns() + pause_of(m, kind);
        } else if (vt_clock_mono_ns() - now_ns >= SLICE_NS) {
            break;
        }
    }
    vt_state_unref(view.state);
}
