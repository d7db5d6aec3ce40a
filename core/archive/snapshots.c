/* SPDX-License-Identifier: Apache-2.0
 *
 * snapshots.c - see snapshots.h. The parts of a state are the ones that nodes
 * exchange, so each is checked against the root when it is loaded. The summary
 * is written last, and only it makes a snapshot exist.
 */
#include "archive/snapshots.h"

#include "base/alloc.h"
#include "base/status.h"

#define PART_BYTES ((size_t)256 << 10)
#define OBJECT_BYTES ((size_t)4 << 20) /* after this no further part */

/* ---- writing ------------------------------------------------------------- */

struct saving {
    struct vt_catalog *catalog;
    const struct vt_state *state;
    const _Atomic int *stop;
    struct vt_snapshot_info info;
    struct vt_object_writer writer;
};

static vt_status end_object(struct saving *s, struct vt_err *err)
{
    struct vt_object_header header = {
        .name = {VT_OBJECT_STATE, s->info.height, s->info.objects++}};
    const vt_status status =
        vt_catalog_write(s->catalog, &header, &s->writer, err);

    s->info.stored_bytes += s->writer.frames.len;
    vt_object_writer_fini(&s->writer);
    return status;
}

static int is_full(const struct vt_object_writer *writer)
{
    return writer->frames.len >= OBJECT_BYTES ||
           writer->table.len == writer->table.max;
}

/* Checking a part also yields the start of the next one. */
static vt_status next_part(const struct saving *s, enum vt_ledger_kind ledger,
                           struct vt_hash *from, struct vt_buf *out,
                           int *is_last)
{
    struct vt_state_change *entries = NULL;
    vt_status status;
    size_t count;

    vt_buf_clear(out);
    status = *s->stop ? VT_E_STATE
                      : vt_state_part(s->state, ledger, from, PART_BYTES, out);
    if (status == VT_OK) {
        status = vt_state_check_part(&s->info.root, ledger, vt_buf_view(out),
                                     from, &entries, &count, is_last);
    }
    vt_free(entries);
    return status;
}

static vt_status save_ledger(struct saving *s, enum vt_ledger_kind ledger,
                             struct vt_err *err)
{
    struct vt_buf part = VT_BUF_INIT(PART_BYTES + VT_PART_EXTRA);
    struct vt_hash from = {{0}};
    vt_status status = VT_OK;
    int is_last = 0;

    while (status == VT_OK && !is_last) {
        status = next_part(s, ledger, &from, &part, &is_last);
        if (status != VT_OK) {
            (void)vt_err_set(err, status, "the state cannot be read: %s",
                             vt_status_text(status));
        } else if (is_full(&s->writer)) {
            status = end_object(s, err);
        }
        if (status == VT_OK) {
            vt_object_add(&s->writer, ledger, &part);
            s->info.plain_bytes += part.len;
        }
    }
    vt_buf_fini(&part);
    return status;
}

static vt_status save_summary(struct saving *s, struct vt_err *err)
{
    struct vt_contents contents = vt_catalog_contents(s->catalog);
    struct vt_object_header header = {
        .name = {VT_OBJECT_SNAPSHOT, 0, contents.snapshots.count},
        .first = s->info.height,
        .last = s->info.height,
        .work = contents.segments.newest.work};
    struct vt_buf plain = VT_BUF_INIT(VT_OBJECT_FRAME_MAX);
    vt_status status;

    (void)vt_buf_put(&plain, s->info.root.b, sizeof s->info.root.b);
    (void)vt_buf_put_u64(&plain, s->info.objects);
    (void)vt_buf_put_u64(&plain, s->info.stored_bytes);
    (void)vt_buf_put_u64(&plain, s->info.plain_bytes);
    vt_object_add(&s->writer, 0, &plain);
    vt_buf_fini(&plain);
    status = vt_catalog_write(s->catalog, &header, &s->writer, err);
    if (status == VT_OK) {
        contents.snapshots.count++;
        contents.snapshots.newest = header;
        vt_catalog_publish(s->catalog, &contents);
    }
    return status;
}

vt_status vt_snapshots_append(struct vt_catalog *catalog, uint64_t height,
                              const struct vt_state *state,
                              const _Atomic int *stop, struct vt_err *err)
{
    struct saving s = {.catalog = catalog,
                       .state = state,
                       .stop = stop,
                       .info.height = height};
    vt_status status = VT_OK;

    vt_object_writer_init(&s.writer);
    vt_state_root(state, &s.info.root);
    for (int i = 0; i < VT_LEDGER_COUNT && status == VT_OK; i++) {
        status = save_ledger(&s, (enum vt_ledger_kind)i, err);
    }
    if (status == VT_OK) {
        status = end_object(&s, err);
    }
    if (status == VT_OK) {
        status = save_summary(&s, err);
    }
    vt_object_writer_fini(&s.writer);
    return status;
}

/* ---- reading ------------------------------------------------------------- */

/* Ends the object. */
static vt_status read_summary(struct vt_catalog *catalog,
                              struct vt_object *object,
                              struct vt_snapshot_info *out, struct vt_err *err)
{
    struct vt_buf plain = VT_BUF_INIT(VT_OBJECT_FRAME_MAX);
    vt_status status = vt_catalog_read(catalog, object, 0, &plain, err);
    struct vt_rd rd;

    vt_rd_init(&rd, vt_buf_view(&plain));
    out->height = object->header.first;
    vt_rd_copy(&rd, out->root.b, sizeof out->root.b);
    out->objects = vt_rd_u64(&rd);
    out->stored_bytes = vt_rd_u64(&rd);
    out->plain_bytes = vt_rd_u64(&rd);
    if (status == VT_OK && !vt_rd_end(&rd)) {
        status = vt_catalog_malformed(catalog, object->header.name, err);
    }
    vt_object_fini(object);
    vt_buf_fini(&plain);
    return status;
}

vt_status vt_snapshots_find(struct vt_catalog *catalog, uint64_t height,
                            struct vt_snapshot_info *out, struct vt_err *err)
{
    const struct vt_series series = vt_catalog_contents(catalog).snapshots;
    struct vt_object object;
    const vt_status status =
        vt_catalog_seek(catalog, &series, height, &object, err);

    memset(out, 0, sizeof *out);
    if (status != VT_OK) {
        return status == VT_E_NOTFOUND ? VT_OK : status;
    }
    return read_summary(catalog, &object, out, err);
}

vt_status vt_snapshots_put_part(struct vt_catalog *catalog, uint64_t height,
                                uint32_t address, struct vt_buf *out,
                                struct vt_err *err)
{
    const uint32_t number = address / VT_OBJECT_FRAMES_MAX;
    const uint32_t frame = address % VT_OBJECT_FRAMES_MAX;
    struct vt_buf part = VT_BUF_INIT(PART_BYTES + VT_PART_EXTRA);
    struct vt_object object = {0};
    struct vt_snapshot_info info;
    vt_status status = vt_snapshots_find(catalog, height, &info, err);

    if (status == VT_OK && number < info.objects) {
        status = vt_catalog_open(
            catalog,
            (struct vt_object_name){VT_OBJECT_STATE, info.height, number},
            &object, err);
    }
    if (status == VT_OK) {
        status = frame < object.count
                     ? vt_catalog_read(catalog, &object, frame, &part, err)
                     : VT_E_NOTFOUND;
    }
    if (status == VT_OK) {
        (void)vt_buf_put_u64(out, info.height);
        (void)vt_buf_put_u32(out, frame + 1 < object.count
                                      ? address + 1
                                      : (number + 1) * VT_OBJECT_FRAMES_MAX);
        (void)vt_buf_put(out, part.data, part.len);
    }
    vt_object_fini(&object);
    vt_buf_fini(&part);
    return status;
}

struct loading {
    const struct vt_hash *root;
    struct vt_state *state; /* NULL: the parts are only checked */
    uint64_t ledger;        /* of the next part */
    struct vt_hash from;
};

static vt_status take_part(struct loading *l, uint64_t ledger,
                           struct vt_view part)
{
    const enum vt_ledger_kind kind = (enum vt_ledger_kind)l->ledger;
    struct vt_state_change *entries = NULL;
    vt_status status;
    int is_last = 0;
    size_t count;

    if (ledger != l->ledger || ledger >= VT_LEDGER_COUNT) {
        return VT_E_CORRUPT;
    }
    status =
        l->state != NULL
            ? vt_state_take(l->root, kind, part, &l->from, &l->state, &is_last)
            : vt_state_check_part(l->root, kind, part, &l->from, &entries,
                                  &count, &is_last);
    vt_free(entries);
    if (is_last) {
        l->ledger++;
        memset(&l->from, 0, sizeof l->from);
    }
    return status;
}

static vt_status load_object(struct vt_catalog *catalog,
                             struct vt_object_name name, struct loading *l,
                             struct vt_err *err)
{
    struct vt_buf part = VT_BUF_INIT(PART_BYTES + VT_PART_EXTRA);
    struct vt_object object;
    vt_status status = vt_catalog_open(catalog, name, &object, err);

    for (uint32_t i = 0; i < object.count && status == VT_OK; i++) {
        status = vt_catalog_read(catalog, &object, i, &part, err);
        if (status != VT_OK) {
            break;
        }
        status = take_part(l, object.frames[i].key, vt_buf_view(&part));
        if (status == VT_E_NOMEM) {
            (void)vt_err_set(err, status, "no memory for a past state");
        } else if (status != VT_OK) {
            status = vt_catalog_malformed(catalog, name, err);
        }
    }
    vt_object_fini(&object);
    vt_buf_fini(&part);
    return status;
}

static vt_status load_objects(struct vt_catalog *catalog,
                              const struct vt_snapshot_info *snapshot,
                              struct loading *l, struct vt_err *err)
{
    struct vt_object_name name = {VT_OBJECT_STATE, snapshot->height, 0};
    vt_status status = VT_OK;

    for (; name.number < snapshot->objects && status == VT_OK; name.number++) {
        status = load_object(catalog, name, l, err);
    }
    return status == VT_OK && l->ledger != VT_LEDGER_COUNT
               ? vt_catalog_malformed(catalog, name, err)
               : status;
}

vt_status vt_snapshots_load(struct vt_catalog *catalog,
                            const struct vt_snapshot_info *snapshot,
                            struct vt_state **out, struct vt_err *err)
{
    struct loading l = {.root = &snapshot->root, .state = vt_state_new()};
    const vt_status status =
        l.state == NULL
            ? vt_err_set(err, VT_E_NOMEM, "no memory for a past state")
            : load_objects(catalog, snapshot, &l, err);

    if (status != VT_OK) {
        vt_state_unref(l.state);
        l.state = NULL;
    }
    *out = l.state;
    return status;
}

vt_status vt_snapshots_verify(struct vt_catalog *catalog, uint64_t number,
                              struct vt_snapshot_info *out, struct vt_err *err)
{
    const struct vt_object_name name = {VT_OBJECT_SNAPSHOT, 0, number};
    struct loading l = {.root = &out->root};
    struct vt_object object;
    vt_status status = vt_catalog_open(catalog, name, &object, err);

    if (status == VT_OK) {
        status = read_summary(catalog, &object, out, err);
    }
    return status == VT_OK ? load_objects(catalog, out, &l, err) : status;
}
