/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_history.c - tx.list: final transactions of an address, an asset or a
 * certificate, newest first, a page at a time.
 */
#include "api/methods.h"

#include "api/archived.h"
#include "api/outcome/journal.h"
#include "api/pruned.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "ledger/address.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define PAGE 50u
#define PAGE_MAX 200u
#define PAGE_BYTES_MAX (1u << 20) /* of transactions; then the page ends */

struct list_hop {
    struct vt_hop hop;
    struct vt_concern concerns[VT_FORMS_MAX]; /* one for each form */
    uint32_t concern_count;
    struct vt_history_place before;
    vt_status status;
    size_t max, count;
    struct vt_history_row rows[PAGE_MAX];
    struct vt_tx_postings postings[PAGE_MAX]; /* of each row */
};

static bool is_newer(struct vt_history_place a, struct vt_history_place b)
{
    return a.height != b.height ? a.height > b.height : a.index > b.index;
}

/* Takes the row. The page keeps the newest rows, each once. */
static void insert_row(struct list_hop *l, struct vt_history_row *row)
{
    size_t at = l->count;

    while (at > 0 && is_newer(row->at, l->rows[at - 1].at)) {
        at--;
    }
    if (at == l->max || (at > 0 && !is_newer(l->rows[at - 1].at, row->at))) {
        vt_history_free(row, 1);
        return;
    }
    if (l->count == l->max) {
        vt_history_free(&l->rows[--l->count], 1);
    }
    memmove(&l->rows[at + 1], &l->rows[at], (l->count++ - at) * sizeof *row);
    l->rows[at] = *row;
}

/* The newest block comes first, because the reader may stop early. The rows of
 * one block are read from the oldest on, which is the journal's order. */
static void read_postings(struct list_hop *l)
{
    struct vt_journal_reader journal = {.chain = l->hop.chain};

    for (size_t first = 0, end = 0; first < l->count; first = end) {
        const uint64_t height = l->rows[first].at.height;

        while (end < l->count && l->rows[end].at.height == height) {
            end++;
        }
        for (size_t i = end; i > first && l->status == VT_OK; i--) {
            l->status = vt_journal_read_tx(
                &journal, height, l->rows[i - 1].at.index, &l->postings[i - 1]);
        }
    }
    vt_journal_reader_fini(&journal);
}

static int ask_list(struct vt_hop *hop)
{
    struct list_hop *l = (struct list_hop *)hop;
    struct vt_history_row *more = vt_alloc_array(PAGE_MAX, sizeof *more);

    l->status = more == NULL ? VT_E_NOMEM : VT_OK;
    for (uint32_t i = 0; i < l->concern_count && l->status == VT_OK; i++) {
        size_t count;

        l->status = vt_chain_history(hop->chain->chain, &l->concerns[i],
                                     l->before, more, l->max, &count);
        for (size_t k = 0; k < count; k++) {
            insert_row(l, &more[k]);
        }
    }
    vt_free(more);
    read_postings(l);
    return 1;
}

static bool is_direct(const struct list_hop *l, const struct vt_tx *tx)
{
    for (uint32_t i = 0; i < l->concern_count; i++) {
        if (vt_concern_is_of(&l->concerns[i], tx)) {
            return true;
        }
    }
    return false;
}

static void put_row(struct vt_json_maker *m, struct vt_api_chain *chain,
                    const struct vt_state *state, const struct list_hop *l,
                    size_t number)
{
    const struct vt_history_row *row = &l->rows[number];
    const struct vt_tx_postings *postings = &l->postings[number];
    struct vt_tx tx;

    vt_json_open_object(m, NULL);
    vt_show_u64(m, "height", row->at.height);
    vt_json_put_u64(m, "index", row->at.index);
    vt_show_u64(m, "time_ms", (uint64_t)row->time_ms);
    vt_show_receipt(m, chain->rules, &row->receipt);
    if (vt_tx_decode(vt_view_of(row->raw, row->raw_len), &tx, NULL) == VT_OK) {
        vt_show_tx(m, "tx", chain->rules, state, &tx);
        vt_show_outcome(
            &(struct vt_describe){m, chain->rules, state, NULL}, "outcome",
            &(struct vt_tx_outcome){.tx = &tx,
                                    .receipt = &row->receipt,
                                    .gap = postings->gap,
                                    .postings = vt_buf_view(&postings->list),
                                    .index = row->at.index,
                                    .payments_max = VT_PAYMENTS_LISTED});
        if (!is_direct(l, &tx)) {
            vt_json_put_bool(m, "indirect", 1);
        }
    }
    vt_json_close(m);
}

/* A pruned list has no last page: the one after its last row is the error that
 * says where it goes on. */
static void put_page(struct vt_json_maker *m, const struct list_hop *l,
                     const struct vt_retention *retention)
{
    struct vt_api_chain *chain = l->hop.chain;
    char next[VT_EVENT_ID_MAX + 1] = "";
    struct vt_snap snap;
    size_t bytes = 0;
    size_t shown = 0;

    vt_api_snap(chain, &snap);
    vt_json_open_array(m, "txs");
    while (shown < l->count && bytes < PAGE_BYTES_MAX) {
        put_row(m, chain, snap.state, l, shown);
        bytes += l->rows[shown++].raw_len;
    }
    vt_json_close(m);
    vt_api_snap_fini(&snap);
    if (retention->complete_from > 0) {
        vt_show_u64(m, "complete_from", retention->complete_from);
    }
    if (shown > 0 && (shown < l->count || l->count == l->max ||
                      retention->complete_from > 0)) {
        const struct vt_history_place *last = &l->rows[shown - 1].at;

        (void)snprintf(next, sizeof next, "%" PRIu64 ".%" PRIu32, last->height,
                       last->index);
        vt_json_put_text(m, "next", next);
    } else {
        vt_json_put_null(m, "next");
    }
}

static void tell_list(struct vt_hop *hop)
{
    const struct list_hop *l = (struct list_hop *)hop;
    struct vt_retention retention;
    struct vt_json_maker m;

    if (l->status == VT_E_UNSUPPORTED) {
        vt_call_fail(hop->call, VT_RPC_DENIED,
                     "this node keeps no history; use an indexing node, whose "
                     "[node] roles include coordinator");
        return;
    }
    if (l->status != VT_OK) {
        vt_call_fail(hop->call, VT_RPC_INTERNAL,
                     "the history cannot be read (status %d); see the node's "
                     "log",
                     (int)l->status);
        return;
    }
    vt_api_retention(hop->chain, &retention);
    if (retention.complete_from > 0 && l->count == 0 && l->max > 0) {
        vt_call_fail_pruned(hop->call, hop->chain, VT_HEIGHT_UNKNOWN);
        return;
    }
    vt_call_begin_object(hop->call, &m);
    put_page(&m, l, &retention);
    vt_call_end(hop->call, &m);
}

static void free_list(struct vt_hop *hop)
{
    struct list_hop *l = (struct list_hop *)hop;

    for (size_t i = 0; i < l->count; i++) {
        vt_tx_postings_fini(&l->postings[i]);
    }
    vt_history_free(l->rows, l->count);
}

static void add_forms(const struct vt_args *args, struct list_hop *l)
{
    struct vt_forms forms = {1, {args->address}};
    struct vt_snap snap;

    vt_api_snap(args->chain, &snap);
    if (snap.state != NULL) {
        vt_forms_get(args->chain->rules, snap.state, &args->address, &forms);
    }
    vt_api_snap_fini(&snap);
    for (uint32_t i = 0; i < forms.count; i++) {
        vt_concern_address(&forms.items[i], &l->concerns[i]);
    }
    l->concern_count = forms.count;
}

/* Returns 1; else the call was answered with an error. */
static int read_concerns(struct vt_call *call, const struct vt_args *args,
                         struct list_hop *l)
{
    struct vt_concern *out = &l->concerns[0];
    struct vt_hash asset;

    if (args->has_address + args->has_id + (args->asset != NULL) != 1) {
        vt_call_fail(call, VT_RPC_PARAMS,
                     "give one of 'address', 'asset' and a certificate's 'id'");
        return 0;
    }
    if (args->has_address) {
        add_forms(args, l);
    } else if (args->has_id) {
        vt_concern_certificate(&args->id, out);
    } else if (vt_hex_decode(args->asset, strlen(args->asset), asset.b,
                             sizeof asset.b) == 0) {
        vt_concern_asset(&asset, out);
    } else {
        vt_call_fail(
            call, VT_RPC_PARAMS,
            "'asset' must be the id of a registered asset, 64 hexadecimal "
            "digits; the token and the gas asset are not indexed");
        return 0;
    }
    return 1;
}

void vt_rpc_tx_list(struct vt_call *call, struct vt_args *args)
{
    struct list_hop job = {
        .hop = {.ask = ask_list, .tell = tell_list, .release = free_list},
        .concern_count = 1,
        .before = {args->has_before ? args->before.height : UINT64_MAX,
                   args->before.txs},
        .max = !args->has_count         ? PAGE
               : args->count < PAGE_MAX ? (size_t)args->count
                                        : PAGE_MAX};

    if (read_concerns(call, args, &job)) {
        /* a page can be as large as a block */
        job.hop.turns = vt_api_block_turns(args->chain);
        vt_call_send(call, args->chain, &job.hop, sizeof job);
    }
}
