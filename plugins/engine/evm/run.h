/* SPDX-License-Identifier: Apache-2.0
 *
 * run.h - what the machine remembers during one transaction (the substate of
 * the Yellow Paper), and its way to the host.
 *
 * A fault of the node is sticky. After the first one, the host is not called
 * again, and each function here returns a harmless value. Callers therefore go
 * on to the end of their instruction, where `fault` is checked once.
 *
 * Thread: that of the transaction.
 */
#ifndef VT_EVM_RUN_H
#define VT_EVM_RUN_H

#include <vt/evm.h>

#include "code.h"
#include "precompiles.h"
#include "word.h"

struct vt_vm {
    enum evm_fork fork;
    struct evm_cache *cache;
    struct evm_precompiles *precompiles;
};

/* A member of a balanced tree. Contracts choose the keys, and could make those
 * of a hash table collide, since a virtual machine has no secret seed. */
struct evm_node {
    struct word key;
    struct evm_node *left, *right;
    uint32_t level;
};

struct evm_slot {
    struct evm_node node;
    struct evm_slot *next_written;
    struct word original; /* valid once it is written */
    struct word transient;
    uint8_t is_warm, is_written;
};

/* The key is the address. */
struct evm_account {
    struct evm_node node;
    struct evm_account *next;
    struct evm_node *slots;
    struct evm_slot *written; /* including the writes that were undone */
    uint8_t address[VT_EVM_ADDRESS_LEN];
    uint8_t is_warm, is_precompile, is_created, is_destroyed;
};

/* A state to which the run can go back. */
struct evm_mark {
    size_t changes;
    uint64_t refund;
};

struct evm_run {
    struct vt_vm *vm;
    struct vt_evm_host *host;
    const struct vt_evm_transaction *tx;
    vt_status fault;
    uint64_t refund;
    struct evm_account *account_list;
    /* The last balance that was read, until the host is called again. */
    const struct evm_account *balance_owner;
    struct word balance;
    /* The rest is private to run.c. */
    struct evm_node *accounts, *codes;
    struct evm_held_code *held;
    struct evm_chunk *chunk;
    struct evm_change *changes;
    size_t change_count, change_room;
    struct evm_account spare_account; /* what is returned without memory */
    struct evm_slot spare_slot;
};

/* Calls a function of the host, unless there was a fault. */
#define EVM_HOST(run, function, ...)                                           \
    ((run)->balance_owner = NULL,                                              \
     evm_fail((run), (run)->fault != VT_OK                                     \
                         ? VT_OK                                               \
                         : (run)->host->function((run)->host, __VA_ARGS__)))

/* Records the first status that is not VT_OK. */
static inline void evm_fail(struct evm_run *run, vt_status status)
{
    if (run->fault == VT_OK) {
        run->fault = status;
    }
}

/* Frees what the run holds. It began as zeros, but for its first members. */
void evm_run_release(struct evm_run *run);

/* These find or add a record, which lasts as long as the run. Only the low 160
 * bits of a word are its address. */
struct evm_account *evm_account_of(struct evm_run *run,
                                   const struct word *address);
struct evm_account *evm_account_at(struct evm_run *run,
                                   const uint8_t address[20]);
struct evm_slot *evm_slot_of(struct evm_run *run, struct evm_account *account,
                             const struct word *key);
/* Zero unless it was set. It adds no record. */
struct word evm_transient_of(const struct evm_account *account,
                             const struct word *key);

/* These change a record so that it can be undone. The first returns whether the
 * flag was clear. */
int evm_raise(struct evm_run *run, uint8_t *flag);
void evm_assign(struct evm_run *run, struct word *place,
                const struct word *value);
struct evm_mark evm_mark(const struct evm_run *run);
void evm_undo(struct evm_run *run, struct evm_mark mark);

/* These ask the host again, as each call of it may change the answer. */
struct vt_evm_account evm_state_of(struct evm_run *run,
                                   const struct evm_account *account);
struct word evm_balance_of(struct evm_run *run,
                           const struct evm_account *account);
/* The code that `state` names, or NULL. It lasts as long as the run. */
const struct evm_code *evm_code_of(struct evm_run *run,
                                   const struct evm_account *account,
                                   const struct vt_evm_account *state);

int evm_has_code(const struct vt_evm_account *state);
/* EIP-161: it has no nonce, balance or code. */
int evm_is_empty(const struct vt_evm_account *state);

#endif
