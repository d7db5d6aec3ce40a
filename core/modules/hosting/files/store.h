/* SPDX-License-Identifier: Apache-2.0
 *
 * store.h - the files that a data node keeps for one chain.
 *
 *   DIR/lists/ID          u64 size, root, chunk hashes
 *   DIR/chunks/ID/HASH    a chunk of that file
 *
 * Files share no chunks. If they did, anybody could list the root of a private
 * file as a file of their own, and download it or keep it from being erased.
 *
 * Both are written in DIR/tmp and renamed, so a crash leaves no partial one. A
 * list comes before its chunks and goes before them, and opening the store
 * deletes the chunks that no list names. Every read is verified.
 *
 * Arguments are borrowed. Thread: any, but calls may wait for the disk.
 */
#ifndef VT_MODULES_HOSTING_FILES_STORE_H
#define VT_MODULES_HOSTING_FILES_STORE_H

#include "modules/hosting/files/chunks.h"

#define VT_STORED_FILES_MAX 1048576u

struct vt_chunk_store;

/* Shared by the stores of a node. A file counts in full from its list on. */
struct vt_file_quota {
    uint64_t capacity;
    _Atomic uint64_t used;
};

/* Makes the folder if need be. It keeps all files there, even above the quota,
 * which is borrowed until the store is freed. Returns VT_OK, VT_E_IO or
 * VT_E_NOMEM. */
vt_status vt_chunk_store_open(const char *dir, struct vt_file_quota *quota,
                              struct vt_chunk_store **out, struct vt_err *err);
/* NULL is fine. No other call may be under way. */
void vt_chunk_store_free(struct vt_chunk_store *store);

/* Begins to keep a file; one that is there already is fine. Returns VT_OK;
 * VT_E_LIMIT if it does not fit the quota; VT_E_IO; VT_E_NOMEM. */
vt_status vt_chunk_store_add(struct vt_chunk_store *store,
                             const struct vt_hash *id,
                             const struct vt_chunk_list *list,
                             struct vt_err *err);
/* Deletes a file and its chunks. Returns VT_OK,
 * VT_E_NOTFOUND or VT_E_IO. */
vt_status vt_chunk_store_remove(struct vt_chunk_store *store,
                                const struct vt_hash *id, struct vt_err *err);

enum vt_copy_state { VT_COPY_NONE, VT_COPY_PARTIAL, VT_COPY_COMPLETE };
enum vt_copy_state vt_chunk_store_state(struct vt_chunk_store *store,
                                        const struct vt_hash *id);
/* A copy for the caller to end. Returns VT_OK, VT_E_NOTFOUND or VT_E_NOMEM. */
vt_status vt_chunk_store_list(struct vt_chunk_store *store,
                              const struct vt_hash *id,
                              struct vt_chunk_list *out);
int vt_chunk_store_has(struct vt_chunk_store *store, const struct vt_hash *id,
                       size_t index);

/* Replaces the content of out, whose max is at least a chunk. Returns VT_OK;
 * VT_E_NOTFOUND; VT_E_CORRUPT for a damaged or lost chunk, which is lacking
 * from now on; VT_E_IO; VT_E_NOMEM. */
vt_status vt_chunk_store_read(struct vt_chunk_store *store,
                              const struct vt_hash *id, size_t index,
                              struct vt_buf *out, struct vt_err *err);
/* Returns VT_OK; VT_E_NOTFOUND without the list; VT_E_CORRUPT if the bytes are
 * not that chunk; VT_E_IO; VT_E_NOMEM. */
vt_status vt_chunk_store_write(struct vt_chunk_store *store,
                               const struct vt_hash *id, size_t index,
                               struct vt_view bytes, struct vt_err *err);

struct vt_scrub_position {
    size_t file, chunk;
};
/* Verifies the next chunk; *position begins zeroed. Returns as a read does, and
 * VT_E_NOTFOUND after the last one. */
vt_status vt_chunk_store_scrub(struct vt_chunk_store *store,
                               struct vt_scrub_position *position,
                               struct vt_err *err);

#endif
