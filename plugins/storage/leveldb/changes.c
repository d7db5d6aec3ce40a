/* SPDX-License-Identifier: Apache-2.0
 *
 * changes.c - a list of changes that lie in chunks, which all go at once. Most
 * transactions never read, so libc's search tree over them is made on demand.
 */
#include "changes.h"

#include "bytes.h"

#include <search.h>
#include <stdlib.h>
#include <string.h>

#define CHUNK_FIRST 4096u
#define CHUNK_BYTES 65536u

struct chunk {
    struct chunk *next;
    size_t used, cap;
    _Alignas(8) uint8_t bytes[];
};

struct ldb_changes {
    void *tree;
    struct ldb_change *first;
    struct ldb_change **last;
    struct ldb_change **unindexed; /* the first one that the tree lacks */
    /* A commit passes over the keys several times, so the values lie apart. */
    struct chunk *keys, *values;
    uint64_t charged; /* of LDB_BATCH_MAX */
    uint64_t bytes;
};

struct ldb_changes *ldb_changes_new(void)
{
    struct ldb_changes *c = calloc(1, sizeof *c);

    if (c != NULL) {
        c->last = &c->first;
        c->unindexed = &c->first;
    }
    return c;
}

static void forget(void *node)
{
    (void)node; /* changes lie in the chunks */
}

static void free_chunks(struct chunk *chunk)
{
    while (chunk != NULL) {
        struct chunk *next = chunk->next;

        free(chunk);
        chunk = next;
    }
}

void ldb_changes_free(struct ldb_changes *c)
{
    if (c == NULL) {
        return;
    }
    tdestroy(c->tree, forget);
    free_chunks(c->keys);
    free_chunks(c->values);
    free(c);
}

static size_t rounded(size_t size)
{
    return (size + 7) & ~(size_t)7;
}

static void *take(struct chunk **chunks, size_t size)
{
    struct chunk *chunk = *chunks;
    void *ptr;

    size = rounded(size);
    if (chunk == NULL || chunk->cap - chunk->used < size) {
        size_t cap = chunk == NULL ? CHUNK_FIRST : CHUNK_BYTES;

        cap = cap < size ? size : cap;
        chunk = malloc(sizeof *chunk + cap);
        if (chunk == NULL) {
            return NULL;
        }
        chunk->next = *chunks;
        chunk->used = 0;
        chunk->cap = cap;
        *chunks = chunk;
    }
    ptr = chunk->bytes + chunk->used;
    chunk->used += size;
    return ptr;
}

static int compare(const void *a, const void *b)
{
    const struct ldb_change *x = a;
    const struct ldb_change *y = b;

    return ldb_compare(ldb_view(x->key, x->key_len),
                       ldb_view(y->key, y->key_len));
}

vt_status ldb_changes_add(struct ldb_changes *c, const char *key,
                          size_t key_len, struct vt_view val)
{
    uint64_t cost = key_len + val.len + LDB_CHANGE_COST;
    struct ldb_change *change;
    void *value;
    char *copy;

    if (cost > LDB_BATCH_MAX - c->charged) {
        return VT_E_LIMIT;
    }
    change = take(&c->keys, sizeof *change + key_len);
    value = take(&c->values, val.len);
    if (change == NULL || value == NULL) {
        return VT_E_NOMEM;
    }
    copy = memcpy(change + 1, key, key_len);
    *change = (struct ldb_change){
        .key = copy, .key_len = key_len, .val_len = val.len};
    if (val.ptr != NULL) {
        change->val = memcpy(value, val.ptr, val.len);
    }
    *c->last = change;
    c->last = &change->next;
    c->charged += cost;
    c->bytes += key_len + val.len;
    return VT_OK;
}

vt_status ldb_changes_find(struct ldb_changes *c, const char *key,
                           size_t key_len, const struct ldb_change **out)
{
    const struct ldb_change wanted = {.key = key, .key_len = key_len};
    struct ldb_change **node;

    for (; *c->unindexed != NULL; c->unindexed = &(*c->unindexed)->next) {
        node = tsearch(*c->unindexed, &c->tree, compare);
        if (node == NULL) {
            return VT_E_NOMEM;
        }
        *node = *c->unindexed; /* It replaces an earlier change of its key. */
    }
    node = tfind(&wanted, &c->tree, compare);
    *out = node == NULL ? NULL : *node;
    return VT_OK;
}

struct ldb_change *ldb_changes_first(const struct ldb_changes *c)
{
    return c->first;
}

uint64_t ldb_changes_bytes(const struct ldb_changes *c)
{
    return c->bytes;
}
