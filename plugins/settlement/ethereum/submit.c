/* SPDX-License-Identifier: Apache-2.0
 *
 * submit.c - nonces, gas prices and fee bumps.
 *
 * A transaction takes the lowest nonce that is neither mined nor recently used,
 * and outbids whatever the pool holds there. That one rule bumps a stuck
 * transaction, fills the gap of a dropped one, and recovers from a restart. The
 * transaction that it replaces may be another payout's, which is sent again.
 */
#include "submit.h"

#include "answer.h"

#include <inttypes.h>
#include <string.h>

#define PATIENCE_BLOCKS 3u

static uint64_t least(uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

vt_status eth_ask_nonce(struct vt_ad *ad, uint64_t *nonce, struct vt_err *err)
{
    return eth_ask_u64(ad, "eth_getTransactionCount",
                       eth_about(ad->key.address), nonce, err);
}

enum place { PLACE_NONE, PLACE_FREE, PLACE_TAKEN };

/* Moves wanted->nonce from the first unmined one to the place of its subject.
 */
static enum place find_place(const struct vt_ad *ad, struct eth_sent *wanted)
{
    const uint64_t first = wanted->nonce;
    enum place place = PLACE_NONE;

    for (uint64_t i = 0; i < ETH_PENDING_MAX; i++) {
        const struct eth_sent *sent = &ad->sent[(first + i) % ETH_PENDING_MAX];
        const int is_recent = sent->is_used && sent->nonce == first + i &&
                              wanted->height - sent->height < PATIENCE_BLOCKS;

        if (is_recent && memcmp(sent->subject, wanted->subject, 32) == 0) {
            wanted->nonce = first + i;
            return PLACE_TAKEN;
        }
        if (!is_recent && place == PLACE_NONE) {
            wanted->nonce = first + i;
            place = PLACE_FREE;
        }
    }
    return place;
}

const struct eth_sent *eth_find_sent(const struct vt_ad *ad,
                                     const uint8_t subject[32], uint64_t nonce)
{
    for (uint64_t i = 0; i < ETH_PENDING_MAX; i++) {
        const struct eth_sent *sent = &ad->sent[(nonce + i) % ETH_PENDING_MAX];

        if (sent->is_used && sent->nonce == nonce + i &&
            memcmp(sent->subject, subject, 32) == 0) {
            return sent;
        }
    }
    return NULL;
}

/* The state may change before it is mined, and unused gas costs nothing. The
 * margin alone must not exceed the cap of EIP-7825, which a vault's creation
 * nearly reaches under EIP-8037. */
static uint64_t gas_limit(uint64_t estimate)
{
    const uint64_t cap = UINT64_C(1) << 24;
    const uint64_t limit = least(estimate, UINT32_MAX / 2) / 4 * 5;

    return estimate <= cap ? least(limit, cap) : limit;
}

/* Twice the price outlasts five full blocks; only the real one is paid. */
static uint64_t first_offer(uint64_t price, uint64_t cap)
{
    return least(2 * least(price, cap), cap);
}

int eth_can_afford(const uint8_t balance_be[32], uint32_t gas, uint64_t price,
                   uint64_t cap)
{
    return eth_divide(balance_be, (uint32_t)gas_limit(gas)) >=
           first_offer(price, cap);
}

static vt_status set_gas(struct vt_ad *ad, struct eth_transaction *transaction,
                         struct vt_err *err)
{
    const struct eth_bytes *data = transaction->data;
    const struct vt_view to = transaction->to;
    const vt_status status = eth_ask_u64(
        ad, "eth_estimateGas",
        json_pack("[{s:o, s:o*, s:o}, s]", "from",
                  eth_json_data(ad->key.address, ETH_ADDRESS), "to",
                  to.len == 0 ? NULL : eth_json_data(to.ptr, to.len), "data",
                  eth_json_data(data->at, data->len), "latest"),
        &transaction->gas, err);

    transaction->gas = gas_limit(transaction->gas);
    return status;
}

static vt_status set_price(struct vt_ad *ad, uint64_t cap,
                           struct eth_transaction *transaction,
                           struct vt_err *err)
{
    uint64_t price = 0;
    uint64_t tip = 0;
    vt_status status =
        eth_ask_u64(ad, "eth_gasPrice", json_array(), &price, err);

    if (status == VT_OK) {
        status = eth_ask_u64(ad, "eth_maxPriorityFeePerGas", json_array(), &tip,
                             err);
    }
    if (status == VT_OK && price > cap) {
        return outside_fail(err, VT_E_DENIED,
                            "gas costs %" PRIu64
                            " gwei, above the cap of %" PRIu64
                            "; wait, or raise the adapter's `gas_price_max`",
                            price / ETH_GWEI, cap / ETH_GWEI);
    }
    transaction->price_max = first_offer(price, cap);
    transaction->tip = least(tip, transaction->price_max);
    return status;
}

/* Pools want both prices raised, geth by a tenth. Returns 0 at the cap. */
static int raise_price(struct eth_transaction *transaction, uint64_t cap)
{
    const uint64_t tip = transaction->tip;
    const uint64_t price = transaction->price_max;

    transaction->tip = least(tip + tip / 4 + 1, cap);
    transaction->price_max = least(price + price / 4 + 1, cap);
    return tip < cap;
}

static vt_status offer(struct vt_ad *ad,
                       const struct eth_transaction *transaction,
                       uint8_t hash[32], struct vt_err *err)
{
    struct eth_bytes raw = {0};
    json_t *result = NULL;
    vt_status status = eth_put_transaction(&raw, &ad->key, transaction, err);

    if (status != VT_OK) {
        return status;
    }
    eth_keccak(raw.at, raw.len, hash);
    status = outside_call(&ad->rpc, "eth_sendRawTransaction",
                          json_pack("[o]", eth_json_data(raw.at, raw.len)),
                          &result, err);
    json_decref(result);
    return status;
}

static int is_refused(vt_status status, const struct vt_err *err,
                      enum eth_refusal refusal)
{
    return status == VT_E_DENIED && eth_read_refusal(err->text) == refusal;
}

/* No standard method tells what the pool holds, so this raises its offer until
 * the node takes it. That needs fewer than 200 offers for any cap. */
static vt_status bid(struct vt_ad *ad, uint64_t cap,
                     struct eth_transaction *transaction, struct eth_sent *sent,
                     struct vt_err *err)
{
    const struct eth_sent *earlier =
        eth_find_sent(ad, sent->subject, sent->nonce);
    vt_status status;
    int is_outbid;

    do {
        status = offer(ad, transaction, sent->hash, err);
        is_outbid = is_refused(status, err, ETH_REFUSED_PRICE);
    } while (is_outbid && raise_price(transaction, cap));
    sent->is_at_cap = is_outbid;
    if (is_outbid && earlier != NULL) {
        memcpy(sent->hash, earlier->hash, sizeof sent->hash);
    } else if (is_outbid) {
        memset(sent->hash, 0, sizeof sent->hash);
    }
    /* A bid that was lost at the cap also waits, or every round would repeat
     * it. */
    if (status == VT_OK || is_outbid) {
        ad->sent[sent->nonce % ETH_PENDING_MAX] = *sent;
    }
    return is_outbid
               ? outside_fail(err, VT_E_DENIED,
                              "a transaction is stuck at the cap of %" PRIu64
                              " gwei; wait, or raise the adapter's "
                              "`gas_price_max`",
                              cap / ETH_GWEI)
               : status;
}

static vt_status send_new(struct vt_ad *ad, uint64_t cap,
                          struct eth_transaction *transaction,
                          struct eth_sent *sent, struct vt_err *err)
{
    char account[ETH_ADDRESS_TEXT];
    vt_status status = set_price(ad, cap, transaction, err);

    if (status == VT_OK) {
        status = set_gas(ad, transaction, err);
    }
    if (status == VT_OK) {
        status = bid(ad, cap, transaction, sent, err);
    }
    if (!is_refused(status, err, ETH_REFUSED_FUNDS)) {
        return status;
    }
    eth_to_text(ad->key.address, ETH_ADDRESS, account);
    return outside_fail(err, VT_E_DENIED,
                        "the operator's account has too little ETH to pay for "
                        "gas; send some to %s",
                        account);
}

vt_status eth_submit(struct vt_ad *ad, const struct eth_errand *errand,
                     uint64_t *nonce, struct vt_err *err)
{
    struct eth_transaction transaction = {
        .chain_id = ad->chain_id, .to = errand->to, .data = errand->data};
    struct eth_sent wanted = {.is_used = 1};
    enum place place;
    vt_status status =
        eth_ask_u64(ad, "eth_blockNumber", json_array(), &wanted.height, err);

    if (status == VT_OK) {
        status = eth_ask_nonce(ad, &wanted.nonce, err);
    }
    if (status != VT_OK) {
        return status;
    }
    memcpy(wanted.subject, errand->subject, 32);
    place = find_place(ad, &wanted);
    if (place == PLACE_NONE) {
        return outside_fail(err, VT_E_DENIED,
                            "%u transactions of this operator wait to be "
                            "mined; the next one follows them",
                            ETH_PENDING_MAX);
    }
    *nonce = transaction.nonce = wanted.nonce;
    return place == PLACE_TAKEN
               ? VT_OK
               : send_new(ad, errand->price_cap, &transaction, &wanted, err);
}
