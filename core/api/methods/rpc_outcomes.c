/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_outcomes.c - tx.outcomes: the outcomes of a page of transactions that a
 * block or an index has listed.
 */
#include "api/methods.h"

#include "api/archived.h"
#include "api/outcome/journal.h"

#define IDS_MAX 50u

struct item {
    struct vt_hash id;
    struct vt_tx_status where;
    struct vt_block *block; /* NULL unless this node has the transaction */
    struct vt_tx_postings postings;
};

struct outcomes_hop {
    struct vt_hop hop;
    vt_status status;
    size_t count;
    struct item items[IDS_MAX];
};

/* `previous` may be NULL. */
static vt_status read_item(struct vt_journal_reader *journal,
                           const struct item *previous, struct item *item)
{
    struct vt_chain *chain = journal->chain->chain;
    const struct vt_tx_status *where = &item->where;
    vt_status status = vt_chain_tx(chain, &item->id, &item->where);

    if (status != VT_OK || where->where != VT_TX_FINAL) {
        return status;
    }
    if (previous != NULL && previous->block != NULL &&
        previous->where.height == where->height) {
        item->block = vt_block_ref(previous->block);
    } else {
        status = vt_chain_block(chain, where->height, &item->block, NULL);
    }
    if (status != VT_OK) {
        return status == VT_E_NOTFOUND ? VT_OK : status;
    }
    return vt_journal_read_tx(journal, where->height, where->index,
                              &item->postings);
}

static int ask(struct vt_hop *hop)
{
    struct outcomes_hop *o = (struct outcomes_hop *)hop;
    struct vt_journal_reader journal = {.chain = hop->chain};

    for (size_t i = 0; i < o->count && o->status == VT_OK; i++) {
        o->status =
            read_item(&journal, i == 0 ? NULL : &o->items[i - 1], &o->items[i]);
    }
    vt_journal_reader_fini(&journal);
    return 1;
}

static void put_item(const struct vt_describe *d, const struct item *item)
{
    const uint32_t index = item->where.index;

    vt_json_open_object(d->json, NULL);
    vt_describe_hash(d, "id", item->id);
    if (item->block != NULL && index < item->block->header.tx_count) {
        vt_show_outcome(d, "outcome",
                        &(struct vt_tx_outcome){
                            .tx = &item->block->txs[index],
                            .receipt = &item->where.receipt,
                            .gap = item->postings.gap,
                            .postings = vt_buf_view(&item->postings.list),
                            .index = index,
                            .payments_max = VT_PAYMENTS_LISTED});
    }
    vt_json_close(d->json);
}

static void tell(struct vt_hop *hop)
{
    const struct outcomes_hop *o = (struct outcomes_hop *)hop;
    struct vt_json_maker m;
    struct vt_snap snap;

    if (o->status != VT_OK) {
        vt_call_fail(hop->call, VT_RPC_INTERNAL,
                     "a transaction cannot be read (status %d); see the "
                     "node's log",
                     (int)o->status);
        return;
    }
    vt_api_snap(hop->chain, &snap);
    vt_call_begin_object(hop->call, &m);
    vt_json_open_array(&m, "items");
    for (size_t i = 0; i < o->count; i++) {
        put_item(&(struct vt_describe){&m, hop->chain->rules, snap.state, NULL},
                 &o->items[i]);
    }
    vt_json_close(&m);
    vt_api_snap_fini(&snap);
    vt_call_end(hop->call, &m);
}

static void release(struct vt_hop *hop)
{
    struct outcomes_hop *o = (struct outcomes_hop *)hop;

    for (size_t i = 0; i < o->count; i++) {
        vt_block_unref(o->items[i].block);
        vt_tx_postings_fini(&o->items[i].postings);
    }
}

void vt_rpc_tx_outcomes(struct vt_call *call, struct vt_args *args)
{
    const struct vt_json *ids = vt_json_at(args->json, "ids");
    struct outcomes_hop job = {
        .hop = {.ask = ask,
                .tell = tell,
                .release = release,
                .turns = vt_api_block_turns(args->chain)},
        .count = vt_json_count(ids)};
    bool is_valid = vt_json_is_array(ids) && job.count <= IDS_MAX;

    for (size_t i = 0; is_valid && i < job.count; i++) {
        is_valid = vt_json_get_hash(vt_json_item(ids, i), "", &job.items[i].id,
                                    NULL) == VT_OK;
    }
    if (is_valid) {
        vt_call_send(call, args->chain, &job.hop, sizeof job);
    } else {
        vt_call_fail_param(call, "ids", "an array of at most 50 ids",
                           "'ids' must list at most 50 transaction ids of 64 "
                           "hexadecimal digits");
    }
}
