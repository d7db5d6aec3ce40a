/* SPDX-License-Identifier: Apache-2.0
 *
 * history.h - the final blocks of one chain by height, whether they lie in the
 * log, in this node's archive, at a peer or in a peer's archive. Every full
 * node has one for each chain. It also serves peers, and fills the log back to
 * its retention. README.md explains how blocks are verified.
 *
 *   open -> start -> stop -> (the runner stops) -> close
 */
#ifndef VT_ARCHIVE_HISTORY_H
#define VT_ARCHIVE_HISTORY_H

#include "archive/archive.h"

struct vt_history;

/* Everything is borrowed until vt_history_close, and `archive` may be NULL.
 * Returns VT_OK or VT_E_NOMEM. The other three accept NULL. Thread: one at a
 * time, and not the chain's. */
vt_status vt_history_open(const struct vt_archive_args *args,
                          struct vt_archive *archive, struct vt_history **out,
                          struct vt_err *err);
void vt_history_start(struct vt_history *history);
void vt_history_stop(struct vt_history *history);
void vt_history_close(struct vt_history *history);

/* The functions below never block. Thread: any, while the chain exists. */

/* Returns NULL for a chain that no node runs. */
struct vt_history *vt_history_of(const struct vt_chain *chain);
/* Looks again for blocks that the log lacks. Call it after a snapshot. */
void vt_history_review(struct vt_history *history);

/* In both functions, `effects` is a set of enum vt_block_effect (stored.h). Ask
 * only for those that are needed: no header commits to them, so unless this
 * node has stored them, it executes old blocks again. */

/* Returns 1 if the functions of chain.h give this block with all its receipts
 * and these effects. Ask after reading, because pruning goes on. */
int vt_history_is_local(const struct vt_chain *chain, uint64_t height,
                        uint32_t effects);

enum vt_history_answer {
    VT_HISTORY_FOUND,
    VT_HISTORY_PENDING, /* it is on its way; ask again in about 50 ms */
    /* Nobody has it, and the problem `history_gap` says so. The search goes on
     * as long as somebody asks at least every ten seconds. */
    VT_HISTORY_MISSING
};
/* Gives a verified block from height 1 on, with its full seal, its receipts and
 * at least these effects. The following heights are fetched ahead, so read in
 * ascending order; the same height may be asked for repeatedly. The caller ends
 * *out, which is NULL unless it is found, with vt_history_release. `why` may be
 * NULL, and explains VT_HISTORY_MISSING with the heights. */
enum vt_history_answer vt_history_get(struct vt_history *history,
                                      uint64_t height, uint32_t effects,
                                      const struct vt_archived **out,
                                      struct vt_err *why);
/* Accepts NULL. A block may outlive its history. */
void vt_history_release(const struct vt_archived *block);

/* Work on blocks that the log lacks. */
#define VT_HISTORY_TASKS_MAX 12u
struct vt_history_task {
    const char *purpose; /* "retention", "archive" or "reader"; static */
    /* "verifying", "fetching", "executing", "missing" or "paused" */
    const char *state;
    uint64_t first_height, last_height; /* what is left */
    uint64_t height;                    /* at which the work stands */
};
size_t vt_history_tasks(struct vt_history *history,
                        struct vt_history_task out[VT_HISTORY_TASKS_MAX]);

#endif
