/* SPDX-License-Identifier: Apache-2.0
 *
 * dump.h - a chain's stores as pages of records, whatever their backends.
 *
 * Spaces 0 to 15 of a dump are those of the log, and 16 to 31 those of the
 * state. docs/backup.md has the encoding of a record. Thread: any, one at a
 * time for each dump, except where stated.
 */
#ifndef VT_CHAIN_DUMP_H
#define VT_CHAIN_DUMP_H

#include "chain/chain.h"

#define VT_DUMP_STATE 16u /* the first space of the state */
#define VT_DUMP_SPACES 32u
/* A session also has the pages of file_dump.h for a chain and for the node. */
#define VT_DUMP_FILES 32u
#define VT_DUMP_NODE_FILES 33u
#define VT_DUMP_FINAL 2u /* its keys are the final heights, big-endian u64 */
#define VT_DUMP_TREE 27u /* the state's pages, which are read out of order */
#define VT_DUMP_KEY_MAX 255u
/* A page ends with the record that takes it to VT_DUMP_PAGE bytes. */
#define VT_DUMP_PAGE (256u << 10)
#define VT_DUMP_PAGE_MAX (65u << 20)

/* The log, and then the store of each ledger. Ledgers may share a store. */
#define VT_STORE_LOG 0u
#define VT_STORE_LEDGER 1u
#define VT_STORE_COUNT (VT_STORE_LEDGER + VT_LEDGER_COUNT)
struct vt_store_set {
    struct vt_store at[VT_STORE_COUNT];
};

/* The index of the store that holds a record, by the first byte of its key. */
uint32_t vt_dump_owner(uint32_t space, uint8_t first_byte);
/* The lowest index that has the same store. */
uint32_t vt_store_first(const struct vt_store_set *set, uint32_t index);

/* ---- records ------------------------------------------------------------- */

struct vt_dump_record {
    struct vt_view key, value;
    int is_deletion; /* only in a list of changes */
};

/* Returns the buffer's status, or VT_E_LIMIT for an empty or too long key. */
vt_status vt_dump_put(struct vt_buf *page, const struct vt_dump_record *record);
/* Takes a record off the front of a page, from which it borrows. Returns 0,
 * and leaves the page as it is, at its end or at a malformed record. */
int vt_dump_take(struct vt_view *page, struct vt_dump_record *out);
/* Returns the number of records if all are well-formed and their keys ascend
 * from above `after`, and otherwise 0. *last is the last key. */
size_t vt_dump_check(struct vt_view page, struct vt_view after,
                     struct vt_view *last);

/* ---- reading stores ------------------------------------------------------ */

/* The stores as they were at one moment. Zeroed, it has not begun. */
struct vt_dump {
    struct vt_store_set stores;
    struct vt_db_tx *tx[VT_STORE_COUNT];
};

/* Begins a transaction on each store whose db is not NULL. They fit together
 * unless a checkpoint is written meanwhile. Returns VT_OK or a store's failure;
 * vt_dump_end follows in both cases, before the stores close. */
vt_status vt_dump_begin(struct vt_dump *dump, const struct vt_store_set *stores,
                        struct vt_err *err);
void vt_dump_end(struct vt_dump *dump);
/* Replaces `page` with the records that follow the key `after`, or with the
 * first ones if that is empty. An empty page is the end of the space. Returns
 * VT_OK, VT_E_CORRUPT, VT_E_IO, VT_E_LIMIT or VT_E_NOMEM. */
vt_status vt_dump_page(const struct vt_dump *dump, uint32_t space,
                       struct vt_view after, struct vt_buf *page,
                       struct vt_err *err);

/* ---- reading a running chain; thread: the chain's ------------------------ */

#define VT_DUMP_SLICE (256u << 10)
#define VT_DUMP_IDLE_S 300u

struct vt_file_roots;

struct vt_dump_request {
    uint64_t session;
    uint32_t space;
    const struct vt_file_roots *roots; /* from VT_DUMP_FILES on */
    uint8_t after[VT_DUMP_KEY_MAX];
    size_t after_len;
    struct vt_hash known; /* SHA-256 of a page that the reader has already */
    uint64_t offset;      /* above 0: go on in the page that was read last */
    /* The answer. */
    vt_status status;
    struct vt_err err;
    uint64_t page_len;
    int is_known;
    struct vt_view slice; /* at most VT_DUMP_SLICE bytes, valid during done */
    void (*done)(struct vt_dump_request *request);
};

/* Begins a session, which sees the stores as they are now. It ends with the
 * next one, or when it has not been read for VT_DUMP_IDLE_S. Returns VT_OK, a
 * store's failure, or VT_E_STATE if it should be tried again. */
vt_status vt_chain_dump_begin(struct vt_chain *chain, uint64_t *out_session,
                              struct vt_err *err);
/* Reads on a worker. The request is borrowed until done is called, perhaps
 * before this returns. The status is that of vt_dump_page; VT_E_NOTFOUND for
 * another session; VT_E_STATE while a read is under way or the chain is busy.
 */
void vt_chain_dump_read(struct vt_chain *chain,
                        struct vt_dump_request *request);
/* Returns 1 if that session was open and is now over. */
int vt_chain_dump_end(struct vt_chain *chain, uint64_t session);

#endif
