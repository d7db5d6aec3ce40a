/* SPDX-License-Identifier: Apache-2.0
 *
 * module.h - a loaded module. Only its atomic members change after loading.
 */
#ifndef VT_WASM_MODULE_H
#define VT_WASM_MODULE_H

#include "ir.h"
#include "layout.h"
#include "runtime.h"

#include <stdatomic.h>

/* Value types are the letters of signatures. */
struct wasm_type {
    const char *signature; /* starts with the parameters */
    const char *results;
    uint32_t param_count;
    uint32_t result_count;
    uint32_t id; /* the index of one type that stands for all equal ones */
};

/* The declared size of a table in entries, or of a memory in pages. */
struct wasm_extent {
    uint32_t min;
    uint32_t max; /* UINT32_MAX if none is declared */
    bool has_max;
    char element; /* the type of a table's entries */
};

/* A constant expression: its only instruction and that one's immediate. */
struct wasm_constant {
    uint64_t value;
    uint16_t code;
};

struct wasm_global {
    struct wasm_constant initial;
    char type;
    bool is_mutable;
};

struct wasm_code {
    const struct wasm_type *type;
    const char *locals; /* the types of the parameters and the other locals */
    uint32_t start;     /* the index of its IR_enter */
    uint32_t end;
    bool referenced; /* exported, in a segment or in a global */
};

enum wasm_segment_mode { WASM_ACTIVE, WASM_PASSIVE, WASM_DECLARATIVE };

struct wasm_segment {
    enum wasm_segment_mode mode;
    uint32_t table;
    struct wasm_constant offset;
    uint32_t size;
    char type;
    const struct wasm_constant *elements; /* of an element segment */
    const uint8_t *bytes;                 /* of a data segment */
};

struct wasm_custom {
    struct wasm_name name;
    const uint8_t *bytes;
    size_t size;
    struct wasm_custom *next;
};

struct wasm_native {
    wasm_native_entry *entry;
    void *library;
    int (*close)(void *library);
};

/* The blocks of memory that are freed together with the module. */
struct wasm_allocation {
    struct wasm_allocation *next;
    max_align_t data[];
};

/* In each index space the imports come first. */
struct wasm_module {
    atomic_size_t references;
    atomic_bool submitted; /* to a compiler */
    _Atomic(struct wasm_native *) native;
    struct wasm_limits limits;
    struct wasm_allocation *allocations;
    size_t footprint;
    uint64_t code_weight; /* of the locals and instructions of all functions */
    size_t longest_function;
    const uint8_t *binary;
    size_t binary_size;

    struct wasm_type *types;
    struct wasm_extern *imports;
    struct wasm_extern *exports;
    struct wasm_code *functions;
    struct wasm_extent *tables;
    struct wasm_extent memory;
    struct wasm_global *globals;
    struct wasm_segment *elements;
    struct wasm_segment *data;
    struct wasm_custom *customs;
    uint32_t type_count;
    uint32_t import_count;
    uint32_t export_count;
    uint32_t element_count;
    uint32_t data_count;
    uint32_t count[4]; /* by enum wasm_kind */
    uint32_t imported[4];
    bool has_start;
    uint32_t start;

    struct wasm_ir *ir;
    uint32_t *ir_offsets; /* where in the binary each instruction came from */
    uint32_t ir_count;
};

struct wasm_module *wasm_module_retain(struct wasm_module *module);
/* Orders names like memcmp. */
int wasm_name_compare(struct wasm_name a, struct wasm_name b);
/* Copies the start of a name in a form that is safe in a message. */
const char *wasm_name_show(struct wasm_name name, char shown[static 64]);

#endif
