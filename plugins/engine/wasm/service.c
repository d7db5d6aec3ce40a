/* SPDX-License-Identifier: Apache-2.0
 *
 * service.c - one function for each row of WASM_SERVICE_OPS. Operands of type
 * i32 are zero-extended, so the sum of two cannot overflow.
 */
#include "service.h"

#include "instance.h"
#include "memory.h"

#include <string.h>

struct request {
    struct wasm_thread *thread;
    struct wasm_instance *instance;
    uint32_t x;
    uint32_t y;
    uint64_t *values;
};

static bool pay(const struct request *r, uint64_t gas)
{
    return wasm_gas_charge(r->thread, gas) == WASM_OK;
}

static enum wasm_status run_ref_func(const struct request *r)
{
    r->values[0] = (uintptr_t)r->instance->functions[r->x];
    return WASM_OK;
}

static enum wasm_status run_memory_size(const struct request *r)
{
    r->values[0] = r->instance->memory->size / WASM_PAGE_BYTES;
    return WASM_OK;
}

static enum wasm_status run_memory_grow(const struct request *r)
{
    struct wasm_memory *memory = r->instance->memory;
    uint64_t size = memory->size + r->values[0] * WASM_PAGE_BYTES;

    if (size > memory->max_size) {
        r->values[0] = UINT32_MAX;
        return WASM_OK;
    }
    if (!pay(r, r->values[0] * WASM_GAS_PER_PAGE)) {
        return WASM_OUT_OF_GAS;
    }
    r->values[0] = memory->size / WASM_PAGE_BYTES;
    wasm_memory_resize(memory, size);
    return WASM_OK;
}

/* Pays for and checks a write of values[2] bytes to the address values[0]. */
static enum wasm_status begin_bytes(const struct request *r, bool source_fits)
{
    if (!pay(r, r->values[2] / WASM_BYTES_PER_GAS)) {
        return WASM_OUT_OF_GAS;
    }
    return source_fits ? wasm_memory_charge(r->thread, r->instance,
                                            r->values[0], r->values[2])
                       : WASM_TRAP_MEMORY;
}

static uint8_t *target(const struct request *r)
{
    return wasm_memory_write(r->instance, r->values[0], r->values[2]);
}

static enum wasm_status run_memory_copy(const struct request *r)
{
    enum wasm_status status = begin_bytes(
        r, wasm_memory_has(r->instance, r->values[1], r->values[2]));

    if (status == WASM_OK) {
        status = wasm_memory_charge(r->thread, r->instance, r->values[1],
                                    r->values[2]);
    }
    if (status == WASM_OK) {
        memmove(target(r),
                wasm_memory_read(r->instance, r->values[1], r->values[2]),
                (size_t)r->values[2]);
    }
    return status;
}

static enum wasm_status run_memory_init(const struct request *r)
{
    const struct wasm_module *m = r->instance->module;
    const struct wasm_segment *segment = &m->data[r->x];
    bool dropped = r->instance->dropped[m->element_count + r->x];
    enum wasm_status status = begin_bytes(r, r->values[1] + r->values[2] <=
                                                 (dropped ? 0 : segment->size));

    if (status == WASM_OK) {
        memmove(target(r), segment->bytes + r->values[1], (size_t)r->values[2]);
    }
    return status;
}

static enum wasm_status run_memory_fill(const struct request *r)
{
    enum wasm_status status = begin_bytes(r, true);

    if (status == WASM_OK) {
        memset(target(r), (uint8_t)r->values[1], (size_t)r->values[2]);
    }
    return status;
}

/* The first drop pays for the next reset, which restores all flags. */
static enum wasm_status drop(const struct request *r, size_t flag)
{
    struct wasm_instance *instance = r->instance;
    const struct wasm_module *m = instance->module;

    if (!instance->dropped_dirty &&
        !pay(r, ((uint64_t)m->element_count + m->data_count) /
                    WASM_BYTES_PER_GAS)) {
        return WASM_OUT_OF_GAS;
    }
    instance->dropped[flag] = true;
    instance->dropped_dirty = true;
    return WASM_OK;
}

static enum wasm_status run_data_drop(const struct request *r)
{
    return drop(r, (size_t)r->instance->module->element_count + r->x);
}

static enum wasm_status run_elem_drop(const struct request *r)
{
    return drop(r, r->x);
}

static enum wasm_status run_table_size(const struct request *r)
{
    r->values[0] = r->instance->tables[r->x]->size;
    return WASM_OK;
}

static enum wasm_status run_table_get(const struct request *r)
{
    const struct wasm_table *table = r->instance->tables[r->x];

    if (r->values[0] >= table->size) {
        return WASM_TRAP_TABLE;
    }
    r->values[0] = table->entries[r->values[0]];
    return WASM_OK;
}

/* The first change of a table pays for the next reset, which restores it all.
 */
static bool pay_for_entries(const struct request *r,
                            const struct wasm_table *table, uint64_t count)
{
    return pay(r,
               (count + (table->dirty ? 0 : table->size)) * WASM_GAS_PER_ENTRY);
}

/* Pays for and checks a write of `count` entries from the index values[0]. */
static enum wasm_status begin_write(const struct request *r,
                                    struct wasm_table *table, uint64_t count,
                                    bool source_fits)
{
    if (!pay_for_entries(r, table, count)) {
        return WASM_OUT_OF_GAS;
    }
    if (!source_fits || r->values[0] + count > table->size) {
        return WASM_TRAP_TABLE;
    }
    table->dirty = true;
    return WASM_OK;
}

static enum wasm_status fill_table(const struct request *r, uint64_t count)
{
    struct wasm_table *table = r->instance->tables[r->x];
    enum wasm_status status = begin_write(r, table, count, true);

    for (uint64_t i = 0; status == WASM_OK && i < count; i++) {
        table->entries[r->values[0] + i] = r->values[1];
    }
    return status;
}

static enum wasm_status run_table_set(const struct request *r)
{
    return fill_table(r, 1);
}

static enum wasm_status run_table_fill(const struct request *r)
{
    return fill_table(r, r->values[2]);
}

static enum wasm_status run_table_grow(const struct request *r)
{
    struct wasm_table *table = r->instance->tables[r->x];
    uint32_t old_size = table->size;
    uint64_t size = old_size + r->values[1];

    if (size > table->max_size) {
        r->values[0] = UINT32_MAX;
        return WASM_OK;
    }
    if (!pay_for_entries(r, table, r->values[1])) {
        return WASM_OUT_OF_GAS;
    }
    if (!wasm_table_resize(table, (uint32_t)size)) {
        return WASM_NO_MEMORY;
    }
    for (uint32_t i = old_size; i < size; i++) {
        table->entries[i] = r->values[0];
    }
    r->values[0] = old_size;
    return WASM_OK;
}

static enum wasm_status run_table_copy(const struct request *r)
{
    struct wasm_table *to = r->instance->tables[r->x];
    const struct wasm_table *from = r->instance->tables[r->y];
    uint64_t count = r->values[2];
    enum wasm_status status =
        begin_write(r, to, count, r->values[1] + count <= from->size);

    if (status == WASM_OK) {
        memmove(to->entries + r->values[0], from->entries + r->values[1],
                (size_t)count * sizeof *to->entries);
    }
    return status;
}

static enum wasm_status run_table_init(const struct request *r)
{
    const struct wasm_segment *segment = &r->instance->module->elements[r->x];
    struct wasm_table *table = r->instance->tables[r->y];
    uint32_t size = r->instance->dropped[r->x] ? 0 : segment->size;
    uint64_t count = r->values[2];
    enum wasm_status status =
        begin_write(r, table, count, r->values[1] + count <= size);

    for (uint64_t i = 0; status == WASM_OK && i < count; i++) {
        table->entries[r->values[0] + i] =
            wasm_evaluate(r->instance, segment->elements[r->values[1] + i]);
    }
    return status;
}

enum wasm_status wasm_service(struct wasm_thread *thread,
                              struct wasm_instance *instance, uint32_t x,
                              uint32_t code_and_y, uint64_t *values)
{
    const struct request r = {thread, instance, x, code_and_y >> 16, values};

#define SERVICE(code, name, ...)                                               \
    case code:                                                                 \
        return run_##name(&r);
    switch (code_and_y & 0xffff) {
        WASM_SERVICE_OPS(SERVICE)
    default:
        return WASM_TRAP_UNREACHABLE;
    }
}
