/* SPDX-License-Identifier: Apache-2.0
 *
 * requests.c - finds out what ran under the request ids of an import.
 *
 * The ledger's entry tells that, until it is forgotten; then the blocks do. A
 * missing entry proves nothing. An attempt is void only once it has expired and
 * the node or the blocks show that its id was not used.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "ledger/ledger.h"
#include "ledger/request.h"
#include "modules/bank/cli/import/import.h"

#include <inttypes.h>

#define MEMORY_MIN_MS 600000u /* that chain.request_memory allows */

/* The transaction that ran under a request id. */
struct run {
    struct vt_hash request_id, intent;
    struct vt_attempt outcome;
    char text[VT_IMPORT_FAILURE_SIZE];
};

static int has_intent(const struct run *run, uint16_t kind,
                      struct vt_view payload)
{
    struct vt_hash intent;

    vt_tx_intent(&(struct vt_tx){.kind = kind, .payload = payload}, &intent);
    return vt_hash_eq(&intent, &run->intent);
}

/* The journal holds only signed transactions, so a row that another machine has
 * paid gets one that expired long ago. */
static int adopt(struct vt_import *im, const struct vt_import_row *row,
                 const struct run *run)
{
    const struct vt_tx guard = {.version = VT_TX_VERSION_3,
                                .guard = VT_GUARD_REQUEST_KEY,
                                .request_id = row->request_id,
                                .expires_ms = 1};
    struct vt_attempt *a = NULL;

    return vt_import_sign(im, row, &guard, &im->journal.source, &a) != 0
               ? im->cli->exit_code
               : vt_import_record(im, a, &run->outcome);
}

static int take_run(struct vt_import *im, const struct run *run)
{
    const struct vt_import_row *row =
        im->by_request == NULL ? NULL
                               : vt_map_get(im->by_request, run->request_id.b);
    const struct vt_attempt *own =
        vt_map_get(im->journal.by_id, run->outcome.ran.b);
    int code = 0;

    for (size_t i = 0; i < im->pending_count && code == 0; i++) {
        struct vt_attempt *a = im->pending[i];

        if (a->state != VT_ATTEMPT_PENDING || !vt_tx_has_request_id(&a->tx) ||
            !vt_hash_eq(&a->tx.request_id, &run->request_id)) {
            continue;
        }
        if (has_intent(run, a->tx.kind, a->tx.payload) &&
            (own == NULL || own == a)) {
            code = vt_import_record(im, a, &run->outcome);
            own = a;
        } else {
            code = vt_import_record_void(
                im, a, "another transaction used its request id");
        }
    }
    if (code != 0 || row == NULL) {
        return code;
    }
    if (!has_intent(run, row->kind, row->payload)) {
        return vt_import_conflict(im, row, &run->outcome.ran);
    }
    return vt_import_journal_find(&im->journal, &row->id) == NULL
               ? adopt(im, row, run)
               : 0;
}

int vt_import_take_entry(struct vt_import *im, const struct vt_hash *request_id,
                         const struct vt_json *answer)
{
    const struct vt_json *entry = vt_json_at(answer, "value");
    const uint32_t code = (uint32_t)vt_json_u64_or(entry, "code", UINT32_MAX);
    struct run run = {
        .request_id = *request_id,
        .outcome = {.state = code == VT_TX_DONE ? VT_ATTEMPT_DONE
                                                : VT_ATTEMPT_FAILED,
                    .height = vt_json_u64_or(entry, "height", 0),
                    .fee = vt_json_text_or(entry, "fee", ""),
                    .text = code == VT_TX_DONE ? "" : vt_tx_code_text(code)}};
    struct vt_err err = VT_ERR_INIT;
    SCOPED_JSON failure = NULL;

    if (answer == NULL || vt_json_is_null(entry)) {
        return im->cli->exit_code;
    }
    if (vt_json_get_hash(entry, "tx", &run.outcome.ran, &err) != VT_OK ||
        vt_json_get_hash(entry, "intent", &run.intent, &err) != VT_OK) {
        return vt_cli_bad_answer(im->cli, "ledger.request", &err);
    }
    /* Only the receipt has a contract's reason. */
    if (code != VT_TX_DONE && vt_cli_query(im->cli, "tx.get", &failure,
                                           AS_HASH("id", &run.outcome.ran))) {
        return im->cli->exit_code;
    }
    (void)vt_import_read_outcome(failure, &run.outcome, run.text);
    return take_run(im, &run);
}

/* ---- what the ledger has forgotten --------------------------------------- */

struct search {
    struct vt_import *im;
    uint64_t until_ms; /* No later block matters. */
    int is_done;
};

static int is_open(const struct vt_import *im, const struct vt_hash *request_id)
{
    const struct vt_import_row *row =
        im->by_request == NULL ? NULL
                               : vt_map_get(im->by_request, request_id->b);

    for (size_t i = 0; i < im->pending_count; i++) {
        if (im->pending[i]->state == VT_ATTEMPT_PENDING &&
            vt_hash_eq(&im->pending[i]->tx.request_id, request_id)) {
            return 1;
        }
    }
    return row != NULL &&
           vt_import_journal_find(&im->journal, &row->id) == NULL;
}

static int take_final(struct vt_import *im, struct run *run)
{
    struct vt_cli *cli = im->cli;
    SCOPED_BUF raw = VT_BUF_INIT(VT_TX_MAX);
    SCOPED_JSON answer = NULL;
    struct vt_tx tx;

    if (vt_cli_tx_fetch(cli, &run->outcome.ran, &raw, &tx) != 0 ||
        vt_cli_query(cli, "tx.get", &answer, AS_HASH("id", &tx.id)) != 0) {
        return cli->exit_code;
    }
    vt_tx_intent(&tx, &run->intent);
    return vt_import_read_outcome(answer, &run->outcome, run->text)
               ? take_run(im, run)
               : vt_cli_fail(cli, VT_EXIT_FAILED, "not_found", "no receipt");
}

static int search_page(void *ctx, const struct vt_json *page, uint64_t first)
{
    struct search *s = ctx;

    (void)first;
    s->is_done = vt_json_u64_or(page, "time_ms", 0) > s->until_ms;
    VT_JSON_FOR (tx, vt_json_at(page, "txs")) {
        struct run run = {.text = ""};

        if (vt_import_is_sender_of(s->im, tx) &&
            vt_json_get_hash(tx, "request_id", &run.request_id, NULL) ==
                VT_OK &&
            vt_json_get_hash(tx, "id", &run.outcome.ran, NULL) == VT_OK &&
            is_open(s->im, &run.request_id) && take_final(s->im, &run) != 0) {
            return s->im->cli->exit_code;
        }
    }
    return 0;
}

static int search_blocks(struct vt_import *im, uint64_t after,
                         uint64_t until_ms)
{
    struct search s = {im, until_ms, 0};
    const struct vt_walk walk = {im->cli, search_page, &s};
    const int code =
        after >= im->final_height
            ? 0
            : vt_walk_blocks(&walk, after + 1, im->final_height, &s.is_done);

    return code == 0 || strcmp(im->cli->code, "not_found") != 0
               ? code
               : vt_cli_fail(im->cli, VT_EXIT_FAILED, "outcome_unknown",
                             "this node cannot tell which rows were paid; use "
                             "a full node that has the blocks from %" PRIu64
                             " on",
                             after + 1);
}

static int has_open_rows(const struct vt_import *im)
{
    const struct vt_import_counts counts = vt_import_count(im);

    return counts.pending + counts.unsent > 0;
}

/* Another machine may pay a row at any time. The ledger refuses a second
 * payment only while it remembers the first, so the blocks are read before half
 * of that time has passed. An attempt expires within the other half. An entry
 * keeps the memory of its own day, so only the smallest possible one is safe.
 */
static int catch_up(struct vt_import *im)
{
    if (im->known_ms != 0 && im->now_ms <= im->known_ms + MEMORY_MIN_MS / 2) {
        return 0;
    }
    if (im->known_ms != 0 && has_open_rows(im) &&
        search_blocks(im, im->known_height, UINT64_MAX) != 0) {
        return im->cli->exit_code;
    }
    im->known_height = im->final_height;
    im->known_ms = im->now_ms;
    return 0;
}

/* ---- the pending attempts ------------------------------------------------ */

struct inquiry {
    struct vt_import *im;
    struct vt_attempt **asked;
    size_t count;
    uint64_t state_height; /* the lowest that an entry was read at */
    uint64_t looked_up_ms; /* The entries are from no later block. */
    int has_forgotten;
};

/* Keeps those in `asked` that are still pending and expired before `ms`. */
static void keep_pending(struct inquiry *q, uint64_t ms)
{
    const size_t count = q->count;

    q->count = 0;
    for (size_t i = 0; i < count; i++) {
        struct vt_attempt *a = q->asked[i];

        if (a->state == VT_ATTEMPT_PENDING && vt_tx_has_request_id(&a->tx) &&
            a->tx.expires_ms < ms) {
            q->asked[q->count++] = a;
        }
    }
}

static void ask_entry(void *ctx, size_t index, struct vt_json_maker *params)
{
    const struct inquiry *q = ctx;

    vt_json_put_text(params, "sender", q->im->sender);
    vt_json_put_hash(params, "id", &q->asked[index]->tx.request_id);
}

static int take_entry(void *ctx, size_t index, const struct vt_json *answer)
{
    struct inquiry *q = ctx;
    const uint64_t height = vt_json_u64_or(answer, "height", UINT64_MAX);

    q->state_height = height < q->state_height ? height : q->state_height;
    return vt_import_take_entry(q->im, &q->asked[index]->tx.request_id, answer);
}

/* A final block is later than the expiry, so this cannot send anything. */
static void ask_verdict(void *ctx, size_t index, struct vt_json_maker *params)
{
    const struct inquiry *q = ctx;

    vt_json_put_hex(params, "raw", q->asked[index]->tx.raw);
    vt_json_put_text(params, "wait", "final");
}

static int take_verdict(void *ctx, size_t index, const struct vt_json *answer)
{
    struct inquiry *q = ctx;
    struct vt_cli *cli = q->im->cli;
    struct vt_attempt *a = q->asked[index];
    struct run run = {.request_id = a->tx.request_id};

    if (answer != NULL) {
        vt_tx_intent(&a->tx, &run.intent);
        return vt_json_get_hash(answer, "id", &run.outcome.ran, NULL) ==
                           VT_OK &&
                       vt_import_read_outcome(answer, &run.outcome, run.text)
                   ? take_run(q->im, &run)
                   : 0;
    }
    /* A refusal has no proof. It only confirms the look-up, which found no
     * entry while the ledger had to have one. */
    if (strcmp(cli->code, "request_expired") == 0 &&
        q->looked_up_ms <= a->tx.expires_ms + VT_REQUEST_GRACE_MS) {
        vt_cli_forget_error(cli);
        return a->state == VT_ATTEMPT_PENDING
                   ? vt_import_record_void(q->im, a, "it expired")
                   : 0;
    }
    if (strcmp(cli->code, "request_expired") == 0 ||
        strcmp(cli->code, "request_forgotten") == 0) {
        vt_cli_forget_error(cli);
        q->has_forgotten = 1;
    }
    return cli->exit_code;
}

static int search_forgotten(struct inquiry *q)
{
    uint64_t after = UINT64_MAX;
    uint64_t until_ms = 0;
    int code;

    keep_pending(q, UINT64_MAX);
    for (size_t i = 0; i < q->count; i++) {
        const struct vt_attempt *a = q->asked[i];

        after = a->signed_height < after ? a->signed_height : after;
        until_ms = a->tx.expires_ms > until_ms ? a->tx.expires_ms : until_ms;
    }
    code = search_blocks(q->im, after, until_ms);
    keep_pending(q, UINT64_MAX);
    for (size_t i = 0; i < q->count && code == 0; i++) {
        code = vt_import_record_void(q->im, q->asked[i],
                                     "it expired, and no block has it");
    }
    return code;
}

/* Keeps the attempts that had expired when their entries were read. The state
 * that a light client can prove may be older than its last block. */
static int keep_expired(struct inquiry *q, uint64_t final_ms)
{
    struct vt_cli *cli = q->im->cli;
    SCOPED_JSON next = NULL;
    SCOPED_JSON status = NULL;

    keep_pending(q, final_ms);
    if (q->count == 0) {
        return 0;
    }
    if (q->state_height < q->im->final_height &&
        vt_cli_query(cli, "block.get", &next,
                     AS_NUMBER("height", q->state_height + 1)) != 0) {
        return cli->exit_code;
    }
    keep_pending(q, vt_json_u64_or(next, "time_ms", final_ms));
    status = vt_cli_ask_chain(cli, "chain.status");
    q->looked_up_ms = vt_json_u64_or(status, "final_time_ms", UINT64_MAX);
    return cli->exit_code;
}

static int inquire(struct inquiry *q, uint64_t final_ms)
{
    struct vt_bulk entries = {"ledger.request", 0, ask_entry, take_entry, q};
    struct vt_bulk verdicts = {"tx.submit", 0, ask_verdict, take_verdict, q};
    struct vt_cli *cli = q->im->cli;

    entries.count = q->count;
    q->state_height = UINT64_MAX;
    if (vt_bulk_call(cli, &entries) != 0 || keep_expired(q, final_ms) != 0) {
        return cli->exit_code;
    }
    verdicts.count = q->count;
    if (vt_bulk_call(cli, &verdicts) != 0) {
        return cli->exit_code;
    }
    return q->has_forgotten ? search_forgotten(q) : 0;
}

static int read_clock(struct vt_import *im, uint64_t *final_ms)
{
    struct vt_err err = VT_ERR_INIT;
    SCOPED_JSON status = vt_cli_ask_chain(im->cli, "chain.status");

    if (status == NULL) {
        return im->cli->exit_code;
    }
    *final_ms = vt_json_u64_or(status, "final_time_ms", 0);
    im->now_ms = vt_cli_node_time_ms(im->cli, status);
    if (vt_cli_check_node_time(im->cli, im->now_ms) != 0) {
        return im->cli->exit_code;
    }
    return vt_json_get_u64(status, "executed_height", &im->final_height,
                           &err) == VT_OK
               ? 0
               : vt_cli_bad_answer(im->cli, "chain.status", &err);
}

int vt_import_settle_requests(struct vt_import *im)
{
    struct inquiry q = {.im = im,
                        .asked = vt_alloc_array(im->pending_count,
                                                sizeof(struct vt_attempt *))};
    uint64_t final_ms = 0;
    int code =
        q.asked == NULL ? vt_cli_no_memory(im->cli) : read_clock(im, &final_ms);

    if (code == 0 && im->by_request != NULL) {
        code = catch_up(im);
    }
    /* Without a new block or a new attempt, the answers would be the same. */
    if (code == 0 && q.asked != NULL && im->next_inquiry <= im->final_height) {
        for (; q.count < im->pending_count; q.count++) {
            q.asked[q.count] = im->pending[q.count];
        }
        keep_pending(&q, UINT64_MAX);
        code = inquire(&q, final_ms);
        im->next_inquiry = code == 0 ? im->final_height + 1 : 0;
    }
    vt_free(q.asked);
    return code;
}
