/* SPDX-License-Identifier: Apache-2.0
 *
 * state_pager.c - see state_pager.h. A page that an accepted version replaces
 * goes on its parent's list of dead pages. When a version ends, the next older
 * one inherits those that it uses too, and the rest are freed. These are the
 * dead lists of ZFS snapshots, with page ids as birth times.
 */
#include "ledger/state_pager.h"

#include "base/alloc.h"
#include "ledger/state_version.h"

#include <stdatomic.h>

#define IDS_AHEAD ((size_t)6) /* for vt_cache_expect() */

struct vt_pager {
    struct vt_cache cache; /* its lock guards all of this */
    size_t users;          /* the versions, and the owner until it closes */
    struct vt_list line;   /* oldest first */
    struct vt_state *newest, *checkpoint; /* references */
    /* The accepted, unwritten pages, by has_links and oldest first. */
    struct vt_list waiting[2];
    uint64_t waiting_bytes[2];
    struct vt_buf unused; /* ids of written pages that no version uses */
    int has_orphans;
};

static struct vt_pager *pager_of(const struct vt_state *state)
{
    return VT_CONTAINER(state->cache, struct vt_pager, cache);
}

static void lock(struct vt_pager *pager)
{
    (void)pthread_mutex_lock(&pager->cache.lock);
}

static void unlock(struct vt_pager *pager)
{
    (void)pthread_mutex_unlock(&pager->cache.lock);
}

static void leave_and_unlock(struct vt_pager *pager)
{
    const int is_last = --pager->users == 0;

    unlock(pager);
    if (is_last) {
        vt_cache_fini(&pager->cache);
        vt_buf_fini(&pager->unused);
        vt_free(pager);
    }
}

/* An id that is lost would leave its page in the store for ever. The failure
 * prevents the next checkpoint, and a start from the last one loses nothing. */
static void append(struct vt_pager *pager, struct vt_buf *list,
                   const void *bytes, size_t len)
{
    (void)vt_cache_fail(&pager->cache, vt_buf_put(list, bytes, len));
}

static uint64_t id_at(const struct vt_buf *ids, size_t offset)
{
    uint64_t id;

    memcpy(&id, ids->data + offset, sizeof id);
    return id;
}

/* Returns the id at the offset, and prefetches for those that follow. */
static uint64_t next_to_remove(const struct vt_pager *pager,
                               const struct vt_buf *ids, size_t at)
{
    const size_t ahead = IDS_AHEAD * sizeof(uint64_t);

    if (at + 3 * ahead < ids->len) {
        vt_cache_expect(&pager->cache, id_at(ids, at + ahead),
                        id_at(ids, at + 2 * ahead), id_at(ids, at + 3 * ahead));
    }
    return id_at(ids, at);
}

/* ---- the life of a version ----------------------------------------------- */

void vt_version_attach(struct vt_state *state, struct vt_state *parent)
{
    struct vt_pager *pager = pager_of(parent);

    state->cache = parent->cache;
    state->parent = vt_state_ref(parent);
    state->stamp = vt_cache_new_id(state->cache, 0);
    lock(pager);
    pager->users++;
    vt_cache_trim(state->cache);
    unlock(pager);
}

static void bury(struct vt_pager *pager, uint64_t id, struct vt_state *heir)
{
    struct vt_page *page = vt_cache_find(&pager->cache, id);
    const unsigned stage = page == NULL ? VT_PAGE_WRITTEN : page->stage;

    if (heir != NULL && id < heir->stamp) {
        append(pager, &heir->dead, &id, sizeof id);
    } else if (stage == VT_PAGE_UNWRITTEN) {
        pager->waiting_bytes[page->has_links] -= vt_page_bytes(page);
        vt_cache_remove(&pager->cache, page);
        return;
    } else {
        append(pager, &pager->unused, &id, sizeof id);
    }
    /* Old versions are seldom read. */
    if (page != NULL && stage == VT_PAGE_WRITTEN) {
        vt_cache_remove(&pager->cache, page);
    }
}

struct vt_state *vt_version_detach(struct vt_state *state)
{
    struct vt_pager *pager = pager_of(state);
    struct vt_state *heir = NULL;

    lock(pager);
    vt_list_splice(&state->delta.born[0], &state->delta.born[1]);
    VT_LIST_FOR_SAFE (item, next, &state->delta.born[0]) {
        vt_cache_remove(state->cache, VT_CONTAINER(item, struct vt_page, list));
    }
    if (state->parent == NULL && state->line.prev != &pager->line) {
        heir = VT_CONTAINER(state->line.prev, struct vt_state, line);
    }
    for (size_t at = 0; at < state->dead.len; at += sizeof(uint64_t)) {
        bury(pager, next_to_remove(pager, &state->dead, at), heir);
    }
    vt_list_remove(&state->line);
    pager->has_orphans |= state->has_stored_dead;
    leave_and_unlock(pager);
    return state->parent;
}

/* The parent is the newest version. Its reference passes to the caller. */
static void accept_child(struct vt_pager *pager, struct vt_state *state)
{
    /* The parent has a list only if it is the checkpoint; see take_dead(). */
    if (state->parent->dead.len > 0) {
        append(pager, &state->delta.replaced, state->parent->dead.data,
               state->parent->dead.len);
    }
    vt_buf_fini(&state->parent->dead);
    state->parent->dead = state->delta.replaced;
    vt_buf_init(&state->delta.replaced, 0);
    for (int has_links = 0; has_links < 2; has_links++) {
        vt_list_splice(&pager->waiting[has_links],
                       &state->delta.born[has_links]);
        pager->waiting_bytes[has_links] += state->delta.born_bytes[has_links];
    }
    vt_list_append(&pager->line, &state->line);
    state->parent = NULL;
    pager->newest = vt_state_ref(state);
}

vt_status vt_pager_accept(struct vt_pager *pager, struct vt_state *state)
{
    state = state->origin;
    if (state->cache != &pager->cache) {
        return VT_E_STATE;
    }
    for (;;) {
        struct vt_state *oldest = state;
        struct vt_state *parent;
        int is_done;

        lock(pager);
        is_done = state == pager->newest;
        while (oldest->parent != NULL && oldest->parent->parent != NULL) {
            oldest = oldest->parent;
        }
        parent = oldest->parent == pager->newest ? oldest->parent : NULL;
        if (parent != NULL) {
            accept_child(pager, oldest);
        }
        unlock(pager);
        if (parent == NULL) {
            return is_done ? VT_OK : VT_E_STATE;
        }
        vt_state_unref(parent); /* for the child */
        vt_state_unref(parent); /* for the pager */
    }
}

vt_status vt_pager_clear(struct vt_pager *pager)
{
    struct vt_state *parent = vt_pager_newest(pager);
    struct vt_state *empty = vt_state_new();
    vt_status status = empty == NULL ? VT_E_NOMEM : VT_OK;

    for (int i = 0; i < VT_LEDGER_COUNT && status == VT_OK; i++) {
        status = vt_tree_list_pages(vt_tree_of(&pager->cache, &parent->root[i]),
                                    &empty->delta.replaced);
    }
    if (status == VT_OK) {
        vt_version_attach(empty, parent);
        status = vt_pager_accept(pager, empty);
    }
    vt_state_unref(empty);
    vt_state_unref(parent);
    return status;
}

/* ---- the pager ----------------------------------------------------------- */

uint64_t vt_state_stamp(const struct vt_state *state)
{
    return state->origin->stamp;
}

void vt_state_put_head(const struct vt_state *state, struct vt_buf *out)
{
    for (int i = 0; i < VT_LEDGER_COUNT; i++) {
        vt_page_link_put(&state->root[i], out);
    }
    (void)vt_buf_put_u64(out, vt_state_stamp(state));
}

static int read_head(struct vt_view head, struct vt_page_link *roots,
                     uint64_t *stamp)
{
    struct vt_rd rd;
    int is_good = 1;

    vt_rd_init(&rd, head);
    for (int i = 0; i < VT_LEDGER_COUNT; i++) {
        is_good &= vt_page_link_read(&rd, &roots[i]);
    }
    *stamp = vt_rd_u64(&rd);
    for (int i = 0; i < VT_LEDGER_COUNT; i++) {
        is_good &= roots[i].to.id < *stamp;
    }
    return is_good && vt_rd_end(&rd) && *stamp < INT64_MAX;
}

vt_status vt_pager_open(const struct vt_page_source *source,
                        uint64_t cache_bytes, struct vt_view head,
                        struct vt_pager **out)
{
    struct vt_page_link roots[VT_LEDGER_COUNT] = {0};
    uint64_t stamp = VT_PAGE_SERIAL;
    struct vt_pager *pager;
    struct vt_state *first;

    *out = NULL;
    if (head.len > 0 && !read_head(head, roots, &stamp)) {
        return VT_E_CORRUPT;
    }
    pager = vt_alloc(sizeof *pager);
    if (pager == NULL) {
        return VT_E_NOMEM;
    }
    first = vt_cache_init(&pager->cache, source, cache_bytes) == VT_OK
                ? vt_state_new()
                : NULL;
    if (first == NULL) {
        vt_cache_fini(&pager->cache);
        vt_free(pager);
        return VT_E_NOMEM;
    }
    memcpy(first->root, roots, sizeof roots);
    first->cache = &pager->cache;
    first->stamp = stamp;
    atomic_init(&pager->cache.next_serial, stamp / VT_PAGE_SERIAL + 1);
    vt_list_init(&pager->line);
    vt_list_init(&pager->waiting[0]);
    vt_list_init(&pager->waiting[1]);
    vt_buf_init(&pager->unused, SIZE_MAX);
    vt_list_append(&pager->line, &first->line);
    pager->users = 2;
    pager->newest = first;
    pager->checkpoint = vt_state_ref(first);
    pager->has_orphans = 1; /* the holders of an earlier run are gone */
    *out = pager;
    return VT_OK;
}

void vt_pager_close(struct vt_pager *pager)
{
    if (pager != NULL) {
        vt_cache_detach(&pager->cache);
        vt_state_unref(pager->checkpoint);
        vt_state_unref(pager->newest);
        lock(pager);
        leave_and_unlock(pager);
    }
}

struct vt_state *vt_pager_newest(struct vt_pager *pager)
{
    struct vt_state *state;

    lock(pager);
    state = vt_state_ref(pager->newest);
    unlock(pager);
    return state;
}

vt_status vt_pager_failure(const struct vt_pager *pager)
{
    return atomic_load(&pager->cache.failure);
}

void vt_pager_usage(struct vt_pager *pager, struct vt_pager_usage *out)
{
    lock(pager);
    *out = (struct vt_pager_usage){.limit = pager->cache.limit,
                                   .bytes = pager->cache.bytes,
                                   .waiting_leaves = pager->waiting_bytes[0],
                                   .waiting_branches = pager->waiting_bytes[1],
                                   .reads = atomic_load(&pager->cache.reads)};
    unlock(pager);
}

/* ---- writing ------------------------------------------------------------- */

/* The id is here so that the writer can choose among pages without loading them
 * into the processor's cache. */
struct taken {
    struct vt_page *page;
    uint64_t id;
};

static const struct taken *taken_at(const struct vt_page_batch *batch,
                                    size_t index)
{
    return (const struct taken *)(const void *)batch->pages.data + index;
}

static void take_pages(struct vt_pager *pager, uint64_t stamp, int has_links,
                       struct vt_page_batch *out)
{
    VT_LIST_FOR_SAFE (item, next, &pager->waiting[has_links]) {
        struct vt_page *page = VT_CONTAINER(item, struct vt_page, list);

        if (page->id >= stamp) {
            break;
        }
        append(pager, &out->pages, &(struct taken){page, page->id},
               sizeof(struct taken));
        if (out->pages.failed != VT_OK) {
            break;
        }
        out->page_count++;
        vt_list_remove(item);
        page->stage = VT_PAGE_WRITING; /* so it stays in the cache */
        pager->waiting_bytes[page->has_links] -= vt_page_bytes(page);
    }
}

static void take_dead(struct vt_pager *pager, uint64_t stamp,
                      struct vt_page_batch *out)
{
    /* A crash would let these ids be given out again, and a start discards the
     * lists of the last checkpoint. So that is their holder. */
    append(pager, &pager->checkpoint->dead, pager->unused.data,
           pager->unused.len);
    vt_buf_fini(&pager->unused);
    VT_LIST_FOR (item, &pager->line) {
        struct vt_state *holder = VT_CONTAINER(item, struct vt_state, line);

        if (holder->stamp >= stamp) {
            break;
        }
        if (holder->dead.len == 0) {
            continue;
        }
        append(pager, &out->dead,
               &(struct vt_dead_list){holder->stamp, holder->dead},
               sizeof(struct vt_dead_list));
        if (out->dead.failed == VT_OK) {
            holder->has_stored_dead = 1;
            vt_buf_init(&holder->dead, SIZE_MAX);
        }
    }
}

vt_status vt_pager_take(struct vt_pager *pager, struct vt_state *state,
                        enum vt_batch_scope scope, struct vt_page_batch *out)
{
    const uint64_t stamp = vt_state_stamp(state);

    *out = (struct vt_page_batch){.pages = VT_BUF_INIT(SIZE_MAX),
                                  .dead = VT_BUF_INIT(SIZE_MAX)};
    lock(pager);
    if (scope != VT_WRITE_NOTHING) {
        take_pages(pager, stamp, 0, out);
    }
    if (scope != VT_WRITE_NOTHING && scope != VT_WRITE_LEAVES) {
        take_pages(pager, stamp, 1, out);
    }
    if (scope == VT_WRITE_CHECKPOINT) {
        take_dead(pager, stamp, out);
        out->checkpoint = vt_state_ref(state->origin);
    }
    out->has_orphans = pager->has_orphans;
    pager->has_orphans = 0;
    unlock(pager);
    return vt_pager_failure(pager);
}

uint64_t vt_page_batch_id(const struct vt_page_batch *batch, size_t index)
{
    return taken_at(batch, index)->id;
}

void vt_page_batch_encode(const struct vt_page_batch *batch, size_t index,
                          struct vt_buf *out)
{
    if (index + 1 < batch->page_count) {
        vt_page_prefetch(taken_at(batch, index + 1)->page);
    }
    vt_page_encode(taken_at(batch, index)->page, out);
}

/* Their list is stored now, so bury() will not see these pages again. Even one
 * that it has seen can be in the cache: it was not written yet at that time, or
 * an old version has read it since. */
static void evict_dead(struct vt_pager *pager, const struct vt_buf *ids)
{
    for (size_t at = 0; at < ids->len; at += sizeof(uint64_t)) {
        struct vt_page *page =
            vt_cache_find(&pager->cache, next_to_remove(pager, ids, at));

        if (page != NULL && page->stage == VT_PAGE_WRITTEN) {
            vt_cache_remove(&pager->cache, page);
        }
    }
}

void vt_pager_finish(struct vt_pager *pager, struct vt_page_batch *batch,
                     vt_status status)
{
    struct vt_state *ended = batch->checkpoint;
    struct vt_dead_list *lists = (void *)batch->dead.data;
    const size_t list_count = batch->dead.len / sizeof *lists;

    lock(pager);
    if (vt_cache_fail(&pager->cache, status) == VT_OK) {
        for (size_t i = 0; i < batch->page_count; i++) {
            vt_cache_set_written(&pager->cache, taken_at(batch, i)->page);
        }
        for (size_t i = 0; i < list_count; i++) {
            evict_dead(pager, &lists[i].ids);
        }
        vt_cache_trim(&pager->cache);
        if (batch->checkpoint != NULL) {
            ended = pager->checkpoint;
            pager->checkpoint = batch->checkpoint;
        }
    }
    unlock(pager);
    vt_state_unref(ended);
    for (size_t i = 0; i < list_count; i++) {
        vt_buf_fini(&lists[i].ids);
    }
    vt_buf_fini(&batch->pages);
    vt_buf_fini(&batch->dead);
}

uint64_t vt_pager_heir(struct vt_pager *pager, uint64_t holder)
{
    struct vt_state *heir = NULL;
    uint64_t stamp = 0;

    lock(pager);
    VT_LIST_FOR (item, &pager->line) {
        if (VT_CONTAINER(item, struct vt_state, line)->stamp > holder) {
            break;
        }
        heir = VT_CONTAINER(item, struct vt_state, line);
    }
    if (heir != NULL) {
        heir->has_stored_dead = 1;
        stamp = heir->stamp;
    }
    unlock(pager);
    return stamp;
}
