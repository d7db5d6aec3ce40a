/* SPDX-License-Identifier: Apache-2.0
 *
 * evm.h - DRAFT types of `transact` in vm.h: a virtual machine that runs whole
 * Ethereum transactions. Since ABI 1.2; the types can only grow.
 *
 *   transact -> enter -> load, store, log, enter ... leave -> leave
 *
 * The VM owns what lasts for one transaction: the call frames, gas in
 * Ethereum's units, warm accounts and slots, original values, transient storage
 * and the precompiled contracts. The host owns all accounts, and undoes what a
 * failed frame did. Before `transact` the host has checked the signature, the
 * nonce and the price, taken the fee and raised the sender's nonce; it refunds
 * unused gas afterwards.
 *
 * Any host function may change balances and stored values besides those that it
 * names, so a VM remembers neither. Numbers of 32 bytes are big-endian.
 * Arguments are borrowed for the call, and a view that the host returns is
 * valid until its next function. Determinism and faults are as in vm.h.
 *
 * The conformance tests also require:
 *  - Each `enter` has its `leave` before transact returns VT_OK. The VM uses no
 *    host function after a fault, and does not go on with a frame that the host
 *    has ended.
 *  - An endless loop runs out of gas, and an endless recursion fits a thread
 *    with a stack of 512 KiB.
 *  - A failed allocation leaks nothing and never changes a result.
 */
#ifndef VT_EVM_H
#define VT_EVM_H

#include <vt/vm.h>

VT_BEGIN_DECLS

#define VT_EVM_BYTECODE "evm"
#define VT_EVM_ADDRESS_LEN 20u

/* An outcome besides enum vt_outcome: no block may contain the transaction. */
#define VT_EVM_INVALID 16u

/* Bits of vt_evm_transaction.flags. */
#define VT_EVM_CREATES 1u /* `input` is initialisation code; `to` is unused */
/* Only tell whether it is valid; no host is given. The mempool and the API ask
 * this, so such a call is in the domain VT_ANY and must not block. */
#define VT_EVM_CHECK 2u
/* A call from another VM. It has no intrinsic gas, floor, cap or refund. */
#define VT_EVM_INNER 4u
#define VT_EVM_READ_ONLY 8u /* as within STATICCALL */
/* A query: the cap on a gas limit does not apply. */
#define VT_EVM_UNCAPPED 16u

struct vt_evm_block {
    uint32_t size;
    uint32_t reserved;
    uint64_t chain_id, number, time, gas_limit; /* the time is in seconds */
    uint8_t random[32], base_fee[32], blob_base_fee[32];
    uint8_t coinbase[VT_EVM_ADDRESS_LEN];
    uint32_t reserved2;
};

struct vt_evm_transaction {
    uint32_t size;
    uint32_t flags;
    uint64_t revision; /* of the chain's rules for this VM */
    uint64_t gas_limit;
    uint64_t nonce; /* the sender's before this transaction */
    uint8_t value[32], gas_price[32];
    uint8_t sender[VT_EVM_ADDRESS_LEN], to[VT_EVM_ADDRESS_LEN];
    uint8_t origin[VT_EVM_ADDRESS_LEN];
    uint32_t type; /* of EIP-2718: 0, 1, 2 or 4 */
    struct vt_view input;
    /* The contents of these two RLP lists, which the host has found to be
     * well-formed: those of EIP-2930 and of EIP-7702. */
    struct vt_view access_list, authorizations;
};

/* The host zeroes it. */
struct vt_evm_result {
    uint32_t size;
    uint32_t outcome;  /* enum vt_outcome, or VT_EVM_INVALID */
    uint64_t gas_used; /* to be paid for: after the refund and the floor */
    uint64_t gas_run;  /* the same without the refund */
    uint8_t created[VT_EVM_ADDRESS_LEN]; /* also if the creation failed */
    uint32_t reserved;
};

/* Bits of vt_evm_account.flags. */
#define VT_EVM_HAS_STORAGE 1u  /* it prevents a creation there (EIP-7610) */
#define VT_EVM_FOREIGN 2u      /* the host runs it; its code is only for show */
#define VT_EVM_KEY_REPLACED 4u /* its key's authorizations are skipped */
#define VT_EVM_KEY_REVOKED 8u  /* ecrecover gives no output for its key */

/* An account that does not exist is one with zeros and without code. */
struct vt_evm_account {
    uint32_t size;
    uint32_t flags;
    uint64_t nonce;
    uint8_t balance[32];
    uint8_t code_hash[32]; /* Keccak-256, or zeros if it has no code */
};

/* The numbers are those of the opcodes. */
enum vt_evm_kind {
    VT_EVM_CREATE = 0xf0,
    VT_EVM_CALL = 0xf1,
    VT_EVM_CALLCODE = 0xf2,
    VT_EVM_DELEGATECALL = 0xf4,
    VT_EVM_CREATE2 = 0xf5,
    VT_EVM_STATICCALL = 0xfa,
    VT_EVM_SELFDESTRUCT = 0xff
};

/* `from` is the account that runs the opcode, and `to` its target. */
struct vt_evm_message {
    uint32_t size;
    uint32_t kind;  /* enum vt_evm_kind */
    uint32_t flags; /* VT_EVM_READ_ONLY */
    uint32_t depth; /* from 0 */
    uint64_t gas;
    uint8_t value[32];
    uint8_t from[VT_EVM_ADDRESS_LEN], to[VT_EVM_ADDRESS_LEN];
    struct vt_view input;
};

/* How a frame ended. In a host's answer, VT_OUT_DONE means "go on". */
struct vt_evm_ending {
    uint32_t size;
    uint32_t outcome; /* enum vt_outcome */
    uint64_t gas_left;
    /* The return or revert data, or a created contract's code. With another
     * outcome, a line of text that says why. */
    struct vt_view output;
};

/*
 * Each function returns VT_OK or a fault of this node, with which the VM
 * abandons its frames and returns from `transact`. The VM passes an *answer
 * with its size, VT_OUT_DONE and no output. If the host changes that to
 * VT_OUT_REVERTED or VT_OUT_NO_FUNDS, the frame reverts with the output and
 * keeps its gas. Any other outcome consumes the frame's gas.
 *
 * account     Returns as above. Thread: that of transact.
 * code        Returns as above. Thread: the same.
 * load        Returns as above. Thread: the same.
 * store       *answer may end the running frame. Returns as above. Thread: the
 *             same.
 * set_nonce   Returns as above. Thread: the same.
 * set_code    empty code removes it. Returns as above. Thread: the same.
 * burn        destroys an account's balance. Returns as above. Thread: the
 *             same.
 * log         topics: 0 to 4 times 32 bytes. *answer may end the running frame.
 *             Returns as above. Thread: the same.
 * block_hash  of one of the 256 blocks before this one. Returns as above.
 *             Thread: the same.
 * enter       begins a frame, also the outermost one, that of a precompile and
 *             one without code. It sets a savepoint, and moves the value unless
 *             the kind is CALLCODE, DELEGATECALL or STATICCALL. *answer may end
 *             the new frame before it runs; for SELFDESTRUCT that ends the
 *             running one, too. `leave` follows in either case. Returns as
 *             above. Thread: the same.
 * leave       ends the newest frame, and undoes all since its savepoint unless
 *             the outcome is VT_OUT_DONE. Returns as above. Thread: the same.
 * call        runs the frame of a foreign account, between enter and leave, and
 *             fills in all of *answer. It may call `transact` again on this
 *             thread, at most 16 calls deep. Returns as above. Thread: the
 *             same.
 */
struct vt_evm_host {
    uint32_t size;
    uint32_t reserved;
    const struct vt_evm_block *block;
    vt_status (*account)(struct vt_evm_host *host, const uint8_t address[20],
                         struct vt_evm_account *out) VT_POOL;
    vt_status (*code)(struct vt_evm_host *host, const uint8_t address[20],
                      struct vt_view *out) VT_POOL;
    vt_status (*load)(struct vt_evm_host *host, const uint8_t address[20],
                      const uint8_t slot[32], uint8_t out[32]) VT_POOL;
    vt_status (*store)(struct vt_evm_host *host, const uint8_t address[20],
                       const uint8_t slot[32], const uint8_t value[32],
                       struct vt_evm_ending *answer) VT_POOL;
    vt_status (*set_nonce)(struct vt_evm_host *host, const uint8_t address[20],
                           uint64_t nonce) VT_POOL;
    vt_status (*set_code)(struct vt_evm_host *host, const uint8_t address[20],
                          struct vt_view code) VT_POOL;
    vt_status (*burn)(struct vt_evm_host *host,
                      const uint8_t address[20]) VT_POOL;
    vt_status (*log)(struct vt_evm_host *host, const uint8_t address[20],
                     struct vt_view topics, struct vt_view data,
                     struct vt_evm_ending *answer) VT_POOL;
    vt_status (*block_hash)(struct vt_evm_host *host, uint64_t number,
                            uint8_t out[32]) VT_POOL;
    vt_status (*enter)(struct vt_evm_host *host,
                       const struct vt_evm_message *message,
                       struct vt_evm_ending *answer) VT_POOL;
    vt_status (*leave)(struct vt_evm_host *host,
                       const struct vt_evm_ending *ending) VT_POOL;
    vt_status (*call)(struct vt_evm_host *host,
                      const struct vt_evm_message *message,
                      struct vt_evm_ending *answer) VT_POOL;
};

VT_END_DECLS
#endif
