/* SPDX-License-Identifier: Apache-2.0
 *
 * guest.h - the kinds of module that the plugin runs.
 *
 * A plain module is a contract by itself. A runtime is the interpreter of a
 * language: it is initialized once and recorded in a snapshot. Each of its
 * contracts is evaluated on a copy of that snapshot and recorded again. Every
 * call starts from the contract's snapshot. An image (image.h) replaces the
 * evaluation, so `call` can find any bytes in memory.
 *
 * So whatever a guest keeps between these steps must be in the instance's
 * memory, tables or globals. Everything that a guest does is a consensus rule.
 *
 * Threads: a guest_run belongs to the thread that it was handed to.
 */
#ifndef VT_WASM_GUEST_H
#define VT_WASM_GUEST_H

#include <vt/vm.h>

#include "runtime.h"

#define GUEST_TEXT_MAX 200u
#define GUEST_EXPORTS_KEPT 24u

/* The operations of docs/contract-abi.md that guests use themselves. */
enum guest_operation { GUEST_INPUT = 0, GUEST_RETURN = 1, GUEST_FAIL = 2 };

/* One step of a guest. It is the `context` of every wasm_host_call. */
struct guest_run {
    struct wasm_thread *thread;
    struct wasm_instance *instance;
    const struct vt_vm_host *host; /* NULL while code is loaded */
    struct vt_vm_frame *frame;     /* the same */
    void *state;                   /* the guest's own; NULL at first */
    uint32_t scratch; /* the same, as an address in its memory; 0 at first */
    /* The step makes an image, or runs on one. Only then may a guest arrange
     * its memory for cheaper calls, because source has to keep its gas. */
    bool is_image;
    /* The answer to the last request, valid until the next one. */
    struct vt_view answer;
    bool answer_is_error;
    /* The host has ended the call. A guest that catches WASM_UNWIND for its
     * own purposes, such as longjmp, must let it pass when this is set. */
    bool ended;

    /* The rest belongs to guest.c and wasi.c. */
    bool printed_an_error;
    char reason[GUEST_TEXT_MAX + 1];
    char printed[GUEST_TEXT_MAX + 1];
    size_t printed_size;
    /* The first exports that were called, so that each is searched once. */
    struct guest_export {
        const char *name, *signature;
        const struct wasm_function *function;
    } exports[GUEST_EXPORTS_KEPT];
    size_t export_count;
};

/* Each step runs on the thread's gas and returns like wasm_call. Any status but
 * WASM_OK refuses the code or traps the call, unless run->ended is set. */
struct guest {
    const char *name;
    /* The export by which the guest is recognized. */
    const char *mark;
    /* A runtime that exists only from rule version 3. Its module has
     * wasm_large_limits and cheap data segments, which can hold its initialized
     * memory. Its contracts have lazy memory, like all images. */
    bool is_large;
    /* These come before the imports that all guests have: vt.request,
     * vt.answer and those of wasi.c. */
    const struct wasm_host_function *imports;
    size_t import_count;
    /* Optional. The guest's own prices, as lines of "name value". */
    const char *prices;
    /* Optional. It follows the start function and the export _initialize. */
    enum wasm_status (*initialize)(struct guest_run *run);
    /* Runtimes only. It prepares a contract from its code. */
    enum wasm_status (*evaluate)(struct guest_run *run, struct vt_view code);
    /* Runs one call. WASM_OK is the same as GUEST_RETURN with []. */
    enum wasm_status (*call)(struct guest_run *run);
};

/* The runtimes, one line each: X(quickjs) stands for guest_quickjs. */
/* clang-format off */
#define GUEST_RUNTIMES(X) \
    X(micropython) \
    X(quickjs) \
    X(cpython) \
    /* end of the list */
/* clang-format on */

#define GUEST_DECLARE(name) extern const struct guest guest_##name;
GUEST_RUNTIMES(GUEST_DECLARE)

/* Performs an operation of docs/contract-abi.md, and sets run->answer. Returns
 * WASM_UNWIND if that ended the call, and traps while code is loaded. */
enum wasm_status guest_request(struct guest_run *run, uint32_t operation,
                               struct vt_view request);

/* Calls an export, like wasm_call. Traps if it is absent or differs. Both
 * texts must be constants. */
enum wasm_status guest_invoke(struct guest_run *run, const char *name,
                              const char *signature, uint64_t *values);

/* These charge for copying the bytes, and trap if they are out of bounds. A
 * view points into the instance's memory, which never moves. */
enum wasm_status guest_read(struct guest_run *run, uint64_t address,
                            uint64_t size, struct vt_view *bytes);
enum wasm_status guest_write(struct guest_run *run, uint64_t address,
                             const void *bytes, uint64_t size);

/* Keeps the start of what the guest prints, for the message of a trap. */
void guest_print(struct guest_run *run, struct vt_view text);

/* Records why the code is refused or the call traps, as one line of printable
 * ASCII, and returns WASM_TRAP_HOST. The first reason stays. */
#ifdef __GNUC__
__attribute__((format(printf, 2, 3)))
#endif
enum wasm_status
guest_trap(struct guest_run *run, const char *format, ...);

#endif
