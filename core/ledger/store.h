/* SPDX-License-Identifier: Apache-2.0
 *
 * store.h - reads and writes on top of one immutable state version.
 *
 * Modules use the typed functions generated for each entry of their schema:
 * vt_NAME_get (from a version), and vt_NAME_load, _save and _delete (in a
 * store).
 *
 * Errors are sticky. After a failed read or allocation every read reports
 * "absent", every write does nothing, and the kernel discards the whole block.
 * A module therefore handles no storage errors, and none can reach a receipt.
 *
 * Views in a loaded value stay valid until the transaction ends, or until the
 * write that made them is rolled back. Thread: one at a time for each store.
 */
#ifndef VT_LEDGER_STORE_H
#define VT_LEDGER_STORE_H

#include "base/arena.h"
#include "ledger/posting.h"
#include "ledger/state.h"
#include "wire/record.h"

#define VT_ENTRY_KEY_MAX 256u /* bytes; VT_STATE_VALUE_MAX bounds the value */

struct vt_entry_type {
    uint16_t id; /* unique in this build; never stored */
    uint8_t is_ordered, defaults_to_zero;
    uint8_t is_in_index; /* see index.h */
    uint8_t key_prefix;  /* bytes of the key's last part that begin its hash */
    uint8_t ignores_scheme; /* of the address that ends the key */
    enum vt_ledger_kind ledger;
    const char *domain; /* the hash tag; NULL if the key is a hash already */
    const struct vt_record_type *record;
};

/* A key that is too long is absent when read, and an error when written. */
struct vt_entry_key {
    const struct vt_entry_type *type;
    size_t len;
    uint8_t bytes[VT_ENTRY_KEY_MAX + 1];
};
void vt_entry_key_add(struct vt_entry_key *key, const void *bytes, size_t len);
/* Numbers are little-endian, but big-endian in ordered collections. */
void vt_entry_key_add_number(struct vt_entry_key *key, uint64_t number,
                             size_t width);
/* The entry's place in the state tree, which proofs refer to. */
void vt_entry_key_hash(const struct vt_entry_key *key, struct vt_hash *out);

/* Reads from a version; views in *out borrow from it. Returns VT_OK,
 * VT_E_NOTFOUND (unless the entry defaults to zero), or an error that
 * vt_state_failure also reports. *out is zero if nothing was read. */
vt_status vt_entry_get(const struct vt_state *state,
                       const struct vt_entry_key *key, void *out);

struct vt_ledger_store {
    const struct vt_state *parent;
    vt_status failed;
    struct vt_posting_origin origin; /* of the postings that follow */
    struct vt_buf postings;          /* the list so far */
    /* With `validates`, a value that could not be read back is not written, and
     * sets `has_invalid_write`. The kernel then fails the transaction. */
    int validates, has_invalid_write;
    /* The remaining members are private to store.c. */
    const struct vt_ledger_store *base; /* NULL unless it is a fork */
    uint8_t seed[16];
    struct vt_map *cache;
    struct vt_cached *recent[32];
    struct vt_arena arena;
    struct vt_buf journal, encoded;
    uint64_t generation;
};

/* Borrows the parent. The secret seed keys the hash table. Allocates nothing.
 */
void vt_store_init(struct vt_ledger_store *store, const struct vt_state *parent,
                   const uint8_t seed[16]);
void vt_store_fini(struct vt_ledger_store *store);
/* Records a local failure. VT_OK is ignored. Returns 1 if the store has failed.
 */
int vt_store_fail(struct vt_ledger_store *store, vt_status status);

/* Returns 1 if the entry exists, and otherwise 0 with *out zeroed. */
int vt_store_get(struct vt_ledger_store *store, const struct vt_entry_key *key,
                 void *out);
int vt_store_has(struct vt_ledger_store *store, const struct vt_entry_key *key);
/* Copies the value. NULL deletes the entry. */
void vt_store_put(struct vt_ledger_store *store, const struct vt_entry_key *key,
                  const void *value);
/* Appends a value's encoding. Returns 0 if it must not be written. */
int vt_store_encode(struct vt_ledger_store *store,
                    const struct vt_record_type *record, const void *value,
                    struct vt_buf *out);

/* Records a posting with the store's origin, unless its amount is zero. */
void vt_store_post(struct vt_ledger_store *store, struct vt_posting *posting);

/* Savepoints nest, and need no release. A rollback undoes all later writes and
 * postings. */
size_t vt_store_savepoint(struct vt_ledger_store *store);
void vt_store_rollback(struct vt_ledger_store *store, size_t savepoint);
/* Ends a transaction: discards all savepoints and all replaced values. */
void vt_store_commit(struct vt_ledger_store *store);

/* Initialises a store that sees the writes of `base` and keeps its own apart.
 * Nobody may use `base` while the fork reads or writes, but several forks may
 * do so at once. `base` must outlive the fork. */
void vt_store_fork(struct vt_ledger_store *fork,
                   const struct vt_ledger_store *base);
/* Returns the number of entries that the store has read or written. */
size_t vt_store_touched(const struct vt_ledger_store *store);
/* If each of those entries has the value in `store` that the fork first saw,
 * moves the fork's writes and postings there and returns 1. They cannot be
 * rolled back, and end the views of what they replace. Otherwise it writes
 * nothing. */
int vt_store_adopt(struct vt_ledger_store *store, struct vt_ledger_store *fork);

/* Lists what changed in one ledger. The store owns the array. */
size_t vt_store_changes(struct vt_ledger_store *store,
                        enum vt_ledger_kind ledger,
                        struct vt_state_change **out);
/* Calls `visit` for each of those changes in the asset ledger, with its key
 * before hashing. The value of an absent entry is empty. It only reads, so
 * several threads may call it once the block is finished. */
typedef void vt_entry_visitor(void *ctx, const struct vt_record_type *record,
                              struct vt_view key, struct vt_view before,
                              struct vt_view after);
void vt_store_visit_assets(const struct vt_ledger_store *store,
                           vt_entry_visitor *visit, void *ctx);
/* The same for all ledgers, without the key. */
typedef void vt_change_visitor(void *ctx, const struct vt_record_type *record,
                               struct vt_view before, struct vt_view after);
void vt_store_visit_changes(const struct vt_ledger_store *store,
                            vt_change_visitor *visit, void *ctx);

#endif
