/* SPDX-License-Identifier: Apache-2.0
 *
 * hosting.h - chains that begin and end while the node runs: who may make this
 * node run one, and which it runs.
 *
 *   registration on a main chain -> checks -> <data>/subchains/NAME.ini -> runs
 *
 * What a registration says is compared with what its INI makes before anything
 * starts. A chain the node has left has a file NAME.left and is not taken again
 * without being asked for. Everything slow is done on a thread of its own.
 */
#ifndef VT_NODE_HOSTING_H
#define VT_NODE_HOSTING_H

#include "api/api.h"
#include "node/units.h"
#include "plugin/registry.h"

struct vt_hosting_args {
    const struct vt_node_config *config;
    const char *host_name; /* "vtchaind", for plugins */
    struct vt_registry *registry;
    struct vt_units *units; /* in which it starts and stops chains */
};

struct vt_hosting;

/* Makes <data>/subchains. Returns VT_OK, VT_E_IO, VT_E_NOMEM. Thread: main. */
vt_status vt_hosting_new(const struct vt_hosting_args *args,
                         struct vt_hosting **out, struct vt_err *err);
/* The chains that ran here before, at most max, each for
 * vt_hosted_entry_fini(). Thread: main, before start. */
size_t vt_hosting_chains(struct vt_hosting *hosting, struct vt_chain_entry *out,
                         size_t max);
/* One of them could not be opened: it stays, as the problem `not_running`. */
void vt_hosting_refuse(struct vt_hosting *hosting, const char *name,
                       const char *why);
vt_status vt_hosting_start(struct vt_hosting *hosting, struct vt_err *err);
/* Answers who waits, ends the thread; chains go on. Thread: main. */
void vt_hosting_stop(struct vt_hosting *hosting);
/* NULL is fine. */
void vt_hosting_free(struct vt_hosting *hosting);

/* A block of a main chain may register or change subchains. Thread: that
 * chain's. */
void vt_hosting_event(struct vt_hosting *hosting,
                      const struct vt_chain_event *event);
/* Looks at all that is registered on a chain, once the hosting has started.
 * Thread: that chain's, or main before it runs. */
void vt_hosting_review(struct vt_hosting *hosting,
                       const struct vt_chain *chain);
/* Filled for the API. */
void vt_hosting_door(struct vt_hosting *hosting, struct vt_api_hosting *out);

#endif
