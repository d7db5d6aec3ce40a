/* SPDX-License-Identifier: Apache-2.0
 *
 * state_pager.h - versions of a state whose pages lie in a store, behind a
 * cache. The pager does no I/O: it reads through a function and hands out
 * batches to write.
 *
 * A page is never overwritten. Each gets a new id, and a stored page is deleted
 * only when no version and no checkpoint uses it any more. A new version is
 * tentative, with its pages in memory, until it is accepted. The accepted
 * versions form one line. README.md explains how dead pages are found.
 *
 * Thread: any, but only one at a time takes and finishes batches.
 */
#ifndef VT_LEDGER_STATE_PAGER_H
#define VT_LEDGER_STATE_PAGER_H

#include "ledger/state.h"

struct vt_pager;

/* read appends the bytes of a page, or returns VT_E_NOTFOUND or another error.
 * Several threads call it at once. */
struct vt_page_source {
    vt_status (*read)(void *ctx, uint64_t id, struct vt_buf *out);
    void *ctx;
};

/* An id is a serial number times VT_PAGE_SERIAL, plus the ledger, plus
 * VT_PAGE_BRANCH if the page has links. */
#define VT_PAGE_BRANCH 4u
#define VT_PAGE_SERIAL 8u
_Static_assert(VT_LEDGER_COUNT == VT_PAGE_BRANCH, "the ledger fills two bits");

static inline enum vt_ledger_kind vt_page_ledger(uint64_t id)
{
    return (enum vt_ledger_kind)(id % VT_LEDGER_COUNT);
}

/* A head names a stored version: its four roots and its stamp. */
#define VT_STATE_HEAD_LEN 188u
void vt_state_put_head(const struct vt_state *state, struct vt_buf *out);
/* Returns a number above the ids of the version's pages, and below those of
 * all pages made later. No two versions of a pager have the same. */
uint64_t vt_state_stamp(const struct vt_state *state);

/* Begins at the version with this head, which counts as the last checkpoint. An
 * empty head is an empty state. Reads nothing. Returns VT_OK, VT_E_CORRUPT,
 * VT_E_NOMEM. */
vt_status vt_pager_open(const struct vt_page_source *source,
                        uint64_t cache_bytes, struct vt_view head,
                        struct vt_pager **out);
/* The source is not used after this. Versions may live on, but they fail with
 * VT_E_STATE where a page is not in memory. NULL is fine. */
void vt_pager_close(struct vt_pager *pager);
/* Returns a reference to the version that was accepted last. */
struct vt_state *vt_pager_newest(struct vt_pager *pager);
/* Returns the first error in reading or keeping track of pages, or VT_OK. */
vt_status vt_pager_failure(const struct vt_pager *pager);

/* Accepts a version and its tentative ancestors. Returns VT_OK; VT_E_STATE
 * unless it descends from the newest one; VT_E_NOMEM. */
vt_status vt_pager_accept(struct vt_pager *pager, struct vt_state *state);
/* Accepts an empty version after the newest one. Returns VT_OK, or the error of
 * a read. */
vt_status vt_pager_clear(struct vt_pager *pager);

struct vt_pager_usage {
    uint64_t limit, bytes; /* of all pages in the cache */
    /* Bytes of accepted, unwritten pages without links and with links. */
    uint64_t waiting_leaves, waiting_branches;
    uint64_t reads; /* pages asked of the source so far */
};
void vt_pager_usage(struct vt_pager *pager, struct vt_pager_usage *out);

/* ---- writing ------------------------------------------------------------- */

enum vt_batch_scope {
    VT_WRITE_NOTHING,   /* no pages, but deletions */
    VT_WRITE_LEAVES,    /* the pages without links, which seldom change again */
    VT_WRITE_PAGES,     /* all pages */
    VT_WRITE_CHECKPOINT /* all pages, and the list of those that are dead */
};

/* Stored pages that only old versions use. The holder is the stamp of the
 * newest of those versions. */
struct vt_dead_list {
    uint64_t holder;
    struct vt_buf ids; /* uint64_t */
};

struct vt_page_batch {
    struct vt_state *checkpoint; /* NULL unless that was the scope */
    struct vt_buf pages;         /* private */
    size_t page_count;
    struct vt_buf dead; /* struct vt_dead_list, one for each holder, to store */
    int has_orphans;    /* a holder of stored dead pages is gone */
};

/* Takes what waits to be written, up to an accepted version. Returns VT_OK or
 * vt_pager_failure(). vt_pager_finish() follows in both cases. */
vt_status vt_pager_take(struct vt_pager *pager, struct vt_state *state,
                        enum vt_batch_scope scope, struct vt_page_batch *out);
uint64_t vt_page_batch_id(const struct vt_page_batch *batch, size_t index);
void vt_page_batch_encode(const struct vt_page_batch *batch, size_t index,
                          struct vt_buf *out);
/* Frees the batch. With VT_OK its pages can be read from the source, and its
 * checkpoint is durable. After an error no further batch is given out. */
void vt_pager_finish(struct vt_pager *pager, struct vt_page_batch *batch,
                     vt_status status);

/* Returns the stamp of the newest living version at or before this stamp, or 0.
 * It holds those of the holder's dead pages whose ids are below that stamp. */
uint64_t vt_pager_heir(struct vt_pager *pager, uint64_t holder);

#endif
