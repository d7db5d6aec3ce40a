/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_proof.c - tx.proof: headers, seals and paths from
 * which a stranger who knows the genesis parameters sees where a transaction
 * is (chain/epoch/follow.h).
 */
#include "api/methods.h"

#include "api/archived.h"
#include "base/alloc.h"
#include "chain/stored.h"

#define PATH_MAX_LEN 64u

struct path {
    struct vt_hash hash[PATH_MAX_LEN];
    size_t count;
};

/* A block with what makes it final. */
struct sealed {
    struct vt_block *block; /* NULL: not there yet */
    struct vt_buf seal;
};

struct proof_hop {
    struct vt_hop hop;
    struct vt_hash id;
    vt_status status;
    struct vt_tx_status where;
    /* its block, or the block or batch that brought it to where.stage; the
     * block that shows its effects */
    struct sealed in, above;
    struct path receipt;
    struct vt_archive_job archive;
};

/* The header above has the root of all receipts of the block. */
static vt_status find_receipt_path(struct vt_chain *chain, struct proof_hop *p)
{
    uint32_t count = p->in.block->header.tx_count;
    struct vt_hash *leaves = vt_alloc_array(count, sizeof *leaves);
    vt_status status = leaves == NULL ? VT_E_NOMEM : VT_OK;

    for (uint32_t i = 0; i < count && status == VT_OK; i++) {
        struct vt_tx_status one;

        status = vt_chain_tx(chain, &p->in.block->txs[i].id, &one);
        if (status == VT_OK && one.where != VT_TX_FINAL) {
            status = VT_E_NOTFOUND; /* its ledger may be pruned */
        }
        if (status == VT_OK) {
            vt_receipt_leaf(&one.receipt, &leaves[i]);
        }
    }
    if (status == VT_OK) {
        status = vt_merkle_path(leaves, count, p->where.index, p->receipt.hash,
                                &p->receipt.count);
    }
    vt_free(leaves);
    return status;
}

static vt_status gather(struct vt_chain *chain, struct proof_hop *p)
{
    vt_status status = vt_chain_tx(chain, &p->id, &p->where);

    if (status == VT_OK && p->where.where == VT_TX_WAITING &&
        p->where.stage > 0) {
        status = vt_chain_tx_stage(chain, &p->id, &p->where.stage,
                                   &p->where.index, &p->in.block, &p->in.seal);
        return status;
    }
    if (status != VT_OK || p->where.where != VT_TX_FINAL) {
        return status;
    }
    status =
        vt_api_read_sealed(chain, p->where.height, &p->in.block, &p->in.seal);
    if (status == VT_OK && p->where.index >= p->in.block->header.tx_count) {
        return VT_E_CORRUPT;
    }
    if (status == VT_OK) {
        status = vt_api_read_sealed(chain, p->where.height + 1, &p->above.block,
                                    &p->above.seal);
    }
    if (status == VT_OK) {
        return find_receipt_path(chain, p);
    }
    return status == VT_E_NOTFOUND ? VT_OK : status;
}

static vt_status prove_archived(struct vt_chain *chain, struct proof_hop *p,
                                const struct vt_archived *found,
                                struct vt_view seal_above)
{
    const uint32_t count = found->block->header.tx_count;
    struct vt_hash *leaves = vt_alloc_array(count, sizeof *leaves);
    vt_status status = VT_E_NOMEM;

    p->in.block = vt_block_ref(found->block);
    if (leaves != NULL) {
        vt_receipt_leaves(found->receipts, count, leaves);
        status = vt_merkle_path(leaves, count, p->where.index, p->receipt.hash,
                                &p->receipt.count);
    }
    if (status == VT_OK) {
        status =
            vt_stored_short_seal(chain, p->in.block, found->seal, &p->in.seal);
    }
    /* The block above is missing only at a gap in the archive. */
    if (status == VT_OK && p->above.block != NULL) {
        status = vt_stored_short_seal(chain, p->above.block, seal_above,
                                      &p->above.seal);
    }
    vt_free(leaves);
    return status;
}

static void empty(struct sealed *s)
{
    vt_block_unref(s->block);
    s->block = NULL;
    vt_buf_fini(&s->seal);
}

static vt_status read_proof(struct vt_archive_job *job,
                            struct vt_archive *archive)
{
    struct proof_hop *p = (struct proof_hop *)job->hop;
    struct vt_buf seal = VT_BUF_INIT(VT_SEAL_MAX);
    struct vt_archived found;
    vt_status status =
        vt_api_find_archived_tx(job, archive, &p->id, &found, &p->where);

    if (status == VT_OK) {
        empty(&p->in);
        empty(&p->above);
        status = vt_archive_block(archive, p->where.height + 1, &p->above.block,
                                  &seal, &job->err);
        p->status = prove_archived(job->hop->chain->chain, p, &found,
                                   vt_buf_view(&seal));
    }
    vt_archived_fini(&found);
    vt_buf_fini(&seal);
    return status;
}

static int ask_proof(struct vt_hop *hop)
{
    struct proof_hop *p = (struct proof_hop *)hop;

    p->status = gather(hop->chain->chain, p);
    return vt_api_is_tx_archived(hop->chain, p->status, &p->where)
               ? vt_api_ask_archive(hop, &p->archive, VT_ARCHIVE_BLOCKS,
                                    read_proof)
               : 1;
}

static void put_path(struct vt_json_maker *m, const struct path *path)
{
    vt_json_open_array(m, "path");
    for (size_t i = 0; i < path->count; i++) {
        vt_json_put_hash(m, NULL, &path->hash[i]);
    }
    vt_json_close(m);
}

static void put_sealed(struct vt_json_maker *m, const struct sealed *s)
{
    vt_json_put_hex(m, "header", s->block->raw_header);
    vt_json_put_hex(m, "seal", vt_buf_view(&s->seal));
}

static struct vt_placed placed_of(const struct proof_hop *p)
{
    struct vt_placed placed = {p->in.block, vt_buf_view(&p->in.seal),
                               p->where.index};

    return placed;
}

static void put_where(struct vt_json_maker *m, const struct proof_hop *p)
{
    const struct vt_receipt *r = &p->where.receipt;

    struct vt_placed placed = placed_of(p);

    vt_show_placed(m, p->where.where == VT_TX_FINAL ? "block" : "early",
                   &placed);
    if (p->above.block == NULL) {
        return;
    }
    vt_json_open_object(m, "executed");
    put_sealed(m, &p->above);
    vt_json_put_u64(m, "code", r->code);
    vt_json_put_amount(m, "fee_units", r->fee, 0);
    vt_json_put_amount(m, "burned_units", r->burned, 0);
    if (!vt_hash_is_zero(&r->result)) { /* a contract ran */
        vt_show_u64(m, "gas_used", r->gas_used);
        vt_json_put_hash(m, "result", &r->result);
    }
    put_path(m, &p->receipt);
    vt_json_close(m);
}

static enum vt_api_stage stage_of(const struct proof_hop *p)
{
    if (p->where.where != VT_TX_FINAL) {
        return (enum vt_api_stage)p->where.stage;
    }
    return p->above.block == NULL ? VT_API_FINAL : VT_API_EXECUTED;
}

static void tell_proof(struct vt_hop *hop)
{
    struct proof_hop *p = (struct proof_hop *)hop;
    struct vt_call *call = hop->call;
    struct vt_placed placed;
    struct vt_json_maker m;

    if (vt_call_fail_archive(call, &p->archive)) {
        return;
    }
    if (vt_call_fail_missing_tx(call, hop->chain, p->status, &p->where,
                                p->archive.is_absent)) {
        return;
    }
    if (p->status != VT_OK) {
        vt_call_fail(
            call, VT_RPC_INTERNAL,
            "the proof cannot be built (status %d); see the node's log",
            (int)p->status);
        return;
    }
    if (p->in.block == NULL) {
        vt_call_fail(call, VT_RPC_NOT_FOUND, "%s",
                     p->where.where == VT_TX_WAITING
                         ? "the transaction is pending, so it has no proof yet"
                         : "there is no such transaction on this chain");
        return;
    }
    placed = placed_of(p);
    vt_call_begin_object(call, &m);
    vt_show_proof_head(&m, (int)stage_of(p), &placed);
    vt_show_u64(&m, "height", p->where.height);
    vt_show_u64(&m, "epoch",
                p->above.block == NULL ? p->in.block->header.epoch
                                       : p->above.block->header.epoch);
    put_where(&m, p);
    vt_call_end(call, &m);
}

static void free_proof(struct vt_hop *hop)
{
    struct proof_hop *p = (struct proof_hop *)hop;

    empty(&p->in);
    empty(&p->above);
}

void vt_rpc_tx_proof(struct vt_call *call, struct vt_args *args)
{
    struct proof_hop job = {
        .hop = {.ask = ask_proof, .tell = tell_proof, .release = free_proof},
        .id = args->id,
        .in.seal = VT_BUF_INIT(VT_SEAL_MAX),
        .above.seal = VT_BUF_INIT(VT_SEAL_MAX)};

    job.hop.turns = vt_api_block_turns(args->chain);
    vt_call_send(call, args->chain, &job.hop, sizeof job);
}
