/* SPDX-License-Identifier: Apache-2.0
 *
 * interpret.c - one step for each form of ir.h, and the loop that dispatches.
 * All steps are inlined into the loop, so that `struct machine` is registers.
 */
#include "interpret.h"

#include "access.h"
#include "semantics.h"
#include "service.h"

#include <string.h>

/* These passes of gcc pack the machine into vector registers and merge the
 * jumps between instructions, which halves the speed. */
#if defined(__GNUC__) && !defined(__clang__)
#pragma GCC optimize("no-tree-slp-vectorize", "no-crossjumping", "no-gcse")
/* Padding between the steps costs more in fetches than it gains. */
#pragma GCC optimize("align-jumps=1")
#endif

struct machine {
    const struct wasm_ir *ip;
    uint64_t *slots;
    struct wasm_memory *memory;
    int64_t gas;
    struct wasm_frame *frame;
    struct wasm_thread *thread;
};

/* The fields of the current instruction, and the slots that they name. */
#define A m->slots[m->ip->a]
#define B m->slots[m->ip->b]
#define D m->slots[m->ip->d]
#define K m->slots[m->ip->k]
#define IMMEDIATE ((uint64_t)(int32_t)m->ip->b)

WASM_INLINE struct wasm_instance *instance_of(const struct machine *m)
{
    return m->frame->instance;
}

/* A step that can fail returns its status, and leaves ip at the failure. */
WASM_INLINE enum wasm_status charge(struct machine *m)
{
    m->gas -= (int32_t)m->ip->k;
    return WASM_UNLIKELY(m->gas < 0) ? WASM_OUT_OF_GAS : WASM_OK;
}

WASM_INLINE enum wasm_status next(struct machine *m)
{
    m->ip++;
    return WASM_OK;
}

WASM_INLINE enum wasm_status result(struct machine *m, uint64_t value)
{
    D = value;
    return next(m);
}

/* The volatile read keeps the compiler from testing this before the gas. */
WASM_INLINE bool is_backward(const volatile struct wasm_ir *jump)
{
    return (int32_t)jump->d <= 0;
}

WASM_INLINE enum wasm_status step_jump(struct machine *m)
{
    /* Only a jump back to a loop header tests the gas. */
    if (WASM_UNLIKELY(charge(m) != WASM_OK) && is_backward(m->ip)) {
        return WASM_OUT_OF_GAS;
    }
    m->ip += (int32_t)m->ip->d;
    return WASM_OK;
}

WASM_INLINE void move_down(uint64_t *to, const uint64_t *from, uint32_t count)
{
    if (count == 1) {
        *to = *from;
    } else if (WASM_UNLIKELY(count > 1)) {
        memmove(to, from, count * sizeof *to);
    }
}

WASM_INLINE enum wasm_status step_jump_move(struct machine *m)
{
    move_down(&m->slots[m->ip->b & 0xffff], &A, m->ip->b >> 16);
    return step_jump(m);
}

WASM_INLINE enum wasm_status step_jump_table(struct machine *m)
{
    m->ip += 1 + (A < m->ip->b ? A : m->ip->b);
    return m->ip->op == IR_jump ? step_jump(m) : WASM_OK;
}

WASM_INLINE enum wasm_status step_charge(struct machine *m)
{
    m->gas -= m->ip->k;
    return next(m);
}

/* Pushes a frame for the function at `entry`, with the slots from a. */
WASM_INLINE enum wasm_status enter(struct machine *m,
                                   const struct wasm_ir *entry,
                                   struct wasm_instance *instance)
{
    struct wasm_frame *caller = m->frame;
    uint64_t room = caller->room - WASM_ROOM(1, entry->d);

    if (WASM_UNLIKELY(WASM_ROOM_EXCEEDED(room))) {
        return WASM_TRAP_STACK;
    }
    caller[1] = (struct wasm_frame){m->ip, m->slots, instance, room};
    m->frame = caller + 1;
    m->slots += m->ip->a;
    for (size_t i = entry->a, end = entry->b; i < end; i += WASM_CLEAR_SLOTS) {
        memset(m->slots + i, 0, WASM_CLEAR_SLOTS * sizeof *m->slots);
    }
    m->ip = entry + 1;
    return WASM_OK;
}

WASM_INLINE enum wasm_status step_leave(struct machine *m)
{
    struct wasm_frame *frame = m->frame;

    if (charge(m) != WASM_OK) {
        return WASM_OUT_OF_GAS;
    }
    move_down(m->slots, &A, m->ip->b);
    m->ip = frame->return_ip + 1;
    m->slots = frame->return_slots;
    m->frame = frame - 1;
    m->memory = frame[-1].instance->memory;
    return WASM_OK;
}

WASM_INLINE enum wasm_status step_call(struct machine *m)
{
    if (charge(m) != WASM_OK) {
        return WASM_OUT_OF_GAS;
    }
    return enter(m, m->ip + (int32_t)m->ip->d, instance_of(m));
}

WASM_INLINE enum wasm_status call(struct machine *m,
                                  const struct wasm_function *function)
{
    struct wasm_thread *thread = m->thread;

    if (function->entry != NULL) {
        m->memory = function->instance->memory;
        return enter(m, function->entry, function->instance);
    }
    thread->host = function;
    return WASM_UNWIND;
}

WASM_INLINE enum wasm_status step_call_import(struct machine *m)
{
    if (charge(m) != WASM_OK) {
        return WASM_OUT_OF_GAS;
    }
    return call(m, instance_of(m)->functions[m->ip->b]);
}

WASM_INLINE enum wasm_status step_call_indirect(struct machine *m)
{
    const struct wasm_instance *instance = instance_of(m);
    const struct wasm_type *type = &instance->module->types[m->ip->b];
    const struct wasm_table *table = instance->tables[m->ip->d];
    uint64_t index = m->slots[m->ip->a + type->param_count];
    const struct wasm_function *function;

    if (charge(m) != WASM_OK) {
        return WASM_OUT_OF_GAS;
    }
    if (index >= table->size) {
        return WASM_TRAP_UNDEFINED_ELEMENT;
    }
    function = WASM_FUNCREF(table->entries[index]);
    if (function == NULL) {
        return WASM_TRAP_NULL_ELEMENT;
    }
    if (function->type != type && !wasm_type_equal(function->type, type)) {
        return WASM_TRAP_SIGNATURE;
    }
    return call(m, function);
}

WASM_INLINE enum wasm_status step_service(struct machine *m)
{
    enum wasm_status status;

    if (charge(m) != WASM_OK) {
        return WASM_OUT_OF_GAS;
    }
    m->thread->gas = m->gas;
    status = wasm_service(m->thread, instance_of(m), m->ip->b, m->ip->d, &A);
    m->gas = m->thread->gas;
    return status == WASM_OK ? next(m) : status;
}

WASM_INLINE enum wasm_status step_move_pair(struct machine *m)
{
    D = A;
    K = B;
    return next(m);
}

WASM_INLINE enum wasm_status step_global_set(struct machine *m)
{
    *instance_of(m)->globals[m->ip->b] = A;
    return next(m);
}

/* The effective address of an access, which may need 33 bits. */
#define ADDRESS(addend) ((uint64_t)(uint32_t)(A + (addend)) + m->ip->k)
#define CARD(name) ((at + width_##name - 1) >> WASM_CARD_SHIFT)
#define LOAD(name, address)                                                    \
    (at = (address), WASM_UNLIKELY(!m->memory->hot[CARD(name)])                \
                         ? miss(m, CARD(name), false)                          \
                         : result(m, op_##name(m->memory->bytes + at)))
#define STORE(name, address, value)                                            \
    (at = (address), WASM_UNLIKELY(!m->memory->writable[CARD(name)])           \
                         ? miss(m, CARD(name), true)                           \
                         : (op_##name(m->memory->bytes + at, value), next(m)))
#define CHECKED(check, value)                                                  \
    (WASM_UNLIKELY((check) != WASM_OK) ? (check) : result(m, value))

/* Leaves the loop. If the access is admitted, the instruction runs again. */
WASM_INLINE enum wasm_status miss(struct machine *m, uint64_t card, bool writes)
{
    m->thread->miss = (struct wasm_miss){card, writes, true};
    return WASM_TRAP_MEMORY;
}

#define STEP_unary(name) result(m, op_##name(A))
#define STEP_binary(name) result(m, op_##name(A, B))
#define STEP_binary_imm(name) result(m, op_##name(A, IMMEDIATE))
#define STEP_truncate(name) CHECKED(check_##name(A), op_##name(A))
#define STEP_divide(name) CHECKED(check_##name(A, B), op_##name(A, B))
#define STEP_branch(name) (op_##name(A, B) ? step_jump(m) : next(m))
#define STEP_branch_imm(name) (op_##name(A, IMMEDIATE) ? step_jump(m) : next(m))
#define STEP_load(name) LOAD(name, ADDRESS(m->ip->b))
#define STEP_load_indexed(name) LOAD(name, ADDRESS(B))
#define STEP_store(name) STORE(name, ADDRESS(m->ip->d), B)
#define STEP_store_imm(name) STORE(name, ADDRESS(m->ip->d), IMMEDIATE)
#define STEP_load_absolute(name) LOAD(name, (uint64_t)m->ip->b + m->ip->k)
#define STEP_store_absolute(name) STORE(name, (uint64_t)m->ip->d + m->ip->k, B)
#define STEP_fused(name) result(m, op_##name(A, B, K))
#define STEP_fused_imm(name) result(m, op_##name(A, IMMEDIATE, K))
#define STEP_move_pair(name) step_move_pair(m)
#define STEP_enter(name) next(m)
#define STEP_halt(name) WASM_UNWIND
#define STEP_unreachable(name) WASM_TRAP_UNREACHABLE
#define STEP_move(name) result(m, A)
#define STEP_constant(name) result(m, (uint64_t)m->ip->k << 32 | m->ip->b)
#define STEP_select(name) result(m, choose(K, A, B))
#define STEP_global_get(name) result(m, *instance_of(m)->globals[m->ip->b])
#define STEP_global_set(name) step_global_set(m)
#define STEP_charge(name) step_charge(m)
#define STEP_jump(name) step_jump(m)
#define STEP_jump_move(name) step_jump_move(m)
#define STEP_jump_table(name) step_jump_table(m)
#define STEP_leave(name) step_leave(m)
#define STEP_call(name) step_call(m)
#define STEP_call_import(name) step_call_import(m)
#define STEP_call_indirect(name) step_call_indirect(m)
#define STEP_service(name) step_service(m)

/* Both values are loaded first, so that no branch can be mispredicted. */
WASM_INLINE uint64_t choose(uint64_t condition, uint64_t a, uint64_t b)
{
    return condition != 0 ? a : b;
}

/* With computed goto, each instruction has its own jump to the next, which
 * processors predict much better than the one jump of a switch. */
#if defined(__GNUC__) && !defined(WASM_USE_SWITCH)
#define COMPUTED_GOTO 1
#define CASE(id) run_##id:
#define DISPATCH() __extension__({ goto *labels[m->ip->op]; })
#define FIRST_DISPATCH DISPATCH();
#else
#define COMPUTED_GOTO 0
#define CASE(id) case IR_##id:
#define DISPATCH() continue
#define FIRST_DISPATCH switch (m->ip->op)
#endif

/* Runs until a step fails, misses, calls the host or reaches IR_halt. */
static enum wasm_status run(struct machine *state)
{
#if COMPUTED_GOTO
#define WASM_IR(id, form, name) __extension__ &&run_##id,
    static const void *const addresses[] = {WASM_IR_OPS};
    /* Read through a volatile, the table stays in a register. Otherwise each
     * instruction computes its address again. */
    const void *const *volatile table = addresses;
    const void *const *labels = table;
#undef WASM_IR
#endif
    struct machine registers = *state;
    struct machine *const m = &registers;
    enum wasm_status status;
    uint64_t at;

#define WASM_IR(id, form, name)                                                \
    CASE(id)                                                                   \
    status = STEP_##form(name);                                                \
    if (WASM_UNLIKELY(status != WASM_OK)) {                                    \
        goto stop;                                                             \
    }                                                                          \
    DISPATCH();
    for (;;) {
        FIRST_DISPATCH
        {
            WASM_IR_OPS
        }
    }
#undef WASM_IR
stop:
    state->ip = m->ip;
    state->slots = m->slots;
    state->gas = m->gas;
    state->frame = m->frame;
    return status;
}

static enum wasm_status settle_miss(struct machine *m)
{
    struct wasm_thread *thread = m->thread;
    int32_t price;

    m->memory = instance_of(m)->memory;
    thread->miss.is_pending = false;
    price = wasm_admit(m->memory, &thread->miss_allowance, thread->miss.card,
                       thread->miss.writes);
    if (price < 0) {
        return (enum wasm_status)(-price);
    }
    m->gas -= price;
    return WASM_OK;
}

/* Host functions are called from outside the loop. They may re-enter it many
 * times over, and its frame is large in a build without optimisation. */
static enum wasm_status run_with_host(struct machine *m)
{
    struct wasm_thread *thread = m->thread;

    for (;;) {
        enum wasm_status status = run(m);
        const struct wasm_function *host = thread->host;

        if (thread->miss.is_pending) {
            status = settle_miss(m);
            if (status == WASM_OK) {
                continue;
            }
        }
        if (host == NULL) {
            return status;
        }
        thread->host = NULL;
        thread->gas = m->gas;
        thread->frame = m->frame;
        thread->room = m->frame->room;
        thread->top = &A;
        status = wasm_invoke(thread, host);
        m->gas = thread->gas;
        if (status != WASM_OK) {
            return status;
        }
        m->memory = instance_of(m)->memory;
        m->ip++;
    }
}

static void record_trace(struct wasm_thread *thread, const struct wasm_ir *ip,
                         const struct wasm_frame *base)
{
    for (const struct wasm_frame *frame = thread->frame;
         frame > base && thread->trace_count < WASM_TRACE_MAX; frame--) {
        const struct wasm_module *module = frame->instance->module;

        thread->trace[thread->trace_count++] =
            module->ir_offsets[ip - module->ir];
        ip = frame->return_ip;
    }
}

enum wasm_status wasm_interpret(struct wasm_thread *thread,
                                const struct wasm_function *function)
{
    /* The function is entered as if from the first of these instructions, and
     * so returns to the second. */
    static const struct wasm_ir caller[] = {{.op = IR_call}, {.op = IR_halt}};
    struct wasm_frame *base = thread->frame + 1;
    uint64_t *top = thread->top;
    struct machine m = {caller,      top,  function->instance->memory,
                        thread->gas, base, thread};
    enum wasm_status status;

    *base = (struct wasm_frame){NULL, NULL, function->instance, thread->room};
    status = enter(&m, function->entry, function->instance);
    if (status == WASM_OK) {
        status = run_with_host(&m);
    }
    if (m.ip == &caller[1]) {
        status = WASM_OK;
    }
    thread->frame = m.frame;
    record_trace(thread, m.ip, base);
    thread->gas = m.gas;
    thread->room = base->room;
    thread->top = top;
    thread->frame = base - 1;
    return status;
}
