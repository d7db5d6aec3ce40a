/* SPDX-License-Identifier: Apache-2.0
 *
 * access.h - the peers that may share a chain besides those of its policy. A
 * node that is behind has an old policy, whose nodes may all be gone.
 */
#ifndef VT_NET_ACCESS_H
#define VT_NET_ACCESS_H

#include "net/links.h"

/* `sources` is a list of CHAIN:NODE, which is borrowed until the next call, or
 * NULL for none. It cannot fail. Thread: any. */
void vt_links_set_sources(struct vt_links *links,
                          const struct vt_hash *chain_id, const char *sources);

#endif
