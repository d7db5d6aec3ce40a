/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_create.c - backup create, from a running node or a stopped one.
 */
#include "cli/backup/commands.h"

#include "base/bytes.h"
#include "cli/backup/report.h"
#include "cli/backup/stopped.h"
#include "cli/backup/writer.h"
#include "cli/node.h"
#include "cli/progress.h"
#include "net/loop.h"
#include "wire/names.h"

#include <inttypes.h>

#define CALL_MS 60000u
#define BUSY_TRIES 600u
#define BUSY_PAUSE_MS 50u

struct creation {
    struct vt_cli *cli;
    struct vt_backup_writer writer;
    struct vt_json_maker answer;
    int has_begun;
    const char *node;
    /* The chain of a running node that is being read. */
    const char *chain;
    uint64_t session;
};

static vt_status add_chain(struct creation *c, const char *name,
                           struct vt_backup_chain *chain, struct vt_diff *diff,
                           struct vt_err *err)
{
    struct vt_progress progress;
    vt_status status = VT_OK;

    if (!c->has_begun) {
        c->has_begun = 1;
        status = vt_backup_begin(&c->writer, vt_cli_arg(c->cli, 0), c->node,
                                 (uint64_t)vt_clock_wall_ms(),
                                 vt_cli_flag(c->cli, "full"), err);
    }
    (void)snprintf(chain->name, sizeof chain->name, "%s", name);
    vt_progress_begin_logged(&progress, c->cli, name, 0, "bytes");
    diff->progress = vt_report_bytes;
    diff->ctx = &progress;
    if (status == VT_OK) {
        status = vt_backup_add(&c->writer, chain, diff, err);
    }
    diff->ctx = NULL;
    vt_progress_end(&progress);
    vt_json_put_object(
        &c->answer, NULL, AS_TEXT("name", name),
        AS_BOOL("hosted", chain->is_hosted), AS_NUMBER("height", diff->height),
        AS_NUMBER("bytes", diff->bytes), AS_NUMBER("changes", diff->changes));
    return status;
}

/* ---- a stopped node ------------------------------------------------------ */

static vt_status add_stopped(void *ctx, struct vt_stopped_chain *chain,
                             struct vt_err *err)
{
    SCOPED_BUF genesis = VT_BUF_INIT(VT_CHAIN_SHARED_MAX);
    struct vt_dump dump = {0};
    struct vt_diff diff = {.read = vt_diff_read_dump, .source = &dump};
    vt_status status = vt_chain_config_shared_file(chain->ini, &genesis, err);

    if (status == VT_OK) {
        chain->stores.is_dry_run = 1;
        status = vt_stores_open(&chain->stores, 0, VT_STORE_COUNT, err);
    }
    if (status == VT_OK) {
        status = vt_dump_begin(&dump, &chain->stores.set, err);
    }
    if (status == VT_OK) {
        struct vt_backup_chain about = {.is_hosted = chain->is_hosted,
                                        .genesis = vt_buf_view(&genesis)};

        status = add_chain(ctx, chain->name, &about, &diff, err);
    }
    vt_dump_end(&dump);
    return status;
}

static vt_status from_stopped(struct creation *c, struct vt_err *err)
{
    struct vt_stopped node;
    vt_status status =
        vt_stopped_open(c->cli, vt_cli_text(c->cli, "config"), &node, err);

    if (status == VT_OK) {
        c->node = node.config->name;
        status = vt_stopped_each(&node, add_stopped, c, err);
    }
    vt_stopped_close(&node);
    return status;
}

/* ---- a running node ------------------------------------------------------ */

/* Ends params. A failure is also set as the command's error. */
static vt_status call(struct creation *c, const char *method,
                      struct vt_json_maker *params, struct vt_json **out)
{
    SCOPED_JSON made = vt_cli_made(c->cli, params);
    int code = made == NULL;

    for (unsigned i = 1; made != NULL; i++) {
        vt_json_begin(params);
        vt_json_put_members(params, made);
        code = vt_cli_call(c->cli, method, params, CALL_MS, out);
        if (code == 0 || i == BUSY_TRIES || strcmp(c->cli->code, "busy") != 0) {
            break;
        }
        vt_cli_forget_error(c->cli);
        vt_sleep_ms(BUSY_PAUSE_MS);
    }
    return code == 0 ? VT_OK : VT_E_IO;
}

static void session_params(const struct creation *c, struct vt_json_maker *m)
{
    vt_cli_params(c->chain, m);
    vt_json_put_u64(m, "session", c->session);
}

static vt_status read_remote(void *source, uint32_t space, struct vt_view after,
                             struct vt_view guess, struct vt_buf *page,
                             struct vt_err *err)
{
    struct creation *c = source;
    struct vt_hash known;
    uint64_t len = 0;
    vt_status status;

    vt_hash_plain(guess.ptr, guess.len, &known);
    vt_buf_clear(page);
    do {
        const size_t offset = page->len;
        SCOPED_JSON answer = NULL;
        struct vt_json_maker m;

        session_params(c, &m);
        vt_json_put_u64(&m, "space", space);
        vt_json_put_hex(&m, "after_key", after);
        vt_json_put_u64(&m, "offset", offset);
        if (guess.len > 0) {
            vt_json_put_hash(&m, "known", &known);
        }
        status = call(c, "backup.read", &m, &answer);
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
    } while (status == VT_OK && page->len < len);
    return status;
}

/* The node would hold on to old records until the session expires. */
static void end_session(struct creation *c)
{
    struct vt_json *answer = NULL;
    struct vt_json_maker m;

    if (c->cli->exit_code == 0) {
        session_params(c, &m);
        (void)call(c, "backup.end", &m, &answer);
        vt_cli_forget_error(c->cli);
        vt_json_free(answer);
    }
}

static vt_status add_running(struct creation *c, struct vt_err *err)
{
    SCOPED_BUF genesis = VT_BUF_INIT(VT_CHAIN_SHARED_MAX);
    struct vt_diff diff = {.read = read_remote, .source = c};
    SCOPED_JSON answer = NULL;
    struct vt_json_maker m;
    vt_status status;

    vt_cli_params(c->chain, &m);
    status = call(c, "backup.begin", &m, &answer);
    if (status == VT_OK) {
        status = vt_json_get_u64(answer, "session", &c->session, err);
    }
    if (status == VT_OK) {
        status = vt_json_get_hex(answer, "genesis", &genesis, err);
    }
    if (status == VT_OK) {
        struct vt_backup_chain about = {
            .is_hosted = vt_json_bool_or(answer, "hosted", 0),
            .genesis = vt_buf_view(&genesis)};

        status = add_chain(c, c->chain, &about, &diff, err);
        end_session(c);
    }
    return status;
}

/* A backup of all chains must not silently lack one. */
static vt_status check_complete(const struct vt_json *node, struct vt_err *err)
{
    const struct vt_json *problems = vt_json_at(node, "problems");

    if (problems == NULL) {
        return vt_err_set(err, VT_E_DENIED,
                          "the node may hide chains from this client; use a "
                          "token with *:read+administer, or --chain");
    }
    VT_JSON_FOR (problem, problems) {
        if (vt_json_text_is(problem, "cause", "chain_closed")) {
            return vt_err_set(err, VT_E_STATE,
                              "a chain of the node is closed; see `vtchain "
                              "doctor`, or name another one with --chain");
        }
    }
    return VT_OK;
}

static vt_status from_running(struct creation *c, struct vt_err *err)
{
    SCOPED_JSON node = vt_cli_ask(c->cli, "node.status", NULL);
    const struct vt_json *chains = NULL;
    vt_status status = node == NULL
                           ? VT_E_IO
                           : vt_json_get_array(node, "chains", &chains, err);

    if (status == VT_OK && !vt_cli_given(c->cli, "chain")) {
        status = check_complete(node, err);
    }
    if (status == VT_OK && !vt_json_bool_or(node, "ready", 1)) {
        vt_cli_note(c->cli, "the node is not ready, so it may be behind or "
                            "lack a chain; see `vtchain status`");
    }
    for (size_t i = 0; status == VT_OK && i < vt_json_count(chains); i++) {
        c->node = vt_json_text_or(node, "name", "");
        c->chain = vt_json_text_or(vt_json_item(chains, i), "name", "");
        if (vt_chain_name_is_good(vt_view_str(c->chain)) &&
            vt_report_selects(c->cli, c->chain)) {
            status = add_running(c, err);
        }
    }
    return status == VT_OK && !c->has_begun
               ? vt_report_no_chain(c->cli, "the node", err)
               : status;
}

/* ---- the command --------------------------------------------------------- */

static void describe(struct creation *c, struct vt_json_maker *m)
{
    const struct vt_backup_writer *w = &c->writer;
    const uint64_t size = (uint64_t)ftello(w->file);
    char path[PATH_MAX];

    vt_backup_path(w->dir, w->number, path);
    vt_json_put_u64(m, "number", w->number);
    vt_report_put_text(m, "file", path);
    vt_json_put_bool(m, "full", w->base.count == 0);
    vt_json_put_u64(m, "bytes", size);
    vt_cli_note(c->cli,
                "wrote %s (%s, %" PRIu64 " bytes); it has no keys, "
                "certificates, node INI, tokens or hosted files",
                path, w->base.count == 0 ? "full" : "incremental", size);
}

int vt_cmd_backup_create(struct vt_cli *cli)
{
    static const struct vt_column columns[] = {{"CHAIN", "name", 0},
                                               {"HEIGHT", "height", 1},
                                               {"BYTES READ", "bytes", 1},
                                               {"CHANGES", "changes", 1}};
    struct creation c = {.cli = cli};
    struct vt_err err = VT_ERR_INIT;
    SCOPED_JSON rows = NULL;
    struct vt_json_maker m;
    vt_status status;

    vt_json_begin_array(&c.answer);
    status = vt_cli_given(cli, "config") ? from_stopped(&c, &err)
                                         : from_running(&c, &err);
    rows = vt_cli_made(cli, &c.answer);
    if (status == VT_OK) {
        status = vt_backup_commit(&c.writer, &err);
    }
    vt_json_begin(&m);
    if (status == VT_OK) {
        describe(&c, &m);
    }
    vt_json_open_array(&m, "chains");
    for (size_t i = 0; status == VT_OK && i < vt_json_count(rows); i++) {
        vt_json_put(&m, NULL, vt_json_item(rows, i));
    }
    if (c.has_begun) {
        vt_backup_fini(&c.writer);
    }
    return vt_report_end(cli, status, &err, &m, VT_COLUMNS(columns));
}
