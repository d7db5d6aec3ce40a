/* SPDX-License-Identifier: Apache-2.0
 *
 * block_events.c - see block_events.h.
 */
#include "api/events/block_events.h"

#include "api/events/indexed.h"
#include "api/events/seen.h"
#include "api/outcome/outcome.h"
#include "api/show.h"
#include "api/show_posting.h"
#include "base/bytes.h"
#include "chain/stored.h"
#include "json/json_line.h"
#include "ledger/concern.h"
#include "ledger/timer.h"
#include "modules/compound/compound.h"
#include "modules/contracts/contracts.h"

/* Usual sizes, which save growing the buffer in many steps. */
#define TX_EVENT_BYTES 3000u
#define POSTING_EVENT_BYTES 1000u

static uint32_t topic_of(const struct vt_tx *tx)
{
    return vt_tx_or_action_has_flag(tx, VT_KIND_PARTICIPANT)
               ? VT_WANT_PARTICIPANT
               : 0;
}

int vt_tx_is_wanted(uint32_t wants, const struct vt_tx *tx)
{
    return (wants & (VT_WANT_TRANSACTION | topic_of(tx))) != 0;
}

struct vt_address vt_tx_payee(const struct vt_tx *tx)
{
    struct vt_tx_transfer transfer;

    return tx->kind == VT_TX_TRANSFER &&
                   vt_tx_transfer_decode(tx->payload, &transfer) == VT_OK
               ? transfer.to
               : tx->sender;
}

bool vt_tx_is_for(uint32_t wants, const struct vt_viewer *viewer,
                  const struct vt_tx *tx)
{
    struct vt_address payee;

    if (!viewer->is_customer || vt_viewer_may_be(viewer, &tx->sender)) {
        return vt_tx_is_wanted(wants, tx);
    }
    payee = vt_tx_payee(tx);
    return vt_viewer_may_be(viewer, &payee) && vt_tx_is_wanted(wants, tx);
}

int vt_tx_may_emit(uint32_t wants, const struct vt_tx *tx)
{
    return (wants & VT_WANT_CONTRACT) != 0 &&
           vt_tx_has_flag(tx, VT_KIND_METERED) && !vt_tx_is_wanted(wants, tx);
}

int vt_told_ends_block(const struct vt_told *told)
{
    return told->end == told->block->header.tx_count;
}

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

struct vt_view vt_told_run(const struct vt_told *told, uint32_t index)
{
    const uint32_t at = index - told->first;
    uint32_t first = at == 0 ? 0 : told->run_end[at - 1];

    return told->runs.len == 0
               ? vt_buf_view(&told->runs)
               : vt_view_of(told->runs.data + first, told->run_end[at] - first);
}

static void put_event_head(struct vt_json_maker *m, const struct vt_sub *sub,
                           uint32_t index)
{
    vt_json_put_text(m, "chain", sub->chain->name);
    vt_show_u64(m, "height", sub->told->block->header.height);
    if ((sub->wants & VT_WANT_INDEX) == 0) {
        vt_json_put_hash(m, "block", &sub->told->block->id);
    }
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

static enum vt_journal_gap gap_of(const struct vt_sub *sub)
{
    /* The list of a pruned block reads as empty. */
    const bool is_empty = sub->unshown.count == 0 && sub->unshown.rest.len == 0;

    if (sub->told->has_postings &&
        (!is_empty ||
         sub->told->block->header.height >= vt_api_first_posted(sub->chain))) {
        return VT_GAP_NONE;
    }
    return (vt_stored_effects(sub->chain->chain, UINT64_MAX) &
            VT_BLOCK_POSTINGS) != 0
               ? VT_GAP_PRUNED
               : VT_GAP_NO_JOURNAL;
}

/* Call it before put_effects, which passes over the postings. */
static void put_outcome(struct vt_json_maker *m, const struct vt_sub *sub,
                        const struct vt_state *state, uint32_t index)
{
    const struct vt_told *told = sub->told;

    vt_show_outcome(
        &(struct vt_describe){m, sub->chain->rules, state, NULL}, "outcome",
        &(struct vt_tx_outcome){.tx = &told->block->txs[index],
                                .receipt = &told->receipts[index - told->first],
                                .gap = gap_of(sub),
                                .postings = sub->unshown.rest,
                                .index = index,
                                .payments_max = VT_PAYMENTS_LISTED});
}

static void show_tx(struct vt_sub *sub, uint32_t index, struct vt_buf *out)
{
    const struct vt_told *told = sub->told;
    const struct vt_tx *tx = &told->block->txs[index];
    const struct vt_receipt *receipt = &told->receipts[index - told->first];
    struct vt_json_line line;
    struct vt_json_maker *m = vt_json_line_begin(&line, out);
    struct vt_snap snap;

    vt_api_snap(sub->chain, &snap);
    put_event_head(m, sub, index);
    vt_json_put_text(m, "topic",
                     topic_of(tx) == VT_WANT_PARTICIPANT ? "participant"
                                                         : "transaction");
    vt_json_put_text(m, "code", vt_tx_code_name(receipt->code));
    vt_show_run(m, "run", sub->chain->rules, vt_told_run(told, index));
    vt_show_tx(m, "tx", sub->chain->rules, snap.state, tx);
    if ((sub->wants & VT_WANT_INDEX) == 0) {
        put_outcome(m, sub, snap.state, index);
    }
    put_subjects(m, sub->chain->rules, tx);
    put_effects(m, sub, snap.state,
                (struct vt_posting_origin){VT_POSTED_BY_TRANSACTION, index});
    if ((sub->wants & VT_WANT_INDEX) != 0) {
        vt_show_receipt(m, sub->chain->rules, receipt);
    }
    if (sub->wants_proof) {
        put_proof(m, told, index);
    }
    vt_json_line_end(&line);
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

    (void)vt_buf_reserve(&data, TX_EVENT_BYTES);
    show_tx(sub, index, &data);
    is_there = send_event(sub, "transaction", &data, &behind);
    vt_buf_fini(&data);
    return is_there;
}

bool vt_sub_has_chosen(const struct vt_sub *sub,
                       const struct vt_address *contract)
{
    return sub->contracts.count == 0 ||
           vt_address_find(sub->contracts.items, sub->contracts.count,
                           contract) != UINT32_MAX;
}

/* Takes the next event of a contract that the subscriber has chosen. */
static int take_chosen(const struct vt_sub *sub, struct vt_view *events,
                       struct vt_run_event *out)
{
    while (vt_run_event_take(events, out)) {
        if (vt_sub_has_chosen(sub, &out->contract)) {
            return 1;
        }
    }
    return 0;
}

/* `tx` is NULL for a timer. */
static int send_emitted(struct vt_sub *sub, uint32_t index,
                        const struct vt_hash *tx, struct vt_view result)
{
    const struct vt_place behind = {sub->told->block->header.height, index + 1};
    struct vt_buf data = VT_BUF_INIT(VT_SHOW_TX_MAX);
    struct vt_run_result run;
    struct vt_run_event event;
    struct vt_json_maker m;
    int has_event;
    int is_there;

    if (result.len == 0 || vt_run_result_decode(result, &run) != VT_OK) {
        return 1;
    }
    has_event = take_chosen(sub, &run.events, &event);
    if (!has_event &&
        !(sub->wants_calls && vt_sub_has_chosen(sub, &run.contract))) {
        return 1;
    }
    vt_json_begin(&m);
    put_event_head(&m, sub, index);
    if (tx == NULL) {
        vt_json_put_null(&m, "id");
    } else {
        vt_json_put_hash(&m, "id", tx);
    }
    vt_json_open_array(&m, "events");
    for (; has_event; has_event = take_chosen(sub, &run.events, &event)) {
        vt_show_run_event(&m, sub->chain->rules, &event);
    }
    vt_json_close(&m);
    vt_show_line(&m, &data);
    is_there = send_event(sub, "contract", &data, &behind);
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
    if ((sub->wants & VT_WANT_TIMER) == 0) {
        return send_emitted(sub, index, NULL, timer->run);
    }
    vt_json_begin(&m);
    put_event_head(&m, sub, index);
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
    if (sub->viewer.is_customer &&
        !vt_viewer_may_be(&sub->viewer, &sub->unsent.posting.from.address) &&
        !vt_viewer_may_be(&sub->viewer, &sub->unsent.posting.to.address)) {
        return 1;
    }
    (void)vt_buf_reserve(&data, POSTING_EVENT_BYTES);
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

    vt_indexed_balances(sub->chain, &sub->told->block->header,
                        &sub->told->balances_unsent, &data);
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
        vt_indexed_block(sub->chain, sub->told->block,
                         (sub->wants & VT_WANT_POSTING) != 0 &&
                             !sub->told->has_postings,
                         &data);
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

static void leave_window(struct vt_sub *sub)
{
    struct vt_told *told = sub->told;

    if ((sub->wants & VT_WANT_TXS) == 0 || vt_told_ends_block(told)) {
        sub->next.height++;
        sub->next.txs = 0;
        take_postings(sub, &told->postings); /* It is empty by now. */
    }
    sub->told = told->later;
    told->later = NULL;
    vt_told_free(told);
}

int vt_sub_send_next(struct vt_sub *sub)
{
    struct vt_told *told = sub->told;
    const uint32_t index = sub->next.txs;
    const int has_txs = (sub->wants & VT_WANT_TXS) != 0;
    struct vt_timer_result timer;

    if (!vt_sub_enter(sub, told->block)) {
        return 0;
    }
    if (sub->taker->sift != nullptr) {
        sub->taker->sift(sub->ctx, told);
    }
    if (told->postings.len > 0) {
        take_postings(sub, &told->postings);
    }
    if (sub->taker->sift != nullptr) {
        sub->next.txs = told->end;
        leave_window(sub);
        return 1;
    }
    if (has_txs && index < told->end) {
        const struct vt_tx *tx = &told->block->txs[index];

        sub->next.txs++;
        return vt_tx_is_for(sub->wants, &sub->viewer, tx)
                   ? send_tx(sub, index)
                   : !vt_tx_may_emit(sub->wants, tx) ||
                         send_emitted(sub, index, &tx->id,
                                      vt_told_run(told, index));
    }
    if (vt_timer_result_take(&told->timers_unsent, &timer)) {
        return send_timer(sub, &timer);
    }
    if ((sub->wants & VT_WANT_POSTING) != 0 && vt_told_ends_block(told) &&
        vt_posting_next(&sub->unsent)) {
        return send_posting(sub);
    }
    if (told->balances_unsent.len > 0) {
        return send_balances(sub);
    }
    if ((sub->wants & VT_WANT_FINAL) != 0 &&
        (!has_txs || vt_told_ends_block(told)) && !send_block(sub)) {
        return 0;
    }
    leave_window(sub);
    return 1;
}
