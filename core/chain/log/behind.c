/* SPDX-License-Identifier: Apache-2.0
 *
 * behind.c - executed blocks wait in a list; one job at a time writes all but
 * the newest in one unsynced transaction per store, the mark last.
 */
#include "chain/log/behind.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/list.h"
#include "base/map.h"
#include "chain/log/balances.h"
#include "chain/log/behind_space.h"
#include "chain/log/history.h"
#include "modules/bank/changes.h"
#include "modules/contracts/contracts.h"

#include <string.h>

#define JOB_BLOCKS_MAX 32u
#define RECENT_MAX 4000000u

struct pending {
    struct vt_list list;
    struct vt_behind_block done;
};

/* A transaction that the stores do not know yet. */
struct recent {
    uint64_t height;
    uint32_t index;
    struct vt_receipt receipt;
};

struct vt_behind {
    struct vt_job job;
    struct vt_ctx *ctx;
    struct vt_list pending; /* oldest first */
    size_t count;
    struct pending *flight[JOB_BLOCKS_MAX]; /* being written: the oldest */
    size_t flying;
    struct vt_map *recent; /* id -> recent */
    vt_status status;
    struct vt_err err;
    int failed;
};

static const uint8_t map_seed[16] = "recent txs";

struct vt_behind *vt_behind_new(struct vt_ctx *ctx)
{
    struct vt_behind *behind = vt_alloc(sizeof *behind);

    if (behind == NULL) {
        return NULL;
    }
    behind->ctx = ctx;
    vt_list_init(&behind->pending);
    behind->recent = vt_map_new(32, RECENT_MAX, map_seed);
    if (behind->recent == NULL) {
        vt_free(behind);
        return NULL;
    }
    return behind;
}

static void forget_txs(struct vt_behind *behind, const struct vt_block *block)
{
    for (uint32_t i = 0; i < block->header.tx_count; i++) {
        vt_free(vt_map_remove(behind->recent, block->txs[i].id.b));
    }
}

static void pending_free(struct vt_behind *behind, struct pending *p)
{
    vt_list_remove(&p->list);
    behind->count--;
    forget_txs(behind, p->done.block);
    vt_exec_free(p->done.exec);
    vt_state_unref(p->done.state);
    vt_block_unref(p->done.block);
    vt_free(p);
}

void vt_behind_reset(struct vt_behind *behind)
{
    while (!vt_list_empty(&behind->pending)) {
        pending_free(behind,
                     VT_CONTAINER(behind->pending.next, struct pending, list));
    }
}

void vt_behind_free(struct vt_behind *behind)
{
    if (behind == NULL) {
        return;
    }
    vt_behind_reset(behind);
    vt_map_free(behind->recent);
    vt_free(behind);
}

static vt_status remember_txs(struct vt_behind *behind,
                              const struct vt_behind_block *done)
{
    for (uint32_t i = 0; i < done->block->header.tx_count; i++) {
        struct recent *r = vt_alloc(sizeof *r);
        void *old;

        if (r == NULL) {
            return VT_E_NOMEM;
        }
        r->height = done->block->header.height;
        r->index = i;
        r->receipt = done->receipts[i];
        if (vt_map_put(behind->recent, done->block->txs[i].id.b, r, &old) !=
            VT_OK) {
            vt_free(r);
            return VT_E_NOMEM;
        }
        vt_free(old);
    }
    return VT_OK;
}

vt_status vt_behind_add(struct vt_behind *behind,
                        const struct vt_behind_block *done)
{
    struct pending *p = vt_alloc(sizeof *p);

    if (p == NULL || remember_txs(behind, done) != VT_OK) {
        vt_exec_free(done->exec);
        vt_free(p);
        return VT_E_NOMEM;
    }
    p->done = *done;
    (void)vt_block_ref(done->block);
    (void)vt_state_ref(done->state);
    vt_list_append(&behind->pending, &p->list);
    behind->count++;
    return VT_OK;
}

/* ---- the write, on the POOL lane ----------------------------------------- */

static void put_entries(struct vt_writer *w, enum vt_ledger_kind ledger,
                        const struct pending *p)
{
    const struct vt_state_change *changes;
    uint32_t space = STATE_ENTRY + (uint32_t)ledger;
    size_t count;

    vt_exec_changes(p->done.exec, ledger, &changes, &count);
    for (size_t i = 0; i < count; i++) {
        struct vt_view key = vt_view_of(changes[i].key.b, 32);

        if (changes[i].value.len == 0) {
            vt_writer_del(w, space, key);
        } else {
            vt_writer_put(w, space, key, changes[i].value);
        }
    }
}

/* The value of STATE_TX, as vt_tx_place_decode reads it. */
static void make_place(const struct pending *p, uint32_t i, struct vt_buf *out)
{
    const struct vt_receipt *r = &p->done.receipts[i];
    const struct vt_view *result = &vt_exec_results(p->done.exec)[i];

    vt_buf_clear(out);
    (void)vt_buf_put_u64(out, p->done.block->header.height);
    (void)vt_buf_put_u32(out, i);
    (void)vt_buf_put_u32(out, r->code);
    (void)vt_buf_put_amount(out, r->fee);
    (void)vt_buf_put_amount(out, r->burned);
    (void)vt_buf_put(out, result->ptr, result->len);
}

static void put_index(struct vt_writer *w, const struct pending *p)
{
    const struct vt_block *block = p->done.block;
    struct vt_buf value = VT_BUF_INIT(TX_VALUE_LEN + VT_RUN_RESULT_MAX);

    (void)vt_buf_put_u64(&value, block->header.height);
    vt_writer_put_buf(w, STATE_BLOCK, vt_view_of(block->id.b, 32), &value);
    for (uint32_t i = 0; i < block->header.tx_count; i++) {
        make_place(p, i, &value);
        vt_writer_put_buf(w, STATE_TX, vt_view_of(block->txs[i].id.b, 32),
                          &value);
    }
    vt_buf_fini(&value);
}

static void put_timers(struct vt_writer *w, const struct vt_behind_block *done)
{
    const struct vt_view results = vt_timer_results(done->exec);
    uint8_t key[8];

    if (results.len > 0) {
        vt_put_u64be(key, done->block->header.height);
        vt_writer_put(w, STATE_TIMERS, vt_view_of(key, sizeof key), results);
    }
}

/* The mark says what is whole, and has all that the next header needs of it. */
static void put_mark(struct vt_writer *w, const struct vt_behind_block *last)
{
    struct vt_buf mark = VT_BUF_INIT(MARK_LEN);
    struct vt_hash root;

    (void)vt_buf_put_u64(&mark, last->block->header.height);
    (void)vt_buf_put(&mark, last->block->id.b, 32);
    (void)vt_buf_put_u64(&mark, (uint64_t)last->block->header.time_ms);
    vt_state_root(last->state, &root);
    (void)vt_buf_put(&mark, root.b, 32);
    (void)vt_buf_put(&mark, last->receipts_root.b, 32);
    for (int i = 0; i < VT_LEDGER_COUNT; i++) {
        vt_state_ledger_root(last->state, (enum vt_ledger_kind)i, &root);
        (void)vt_buf_put(&mark, root.b, 32);
    }
    (void)vt_buf_put_u64(&mark, last->txs_total);
    vt_writer_put_buf(w, STATE_META, vt_view_str(MARK_KEY), &mark);
    vt_buf_fini(&mark);
}

static void put_indexes(struct vt_writer *w, const struct vt_behind *behind)
{
    const int keeps_history = behind->ctx->args.keeps_history;

    for (size_t i = 0; i < behind->flying; i++) {
        const struct vt_behind_block *done = &behind->flight[i]->done;

        put_index(w, behind->flight[i]);
        put_timers(w, done);
        if (behind->ctx->args.keeps_balances) {
            vt_balances_put(w, done->block->header.height, done->exec);
        }
    }
    vt_history_sign(w, keeps_history);
    for (size_t i = 0; i < behind->flying && keeps_history; i++) {
        vt_history_put(w, behind->flight[i]->done.block);
    }
    put_mark(w, &behind->flight[behind->flying - 1]->done);
}

/* Ledgers of one store in one transaction. */
static vt_status write_store(struct vt_behind *behind,
                             const struct vt_store *store)
{
    struct vt_writer w = {
        .store = store, .refusal = STATE_REFUSAL, .err = &behind->err};

    (void)vt_writer_begin(&w);
    for (size_t i = 0; i < behind->flying; i++) {
        for (int k = 0; k < VT_LEDGER_COUNT; k++) {
            if (behind->ctx->args.ledger[k].db == store->db) {
                put_entries(&w, (enum vt_ledger_kind)k, behind->flight[i]);
            }
        }
    }
    if (store->db == behind->ctx->args.ledger[0].db) {
        put_indexes(&w, behind);
    }
    return vt_writer_commit(&w, 0);
}

/* The store of the asset ledger comes last: it has the mark. */
static vt_status write_flight(struct vt_behind *behind)
{
    vt_status status = VT_OK;

    for (int i = VT_LEDGER_COUNT - 1; i >= 0 && status == VT_OK; i--) {
        if (is_first_store(behind->ctx->args.ledger, i)) {
            status = write_store(behind, &behind->ctx->args.ledger[i]);
        }
    }
    return status;
}

static void job_run(struct vt_job *job)
{
    struct vt_behind *behind = VT_CONTAINER(job, struct vt_behind, job);

    behind->status = write_flight(behind);
}

/* The oldest ones that wait, into flight; not the newest. */
static void gather(struct vt_behind *behind)
{
    behind->err.size = sizeof behind->err;
    VT_LIST_FOR (item, &behind->pending) {
        if (behind->flying == JOB_BLOCKS_MAX || item == behind->pending.prev) {
            break;
        }
        behind->flight[behind->flying++] =
            VT_CONTAINER(item, struct pending, list);
    }
}

static void land(struct vt_behind *behind)
{
    size_t written = behind->flying;

    behind->flying = 0;
    for (size_t i = 0; i < written && behind->status == VT_OK; i++) {
        pending_free(behind, behind->flight[i]);
    }
}

static void job_done(struct vt_job *job)
{
    struct vt_behind *behind = VT_CONTAINER(job, struct vt_behind, job);

    land(behind);
    if (behind->status == VT_OK) {
        vt_behind_flush(behind);
    } else if (!behind->failed) {
        behind->failed = 1;
        behind->err.code = behind->status;
        vt_ctx_fail_with(behind->ctx, "the state store cannot be written",
                         &behind->err);
    }
    behind->ctx->hooks->written(behind->ctx->chain);
}

void vt_behind_flush(struct vt_behind *behind)
{
    if (behind->flying > 0 || behind->count <= 1 || behind->failed ||
        behind->ctx->is_state_lent) {
        return;
    }
    gather(behind);
    behind->job.fn = job_run;
    behind->job.done = job_done;
    behind->job.stage = VT_STAGE_STATE;
    if (behind->ctx->args.world->ops->run(behind->ctx->args.world, VT_LANE_POOL,
                                          &behind->job) != VT_OK) {
        behind->flying = 0; /* the pool is full: the next flush tries */
    }
}

vt_status vt_behind_write_now(struct vt_behind *behind, struct vt_err *err)
{
    while (behind->count > 1) {
        gather(behind);
        behind->status = write_flight(behind);
        land(behind);
        if (behind->status != VT_OK) {
            *err = behind->err;
            return behind->status;
        }
    }
    return VT_OK;
}

int vt_behind_busy(const struct vt_behind *behind)
{
    return behind->flying > 0;
}

size_t vt_behind_backlog(const struct vt_behind *behind)
{
    return behind->count;
}

/* ---- lookups ------------------------------------------------------------- */

/* Of a transaction in a block that waits. */
static vt_status recent_result(const struct vt_behind *behind,
                               const struct recent *r, struct vt_buf *out)
{
    VT_LIST_FOR (item, &behind->pending) {
        const struct pending *p = VT_CONTAINER(item, struct pending, list);

        if (p->done.block->header.height == r->height) {
            const struct vt_view *result =
                &vt_exec_results(p->done.exec)[r->index];

            return vt_buf_put(out, result->ptr, result->len);
        }
    }
    return VT_E_CORRUPT;
}

vt_status vt_behind_find_tx(const struct vt_behind *behind,
                            const struct vt_hash *id, struct vt_tx_status *out,
                            struct vt_buf *result)
{
    const struct recent *r = vt_map_get(behind->recent, id->b);

    if (r != NULL) {
        out->height = r->height;
        out->index = r->index;
        out->receipt = r->receipt;
        return result == NULL ? VT_OK : recent_result(behind, r, result);
    }
    return vt_behind_find_stored_tx(behind->ctx->args.ledger, id, out, result);
}

vt_status vt_behind_find_stored_tx(const struct vt_store *ledger,
                                   const struct vt_hash *id,
                                   struct vt_tx_status *out,
                                   struct vt_buf *result)
{
    struct vt_buf value = VT_BUF_INIT(TX_VALUE_LEN + VT_RUN_RESULT_MAX);
    vt_status status = vt_log_read(&ledger[VT_LEDGER_ASSET], STATE_TX,
                                   vt_view_of(id->b, 32), &value);

    if (status == VT_OK) {
        status = vt_tx_place_decode(vt_buf_view(&value), id, out);
    }
    if (status == VT_OK && result != NULL) {
        status = vt_buf_put(result, value.data + TX_VALUE_LEN,
                            value.len - TX_VALUE_LEN);
    }
    vt_buf_fini(&value);
    return status;
}

vt_status vt_tx_place_decode(struct vt_view value, const struct vt_hash *id,
                             struct vt_tx_status *out)
{
    struct vt_run_result result;
    struct vt_view rest;

    if (value.len < TX_VALUE_LEN) {
        return VT_E_CORRUPT;
    }
    memset(&out->receipt, 0, sizeof out->receipt);
    rest = vt_view_of(value.ptr + TX_VALUE_LEN, value.len - TX_VALUE_LEN);
    if (rest.len > 0) {
        if (vt_run_result_decode(rest, &result) != VT_OK) {
            return VT_E_CORRUPT;
        }
        out->receipt.gas_used = result.gas_used;
        vt_run_result_hash(rest, &out->receipt.result);
    }
    out->height = vt_get_u64(value.ptr);
    out->index = vt_get_u32(value.ptr + 8);
    out->receipt.tx = *id;
    out->receipt.code = vt_get_u32(value.ptr + 12);
    out->receipt.fee = vt_amount_get(value.ptr + 16);
    out->receipt.burned = vt_amount_get(value.ptr + 32);
    return VT_OK;
}

vt_status vt_behind_find_block(const struct vt_behind *behind,
                               const struct vt_hash *id, uint64_t *out_height)
{
    VT_LIST_FOR (item, &behind->pending) {
        const struct pending *p = VT_CONTAINER(item, struct pending, list);

        if (vt_hash_eq(&p->done.block->id, id)) {
            *out_height = p->done.block->header.height;
            return VT_OK;
        }
    }
    return vt_behind_find_stored(behind->ctx->args.ledger, id, out_height);
}

vt_status vt_behind_find_stored(const struct vt_store *ledger,
                                const struct vt_hash *id, uint64_t *out_height)
{
    struct vt_buf value = VT_BUF_INIT(8);
    vt_status status = vt_log_read(&ledger[VT_LEDGER_ASSET], STATE_BLOCK,
                                   vt_view_of(id->b, 32), &value);

    if (status == VT_OK && value.len != 8) {
        status = VT_E_CORRUPT;
    }
    if (status == VT_OK) {
        *out_height = vt_get_u64(value.data);
    }
    vt_buf_fini(&value);
    return status;
}

/* Returns the execution of a block, or NULL if the stores have it already. */
static const struct vt_exec *unwritten(const struct vt_behind *behind,
                                       uint64_t height)
{
    VT_LIST_FOR (item, &behind->pending) {
        const struct pending *p = VT_CONTAINER(item, struct pending, list);

        if (p->done.block->header.height == height) {
            return p->done.exec;
        }
    }
    return NULL;
}

vt_status vt_behind_balances(const struct vt_behind *behind, uint64_t height,
                             struct vt_buf *out)
{
    const struct vt_exec *exec = unwritten(behind, height);

    if (exec != NULL) {
        vt_bank_list_changes(exec, out);
        return out->failed;
    }
    return vt_balances_read(&behind->ctx->args.ledger[VT_LEDGER_ASSET], height,
                            out);
}

vt_status vt_behind_timers(const struct vt_behind *behind, uint64_t height,
                           struct vt_buf *out)
{
    const struct vt_exec *exec = unwritten(behind, height);
    uint8_t key[8];
    vt_status status;

    if (exec != NULL) {
        const struct vt_view results = vt_timer_results(exec);

        return vt_buf_put(out, results.ptr, results.len);
    }
    vt_put_u64be(key, height);
    status = vt_log_read(&behind->ctx->args.ledger[VT_LEDGER_ASSET],
                         STATE_TIMERS, vt_view_of(key, sizeof key), out);
    return status == VT_E_NOTFOUND ? VT_OK : status;
}

/* ---- history ------------------------------------------------------------- */

/* The rows of a block that waits, newest first. */
static vt_status add_waiting(const struct pending *p,
                             const struct vt_concern *concern,
                             const struct vt_history_place *before,
                             struct vt_history_row *rows, size_t max,
                             size_t *count)
{
    const struct vt_block *block = p->done.block;
    struct vt_history_place at = {block->header.height, block->header.tx_count};
    vt_status status = VT_OK;

    if (at.height > before->height) {
        return VT_OK;
    }
    if (at.height == before->height && before->index < at.index) {
        at.index = before->index;
    }
    while (at.index > 0 && *count < max && status == VT_OK) {
        const struct vt_tx *tx = &block->txs[--at.index];

        if (vt_concern_is_of(concern, tx)) {
            status = vt_history_row(&at, block->header.time_ms, tx->raw,
                                    &p->done.receipts[at.index], &rows[*count]);
            *count += status == VT_OK;
        }
    }
    return status;
}

vt_status vt_behind_history(const struct vt_behind *behind,
                            const struct vt_concern *concern,
                            struct vt_history_place before,
                            struct vt_history_row *rows, size_t max,
                            size_t *out_count)
{
    vt_status status = VT_OK;

    *out_count = 0;
    for (struct vt_list *item = behind->pending.prev;
         item != &behind->pending && status == VT_OK; item = item->prev) {
        const struct pending *p = VT_CONTAINER(item, struct pending, list);
        const uint64_t height = p->done.block->header.height;

        status = add_waiting(p, concern, &before, rows, max, out_count);
        if (height <= before.height) {
            /* one that is being written is in the store already, perhaps */
            before = (struct vt_history_place){height, 0};
        }
    }
    if (status == VT_OK) {
        status = vt_history_read(&behind->ctx->args.ledger[VT_LEDGER_ASSET],
                                 concern, &before, rows, max, out_count);
    }
    if (status != VT_OK) {
        vt_history_free(rows, *out_count);
        *out_count = 0;
    }
    return status;
}
