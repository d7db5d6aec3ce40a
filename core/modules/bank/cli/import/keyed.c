/* SPDX-License-Identifier: Apache-2.0
 *
 * keyed.c - the request ids of an import.
 *
 * A row's id derives from the batch and the row's place, not from its content,
 * so that the ledger refuses a changed row. Payments take their places in
 * sorted order, which makes the order of the file irrelevant. A file with calls
 * keeps its own order.
 *
 * Two files can have one row in different places, so only one file may ever
 * have several rows in flight. Each payment carries a fingerprint of all rows
 * in its unused gas limit. The first payment claims the key: it is sent alone,
 * and only the file whose fingerprint it ran with goes on. The calls before it
 * need no claim, because each of them is sent alone too.
 *
 * Earlier releases sent rows with nonces or random ids, which only the journal
 * knows. Such a mixed batch has another fingerprint, so that no machine goes on
 * with it without that journal.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "modules/bank/cli/import/import.h"
#include "wire/salt.h"

#include <inttypes.h>
#include <stdlib.h>

static void id_of_place(const struct vt_import *im, size_t place,
                        struct vt_hash *out)
{
    char step[32];

    (void)snprintf(step, sizeof step, "row %zu", place + 1);
    vt_cli_step_id(&im->batch_key, step, out);
}

static int by_payload(const void *first, const void *second)
{
    const struct vt_import_row *a = *(struct vt_import_row *const *)first;
    const struct vt_import_row *b = *(struct vt_import_row *const *)second;
    const size_t len =
        a->payload.len < b->payload.len ? a->payload.len : b->payload.len;
    const int order = memcmp(a->payload.ptr, b->payload.ptr, len);

    /* No transfer's encoding begins that of another. */
    return order != 0 ? order : (a->copy > b->copy) - (a->copy < b->copy);
}

static int is_mixed(const struct vt_import_journal *journal)
{
    const struct vt_attempt *a;

    for (size_t at = 0; (a = vt_import_journal_next(journal, &at));) {
        if (a->tx.guard != VT_GUARD_REQUEST_KEY) {
            return 1;
        }
    }
    return 0;
}

static void prepare_claim(struct vt_import *im)
{
    struct vt_hash digest = {{0}};

    for (size_t i = 0; i < im->row_count; i++) {
        const struct vt_import_row *row = im->places[i];
        const struct vt_hash before = digest;
        const struct vt_view parts[] = {{before.b, VT_HASH_LEN},
                                        {row->id.b, VT_HASH_LEN}};

        vt_hash_tagged("VTC/import-rows/1", parts, 2, &digest);
        if (im->claim == NULL && row->kind == VT_TX_TRANSFER) {
            im->claim = row;
        }
    }
    im->mixed_fingerprint = vt_salt_from_bits(vt_get_u64(digest.b + 8));
    im->fingerprint = is_mixed(&im->journal)
                          ? im->mixed_fingerprint
                          : vt_salt_from_bits(vt_get_u64(digest.b));
}

int vt_import_assign_ids(struct vt_import *im)
{
    static const uint8_t seed[16]; /* The keys are hashes already. */
    size_t at = 0;
    const struct vt_attempt *first = vt_import_journal_next(&im->journal, &at);

    im->places = vt_alloc_array(im->row_count, sizeof(struct vt_import_row *));
    im->by_request = vt_map_new(VT_HASH_LEN, VT_JOURNAL_ATTEMPTS_MAX, seed);
    if (im->places == NULL || im->by_request == NULL) {
        return vt_cli_no_memory(im->cli);
    }
    for (size_t i = 0; i < im->row_count; i++) {
        im->places[i] = &im->rows[i];
    }
    if (!vt_import_has_calls(im)) {
        qsort(im->places, im->row_count, sizeof(struct vt_import_row *),
              by_payload);
    }
    for (size_t i = 0; i < im->row_count; i++) {
        struct vt_import_row *row = im->places[i];

        id_of_place(im, i, &row->request_id);
        if (vt_map_put(im->by_request, row->request_id.b, row, NULL) != VT_OK) {
            return vt_cli_no_memory(im->cli);
        }
    }
    prepare_claim(im);
    if (first != NULL) {
        im->known_height = first->signed_height;
        im->known_ms = first->time_ms;
    }
    return 0;
}

static int conflict(struct vt_import *im, const char *what,
                    const struct vt_hash *first)
{
    char id[2 * VT_HASH_LEN + 1];

    vt_hex_encode(first->b, VT_HASH_LEN, id);
    return vt_cli_fail(im->cli, VT_EXIT_FAILED, "request_conflict",
                       "%s: batch '%s' has sent %s, as transaction %s; "
                       "continue with the original file, and pay new or "
                       "changed rows in a file of their own, or give other "
                       "payments a new name with %s",
                       im->path, im->batch, what, id,
                       vt_import_batch_option(im));
}

int vt_import_conflict(struct vt_import *im, const struct vt_import_row *row,
                       const struct vt_hash *first)
{
    char what[64] = "a row that the file lacks";

    if (row != NULL) {
        (void)snprintf(what, sizeof what,
                       "another row in place of line %" PRIu32,
                       row->record->line);
    }
    return conflict(im, what, first);
}

static int needs_journal(struct vt_import *im)
{
    return vt_cli_fail(im->cli, VT_EXIT_FAILED, "outcome_unknown",
                       "%s: batch '%s' has sent rows, but the ledger cannot "
                       "tell all of them, because it has forgotten some or an "
                       "earlier release sent them; continue on the machine "
                       "that has the batch's journal, or see `vtchain tx "
                       "export %s` and pay the unpaid rows as a new batch",
                       im->path, im->batch, im->sender);
}

static int check_fingerprint(struct vt_import *im, const struct vt_tx *tx)
{
    if (tx->kind != VT_TX_TRANSFER || tx->gas_limit == im->fingerprint) {
        return 0;
    }
    return tx->gas_limit == im->mixed_fingerprint
               ? needs_journal(im)
               : conflict(im, "a payment of a file with other rows", &tx->id);
}

static int check_foreign_claim(struct vt_import *im, const struct vt_attempt *a)
{
    SCOPED_BUF raw = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx tx;

    if (vt_cli_tx_fetch(im->cli, &a->ran, &raw, &tx) == 0) {
        return check_fingerprint(im, &tx);
    }
    return strcmp(im->cli->code, "not_found") != 0
               ? im->cli->exit_code
               : vt_cli_fail(im->cli, VT_EXIT_FAILED, "outcome_unknown",
                             "this node cannot tell which file began this "
                             "batch; use a full node that has "
                             "block %" PRIu64,
                             a->height);
}

int vt_import_check_claim(struct vt_import *im)
{
    const struct vt_attempt *a =
        im->claim == NULL
            ? NULL
            : vt_import_journal_find(&im->journal, &im->claim->id);

    if (a == NULL || a->state == VT_ATTEMPT_PENDING) {
        return 0;
    }
    /* The journal's own transactions were checked when it was read. Without an
     * unsent row, there is nothing left to protect. */
    if (!vt_hash_eq(&a->ran, &a->tx.id) && vt_import_count(im).unsent > 0 &&
        check_foreign_claim(im, a) != 0) {
        return im->cli->exit_code;
    }
    im->claim = NULL;
    return 0;
}

static void ask_place(void *ctx, size_t index, struct vt_json_maker *params)
{
    const struct vt_import *im = ctx;
    struct vt_hash id;

    id_of_place(im, index, &id);
    vt_json_put_text(params, "sender", im->sender);
    vt_json_put_hash(params, "id", &id);
}

static int take_place(void *ctx, size_t index, const struct vt_json *answer)
{
    struct vt_import *im = ctx;
    struct vt_hash first;

    if (index < im->row_count) {
        return vt_import_take_entry(im, &im->places[index]->request_id, answer);
    }
    return vt_json_get_hash(answer, "value.tx", &first, NULL) == VT_OK
               ? vt_import_conflict(im, NULL, &first)
               : im->cli->exit_code;
}

/* The rows up to the claim are sent alone. Returns one of them of which nothing
 * is known although another machine has run a later place, or NULL. */
static const struct vt_import_row *find_skipped(const struct vt_import *im)
{
    const struct vt_import_row *unknown = NULL;

    for (size_t i = 0; i < im->row_count; i++) {
        const struct vt_import_row *row = im->places[i];
        const struct vt_attempt *a =
            vt_import_journal_find(&im->journal, &row->id);

        if (unknown != NULL) {
            if (a != NULL && !vt_hash_eq(&a->ran, &a->tx.id)) {
                return unknown;
            }
        } else if (vt_map_get(im->journal.by_row, row->id.b) == NULL) {
            unknown = row;
        } else if (row == im->claim) {
            break;
        }
    }
    return NULL;
}

/* A skipped row is looked up again, because another machine may have begun the
 * batch between the answers. If it still has no entry, that was forgotten. */
static int check_skipped(struct vt_import *im)
{
    const struct vt_import_row *row;

    while ((row = find_skipped(im)) != NULL) {
        SCOPED_JSON answer = NULL;

        if (vt_cli_query(im->cli, "ledger.request", &answer,
                         AS_TEXT("sender", im->sender),
                         AS_HASH("id", &row->request_id)) != 0 ||
            vt_import_take_entry(im, &row->request_id, answer) != 0) {
            return im->cli->exit_code;
        }
        if (find_skipped(im) == row) {
            return needs_journal(im);
        }
    }
    return 0;
}

/* A longer file may have paid one of these rows in a later place. Places are
 * sent in order, so then it has also used one within a window of the end. */
int vt_import_look_up_rows(struct vt_import *im)
{
    const struct vt_bulk places = {"ledger.request",
                                   im->row_count + VT_IMPORT_WINDOW, ask_place,
                                   take_place, im};
    const struct vt_attempt *a;

    /* The journal remembers for longer than the ledger. */
    for (size_t at = 0; (a = vt_import_journal_next(&im->journal, &at));) {
        const struct vt_import_row *row =
            vt_map_get(im->by_request, a->tx.request_id.b);

        if (a->state == VT_ATTEMPT_VOID ||
            a->tx.guard != VT_GUARD_REQUEST_KEY) {
            continue;
        }
        if (row == NULL || !vt_hash_eq(&row->id, &a->row)) {
            return vt_import_conflict(im, row, &a->ran);
        }
        if (vt_hash_eq(&a->ran, &a->tx.id) &&
            check_fingerprint(im, &a->tx) != 0) {
            return im->cli->exit_code;
        }
    }
    return vt_bulk_call(im->cli, &places) != 0 || check_skipped(im) != 0
               ? im->cli->exit_code
               : vt_import_check_claim(im);
}
