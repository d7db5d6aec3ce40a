/* SPDX-License-Identifier: Apache-2.0
 *
 * object.c - see object.h.
 */
#include "archive/object.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"

#include <zstd.h>

#define MAGIC "VTCA"
#define VERSION 1u
#define CHECKSUM_LEN 32u
/* Signatures and keys dominate, and no level shrinks those. */
#define LEVEL 3

size_t vt_object_prefix_len(struct vt_view start)
{
    uint32_t count;

    if (start.len < VT_OBJECT_HEADER_LEN || memcmp(start.ptr, MAGIC, 4) != 0) {
        return 0;
    }
    count = vt_get_u32(start.ptr + VT_OBJECT_HEADER_LEN - 4);
    return count > VT_OBJECT_FRAMES_MAX
               ? 0
               : VT_OBJECT_HEADER_LEN + (size_t)count * VT_OBJECT_ROW_LEN +
                     CHECKSUM_LEN;
}

static int read_header(struct vt_rd *rd, struct vt_object_header *out)
{
    uint16_t kind;

    (void)vt_rd_bytes(rd, 6);
    kind = vt_rd_u16(rd);
    if (kind < VT_OBJECT_SEGMENT || kind > VT_OBJECT_STATE) {
        return 0;
    }
    out->name.kind = (enum vt_object_kind)kind;
    out->name.group = vt_rd_u64(rd);
    out->name.number = vt_rd_u64(rd);
    vt_rd_copy(rd, out->chain_id.b, sizeof out->chain_id.b);
    vt_rd_copy(rd, out->archive_id, sizeof out->archive_id);
    out->first = vt_rd_u64(rd);
    out->last = vt_rd_u64(rd);
    out->since = vt_rd_u64(rd);
    out->work = vt_rd_u64(rd);
    return out->since <= out->first && out->first <= out->last;
}

static int read_table(struct vt_rd *rd, uint64_t offset, struct vt_object *out)
{
    for (uint32_t i = 0; i < out->count; i++) {
        struct vt_object_frame *frame = &out->frames[i];

        frame->key = vt_rd_u64(rd);
        frame->offset = offset;
        frame->stored_len = vt_rd_u32(rd);
        frame->plain_len = vt_rd_u32(rd);
        vt_rd_copy(rd, frame->checksum.b, sizeof frame->checksum.b);
        offset += frame->stored_len;
        if (frame->stored_len == 0 || frame->stored_len > VT_OBJECT_FRAME_MAX ||
            frame->plain_len == 0 || frame->plain_len > VT_OBJECT_FRAME_MAX ||
            (i > 0 && frame->key < out->frames[i - 1].key)) {
            return 0;
        }
    }
    return offset <= VT_OBJECT_MAX;
}

/* The version counts as this release's, so that a damaged version number is not
 * taken for a newer format. Returns VT_OK, VT_E_CORRUPT or VT_E_NOMEM. */
static vt_status check_prefix(struct vt_view start, size_t len)
{
    struct vt_hash checksum;
    uint8_t *copy;

    if (len == 0 || len > start.len) {
        return VT_E_CORRUPT;
    }
    copy = vt_memdup(start.ptr, len);
    if (copy == NULL) {
        return VT_E_NOMEM;
    }
    vt_put_u16(copy + 4, VERSION);
    vt_hash_plain(copy, len - CHECKSUM_LEN, &checksum);
    vt_free(copy);
    return memcmp(checksum.b, start.ptr + len - CHECKSUM_LEN, CHECKSUM_LEN) == 0
               ? VT_OK
               : VT_E_CORRUPT;
}

static vt_status unknown_format(struct vt_object *object, struct vt_err *err)
{
    vt_object_fini(object);
    return vt_err_set(err, VT_E_UNSUPPORTED,
                      "its format is unknown; use the release that wrote it");
}

vt_status vt_object_parse(struct vt_view start, struct vt_object *out,
                          struct vt_err *err)
{
    const size_t len = vt_object_prefix_len(start);
    const vt_status status = check_prefix(start, len);
    const uint16_t version = start.len >= 6 && memcmp(start.ptr, MAGIC, 4) == 0
                                 ? vt_get_u16(start.ptr + 4)
                                 : 0;
    struct vt_rd rd;

    memset(out, 0, sizeof *out);
    if (status == VT_E_NOMEM) {
        return vt_err_set(err, status, "no memory for its table");
    }
    if (status != VT_OK && version > VERSION) {
        return unknown_format(out, err);
    }
    if (len == 0 || len > start.len) {
        return vt_err_set(err, VT_E_CORRUPT,
                          "it is cut short, or no archive object of version %u",
                          VERSION);
    }
    if (status != VT_OK || version != VERSION) {
        return vt_err_set(err, VT_E_CORRUPT, "its header is damaged");
    }
    vt_rd_init(&rd, start);
    if (!read_header(&rd, &out->header)) {
        return unknown_format(out, err);
    }
    out->count = vt_rd_u32(&rd);
    out->frames = vt_alloc_array(out->count, sizeof *out->frames);
    if (out->frames == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for its table");
    }
    return read_table(&rd, len, out) ? VT_OK : unknown_format(out, err);
}

void vt_object_fini(struct vt_object *object)
{
    vt_free(object->frames);
    memset(object, 0, sizeof *object);
}

uint32_t vt_object_find(const struct vt_object *object, uint64_t key)
{
    uint32_t at = 0;

    while (at + 1 < object->count && object->frames[at + 1].key <= key) {
        at++;
    }
    return at;
}

vt_status vt_object_unpack(const struct vt_object_frame *frame,
                           struct vt_view stored, struct vt_buf *out,
                           struct vt_err *err)
{
    struct vt_hash checksum;
    uint8_t *to;

    vt_buf_clear(out);
    vt_hash_plain(stored.ptr, stored.len, &checksum);
    if (!vt_hash_eq(&checksum, &frame->checksum) ||
        ZSTD_getFrameContentSize(stored.ptr, stored.len) != frame->plain_len) {
        return vt_err_set(err, VT_E_CORRUPT, "a frame is damaged");
    }
    to = vt_buf_grow(out, frame->plain_len);
    if (to == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a frame");
    }
    if (ZSTD_decompress(to, frame->plain_len, stored.ptr, stored.len) !=
        frame->plain_len) {
        vt_buf_clear(out);
        return vt_err_set(err, VT_E_CORRUPT, "a frame cannot be decompressed");
    }
    return VT_OK;
}

int vt_object_is_whole(const struct vt_object *object, struct vt_view bytes)
{
    for (uint32_t i = 0; i < object->count; i++) {
        const struct vt_object_frame *frame = &object->frames[i];
        struct vt_hash checksum;

        if (frame->offset + frame->stored_len > bytes.len) {
            return 0;
        }
        vt_hash_plain(bytes.ptr + frame->offset, frame->stored_len, &checksum);
        if (!vt_hash_eq(&checksum, &frame->checksum)) {
            return 0;
        }
    }
    return 1;
}

void vt_object_writer_init(struct vt_object_writer *writer)
{
    vt_buf_init(&writer->table,
                (size_t)VT_OBJECT_FRAMES_MAX * VT_OBJECT_ROW_LEN);
    vt_buf_init(&writer->frames, VT_OBJECT_MAX);
}

void vt_object_writer_fini(struct vt_object_writer *writer)
{
    vt_buf_fini(&writer->table);
    vt_buf_fini(&writer->frames);
    vt_object_writer_init(writer);
}

void vt_object_add(struct vt_object_writer *writer, uint64_t key,
                   const struct vt_buf *plain)
{
    const size_t room = ZSTD_compressBound(plain->len);
    struct vt_hash checksum;
    uint8_t *to;
    size_t len;

    if (plain->failed != VT_OK || room > VT_OBJECT_FRAME_MAX) {
        writer->frames.failed =
            plain->failed != VT_OK ? plain->failed : VT_E_LIMIT;
        return;
    }
    to = vt_buf_grow(&writer->frames, room);
    if (to == NULL) {
        return;
    }
    len = ZSTD_compress(to, room, plain->data, plain->len, LEVEL);
    if (ZSTD_isError(len)) {
        writer->frames.failed = VT_E_NOMEM;
        return;
    }
    writer->frames.len -= room - len;
    vt_hash_plain(to, len, &checksum);
    (void)vt_buf_put_u64(&writer->table, key);
    (void)vt_buf_put_u32(&writer->table, (uint32_t)len);
    (void)vt_buf_put_u32(&writer->table, (uint32_t)plain->len);
    (void)vt_buf_put(&writer->table, checksum.b, sizeof checksum.b);
}

vt_status vt_object_finish(const struct vt_object_writer *writer,
                           const struct vt_object_header *header,
                           struct vt_buf *out)
{
    struct vt_hash checksum;

    if (writer->table.failed != VT_OK || writer->frames.failed != VT_OK) {
        return writer->table.failed != VT_OK ? writer->table.failed
                                             : writer->frames.failed;
    }
    (void)vt_buf_put(out, MAGIC, 4);
    (void)vt_buf_put_u16(out, VERSION);
    (void)vt_buf_put_u16(out, (uint16_t)header->name.kind);
    (void)vt_buf_put_u64(out, header->name.group);
    (void)vt_buf_put_u64(out, header->name.number);
    (void)vt_buf_put(out, header->chain_id.b, sizeof header->chain_id.b);
    (void)vt_buf_put(out, header->archive_id, sizeof header->archive_id);
    (void)vt_buf_put_u64(out, header->first);
    (void)vt_buf_put_u64(out, header->last);
    (void)vt_buf_put_u64(out, header->since);
    (void)vt_buf_put_u64(out, header->work);
    (void)vt_buf_put_u32(out,
                         (uint32_t)(writer->table.len / VT_OBJECT_ROW_LEN));
    (void)vt_buf_put(out, writer->table.data, writer->table.len);
    vt_hash_plain(out->data, out->len, &checksum);
    (void)vt_buf_put(out, checksum.b, sizeof checksum.b);
    (void)vt_buf_put(out, writer->frames.data, writer->frames.len);
    return out->failed;
}
