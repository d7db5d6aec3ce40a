/* SPDX-License-Identifier: Apache-2.0
 *
 * vm.h - the stable interface "vt.engine/1": virtual machines for contracts.
 *
 * A VM loads code once and executes it many times. The host owns all state,
 * charges for its own functions, and undoes what a failed call did. The VM
 * charges for everything else, so that no loop runs without using gas; one
 * unit of gas stands for about a nanosecond of work.
 *
 * The same code, frame and answers of the host must give the same outcome,
 * output and gas on every machine. Nothing may survive from one call to the
 * next. A negative status from the VM is a fault of this node: it never reaches
 * a block, and the node halts the chain.
 *
 * An account is an address of 21 bytes followed by zeros. An asset is its id.
 * An amount is a big-endian number of smallest units.
 *
 * Chains need rule version 2 for these VMs. The draft in engine.h keeps
 * loading, and contracts of both interfaces can call each other.
 *
 * The conformance tests also require:
 *  - Loading uses gas, the same each time, and runs out of gas under a smaller
 *    limit. Damaged code is refused with a reason or runs to an outcome; it
 *    never causes a fault.
 *  - `sample` gives the same output, gas and calls to the host in every
 *    instance, process, thread and nested call, with VT_VM_INTERPRET, and under
 *    every sufficient limit. Under a smaller one it runs out of gas.
 *  - frame->gas is read again after each host function, never grows, and never
 *    falls below 0. No host function is used after one has returned VT_E_STATE.
 *  - No program runs for 2 s of processor time under a small gas limit.
 *  - gas_table writes some text, which is the same for all instances.
 */
#ifndef VT_VM_H
#define VT_VM_H

#include <vt/host.h>

VT_BEGIN_DECLS

#define VT_IF_VM "vt.engine/1"

#define VT_VM_CODE_MAX 4194304u /* bytes of code; see also runtime_max */
#define VT_VM_KEY_MAX 224u
#define VT_VM_VALUE_MAX 32768u
#define VT_VM_TEXT_MAX 65536u /* an input, a request or an answer */
#define VT_TOPICS_MAX 4u

struct vt_vm;
struct vt_code;
struct vt_evm_host; /* evm.h declares these three */
struct vt_evm_transaction;
struct vt_evm_result;

/* Why code runs. */
enum vt_call_kind {
    VT_CALL_PLAIN = 0,   /* a transaction or another contract calls */
    VT_CALL_PUBLISH = 1, /* right after it was published */
    VT_CALL_UPGRADE = 2  /* it takes the place of other code, whose entries it
                            finds */
};

/* Outcomes; numbers from 16 on are the engine's own. */
enum vt_outcome {
    VT_OUT_DONE = 0,
    VT_OUT_REVERTED = 1, /* the code says no; output is its reason */
    VT_OUT_NO_GAS = 2,
    VT_OUT_TRAP = 3,     /* the code broke a rule of its machine */
    VT_OUT_NO_FUNDS = 4, /* the caller has less than the value */
    VT_OUT_DEPTH = 5,    /* too many calls inside of calls */
    VT_OUT_LIMIT = 6 /* more entries, events or output than one call tree may
                        have */
};

/* Bits of vt_vm_frame.flags and vt_vm_message.flags. */
#define VT_VM_READ_ONLY 1u
/* Message only: the sender may be called again before this call returns. */
#define VT_VM_ALLOW_REENTRY 2u
#define VT_VM_INTERPRET 4u /* frame only: do not use native code */
#define VT_VM_SIMULATED 8u /* frame only, since ABI 1.2: nobody pays for it */

/* One running call. The host owns it, and the VM writes only `gas`: it stores
 * what is left before it uses a host function and before it returns, and reads
 * it again after a host function. */
struct vt_vm_frame {
    uint32_t size;
    uint32_t kind; /* enum vt_call_kind */
    uint32_t depth, flags;
    int64_t gas;
    uint64_t height;
    int64_t time_ms;
    uint8_t chain[32], proposer[32], self[32], caller[32];
    uint8_t asset[32], amount_be[32]; /* came with the call; self owns it */
    struct vt_view input;
};

/* A call to another account. One without code only receives the amount. */
struct vt_vm_message {
    uint32_t size;
    uint32_t flags;
    int64_t gas; /* at most this much of the frame's gas */
    uint8_t to[32], asset[32], amount_be[32];
    struct vt_view input;
};

/* VT_VM_SM3 needs a chain at rule version 3. */
enum vt_vm_hash { VT_VM_SHA256 = 1, VT_VM_KECCAK256 = 2, VT_VM_SM3 = 3 };

/*
 * What a contract can do. Each function takes its price from frame->gas before
 * it acts. It returns VT_OK, or VT_E_STATE if the call has ended: it finished,
 * ran out of gas, exceeded a limit, did something forbidden, or the node
 * failed. The host has recorded which; the VM stops and returns VT_OK from
 * execute. A view that a function returns is valid until the next function.
 *
 * A contract with an interface description uses `request`. It cannot use `put`,
 * which would bypass its types. A contract without one cannot use `request`.
 *
 * finish    ends the call with an enum vt_outcome and its output. An outcome
 *           above VT_OUT_REVERTED consumes all gas, and its output is a line of
 *           text that says why. Returns VT_E_STATE. Thread: that of execute.
 * request   performs an operation of docs/contract-abi.md. *verdict is VT_GOOD
 *           with a result in *answer, or VT_BAD with an error. Returns as
 *           above. Thread: the same.
 * get       reads the contract's storage; *value is empty if the key is absent.
 *           Returns as above. Thread: the same.
 * put       writes it; an empty value deletes. Returns as above. Thread: the
 *           same.
 * next      finds the first key that starts with `prefix` and is above `after`
 *           in byte order; *key is empty at the end. Returns as above. Thread:
 *           the same.
 * balance   Returns as above. Thread: the same.
 * code      reads the SHA-256 or code id of an account's code, or zeros if it
 *           has none. Returns as above. Thread: the same.
 * call      runs a message on any VM of the chain. Its effects are undone
 *           unless *outcome is VT_OUT_DONE. Returns as above. Thread: the same.
 * event     topics: at most VT_TOPICS_MAX elements of 32 bytes. Returns as
 *           above. Thread: the same.
 * schedule  makes the contract call itself with `input` and `gas` in the first
 *           block at or after time_ms. The contract pays now; *id is 0 if it
 *           cannot. Returns as above. Thread: the same.
 * cancel    drops a timer of this contract, without a refund. Returns as above.
 *           Thread: the same.
 * hash      algorithm: enum vt_vm_hash. Returns as above. Thread: the same.
 * verify    checks a signature of one of the chain's schemes. `signer` becomes
 *           the key's account, or zeros. Returns as above. Thread: the same.
 * roles     the certified roles of an account, separated by commas. Returns as
 *           above. Thread: the same.
 */
struct vt_vm_host {
    uint32_t size;
    uint32_t reserved;
    vt_status (*finish)(struct vt_vm_frame *frame, uint32_t outcome,
                        struct vt_view output) VT_POOL;
    vt_status (*request)(struct vt_vm_frame *frame, uint32_t operation,
                         struct vt_view request, uint32_t *verdict,
                         struct vt_view *answer) VT_POOL;
    vt_status (*get)(struct vt_vm_frame *frame, struct vt_view key,
                     struct vt_view *value) VT_POOL;
    vt_status (*put)(struct vt_vm_frame *frame, struct vt_view key,
                     struct vt_view value) VT_POOL;
    vt_status (*next)(struct vt_vm_frame *frame, struct vt_view prefix,
                      struct vt_view after, struct vt_view *key,
                      struct vt_view *value) VT_POOL;
    vt_status (*balance)(struct vt_vm_frame *frame, const uint8_t account[32],
                         const uint8_t asset[32], uint8_t out_be[32]) VT_POOL;
    vt_status (*code)(struct vt_vm_frame *frame, const uint8_t account[32],
                      uint8_t out[32]) VT_POOL;
    vt_status (*call)(struct vt_vm_frame *frame,
                      const struct vt_vm_message *message, uint32_t *outcome,
                      struct vt_view *output) VT_POOL;
    vt_status (*event)(struct vt_vm_frame *frame, struct vt_tab topics,
                       struct vt_view data) VT_POOL;
    vt_status (*schedule)(struct vt_vm_frame *frame, int64_t time_ms,
                          struct vt_view input, int64_t gas,
                          uint64_t *id) VT_POOL;
    vt_status (*cancel)(struct vt_vm_frame *frame, uint64_t id) VT_POOL;
    vt_status (*hash)(struct vt_vm_frame *frame, uint32_t algorithm,
                      struct vt_view data, uint8_t out[32]) VT_POOL;
    vt_status (*verify)(struct vt_vm_frame *frame, struct vt_view scheme,
                        struct vt_view public_key, struct vt_view message,
                        struct vt_view signature, uint8_t signer[32]) VT_POOL;
    vt_status (*roles)(struct vt_vm_frame *frame, const uint8_t account[32],
                       struct vt_view *roles) VT_POOL;
};

/* Code to load. A runtime is code that contracts share, such as the
 * interpreter of a language. It is loaded on its own and never executed. */
struct vt_vm_program {
    uint32_t size;
    uint32_t is_runtime;
    uint64_t revision; /* of the chain's rules for this VM */
    int64_t gas;       /* all that loading may use */
    struct vt_view code;
    /* NULL if the contract names none. It may be released before the contract
     * is, so the VM keeps its own reference to what it needs. */
    struct vt_code *runtime;
    /* Since 1.2: the chain's rule version, from which a VM may accept new kinds
     * of code. The host executes code only under the version that loaded it.
     * With a host that ends before this member, the version is 2. */
    uint64_t rules;
    /* Since 1.2: NULL, except in a tool that builds a package. The VM may write
     * other code to it that behaves like this one, but is cheaper to load. */
    struct vt_sink *image;
};

/* The host zeroes it. `outcome` and `gas_used` are equal on all nodes, and
 * gas_used does not depend on the limit. */
struct vt_vm_loaded {
    uint32_t size;
    uint32_t outcome; /* VT_OUT_DONE, VT_OUT_NO_GAS, or VT_OUT_TRAP: refused */
    int64_t gas_used;
    uint64_t footprint;   /* bytes that the code holds while no call runs */
    struct vt_code *code; /* only with VT_OUT_DONE */
    /* Since 1.2: an upper bound of the footprint that is equal on all nodes, or
     * 0 if the VM has none. The host uses it from rule version 3. */
    uint64_t weight;
};

/*
 * create    Returns VT_OK and *out. Thread: init.
 * destroy   follows the release of all code. Returns nothing. Thread: init.
 * load      validates and prepares code, which threads may then share. Returns
 *           VT_OK with *loaded. The reason for a refusal in err goes into the
 *           receipt, so it is the same on all nodes. Thread: pool.
 * release   Returns nothing. Thread: any.
 * execute   runs one call. A host function may execute other code on the same
 *           thread, at most 16 calls deep. Without `finish`, the call is done
 *           and has no output. Returns VT_OK or a fault of this node. Thread:
 *           pool.
 * gas_table writes canonical text whose hash is a chain parameter. Returns
 *           VT_OK. Thread: any.
 *
 * Since ABI 1.2, a VM for the bytecode of evm.h has `transact` in place of
 * load, release, execute and the two programs. Chains need rule version 3 for
 * it.
 *
 * transact  runs one transaction, and writes its return or revert data to
 *           `output`. With VT_EVM_INVALID it has not used the host, and err has
 *           the reason. Returns VT_OK with *result, or a fault of this node.
 *           Thread: pool, or any with VT_EVM_CHECK (see vt/evm.h).
 */
struct vt_vm_table {
    uint32_t size;
    uint32_t flags;       /* 0 */
    const char *bytecode; /* the code format: 1 to 32 of a-z 0-9 _ . - */
    uint64_t revision_min, revision_max;
    vt_status (*create)(const struct vt_host *host, const struct vt_cfg *cfg,
                        struct vt_vm **out, struct vt_err *err) VT_INIT;
    void (*destroy)(struct vt_vm *vm) VT_INIT;
    vt_status (*load)(struct vt_vm *vm, const struct vt_vm_program *program,
                      struct vt_vm_loaded *loaded, struct vt_err *err) VT_POOL;
    void (*release)(struct vt_vm *vm, struct vt_code *code) VT_ANY;
    vt_status (*execute)(struct vt_vm *vm, struct vt_code *code,
                         const struct vt_vm_host *host,
                         struct vt_vm_frame *frame) VT_POOL;
    vt_status (*gas_table)(struct vt_vm *vm, uint64_t revision,
                           struct vt_sink *out) VT_ANY;
    /* Two programs for the conformance tests, without a runtime. `sample`
     * stores its input of 8 bytes under some key, reads it back and finishes
     * with it. `endless` loops for ever without using a host function. */
    struct vt_view sample, endless;
    /* Since 1.2: the bytes of the largest runtime that the VM takes from rule
     * version 3, if that is above VT_VM_CODE_MAX. */
    uint64_t runtime_max;
    vt_status (*transact)(struct vt_vm *vm, struct vt_evm_host *host,
                          const struct vt_evm_transaction *transaction,
                          struct vt_evm_result *result, struct vt_sink *output,
                          struct vt_err *err) VT_POOL;
};

VT_END_DECLS
#endif
