/* SPDX-License-Identifier: Apache-2.0
 *
 * courier.h - a service under test, with the feed it hears the chains by.
 * Private to core/tools/conform.
 */
#ifndef VT_CONFORM_COURIER_H
#define VT_CONFORM_COURIER_H

#include "conform/probe.h"
#include "conform/service_api.h"

#include <stdatomic.h>

struct vt_courier {
    struct vt_sv_feed feed; /* first: the plugin's pointer is ours */
    struct vt_trial *t;
    struct vt_probe probe;
    struct vt_mock_api api;
    const struct vt_service *table;
    struct vt_sv *sv;
    _Atomic uint64_t put;   /* numbers given out */
    _Atomic uint64_t taken; /* as it says */
    _Atomic int is_over;
    char path[80];
};

/* create must not fail, or the test ends. host NULL: a probe. */
void vt_courier_begin(struct vt_courier *c, struct vt_trial *t,
                      const struct vt_host *host);
void vt_courier_end(struct vt_courier *c);
/* The next event, of so many bytes. Returns VT_OK, VT_E_LIMIT; others fail the
 * test. */
vt_status vt_courier_put(struct vt_courier *c, size_t bytes);

void vt_courier_pause(uint32_t ms);

#endif
