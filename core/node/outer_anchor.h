/* SPDX-License-Identifier: Apache-2.0
 *
 * outer_anchor.h - a block whose id another ledger keeps, as this node stores
 * it: <data>/settlements/NAME/CHAIN/HEIGHT.json, CHAIN being the first digits
 * of the chain's id; written when that ledger is asked and again when it has
 * the id for good.
 */
#ifndef VT_NODE_OUTER_ANCHOR_H
#define VT_NODE_OUTER_ANCHOR_H

#include "json/json.h"

#define VT_OUTER_REF_MAX 200u
#define VT_OUTER_PROOF_MAX 65536u

struct vt_outer_anchor {
    struct vt_hash chain, block, state_root;
    uint64_t height, epoch;
    int64_t time_ms;            /* of the block */
    int64_t asked_ms;           /* by this node's clock */
    int64_t settled_ms;         /* 0: not yet */
    char ref[VT_OUTER_REF_MAX]; /* where it is there */
    struct vt_buf proof;        /* owned */
};

/* The same object in files and in the API's answers. */
void vt_outer_anchor_put(struct vt_json_maker *m, const char *key,
                         const struct vt_outer_anchor *anchor);
/* dir is there. Returns VT_OK once it is on the disk; VT_E_IO, VT_E_NOMEM. */
vt_status vt_outer_anchor_save(const char *dir,
                               const struct vt_outer_anchor *anchor,
                               struct vt_err *err);
/* The highest one of dir below a height, settled or not, into *out, whose proof
 * is empty. Returns VT_OK, VT_E_NOTFOUND when there is none; VT_E_CORRUPT with
 * the file and the cure; VT_E_IO, VT_E_NOMEM. */
vt_status vt_outer_anchor_last(const char *dir, uint64_t below,
                               struct vt_outer_anchor *out, struct vt_err *err);

#endif
