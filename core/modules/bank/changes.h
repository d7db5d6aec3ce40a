/* SPDX-License-Identifier: Apache-2.0
 *
 * changes.h - the balances and supplies that a block changed, for an index.
 *
 * The state tree knows accounts only by a hash, so their addresses can be
 * learned only while a block executes. Thread: any.
 */
#ifndef VT_MODULES_BANK_CHANGES_H
#define VT_MODULES_BANK_CHANGES_H

#include "modules/bank/bank.h"

struct vt_bank_change {
    int is_supply;           /* of the asset; otherwise the owner's balance */
    struct vt_address owner; /* zero for a supply */
    struct vt_hash asset;
    struct vt_amount amount; /* after the block */
};
/* An encoded list has the members of each change in this order. */
#define VT_BANK_CHANGE_LEN (1u + VT_ADDRESS_LEN + VT_HASH_LEN + 16u)
#define VT_BANK_CHANGES_MAX ((size_t)1 << 30) /* bytes */

/* Calls `handle` for each change of a finished block. */
typedef void vt_change_handler(void *ctx, const struct vt_bank_change *change,
                               struct vt_amount before);
void vt_bank_visit_changes(const struct vt_exec *x, vt_change_handler *handle,
                           void *ctx);
/* Checks that the postings of a finished block explain exactly those changes.
 * Returns NULL, or a static description of what is wrong. */
const char *vt_bank_audit_postings(const struct vt_exec *x);

/* Append the list of a finished block, or of the genesis state. Errors stay in
 * the buffer. */
void vt_bank_list_changes(const struct vt_exec *x, struct vt_buf *out);
void vt_bank_list_genesis(const struct vt_rules *rules, struct vt_buf *out);
/* Appends the genesis balances as postings (ledger/posting.h). */
void vt_bank_post_genesis(const struct vt_rules *rules, struct vt_buf *out);
/* Takes the first change from a list. Returns 0 at its end. */
int vt_bank_change_take(struct vt_view *list, struct vt_bank_change *out);

#endif
