/* SPDX-License-Identifier: Apache-2.0
 *
 * dead_pages.c - see dead_pages.h. A row lists ids under their holder, by
 * place. The sweep passes the rows of a holder that is gone to its heir, or to
 * nobody. Nobody's rows are free, and lie in the order of their first places. A
 * hand goes round them and deletes their pages.
 */
#include "chain/log/dead_pages.h"

#include "base/bytes.h"
#include "base/sort.h"
#include "base/status.h"
#include "chain/log/behind_space.h"

#define ROW_KEY_LEN (PAGE_KEY_LEN + 8u)
#define ROW_IDS 128u /* few, so that a row covers a narrow range of pages */
#define NOBODY 0u
/* Each write may look at this many more ids than it adds pages. */
#define EXTRA_IDS 4096u

/* It is stored as nobody's row with the first place 0, unless the count is 0.
 */
struct tally {
    uint64_t count; /* of free pages */
    uint64_t hand;  /* the first place of the next row to delete, or less */
};

struct work {
    const struct vt_ledger_write *write;
    struct vt_pager *pager;
    struct tally tally;
    uint64_t budget; /* ids that may still be looked at */
    struct vt_sweep *sweep;
    struct vt_buf held, freed; /* ids for two new rows */
};

static struct vt_view row_key(const struct vt_ledger_write *write,
                              uint64_t holder, uint64_t first,
                              uint8_t key[ROW_KEY_LEN])
{
    (void)vt_page_key(write->ledger, holder, key);
    vt_put_u64be(key + PAGE_KEY_LEN, first);
    return vt_view_of(key, ROW_KEY_LEN);
}

/* Stores the ids that were collected. No other row has the first of them. */
static void end_row(const struct vt_ledger_write *write, uint64_t holder,
                    struct vt_buf *ids)
{
    const uint64_t first =
        ids->len > 0 ? vt_page_place(vt_get_u64(ids->data)) : 0;
    uint8_t key[ROW_KEY_LEN];

    if (ids->len > 0 || ids->failed != VT_OK) {
        vt_writer_put_buf(write->w, STATE_DEAD,
                          row_key(write, holder, first, key), ids);
    }
    vt_buf_clear(ids);
}

static void put_rows(const struct vt_ledger_write *write, uint64_t holder,
                     struct vt_buf *unsorted)
{
    struct vt_buf ids = VT_BUF_INIT(SIZE_MAX);
    uint64_t *sorted = (void *)unsorted->data;
    const size_t count = unsorted->len / sizeof *sorted;
    struct vt_writer *w = write->w;

    if (w->status == VT_OK &&
        (unsorted->failed != VT_OK || vt_sort_u64(sorted, count) != VT_OK)) {
        w->status = vt_err_set(w->err, VT_E_NOMEM,
                               "no memory for a list of dead pages");
    }
    for (size_t i = 0; i < count && w->status == VT_OK; i++) {
        (void)vt_buf_put_u64(&ids, sorted[i]);
        if (i + 1 == count || (i + 1) % ROW_IDS == 0) {
            end_row(write, holder, &ids);
        }
    }
    vt_buf_fini(&ids);
}

/* Within one kind of page, the order of ids is that of places. */
static void put_list(const struct vt_ledger_write *write,
                     const struct vt_dead_list *list, unsigned low_bits)
{
    const uint64_t *ids = (const void *)list->ids.data;
    struct vt_buf chosen = VT_BUF_INIT(SIZE_MAX);

    for (size_t i = 0; i < list->ids.len / sizeof *ids; i++) {
        if (ids[i] % VT_PAGE_SERIAL == low_bits) {
            (void)vt_buf_put(&chosen, &ids[i], sizeof *ids);
        }
    }
    put_rows(write, list->holder, &chosen);
    vt_buf_fini(&chosen);
}

void vt_dead_pages_put(const struct vt_ledger_write *write,
                       const struct vt_page_batch *batch)
{
    const struct vt_dead_list *lists = (const void *)batch->dead.data;

    for (size_t i = 0; i < batch->dead.len / sizeof *lists; i++) {
        put_list(write, &lists[i], write->ledger);
        put_list(write, &lists[i], write->ledger | VT_PAGE_BRANCH);
    }
}

/* ---- reading rows -------------------------------------------------------- */

static vt_status damaged(struct vt_err *err)
{
    return vt_err_set(err, VT_E_CORRUPT,
                      "a list of dead pages is damaged: run `vtchain db "
                      "repair`");
}

/* Returns VT_OK, VT_E_NOTFOUND for a row of the next ledger, VT_E_CORRUPT. */
static vt_status read_holder(const struct work *x, struct vt_view key,
                             struct vt_view ids, uint64_t *holder,
                             struct vt_err *err)
{
    if (key.len != ROW_KEY_LEN || ids.len % sizeof(uint64_t) != 0) {
        return damaged(err);
    }
    *holder = vt_get_u64be(key.ptr + 1);
    return key.ptr[0] == x->write->ledger ? VT_OK : VT_E_NOTFOUND;
}

/* It does not see what this write has changed. */
static void walk(struct work *x, uint64_t holder, uint64_t first,
                 vt_log_walk_fn fn)
{
    struct vt_writer *w = x->write->w;
    uint8_t key[ROW_KEY_LEN];

    if (w->status == VT_OK) {
        const vt_status status =
            vt_log_walk(w->store, STATE_DEAD,
                        row_key(x->write, holder, first, key), fn, x, w->err);

        w->status = w->status == VT_OK ? status : w->status;
    }
}

static void read_tally(struct work *x)
{
    struct vt_writer *w = x->write->w;
    struct vt_buf value = VT_BUF_INIT(SIZE_MAX);
    uint8_t key[ROW_KEY_LEN];
    const vt_status status = vt_log_read(
        w->store, STATE_DEAD, row_key(x->write, NOBODY, 0, key), &value);

    if (status == VT_OK && value.len == 2 * sizeof(uint64_t)) {
        x->tally.count = vt_get_u64(value.data);
        x->tally.hand = vt_get_u64(value.data + 8);
    } else if (status == VT_OK || status == VT_E_CORRUPT) {
        w->status = damaged(w->err);
    } else if (status != VT_E_NOTFOUND) {
        w->status = vt_err_set(w->err, status,
                               "the list of dead pages cannot be read: %s",
                               vt_status_text(status));
    }
    vt_buf_fini(&value);
}

static void put_tally(const struct work *x)
{
    uint8_t name[ROW_KEY_LEN];
    const struct vt_view key = row_key(x->write, NOBODY, 0, name);
    uint8_t value[2 * sizeof(uint64_t)];

    vt_put_u64(value, x->tally.count);
    vt_put_u64(value + 8, x->tally.hand);
    if (x->tally.count == 0) {
        vt_writer_del(x->write->w, STATE_DEAD, key);
    } else {
        vt_writer_put(x->write->w, STATE_DEAD, key,
                      vt_view_of(value, sizeof value));
    }
}

/* ---- freeing and deleting ------------------------------------------------ */

static vt_status sweep_row(void *ctx, struct vt_view key, struct vt_view ids,
                           struct vt_err *err)
{
    struct work *x = ctx;
    uint64_t holder = NOBODY;
    const vt_status status = read_holder(x, key, ids, &holder, err);
    uint64_t heir;

    if (status != VT_OK) {
        return status;
    }
    heir = vt_pager_heir(x->pager, holder);
    if (heir == holder) {
        *x->sweep = (struct vt_sweep){holder + 1, 0};
        return VT_E_NOTFOUND;
    }
    if (x->budget == 0) {
        *x->sweep =
            (struct vt_sweep){holder, vt_get_u64be(key.ptr + PAGE_KEY_LEN)};
        return VT_E_NOTFOUND;
    }
    for (size_t at = 0; at < ids.len; at += sizeof(uint64_t)) {
        const uint64_t id = vt_get_u64(ids.ptr + at);

        (void)vt_buf_put_u64(id < heir ? &x->held : &x->freed, id);
        x->tally.count += id >= heir;
        x->budget -= x->budget > 0;
    }
    end_row(x->write, heir, &x->held);
    end_row(x->write, NOBODY, &x->freed);
    vt_writer_del(x->write->w, STATE_DEAD, key);
    return VT_OK;
}

void vt_dead_pages_begin_sweep(struct vt_pages *pages)
{
    for (int i = 0; i < VT_LEDGER_COUNT; i++) {
        pages->sweeps[i] = (struct vt_sweep){NOBODY + 1, 0};
    }
}

/* It goes on where it stopped, because a store may have to step over each row
 * that was deleted before. */
static void sweep(struct work *x)
{
    x->budget = x->write->pages + EXTRA_IDS;
    while (x->sweep->holder != NOBODY && x->budget > 0) {
        const struct vt_sweep from = *x->sweep;

        x->sweep->holder = NOBODY;
        walk(x, from.holder, from.first, sweep_row);
    }
}

static vt_status delete_row(void *ctx, struct vt_view key, struct vt_view ids,
                            struct vt_err *err)
{
    struct work *x = ctx;
    uint64_t holder = NOBODY;
    const vt_status status = read_holder(x, key, ids, &holder, err);

    if (status != VT_OK || holder != NOBODY) {
        return status == VT_OK ? VT_E_NOTFOUND : status;
    }
    if (x->budget == 0) {
        x->tally.hand = vt_get_u64be(key.ptr + PAGE_KEY_LEN);
        return VT_E_NOTFOUND;
    }
    for (size_t at = 0; at < ids.len; at += sizeof(uint64_t)) {
        uint8_t page[PAGE_KEY_LEN];

        vt_writer_del(x->write->w, STATE_PAGE,
                      vt_page_key(x->write->ledger,
                                  vt_page_place(vt_get_u64(ids.ptr + at)),
                                  page));
        x->tally.count -= x->tally.count > 0;
        x->budget -= x->budget > 0;
    }
    vt_writer_del(x->write->w, STATE_DEAD, key);
    return VT_OK;
}

/* The hand goes round once while `slack` bytes of pages are written, so the
 * free pages have about that many bytes, whatever their sizes are. */
static void turn_hand(struct work *x, uint64_t slack)
{
    const uint64_t most = 2 * x->write->pages + EXTRA_IDS;
    const uint64_t bytes = x->write->bytes;
    const uint64_t from = x->tally.hand;

    x->budget = x->tally.count;
    if (bytes < slack) {
        x->budget = (x->budget * bytes + slack - 1) / slack;
    }
    x->budget = x->budget < most ? x->budget : most;
    if (x->budget > 0) {
        x->tally.hand = 0; /* unless the budget ends before the rows do */
        walk(x, NOBODY, from > 0 ? from : 1, delete_row);
    }
}

void vt_dead_pages_delete(const struct vt_ledger_write *write,
                          struct vt_pages *pages)
{
    const uint64_t slack = write->weight * pages->slack_per_entry;
    struct work x = {.write = write,
                     .pager = pages->pager,
                     .sweep = &pages->sweeps[write->ledger],
                     .held = VT_BUF_INIT(SIZE_MAX),
                     .freed = VT_BUF_INIT(SIZE_MAX)};
    struct tally before;

    if (write->w->status != VT_OK ||
        (write->pages == 0 && x.sweep->holder == NOBODY)) {
        return;
    }
    read_tally(&x);
    before = x.tally;
    turn_hand(&x, slack);
    sweep(&x);
    /* Without slack, free pages must not wait for new ones to be written, so
     * the sweep stays open after its last row. */
    if (x.sweep->holder == NOBODY && slack == 0 && x.tally.count > 0) {
        *x.sweep = (struct vt_sweep){UINT64_MAX, 0};
    }
    if (x.tally.count != before.count || x.tally.hand != before.hand) {
        put_tally(&x);
    }
    vt_buf_fini(&x.held);
    vt_buf_fini(&x.freed);
}
