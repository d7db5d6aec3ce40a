/* SPDX-License-Identifier: Apache-2.0
 *
 * peer_directory.h - what a chain that waits after a loss asks its node about
 * the peers. Thread: the chain's.
 */
#ifndef VT_CHAIN_PEER_DIRECTORY_H
#define VT_CHAIN_PEER_DIRECTORY_H

#include <stdint.h>

struct vt_chain;

struct vt_peer_directory {
    /* A validator whose vote record shows that the chain had blocks does not
     * begin it anew while one of these nodes is away. NULL ends the list. */
    const char *const *names;
    /* Whether the node at this place of the list may run the chain. */
    int (*is_admitted)(void *ctx, uint32_t index);
    /* Names a connected peer. Returns 0 if it has gone. */
    int (*name)(void *ctx, uint32_t peer, char out[65]);
    void *ctx;
};

/* Before the start. The directory is borrowed as long as the chain lives. */
void vt_chain_set_peer_directory(struct vt_chain *chain,
                                 const struct vt_peer_directory *directory);

#endif
