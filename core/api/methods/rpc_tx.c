/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_tx.c - tx.get and tx.waiting: where a transaction is.
 */
#include "api/methods.h"

#include "api/archived.h"
#include "api/outcome/journal.h"
#include "chain/waiting.h"
#include "modules/contracts/contracts.h"

struct get_hop {
    struct vt_hop hop;
    struct vt_hash id;
    vt_status status;
    struct vt_tx_status where;
    struct vt_block *block; /* when final */
    struct vt_buf run;      /* of a contract */
    struct vt_tx_postings postings;
    struct vt_archive_job archive;
};

static vt_status read_get(struct vt_archive_job *job,
                          struct vt_archive *archive)
{
    struct get_hop *g = (struct get_hop *)job->hop;
    struct vt_archived found;
    const vt_status status =
        vt_api_find_archived_tx(job, archive, &g->id, &found, &g->where);

    if (status == VT_OK) {
        const struct vt_view run = found.results[g->where.index];

        vt_block_unref(g->block);
        g->block = vt_block_ref(found.block);
        vt_buf_clear(&g->run);
        g->status = vt_buf_put(&g->run, run.ptr, run.len);
        if (g->status == VT_OK) {
            g->status =
                vt_archived_read_tx(&found, g->where.index, &g->postings);
        }
    }
    vt_archived_fini(&found);
    return status;
}

static int ask_get(struct vt_hop *hop)
{
    struct get_hop *g = (struct get_hop *)hop;
    struct vt_chain *chain = hop->chain->chain;

    g->status = vt_chain_tx(chain, &g->id, &g->where);
    if (g->status == VT_OK && g->where.where == VT_TX_FINAL) {
        g->status = vt_chain_block(chain, g->where.height, &g->block, NULL);
    }
    if (g->status == VT_OK && g->where.where == VT_TX_FINAL) {
        struct vt_journal_reader journal = {.chain = hop->chain};

        g->status = vt_journal_read_tx(&journal, g->where.height,
                                       g->where.index, &g->postings);
        vt_journal_reader_fini(&journal);
    }
    if (g->status == VT_OK && !vt_hash_is_zero(&g->where.receipt.result)) {
        g->status = vt_chain_run_result(chain, &g->id, &g->run);
    }
    return vt_api_is_tx_archived(hop->chain, g->status, &g->where)
               ? vt_api_ask_archive(hop, &g->archive, VT_ARCHIVE_BLOCKS,
                                    read_get)
               : 1;
}

static void put_final(struct vt_json_maker *m, struct get_hop *g)
{
    struct vt_api_chain *chain = g->hop.chain;
    struct vt_snap snap;

    vt_show_u64(m, "height", g->where.height);
    vt_json_put_u64(m, "index", g->where.index);
    vt_show_receipt(m, chain->rules, &g->where.receipt);
    vt_show_run(m, "run", chain->rules, vt_buf_view(&g->run));
    if (g->where.index < g->block->header.tx_count) {
        const struct vt_tx_outcome outcome = {
            .tx = &g->block->txs[g->where.index],
            .receipt = &g->where.receipt,
            .gap = g->postings.gap,
            .postings = vt_buf_view(&g->postings.list),
            .index = g->where.index,
            .payments_max = VT_PAYMENTS_MAX};

        vt_api_snap(chain, &snap);
        vt_show_tx(m, "tx", chain->rules, snap.state, outcome.tx);
        vt_show_outcome(
            &(struct vt_describe){m, chain->rules, snap.state, NULL}, "outcome",
            &outcome);
        vt_api_snap_fini(&snap);
    }
}

static void tell_get(struct vt_hop *hop)
{
    static const char *const words[] = {"unknown", "waiting", "final"};
    struct get_hop *g = (struct get_hop *)hop;
    struct vt_call *call = hop->call;
    struct vt_json_maker m;

    if (vt_call_fail_archive(call, &g->archive)) {
        return;
    }
    if (vt_call_fail_missing_tx(call, hop->chain, g->status, &g->where,
                                g->archive.is_absent)) {
        return;
    }
    if (g->status != VT_OK) {
        vt_call_fail(call, VT_RPC_INTERNAL,
                     "the transaction cannot be read (status %d); see the "
                     "node's log",
                     (int)g->status);
        return;
    }
    vt_call_begin_object(call, &m);
    vt_json_put_text(&m, "where", words[g->where.where]);
    if (g->where.where == VT_TX_FINAL) {
        put_final(&m, g);
    }
    if (g->where.where == VT_TX_WAITING) {
        vt_json_put_text(&m, "stage", vt_api_stage_names[g->where.stage]);
    }
    vt_call_end(call, &m);
}

static void free_get(struct vt_hop *hop)
{
    struct get_hop *g = (struct get_hop *)hop;

    vt_block_unref(g->block);
    vt_buf_fini(&g->run);
    vt_tx_postings_fini(&g->postings);
}

void vt_rpc_tx_get(struct vt_call *call, struct vt_args *args)
{
    struct get_hop job = {
        .hop = {.ask = ask_get, .tell = tell_get, .release = free_get},
        .id = args->id,
        .run = VT_BUF_INIT(VT_RUN_RESULT_MAX)};

    job.hop.turns = vt_api_block_turns(args->chain);
    vt_call_send(call, args->chain, &job.hop, sizeof job);
}

void vt_compute_tx_waiting(struct vt_answer *a, const struct vt_args *args)
{
    const struct vt_hash *id =
        vt_chain_waiting(args->chain->chain, &args->address, &args->id);

    if (id != NULL) {
        vt_json_put_hash(&a->json, "tx", id);
    } else {
        vt_json_put_null(&a->json, "tx");
    }
}
