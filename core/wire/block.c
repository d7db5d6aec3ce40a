/* SPDX-License-Identifier: Apache-2.0
 *
 * block.c - header and transactions in one shared, immutable allocation.
 */
#include "wire/block.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"

#include <stdatomic.h>
#include <string.h>

#define LENGTH_BYTES 4u /* before the header and each transaction */

/* The public struct first, the count of references behind it. */
struct block {
    struct vt_block pub;
    _Atomic uint32_t refs;
    uint8_t bytes[];
};

static vt_status leaves_of(const struct vt_tx *txs, uint32_t count,
                           struct vt_hash **out)
{
    struct vt_hash *leaves = vt_alloc_array(count, sizeof *leaves);

    *out = leaves;
    if (leaves == NULL) {
        return VT_E_NOMEM;
    }
    for (uint32_t i = 0; i < count; i++) {
        leaves[i] = txs[i].leaf;
    }
    return VT_OK;
}

static vt_status body_root(const struct vt_tx *txs, uint32_t count,
                           struct vt_hash *out)
{
    struct vt_hash *leaves;
    vt_status status = leaves_of(txs, count, &leaves);

    if (status == VT_OK) {
        status = vt_merkle_root(leaves, count, out);
    }
    vt_free(leaves);
    return status;
}

static vt_status decode_txs(struct vt_rd *rd, struct vt_block *block,
                            struct vt_err *err)
{
    for (uint32_t i = 0; i < block->header.tx_count; i++) {
        struct vt_view raw = vt_rd_var(rd, VT_TX_MAX);

        if (rd->failed) {
            return vt_err_set(err, VT_E_CORRUPT,
                              "block body is cut short at transaction %u", i);
        }
        if (vt_tx_parse(raw, &block->txs[i], err) != VT_OK) {
            return vt_err_wrap(err, "transaction %u of the block", i);
        }
    }
    if (!vt_rd_end(rd)) {
        return vt_err_set(err, VT_E_CORRUPT, "block has bytes left over");
    }
    vt_txs_hash(block->txs, block->header.tx_count);
    return VT_OK;
}

static vt_status decode_header(struct vt_rd *rd, struct vt_block *block,
                               struct vt_err *err)
{
    vt_rd_init(rd, block->raw);
    block->raw_header = vt_rd_var(rd, VT_HEADER_MAX);
    if (rd->failed) {
        return vt_err_set(err, VT_E_CORRUPT, "block header is cut short");
    }
    vt_header_id(block->raw_header, &block->id);
    return vt_header_decode(block->raw_header, &block->header, err);
}

/* block->raw is in place; fill in all that derives from it. */
static vt_status decode_in_place(struct vt_block *block, struct vt_err *err)
{
    struct vt_rd rd;
    struct vt_hash root;
    vt_status status = decode_header(&rd, block, err);

    if (status != VT_OK) {
        return status;
    }
    if (block->header.tx_count > rd.left / 4) {
        return vt_err_set(err, VT_E_CORRUPT, "block body is cut short");
    }
    block->txs = vt_alloc_array(block->header.tx_count, sizeof *block->txs);
    if (block->txs == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a block");
    }
    status = decode_txs(&rd, block, err);
    if (status == VT_OK) {
        status = body_root(block->txs, block->header.tx_count, &root);
    }
    if (status == VT_OK && !vt_hash_eq(&root, &block->header.body_root)) {
        status =
            vt_err_set(err, VT_E_CORRUPT, "block body does not fit its header");
    }
    return status;
}

/* The caller writes all `len` bytes, so they are not cleared. */
static struct block *block_new(size_t len)
{
    struct block *block = vt_realloc(NULL, sizeof *block + len);

    if (block != NULL) {
        block->pub = (struct vt_block){.raw = vt_view_of(block->bytes, len)};
        atomic_init(&block->refs, 1);
    }
    return block;
}

vt_status vt_block_decode(struct vt_view bytes, struct vt_block **out,
                          struct vt_err *err)
{
    struct block *block;
    vt_status status;

    *out = NULL;
    if (bytes.len > VT_BLOCK_MAX) {
        return vt_err_set(err, VT_E_CORRUPT, "block has %zu bytes, at most %u",
                          bytes.len, VT_BLOCK_MAX);
    }
    block = block_new(bytes.len);
    if (block == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a block");
    }
    if (bytes.len > 0) {
        memcpy(block->bytes, bytes.ptr, bytes.len);
    }
    status = decode_in_place(&block->pub, err);
    if (status != VT_OK) {
        vt_block_unref(&block->pub);
        return status;
    }
    *out = &block->pub;
    return VT_OK;
}

/* Writes bytes behind their length, and returns where they end. */
static uint8_t *put_var(uint8_t *at, struct vt_view bytes)
{
    vt_put_u32(at, (uint32_t)bytes.len);
    memcpy(at + LENGTH_BYTES, bytes.ptr, bytes.len);
    return at + LENGTH_BYTES + bytes.len;
}

static vt_status assemble(struct vt_view head, const struct vt_tx *txs,
                          uint32_t count, struct vt_block **out)
{
    uint64_t len = LENGTH_BYTES + head.len;
    struct block *block;
    uint8_t *at;

    for (uint32_t i = 0; i < count; i++) {
        len += LENGTH_BYTES + txs[i].raw.len;
    }
    if (len > VT_BLOCK_MAX) {
        return VT_E_LIMIT;
    }
    block = block_new((size_t)len);
    if (block == NULL) {
        return VT_E_NOMEM;
    }
    *out = &block->pub;
    block->pub.txs = vt_alloc_array(count, sizeof *txs);
    if (block->pub.txs == NULL) {
        return VT_E_NOMEM;
    }
    at = put_var(block->bytes, head);
    for (uint32_t i = 0; i < count; i++) {
        vt_tx_rebase(&txs[i], at + LENGTH_BYTES, &block->pub.txs[i]);
        at = put_var(at, txs[i].raw);
    }
    return VT_OK;
}

vt_status vt_block_of(struct vt_header *header, const struct vt_tx *txs,
                      uint32_t tx_count, struct vt_block **out,
                      struct vt_err *err)
{
    struct vt_buf head = VT_BUF_INIT(VT_HEADER_MAX);
    vt_status status = body_root(txs, tx_count, &header->body_root);
    struct vt_rd rd;

    *out = NULL;
    header->tx_count = tx_count;
    if (status == VT_OK) {
        status = vt_header_encode(header, &head);
    }
    if (status == VT_OK) {
        status = assemble(vt_buf_view(&head), txs, tx_count, out);
    }
    vt_buf_fini(&head);
    status = status == VT_OK
                 ? decode_header(&rd, *out, err)
                 : vt_err_set(err, status, "block cannot be made: %s",
                              vt_status_text(status));
    if (status != VT_OK) {
        vt_block_unref(*out);
        *out = NULL;
    }
    return status;
}

vt_status vt_block_make(struct vt_header *header, const struct vt_view *raw_txs,
                        uint32_t tx_count, struct vt_block **out,
                        struct vt_err *err)
{
    struct vt_tx *txs = vt_alloc_array(tx_count, sizeof *txs);
    vt_status status = VT_OK;

    *out = NULL;
    if (txs == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a block");
    }
    for (uint32_t i = 0; i < tx_count && status == VT_OK; i++) {
        if (vt_tx_decode(raw_txs[i], &txs[i], err) != VT_OK) {
            (void)vt_err_wrap(err, "transaction %u of the block", i);
            status = VT_E_CORRUPT;
        }
    }
    if (status == VT_OK) {
        status = vt_block_of(header, txs, tx_count, out, err);
    }
    vt_free(txs);
    return status;
}

struct vt_block *vt_block_ref(struct vt_block *block)
{
    atomic_fetch_add(&((struct block *)(void *)block)->refs, 1);
    return block;
}

void vt_block_unref(struct vt_block *block)
{
    if (block != NULL &&
        atomic_fetch_sub(&((struct block *)(void *)block)->refs, 1) == 1) {
        vt_free(block->txs);
        vt_free(block);
    }
}

vt_status vt_block_tx_path(const struct vt_block *block, uint32_t index,
                           struct vt_hash *path, size_t *path_count)
{
    struct vt_hash *leaves;
    vt_status status = leaves_of(block->txs, block->header.tx_count, &leaves);

    if (status == VT_OK) {
        status = vt_merkle_path(leaves, block->header.tx_count, index, path,
                                path_count);
    }
    vt_free(leaves);
    return status;
}
