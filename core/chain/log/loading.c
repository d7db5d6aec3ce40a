/* SPDX-License-Identifier: Apache-2.0
 *
 * loading.c - each chunk is an update like that of a block, and is written at
 * once.
 */
#include "chain/log/loading.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "chain/log/behind_space.h"
#include "chain/log/census.h"
#include "ledger/missing.h"

#define CHUNK 16384u
#define CHUNK_FIRST 256u
#define CHUNK_BYTES (4u << 20)
#define LEAF_BYTES (10u << 20)
#define BRANCH_BYTES (4u << 20)

static void fail(struct vt_loading *l, vt_status status)
{
    if (l->status == VT_OK && status != VT_OK) {
        l->status = vt_err_set(l->err, status, "the state cannot be built: %s",
                               vt_status_text(status));
    }
}

void vt_loading_begin(struct vt_loading *l, struct vt_pages *pages,
                      struct vt_checkpoint *point, struct vt_err *err)
{
    *l = (struct vt_loading){.pages = pages, .point = point, .err = err};
    vt_arena_init(&l->arena, SIZE_MAX);
    point->tip.state = vt_pager_newest(pages->pager);
}

static vt_status count_chunk(struct vt_loading *l)
{
    struct vt_writer w = {.store = &l->pages->ledger[VT_LEDGER_ASSET],
                          .refusal = STATE_REFUSAL,
                          .err = l->err};
    struct vt_census census = {.on_asset = vt_census_put_asset, .ctx = &w};

    for (size_t i = 0; i < l->count && l->kind == VT_LEDGER_ASSET; i++) {
        vt_census_count(&census, vt_without_salt(l->changes[i].value));
    }
    return vt_writer_commit(&w, 0);
}

/* A store takes pages best in bulk, and a chunk has few branches. */
static vt_status write_pages(const struct vt_loading *l)
{
    struct vt_pager_usage usage;

    vt_pager_usage(l->pages->pager, &usage);
    if (usage.waiting_leaves < LEAF_BYTES &&
        usage.waiting_leaves < usage.limit) {
        return VT_OK;
    }
    return vt_pages_write(l->pages, l->point,
                          usage.waiting_branches < BRANCH_BYTES
                              ? VT_WRITE_LEAVES
                              : VT_WRITE_PAGES,
                          l->err);
}

static void load_chunk(struct vt_loading *l)
{
    struct vt_state **state = &l->point->tip.state;
    struct vt_state *next = NULL;

    if (l->count == 0 || l->status != VT_OK) {
        return;
    }
    fail(l, vt_state_update(*state, l->kind, l->changes, l->count, &next));
    if (l->status == VT_OK) {
        vt_state_unref(*state);
        *state = next;
        fail(l, vt_pager_accept(l->pages->pager, next));
    }
    if (l->status == VT_OK) {
        l->status = count_chunk(l);
    }
    if (l->status == VT_OK) {
        l->status = write_pages(l);
    }
    l->loaded += l->count;
    l->count = 0;
    vt_arena_fini(&l->arena);
    if (l->status == VT_OK && l->progress != NULL) {
        l->progress(l->ctx, l->loaded);
    }
}

static int is_full(const struct vt_loading *l)
{
    return l->count == CHUNK || l->arena.used_bytes >= CHUNK_BYTES;
}

static void make_room(struct vt_loading *l, enum vt_ledger_kind kind)
{
    if (is_full(l) || kind != l->kind) {
        load_chunk(l);
        l->kind = kind;
    }
}

void vt_loading_put(struct vt_loading *l, enum vt_ledger_kind kind,
                    struct vt_view key, struct vt_view value)
{
    struct vt_state_change *change;
    uint8_t *copy;

    make_room(l, kind);
    if (key.len != 32 || value.len == 0 || value.len > VT_STATE_VALUE_MAX) {
        fail(l, VT_E_CORRUPT);
    }
    if (l->status == VT_OK) {
        l->status =
            vt_missing_check_entry(kind, vt_without_salt(value), l->err);
    }
    if (l->status != VT_OK) {
        return;
    }
    change = vt_grow(l->changes, sizeof *change, l->count, &l->capacity,
                     CHUNK_FIRST);
    l->changes = change == NULL ? l->changes : change;
    copy = vt_arena_dup(&l->arena, value.ptr, value.len);
    if (change == NULL || copy == NULL) {
        fail(l, VT_E_NOMEM);
        return;
    }
    change = &l->changes[l->count++];
    memcpy(change->key.b, key.ptr, 32);
    change->value = vt_view_of(copy, value.len);
}

struct copying {
    struct vt_loading *l;
    struct vt_view prefix;
    struct vt_buf from; /* the key at which to go on */
    int has_more;
};

static vt_status copy_row(void *ctx, struct vt_view key, struct vt_view value,
                          struct vt_err *err)
{
    struct copying *c = ctx;
    const size_t skip = c->prefix.len;

    (void)err;
    if (key.len < skip || !vt_view_eq(vt_view_of(key.ptr, skip), c->prefix)) {
        return VT_E_NOTFOUND;
    }
    if (is_full(c->l)) {
        vt_buf_clear(&c->from);
        fail(c->l, vt_buf_put(&c->from, key.ptr, key.len));
        c->has_more = 1;
        return VT_E_NOTFOUND;
    }
    vt_loading_put(c->l, c->l->kind, vt_view_of(key.ptr + skip, key.len - skip),
                   value);
    return c->l->status;
}

/* No cursor stays open across a write: it would keep the store from freeing its
 * old files. */
void vt_loading_copy(struct vt_loading *l, enum vt_ledger_kind kind,
                     const struct vt_store *store, uint32_t space,
                     struct vt_view prefix)
{
    struct copying c = {l, prefix, VT_BUF_INIT(SIZE_MAX), 1};

    fail(l, vt_buf_put(&c.from, prefix.ptr, prefix.len));
    while (c.has_more) {
        make_room(l, kind);
        c.has_more = 0;
        if (l->status == VT_OK) {
            const vt_status status = vt_log_walk(
                store, space, vt_buf_view(&c.from), copy_row, &c, l->err);

            l->status = l->status == VT_OK ? status : l->status;
        }
    }
    vt_buf_fini(&c.from);
}

vt_status vt_loading_end(struct vt_loading *l, const struct vt_hash *root)
{
    struct vt_checkpoint *point = l->point;
    struct vt_hash found;

    load_chunk(l);
    vt_state_root(point->tip.state, &found);
    fail(l, root == NULL || vt_hash_eq(&found, root) ? VT_OK : VT_E_CORRUPT);
    if (l->status == VT_OK) {
        l->status =
            vt_pages_write(l->pages, point, VT_WRITE_CHECKPOINT, l->err);
    }
    if (l->status != VT_OK) {
        vt_state_unref(point->tip.state);
        point->tip.state = NULL;
    }
    vt_free(l->changes);
    vt_arena_fini(&l->arena);
    return l->status;
}
