/* SPDX-License-Identifier: Apache-2.0
 *
 * journal.c - see journal.h.
 */
#include "api/outcome/journal.h"

#include "api/show_posting.h"
#include "chain/stored.h"

#define SPENT_MAX ((size_t)32 << 20) /* bytes */

/* Advances `rest` past the postings of the transaction. */
static vt_status take_tx(struct vt_view *rest, uint32_t index,
                         struct vt_tx_postings *out)
{
    const struct vt_posting_origin origin = {VT_POSTED_BY_TRANSACTION, index};
    struct vt_posting_reader reader = {.rest = *rest};

    vt_buf_fini(&out->list);
    vt_buf_init(&out->list, VT_POSTINGS_MAX);
    while (vt_posting_next_of(&reader, origin)) {
        vt_posting_put(&out->list, &reader.posting);
    }
    *rest = reader.rest;
    return out->list.failed;
}

static vt_status read_block(struct vt_journal_reader *reader, uint64_t height)
{
    vt_status status;

    vt_buf_fini(&reader->list);
    vt_buf_init(&reader->list, VT_POSTINGS_MAX);
    status = vt_chain_postings(reader->chain->chain, height, &reader->list);
    reader->height = height;
    reader->gap = status == VT_E_UNSUPPORTED ? VT_GAP_NO_JOURNAL
                  : height < vt_api_first_posted(reader->chain) ? VT_GAP_PRUNED
                                                                : VT_GAP_NONE;
    return reader->gap == VT_GAP_NONE ? status : VT_OK;
}

vt_status vt_journal_read_tx(struct vt_journal_reader *reader, uint64_t height,
                             uint32_t index, struct vt_tx_postings *out)
{
    const bool is_new = height != reader->height;
    vt_status status = VT_OK;

    if (is_new || index < reader->next_index) {
        if (reader->spent >= SPENT_MAX) {
            vt_buf_clear(&out->list);
            out->gap = VT_GAP_PAGE_LIMIT;
            return VT_OK;
        }
        status = is_new ? read_block(reader, height) : VT_OK;
        reader->unread = vt_buf_view(&reader->list);
        reader->spent += reader->unread.len;
    }
    reader->next_index = index + 1;
    out->gap = reader->gap;
    return status == VT_OK ? take_tx(&reader->unread, index, out) : status;
}

vt_status vt_archived_read_tx(const struct vt_archived *block, uint32_t index,
                              struct vt_tx_postings *out)
{
    struct vt_view rest = block->postings;

    out->gap =
        (block->effects & VT_BLOCK_POSTINGS) != 0 ? VT_GAP_NONE : VT_GAP_PRUNED;
    return take_tx(&rest, index, out);
}
