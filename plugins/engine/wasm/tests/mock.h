/* SPDX-License-Identifier: Apache-2.0
 *
 * mock.h - a small host for the plugin. These functions end the program if the
 * plugin reports a fault.
 *
 * Its `request` knows six operations. 0 answers with the input. 1 and 2 end
 * the call with the request as its output. 10 executes the frame's `callee`
 * with the request as its input. All others answer with the request: 98 without
 * its first and last byte, and 99 as an error.
 */
#ifndef VT_WASM_TESTS_MOCK_H
#define VT_WASM_TESTS_MOCK_H

#include <vt/vm.h>

#include <stdatomic.h>
#include <stdbool.h>

#define MOCK_REQUEST_GAS 1000
#define MOCK_TEXT_BYTES 512
#define MOCK_METRICS_MAX 16

/* The imports of a plain module, in the text format. */
#define MOCK_IMPORTS                                                           \
    "(import \"vt\" \"request\" "                                              \
    " (func $request (param i32 i32 i32) (result i32)))"                       \
    "(import \"vt\" \"answer\" (func $answer (param i32)))"

struct mock {
    /* The caller sets these, or leaves them zero for the defaults. */
    const char *folder;    /* for native code; without it, all is interpreted */
    const char *installed; /* the folder of installed native code */
    const char *compiler;
    bool is_lazy;        /* the mode is auto, and not precompiled */
    bool never_compiles; /* the mode is installed */
    uint64_t pool_bytes;

    struct vt_host host;
    const struct vt_vm_table *table;
    struct vt_vm *vm;
    char log[MOCK_TEXT_BYTES]; /* the last line */
    atomic_uint log_count;
    const char *metric_names[MOCK_METRICS_MAX];
    _Atomic uint64_t metrics[MOCK_METRICS_MAX];
    uint32_t metric_count;
};

struct mock_call {
    struct vt_vm_frame frame;
    struct mock *mock;
    struct vt_code *callee;
    bool ended;
    uint32_t outcome;
    int64_t gas_used;
    char output[MOCK_TEXT_BYTES]; /* terminated */
    char answer[MOCK_TEXT_BYTES];
    size_t stored; /* what `put` has left in `answer` */
};

void mock_open(struct mock *mock);
void mock_close(struct mock *mock);
uint64_t mock_metric(const struct mock *mock, const char *name);

/* `err` may be NULL if a refusal should end the program. */
struct vt_vm_loaded mock_load(struct mock *mock, struct vt_view bytes,
                              int64_t gas, struct vt_err *err);
struct vt_vm_loaded mock_load_text(struct mock *mock, const char *text,
                                   int64_t gas, struct vt_err *err);
/* Waits until calls of the code run natively. */
void mock_await_native(struct mock *mock, struct vt_code *code);
/* The code is its own callee. */
struct mock_call mock_execute(struct mock *mock, struct vt_code *code,
                              const char *input, int64_t gas, uint32_t flags);

#endif
