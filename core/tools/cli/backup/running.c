/* SPDX-License-Identifier: Apache-2.0
 *
 * running.c - see running.h.
 */
#include "cli/backup/running.h"

#include "api/client.h"
#include "base/bytes.h"
#include "cli/backup/report.h"
#include "cli/node.h"
#include "net/loop.h"
#include "wire/names.h"

#include <inttypes.h>

#define CALL_MS 60000U
#define BUSY_TRIES 600U
#define BUSY_PAUSE_MS 50U
#define LAG_PAUSE_MS 100U
#define NS_PER_S UINT64_C(1000000000)
#define REFRESH_NS (VT_DUMP_IDLE_S / 5 * NS_PER_S)
#define NOTE_NS (5 * NS_PER_S)
#define ALL_PAIRS_MAX 64u /* chains */

/* Ends params. A failure is also set as the command's error. */
static vt_status call(struct vt_cli *cli, const char *method,
                      struct vt_json_maker *params, struct vt_json **out)
{
    SCOPED_JSON made = vt_cli_made(cli, params);
    int code = made == NULL;

    for (unsigned i = 1; made != NULL; i++) {
        vt_json_begin(params);
        vt_json_put_members(params, made);
        code = vt_cli_call(cli, method, params, CALL_MS, out);
        if (code == 0 || i == BUSY_TRIES || strcmp(cli->code, "busy") != 0) {
            break;
        }
        vt_cli_forget_error(cli);
        vt_sleep_ms(BUSY_PAUSE_MS);
    }
    return code == 0 ? VT_OK : VT_E_IO;
}

/* ---- beginning sessions -------------------------------------------------- */

/* Whether `chain` is asked what it relies on in `other`. Only older rules let
 * one subchain rely on another, and all pairs of many would be too many. The
 * check of the finished backup still compares them. */
static int is_compared(const struct vt_running_chain *chain,
                       const struct vt_running_chain *other)
{
    return chain->node->count <= ALL_PAIRS_MAX || !chain->is_subchain ||
           !other->is_subchain;
}

static void begin_params(const struct vt_running_chain *chain,
                         struct vt_json_maker *m)
{
    const struct vt_running *node = chain->node;
    struct vt_hash ids[VT_CHAINS_MAX] = {0};
    size_t count = 0;

    for (size_t i = 0; i < node->count; i++) {
        if (is_compared(chain, &node->chains[i])) {
            ids[count++] = node->chains[i].id;
        }
    }
    vt_cli_params(chain->name, m);
    if (node->has_files) {
        vt_json_put_hex(m, "others", vt_view_of(ids, count * sizeof *ids));
    }
}

static void set_session(struct vt_running_chain *chain, struct vt_json *session)
{
    vt_json_free(chain->session);
    chain->session = session;
    chain->is_stale = 0;
}

static vt_status begin_one(struct vt_running_chain *chain)
{
    struct vt_json *session = NULL;
    struct vt_json_maker m;
    vt_status status;

    begin_params(chain, &m);
    status = call(chain->node->cli, "backup.begin", &m, &session);
    set_session(chain, session);
    return status;
}

/* One request reaches all chains at nearly the same moment, however far away
 * the node is. What fails here is repeated alone, which explains it, and so is
 * what does not fit. */
static void begin_together(struct vt_running *node, struct vt_client *client)
{
    struct vt_running_chain *asked[VT_CLIENT_BATCH_MAX] = {0};
    struct vt_json *params[VT_CLIENT_BATCH_MAX] = {0};
    SCOPED_JSON answers = NULL;
    struct vt_json_maker m;
    size_t count = 0;

    for (size_t i = 0; i < node->count && count < VT_CLIENT_BATCH_MAX; i++) {
        if (node->chains[i].is_stale) {
            asked[count] = &node->chains[i];
            begin_params(asked[count], &m);
            count += vt_json_end(&m, &params[count]) == VT_OK;
        }
    }
    if (count > 1) {
        (void)vt_client_batch(client, "backup.begin", params, count, &answers,
                              NULL);
    }
    VT_JSON_FOR (answer, answers) {
        const uint64_t id = vt_json_u64_or(answer, "id", count);

        if (id < count && vt_json_at(answer, "result") != NULL) {
            set_session(asked[id], vt_json_hold(vt_json_at(answer, "result")));
        }
    }
    for (size_t i = 0; i < count; i++) {
        vt_json_free(params[i]);
    }
}

static vt_status begin_stale(struct vt_running *node)
{
    struct vt_client *client = NULL;
    vt_status status = vt_cli_client(node->cli, &client) == 0 ? VT_OK : VT_E_IO;

    if (status == VT_OK) {
        begin_together(node, client);
    }
    for (size_t i = 0; i < node->count && status == VT_OK; i++) {
        if (node->chains[i].is_stale) {
            status = begin_one(&node->chains[i]);
        }
    }
    return status;
}

/* A height that is too large for a JSON number is one that no chain has. */
static uint64_t height_at(const struct vt_json *json, const char *key)
{
    return vt_json_u64_or(json, key, json == NULL ? 0 : UINT64_MAX);
}

/* Marks the chains that lack a block which another one relies on, and returns
 * VT_E_STATE if there are any. Only those get a new session, so that they need
 * not catch up with a height that keeps rising. */
static vt_status find_lagging(struct vt_running *node, struct vt_err *err)
{
    vt_status status = VT_OK;

    for (size_t i = 0; i < node->count; i++) {
        const struct vt_json *list =
            vt_json_at(node->chains[i].session, "relies_on");

        for (size_t k = 0, at = 0; k < node->count && list != NULL; k++) {
            struct vt_running_chain *other = &node->chains[k];
            const struct vt_json *item = is_compared(&node->chains[i], other)
                                             ? vt_json_item(list, at++)
                                             : NULL;
            const uint64_t height = height_at(other->session, "height");
            uint64_t needed = height_at(item, "attested");
            const uint64_t anchored = height_at(item, "anchored");

            if (anchored > height_at(other->session, "head_height")) {
                needed = anchored > needed ? anchored : needed;
            }
            if (needed > height) {
                other->is_stale = 1;
                status = vt_err_set(err, VT_E_STATE,
                                    "%s relies on block %" PRIu64 " of %s, "
                                    "which is at %" PRIu64 " on this node",
                                    node->chains[i].name, needed, other->name,
                                    height);
            }
        }
    }
    return status;
}

vt_status vt_running_pin(struct vt_running *node, struct vt_err *err)
{
    const uint64_t start_ns = vt_clock_mono_ns();
    const uint64_t end_ns = start_ns + vt_cli_u64(node->cli, "timeout");
    uint64_t note_ns = start_ns + NS_PER_S;

    for (size_t i = 0; i < node->count; i++) {
        node->chains[i].is_stale = 1;
    }
    for (node->refreshed_ns = start_ns; begin_stale(node) == VT_OK;) {
        struct vt_err lag = VT_ERR_INIT;
        const uint64_t now_ns = vt_clock_mono_ns();

        if (find_lagging(node, &lag) == VT_OK) {
            return VT_OK;
        }
        if (now_ns >= end_ns) {
            return vt_err_set(err, VT_E_STATE,
                              "the chains are inconsistent: %s", lag.text);
        }
        if (now_ns >= note_ns) {
            vt_cli_note(node->cli, "waiting, because %s", lag.text);
            note_ns = now_ns + NOTE_NS;
        }
        vt_sleep_ms(LAG_PAUSE_MS);
    }
    return VT_E_IO;
}

/* ---- reading ------------------------------------------------------------- */

static void session_params(const struct vt_running_chain *chain,
                           struct vt_json_maker *m)
{
    vt_cli_params(chain->name, m);
    vt_json_put_u64(m, "session", vt_json_u64_or(chain->session, "session", 0));
}

/* A read beyond the end of the last page costs the node nothing. */
static vt_status keep_alive(struct vt_running *node)
{
    vt_status status = VT_OK;

    if (vt_clock_mono_ns() - node->refreshed_ns < REFRESH_NS) {
        return VT_OK;
    }
    node->refreshed_ns = vt_clock_mono_ns();
    for (size_t i = 0; i < node->count && status == VT_OK; i++) {
        SCOPED_JSON answer = NULL;
        struct vt_json_maker m;

        if (node->chains[i].session != NULL) {
            session_params(&node->chains[i], &m);
            vt_json_put_u64(&m, "space", 0);
            vt_json_put_u64(&m, "offset", VT_DUMP_PAGE_MAX);
            status = call(node->cli, "backup.read", &m, &answer);
        }
    }
    return status;
}

vt_status vt_running_read(void *source, uint32_t space, struct vt_view after,
                          struct vt_view guess, struct vt_buf *page,
                          struct vt_err *err)
{
    const struct vt_running_chain *chain = source;
    vt_status status = keep_alive(chain->node);
    struct vt_hash known;
    uint64_t len = 1;

    vt_hash_plain(guess.ptr, guess.len, &known);
    vt_buf_clear(page);
    while (status == VT_OK && page->len < len) {
        const size_t offset = page->len;
        SCOPED_JSON answer = NULL;
        struct vt_json_maker m;

        session_params(chain, &m);
        vt_json_put_u64(&m, "space", space);
        vt_json_put_hex(&m, "after_key", after);
        vt_json_put_u64(&m, "offset", offset);
        if (guess.len > 0) {
            vt_json_put_hash(&m, "known", &known);
        }
        status = call(chain->node->cli, "backup.read", &m, &answer);
        if (status == VT_OK) {
            status = vt_json_get_u64(answer, "bytes", &len, err);
        }
        if (status == VT_OK) {
            status = vt_json_bool_or(answer, "known", 0)
                         ? vt_buf_put(page, guess.ptr, guess.len)
                         : vt_json_get_hex(answer, "data", page, err);
        }
        if (status == VT_OK && page->len != len &&
            (page->len == offset || page->len > len)) {
            status = vt_err_set(err, VT_E_CORRUPT,
                                "the node sent a page of the wrong length");
        }
    }
    return status;
}

vt_status vt_running_read_node(void *source, uint32_t space,
                               struct vt_view after, struct vt_view guess,
                               struct vt_buf *page, struct vt_err *err)
{
    (void)space;
    return vt_running_read(source, VT_DUMP_NODE_FILES, after, guess, page, err);
}

void vt_running_end(struct vt_running_chain *chain)
{
    struct vt_cli *cli = chain->node->cli;
    SCOPED_JSON answer = NULL;
    struct vt_json_maker m;

    if (chain->session != NULL && cli->exit_code == 0) {
        session_params(chain, &m);
        (void)call(cli, "backup.end", &m, &answer);
        vt_cli_forget_error(cli);
    }
    set_session(chain, NULL);
}

/* ---- the node ------------------------------------------------------------ */

/* A backup of all chains must not silently lack one. */
static vt_status check_complete(const struct vt_json *node, struct vt_err *err)
{
    if (vt_json_at(node, "problems") == NULL) {
        return vt_err_set(err, VT_E_DENIED,
                          "the node may hide chains from this client; use a "
                          "token with *:read+administer, or --chain");
    }
    if (!vt_json_bool_or(node, "chains_complete", 1)) {
        return vt_err_set(err, VT_E_STATE,
                          "a chain of the node is closed; see `vtchain "
                          "doctor`, or name another one with --chain");
    }
    return VT_OK;
}

static vt_status find_chains(struct vt_running *node, struct vt_err *err)
{
    const struct vt_json *chains = NULL;
    vt_status status = vt_json_get_array(node->status, "chains", &chains, err);

    VT_JSON_FOR (item, chains) {
        const char *name = vt_json_text_or(item, "name", "");

        if (status == VT_OK && node->count < VT_CHAINS_MAX &&
            vt_chain_name_is_good(vt_view_str(name)) &&
            vt_report_selects(node->cli, name)) {
            struct vt_running_chain *chain = &node->chains[node->count++];

            *chain = (struct vt_running_chain){.node = node, .name = name};
            chain->is_subchain = vt_json_text_or(item, "parent", "")[0] != '\0';
            status = vt_json_get_hash(item, "id", &chain->id, err);
        }
    }
    return status;
}

vt_status vt_running_open(struct vt_cli *cli, struct vt_running *out,
                          struct vt_err *err)
{
    vt_status status;

    *out = (struct vt_running){.cli = cli,
                               .status = vt_cli_ask(cli, "node.status", NULL),
                               .refreshed_ns = vt_clock_mono_ns()};
    status = out->status == NULL ? VT_E_IO : find_chains(out, err);
    if (status == VT_OK && !vt_cli_given(cli, "chain")) {
        status = check_complete(out->status, err);
    }
    if (status != VT_OK || out->count == 0) {
        return status != VT_OK ? status
                               : vt_report_no_chain(cli, "the node", err);
    }
    if (!vt_json_bool_or(out->status, "ready", 1)) {
        vt_cli_note(cli, "the node is not ready, so it may be behind or "
                         "lack a chain; see `vtchain status`");
    }
    out->name = vt_json_text_or(out->status, "name", "");
    status = begin_one(&out->chains[0]);
    out->has_files = vt_json_at(out->chains[0].session, "relies_on") != NULL;
    return status;
}

int vt_running_has_new_chain(const struct vt_running *node)
{
    SCOPED_JSON now = vt_cli_ask(node->cli, "chain.list", NULL);
    const struct vt_json *before = vt_json_at(node->status, "chains");

    VT_JSON_FOR (item, now) {
        const char *name = vt_json_text_or(item, "name", "");

        if (vt_report_selects(node->cli, name) &&
            vt_json_named(before, name) == NULL) {
            return 1;
        }
    }
    return 0;
}

void vt_running_close(struct vt_running *node)
{
    for (size_t i = 0; i < node->count; i++) {
        vt_running_end(&node->chains[i]);
    }
    vt_json_free(node->status);
}
