/* SPDX-License-Identifier: Apache-2.0
 *
 * settle.c - finds out what became of the pending attempts.
 *
 * That a node does not know a transaction proves nothing: the node may be
 * behind, or may have started from a snapshot. An attempt is void only if it
 * expired with its nonce unused, or if a final block shows another transaction
 * with that nonce. requests.c does the same for request ids.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/utf8.h"
#include "cli/fetch.h"
#include "cli/run.h"
#include "modules/bank/cli/import/import.h"

#include <inttypes.h>

struct inquiry {
    struct vt_import *im;
    struct vt_attempt **used; /* whose nonce is used */
    size_t used_count;
    size_t unknown_count; /* those at the front of `used`, once all are asked */
    int is_explained;
};

int vt_import_add_pending(struct vt_import *im, struct vt_attempt *attempt)
{
    struct vt_attempt **grown =
        vt_grow(im->pending, sizeof(struct vt_attempt *), im->pending_count,
                &im->pending_capacity, VT_IMPORT_WINDOW);

    if (grown == NULL) {
        return vt_cli_no_memory(im->cli);
    }
    im->pending = grown;
    im->pending[im->pending_count++] = attempt;
    return 0;
}

static int read_account(struct vt_import *im)
{
    struct vt_import_account *account = &im->account;
    struct vt_err err = VT_ERR_INIT;
    struct vt_json_maker m;
    struct vt_json *answer;
    int code = 0;

    vt_cli_chain_params(im->cli, &m);
    vt_json_put_text(&m, "address", im->sender);
    answer = vt_cli_ask(im->cli, "account.get", &m);
    if (answer == NULL) {
        return im->cli->exit_code;
    }
    if (!vt_json_bool_or(answer, "caught_up", 1)) {
        code = vt_cli_fail(im->cli, VT_EXIT_FAILED, "not_caught_up",
                           "the node has not caught up with chain %s; use "
                           "another node, or run `vtchain doctor`",
                           vt_cli_chain(im->cli));
    } else if (vt_json_get_u64(answer, "height", &account->height, &err) !=
                   VT_OK ||
               vt_json_get_u64(answer, "nonce", &account->nonce, &err) !=
                   VT_OK ||
               vt_json_get_u64(answer, "next_nonce", &account->next_nonce,
                               &err) != VT_OK) {
        code = vt_cli_bad_answer(im->cli, "account.get", &err);
    }
    vt_json_free(answer);
    return code;
}

int vt_import_record(struct vt_import *im, struct vt_attempt *a,
                     const struct vt_attempt *outcome)
{
    struct vt_err err = VT_ERR_INIT;

    im->final_count += a->is_wanted && outcome->state != VT_ATTEMPT_VOID;
    return vt_cli_check(
        im->cli, vt_import_journal_settle(&im->journal, a, outcome, &err),
        &err);
}

int vt_import_record_void(struct vt_import *im, struct vt_attempt *a,
                          const char *reason)
{
    const struct vt_attempt outcome = {
        .state = VT_ATTEMPT_VOID, .fee = "", .text = reason};

    vt_cli_trace(im->cli, "line %" PRIu32 ": %s", a->line, reason);
    return vt_import_record(im, a, &outcome);
}

static void ask_receipt(void *ctx, size_t index, struct vt_json_maker *params)
{
    const struct inquiry *q = ctx;

    vt_json_put_hash(params, "id", &q->used[index]->tx.id);
}

int vt_import_read_outcome(const struct vt_json *answer, struct vt_attempt *out,
                           char text[VT_IMPORT_FAILURE_SIZE])
{
    const struct vt_json *receipt = vt_json_at(answer, "receipt");
    SCOPED_BUF cause = VT_BUF_INIT(VT_VM_TEXT_MAX);

    if (vt_json_text_or(receipt, "code", NULL) == NULL) {
        return 0;
    }
    out->state =
        vt_outcome_is_done(receipt) ? VT_ATTEMPT_DONE : VT_ATTEMPT_FAILED;
    out->height = vt_json_u64_or(answer, "height", 0);
    out->fee = vt_json_text_or(receipt, "fee", "");
    out->text = text;
    if (out->state == VT_ATTEMPT_FAILED) {
        vt_cli_failure_text(receipt, vt_json_at(answer, "run"), &cause);
    }
    vt_utf8_clean(vt_buf_view(&cause), text, VT_IMPORT_FAILURE_SIZE);
    return 1;
}

static int take_receipt(void *ctx, size_t index, const struct vt_json *answer)
{
    struct inquiry *q = ctx;
    struct vt_attempt outcome = {.state = VT_ATTEMPT_PENDING};
    char text[VT_IMPORT_FAILURE_SIZE];

    if (answer == NULL) {
        return q->im->cli->exit_code;
    }
    if (strcmp(vt_json_text_or(answer, "where", ""), "unknown") == 0) {
        q->used[q->unknown_count++] = q->used[index];
    }
    return vt_import_read_outcome(answer, &outcome, text)
               ? vt_import_record(q->im, q->used[index], &outcome)
               : 0;
}

int vt_import_is_sender_of(const struct vt_import *im, const struct vt_json *tx)
{
    struct vt_address sender;

    return vt_address_parse(vt_json_text_or(tx, "sender", ""), &sender, NULL) ==
               VT_OK &&
           vt_address_eq(&sender, &im->key.account);
}

/* `tx` is a final transaction of the sender. An attempt that turns out to be
 * that very one stays pending until the node has its receipt. */
static int explain_nonce(struct inquiry *q, const struct vt_json *tx)
{
    const uint64_t nonce = vt_json_u64_or(tx, "nonce", UINT64_MAX);
    struct vt_hash id;
    int code = 0;

    if (vt_json_get_hash(tx, "id", &id, NULL) != VT_OK) {
        return 0;
    }
    for (size_t i = q->unknown_count; i-- > 0 && code == 0;) {
        struct vt_attempt *a = q->used[i];

        if (a->tx.nonce == nonce) {
            q->used[i] = q->used[--q->unknown_count];
            code = vt_hash_eq(&id, &a->tx.id)
                       ? 0
                       : vt_import_record_void(
                             q->im, a, "another transaction used its nonce");
        }
    }
    q->is_explained = q->unknown_count == 0;
    return code;
}

static int search_page(void *ctx, const struct vt_json *page, uint64_t first)
{
    struct inquiry *q = ctx;
    const struct vt_json *txs = vt_json_at(page, "txs");
    int code = 0;

    (void)first;
    for (size_t i = 0; i < vt_json_count(txs) && code == 0; i++) {
        const struct vt_json *tx = vt_json_item(txs, i);

        if (vt_import_is_sender_of(q->im, tx)) {
            code = explain_nonce(q, tx);
        }
    }
    return code;
}

static int search_blocks(struct inquiry *q)
{
    struct vt_cli *cli = q->im->cli;
    const struct vt_walk walk = {cli, search_page, q};
    uint64_t after = UINT64_MAX;
    int code;

    for (size_t i = 0; i < q->unknown_count; i++) {
        if (q->used[i]->signed_height < after) {
            after = q->used[i]->signed_height;
        }
    }
    code = vt_walk_blocks(&walk, after + 1, q->im->account.height,
                          &q->is_explained);
    if (q->is_explained || (code != 0 && strcmp(cli->code, "not_found") != 0)) {
        return code;
    }
    return vt_cli_fail(cli, VT_EXIT_FAILED, "outcome_unknown",
                       "this node cannot tell whether line %" PRIu32 " was "
                       "paid; use a full node that has the blocks from %" PRIu64
                       " on",
                       q->used[0]->line, after + 1);
}

static int inquire(struct inquiry *q)
{
    struct vt_import *im = q->im;
    struct vt_bulk fetch = {"tx.get", 0, ask_receipt, take_receipt, q};
    int code = 0;

    for (size_t i = 0; i < im->pending_count && code == 0; i++) {
        struct vt_attempt *a = im->pending[i];

        if (a->tx.nonce < im->account.nonce) {
            q->used[q->used_count++] = a;
        } else if (a->tx.valid_until != 0 &&
                   a->tx.valid_until <= im->account.height) {
            code = vt_import_record_void(im, a, "it expired");
        }
    }
    fetch.count = q->used_count;
    if (code == 0) {
        code = vt_bulk_call(im->cli, &fetch);
    }
    return code == 0 && q->unknown_count > 0 ? search_blocks(q) : code;
}

int vt_import_settle(struct vt_import *im)
{
    struct inquiry q = {
        .im = im,
        .used = vt_alloc_array(im->pending_count, sizeof(struct vt_attempt *))};
    size_t kept = 0;
    int code = q.used == NULL ? vt_cli_no_memory(im->cli) : read_account(im);

    if (code == 0 && q.used != NULL) {
        code = inquire(&q);
    }
    if (code == 0) {
        code = vt_import_settle_requests(im);
    }
    for (size_t i = 0; i < im->pending_count; i++) {
        if (im->pending[i]->state == VT_ATTEMPT_PENDING) {
            im->pending[kept++] = im->pending[i];
        }
    }
    im->pending_count = kept;
    vt_free(q.used);
    return code;
}
