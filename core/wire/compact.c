/* SPDX-License-Identifier: Apache-2.0
 *
 * compact.c - encoding and decoding of compact blocks.
 */
#include "wire/compact.h"

#include "base/bytes.h"
#include "base/status.h"

static int is_bitmap_for(struct vt_view bitmap, uint32_t count)
{
    return bitmap.len == VT_COMPACT_BITMAP_LEN(count) &&
           (count % 8 == 0 || bitmap.ptr[count / 8] >> count % 8 == 0);
}

vt_status vt_compact_encode(const struct vt_block *block,
                            struct vt_view included, struct vt_buf *out)
{
    const uint32_t count = block->header.tx_count;

    if (included.len > 0 && !is_bitmap_for(included, count)) {
        return VT_E_INVALID;
    }
    (void)vt_buf_put_var(out, block->raw_header);
    for (size_t i = 0; i < VT_COMPACT_BITMAP_LEN(count); i++) {
        (void)vt_buf_put_u8(out, included.len > 0 ? included.ptr[i] : 0);
    }
    for (uint32_t i = 0; i < count; i++) {
        if (vt_compact_includes(included, i)) {
            (void)vt_buf_put_var(out, block->txs[i].raw);
        } else {
            (void)vt_buf_put(out, block->txs[i].leaf.b, VT_SHORT_ID_LEN);
        }
    }
    return out->failed;
}

struct vt_view vt_compact_next(const struct vt_compact *compact,
                               struct vt_rd *rd, uint32_t index)
{
    return vt_compact_includes(compact->included, index)
               ? vt_rd_var(rd, VT_TX_MAX)
               : vt_rd_bytes(rd, VT_SHORT_ID_LEN);
}

vt_status vt_compact_decode(struct vt_view bytes, struct vt_compact *out,
                            struct vt_err *err)
{
    struct vt_rd rd;
    uint32_t count;

    vt_rd_init(&rd, bytes);
    out->raw_header = vt_rd_var(&rd, VT_HEADER_MAX);
    if (rd.failed) {
        return vt_err_set(err, VT_E_CORRUPT,
                          "the header of a compact block is cut short");
    }
    if (vt_header_decode(out->raw_header, &out->header, err) != VT_OK) {
        return VT_E_CORRUPT;
    }
    count = out->header.tx_count;
    out->included = vt_rd_bytes(&rd, VT_COMPACT_BITMAP_LEN(count));
    out->items = vt_view_of(rd.ptr, rd.left);
    for (uint32_t i = 0; i < count && !rd.failed; i++) {
        (void)vt_compact_next(out, &rd, i);
    }
    if (!vt_rd_end(&rd) || !is_bitmap_for(out->included, count)) {
        return vt_err_set(err, VT_E_CORRUPT,
                          "a compact block does not list the %u transactions "
                          "of its header",
                          count);
    }
    vt_header_id(out->raw_header, &out->id);
    return VT_OK;
}
