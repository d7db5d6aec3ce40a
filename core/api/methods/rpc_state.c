/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_state.c - state.scan, which finds entries whose keys are unknown.
 */
#include "api/methods.h"

#include "base/alloc.h"
#include "base/status.h"
#include "ledger/state.h"

#include <string.h>

/* Bounds the time for which a call occupies the event loop. */
#define PART_BYTES (256u << 10)

struct page {
    struct vt_buf part;
    struct vt_state_change *entries; /* borrow from `part` */
    size_t count;
    struct vt_hash next;
    int is_last;
};

static vt_status read_page(const struct vt_args *args, struct page *page)
{
    const enum vt_ledger_kind ledger = (enum vt_ledger_kind)args->ledger;
    const vt_status status = vt_state_part(
        args->snap->state, ledger, &args->start, PART_BYTES, &page->part);
    struct vt_hash root;

    if (status != VT_OK) {
        return status;
    }
    vt_state_root(args->snap->state, &root);
    page->next = args->start;
    return vt_state_check_part(&root, ledger, vt_buf_view(&page->part),
                               &page->next, &page->entries, &page->count,
                               &page->is_last);
}

static void put_page(struct vt_json_maker *m, const struct vt_args *args,
                     const struct page *page)
{
    vt_json_open_array(m, "items");
    for (size_t i = 0; i < page->count; i++) {
        const struct vt_state_change *entry = &page->entries[i];

        /* The subtree may begin before `start` if the state has shrunk. */
        if (entry->value.len > 0 && entry->value.ptr[0] == args->tag &&
            memcmp(entry->key.b, args->start.b, VT_HASH_LEN) >= 0) {
            vt_json_open_object(m, NULL);
            vt_json_put_hash(m, "key", &entry->key);
            vt_json_put_hex(m, "value", entry->value);
            vt_json_close(m);
        }
    }
    vt_json_close(m);
    if (page->is_last) {
        vt_json_put_null(m, "next");
    } else {
        vt_json_put_hash(m, "next", &page->next);
    }
}

void vt_compute_state_scan(struct vt_answer *a, const struct vt_args *args)
{
    struct page page = {.part = VT_BUF_INIT(PART_BYTES + VT_PART_EXTRA)};
    const vt_status status = read_page(args, &page);

    if (status == VT_OK) {
        put_page(&a->json, args, &page);
    } else {
        vt_answer_fail(a, VT_RPC_INTERNAL, "the state cannot be read: %s",
                       vt_status_text(status));
    }
    vt_free(page.entries);
    vt_buf_fini(&page.part);
}
