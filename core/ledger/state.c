/* SPDX-License-Identifier: Apache-2.0
 *
 * state.c - four trees make one version.
 */
#include "ledger/state.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "ledger/state_version.h"

#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

#define PINS_MAX (UINT32_MAX / 4)
/* A page in memory takes about this much for each unit of weight. */
#define BYTES_PER_WEIGHT 256u

static struct vt_tree tree_of(const struct vt_state *state,
                              enum vt_ledger_kind ledger)
{
    return vt_tree_of(state->cache, &state->root[ledger]);
}

struct vt_state *vt_state_new(void)
{
    struct vt_state *state = vt_alloc(sizeof *state);

    if (state != NULL) {
        atomic_init(&state->refs, 1);
        state->self = state->origin = state;
        vt_tree_delta_init(&state->delta);
        vt_list_init(&state->line);
        vt_buf_init(&state->dead, SIZE_MAX);
    }
    return state;
}

struct vt_state *vt_state_ref(struct vt_state *state)
{
    atomic_fetch_add(&state->refs, 1);
    return state;
}

struct vt_state *vt_state_reader(struct vt_state *state)
{
    struct vt_state *reader = state->cache == NULL ? NULL : vt_state_new();

    if (reader == NULL) {
        return vt_state_ref(state);
    }
    reader->origin = vt_state_ref(state->origin);
    reader->cache = state->cache;
    memcpy(reader->root, state->root, sizeof reader->root);
    return reader;
}

/* Returns the reference that it had to another version, or NULL. */
static struct vt_state *state_free(struct vt_state *state)
{
    struct vt_state *next = NULL;
    size_t position = 0;
    void *page;

    while (state->pins != NULL &&
           vt_map_next(state->pins, &position, NULL, &page)) {
        vt_page_unref(page);
    }
    if (state->origin != state) {
        next = state->origin;
    } else if (state->cache != NULL) {
        next = vt_version_detach(state);
    } else {
        for (int i = 0; i < VT_LEDGER_COUNT; i++) {
            vt_page_unref(state->root[i].to.page);
        }
    }
    vt_map_free(state->pins);
    vt_tree_delta_fini(&state->delta);
    vt_buf_fini(&state->dead);
    vt_free(state);
    return next;
}

void vt_state_unref(struct vt_state *state)
{
    while (state != NULL && atomic_fetch_sub(&state->refs, 1) == 1) {
        state = state_free(state);
    }
}

static int by_key(const void *a, const void *b)
{
    const struct vt_state_change *x = a;
    const struct vt_state_change *y = b;

    return memcmp(x->key.b, y->key.b, 32);
}

/* A version in memory owns its pages through its roots. */
static void own_pages(struct vt_state *state)
{
    for (int i = 0; i < VT_LEDGER_COUNT; i++) {
        if (state->root[i].to.page != NULL) {
            (void)vt_page_ref(state->root[i].to.page);
        }
    }
    vt_tree_delta_fini(&state->delta);
}

vt_status vt_state_update(struct vt_state *parent, enum vt_ledger_kind ledger,
                          struct vt_state_change *changes, size_t count,
                          struct vt_state **out)
{
    struct vt_page_link root;
    struct vt_state *state;
    vt_status status;

    *out = NULL;
    if (count == 0 && parent->cache != NULL) {
        *out = vt_state_ref(parent->origin);
        return VT_OK;
    }
    state = vt_state_new();
    if (state == NULL) {
        return VT_E_NOMEM;
    }
    if (count > 1) {
        qsort(changes, count, sizeof *changes, by_key);
    }
    status =
        vt_tree_update(tree_of(parent, ledger), ledger, changes, count,
                       vt_state_exceeds_cache(parent), &state->delta, &root);
    /* A failed version is attached too, so that its pages leave the cache. */
    if (parent->cache != NULL) {
        vt_version_attach(state, parent->origin);
    }
    if (status != VT_OK) {
        vt_state_unref(state);
        return status;
    }
    memcpy(state->root, parent->root, sizeof state->root);
    state->root[ledger] = root;
    if (parent->cache == NULL) {
        own_pages(state);
    }
    *out = state;
    return VT_OK;
}

static _Thread_local uint64_t reads_until_failure;

void vt_state_fail_read_at(uint64_t n)
{
    reads_until_failure = n;
}

vt_status vt_state_failure(const struct vt_state *state)
{
    return atomic_load(&state->is_cancelled)
               ? VT_E_STATE
               : atomic_load(&state->origin->first_error);
}

vt_status vt_state_fail(const struct vt_state *state, vt_status status)
{
    vt_status none = VT_OK;

    if (status != VT_OK) {
        atomic_compare_exchange_strong(&state->origin->first_error, &none,
                                       status);
    }
    return status;
}

vt_status vt_state_lease(const struct vt_state *state,
                         enum vt_ledger_kind ledger, const struct vt_hash *key,
                         struct vt_view *value, struct vt_page **lease)
{
    vt_status status = VT_E_IO;

    *lease = NULL;
    if (reads_until_failure == 0 || --reads_until_failure > 0) {
        status = vt_tree_get(tree_of(state, ledger), key, value, lease);
    }
    if (status == VT_OK) {
        *value = vt_without_salt(*value);
    }
    return status == VT_E_NOTFOUND ? status : vt_state_fail(state, status);
}

void vt_state_end_lease(struct vt_page *lease)
{
    vt_page_unref(lease);
}

/* Keeps the page for as long as the version lives. If it was evicted and read
 * again, the value moves to the copy that is kept already. */
static vt_status pin(struct vt_state *state, struct vt_page *page,
                     struct vt_view *value)
{
    static const uint8_t seed[16] = "pinned pages";
    const struct vt_page *known = NULL;
    vt_status status = VT_E_NOMEM;

    (void)pthread_mutex_lock(&state->cache->lock);
    if (state->pins == NULL) {
        state->pins = vt_map_new(sizeof page->id, PINS_MAX, seed);
    }
    if (state->pins != NULL) {
        known = vt_map_get(state->pins, &page->id);
        status = known != NULL ? VT_OK
                               : vt_map_put(state->pins, &page->id, page, NULL);
    }
    (void)pthread_mutex_unlock(&state->cache->lock);
    if (known != NULL) {
        value->ptr =
            (const uint8_t *)known + (value->ptr - (const uint8_t *)page);
    } else if (status == VT_OK) {
        (void)vt_page_ref(page);
    }
    return status;
}

vt_status vt_state_get(const struct vt_state *state, enum vt_ledger_kind ledger,
                       const struct vt_hash *key, struct vt_view *value)
{
    struct vt_page *page;
    vt_status status = vt_state_lease(state, ledger, key, value, &page);

    if (status == VT_OK && state->cache != NULL) {
        status = vt_state_fail(state, pin(state->self, page, value));
    }
    vt_page_unref(page);
    return status;
}

uint64_t vt_state_total_weight(const struct vt_state *state)
{
    uint64_t weight = 0;

    for (int i = 0; i < VT_LEDGER_COUNT; i++) {
        weight += state->root[i].head.weight;
    }
    return weight;
}

int vt_state_exceeds_cache(const struct vt_state *state)
{
    return state->cache != NULL &&
           vt_state_total_weight(state) * BYTES_PER_WEIGHT >
               state->cache->limit;
}

void vt_state_read_ahead(const struct vt_state *state,
                         enum vt_ledger_kind ledger, const struct vt_hash *keys,
                         size_t count)
{
    if (state->cache != NULL) {
        (void)vt_state_fail(
            state, vt_tree_read_ahead(tree_of(state, ledger), keys, count));
    }
}

int vt_state_is_cached(const struct vt_state *state, enum vt_ledger_kind ledger,
                       const struct vt_hash *key)
{
    struct vt_page *page = NULL;
    unsigned depth = 0;
    const int is_cached =
        state->cache == NULL ||
        vt_node_link(vt_cache_follow(state->cache, tree_of(state, ledger).root,
                                     key, &depth, &page)) == NULL;

    vt_page_unref(page);
    return is_cached;
}

void vt_state_ledger_root(const struct vt_state *state,
                          enum vt_ledger_kind ledger, struct vt_hash *out)
{
    *out = state->root[ledger].head.hash;
}

uint64_t vt_state_weight(const struct vt_state *state,
                         enum vt_ledger_kind ledger)
{
    return state->root[ledger].head.weight;
}

static void hash_roots(const struct vt_hash roots[VT_LEDGER_COUNT],
                       struct vt_hash *out)
{
    vt_hash_bytes("VTC/state/1", roots, 32u * VT_LEDGER_COUNT, out);
}

void vt_state_root(const struct vt_state *state, struct vt_hash *out)
{
    struct vt_hash roots[VT_LEDGER_COUNT];

    for (int i = 0; i < VT_LEDGER_COUNT; i++) {
        roots[i] = state->root[i].head.hash;
    }
    hash_roots(roots, out);
}

struct walk {
    const struct vt_state *state;
    vt_state_walk_fn fn;
    void *ctx;
    uint64_t bytes, most_bytes;
    struct vt_hash end; /* the key at which it has ended */
    int has_ended;
};

static int walk_one(void *ctx, const struct vt_hash *key, struct vt_view stored)
{
    const struct vt_view value = vt_without_salt(stored);
    struct walk *w = ctx;

    w->has_ended = w->bytes >= w->most_bytes ||
                   atomic_load(&w->state->is_cancelled) ||
                   w->fn(w->ctx, key, value);
    w->end = *key;
    w->bytes += sizeof *key + value.len;
    return w->has_ended;
}

void vt_state_cancel(struct vt_state *reader)
{
    atomic_store(&reader->is_cancelled, reader->origin != reader);
}

int vt_state_scan(const struct vt_state *state, enum vt_ledger_kind ledger,
                  struct vt_hash *from, uint64_t most_bytes,
                  vt_state_walk_fn fn, void *ctx)
{
    struct walk w = {
        .state = state, .fn = fn, .ctx = ctx, .most_bytes = most_bytes};

    (void)vt_state_fail(
        state, vt_tree_walk(tree_of(state, ledger), from, walk_one, &w));
    if (w.has_ended) {
        *from = w.end;
    }
    return w.has_ended;
}

void vt_state_walk(const struct vt_state *state, enum vt_ledger_kind ledger,
                   vt_state_walk_fn fn, void *ctx)
{
    struct vt_hash first = {};

    (void)vt_state_scan(state, ledger, &first, UINT64_MAX, fn, ctx);
}

static int count_one(void *ctx, const struct vt_hash *key, struct vt_view value)
{
    (void)key;
    (void)value;
    ++*(uint64_t *)ctx;
    return 0;
}

uint64_t vt_state_count(const struct vt_state *state,
                        enum vt_ledger_kind ledger)
{
    uint64_t count = 0;

    vt_state_walk(state, ledger, count_one, &count);
    return count;
}

static void put_roots(const struct vt_state *state, struct vt_buf *out)
{
    for (int i = 0; i < VT_LEDGER_COUNT; i++) {
        (void)vt_buf_put(out, state->root[i].head.hash.b, 32);
    }
}

static vt_status read_roots(struct vt_rd *rd, const struct vt_hash *state_root,
                            struct vt_hash roots[VT_LEDGER_COUNT])
{
    struct vt_hash top;

    vt_rd_copy(rd, roots, 32u * VT_LEDGER_COUNT);
    if (rd->failed) {
        return VT_E_CORRUPT;
    }
    hash_roots(roots, &top);
    return vt_hash_eq(&top, state_root) ? VT_OK : VT_E_CORRUPT;
}

/* A full buffer is the caller's error, and no failure of the version. */
static vt_status end_output(const struct vt_state *state, vt_status read,
                            const struct vt_buf *out)
{
    return read == VT_OK ? out->failed : vt_state_fail(state, read);
}

vt_status vt_state_prove(const struct vt_state *state,
                         enum vt_ledger_kind ledger, const struct vt_hash *key,
                         struct vt_buf *out)
{
    put_roots(state, out);
    return end_output(state, vt_tree_prove(tree_of(state, ledger), key, out),
                      out);
}

vt_status vt_state_check_stored(const struct vt_hash *state_root,
                                enum vt_ledger_kind ledger,
                                const struct vt_hash *key, struct vt_view proof,
                                int *present, struct vt_view *value)
{
    struct vt_hash roots[VT_LEDGER_COUNT];
    struct vt_rd rd;
    struct vt_view found = {NULL, 0};
    int is_there = 0;

    vt_rd_init(&rd, proof);
    if (read_roots(&rd, state_root, roots) != VT_OK ||
        vt_tree_check(&roots[ledger], key, &rd, &is_there, &found) != VT_OK ||
        !vt_rd_end(&rd)) {
        return VT_E_CORRUPT;
    }
    *present = is_there;
    *value = found;
    return VT_OK;
}

vt_status vt_state_check_proof(const struct vt_hash *state_root,
                               enum vt_ledger_kind ledger,
                               const struct vt_hash *key, struct vt_view proof,
                               int *present, struct vt_view *value)
{
    const vt_status status =
        vt_state_check_stored(state_root, ledger, key, proof, present, value);

    if (status == VT_OK) {
        *value = vt_without_salt(*value);
    }
    return status;
}

vt_status vt_state_proof_root(struct vt_view proof, struct vt_hash *out)
{
    struct vt_hash roots[VT_LEDGER_COUNT];

    if (proof.len < sizeof roots) {
        return VT_E_CORRUPT;
    }
    memcpy(roots, proof.ptr, sizeof roots);
    hash_roots(roots, out);
    return VT_OK;
}

vt_status vt_state_part(const struct vt_state *state,
                        enum vt_ledger_kind ledger, const struct vt_hash *from,
                        size_t most_bytes, struct vt_buf *out)
{
    put_roots(state, out);
    return end_output(
        state, vt_tree_part(tree_of(state, ledger), from, most_bytes, out),
        out);
}

vt_status vt_state_check_part(const struct vt_hash *state_root,
                              enum vt_ledger_kind ledger, struct vt_view part,
                              struct vt_hash *from,
                              struct vt_state_change **entries, size_t *count,
                              int *is_last)
{
    struct vt_hash roots[VT_LEDGER_COUNT];
    struct vt_hash next = *from;
    struct vt_rd rd;
    vt_status status;

    *entries = NULL;
    vt_rd_init(&rd, part);
    status = read_roots(&rd, state_root, roots);
    if (status == VT_OK) {
        status =
            vt_tree_take(&roots[ledger], &next, &rd, entries, count, is_last);
    }
    if (status == VT_OK && !vt_rd_end(&rd)) {
        vt_free(*entries);
        *entries = NULL;
        status = VT_E_CORRUPT;
    }
    if (status == VT_OK) {
        *from = next;
    }
    return status;
}

vt_status vt_state_take(const struct vt_hash *state_root,
                        enum vt_ledger_kind ledger, struct vt_view part,
                        struct vt_hash *from, struct vt_state **inout,
                        int *is_last)
{
    struct vt_hash next = *from;
    struct vt_state_change *entries;
    struct vt_state *state = NULL;
    size_t count = 0;
    vt_status status = vt_state_check_part(state_root, ledger, part, &next,
                                           &entries, &count, is_last);

    if (status == VT_OK) {
        status = vt_state_update(*inout, ledger, entries, count, &state);
    }
    vt_free(entries);
    if (status == VT_OK) {
        vt_state_unref(*inout);
        *inout = state;
        *from = next;
    }
    return status;
}
