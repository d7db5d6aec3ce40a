/* SPDX-License-Identifier: Apache-2.0
 *
 * scan.c - finds deposits and payouts in blocks.
 */
#include "scan.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define NO_OUTPUT SIZE_MAX

/* Completes an event with the names of a transaction and one of its outputs. */
static vt_status report(const struct btc_scan *scan, const struct btc_tx *tx,
                        size_t output, uint64_t amount,
                        struct vt_ad_event event)
{
    uint8_t id[BTC_COIN_ID_SIZE];
    uint8_t hash[32];
    char reference[65];

    btc_hash_parts(tx->hashed, 3, hash);
    btc_reverse(hash, id);
    outside_to_hex(id, 32, reference);
    for (size_t i = 0; i < 4; i++) {
        id[35 - i] = (uint8_t)(output >> 8 * i);
    }
    event.size = VT_UPTO(struct vt_ad_event, id);
    event.token = "";
    event.reference = reference;
    event.id = (struct vt_view){id, output == NO_OUTPUT ? 0 : sizeof id};
    btc_amount_write(amount, event.amount_be);
    return scan->put(scan->ctx, &event);
}

/* A transaction that spends the coins in any other way is not the payout. It is
 * a loss, which the audit finds. */
static vt_status report_payout(const struct btc_scan *scan,
                               const struct btc_tx *tx,
                               const struct vt_ad_payout *given)
{
    struct btc_payout payout;
    uint64_t fee = 0;
    const vt_status status = btc_payout_read(scan->node->network, scan->curve,
                                             given, &payout, scan->err);

    if (status != VT_OK || !btc_payout_matches(&payout, tx, &fee)) {
        return status == VT_E_INVALID ? VT_OK : status;
    }
    return report(
        scan, tx,
        payout.is_sweep || tx->output_count == 2 ? tx->output_count - 1
                                                 : NO_OUTPUT,
        fee, (struct vt_ad_event){.kind = VT_AD_PAID, .number = given->number});
}

static vt_status find_payouts(const struct btc_scan *scan,
                              const struct btc_tx *tx)
{
    const struct vt_tab payouts = scan->range->payouts;
    struct btc_reader inputs = tx->inputs;
    vt_status status = VT_OK;
    uint8_t txid[32];

    if (tx->input_count == 0) {
        return VT_OK;
    }
    btc_reverse(btc_take_input(&inputs).ptr, txid);
    for (uint32_t i = 0; i < payouts.count && status == VT_OK; i++) {
        const struct vt_ad_payout *payout =
            VT_AT(struct vt_ad_payout, payouts, i);
        const struct vt_ad_coin *first = payout->coins.ptr;

        if (payout->coins.count > 0 && first->id.len == BTC_COIN_ID_SIZE &&
            memcmp(first->id.ptr, txid, 32) == 0) {
            status = report_payout(scan, tx, payout);
        }
    }
    return status;
}

static vt_status find_deposits(const struct btc_scan *scan,
                               const struct btc_tx *tx)
{
    struct btc_reader outputs = tx->outputs;
    vt_status status = VT_OK;

    for (size_t i = 0; i < tx->output_count && status == VT_OK; i++) {
        const struct btc_output output = btc_take_output(&outputs);
        struct vt_ad_event event = {.kind = VT_AD_DEPOSIT};

        if (output.amount > 0 &&
            btc_slots_find(scan->slots, output.script, &event.slot)) {
            status = report(scan, tx, i, output.amount, event);
        }
    }
    return status;
}

static vt_status find_events(const struct btc_scan *scan,
                             struct btc_block *block)
{
    vt_status status = VT_OK;
    struct btc_tx tx;

    /* The coinbase is left out, because it cannot be spent for 100 blocks. */
    (void)btc_take_tx(&block->txs, &tx);
    for (size_t i = 1; i < block->tx_count && status == VT_OK; i++) {
        (void)btc_take_tx(&block->txs, &tx);
        status = find_payouts(scan, &tx);
        if (status == VT_OK) {
            status = find_deposits(scan, &tx);
        }
    }
    return status;
}

/* Reads the block after *at, moves *at on to it and adds its size to *total. */
static vt_status read_next(const struct btc_scan *scan,
                           struct vt_ad_scanned *at, size_t *total)
{
    const uint64_t height = at->height + 1;
    struct btc_block block;
    uint8_t *bytes = NULL;
    size_t len = 0;
    uint8_t id[32];
    vt_status status = btc_node_block_id(scan->node, height, id, scan->err);

    if (status == VT_OK) {
        status = btc_node_block(scan->node, id, &bytes, &len, scan->err);
    }
    if (status != VT_OK) {
        return status;
    }
    if (!btc_block_read((struct vt_view){bytes, len}, &block) ||
        memcmp(block.id, id, 32) != 0) {
        status = outside_fail(scan->err, VT_E_IO,
                              "the outside node's block %" PRIu64
                              " is malformed or does not match its hash",
                              height);
    } else if (memcmp(block.parent, at->block, 32) != 0) {
        status = outside_fail(scan->err, VT_E_IO,
                              "the outside ledger was reorganised while block "
                              "%" PRIu64 " was read",
                              height);
    } else {
        status = find_events(scan, &block);
    }
    free(bytes);
    at->height = height;
    memcpy(at->block, id, 32);
    *total += len;
    return status;
}

vt_status btc_scan(const struct btc_scan *scan, struct vt_ad_scanned *out)
{
    static const uint8_t unknown[32] = {0};
    const struct vt_ad_scan *range = scan->range;
    size_t total = 0;
    vt_status status =
        btc_node_block_id(scan->node, range->height, out->block, scan->err);

    out->height = range->height;
    out->is_reorganised = status == VT_OK &&
                          memcmp(range->block, unknown, 32) != 0 &&
                          memcmp(range->block, out->block, 32) != 0;
    if (status != VT_OK || out->is_reorganised) {
        return status;
    }
    status =
        btc_slots_update(scan->slots, scan->curve, range->vaults, scan->err);
    while (status == VT_OK && out->height < range->until &&
           out->height - range->height < BTC_SCAN_BLOCKS &&
           total < BTC_SCAN_BYTES) {
        status = read_next(scan, out, &total);
    }
    return status;
}
