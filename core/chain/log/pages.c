/* SPDX-License-Identifier: Apache-2.0
 *
 * pages.c - see pages.h. Keys and values are described in README.md.
 */
#include "chain/log/pages.h"

#include "base/bytes.h"
#include "base/status.h"
#include "chain/log/behind_space.h"
#include "chain/log/dead_pages.h"
#include "chain/log/wipe.h"

#include <inttypes.h>

/* With a quarter more, this is about LevelDB's default `run_size`. */
#define COMMIT_BYTES (3328u << 10)

/* ---- opening ------------------------------------------------------------- */

static vt_status read_page(void *ctx, uint64_t id, struct vt_buf *out)
{
    const struct vt_pages *pages = ctx;
    uint8_t key[PAGE_KEY_LEN];

    return vt_log_read(&pages->ledger[vt_page_ledger(id)], STATE_PAGE,
                       vt_page_key(vt_page_ledger(id), vt_page_place(id), key),
                       out);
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

/* Deletes a ledger's rows from one number to before another. */
static vt_status wipe(const struct vt_pages *pages, unsigned ledger,
                      uint32_t space, uint64_t from, uint64_t before,
                      struct vt_err *err)
{
    uint8_t key[2][PAGE_KEY_LEN];

    return vt_store_wipe_range(&pages->ledger[ledger], space,
                               vt_page_key(ledger, from, key[0]),
                               vt_page_key(ledger, before, key[1]), err);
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
    for (unsigned i = 0; i < VT_LEDGER_COUNT && status == VT_OK; i++) {
        status = wipe(pages, i, STATE_PAGE, stamp, FIRST_BRANCH, err);
        if (status == VT_OK) {
            status = wipe(pages, i, STATE_PAGE, FIRST_BRANCH + stamp,
                          UINT64_MAX, err);
        }
        if (status == VT_OK) {
            status = wipe(pages, i, STATE_DEAD, stamp, UINT64_MAX, err);
        }
    }
    return status;
}

/* The oldest pages are mostly deleted. An empty row before them stops a cursor
 * that comes from below, which would otherwise step over all tombstones. */
static vt_status put_fences(const struct vt_store *store, unsigned ledger,
                            struct vt_err *err)
{
    struct vt_writer w = {.store = store, .refusal = STATE_REFUSAL, .err = err};
    uint8_t key[PAGE_KEY_LEN];

    vt_writer_put(&w, STATE_PAGE, vt_page_key(ledger, 0, key), vt_view_str(""));
    vt_writer_put(&w, STATE_PAGE, vt_page_key(ledger, FIRST_BRANCH, key),
                  vt_view_str(""));
    return vt_writer_commit(&w, 0);
}

vt_status vt_pages_create(struct vt_pages *pages, struct vt_err *err)
{
    vt_status status =
        vt_stores_wipe(pages->ledger, STATE_PAGE, STATE_DEAD, err);

    for (unsigned i = 0; i < VT_LEDGER_COUNT && status == VT_OK; i++) {
        status = put_fences(&pages->ledger[i], i, err);
    }
    if (status == VT_OK && open_pager(pages, vt_view_of(NULL, 0)) != VT_OK) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for the state");
    }
    return status;
}

/* ---- writing ------------------------------------------------------------- */

static void put_pages(struct vt_ledger_write *write,
                      const struct vt_page_batch *batch, unsigned low_bits)
{
    struct vt_buf value = VT_BUF_INIT(SIZE_MAX);
    struct vt_writer *w = write->w;
    uint8_t key[PAGE_KEY_LEN];
    size_t uncommitted = 0;

    for (size_t i = 0; i < batch->page_count && w->status == VT_OK; i++) {
        const uint64_t id = vt_page_batch_id(batch, i);

        if (id % VT_PAGE_SERIAL != low_bits) {
            continue;
        }
        vt_buf_clear(&value);
        vt_page_batch_encode(batch, i, &value);
        vt_writer_put_buf(w, STATE_PAGE,
                          vt_page_key(write->ledger, vt_page_place(id), key),
                          &value);
        uncommitted++;
        /* A short remainder stays in this commit, to be stored in bulk. */
        if (w->bytes >= 2 * COMMIT_BYTES ||
            (w->bytes >= COMMIT_BYTES &&
             batch->page_count - i > uncommitted / 4)) {
            (void)vt_writer_commit(w, 0);
            uncommitted = 0;
        }
        write->pages++;
        write->bytes += value.len;
    }
    vt_buf_fini(&value);
}

/* Writes the ledgers of one store. */
static void write_store(struct vt_pages *pages, const struct vt_state *state,
                        struct vt_writer *w, const struct vt_page_batch *batch)
{
    for (enum vt_ledger_kind i = 0; i < VT_LEDGER_COUNT; i++) {
        struct vt_ledger_write write = {
            .w = w, .ledger = i, .weight = vt_state_weight(state, i)};

        if (pages->ledger[i].db == w->store->db) {
            put_pages(&write, batch, i);
            put_pages(&write, batch, i | VT_PAGE_BRANCH);
            vt_dead_pages_put(&write, batch);
            vt_dead_pages_delete(&write, pages);
        }
    }
}

vt_status vt_pages_write(struct vt_pages *pages,
                         const struct vt_checkpoint *point,
                         enum vt_batch_scope scope, struct vt_err *err)
{
    const int is_checkpoint = scope == VT_WRITE_CHECKPOINT;
    struct vt_writer w = {.refusal = STATE_REFUSAL, .err = err};
    struct vt_page_batch batch;

    w.status = vt_pager_take(pages->pager, point->tip.state, scope, &batch);
    if (w.status != VT_OK) {
        (void)vt_err_set(err, w.status, "a page of the state failed: %s",
                         vt_status_text(w.status));
    }
    if (batch.has_orphans) {
        vt_dead_pages_begin_sweep(pages);
    }
    for (int i = VT_LEDGER_COUNT - 1; i >= 0 && w.status == VT_OK; i--) {
        if (!is_first_store(pages->ledger, i)) {
            continue;
        }
        w.store = &pages->ledger[i];
        write_store(pages, point->tip.state, &w, &batch);
        if (is_checkpoint && vt_writer_begin(&w) && i == VT_LEDGER_ASSET) {
            vt_checkpoint_put(&w, point);
        }
        (void)vt_writer_commit(&w, is_checkpoint ? VT_COMMIT_SYNC : 0);
    }
    vt_pager_finish(pages->pager, &batch, w.status);
    return w.status;
}
