/* SPDX-License-Identifier: Apache-2.0
 *
 * behind_space.h - spaces and values of the state stores. Private to
 * core/chain.
 */
#ifndef VT_CHAIN_LOG_BEHIND_SPACE_H
#define VT_CHAIN_LOG_BEHIND_SPACE_H

#include "chain/log/behind.h"
#include "chain/log/logstore.h"

enum {
    STATE_META = 0,
    STATE_ENTRY = 1,     /* + ledger kind; only before migration.h */
    STATE_TX = 5,        /* id -> place and receipt; see tx_index.h */
    STATE_BLOCK = 6,     /* id -> height */
    STATE_HISTORY = 7,   /* concern, place -> nothing; see history.h */
    STATE_RAW = 8,       /* place -> time, transaction */
    STATE_BALANCES = 9,  /* height -> changed balances; see balances.h */
    STATE_TIMERS = 10,   /* height -> vt_timer_results, unless it is empty */
    STATE_PAGE = 11,     /* ledger, id -> page; see pages.h */
    STATE_DEAD = 12,     /* ledger, holder, first id -> ids of dead pages */
    STATE_ASSET = 13,    /* id -> nothing; see census.h */
    STATE_POSTINGS = 14, /* see postings.h */
    STATE_SPACES = 15
};

#define STATE_REFUSAL "the state store does not take a record"

/* First place of a store among the four: aliases are written and read once. */
static inline int is_first_store(const struct vt_store *ledger, int i)
{
    for (int k = 0; k < i; k++) {
        if (ledger[k].db == ledger[i].db) {
            return 0;
        }
    }
    return 1;
}

#endif
