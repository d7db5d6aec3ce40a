/* SPDX-License-Identifier: Apache-2.0
 *
 * behind_find.c - lookups in the blocks that wait, and then in the stores.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "chain/log/balances.h"
#include "chain/log/behind_queue.h"
#include "chain/log/history.h"
#include "chain/log/tx_index.h"
#include "modules/contracts/changes.h"
#include "modules/contracts/contracts.h"

#include <string.h>

/* ---- lookups ------------------------------------------------------------- */

static vt_status index_txs(const struct vt_behind *behind, struct pending *p)
{
    const struct vt_block *block = p->done.block;
    struct vt_map *map =
        vt_map_new(32, block->header.tx_count, behind->ctx->args.seed);
    vt_status status = map == NULL ? VT_E_NOMEM : VT_OK;

    for (uint32_t i = 0; i < block->header.tx_count && status == VT_OK; i++) {
        status = vt_map_put(map, block->txs[i].id.b, &block->txs[i], NULL);
    }
    if (status == VT_OK) {
        p->txs = map;
    } else {
        vt_map_free(map);
    }
    return status;
}

static vt_status tell_waiting(const struct vt_behind_block *done,
                              const struct vt_tx *tx, struct vt_tx_status *out,
                              struct vt_buf *result)
{
    const uint32_t index = (uint32_t)(tx - done->block->txs);
    const struct vt_view *bytes = &vt_exec_results(done->exec)[index];

    out->height = done->block->header.height;
    out->index = index;
    out->receipt = done->receipts[index];
    return result == NULL ? VT_OK : vt_buf_put(result, bytes->ptr, bytes->len);
}

vt_status vt_behind_find_tx(const struct vt_behind *behind,
                            const struct vt_hash *id, struct vt_tx_status *out,
                            struct vt_buf *result)
{
    VT_LIST_FOR (item, &behind->pending) {
        struct pending *p = VT_CONTAINER(item, struct pending, list);
        const struct vt_tx *tx;

        if (p->txs == NULL && index_txs(behind, p) != VT_OK) {
            return VT_E_NOMEM;
        }
        tx = vt_map_get(p->txs, id->b);
        if (tx != NULL) {
            return tell_waiting(&p->done, tx, out, result);
        }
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
    if (status == VT_OK && result != NULL && value.len > TX_VALUE_LEN) {
        status = vt_buf_put(result, value.data + TX_VALUE_LEN,
                            value.len - TX_VALUE_LEN);
    }
    vt_buf_fini(&value);
    return status;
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

const struct vt_exec *vt_behind_unwritten(const struct vt_behind *behind,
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
    const struct vt_exec *exec = vt_behind_unwritten(behind, height);

    if (exec != NULL) {
        vt_block_list_changes(exec, out);
        return out->failed;
    }
    return vt_balances_read(&behind->ctx->args.ledger[VT_LEDGER_ASSET], height,
                            out);
}

vt_status vt_behind_timers(const struct vt_behind *behind, uint64_t height,
                           struct vt_buf *out)
{
    const struct vt_exec *exec = vt_behind_unwritten(behind, height);

    if (exec != NULL) {
        const struct vt_view results = vt_timer_results(exec);

        return vt_buf_put(out, results.ptr, results.len);
    }
    return vt_behind_stored_timers(&behind->ctx->args.ledger[VT_LEDGER_ASSET],
                                   height, out);
}

vt_status vt_behind_stored_timers(const struct vt_store *store, uint64_t height,
                                  struct vt_buf *out)
{
    uint8_t key[8];
    vt_status status;

    vt_put_u64be(key, height);
    status = vt_log_read(store, STATE_TIMERS, vt_view_of(key, sizeof key), out);
    return status == VT_E_NOTFOUND ? VT_OK : status;
}

vt_status vt_behind_census(const struct vt_behind *behind,
                           struct vt_census *census)
{
    VT_LIST_FOR (item, &behind->pending) {
        vt_census_count_block(
            census, VT_CONTAINER(item, struct pending, list)->done.exec);
    }
    return vt_census_read_assets(&behind->ctx->args.ledger[VT_LEDGER_ASSET],
                                 census);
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
    bool *is_party;

    if (at.height > before->height || at.index == 0 || *count == max) {
        return VT_OK;
    }
    is_party = vt_alloc_array(at.index, sizeof *is_party);
    if (is_party == NULL) {
        return VT_E_NOMEM;
    }
    vt_history_mark_parties(concern, vt_exec_postings(p->done.exec), is_party);
    if (at.height == before->height && before->index < at.index) {
        at.index = before->index;
    }
    while (at.index > 0 && *count < max && status == VT_OK) {
        const struct vt_tx *tx = &block->txs[--at.index];

        if (is_party[at.index] || vt_concern_is_of(concern, tx)) {
            status = vt_history_row(&at, block->header.time_ms, tx->raw,
                                    &p->done.receipts[at.index], &rows[*count]);
            *count += status == VT_OK;
        }
    }
    vt_free(is_party);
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
