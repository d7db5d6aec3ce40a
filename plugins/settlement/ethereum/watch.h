/* SPDX-License-Identifier: Apache-2.0
 *
 * watch.h - finds the funds that wait at plain addresses. The rules of node.h
 * apply.
 */
#ifndef VT_SETTLEMENT_ETHEREUM_WATCH_H
#define VT_SETTLEMENT_ETHEREUM_WATCH_H

#include "scan.h"

/* Searches on, and passes all that is known to `put`, as `pending` does. */
vt_status eth_watch(struct vt_ad *ad, const struct vt_ad_scan *scan,
                    eth_put_event put, void *ctx, struct vt_err *err);
/* It takes NULL too. */
void eth_watch_free(struct eth_watch *watch);

#endif
