/* SPDX-License-Identifier: Apache-2.0
 *
 * posting_tree.h - the commitment to postings. Each block's postings form a
 * Merkle tree, and these trees are the leaves of one that only grows. The state
 * holds its peaks, so the newest header proves every posting, however old.
 * README.md has the hashes.
 *
 * Arguments are borrowed. Thread: any.
 */
#ifndef VT_LEDGER_POSTING_TREE_H
#define VT_LEDGER_POSTING_TREE_H

#include "ledger/ledger.h"
#include "ledger/posting.h"

#define VT_RULES_POSTING_TREE 3u

/* What the tree records of a block. */
struct vt_posted_block {
    uint64_t height, time_ms;
    uint32_t tx_count, posting_count;
    struct vt_hash root; /* of its postings */
};

/* A block's leaf, and the tree before it was added. A step holds all the left
 * siblings of its leaf, so proofs need no older step. */
struct vt_posting_step {
    struct vt_hash leaf;
    struct vt_posting_tree before;
};

/* `tx` is the id of the posting's transaction, or zero. */
void vt_posting_leaf(const struct vt_hash *tx, struct vt_view encoded,
                     struct vt_hash *out);
/* Appends the leaf of each posting of a list. Returns the buffer's status. */
typedef const struct vt_hash *vt_tx_id_at(const void *txs, uint32_t index);
vt_status vt_posting_leaves(struct vt_view list, vt_tx_id_at *id_at,
                            const void *txs, struct vt_buf *out);
void vt_posted_block_leaf(const struct vt_posted_block *block,
                          struct vt_hash *out);

/* The time from which the tree has all postings of a chain that began with
 * these rules. */
uint64_t vt_posting_tree_since(const struct vt_posting_tree *tree,
                               const struct vt_rules *genesis);

/* Adds a step's leaf to its tree. */
void vt_posting_tree_grow(const struct vt_posting_step *step,
                          struct vt_posting_tree *out);
/* Ends an execution: numbers its postings, if any, and adds them to the tree in
 * its store. Then it returns 1 and *out. Errors stay in the store. */
int vt_posting_tree_commit(struct vt_exec *x, const struct vt_receipt *receipts,
                           uint32_t tx_count, struct vt_posting_step *out);

/* That step of a finished execution, or NULL; valid until vt_exec_free. */
const struct vt_posting_step *vt_exec_posting_step(const struct vt_exec *x);

/* The path from a step's leaf to its peak, when the tree has `blocks` leaves.
 * `find` gives the step of a later leaf. Returns VT_OK, VT_E_INVALID if that
 * tree does not have the leaf, or an error of `find`. */
typedef vt_status vt_find_step(const void *context, uint64_t number,
                               struct vt_posting_step *out);
vt_status vt_posting_tree_path(const struct vt_posting_step *step,
                               uint64_t blocks, vt_find_step *find,
                               const void *context,
                               struct vt_merkle_branch *out);
/* Returns 1 if the path leads from the leaf with this number to its peak. */
int vt_posting_tree_has(const struct vt_posting_tree *tree,
                        const struct vt_hash *leaf, uint64_t number,
                        const struct vt_hash *path, size_t path_count);

#endif
