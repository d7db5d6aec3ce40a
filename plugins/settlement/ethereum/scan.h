/* SPDX-License-Identifier: Apache-2.0
 *
 * scan.h - `scan` of struct vt_adapter.
 */
#ifndef VT_SETTLEMENT_ETHEREUM_SCAN_H
#define VT_SETTLEMENT_ETHEREUM_SCAN_H

#include "node.h"

typedef vt_status (*eth_put_event)(void *ctx, const struct vt_ad_event *event);

vt_status eth_scan(struct vt_ad *ad, const struct vt_ad_scan *scan,
                   eth_put_event put, void *ctx, struct vt_ad_scanned *out,
                   struct vt_err *err);

#endif
