/* SPDX-License-Identifier: Apache-2.0
 *
 * past.c - reads blocks from the chain for a subscriber: one at a time, or
 * several for an index, as fast as it takes their events. Blocks that the log
 * lacks come from the chain's history, which is asked on the loop.
 */
#include "api/events/past.h"

#include "api/events/block_events.h"
#include "api/events/seen.h"
#include "api/events/watch.h"
#include "archive/history.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/log.h"
#include "chain/retention.h"
#include "chain/statement.h"
#include "chain/stored.h"
#include "ledger/timer.h"
#include "modules/bank/changes.h"
#include "modules/contracts/contracts.h"

#include <event2/event.h>

#include <inttypes.h>

#define VT_API_REPLAYS_MAX 4u /* blocks being read, per chain */
#define RUNS_MAX 2097152u     /* bytes of what contracts came to, the same */
#define FOLLOWS_WITHIN 16u    /* blocks of the newest */
/* An index or a watch reads ahead until it has this many windows, or bytes in
 * them. */
#define AHEAD_WINDOWS 16u
#define AHEAD_BYTES 1048576u
#define POLL_US 50000 /* while the history fetches a block */
/* A client waits this long for its answer. The history needs five seconds to
 * find a block missing. */
#define BEGIN_TICKS 7u

struct vt_past {
    struct vt_hop hop;
    struct vt_events *events;
    struct vt_sub *sub; /* gone if the hop has no holder */
    uint32_t wants;
    struct vt_viewer viewer;
    bool reads_ahead;
    int wants_proof;
    uint32_t effects; /* without which a block is no use */
    struct vt_place at;
    const struct vt_archived *old; /* or NULL: the block is in the log */
    vt_status status;
    struct vt_told *told;
};

/* ---- on the chain's thread, unless the block is from the history --------- */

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

static vt_status put_view(struct vt_buf *out, struct vt_view bytes)
{
    return bytes.len == 0 ? VT_OK : vt_buf_put(out, bytes.ptr, bytes.len);
}

static vt_status read_receipt(const struct vt_past *p, uint32_t index,
                              struct vt_told *told)
{
    struct vt_chain *chain = p->hop.chain->chain;
    const struct vt_tx *tx = &told->block->txs[index];
    struct vt_receipt *receipt = &told->receipts[index - told->first];
    struct vt_tx_status where;
    vt_status status;

    if (p->old != NULL) {
        *receipt = p->old->receipts[index];
        return put_view(&told->runs, p->old->results[index]);
    }
    status = vt_chain_tx(chain, &tx->id, &where);
    *receipt = where.receipt;
    return status == VT_OK && vt_tx_has_flag(tx, VT_KIND_METERED)
               ? vt_chain_run_result(chain, &tx->id, &told->runs)
               : status;
}

static vt_status read_codes(const struct vt_past *p, uint32_t first,
                            struct vt_told *told)
{
    const uint32_t count = told->block->header.tx_count;
    vt_status status = VT_OK;

    told->first = told->end = first < count ? first : count;
    while (status == VT_OK && told->end < count &&
           told->end - told->first < VT_TOLD_WINDOW &&
           told->runs.len < RUNS_MAX - VT_RUN_RESULT_MAX) {
        const struct vt_tx *tx = &told->block->txs[told->end];

        if (vt_tx_is_for(p->wants, &p->viewer, tx) ||
            vt_tx_may_emit(p->wants, tx)) {
            status = read_receipt(p, told->end, told);
        }
        told->run_end[told->end - told->first] = (uint32_t)told->runs.len;
        told->end++;
    }
    return status;
}

/* The events of transactions and timers show their postings, too. */
static int shows_postings(const struct vt_past *p, const struct vt_told *told)
{
    const uint32_t wants = p->wants;

    for (uint32_t i = told->first; i < told->end; i++) {
        if (vt_tx_is_for(wants, &p->viewer, &told->block->txs[i])) {
            return 1;
        }
    }
    return (told->timers.len > 0 && (wants & VT_WANT_TIMER) != 0) ||
           (wants & VT_WANT_POSTING) != 0;
}

static vt_status read_postings(const struct vt_past *p, struct vt_told *told)
{
    const uint64_t height = told->block->header.height;
    vt_status status;

    if (p->old != NULL) {
        told->has_postings = (p->effects & VT_BLOCK_POSTINGS) != 0;
        return told->has_postings ? put_view(&told->postings, p->old->postings)
                                  : VT_OK;
    }
    status = vt_chain_postings(p->hop.chain->chain, height, &told->postings);
    if (status == VT_E_NOTFOUND && height == 0) {
        vt_bank_post_genesis(p->hop.chain->genesis_rules, &told->postings);
        status = told->postings.failed;
    }
    if (status == VT_E_UNSUPPORTED || status == VT_E_NOTFOUND) {
        return (p->effects & VT_BLOCK_POSTINGS) != 0 ? status : VT_OK;
    }
    told->has_postings = 1;
    return status;
}

static vt_status read_block(const struct vt_past *p, uint64_t height,
                            struct vt_told *told)
{
    struct vt_chain *chain = p->hop.chain->chain;

    if (p->old != NULL) {
        told->block = vt_block_ref(p->old->block);
        return p->wants_proof ? put_view(&told->seal, p->old->seal) : VT_OK;
    }
    return p->wants_proof
               ? vt_api_read_sealed(chain, height, &told->block, &told->seal)
               : vt_chain_block(chain, height, &told->block, NULL);
}

static int is_local(const struct vt_api_chain *chain, uint32_t wants,
                    uint32_t effects, uint64_t height)
{
    return height == 0 ||
           ((wants & VT_WANT_TXS) != 0
                ? vt_history_is_local(chain->chain, height, effects)
                : height >= vt_chain_first_height(chain->chain));
}

static vt_status read_window(const struct vt_past *p, struct vt_place at,
                             struct vt_told *told)
{
    struct vt_chain *chain = p->hop.chain->chain;
    vt_status status = read_block(p, at.height, told);

    if (status == VT_OK && (p->wants & VT_WANT_TXS) != 0) {
        status = read_codes(p, at.txs, told);
    }
    if (status == VT_OK && (p->wants & VT_WANT_TIMERS) != 0 &&
        vt_told_ends_block(told)) {
        status = p->old != NULL
                     ? put_view(&told->timers, p->old->timers)
                     : vt_chain_timers(chain, at.height, &told->timers);
        told->timers_unsent = vt_buf_view(&told->timers);
    }
    if (status == VT_OK && !told->has_postings && shows_postings(p, told)) {
        status = read_postings(p, told);
    }
    if (status == VT_OK && (p->wants & VT_WANT_INDEX) != 0 &&
        vt_told_ends_block(told)) {
        status = p->old != NULL
                     ? put_view(&told->balances, p->old->balances)
                     : vt_chain_balances(chain, at.height, &told->balances);
        told->balances_unsent = vt_buf_view(&told->balances);
    }
    /* Pruned receipts and lists would read as empty ones. */
    return p->old != NULL ||
                   is_local(p->hop.chain, p->wants, p->effects, at.height)
               ? status
               : VT_E_NOTFOUND;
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
    if (p->status == VT_OK && p->reads_ahead) {
        read_ahead(p);
    }
    return 1;
}

/* ---- back on the loop ---------------------------------------------------- */

static int keeps_journal(const struct vt_api_chain *chain)
{
    const uint32_t of_new_blocks = vt_stored_effects(chain->chain, UINT64_MAX);

    return (of_new_blocks & VT_BLOCK_POSTINGS) != 0;
}

static void on_past(struct vt_hop *hop)
{
    struct vt_past *p = VT_CONTAINER(hop, struct vt_past, hop);
    struct vt_sub *sub = p->sub;

    /* once this read is over another may start */
    vt_events_kick(p->events);
    if (hop->holder == NULL) {
        return;
    }
    if (p->status != VT_OK && !keeps_journal(sub->chain) &&
        (p->effects & VT_BLOCK_POSTINGS) != 0) {
        vt_sub_evict(sub, "this node has no postings of the next block; use a "
                          "coordinator, or leave out the type `posting`");
    } else if (p->status != VT_OK &&
               !is_local(sub->chain, p->wants, p->effects, p->at.height)) {
        sub->is_in_gap = 1;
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

/* Whether it may get its next block without postings, if nobody can make them.
 * An index is told that they are missing, and decides. A filter by account
 * would lose payments, so it does without them only in blocks that this node
 * executed before it kept a journal, as release 0.2.0 did. */
static int may_skip_postings(const struct vt_sub *sub)
{
    struct vt_retention retention;

    if ((sub->wants & VT_WANT_POSTING) != 0) {
        return (sub->wants & VT_WANT_INDEX) != 0;
    }
    vt_chain_retention(sub->chain->chain, &retention);
    return !sub->filters_accounts ||
           sub->next.height >= retention.executed_from[VT_LEDGER_ASSET];
}

/* Transactions and timers take their `accounts` from the postings. */
static int needs_postings(const struct vt_sub *sub)
{
    if (sub->skips_postings && may_skip_postings(sub)) {
        return 0;
    }
    return (sub->wants & VT_WANT_POSTING) != 0 ||
           ((sub->wants & VT_WANT_TXS & ~(uint32_t)VT_WANT_CONTRACT) != 0 &&
            (sub->wants & VT_WANT_INDEX) == 0 && keeps_journal(sub->chain));
}

static uint32_t effects_for(const struct vt_sub *sub)
{
    return ((sub->wants & VT_WANT_TIMERS) != 0 ? VT_BLOCK_TIMERS : 0U) |
           ((sub->wants & VT_WANT_INDEX) != 0 ? VT_BLOCK_BALANCES : 0U) |
           (needs_postings(sub) ? VT_BLOCK_POSTINGS : 0U);
}

/* Its `told` is NULL if there is no memory. */
static struct vt_past past_of(struct vt_sub *sub)
{
    const struct vt_past p = {.hop = {.ask = read_past,
                                      .tell = on_past,
                                      .release = free_past,
                                      .holder = &sub->reading,
                                      .counter = &sub->chain->replays,
                                      .chain = sub->chain},
                              .events = sub->events,
                              .sub = sub,
                              .wants = sub->wants,
                              .viewer = sub->viewer,
                              .reads_ahead =
                                  (sub->wants & VT_WANT_INDEX) != 0 ||
                                  sub->taker->sift != nullptr,
                              .wants_proof = sub->wants_proof,
                              .effects = effects_for(sub),
                              .at = sub->next,
                              .told = told_new()};

    if (p.told != NULL) {
        p.told->has_postings = sub->postings.len > 0;
    }
    return p;
}

static void read_next(struct vt_sub *sub)
{
    struct vt_past p = past_of(sub);

    if (p.told != NULL) {
        vt_metric_add(sub->events->metric_reads, 1);
        sub->was_served = true;
        (void)vt_hop_send(&sub->chain->route, &p.hop, sizeof p);
    }
}

/* ---- gaps ---------------------------------------------------------------- */

/* Unlike vt_events_kick, this lets the loop serve its sockets first. */
static void kick_after(struct vt_events *events, int delay_us)
{
    const struct timeval delay = {.tv_usec = delay_us};

    if (delay_us == 0 || !event_pending(events->kick, EV_TIMEOUT, NULL)) {
        (void)event_add(events->kick, &delay);
    }
}

/* Returns 1 if the subscriber is still there, and goes on without postings. */
static int give_up(struct vt_sub *sub)
{
    const int has_rest = is_local(
        sub->chain, sub->wants, effects_for(sub) & ~(uint32_t)VT_BLOCK_POSTINGS,
        sub->next.height);

    if (has_rest && !may_skip_postings(sub) &&
        (sub->wants & VT_WANT_POSTING) == 0) {
        vt_sub_evict(sub,
                     "nobody can make the postings of its next block, which "
                     "the option `accounts` needs; connect an archive that has "
                     "the chain's past, or clear that option");
        return 0;
    }
    if (!has_rest || !may_skip_postings(sub)) {
        vt_sub_evict_pruned(sub);
        return 0;
    }
    if (sub->filters_accounts) {
        vt_log("api", VT_LOG_WARN,
               "%s: nobody has the postings of blocks %" PRIu64 " to %" PRIu64
               ", so %s misses payments in them that a contract or a trade "
               "made",
               sub->chain->name, sub->next.height,
               vt_chain_first_posted(sub->chain->chain) - 1, sub->cursor->name);
    }
    sub->skips_postings = 1;
    kick_after(sub->events, 0);
    return 1;
}

/* The caller releases *out. */
static enum vt_history_answer ask_history(struct vt_sub *sub, uint64_t height,
                                          uint32_t effects,
                                          const struct vt_archived **out)
{
    struct vt_history *history = vt_history_of(sub->chain->chain);
    const enum vt_history_answer answer =
        history == NULL ? VT_HISTORY_MISSING
                        : vt_history_get(history, height, effects, out, NULL);

    if (answer != VT_HISTORY_MISSING) {
        kick_after(sub->events, answer == VT_HISTORY_PENDING ? POLL_US : 0);
    }
    return answer;
}

/* Genesis is never pruned, but a client is refused if nothing follows it.
 * Returns 1 if the subscriber is still there and may read. */
static int may_leave_genesis(struct vt_sub *sub)
{
    const struct vt_archived *old = NULL;
    enum vt_history_answer answer;

    if (sub->has_begun || sub->next.height > 0 ||
        vt_events_newest(sub->chain) == 0) {
        return 1;
    }
    answer = ask_history(sub, 1, 0, &old);
    vt_history_release(old);
    if (answer == VT_HISTORY_MISSING) {
        vt_sub_evict_pruned(sub);
    }
    return answer == VT_HISTORY_FOUND;
}

/* Sets sub->told if the history has the block. Returns as give_up. */
static int read_gap(struct vt_sub *sub)
{
    const struct vt_archived *old = NULL;
    struct vt_past p;

    if (ask_history(sub, sub->next.height, effects_for(sub), &old) ==
        VT_HISTORY_MISSING) {
        return give_up(sub);
    }
    if (old == NULL) {
        return 1;
    }
    p = past_of(sub);
    p.old = old;
    p.status = p.told == NULL ? VT_E_NOMEM : read_window(&p, p.at, p.told);
    vt_history_release(old);
    sub->told = p.told;
    if (p.status != VT_OK) {
        vt_sub_evict(sub, "this node cannot read an earlier block");
    }
    return p.status == VT_OK;
}

/* ---- going on ------------------------------------------------------------ */

static int is_behind(const struct vt_sub *sub)
{
    return vt_wants_blocks(sub->wants) &&
           sub->next.height <= vt_events_newest(sub->chain);
}

/* A client's request stays unanswered while it may still have to be refused,
 * because clients reconnect after an eviction but heed a status. Returns 1 if
 * the subscriber is still there. */
static int begin_if_due(struct vt_sub *sub)
{
    const uint64_t height = sub->next.height > 0 ? sub->next.height : 1;
    int is_good;

    if (sub->has_begun && !sub->must_ack) {
        return 1;
    }
    if (sub->told != NULL && !vt_sub_enter(sub, sub->told->block)) {
        return 0;
    }
    is_good =
        vt_sub_is_checked(sub) && (sub->told != NULL || !is_behind(sub) ||
                                   is_local(sub->chain, sub->wants, 0, height));
    if (is_good && sub->must_ack) {
        /* An error comes back with the next acknowledgement. */
        (void)vt_cursors_move(sub->events->cursors, sub->cursor, &sub->next);
        sub->must_ack = 0;
    }
    if (sub->has_begun ||
        !(is_good || vt_sub_is_ahead(sub) || sub->ticks > BEGIN_TICKS)) {
        return 1;
    }
    sub->has_begun = 1;
    return sub->taker->begin(sub->ctx);
}

/* Returns 1 if the subscriber is still there and takes more. */
static int send_told(struct vt_sub *sub)
{
    if (!begin_if_due(sub)) {
        return 0;
    }
    while (sub->taker->backlog(sub->ctx) < VT_BACKLOG_LOW) {
        if (sub->told == NULL) {
            return 1;
        }
        if (!vt_sub_has_time(sub) || !vt_sub_send_next(sub)) {
            return 0;
        }
    }
    return 0;
}

/* Those who replay the past leave room for those who follow the chain, and a
 * watch reads for many. */
static bool may_read(const struct vt_sub *sub)
{
    const bool follows =
        sub->next.height + FOLLOWS_WITHIN > vt_events_newest(sub->chain);

    return sub->taker->sift != nullptr ||
           sub->chain->replays < VT_API_REPLAYS_MAX * (follows ? 2 : 1);
}

void vt_sub_advance(struct vt_sub *sub)
{
    if (!vt_sub_keep_unless_forked(sub) || !send_told(sub)) {
        return;
    }
    if (!vt_sub_is_checked(sub)) {
        vt_seen_check(sub->events, sub->chain);
        return;
    }
    if (vt_watch_rest(sub) || !is_behind(sub) || sub->reading != NULL ||
        !may_leave_genesis(sub)) {
        return;
    }
    if (sub->is_in_gap &&
        !is_local(sub->chain, sub->wants, effects_for(sub), sub->next.height)) {
        /* An index first subscribes from genesis, and then seeks its place. */
        if (((sub->wants & VT_WANT_INDEX) == 0 || sub->ticks > 0) &&
            read_gap(sub)) {
            (void)send_told(sub);
        }
        return;
    }
    sub->is_in_gap = 0;
    if (may_read(sub)) {
        read_next(sub);
    }
}
