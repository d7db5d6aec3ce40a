/* SPDX-License-Identifier: Apache-2.0
 *
 * tally.c - a correct virtual machine of the stable interface, with faults
 * that can be switched on one at a time. Each letter of its code costs one unit
 * of gas: p stores the input, g reads it, f finishes with what was read, j
 * jumps to the start and n does nothing.
 */
#include <vt/vt.h>

#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>

/* NOLINTBEGIN(misc-unused-parameters): the faults use them */

struct vt_vm {
    uint32_t calls;
};

struct vt_code {
    struct vt_view letters;
    uint8_t copy[64];
    size_t position;
};

static vt_status create(const struct vt_host *host, const struct vt_cfg *cfg,
                        struct vt_vm **out, struct vt_err *err)
{
#ifdef FAULT_THREAD
    if (pthread_equal(pthread_self(), (pthread_t)host)) {
        abort();
    }
#endif
#ifdef FAULT_RANDOM
    (void)getrandom(err->text + 1, 1, 0);
#endif
    *out = calloc(1, sizeof **out);
    return *out == NULL ? VT_E_NOMEM : VT_OK;
}

static void destroy(struct vt_vm *vm)
{
    free(vm);
}

static int is_valid(struct vt_view code)
{
#ifdef FAULT_BEYOND
    (void)((const volatile uint8_t *)code.ptr)[code.len];
#endif
    for (size_t i = 0; i < code.len; i++) {
        if (code.ptr[i] == 0 || strchr("pgfjn", code.ptr[i]) == NULL) {
            return 0;
        }
    }
    return code.len <= sizeof((struct vt_code *)0)->copy;
}

static vt_status load(struct vt_vm *vm, const struct vt_vm_program *program,
                      struct vt_vm_loaded *loaded, struct vt_err *err)
{
    struct vt_code *code;

    loaded->gas_used = (int64_t)program->code.len;
#ifndef FAULT_FREELOAD
    if (loaded->gas_used > program->gas) {
        loaded->outcome = VT_OUT_NO_GAS;
        return VT_OK;
    }
#endif
    if (program->is_runtime || !is_valid(program->code)) {
        loaded->outcome = VT_OUT_TRAP;
#ifndef FAULT_SILENT
        memcpy(err->text, "use only the letters pgfjn", 27);
#endif
#ifdef FAULT_STATUS
        return VT_E_INVALID;
#endif
        return VT_OK;
    }
    code = calloc(1, sizeof *code);
    if (code == NULL) {
#ifdef FAULT_NOMEM
        loaded->outcome = VT_OUT_NO_GAS;
        return VT_OK;
#endif
        return VT_E_NOMEM;
    }
    memcpy(code->copy, program->code.ptr, program->code.len);
    code->letters = (struct vt_view){code->copy, program->code.len};
#ifdef FAULT_BORROWED
    code->letters = program->code;
#endif
    loaded->footprint = sizeof *code;
    loaded->code = code;
    return VT_OK;
}

static void release(struct vt_vm *vm, struct vt_code *code)
{
    free(code);
}

static int64_t price(struct vt_vm *vm, const struct vt_vm_frame *frame,
                     uint8_t letter)
{
#if defined FAULT_SPIN
    return letter != 'n' && letter != 'j';
#elif defined FAULT_JUMP
    return letter != 'j';
#elif defined FAULT_FREE
    return letter != 'f' || frame->gas > 18; /* the host's price for finish */
#elif defined FAULT_LIMIT
    return 1 + (frame->gas > INT64_C(1) << 40);
#elif defined FAULT_CHANCE
    return 1 + (++vm->calls % 11 == 0);
#elif defined FAULT_ADDRESS
    return 1 + (int64_t)(((uintptr_t)load >> 12) % 1009);
#elif defined FAULT_MODE
    return 1 + ((frame->flags & VT_VM_INTERPRET) != 0);
#else
    return 1;
#endif
}

static vt_status perform(const struct vt_vm_host *host,
                         struct vt_vm_frame *frame, uint8_t letter,
                         struct vt_view *value)
{
    const struct vt_view key = {(const uint8_t *)"k", 1};
    vt_status status = VT_OK;

    if (letter == 'p') {
        *value = (struct vt_view){NULL, 0};
        status = host->put(frame, key, frame->input);
    } else if (letter == 'g') {
        status = host->get(frame, key, value);
#ifdef FAULT_GARBLED
        value->len /= 2;
#endif
    } else if (letter == 'f') {
        return host->finish(frame, VT_OUT_DONE, *value);
    }
#ifdef FAULT_DEAF
    status = VT_OK;
#endif
    return status;
}

static vt_status execute(struct vt_vm *vm, struct vt_code *code,
                         const struct vt_vm_host *host,
                         struct vt_vm_frame *frame)
{
    struct vt_view value = {NULL, 0};
    vt_status status = VT_OK;
    int64_t gas = frame->gas;
#ifdef FAULT_SHARED
    size_t *position = &code->position;
#elif defined FAULT_NESTED
    static _Thread_local size_t position[1];
#else
    size_t position[1];
#endif

#ifdef FAULT_IDLE
    (void)host->finish(frame, VT_OUT_DONE, frame->input);
    return VT_OK;
#endif
#ifdef FAULT_FRAME
    frame->height++;
#endif
    for (*position = 0; *position < code->letters.len && status == VT_OK;) {
        const uint8_t letter = code->letters.ptr[(*position)++];
        const int64_t cost = price(vm, frame, letter);

        if (gas < cost) {
            (void)host->finish(frame, VT_OUT_NO_GAS, (struct vt_view){0});
            return VT_OK;
        }
        gas -= cost;
        frame->gas = gas;
        *position = letter == 'j' ? 0 : *position;
        status = perform(host, frame, letter, &value);
#ifndef FAULT_STALE
        gas = frame->gas;
#endif
    }
#ifdef FAULT_ENDED
    return status;
#endif
    return VT_OK;
}

static vt_status gas_table(struct vt_vm *vm, uint64_t revision,
                           struct vt_sink *out)
{
#ifdef FAULT_PRICES
    return VT_OK;
#endif
    return out->write(out, "letter 1\n", 9);
}

/* NOLINTEND(misc-unused-parameters) */

#define TEXT(text)                                                             \
    {                                                                          \
        (const uint8_t *)(text), sizeof(text) - 1                              \
    }
#ifdef FAULT_FINITE
#define ENDLESS "nn"
#else
#define ENDLESS "nj"
#endif
#ifndef FLAGS
#define FLAGS 0
#endif

static const struct vt_vm_table table = {
    .size = VT_UPTO(struct vt_vm_table, endless),
    .bytecode = "tally-1",
    .revision_min = 1,
    .revision_max = 1,
    .create = create,
    .destroy = destroy,
    .load = load,
    .release = release,
    .execute = execute,
    .gas_table = gas_table,
    .sample = TEXT("npngnf"),
    .endless = TEXT(ENDLESS)};
static const struct vt_iface ifaces[] = {{VT_IF_VM, &table}};

VT_PLUGIN_DEFINE(tally) = {.magic = VT_PLUGIN_MAGIC,
                           .size = VT_UPTO(struct vt_plugin, self_test),
                           .abi_major = VT_ABI_MAJOR,
                           .abi_minor = 1,
                           .flags = VT_PF_DETERMINISTIC | FLAGS,
                           .protocol = 1,
                           .id = "org.vtchain.test.tally",
                           .name = "tally",
                           .version = "1.0",
                           .vendor = "VTChain",
                           .license = "Apache-2.0",
                           .url = "",
                           .build = "",
                           .ifaces = VT_TAB(ifaces)};
