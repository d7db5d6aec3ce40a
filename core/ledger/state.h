/* SPDX-License-Identifier: Apache-2.0
 *
 * state.h - immutable, versioned state of a chain: four ledgers, each a sparse
 * Merkle tree; every block gives a new version that shares what did not change.
 *
 * Versions are reference counted, so tentative blocks, their undo (drop the
 * version) and readers' snapshots cost nothing extra. The tree is a compact
 * binary trie over 256-bit keys with leaves lifted to the shallowest place
 * where they are alone (as in the Jellyfish Merkle tree); hashes are computed
 * once per block for the touched nodes only.
 *
 * A state from vt_state_new() and its descendants are only in memory. Those of
 * a chain are stored (state_pager.h), so any read may wait for a disk or fail.
 */
#ifndef VT_LEDGER_STATE_H
#define VT_LEDGER_STATE_H

#include "base/bytes.h"
#include "base/hash.h"
#include "config/chain_config.h"
#include "wire/tx.h"

struct vt_state;

/* Empty state (all four trees empty). */
VT_MUST_USE struct vt_state *vt_state_new(void);
struct vt_state *vt_state_ref(struct vt_state *state);
void vt_state_unref(struct vt_state *state); /* NULL is fine; thread: any */
/* Returns a reference to the same version, as a handle of its own: the values
 * borrowed through it leave memory with it. For whoever reads on request. */
struct vt_state *vt_state_reader(struct vt_state *state);
/* Ends the walks through such a handle early, and makes its vt_state_failure()
 * VT_E_STATE. Other handles are not affected. Thread: any. */
void vt_state_cancel(struct vt_state *reader);

/* A stored value may begin with a zero byte, which is no entry's tag, and a
 * salt; see salt.h. Updates and parts carry stored values. Lookups, walks and
 * vt_state_check_proof() give the value without that prefix. */
#define VT_SALTED_PREFIX_LEN 13u
static inline struct vt_view vt_without_salt(struct vt_view stored)
{
    return stored.len > VT_SALTED_PREFIX_LEN && stored.ptr[0] == 0
               ? vt_view_of(stored.ptr + VT_SALTED_PREFIX_LEN,
                            stored.len - VT_SALTED_PREFIX_LEN)
               : stored;
}

/* One change; value.len 0 deletes. key is hashed by the caller. */
struct vt_state_change {
    struct vt_hash key;
    struct vt_view value; /* <= VT_STATE_VALUE_MAX */
};
#define VT_STATE_VALUE_MAX 65536u

/* New version = parent with changes to one ledger applied; keys distinct, any
 * order (sorted in place). Returns VT_OK and *out; VT_E_NOMEM, or the error of
 * a read. */
vt_status vt_state_update(struct vt_state *parent, enum vt_ledger_kind ledger,
                          struct vt_state_change *changes, size_t count,
                          struct vt_state **out);
/* *value borrowed while state is referenced; Returns VT_OK, VT_E_NOTFOUND,
 * or an error, which never means that the key is absent. */
vt_status vt_state_get(const struct vt_state *state, enum vt_ledger_kind ledger,
                       const struct vt_hash *key, struct vt_view *value);
/* The same, but *value is borrowed only until the lease is ended. The lease is
 * NULL unless VT_OK is returned. */
struct vt_page;
vt_status vt_state_lease(const struct vt_state *state,
                         enum vt_ledger_kind ledger, const struct vt_hash *key,
                         struct vt_view *value, struct vt_page **lease);
void vt_state_end_lease(struct vt_page *lease); /* NULL is fine */
/* Returns 1 if the state is too large for its cache, so that it pays to read
 * entries ahead of their use. */
int vt_state_exceeds_cache(const struct vt_state *state);
/* Brings the pages of so many keys at most into the cache, for less work than
 * reading them one by one. An error goes to vt_state_failure(). */
#define VT_READ_AHEAD_MAX 32u
void vt_state_read_ahead(const struct vt_state *state,
                         enum vt_ledger_kind ledger, const struct vt_hash *keys,
                         size_t count);
/* Returns 1 if reading this key now would not wait for the store. */
int vt_state_is_cached(const struct vt_state *state, enum vt_ledger_kind ledger,
                       const struct vt_hash *key);
/* Returns the first error of any read from this version, or VT_OK. No block is
 * executed on a failed version, and the chain halts. Thread: any. */
vt_status vt_state_failure(const struct vt_state *state);
/* Records such an error, unless status is VT_OK. Returns status. */
vt_status vt_state_fail(const struct vt_state *state, vt_status status);
/* For tests: the nth read from now on this thread fails; 0 turns that off. */
void vt_state_fail_read_at(uint64_t n);
void vt_state_ledger_root(const struct vt_state *state,
                          enum vt_ledger_kind ledger, struct vt_hash *out);
/* H("VTC/state/1", the four roots). */
void vt_state_root(const struct vt_state *state, struct vt_hash *out);
/* Returns the number of entries plus one for each 256 bytes of a value, at most
 * UINT32_MAX. Reads nothing. */
uint64_t vt_state_weight(const struct vt_state *state,
                         enum vt_ledger_kind ledger);
uint64_t vt_state_total_weight(const struct vt_state *state);
/* Walks the whole ledger. */
uint64_t vt_state_count(const struct vt_state *state,
                        enum vt_ledger_kind ledger);
/* All entries in key order; non-zero from fn ends the walk. Key and value are
 * valid during the call. A failed read ends it too: see vt_state_failure(). */
typedef int (*vt_state_walk_fn)(void *ctx, const struct vt_hash *key,
                                struct vt_view value);
void vt_state_walk(const struct vt_state *state, enum vt_ledger_kind ledger,
                   vt_state_walk_fn fn, void *ctx);
/* One page of such a walk: from the key *from on, until the keys and values
 * have reached `most_bytes`, or fn declines an entry by returning non-zero.
 * Returns 1 if entries are left, and *from is then the first of them. */
int vt_state_scan(const struct vt_state *state, enum vt_ledger_kind ledger,
                  struct vt_hash *from, uint64_t most_bytes,
                  vt_state_walk_fn fn, void *ctx);

/* Proof that key has this value, or that it is absent, under the state root.
 * Encoded byte by byte in README.md; at most VT_PROOF_MAX bytes. */
#define VT_PROOF_MAX 70000u
vt_status vt_state_prove(const struct vt_state *state,
                         enum vt_ledger_kind ledger, const struct vt_hash *key,
                         struct vt_buf *out);
/* Stand-alone check against a state root from a header. *present is 1 and
 * *value borrows from proof when the key is there. Returns VT_OK when the proof
 * holds, VT_E_CORRUPT when it does not. Pure. */
vt_status vt_state_check_proof(const struct vt_hash *state_root,
                               enum vt_ledger_kind ledger,
                               const struct vt_hash *key, struct vt_view proof,
                               int *present, struct vt_view *value);
/* The same, but *value is the stored one. */
vt_status vt_state_check_stored(const struct vt_hash *state_root,
                                enum vt_ledger_kind ledger,
                                const struct vt_hash *key, struct vt_view proof,
                                int *present, struct vt_view *value);

/* The root a proof is for, by its own word. Returns VT_OK, VT_E_CORRUPT. Pure.
 */
vt_status vt_state_proof_root(struct vt_view proof, struct vt_hash *out);

/*
 * A whole ledger in parts, for who takes over a state instead of making it:
 *
 *   from = 0; do part(from) -> take(from) while (!is_last)
 *
 * part appends all entries of the largest subtree with `from` in it that has at
 * most most_bytes, or of a single one, with what proves that they are all. take
 * checks them against the root of a header and adds them to *inout, whose
 * reference it replaces. No part depends on another, so they may come from
 * different nodes. Returns VT_OK; VT_E_CORRUPT when it is not what the root
 * says, and nothing has changed; VT_E_NOMEM.
 */
#define VT_PART_EXTRA 73728u /* beyond most_bytes: the path, a single entry */
vt_status vt_state_part(const struct vt_state *state,
                        enum vt_ledger_kind ledger, const struct vt_hash *from,
                        size_t most_bytes, struct vt_buf *out);
vt_status vt_state_take(const struct vt_hash *state_root,
                        enum vt_ledger_kind ledger, struct vt_view part,
                        struct vt_hash *from, struct vt_state **inout,
                        int *is_last);
/* The check alone. The entries are sorted and borrow from part, and the caller
 * frees the array. */
vt_status vt_state_check_part(const struct vt_hash *state_root,
                              enum vt_ledger_kind ledger, struct vt_view part,
                              struct vt_hash *from,
                              struct vt_state_change **entries, size_t *count,
                              int *is_last);

#endif
