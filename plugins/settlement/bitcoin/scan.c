/* SPDX-License-Identifier: Apache-2.0
 *
 * scan.c - finds the vaults' transactions in blocks.
 */
#include "scan.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

/* A transaction of a block. */
struct mined {
    const struct btc_scan *scan;
    const struct btc_block *block;
    uint64_t height;
    struct btc_tx tx;
    int is_from_vault;
};

struct named_coin {
    struct vt_ad_coin coin;
    uint8_t id[BTC_COIN_ID_SIZE];
};

struct named_output {
    struct vt_ad_output output;
    char address[VT_AD_TEXT_SIZE];
};

vt_status btc_report(const struct btc_scan *scan, const uint8_t txid[32],
                     uint64_t index, uint64_t amount, struct vt_ad_event event)
{
    uint8_t id[BTC_COIN_ID_SIZE];
    char reference[65];

    btc_coin_id(txid, index, id);
    outside_to_hex(txid, 32, reference);
    event.size = VT_UPTO(struct vt_ad_event, wait);
    event.token = "";
    event.reference = reference;
    event.id = (struct vt_view){id, index == BTC_NO_OUTPUT ? 0 : sizeof id};
    btc_amount_write(amount, event.amount_be);
    return scan->put(scan->ctx, &event);
}

static vt_status report(const struct mined *m, uint64_t index, uint64_t amount,
                        struct vt_ad_event event)
{
    uint8_t txid[32];

    btc_tx_id(&m->tx, txid);
    event.height = m->height;
    return btc_report(m->scan, txid, index, amount, event);
}

static void name_coin(struct named_coin *out, const uint8_t txid[32],
                      uint64_t index, uint32_t slot, uint64_t amount)
{
    btc_coin_id(txid, index, out->id);
    out->coin = (struct vt_ad_coin){.size = VT_UPTO(struct vt_ad_coin, id),
                                    .slot = slot,
                                    .id = {out->id, sizeof out->id}};
    btc_amount_write(amount, out->coin.amount_be);
}

/* ---- payouts ------------------------------------------------------------- */

static struct vt_tab list_change(const struct btc_payout *payout,
                                 const struct btc_tx *tx,
                                 struct named_coin out[VT_AD_CHANGE_MAX])
{
    struct btc_reader outputs = tx->outputs;
    uint32_t count = 0;
    uint8_t txid[32];

    btc_tx_id(tx, txid);
    for (size_t i = 0; i < tx->output_count; i++) {
        const uint64_t amount = btc_take_output(&outputs).amount;

        if (i >= payout->recipient_count) {
            name_coin(&out[count++], txid, i, payout->vault.first_slot, amount);
        }
    }
    return (struct vt_tab){out, count, sizeof *out};
}

/* A transaction that spends the coins in any other way is not the payout. */
static vt_status report_payout(struct mined *m,
                               const struct vt_ad_payout *given)
{
    const struct btc_scan *scan = m->scan;
    struct vt_ad_event event = {.kind = VT_AD_PAID, .number = given->number};
    struct named_coin change[VT_AD_CHANGE_MAX];
    struct btc_payout payout;
    uint64_t index = BTC_NO_OUTPUT;
    uint64_t fee = 0;
    const vt_status status = btc_payout_read(scan->node->network, scan->curve,
                                             given, &payout, scan->err);

    if (status != VT_OK || !btc_payout_matches(&payout, &m->tx, &fee)) {
        return status == VT_E_INVALID ? VT_OK : status;
    }
    m->is_from_vault = 1;
    if (payout.is_batch) {
        event.change = list_change(&payout, &m->tx, change);
    } else if (payout.is_sweep || m->tx.output_count == 2) {
        index = m->tx.output_count - 1;
    }
    return report(m, index, fee, event);
}

static vt_status find_payouts(struct mined *m)
{
    const struct vt_tab payouts = m->scan->range->payouts;
    struct btc_reader inputs = m->tx.inputs;
    vt_status status = VT_OK;
    uint8_t txid[32];

    if (m->tx.input_count == 0) {
        return VT_OK;
    }
    btc_reverse(btc_take_input(&inputs).ptr, txid);
    for (uint32_t i = 0; i < payouts.count && status == VT_OK; i++) {
        const struct vt_ad_payout *payout =
            VT_AT(struct vt_ad_payout, payouts, i);
        const struct vt_ad_coin *first = payout->coins.ptr;

        if (payout->coins.count > 0 && first->id.len == BTC_COIN_ID_SIZE &&
            memcmp(first->id.ptr, txid, 32) == 0) {
            status = report_payout(m, payout);
        }
    }
    return status;
}

/* ---- other spends -------------------------------------------------------- */

/* Takes an input, and returns the slot whose script it reveals, or NULL. */
static const struct btc_slot *take_spent(const struct btc_slots *slots,
                                         struct btc_tx *tx,
                                         struct btc_reader *outpoint)
{
    const struct vt_view spent = btc_take_input(&tx->inputs);
    const struct vt_view script = btc_take_witness(&tx->witnesses);
    uint8_t program[32];

    *outpoint = (struct btc_reader){spent.ptr, spent.len, 0};
    /* An input with a script of its own spends a P2SH output. */
    if (script.len == 0 || spent.ptr[BTC_OUTPOINT_SIZE] != 0 ||
        script.ptr[script.len - 1] != BTC_OP_CHECKMULTISIG) {
        return NULL;
    }
    btc_sha256(script.ptr, script.len, program);
    return btc_slots_find_program(slots, program);
}

/* A block does not tell the amounts of these coins. */
static struct vt_tab list_spent(const struct mined *m, uint32_t vault,
                                struct named_coin *out)
{
    struct btc_tx tx = m->tx;
    uint32_t count = 0;

    for (size_t i = 0; i < tx.input_count; i++) {
        struct btc_reader outpoint;
        const struct btc_slot *slot =
            take_spent(m->scan->slots, &tx, &outpoint);
        uint8_t txid[32];

        if (slot != NULL && slot->vault == vault) {
            btc_reverse(btc_take(&outpoint, 32).ptr, txid);
            name_coin(&out[count++], txid, btc_take_number(&outpoint, 4),
                      slot->slot, 0);
        }
    }
    return (struct vt_tab){out, count, sizeof *out};
}

static void list_outputs(const struct mined *m, struct named_coin *change,
                         struct named_output *others, struct vt_ad_event *event)
{
    const struct btc_slots *slots = m->scan->slots;
    struct btc_reader outputs = m->tx.outputs;
    uint8_t txid[32];

    btc_tx_id(&m->tx, txid);
    event->change = (struct vt_tab){change, 0, sizeof *change};
    event->outputs = (struct vt_tab){others, 0, sizeof *others};
    for (size_t i = 0; i < m->tx.output_count; i++) {
        const struct btc_output output = btc_take_output(&outputs);
        const struct btc_slot *slot = btc_slots_find(slots, output.script);
        struct named_output *other = &others[event->outputs.count];

        if (output.amount == 0) {
            continue;
        }
        if (slot != NULL && slot->slot == btc_slots_own(slots, slot)) {
            name_coin(&change[event->change.count++], txid, i, slot->slot,
                      output.amount);
            continue;
        }
        btc_address_of(m->scan->node->network, output.script, other->address);
        other->output.size = VT_UPTO(struct vt_ad_output, address);
        other->output.address = other->address;
        btc_amount_write(output.amount, other->output.amount_be);
        event->outputs.count++;
    }
}

static vt_status report_spend(const struct mined *m,
                              const struct btc_slot *slot)
{
    const size_t inputs = m->tx.input_count;
    struct named_coin *coins =
        calloc(inputs + m->tx.output_count, sizeof *coins);
    struct named_output *others =
        calloc(m->tx.output_count + 1, sizeof *others);
    struct vt_ad_event event = {.kind = VT_AD_SPENT,
                                .slot = btc_slots_own(m->scan->slots, slot)};
    vt_status status;

    if (coins == NULL || others == NULL) {
        status = outside_fail(m->scan->err, VT_E_NOMEM,
                              "no memory for a transaction");
    } else {
        event.spent = list_spent(m, slot->vault, coins);
        list_outputs(m, coins + inputs, others, &event);
        status = report(m, BTC_NO_OUTPUT, 0, event);
    }
    free(coins);
    free(others);
    return status;
}

/* Reports the transaction once for each vault whose coins it spends. */
static vt_status find_spends(struct mined *m)
{
    uint8_t is_reported[BTC_VAULTS_MAX + 1] = {0};
    struct btc_tx tx = m->tx;
    vt_status status = VT_OK;

    for (size_t i = 0; i < tx.input_count && status == VT_OK; i++) {
        struct btc_reader outpoint;
        const struct btc_slot *slot =
            take_spent(m->scan->slots, &tx, &outpoint);

        if (slot != NULL && !is_reported[slot->vault]) {
            is_reported[slot->vault] = 1;
            m->is_from_vault = 1;
            status = report_spend(m, slot);
        }
    }
    return status;
}

/* ---- blocks -------------------------------------------------------------- */

static int wants_strays(const struct btc_scan *scan)
{
    return VT_HAS(struct vt_ad_scan, scan->range, tokens);
}

static vt_status report_stray(const struct mined *m, uint64_t index,
                              uint64_t amount, uint32_t slot)
{
    if (btc_block_is_stripped(m->block)) {
        return outside_fail(m->scan->err, VT_E_IO,
                            "the outside node leaves out the witnesses that "
                            "tell change from other payments; run it without "
                            "-rpcserialversion=0");
    }
    return report(m, index, amount,
                  (struct vt_ad_event){.kind = VT_AD_STRAY, .slot = slot});
}

static vt_status find_deposits(const struct mined *m)
{
    const struct btc_slots *slots = m->scan->slots;
    struct btc_reader outputs = m->tx.outputs;
    vt_status status = VT_OK;

    for (size_t i = 0; i < m->tx.output_count && status == VT_OK; i++) {
        const struct btc_output output = btc_take_output(&outputs);
        const struct btc_slot *slot = btc_slots_find(slots, output.script);

        if (slot == NULL || output.amount == 0) {
            continue;
        }
        if (slot->slot != btc_slots_own(slots, slot)) {
            status = report(m, i, output.amount,
                            (struct vt_ad_event){.kind = VT_AD_DEPOSIT,
                                                 .slot = slot->slot});
        } else if (!m->is_from_vault && wants_strays(m->scan)) {
            status = report_stray(m, i, output.amount, slot->slot);
        }
    }
    return status;
}

static vt_status find_events(const struct btc_scan *scan,
                             const struct btc_block *block, uint64_t height)
{
    struct mined m = {.scan = scan, .block = block, .height = height};
    struct btc_reader txs = block->txs;
    vt_status status = VT_OK;

    /* The coinbase is left out, because it cannot be spent for 100 blocks. */
    (void)btc_take_tx(&txs, &m.tx);
    for (size_t i = 1; i < block->tx_count && status == VT_OK; i++) {
        (void)btc_take_tx(&txs, &m.tx);
        m.is_from_vault = 0;
        status = find_payouts(&m);
        if (status == VT_OK && !m.is_from_vault && wants_strays(scan)) {
            status = find_spends(&m);
        }
        if (status == VT_OK) {
            status = find_deposits(&m);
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
        status = find_events(scan, &block, height);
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
