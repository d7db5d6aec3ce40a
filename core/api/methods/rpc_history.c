/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_history.c - tx.list: final transactions of an address, an asset or a
 * certificate, newest first, a page at a time.
 */
#include "api/methods.h"

#include "api/pruned.h"
#include "base/bytes.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define PAGE 50u
#define PAGE_MAX 200u
#define PAGE_BYTES_MAX (1u << 20) /* of transactions; then the page ends */

struct list_hop {
    struct vt_hop hop;
    struct vt_concern concern;
    struct vt_history_place before;
    vt_status status;
    size_t max, count;
    struct vt_history_row rows[PAGE_MAX];
};

static int ask_list(struct vt_hop *hop)
{
    struct list_hop *l = (struct list_hop *)hop;

    l->status = vt_chain_history(hop->chain->chain, &l->concern, l->before,
                                 l->rows, l->max, &l->count);
    return 1;
}

static void put_row(struct vt_json_maker *m, struct vt_api_chain *chain,
                    const struct vt_state *state,
                    const struct vt_concern *concern,
                    const struct vt_history_row *row)
{
    struct vt_tx tx;

    vt_json_open_object(m, NULL);
    vt_show_u64(m, "height", row->at.height);
    vt_json_put_u64(m, "index", row->at.index);
    vt_show_u64(m, "time_ms", (uint64_t)row->time_ms);
    vt_show_receipt(m, chain->rules, &row->receipt);
    if (vt_tx_decode(vt_view_of(row->raw, row->raw_len), &tx, NULL) == VT_OK) {
        vt_show_tx(m, "tx", chain->rules, state, &tx);
        if (!vt_concern_is_of(concern, &tx)) {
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
        put_row(m, chain, snap.state, &l->concern, &l->rows[shown]);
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

    vt_history_free(l->rows, l->count);
}

/* Returns 1; else the call was answered with an error. */
static int read_concern(struct vt_call *call, const struct vt_args *args,
                        struct vt_concern *out)
{
    struct vt_hash asset;

    if (args->has_address + args->has_id + (args->asset != NULL) != 1) {
        vt_call_fail(call, VT_RPC_PARAMS,
                     "give one of 'address', 'asset' and a certificate's 'id'");
        return 0;
    }
    if (args->has_address) {
        vt_concern_address(&args->address, out);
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
        .before = {args->has_before ? args->before.height : UINT64_MAX,
                   args->before.txs},
        .max = !args->has_count         ? PAGE
               : args->count < PAGE_MAX ? (size_t)args->count
                                        : PAGE_MAX};

    if (read_concern(call, args, &job.concern)) {
        /* a page can be as large as a block */
        vt_call_send_read(call, args->chain, &job.hop, sizeof job);
    }
}
