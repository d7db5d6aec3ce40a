/* SPDX-License-Identifier: Apache-2.0
 *
 * history.c - reads a final block with its receipts and postings, and derives
 * its logs. A receipt counts the gas and the logs before it, so it needs the
 * whole block; the blocks that were used last are therefore cached.
 */
#include "base/alloc.h"
#include "chain/statement.h"
#include "chain/stored.h"
#include "modules/bank/changes.h"
#include "modules/contracts/contracts.h"
#include "modules/evm/rpc/rpc.h"

#include <inttypes.h>

/* Keccak-256 of "Transfer(address,address,uint256)". */
static const struct vt_hash transfer_topic = {
    {0xdd, 0xf2, 0x52, 0xad, 0x1b, 0xe2, 0xc8, 0x9b, 0x69, 0xc2, 0xb0,
     0x68, 0xfc, 0x37, 0x8d, 0xaa, 0x95, 0x2b, 0xa7, 0xf1, 0x63, 0xc4,
     0xa1, 0x16, 0x28, 0xf5, 0x5a, 0x4d, 0xf5, 0x23, 0xb3, 0xef}};
/* It stands for all that modules keep in entries of their own. */
static const uint8_t escrow[VT_ETH_ADDRESS_LEN] = {[18] = 0x10, 0x02};

/* ---- logs ---------------------------------------------------------------- */

struct reading {
    struct vt_chain *chain;
    int is_stored; /* Otherwise this is the chain's thread. */
    struct vt_evm_final *final;
    struct vt_buf postings, timers, result;
    uint32_t log_count;
};

static void add_events(struct reading *r, struct vt_view result)
{
    struct vt_run_result run;

    if (result.len > 0 && vt_run_result_decode(result, &run) == VT_OK &&
        run.outcome == VT_OUT_DONE) {
        (void)vt_buf_put(&r->final->logs, run.events.ptr, run.events.len);
        r->log_count += run.event_count;
    }
}

/* A declined payment waits at an address with the contract's own 20 bytes. */
static bool is_account(const struct vt_party *party)
{
    return party->kind == VT_PARTY_ADDRESS &&
           party->address.b[0] <= VT_SCHEME_CODE_MAX;
}

static struct vt_hash topic_of(const struct vt_party *party)
{
    struct vt_hash topic = {{0}};

    if (party->kind != VT_PARTY_SUPPLY) {
        memcpy(topic.b + VT_HASH_LEN - VT_ETH_ADDRESS_LEN,
               is_account(party) ? vt_evm_shown(&party->address) : escrow,
               VT_ETH_ADDRESS_LEN);
    }
    return topic;
}

/* Nothing moves for Ethereum when an account collects from its own alias. */
static int is_collection(const struct vt_posting *p)
{
    return is_account(&p->from) && is_account(&p->to) &&
           p->from.address.b[0] != p->to.address.b[0] &&
           memcmp(vt_evm_shown(&p->from.address), vt_evm_shown(&p->to.address),
                  VT_ETH_ADDRESS_LEN) == 0;
}

static void add_transfer(struct reading *r, const struct vt_posting *p)
{
    uint8_t token[VT_ETH_ADDRESS_LEN];
    uint8_t amount[32];
    struct vt_run_event log = {
        .topic_count = 3,
        .topic = {transfer_topic, topic_of(&p->from), topic_of(&p->to)},
        .data = {amount, sizeof amount}};

    vt_evm_token_address(&p->asset, token);
    vt_run_amount(p->amount, amount);
    log.contract = vt_evm_alias(token);
    (void)vt_run_event_encode(&log, &r->final->logs);
    r->log_count++;
}

/* Adds the postings of the transaction at `index`, which are next in the list,
 * or those of no transaction if that is the system transaction. */
static void add_postings(struct reading *r, struct vt_view *list,
                         uint32_t index)
{
    const int is_system = index == r->final->block->header.tx_count;
    int follows_token = 0;
    struct vt_posting p;

    for (struct vt_view rest = *list; vt_posting_take(&rest, &p);
         *list = rest) {
        const int is_of_tx = p.origin.kind == VT_POSTED_BY_TRANSACTION;
        const int is_its_burn =
            follows_token && p.cause.reason == VT_REASON_BURN;

        if (is_of_tx && p.origin.index > index) {
            break;
        }
        follows_token =
            vt_view_eq(p.cause.reference, vt_view_str(VT_EVM_TOKEN_REFERENCE));
        if (is_of_tx != is_system && !vt_hash_eq(&p.asset, &vt_asset_gas) &&
            !is_collection(&p) &&
            !(follows_token &&
              (is_its_burn || p.cause.reason == VT_REASON_CONTRACT))) {
            add_transfer(r, &p);
        }
        follows_token &= p.cause.reason == VT_REASON_CONTRACT;
    }
}

static void add_to_bloom(struct vt_view bytes, uint8_t bloom[VT_EVM_BLOOM_LEN])
{
    uint8_t hash[32];

    vt_keccak256(bytes, hash);
    for (size_t i = 0; i < 6; i += 2) {
        const unsigned bit = ((unsigned)hash[i] << 8 | hash[i + 1]) & 2047;

        bloom[VT_EVM_BLOOM_LEN - 1 - bit / 8] |= (uint8_t)(1u << bit % 8);
    }
}

void vt_evm_bloom(struct vt_view logs, uint8_t out[VT_EVM_BLOOM_LEN])
{
    struct vt_run_event log;

    memset(out, 0, VT_EVM_BLOOM_LEN);
    while (vt_run_event_take(&logs, &log)) {
        add_to_bloom(
            vt_view_of(vt_evm_shown(&log.contract), VT_ETH_ADDRESS_LEN), out);
        for (uint32_t i = 0; i < log.topic_count; i++) {
            add_to_bloom(vt_view_of(log.topic[i].b, VT_HASH_LEN), out);
        }
    }
}

struct vt_view vt_evm_logs_of(const struct vt_evm_final *final, uint32_t first,
                              uint32_t end)
{
    const size_t from = final->entries[first].log_offset;
    const size_t len = final->entries[end].log_offset - from;

    return vt_view_of(len == 0 ? NULL : final->logs.data + from, len);
}

/* ---- reading a block ----------------------------------------------------- */

static vt_status read_effects(struct reading *r)
{
    const uint32_t wanted = VT_BLOCK_POSTINGS | VT_BLOCK_TIMERS;
    const uint64_t height = r->final->block->header.height;
    vt_status status = VT_OK;

    if (height == 0) {
        vt_bank_post_genesis(vt_chain_rules(r->chain), &r->postings);
        r->final->has_all_logs = 1;
        return r->postings.failed;
    }
    if ((vt_stored_effects(r->chain, height) & wanted) == wanted) {
        status = r->is_stored
                     ? vt_stored_effect(r->chain, height, VT_BLOCK_POSTINGS,
                                        &r->postings)
                     : vt_chain_postings(r->chain, height, &r->postings);
        if (status == VT_OK) {
            status = r->is_stored
                         ? vt_stored_effect(r->chain, height, VT_BLOCK_TIMERS,
                                            &r->timers)
                         : vt_chain_timers(r->chain, height, &r->timers);
        }
        /* Pruning may have overtaken the reads. */
        r->final->has_all_logs =
            (vt_stored_effects(r->chain, height) & wanted) == wanted;
    }
    return status;
}

static vt_status read_receipt(struct reading *r, const struct vt_hash *id,
                              struct vt_receipt *out)
{
    struct vt_tx_status where;
    vt_status status;

    vt_buf_clear(&r->result);
    if (r->is_stored) {
        return vt_stored_receipt(r->chain, id, out, &r->result);
    }
    status = vt_chain_tx(r->chain, id, &where);
    *out = where.receipt;
    if (status == VT_OK && where.where != VT_TX_FINAL) {
        return VT_E_NOTFOUND;
    }
    return status == VT_OK && !vt_hash_is_zero(&out->result)
               ? vt_chain_run_result(r->chain, id, &r->result)
               : status;
}

static void end_entry(struct reading *r, uint64_t gas_used, int has_succeeded)
{
    struct vt_evm_entry *entry = &r->final->entries[r->final->count++];

    entry->gas_used = gas_used;
    entry->has_succeeded = has_succeeded;
    entry[1] = (struct vt_evm_entry){.gas_before = entry->gas_before + gas_used,
                                     .log_offset = r->final->logs.len,
                                     .log_index = r->log_count};
}

static vt_status read_entries(struct reading *r)
{
    const struct vt_block *block = r->final->block;
    struct vt_view postings = vt_buf_view(&r->postings);
    struct vt_view timers = vt_buf_view(&r->timers);
    struct vt_timer_result timer;

    for (uint32_t i = 0; i < block->header.tx_count; i++) {
        struct vt_receipt receipt;
        const vt_status status = read_receipt(r, &block->txs[i].id, &receipt);

        if (status != VT_OK) {
            return status;
        }
        if (receipt.code == VT_TX_DONE) {
            add_events(r, vt_buf_view(&r->result));
        }
        add_postings(r, &postings, i);
        end_entry(r, vt_evm_gas_of(receipt.gas_used),
                  receipt.code == VT_TX_DONE);
    }
    while (vt_timer_result_take(&timers, &timer)) {
        add_events(r, timer.run);
    }
    postings = vt_buf_view(&r->postings);
    add_postings(r, &postings, block->header.tx_count);
    if (r->log_count > r->final->entries[r->final->count].log_index) {
        end_entry(r, 0, 1);
    }
    return r->final->logs.failed;
}

static vt_status fill(struct reading *r)
{
    struct vt_evm_final *final = r->final;
    struct vt_exec_block context;
    vt_status status = vt_stored_context(r->chain, &final->block->header,
                                         &final->rules, &context);

    if (status == VT_OK) {
        memcpy(final->random,
               context.has_random ? context.random : context.parent.b,
               sizeof final->random);
        status = read_effects(r);
    }
    if (status == VT_OK) {
        status = read_entries(r);
    }
    if (status == VT_OK && final->has_all_logs) {
        vt_evm_bloom(vt_buf_view(&final->logs), final->bloom);
    } else { /* No client may conclude that the block lacks some log. */
        memset(final->bloom, 0xff, sizeof final->bloom);
    }
    return status;
}

void vt_evm_final_unref(struct vt_evm_final *final)
{
    if (final != NULL && --final->references == 0) {
        vt_block_unref(final->block);
        vt_buf_fini(&final->logs);
        vt_free(final);
    }
}

static int has_failed(struct vt_evm_job *job, uint64_t height, vt_status status)
{
    if (status == VT_E_NOTFOUND) {
        vt_evm_fail(job, VT_RPC_PRUNED,
                    "pruned history unavailable: this node no longer has block "
                    "%" PRIu64 " with its receipts; ask one that retains more",
                    height);
    }
    return vt_evm_fail_on(job, status);
}

/* Takes the block over. Returns NULL after it has failed the job. */
static struct vt_evm_final *final_new(struct vt_evm_job *job,
                                      struct vt_block *block, int is_stored)
{
    const uint64_t height = block->header.height;
    const size_t entries = (size_t)block->header.tx_count + 2;
    struct reading r = {.chain = job->hop.chain->chain,
                        .is_stored = is_stored,
                        .final = vt_alloc(sizeof *r.final +
                                          entries * sizeof r.final->entries[0]),
                        .postings = VT_BUF_INIT(VT_POSTINGS_MAX),
                        .timers = VT_BUF_INIT(VT_POSTINGS_MAX),
                        .result = VT_BUF_INIT(VT_RUN_RESULT_MAX)};

    if (r.final == NULL) {
        vt_block_unref(block);
        (void)vt_evm_fail_on(job, VT_E_NOMEM);
        return NULL;
    }
    r.final->references = 1;
    r.final->block = block;
    vt_buf_init(&r.final->logs, VT_POSTINGS_MAX);
    if (has_failed(job, height, fill(&r))) {
        vt_evm_final_unref(r.final);
        r.final = NULL;
    }
    vt_buf_fini(&r.postings);
    vt_buf_fini(&r.timers);
    vt_buf_fini(&r.result);
    return r.final;
}

/* ---- the blocks of a job ------------------------------------------------- */

static size_t held_count(const struct vt_evm_job *job)
{
    return job->held.len / sizeof(struct vt_evm_final *);
}

static struct vt_evm_final *held_at(const struct vt_evm_job *job, size_t index)
{
    return ((struct vt_evm_final **)(void *)job->held.data)[index];
}

static void hold(struct vt_evm_job *job, struct vt_evm_final *final)
{
    if (final != NULL && vt_buf_put(&job->held, (const void *)&final,
                                    sizeof(struct vt_evm_final *)) != VT_OK) {
        (void)vt_evm_fail_on(job, VT_E_NOMEM);
        vt_evm_final_unref(final);
    }
}

/* Only the chain's thread can read receipts that are not in the stores yet.
 * Returns 0 at the first block that has them there. */
static int hold_if_unstored(struct vt_evm_job *job, uint64_t height)
{
    struct vt_chain *chain = job->hop.chain->chain;
    struct vt_block *block = NULL;

    if ((height > 0 && height <= job->follower->stored_height) ||
        has_failed(job, height, vt_chain_block(chain, height, &block, NULL))) {
        return 0;
    }
    if (height > 0 && vt_stored_has_receipts(chain, &block->id) == VT_OK) {
        job->follower->stored_height = height;
        vt_block_unref(block);
        return 0;
    }
    hold(job, final_new(job, block, 0));
    return 1;
}

int vt_evm_want_blocks(struct vt_evm_job *job, uint64_t first, uint64_t last)
{
    int is_stored = 0;

    for (uint64_t height = last + 1; height-- > first && job->code == 0;) {
        struct vt_evm_final *cached =
            job->follower->cache[height % VT_EVM_CACHED_BLOCKS];

        if (cached != NULL && cached->block->header.height == height) {
            cached->references++;
            hold(job, cached);
        } else if (is_stored && last - height >= VT_EVM_CACHED_BLOCKS) {
            break;
        } else if (!is_stored) {
            is_stored = !hold_if_unstored(job, height);
        }
    }
    vt_evm_cache_blocks(job);
    return !is_stored;
}

const struct vt_evm_final *vt_evm_final_at(struct vt_evm_job *job,
                                           uint64_t height)
{
    struct vt_block *block = NULL;
    struct vt_evm_final *final;

    for (size_t i = 0; i < held_count(job); i++) {
        if (held_at(job, i)->block->header.height == height) {
            return held_at(job, i);
        }
    }
    if (job->passing != NULL && job->passing->block->header.height == height) {
        return job->passing;
    }
    if (has_failed(job, height,
                   vt_stored_block(job->hop.chain->chain, height, &block, NULL,
                                   NULL))) {
        return NULL;
    }
    final = final_new(job, block, 1);
    if (height + VT_EVM_CACHED_BLOCKS > job->tip) {
        hold(job, final);
    } else {
        vt_evm_final_unref(job->passing);
        job->passing = final;
    }
    return job->code == 0 ? final : NULL;
}

int vt_evm_require_logs(struct vt_evm_job *job,
                        const struct vt_evm_final *final)
{
    if (!final->has_all_logs) {
        vt_evm_fail(job, VT_RPC_PRUNED,
                    "pruned history unavailable: the logs of block %" PRIu64
                    " need its postings, which this node lacks; ask a data "
                    "node, or one that had a service by then",
                    final->block->header.height);
    }
    return final->has_all_logs;
}

static void cache(struct vt_evm_follower *follower, struct vt_evm_final *final)
{
    struct vt_evm_final **place =
        &follower->cache[final->block->header.height % VT_EVM_CACHED_BLOCKS];

    final->references++;
    vt_evm_final_unref(*place);
    *place = final;
}

void vt_evm_cache_blocks(struct vt_evm_job *job)
{
    if (job->passing != NULL) {
        cache(job->follower, job->passing);
    }
    for (size_t i = held_count(job); i-- > 0;) {
        cache(job->follower, held_at(job, i));
    }
}

void vt_evm_release_blocks(struct vt_evm_job *job)
{
    for (size_t i = 0; i < held_count(job); i++) {
        vt_evm_final_unref(held_at(job, i));
    }
    vt_evm_final_unref(job->passing);
    vt_buf_fini(&job->held);
}
