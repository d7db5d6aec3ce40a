/* SPDX-License-Identifier: Apache-2.0
 *
 * units.h - all chains of a node: those of its INI, made and started with it,
 * and those that come and go while it runs.
 *
 *   make* -> start -> (open | close)* -> stop -> free
 */
#ifndef VT_NODE_UNITS_H
#define VT_NODE_UNITS_H

#include "api/api.h"
#include "chain/main_chains.h"
#include "node/unit.h"

#include <pthread.h>

struct vt_units_args {
    /* What all have in common: name, config_path and miners are set here. */
    struct vt_unit_args unit;
    struct vt_loop *loop;
    struct vt_api *api; /* may be NULL */
    const struct vt_node_config *config;
    /* Lets others catch up on a chain's state, with unit.ctx. It is called on
     * the chain's thread or before that starts. */
    void (*review)(void *ctx, struct vt_chain *chain);
};

struct vt_units {
    struct vt_units_args args;
    char hosted_dir[4000];
    pthread_rwlock_t lock; /* of the two below; chains' threads read them */
    struct vt_unit *list[VT_CHAINS_MAX];
    size_t count;
    pthread_mutex_t changing; /* held to open, close or reopen a unit */
    struct vt_unit *closed[VT_CHAINS_MAX]; /* waiting for a reopen */
    size_t closed_count;
};

void vt_units_init(struct vt_units *units, const struct vt_units_args *args);
/* Opens a chain of the INI, or one that the node took at run time. Returns as
 * vt_unit_new. Thread: main, before start. */
vt_status vt_units_make(struct vt_units *units,
                        const struct vt_chain_entry *entry, int is_hosted,
                        struct vt_err *err);
/* Thread: main. */
vt_status vt_units_start(struct vt_units *units, struct vt_err *err);
/* Makes and starts one more while the loop runs, in the API, too. Returns as
 * vt_unit_new; VT_E_STATE when the node is stopping. Thread: one of its own. */
vt_status vt_units_open(struct vt_units *units,
                        const struct vt_chain_entry *entry, struct vt_err *err);
/* The other way; a name that is not there is fine. Thread: as open. */
void vt_units_close(struct vt_units *units, const char *name);
/* Reopens the chains whose storage works again. Thread: as open. */
void vt_units_recover(struct vt_units *units);
/* Has each running chain reviewed. Thread: as open. */
void vt_units_review(struct vt_units *units);
/* Whether no chain runs. Thread: any. */
int vt_units_are_halted(struct vt_units *units);
/* Has the chains and the links report wrong clocks. Thread: loop. */
void vt_units_check_clocks(struct vt_units *units);
/* Carries anchors between the chains. Thread: the event's chain. */
void vt_units_event(struct vt_units *units, const struct vt_chain_event *event);
/* Thread: main, when nobody opens or closes any more. */
void vt_units_stop(struct vt_units *units);
void vt_units_free(struct vt_units *units);

#endif
