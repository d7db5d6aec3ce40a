/* SPDX-License-Identifier: Apache-2.0
 *
 * search.c - finds the transactions of a process in a block or in the history
 * of an account. Thread: the chain's.
 */
#include "api/process/inside.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "chain/statement.h"
#include "modules/compound/compound.h"

#define PAGE 32u
#define ROWS_MAX 1024u  /* that one search reads in each direction */
#define FIRST_SPAN 16u  /* blocks */
#define REJECTS_MAX 16u /* matches that their postings rule out */

/* The postings of the block that was read last. It starts zeroed. */
struct journal {
    uint64_t height;
    struct vt_buf list;
};

struct run {
    struct vt_chain *chain;
    struct vt_process_query *query;
    uint32_t rows_left;
    bool is_past_end; /* It has met a block after `to_ms`. */
    uint32_t rejects;
    struct journal journal;
    vt_status failed;
};

static struct vt_view postings_at(const struct vt_chain *chain, uint64_t height,
                                  struct journal *kept)
{
    if (chain != nullptr && height != kept->height) {
        kept->height = height;
        vt_buf_fini(&kept->list);
        vt_buf_init(&kept->list, VT_POSTINGS_MAX);
        if (vt_chain_postings(chain, height, &kept->list) != VT_OK) {
            vt_buf_clear(&kept->list);
        }
    }
    return vt_buf_view(&kept->list);
}

static vt_status copy_tx(const struct vt_process_tx *t, uint32_t index,
                         struct vt_view block_postings,
                         struct vt_process_tx *out)
{
    const struct vt_posting_origin origin = {VT_POSTED_BY_TRANSACTION, index};
    struct vt_buf bytes = VT_BUF_INIT(VT_POSTINGS_MAX);
    struct vt_posting_reader reader = {.rest = block_postings};
    uint8_t *copy;

    (void)vt_buf_put(&bytes, t->tx.raw.ptr, t->tx.raw.len);
    while (vt_posting_next_of(&reader, origin)) {
        vt_posting_put(&bytes, &reader.posting);
    }
    copy = bytes.failed == VT_OK ? vt_memdup(bytes.data, bytes.len) : nullptr;
    *out = (struct vt_process_tx){};
    if (copy != nullptr) {
        *out = *t;
        vt_tx_rebase(&t->tx, copy, &out->tx);
        out->postings =
            vt_view_of(copy + t->tx.raw.len, bytes.len - t->tx.raw.len);
    }
    vt_buf_fini(&bytes);
    return copy != nullptr ? VT_OK : VT_E_NOMEM;
}

vt_status vt_process_tx_copy(const struct vt_chain *chain,
                             const struct vt_process_tx *t, uint32_t index,
                             struct vt_process_tx *out)
{
    struct journal journal = {};
    const vt_status status =
        copy_tx(t, index, postings_at(chain, t->height, &journal), out);

    vt_buf_fini(&journal.list);
    return status;
}

void vt_process_tx_fini(struct vt_process_tx *t)
{
    vt_free((void *)(uintptr_t)t->tx.raw.ptr);
}

bool vt_process_next_action(const struct vt_process_tx *t, struct vt_view *rest,
                            struct vt_process_tx *out)
{
    struct vt_tx_compound compound;

    *out = *t;
    if (rest->ptr == nullptr) {
        if (t->tx.kind != VT_TX_COMPOUND ||
            vt_tx_compound_decode(t->tx.payload, &compound) != VT_OK) {
            *rest = vt_view_of(t->tx.raw.ptr, 0);
            return true;
        }
        *rest = compound.actions;
    }
    return vt_compound_take(&t->tx, rest, &out->tx);
}

static bool goes_on(const struct run *r)
{
    return r->failed == VT_OK && r->rows_left > 0 && r->rejects < REJECTS_MAX &&
           r->query->count < r->query->search.enough;
}

static bool has_succeeded(const struct run *r, const struct vt_tx *tx)
{
    struct vt_tx_status where;

    return vt_chain_tx(r->chain, &tx->id, &where) == VT_OK &&
           where.where == VT_TX_FINAL && where.receipt.code == VT_TX_DONE;
}

static void consider(struct run *r, const struct vt_process_tx *t,
                     uint32_t index)
{
    struct vt_process_query *q = r->query;
    struct vt_process_tx action;
    struct vt_view rest = {};

    while (goes_on(r) && vt_process_next_action(t, &rest, &action)) {
        struct vt_process_tx *copy = &q->items[q->count];

        if (!q->search.matches(&action, q->key) ||
            !(t->has_succeeded || has_succeeded(r, &t->tx))) {
            continue;
        }
        action.has_succeeded = true;
        r->failed =
            copy_tx(&action, index,
                    postings_at(r->chain, t->height, &r->journal), copy);
        if (r->failed == VT_OK && q->search.matches(copy, q->key)) {
            q->count++;
        } else {
            vt_process_tx_fini(copy);
            r->rejects++;
        }
    }
}

static void read_block(struct run *r)
{
    const uint64_t height = r->query->search.height;
    struct vt_block *block = nullptr;

    if (vt_chain_block(r->chain, height, &block, nullptr) != VT_OK) {
        return;
    }
    for (uint32_t i = 0; i < block->header.tx_count; i++) {
        consider(
            r,
            &(struct vt_process_tx){.tx = block->txs[i],
                                    .height = height,
                                    .time_ms = (uint64_t)block->header.time_ms},
            i);
    }
    vt_block_unref(block);
}

/* Returns false if the row is older than the search goes. */
static bool read_row(struct run *r, const struct vt_history_row *row,
                     uint64_t lowest)
{
    const struct vt_process_search *s = &r->query->search;
    struct vt_process_tx t = {.height = row->at.height,
                              .time_ms = (uint64_t)row->time_ms,
                              .has_succeeded = true};

    if (t.height < lowest || t.time_ms < s->from_ms) {
        return false;
    }
    if (s->to_ms != 0 && t.time_ms > s->to_ms) {
        r->is_past_end = true;
    } else if (row->receipt.code == VT_TX_DONE &&
               vt_tx_decode(vt_view_of(row->raw, row->raw_len), &t.tx,
                            nullptr) == VT_OK) {
        consider(r, &t, row->at.index);
    }
    r->rows_left--;
    return true;
}

static void reverse(struct vt_process_tx *items, size_t count)
{
    for (size_t i = 0; i < count / 2; i++) {
        const struct vt_process_tx first = items[i];

        items[i] = items[count - 1 - i];
        items[count - 1 - i] = first;
    }
}

/* Appends the matches of these blocks. The history is read newest first. */
static void read_span(struct run *r, uint64_t lowest, uint64_t highest)
{
    const size_t known = r->query->count;
    struct vt_history_place before = {highest + 1, 0};
    struct vt_history_row rows[PAGE];
    struct vt_concern concern;
    bool has_more = true;

    vt_concern_address(&r->query->search.account, &concern);
    while (has_more && goes_on(r)) {
        size_t count = 0;
        const vt_status status =
            vt_chain_history(r->chain, &concern, before, rows, PAGE, &count);

        r->failed = status == VT_E_UNSUPPORTED ? VT_OK : status;
        for (size_t i = 0; i < count && has_more && goes_on(r); i++) {
            has_more = read_row(r, &rows[i], lowest);
            before = rows[i].at;
        }
        has_more = has_more && count == PAGE;
        vt_history_free(rows, count);
    }
    reverse(r->query->items + known, r->query->count - known);
}

/* Growing spans reach the near future first, however busy the account has been
 * since. */
static void read_ahead(struct run *r, uint64_t lowest)
{
    uint64_t tip = 0;

    vt_state_unref(vt_chain_state(r->chain, &tip));
    r->rows_left = ROWS_MAX;
    for (uint64_t span = FIRST_SPAN;
         lowest <= tip && !r->is_past_end && goes_on(r); span *= 2) {
        read_span(r, lowest, lowest + span - 1);
        lowest += span;
    }
}

vt_status vt_process_answer(struct vt_chain *chain,
                            struct vt_process_query *query)
{
    const struct vt_process_search *s = &query->search;
    struct run r = {.chain = chain, .query = query, .rows_left = ROWS_MAX};

    query->is_answered = true;
    if (s->looks_back) {
        read_span(&r, 0, s->height);
    }
    if (s->looks_ahead) {
        read_ahead(&r, s->height + s->looks_back);
    }
    if (!s->looks_back && !s->looks_ahead) {
        read_block(&r);
    }
    vt_buf_fini(&r.journal.list);
    return r.failed;
}
