/* SPDX-License-Identifier: Apache-2.0
 *
 * pending.h - `pending` of struct vt_adapter.
 */
#ifndef VT_SETTLEMENT_ETHEREUM_PENDING_H
#define VT_SETTLEMENT_ETHEREUM_PENDING_H

#include "scan.h"

vt_status eth_pending(struct vt_ad *ad, const struct vt_ad_scan *scan,
                      eth_put_event put, void *ctx, struct vt_err *err);

#endif
