/* SPDX-License-Identifier: Apache-2.0
 *
 * postings.c - see postings.h.
 */
#include "modules/bank/cli/export/postings.h"

#include "base/alloc.h"
#include "cli/scoped.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define PAGE_ENTRIES 200u
#define ASSETS_MAX 4096u /* whose statements are merged */

int vt_entries_turn_page(struct vt_cli *cli, const struct vt_entries_query *q,
                         struct vt_json **page)
{
    SCOPED_JSON previous = *page;
    const int is_search = q->asset == NULL;
    char start[32] = "";
    const char *next =
        vt_json_text_or(previous, "next", is_search ? start : NULL);

    (void)snprintf(start, sizeof start, "%" PRIu64 ".0", q->first_height);
    return vt_cli_query(
        cli, is_search ? "account.postings" : "account.statement", page,
        AS_ADDRESS("address", q->account), IF_TEXT("asset", q->asset),
        AS_NUMBER(is_search || q->from_ms < 0 ? NULL : "from_ms",
                  (uint64_t)q->from_ms),
        AS_NUMBER(q->to_ms < 0 ? NULL : "to_ms", (uint64_t)q->to_ms),
        AS_NUMBER("count", q->count), IF_TEXT("page", next));
}

static const struct vt_json *peek(const struct vt_asset_cursor *cursor)
{
    return vt_json_item(vt_json_at(cursor->page, "entries"), cursor->at);
}

/* The genesis file's allocations belong to a range that begins at block 1. */
static uint64_t first_height(const struct vt_account_postings *p)
{
    return p->from == 1 ? 0 : p->from;
}

static int fetch_page(struct vt_account_postings *p,
                      struct vt_asset_cursor *cursor, const char *asset)
{
    const struct vt_entries_query query = {.account = p->account,
                                           .asset =
                                               p->is_searching ? NULL : asset,
                                           .from_ms = (int64_t)p->from_ms,
                                           .to_ms = -1,
                                           .first_height = first_height(p),
                                           .count = PAGE_ENTRIES};

    cursor->at = 0;
    if (vt_entries_turn_page(p->cli, &query, &cursor->page) != 0) {
        return p->cli->exit_code;
    }
    if (vt_json_u64_or(cursor->page, "complete_from", 0) > p->complete_from) {
        p->complete_from = vt_json_u64_or(cursor->page, "complete_from", 0);
    }
    return 0;
}

/* A search has empty pages too, and its `next` begins with a height. */
static int has_next_page(const struct vt_account_postings *p,
                         const struct vt_asset_cursor *cursor)
{
    const char *next = vt_json_text_or(cursor->page, "next", "");

    return next[0] != '\0' && p->complete_from <= p->from &&
           (p->is_searching ? strtoull(next, NULL, 10) <= p->to
                            : cursor->at > 0);
}

/* Moves on to an entry in the range, or to the end. Earlier blocks may have the
 * same time as the first one. */
static int settle(struct vt_account_postings *p, struct vt_asset_cursor *cursor)
{
    int code = 0;

    while (code == 0) {
        const struct vt_json *entry = peek(cursor);

        if (entry != NULL &&
            vt_json_u64_or(entry, "height", 0) < first_height(p)) {
            cursor->at++;
        } else if (entry == NULL && has_next_page(p, cursor)) {
            code = fetch_page(p, cursor,
                              vt_json_text_or(cursor->page, "asset", ""));
        } else {
            break;
        }
    }
    return code;
}

static int add_asset(struct vt_account_postings *p, const char *asset)
{
    struct vt_asset_cursor *assets = vt_grow(
        p->assets, sizeof *assets, p->asset_count, &p->asset_capacity, 4);
    struct vt_asset_cursor *cursor;

    if (assets == NULL) {
        return vt_cli_no_memory(p->cli);
    }
    p->assets = assets;
    cursor = &assets[p->asset_count++];
    *cursor = (struct vt_asset_cursor){0};
    return fetch_page(p, cursor, asset) != 0 ? p->cli->exit_code
                                             : settle(p, cursor);
}

static int add_assets(struct vt_account_postings *p)
{
    char after[2 * VT_HASH_LEN + 1] = "";
    int code = 0;

    do {
        const struct vt_json *assets;
        SCOPED_JSON page = NULL;

        if (vt_cli_query(p->cli, "account.assets", &page,
                         AS_ADDRESS("address", p->account),
                         AS_TEXT(after[0] != '\0' ? "after" : NULL, after)) !=
            0) {
            return p->cli->exit_code;
        }
        assets = vt_json_at(page, "assets");
        for (size_t i = 0; i < vt_json_count(assets) && code == 0; i++) {
            code = add_asset(
                p, vt_json_text_or(vt_json_item(assets, i), "asset", ""));
        }
        (void)snprintf(after, sizeof after, "%s",
                       vt_json_count(assets) == 0
                           ? ""
                           : vt_json_text_or(page, "next", ""));
    } while (code == 0 && after[0] != '\0' && p->asset_count <= ASSETS_MAX);
    return code;
}

static int find_start(struct vt_account_postings *p)
{
    SCOPED_JSON block = NULL;

    if (p->from <= 1 || p->from > p->to) {
        return 0;
    }
    (void)vt_cli_query(p->cli, "block.get", &block,
                       AS_NUMBER("height", p->from), AS_NUMBER("count", 1));
    p->from_ms = vt_json_u64_or(block, "time_ms", 0);
    return p->cli->exit_code;
}

/* A node without the index or the journal refuses the very first question.
 * Returns whether that has happened, and then clears the error. */
static int forget_refusal(struct vt_cli *cli)
{
    const int is_refused = cli->exit_code != 0 &&
                           cli->exit_code != VT_EXIT_UNREACHABLE &&
                           strcmp(cli->code, "busy") != 0;

    if (is_refused) {
        vt_cli_forget_error(cli);
    }
    return is_refused;
}

static void clear_assets(struct vt_account_postings *p)
{
    while (p->asset_count > 0) {
        vt_json_free(p->assets[--p->asset_count].page);
    }
}

int vt_postings_open(struct vt_account_postings *p, int *is_open)
{
    int code = find_start(p) != 0 ? p->cli->exit_code : add_assets(p);

    if (p->asset_count == 0 ? forget_refusal(p->cli)
                            : code == 0 && p->asset_count > ASSETS_MAX) {
        clear_assets(p);
        p->is_searching = 1;
        code = add_asset(p, "");
        if (p->complete_from == 0) {
            (void)forget_refusal(p->cli);
        }
    }
    *is_open = code == 0 && p->complete_from <= p->from;
    return p->cli->exit_code;
}

static void clear_block(struct vt_account_postings *p)
{
    while (p->count > 0) {
        vt_json_free(p->block[--p->count].entry);
    }
}

void vt_postings_close(struct vt_account_postings *p)
{
    clear_block(p);
    clear_assets(p);
    vt_free(p->assets);
    vt_free(p->block);
}

/* Returns the cursor with the earliest entry in the range, or NULL. */
static struct vt_asset_cursor *earliest(const struct vt_account_postings *p,
                                        uint64_t *height)
{
    struct vt_asset_cursor *found = NULL;
    uint64_t number = 0;

    *height = UINT64_MAX;
    for (size_t i = 0; i < p->asset_count; i++) {
        const struct vt_json *entry = peek(&p->assets[i]);
        const uint64_t h = vt_json_u64_or(entry, "height", UINT64_MAX);
        const uint64_t n = vt_json_u64_or(entry, "number", 0);

        if (h <= p->to && (h < *height || (h == *height && n < number))) {
            found = &p->assets[i];
            *height = h;
            number = n;
        }
    }
    return found;
}

uint64_t vt_postings_next_height(const struct vt_account_postings *p)
{
    uint64_t height;

    (void)earliest(p, &height);
    return height;
}

/* A statement lists a payment to oneself twice, as a debit and as a credit. */
static int add_entry(struct vt_account_postings *p,
                     const struct vt_asset_cursor *cursor)
{
    const struct vt_json *entry = peek(cursor);
    struct vt_block_posting *block;

    if (p->count > 0 &&
        vt_json_u64_or(p->block[p->count - 1].entry, "number", 0) ==
            vt_json_u64_or(entry, "number", 0)) {
        return 0;
    }
    if (p->count == VT_POSTINGS_BLOCK_MAX) {
        return vt_cli_failed(p->cli, "the node lists too many postings");
    }
    block = vt_grow(p->block, sizeof *block, p->count, &p->capacity, 16);
    if (block == NULL) {
        return vt_cli_no_memory(p->cli);
    }
    p->block = block;
    block[p->count++] = (struct vt_block_posting){
        .entry = vt_json_hold(entry),
        .decimals = (uint32_t)vt_json_u64_or(
            p->is_searching ? entry : cursor->page, "decimals", 0)};
    return 0;
}

int vt_postings_load(struct vt_account_postings *p, uint64_t height)
{
    struct vt_asset_cursor *cursor;
    uint64_t next;
    int code = 0;

    clear_block(p);
    p->height = height;
    while (code == 0 && (cursor = earliest(p, &next)) != NULL &&
           next <= height) {
        code = add_entry(p, cursor);
        cursor->at++;
        code = code != 0 ? code : settle(p, cursor);
    }
    return code == 0 && p->complete_from > p->from
               ? vt_cli_failed(p->cli, "the node has pruned postings during "
                                       "the export; use a later --from")
               : code;
}
