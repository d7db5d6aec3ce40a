/* SPDX-License-Identifier: Apache-2.0
 *
 * send.c - keeps a window of transactions in flight until every row is final.
 *
 * Each round settles what it can, signs more rows, saves the journal, and then
 * submits. A round that fails can simply be repeated.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "cli/fetch.h"
#include "cli/progress.h"
#include "modules/bank/bank.h"
#include "modules/bank/cli/import/import.h"
#include "net/loop.h"

#include <inttypes.h>

#define PAUSE_MS 20u
#define RETRY_MS 250u
#define RESUBMIT_NS                                                            \
    UINT64_C(2000000000) /* a node may have lost its mempool                   \
                          */

struct sender {
    struct vt_import *im;
    /* From `first` on, the rows without an outcome. */
    const struct vt_import_row **jobs;
    size_t first, count;
    struct vt_attempt *outgoing[VT_IMPORT_WINDOW];
    size_t outgoing_count;
};

/* ---- signing ------------------------------------------------------------- */

static int sign(const struct vt_import *im, const struct vt_import_row *row,
                const struct vt_tx *guard, struct vt_buf *raw)
{
    struct vt_tx tx = *guard;

    tx.chain_id = im->chain_id;
    tx.gas_limit =
        tx.guard == VT_GUARD_REQUEST_KEY && row->kind == VT_TX_TRANSFER
            ? im->fingerprint
            : row->gas;
    tx.fee = vt_import_fee(im, row);
    tx.kind = row->kind;
    tx.payload = row->payload;
    vt_cli_tx_set_sender(&im->key, &tx);
    if (vt_tx_encode_unsigned(&tx, raw) == VT_OK &&
        vt_cli_tx_append_signature(im->cli, &im->key, raw) == 0) {
        return 0;
    }
    return vt_cli_failed(im->cli, "a transaction cannot be signed with %s",
                         im->key.file->path);
}

int vt_import_sign(struct vt_import *im, const struct vt_import_row *row,
                   const struct vt_tx *guard,
                   const struct vt_import_source *source,
                   struct vt_attempt **out)
{
    char notes[VT_IMPORT_NOTES_SIZE];
    const int is_keyed = guard->guard == VT_GUARD_REQUEST_KEY;
    const struct vt_attempt given = {
        .notes = notes,
        .line = row->record->line,
        .copy = row->copy,
        .signed_height = is_keyed ? im->known_height : im->account.height,
        .time_ms = is_keyed ? im->known_ms : im->now_ms};
    SCOPED_BUF raw = VT_BUF_INIT(VT_TX_MAX);
    struct vt_err err = VT_ERR_INIT;

    if (sign(im, row, guard, &raw) != 0) {
        return im->cli->exit_code;
    }
    vt_import_row_notes(im, row, notes);
    if (vt_import_journal_add(&im->journal, &given, source, vt_buf_view(&raw),
                              out, &err) != VT_OK) {
        return vt_cli_fail_err(im->cli, &err);
    }
    (*out)->is_wanted = 1;
    return 0;
}

static int attempt(struct vt_import *im, const struct vt_import_row *row,
                   struct vt_tx guard)
{
    struct vt_attempt *a = NULL;

    im->next_inquiry = 0;
    return vt_import_sign(im, row, &guard, &im->source, &a) != 0
               ? im->cli->exit_code
               : vt_import_add_pending(im, a);
}

static struct vt_tx new_guard(const struct vt_import *im,
                              const struct vt_import_row *row)
{
    return (struct vt_tx){.version = VT_TX_VERSION_3,
                          .guard = VT_GUARD_REQUEST_KEY,
                          .request_id = row->request_id,
                          .expires_ms =
                              im->now_ms +
                              vt_cli_u64(im->cli, "request_expiry") / 1000000};
}

static struct vt_tx guard_of(const struct vt_tx *tx)
{
    return (struct vt_tx){.version = tx->version,
                          .guard = tx->guard,
                          .nonce = tx->nonce,
                          .valid_until = tx->valid_until,
                          .request_id = tx->request_id,
                          .expires_ms = tx->expires_ms};
}

/* Request ids have no order, so a call is in flight alone. So is the payment
 * that claims the key; see keyed.c. A nonce may wait for that of any row. */
static int goes_alone(const struct vt_import *im,
                      const struct vt_import_row *row)
{
    const struct vt_attempt *a = vt_import_journal_find(&im->journal, &row->id);

    return (row == im->claim || row->kind != VT_TX_TRANSFER) &&
           (a == NULL || vt_tx_has_request_id(&a->tx));
}

/* If the fee has risen, a row is signed again for the same nonce or id. At most
 * one of the two transactions can be executed. */
static int is_underpaid(const struct vt_import *im,
                        const struct vt_import_row *row,
                        const struct vt_attempt *a)
{
    return a->tx.nonce >= im->account.nonce &&
           vt_amount_cmp(a->tx.fee, vt_import_fee(im, row)) < 0;
}

/* Drops the jobs that have an outcome, and gives each job in the window a
 * pending attempt. Those that the node lacks go to `outgoing`. */
static int fill_window(struct sender *s)
{
    struct vt_import *im = s->im;
    size_t open = 0;
    int is_behind_call = 0;
    int code = 0;

    s->outgoing_count = 0;
    for (size_t i = s->first;
         i < s->count && open < VT_IMPORT_WINDOW && code == 0; i++) {
        const struct vt_import_row *row = s->jobs[i];
        struct vt_attempt *a = vt_import_journal_find(&im->journal, &row->id);

        if (open > 0 &&
            (goes_alone(im, row) || goes_alone(im, s->jobs[i - 1]))) {
            break;
        }
        /* A request id could overtake a pending call with a nonce. The rows
         * further on that have nonces are still submitted. */
        if (a == NULL && is_behind_call) {
            open++;
            continue;
        }
        if (a == NULL) {
            code = attempt(im, row, new_guard(im, row));
        } else if (a->state != VT_ATTEMPT_PENDING) {
            memmove(&s->jobs[s->first + 1], &s->jobs[s->first],
                    open * sizeof(struct vt_import_row *));
            s->first++;
            continue;
        } else if (is_underpaid(im, row, a)) {
            code = attempt(im, row, guard_of(&a->tx));
        }
        open++;
        is_behind_call |= row->kind != VT_TX_TRANSFER;
        a = vt_import_journal_find(&im->journal, &row->id);
        if (code == 0 && !a->is_submitted && a->tx.nonce >= im->account.nonce) {
            s->outgoing[s->outgoing_count++] = a;
        }
    }
    return code;
}

/* ---- submitting ---------------------------------------------------------- */

static int is_among(const char *code, const char *const *list)
{
    while (*list != NULL && strcmp(*list, code) != 0) {
        list++;
    }
    return *list != NULL;
}

/* Does the error say that the transaction lost its nonce, id or time? The
 * settling then finds the proof of that. */
static int was_overtaken(const struct vt_cli *cli)
{
    static const char *const codes[] = {"replay",
                                        "expired",
                                        "pool_underpriced",
                                        "request_expired",
                                        "request_forgotten",
                                        "request_conflict",
                                        NULL};

    return is_among(cli->code, codes);
}

static int may_pass(const struct vt_cli *cli)
{
    static const char *const codes[] = {
        "unreachable",      "busy",         "time_over", "not_caught_up",
        "pool_sender_full", "node_failure", NULL};

    return is_among(cli->code, codes);
}

static void ask_submit(void *ctx, size_t index, struct vt_json_maker *params)
{
    const struct sender *s = ctx;

    vt_json_put_hex(params, "raw", s->outgoing[index]->tx.raw);
}

static int take_verdict(void *ctx, size_t index, const struct vt_json *answer)
{
    struct sender *s = ctx;
    struct vt_cli *cli = s->im->cli;
    char code[sizeof cli->code];

    if (answer != NULL || was_overtaken(cli)) {
        vt_cli_forget_error(cli);
        s->outgoing[index]->is_submitted = 1;
        s->im->next_inquiry = 0;
        return 0;
    }
    memcpy(code, cli->code, sizeof code);
    return may_pass(cli) ? cli->exit_code
                         : vt_cli_fail(cli, cli->exit_code, code,
                                       "%s:%" PRIu32 ": %s", s->im->path,
                                       s->outgoing[index]->line, cli->message);
}

/* An attempt whose row has left the file is never submitted again. */
static int holds_nonce(const struct vt_import *im, uint64_t from, uint64_t to)
{
    for (size_t i = 0; i < im->pending_count; i++) {
        const struct vt_attempt *a = im->pending[i];

        if (a->is_wanted && !vt_tx_has_request_id(&a->tx) &&
            a->tx.nonce >= from && a->tx.nonce <= to) {
            return 1;
        }
    }
    return 0;
}

/* Rows can wait behind a nonce that no row is left to use. Moving one of them
 * there could pay it twice, so the sender pays itself the smallest unit. */
static int close_gap(struct vt_import *im)
{
    const uint64_t gap = im->account.next_nonce;
    const struct vt_tx_transfer transfer = {.to = im->key.account,
                                            .asset = vt_asset_gas,
                                            .amount = vt_amount_u64(1)};
    const struct vt_tx guard = {.version = VT_TX_VERSION, .nonce = gap};
    struct vt_import_row row = {.kind = VT_TX_TRANSFER};
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_buf raw = VT_BUF_INIT(VT_TX_MAX);
    struct vt_json_maker m;

    if (holds_nonce(im, gap, gap) || !holds_nonce(im, gap, UINT64_MAX)) {
        return 0;
    }
    if (vt_tx_transfer_encode(&transfer, &payload) != VT_OK) {
        return vt_cli_no_memory(im->cli);
    }
    row.payload = vt_buf_view(&payload);
    if (sign(im, &row, &guard, &raw) == 0) {
        vt_cli_chain_params(im->cli, &m);
        vt_json_put_hex(&m, "raw", vt_buf_view(&raw));
        vt_json_free(vt_cli_ask(im->cli, "tx.submit", &m));
    }
    if (was_overtaken(im->cli)) {
        vt_cli_forget_error(im->cli);
    }
    vt_buf_fini(&payload);
    vt_buf_fini(&raw);
    return im->cli->exit_code;
}

/* ---- rounds -------------------------------------------------------------- */

static int run_round(struct sender *s)
{
    struct vt_import *im = s->im;
    struct vt_bulk fetch = {"tx.submit", 0, ask_submit, take_verdict, s};
    struct vt_err err = VT_ERR_INIT;
    int code = vt_import_settle(im);

    if (code == 0) {
        code = vt_import_check_claim(im);
    }
    if (code == 0) {
        code = vt_import_check_origin(im);
    }
    if (code == 0) {
        code = fill_window(s);
    }
    if (vt_import_journal_save(&im->journal, &err) != VT_OK) {
        code = vt_cli_fail_err(im->cli, &err);
    }
    if (code == 0) {
        fetch.count = s->outgoing_count;
        code = vt_bulk_call(im->cli, &fetch);
    }
    return code != 0 ? code : close_gap(im);
}

static void submit_again(struct vt_import *im)
{
    for (size_t i = 0; i < im->pending_count; i++) {
        im->pending[i]->is_submitted = 0;
    }
}

/* A row that was signed may run, whatever has kept its answer away. */
static int give_up(const struct vt_import *im)
{
    struct vt_cli *cli = im->cli;

    if (cli->exit_code != 0 && im->pending_count > 0) {
        cli->exit_code = VT_EXIT_PENDING;
    }
    return cli->exit_code != 0
               ? cli->exit_code
               : vt_cli_time_over(
                     cli, "no transaction became final within --timeout");
}

static int run_rounds(struct sender *s, struct vt_progress *progress)
{
    struct vt_import *im = s->im;
    uint64_t advanced_ns = vt_clock_mono_ns();
    uint64_t submitted_ns = advanced_ns;

    while (!vt_interrupted) {
        const size_t before = im->final_count;
        const int code = run_round(s);
        const uint64_t now_ns = vt_clock_mono_ns();

        if (code != 0 ? !may_pass(im->cli) : s->first == s->count) {
            return code;
        }
        if (im->final_count > before) {
            advanced_ns = submitted_ns = now_ns;
        } else if (now_ns - advanced_ns > vt_cli_u64(im->cli, "timeout")) {
            return give_up(im);
        }
        if (im->cli->exit_code == VT_EXIT_UNREACHABLE ||
            now_ns - submitted_ns > RESUBMIT_NS) {
            submit_again(im);
            submitted_ns = now_ns;
        }
        vt_cli_forget_error(im->cli);
        vt_progress_update(progress, im->final_count);
        vt_sleep_ms(code == 0 ? PAUSE_MS : RETRY_MS);
    }
    return vt_cli_fail(im->cli, VT_EXIT_FAILED, "interrupted",
                       "the import was interrupted");
}

static void add_jobs(struct sender *s, int are_pending)
{
    const struct vt_import *im = s->im;

    for (size_t i = 0; i < im->row_count; i++) {
        const struct vt_attempt *a =
            vt_import_journal_find(&im->journal, &im->places[i]->id);

        if (are_pending ? a != NULL && a->state == VT_ATTEMPT_PENDING
                        : a == NULL) {
            s->jobs[s->count++] = im->places[i];
        }
    }
}

int vt_import_send(struct vt_import *im)
{
    struct sender s = {
        .im = im,
        .jobs = vt_alloc_array(im->row_count, sizeof(struct vt_import_row *))};
    struct vt_err err = VT_ERR_INIT;
    struct vt_progress progress;
    int code;

    if (s.jobs == NULL) {
        return vt_cli_no_memory(im->cli);
    }
    /* Pending rows are in flight already, so they count towards the window. */
    add_jobs(&s, 1);
    add_jobs(&s, 0);
    im->final_count = 0;
    vt_catch_interrupts(0);
    vt_progress_begin_logged(&progress, im->cli, "sending", s.count, "rows");
    code = vt_import_journal_attach(&im->journal, &err) != VT_OK
               ? vt_cli_fail_err(im->cli, &err)
               : run_rounds(&s, &progress);
    vt_progress_end(&progress);
    vt_free(s.jobs);
    return code;
}
