/* SPDX-License-Identifier: Apache-2.0
 *
 * chunks.h - a hosted file as a list of content-addressed chunks.
 *
 * A chunk is 256 pieces, and its hash is their Merkle root. Since 256 is a
 * power of two, the Merkle root of the chunk hashes is the root on the chain.
 *
 * Arguments are borrowed. Thread: any, one list by one thread at a time.
 */
#ifndef VT_MODULES_HOSTING_FILES_CHUNKS_H
#define VT_MODULES_HOSTING_FILES_CHUNKS_H

#include "modules/hosting/hosting.h"

#define VT_CHUNK_PIECES 256u
#define VT_CHUNK_BYTES ((size_t)VT_CHUNK_PIECES * VT_PIECE_BYTES)
#define VT_CHUNKS_MAX ((size_t)(VT_HOSTED_BYTES_MAX / VT_CHUNK_BYTES))

/* The bytes of a file. They are read chunk by chunk, in any order and more than
 * once, and must be the same each time. `read` fills all `len` bytes. */
struct vt_file_source {
    uint64_t size;
    vt_status (*read)(void *ctx, uint64_t offset, uint8_t *out, size_t len,
                      struct vt_err *err);
    void *ctx;
};
/* A source of a regular file. Returns VT_OK, or VT_E_IO or VT_E_INVALID with
 * the path. The path is borrowed until the source is closed. */
vt_status vt_file_source_open(const char *path, struct vt_file_source *out,
                              struct vt_err *err);
/* Only for a source from vt_file_source_open, or a zeroed one. */
void vt_file_source_close(struct vt_file_source *source);
/* A source of bytes in memory, which borrows the view itself too. */
struct vt_file_source vt_file_source_of(struct vt_view *bytes);

/* Is told the number of bytes that are done. `update` may be NULL. */
struct vt_file_progress {
    void (*update)(void *ctx, uint64_t done);
    void *ctx;
};

struct vt_chunk_list {
    uint64_t size; /* of the file */
    struct vt_hash root;
    size_t count;
    struct vt_hash *hashes; /* owned */
};

static inline size_t vt_chunk_count(uint64_t size)
{
    return (size_t)((size + VT_CHUNK_BYTES - 1) / VT_CHUNK_BYTES);
}
static inline size_t vt_chunk_length(uint64_t size, size_t index)
{
    const uint64_t rest = size - (uint64_t)index * VT_CHUNK_BYTES;

    return rest < VT_CHUNK_BYTES ? (size_t)rest : VT_CHUNK_BYTES;
}
/* Returns VT_OK; VT_E_INVALID unless the chunk has 1 to VT_CHUNK_BYTES bytes;
 * VT_E_NOMEM. */
vt_status vt_chunk_hash(struct vt_view chunk, struct vt_hash *out);

/* Hashes a file with one chunk in memory. Returns VT_OK; VT_E_INVALID for an
 * empty file; VT_E_LIMIT above 64 GiB; VT_E_NOMEM; or the source's error. */
vt_status vt_chunk_list_make(const struct vt_file_source *source,
                             struct vt_file_progress progress,
                             struct vt_chunk_list *out, struct vt_err *err);
/* Reads the hashes, 32 bytes each, of a file with this root and size. Returns
 * VT_OK; VT_E_CORRUPT if they are not that file's; VT_E_NOMEM. */
vt_status vt_chunk_list_parse(struct vt_view bytes, const struct vt_hash *root,
                              uint64_t size, struct vt_chunk_list *out);
/* What vt_chunk_list_parse reads, borrowed from the list. */
struct vt_view vt_chunk_list_bytes(const struct vt_chunk_list *list);
/* A zeroed list is fine, and so is one whose making failed. */
void vt_chunk_list_fini(struct vt_chunk_list *list);

/* Returns VT_OK if these bytes are the chunk; VT_E_CORRUPT; VT_E_NOMEM. */
vt_status vt_chunk_check(const struct vt_chunk_list *list, size_t index,
                         struct vt_view chunk);
/* Fills in the piece and its path, given the checked chunk that contains it.
 * out->piece borrows from the chunk. Returns VT_OK or VT_E_NOMEM. */
vt_status vt_chunk_prove(const struct vt_chunk_list *list, uint64_t piece,
                         struct vt_view chunk, struct vt_tx_file_proof *out);

#endif
