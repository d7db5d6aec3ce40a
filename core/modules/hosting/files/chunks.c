/* SPDX-License-Identifier: Apache-2.0
 *
 * chunks.c - hashes chunks and files, and proves pieces.
 */
#include "modules/hosting/files/chunks.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"

#include <inttypes.h>

static struct vt_view piece_of(struct vt_view chunk, size_t index)
{
    const size_t rest = chunk.len - index * VT_PIECE_BYTES;

    return vt_view_of(chunk.ptr + index * VT_PIECE_BYTES,
                      rest < VT_PIECE_BYTES ? rest : VT_PIECE_BYTES);
}

static size_t hash_pieces(struct vt_view chunk,
                          struct vt_hash leaves[VT_CHUNK_PIECES])
{
    const size_t count = (size_t)vt_piece_count(chunk.len);

    for (size_t i = 0; i < count; i++) {
        vt_piece_leaf(piece_of(chunk, i), &leaves[i]);
    }
    return count;
}

vt_status vt_chunk_hash(struct vt_view chunk, struct vt_hash *out)
{
    struct vt_hash leaves[VT_CHUNK_PIECES];

    if (chunk.len == 0 || chunk.len > VT_CHUNK_BYTES) {
        return VT_E_INVALID;
    }
    return vt_merkle_root(leaves, hash_pieces(chunk, leaves), out);
}

static vt_status hash_chunks(const struct vt_file_source *source,
                             struct vt_file_progress progress, uint8_t *buffer,
                             struct vt_chunk_list *list, struct vt_err *err)
{
    for (size_t i = 0; i < list->count; i++) {
        const uint64_t offset = (uint64_t)i * VT_CHUNK_BYTES;
        const size_t len = vt_chunk_length(list->size, i);
        vt_status status = source->read(source->ctx, offset, buffer, len, err);

        if (status == VT_OK) {
            status = vt_chunk_hash(vt_view_of(buffer, len), &list->hashes[i]);
        }
        if (status != VT_OK) {
            return status;
        }
        if (progress.update != NULL) {
            progress.update(progress.ctx, offset + len);
        }
    }
    return vt_merkle_root(list->hashes, list->count, &list->root);
}

vt_status vt_chunk_list_make(const struct vt_file_source *source,
                             struct vt_file_progress progress,
                             struct vt_chunk_list *out, struct vt_err *err)
{
    uint8_t *buffer;
    vt_status status;

    *out = (struct vt_chunk_list){.size = source->size};
    if (source->size == 0) {
        return vt_err_set(err, VT_E_INVALID,
                          "it is empty; a hosted file has at least one byte");
    }
    if (source->size > VT_HOSTED_BYTES_MAX) {
        return vt_err_set(err, VT_E_LIMIT,
                          "it has %" PRIu64 " bytes; split it into files of at "
                          "most 64 GiB",
                          source->size);
    }
    out->count = vt_chunk_count(source->size);
    out->hashes = vt_alloc_array(out->count, sizeof *out->hashes);
    buffer = vt_alloc(VT_CHUNK_BYTES);
    status = out->hashes == NULL || buffer == NULL
                 ? VT_E_NOMEM
                 : hash_chunks(source, progress, buffer, out, err);
    vt_free(buffer);
    if (status != VT_OK) {
        vt_chunk_list_fini(out);
    }
    return status == VT_E_NOMEM
               ? vt_err_set(err, status, "no memory to hash a file")
               : status;
}

vt_status vt_chunk_list_parse(struct vt_view bytes, const struct vt_hash *root,
                              uint64_t size, struct vt_chunk_list *out)
{
    vt_status status;

    *out = (struct vt_chunk_list){.size = size};
    if (size == 0 || size > VT_HOSTED_BYTES_MAX ||
        bytes.len != vt_chunk_count(size) * sizeof *out->hashes) {
        return VT_E_CORRUPT;
    }
    out->count = vt_chunk_count(size);
    out->hashes = vt_memdup(bytes.ptr, bytes.len);
    status = out->hashes == NULL
                 ? VT_E_NOMEM
                 : vt_merkle_root(out->hashes, out->count, &out->root);
    if (status == VT_OK && !vt_hash_eq(&out->root, root)) {
        status = VT_E_CORRUPT;
    }
    if (status != VT_OK) {
        vt_chunk_list_fini(out);
    }
    return status;
}

struct vt_view vt_chunk_list_bytes(const struct vt_chunk_list *list)
{
    return vt_view_of(list->hashes, list->count * sizeof *list->hashes);
}

void vt_chunk_list_fini(struct vt_chunk_list *list)
{
    vt_free(list->hashes);
    *list = (struct vt_chunk_list){0};
}

vt_status vt_chunk_check(const struct vt_chunk_list *list, size_t index,
                         struct vt_view chunk)
{
    struct vt_hash hash;

    if (index >= list->count ||
        chunk.len != vt_chunk_length(list->size, index)) {
        return VT_E_CORRUPT;
    }
    if (vt_chunk_hash(chunk, &hash) != VT_OK) {
        return VT_E_NOMEM;
    }
    return vt_hash_eq(&hash, &list->hashes[index]) ? VT_OK : VT_E_CORRUPT;
}

/* The path leads up to the chunk's hash, and from there to the root. */
vt_status vt_chunk_prove(const struct vt_chunk_list *list, uint64_t piece,
                         struct vt_view chunk, struct vt_tx_file_proof *out)
{
    const size_t index = (size_t)(piece % VT_CHUNK_PIECES);
    struct vt_hash leaves[VT_CHUNK_PIECES];
    size_t lower = 0;
    size_t upper = 0;
    vt_status status = vt_merkle_path(leaves, hash_pieces(chunk, leaves), index,
                                      out->path, &lower);

    if (status == VT_OK) {
        out->piece = piece_of(chunk, index);
        status = vt_merkle_path(list->hashes, list->count,
                                (size_t)(piece / VT_CHUNK_PIECES),
                                out->path + lower, &upper);
    }
    out->path_count = (uint32_t)(lower + upper);
    return status;
}
