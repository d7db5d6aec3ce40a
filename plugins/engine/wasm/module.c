/* SPDX-License-Identifier: Apache-2.0
 *
 * module.c - the lifetime of a module and the questions that it answers.
 */
#include "module.h"

#include <stdlib.h>
#include <string.h>

/* These weights and that of code.c are consensus rules. */
#define WEIGHT_BASE 4096u
#define WEIGHT_PER_DEFINITION 128u
#define WEIGHT_PER_ELEMENT 16u

#define COMMON_LIMITS                                                          \
    .function_bytes = 1u << 20, .types = 4096, .imports = 1024,                \
    .functions = 65536, .globals = 4096, .segments = 131072, .tables = 8,      \
    .table_entries = 65536, .locals = 16384, .operands = 4096,                 \
    .nesting = 8192, .branch_targets = 65536, .call_depth = 8192,              \
    .stack_slots = 1u << 19, .reentries = 256

const struct wasm_limits wasm_default_limits = {
    .module_bytes = 4u << 20, .exports = 4096, .pages = 512, COMMON_LIMITS};

const struct wasm_limits wasm_large_limits = {.module_bytes =
                                                  WASM_LARGE_MODULE_BYTES,
                                              .exports = 32768,
                                              .pages = 1024,
                                              COMMON_LIMITS};

const char *wasm_status_text(enum wasm_status status)
{
    static const char *const texts[] = {
        [WASM_OK] = "success",
        [WASM_NO_MEMORY] = "the host is out of memory",
        [WASM_INVALID] = "invalid module",
        [WASM_OVER_LIMIT] = "module exceeds a limit",
        [WASM_UNLINKABLE] = "module cannot be linked",
        [WASM_UNWIND] = "call abandoned by the host",
        [WASM_OUT_OF_GAS] = "out of gas",
        [WASM_TRAP_HOST] = "host function failed",
        [WASM_TRAP_STACK] = "call stack exhausted",
        [WASM_TRAP_UNREACHABLE] = "unreachable executed",
        [WASM_TRAP_MEMORY] = "out of bounds memory access",
        [WASM_TRAP_TABLE] = "out of bounds table access",
        [WASM_TRAP_UNDEFINED_ELEMENT] = "undefined element",
        [WASM_TRAP_NULL_ELEMENT] = "uninitialized element",
        [WASM_TRAP_SIGNATURE] = "indirect call type mismatch",
        [WASM_TRAP_DIVIDE_BY_ZERO] = "integer divide by zero",
        [WASM_TRAP_OVERFLOW] = "integer overflow",
        [WASM_TRAP_CONVERSION] = "invalid conversion to integer",
    };

    return (size_t)status < sizeof texts / sizeof texts[0] ? texts[status]
                                                           : "unknown status";
}

struct wasm_name wasm_name_of(const char *text)
{
    return (struct wasm_name){text, strlen(text)};
}

int wasm_name_compare(struct wasm_name a, struct wasm_name b)
{
    size_t common = a.size < b.size ? a.size : b.size;
    int order = common == 0 ? 0 : memcmp(a.text, b.text, common);

    return order != 0 ? order : (a.size > b.size) - (a.size < b.size);
}

const char *wasm_name_show(struct wasm_name name, char shown[static 64])
{
    size_t size = name.size < 63 ? name.size : 63;

    for (size_t i = 0; i < size; i++) {
        shown[i] = name.text[i];
        if (shown[i] < ' ' || shown[i] > '~') {
            shown[i] = '?';
        }
    }
    shown[size] = '\0';
    return shown;
}

struct wasm_module *wasm_module_retain(struct wasm_module *module)
{
    atomic_fetch_add(&module->references, 1);
    return module;
}

void wasm_module_free(struct wasm_module *module)
{
    struct wasm_native *native;

    if (module == NULL || atomic_fetch_sub(&module->references, 1) > 1) {
        return;
    }
    native = atomic_load(&module->native);
    if (native != NULL) {
        (void)native->close(native->library);
        free(native);
    }
    while (module->allocations != NULL) {
        struct wasm_allocation *first = module->allocations;

        module->allocations = first->next;
        free(first);
    }
    free(module->ir);
    free(module->ir_offsets);
    free(module);
}

const struct wasm_extern *wasm_module_imports(const struct wasm_module *module,
                                              size_t *count)
{
    *count = module->import_count;
    return module->imports;
}

const struct wasm_extern *wasm_module_exports(const struct wasm_module *module,
                                              size_t *count)
{
    *count = module->export_count;
    return module->exports;
}

uint32_t wasm_module_count(const struct wasm_module *module,
                           enum wasm_kind kind)
{
    return module->count[kind];
}

size_t wasm_module_longest_function(const struct wasm_module *module)
{
    return module->longest_function;
}

static int compare_export(const void *name, const void *export)
{
    return wasm_name_compare(*(const struct wasm_name *)name,
                             ((const struct wasm_extern *)export)->name);
}

const struct wasm_extern *wasm_module_export(const struct wasm_module *module,
                                             struct wasm_name name)
{
    if (module->export_count == 0) {
        return NULL;
    }
    return bsearch(&name, module->exports, module->export_count,
                   sizeof *module->exports, compare_export);
}

const uint8_t *wasm_module_section(const struct wasm_module *module,
                                   struct wasm_name name, size_t *size)
{
    const uint8_t *bytes = NULL;

    /* The list runs from the last section to the first. */
    for (const struct wasm_custom *c = module->customs; c; c = c->next) {
        if (wasm_name_compare(c->name, name) == 0) {
            bytes = c->bytes;
            *size = c->size;
        }
    }
    return bytes;
}

size_t wasm_module_footprint(const struct wasm_module *module)
{
    return module->footprint +
           module->ir_count * (sizeof *module->ir + sizeof *module->ir_offsets);
}

uint64_t wasm_module_weight(const struct wasm_module *module)
{
    const struct wasm_module *m = module;
    uint64_t weight = WEIGHT_BASE + m->code_weight + m->binary_size;
    uint64_t definitions = (uint64_t)m->type_count + m->import_count +
                           m->export_count + m->element_count + m->data_count +
                           m->count[WASM_FUNCTION] + m->count[WASM_TABLE] +
                           m->count[WASM_GLOBAL];

    for (const struct wasm_custom *c = m->customs; c; c = c->next) {
        definitions++;
    }
    for (uint32_t i = 0; i < m->type_count; i++) {
        weight += m->types[i].param_count + m->types[i].result_count;
    }
    for (uint32_t i = 0; i < m->element_count; i++) {
        weight += (uint64_t)m->elements[i].size * WEIGHT_PER_ELEMENT;
    }
    return weight + definitions * WEIGHT_PER_DEFINITION;
}

bool wasm_module_is_native(const struct wasm_module *module)
{
    return atomic_load(&module->native) != NULL;
}
