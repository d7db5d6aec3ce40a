/* SPDX-License-Identifier: Apache-2.0
 *
 * archiver.c - the thread that writes an archive. It keeps nothing of its own
 * on disk: after a start it asks the bucket how far it came, and until a block
 * is durable there, it holds that block in the log.
 */
#include "archive/inside.h"

#include "archive/checks.h"
#include "archive/index.h"
#include "archive/mender.h"
#include "archive/order.h"
#include "archive/snapshots.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/log.h"
#include "base/status.h"
#include "chain/cut.h"
#include "chain/restored.h"
#include "chain/stored.h"
#include "net/problems.h"

#include <inttypes.h>
#include <semaphore.h>

#define POLL_NS UINT64_C(200000000)
#define FETCH_POLL_NS (POLL_NS / 10)
#define RETRY_MIN_NS UINT64_C(500000000)
#define RETRY_MAX_NS (32 * RETRY_MIN_NS)
/* A draft that is stored early has waited this long for more blocks. */
#define EARLY_NS UINT64_C(1000000000)
/* Each interval without a segment saves up an early one, up to this number. So
 * a quiet chain is archived at once, and a busy one costs no more objects. */
#define EARLY_MAX 30u
#define TIP_SLACK 16u /* blocks by which an archiver lags anyway */

struct archiver {
    struct vt_archive *archive;
    struct vt_chain *chain;
    const char *name; /* the chain's */
    int is_open;
    int has_told_end; /* to the chain, whose validator may wait for that */
    struct vt_checks checks;
    struct vt_draft draft;
    uint64_t draft_began_ns;
    uint64_t paid_until_ns; /* each segment adds an interval */
    struct vt_order order;
    int is_draft_closed; /* it may be in the bucket, so it must not change */
    uint64_t next;       /* the height to add to it */
    /* The draft replaces a lost segment, and must end at this height to fit its
     * index object. 0 for a new segment. */
    uint64_t draft_end;
    int is_draft_planned;
    /* That block and its seal, if they were read to check the one before. */
    struct vt_block *ahead;
    struct vt_buf ahead_seal;
    int has_new_segment; /* since the last look at the snapshots */
    int is_fetching;     /* the next block is on its way from the history */
    struct vt_mender mender;
};

/* Tells the chain and the peers what is durable. */
static void announce(const struct archiver *w)
{
    struct vt_archive *a = w->archive;
    const struct vt_object_header newest =
        vt_catalog_contents(&w->archive->catalog).segments.newest;
    struct vt_archive_info info = a->self;

    a->since = w->is_open ? vt_mender_since(&w->mender) : 0;
    if (w->is_open) {
        /* Every node has the genesis block. */
        info.first_height = a->since == 1 ? 0 : a->since;
        info.last_height = newest.last;
        vt_checks_limit(a, &w->checks, &info);
    }
    vt_chain_archive_holds(w->chain, &info);
    if (a->args.links != NULL) {
        vt_links_set_archive(a->args.links, vt_chain_id(w->chain), &info);
    }
}

struct request {
    void (*fn)(struct vt_chain *chain, void *arg);
    struct vt_chain *chain;
    void *arg;
    sem_t done;
};

static void serve_request(void *arg)
{
    struct request *request = arg;

    request->fn(request->chain, request->arg);
    (void)sem_post(&request->done);
}

/* Runs a function on the chain's thread, and waits for it. */
static vt_status ask_chain(const struct archiver *w,
                           void (*fn)(struct vt_chain *chain, void *arg),
                           void *arg, struct vt_err *err)
{
    struct request request = {.fn = fn, .chain = w->chain, .arg = arg};
    vt_status status;

    (void)sem_init(&request.done, 0, 0);
    status = vt_runner_post(w->archive->args.runner, serve_request, &request);
    while (status == VT_OK && sem_wait(&request.done) != 0) {
        /* A signal interrupted the wait. */
    }
    (void)sem_destroy(&request.done);
    return status == VT_OK
               ? VT_OK
               : vt_err_set(err, VT_E_IO, "the chain is too busy to answer");
}

/* ---- blocks -------------------------------------------------------------- */

static void drop_ahead(struct archiver *w)
{
    vt_block_unref(w->ahead);
    w->ahead = NULL;
    vt_buf_fini(&w->ahead_seal);
}

/* Appends the receipts of a block, and checks them against the header above.
 * That may be NULL for a block without transactions. */
static vt_status put_receipts(struct archiver *w, const struct vt_block *block,
                              const struct vt_header *above,
                              struct vt_buf *record, uint64_t *work)
{
    const uint32_t count = block->header.tx_count;
    struct vt_receipt *receipts = vt_alloc_array(count, sizeof *receipts);
    struct vt_hash *leaves = vt_alloc_array(count, sizeof *leaves);
    struct vt_buf result = VT_BUF_INIT(VT_RUN_RESULT_MAX);
    vt_status status = receipts == NULL || leaves == NULL ? VT_E_NOMEM : VT_OK;
    struct vt_hash root;

    for (uint32_t i = 0; i < count && status == VT_OK; i++) {
        vt_buf_clear(&result);
        status = vt_stored_receipt(w->chain, &block->txs[i].id, &receipts[i],
                                   &result);
        vt_archived_put_receipt(record, &receipts[i], vt_buf_view(&result));
    }
    if (status == VT_OK) {
        vt_receipt_leaves(receipts, count, leaves);
        *work = vt_replay_work(block, receipts);
        status = vt_merkle_root(leaves, count, &root);
    }
    if (status == VT_OK && above != NULL &&
        (!vt_hash_eq(&root, &above->receipts_root) ||
         !vt_hash_eq(&block->id, &above->parent))) {
        status = VT_E_CORRUPT;
    }
    if (status == VT_OK) {
        vt_order_note(&w->order, block, receipts);
    }
    vt_buf_fini(&result);
    vt_free(leaves);
    vt_free(receipts);
    return status == VT_OK ? record->failed : status;
}

struct newest {
    uint64_t height;
    struct vt_buf *record;
    int is_executed;
};

/* The state store gets a block's effects only with the next block. */
static void give_effects(struct vt_chain *chain, void *arg)
{
    struct newest *newest = arg;
    uint64_t executed;

    vt_state_unref(vt_chain_state(chain, &executed));
    newest->is_executed = executed >= newest->height;
    if (newest->is_executed) {
        vt_archived_put_newest_effects(newest->record, chain, newest->height);
    }
}

/* `above` is NULL for the newest block. That gives VT_E_NOTFOUND until the
 * chain has handed over its effects. */
static vt_status add_record(struct archiver *w, const struct vt_header *above,
                            struct vt_err *err)
{
    struct vt_buf record = VT_BUF_INIT(VT_OBJECT_FRAME_MAX);
    struct newest newest = {.height = w->next, .record = &record};
    uint64_t work = 0;
    vt_status status;

    vt_archived_put_block(&record, w->ahead, vt_buf_view(&w->ahead_seal));
    status = put_receipts(w, w->ahead, above, &record, &work);
    if (status == VT_OK && above != NULL) {
        vt_archived_put_stored_effects(&record, w->chain, w->next);
    } else if (status == VT_OK &&
               (ask_chain(w, give_effects, &newest, err) != VT_OK ||
                !newest.is_executed)) {
        vt_buf_fini(&record);
        return VT_E_NOTFOUND;
    }
    status = status == VT_OK ? record.failed : status;
    if (status == VT_OK) {
        if (w->draft.first == 0) {
            w->draft_began_ns = vt_clock_mono_ns();
        }
        vt_draft_add(&w->draft, w->next++, vt_buf_view(&record), work);
    } else {
        status =
            vt_err_set(err, status == VT_E_NOTFOUND ? VT_E_CORRUPT : status,
                       "this node's receipts of block %" PRIu64 ": %s", w->next,
                       vt_status_text(status));
    }
    vt_buf_fini(&record);
    return status;
}

/* Returns VT_E_NOTFOUND until the block's receipts are in the state store and
 * the header that proves them is in the log. A block without transactions needs
 * neither, and it is the one with which an idle chain ends. */
static vt_status add_block(struct archiver *w, struct vt_err *err)
{
    struct vt_buf seal = VT_BUF_INIT(VT_SEAL_MAX);
    struct vt_block *above = NULL;
    vt_status status = VT_OK;

    if (w->ahead == NULL) {
        vt_buf_clear(&w->ahead_seal);
        status =
            vt_stored_block(w->chain, w->next, &w->ahead, &w->ahead_seal, err);
    }
    if (status == VT_OK) {
        status = vt_stored_has_receipts(w->chain, &w->ahead->id);
        (void)vt_err_set(err, status, "the state store cannot be read");
    }
    if (status == VT_OK) {
        status = vt_stored_block(w->chain, w->next + 1, &above, &seal, err);
    }
    if (status == VT_E_NOTFOUND && w->ahead != NULL &&
        w->ahead->header.tx_count == 0) {
        status = VT_OK;
    }
    /* A backfill may have closed the gap that kept the two from being compared.
     */
    if (status == VT_OK && w->draft.first == 0 &&
        w->checks.agreement != VT_AGREEMENT_FULL) {
        status = vt_checks_follows(w->archive, w->ahead, err);
    }
    if (status == VT_OK) {
        status = add_record(w, above == NULL ? NULL : &above->header, err);
    }
    if (status == VT_OK) {
        drop_ahead(w);
        w->ahead = above;
        w->ahead_seal = seal;
    } else {
        vt_block_unref(above);
        vt_buf_fini(&seal);
    }
    return status;
}

/* New blocks must not wait for old ones. The mender comes back for those. */
static void skip_to(struct archiver *w, uint64_t height)
{
    if (w->draft.first != 0) {
        w->is_draft_closed = 1;
        return;
    }
    vt_log("archive", VT_LOG_INFO,
           "%s: the archive goes on without blocks %" PRIu64 " to %" PRIu64,
           w->name, w->next, height - 1);
    w->next = height;
}

/* A node that began with a snapshot, or pruned before it archived, lacks the
 * next block. `first` is where its log begins. */
static vt_status fetch_block(struct archiver *w, uint64_t first,
                             struct vt_err *err)
{
    const uint64_t wanted = vt_chain_conf(w->chain)->archive_from;
    struct vt_fetch fetch = {.height = w->next, .last = first - 1};
    vt_status status;

    drop_ahead(w);
    if (w->next < wanted && w->draft_end == 0) {
        skip_to(w, wanted < first ? wanted : first);
        return VT_OK;
    }
    status = vt_archive_fetch(w->archive, &fetch, &w->draft, err);
    if (status != VT_OK) {
        return status;
    }
    if (fetch.answer == VT_HISTORY_MISSING && w->draft_end > 0) {
        const struct vt_object_name name = {
            VT_OBJECT_SEGMENT, 0,
            vt_catalog_contents(&w->archive->catalog).segments.count};
        struct vt_object_header unused;

        /* The history reports the gap, and the operator may put it back. */
        w->mender.must_reopen =
            vt_catalog_probe(&w->archive->catalog, name, &unused, err) == VT_OK;
        return VT_E_NOTFOUND;
    }
    if (fetch.answer == VT_HISTORY_MISSING) {
        skip_to(w, fetch.missing > w->next ? fetch.missing + 1 : first);
    } else if (fetch.answer == VT_HISTORY_FOUND) {
        /* Old blocks come fast, so only their size ends a segment. */
        w->draft_began_ns = vt_clock_mono_ns();
        w->next++;
    }
    w->is_fetching = fetch.answer == VT_HISTORY_PENDING;
    return w->is_fetching ? VT_E_NOTFOUND : VT_OK;
}

/* An exit needs the attested state, which that of the block below may equal. */
static int has_attested_block(const struct archiver *w)
{
    const uint64_t height = vt_stored_attested_height(w->chain);

    return w->draft.first <= height && height <= w->draft.last + 1;
}

static int is_draft_due(const struct archiver *w)
{
    const struct vt_archive_config *config = w->archive->config;
    const uint64_t now_ns = vt_clock_mono_ns();
    const uint64_t age_ns = now_ns - w->draft_began_ns;
    const int may_be_early =
        w->paid_until_ns < now_ns + EARLY_MAX * config->interval_ns;

    if (w->draft_end > 0) {
        return w->draft.last >= w->draft_end;
    }
    return w->draft.first != 0 &&
           (w->is_draft_closed || w->draft.bytes >= config->segment_bytes ||
            age_ns >= config->interval_ns ||
            vt_order_is_wanted(&w->order, w->draft.last) ||
            (age_ns >= EARLY_NS && (may_be_early || has_attested_block(w))));
}

/* An index object beyond the last segment shows that its segment is lost. */
static vt_status plan_draft(struct archiver *w, struct vt_err *err)
{
    struct vt_catalog *catalog = &w->archive->catalog;
    uint64_t first;
    const vt_status status =
        vt_index_heights(catalog, vt_catalog_contents(catalog).segments.count,
                         &first, &w->draft_end, err);

    w->is_draft_planned = status == VT_OK || status == VT_E_NOTFOUND;
    if (status == VT_OK && first > w->next) {
        drop_ahead(w);
        w->next = first;
    }
    if (status == VT_OK) {
        w->draft_end = w->draft_end < w->next ? w->next : w->draft_end;
        vt_log("archive", VT_LOG_WARN,
               "%s: the archive has lost blocks %" PRIu64 " to %" PRIu64
               " from its end, and stores them again",
               w->name, w->next, w->draft_end);
    }
    return w->is_draft_planned ? VT_OK : status;
}

static void hold_unarchived(const struct archiver *w)
{
    (void)vt_chain_hold(
        w->chain, VT_ARCHIVER_HOLD,
        vt_catalog_contents(&w->archive->catalog).segments.newest.last + 1);
}

static uint64_t relied_height(void *chain, const struct vt_hash *other)
{
    struct vt_reliance relied;

    vt_chain_reliance(chain, other, &relied);
    return relied.attested > relied.anchored ? relied.attested
                                             : relied.anchored;
}

static void confirm_needs(struct vt_chain *chain, void *order)
{
    vt_order_confirm(order, relied_height, chain);
}

static void pay_for_segment(struct archiver *w)
{
    const uint64_t interval_ns = w->archive->config->interval_ns;
    const uint64_t now_ns = vt_clock_mono_ns();

    if (w->paid_until_ns < now_ns) {
        w->paid_until_ns = now_ns;
    }
    /* Beyond this the saving is used up, and full segments run up no debt. */
    if (w->paid_until_ns < now_ns + (EARLY_MAX + 1) * interval_ns) {
        w->paid_until_ns += interval_ns;
    }
}

static vt_status write_draft(struct archiver *w, struct vt_err *err)
{
    vt_status status;

    w->is_draft_closed = 1;
    if (vt_order_has_needs(&w->order) &&
        ask_chain(w, confirm_needs, &w->order, err) != VT_OK) {
        return VT_E_IO;
    }
    if (!vt_order_may_store(&w->order, w->draft.last, vt_clock_mono_ns())) {
        return VT_E_NOTFOUND;
    }
    status = vt_segments_append(&w->archive->catalog, &w->draft, err);
    if (status == VT_E_DENIED) {
        vt_checks_stop(w->archive, w->draft.fork_height, &w->draft.fork_id);
        return VT_E_NOTFOUND;
    }
    if (status == VT_OK) {
        vt_order_stored(&w->order, w->next - 1);
        pay_for_segment(w);
        w->is_draft_closed = 0;
        w->is_draft_planned = w->draft_end == 0;
        w->has_new_segment = 1;
        w->checks.agreement = VT_AGREEMENT_FULL; /* since any gap */
        announce(w);
        hold_unarchived(w);
    }
    return status;
}

/* ---- snapshots ----------------------------------------------------------- */

static void give_tip(struct vt_chain *chain, void *arg)
{
    struct vt_past *out = arg;

    out->state = vt_chain_state(chain, &out->height);
}

/* The chain's newest state costs nothing. An archiver that is far behind
 * rebuilds the state at its own height, if it can, to keep replays short. */
static vt_status choose_state(struct archiver *w,
                              const struct vt_object_header *segment,
                              struct vt_past *out, struct vt_err *err)
{
    const uint64_t slack = 2 * (segment->last - segment->first) + TIP_SLACK;
    vt_status status = ask_chain(w, give_tip, out, err);

    if (status != VT_OK || out->height <= segment->last + slack) {
        return status;
    }
    vt_past_fini(out);
    /* A state needs the block above it, which may not have been fetched yet. */
    status = vt_past_reach(
        w->archive, out,
        segment->last - (segment->last + 1 < vt_archive_log_begin(w->archive)),
        err);
    return status == VT_E_NOTFOUND || status == VT_E_LIMIT
               ? ask_chain(w, give_tip, out, err)
               : status;
}

static vt_status snapshot_if_due(struct archiver *w, struct vt_err *err)
{
    struct vt_archive *a = w->archive;
    const struct vt_contents contents = vt_catalog_contents(&a->catalog);
    const struct vt_object_header *segment = &contents.segments.newest;
    struct vt_snapshot_info newest;
    struct vt_past past = {0};
    vt_status status = vt_snapshots_find(&a->catalog, UINT64_MAX, &newest, err);
    /* No replay crosses a gap, and only the first range begins at genesis. */
    const int is_due =
        (segment->since > 1 && newest.height < segment->since) ||
        (newest.height < segment->last &&
         segment->work - contents.snapshots.newest.work >=
             vt_snapshot_distance(a->config, newest.stored_bytes));

    if (status == VT_OK && is_due) {
        status = choose_state(w, segment, &past, err);
    }
    if (status == VT_OK && past.height > newest.height) {
        status = vt_snapshots_append(&a->catalog, past.height, past.state,
                                     &a->is_stopping, err);
    }
    vt_past_fini(&past);
    return status;
}

/* ---- the thread ---------------------------------------------------------- */

struct end {
    uint64_t height;
    int64_t time_ms; /* 1, the earliest, if that block cannot be read */
    int was_waiting;
};

static void give_end(struct vt_chain *chain, void *arg)
{
    struct end *end = arg;

    end->was_waiting =
        vt_chain_await_archived(chain, end->height, end->time_ms);
}

/* Tells the chain which block a validator that has lost data must have before
 * it votes. A damaged archive had at least one. One that does not answer must
 * not stop a new network. */
static vt_status tell_end(struct archiver *w, vt_status opened,
                          struct vt_err *err)
{
    struct vt_catalog *catalog = &w->archive->catalog;
    struct end end = {.height = opened == VT_E_CORRUPT, .time_ms = 1};
    struct vt_cursor cursor = {.reads_all = 1};
    struct vt_archived newest = {0};
    struct vt_err unused = VT_ERR_INIT;
    vt_status status = VT_OK;

    if (opened == VT_OK && !w->archive->is_forked) {
        end.height = vt_catalog_contents(catalog).segments.newest.last;
        if (end.height > 0 && vt_segments_read(catalog, &cursor, end.height,
                                               &newest, &unused) == VT_OK) {
            end.time_ms = newest.block->header.time_ms;
        }
        status = vt_segments_end(catalog, &end.height, err);
    }
    vt_archived_fini(&newest);
    vt_cursor_fini(&cursor);
    if (status == VT_OK) {
        status = ask_chain(w, give_end, &end, err);
    }
    w->has_told_end |= status == VT_OK;
    if (end.was_waiting && opened != VT_OK && end.height == 0) {
        vt_log("archive", VT_LOG_WARN,
               "%s: the archive cannot be read, so this validator may vote "
               "without the blocks that it holds",
               w->name);
    }
    return status;
}

static vt_status open_archive(struct archiver *w, struct vt_err *err)
{
    vt_status status;

    w->archive->catalog.refused_from = 1;
    w->archive->catalog.rewrites_newest = 1;
    w->is_draft_planned = 0;
    w->checks = (struct vt_checks){0};
    status = vt_segments_open(&w->archive->catalog, err);
    if (status == VT_OK) {
        status = tell_end(w, status, err);
    } else if (!w->has_told_end && !w->archive->is_stopping) {
        struct vt_err unused = VT_ERR_INIT;

        (void)tell_end(w, status, &unused);
    }
    if (status == VT_OK) {
        w->is_open = 1;
        vt_order_stored(
            &w->order,
            vt_catalog_contents(&w->archive->catalog).segments.newest.last);
        w->next =
            vt_catalog_contents(&w->archive->catalog).segments.newest.last + 1;
    }
    return status;
}

/* Returns as vt_checks_compare. The log keeps what is not known to agree. */
static vt_status check_archive(struct archiver *w, struct vt_err *err)
{
    const int was_open = w->checks.agreement == VT_AGREEMENT_OPEN;
    const int was_forked = w->archive->is_forked;
    const vt_status status = vt_checks_compare(w->archive, &w->checks, err);

    /* The blocks of another history will never come. */
    if (w->archive->is_forked && !was_forked) {
        (void)tell_end(w, VT_OK, err);
    }
    if (was_open || w->archive->is_forked) {
        announce(w);
    }
    if (w->archive->is_forked) {
        (void)vt_chain_hold(w->chain, VT_ARCHIVER_HOLD, 0);
    } else if (was_open && status == VT_OK) {
        hold_unarchived(w);
    } else if (was_open) {
        (void)vt_chain_hold(w->chain, VT_ARCHIVER_HOLD,
                            w->checks.agreed_height);
    }
    return status;
}

/* Withdraws the announcement until the bucket has been looked at again. */
static void close_archive(struct archiver *w)
{
    (void)vt_chain_hold(w->chain, VT_ARCHIVER_HOLD, 0);
    vt_draft_fini(&w->draft);
    drop_ahead(w);
    vt_mender_fini(&w->mender);
    w->is_open = w->is_draft_closed = w->has_new_segment = 0;
    announce(w);
}

/* Returns VT_E_NOTFOUND if there is nothing to do. */
static vt_status advance(struct archiver *w, struct vt_err *err)
{
    const uint64_t first = vt_archive_log_begin(w->archive);
    vt_status status;

    w->is_fetching = 0;
    if (w->mender.must_reopen) {
        close_archive(w);
    }
    if (!w->is_open) {
        return open_archive(w, err);
    }
    status = check_archive(w, err);
    if (status != VT_OK) {
        return status;
    }
    if (w->has_new_segment) {
        /* A failed snapshot is tried again after the next segment. */
        w->has_new_segment = 0;
        status = snapshot_if_due(w, err);
    } else if (!w->is_draft_planned) {
        status = plan_draft(w, err);
    } else if (is_draft_due(w)) {
        status = write_draft(w, err);
    } else {
        return w->next < first ? fetch_block(w, first, err) : add_block(w, err);
    }
    if (status == VT_E_CORRUPT || status == VT_E_STATE ||
        w->draft.writer.frames.failed != VT_OK) {
        close_archive(w);
    }
    return status;
}

/* Mends while there is nothing else to do, or after a segment. Returns how long
 * to pause. */
static uint64_t use_spare_time(struct archiver *w)
{
    const int has_more =
        w->is_open && !w->archive->is_forked && vt_mender_step(&w->mender);
    const char *trouble = vt_mender_trouble(&w->mender);
    const struct vt_order_need *missed = vt_order_missed(&w->order);
    char id[65];

    if (w->is_open && vt_mender_since(&w->mender) != w->archive->since) {
        announce(w);
    }
    if (trouble != NULL && !w->archive->is_stopping) {
        vt_problem_report(VT_CAUSE_ARCHIVE, w->name, "%s", trouble);
    } else if (missed != NULL && !w->archive->is_stopping) {
        vt_hex_encode(missed->chain_id.b, VT_HASH_LEN, id);
        vt_problem_report(VT_CAUSE_ARCHIVE, w->name,
                          "its newest segments rely on block %" PRIu64
                          " of the chain %s, whose archive is behind; until "
                          "that has caught up, a restore cannot use them",
                          missed->height, id);
    } else {
        (void)vt_problem_resolve(VT_CAUSE_ARCHIVE, w->name);
    }
    if (has_more || w->has_new_segment) {
        return 0;
    }
    return !w->archive->is_forked && (w->is_fetching || w->mender.is_waiting)
               ? FETCH_POLL_NS
               : POLL_NS;
}

void vt_archiver_run(void *archive)
{
    struct vt_archive *a = archive;
    struct archiver w = {.archive = a,
                         .chain = a->args.chain,
                         .name = vt_chain_conf(a->args.chain)->name,
                         .ahead_seal = VT_BUF_INIT(VT_SEAL_MAX)};
    uint64_t retry_ns = RETRY_MIN_NS;

    vt_order_join(&w.order, vt_chain_id(w.chain));
    vt_draft_init(&w.draft);
    vt_mender_init(&w.mender, a);
    while (!a->is_stopping) {
        struct vt_err err = VT_ERR_INIT;
        const vt_status status = advance(&w, &err);

        if (status != VT_OK && status != VT_E_NOTFOUND && !a->is_stopping) {
            vt_problem_report(VT_CAUSE_ARCHIVE, w.name, "%s", err.text);
            vt_archive_pause(a, retry_ns);
            retry_ns = retry_ns < RETRY_MAX_NS ? 2 * retry_ns : retry_ns;
        } else if (status == VT_E_NOTFOUND || w.has_new_segment) {
            /* Only being up to date, or a new segment, proves a recovery. */
            retry_ns = RETRY_MIN_NS;
            vt_archive_pause(a, use_spare_time(&w));
        }
    }
    vt_mender_fini(&w.mender);
    vt_draft_fini(&w.draft);
    drop_ahead(&w);
    vt_order_leave(&w.order);
}
