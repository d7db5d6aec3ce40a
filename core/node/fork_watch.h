/* SPDX-License-Identifier: Apache-2.0
 *
 * fork_watch.h - passes on what a chain knows of other histories: to the
 * reports of net/forks.h, to its record on disk, and to the links.
 */
#ifndef VT_NODE_FORK_WATCH_H
#define VT_NODE_FORK_WATCH_H

#include "net/links.h"
#include "node/fork_record.h"

#define VT_FORKED_PEERS_NAMED 8u

struct vt_fork_watch {
    struct vt_chain *chain;
    struct vt_links *links; /* may be NULL */
    const char *dir;
    struct vt_fork_record record;
    int is_saved;
    char peers[VT_FORKED_PEERS_NAMED][VT_FORK_OTHER_SIZE]; /* reported ones */
};

/* Call it between opening and starting the chain. The arguments are borrowed.
 * Returns as vt_fork_record_load. */
vt_status vt_fork_watch_begin(struct vt_fork_watch *watch,
                              struct vt_chain *chain, struct vt_links *links,
                              const char *dir, struct vt_err *err);
/* Call it every second, and when the chain halts. Thread: the chain's. */
void vt_fork_watch_update(struct vt_fork_watch *watch);

#endif
