/* SPDX-License-Identifier: Apache-2.0
 *
 * pending.h - deposits and payouts that are in no block yet. Arguments are
 * borrowed. Thread: pool, one call at a time.
 */
#ifndef VT_SETTLEMENT_BITCOIN_PENDING_H
#define VT_SETTLEMENT_BITCOIN_PENDING_H

#include "mempool.h"
#include "scan.h"

/* Does and returns what vt_adapter's pending does. */
vt_status btc_pending(struct btc_mempool *mempool, const struct btc_scan *scan);

/* Remembers that this version of a payout had enough signatures. */
void btc_note_signed(struct btc_mempool *mempool,
                     const struct btc_payout *payout, uint64_t rate);
/* Raises *rate, that of a started payout, if a higher one would replace its
 * transaction. Returns as vt_adapter's quote does. */
vt_status btc_quote_replacement(const struct btc_mempool *mempool,
                                struct btc_node *node,
                                const struct btc_payout *payout, uint64_t *rate,
                                struct vt_err *err);

#endif
