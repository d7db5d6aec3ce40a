/* SPDX-License-Identifier: Apache-2.0
 *
 * exit.h - the exit from a subchain that closes or dies, as nodes and tools see
 * it. docs/subchains.md describes it. Arguments are borrowed, and a failed read
 * stays in the store or the state. Thread: any.
 */
#ifndef VT_MODULES_MOVES_EXIT_H
#define VT_MODULES_MOVES_EXIT_H

#include "modules/bank/schema.h"
#include "modules/moves/moves.h"

#define VT_RULES_EXITS 3u

/* ---- on the main chain --------------------------------------------------- */

/* The highest attested state of a subchain, under any rule version. */
void vt_exit_find_root(struct vt_ledger_store *store,
                       const struct vt_hash *chain, struct vt_exit_root *out);
/* The highest one against which a transfer may have been paid or refunded.
 * Older rules kept no record, so any state of their time may have been used.
 * Returns 0 in that case. */
int vt_exit_find_settled(struct vt_ledger_store *store,
                         const struct vt_hash *chain, struct vt_exit_root *out);
/* Returns 1, with the asset, if it came from that chain and some is here. */
int vt_exit_has_issued(struct vt_ledger_store *store,
                       const struct vt_hash *chain, const struct vt_hash *id,
                       struct vt_asset *out);

/* What a main chain asks of a subchain's validators. */
struct vt_exit_demand {
    int is_active; /* it has exits, and the subchain may need one */
    int is_closed;
    uint64_t attested_height; /* 0 unless it is active */
    struct vt_exit_root root; /* the highest attested state */
    int64_t due_ms;    /* it awaits a state of this time or later; or 0 */
    int64_t closes_ms; /* later payments would not count; or 0 */
};
void vt_exit_demand_of(const struct vt_rules *rules,
                       const struct vt_state *state,
                       const struct vt_hash *chain, struct vt_exit_demand *out);

/* ---- on the subchain ----------------------------------------------------- */

/* The parameters of exit.proofs. */
struct vt_exit_query {
    struct vt_hash parent;
    struct vt_address owner;
    struct vt_view after;
    int is_deposit;
    uint64_t number;
};
/* Adds the result of exit.proofs to the open object. Returns VT_OK,
 * VT_E_INVALID for a bad `after`, or the error of a read. */
vt_status vt_exit_put_proofs(struct vt_json_maker *m,
                             const struct vt_state *state,
                             const struct vt_exit_query *query);

#endif
