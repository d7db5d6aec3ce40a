/* SPDX-License-Identifier: Apache-2.0
 *
 * thread.h - the gas and the stacks that calls run on.
 */
#ifndef VT_WASM_THREAD_H
#define VT_WASM_THREAD_H

#include "instance.h"

#define WASM_TRACE_MAX 32u

/* The interpreter clears locals in groups of this many slots. */
#define WASM_CLEAR_SLOTS 4u

/* An active interpreted function. */
struct wasm_frame {
    const struct wasm_ir *return_ip;
    uint64_t *return_slots;
    struct wasm_instance *instance;
    uint64_t room; /* what is left for its callees */
};

/* An access to memory that was not ready. */
struct wasm_miss {
    uint64_t card; /* of its last byte */
    bool writes;
    bool is_pending;
};

/* Running code keeps gas, room, top and frame in its own variables, and stores
 * them here before it calls out. */
struct wasm_thread {
    int64_t gas; /* negative once it has run out */
    /* The gas as it was last set, less the misses since. The gas itself is not
     * exact at a load, so this is what stops a long row of page faults. */
    uint64_t miss_allowance;
    uint64_t room;
    uint64_t *top;                    /* the first slot of the next call */
    struct wasm_frame *frame;         /* the last one in use */
    const struct wasm_function *host; /* the interpreter has stopped for it */
    struct wasm_miss miss;            /* or for this */
    uintptr_t floor;
    uint32_t reentries;
    uint32_t max_reentries;
    bool always_interpret;
    void *context;

    uint64_t *slots;
    struct wasm_frame *frames;
    uint32_t trace[WASM_TRACE_MAX];
    size_t trace_count;
};

/* Calls any function, with its arguments and results at thread->top. It leaves
 * room, top and frame as it found them. */
enum wasm_status wasm_invoke(struct wasm_thread *thread,
                             const struct wasm_function *function);
/* Consumes all gas if the status calls for it, and returns the status. */
enum wasm_status wasm_thread_finish(struct wasm_thread *thread,
                                    enum wasm_status status);
bool wasm_type_equal(const struct wasm_type *a, const struct wasm_type *b);

#endif
