/* SPDX-License-Identifier: Apache-2.0
 *
 * clocks.h - compares this node's clock with its peers' and its chains'.
 *
 * Differences are reported as problems. No clock is ever adjusted.
 */
#ifndef VT_NET_CLOCKS_H
#define VT_NET_CLOCKS_H

#include "net/links.h"

/* Judges the peers' last answers and asks them again. Thread: loop. */
void vt_clocks_check_peers(struct vt_links *links, int64_t tolerance_ms);
/* Checks the last final block; height 0 is the genesis block. Thread: any. */
void vt_clocks_check_block(const struct vt_chain_config *config,
                           uint64_t height, int64_t time_ms);
/* Checks the last final block and recent proposals. Thread: the chain's. */
void vt_clocks_check_chain(const struct vt_chain *chain);

#endif
