/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc.c - account.statement and account.assets, which read the journal.
 */
#include "api/methods.h"
#include "api/methods/rpc_account.h"
#include "api/show_posting.h"
#include "base/bytes.h"
#include "base/status.h"
#include "base/utc.h"
#include "chain/statement.h"
#include "modules/bank/bank.h"

#include <inttypes.h>
#include <stdio.h>

static void fail_to_read(struct vt_answer *a, vt_status status)
{
    if (status == VT_E_UNSUPPORTED) {
        vt_answer_fail(a, VT_RPC_DENIED,
                       "this node keeps no statements; use an indexing node, "
                       "whose [node] roles include coordinator");
    } else {
        vt_answer_fail(a, VT_RPC_INTERNAL, "the journal cannot be read: %s",
                       vt_status_text(status));
    }
}

static void put_asset(const struct vt_describe *d, const struct vt_hash *id,
                      const struct vt_asset *asset)
{
    vt_describe_hash(d, "asset", *id);
    vt_describe_text(d, "symbol", vt_view_str(asset->symbol));
    vt_describe_number(d, "decimals", asset->decimals);
}

/* ---- account.statement --------------------------------------------------- */

/* `page` is the border between two pages, in either order. */
static struct vt_statement_query query_of(const struct vt_args *args)
{
    const struct vt_entry_place border = {args->page.height, args->page.txs};
    struct vt_statement_query query = {
        .address = args->address,
        .from = {args->from_ms, 0},
        .to = {args->has_to_ms ? args->to_ms : UINT64_MAX, 0},
        .is_newest_first = args->newest_first,
        .max = (size_t)args->entry_count};

    if (args->has_page && !vt_entry_is_before(border, query.from) &&
        vt_entry_is_before(border, query.to)) {
        *(args->newest_first ? &query.to : &query.from) = border;
    } else if (args->has_page) {
        query.max = 0;
    }
    return query;
}

static void put_entry(const struct vt_describe *d,
                      const struct vt_statement_entry *entry, uint32_t decimals)
{
    const int is_credit = vt_entry_is_credit(entry);
    struct vt_posting posting = entry->posting;

    posting.cause.reference.ptr = entry->reference;
    vt_json_open_object(d->json, NULL);
    vt_show_posting_block(d, entry->height, entry->at.time_ms,
                          vt_hash_is_zero(&entry->tx) ? NULL : &entry->tx);
    vt_show_posting(d, &posting, entry->at.line / 2, entry->tx_count,
                    is_credit ? "" : "-");
    vt_show_party(d, "counterparty", is_credit ? &posting.from : &posting.to);
    vt_describe_decimal(d, "balance", vt_entry_balance(entry), decimals);
    vt_json_close(d->json);
}

static void put_page(const struct vt_describe *d,
                     const struct vt_statement *page, int is_newest_first,
                     uint32_t decimals)
{
    const struct vt_statement_entry *entries = (const void *)page->entries.data;
    struct vt_entry_place border;
    char next[40];

    vt_describe_decimal(d, "opening", page->opening, decimals);
    vt_json_open_array(d->json, "entries");
    for (size_t i = 0; i < page->count; i++) {
        put_entry(d, &entries[i], decimals);
    }
    vt_json_close(d->json);
    vt_describe_decimal(d, "closing", page->closing, decimals);
    if (!page->has_more) {
        vt_json_put_null(d->json, "next");
        return;
    }
    border = entries[page->count - 1].at;
    (void)snprintf(next, sizeof next, "%" PRIu64 ".%" PRIu32, border.time_ms,
                   border.line + (is_newest_first ? 0 : 1));
    vt_json_put_text(d->json, "next", next);
}

/* Adds where this node's journal begins. Balances before that are unknown, so
 * a period that ends there is refused. It comes after the entries were read,
 * because the height rises before anything is pruned. */
static void put_beginning(struct vt_answer *a, const struct vt_args *args,
                          uint64_t newest)
{
    const uint64_t first = vt_api_first_posted(args->chain);
    struct vt_block *block = NULL;
    uint64_t time_ms;

    vt_describe_number(&a->d, "complete_from", first);
    if (first == 1) {
        return;
    }
    if (vt_chain_block(args->chain->chain, first > newest ? newest : first,
                       &block, NULL) != VT_OK) {
        vt_answer_fail(
            a, VT_RPC_BUSY,
            "the journal's first block cannot be read now; try again");
        return;
    }
    time_ms = (uint64_t)block->header.time_ms + (first > newest);
    vt_block_unref(block);
    vt_describe_number(&a->d, "complete_from_ms", time_ms);
    if (args->has_to_ms && args->to_ms < time_ms) {
        char text[VT_UTC_SIZE];

        vt_answer_fail(a, VT_RPC_NOT_FOUND,
                       "this node's journal begins at %s, after that period; "
                       "ask a coordinator that retains more",
                       vt_utc_format((int64_t)time_ms, 'T', text));
    }
}

static void answer_statement(struct vt_answer *a, const struct vt_args *args,
                             uint64_t height)
{
    const char *name =
        args->has_asset ? args->asset : vt_rules_asset_name(a->d.rules, 0);
    struct vt_statement_query query = query_of(args);
    struct vt_err err = VT_ERR_INIT;
    struct vt_statement page;
    struct vt_asset asset;
    vt_status status;

    if (query.max == 0 || vt_entry_is_before(query.to, query.from)) {
        vt_answer_fail(a, VT_RPC_PARAMS,
                       "the period must not end before it begins, and 'page' "
                       "must be the 'next' of the same period");
        return;
    }
    if (vt_api_name_asset(args->chain, a->d.state, name, &query.asset, &asset,
                          &err) != VT_OK) {
        vt_answer_fail(a, VT_RPC_NOT_FOUND, "%s", err.text);
        return;
    }
    status = vt_chain_statement(args->chain->chain, &query, &page);
    if (status == VT_OK) {
        vt_describe_address(&a->d, "address", args->address);
        put_asset(&a->d, &query.asset, &asset);
        put_page(&a->d, &page, query.is_newest_first, asset.decimals);
        put_beginning(a, args, height);
        vt_describe_number(&a->d, "height", height);
    } else {
        fail_to_read(a, status);
    }
    vt_buf_fini(&page.entries);
}

void vt_compute_account_statement(struct vt_answer *a,
                                  const struct vt_args *args)
{
    uint64_t height;
    struct vt_state *state = vt_chain_state(args->chain->chain, &height);

    a->d.state = state;
    answer_statement(a, args, height);
    vt_state_unref(state);
}

/* ---- account.assets ------------------------------------------------------ */

static vt_status add_asset(const struct vt_describe *d,
                           const struct vt_hash *id)
{
    struct vt_asset asset;
    const vt_status status = vt_asset_find(d->rules, d->state, id, &asset);

    vt_json_open_object(d->json, NULL);
    put_asset(d, id, &asset);
    vt_json_close(d->json);
    return status == VT_E_NOTFOUND ? VT_E_CORRUPT : status;
}

void vt_compute_account_assets(struct vt_answer *a, const struct vt_args *args)
{
    struct vt_chain *chain = args->chain->chain;
    uint64_t height;
    struct vt_state *state = vt_chain_state(chain, &height);
    struct vt_posted_assets page;
    vt_status status =
        vt_chain_posted_assets(chain, &args->address, args->after_asset, &page);

    a->d.state = state;
    vt_json_open_array(&a->json, "assets");
    if (!args->has_after_asset) {
        (void)add_asset(&a->d, &vt_asset_token);
        (void)add_asset(&a->d, &vt_asset_gas);
    }
    for (size_t i = 0; i < page.count && status == VT_OK; i++) {
        if (!vt_asset_is_native(&page.ids[i])) {
            status = add_asset(&a->d, &page.ids[i]);
        }
    }
    vt_json_close(&a->json);
    if (status != VT_OK) {
        fail_to_read(a, status);
    } else if (page.count == VT_POSTED_ASSETS_MAX) {
        vt_describe_hash(&a->d, "next", page.ids[page.count - 1]);
    } else {
        vt_json_put_null(&a->json, "next");
    }
    vt_state_unref(state);
}
