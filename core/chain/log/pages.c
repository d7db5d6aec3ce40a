/* SPDX-License-Identifier: Apache-2.0
 *
 * pages.c - see pages.h. Keys and values are described in README.md.
 */
#include "chain/log/pages.h"

#include "base/bytes.h"
#include "base/status.h"
#include "chain/log/behind_space.h"
#include "chain/log/wipe.h"

#include <inttypes.h>

#define PAGE_KEY_LEN 9u
#define DEAD_KEY_LEN 17u
#define COMMIT_BYTES (1u << 20)
#define ROW_IDS 2048u
/* Each write deletes this many more pages than it adds, if they are dead. */
#define SWEEP_EXTRA 4096u

/* Begins the key of a page, or of a holder's rows. */
static struct vt_view make_key(unsigned ledger, uint64_t number,
                               uint8_t key[PAGE_KEY_LEN])
{
    key[0] = (uint8_t)ledger;
    vt_put_u64be(key + 1, number);
    return vt_view_of(key, PAGE_KEY_LEN);
}

/* ---- opening ------------------------------------------------------------- */

static vt_status read_page(void *ctx, uint64_t id, struct vt_buf *out)
{
    const struct vt_pages *pages = ctx;
    uint8_t key[PAGE_KEY_LEN];

    return vt_log_read(&pages->ledger[vt_page_ledger(id)], STATE_PAGE,
                       make_key(vt_page_ledger(id), id, key), out);
}

static vt_status open_pager(struct vt_pages *pages, struct vt_view head)
{
    const struct vt_page_source source = {read_page, pages};

    return vt_pager_open(&source, pages->cache_bytes, head, &pages->pager);
}

/* A ledger whose store is new or was exchanged has no root page. */
static vt_status check_roots(const struct vt_checkpoint *point)
{
    static const struct vt_hash any_key;
    struct vt_hash root;

    vt_state_root(point->tip.state, &root);
    for (enum vt_ledger_kind i = 0; i < VT_LEDGER_COUNT; i++) {
        struct vt_page *lease;
        struct vt_view value;

        (void)vt_state_lease(point->tip.state, i, &any_key, &value, &lease);
        vt_state_end_lease(lease);
    }
    return vt_hash_eq(&root, &point->state_root)
               ? vt_state_failure(point->tip.state)
               : VT_E_CORRUPT;
}

vt_status vt_pages_open(struct vt_pages *pages, struct vt_checkpoint *point,
                        struct vt_err *err)
{
    vt_status status =
        open_pager(pages, vt_view_of(point->head, sizeof point->head));

    if (status == VT_OK) {
        point->tip.state = vt_pager_newest(pages->pager);
        status = check_roots(point);
    }
    if (status == VT_OK) {
        return VT_OK;
    }
    vt_state_unref(point->tip.state);
    point->tip.state = NULL;
    vt_pages_close(pages);
    return vt_err_set(err, status,
                      "the state at block %" PRIu64 " cannot be read: %s",
                      point->tip.height, vt_status_text(status));
}

void vt_pages_close(struct vt_pages *pages)
{
    vt_pager_close(pages->pager);
    pages->pager = NULL;
}

vt_status vt_pages_roll_back(struct vt_pages *pages, struct vt_err *err)
{
    struct vt_writer w = {.store = &pages->ledger[VT_LEDGER_ASSET], .err = err};
    struct vt_state *state = vt_pager_newest(pages->pager);
    const uint64_t stamp = vt_state_stamp(state);
    vt_status status;

    vt_state_unref(state);
    /* The last run may have died between its checkpoint and the sync. */
    (void)vt_writer_begin(&w);
    status = vt_writer_commit(&w, VT_COMMIT_SYNC);
    for (unsigned i = 0; i < VT_LEDGER_COUNT; i++) {
        uint8_t from[PAGE_KEY_LEN];
        uint8_t to[PAGE_KEY_LEN];

        for (uint32_t space = STATE_PAGE;
             space <= STATE_DEAD && status == VT_OK; space++) {
            status = vt_store_wipe_range(&pages->ledger[i], space,
                                         make_key(i, stamp, from),
                                         make_key(i, UINT64_MAX, to), err);
        }
    }
    return status;
}

/* The oldest pages are mostly deleted. An empty row before them stops a cursor
 * that comes from below, which would otherwise step over all tombstones. */
static vt_status put_fence(const struct vt_store *store, unsigned ledger,
                           struct vt_err *err)
{
    struct vt_writer w = {.store = store, .refusal = STATE_REFUSAL, .err = err};
    uint8_t key[PAGE_KEY_LEN];

    vt_writer_put(&w, STATE_PAGE, make_key(ledger, 0, key), vt_view_str(""));
    return vt_writer_commit(&w, 0);
}

vt_status vt_pages_create(struct vt_pages *pages, struct vt_err *err)
{
    vt_status status =
        vt_stores_wipe(pages->ledger, STATE_PAGE, STATE_DEAD, err);

    for (unsigned i = 0; i < VT_LEDGER_COUNT && status == VT_OK; i++) {
        status = put_fence(&pages->ledger[i], i, err);
    }
    if (status == VT_OK && open_pager(pages, vt_view_of(NULL, 0)) != VT_OK) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for the state");
    }
    return status;
}

/* ---- dead pages ---------------------------------------------------------- */

/* The writes of one ledger. */
struct writing {
    struct vt_pages *pages;
    struct vt_writer *w;
    unsigned ledger;
    struct vt_buf value;
    size_t budget;   /* pages that the sweep may still look at */
    uint64_t resume; /* the holder at which it goes on; 0: it has ended */
};

static void delete_page(struct writing *x, uint64_t id)
{
    uint8_t key[PAGE_KEY_LEN];

    vt_writer_del(x->w, STATE_PAGE, make_key(x->ledger, id, key));
}

/* Stores the ids that were collected. No other row has the first of them. */
static void end_row(struct writing *x, uint64_t holder)
{
    uint8_t key[DEAD_KEY_LEN];

    if (x->value.len > 0 || x->value.failed != VT_OK) {
        (void)make_key(x->ledger, holder, key);
        vt_put_u64be(key + PAGE_KEY_LEN,
                     x->value.len > 0 ? vt_get_u64(x->value.data) : 0);
        vt_writer_put_buf(x->w, STATE_DEAD, vt_view_of(key, sizeof key),
                          &x->value);
    }
    vt_buf_clear(&x->value);
}

static void put_dead(struct writing *x, const struct vt_page_batch *batch)
{
    const struct vt_dead_page *dead = (const void *)batch->dead.data;
    const size_t count = batch->dead.len / sizeof *dead;

    vt_buf_clear(&x->value);
    for (size_t i = 0; i < count; i++) {
        if (vt_page_ledger(dead[i].id) == x->ledger) {
            (void)vt_buf_put_u64(&x->value, dead[i].id);
        }
        if (i + 1 == count || dead[i + 1].holder != dead[i].holder ||
            x->value.len == ROW_IDS * sizeof(uint64_t)) {
            end_row(x, dead[i].holder);
        }
    }
}

/* The pages of a holder that is gone pass to its heir, or are deleted. */
static vt_status sweep_row(void *ctx, struct vt_view key, struct vt_view ids,
                           struct vt_err *err)
{
    struct writing *x = ctx;
    uint64_t holder;
    uint64_t heir;

    if (key.len != DEAD_KEY_LEN || ids.len % sizeof(uint64_t) != 0) {
        return vt_err_set(err, VT_E_CORRUPT,
                          "a list of dead pages is damaged: run `vtchain db "
                          "repair`");
    }
    if (key.ptr[0] != x->ledger) {
        return VT_E_NOTFOUND;
    }
    holder = vt_get_u64be(key.ptr + 1);
    heir = vt_pager_heir(x->pages->pager, holder);
    if (heir == holder || x->budget == 0) {
        x->resume = holder + 1;
        return VT_E_NOTFOUND;
    }
    for (size_t at = 0; at < ids.len; at += sizeof(uint64_t)) {
        const uint64_t id = vt_get_u64(ids.ptr + at);

        if (id < heir) {
            (void)vt_buf_put_u64(&x->value, id);
        } else {
            delete_page(x, id);
        }
        x->budget -= x->budget > 0;
    }
    end_row(x, heir);
    vt_writer_del(x->w, STATE_DEAD, key);
    return VT_OK;
}

/* Returns 1 if there may be more to delete. */
static int sweep(struct writing *x)
{
    vt_buf_clear(&x->value);
    x->resume = 1;
    while (x->resume != 0 && x->budget > 0 && x->w->status == VT_OK) {
        uint8_t key[PAGE_KEY_LEN];
        const struct vt_view from = make_key(x->ledger, x->resume, key);
        vt_status status;

        x->resume = 0;
        status =
            vt_log_walk(x->w->store, STATE_DEAD, from, sweep_row, x, x->w->err);
        x->w->status = x->w->status == VT_OK ? status : x->w->status;
    }
    return x->resume != 0;
}

/* ---- writing ------------------------------------------------------------- */

static void put_pages(struct writing *x, const struct vt_page_batch *batch)
{
    const uint64_t *unused = (const void *)batch->unused.data;
    uint8_t key[PAGE_KEY_LEN];

    for (size_t i = 0; i < batch->page_count && x->w->status == VT_OK; i++) {
        const uint64_t id = vt_page_batch_id(batch, i);

        if (vt_page_ledger(id) != x->ledger) {
            continue;
        }
        vt_buf_clear(&x->value);
        vt_page_batch_encode(batch, i, &x->value);
        vt_writer_put_buf(x->w, STATE_PAGE, make_key(x->ledger, id, key),
                          &x->value);
        if (x->w->bytes >= COMMIT_BYTES) {
            (void)vt_writer_commit(x->w, 0);
        }
        x->budget++;
    }
    for (size_t i = 0; i < batch->unused.len / sizeof *unused; i++) {
        if (vt_page_ledger(unused[i]) == x->ledger) {
            delete_page(x, unused[i]);
        }
    }
}

/* Writes the ledgers of one store. Returns 1 if its sweep has not ended. */
static int write_store(struct vt_pages *pages, struct vt_writer *w,
                       const struct vt_page_batch *batch)
{
    struct writing x = {.pages = pages, .w = w, .value = VT_BUF_INIT(SIZE_MAX)};
    int has_more = 0;

    for (; x.ledger < VT_LEDGER_COUNT; x.ledger++) {
        if (pages->ledger[x.ledger].db == w->store->db) {
            x.budget = SWEEP_EXTRA;
            put_pages(&x, batch);
            put_dead(&x, batch);
            has_more |= pages->is_sweeping && sweep(&x);
        }
    }
    vt_buf_fini(&x.value);
    return has_more;
}

vt_status vt_pages_write(struct vt_pages *pages,
                         const struct vt_checkpoint *point,
                         enum vt_batch_scope scope, struct vt_err *err)
{
    const int is_checkpoint = scope == VT_WRITE_CHECKPOINT;
    struct vt_writer w = {.refusal = STATE_REFUSAL, .err = err};
    struct vt_page_batch batch;
    int has_more = 0;

    w.status = vt_pager_take(pages->pager, point->tip.state, scope, &batch);
    if (w.status != VT_OK) {
        (void)vt_err_set(err, w.status, "a page of the state failed: %s",
                         vt_status_text(w.status));
    }
    pages->is_sweeping |= batch.has_orphans;
    for (int i = VT_LEDGER_COUNT - 1; i >= 0 && w.status == VT_OK; i--) {
        if (!is_first_store(pages->ledger, i)) {
            continue;
        }
        w.store = &pages->ledger[i];
        has_more |= write_store(pages, &w, &batch);
        if (is_checkpoint && vt_writer_begin(&w) && i == VT_LEDGER_ASSET) {
            vt_checkpoint_put(&w, point);
        }
        (void)vt_writer_commit(&w, is_checkpoint ? VT_COMMIT_SYNC : 0);
    }
    pages->is_sweeping = has_more;
    vt_pager_finish(pages->pager, &batch, w.status);
    return w.status;
}
