/* SPDX-License-Identifier: Apache-2.0
 *
 * settler.h - one adapter to another ledger at work: now and then it has the id
 * of a chain's newest final block kept there, and says when that is for good.
 *
 *   final block -> every so often: cost, submit -> poll ... -> check_proof ->
 * file
 *
 * It has a thread of its own, as adapters wait for others; nothing waits for
 * it. What was asked for in an earlier life it asks for again. What fails is
 * tried again; an adapter whose process was lost is made anew, after a while.
 */
#ifndef VT_NODE_SETTLER_H
#define VT_NODE_SETTLER_H

#include <vt/settlement.h>

#include "chain/chain.h"
#include "node/outer_anchor.h"
#include "wire/block.h"

/* Borrowed until vt_settler_free. */
struct vt_settler_args {
    const char *name;
    const struct vt_settlement *table;
    const struct vt_host *host;
    const struct vt_cfg *cfg;
    const char *dir;         /* for outer_anchor.h; made */
    uint64_t every_ns;       /* between two anchors */
    const _Atomic int *stop; /* not 0: all settlers are to end */
    uint64_t fee_max;        /* smallest units of the other ledger's asset */
};

struct vt_settler;

/* Returns VT_OK, VT_E_NOMEM. Thread: main. */
vt_status vt_settler_new(const struct vt_settler_args *args,
                         struct vt_settler **out, struct vt_err *err);
/* Returns VT_OK, VT_E_NOMEM. Thread: main. */
vt_status vt_settler_start(struct vt_settler *settler, struct vt_err *err);
/* Ends the thread and the instance; NULL is fine. Thread: main. */
void vt_settler_free(struct vt_settler *settler);

/* Compares the last anchor on disk with the chain, now or when that reaches its
 * height. Until they agree, nothing is settled. Call it before the first block.
 * Thread: the chain's. */
void vt_settler_compare(struct vt_settler *settler, struct vt_chain *chain);
/* A block is final. Of idle ones in a row, only the first is worth an outside
 * fee, because its header has the state after the last work. Thread: any. */
void vt_settler_on_block(struct vt_settler *settler,
                         const struct vt_block *block, bool is_idle);
/* "asked" and "settled", the last anchors, and "trouble", the last problem if
 * it is still one: members of the object m has open. Thread: any. */
void vt_settler_show(struct vt_settler *settler, struct vt_json_maker *m);

#endif
