/* SPDX-License-Identifier: Apache-2.0
 *
 * rate.h - counts each client's calls in windows of one second. Private to
 * core/api. Thread: one at a time.
 */
#ifndef VT_API_RATE_H
#define VT_API_RATE_H

#include "base/map.h"

#define VT_RATE_CLIENTS_MAX 16384U /* distinct clients in one window */

/* All zeroes is an empty counter. */
struct vt_rate {
    uint64_t window_end_ns;
    struct vt_map *clients; /* hash of the name -> element of calls */
    uint32_t calls[VT_RATE_CLIENTS_MAX];
};

/* Counts a call. Returns 1 if it is within limit (0 is unlimited), and 0 if it
 * is not or there is no room to count another client. */
int vt_rate_allow(struct vt_rate *rate, struct vt_view client, uint32_t limit,
                  uint64_t now_ns);
void vt_rate_fini(struct vt_rate *rate);

#endif
