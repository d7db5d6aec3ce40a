/* SPDX-License-Identifier: Apache-2.0
 *
 * submit_batch.c - gives all transactions of a request to the chain in one job,
 * and answers when each has its verdict.
 */
#include "api/submit_batch.h"

#include "base/alloc.h"
#include "base/bytes.h"

#include <stdio.h>

#define PREFIX "/submit/"
#define ANSWER_MAX (1u << 20)
#define RATE_LIMIT UINT32_MAX /* no code of a transaction */

struct verdict {
    struct batch *batch;
    uint32_t code;
};

struct batch {
    struct vt_hop hop;
    struct vt_http_call *http;
    uint8_t *body; /* a copy, because the client may leave meanwhile */
    size_t body_len;
    uint32_t count;
    uint32_t allowed; /* The first so many are within the rate limit. */
    uint32_t waiting;
    int has_run;
    struct verdict *verdicts;
};

uint32_t vt_submit_batch_count(struct vt_view body)
{
    uint32_t count = 0;
    struct vt_rd rd;

    vt_rd_init(&rd, body);
    for (; rd.left > 0 && !rd.failed && count <= VT_SUBMIT_BATCH_MAX; count++) {
        (void)vt_rd_var(&rd, VT_TX_MAX);
    }
    return rd.failed || count > VT_SUBMIT_BATCH_MAX ? 0 : count;
}

/* ---- on the chain's thread ----------------------------------------------- */

static void on_verdict(void *ctx, const struct vt_hash *id, uint32_t code,
                       const char *text)
{
    struct verdict *verdict = ctx;

    (void)id;
    (void)text;
    verdict->code = code == VT_TX_POOL_KNOWN ? VT_TX_DONE : code;
    if (--verdict->batch->waiting == 0) {
        vt_hop_return(&verdict->batch->hop);
    }
}

static int submit_all(struct vt_hop *hop)
{
    struct batch *b = (struct batch *)hop;
    struct vt_rd rd;

    b->has_run = 1;
    /* One more, so that early verdicts do not return the job during the loop.
     */
    b->waiting = b->allowed + 1;
    vt_rd_init(&rd, vt_view_of(b->body, b->body_len));
    for (uint32_t i = 0; i < b->allowed; i++) {
        b->verdicts[i].batch = b;
        vt_chain_submit(hop->chain->chain, vt_rd_var(&rd, VT_TX_MAX),
                        on_verdict, &b->verdicts[i]);
    }
    return --b->waiting == 0;
}

/* ---- on the loop --------------------------------------------------------- */

static uint32_t code_at(const struct batch *b, uint32_t index)
{
    return index < b->allowed ? b->verdicts[index].code : RATE_LIMIT;
}

/* Neighbours with one code share an entry, so that a full node spends next to
 * nothing on its answer. Returns how many they are. */
static uint32_t put_run(struct vt_json_maker *m, const struct batch *b,
                        uint32_t first)
{
    const uint32_t code = code_at(b, first);
    uint32_t count = 1;

    while (first + count < b->count && code_at(b, first + count) == code) {
        count++;
    }
    if (code != VT_TX_DONE) {
        vt_json_open_object(m, NULL);
        vt_json_put_u64(m, "index", first);
        vt_json_put_u64(m, "count", count);
        vt_json_put_text(m, "code",
                         code == RATE_LIMIT ? "rate_limit"
                                            : vt_tx_code_name(code));
        vt_json_put_text(
            m, "text",
            code == RATE_LIMIT
                ? "the rate limit is exceeded; try again in a second"
                : vt_tx_code_text(code));
        vt_json_close(m);
    }
    return count;
}

static vt_status print_verdicts(const struct batch *b, struct vt_buf *out)
{
    struct vt_json *json = NULL;
    struct vt_json_maker m;
    vt_status status;

    vt_json_begin(&m);
    vt_json_put_u64(&m, "count", b->count);
    vt_json_open_array(&m, "refused");
    for (uint32_t i = 0; i < b->count;) {
        i += put_run(&m, b, i);
    }
    vt_json_close(&m);
    status = vt_json_end(&m, &json);
    status = status == VT_OK ? vt_json_print(json, 0, out) : status;
    vt_json_free(json);
    return status;
}

/* It runs in every case, also if the job never reached the chain. */
static void answer(struct vt_hop *hop)
{
    struct batch *b = (struct batch *)hop;
    struct vt_buf text = VT_BUF_INIT(ANSWER_MAX);

    if (b->has_run && print_verdicts(b, &text) == VT_OK) {
        vt_http_answer(b->http, 200, "application/json", &text);
    } else {
        vt_http_answer_text(b->http, 503,
                            "the node is busy; send the same again");
    }
    vt_buf_fini(&text);
    vt_free(b->verdicts);
    vt_free(b->body);
}

/* Returns 1 if it has answered the call with a refusal. */
static int refuses(struct vt_http_call *http, const struct vt_caller *caller,
                   const char *name, struct vt_api_chain *chain, uint32_t count)
{
    const uint32_t rights = vt_caller_rights(caller, name);
    const int is_missing = chain == NULL || rights == 0;

    if (vt_http_method(http) != VT_HTTP_POST) {
        vt_http_answer_text(http, 405, "this path is for POST");
    } else if (is_missing && vt_caller_meets_outage(caller, name)) {
        vt_http_answer_text(http, 503, "the chain " VT_CHAIN_OUTAGE_TEXT);
    } else if (is_missing) {
        vt_http_answer_text(http, 404, "this node has no chain of that name");
    } else if ((rights & VT_RIGHT_SUBMIT) == 0) {
        vt_http_answer_text(http, 403,
                            "this needs the right submit on the chain");
    } else if (chain->route.runner == NULL) {
        /* As a release without this route does. */
        vt_http_answer_text(http, 404,
                            "a light node takes no batches; use tx.submit");
    } else if (count == 0) {
        vt_http_answer_text(http, 400,
                            "the body must be 1 to 1024 transactions, each "
                            "behind its length in 4 bytes, little-endian");
    } else if (vt_api_is_halted(chain)) {
        vt_http_answer_text(http, 503,
                            "the chain is halted; chain.status says why");
    } else {
        return 0;
    }
    return 1;
}

static void send_job(struct vt_api_node *node, const struct vt_caller *caller,
                     struct batch *job, struct vt_view body)
{
    /* The request itself has paid for the first transaction. */
    job->allowed = 1;
    while (job->allowed < job->count && vt_auth_charge(caller)) {
        job->allowed++;
    }
    if (vt_http_has_share(job->http, node->submit_batches,
                          VT_SUBMIT_BATCHES_MAX)) {
        job->body = vt_memdup(body.ptr, body.len);
        job->body_len = body.len;
        job->verdicts = vt_alloc_array(job->count, sizeof *job->verdicts);
    }
    if (job->body == NULL || job->verdicts == NULL) {
        answer(&job->hop);
    } else {
        (void)vt_hop_send(&job->hop.chain->route, &job->hop, sizeof *job);
    }
}

int vt_submit_batch_on_call(struct vt_api_node *node,
                            const struct vt_caller *caller,
                            struct vt_http_call *http)
{
    const struct vt_view path = vt_http_path(http);
    const size_t skip = strlen(PREFIX);
    struct batch job = {.hop = {.ask = submit_all,
                                .release = answer,
                                .counter = &node->submit_batches},
                        .http = http};
    char name[40]; /* longer than any chain's name, so a cut one matches none */
    struct vt_view body;

    if (path.len < skip || memcmp(path.ptr, PREFIX, skip) != 0) {
        return 0;
    }
    (void)snprintf(name, sizeof name, "%.*s", (int)(path.len - skip),
                   path.ptr + skip);
    body = vt_http_body(http);
    job.hop.chain = vt_api_chain_find(node, name);
    job.count = vt_submit_batch_count(body);
    if (!refuses(http, caller, name, job.hop.chain, job.count)) {
        send_job(node, caller, &job, body);
    }
    return 1;
}
