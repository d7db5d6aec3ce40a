/* SPDX-License-Identifier: Apache-2.0
 *
 * publish.h - queues decisions for other chains. Private to this module.
 * Ownership, threads and errors are as in ledger/module.h.
 */
#ifndef VT_MODULES_DECISIONS_PUBLISH_H
#define VT_MODULES_DECISIONS_PUBLISH_H

#include "modules/decisions/internal.h"

/* Tells the chains that follow an asset of this decision, or with NULL of its
 * present controls, roles and issuer. Returns their number. */
uint32_t vt_decisions_share(struct vt_exec *x, const struct vt_hash *asset,
                            const struct vt_tx_asset_control *control);

#endif
