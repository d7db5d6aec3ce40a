/* SPDX-License-Identifier: Apache-2.0
 *
 * program.c - loading ends in a snapshot, and every call starts from it.
 */
#include "program.h"

#include "guests.h"
#include "image.h"
#include "outline.h"
#include "prices.h"

#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* What a snapshot occupies beyond the bytes that a copy of it is charged for.
 */
#define WEIGHT_BASE 1024u
#define WEIGHT_PER_PAGE 256u

struct vt_code {
    atomic_size_t references;
    const struct guest *guest;
    struct vt_code *runtime;    /* NULL if the code is a module itself */
    struct wasm_module *module; /* the runtime's, if there is one */
    struct wasm_snapshot *snapshot;
    bool is_image;
    bool is_lazy; /* an image, a large runtime, or a contract on one */
    uint64_t call_gas;
    struct pool_shelf idle;
    struct precompile_heat heat; /* of its own module */
};

static void count(const struct vt_vm *vm, enum program_metric metric)
{
    if (vm->metrics != NULL) {
        vm->metrics->add(vm->host, vm->handles[metric], 1);
    }
}

static void show_pool(const struct vt_vm *vm)
{
    if (vm->metrics != NULL) {
        vm->metrics->set(vm->host, vm->handles[METRIC_POOL_SIZE],
                         (int64_t)pool_bytes(vm->pool));
    }
}

void program_release(struct vt_vm *vm, struct vt_code *code)
{
    while (code != NULL && atomic_fetch_sub(&code->references, 1) == 1) {
        struct vt_code *runtime = code->runtime;

        pool_clear(vm->pool, &code->idle);
        wasm_snapshot_free(code->snapshot);
        if (runtime == NULL) {
            wasm_module_free(code->module);
        }
        free(code);
        code = runtime;
    }
    show_pool(vm);
}

static bool begin(struct vt_vm *vm, struct guest_run *run, int64_t gas,
                  bool interpret)
{
    run->thread = pool_take_thread(vm->pool);
    if (run->thread == NULL) {
        return false;
    }
    wasm_thread_set_context(run->thread, run);
    wasm_thread_interpret(run->thread, interpret);
    wasm_gas_set(run->thread, gas > 0 ? (uint64_t)gas : 0);
    return true;
}

/* Gives the run a new instance in the state of loaded code. */
static enum wasm_status copy(struct guest_run *run, const struct vt_code *code)
{
    struct wasm_error error;
    enum wasm_status status =
        guest_instantiate(code->guest, code->module, &run->instance, &error);

    if (status == WASM_OK && code->is_lazy) {
        wasm_instance_make_lazy(run->instance);
    }
    return status == WASM_OK
               ? wasm_instance_reset(run->instance, code->snapshot)
               : status;
}

/* The work of `copy`. */
static uint64_t copy_kib(const struct wasm_snapshot *snapshot, bool is_lazy)
{
    return (is_lazy ? wasm_snapshot_lazy_weight(snapshot)
                    : wasm_snapshot_weight(snapshot)) /
           1024;
}

/* ---- Loading ---- */

static bool allows_images(const struct vt_vm_program *program)
{
    return VT_HAS(struct vt_vm_program, program, rules) &&
           program->rules >= IMAGE_RULES;
}

static bool wants_image(const struct vt_vm_program *program)
{
    return VT_HAS(struct vt_vm_program, program, image) &&
           program->image != NULL && allows_images(program) &&
           program->runtime != NULL && !image_is(program->code);
}

static enum wasm_status decode(struct guest_run *run, struct vt_code *code,
                               const struct vt_vm_program *program)
{
    struct wasm_error error;
    enum wasm_status status = wasm_module_load(
        program->code.ptr, program->code.len,
        code->is_lazy ? &wasm_large_limits : &wasm_default_limits,
        &code->module, &error);

    if (status == WASM_OK) {
        code->guest = guest_recognize(code->module, program->is_runtime != 0,
                                      code->is_lazy);
        if (code->guest == NULL) {
            return guest_trap(run, "%s",
                              program->is_runtime
                                  ? "the module is not a known runtime"
                                  : "the module does not export \"vt_call\"");
        }
        status = guest_instantiate(code->guest, code->module, &run->instance,
                                   &error);
    }
    return status == WASM_OK || status == WASM_NO_MEMORY
               ? status
               : guest_trap(run, "%s", error.text);
}

static enum wasm_status pay_for_module(struct guest_run *run,
                                       struct vt_code *code,
                                       const struct vt_vm_program *program)
{
    struct outline outline = {0, 0};
    uint64_t others;

    code->is_lazy = program->is_runtime && allows_images(program) &&
                    outline_is_large(program->code, &outline);
    others = program->code.len - outline.data_bytes;
    return wasm_gas_charge(run->thread,
                           others * PRICE_LOAD_PER_BYTE +
                               outline.data_bytes * PRICE_DATA_PER_BYTE +
                               outline.data_segments * PRICE_DATA_PER_SEGMENT);
}

static enum wasm_status prepare_module(struct guest_run *run,
                                       struct vt_code *code,
                                       const struct vt_vm_program *program)
{
    static const char initialize[] = "_initialize";
    enum wasm_status status = pay_for_module(run, code, program);

    if (status == WASM_OK) {
        status = decode(run, code, program);
    }
    if (status == WASM_OK) {
        status = wasm_instance_start(run->thread, run->instance);
    }
    if (status == WASM_OK &&
        wasm_module_export(code->module, wasm_name_of(initialize)) != NULL) {
        status = guest_invoke(run, initialize, ":", NULL);
    }
    if (status == WASM_OK && code->guest->initialize != NULL) {
        status = code->guest->initialize(run);
    }
    return status;
}

static enum wasm_status apply_image(struct guest_run *run, struct vt_code *code,
                                    struct vt_view image)
{
    struct wasm_error error;
    enum wasm_status status = image_load(
        run->thread, image, code->runtime->snapshot, &code->snapshot, &error);

    return status == WASM_INVALID
               ? guest_trap(run, "the image is invalid: %s; build it again",
                            error.text)
               : status;
}

static enum wasm_status prepare_contract(struct guest_run *run,
                                         struct vt_code *code,
                                         const struct vt_vm_program *program)
{
    struct vt_code *runtime = program->runtime;
    enum wasm_status status;

    if (program->is_runtime || runtime->runtime != NULL ||
        runtime->guest->evaluate == NULL) {
        return guest_trap(run, "only a contract can have a runtime, and a "
                               "contract cannot serve as one");
    }
    atomic_fetch_add(&runtime->references, 1);
    code->runtime = runtime;
    code->guest = runtime->guest;
    code->module = runtime->module;
    code->is_image = allows_images(program) && image_is(program->code);
    code->is_lazy = code->is_image || runtime->is_lazy;
    status = wasm_gas_charge(run->thread,
                             copy_kib(runtime->snapshot, code->is_lazy) *
                                 PRICE_SNAPSHOT_PER_KIB);
    if (status == WASM_OK && code->is_image) {
        return apply_image(run, code, program->code);
    }
    if (status == WASM_OK) {
        status = copy(run, runtime);
    }
    return status == WASM_OK ? code->guest->evaluate(run, program->code)
                             : status;
}

static uint64_t excess(uint64_t amount, uint64_t allowance)
{
    return amount > allowance ? amount - allowance : 0;
}

/* An image has brought its snapshot, and needs no instance. */
static enum wasm_status record(struct guest_run *run, struct vt_code *code)
{
    uint64_t globals = wasm_module_count(code->module, WASM_GLOBAL);
    uint64_t longest = wasm_module_longest_function(code->module);
    enum wasm_status status =
        code->snapshot == NULL
            ? wasm_snapshot_take(run->instance, &code->snapshot)
            : WASM_OK;

    if (status != WASM_OK) {
        return status;
    }
    code->call_gas = PRICE_CALL +
                     wasm_snapshot_pages(code->snapshot) * PRICE_CALL_PER_PAGE +
                     globals * PRICE_CALL_PER_GLOBAL +
                     excess(longest, PRICE_FREE_FUNCTION_BYTES) *
                         PRICE_CALL_PER_FUNCTION_BYTE +
                     excess(copy_kib(code->snapshot, code->is_lazy),
                            PRICE_FREE_SNAPSHOT_KIB) *
                         PRICE_SNAPSHOT_PER_KIB;
    return wasm_gas_charge(run->thread, wasm_snapshot_weight(code->snapshot) /
                                            1024 * PRICE_SNAPSHOT_PER_KIB);
}

static enum wasm_status prepare(struct guest_run *run, struct vt_code *code,
                                const struct vt_vm_program *program)
{
    enum wasm_status status = wasm_gas_charge(run->thread, PRICE_LOAD);

    if (status == WASM_OK) {
        status = program->runtime != NULL ? prepare_contract(run, code, program)
                                          : prepare_module(run, code, program);
    }
    return status == WASM_OK ? record(run, code) : status;
}

/* Once code has run, the gas left after a trap depends on the mode. So such a
 * refusal takes all of it, like a trap in a call. */
static void refuse(const struct guest_run *run, enum wasm_status status,
                   const struct vt_vm_program *program,
                   struct vt_vm_loaded *loaded, struct vt_err *err)
{
    char message[GUEST_MESSAGE_BYTES];

    loaded->outcome = status == WASM_OUT_OF_GAS ? VT_OUT_NO_GAS : VT_OUT_TRAP;
    if (run->instance != NULL && program->gas > 0) {
        loaded->gas_used = program->gas;
    }
    guest_explain(run, status, message);
    if (err != NULL) {
        (void)snprintf(err->text, sizeof err->text, "%.*s",
                       (int)sizeof err->text - 1, message);
    }
}

static uint64_t weigh(const struct vt_code *code)
{
    return WEIGHT_BASE + wasm_snapshot_weight(code->snapshot) +
           wasm_snapshot_pages(code->snapshot) * WEIGHT_PER_PAGE +
           (code->runtime == NULL ? wasm_module_weight(code->module) : 0);
}

static void admit(struct vt_vm *vm, struct guest_run *run, struct vt_code *code,
                  const struct vt_vm_program *program,
                  struct vt_vm_loaded *loaded)
{
    loaded->outcome = VT_OUT_DONE;
    loaded->code = code;
    loaded->footprint = sizeof *code + wasm_snapshot_footprint(code->snapshot);
    if (code->runtime == NULL) {
        loaded->footprint += wasm_module_footprint(code->module);
        precompile_loaded(vm->precompiler, code->module, program->code.len,
                          program->is_runtime != 0, &code->heat);
    }
    if (VT_HAS(struct vt_vm_loaded, loaded, weight)) {
        loaded->weight = weigh(code);
    }
    if (!program->is_runtime && run->instance != NULL) {
        pool_put(vm->pool, &code->idle, run->instance);
        run->instance = NULL;
        show_pool(vm);
    }
    count(vm, METRIC_LOADS);
}

static vt_status offer_image(const struct vt_code *code,
                             const struct vt_vm_program *program)
{
    return wants_image(program)
               ? image_write(program->code, code->runtime->snapshot,
                             code->snapshot, program->image)
               : VT_OK;
}

vt_status program_load(struct vt_vm *vm, const struct vt_vm_program *program,
                       struct vt_vm_loaded *loaded, struct vt_err *err)
{
    struct guest_run run = {.is_image = wants_image(program)};
    struct vt_code *code;
    enum wasm_status status;
    vt_status fault;
    uint64_t gas;

    if (program->revision != PROGRAM_REVISION) {
        return VT_E_UNSUPPORTED;
    }
    code = calloc(1, sizeof *code);
    if (code == NULL || !begin(vm, &run, program->gas, false)) {
        free(code);
        return VT_E_NOMEM;
    }
    atomic_init(&code->references, 1);
    gas = wasm_gas_left(run.thread);
    status = prepare(&run, code, program);
    loaded->gas_used = (int64_t)(gas - wasm_gas_left(run.thread));
    if (status == WASM_OK) {
        fault = offer_image(code, program);
    } else {
        fault = status == WASM_NO_MEMORY ? VT_E_NOMEM : VT_OK;
        refuse(&run, status, program, loaded, err);
    }
    if (status == WASM_OK && fault == VT_OK) {
        admit(vm, &run, code, program, loaded);
    } else {
        program_release(vm, code);
    }
    wasm_instance_free(run.instance);
    pool_put_thread(vm->pool, run.thread);
    return fault;
}

/* ---- Calls ---- */

static enum wasm_status call(struct vt_vm *vm, struct guest_run *run,
                             struct vt_code *code)
{
    static const uint8_t nothing[] = {'[', ']'};
    enum wasm_status status = wasm_gas_charge(run->thread, code->call_gas);

    if (status != WASM_OK) {
        return status;
    }
    run->instance = pool_take(vm->pool, &code->idle);
    if (run->instance == NULL) {
        count(vm, METRIC_POOL_MISSES);
        status = copy(run, code);
    }
    if (status == WASM_OK) {
        status = code->guest->call(run);
    }
    if (status == WASM_OK && !run->ended) {
        status = guest_request(run, GUEST_RETURN,
                               (struct vt_view){nothing, sizeof nothing});
    }
    return status;
}

static void trap(const struct guest_run *run, enum wasm_status status)
{
    char message[GUEST_MESSAGE_BYTES];

    guest_explain(run, status, message);
    run->frame->gas = 0;
    (void)run->host->finish(
        run->frame, status == WASM_OUT_OF_GAS ? VT_OUT_NO_GAS : VT_OUT_TRAP,
        (struct vt_view){(const uint8_t *)message, strlen(message)});
}

/* The reset comes now, while the changed memory is in the processor's cache. */
static void recycle(struct vt_vm *vm, struct vt_code *code,
                    struct wasm_instance *instance)
{
    if (instance != NULL &&
        wasm_instance_reset(instance, code->snapshot) == WASM_OK) {
        pool_put(vm->pool, &code->idle, instance);
    } else {
        wasm_instance_free(instance);
    }
    show_pool(vm);
}

vt_status program_execute(struct vt_vm *vm, struct vt_code *code,
                          const struct vt_vm_host *host,
                          struct vt_vm_frame *frame)
{
    struct guest_run run = {
        .host = host, .frame = frame, .is_image = code->is_image};
    struct vt_code *owner = code->runtime != NULL ? code->runtime : code;
    bool interpret = (frame->flags & VT_VM_INTERPRET) != 0 ||
                     !wasm_module_is_native(code->module);
    enum wasm_status status;
    uint64_t gas;

    if (code->runtime == NULL && code->guest->evaluate != NULL) {
        return VT_E_INVALID;
    }
    if (!begin(vm, &run, frame->gas, interpret)) {
        return VT_E_NOMEM;
    }
    gas = wasm_gas_left(run.thread);
    status = call(vm, &run, code);
    if (status != WASM_OK && status != WASM_NO_MEMORY && !run.ended) {
        trap(&run, status);
    }
    count(vm, interpret ? METRIC_INTERPRETED : METRIC_PRECOMPILED);
    if ((frame->flags & VT_VM_SIMULATED) == 0) {
        precompile_used(vm->precompiler, code->module,
                        gas - wasm_gas_left(run.thread), &owner->heat);
    }
    pool_put_thread(vm->pool, run.thread);
    recycle(vm, code, run.instance);
    return status == WASM_NO_MEMORY ? VT_E_NOMEM : VT_OK;
}
