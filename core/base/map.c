/* SPDX-License-Identifier: Apache-2.0
 *
 * map.c - slots in insertion order, and an open-addressing index of slot
 * numbers over them. Removal leaves a hole that the next growth squeezes out.
 */
#include "base/map.h"

#include "base/alloc.h"

#include <string.h>

#define KEY_MAX 64u
#define INDEX_MIN 16u

/* With the hash beside it, a probe reads no key but the one that it finds, and
 * growth hashes nothing again. */
struct place {
    uint32_t slot; /* plus 1; 0 if the place is empty; it stays for a hole */
    uint32_t hash;
};

struct vt_map {
    size_t key_len, max;
    uint8_t seed[16];
    uint8_t *keys;    /* slots * key_len */
    void **values;    /* NULL: a hole */
    size_t used, cap; /* slots */
    size_t count;     /* slots that are not holes */
    struct place *index;
    size_t index_len; /* a power of two, > used */
};

struct vt_map *vt_map_new(size_t key_len, size_t max, const uint8_t seed[16])
{
    struct vt_map *map;

    if (key_len == 0 || key_len > KEY_MAX || max > UINT32_MAX / 4) {
        return NULL;
    }
    map = vt_alloc(sizeof *map);
    if (map != NULL) {
        map->key_len = key_len;
        map->max = max;
        memcpy(map->seed, seed, sizeof map->seed);
    }
    return map;
}

static void free_arrays(struct vt_map *map)
{
    vt_free(map->keys);
    vt_free(map->values);
    vt_free(map->index);
}

void vt_map_free(struct vt_map *map)
{
    if (map != NULL) {
        free_arrays(map);
        vt_free(map);
    }
}

size_t vt_map_count(const struct vt_map *map)
{
    return map->count;
}

static const uint8_t *key_at(const struct vt_map *map, size_t slot)
{
    return map->keys + slot * map->key_len;
}

static uint32_t hash_of(const struct vt_map *map, const void *key)
{
    return (uint32_t)vt_siphash(key, map->key_len, map->seed);
}

/* Returns the address of the key's value, or NULL if the key is absent. */
static void **find(const struct vt_map *map, const void *key, uint32_t hash)
{
    const size_t mask = map->index_len - 1;

    for (size_t at = hash & mask; map->count > 0 && map->index[at].slot != 0;
         at = (at + 1) & mask) {
        const size_t slot = map->index[at].slot - 1u;

        if (map->index[at].hash == hash && map->values[slot] != NULL &&
            memcmp(key_at(map, slot), key, map->key_len) == 0) {
            return &map->values[slot];
        }
    }
    return NULL;
}

void *vt_map_get(const struct vt_map *map, const void *key)
{
    void **value = map->count == 0 ? NULL : find(map, key, hash_of(map, key));

    return value == NULL ? NULL : *value;
}

/* The key is absent, and a slot is free. */
static void append(struct vt_map *map, const void *key, uint32_t hash,
                   void *value)
{
    const size_t mask = map->index_len - 1;
    size_t at = hash & mask;

    while (map->index[at].slot != 0) {
        at = (at + 1) & mask;
    }
    memcpy(map->keys + map->used * map->key_len, key, map->key_len);
    map->values[map->used] = value;
    map->index[at] = (struct place){(uint32_t)++map->used, hash};
}

/* Move to new arrays without holes. */
static vt_status rebuild(struct vt_map *map, size_t cap)
{
    uint32_t *hashes = vt_alloc_array(map->used, sizeof *hashes);
    struct vt_map next = *map;

    next.index_len = INDEX_MIN;
    while (next.index_len < cap * 2) {
        next.index_len *= 2;
    }
    next.cap = cap;
    next.used = 0;
    next.keys = vt_alloc_array(cap, map->key_len);
    next.values = vt_alloc_array(cap, sizeof *next.values);
    next.index = vt_alloc_array(next.index_len, sizeof *next.index);
    if (hashes == NULL || next.keys == NULL || next.values == NULL ||
        next.index == NULL) {
        vt_free(hashes);
        free_arrays(&next);
        return VT_E_NOMEM;
    }
    for (size_t at = 0; at < map->index_len; at++) {
        if (map->index[at].slot != 0) {
            hashes[map->index[at].slot - 1u] = map->index[at].hash;
        }
    }
    for (size_t i = 0; i < map->used; i++) {
        if (map->values[i] != NULL) {
            append(&next, key_at(map, i), hashes[i], map->values[i]);
        }
    }
    vt_free(hashes);
    free_arrays(map);
    *map = next;
    return VT_OK;
}

vt_status vt_map_put(struct vt_map *map, const void *key, void *value,
                     void **out_old)
{
    const uint32_t hash = hash_of(map, key);
    void **old = find(map, key, hash);

    if (out_old != NULL) {
        *out_old = old == NULL ? NULL : *old;
    }
    if (old != NULL) {
        *old = value;
        return VT_OK;
    }
    if (map->count >= map->max) {
        return VT_E_LIMIT;
    }
    if (map->used == map->cap &&
        rebuild(map, map->count < 4 ? 8 : map->count * 2) != VT_OK) {
        return VT_E_NOMEM;
    }
    append(map, key, hash, value);
    map->count++;
    return VT_OK;
}

void *vt_map_remove(struct vt_map *map, const void *key)
{
    void **value = map->count == 0 ? NULL : find(map, key, hash_of(map, key));
    void *old = value == NULL ? NULL : *value;

    if (value != NULL) {
        *value = NULL;
        map->count--;
    }
    return old;
}

int vt_map_next(const struct vt_map *map, size_t *pos, const void **out_key,
                void **out_value)
{
    while (*pos < map->used) {
        size_t slot = (*pos)++;

        if (map->values[slot] != NULL) {
            if (out_key != NULL) {
                *out_key = key_at(map, slot);
            }
            *out_value = map->values[slot];
            return 1;
        }
    }
    return 0;
}
