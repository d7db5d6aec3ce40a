/* SPDX-License-Identifier: Apache-2.0
 *
 * wasm.c - the plugin's descriptor and options, and the life of a VM.
 */
#include "prices.h"

#include <vt/plugin.h>

#include "program.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>

/* Native code takes 640 KiB at most, and each of 16 nested calls may re-enter
 * the engine 256 times, with about 640 bytes each. */
#define STACK_BYTES (4u << 20)

enum { KEY_MODE, KEY_COMPILER, KEY_CACHE_SIZE, KEY_POOL_SIZE };

static const struct vt_key keys[] = {
    {"mode", VT_T_ENUM, 0, "auto", "auto|dynamic|precompiled|installed",
     "What runs as native code: much-used code, nothing, everything, or only "
     "the installed runtimes.",
     "0.1"},
    {"compiler", VT_T_STRING, 0, "cc", "1..1024",
     "The C compiler, gcc or clang: a name in PATH, or an absolute path.",
     "0.1"},
    {"cache_size", VT_T_BYTES, 0, "1GiB", "1MiB..1024GiB",
     "Disk space for native code.", "0.1"},
    {"pool_size", VT_T_BYTES, 0, "256MiB", "1MiB..1024GiB",
     "Memory for instances that wait for their next call.", "0.1"},
};

static size_t default_stack_bytes(void)
{
    pthread_attr_t attributes;
    size_t bytes = 0;

    if (pthread_attr_init(&attributes) == 0) {
        (void)pthread_attr_getstacksize(&attributes, &bytes);
        (void)pthread_attr_destroy(&attributes);
    }
    return bytes;
}

static void declare_metrics(struct vt_vm *vm)
{
    vm->metrics = vm->host->service(vm->host, VT_SVC_METRICS,
                                    VT_UPTO(struct vt_svc_metrics, set));
#define DECLARE(id, kind, name, unit, help)                                    \
    vm->handles[METRIC_##id] = vm->metrics->kind(vm->host, name, unit, help);
    if (vm->metrics != NULL) {
        PROGRAM_METRICS(DECLARE)
    }
#undef DECLARE
}

static vt_status create(const struct vt_host *host, const struct vt_cfg *cfg,
                        struct vt_vm **out, struct vt_err *err)
{
    const struct precompile_options options = {
        .mode = (enum precompile_mode)cfg->u64(cfg, KEY_MODE),
        .compiler = (const char *)cfg->bytes(cfg, KEY_COMPILER).ptr,
        .cache_bytes = cfg->u64(cfg, KEY_CACHE_SIZE)};
    size_t stack = default_stack_bytes();
    struct vt_vm *vm;

    if (stack < STACK_BYTES) {
        err->code = VT_E_LIMIT;
        (void)snprintf(err->text, sizeof err->text,
                       "threads have %zu KiB of stack, but contracts need %u: "
                       "run `ulimit -s 8192` first",
                       stack >> 10, STACK_BYTES >> 10);
        return VT_E_LIMIT;
    }
    vm = calloc(1, sizeof *vm);
    if (vm == NULL) {
        return VT_E_NOMEM;
    }
    vm->host = host;
    vm->pool = pool_new(cfg->u64(cfg, KEY_POOL_SIZE));
    if (vm->pool == NULL) {
        free(vm);
        return VT_E_NOMEM;
    }
    declare_metrics(vm);
    vm->precompiler = precompiler_new(host, &options);
    *out = vm;
    return VT_OK;
}

static void destroy(struct vt_vm *vm)
{
    if (vm != NULL) {
        precompiler_free(vm->precompiler);
        pool_free(vm->pool);
        free(vm);
    }
}

static vt_status gas_table(struct vt_vm *vm, uint64_t revision,
                           struct vt_sink *out)
{
    (void)vm;
    return revision == PROGRAM_REVISION ? prices_write(out) : VT_E_UNSUPPORTED;
}

/* clang-format off */
#define HEADER 0, 'a', 's', 'm', 1, 0, 0, 0
#define VT 2, 'v', 't'
#define EXPORT_ENTRY(index)                                                    \
    7, 15, 1, 11, 'v', 't', '_', 'r', 'a', 'w', '_', 'c', 'a', 'l', 'l', 0, index
#define I32 0x7f
#define CONSTANT(value) 0x41, value
#define CALL(function) 0x10, function
#define GET_SIZE 0x20, 0
#define SET_SIZE 0x21, 0

/* A section starts with its id, its size and the number of its entries. */
static const uint8_t sample[] = {
    HEADER,
    1, 31, 6, /* types: one for each function */
        0x60, 0, 1, I32,
        0x60, 1, I32, 0,
        0x60, 4, I32, I32, I32, I32, 0,
        0x60, 2, I32, I32, 1, I32,
        0x60, 3, I32, I32, I32, 0,
        0x60, 0, 0,
    2, 54, 5, /* imports */
        VT, 5, 'i', 'n', 'p', 'u', 't', 0, 0,
        VT, 6, 'a', 'n', 's', 'w', 'e', 'r', 0, 1,
        VT, 3, 'p', 'u', 't', 0, 2,
        VT, 3, 'g', 'e', 't', 0, 3,
        VT, 6, 'f', 'i', 'n', 'i', 's', 'h', 0, 4,
    3, 2, 1, 5,    /* the type of the function */
    5, 3, 1, 0, 2, /* two pages of memory */
    EXPORT_ENTRY(5),
    10, 44, 1, 42, 1, 1, I32, /* code; the key is the zero at address 0 */
        CALL(0), SET_SIZE, CONSTANT(1), CALL(1),
        CONSTANT(0), CONSTANT(1), CONSTANT(1), GET_SIZE, CALL(2),
        CONSTANT(0), CONSTANT(1), CALL(3), SET_SIZE, CONSTANT(0), CALL(1),
        CONSTANT(0), CONSTANT(0), GET_SIZE, CALL(4), 0x0b};

static const uint8_t endless[] = {
    HEADER,
    1, 4, 1, 0x60, 0, 0,
    3, 2, 1, 0,
    EXPORT_ENTRY(0),
    10, 9, 1, 7, 0, 0x03, 0x40, 0x0c, 0, 0x0b, 0x0b}; /* (loop (br 0)) */
/* clang-format on */

static const struct vt_vm_table table = {
    .size = VT_UPTO(struct vt_vm_table, runtime_max),
    .bytecode = "wasm",
    .revision_min = PROGRAM_REVISION,
    .revision_max = PROGRAM_REVISION,
    .create = create,
    .destroy = destroy,
    .load = program_load,
    .release = program_release,
    .execute = program_execute,
    .gas_table = gas_table,
    .sample = {sample, sizeof sample},
    .endless = {endless, sizeof endless},
    .runtime_max = WASM_LARGE_MODULE_BYTES,
};

static const struct vt_iface interfaces[] = {{VT_IF_VM, &table}};

static const struct vt_need needs[] = {
    {VT_SVC_LOG, VT_UPTO(struct vt_svc_log, put), 1},
    {VT_SVC_METRICS, VT_UPTO(struct vt_svc_metrics, set), 1},
    {VT_SVC_NATIVE, VT_UPTO(struct vt_svc_native, close), 1},
};

VT_PLUGIN_DEFINE(wasm) = {
    .magic = VT_PLUGIN_MAGIC,
    .size = VT_UPTO(struct vt_plugin, self_test),
    .abi_major = VT_ABI_MAJOR,
    .abi_minor = 1,
    .flags = VT_PF_DETERMINISTIC | VT_PF_NATIVE_CODE,
    .protocol = 1,
    .id = "org.vtchain.wasm",
    .name = "wasm",
    .version = "0.4.0",
    .vendor = "VTChain",
    .license = "Apache-2.0",
    .url = "https://vtchain.org",
    .build = "",
    .ifaces = VT_TAB(interfaces),
    .needs = VT_TAB(needs),
    .keys = VT_TAB(keys),
};
