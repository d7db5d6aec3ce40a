/* SPDX-License-Identifier: Apache-2.0
 *
 * unspent.h - lists a vault's coins from the node's set of unspent outputs.
 * Arguments are borrowed. Thread: pool, one call at a time.
 */
#ifndef VT_SETTLEMENT_BITCOIN_UNSPENT_H
#define VT_SETTLEMENT_BITCOIN_UNSPENT_H

#include "scan.h"

/* Does and returns what vt_adapter's unspent does. It fills the scan's slots,
 * which must be empty, and does not read its range. */
vt_status btc_unspent(const struct btc_scan *scan,
                      const struct vt_ad_vault *vault);

#endif
