/* SPDX-License-Identifier: Apache-2.0
 *
 * pruned.c - see pruned.h.
 */
#include "api/pruned.h"

#include "api/server.h"
#include "api/show.h"
#include "archive/history.h"

#include <inttypes.h>
#include <stdio.h>

#define MESSAGE_SIZE 480u
#define ERROR_MAX 65536u

void vt_api_retention(const struct vt_api_chain *chain,
                      struct vt_retention *out)
{
    *out = (struct vt_retention){0};
    if (chain->far == NULL) {
        vt_chain_retention(chain->chain, out);
    }
}

static int is_below(uint64_t height, uint64_t first)
{
    return height == VT_HEIGHT_UNKNOWN ? first > 0 : height < first;
}

int vt_api_is_pruned(const struct vt_api_chain *chain, uint64_t height)
{
    struct vt_retention r;

    vt_api_retention(chain, &r);
    return is_below(height, r.complete_from);
}

int vt_api_is_block_pruned(const struct vt_api_chain *chain, uint64_t height)
{
    struct vt_retention r;

    vt_api_retention(chain, &r);
    return is_below(height, r.first_height);
}

static uint64_t tx_height(const struct vt_tx_status *where)
{
    return where->where == VT_TX_FINAL ? where->height : VT_HEIGHT_UNKNOWN;
}

void vt_call_fail_lagging(struct vt_call *call, const char *what)
{
    vt_call_fail(call, VT_RPC_BUSY,
                 "this node cannot tell whether that %s exists, because it "
                 "may be behind the chain; ask another node or try later",
                 what);
}

int vt_call_fail_missing_tx(struct vt_call *call,
                            const struct vt_api_chain *chain, vt_status status,
                            const struct vt_tx_status *where, int is_absent)
{
    const int is_missing = status == VT_E_NOTFOUND ||
                           (status == VT_OK && where->where == VT_TX_UNKNOWN);

    if (is_missing && !is_absent && vt_api_is_pruned(chain, tx_height(where))) {
        vt_call_fail_pruned(call, chain, tx_height(where));
        return 1;
    }
    if (is_missing && where->may_lag) {
        vt_call_fail_lagging(call, "transaction");
        return 1;
    }
    return 0;
}

/* The archives that may have a height. */
static size_t find_archives(const struct vt_api_chain *chain, uint64_t height,
                            struct vt_archive_info out[VT_ARCHIVES_MAX])
{
    const size_t all = chain->far != NULL ? 0
                                          : vt_chain_archives(chain->chain, out,
                                                              VT_ARCHIVES_MAX);
    size_t count = 0;

    for (size_t i = 0; i < all; i++) {
        if (height == VT_HEIGHT_UNKNOWN ||
            (out[i].first_height <= height && height <= out[i].last_height)) {
            out[count++] = out[i];
        }
    }
    return count;
}

static void put_archives(struct vt_json_maker *m,
                         const struct vt_api_chain *chain, uint64_t height)
{
    struct vt_archive_info archives[VT_ARCHIVES_MAX];
    const size_t count = find_archives(chain, height, archives);

    vt_json_open_array(m, "archives");
    for (size_t i = 0; i < count; i++) {
        vt_json_open_object(m, NULL);
        vt_json_put_text(m, "name", archives[i].name);
        if (archives[i].api[0] == '\0') {
            vt_json_put_null(m, "api");
        } else {
            vt_json_put_text(m, "api", archives[i].api);
        }
        vt_show_u64(m, "first_height", archives[i].first_height);
        vt_show_u64(m, "last_height", archives[i].last_height);
        vt_json_close(m);
    }
    vt_json_close(m);
}

void vt_show_pruned(struct vt_json_maker *m, const struct vt_api_chain *chain,
                    uint64_t height)
{
    struct vt_retention r;

    vt_api_retention(chain, &r);
    vt_json_put_text(m, "chain", chain->name);
    if (height == VT_HEIGHT_UNKNOWN) {
        vt_json_put_null(m, "height");
    } else {
        vt_show_u64(m, "height", height);
    }
    vt_show_u64(m, "first_height", r.complete_from);
    put_archives(m, chain, height);
}

static void write_message(const struct vt_api_chain *chain, uint64_t height,
                          char out[MESSAGE_SIZE])
{
    struct vt_archive_info archives[VT_ARCHIVES_MAX];
    size_t count = find_archives(chain, height, archives);
    char what[64] = "this node does not have it, and may have pruned it";
    struct vt_retention r;

    vt_api_retention(chain, &r);
    while (count > 0 && archives[count - 1].api[0] == '\0') {
        count--;
    }
    if (height != VT_HEIGHT_UNKNOWN) {
        (void)snprintf(what, sizeof what,
                       "this node has pruned height %" PRIu64, height);
    }
    (void)snprintf(
        out, MESSAGE_SIZE,
        "%s: its history is complete from height %" PRIu64 "; ask %s%s", what,
        r.complete_from,
        count > 0 ? "the archive at " : "an archive or a node that retains all",
        count > 0 ? archives[count - 1].api : "");
}

void vt_call_fail_pruned(struct vt_call *call, const struct vt_api_chain *chain,
                         uint64_t height)
{
    char message[MESSAGE_SIZE];
    struct vt_json_maker m;

    write_message(chain, height, message);
    vt_call_begin_fail(call, &m, VT_RPC_PRUNED, message);
    vt_show_pruned(&m, chain, height);
    vt_call_end(call, &m);
}

void vt_http_answer_pruned(struct vt_http_call *http,
                           const struct vt_api_chain *chain, uint64_t height)
{
    struct vt_buf body = VT_BUF_INIT(ERROR_MAX);
    char message[MESSAGE_SIZE];
    struct vt_json_maker m;

    write_message(chain, height, message);
    vt_json_begin(&m);
    vt_json_put_i64(&m, "code", VT_RPC_PRUNED);
    vt_json_put_text(&m, "message", message);
    vt_json_open_object(&m, "data");
    vt_show_pruned(&m, chain, height);
    vt_json_close(&m);
    vt_show_line(&m, &body);
    vt_http_answer(http, 410, "application/json", &body);
    vt_buf_fini(&body);
}

static void put_backfill(struct vt_json_maker *m,
                         const struct vt_api_chain *chain)
{
    struct vt_history *history =
        chain->far == NULL ? vt_history_of(chain->chain) : NULL;
    struct vt_history_task tasks[VT_HISTORY_TASKS_MAX];
    const size_t count = history == NULL ? 0 : vt_history_tasks(history, tasks);

    vt_json_open_array(m, "backfill");
    for (size_t i = 0; i < count; i++) {
        vt_json_open_object(m, NULL);
        vt_json_put_text(m, "purpose", tasks[i].purpose);
        vt_json_put_text(m, "state", tasks[i].state);
        vt_show_u64(m, "first_height", tasks[i].first_height);
        vt_show_u64(m, "last_height", tasks[i].last_height);
        vt_show_u64(m, "height", tasks[i].height);
        vt_json_close(m);
    }
    vt_json_close(m);
}

void vt_show_retention(struct vt_json_maker *m,
                       const struct vt_api_chain *chain)
{
    struct vt_retention r;

    put_backfill(m, chain);
    vt_api_retention(chain, &r);
    if (!r.is_on && r.complete_from == 0) {
        vt_json_put_null(m, "retention");
        return;
    }
    vt_json_open_object(m, "retention");
    vt_show_u64(m, "complete_from", r.complete_from);
    vt_json_open_array(m, "ledgers");
    for (int k = 0; k < VT_LEDGER_COUNT; k++) {
        vt_json_open_object(m, NULL);
        vt_json_put_text(m, "name", vt_ledger_names[k]);
        vt_json_put_text(m, "retain", chain->config->retain_text[k]);
        vt_show_u64(m, "first_height", r.ledger_from[k]);
        vt_json_close(m);
    }
    vt_json_close(m);
    if (r.held_by[0] == '\0') {
        vt_json_put_null(m, "held");
    } else {
        vt_json_open_object(m, "held");
        vt_json_put_text(m, "by", r.held_by);
        vt_show_u64(m, "height", r.held_at);
        vt_json_close(m);
    }
    vt_show_u64(m, "archives_needed", chain->config->retain_archives);
    put_archives(m, chain, VT_HEIGHT_UNKNOWN);
    vt_json_close(m);
}
