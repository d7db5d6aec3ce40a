/* SPDX-License-Identifier: Apache-2.0
 *
 * batch.c - submits many transactions in binary batches. What a batch does not
 * bring into a mempool goes through sdk_deliver, which knows when to retry and
 * what a rejection proves.
 */
#include "client.h"

#include <stdio.h>

#define COUNT_MAX 1024u
#define BYTES_MAX ((size_t)512 << 10)
#define ANSWER_MAX ((size_t)1 << 20)
#define LENGTH_BYTES 4u

struct batch {
    struct vt_buf body;
    size_t count;
    uint8_t is_taken[COUNT_MAX];
    int may_be_held; /* by a node that did not say so */
};

/* Takes as many of the first transactions as fit, and at least one. */
static void fill(struct batch *b, vtc_tx *const *txs, size_t count,
                 vtc_error *error)
{
    for (; b->count < count && b->count < COUNT_MAX; b->count++) {
        const char *hex = vtc_tx_raw(txs[b->count]);
        SDK_BUF raw = VT_BUF_INIT(VT_TX_MAX);

        if (b->count > 0 &&
            b->body.len + LENGTH_BYTES + strlen(hex) / 2 > BYTES_MAX) {
            break;
        }
        if (sdk_parse_hex(hex, "a transaction", &raw, error)) {
            (void)sdk_check(vt_buf_put_var(&b->body, vt_buf_view(&raw)),
                            VTC_INPUT, NULL, error);
        }
    }
}

/* Returns whether the answer is well-formed, and only then takes it. */
static int read_answer(struct batch *b, const struct vt_buf *text)
{
    SDK_JSON answer = NULL;
    const struct vt_json *runs;
    uint8_t is_taken[COUNT_MAX];

    if (vt_json_parse(vt_buf_view(text), ANSWER_MAX, &answer, NULL) != VT_OK) {
        return 0;
    }
    runs = vt_json_at(answer, "refused");
    if (vt_json_u64_or(answer, "count", 0) != b->count ||
        !vt_json_is_array(runs)) {
        return 0;
    }
    memset(is_taken, 1, b->count);
    for (size_t i = 0; i < vt_json_count(runs); i++) {
        const struct vt_json *run = vt_json_item(runs, i);
        const uint64_t first = vt_json_u64_or(run, "index", b->count);
        const uint64_t count = vt_json_u64_or(run, "count", 0);

        if (first >= b->count || count == 0 || count > b->count - first) {
            return 0;
        }
        memset(is_taken + first, 0, (size_t)count);
    }
    memcpy(b->is_taken, is_taken, b->count);
    return 1;
}

/* A name that is not safe in a path is none that a chain can have. */
static int make_path(const char *chain, char *path, size_t size)
{
    static const char safe[] = "abcdefghijklmnopqrstuvwxyz0123456789_-";

    return chain[strspn(chain, safe)] == '\0' &&
           (size_t)snprintf(path, size, "/submit/%s", chain) < size;
}

static void offer(struct sdk_connection *c, void *context, vtc_error *error)
{
    struct batch *b = context;
    struct vt_err why = VT_ERR_INIT;
    SDK_BUF text = VT_BUF_INIT(ANSWER_MAX);
    char path[64];
    vt_status status;

    if (!make_path(c->client->chain, path, sizeof path)) {
        return;
    }
    status =
        vt_client_request(c->http, path, vt_buf_view(&b->body), &text, &why);
    if (status == VT_OK && vt_client_http_status(c->http) != 200) {
        status = vt_err_set(&why, VT_E_IO, "%s: HTTP %ld: %.200s",
                            c->node->args.endpoint,
                            vt_client_http_status(c->http), vt_buf_text(&text));
    } else if (status == VT_OK && !read_answer(b, &text)) {
        status = vt_err_set(&why, VT_E_CORRUPT,
                            "%s: the answer to a batch is malformed",
                            c->node->args.endpoint);
    }
    if (status != VT_OK) {
        sdk_fail_request(c, status, &why, error);
    }
    /* The node may lack the route. If it is more, tx.submit will tell. */
    if (error->kind == VTC_ACCESS) {
        *error = (vtc_error){0};
    }
    /* An answer is only to the last copy that libcurl has sent. */
    b->may_be_held |= vt_client_send_count(c->http) > (sdk_ok(error) ? 1u : 0u);
}

/* Nothing is sent after a failure, because each step would wait for the timeout
 * again. */
static void settle(vtc_tx *tx, vtc_error *failure, vtc_error *result)
{
    if (sdk_ok(failure)) {
        vt_json_free(sdk_deliver(tx, "received", 0, result));
        if (result->kind != VTC_REJECTED) {
            *failure = *result;
        }
    } else if (tx->may_be_held) {
        *result = *failure;
        sdk_fail_unknown(tx, result);
    } else {
        sdk_fail(result, VTC_UNAVAILABLE, "not submitted after a failure: %s",
                 failure->message);
    }
}

static void deliver_many(vtc_client *client, vtc_tx *const *txs, size_t count,
                         vtc_error *results)
{
    vtc_error failure = {0};

    for (size_t at = 0; at < count;) {
        struct batch b = {.body = VT_BUF_INIT(BYTES_MAX)};

        fill(&b, txs + at, count - at, &failure);
        sdk_run(client, SDK_ANY, 0, offer, &b, &failure);
        vt_buf_fini(&b.body);
        for (size_t i = 0; i < b.count; i++, at++) {
            results[at] = (vtc_error){0};
            txs[at]->may_be_held = b.may_be_held;
            if (!b.is_taken[i]) {
                settle(txs[at], &failure, &results[at]);
            }
        }
    }
}

void vtc_submit_many(vtc_client *client, const char *const *raws, size_t count,
                     vtc_error *results, vtc_error *error)
{
    vtc_tx **txs;

    if (!sdk_given(client, "the client", error) || count == 0 ||
        !sdk_given(raws, "the list of transactions", error) ||
        !sdk_given(results, "the list of results", error)) {
        return;
    }
    txs = (vtc_tx **)vt_alloc_array(count, sizeof(vtc_tx *));
    if (txs == NULL) {
        sdk_fail_status(error, VTC_SYSTEM, VT_E_NOMEM, NULL);
        return;
    }
    for (size_t i = 0; i < count; i++) {
        txs[i] = vtc_tx_restore(client, raws[i], error);
    }
    if (sdk_ok(error)) {
        deliver_many(client, txs, count, results);
    }
    for (size_t i = 0; i < count; i++) {
        vtc_tx_free(txs[i]);
    }
    vt_free((void *)txs);
}
