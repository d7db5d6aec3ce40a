/* SPDX-License-Identifier: Apache-2.0
 *
 * postings.c - account.postings, which searches the lists of blocks where a
 * node has no index by account.
 */
#include "api/methods.h"
#include "api/show_posting.h"
#include "base/bytes.h"
#include "base/status.h"
#include "chain/statement.h"
#include "modules/bank/bank.h"

#include <inttypes.h>
#include <stdio.h>

/* A search runs on the chain's thread, so a page ends after this much work. */
#define BLOCKS_MAX 1000u
#define BYTES_MAX (4u << 20)

struct search {
    const struct vt_describe *d;
    const struct vt_args *args;
    uint64_t height; /* The next posting to look at is in this block, */
    uint32_t number; /* and has this number. */
    uint64_t found;
    size_t bytes;
};

static vt_status put_entry(const struct vt_describe *d,
                           const struct vt_block *block,
                           const struct vt_posting_reader *reader)
{
    struct vt_asset asset;
    const vt_status status =
        vt_asset_find(d->rules, d->state, &reader->posting.asset, &asset);

    vt_json_open_object(d->json, NULL);
    vt_show_block_posting(d, block, reader);
    vt_describe_number(d, "decimals", asset.decimals);
    vt_json_close(d->json);
    return status;
}

/* Goes on to the next block, unless the page becomes full before that. */
static vt_status search_block(struct search *s)
{
    struct vt_chain *chain = s->args->chain->chain;
    struct vt_buf list = VT_BUF_INIT(VT_POSTINGS_MAX);
    vt_status status = vt_chain_postings(chain, s->height, &list);
    struct vt_posting_reader reader = {.rest = vt_buf_view(&list)};
    struct vt_block *block = NULL;

    while (status == VT_OK && s->found < s->args->entry_count &&
           vt_posting_next(&reader)) {
        if (reader.count > s->number &&
            (vt_party_is(&reader.posting.from, &s->args->address) ||
             vt_party_is(&reader.posting.to, &s->args->address))) {
            if (block == NULL) {
                status = vt_chain_block(chain, s->height, &block, NULL);
            }
            status = status == VT_OK ? put_entry(s->d, block, &reader) : status;
            s->found++;
        }
    }
    if (status == VT_OK && s->found < s->args->entry_count &&
        reader.rest.len > 0) {
        status = VT_E_CORRUPT;
    }
    s->bytes += list.len + (block == NULL ? 0 : block->raw.len);
    s->height += reader.rest.len == 0;
    s->number = reader.rest.len == 0 ? 0 : reader.count;
    vt_block_unref(block);
    vt_buf_fini(&list);
    return status;
}

static vt_status search_page(struct search *s, uint64_t newest)
{
    const uint64_t first = vt_api_first_posted(s->args->chain);
    vt_status status = VT_OK;

    if (first > 1 && s->height < first) {
        s->height = first;
        s->number = 0;
    }
    vt_json_open_array(s->d->json, "entries");
    for (uint32_t blocks = 0;
         status == VT_OK && s->height <= newest && blocks < BLOCKS_MAX &&
         s->bytes < BYTES_MAX && s->found < s->args->entry_count;
         blocks++) {
        status = search_block(s);
    }
    vt_json_close(s->d->json);
    return status;
}

void vt_compute_account_postings(struct vt_answer *a,
                                 const struct vt_args *args)
{
    struct search s = {.d = &a->d,
                       .args = args,
                       .height = args->page.height,
                       .number = args->page.txs};
    uint64_t newest;
    struct vt_state *state = vt_chain_state(args->chain->chain, &newest);
    char next[40];
    vt_status status;

    a->d.state = state;
    status = search_page(&s, newest);
    vt_state_unref(state);
    (void)snprintf(next, sizeof next, "%" PRIu64 ".%" PRIu32, s.height,
                   s.number);
    if (s.height > newest) {
        vt_json_put_null(&a->json, "next");
    } else {
        vt_json_put_text(&a->json, "next", next);
    }
    /* This comes last, because it rises before anything is pruned. */
    vt_describe_number(&a->d, "complete_from",
                       vt_api_first_posted(args->chain));
    if (status == VT_E_UNSUPPORTED) {
        vt_answer_fail(a, VT_RPC_DENIED,
                       "this node keeps no journal; use one whose [node] roles "
                       "include data or coordinator");
    } else if (status != VT_OK) {
        vt_answer_fail(a, VT_RPC_INTERNAL, "the journal cannot be read: %s",
                       vt_status_text(status));
    }
}
