/* SPDX-License-Identifier: Apache-2.0
 *
 * behind_postings.c - reads the journal from the stores together with the
 * blocks that are not written yet.
 */
#include "chain/log/behind_queue.h"

#include "chain/log/postings.h"
#include "modules/bank/changes.h"

#define ENTRY_SIZE sizeof(struct vt_statement_entry)

static const struct vt_store *store_of(const struct vt_behind *behind)
{
    return &behind->ctx->args.ledger[VT_LEDGER_ASSET];
}

static const struct vt_behind_block *block_at(struct vt_list *item)
{
    return &VT_CONTAINER(item, struct pending, list)->done;
}

uint64_t vt_behind_first_posted(const struct vt_behind *behind)
{
    return behind->postings_first;
}

void vt_behind_skip_postings(struct vt_behind *behind, uint64_t height)
{
    if (height > behind->postings_first) {
        behind->postings_first = height;
    }
}

vt_status vt_behind_postings(const struct vt_behind *behind, uint64_t height,
                             struct vt_buf *out)
{
    const struct vt_exec *exec = vt_behind_unwritten(behind, height);

    if (!vt_postings_are_kept(&behind->ctx->args)) {
        return VT_E_UNSUPPORTED;
    }
    if ((height > 0 ? height : 1) < behind->postings_first) {
        return VT_E_NOTFOUND;
    }
    if (height == 0) {
        vt_bank_post_genesis(behind->ctx->args.rules, out);
        return out->failed;
    }
    if (exec != NULL) {
        const struct vt_view list = vt_exec_postings(exec);

        return vt_buf_put(out, list.ptr, list.len);
    }
    return vt_postings_read(store_of(behind), height, out);
}

/* ---- statements ---------------------------------------------------------- */

/* These two append entries until `out` has query->max of them. */
static vt_status add_stored(const struct vt_behind *behind,
                            const struct vt_statement_query *query,
                            struct vt_buf *out)
{
    /* A block that is being written may be in both places. */
    const uint64_t end =
        vt_list_empty(&behind->pending)
            ? UINT64_MAX
            : block_at(behind->pending.next)->block->header.height;
    struct vt_statement_query rest = *query;

    rest.max -= out->len / ENTRY_SIZE;
    return vt_postings_scan(store_of(behind), &rest, behind->postings_first,
                            end, out);
}

static vt_status add_unwritten(const struct vt_behind *behind,
                               const struct vt_statement_query *query,
                               struct vt_buf *out)
{
    const struct vt_list *blocks = &behind->pending;
    const int is_backward = query->is_newest_first;
    const size_t full = query->max * ENTRY_SIZE;
    struct vt_buf found = VT_BUF_INIT(VT_POSTINGS_MAX);
    vt_status status = VT_OK;

    for (struct vt_list *item = is_backward ? blocks->prev : blocks->next;
         item != blocks && status == VT_OK && out->len < full;
         item = is_backward ? item->prev : item->next) {
        const struct vt_behind_block *done = block_at(item);

        vt_buf_clear(&found);
        status = vt_postings_select(done->block, vt_exec_postings(done->exec),
                                    query, &found);
        for (size_t at = 0;
             status == VT_OK && at < found.len && out->len < full;
             at += ENTRY_SIZE) {
            status = vt_buf_put(
                out,
                found.data + (is_backward ? found.len - ENTRY_SIZE - at : at),
                ENTRY_SIZE);
        }
    }
    vt_buf_fini(&found);
    return status;
}

static vt_status collect(const struct vt_behind *behind,
                         const struct vt_statement_query *query,
                         struct vt_buf *out)
{
    const int is_backward = query->is_newest_first;
    const vt_status status =
        (is_backward ? add_unwritten : add_stored)(behind, query, out);

    return status == VT_OK
               ? (is_backward ? add_stored : add_unwritten)(behind, query, out)
               : status;
}

/* In a period without entries, the balance is the one that the next entry
 * finds, or else today's. This needs none of the past, which may be pruned. */
static vt_status idle_balance(const struct vt_behind *behind,
                              const struct vt_statement_query *query,
                              struct vt_amount *out)
{
    const struct vt_statement_query next = {.address = query->address,
                                            .asset = query->asset,
                                            .from = query->from,
                                            .to = {UINT64_MAX, 0},
                                            .max = 1};
    struct vt_buf found = VT_BUF_INIT(ENTRY_SIZE);
    vt_status status = collect(behind, &next, &found);

    if (status == VT_OK && found.len > 0) {
        *out = vt_entry_balance_before((const void *)found.data);
    } else if (status == VT_OK) {
        status = vt_balance_get(behind->ctx->tip.state, &query->address,
                                &query->asset, out);
    }
    vt_buf_fini(&found);
    return status;
}

vt_status vt_behind_statement(const struct vt_behind *behind,
                              const struct vt_statement_query *query,
                              struct vt_statement *out)
{
    struct vt_statement_query longer = *query;
    const struct vt_statement_entry *first;
    const struct vt_statement_entry *last;
    vt_status status;

    *out = (struct vt_statement){.entries = VT_BUF_INIT(SIZE_MAX)};
    longer.max++;
    status = behind->ctx->args.keeps_history
                 ? collect(behind, &longer, &out->entries)
                 : VT_E_UNSUPPORTED;
    if (status != VT_OK) {
        return status;
    }
    if (out->entries.len == 0) {
        status = idle_balance(behind, query, &out->opening);
        out->closing = out->opening;
        return status;
    }
    out->has_more = out->entries.len / ENTRY_SIZE > query->max;
    out->count = out->entries.len / ENTRY_SIZE - (size_t)out->has_more;
    first = (const void *)out->entries.data;
    last = first + out->count - 1;
    out->opening =
        vt_entry_balance_before(query->is_newest_first ? last : first);
    out->closing = vt_entry_balance(query->is_newest_first ? first : last);
    return VT_OK;
}

/* ---- an account's assets ------------------------------------------------- */

/* A full list loses its highest id. */
static void insert_asset(struct vt_posted_assets *list,
                         const struct vt_hash *id)
{
    size_t at = 0;

    while (at < list->count && memcmp(&list->ids[at], id, sizeof *id) < 0) {
        at++;
    }
    if (at == VT_POSTED_ASSETS_MAX ||
        (at < list->count && vt_hash_eq(&list->ids[at], id))) {
        return;
    }
    list->count += list->count < VT_POSTED_ASSETS_MAX;
    memmove(list->ids + at + 1, list->ids + at,
            (list->count - at - 1) * sizeof *id);
    list->ids[at] = *id;
}

vt_status vt_behind_posted_assets(const struct vt_behind *behind,
                                  const struct vt_address *address,
                                  struct vt_hash after,
                                  struct vt_posted_assets *out)
{
    struct vt_hash id = after;
    vt_status status =
        behind->ctx->args.keeps_history ? VT_OK : VT_E_UNSUPPORTED;

    out->count = 0;
    while (status == VT_OK && out->count < VT_POSTED_ASSETS_MAX) {
        status = vt_postings_next_asset(store_of(behind), address, &id);
        out->ids[out->count] = id;
        out->count += status == VT_OK;
    }
    if (status != VT_OK && status != VT_E_NOTFOUND) {
        return status;
    }
    VT_LIST_FOR (item, &behind->pending) {
        struct vt_view list = vt_exec_postings(block_at(item)->exec);
        struct vt_posting p;

        while (vt_posting_take(&list, &p)) {
            if ((vt_party_is(&p.from, address) ||
                 vt_party_is(&p.to, address)) &&
                memcmp(&p.asset, &after, sizeof after) > 0) {
                insert_asset(out, &p.asset);
            }
        }
    }
    return VT_OK;
}
