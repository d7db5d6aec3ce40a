/* SPDX-License-Identifier: Apache-2.0
 *
 * scan.h - finds the vaults' transactions in blocks. Thread: pool.
 */
#ifndef VT_SETTLEMENT_BITCOIN_SCAN_H
#define VT_SETTLEMENT_BITCOIN_SCAN_H

#include "node.h"
#include "slots.h"

/* One call stops after this many blocks, or once it has read this much. */
#define BTC_SCAN_BLOCKS 100u
#define BTC_SCAN_BYTES (16u << 20)
#define BTC_NO_OUTPUT UINT64_MAX

/* Everything is borrowed for the call. */
struct btc_scan {
    struct btc_node *node;
    const secp256k1_context *curve;
    struct btc_slots *slots;
    const struct vt_ad_scan *range;
    vt_status (*put)(void *ctx, const struct vt_ad_event *event);
    void *ctx;
    struct vt_err *err;
};

/* Names an event after a transaction and, unless `index` is BTC_NO_OUTPUT, one
 * of its outputs. Passes it to `put`, and returns that result. */
vt_status btc_report(const struct btc_scan *scan, const uint8_t txid[32],
                     uint64_t index, uint64_t amount, struct vt_ad_event event);

/* Does and returns what vt_adapter's scan does. */
vt_status btc_scan(const struct btc_scan *scan, struct vt_ad_scanned *out);

#endif
