/* SPDX-License-Identifier: Apache-2.0
 *
 * run.h - one call tree: code of contracts runs, calls others, and what a
 * failed call did is undone. For this module, and for those with a run_code
 * hook.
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

/* What the calls of a block have used so far; see also vt_contracts_merge. */
struct vt_block_usage {
    uint64_t runs, accounts, result_bytes, gas, timer_gas;
    uint64_t entries, written; /* accesses and bytes of stable VMs */
    struct vt_map *slots;      /* address and key -> struct vt_slot_usage */
    struct vt_arena arena;
    struct vt_buf timer_results; /* see vt_timer_results */
    uint32_t timer_count;        /* of those results */
    struct vt_meter *meter;      /* of the action that is running, or NULL */
};

/* Whether the most that one more call tree can do still fits. */
int vt_block_has_room(const struct vt_block_usage *used);

static inline uint64_t vt_timer_gas_max(const struct vt_rules *rules)
{
    return rules->block_gas / 2;
}

struct vt_slot_usage {
    uint64_t seen_in; /* the last run that looked at it */
    size_t kept_at;   /* where its last element of vt_run.changes ends */
};

/* Finds or adds the slot with this address and key. NULL without memory. */
struct vt_slot_usage *vt_block_slot(struct vt_block_usage *block,
                                    const void *id);

/* A refusal that is no fault of the contract that meets it. */
struct vt_obstacle {
    enum vt_obstacle_kind reason; /* 0: there was none */
    struct vt_address subject, caller;
    struct vt_amount needed; /* to set a timer */
    struct vt_hash asset;    /* that a control has stopped */
};

struct vt_run {
    struct vt_exec *x;
    struct vt_block_usage *block;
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
    size_t written;
    uint64_t evm_gas;     /* in Ethereum's units, also of calls that failed */
    struct vt_buf files;  /* the ids of the code used, only if it is traced */
    struct vt_buf called; /* the addresses of the calls that may write */
    size_t posted;        /* the length of the block's postings before it */
    struct vt_obstacle obstacle; /* the last one */
    struct vt_loops *loops;      /* see loops.h; NULL before the first */
    int has_bad_code, is_query;
    int is_over; /* a bound was met: the tree fails */
};

/* What an action of another module sees through meter.h. */
struct vt_meter {
    struct vt_run *run;
    uint64_t gas_left;
    int has_result;
    struct vt_amount result;
};
/* Runs the action. After an error, the caller undoes its effects. */
uint32_t vt_meter_act(struct vt_meter *meter, const struct vt_tx *action);

/* A call, and then its result. */
struct vt_run_message {
    struct vt_address caller, to;
    struct vt_hash asset;
    struct vt_amount amount; /* becomes what has arrived after the burn */
    enum vt_call_kind kind;
    int is_read_only;
    int skips_migrate;            /* in an upgrade */
    struct vt_migration_row *row; /* of a migration, instead of an input */
    int64_t gas;
    struct vt_view input;
    struct vt_translator *translator; /* see frame.h; NULL for none */
    struct vt_vm_result result;
    int is_json;      /* the output, which then explains every outcome */
    uint32_t refusal; /* the code of a control that stopped the payment, or 0 */
};

/* A point of a call tree, to which a failed call goes back. */
struct vt_run_mark {
    size_t savepoint, undos, floor, events, removals;
    uint32_t event_count;
    int64_t refund;
    struct vt_amount burned;
    size_t called;
};
struct vt_run_mark vt_run_here(const struct vt_run *run);
void vt_run_go_back(struct vt_run *run, const struct vt_run_mark *mark);
/* Whether the address has code, here or in a module with a run_code hook. */
int vt_run_can_call(struct vt_exec *x, const struct vt_address *address);

/* Returns VT_OK or VT_E_NOMEM. vt_run_end follows in both cases. */
vt_status vt_run_begin(struct vt_exec *x, struct vt_run *run);
void vt_run_end(struct vt_run *run);
/* For vt_run_end: moves the plain payments that would be stranded in a contract
 * to its declined address, which has no key, and records them as undelivered.
 */
void vt_run_set_declined_aside(const struct vt_run *run);
void vt_declined_address(const struct vt_address *contract,
                         struct vt_address *out);

/* These record a fault of the node in the store. The first makes the outermost
 * call, with an empty `output`; the second makes any. */
void vt_run_call(struct vt_run *run, struct vt_run_message *message,
                 struct vt_buf *output);
void vt_run_send(struct vt_run *run, const struct vt_xctx *from,
                 struct vt_run_message *message, struct vt_sink *output);
/* Passes the output of a finished call to its caller. */
void vt_run_deliver(const struct vt_xctx *callee,
                    struct vt_run_message *message, struct vt_view bytes,
                    struct vt_sink *output);
/* Returns the code of vt_bank_send, and changes nothing after an error. *amount
 * becomes what arrives after the burn. */
uint32_t vt_run_pay(struct vt_run *run, const struct vt_address *from,
                    const struct vt_address *to, const struct vt_hash *asset,
                    struct vt_amount *amount);
/* Reads nothing under rule version 1. */
void vt_run_deployment(struct vt_exec *x, const struct vt_address *address,
                       struct vt_deployment *out);
int vt_run_is_paused(const struct vt_xctx *callee,
                     const struct vt_deployment *deployment,
                     enum vt_call_kind kind);

/* A full buffer is the contract's fault, but a lack of memory is the node's. */
static inline void vt_run_check_memory(struct vt_exec *x,
                                       const struct vt_buf *buf)
{
    vt_store_fail(x->store, buf->failed == VT_E_NOMEM ? VT_E_NOMEM : VT_OK);
}

void vt_run_count_changes(struct vt_run *run, const struct vt_slot_usage *slot,
                          size_t count);
/* The code of an account, empty when it has none. */
vt_status vt_run_code(struct vt_run *run, const struct vt_address *address,
                      struct vt_view *code);

/* run_state.c: what machines see; ctx is one running call. */
struct vt_xctx {
    struct vt_run *run;
    const struct vt_xctx *parent;
    struct vt_address self;
    uint32_t depth;
    int is_read_only, is_stable, allows_reentry;
    vt_status refused; /* the last thing the host did not allow it */
};
extern const struct vt_vm_state vt_run_state;
void vt_run_account(const struct vt_address *address, uint8_t out[32]);
/* Returns 0 if the word is out of range. */
int vt_run_read_account(const uint8_t account[32], struct vt_address *out);
vt_status vt_run_count_account(struct vt_xctx *x);
/* A call inside of one: run.c. */
vt_status vt_run_inner(struct vt_xctx *from, const struct vt_vm_call *call,
                       struct vt_vm_result *result, struct vt_sink *output);

#endif
