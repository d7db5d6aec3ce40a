/* SPDX-License-Identifier: Apache-2.0
 *
 * fetch.h - asks a node many questions at once, and walks through its blocks.
 *
 * Functions and callbacks return 0, or an exit code with the command's error
 * set. JSON that a callback gets is borrowed until it returns. Thread: main.
 */
#ifndef VT_CLI_FETCH_H
#define VT_CLI_FETCH_H

#include "cli/node.h"

struct vt_bulk {
    const char *method; /* must be safe to call twice */
    size_t count;
    /* Adds the parameters of call number `index`, except for the chain. */
    void (*ask)(void *ctx, size_t index, struct vt_json_maker *params);
    /* Is called in order. If the call failed, `result` is NULL and the
     * command's error says why. */
    int (*take)(void *ctx, size_t index, const struct vt_json *result);
    void *ctx;
};
int vt_bulk_call(struct vt_cli *cli, const struct vt_bulk *fetch);

struct vt_walk {
    struct vt_cli *cli;
    /* Gets an answer of block.get with some of the block's transactions, which
     * begin at position `first`. Empty blocks are left out. */
    int (*visit)(void *ctx, const struct vt_json *page, uint64_t first);
    void *ctx;
};
int vt_walk_block(const struct vt_walk *walk, uint64_t height);
/* Visits `from` to `to` in order, and shows its progress. Stops early once
 * *is_done is set, unless that pointer is NULL. */
int vt_walk_blocks(const struct vt_walk *walk, uint64_t from, uint64_t to,
                   const int *is_done);

#endif
