/* SPDX-License-Identifier: Apache-2.0
 *
 * blocks.c - the methods that return a block or a part of one.
 */
#include "chain/waiting.h"
#include "modules/evm/rpc/rpc.h"

#define SHORT_ITEMS 64u /* take less time to print than to pass to the pool */

enum part { HASHES, FULL, COUNT, RECEIPTS, TRANSACTION, RECEIPT };

struct block_job {
    struct vt_evm_job job;
    enum part part;
    struct vt_hash hash;
    uint64_t height, index;
};

static void put_receipts(struct vt_buf *out, const struct vt_evm_final *final)
{
    vt_evm_put_raw(out, NULL, "[");
    for (uint32_t i = 0; i < final->count && out->failed == VT_OK; i++) {
        vt_evm_put_receipt(out, final, i);
    }
    vt_evm_put_end(out, ']');
}

static int show(struct vt_evm_job *job)
{
    const struct block_job *b = (struct block_job *)job;
    const struct vt_evm_final *final = vt_evm_final_at(job, b->height);
    struct vt_evm_shown_tx tx;

    if (final == NULL || ((b->part == RECEIPT || b->part == RECEIPTS) &&
                          !vt_evm_require_logs(job, final))) {
        return 1;
    }
    if (b->part == HASHES || b->part == FULL) {
        vt_evm_put_block(&job->out, final, b->part == FULL);
    } else if (b->part == COUNT) {
        vt_evm_put_u64(&job->out, NULL, final->count);
    } else if (b->part == RECEIPTS) {
        put_receipts(&job->out, final);
    } else if (b->index >= final->count) {
        vt_evm_answer_null(job);
    } else if (b->part == RECEIPT) {
        vt_evm_put_receipt(&job->out, final, (uint32_t)b->index);
    } else {
        vt_evm_tx_at(final, (uint32_t)b->index, &tx);
        vt_evm_put_tx(&job->out, &tx, final, (uint32_t)b->index);
    }
    return 1;
}

static void want_block(struct block_job *b)
{
    const struct vt_evm_final *final =
        vt_evm_want_blocks(&b->job, b->height, b->height)
            ? vt_evm_final_at(&b->job, b->height)
            : NULL;
    const struct vt_evm_entry *entry;

    if (final == NULL) {
        return;
    }
    if (b->part == RECEIPT && b->index < final->count) {
        entry = &final->entries[b->index];
        b->job.is_short = entry[1].log_index - entry->log_index <= SHORT_ITEMS;
    } else if (b->part == RECEIPTS || b->part == FULL) {
        entry = &final->entries[final->count];
        b->job.is_short = final->count + entry->log_index <= SHORT_ITEMS;
    } else {
        b->job.is_short =
            b->part != HASHES || final->count <= SHORT_ITEMS * SHORT_ITEMS;
    }
}

/* ---- by block ------------------------------------------------------------ */

static void find_block(struct vt_evm_job *job)
{
    struct block_job *b = (struct block_job *)job;

    if (vt_evm_resolve(job, &job->tag, &b->height)) {
        want_block(b);
    } else {
        vt_evm_answer_null(job);
    }
}

static void ask_for_block(struct vt_call *call, const struct vt_args *args,
                          enum part part)
{
    struct block_job b = {.job = {.prepare = find_block, .work = show},
                          .part = part};

    (void)vt_evm_parse_tag(&b.job, vt_json_at(args->json, "at"), "the block",
                           &b.job.tag);
    (void)vt_evm_parse_u64(&b.job, vt_json_at(args->json, "index"), "the index",
                           &b.index);
    vt_evm_start(call, args, &b.job, sizeof b);
}

void vt_rpc_evm_block(struct vt_call *call, struct vt_args *args)
{
    ask_for_block(call, args, args->txs ? FULL : HASHES);
}

void vt_rpc_evm_count(struct vt_call *call, struct vt_args *args)
{
    ask_for_block(call, args, COUNT);
}

void vt_rpc_evm_receipts(struct vt_call *call, struct vt_args *args)
{
    ask_for_block(call, args, RECEIPTS);
}

void vt_rpc_evm_transaction_at(struct vt_call *call, struct vt_args *args)
{
    ask_for_block(call, args, TRANSACTION);
}

/* ---- by hash ------------------------------------------------------------- */

int vt_evm_locate(struct vt_evm_job *job, const struct vt_hash *hash,
                  uint64_t *height, uint32_t *index)
{
    struct vt_chain *chain = job->hop.chain->chain;
    const struct vt_hash block_id = vt_evm_system_hash(hash);
    struct vt_block *block = NULL;
    struct vt_tx_status where;
    vt_status status = vt_chain_tx(chain, hash, &where);

    if (status == VT_OK && where.where == VT_TX_UNKNOWN) {
        status = vt_chain_block_by_id(chain, &block_id, &block, NULL);
        if (status == VT_OK) {
            where = (struct vt_tx_status){.where = VT_TX_FINAL,
                                          .height = block->header.height,
                                          .index = block->header.tx_count};
            vt_block_unref(block);
        }
    }
    *height = where.height;
    *index = where.index;
    return !vt_evm_fail_on(job, status == VT_E_NOTFOUND ? VT_OK : status) &&
           where.where == VT_TX_FINAL && where.height <= job->tip;
}

static void find_tx(struct vt_evm_job *job)
{
    struct block_job *b = (struct block_job *)job;
    const struct vt_tx *waiting =
        vt_chain_waiting_tx(job->hop.chain->chain, &b->hash);
    struct vt_evm_shown_tx tx;
    uint32_t index;

    if (waiting != NULL && b->part == TRANSACTION) {
        vt_evm_translate(job->hop.chain->rules, waiting, &tx);
        vt_evm_put_tx(&job->out, &tx, NULL, 0);
        job->work = NULL;
    } else if (waiting == NULL &&
               vt_evm_locate(job, &b->hash, &b->height, &index)) {
        b->index = index;
        want_block(b);
    } else {
        vt_evm_answer_null(job);
    }
}

static void ask_for_tx(struct vt_call *call, const struct vt_args *args,
                       enum part part)
{
    struct block_job b = {.job = {.prepare = find_tx, .work = show},
                          .part = part};

    (void)vt_evm_parse_fixed(&b.job, vt_json_at(args->json, "hash"), "the hash",
                             b.hash.b, sizeof b.hash.b);
    vt_evm_start(call, args, &b.job, sizeof b);
}

void vt_rpc_evm_transaction(struct vt_call *call, struct vt_args *args)
{
    ask_for_tx(call, args, TRANSACTION);
}

void vt_rpc_evm_receipt(struct vt_call *call, struct vt_args *args)
{
    ask_for_tx(call, args, RECEIPT);
}
