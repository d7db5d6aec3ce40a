/* SPDX-License-Identifier: Apache-2.0
 *
 * thread.c - gas, and calls between the host, the interpreter and native code.
 *
 * The stack limits are counted, so the native stack must never decide a
 * result. Native code uses it only down to a floor. Deeper calls are handed to
 * the interpreter, whose own calls take no native stack at all.
 */
#include "thread.h"

#include "interpret.h"
#include "service.h"

#include <stdlib.h>
#include <string.h>

#define NATIVE_STACK_BYTES (512u << 10)

#ifdef __GNUC__
#define WASM_STACK_POINTER() ((uintptr_t)__builtin_frame_address(0))
#else
#define WASM_STACK_POINTER() ((uintptr_t) & (char){0})
#endif

/* It is set while a call runs. Calls on other wasm_threads that a host function
 * makes share it, so nesting does not multiply the native stack. */
static _Thread_local uintptr_t shared_floor;

struct wasm_thread *wasm_thread_new(const struct wasm_limits *limits,
                                    void *context)
{
    struct wasm_thread *thread;
    /* Arguments are written before their callee's frame is counted. */
    uint64_t slots =
        (uint64_t)limits->stack_slots + WASM_ARITY_MAX + WASM_CLEAR_SLOTS;
    /* Each entry into the interpreter uses one frame that is not counted. */
    uint64_t frames = 2 * (uint64_t)limits->call_depth + 2;

    if (limits->call_depth > INT32_MAX || limits->stack_slots > INT32_MAX ||
        slots + frames > SIZE_MAX / sizeof *thread->frames) {
        return NULL;
    }
    thread = calloc(1, sizeof *thread);
    if (thread == NULL) {
        return NULL;
    }
    thread->slots = malloc((size_t)slots * sizeof *thread->slots);
    thread->frames = malloc((size_t)frames * sizeof *thread->frames);
    if (thread->slots == NULL || thread->frames == NULL) {
        wasm_thread_free(thread);
        return NULL;
    }
    thread->room = WASM_ROOM(limits->call_depth, limits->stack_slots);
    thread->top = thread->slots;
    thread->frame = thread->frames;
    thread->max_reentries = limits->reentries;
    thread->context = context;
    return thread;
}

void wasm_thread_free(struct wasm_thread *thread)
{
    if (thread != NULL) {
        free(thread->slots);
        free(thread->frames);
        free(thread);
    }
}

void wasm_thread_set_context(struct wasm_thread *thread, void *context)
{
    thread->context = context;
}

void wasm_thread_interpret(struct wasm_thread *thread, bool always)
{
    thread->always_interpret = always;
}

const uint32_t *wasm_thread_trace(const struct wasm_thread *thread,
                                  size_t *count)
{
    *count = thread->trace_count;
    return thread->trace;
}

void wasm_gas_set(struct wasm_thread *thread, uint64_t gas)
{
    thread->gas = (int64_t)(gas < WASM_GAS_MAX ? gas : WASM_GAS_MAX);
    thread->miss_allowance = (uint64_t)thread->gas;
}

uint64_t wasm_gas_left(const struct wasm_thread *thread)
{
    return thread->gas < 0 ? 0 : (uint64_t)thread->gas;
}

enum wasm_status wasm_gas_charge(struct wasm_thread *thread, uint64_t gas)
{
    if (thread->gas < 0 || gas > (uint64_t)thread->gas) {
        thread->gas = -1;
        return WASM_OUT_OF_GAS;
    }
    thread->gas -= (int64_t)gas;
    return WASM_OK;
}

enum wasm_status wasm_thread_finish(struct wasm_thread *thread,
                                    enum wasm_status status)
{
    if (status != WASM_OK && status != WASM_UNWIND) {
        thread->gas = -1;
    }
    return status;
}

bool wasm_type_equal(const struct wasm_type *a, const struct wasm_type *b)
{
    return a->signature == b->signature ||
           strcmp(a->signature, b->signature) == 0;
}

/* Copies values from the host, and clears the upper half of 32-bit ones. */
static void admit(uint64_t *to, const uint64_t *from, const char *types,
                  uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        to[i] =
            types[i] == 'i' || types[i] == 'f' ? (uint32_t)from[i] : from[i];
    }
}

static enum wasm_status invoke_host(struct wasm_thread *thread,
                                    const struct wasm_function *function)
{
    const struct wasm_type *type = function->type;
    const struct wasm_host_call call = {thread, function->instance,
                                        thread->context, function->data,
                                        thread->top};
    enum wasm_status status;

    /* A host function that sets no result must not reveal stale slots, which
     * differ between the modes. */
    for (uint32_t i = type->param_count; i < type->result_count; i++) {
        call.values[i] = 0;
    }
    thread->room -= function->frame;
    thread->top += (uint32_t)function->frame;
    status = function->host(&call);
    thread->room += function->frame;
    thread->top = call.values;
    admit(call.values, call.values, type->results, type->result_count);
    if (status == WASM_OK) {
        thread->trace_count = 0;
    }
    if (thread->gas < 0 && (status == WASM_OK || status == WASM_UNWIND)) {
        return WASM_OUT_OF_GAS;
    }
    return status;
}

/* Turns the outcome of a callback into what native code expects. */
static struct wasm_result resume(struct wasm_context *context,
                                 enum wasm_status status)
{
    if (status != WASM_OK) {
        context->status = status;
        return (struct wasm_result){0, -1};
    }
    return (struct wasm_result){context->values[0], context->thread->gas};
}

static struct wasm_result call_from_native(struct wasm_context *context,
                                           int64_t gas, uint64_t room,
                                           const struct wasm_function *function,
                                           uint32_t type)
{
    struct wasm_thread *thread = context->thread;

    if (!wasm_type_equal(function->type,
                         &context->instance->module->types[type])) {
        return resume(context, WASM_TRAP_SIGNATURE);
    }
    thread->gas = gas;
    thread->room = room;
    /* Native code hands over a function of its own only at a stack limit. The
     * floor must not be tested again: a tail call has moved the stack pointer
     * back above it, and most functions have no native entry. */
    if (function->instance == context->instance && function->entry != NULL &&
        !WASM_ROOM_EXCEEDED(room - function->frame)) {
        return resume(context, wasm_interpret(thread, function));
    }
    return resume(context, wasm_invoke(thread, function));
}

static struct wasm_result service_from_native(struct wasm_context *context,
                                              int64_t gas, uint32_t x,
                                              uint32_t code_and_y)
{
    context->thread->gas = gas;
    return resume(context, wasm_service(context->thread, context->instance, x,
                                        code_and_y, context->values));
}

static enum wasm_status invoke_native(struct wasm_thread *thread,
                                      const struct wasm_function *function,
                                      wasm_native_entry *entry)
{
    struct wasm_instance *instance = function->instance;
    struct wasm_context context = {.memory = instance->memory,
                                   .globals = instance->globals,
                                   .tables = instance->tables,
                                   .functions = instance->functions,
                                   .miss_allowance = &thread->miss_allowance,
                                   .values = thread->top,
                                   .floor = thread->floor,
                                   .instance = instance,
                                   .thread = thread,
                                   .status = WASM_OUT_OF_GAS,
                                   .call = call_from_native,
                                   .service = service_from_native};
    uint64_t room = thread->room;
    struct wasm_result result =
        entry(&context, thread->gas, room, function->index);

    thread->room = room;
    if (result.gas < 0) {
        return context.status;
    }
    thread->gas = result.gas;
    thread->top[0] = result.value;
    return WASM_OK;
}

enum wasm_status wasm_invoke(struct wasm_thread *thread,
                             const struct wasm_function *function)
{
    const struct wasm_native *native;

    if (WASM_ROOM_EXCEEDED(thread->room - function->frame)) {
        return WASM_TRAP_STACK;
    }
    if (function->entry == NULL) {
        return invoke_host(thread, function);
    }
    native = atomic_load_explicit(&function->instance->module->native,
                                  memory_order_acquire);
    if (native == NULL || thread->always_interpret ||
        WASM_STACK_POINTER() < thread->floor) {
        return wasm_interpret(thread, function);
    }
    return invoke_native(thread, function, native->entry);
}

enum wasm_status wasm_call(struct wasm_thread *thread,
                           const struct wasm_function *function,
                           uint64_t *values)
{
    const struct wasm_type *type = function->type;
    uintptr_t outer_floor = shared_floor;
    enum wasm_status status;

    thread->trace_count = 0;
    if (thread->gas < 0) {
        return WASM_OUT_OF_GAS;
    }
    if (thread->reentries >= thread->max_reentries) {
        return wasm_thread_finish(thread, WASM_TRAP_STACK);
    }
    thread->floor = outer_floor != 0
                        ? outer_floor
                        : WASM_STACK_POINTER() - NATIVE_STACK_BYTES;
    shared_floor = thread->floor;
    admit(thread->top, values, type->signature, type->param_count);
    thread->reentries++;
    status = wasm_invoke(thread, function);
    thread->reentries--;
    shared_floor = outer_floor;
    for (uint32_t i = 0; status == WASM_OK && i < type->result_count; i++) {
        values[i] = thread->top[i];
    }
    return wasm_thread_finish(thread, status);
}
