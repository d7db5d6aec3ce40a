/* SPDX-License-Identifier: Apache-2.0
 *
 * message.c - see message.h.
 */
#include "message.h"

#include "instructions.h"

#define RESERVED_FIRST_BYTE 0xefu /* EIP-3541 */

static int is_creation(const struct evm_frame *f)
{
    return f->message.kind == VT_EVM_CREATE ||
           f->message.kind == VT_EVM_CREATE2;
}

static void set_parties(struct evm_frame *f, struct evm_account *from,
                        struct evm_account *to)
{
    const uint32_t kind = f->message.kind;

    memcpy(f->message.from, from->address, sizeof f->message.from);
    memcpy(f->message.to, to->address, sizeof f->message.to);
    f->self =
        kind == VT_EVM_CALLCODE || kind == VT_EVM_DELEGATECALL ? from : to;
    f->caller = kind == VT_EVM_DELEGATECALL ? f->parent->caller : from;
}

struct evm_account *evm_message_call(struct evm_frame *f,
                                     struct evm_account *from,
                                     struct evm_account *to,
                                     const struct vt_evm_account *state_of_to)
{
    const uint8_t *delegate;

    set_parties(f, from, to);
    if (to->is_precompile || (state_of_to->flags & VT_EVM_FOREIGN) != 0) {
        f->runner = to->is_precompile ? EVM_PRECOMPILE : EVM_FOREIGN;
        return NULL;
    }
    f->code = evm_code_of(f->run, to, state_of_to);
    delegate = evm_code_delegate(f->code);
    if (delegate == NULL || f->run->vm->fork == EVM_CANCUN) {
        return NULL;
    }
    f->code = NULL;
    return evm_account_at(f->run, delegate);
}

void evm_message_delegate(struct evm_frame *f,
                          const struct evm_account *delegate)
{
    const struct vt_evm_account state = evm_state_of(f->run, delegate);

    f->code = evm_code_of(f->run, delegate, &state);
}

void evm_message_create(struct evm_frame *f, struct evm_account *from,
                        const uint8_t address[20])
{
    set_parties(f, from, evm_account_at(f->run, address));
    (void)evm_raise(f->run, &f->self->is_warm);
}

/* ---- the beginning of a frame -------------------------------------------- */

static enum evm_next begin_creation(struct evm_frame *f)
{
    struct evm_run *run = f->run;
    const struct vt_evm_account state = evm_state_of(run, f->self);

    if (state.nonce != 0 || evm_has_code(&state) ||
        (state.flags & (VT_EVM_HAS_STORAGE | VT_EVM_FOREIGN)) != 0) {
        return evm_trap(f, "contract address collision");
    }
    EVM_HOST(run, set_nonce, f->self->address, 1);
    (void)evm_raise(run, &f->self->is_created);
    f->code = f->initcode =
        evm_code_new(run->vm->cache, NULL, f->message.input);
    if (f->code == NULL) {
        evm_fail(run, VT_E_NOMEM);
        return EVM_ENDED;
    }
    f->pc = f->code->bytes;
    return EVM_GO_ON;
}

/* Whether the frame is one of ecrecover, and has found a revoked key. */
static int has_revoked_signer(struct evm_frame *f)
{
    static const uint8_t ecrecover[VT_EVM_ADDRESS_LEN] = {[19] = 1};
    struct vt_evm_account state = {.size = sizeof state};

    if (f->memory.len == WORD_BYTES &&
        memcmp(f->message.to, ecrecover, sizeof ecrecover) == 0) {
        EVM_HOST(f->run, account,
                 f->memory.bytes + WORD_BYTES - VT_EVM_ADDRESS_LEN, &state);
    }
    return (state.flags & VT_EVM_KEY_REVOKED) != 0;
}

static enum evm_next run_precompile(struct evm_frame *f)
{
    struct vt_sink sink = evm_memory_sink(f);
    uint32_t outcome = VT_OUT_TRAP;

    evm_fail(f->run, evm_precompile_run(f->run->vm->precompiles, f->message.to,
                                        f->input, &f->gas, &outcome, &sink));
    if (outcome == VT_OUT_DONE) {
        const size_t len = has_revoked_signer(f) ? 0 : f->memory.len;

        return evm_end(f, outcome, (struct vt_view){f->memory.bytes, len});
    }
    return outcome == VT_OUT_NO_GAS
               ? evm_out_of_gas(f)
               : evm_trap(f, "invalid input for a precompiled contract");
}

static enum evm_next run_foreign(struct evm_frame *f)
{
    struct vt_evm_ending answer = evm_blank_answer();

    EVM_HOST(f->run, call, &f->message, &answer);
    if (answer.gas_left < f->gas) {
        f->gas = answer.gas_left;
    }
    return evm_end_copying(f, answer.outcome, answer.output);
}

/* Returns EVM_GO_ON if there is code to interpret. */
static enum evm_next begin(struct evm_frame *f)
{
    struct vt_evm_ending answer = evm_blank_answer();

    f->gas = f->message.gas;
    f->mark = evm_mark(f->run);
    EVM_HOST(f->run, enter, &f->message, &answer);
    if (f->run->fault != VT_OK || answer.outcome != VT_OUT_DONE) {
        return evm_end_copying(f, answer.outcome, answer.output);
    }
    if (is_creation(f)) {
        return begin_creation(f);
    }
    f->input = f->message.input;
    if (f->runner != EVM_BYTECODE) {
        return f->runner == EVM_PRECOMPILE ? run_precompile(f) : run_foreign(f);
    }
    if (f->code == NULL) {
        return evm_op_stop(f, NULL);
    }
    f->pc = f->code->bytes;
    return EVM_GO_ON;
}

/* ---- the end of a frame -------------------------------------------------- */

static void deposit_code(struct evm_frame *f)
{
    const struct vt_view code = f->ending.output;

    if (code.len > LIMIT_CODE) {
        (void)evm_trap(f, "max code size exceeded");
    } else if (code.len > 0 && code.ptr[0] == RESERVED_FIRST_BYTE) {
        (void)evm_trap(f, "invalid code: must not begin with 0xef");
    } else if (code.len > 0 && evm_charge(f, GAS_CODE_BYTE * code.len)) {
        f->ending.gas_left = f->gas;
        EVM_HOST(f->run, set_code, f->self->address, code);
    }
}

/* The account is from this transaction, so all its slots are known here. */
static void destroy(struct evm_run *run, const struct evm_account *account)
{
    const struct vt_view no_code = {NULL, 0};
    const uint8_t zero[WORD_BYTES] = {0};

    for (const struct evm_slot *slot = account->written; slot != NULL;
         slot = slot->next_written) {
        struct vt_evm_ending answer = evm_blank_answer();
        uint8_t key[WORD_BYTES];

        word_store(&slot->node.key, key);
        EVM_HOST(run, store, account->address, key, zero, &answer);
    }
    EVM_HOST(run, set_code, account->address, no_code);
    EVM_HOST(run, set_nonce, account->address, 0);
    EVM_HOST(run, burn, account->address);
}

static void finish(struct evm_frame *f)
{
    struct evm_run *run = f->run;

    if (f->ending.outcome == VT_OUT_DONE && is_creation(f)) {
        deposit_code(f);
    }
    if (f->ending.outcome != VT_OUT_DONE) {
        evm_undo(run, f->mark);
    } else if (f->parent == NULL) {
        for (struct evm_account *a = run->account_list; a != NULL;
             a = a->next) {
            if (a->is_destroyed) {
                destroy(run, a);
            }
        }
    }
    EVM_HOST(run, leave, &f->ending);
}

/* Completes the instruction with which the parent has called. */
static void resume(struct evm_frame *f, const struct evm_frame *child)
{
    const struct vt_evm_ending *ending = &child->ending;
    const int is_done = ending->outcome == VT_OUT_DONE;
    size_t len;

    f->gas += ending->gas_left;
    if (is_done && is_creation(child)) {
        f->top[-1] = child->self->node.key;
        return;
    }
    f->top[-1] = word_of((uint64_t)is_done);
    if (evm_is_orderly(ending->outcome)) {
        f->returned = ending->output;
    }
    len = f->returned.len < f->return_range.len ? f->returned.len
                                                : f->return_range.len;
    if (len > 0) {
        memcpy(f->memory.bytes + f->return_range.at, f->returned.ptr, len);
    }
}

void evm_message_run(struct evm_frame *f)
{
    const struct evm_run *run = f->run;
    enum evm_next next = begin(f);

    while (run->fault == VT_OK) {
        if (next == EVM_GO_ON) {
            next = evm_interpret(f);
        } else if (next == EVM_CALLS) {
            f = f->child;
            next = begin(f);
        } else {
            finish(f);
            if (f->parent == NULL) {
                return;
            }
            resume(f->parent, f);
            f = f->parent;
            next = EVM_GO_ON;
        }
    }
}
