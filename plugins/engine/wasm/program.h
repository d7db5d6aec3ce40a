/* SPDX-License-Identifier: Apache-2.0
 *
 * program.h - the functions of vt.engine/1 that load and execute code. Their
 * threads, ownership and errors are those of <vt/vm.h>.
 */
#ifndef VT_WASM_PROGRAM_H
#define VT_WASM_PROGRAM_H

#include <vt/vm.h>

#include "pool.h"
#include "precompile.h"

#define PROGRAM_REVISION 1u

/* X(id, kind, name, unit, help) */
#define PROGRAM_METRICS(X)                                                     \
    X(LOADS, counter, "loads", "total", "Contracts and runtimes loaded.")      \
    X(INTERPRETED, counter, "interpreted_calls", "total",                      \
      "Calls that ran in the interpreter.")                                    \
    X(PRECOMPILED, counter, "precompiled_calls", "total",                      \
      "Calls that ran as native code.")                                        \
    X(POOL_MISSES, counter, "pool_misses", "total",                            \
      "Calls that had to create an instance.")                                 \
    X(POOL_SIZE, gauge, "pool", "bytes", "Memory that idle instances hold.")

#define PROGRAM_METRIC_ID(id, ...) METRIC_##id,
enum program_metric { PROGRAM_METRICS(PROGRAM_METRIC_ID) METRIC_COUNT };

struct vt_vm {
    const struct vt_host *host;
    const struct vt_svc_metrics *metrics; /* NULL if the host has none */
    uint32_t handles[METRIC_COUNT];
    struct pool *pool;
    struct precompiler *precompiler; /* NULL if all code is interpreted */
};

vt_status program_load(struct vt_vm *vm, const struct vt_vm_program *program,
                       struct vt_vm_loaded *loaded, struct vt_err *err);
void program_release(struct vt_vm *vm, struct vt_code *code);
vt_status program_execute(struct vt_vm *vm, struct vt_code *code,
                          const struct vt_vm_host *host,
                          struct vt_vm_frame *frame);

#endif
