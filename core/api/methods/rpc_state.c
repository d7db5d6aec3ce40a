/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_state.c - state.scan, which finds entries whose keys are unknown.
 */
#include "api/methods.h"

#include "base/status.h"
#include "ledger/state.h"

/* Bounds the time for which a call occupies the event loop. */
#define PAGE_BYTES (256u << 10)

struct page {
    struct vt_json_maker *json;
    uint64_t tag;
};

static int put_item(void *ctx, const struct vt_hash *key, struct vt_view value)
{
    const struct page *page = ctx;

    if (value.ptr[0] == page->tag) {
        vt_json_open_object(page->json, NULL);
        vt_json_put_hash(page->json, "key", key);
        vt_json_put_hex(page->json, "value", value);
        vt_json_close(page->json);
    }
    return 0;
}

void vt_compute_state_scan(struct vt_answer *a, const struct vt_args *args)
{
    const struct vt_state *state = args->snap->state;
    struct page page = {&a->json, args->tag};
    struct vt_hash next = args->start;
    int has_more;

    vt_json_open_array(&a->json, "items");
    has_more = vt_state_scan(state, (enum vt_ledger_kind)args->ledger, &next,
                             PAGE_BYTES, put_item, &page);
    vt_json_close(&a->json);
    if (has_more) {
        vt_json_put_hash(&a->json, "next", &next);
    } else {
        vt_json_put_null(&a->json, "next");
    }
    if (vt_state_failure(state) != VT_OK) {
        vt_answer_fail(a, VT_RPC_INTERNAL, "the state cannot be read: %s",
                       vt_status_text(vt_state_failure(state)));
    }
}
