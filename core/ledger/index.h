/* SPDX-License-Identifier: Apache-2.0
 *
 * index.h - ordered collections.
 *
 * The state tree hashes its keys, so it has no useful order. For each entry
 * type declared `ordered`, a B+ tree of the keys is kept in the state itself.
 * It is covered by the state root, and a node that started from a snapshot
 * scans the same. The value of a type with `in_index` follows its key in that
 * tree and has no entry of its own, which saves a write to the state tree. The
 * two have at most VT_ENTRY_KEY_MAX bytes. Ownership, threads and errors are as
 * in store.h.
 */
#ifndef VT_LEDGER_INDEX_H
#define VT_LEDGER_INDEX_H

#include "ledger/store.h"

/* A position in a collection. vt_NAME_seek starts a scan at a key, and limits
 * it to the keys that share that key's first prefix_len bytes. A scan holds no
 * resources, and the collection may change between its steps. */
struct vt_scan {
    struct vt_entry_key key; /* of the entry returned last */
    size_t prefix_len;
    int has_started;
};

/* Works like vt_store_put, and updates the index. */
void vt_index_put(struct vt_ledger_store *store, const struct vt_entry_key *key,
                  const void *value);
/* Reads the next entry in ascending byte order of keys. Returns 0 at the end.
 */
int vt_index_next(struct vt_ledger_store *store, struct vt_scan *scan,
                  void *out);
/* Reads the last entry below the scan's key, whether the scan has started or
 * not. Returns 0 if there is none. */
int vt_index_previous(struct vt_ledger_store *store, struct vt_scan *scan,
                      void *out);

#endif
