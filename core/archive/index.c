/* SPDX-License-Identifier: Apache-2.0
 *
 * index.c - see index.h. At level L, a group of 8^L segments has 8^L objects,
 * each for an equal range of keys. All objects thus have about the size of one
 * segment's index, and a lookup reads one for a whole group.
 */
#include "archive/index.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/map.h"
#include "base/status.h"

#include <stdlib.h>

#define FANOUT_BITS 3u
#define FANOUT (1u << FANOUT_BITS)
#define LEVEL_MAX 15u
#define ENTRY_LEN 16u
#define FRAME_ENTRIES 1024u

struct vt_index_entry {
    uint64_t key, height;
};

/* The secret id keeps senders from crowding one range of keys. */
static uint64_t key_of(const uint8_t archive_id[16], const struct vt_hash *id)
{
    return vt_siphash(id->b, sizeof id->b, archive_id);
}

static uint64_t group_size(uint32_t level)
{
    return UINT64_C(1) << (FANOUT_BITS * level);
}

static uint64_t shard_of(uint64_t key, uint32_t level)
{
    return level == 0 ? 0 : key >> (64 - FANOUT_BITS * level);
}

static void append(struct vt_index_entries *entries,
                   struct vt_index_entry entry)
{
    struct vt_index_entry *items = vt_grow(entries->items, sizeof *items,
                                           entries->count, &entries->cap, 1024);

    if (items == NULL) {
        entries->has_failed = 1;
        return;
    }
    entries->items = items;
    items[entries->count++] = entry;
}

void vt_index_add(struct vt_index_entries *entries,
                  const uint8_t archive_id[16], const struct vt_hash *id,
                  uint64_t height)
{
    append(entries, (struct vt_index_entry){key_of(archive_id, id), height});
}

void vt_index_entries_fini(struct vt_index_entries *entries)
{
    vt_free(entries->items);
    memset(entries, 0, sizeof *entries);
}

/* ---- reading ------------------------------------------------------------- */

/* Appends the entries of one object whose keys are from `low` to `high`. */
static vt_status read_range(struct vt_catalog *catalog,
                            struct vt_object_name name, uint64_t low,
                            uint64_t high, struct vt_index_entries *out,
                            struct vt_err *err)
{
    struct vt_buf plain = VT_BUF_INIT(VT_OBJECT_FRAME_MAX);
    struct vt_object object;
    vt_status status = vt_catalog_open(catalog, name, &object, err);

    for (uint32_t i = vt_object_find(&object, low);
         status == VT_OK && i < object.count && object.frames[i].key <= high;
         i++) {
        status = vt_catalog_read(catalog, &object, i, &plain, err);
        if (status == VT_OK && plain.len % ENTRY_LEN != 0) {
            status = vt_catalog_malformed(catalog, name, err);
        }
        for (size_t at = 0; status == VT_OK && at < plain.len;
             at += ENTRY_LEN) {
            const struct vt_index_entry entry = {
                vt_get_u64(plain.data + at), vt_get_u64(plain.data + at + 8)};

            if (entry.key >= low && entry.key <= high) {
                append(out, entry);
            }
        }
    }
    vt_object_fini(&object);
    vt_buf_fini(&plain);
    return status == VT_OK && out->has_failed
               ? vt_err_set(err, VT_E_NOMEM, "no memory for an index")
               : status;
}

/* The object N of level L is written with the segment N + 8^L - 1. This is the
 * highest level that has the key's object for a group that begins at `first`.
 */
static uint32_t best_level(uint64_t first, uint64_t key, uint64_t segments)
{
    uint32_t level = 0;

    while (level < LEVEL_MAX && first % group_size(level + 1) == 0 &&
           first + shard_of(key, level + 1) + group_size(level + 1) <=
               segments) {
        level++;
    }
    return level;
}

static vt_status find_key(struct vt_catalog *catalog, uint64_t key,
                          vt_index_try_fn try_height, void *ctx,
                          struct vt_err *err)
{
    const struct vt_contents contents = vt_catalog_contents(catalog);
    vt_status status = VT_E_NOTFOUND;
    uint64_t first = 0;

    while (status == VT_E_NOTFOUND && first < contents.segments.count) {
        const uint32_t level = best_level(first, key, contents.segments.count);
        const struct vt_object_name name = {VT_OBJECT_INDEX, level,
                                            first + shard_of(key, level)};
        struct vt_index_entries found = {0};

        status = read_range(catalog, name, key, key, &found, err);
        status = status == VT_OK ? VT_E_NOTFOUND : status;
        for (size_t i = 0; i < found.count && status == VT_E_NOTFOUND; i++) {
            status = try_height(ctx, found.items[i].height, err);
        }
        vt_index_entries_fini(&found);
        first += group_size(level);
    }
    return status;
}

vt_status vt_index_find(struct vt_catalog *catalog, const struct vt_hash *id,
                        vt_index_try_fn try_height, void *ctx,
                        struct vt_err *err)
{
    const struct vt_contents contents = vt_catalog_contents(catalog);

    return find_key(catalog, key_of(contents.archive_id, id), try_height, ctx,
                    err);
}

/* ---- writing ------------------------------------------------------------- */

static int by_key(const void *left, const void *right)
{
    const struct vt_index_entry *a = left;
    const struct vt_index_entry *b = right;

    return a->key != b->key ? (a->key > b->key) - (a->key < b->key)
                            : (a->height > b->height) - (a->height < b->height);
}

/* Equal keys stay in one frame. */
static void add_frames(const struct vt_index_entries *entries,
                       struct vt_object_writer *writer)
{
    const size_t per_frame =
        FRAME_ENTRIES + entries->count / VT_OBJECT_FRAMES_MAX;
    const struct vt_index_entry *items = entries->items;
    struct vt_buf plain = VT_BUF_INIT(VT_OBJECT_FRAME_MAX);
    size_t first = 0;

    for (size_t i = 0; i < entries->count; i++) {
        (void)vt_buf_put_u64(&plain, items[i].key);
        (void)vt_buf_put_u64(&plain, items[i].height);
        if (i + 1 == entries->count ||
            (i + 1 - first >= per_frame && items[i + 1].key != items[i].key)) {
            vt_object_add(writer, items[first].key, &plain);
            vt_buf_clear(&plain);
            first = i + 1;
        }
    }
    vt_buf_fini(&plain);
}

static vt_status write_object(struct vt_catalog *catalog,
                              struct vt_object_name name,
                              const struct vt_index_entries *entries,
                              struct vt_err *err)
{
    struct vt_object_header header = {.name = name};
    struct vt_object_writer writer;
    vt_status status;

    vt_object_writer_init(&writer);
    add_frames(entries, &writer);
    status = vt_catalog_write(catalog, &header, &writer, err);
    vt_object_writer_fini(&writer);
    /* Another release of zstd may have stored the same entries differently. */
    return status == VT_E_STATE ? vt_catalog_confirm(catalog, name, err)
                                : status;
}

static vt_status is_height(void *wanted, uint64_t height, struct vt_err *err)
{
    (void)err;
    return height == *(const uint64_t *)wanted ? VT_OK : VT_E_NOTFOUND;
}

/* Segments that were fetched again may divide the heights otherwise than their
 * index objects do. Each id must still be found. */
static vt_status find_each(struct vt_catalog *catalog,
                           struct vt_object_name name,
                           const struct vt_index_entries *entries,
                           struct vt_err *err)
{
    vt_status status = name.group == 0 ? VT_OK : VT_E_NOTFOUND;

    for (size_t i = 0; i < entries->count && status == VT_OK; i++) {
        status = find_key(catalog, entries->items[i].key, is_height,
                          &entries->items[i].height, err);
    }
    return status == VT_E_NOTFOUND ? vt_catalog_malformed(catalog, name, err)
                                   : status;
}

static vt_status compare_object(struct vt_catalog *catalog,
                                struct vt_object_name name,
                                const struct vt_index_entries *entries,
                                struct vt_err *err)
{
    struct vt_index_entries stored = {0};
    vt_status status = read_range(catalog, name, 0, UINT64_MAX, &stored, err);

    if (status == VT_OK &&
        (stored.count != entries->count ||
         (stored.count > 0 &&
          memcmp(stored.items, entries->items,
                 stored.count * sizeof *stored.items) != 0))) {
        status = find_each(catalog, name, entries, err);
    }
    vt_index_entries_fini(&stored);
    return status;
}

enum action { WRITE, COMPARE, COMPARE_IF_PRESENT };

/* Returns VT_E_NOTFOUND only for COMPARE_IF_PRESENT. */
static vt_status act(struct vt_catalog *catalog, enum action action,
                     struct vt_object_name name,
                     struct vt_index_entries *entries, struct vt_err *err)
{
    const vt_status status = action == COMPARE_IF_PRESENT
                                 ? vt_catalog_has(catalog, name, err)
                                 : VT_OK;

    if (status != VT_OK) {
        return status;
    }
    if (entries->has_failed) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for an index");
    }
    if (entries->count > 0) {
        qsort(entries->items, entries->count, sizeof *entries->items, by_key);
    }
    return action == WRITE ? write_object(catalog, name, entries, err)
                           : compare_object(catalog, name, entries, err);
}

/* An object takes an eighth of the keys from eight of the level below. */
static vt_status merge(struct vt_catalog *catalog, enum action action,
                       uint32_t level, uint64_t number, struct vt_err *err)
{
    const struct vt_object_name name = {VT_OBJECT_INDEX, level, number};
    const uint64_t shard = number % group_size(level);
    const uint64_t low = shard << (64 - FANOUT_BITS * level);
    const uint64_t high = low | UINT64_MAX >> (FANOUT_BITS * level);
    struct vt_index_entries entries = {0};
    vt_status status = VT_OK;

    for (uint32_t i = 0; i < FANOUT && status == VT_OK; i++) {
        const struct vt_object_name below = {
            VT_OBJECT_INDEX, level - 1,
            number - shard + i * group_size(level - 1) + shard / FANOUT};

        status = read_range(catalog, below, low, high, &entries, err);
    }
    if (status == VT_OK) {
        status = act(catalog, action, name, &entries, err);
    }
    vt_index_entries_fini(&entries);
    return status;
}

static vt_status act_on_all(struct vt_catalog *catalog, enum action action,
                            uint64_t segment, struct vt_index_entries *entries,
                            struct vt_err *err)
{
    const struct vt_object_name name = {VT_OBJECT_INDEX, 0, segment};
    vt_status status = act(catalog, action, name, entries, err);

    for (uint32_t level = 1; status == VT_OK && level <= LEVEL_MAX &&
                             group_size(level) <= segment + 1;
         level++) {
        status =
            merge(catalog, action, level, segment + 1 - group_size(level), err);
    }
    return status;
}

vt_status vt_index_write(struct vt_catalog *catalog, uint64_t segment,
                         struct vt_index_entries *entries, struct vt_err *err)
{
    return act_on_all(catalog, WRITE, segment, entries, err);
}

vt_status vt_index_probe(struct vt_catalog *catalog, uint64_t segment,
                         struct vt_err *err)
{
    vt_status status = VT_OK;

    for (uint32_t level = 0; status == VT_OK && level <= LEVEL_MAX &&
                             group_size(level) <= segment + 1;
         level++) {
        const struct vt_object_name name = {VT_OBJECT_INDEX, level,
                                            segment + 1 - group_size(level)};
        struct vt_object_header unused;

        status = vt_catalog_probe(catalog, name, &unused, err);
    }
    return status;
}

vt_status vt_index_heights(struct vt_catalog *catalog, uint64_t segment,
                           uint64_t *first, uint64_t *last, struct vt_err *err)
{
    const struct vt_object_name name = {VT_OBJECT_INDEX, 0, segment};
    struct vt_index_entries all = {0};
    vt_status status = vt_catalog_has(catalog, name, err);

    *first = *last = 0;
    if (status == VT_OK) {
        status = read_range(catalog, name, 0, UINT64_MAX, &all, err);
    }
    for (size_t i = 0; status == VT_OK && i < all.count; i++) {
        const uint64_t height = all.items[i].height;

        *first = i == 0 || height < *first ? height : *first;
        *last = height > *last ? height : *last;
    }
    vt_index_entries_fini(&all);
    return status;
}

vt_status vt_index_holds(struct vt_catalog *catalog, uint64_t segment,
                         const struct vt_hash *id, int *out, struct vt_err *err)
{
    const struct vt_contents contents = vt_catalog_contents(catalog);
    const struct vt_object_name name = {VT_OBJECT_INDEX, 0, segment};
    const uint64_t key = key_of(contents.archive_id, id);
    struct vt_index_entries found = {0};
    const vt_status status = read_range(catalog, name, key, key, &found, err);

    *out = found.count > 0;
    vt_index_entries_fini(&found);
    return status;
}

vt_status vt_index_verify(struct vt_catalog *catalog, uint64_t segment,
                          struct vt_index_entries *entries, int may_lack,
                          struct vt_err *err)
{
    const vt_status status =
        act_on_all(catalog, may_lack ? COMPARE_IF_PRESENT : COMPARE, segment,
                   entries, err);

    return status == VT_E_NOTFOUND ? VT_OK : status;
}
