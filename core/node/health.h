/* SPDX-License-Identifier: Apache-2.0
 *
 * health.h - checks disk, descriptors, clocks and addresses once a second.
 *
 * It reports what it finds as problems (net/problems.h), and has chains
 * reopened when the cause is gone. Thread: main.
 */
#ifndef VT_NODE_HEALTH_H
#define VT_NODE_HEALTH_H

#include "node/units.h"
#include "plugin/external_key.h"

struct vt_api;
struct vt_health;
struct vt_probes;

/* Call it early, so that its reserve gets low descriptor numbers. config is
 * borrowed until vt_health_free. Returns VT_OK or VT_E_NOMEM. */
vt_status vt_health_new(const struct vt_node_config *config,
                        struct vt_health **out, struct vt_err *err);
/* Also reports whether this signer is available. It is borrowed. */
void vt_health_watch_signer(struct vt_health *health,
                            struct vt_external_key *signer);
/* Call it before the loop runs. units is borrowed, or NULL in a light
 * node. Returns VT_OK or VT_E_NOMEM. */
vt_status vt_health_start(struct vt_health *health, struct vt_loop *loop,
                          struct vt_units *units, struct vt_err *err);
/* Waits for a reopen under way; the loop must have ended. NULL is fine. */
void vt_health_free(struct vt_health *health);

/* Opens the port of [node] probes, if there is one; a check only tries it.
 * Returns as vt_probes_new, or VT_E_INVALID for a node without an API. */
vt_status vt_health_open_probes(const struct vt_node_config *config,
                                int check_only, struct vt_probes **out,
                                struct vt_err *err);
/* Tells the probes each second whether the API is ready, until it is called
 * with NULL. Both are borrowed. */
void vt_health_report_to(struct vt_health *health, struct vt_probes *probes,
                         struct vt_api *api);

#endif
