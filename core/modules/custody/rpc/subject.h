/* SPDX-License-Identifier: Apache-2.0
 *
 * subject.h - what the descriptions of deposits and of payouts share. Threads
 * and ownership are as in api/process/process.h.
 */
#ifndef VT_MODULES_CUSTODY_RPC_SUBJECT_H
#define VT_MODULES_CUSTODY_RPC_SUBJECT_H

#include "api/process/process.h"
#include "modules/custody/custody.h"

/* What a transaction is about. A deposit is named by its coin or its number. */
struct subject {
    enum { NEITHER, DEPOSIT, PAYOUT } type;
    struct vt_address account;
    uint32_t network;
    uint64_t number;
    struct vt_view coin;
};

/* A failed transaction is about neither, unless it is a late report. Thread:
 * any. */
struct subject vt_custody_subject(const struct vt_process_tx *t);
vt_process_describer vt_payout_describe_process;

static inline void set_network(struct vt_process *p,
                               struct vt_ledger_store *store, uint32_t number)
{
    struct vt_network network;

    vt_network_load(store, number, &network);
    vt_process_set(p, "network", network.ledger.name);
}

/* The account's transactions around the one that was asked for. */
static inline struct vt_process_search around(const struct vt_process_tx *t,
                                              const struct vt_address *account)
{
    return (struct vt_process_search){.account = *account,
                                      .height = t->height,
                                      .looks_back = true,
                                      .looks_ahead = true};
}

static inline struct vt_hash digest_of(struct vt_view bytes)
{
    struct vt_hash digest = {};

    if (bytes.len > 0) {
        vt_hash_plain(bytes.ptr, bytes.len, &digest);
    }
    return digest;
}

#endif
