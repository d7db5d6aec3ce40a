/* SPDX-License-Identifier: Apache-2.0
 *
 * outcome.h - what became of a transaction: its result, its payments and a
 * sentence. docs/outcomes.md describes the JSON.
 *
 * The sentence uses only the payload and the sender's own postings, so whoever
 * may see the transaction may read it. Arguments are borrowed, and errors stay
 * in the JSON maker. Thread: any.
 */
#ifndef VT_API_OUTCOME_OUTCOME_H
#define VT_API_OUTCOME_OUTCOME_H

#include "ledger/describe.h"
#include "ledger/posting.h"
#include "modules/bank/bank.h"

/* The most payments of one outcome, and of one in a list or an event. */
#define VT_PAYMENTS_MAX 256u
#define VT_PAYMENTS_LISTED 16u

enum vt_outcome_result {
    VT_TX_RESULT_DONE,
    VT_TX_RESULT_FAILED,
    VT_TX_RESULT_UNKNOWN,
    VT_TX_RESULTS
};

/* Whether the node has a transaction's postings, or else why not. */
enum vt_journal_gap {
    VT_GAP_NONE,
    VT_GAP_LIGHT_NODE,
    VT_GAP_NO_JOURNAL,
    VT_GAP_PRUNED,
    VT_GAP_PAGE_LIMIT /* Other rows have used up what one call may read. */
};

struct vt_tx_outcome {
    const struct vt_tx *tx;
    const struct vt_receipt *receipt; /* NULL while it is not known */
    enum vt_journal_gap gap;
    /* A part of the block's list, which has all postings of the transaction at
     * `index` and begins at most there. */
    struct vt_view postings;
    uint32_t index;
    uint32_t payments_max;
};

/* Adds an object. `d` needs the rules; without the state, it names only the
 * native assets and no chain. */
void vt_show_outcome(const struct vt_describe *d, const char *key,
                     const struct vt_tx_outcome *outcome);
/* Adds `outcome` for a simulation that ended with this receipt code. `postings`
 * is the end of its answer (vt_chain_ask), from their number on. */
void vt_show_trial_outcome(const struct vt_describe *d, const struct vt_tx *tx,
                           uint32_t code, struct vt_view postings);

#endif
