/* SPDX-License-Identifier: Apache-2.0
 *
 * payout.h - the transaction of a payout, which depends on nothing else. It
 * spends the coins in their order, pays the recipients in theirs, and then any
 * change. A rate is in smallest units per 1,000 virtual bytes. Arguments are
 * borrowed. Thread: any.
 */
#ifndef VT_SETTLEMENT_BITCOIN_PAYOUT_H
#define VT_SETTLEMENT_BITCOIN_PAYOUT_H

#include "block.h"
#include "vault.h"

/* A coin's id is its transaction's id as nodes show it, and the big-endian
 * index of the output. */
#define BTC_COIN_ID_SIZE 36u
/* Above all the coins of either ledger. Sums of such amounts cannot overflow.
 */
#define BTC_AMOUNT_MAX (UINT64_C(1) << 53)
#define BTC_RATE_MAX (UINT64_C(1) << 44)

struct btc_coin {
    uint8_t outpoint[BTC_OUTPOINT_SIZE];
    uint32_t slot;
    uint64_t amount;
};

struct btc_recipient {
    uint64_t amount; /* only of a batch */
    struct btc_script script;
};

struct btc_payout {
    const struct btc_network *network;
    struct btc_vault vault;
    int is_sweep, is_batch;
    uint32_t recipient_count, change_count; /* a sweep has no change */
    struct btc_recipient recipients[VT_AD_OUTPUTS_MAX];
    struct btc_script change;
    uint64_t amount, fee_max;
    uint64_t total; /* of the coins */
    uint32_t coin_count;
    struct btc_coin coins[VT_AD_COINS_MAX];
};

void btc_amount_write(uint64_t amount, uint8_t out_be[32]);
/* Gives the id of an output of the transaction with this id. */
void btc_coin_id(const uint8_t txid[32], uint64_t index,
                 uint8_t out[BTC_COIN_ID_SIZE]);

/* These two return VT_OK, VT_E_INVALID or VT_E_NOMEM. A payout that has not
 * started may lack coins. */
vt_status btc_coin_read(const struct vt_ad_coin *coin, struct btc_coin *out,
                        struct vt_err *err);
vt_status btc_payout_read(const struct btc_network *network,
                          const secp256k1_context *curve,
                          const struct vt_ad_payout *payout,
                          struct btc_payout *out, struct vt_err *err);

/* Returns the virtual size with all change and with the longest signatures. */
uint64_t btc_payout_size(const struct btc_payout *payout);
/* Returns that size times a rate. */
uint64_t btc_payout_price(const struct btc_payout *payout, uint64_t rate);
/* Fills in the parts of a fee at out->rate. */
void btc_payout_costs(const struct btc_network *network,
                      const struct btc_vault *vault, struct vt_ad_costs *out);
/* Gives the fee at a rate; a higher rate never gives a lower one. Returns
 * VT_OK, or VT_E_INVALID if no transaction fits the coins and the limit. */
vt_status btc_payout_fee(const struct btc_payout *payout, uint64_t rate,
                         uint64_t *fee, struct vt_err *err);
/* Returns a rate above `rate`, and of at least `market`, whose transaction
 * replaces one with the fee `paid` where nodes ask for `increment` more.
 * Returns `rate` itself if the fee limit leaves none. */
uint64_t btc_payout_bump(const struct btc_payout *payout, uint64_t rate,
                         uint64_t paid, uint64_t market, uint64_t increment);

/* Returns the number of outputs at a fee from btc_payout_fee. */
size_t btc_payout_output_count(const struct btc_payout *payout, uint64_t fee);
/* Appends those outputs. */
void btc_payout_outputs(const struct btc_payout *payout, uint64_t fee,
                        struct btc_buffer *out);
/* Returns 1 and *fee if the transaction is this payout at any fee. */
int btc_payout_matches(const struct btc_payout *payout, const struct btc_tx *tx,
                       uint64_t *fee);

#endif
