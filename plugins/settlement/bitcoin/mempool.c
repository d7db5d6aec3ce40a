/* SPDX-License-Identifier: Apache-2.0
 *
 * mempool.c - a digest of the node's mempool, which is read a part at a time.
 */
#include "mempool.h"

#include "slots.h"

#include <stdlib.h>
#include <string.h>

static int compare_ids(const void *a, const void *b)
{
    return memcmp(a, b, 32);
}

static uint64_t fingerprint(const uint8_t outpoint[BTC_OUTPOINT_SIZE])
{
    struct btc_reader end = {outpoint + 24, BTC_OUTPOINT_SIZE - 24, 0};
    const uint64_t hash = btc_take_number(&end, 8);

    return hash + btc_take_number(&end, 4);
}

void btc_mempool_clear(struct btc_mempool *mempool)
{
    for (size_t i = 0; i < mempool->count; i++) {
        free(mempool->entries[i].payments);
    }
    free(mempool->entries);
    mempool->entries = NULL;
    mempool->count = 0;
}

/* Replaces the entries, and keeps what is known of those that stay. */
static void merge(struct btc_mempool *mempool, struct btc_entry *listed,
                  size_t count)
{
    size_t at = 0;

    qsort(listed, count, sizeof *listed, compare_ids);
    for (size_t i = 0; i < count; i++) {
        while (at < mempool->count &&
               compare_ids(&mempool->entries[at], &listed[i]) < 0) {
            at++;
        }
        if (at < mempool->count &&
            compare_ids(&mempool->entries[at], &listed[i]) == 0) {
            listed[i] = mempool->entries[at];
            mempool->entries[at++].payments = NULL;
        } else if (mempool->entries == NULL) {
            listed[i].state = BTC_ENTRY_BACKLOG;
        }
    }
    btc_mempool_clear(mempool);
    mempool->entries = listed;
    mempool->count = count;
}

static vt_status take_list(struct btc_mempool *mempool, const json_t *ids,
                           struct vt_err *err)
{
    const size_t count = json_array_size(ids);
    struct btc_entry *listed = calloc(count + 1, sizeof *listed);
    int is_good = json_is_array(ids);

    if (listed == NULL) {
        return outside_fail(err, VT_E_NOMEM, "no memory for the mempool");
    }
    for (size_t i = 0; i < count && is_good; i++) {
        is_good = outside_from_hex(json_string_value(json_array_get(ids, i)),
                                   listed[i].txid, 32);
    }
    if (!is_good) {
        free(listed);
        return btc_node_malformed("getrawmempool", err);
    }
    merge(mempool, listed, count);
    return VT_OK;
}

static vt_status list(struct btc_mempool *mempool, struct btc_node *node,
                      struct vt_err *err)
{
    json_t *ids;
    vt_status status =
        btc_node_call(node, "getrawmempool", json_array(), &ids, err);

    if (status == VT_OK) {
        status = take_list(mempool, ids, err);
    } else if (btc_node_lacks_method(node)) {
        btc_mempool_clear(mempool);
    }
    if (status == VT_OK) {
        mempool->tip = node->tip;
        mempool->updates = 0;
    }
    json_decref(ids);
    return status;
}

/* Counts the payments, and writes them unless `out` is NULL. */
static uint32_t list_payments(const struct btc_tx *tx, struct btc_payment *out)
{
    struct btc_reader outputs = tx->outputs;
    uint32_t count = 0;

    for (size_t i = 0; i < tx->output_count; i++) {
        const struct btc_output output = btc_take_output(&outputs);
        const uint8_t *program = btc_program_of(output.script);

        if (program == NULL || output.amount == 0) {
            continue;
        }
        if (out != NULL) {
            out[count] = (struct btc_payment){{0}, i, output.amount};
            memcpy(out[count].program, program, 32);
        }
        count++;
    }
    return count;
}

static vt_status digest(struct btc_tx *tx, struct btc_entry *entry,
                        struct vt_err *err)
{
    const uint32_t count = list_payments(tx, NULL);

    if (tx->input_count > 0) {
        entry->first_input = fingerprint(btc_take_input(&tx->inputs).ptr);
    }
    if (count > 0) {
        entry->payments = calloc(count, sizeof *entry->payments);
        if (entry->payments == NULL) {
            return outside_fail(err, VT_E_NOMEM, "no memory for the mempool");
        }
        entry->payment_count = list_payments(tx, entry->payments);
    }
    return VT_OK;
}

/* A transaction within MWEB has another kind of id, and no scripts. One that
 * has left the mempool stays unread, in case it is back before the next
 * listing. */
static vt_status read_entry(struct btc_node *node, struct btc_entry *entry,
                            size_t *total, struct vt_err *err)
{
    struct btc_tx tx;
    uint8_t *bytes;
    size_t len = 0;
    vt_status status = btc_node_tx(node, entry->txid, &bytes, &len, err);

    if (bytes != NULL &&
        btc_tx_read((struct vt_view){bytes, len}, entry->txid, &tx)) {
        status = digest(&tx, entry, err);
    }
    if (status == VT_OK) {
        entry->state = bytes != NULL ? BTC_ENTRY_READ : BTC_ENTRY_BACKLOG;
    }
    *total += len;
    free(bytes);
    return status;
}

vt_status btc_mempool_update(struct btc_mempool *mempool, struct btc_node *node,
                             struct vt_err *err)
{
    vt_status status = VT_OK;
    uint32_t reads = 0;
    size_t total = 0;

    if (mempool->tip != node->tip ||
        ++mempool->updates * BTC_MEMPOOL_LISTED >= mempool->count) {
        status = list(mempool, node, err);
    }
    for (enum btc_entry_state state = BTC_ENTRY_NEW; state < BTC_ENTRY_READ;
         state++) {
        for (size_t i = 0;
             i < mempool->count && status == VT_OK &&
             reads < BTC_MEMPOOL_READS && total < BTC_MEMPOOL_BYTES;
             i++) {
            if (mempool->entries[i].state == state) {
                status = read_entry(node, &mempool->entries[i], &total, err);
                reads++;
            }
        }
    }
    return status != VT_OK && btc_node_lacks_method(node) ? VT_OK : status;
}

vt_status btc_mempool_find(const struct btc_mempool *mempool,
                           struct btc_node *node,
                           const struct btc_payout *payout, int *is_found,
                           uint8_t txid[32], uint64_t *fee, struct vt_err *err)
{
    const uint64_t first_input = fingerprint(payout->coins[0].outpoint);
    vt_status status = VT_OK;

    *is_found = 0;
    for (size_t i = 0; i < mempool->count && status == VT_OK && !*is_found;
         i++) {
        const struct btc_entry *entry = &mempool->entries[i];
        struct btc_tx tx;
        uint8_t *bytes;
        size_t len = 0;

        if (entry->state == BTC_ENTRY_READ &&
            entry->first_input == first_input) {
            status = btc_node_tx(node, entry->txid, &bytes, &len, err);
            *is_found =
                bytes != NULL &&
                btc_tx_read((struct vt_view){bytes, len}, entry->txid, &tx) &&
                btc_payout_matches(payout, &tx, fee);
            memcpy(txid, entry->txid, 32);
            free(bytes);
        }
    }
    return status != VT_OK && btc_node_lacks_method(node) ? VT_OK : status;
}
