/* SPDX-License-Identifier: Apache-2.0
 *
 * journal.h - fetches the postings that outcomes need. Arguments are borrowed.
 */
#ifndef VT_API_OUTCOME_JOURNAL_H
#define VT_API_OUTCOME_JOURNAL_H

#include "api/chains.h"
#include "api/outcome/outcome.h"
#include "archive/record.h"

/* The postings of one transaction. It starts zeroed. */
struct vt_tx_postings {
    enum vt_journal_gap gap;
    struct vt_buf list;
};

/* Keeps a block's list between reads. It starts zeroed but for `chain`. */
struct vt_journal_reader {
    const struct vt_api_chain *chain;
    uint64_t height;
    uint32_t next_index;
    size_t spent; /* bytes of the lists that it has begun to pass through */
    enum vt_journal_gap gap;
    struct vt_buf list;
    struct vt_view unread;
};

/* Replaces `out`. A block is read and passed through once if its transactions
 * are asked for in their order. After 32 MiB of such passes, a transaction that
 * needs another one gets VT_GAP_PAGE_LIMIT. Returns VT_OK, also at a gap;
 * VT_E_CORRUPT, VT_E_IO or VT_E_NOMEM. Thread: the chain's. */
vt_status vt_journal_read_tx(struct vt_journal_reader *reader, uint64_t height,
                             uint32_t index, struct vt_tx_postings *out);
/* The same from a block of an archive. Thread: any. */
vt_status vt_archived_read_tx(const struct vt_archived *block, uint32_t index,
                              struct vt_tx_postings *out);

/* Thread: any, for these two. */
static inline void vt_journal_reader_fini(struct vt_journal_reader *reader)
{
    vt_buf_fini(&reader->list);
}

static inline void vt_tx_postings_fini(struct vt_tx_postings *postings)
{
    vt_buf_fini(&postings->list);
}

#endif
