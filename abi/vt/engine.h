/* SPDX-License-Identifier: Apache-2.0
 *
 * engine.h - DRAFT interface "x.engine/1": virtual machines for contracts.
 *
 * New virtual machines use the stable interface in vm.h, which also has the
 * outcomes and the kinds of call. Plugins of this draft keep loading.
 *
 *   code -> validate -> (published) -> prepare once -> execute many times
 *                                                       |        ^
 *                                       struct vt_vm_state, the host's side
 *
 * The host owns all state and undoes what a failed call did; metering is the
 * engine's duty, R44. Same code, input and answers of the host: same outcome,
 * gas and output, on every machine. outcome 0 done, >0 failed by the rules
 * (goes into the receipt, equal on all nodes); a negative status is engine
 * trouble and never reaches a block: this node stops the chain.
 *
 * Accounts are addresses: 21 bytes, then zeros. Amounts are the chain's token,
 * in smallest units, big-endian.
 *
 * The conformance tests also require:
 *  - `sample` stores its input, reads it back and returns it, with the same gas
 *    and calls to the host in every instance and process. With less gas it runs
 *    out of gas.
 *  - validate says in err why it refuses code. Damaged code that it accepts
 *    runs to an outcome within its gas.
 *  - gas_table writes some text, which is the same for all instances.
 */
#ifndef VT_ENGINE_H
#define VT_ENGINE_H

#include <vt/vm.h>

VT_BEGIN_DECLS

#define VT_IF_ENGINE "x.engine/1"

struct vt_xctx;

#define VT_CALL_READ_ONLY 1u /* flags: store, event and value are denied */

struct vt_vm_call {
    uint32_t size;
    uint32_t kind; /* enum vt_call_kind */
    uint32_t depth, flags;
    uint64_t revision; /* of the chain's rules for this engine */
    int64_t gas;       /* all it may use */
    uint8_t self[32], caller[32];
    uint8_t value_be[32]; /* came with the call, belongs to self already */
    struct vt_view input;
};

/* All zeros when it comes. gas_left is 0..call.gas, and only a call that is
 * done or reverted keeps it. */
struct vt_vm_result {
    uint32_t size;
    int32_t outcome;
    int64_t gas_left, gas_refund; /* the refund is added when all is done */
};

/* What `store` did to an entry, for its price. */
enum vt_stored {
    VT_STORED_SAME = 0,
    VT_STORED_CHANGED = 1,
    VT_STORED_NEW = 2,
    VT_STORED_DELETED = 3
};

/* Fields of `block`; numbers are big-endian. */
enum vt_block_field {
    VT_BLOCK_HEIGHT = 1,
    VT_BLOCK_TIME_MS = 2, /* Unix time of the block */
    VT_BLOCK_PROPOSER = 3,
    VT_BLOCK_CHAIN = 4 /* id of the chain */
};

/*
 * Host side of one call tree; every function is metered by the engine. After a
 * status other than VT_OK the engine ends the call: VT_E_LIMIT, VT_E_DENIED and
 * VT_E_UNSUPPORTED are the contract's fault and a trap, all others this node's
 * trouble, which execute returns.
 *
 * load      entry `key` of an account, zeros when there is none. *warm: 1 when
 *           this call tree has seen it before. Returns VT_OK, VT_E_LIMIT.
 *           Thread: the thread that called execute.
 * store     of the running account only; zeros delete it. *how: enum vt_stored.
 *           Returns VT_OK, VT_E_DENIED in a read-only call or for another's
 *           entry, VT_E_LIMIT. Thread: the same.
 * balance   Returns VT_OK, VT_E_LIMIT. Thread: the same.
 * code      of an account, borrowed until execute returns; empty when it has
 *           none. Returns VT_OK, VT_E_LIMIT. Thread: the same.
 * call      call->self with value_be of the running account's tokens, on any
 *           engine of the chain; an account without code just gets them. kind,
 *           depth, revision and caller are the host's to fill. Code costs 4
 *           units of call->gas for each of its bytes. What it did is undone
 *           when its outcome is not 0; *result has what is left of call->gas.
 *           Returns VT_OK, VT_E_DENIED for a value in a read-only call and for
 *           what is no account, VT_E_LIMIT, or what execute returned. Thread:
 *           the same.
 * event     topics: at most VT_TOPICS_MAX elements of 32 bytes. Returns VT_OK,
 *           VT_E_DENIED in a read-only call or for another account,
 *           VT_E_LIMIT. Thread: the same.
 * block     field: enum vt_block_field. Returns VT_OK, VT_E_UNSUPPORTED for
 *           others. Thread: the same.
 */
struct vt_vm_state {
    uint32_t size;
    uint32_t reserved;
    vt_status (*load)(struct vt_xctx *x, const uint8_t account[32],
                      const uint8_t key[32], uint8_t out[32],
                      uint32_t *warm) VT_POOL;
    vt_status (*store)(struct vt_xctx *x, const uint8_t account[32],
                       const uint8_t key[32], const uint8_t value[32],
                       uint32_t *how) VT_POOL;
    vt_status (*balance)(struct vt_xctx *x, const uint8_t account[32],
                         uint8_t out_be[32]) VT_POOL;
    vt_status (*code)(struct vt_xctx *x, const uint8_t account[32],
                      struct vt_view *out) VT_POOL;
    vt_status (*call)(struct vt_xctx *x, const struct vt_vm_call *call,
                      struct vt_vm_result *result,
                      struct vt_sink *output) VT_POOL;
    vt_status (*event)(struct vt_xctx *x, const uint8_t account[32],
                       struct vt_tab topics, struct vt_view data) VT_POOL;
    vt_status (*block)(struct vt_xctx *x, uint32_t field,
                       uint8_t out[32]) VT_POOL;
};

/*
 * create    Returns VT_OK and *out. Thread: init.
 * destroy   Returns nothing. Thread: init.
 * validate  may this code be published under this revision? Returns VT_OK with
 *           *verdict, and with VT_BAD why in err. Thread: any.
 * prepare   compile once; shareable between threads. Code that was found good
 *           has to pass. Returns VT_OK and *out. Thread: pool.
 * release   Returns nothing. Thread: any.
 * execute   Returns VT_OK with the outcome in *result, or engine trouble.
 *           Thread: pool.
 * gas_table canonical text whose hash is a chain parameter. Returns VT_OK.
 *           Thread: any.
 */
struct vt_vm_engine {
    uint32_t size;
    uint32_t flags;
    const char *bytecode; /* "wasm-mvp-det-1": 1..32 of a-z 0-9 _ . - */
    uint64_t revision_min, revision_max;
    vt_status (*create)(const struct vt_host *host, const struct vt_cfg *cfg,
                        struct vt_vm **out, struct vt_err *err) VT_INIT;
    void (*destroy)(struct vt_vm *vm) VT_INIT;
    vt_status (*validate)(struct vt_vm *vm, uint64_t revision,
                          struct vt_view code, uint32_t *verdict,
                          struct vt_err *err) VT_ANY;
    vt_status (*prepare)(struct vt_vm *vm, uint64_t revision,
                         struct vt_view code, struct vt_code **out,
                         struct vt_err *err) VT_POOL;
    void (*release)(struct vt_vm *vm, struct vt_code *code) VT_ANY;
    vt_status (*execute)(struct vt_vm *vm, const struct vt_code *code,
                         const struct vt_vm_state *state, struct vt_xctx *x,
                         const struct vt_vm_call *call,
                         struct vt_vm_result *result,
                         struct vt_sink *output) VT_POOL;
    vt_status (*gas_table)(struct vt_vm *vm, uint64_t revision,
                           struct vt_sink *out) VT_ANY;
    /* code that stores something and reads it back: tests call it */
    const char *sample;
    uint64_t sample_len; /* bytes */
    /* Optional, since ABI 1.1: code that loops for ever without using the host.
     * The conformance tests expect it to run out of gas. */
    struct vt_view endless;
};

VT_END_DECLS
#endif
