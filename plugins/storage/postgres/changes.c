/* SPDX-License-Identifier: Apache-2.0
 *
 * The changes are in a search tree of the C library, one allocation each.
 */
#include "changes.h"

#include <search.h>
#include <stdlib.h>
#include <string.h>

/* Counted for each change, so that the limit also bounds many tiny ones. */
#define OVERHEAD 64u

struct visitor {
    void (*visit)(void *ctx, const struct pg_change *change);
    void *ctx;
};

static int compare(const void *left, const void *right)
{
    const struct vt_view a = ((const struct pg_change *)left)->key;
    const struct vt_view b = ((const struct pg_change *)right)->key;
    const int order = memcmp(a.ptr, b.ptr, a.len < b.len ? a.len : b.len);

    return order != 0 ? order : (a.len > b.len) - (a.len < b.len);
}

static struct pg_change *duplicate(struct pg_change change)
{
    struct pg_change *copy =
        malloc(sizeof *copy + change.key.len + change.value.len);
    uint8_t *bytes;

    if (copy == NULL) {
        return NULL;
    }
    bytes = (uint8_t *)(copy + 1);
    *copy = change;
    copy->key.ptr = memcpy(bytes, change.key.ptr, change.key.len);
    if (change.value.ptr != NULL) {
        copy->value.ptr =
            memcpy(bytes + change.key.len, change.value.ptr, change.value.len);
    }
    return copy;
}

vt_status pg_changes_add(struct pg_changes *changes, struct pg_change change)
{
    const uint64_t cost = OVERHEAD + change.key.len + change.value.len;
    struct pg_change *copy;
    struct pg_change **node;

    if (cost > PG_BATCH_MAX - changes->bytes) {
        return VT_E_LIMIT;
    }
    copy = duplicate(change);
    node = copy == NULL ? NULL : tsearch(copy, &changes->tree, compare);
    if (node == NULL) {
        free(copy);
        return VT_E_NOMEM;
    }
    if (*node != copy) {
        free(*node);
        *node = copy;
    }
    changes->bytes += cost;
    return VT_OK;
}

const struct pg_change *pg_changes_find(const struct pg_changes *changes,
                                        struct vt_view key)
{
    const struct pg_change wanted = {.key = key};
    struct pg_change *const *node = tfind(&wanted, &changes->tree, compare);

    return node == NULL ? NULL : *node;
}

static void on_node(const void *node, VISIT when, void *ctx)
{
    const struct visitor *visitor = ctx;

    if (when == postorder || when == leaf) {
        visitor->visit(visitor->ctx, *(const struct pg_change *const *)node);
    }
}

void pg_changes_visit(const struct pg_changes *changes,
                      void (*visit)(void *ctx, const struct pg_change *change),
                      void *ctx)
{
    struct visitor visitor = {visit, ctx};

    twalk_r(changes->tree, on_node, &visitor);
}

void pg_changes_free(struct pg_changes *changes)
{
    tdestroy(changes->tree, free);
}
