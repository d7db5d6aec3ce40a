/* SPDX-License-Identifier: Apache-2.0
 *
 * loading.c - a tree is made fastest from many entries at once.
 */
#include "chain/log/loading.h"

#include "base/alloc.h"
#include "base/bytes.h"

#include <string.h>

#define CHUNK 65536u
#define CHUNK_FIRST 256u
#define CHUNK_BYTES (UINT64_C(1) << 30)

vt_status vt_loading_init(struct vt_loading *l)
{
    memset(l, 0, sizeof *l);
    vt_arena_init(&l->arena, CHUNK_BYTES);
    l->state = vt_state_new();
    return l->state == NULL ? VT_E_NOMEM : VT_OK;
}

static vt_status load_chunk(struct vt_loading *l)
{
    struct vt_state *next;
    vt_status status;

    if (l->count == 0) {
        return VT_OK;
    }
    status = vt_state_update(l->state, l->kind, l->changes, l->count, &next);
    if (status == VT_OK) {
        vt_state_unref(l->state);
        l->state = next;
    }
    l->count = 0;
    vt_arena_fini(&l->arena);
    return status;
}

vt_status vt_loading_put(struct vt_loading *l, enum vt_ledger_kind kind,
                         struct vt_view key, struct vt_view value)
{
    struct vt_state_change *change;
    uint8_t *copy;

    if (l->count == CHUNK || kind != l->kind) {
        vt_status status = load_chunk(l);

        if (status != VT_OK) {
            return status;
        }
        l->kind = kind;
    }
    change = vt_grow(l->changes, sizeof *change, l->count, &l->capacity,
                     CHUNK_FIRST);
    if (change == NULL) {
        return VT_E_NOMEM;
    }
    l->changes = change;
    if (key.len != 32 || value.len == 0 || value.len > VT_STATE_VALUE_MAX) {
        return VT_E_CORRUPT;
    }
    copy = vt_arena_dup(&l->arena, value.ptr, value.len);
    if (copy == NULL) {
        return VT_E_NOMEM;
    }
    change = &l->changes[l->count++];
    memcpy(change->key.b, key.ptr, 32);
    change->value = vt_view_of(copy, value.len);
    return VT_OK;
}

vt_status vt_loading_end(struct vt_loading *l, vt_status status,
                         struct vt_state **out)
{
    if (status == VT_OK) {
        status = load_chunk(l);
    }
    vt_free(l->changes);
    vt_arena_fini(&l->arena);
    if (status == VT_OK) {
        *out = l->state;
    } else {
        vt_state_unref(l->state);
    }
    return status;
}
