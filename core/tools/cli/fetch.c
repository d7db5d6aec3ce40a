/* SPDX-License-Identifier: Apache-2.0
 *
 * fetch.c - see fetch.h.
 */
#include "cli/fetch.h"

#include "cli/progress.h"

#include <inttypes.h>
#include <string.h>

#define PAGE_TXS 1000u
#define SMALL_PAGE_TXS 32u /* so many of the largest fit into one response */

static void make_params(struct vt_cli *cli, const struct vt_bulk *fetch,
                        size_t index, struct vt_json_maker *m)
{
    vt_cli_chain_params(cli, m);
    fetch->ask(fetch->ctx, index, m);
}

/* Returns the node's answers, or NULL. */
static struct vt_json *ask_batch(struct vt_cli *cli,
                                 const struct vt_bulk *fetch, size_t first,
                                 size_t count)
{
    struct vt_json *params[VT_CLIENT_BATCH_MAX] = {NULL};
    struct vt_json *answers = NULL;
    struct vt_client *client = NULL;
    int is_made = vt_cli_client(cli, &client) == 0;

    for (size_t i = 0; i < count && is_made; i++) {
        struct vt_json_maker m;

        make_params(cli, fetch, first + i, &m);
        is_made = vt_json_end(&m, &params[i]) == VT_OK;
    }
    if (is_made) {
        const vt_status status = vt_client_batch(client, fetch->method, params,
                                                 count, &answers, NULL);

        vt_cli_trace(cli, "%s %zu times %s: %s", vt_client_endpoint(client),
                     count, fetch->method, vt_status_text(status));
    }
    for (size_t i = 0; i < count; i++) {
        vt_json_free(params[i]);
    }
    return answers;
}

/* A call that fails in a batch is repeated alone. That gives the usual error,
 * and gets past the node's limits on the size and rate of requests. */
static int fetch_batch(struct vt_cli *cli, const struct vt_bulk *fetch,
                       size_t first, size_t count)
{
    const struct vt_json *results[VT_CLIENT_BATCH_MAX] = {NULL};
    struct vt_json *answers = ask_batch(cli, fetch, first, count);
    int code = 0;

    for (size_t i = 0; i < vt_json_count(answers); i++) {
        const struct vt_json *answer = vt_json_item(answers, i);
        const uint64_t id = vt_json_u64_or(answer, "id", count);

        if (id < count) {
            results[id] = vt_json_at(answer, "result");
        }
    }
    for (size_t i = 0; i < count && code == 0; i++) {
        struct vt_json *result = vt_json_hold(results[i]);
        struct vt_json_maker m;

        if (result == NULL) {
            make_params(cli, fetch, first + i, &m);
            result = vt_cli_ask(cli, fetch->method, &m);
        }
        code = fetch->take(fetch->ctx, first + i, result);
        vt_json_free(result);
    }
    vt_json_free(answers);
    return code;
}

int vt_bulk_call(struct vt_cli *cli, const struct vt_bulk *fetch)
{
    int code = 0;

    for (size_t at = 0; at < fetch->count && code == 0;
         at += VT_CLIENT_BATCH_MAX) {
        const size_t left = fetch->count - at;

        code = fetch_batch(cli, fetch, at,
                           left < VT_CLIENT_BATCH_MAX ? left
                                                      : VT_CLIENT_BATCH_MAX);
    }
    return code;
}

static struct vt_json *ask_page(struct vt_cli *cli, uint64_t height,
                                uint64_t first, uint64_t count)
{
    struct vt_json_maker m;

    vt_cli_chain_params(cli, &m);
    vt_json_put_u64(&m, "height", height);
    vt_json_put_bool(&m, "txs", 1);
    vt_json_put_u64(&m, "first", first);
    vt_json_put_u64(&m, "count", count);
    return vt_cli_ask(cli, "block.get", &m);
}

int vt_walk_block(const struct vt_walk *walk, uint64_t height)
{
    struct vt_cli *cli = walk->cli;
    int code = 0;

    for (uint64_t first = 0, total = 1; first < total && code == 0;) {
        struct vt_json *page = ask_page(cli, height, first, PAGE_TXS);
        size_t count;

        if (page == NULL && strcmp(cli->code, "busy") == 0) {
            vt_cli_forget_error(cli);
            page = ask_page(cli, height, first, SMALL_PAGE_TXS);
        }
        if (page == NULL) {
            return cli->exit_code;
        }
        total = vt_json_u64_or(page, "tx_count", 0);
        count = vt_json_count(vt_json_at(page, "txs"));
        if (count > 0) {
            code = walk->visit(walk->ctx, page, first);
        } else if (first < total) {
            code = vt_cli_fail(cli, VT_EXIT_FAILED, "not_found",
                               "the node does not list the transactions of "
                               "block %" PRIu64 "; ask a full node",
                               height);
        }
        first += count;
        vt_json_free(page);
    }
    return code;
}

/* Most blocks of a quiet chain are empty, so headers are fetched in batches. */
struct headers {
    const struct vt_walk *walk;
    uint64_t from;
};

static void ask_header(void *ctx, size_t index, struct vt_json_maker *params)
{
    const struct headers *h = ctx;

    vt_json_put_u64(params, "height", h->from + index);
    vt_json_put_u64(params, "count", 1);
}

static int take_header(void *ctx, size_t index, const struct vt_json *header)
{
    const struct headers *h = ctx;

    if (header == NULL) {
        return h->walk->cli->exit_code;
    }
    return vt_json_u64_or(header, "tx_count", 1) == 0
               ? 0
               : vt_walk_block(h->walk, h->from + index);
}

int vt_walk_blocks(const struct vt_walk *walk, uint64_t from, uint64_t to,
                   const int *is_done)
{
    struct headers h = {walk, from};
    struct vt_bulk fetch = {"block.get", 0, ask_header, take_header, &h};
    struct vt_progress progress;
    int code = 0;

    vt_progress_begin_logged(&progress, walk->cli, "reading", to + 1 - from,
                             "blocks");
    while (h.from <= to && code == 0 && (is_done == NULL || !*is_done)) {
        fetch.count = to - h.from < VT_CLIENT_BATCH_MAX
                          ? (size_t)(to - h.from) + 1
                          : VT_CLIENT_BATCH_MAX;
        code = vt_bulk_call(walk->cli, &fetch);
        h.from += fetch.count;
        vt_progress_update(&progress, h.from - from);
    }
    vt_progress_end(&progress);
    return code;
}
