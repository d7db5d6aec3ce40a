/* SPDX-License-Identifier: Apache-2.0
 *
 * probes.h - /health and /ready on a port and a thread of their own, so that
 * they answer while the node's loop is not running yet. They take no
 * credentials, and so say nothing but a state. Thread: one at a time.
 */
#ifndef VT_API_PROBES_H
#define VT_API_PROBES_H

#include <vt/types.h>

struct vt_probes;

enum vt_probe_state {
    VT_PROBE_STARTING,
    VT_PROBE_READY,
    VT_PROBE_NOT_READY,
    VT_PROBE_STOPPING
};

/* Listens at once, in the state VT_PROBE_STARTING. Returns VT_OK, VT_E_NOMEM or
 * what vt_listen_open does. The caller frees *out in each case. */
vt_status vt_probes_new(const char *listen, struct vt_probes **out,
                        struct vt_err *err);
/* Returns what vt_listen_check does. */
vt_status vt_probes_check(const char *listen, struct vt_err *err);
/* Without another report by `stalled_at_ns` on the monotonic clock, both probes
 * fail; 0 sets no such time. NULL is fine. */
void vt_probes_report(struct vt_probes *probes, enum vt_probe_state state,
                      uint64_t stalled_at_ns);
/* NULL is fine. */
void vt_probes_free(struct vt_probes *probes);

#endif
