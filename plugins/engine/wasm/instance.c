/* SPDX-License-Identifier: Apache-2.0
 *
 * instance.c - links, allocates and starts instances, and finds their exports.
 */
#include "instance.h"

#include "instruction.h"
#include "memory.h"
#include "service.h"
#include "thread.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

uint64_t wasm_evaluate(const struct wasm_instance *instance,
                       struct wasm_constant constant)
{
    switch (constant.code) {
    case OP_global_get:
        return *instance->globals[constant.value];
    case OP_ref_func:
        return (uintptr_t)instance->functions[constant.value];
    default:
        return constant.value;
    }
}

bool wasm_table_resize(struct wasm_table *table, uint32_t size)
{
    if (size > table->capacity || table->entries == NULL) {
        /* Doubling keeps growth linear, which is how gas prices it. */
        uint64_t capacity = (uint64_t)size + table->capacity;
        uint64_t *entries = NULL;

        capacity = capacity < table->max_size ? capacity : table->max_size;
        if (capacity < SIZE_MAX / sizeof *entries) {
            entries = realloc(table->entries,
                              ((size_t)capacity + 1) * sizeof *entries);
        }
        if (entries == NULL) {
            return false;
        }
        table->entries = entries;
        table->capacity = (uint32_t)capacity;
    }
    table->size = size;
    table->dirty = true;
    return true;
}

static bool extent_matches(const struct wasm_extent *wanted,
                           const struct wasm_extent *declared, uint64_t size)
{
    return wanted->element == declared->element && size >= wanted->min &&
           (!wanted->has_max ||
            (declared->has_max && declared->max <= wanted->max));
}

/* Binds an import to an export of the same kind. False if the types differ. */
static bool bind_export(struct wasm_instance *instance, uint32_t index,
                        const struct wasm_instance *from,
                        const struct wasm_extern *export)
{
    const struct wasm_module *m = instance->module;
    const struct wasm_global *global;

    instance->has_provider = true;
    switch (export->kind) {
    case WASM_FUNCTION:
        instance->functions[index] = from->functions[export->index];
        return strcmp(m->functions[index].type->signature, export->signature) ==
               0;
    case WASM_TABLE:
        instance->tables[index] = from->tables[export->index];
        instance->origins.tables[index] = from->origins.tables[export->index];
        return extent_matches(&m->tables[index],
                              instance->origins.tables[index],
                              instance->tables[index]->size);
    case WASM_MEMORY:
        instance->memory = from->memory;
        instance->origins.memory = from->origins.memory;
        return extent_matches(&m->memory, from->origins.memory,
                              from->memory->size / WASM_PAGE_BYTES);
    default:
        instance->globals[index] = from->globals[export->index];
        global = &from->module->globals[export->index];
        return global->type == m->globals[index].type &&
               global->is_mutable == m->globals[index].is_mutable;
    }
}

static void bind_host(struct wasm_instance *instance, uint32_t index,
                      const struct wasm_host_function *host)
{
    const struct wasm_type *type = instance->module->functions[index].type;
    uint32_t slots = type->param_count > type->result_count
                         ? type->param_count
                         : type->result_count;

    instance->own_functions[index] =
        (struct wasm_function){.instance = instance,
                               .type = type,
                               .index = index,
                               .type_id = UINT32_MAX,
                               .frame = WASM_ROOM(1, slots),
                               .host = host->run,
                               .data = host->data};
    instance->functions[index] = &instance->own_functions[index];
}

static bool is_named(struct wasm_name name, const char *text)
{
    return wasm_name_compare(name, wasm_name_of(text)) == 0;
}

static enum wasm_status unlinkable(const struct wasm_extern *import,
                                   const char *problem, const char *offered,
                                   struct wasm_error *error)
{
    char module[64];
    char name[64];

    (void)snprintf(error->text, sizeof error->text, "%s \"%s\" \"%s\"%s%s",
                   problem, wasm_name_show(import->module, module),
                   wasm_name_show(import->name, name),
                   offered != NULL ? ": the signature must be " : "",
                   offered != NULL ? offered : "");
    return WASM_UNLINKABLE;
}

static enum wasm_status link_import(struct wasm_instance *instance,
                                    const struct wasm_extern *import,
                                    const struct wasm_imports *imports,
                                    struct wasm_error *error)
{
    static const char incompatible[] = "incompatible import type";

    for (size_t i = 0; i < imports->function_count; i++) {
        const struct wasm_host_function *host = &imports->functions[i];

        if (!is_named(import->name, host->name) ||
            !is_named(import->module, host->module)) {
            continue;
        }
        if (import->kind != WASM_FUNCTION ||
            strcmp(import->signature, host->signature) != 0) {
            return unlinkable(import, incompatible, host->signature, error);
        }
        bind_host(instance, import->index, host);
        return WASM_OK;
    }
    for (size_t i = 0; i < imports->provider_count; i++) {
        const struct wasm_instance *from = imports->providers[i].instance;
        const struct wasm_extern *export;

        if (wasm_name_compare(import->module, imports->providers[i].module) !=
            0) {
            continue;
        }
        export = wasm_module_export(from->module, import->name);
        if (export == NULL) {
            break;
        }
        if (export->kind != import->kind ||
            !bind_export(instance, import->index, from, export)) {
            return unlinkable(import, incompatible, export->signature, error);
        }
        return WASM_OK;
    }
    return unlinkable(import, "unknown import", NULL, error);
}

static bool allocate_index_spaces(struct wasm_instance *in)
{
    const struct wasm_module *m = in->module;
    /* One more of each, because calloc may return NULL for nothing. */
    size_t functions = (size_t)m->count[WASM_FUNCTION] + 1;
    size_t tables = (size_t)m->count[WASM_TABLE] + 1;
    size_t globals = (size_t)m->count[WASM_GLOBAL] + 1;

    in->functions = calloc(functions, sizeof *in->functions);
    in->own_functions = calloc(functions, sizeof *in->own_functions);
    in->tables = calloc(tables, sizeof *in->tables);
    in->own_tables = calloc(tables, sizeof *in->own_tables);
    in->origins.tables = calloc(tables, sizeof *in->origins.tables);
    in->globals = calloc(globals, sizeof *in->globals);
    in->own_globals = calloc(globals, sizeof *in->own_globals);
    in->dropped = calloc((size_t)m->element_count + m->data_count + 1,
                         sizeof *in->dropped);
    return in->functions && in->own_functions && in->tables && in->own_tables &&
           in->origins.tables && in->globals && in->own_globals && in->dropped;
}

static void define_functions_and_globals(struct wasm_instance *instance)
{
    const struct wasm_module *m = instance->module;

    for (uint32_t i = m->imported[WASM_FUNCTION]; i < m->count[WASM_FUNCTION];
         i++) {
        const struct wasm_code *code = &m->functions[i];
        const struct wasm_ir *entry = &m->ir[code->start];

        instance->own_functions[i] =
            (struct wasm_function){.instance = instance,
                                   .type = code->type,
                                   .entry = entry,
                                   .index = i,
                                   .type_id = code->type->id,
                                   .frame = WASM_ROOM(1, entry->d)};
        instance->functions[i] = &instance->own_functions[i];
    }
    for (uint32_t i = m->imported[WASM_GLOBAL]; i < m->count[WASM_GLOBAL];
         i++) {
        instance->own_globals[i] =
            wasm_evaluate(instance, m->globals[i].initial);
        instance->globals[i] = &instance->own_globals[i];
    }
}

static uint32_t ceiling(const struct wasm_extent *extent, uint32_t limit)
{
    return extent->max < limit ? extent->max : limit;
}

static bool define_tables_and_memory(struct wasm_instance *instance)
{
    const struct wasm_module *m = instance->module;

    for (uint32_t i = m->imported[WASM_TABLE]; i < m->count[WASM_TABLE]; i++) {
        struct wasm_table *table = &instance->own_tables[i];

        table->max_size = ceiling(&m->tables[i], m->limits.table_entries);
        if (!wasm_table_resize(table, m->tables[i].min)) {
            return false;
        }
        memset(table->entries, 0, table->size * sizeof *table->entries);
        instance->tables[i] = table;
        instance->origins.tables[i] = &m->tables[i];
    }
    if (m->count[WASM_MEMORY] > m->imported[WASM_MEMORY]) {
        instance->own_memory = wasm_memory_new(
            m->memory.min, ceiling(&m->memory, m->limits.pages));
        instance->memory = instance->own_memory;
        instance->origins.memory = &m->memory;
        return instance->memory != NULL;
    }
    return true;
}

static enum wasm_status build(struct wasm_instance *instance,
                              const struct wasm_imports *imports,
                              struct wasm_error *error)
{
    const struct wasm_module *m = instance->module;

    if (!allocate_index_spaces(instance)) {
        return WASM_NO_MEMORY;
    }
    for (uint32_t i = 0; i < m->import_count; i++) {
        if (link_import(instance, &m->imports[i], imports, error) != WASM_OK) {
            return WASM_UNLINKABLE;
        }
    }
    define_functions_and_globals(instance);
    return define_tables_and_memory(instance) ? WASM_OK : WASM_NO_MEMORY;
}

enum wasm_status wasm_instance_new(struct wasm_module *module,
                                   const struct wasm_imports *imports,
                                   struct wasm_instance **instance,
                                   struct wasm_error *error)
{
    static const struct wasm_imports none;
    enum wasm_status status = WASM_NO_MEMORY;

    *instance = calloc(1, sizeof **instance);
    if (*instance != NULL) {
        (*instance)->module = wasm_module_retain(module);
        status = build(*instance, imports != NULL ? imports : &none, error);
    }
    if (status == WASM_NO_MEMORY) {
        (void)snprintf(error->text, sizeof error->text, "%s",
                       wasm_status_text(status));
    }
    if (status != WASM_OK) {
        wasm_instance_free(*instance);
        *instance = NULL;
    }
    return status;
}

void wasm_instance_free(struct wasm_instance *instance)
{
    if (instance == NULL) {
        return;
    }
    if (instance->own_tables != NULL) {
        for (uint32_t i = 0; i < instance->module->count[WASM_TABLE]; i++) {
            free(instance->own_tables[i].entries);
        }
    }
    wasm_memory_free(instance->own_memory);
    free(instance->functions);
    free(instance->own_functions);
    free(instance->tables);
    free(instance->own_tables);
    free(instance->origins.tables);
    free(instance->globals);
    free(instance->own_globals);
    free(instance->dropped);
    wasm_snapshot_free(instance->baseline);
    wasm_module_free(instance->module);
    free(instance);
}

uint64_t wasm_definition_bytes(const struct wasm_module *module)
{
    return (uint64_t)module->count[WASM_FUNCTION] * 64 +
           (uint64_t)module->count[WASM_GLOBAL] * 16 + module->element_count +
           module->data_count;
}

size_t wasm_instance_footprint(const struct wasm_instance *instance)
{
    const struct wasm_memory *memory = instance->own_memory;
    uint64_t bytes = sizeof *instance + wasm_definition_bytes(instance->module);

    for (uint32_t i = 0; i < instance->module->count[WASM_TABLE]; i++) {
        bytes += (uint64_t)instance->own_tables[i].capacity * sizeof(uint64_t);
    }
    if (memory != NULL) {
        /* The header, its marks and the system's page tables come on top. */
        bytes += (memory->resident_count + 12) * WASM_BLOCK_BYTES +
                 memory->size / 192;
    }
    return (size_t)bytes;
}

/* Applies the active segments of a list with the instruction `init`, and drops
 * all but the passive ones. */
static enum wasm_status apply_segments(struct wasm_thread *thread,
                                       struct wasm_instance *instance,
                                       const struct wasm_segment *segments,
                                       uint32_t count, uint32_t init,
                                       bool *dropped)
{
    enum wasm_status status =
        wasm_gas_charge(thread, (uint64_t)count * wasm_opcodes[init].gas);

    instance->dropped_dirty = true;
    for (uint32_t i = 0; i < count && status == WASM_OK; i++) {
        const struct wasm_segment *s = &segments[i];

        if (s->mode == WASM_ACTIVE) {
            uint64_t values[] = {wasm_evaluate(instance, s->offset), 0,
                                 s->size};

            status = wasm_service(thread, instance, i, s->table << 16 | init,
                                  values);
        }
        dropped[i] = status == WASM_OK && s->mode != WASM_PASSIVE;
    }
    return status;
}

enum wasm_status wasm_instance_start(struct wasm_thread *thread,
                                     struct wasm_instance *instance)
{
    const struct wasm_module *m = instance->module;
    uint64_t gas = 0;
    enum wasm_status status;

    if (instance->own_memory != NULL) {
        gas += (uint64_t)m->memory.min * WASM_GAS_PER_PAGE;
    }
    for (uint32_t i = m->imported[WASM_TABLE]; i < m->count[WASM_TABLE]; i++) {
        gas += (uint64_t)m->tables[i].min * WASM_GAS_PER_ENTRY;
    }
    status = wasm_gas_charge(thread, gas);
    if (status == WASM_OK) {
        status = apply_segments(thread, instance, m->elements, m->element_count,
                                OP_table_init, instance->dropped);
    }
    if (status == WASM_OK) {
        status = apply_segments(thread, instance, m->data, m->data_count,
                                OP_memory_init,
                                instance->dropped + m->element_count);
    }
    if (status == WASM_OK && m->has_start) {
        return wasm_call(thread, instance->functions[m->start], NULL);
    }
    return wasm_thread_finish(thread, status);
}

static const struct wasm_function *if_signature(
    const struct wasm_function *function, const char *signature)
{
    if (function == NULL || signature == NULL ||
        strcmp(function->type->signature, signature) == 0) {
        return function;
    }
    return NULL;
}

const struct wasm_function *wasm_instance_function(
    const struct wasm_instance *instance, struct wasm_name name,
    const char *signature)
{
    const struct wasm_extern *export =
        wasm_module_export(instance->module, name);

    if (export == NULL || export->kind != WASM_FUNCTION) {
        return NULL;
    }
    return if_signature(instance->functions[export->index], signature);
}

const struct wasm_function *wasm_instance_element(
    const struct wasm_instance *instance, uint32_t table, uint32_t index,
    const char *signature)
{
    const struct wasm_module *m = instance->module;

    if (table >= m->count[WASM_TABLE] || m->tables[table].element != 'r' ||
        index >= instance->tables[table]->size) {
        return NULL;
    }
    return if_signature(WASM_FUNCREF(instance->tables[table]->entries[index]),
                        signature);
}

uint64_t *wasm_instance_global(struct wasm_instance *instance,
                               struct wasm_name name, char type)
{
    const struct wasm_extern *export =
        wasm_module_export(instance->module, name);

    if (export == NULL || export->kind != WASM_GLOBAL ||
        instance->module->globals[export->index].type != type) {
        return NULL;
    }
    return instance->globals[export->index];
}
