/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc.c - the methods that read the journal and prove its postings.
 */
#include "api/methods.h"
#include "api/methods/rpc_account.h"
#include "api/show_posting.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "base/utc.h"
#include "chain/statement.h"
#include "ledger/posting_count.h"
#include "ledger/posting_tree.h"
#include "modules/bank/bank.h"

#include <inttypes.h>
#include <stdio.h>

static void fail_to_read(struct vt_answer *a, vt_status status)
{
    if (status == VT_E_UNSUPPORTED) {
        a->reason = "no_statements";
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
    vt_describe_asset_symbol(d, "symbol", id, asset);
    vt_describe_number(d, "decimals", asset->decimals);
}

/* Returns 0 after it has failed the answer. */
static int find_asset(struct vt_answer *a, const struct vt_args *args,
                      const struct vt_state *state, struct vt_hash *id,
                      struct vt_asset *out)
{
    const char *name =
        args->has_asset ? args->asset : vt_rules_asset_name(a->d.rules, 0);
    struct vt_err err = VT_ERR_INIT;

    if (vt_api_name_asset(args->chain, state, name, id, out, &err) != VT_OK) {
        vt_answer_fail(a, VT_RPC_NOT_FOUND, "%s", err.text);
        return 0;
    }
    return 1;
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

static void put_page(const struct vt_describe *d,
                     const struct vt_statement *page, int is_newest_first,
                     const struct vt_asset *asset)
{
    const struct vt_statement_entry *entries = (const void *)page->entries.data;
    struct vt_entry_place border;
    char next[40];

    vt_describe_decimal(d, "opening", page->opening, asset->decimals);
    vt_json_open_array(d->json, "entries");
    for (size_t i = 0; i < page->count; i++) {
        vt_show_statement_entry(d, &entries[i], asset);
    }
    vt_json_close(d->json);
    vt_describe_decimal(d, "closing", page->closing, asset->decimals);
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
    struct vt_statement_query query = query_of(args);
    struct vt_statement page;
    struct vt_asset asset;
    vt_status status;

    if (query.max == 0 || vt_entry_is_before(query.to, query.from)) {
        vt_answer_fail(a, VT_RPC_PARAMS,
                       "the period must not end before it begins, and 'page' "
                       "must be the 'next' of the same period");
        return;
    }
    if (!find_asset(a, args, a->d.state, &query.asset, &asset)) {
        return;
    }
    status = vt_chain_statement(args->chain->chain, &query, &page);
    if (status == VT_OK) {
        vt_describe_address(&a->d, "address", args->address);
        put_asset(&a->d, &query.asset, &asset);
        put_page(&a->d, &page, query.is_newest_first, &asset);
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

/* ---- account.anchor ------------------------------------------------------ */

static void put_entry_proof(struct vt_answer *a, const char *name,
                            const struct vt_state *state,
                            const struct vt_hash *key)
{
    struct vt_buf proof = VT_BUF_INIT(VT_PROOF_MAX);

    if (vt_state_prove(state, VT_LEDGER_ASSET, key, &proof) != VT_OK) {
        vt_answer_fail(a, VT_RPC_INTERNAL, "the state cannot be read");
    }
    vt_describe_hex(&a->d, name, vt_buf_view(&proof));
    vt_buf_fini(&proof);
}

static void put_count_proof(struct vt_answer *a, const struct vt_state *state,
                            const struct vt_address *owner,
                            const struct vt_hash *asset)
{
    struct vt_buf proof = VT_BUF_INIT(VT_PROOF_MAX);

    if (vt_balance_count_prove(state, owner, asset, &proof) != VT_OK) {
        vt_answer_fail(a, VT_RPC_INTERNAL, "the state cannot be read");
    }
    vt_describe_hex(&a->d, "count_proof", vt_buf_view(&proof));
    vt_buf_fini(&proof);
}

/* Names the asset as a verifier will, who has only the proofs. */
static void put_origin(struct vt_answer *a, const struct vt_state *state,
                       const struct vt_hash *id, const struct vt_asset *asset)
{
    struct vt_buf proofs = VT_BUF_INIT(VT_ORIGIN_PROOF_MAX);
    struct vt_state *proven = NULL;
    struct vt_hash root;

    vt_state_root(state, &root);
    if (vt_asset_origin_prove(a->d.rules, state, id, asset, &proofs) != VT_OK ||
        vt_asset_origin_check(a->d.rules, &root, id, asset,
                              vt_buf_view(&proofs), &proven) != VT_OK) {
        vt_answer_fail(a, VT_RPC_INTERNAL, "the state cannot be read");
    } else if (proofs.len > 0) {
        vt_describe_hex(&a->d, "origin_proof", vt_buf_view(&proofs));
    }
    vt_describe_asset_symbol(&(struct vt_describe){.json = &a->json,
                                                   .rules = a->d.rules,
                                                   .state = proven},
                             "symbol", id, asset);
    vt_state_unref(proven);
    vt_buf_fini(&proofs);
}

static void answer_anchor(struct vt_answer *a, const struct vt_args *args,
                          const struct vt_snap *snap)
{
    struct vt_posting_tree tree;
    struct vt_asset asset;
    struct vt_hash id;
    struct vt_hash key;

    if (!find_asset(a, args, snap->state, &id, &asset)) {
        return;
    }
    if (vt_posting_tree_get(snap->below, &tree) != VT_OK) {
        vt_answer_fail(a, VT_RPC_INTERNAL, "the state cannot be read");
        return;
    }
    vt_describe_number(&a->d, "height", snap->tip->header.exec_height);
    vt_describe_number(&a->d, "time_ms", (uint64_t)snap->tip->header.time_ms);
    vt_describe_number(&a->d, "first_height", tree.first_height);
    vt_describe_number(&a->d, "leaves", tree.blocks);
    vt_describe_number(
        &a->d, "since_ms",
        vt_posting_tree_since(&tree, args->chain->genesis_rules));
    vt_posting_tree_key(&key);
    vt_show_state_proof(&a->json, snap, VT_LEDGER_LOG, &key);
    vt_balance_key(&args->address, &id, &key);
    put_entry_proof(a, "balance_proof", snap->below, &key);
    put_count_proof(a, snap->below, &args->address, &id);
    vt_asset_key(&id, &key);
    put_entry_proof(a, "asset_proof", snap->below, &key);
    put_origin(a, snap->below, &id, &asset);
}

void vt_compute_account_anchor(struct vt_answer *a, const struct vt_args *args)
{
    struct vt_snap snap;
    uint64_t height;

    vt_api_snap(args->chain, &snap);
    if (vt_api_choose_state(a->call, &snap, 1, &height) != NULL) {
        answer_anchor(a, args, &snap);
    }
    vt_api_snap_fini(&snap);
}

/* ---- account.prove_postings ---------------------------------------------- */

#define PROVEN_MAX 100u /* as `page_size` allows */

struct proven_postings {
    struct vt_block *block;
    struct vt_buf list, leaves;
    uint64_t leaf;
    struct vt_merkle_branch to_peak;
    size_t count;
    struct vt_merkle_branch branches[PROVEN_MAX];
    struct vt_view bytes[PROVEN_MAX];
    struct vt_hash txs[PROVEN_MAX];
};

static const struct vt_hash *id_in_block(const void *block, uint32_t index)
{
    return &((const struct vt_block *)block)->txs[index].id;
}

static void choose_postings(struct proven_postings *p,
                            const struct vt_args *args,
                            const struct vt_hash *asset)
{
    struct vt_posting_reader reader = {.rest = vt_buf_view(&p->list)};
    const struct vt_posting *posting = &reader.posting;

    for (const uint8_t *start = reader.rest.ptr;
         p->count < args->page_size && vt_posting_next(&reader);
         start = reader.rest.ptr) {
        if (reader.count <= args->first ||
            !vt_hash_eq(&posting->asset, asset) ||
            (!vt_party_is(&posting->from, &args->address) &&
             !vt_party_is(&posting->to, &args->address))) {
            continue;
        }
        if (posting->origin.kind == VT_POSTED_BY_TRANSACTION) {
            p->txs[p->count] = *id_in_block(p->block, posting->origin.index);
        }
        p->branches[p->count].index = reader.count - 1;
        p->bytes[p->count++] =
            vt_view_of(start, (size_t)(reader.rest.ptr - start));
    }
}

static vt_status prove_postings(struct proven_postings *p,
                                const struct vt_args *args,
                                const struct vt_hash *asset,
                                struct vt_hash *root)
{
    struct vt_chain *chain = args->chain->chain;
    vt_status status = vt_chain_posting_path(chain, args->height, args->leaves,
                                             &p->leaf, &p->to_peak);

    if (status == VT_OK) {
        status = vt_chain_block(chain, args->height, &p->block, NULL);
    }
    if (status == VT_OK) {
        status = vt_chain_postings(chain, args->height, &p->list);
    }
    if (status == VT_OK) {
        choose_postings(p, args, asset);
        status = p->count > 0
                     ? vt_posting_leaves(vt_buf_view(&p->list), id_in_block,
                                         p->block, &p->leaves)
                     : VT_E_NOTFOUND;
    }
    return status == VT_OK ? vt_merkle_paths((const void *)p->leaves.data,
                                             p->leaves.len / VT_HASH_LEN,
                                             p->branches, p->count, root)
                           : status;
}

static void put_path(const struct vt_describe *d,
                     const struct vt_merkle_branch *branch)
{
    vt_describe_hex(d, "path",
                    vt_view_of(branch->path, branch->count * VT_HASH_LEN));
}

static void put_proven(const struct vt_describe *d,
                       const struct proven_postings *p, struct vt_hash root)
{
    const struct vt_header *header = &p->block->header;

    vt_describe_number(d, "height", header->height);
    vt_describe_number(d, "time_ms", (uint64_t)header->time_ms);
    vt_describe_number(d, "tx_count", header->tx_count);
    vt_describe_number(d, "posting_count", p->leaves.len / VT_HASH_LEN);
    vt_describe_hash(d, "root", root);
    vt_describe_number(d, "leaf", p->leaf);
    put_path(d, &p->to_peak);
    vt_json_open_array(d->json, "postings");
    for (size_t i = 0; i < p->count; i++) {
        vt_json_open_object(d->json, NULL);
        vt_describe_number(d, "number", p->branches[i].index);
        vt_describe_hash(d, "tx", p->txs[i]);
        vt_describe_hex(d, "bytes", p->bytes[i]);
        put_path(d, &p->branches[i]);
        vt_json_close(d->json);
    }
    vt_json_close(d->json);
}

static void answer_postings(struct vt_answer *a, const struct vt_args *args,
                            const struct vt_hash *asset)
{
    struct proven_postings *p = vt_alloc(sizeof *p);
    struct vt_hash root;
    vt_status status;

    if (p == NULL) {
        fail_to_read(a, VT_E_NOMEM);
        return;
    }
    vt_buf_init(&p->list, VT_POSTINGS_MAX);
    vt_buf_init(&p->leaves, SIZE_MAX);
    status = prove_postings(p, args, asset, &root);
    if (status == VT_OK) {
        put_proven(&a->d, p, root);
    } else if (status == VT_E_NOTFOUND || status == VT_E_INVALID) {
        vt_answer_fail(a, VT_RPC_NOT_FOUND,
                       "this node cannot prove postings of block %" PRIu64
                       ": it has none of this account, is pruned, is older "
                       "than rule version "
                       "3, or is not among these leaves",
                       args->height);
    } else {
        fail_to_read(a, status);
    }
    vt_block_unref(p->block);
    vt_buf_fini(&p->list);
    vt_buf_fini(&p->leaves);
    vt_free(p);
}

void vt_compute_account_prove_postings(struct vt_answer *a,
                                       const struct vt_args *args)
{
    uint64_t height;
    struct vt_state *state = vt_chain_state(args->chain->chain, &height);
    struct vt_asset asset;
    struct vt_hash id;

    if (find_asset(a, args, state, &id, &asset)) {
        answer_postings(a, args, &id);
    }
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
