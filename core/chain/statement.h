/* SPDX-License-Identifier: Apache-2.0
 *
 * statement.h - reads the journal: the postings of a final block, and those of
 * one account. Arguments are borrowed. Besides the errors named here, each
 * function may return VT_E_CORRUPT, VT_E_IO or VT_E_NOMEM. Thread: chain.
 */
#ifndef VT_CHAIN_STATEMENT_H
#define VT_CHAIN_STATEMENT_H

#include "ledger/posting.h"

struct vt_chain;

/* Appends the list of a final block, or for height 0 that of the genesis
 * balances. The list of a pruned block is empty. Returns VT_E_UNSUPPORTED if
 * the node keeps no journal, and VT_E_NOTFOUND below its first height. */
vt_status vt_chain_postings(const struct vt_chain *chain, uint64_t height,
                            struct vt_buf *out);

/* The first block whose postings the node has recorded, whether or not it has
 * pruned them since. It is 1 for a complete journal. Thread: any. */
uint64_t vt_chain_first_posted(const struct vt_chain *chain);

/* Block times rise strictly, so they order entries as heights do. A posting's
 * debit is the line 2 * number, and its credit is the next one. */
struct vt_entry_place {
    uint64_t time_ms;
    uint32_t line;
};

static inline int vt_entry_is_before(struct vt_entry_place a,
                                     struct vt_entry_place b)
{
    return a.time_ms != b.time_ms ? a.time_ms < b.time_ms : a.line < b.line;
}

/* One side of a posting. */
struct vt_statement_entry {
    struct vt_entry_place at;
    uint64_t height;
    uint32_t tx_count; /* of its block */
    struct vt_hash tx; /* zero unless a transaction is the origin */
    /* Its reference has a length but no pointer, so that entries can be copied.
     */
    struct vt_posting posting;
    uint8_t reference[VT_POSTING_REFERENCE_MAX];
};

static inline int vt_entry_is_credit(const struct vt_statement_entry *entry)
{
    return entry->at.line % 2 == 1;
}

/* The account's balance after the entry. */
static inline struct vt_amount vt_entry_balance(
    const struct vt_statement_entry *entry)
{
    return vt_entry_is_credit(entry) ? entry->posting.to.balance
                                     : entry->posting.from.balance;
}

static inline uint64_t vt_entry_sequence(const struct vt_statement_entry *entry)
{
    return vt_entry_is_credit(entry) ? entry->posting.to.sequence
                                     : entry->posting.from.sequence;
}

static inline struct vt_amount vt_entry_balance_before(
    const struct vt_statement_entry *entry)
{
    const struct vt_posting *posting = &entry->posting;
    struct vt_amount balance = vt_entry_balance(entry);

    /* A true entry stays in range. */
    (void)!(vt_entry_is_credit(entry) ? vt_amount_sub : vt_amount_add)(
        balance, posting->amount, &balance);
    return balance;
}

struct vt_statement_query {
    struct vt_address address;
    struct vt_hash asset;
    struct vt_entry_place from, to; /* `to` is the first that is left out */
    int is_newest_first;
    size_t max; /* at least 1 */
};

struct vt_statement {
    struct vt_buf entries; /* an array of struct vt_statement_entry */
    size_t count;
    int has_more;
    /* Before the oldest and after the newest of these entries. */
    struct vt_amount opening, closing;
};

/* The caller frees out->entries in any case. Returns VT_E_UNSUPPORTED if the
 * node has no index by account. */
vt_status vt_chain_statement(const struct vt_chain *chain,
                             const struct vt_statement_query *query,
                             struct vt_statement *out);

/* A block's number in the posting tree, and its path when that has `blocks`
 * leaves (ledger/posting_tree.h). Returns VT_E_UNSUPPORTED as above, and
 * VT_E_NOTFOUND or VT_E_INVALID if the node or that tree lacks a leaf. */
vt_status vt_chain_posting_path(const struct vt_chain *chain, uint64_t height,
                                uint64_t blocks, uint64_t *number,
                                struct vt_merkle_branch *out);

/* The lowest ids above `after` in which an account has a posting, ascending. */
#define VT_POSTED_ASSETS_MAX 100u
struct vt_posted_assets {
    struct vt_hash ids[VT_POSTED_ASSETS_MAX];
    size_t count;
};
/* Returns VT_E_UNSUPPORTED as above. */
vt_status vt_chain_posted_assets(const struct vt_chain *chain,
                                 const struct vt_address *address,
                                 struct vt_hash after,
                                 struct vt_posted_assets *out);

#endif
