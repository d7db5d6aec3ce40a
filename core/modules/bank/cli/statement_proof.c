/* SPDX-License-Identifier: Apache-2.0
 *
 * statement_proof.c - see statement_proof.h. A proof has the postings of the
 * period, and the nearest one on each side, which fix its two balances.
 */
#include "modules/bank/cli/statement_proof.h"

#include "cli/node.h"
#include "cli/progress.h"
#include "cli/scoped.h"
#include "cli/tx_proof.h"
#include "net/loop.h"

#include <inttypes.h>
#include <string.h>

#define POLL_MS 100u
#define PAGE_POSTINGS 100u

static uint64_t number_at(const struct vt_json *json, const char *path)
{
    return vt_json_u64_or(json, path, 0);
}

int vt_statement_anchor(struct vt_cli *cli, const struct vt_hash *asset,
                        int64_t to_ms, struct vt_json **out)
{
    const uint64_t end_ns = vt_clock_mono_ns() + vt_cli_u64(cli, "timeout");
    const char *address = vt_cli_arg(cli, 0);
    SCOPED_JSON newest = NULL;
    int code =
        vt_cli_query(cli, "account.statement", &newest,
                     AS_TEXT("address", address), AS_HASH("asset", asset),
                     AS_NUMBER(to_ms < 0 ? NULL : "to_ms", (uint64_t)to_ms),
                     AS_BOOL("newest_first", 1), AS_NUMBER("count", 1));
    /* A state is proven by the next block, which an idle chain makes only after
     * a transaction. */
    const uint64_t awaited =
        vt_json_text_is(newest, "entries[0].origin", "transaction")
            ? number_at(newest, "entries[0].height")
            : 0;

    while (code == 0 &&
           (code = vt_cli_query(cli, "account.anchor", out,
                                AS_TEXT("address", address),
                                AS_HASH("asset", asset))) == 0 &&
           number_at(*out, "height") < awaited && vt_clock_mono_ns() < end_ns) {
        vt_json_free(*out);
        vt_sleep_ms(POLL_MS);
    }
    return code == 0 && number_at(*out, "height") < awaited
               ? vt_cli_check_unproven(cli)
               : code;
}

struct proving {
    struct vt_cli *cli;
    const struct vt_json *statement, *anchor;
    struct vt_json_maker blocks;
    /* The proofs so far reach to before this posting of this block. */
    uint64_t height, next_number;
};

#define SUBJECT(p)                                                             \
    AS_JSON("address", vt_json_at((p)->statement, "address")),                 \
        AS_JSON("asset", vt_json_at((p)->statement, "asset"))

static int is_committed(const struct proving *p, const struct vt_json *entry)
{
    return number_at(entry, "height") >= number_at(p->anchor, "first_height");
}

/* Proves an entry, and with it up to `count` - 1 further ones of its block. */
static int prove_entry(struct proving *p, const struct vt_json *entry,
                       uint64_t count)
{
    const uint64_t height = number_at(entry, "height");
    const uint64_t number = number_at(entry, "number");
    const struct vt_json *postings;
    SCOPED_JSON block = NULL;

    if (height == p->height && number < p->next_number) {
        return 0;
    }
    if (vt_cli_query(p->cli, "account.prove_postings", &block, SUBJECT(p),
                     AS_NUMBER("height", height),
                     AS_NUMBER("leaves", number_at(p->anchor, "leaves")),
                     AS_NUMBER("first", number),
                     AS_NUMBER("count", count)) != 0) {
        return p->cli->exit_code;
    }
    postings = vt_json_at(block, "postings");
    p->height = height;
    p->next_number =
        number_at(vt_json_item(postings, vt_json_count(postings) - 1),
                  "number") +
        1;
    vt_json_put(&p->blocks, NULL, block);
    return 0;
}

/* The earliest period with a proof begins after the first committed entry. */
static int refuse_pruned(const struct proving *p)
{
    const struct vt_json *entries = vt_json_at(p->statement, "entries");
    char cure[200] =
        "prove only the balance, with `vtchain account show --proof`, "
        "or a period that begins after the account's next credit or debit";

    for (size_t i = vt_json_count(entries);
         i-- > 0 && is_committed(p, vt_json_item(entries, i));) {
        (void)snprintf(cure, sizeof cure, "begin with --from %" PRIu64,
                       number_at(vt_json_item(entries, i), "time_ms") + 1);
    }
    return vt_cli_fail(
        p->cli, VT_EXIT_FAILED, "no_proof",
        "the opening balance has no proof, because that needs the account's "
        "entries before the period, and this node has pruned them; name a "
        "coordinator that retains more with --node, or %s",
        cure);
}

/* Without an earlier entry under rule version 3, the numbers begin at 1. */
static int prove_opening(struct proving *p)
{
    const struct vt_json *before;
    SCOPED_JSON page = NULL;

    if (vt_cli_query(p->cli, "account.statement", &page, SUBJECT(p),
                     AS_NUMBER("to_ms", number_at(p->statement, "from_ms")),
                     AS_BOOL("newest_first", 1), AS_NUMBER("count", 1)) != 0) {
        return p->cli->exit_code;
    }
    before = vt_json_at(page, "entries[0]");
    if (before != NULL) {
        return is_committed(p, before) ? prove_entry(p, before, 1) : 0;
    }
    return number_at(page, "complete_from") >
                   number_at(p->anchor, "first_height")
               ? refuse_pruned(p)
               : 0;
}

static int prove_entries(struct proving *p)
{
    const struct vt_json *entries = vt_json_at(p->statement, "entries");
    struct vt_progress progress;
    int code = 0;

    vt_progress_begin(&progress, p->cli, "proving", vt_json_count(entries),
                      "entries");
    for (size_t i = 0; i < vt_json_count(entries) && code == 0; i++) {
        code = prove_entry(p, vt_json_item(entries, i), PAGE_POSTINGS);
        vt_progress_update(&progress, i + 1);
    }
    vt_progress_end(&progress);
    return code;
}

/* Without a later entry, the anchor proves the closing balance. */
static int prove_closing(struct proving *p)
{
    const struct vt_json *after;
    SCOPED_JSON page = NULL;

    if (vt_cli_query(p->cli, "account.statement", &page, SUBJECT(p),
                     AS_NUMBER("from_ms", number_at(p->statement, "to_ms")),
                     AS_NUMBER("count", 1)) != 0) {
        return p->cli->exit_code;
    }
    after = vt_json_at(page, "entries[0]");
    if (after == NULL ||
        number_at(after, "height") > number_at(p->anchor, "height")) {
        return 0;
    }
    return prove_entry(p, after, 1);
}

/* The node knows more about the asset than the file proves, so the file names
 * it as the anchor does. `object` is the statement or one of its entries. */
static void put_provable(struct vt_json_maker *m, const struct proving *p,
                         const struct vt_json *object)
{
    const struct vt_json *label = vt_json_at(p->anchor, "label");
    const struct vt_json *origin = vt_json_at(p->anchor, "origin_chain");

    for (size_t i = 0; i < vt_json_count(object); i++) {
        const char *name;
        const struct vt_json *value = vt_json_member(object, i, &name);

        if (strcmp(name, "symbol") == 0) {
            vt_json_put(m, name, vt_json_at(p->anchor, name));
            if (label != NULL) {
                vt_json_put(m, "label", label);
            }
            if (origin != NULL) {
                vt_json_put(m, "origin_chain", origin);
            }
        } else if (strcmp(name, "complete_from") != 0 &&
                   strcmp(name, "entries") != 0 && strcmp(name, "label") != 0 &&
                   strcmp(name, "origin_chain") != 0 &&
                   strcmp(name, "origin_closed") != 0) {
            vt_json_put(m, name, value);
        }
    }
}

static struct vt_json *make_file(const struct proving *p,
                                 const struct vt_json *state,
                                 const struct vt_json *blocks)
{
    const char *origin = vt_json_text_or(p->anchor, "origin_proof", NULL);
    struct vt_json_maker m;

    vt_json_begin(&m);
    put_provable(&m, p, p->statement);
    vt_json_open_array(&m, "entries");
    VT_JSON_FOR (entry, vt_json_at(p->statement, "entries")) {
        vt_json_open_object(&m, NULL);
        put_provable(&m, p, entry);
        vt_json_close(&m);
    }
    vt_json_close(&m);
    vt_json_put_object(
        &m, "proof", AS_JSON("state", state),
        AS_JSON("balance", vt_json_at(p->anchor, "balance_proof")),
        AS_JSON("count", vt_json_at(p->anchor, "count_proof")),
        AS_JSON("asset", vt_json_at(p->anchor, "asset_proof")),
        IF_TEXT("origin", origin), AS_JSON("blocks", blocks));
    return vt_cli_made(p->cli, &m);
}

int vt_statement_prove(struct vt_cli *cli, const struct vt_json *statement,
                       const struct vt_json *anchor, struct vt_json **out)
{
    struct proving p = {.cli = cli, .statement = statement, .anchor = anchor};
    SCOPED_JSON blocks = NULL;
    SCOPED_JSON state = NULL;
    int code;

    if (number_at(anchor, "leaves") == 0) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, "no_proof",
                           "no block of this chain commits to postings yet; "
                           "that needs rule version 3, see `vtchain chain "
                           "upgrade`");
    }
    if (vt_json_at(statement, "notice") != NULL) {
        return refuse_pruned(&p);
    }
    if (number_at(statement, "from_ms") < number_at(anchor, "since_ms")) {
        return vt_cli_fail(cli, VT_EXIT_FAILED, "no_proof",
                           "the period begins before rule version 3, and older "
                           "blocks do not commit to their postings; begin with "
                           "--from %" PRIu64,
                           number_at(anchor, "since_ms"));
    }
    vt_json_begin_array(&p.blocks);
    code = prove_opening(&p);
    code = code != 0 ? code : prove_entries(&p);
    code = code != 0 ? code : prove_closing(&p);
    if (vt_json_end(&p.blocks, &blocks) != VT_OK && code == 0) {
        code = vt_cli_no_memory(cli);
    }
    code = code != 0 ? code : vt_cli_state_proof(cli, anchor, &state);
    *out = code == 0 ? make_file(&p, state, blocks) : NULL;
    return *out == NULL ? cli->exit_code : 0;
}
