/* SPDX-License-Identifier: Apache-2.0
 *
 * past.c - reads blocks from the chain for a subscriber: one at a time, or
 * several for an index, as fast as it takes their events.
 */
#include "api/events/past.h"

#include "api/events/block_events.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "chain/statement.h"
#include "ledger/timer.h"
#include "modules/bank/changes.h"
#include "modules/contracts/contracts.h"

#define VT_API_REPLAYS_MAX 4u /* blocks being read, per chain */
#define RUNS_MAX 2097152u     /* bytes of what contracts came to, the same */
/* An index reads ahead until it has this many windows, or bytes in them. */
#define AHEAD_WINDOWS 16u
#define AHEAD_BYTES 1048576u

struct vt_past {
    struct vt_hop hop;
    struct vt_events *events;
    struct vt_sub *sub; /* gone if the hop has no holder */
    uint32_t wants;
    int wants_proof;
    struct vt_place at;
    vt_status status;
    struct vt_told *told;
};

/* ---- on the chain's thread ----------------------------------------------- */

static struct vt_told *told_new(void)
{
    struct vt_told *told = vt_alloc(sizeof *told);

    if (told != NULL) {
        vt_buf_init(&told->seal, VT_SEAL_MAX);
        vt_buf_init(&told->runs, RUNS_MAX);
        vt_buf_init(&told->balances, VT_BANK_CHANGES_MAX);
        vt_buf_init(&told->timers, VT_TIMER_RESULTS_MAX);
        vt_buf_init(&told->postings, VT_POSTINGS_MAX);
    }
    return told;
}

static vt_status read_codes(struct vt_chain *chain, uint32_t wants,
                            uint32_t first, struct vt_told *told)
{
    const uint32_t count = told->block->header.tx_count;
    vt_status status = VT_OK;

    told->first = told->end = first < count ? first : count;
    while (status == VT_OK && told->end < count &&
           told->end - told->first < VT_TOLD_WINDOW &&
           told->runs.len < RUNS_MAX - VT_RUN_RESULT_MAX) {
        const struct vt_tx *tx = &told->block->txs[told->end];
        uint32_t at = told->end - told->first;
        struct vt_tx_status where;

        if (vt_tx_is_wanted(wants, tx)) {
            status = vt_chain_tx(chain, &tx->id, &where);
            told->receipts[at] = where.receipt;
            if (status == VT_OK && vt_tx_has_flag(tx, VT_KIND_METERED)) {
                status = vt_chain_run_result(chain, &tx->id, &told->runs);
            }
        }
        told->run_end[at] = (uint32_t)told->runs.len;
        told->end++;
    }
    return status;
}

/* The events of transactions and timers show their postings, too. */
static int shows_postings(uint32_t wants, const struct vt_told *told)
{
    for (uint32_t i = told->first; i < told->end; i++) {
        if (vt_tx_is_wanted(wants, &told->block->txs[i])) {
            return 1;
        }
    }
    return told->timers.len > 0 || (wants & VT_WANT_POSTING) != 0;
}

/* Only a subscriber of postings needs a journal. An index is told at its start
 * where that begins, and takes earlier blocks without it. */
static vt_status read_postings(struct vt_chain *chain, uint32_t wants,
                               struct vt_told *told)
{
    const int wants_events = (wants & VT_WANT_POSTING) != 0;
    const vt_status status =
        vt_chain_postings(chain, told->block->header.height, &told->postings);

    if (status == VT_E_UNSUPPORTED || status == VT_E_NOTFOUND) {
        return wants_events && (wants & VT_WANT_INDEX) == 0 ? VT_E_UNSUPPORTED
                                                            : VT_OK;
    }
    told->has_postings = 1;
    return status;
}

static vt_status read_window(const struct vt_past *p, struct vt_place at,
                             struct vt_told *told)
{
    struct vt_chain *chain = p->hop.chain->chain;
    vt_status status =
        p->wants_proof
            ? vt_api_read_sealed(chain, at.height, &told->block, &told->seal)
            : vt_chain_block(chain, at.height, &told->block, NULL);

    if (status == VT_OK && (p->wants & VT_WANT_TXS) != 0) {
        status = read_codes(chain, p->wants, at.txs, told);
    }
    if (status == VT_OK && (p->wants & VT_WANT_TIMER) != 0 &&
        vt_told_ends_block(told)) {
        status = vt_chain_timers(chain, at.height, &told->timers);
        told->timers_unsent = vt_buf_view(&told->timers);
    }
    if (status == VT_OK && !told->has_postings &&
        shows_postings(p->wants, told)) {
        status = read_postings(chain, p->wants, told);
    }
    if (status == VT_OK && (p->wants & VT_WANT_INDEX) != 0 &&
        vt_told_ends_block(told)) {
        status = vt_chain_balances(chain, at.height, &told->balances);
        told->balances_unsent = vt_buf_view(&told->balances);
    }
    /* Pruned receipts and lists would read as empty ones. */
    return vt_events_are_pruned(p->hop.chain, p->wants, at.height)
               ? VT_E_NOTFOUND
               : status;
}

static size_t bytes_in(const struct vt_told *told)
{
    size_t bytes = told->runs.len + told->timers.len + told->balances.len +
                   told->postings.len;

    for (uint32_t i = told->first; i < told->end; i++) {
        bytes += told->block->txs[i].raw.len;
    }
    return bytes;
}

/* A busy chain can make blocks faster than it answers questions, so an index
 * that asked for each block would fall behind. An error is left to the next
 * read, which begins at that place. */
static void read_ahead(const struct vt_past *p)
{
    const uint64_t newest = vt_events_newest(p->hop.chain);
    struct vt_told *last = p->told;
    size_t bytes = 0;

    for (uint32_t count = 1; count < AHEAD_WINDOWS; count++) {
        const uint64_t height = last->block->header.height;
        const struct vt_place at = vt_told_ends_block(last)
                                       ? (struct vt_place){height + 1, 0}
                                       : (struct vt_place){height, last->end};
        struct vt_told *later;

        bytes += bytes_in(last);
        later = bytes < AHEAD_BYTES && at.height <= newest ? told_new() : NULL;
        if (later == NULL) {
            return;
        }
        later->has_postings = last->has_postings && !vt_told_ends_block(last);
        if (read_window(p, at, later) != VT_OK) {
            vt_told_free(later);
            return;
        }
        last->later = later;
        last = later;
    }
}

static int read_past(struct vt_hop *hop)
{
    struct vt_past *p = VT_CONTAINER(hop, struct vt_past, hop);

    p->status = read_window(p, p->at, p->told);
    if (p->status == VT_OK && (p->wants & VT_WANT_INDEX) != 0) {
        read_ahead(p);
    }
    return 1;
}

/* ---- back on the loop ---------------------------------------------------- */

static void on_past(struct vt_hop *hop)
{
    struct vt_past *p = VT_CONTAINER(hop, struct vt_past, hop);
    struct vt_sub *sub = p->sub;

    /* once this read is over another may start */
    vt_events_kick(p->events);
    if (hop->holder == NULL) {
        return;
    }
    if (p->status != VT_OK &&
        vt_events_are_pruned(sub->chain, sub->wants, p->at.height)) {
        vt_sub_evict_pruned(sub);
    } else if (p->status == VT_E_UNSUPPORTED) {
        vt_sub_evict(sub, "this node has no postings of the next block; use a "
                          "coordinator, or leave out the type `posting`");
    } else if (p->status != VT_OK) {
        vt_sub_evict(sub, "this node cannot read an earlier block");
    } else if (vt_place_cmp(&p->at, &sub->next) == 0) {
        sub->told = p->told; /* else it came live meanwhile */
        p->told = NULL;
        vt_sub_advance(sub);
    }
}

static void free_past(struct vt_hop *hop)
{
    vt_told_free(VT_CONTAINER(hop, struct vt_past, hop)->told);
}

static void read_next(struct vt_sub *sub)
{
    struct vt_past p = {.hop = {.ask = read_past,
                                .tell = on_past,
                                .release = free_past,
                                .holder = &sub->reading,
                                .counter = &sub->chain->replays,
                                .chain = sub->chain},
                        .events = sub->events,
                        .sub = sub,
                        .wants = sub->wants,
                        .wants_proof = sub->wants_proof,
                        .at = sub->next,
                        .told = told_new()};

    if (p.told != NULL) {
        p.told->has_postings = sub->postings.len > 0;
        (void)vt_hop_send(&sub->chain->route, &p.hop, sizeof p);
    }
}

void vt_sub_advance(struct vt_sub *sub)
{
    while (sub->told != NULL) {
        if (sub->taker->backlog(sub->ctx) >= VT_BACKLOG_LOW) {
            return;
        }
        if (!vt_sub_send_next(sub)) {
            return;
        }
    }
    if ((sub->wants & (VT_WANT_FINAL | VT_WANT_TXS)) != 0 &&
        sub->reading == NULL && sub->chain->replays < VT_API_REPLAYS_MAX &&
        sub->taker->backlog(sub->ctx) < VT_BACKLOG_LOW &&
        sub->next.height <= vt_events_newest(sub->chain)) {
        read_next(sub);
    }
}
