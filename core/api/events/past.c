/* SPDX-License-Identifier: Apache-2.0
 *
 * past.c - blocks read from the chain for a subscriber, and their events: each
 * transaction it wants with what became of it, then the block. One block at a
 * time, or several for an index, as fast as it takes them.
 */
#include "api/events/past.h"

#include "api/events/indexed.h"
#include "api/show.h"
#include "api/show_posting.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "chain/statement.h"
#include "ledger/concern.h"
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

/* ---- what a transaction is about ----------------------------------------- */

static uint32_t topic_of(const struct vt_tx *tx)
{
    return vt_tx_has_flag(tx, VT_KIND_PARTICIPANT) ? VT_WANT_PARTICIPANT : 0;
}

static int is_wanted(uint32_t wants, const struct vt_tx *tx)
{
    return (wants & (VT_WANT_TRANSACTION | topic_of(tx))) != 0;
}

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

static int ends_block(const struct vt_told *told)
{
    return told->end == told->block->header.tx_count;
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

        if (is_wanted(wants, tx)) {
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
        if (is_wanted(wants, &told->block->txs[i])) {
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
        ends_block(told)) {
        status = vt_chain_timers(chain, at.height, &told->timers);
        told->timers_unsent = vt_buf_view(&told->timers);
    }
    if (status == VT_OK && !told->has_postings &&
        shows_postings(p->wants, told)) {
        status = read_postings(chain, p->wants, told);
    }
    if (status == VT_OK && (p->wants & VT_WANT_INDEX) != 0 &&
        ends_block(told)) {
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
        const struct vt_place at = ends_block(last)
                                       ? (struct vt_place){height + 1, 0}
                                       : (struct vt_place){height, last->end};
        struct vt_told *later;

        bytes += bytes_in(last);
        later = bytes < AHEAD_BYTES && at.height <= newest ? told_new() : NULL;
        if (later == NULL) {
            return;
        }
        later->has_postings = last->has_postings && !ends_block(last);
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

/* ---- events of a block --------------------------------------------------- */

static void put_proof(struct vt_json_maker *m, const struct vt_told *told,
                      uint32_t index)
{
    const struct vt_placed placed = {told->block, vt_buf_view(&told->seal),
                                     index};

    vt_json_open_object(m, "proof");
    vt_show_proof_head(m, VT_API_FINAL, &placed);
    vt_show_u64(m, "height", told->block->header.height);
    vt_show_u64(m, "epoch", told->block->header.epoch);
    vt_show_placed(m, "block", &placed);
    vt_json_close(m);
}

static struct vt_view run_of(const struct vt_told *told, uint32_t at)
{
    uint32_t first = at == 0 ? 0 : told->run_end[at - 1];

    return told->runs.len == 0
               ? vt_buf_view(&told->runs)
               : vt_view_of(told->runs.data + first, told->run_end[at] - first);
}

static void begin_event(struct vt_json_maker *m, const struct vt_sub *sub,
                        uint32_t index)
{
    vt_json_begin(m);
    vt_json_put_text(m, "chain", sub->chain->name);
    vt_show_u64(m, "height", sub->told->block->header.height);
    vt_json_put_u64(m, "index", index);
    vt_json_put_i64(m, "time_ms", sub->told->block->header.time_ms);
}

static void put_subject(void *ctx, const struct vt_concern *concern)
{
    vt_concern_describe(ctx, NULL, concern);
}

static void put_subjects(struct vt_json_maker *m, const struct vt_rules *rules,
                         const struct vt_tx *tx)
{
    struct vt_describe d = {.json = m, .rules = rules};

    vt_json_open_array(m, "subjects");
    vt_concerns_visit(&(struct vt_concerns){tx, put_subject, &d});
    vt_json_close(m);
}

static void put_effects(struct vt_json_maker *m, struct vt_sub *sub,
                        const struct vt_state *state,
                        struct vt_posting_origin origin)
{
    const struct vt_describe d = {
        .json = m, .rules = sub->chain->rules, .state = state};
    const struct vt_told *told = sub->told;

    if (told->has_postings && (sub->wants & VT_WANT_INDEX) == 0) {
        vt_show_postings_of(&d, sub->unshown, origin,
                            told->block->header.tx_count);
    }
    if (told->has_postings) {
        vt_show_accounts_of(&d, &sub->unshown, origin);
    }
}

static void show_tx(struct vt_sub *sub, uint32_t index, struct vt_buf *out)
{
    const struct vt_told *told = sub->told;
    const struct vt_tx *tx = &told->block->txs[index];
    const struct vt_receipt *receipt = &told->receipts[index - told->first];
    struct vt_json_maker m;
    struct vt_snap snap;

    vt_api_snap(sub->chain, &snap);
    begin_event(&m, sub, index);
    vt_json_put_text(&m, "topic",
                     topic_of(tx) == VT_WANT_PARTICIPANT ? "participant"
                                                         : "transaction");
    vt_json_put_text(&m, "code", vt_tx_code_name(receipt->code));
    vt_show_run(&m, "run", sub->chain->rules,
                run_of(told, index - told->first));
    vt_show_tx(&m, "tx", sub->chain->rules, snap.state, tx);
    put_subjects(&m, sub->chain->rules, tx);
    put_effects(&m, sub, snap.state,
                (struct vt_posting_origin){VT_POSTED_BY_TRANSACTION, index});
    if ((sub->wants & VT_WANT_INDEX) != 0) {
        vt_show_receipt(&m, sub->chain->rules, receipt);
    }
    if (sub->wants_proof) {
        put_proof(&m, told, index);
    }
    vt_show_line(&m, out);
    vt_api_snap_fini(&snap);
}

/* Returns 1 when the subscriber is still there. */
static int send_event(struct vt_sub *sub, const char *name,
                      const struct vt_buf *data, const struct vt_place *behind)
{
    char id[VT_EVENT_ID_MAX + 1];
    const struct vt_event_text event = {name, id, vt_buf_view(data)};

    if (data->failed != VT_OK) {
        vt_sub_evict(sub, "an event cannot be encoded");
        return 0;
    }
    vt_place_id(behind, id);
    return vt_sub_send(sub, &event, behind);
}

static int send_tx(struct vt_sub *sub, uint32_t index)
{
    struct vt_buf data = VT_BUF_INIT(VT_SHOW_TX_MAX);
    const struct vt_place behind = {sub->told->block->header.height, index + 1};
    int is_there;

    show_tx(sub, index, &data);
    is_there = send_event(sub, "transaction", &data, &behind);
    vt_buf_fini(&data);
    return is_there;
}

/* Timers continue the numbers of the block's transactions. */
static int send_timer(struct vt_sub *sub, const struct vt_timer_result *timer)
{
    struct vt_told *told = sub->told;
    const uint32_t index = told->block->header.tx_count + told->timers_taken++;
    const struct vt_place behind = {told->block->header.height, index + 1};
    struct vt_buf data = VT_BUF_INIT(VT_SHOW_TX_MAX);
    struct vt_json_maker m;
    struct vt_snap snap;
    int is_there;

    if (index < sub->next.txs) {
        return 1; /* The subscriber has resumed after this one. */
    }
    sub->next = behind;
    begin_event(&m, sub, index);
    vt_show_u64(&m, "timer", timer->id);
    vt_show_run(&m, "run", sub->chain->rules, timer->run);
    vt_api_snap(sub->chain, &snap);
    put_effects(
        &m, sub, snap.state,
        (struct vt_posting_origin){VT_POSTED_BY_TIMER, told->timers_taken - 1});
    vt_show_line(&m, &data);
    vt_api_snap_fini(&snap);
    is_there = send_event(sub, "timer", &data, &behind);
    vt_buf_fini(&data);
    return is_there;
}

/* The ids of postings leave room for the most timers that a block can have, so
 * that they do not depend on what else a subscriber wants. */
static int send_posting(struct vt_sub *sub)
{
    const struct vt_header *header = &sub->told->block->header;
    const struct vt_place behind = {header->height, header->tx_count +
                                                        VT_TIMERS_PER_BLOCK +
                                                        sub->unsent.count};
    struct vt_buf data = VT_BUF_INIT(VT_SHOW_EVENT_MAX);
    int is_there;

    if (behind.txs <= sub->next.txs) {
        return 1; /* The subscriber has resumed after this one. */
    }
    sub->next = behind;
    vt_show_posting_event(sub->chain, sub->told->block, &sub->unsent, &data);
    is_there = send_event(sub, "posting", &data, &behind);
    vt_buf_fini(&data);
    return is_there;
}

static int send_balances(struct vt_sub *sub)
{
    struct vt_buf data = VT_BUF_INIT(VT_SHOW_TX_MAX);
    const struct vt_place behind = sub->next;
    int is_there;

    vt_indexed_balances(sub->chain, behind.height, &sub->told->balances_unsent,
                        &data);
    is_there = send_event(sub, "balances", &data, &behind);
    vt_buf_fini(&data);
    return is_there;
}

static int send_block(struct vt_sub *sub)
{
    const int is_index = (sub->wants & VT_WANT_INDEX) != 0;
    /* A header with a handoff can be large. */
    struct vt_buf data = VT_BUF_INIT(is_index ? SIZE_MAX : VT_SHOW_EVENT_MAX);
    const struct vt_place behind = {sub->told->block->header.height + 1, 0};
    int is_there;

    if (is_index) {
        vt_indexed_block(sub->chain, sub->told->block, &data);
    } else {
        vt_show_final(sub->chain, sub->told->block, &data);
    }
    is_there = send_event(sub, is_index ? "block" : "final", &data, &behind);
    vt_buf_fini(&data);
    return is_there;
}

/* Moves a list to the subscriber, and frees the one that it had. */
static void take_postings(struct vt_sub *sub, struct vt_buf *list)
{
    vt_buf_fini(&sub->postings);
    sub->postings = *list;
    vt_buf_init(list, VT_POSTINGS_MAX);
    sub->unshown = sub->unsent =
        (struct vt_posting_reader){.rest = vt_buf_view(&sub->postings)};
}

/* The next event of the block at hand. Returns 1 when the subscriber is still
 * there. */
static int step(struct vt_sub *sub)
{
    struct vt_told *told = sub->told;
    const uint32_t index = sub->next.txs;
    const int has_txs = (sub->wants & VT_WANT_TXS) != 0;
    struct vt_timer_result timer;

    if (told->postings.len > 0) {
        take_postings(sub, &told->postings);
    }
    if (has_txs && index < told->end) {
        sub->next.txs++;
        return !is_wanted(sub->wants, &told->block->txs[index]) ||
               send_tx(sub, index);
    }
    if (vt_timer_result_take(&told->timers_unsent, &timer)) {
        return send_timer(sub, &timer);
    }
    if ((sub->wants & VT_WANT_POSTING) != 0 && ends_block(told) &&
        vt_posting_next(&sub->unsent)) {
        return send_posting(sub);
    }
    if (told->balances_unsent.len > 0) {
        return send_balances(sub);
    }
    if ((sub->wants & VT_WANT_FINAL) != 0 && (!has_txs || ends_block(told)) &&
        !send_block(sub)) {
        return 0;
    }
    if (!has_txs || ends_block(told)) {
        sub->next.height++;
        sub->next.txs = 0;
        take_postings(sub, &told->postings); /* It is empty by now. */
    }
    sub->told = told->later;
    told->later = NULL;
    vt_told_free(told);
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
        if (!step(sub)) {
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
