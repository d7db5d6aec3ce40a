/* SPDX-License-Identifier: Apache-2.0
 *
 * catalog.c - see catalog.h.
 */
#include "archive/catalog.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"

#include <inttypes.h>
#include <stdio.h>

#define FIRST_READ 4096u /* bytes, enough for most tables */
#define CACHED_FRAMES_MAX 256u
#define PER_FOLDER 1000u
#define NUMBER_BITS 48
#define LOST_RUN_MAX 64u /* objects in a row that a search steps over */
/* Beyond a missing object, a start tries the next ones. A survey goes on with
 * ever fewer. */
#define HOLE_DENSE 4u
#define HOLE_MAX 1024u

void vt_catalog_init(struct vt_catalog *catalog, struct vt_bucket *bucket,
                     const struct vt_hash *chain_id)
{
    memset(catalog, 0, sizeof *catalog);
    catalog->bucket = bucket;
    catalog->chain_id = *chain_id;
    (void)pthread_mutex_init(&catalog->lock, NULL);
}

/* Forgets the cache and the contents. */
static void reset(struct vt_catalog *catalog, const uint8_t archive_id[16])
{
    (void)pthread_mutex_lock(&catalog->lock);
    for (size_t i = 0; i < VT_CATALOG_CACHE; i++) {
        vt_object_fini(&catalog->cache[i]);
    }
    memset(&catalog->contents, 0, sizeof catalog->contents);
    if (archive_id != NULL) {
        memcpy(catalog->contents.archive_id, archive_id, 16);
    }
    (void)pthread_mutex_unlock(&catalog->lock);
}

void vt_catalog_fini(struct vt_catalog *catalog)
{
    reset(catalog, NULL);
    if (catalog->bucket != NULL) {
        catalog->bucket->close(catalog->bucket);
    }
    (void)pthread_mutex_destroy(&catalog->lock);
}

void vt_catalog_publish(struct vt_catalog *catalog,
                        const struct vt_contents *contents)
{
    (void)pthread_mutex_lock(&catalog->lock);
    catalog->contents = *contents;
    (void)pthread_mutex_unlock(&catalog->lock);
}

struct vt_contents vt_catalog_contents(struct vt_catalog *catalog)
{
    struct vt_contents contents;

    (void)pthread_mutex_lock(&catalog->lock);
    contents = catalog->contents;
    (void)pthread_mutex_unlock(&catalog->lock);
    return contents;
}

/* ---- names --------------------------------------------------------------- */

const char *vt_catalog_path(const struct vt_catalog *catalog,
                            struct vt_object_name name,
                            char out[VT_OBJECT_NAME_MAX])
{
    static const char *const folders[] = {[VT_OBJECT_SEGMENT] = "blocks",
                                          [VT_OBJECT_INDEX] = "index",
                                          [VT_OBJECT_SNAPSHOT] = "snapshots",
                                          [VT_OBJECT_STATE] = "state"};
    char group[24] = "";
    char gap[32] = "";
    char chain[65];

    if (name.kind == VT_OBJECT_INDEX || name.kind == VT_OBJECT_STATE) {
        (void)snprintf(group, sizeof group, "/%" PRIu64, name.group);
    }
    if (catalog->gap != 0) {
        (void)snprintf(gap, sizeof gap, "/gaps/%" PRIu64, catalog->gap);
    }
    vt_hex_encode(catalog->chain_id.b, sizeof catalog->chain_id.b, chain);
    (void)snprintf(out, VT_OBJECT_NAME_MAX,
                   "%s%.26s/%.9s%.21s/%06" PRIu64 "/%03" PRIu64, chain, gap,
                   folders[name.kind], group, name.number / PER_FOLDER,
                   name.number % PER_FOLDER);
    return out;
}

static int is_same_name(struct vt_object_name a, struct vt_object_name b)
{
    return a.kind == b.kind && a.group == b.group && a.number == b.number;
}

static vt_status blame(const struct vt_catalog *catalog,
                       struct vt_object_name name, struct vt_err *err)
{
    char path[VT_OBJECT_NAME_MAX];

    return vt_err_wrap(err, "%s", vt_catalog_path(catalog, name, path));
}

static vt_status missing(const struct vt_catalog *catalog,
                         struct vt_object_name name, struct vt_err *err)
{
    (void)vt_err_set(err, VT_E_CORRUPT, "the object is missing");
    return blame(catalog, name, err);
}

vt_status vt_catalog_malformed(const struct vt_catalog *catalog,
                               struct vt_object_name name, struct vt_err *err)
{
    (void)vt_err_set(err, VT_E_CORRUPT, "its content is malformed");
    return blame(catalog, name, err);
}

/* ---- reading ------------------------------------------------------------- */

static vt_status read_prefix(struct vt_bucket *bucket, const char *path,
                             struct vt_buf *out, struct vt_err *err)
{
    const vt_status status =
        bucket->read(bucket, path, 0, FIRST_READ, out, err);
    const size_t len = vt_object_prefix_len(vt_buf_view(out));

    return status == VT_OK && len > out->len
               ? bucket->read(bucket, path, out->len, len - out->len, out, err)
               : status;
}

/* Also returns VT_E_NOTFOUND, and otherwise as vt_object_parse. */
static vt_status read_table(const struct vt_catalog *catalog,
                            struct vt_object_name name, struct vt_object *out,
                            struct vt_err *err)
{
    struct vt_buf prefix = VT_BUF_INIT(VT_OBJECT_MAX);
    char path[VT_OBJECT_NAME_MAX];
    vt_status status = read_prefix(
        catalog->bucket, vt_catalog_path(catalog, name, path), &prefix, err);

    memset(out, 0, sizeof *out);
    if (status == VT_OK &&
        vt_object_parse(vt_buf_view(&prefix), out, err) != VT_OK) {
        status = blame(catalog, name, err);
    }
    vt_buf_fini(&prefix);
    return status;
}

/* Empties an object that belongs elsewhere. */
static vt_status check_name(const struct vt_catalog *catalog,
                            struct vt_object_name name,
                            struct vt_object *object, struct vt_err *err)
{
    if (is_same_name(object->header.name, name) &&
        vt_hash_eq(&object->header.chain_id, &catalog->chain_id)) {
        return VT_OK;
    }
    vt_object_fini(object);
    (void)vt_err_set(err, VT_E_CORRUPT, "it was written under another name");
    return blame(catalog, name, err);
}

/* To callers, an object of an unknown format is a foreign one. */
static vt_status as_foreign(vt_status status, struct vt_err *err)
{
    return status == VT_E_UNSUPPORTED ? (err->code = VT_E_CORRUPT) : status;
}

/* Also returns VT_E_NOTFOUND. The archive's id is not checked. */
static vt_status fetch(const struct vt_catalog *catalog,
                       struct vt_object_name name, struct vt_object *out,
                       struct vt_err *err)
{
    const vt_status status =
        as_foreign(read_table(catalog, name, out, err), err);

    return status == VT_OK ? check_name(catalog, name, out, err) : status;
}

/* Empties an object of another archive. */
static vt_status check_owner(struct vt_catalog *catalog,
                             struct vt_object_name name,
                             struct vt_object *object, struct vt_err *err)
{
    const struct vt_contents contents = vt_catalog_contents(catalog);

    if (memcmp(object->header.archive_id, contents.archive_id,
               sizeof contents.archive_id) == 0) {
        return VT_OK;
    }
    vt_object_fini(object);
    (void)vt_err_set(err, VT_E_CORRUPT, "it belongs to another archive");
    return blame(catalog, name, err);
}

static vt_status fetch_own(struct vt_catalog *catalog,
                           struct vt_object_name name, struct vt_object *out,
                           struct vt_err *err)
{
    const vt_status status = fetch(catalog, name, out, err);

    if (status == VT_E_NOTFOUND) {
        return missing(catalog, name, err);
    }
    return status == VT_OK ? check_owner(catalog, name, out, err) : status;
}

/* Returns 0 without memory, and leaves `to` empty. */
static int copy_object(const struct vt_object *from, struct vt_object *to)
{
    *to = *from;
    to->frames = vt_memdup(from->frames, from->count * sizeof *from->frames);
    if (to->frames == NULL) {
        vt_object_fini(to);
    }
    return to->frames != NULL;
}

static struct vt_object *slot_of(struct vt_catalog *catalog,
                                 struct vt_object_name name)
{
    /* Bisection visits round numbers, which must not share a slot. */
    const uint64_t mixed = (name.number * 64 + name.group * 4 + name.kind) *
                           UINT64_C(0x9e3779b97f4a7c15);

    return &catalog->cache[(mixed >> 40) % VT_CATALOG_CACHE];
}

void vt_catalog_uncache(struct vt_catalog *catalog, struct vt_object_name name)
{
    (void)pthread_mutex_lock(&catalog->lock);
    vt_object_fini(slot_of(catalog, name));
    (void)pthread_mutex_unlock(&catalog->lock);
}

/* The caller holds the lock. */
static struct vt_damage *damage_of(struct vt_catalog *catalog,
                                   struct vt_object_name name)
{
    for (size_t i = 0; i < VT_CATALOG_DAMAGES; i++) {
        if (is_same_name(catalog->damages[i].name, name)) {
            return &catalog->damages[i];
        }
    }
    return NULL;
}

static void note_damage(struct vt_catalog *catalog, struct vt_object_name name,
                        uint32_t frame)
{
    struct vt_damage *damage;

    (void)pthread_mutex_lock(&catalog->lock);
    damage = damage_of(catalog, name);
    if (damage == NULL) {
        damage =
            &catalog->damages[catalog->damage_count++ % VT_CATALOG_DAMAGES];
    }
    *damage = (struct vt_damage){name, frame};
    (void)pthread_mutex_unlock(&catalog->lock);
}

/* Reads the frame that a read has found damaged, because it may have been put
 * back since. Returns VT_E_NOTFOUND if it still is. */
static vt_status recheck(struct vt_catalog *catalog,
                         const struct vt_object *object, struct vt_err *err)
{
    struct vt_buf plain = VT_BUF_INIT(VT_OBJECT_FRAME_MAX);
    const struct vt_damage *damage;
    vt_status status = VT_OK;
    uint32_t frame;

    (void)pthread_mutex_lock(&catalog->lock);
    damage = damage_of(catalog, object->header.name);
    frame = damage != NULL ? damage->frame : UINT32_MAX;
    (void)pthread_mutex_unlock(&catalog->lock);
    if (frame < object->count) {
        status = vt_catalog_read(catalog, object, frame, &plain, err);
    }
    vt_buf_fini(&plain);
    return status == VT_E_CORRUPT ? VT_E_NOTFOUND : status;
}

vt_status vt_catalog_open(struct vt_catalog *catalog,
                          struct vt_object_name name, struct vt_object *out,
                          struct vt_err *err)
{
    struct vt_object *slot = slot_of(catalog, name);
    vt_status status;
    int is_cached;

    (void)pthread_mutex_lock(&catalog->lock);
    is_cached = is_same_name(slot->header.name, name) && copy_object(slot, out);
    (void)pthread_mutex_unlock(&catalog->lock);
    if (is_cached) {
        return VT_OK;
    }
    status = fetch_own(catalog, name, out, err);
    if (status == VT_OK && out->count <= CACHED_FRAMES_MAX) {
        (void)pthread_mutex_lock(&catalog->lock);
        vt_object_fini(slot);
        (void)copy_object(out, slot);
        (void)pthread_mutex_unlock(&catalog->lock);
    }
    return status;
}

vt_status vt_catalog_confirm(struct vt_catalog *catalog,
                             struct vt_object_name name, struct vt_err *err)
{
    struct vt_object object;
    const vt_status status = fetch_own(catalog, name, &object, err);

    vt_object_fini(&object);
    return status;
}

vt_status vt_catalog_probe(struct vt_catalog *catalog,
                           struct vt_object_name name,
                           struct vt_object_header *out, struct vt_err *err)
{
    struct vt_object object;
    vt_status status = read_table(catalog, name, &object, err);

    status = status == VT_E_CORRUPT ? VT_E_NOTFOUND : as_foreign(status, err);
    if (status == VT_OK) {
        status = check_name(catalog, name, &object, err);
    }
    if (status == VT_OK) {
        status = check_owner(catalog, name, &object, err);
    }
    if (status == VT_OK) {
        status = recheck(catalog, &object, err);
    }
    *out = status == VT_OK ? object.header : (struct vt_object_header){0};
    vt_object_fini(&object);
    if (status != VT_OK) {
        vt_catalog_uncache(catalog, name);
    }
    return status;
}

/* Gives the first height of an object, or of the next one that is intact, so
 * that a lost object hides no others from a search. */
static vt_status first_height_from(struct vt_catalog *catalog,
                                   struct vt_object_name name, uint64_t count,
                                   uint64_t *out, struct vt_err *err)
{
    const uint64_t end = name.number + LOST_RUN_MAX;
    struct vt_object object;
    vt_status status;

    do {
        status = vt_catalog_open(catalog, name, &object, err);
        *out = object.header.first;
        vt_object_fini(&object);
        name.number++;
    } while (status == VT_E_CORRUPT && name.number < count &&
             name.number < end);
    return status;
}

vt_status vt_catalog_seek(struct vt_catalog *catalog,
                          const struct vt_series *series, uint64_t height,
                          struct vt_object *out, struct vt_err *err)
{
    struct vt_object_name name = series->newest.name;
    vt_status status = series->count == 0 ? VT_E_NOTFOUND : VT_OK;
    uint64_t found = 0;

    memset(out, 0, sizeof *out);
    /* Going bit by bit visits the same objects however long the series is. */
    for (int bit = NUMBER_BITS; bit >= 0 && status == VT_OK; bit--) {
        name.number = found | UINT64_C(1) << bit;
        if (name.number < series->count) {
            uint64_t first;

            status =
                first_height_from(catalog, name, series->count, &first, err);
            found = first <= height ? name.number : found;
        }
    }
    name.number = found;
    if (status == VT_OK) {
        status = vt_catalog_open(catalog, name, out, err);
    }
    if (status == VT_OK && out->header.first > height) {
        vt_object_fini(out);
        status = VT_E_NOTFOUND;
    }
    /* The height may belong to the next object, which was stepped over. */
    if (status == VT_OK && out->header.last < height &&
        ++name.number < series->count) {
        struct vt_object next;

        status = vt_catalog_open(catalog, name, &next, err);
        vt_object_fini(&next);
    }
    if (status != VT_OK) {
        vt_object_fini(out);
    }
    return status;
}

vt_status vt_catalog_read(struct vt_catalog *catalog,
                          const struct vt_object *object, uint32_t frame,
                          struct vt_buf *out, struct vt_err *err)
{
    struct vt_buf stored = VT_BUF_INIT(VT_OBJECT_FRAME_MAX);
    const struct vt_object_name name = object->header.name;
    char path[VT_OBJECT_NAME_MAX];
    vt_status status;

    if (frame >= object->count) {
        return vt_catalog_malformed(catalog, name, err);
    }
    status = catalog->bucket->read(
        catalog->bucket, vt_catalog_path(catalog, name, path),
        object->frames[frame].offset, object->frames[frame].stored_len, &stored,
        err);
    if (status == VT_E_NOTFOUND) {
        status = missing(catalog, name, err);
    }
    if (status == VT_OK &&
        vt_object_unpack(&object->frames[frame], vt_buf_view(&stored), out,
                         err) != VT_OK) {
        status = blame(catalog, name, err);
        note_damage(catalog, name, frame);
        vt_catalog_uncache(
            catalog, name); /* It may have come back with another table. */
    }
    vt_buf_fini(&stored);
    return status;
}

/* ---- scanning ------------------------------------------------------------ */

vt_status vt_catalog_has(const struct vt_catalog *catalog,
                         struct vt_object_name name, struct vt_err *err)
{
    struct vt_buf byte = VT_BUF_INIT(1);
    char path[VT_OBJECT_NAME_MAX];
    const vt_status status = catalog->bucket->read(
        catalog->bucket, vt_catalog_path(catalog, name, path), 0, 1, &byte,
        err);

    vt_buf_fini(&byte);
    return status;
}

/* A segment that is lost is still known by its index object. */
static vt_status probe_written(const struct vt_catalog *catalog,
                               struct vt_object_name name, struct vt_err *err)
{
    const vt_status status = vt_catalog_has(catalog, name, err);
    const struct vt_object_name index = {VT_OBJECT_INDEX, 0, name.number};

    return status == VT_E_NOTFOUND && name.kind == VT_OBJECT_SEGMENT
               ? vt_catalog_has(catalog, index, err)
               : status;
}

/* Counts on from *count. The step doubles up to the first absent object, and
 * then halves. */
static vt_status count_objects(const struct vt_catalog *catalog,
                               enum vt_object_kind kind, uint64_t *count,
                               struct vt_err *err)
{
    int is_doubling = 1;

    for (uint64_t step = 1; step > 0;
         step = is_doubling ? step * 2 : step / 2) {
        const struct vt_object_name name = {kind, 0, *count + step - 1};
        const vt_status status = probe_written(catalog, name, err);

        if (status != VT_OK && status != VT_E_NOTFOUND) {
            return status;
        }
        *count += status == VT_OK ? step : 0;
        is_doubling &= status == VT_OK && step >> NUMBER_BITS == 0;
    }
    return VT_OK;
}

/* A lost object must not be taken for the end of its series. Returns VT_OK and
 * raises end->number if a later object, or the index of this one, shows that
 * the series went on, and otherwise VT_E_NOTFOUND. */
static vt_status look_beyond(const struct vt_catalog *catalog,
                             struct vt_object_name *end, uint64_t distance,
                             struct vt_err *err)
{
    struct vt_object_name name = {VT_OBJECT_INDEX, 0, end->number};
    vt_status status = end->kind == VT_OBJECT_SEGMENT
                           ? vt_catalog_has(catalog, name, err)
                           : VT_E_NOTFOUND;

    for (uint64_t step = 1; status == VT_E_NOTFOUND && step <= distance;
         step = step < HOLE_DENSE ? step + 1 : 2 * step) {
        name = (struct vt_object_name){end->kind, 0, end->number + step};
        status = vt_catalog_has(catalog, name, err);
    }
    end->number = status == VT_OK ? name.number + 1 : end->number;
    return status;
}

static vt_status check_end(const struct vt_catalog *catalog,
                           struct vt_object_name end, struct vt_err *err)
{
    struct vt_object_name beyond = end;
    const vt_status status = look_beyond(catalog, &beyond, HOLE_DENSE, err);

    if (status == VT_OK) {
        return missing(catalog, end, err);
    }
    return status == VT_E_NOTFOUND ? VT_OK : status;
}

static vt_status omit_lost_newest(struct vt_catalog *catalog,
                                  enum vt_object_kind kind, uint64_t *count,
                                  struct vt_err *err)
{
    for (; *count > 0; --*count) {
        const struct vt_object_name name = {kind, 0, *count - 1};
        struct vt_object_header unused;
        vt_status status = vt_catalog_probe(catalog, name, &unused, err);

        if (status != VT_E_NOTFOUND) {
            return status;
        }
        status = probe_written(catalog, name, err);
        if (status != VT_OK) {
            return status == VT_E_NOTFOUND ? missing(catalog, name, err)
                                           : status;
        }
    }
    return VT_OK;
}

static vt_status scan_series(struct vt_catalog *catalog,
                             enum vt_object_kind kind, struct vt_series *out,
                             struct vt_err *err)
{
    struct vt_bucket *bucket = catalog->bucket;
    vt_status status = count_objects(catalog, kind, &out->count, err);
    struct vt_object_name name = {kind, 0, out->count};
    char path[VT_OBJECT_NAME_MAX];
    struct vt_object newest;

    if (status == VT_OK) {
        status = check_end(catalog, name, err);
    }
    if (status == VT_OK && catalog->rewrites_newest) {
        status = omit_lost_newest(catalog, kind, &out->count, err);
    }
    if (status != VT_OK || out->count == 0) {
        return status;
    }
    name.number = out->count - 1;
    status = fetch_own(catalog, name, &newest, err);
    out->newest = newest.header;
    vt_object_fini(&newest);
    return status == VT_OK && bucket->sync != NULL
               ? bucket->sync(bucket, vt_catalog_path(catalog, name, path), err)
               : status;
}

/* Takes the archive's id from the first intact segment or index object. Returns
 * VT_E_NOTFOUND for an empty archive. */
static vt_status find_id(const struct vt_catalog *catalog, uint8_t id[16],
                         struct vt_err *err)
{
    struct vt_err damage = VT_ERR_INIT;
    uint32_t absent = 0; /* objects in a row */

    for (uint32_t i = 0; i < 2 * LOST_RUN_MAX && absent < 2; i++) {
        const struct vt_object_name name = {
            i % 2 == 0 ? VT_OBJECT_SEGMENT : VT_OBJECT_INDEX, 0, i / 2};
        struct vt_object object;
        const vt_status status = fetch(catalog, name, &object, err);

        memcpy(id, object.header.archive_id, 16);
        vt_object_fini(&object);
        if (status != VT_E_NOTFOUND && status != VT_E_CORRUPT) {
            return status;
        }
        absent = status == VT_E_NOTFOUND ? absent + 1 : 0;
        if (status == VT_E_CORRUPT && damage.code == VT_OK) {
            damage = *err;
        }
    }
    return damage.code == VT_OK
               ? VT_E_NOTFOUND
               : vt_err_set(err, VT_E_CORRUPT, "%s", damage.text);
}

vt_status vt_catalog_scan(struct vt_catalog *catalog, struct vt_contents *out,
                          struct vt_err *err)
{
    vt_status status;

    memset(out, 0, sizeof *out);
    status = find_id(catalog, out->archive_id, err);
    if (status == VT_E_NOTFOUND) {
        status = vt_random(out->archive_id, sizeof out->archive_id) == VT_OK
                     ? VT_OK
                     : vt_err_set(err, VT_E_IO, "no random numbers");
    }
    reset(catalog, out->archive_id);
    if (status == VT_OK) {
        status = scan_series(catalog, VT_OBJECT_SEGMENT, &out->segments, err);
    }
    return status == VT_OK
               ? scan_series(catalog, VT_OBJECT_SNAPSHOT, &out->snapshots, err)
               : status;
}

/* Finds the first or last object of a series that is not lost or damaged. */
static vt_status find_intact(const struct vt_catalog *catalog,
                             struct vt_object_name end, int is_last,
                             struct vt_object_header *out, struct vt_err *err)
{
    vt_status status = VT_E_NOTFOUND;

    for (uint64_t i = 0;
         i < end.number && (status == VT_E_NOTFOUND || status == VT_E_CORRUPT);
         i++) {
        const struct vt_object_name name = {end.kind, 0,
                                            is_last ? end.number - 1 - i : i};
        struct vt_object object;

        status = fetch(catalog, name, &object, err);
        *out = object.header;
        vt_object_fini(&object);
    }
    return status == VT_E_NOTFOUND || status == VT_E_CORRUPT ? VT_OK : status;
}

static vt_status survey_series(const struct vt_catalog *catalog,
                               enum vt_object_kind kind, struct vt_series *out,
                               struct vt_err *err)
{
    struct vt_object_name end = {kind, 0, 0};
    vt_status status = VT_OK;

    while (status == VT_OK) {
        status = count_objects(catalog, kind, &end.number, err);
        status = status == VT_OK ? look_beyond(catalog, &end, HOLE_MAX, err)
                                 : status;
    }
    out->count = end.number;
    return status == VT_E_NOTFOUND
               ? find_intact(catalog, end, 1, &out->newest, err)
               : status;
}

vt_status vt_catalog_survey(struct vt_catalog *catalog, struct vt_contents *out,
                            struct vt_err *err)
{
    struct vt_object_header first = {0};
    vt_status status;

    memset(out, 0, sizeof *out);
    status = survey_series(catalog, VT_OBJECT_SEGMENT, &out->segments, err);
    if (status == VT_OK) {
        status =
            survey_series(catalog, VT_OBJECT_SNAPSHOT, &out->snapshots, err);
    }
    if (status == VT_OK) {
        status = find_intact(
            catalog,
            (struct vt_object_name){VT_OBJECT_SEGMENT, 0, out->segments.count},
            0, &first, err);
    }
    memcpy(out->archive_id, first.archive_id, sizeof out->archive_id);
    reset(catalog, NULL);
    vt_catalog_publish(catalog, out);
    return status;
}
