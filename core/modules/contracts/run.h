/* SPDX-License-Identifier: Apache-2.0
 *
 * run.h - one call tree: code of contracts runs, calls others, and what a
 * failed call did is undone. Private to this module.
 *
 *   CONTRACT transaction, or a question -> vt_run_call -> execute of a machine
 *                                              ^                |
 *                                              +-- call --------+
 *
 * All bounds count what happened in order, so every node meets them at the same
 * place.
 */
#ifndef VT_MODULES_CONTRACTS_RUN_H
#define VT_MODULES_CONTRACTS_RUN_H

#include "base/map.h"
#include "modules/contracts/internal.h"

#define VT_RUN_CODE_GAS 4u /* for each byte of code, before it runs */

/* What the calls of a block have used so far. */
struct vt_block_usage {
    uint64_t runs, accounts, result_bytes, gas;
    struct vt_map *slots; /* address and key -> struct vt_slot_usage */
    struct vt_arena arena;
};

struct vt_slot_usage {
    uint64_t seen_in; /* the last run that looked at it */
    size_t kept_at;   /* where its last element of vt_run.changes ends */
};

struct vt_run {
    struct vt_exec *x;
    struct vt_block_usage *block;
    int is_read_only;
    /* A pointer for each change that counts towards VT_RUN_UNDOS_MAX: the
     * slot's usage, or NULL. The count is a rule, so it is not taken from the
     * store. */
    struct vt_buf changes;
    size_t floor; /* what the innermost call may take back begins there */
    struct vt_buf events; /* as in the result */
    uint32_t event_count;
    uint32_t slots, accounts; /* looked at */
    int64_t refund;
    int64_t used; /* gas, before the refund */
    struct vt_amount burned;
    int is_over; /* a bound was met: the tree fails */
};

/* Returns VT_OK or VT_E_NOMEM. vt_run_end follows in both cases. */
vt_status vt_run_begin(struct vt_exec *x, int is_read_only, struct vt_run *run);
void vt_run_end(struct vt_run *run);

/* A call from outside; call has kind, self, gas and input. Its value is the
 * caller's. output is empty before. Returns VT_OK with *result, or this node's
 * trouble. */
vt_status vt_run_call(struct vt_run *run, const struct vt_address *caller,
                      struct vt_amount value, const struct vt_vm_call *call,
                      struct vt_vm_result *result, struct vt_buf *output);

void vt_run_count_changes(struct vt_run *run, const struct vt_slot_usage *slot,
                          size_t count);
/* The code of an account, empty when it has none. */
vt_status vt_run_code(struct vt_run *run, const struct vt_address *address,
                      struct vt_view *code);

/* run_state.c: what machines see; ctx is one running call. */
struct vt_xctx {
    struct vt_run *run;
    struct vt_address self;
    uint32_t depth;
    int is_read_only;
    vt_status refused; /* the last thing the host did not allow it */
};
extern const struct vt_vm_state vt_run_state;
void vt_run_account(const struct vt_address *address, uint8_t out[32]);
void vt_run_amount(struct vt_amount amount, uint8_t out_be[32]);
/* A call inside of one: run.c. */
vt_status vt_run_inner(struct vt_xctx *from, const struct vt_vm_call *call,
                       struct vt_vm_result *result, struct vt_sink *output);

#endif
