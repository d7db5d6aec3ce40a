/* SPDX-License-Identifier: Apache-2.0
 *
 * posting.h - one movement of an amount from one account to another. Every
 * change of a balance is a posting; docs/journal.md explains them.
 *
 * Blocks of every rule version yield them, and from version 3 the state commits
 * to their bytes (posting_tree.h). Arguments are borrowed, and errors stay in
 * the buffer. Thread: any.
 */
#ifndef VT_LEDGER_POSTING_H
#define VT_LEDGER_POSTING_H

#include "base/bytes.h"
#include "wire/tx.h"

#define VT_POSTING_REFERENCE_MAX 256u                    /* bytes */
#define VT_POSTING_MAX (156u + VT_POSTING_REFERENCE_MAX) /* bytes, encoded */
#define VT_POSTINGS_MAX ((size_t)1 << 30) /* bytes of one block's list */

/* Roots depend on the numbers of these three enums, so they only grow at the
 * end. */
enum vt_party_kind {
    VT_PARTY_ADDRESS,
    VT_PARTY_SUPPLY, /* issues come from it, and redemptions go to it */
    VT_PARTY_FEES,   /* is empty at the end of each block */
    VT_PARTY_ESCROW, /* all that modules keep in entries of their own */
    VT_PARTY_KINDS
};

enum vt_posting_origin_kind {
    VT_POSTED_BY_BLOCK,
    VT_POSTED_BY_TRANSACTION,
    VT_POSTED_BY_TIMER, /* a call that a contract has scheduled */
    VT_POSTING_ORIGINS
};

enum vt_reason {
    VT_REASON_GENESIS,
    VT_REASON_TRANSFER,
    VT_REASON_BURN,
    VT_REASON_FEE,
    VT_REASON_FEE_REFUND,
    VT_REASON_EMISSION,
    VT_REASON_REWARD,
    VT_REASON_ISSUE,
    VT_REASON_REDEEM,
    VT_REASON_CONTRACT,
    VT_REASON_TIMER_FEE,
    VT_REASON_ORDER,
    VT_REASON_ORDER_REFUND,
    VT_REASON_TRADE,
    VT_REASON_PAYMENT,
    VT_REASON_INVOICE,
    VT_REASON_STAKE,
    VT_REASON_UNSTAKE,
    VT_REASON_SLASH,
    VT_REASON_MOVE,
    VT_REASON_DEPOSIT,
    VT_REASON_WITHDRAWAL,
    VT_REASON_RENT,
    VT_REASON_USE_FEE,
    VT_REASON_CLAWBACK,
    VT_REASON_RETURN,
    VT_REASONS
};

struct vt_party {
    enum vt_party_kind kind;
    /* These are set only for VT_PARTY_ADDRESS. */
    struct vt_address address;
    struct vt_amount balance; /* right after this side of the posting */
    /* Counts the debits and credits of that balance from 1. It is 0 until the
     * block ends (posting_count.h), and before rule version 3. */
    uint64_t sequence;
};

#define VT_SUPPLY ((struct vt_party){.kind = VT_PARTY_SUPPLY})
#define VT_FEES ((struct vt_party){.kind = VT_PARTY_FEES})
#define VT_ESCROW ((struct vt_party){.kind = VT_PARTY_ESCROW})

static inline struct vt_party vt_party_at(const struct vt_address *address,
                                          struct vt_amount balance)
{
    return (struct vt_party){VT_PARTY_ADDRESS, *address, balance, 0};
}

static inline int vt_party_is(const struct vt_party *party,
                              const struct vt_address *address)
{
    return party->kind == VT_PARTY_ADDRESS &&
           vt_address_eq(&party->address, address);
}

struct vt_posting_origin {
    enum vt_posting_origin_kind kind;
    uint32_t index; /* among the block's origins of that kind */
};

struct vt_posting_cause {
    enum vt_reason reason;
    struct vt_view reference; /* a memo, or an invoice's reference */
};

/* A cause without a reference, such as VT_CAUSE(RENT). */
#define VT_CAUSE(name) ((struct vt_posting_cause){.reason = VT_REASON_##name})

struct vt_posting {
    struct vt_posting_origin origin;
    struct vt_party from, to;
    struct vt_hash asset;
    struct vt_amount amount; /* above zero */
    struct vt_posting_cause cause;
};

/* A number is a length and that many little-endian bytes, of which the last is
 * not zero. Writing needs room for 17 bytes, and returns the number's end.
 * Taking fails the reader at another form, or at a number above `most`. */
uint8_t *vt_posting_put_number(uint8_t *at, struct vt_amount number);
struct vt_amount vt_posting_take_amount(struct vt_rd *rd);
uint64_t vt_posting_take_up_to(struct vt_rd *rd, uint64_t most);

/* Appends a posting to a list. A longer reference is cut to the limit. */
void vt_posting_put(struct vt_buf *list, const struct vt_posting *posting);
/* Takes the first posting from a list; its reference borrows from the list.
 * Returns 0 at the end, and leaves the list unchanged if it is malformed. */
int vt_posting_take(struct vt_view *list, struct vt_posting *out);

/* Reads a list and counts its postings. Set `rest`, and zero the others. */
struct vt_posting_reader {
    struct vt_view rest;
    uint32_t count;            /* read so far */
    struct vt_posting posting; /* the last of them */
};
/* Returns 0 at the end. */
int vt_posting_next(struct vt_posting_reader *reader);
/* Reads the next posting of a transaction or a timer, and passes over those of
 * earlier origins. Returns 0, and stays before it, at a later origin. */
int vt_posting_next_of(struct vt_posting_reader *reader,
                       struct vt_posting_origin origin);

/* Static names for JSON. VT_PARTY_ADDRESS has none. */
const char *vt_party_name(enum vt_party_kind kind);
const char *vt_posting_origin_name(enum vt_posting_origin_kind kind);
const char *vt_reason_name(enum vt_reason reason);

#endif
