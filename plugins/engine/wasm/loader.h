/* SPDX-License-Identifier: Apache-2.0
 *
 * loader.h - the state of wasm_module_load and the primitives of the binary
 * format. No function here returns an error: a refusal jumps straight back to
 * wasm_module_load, which frees everything that the loader has allocated.
 */
#ifndef VT_WASM_LOADER_H
#define VT_WASM_LOADER_H

#include "module.h"

#include <setjmp.h>

#ifdef __GNUC__
#define WASM_PRINTF(at) __attribute__((format(printf, at, (at) + 1)))
#else
#define WASM_PRINTF(at)
#endif

struct wasm_loader {
    jmp_buf escape;
    enum wasm_status status;
    struct wasm_error *error;
    struct wasm_module *module;
    const struct wasm_limits *limits;

    const uint8_t *start;
    const uint8_t *at;
    const uint8_t *end;  /* of the module, the section or the function body */
    const uint8_t *item; /* the instruction that a refusal names */
    bool in_function;
    uint32_t function;
    bool has_data_count;
    uint64_t work_left;
    uint32_t ir_capacity;
    struct wasm_allocation *scratch;
};

_Noreturn void wasm_refuse(struct wasm_loader *l, enum wasm_status status,
                           const char *format, ...) WASM_PRINTF(3);

static inline void wasm_require(struct wasm_loader *l, bool condition,
                                const char *complaint)
{
    if (!condition) {
        wasm_refuse(l, WASM_INVALID, "%s", complaint);
    }
}

void wasm_limit(struct wasm_loader *l, uint64_t value, uint64_t limit,
                const char *what);
/* A few bytes can stand for many values: a run of locals, or a call of a long
 * signature. Each such value spends from a budget that is linear in the size
 * of the module, which keeps loading and the generated C linear too. */
void wasm_spend(struct wasm_loader *l, uint64_t values);

/* Zeroed memory that lives as long as the module. */
void *wasm_allocate(struct wasm_loader *l, size_t count, size_t size);
/* Uninitialised memory that lives until loading ends. */
void *wasm_scratch(struct wasm_loader *l, size_t count, size_t size);

const uint8_t *wasm_read_bytes(struct wasm_loader *l, size_t size);
uint8_t wasm_read_byte(struct wasm_loader *l);
uint32_t wasm_read_u32(struct wasm_loader *l);
int64_t wasm_read_signed(struct wasm_loader *l, unsigned bits);
/* Reads an index that must be less than `count`. */
uint32_t wasm_read_index(struct wasm_loader *l, uint32_t count,
                         const char *what);
/* Reads the length of a vector whose items take at least one byte each. */
uint32_t wasm_read_count(struct wasm_loader *l, uint32_t limit,
                         const char *what);
struct wasm_name wasm_read_name(struct wasm_loader *l);
char wasm_read_value_type(struct wasm_loader *l);
char wasm_read_reference_type(struct wasm_loader *l);

/* Limits reading to the next part with a size prefix. Returns the old end. */
const uint8_t *wasm_enter_part(struct wasm_loader *l);
void wasm_leave_part(struct wasm_loader *l, const uint8_t *outer_end);

#endif
