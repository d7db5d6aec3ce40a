/* SPDX-License-Identifier: Apache-2.0
 *
 * segments.c - see segments.h.
 */
#include "archive/segments.h"

#include "archive/index.h"
#include "base/status.h"

#include <inttypes.h>

#define FRAME_BYTES ((size_t)256 << 10) /* after this no further block */

/* ---- reading ------------------------------------------------------------- */

void vt_cursor_fini(struct vt_cursor *cursor)
{
    vt_object_fini(&cursor->segment);
    vt_buf_fini(&cursor->frame);
    memset(cursor, 0, sizeof *cursor);
}

static int covers(const struct vt_object *segment, uint64_t height)
{
    return segment->count > 0 && segment->header.first <= height &&
           height <= segment->header.last;
}

static vt_status load_frame(struct vt_catalog *catalog, struct vt_cursor *c,
                            uint64_t height, struct vt_err *err)
{
    const uint32_t frame = vt_object_find(&c->segment, height);
    vt_status status = VT_OK;

    c->frame.max = VT_OBJECT_FRAME_MAX;
    c->rest.left = 0;
    if (c->frame_end != frame + 1) {
        status = vt_catalog_read(catalog, &c->segment, frame, &c->frame, err);
    }
    c->frame_end = status == VT_OK ? frame + 1 : 0;
    if (status == VT_OK) {
        vt_rd_init(&c->rest, vt_buf_view(&c->frame));
        c->next = c->segment.frames[frame].key;
    }
    return status;
}

/* Reads a block of the cursor's segment. */
static vt_status read_record(struct vt_catalog *catalog, struct vt_cursor *c,
                             uint64_t height, struct vt_archived *out,
                             struct vt_err *err)
{
    struct vt_view record = {NULL, 0};
    vt_status status = c->rest.left > 0 && c->next == height
                           ? VT_OK
                           : load_frame(catalog, c, height, err);

    if (status != VT_OK) {
        return status;
    }
    for (; c->next <= height && !c->rest.failed; c->next++) {
        record = vt_rd_var(&c->rest, VT_OBJECT_FRAME_MAX);
    }
    status = vt_archived_decode(record, out, err);
    if (status == VT_E_CORRUPT ||
        (status == VT_OK && out->block->header.height != height)) {
        vt_archived_fini(out);
        return vt_catalog_malformed(catalog, c->segment.header.name, err);
    }
    return status;
}

vt_status vt_segments_read(struct vt_catalog *catalog, struct vt_cursor *cursor,
                           uint64_t height, struct vt_archived *out,
                           struct vt_err *err)
{
    const struct vt_series segments = vt_catalog_contents(catalog).segments;
    const uint64_t refused = cursor->reads_all ? 0 : catalog->refused_from;
    vt_status status =
        height > segments.newest.last || (refused != 0 && height >= refused)
            ? VT_E_NOTFOUND
            : VT_OK;

    memset(out, 0, sizeof *out);
    if (status == VT_OK &&
        (cursor->catalog != catalog || !covers(&cursor->segment, height))) {
        vt_cursor_fini(cursor);
        cursor->catalog = catalog;
        status =
            vt_catalog_seek(catalog, &segments, height, &cursor->segment, err);
    }
    if (status != VT_OK) {
        return status;
    }
    status = covers(&cursor->segment, height)
                 ? read_record(catalog, cursor, height, out, err)
                 : VT_E_NOTFOUND;
    /* A lost segment may come back with another table. */
    if (status == VT_E_CORRUPT) {
        vt_cursor_fini(cursor);
    }
    return status;
}

struct search {
    struct vt_catalog *catalog;
    const struct vt_hash *id;
    int wants_tx;
    struct vt_archived *out;
    uint32_t index;
};

static int holds_id(struct search *s, const struct vt_block *block)
{
    if (!s->wants_tx) {
        return vt_hash_eq(&block->id, s->id);
    }
    for (s->index = 0; s->index < block->header.tx_count; s->index++) {
        if (vt_hash_eq(&block->txs[s->index].id, s->id)) {
            return 1;
        }
    }
    return 0;
}

static vt_status try_height(void *ctx, uint64_t height, struct vt_err *err)
{
    struct search *s = ctx;
    struct vt_cursor cursor = {0};
    vt_status status =
        vt_segments_read(s->catalog, &cursor, height, s->out, err);

    if (status == VT_OK && !holds_id(s, s->out->block)) {
        vt_archived_fini(s->out);
        status = VT_E_NOTFOUND;
    }
    vt_cursor_fini(&cursor);
    return status;
}

vt_status vt_segments_find(struct vt_catalog *catalog, const struct vt_hash *id,
                           struct vt_archived *out, uint32_t *index,
                           struct vt_err *err)
{
    struct search search = {catalog, id, index != NULL, out, 0};
    vt_status status;

    memset(out, 0, sizeof *out);
    status = vt_index_find(catalog, id, try_height, &search, err);
    if (index != NULL) {
        *index = search.index;
    }
    return status;
}

/* ---- writing ------------------------------------------------------------- */

void vt_draft_init(struct vt_draft *draft)
{
    memset(draft, 0, sizeof *draft);
    vt_object_writer_init(&draft->writer);
    vt_buf_init(&draft->frame, VT_OBJECT_FRAME_MAX);
}

void vt_draft_fini(struct vt_draft *draft)
{
    vt_object_writer_fini(&draft->writer);
    vt_buf_fini(&draft->frame);
    vt_draft_init(draft);
}

static void end_frame(struct vt_draft *draft)
{
    if (draft->frame.len > 0 || draft->frame.failed != VT_OK) {
        vt_object_add(&draft->writer, draft->frame_first, &draft->frame);
        vt_buf_clear(&draft->frame);
    }
}

void vt_draft_add(struct vt_draft *draft, uint64_t height,
                  struct vt_view record, uint64_t work)
{
    if (draft->first == 0) {
        draft->first = height;
    }
    if (draft->frame.len == 0) {
        draft->frame_first = height;
    }
    (void)vt_buf_put_var(&draft->frame, record);
    draft->last = height;
    draft->bytes += record.len;
    draft->work += work;
    if (draft->frame.len >= FRAME_BYTES) {
        end_frame(draft);
    }
}

/* Checks every byte of a stored segment, and collects its ids. */
static vt_status read_back(struct vt_catalog *catalog,
                           const struct vt_object_header *header,
                           struct vt_index_entries *entries, struct vt_err *err)
{
    struct vt_cursor cursor = {0};
    vt_status status =
        vt_catalog_open(catalog, header->name, &cursor.segment, err);

    for (uint64_t h = header->first; h <= header->last && status == VT_OK;
         h++) {
        struct vt_archived archived = {0};

        status = read_record(catalog, &cursor, h, &archived, err);
        if (status == VT_OK) {
            const struct vt_block *block = archived.block;

            vt_index_add(entries, header->archive_id, &block->id, h);
            for (uint32_t i = 0; i < block->header.tx_count; i++) {
                vt_index_add(entries, header->archive_id, &block->txs[i].id, h);
            }
        }
        vt_archived_fini(&archived);
    }
    vt_cursor_fini(&cursor);
    return status;
}

/* The index is made from the stored segment, which gives the same index whoever
 * completes the job. */
static vt_status index_segment(struct vt_catalog *catalog,
                               const struct vt_object_header *header,
                               struct vt_err *err)
{
    struct vt_index_entries entries = {0};
    vt_status status = read_back(catalog, header, &entries, err);

    if (status == VT_OK) {
        status = vt_index_write(catalog, header->name.number, &entries, err);
    }
    vt_index_entries_fini(&entries);
    return status;
}

vt_status vt_segments_reindex(struct vt_catalog *catalog, uint64_t number,
                              struct vt_err *err)
{
    const struct vt_object_name name = {VT_OBJECT_SEGMENT, 0, number};
    struct vt_object segment;
    vt_status status = vt_index_probe(catalog, number, err);

    if (status != VT_E_NOTFOUND) {
        return status;
    }
    status = vt_catalog_open(catalog, name, &segment, err);
    if (status == VT_OK) {
        status = index_segment(catalog, &segment.header, err);
    }
    vt_object_fini(&segment);
    return status;
}

/* Its merges may need objects that are lost. Damage matters only if it makes
 * the second attempt fail. */
static vt_status index_newest(struct vt_catalog *catalog,
                              const struct vt_object_header *newest,
                              struct vt_err *err)
{
    vt_status status = index_segment(catalog, newest, err);

    if (status != VT_E_CORRUPT) {
        return status;
    }
    for (uint64_t n = 0;
         n < newest->name.number && (status == VT_OK || status == VT_E_CORRUPT);
         n++) {
        status = vt_segments_reindex(catalog, n, err);
    }
    return status == VT_OK || status == VT_E_CORRUPT
               ? index_segment(catalog, newest, err)
               : status;
}

vt_status vt_segments_open(struct vt_catalog *catalog, struct vt_err *err)
{
    struct vt_contents contents;
    vt_status status = vt_catalog_scan(catalog, &contents, err);

    if (status == VT_OK && contents.segments.count > 0) {
        status = index_newest(catalog, &contents.segments.newest, err);
    }
    if (status == VT_OK) {
        vt_catalog_publish(catalog, &contents);
    }
    return status;
}

vt_status vt_segments_end(struct vt_catalog *catalog, uint64_t *out,
                          struct vt_err *err)
{
    const struct vt_series segments = vt_catalog_contents(catalog).segments;
    struct vt_object_name name = {VT_OBJECT_SEGMENT, 0, segments.count};

    for (*out = segments.newest.last;; name.number++) {
        uint64_t first;
        uint64_t last;
        vt_status status =
            vt_index_heights(catalog, name.number, &first, &last, err);

        if (status == VT_E_NOTFOUND) {
            status = vt_catalog_has(catalog, name, err);
        }
        if (status != VT_OK && status != VT_E_CORRUPT) {
            return status == VT_E_NOTFOUND ? VT_OK : status;
        }
        *out = last > *out ? last : *out + 1;
    }
}

/* Reads a block of a draft whose last frame has ended. */
static vt_status read_draft(struct vt_catalog *catalog,
                            const struct vt_object_header *header,
                            const struct vt_draft *draft, uint64_t height,
                            struct vt_archived *out, struct vt_err *err)
{
    struct vt_buf bytes = VT_BUF_INIT(VT_OBJECT_MAX);
    struct vt_cursor c = {.frame = VT_BUF_INIT(VT_OBJECT_FRAME_MAX)};
    vt_status status = vt_object_finish(&draft->writer, header, &bytes);

    if (status == VT_OK) {
        status = vt_object_parse(vt_buf_view(&bytes), &c.segment, err);
    } else {
        (void)vt_err_set(err, status, "a segment cannot be made: %s",
                         vt_status_text(status));
    }
    if (status == VT_OK) {
        const uint32_t at = vt_object_find(&c.segment, height);
        const struct vt_object_frame *frame = &c.segment.frames[at];

        c.frame_end = at + 1;
        status = vt_object_unpack(
            frame, vt_view_of(bytes.data + frame->offset, frame->stored_len),
            &c.frame, err);
    }
    if (status == VT_OK) {
        status = read_record(catalog, &c, height, out, err);
    }
    vt_cursor_fini(&c);
    vt_buf_fini(&bytes);
    return status;
}

/* The index object of a lost or damaged segment still tells its history. The
 * highest block that both have stands for those below it. */
static vt_status check_history(struct vt_catalog *catalog,
                               const struct vt_object_header *header,
                               struct vt_draft *draft, struct vt_err *err)
{
    const uint64_t number = header->name.number;
    struct vt_archived own = {0};
    uint64_t first;
    uint64_t height;
    int is_held = 0;
    vt_status status = vt_index_heights(catalog, number, &first, &height, err);

    height = height < draft->last ? height : draft->last;
    if (status != VT_OK || height < first || height < draft->first) {
        return status == VT_E_NOTFOUND || status == VT_E_CORRUPT ? VT_OK
                                                                 : status;
    }
    status = read_draft(catalog, header, draft, height, &own, err);
    if (status == VT_OK) {
        status = vt_index_holds(catalog, number, &own.block->id, &is_held, err);
    }
    if (status == VT_OK && !is_held) {
        draft->fork_height = height;
        draft->fork_id = own.block->id;
        status = vt_err_set(err, VT_E_DENIED,
                            "segment %" PRIu64 " had another block %" PRIu64
                            "; give [archive] an empty folder or prefix",
                            number, height);
    }
    vt_archived_fini(&own);
    return status;
}

static vt_status store(struct vt_catalog *catalog,
                       struct vt_object_header *header, struct vt_draft *draft,
                       struct vt_err *err)
{
    vt_status status;

    end_frame(draft);
    status = check_history(catalog, header, draft, err);
    return status == VT_OK
               ? vt_catalog_write(catalog, header, &draft->writer, err)
               : status;
}

static struct vt_object_header header_after(
    const struct vt_object_header *before, uint64_t number,
    const struct vt_draft *draft)
{
    const int follows = before->last > 0 && before->last + 1 == draft->first;

    return (struct vt_object_header){.name = {VT_OBJECT_SEGMENT, 0, number},
                                     .first = draft->first,
                                     .last = draft->last,
                                     .since =
                                         follows ? before->since : draft->first,
                                     .work = before->work + draft->work};
}

vt_status vt_segments_append(struct vt_catalog *catalog, struct vt_draft *draft,
                             struct vt_err *err)
{
    struct vt_contents contents = vt_catalog_contents(catalog);
    const struct vt_object_header *before = &contents.segments.newest;
    struct vt_object_header header =
        header_after(before, contents.segments.count, draft);
    /* Writing on into a place that was emptied would vouch for lost blocks. */
    vt_status status = contents.segments.count == 0
                           ? VT_OK
                           : vt_catalog_confirm(catalog, before->name, err);

    if (status == VT_OK) {
        status = store(catalog, &header, draft, err);
    }
    if (status == VT_OK) {
        status = index_segment(catalog, &header, err);
    }
    if (status == VT_OK) {
        contents.segments.count++;
        contents.segments.newest = header;
        vt_catalog_publish(catalog, &contents);
        vt_draft_fini(draft);
    }
    return status;
}

vt_status vt_segments_restore(struct vt_catalog *catalog, uint64_t number,
                              struct vt_object_header *below,
                              struct vt_draft *draft, struct vt_err *err)
{
    struct vt_object_header header = header_after(below, number, draft);
    struct vt_index_entries entries = {0};
    vt_status status = store(catalog, &header, draft, err);

    if (status == VT_OK) {
        status = read_back(catalog, &header, &entries, err);
    }
    if (status == VT_OK) {
        *below = header;
        vt_draft_fini(draft);
    }
    vt_index_entries_fini(&entries);
    return status;
}
