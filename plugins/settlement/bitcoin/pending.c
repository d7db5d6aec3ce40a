/* SPDX-License-Identifier: Apache-2.0
 *
 * pending.c - deposits and payouts that are in no block yet.
 */
#include "pending.h"

#include "signing.h"

#include <string.h>

enum place {
    PLACE_UNSENT,  /* nothing spends its first coin */
    PLACE_MEMPOOL, /* a known version is there */
    PLACE_RIVAL,   /* an unknown transaction there spends that coin */
    PLACE_GONE     /* it is mined, or the node does not know that coin */
};

/* Where a payout is. The id and fee are those of the version in the mempool, or
 * else of the current one. */
struct whereabouts {
    enum place place;
    uint8_t txid[32];
    uint64_t fee;
};

struct market {
    uint64_t rate, increment; /* zero until they are asked for */
};

static vt_status ask_market(struct btc_node *node, struct market *market,
                            struct vt_err *err)
{
    vt_status status = VT_OK;

    if (market->increment == 0) {
        status = btc_node_rate(node, &market->rate, err);
        if (status == VT_OK) {
            status = btc_node_increment(node, &market->increment, err);
        }
    }
    return status;
}

/* For a payout whose current version the node does not show. */
static vt_status locate_other(const struct btc_mempool *mempool,
                              struct btc_node *node,
                              const struct btc_payout *payout,
                              struct whereabouts *out, struct vt_err *err)
{
    struct whereabouts other = {.place = PLACE_MEMPOOL};
    struct btc_output_state coin;
    int is_found = 0;
    vt_status status = btc_node_coin(node, &payout->coins[0], &coin, err);

    out->place = PLACE_UNSENT;
    if (status != VT_OK || coin.is_unspent) {
        return status;
    }
    status = btc_mempool_find(mempool, node, payout, &is_found, other.txid,
                              &other.fee, err);
    if (status != VT_OK || is_found) {
        *out = other;
        return status;
    }
    status = btc_node_has_coin(node, &payout->coins[0], NULL, &is_found, err);
    out->place = is_found ? PLACE_RIVAL : PLACE_GONE;
    return status;
}

/* The current version is found by its last output, which needs no method beyond
 * those of the audit. */
static vt_status locate(const struct btc_mempool *mempool,
                        struct btc_node *node, const struct btc_payout *payout,
                        uint64_t rate, struct whereabouts *out,
                        struct vt_err *err)
{
    struct btc_output_state last;
    vt_status status = btc_payout_fee(payout, rate, &out->fee, err);

    if (status != VT_OK) {
        return status;
    }
    btc_payout_txid(payout, out->fee, out->txid);
    status = btc_node_output(node, out->txid,
                             btc_payout_output_count(payout, out->fee) - 1,
                             &last, err);
    out->place = last.is_mined ? PLACE_GONE : PLACE_MEMPOOL;
    return status != VT_OK || last.is_unspent
               ? status
               : locate_other(mempool, node, payout, out, err);
}

/* ---- replacements -------------------------------------------------------- */

static int was_signed(const struct btc_mempool *mempool, const uint8_t txid[32])
{
    for (size_t i = 0; i < BTC_SIGNED_MAX; i++) {
        if (memcmp(mempool->signed_ids[i], txid, 32) == 0) {
            return 1;
        }
    }
    return 0;
}

void btc_note_signed(struct btc_mempool *mempool,
                     const struct btc_payout *payout, uint64_t rate)
{
    uint8_t txid[32];
    uint64_t fee;

    if (btc_payout_fee(payout, rate, &fee, NULL) == VT_OK) {
        btc_payout_txid(payout, fee, txid);
        if (!was_signed(mempool, txid)) {
            memcpy(
                mempool->signed_ids[mempool->signed_count++ % BTC_SIGNED_MAX],
                txid, 32);
        }
    }
}

vt_status btc_quote_replacement(const struct btc_mempool *mempool,
                                struct btc_node *node,
                                const struct btc_payout *payout, uint64_t *rate,
                                struct vt_err *err)
{
    const uint64_t agreed = *rate;
    struct market market = {0, 0};
    struct whereabouts found;
    uint8_t txid[32];
    uint64_t fee;
    vt_status status = locate(mempool, node, payout, agreed, &found, err);

    if (status != VT_OK || found.place == PLACE_GONE) {
        return status;
    }
    status = ask_market(node, &market, err);
    if (status != VT_OK) {
        return status;
    }
    (void)btc_payout_fee(payout, agreed, &fee, NULL);
    btc_payout_txid(payout, fee, txid);
    *rate = btc_payout_bump(payout, agreed, fee, market.rate, market.increment);
    /* After a raise of the limit, the agreed rate may give a transaction that
     * nobody has signed. The one to replace then pays less, and only a higher
     * rate starts a new attempt. */
    if (*rate == agreed && !was_signed(mempool, txid)) {
        *rate = btc_payout_bump(payout, agreed,
                                found.place == PLACE_MEMPOOL ? found.fee : 0,
                                market.rate, market.increment);
    }
    return VT_OK;
}

/* ---- events -------------------------------------------------------------- */

static vt_status report_payout(const struct btc_mempool *mempool,
                               const struct btc_scan *scan,
                               const struct vt_ad_payout *given,
                               struct market *market)
{
    struct vt_ad_event event = {
        .kind = VT_AD_PAID, .number = given->number, .wait = VT_AD_IN_MEMPOOL};
    struct whereabouts found = {.place = PLACE_GONE};
    struct btc_payout payout;
    vt_status status = btc_payout_read(scan->node->network, scan->curve, given,
                                       &payout, scan->err);

    if (status == VT_OK) {
        status = locate(mempool, scan->node, &payout, given->rate, &found,
                        scan->err);
    }
    if (status != VT_OK || found.place == PLACE_GONE ||
        found.place == PLACE_RIVAL) {
        return status == VT_E_INVALID ? VT_OK : status;
    }
    status = ask_market(scan->node, market, scan->err);
    if (status != VT_OK) {
        return status;
    }
    if (found.fee < btc_payout_price(&payout, market->rate) &&
        btc_payout_bump(&payout, given->rate, found.fee, market->rate,
                        market->increment) == given->rate) {
        event.wait = VT_AD_FEE_TOO_LOW;
    } else if (found.place == PLACE_UNSENT) {
        return VT_OK;
    }
    return btc_report(scan, found.txid, BTC_NO_OUTPUT, found.fee, event);
}

static vt_status report_deposits(const struct btc_scan *scan,
                                 const struct btc_entry *entry)
{
    vt_status status = VT_OK;

    for (uint32_t i = 0; i < entry->payment_count && status == VT_OK; i++) {
        const struct btc_payment *payment = &entry->payments[i];
        const struct btc_slot *slot =
            btc_slots_find_program(scan->slots, payment->program);

        if (slot != NULL && slot->slot != btc_slots_own(scan->slots, slot)) {
            status =
                btc_report(scan, entry->txid, payment->index, payment->amount,
                           (struct vt_ad_event){.kind = VT_AD_DEPOSIT,
                                                .slot = slot->slot,
                                                .wait = VT_AD_IN_MEMPOOL});
        }
    }
    return status;
}

vt_status btc_pending(struct btc_mempool *mempool, const struct btc_scan *scan)
{
    const struct vt_tab payouts = scan->range->payouts;
    struct market market = {0, 0};
    vt_status status = btc_mempool_update(mempool, scan->node, scan->err);

    if (status == VT_OK) {
        status = btc_slots_update(scan->slots, scan->curve, scan->range->vaults,
                                  scan->err);
    }
    for (uint32_t i = 0; i < payouts.count && status == VT_OK; i++) {
        status = report_payout(mempool, scan,
                               VT_AT(struct vt_ad_payout, payouts, i), &market);
    }
    for (size_t i = 0; i < mempool->count && status == VT_OK; i++) {
        status = report_deposits(scan, &mempool->entries[i]);
    }
    return status;
}
