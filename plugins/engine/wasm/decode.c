/* SPDX-License-Identifier: Apache-2.0
 *
 * decode.c - reads and validates the sections of a module in one pass.
 */
#include "code.h"

#include "instruction.h"

#include <stdlib.h>
#include <string.h>

/* The budget of wasm_spend. */
#define WORK_PER_BYTE 4u
#define WORK_BASE 65536u

#define PAGES_MAX 65536u
#define TABLES_MAX 65535u /* the IR has 16 bits for a table index */

static uint32_t smaller(uint32_t a, uint32_t b)
{
    return a < b ? a : b;
}

static void read_type(struct wasm_loader *l, struct wasm_type *type)
{
    char text[2 * WASM_ARITY_MAX + 1];
    size_t size = 0;
    char *signature;

    wasm_require(l, wasm_read_byte(l) == 0x60, "malformed function type");
    type->param_count = wasm_read_count(l, WASM_ARITY_MAX, "parameters");
    for (uint32_t i = 0; i < type->param_count; i++) {
        text[size++] = wasm_read_value_type(l);
    }
    text[size++] = ':';
    type->result_count = wasm_read_count(l, WASM_ARITY_MAX, "results");
    for (uint32_t i = 0; i < type->result_count; i++) {
        text[size++] = wasm_read_value_type(l);
    }
    signature = memcpy(wasm_allocate(l, size + 1, 1), text, size);
    type->signature = signature;
    type->results = signature + type->param_count + 1;
}

static int compare_types(const void *a, const void *b)
{
    const struct wasm_type *x = *(struct wasm_type *const *)a;
    const struct wasm_type *y = *(struct wasm_type *const *)b;
    int order = strcmp(x->signature, y->signature);

    return order != 0 ? order : (x > y) - (x < y);
}

static void read_types(struct wasm_loader *l)
{
    struct wasm_module *m = l->module;
    struct wasm_type **sorted;

    m->type_count = wasm_read_count(l, l->limits->types, "types");
    m->types = wasm_allocate(l, m->type_count, sizeof *m->types);
    sorted = wasm_scratch(l, m->type_count, sizeof *sorted);
    for (uint32_t i = 0; i < m->type_count; i++) {
        read_type(l, &m->types[i]);
        m->types[i].id = i;
        sorted[i] = &m->types[i];
    }
    /* Equal types share an id and a signature, so they compare quickly. */
    qsort(sorted, m->type_count, sizeof *sorted, compare_types);
    for (uint32_t i = 1; i < m->type_count; i++) {
        if (strcmp(sorted[i - 1]->signature, sorted[i]->signature) == 0) {
            *sorted[i] = *sorted[i - 1];
        }
    }
}

static struct wasm_extent read_extent(struct wasm_loader *l)
{
    uint8_t flags = wasm_read_byte(l);
    struct wasm_extent extent = {.has_max = flags == 1};

    wasm_require(l, flags <= 1,
                 "malformed limits: shared and 64-bit memory is not supported");
    extent.min = wasm_read_u32(l);
    extent.max = extent.has_max ? wasm_read_u32(l) : UINT32_MAX;
    wasm_require(l, extent.min <= extent.max,
                 "size minimum must not be greater than maximum");
    return extent;
}

/* Each of the next four functions appends to an index space. */
static void add_function(struct wasm_loader *l)
{
    struct wasm_module *m = l->module;
    uint32_t type = wasm_read_index(l, m->type_count, "type");

    m->functions[m->count[WASM_FUNCTION]++].type = &m->types[type];
    wasm_limit(l, m->count[WASM_FUNCTION], l->limits->functions, "functions");
}

static void add_table(struct wasm_loader *l)
{
    struct wasm_module *m = l->module;
    struct wasm_extent *table = &m->tables[m->count[WASM_TABLE]++];
    char element = wasm_read_reference_type(l);

    *table = read_extent(l);
    table->element = element;
    wasm_limit(l, table->min, l->limits->table_entries, "table entries");
    wasm_limit(l, m->count[WASM_TABLE], smaller(l->limits->tables, TABLES_MAX),
               "tables");
}

static void add_memory(struct wasm_loader *l)
{
    struct wasm_module *m = l->module;

    wasm_require(l, m->count[WASM_MEMORY]++ == 0, "multiple memories");
    m->memory = read_extent(l);
    wasm_require(
        l, (m->memory.has_max ? m->memory.max : m->memory.min) <= PAGES_MAX,
        "memory size must be at most 65536 pages (4GiB)");
    wasm_limit(l, m->memory.min, l->limits->pages, "memory pages");
}

static struct wasm_global *add_global(struct wasm_loader *l)
{
    struct wasm_module *m = l->module;
    struct wasm_global *global = &m->globals[m->count[WASM_GLOBAL]++];
    char type = wasm_read_value_type(l);
    uint8_t mutability = wasm_read_byte(l);

    wasm_require(l, mutability <= 1, "malformed mutability");
    *global = (struct wasm_global){.type = type, .is_mutable = mutability == 1};
    wasm_limit(l, m->count[WASM_GLOBAL], l->limits->globals, "globals");
    return global;
}

static enum wasm_kind read_kind(struct wasm_loader *l)
{
    uint8_t kind = wasm_read_byte(l);

    wasm_require(l, kind <= WASM_GLOBAL, "malformed import or export kind");
    return (enum wasm_kind)kind;
}

static void read_imports(struct wasm_loader *l)
{
    struct wasm_module *m = l->module;
    uint32_t count = wasm_read_count(l, l->limits->imports, "imports");

    m->import_count = count;
    m->imports = wasm_allocate(l, count, sizeof *m->imports);
    m->functions = wasm_allocate(l, count, sizeof *m->functions);
    m->tables = wasm_allocate(l, count, sizeof *m->tables);
    m->globals = wasm_allocate(l, count, sizeof *m->globals);
    for (uint32_t i = 0; i < count; i++) {
        struct wasm_extern *import = &m->imports[i];

        import->module = wasm_read_name(l);
        import->name = wasm_read_name(l);
        import->kind = read_kind(l);
        import->index = m->imported[import->kind]++;
        switch (import->kind) {
        case WASM_FUNCTION:
            add_function(l);
            import->signature = m->functions[import->index].type->signature;
            break;
        case WASM_TABLE:
            add_table(l);
            break;
        case WASM_MEMORY:
            add_memory(l);
            break;
        case WASM_GLOBAL:
            add_global(l);
            break;
        }
    }
}

/* Returns an array with the imports of a kind and room for `more` items. */
static void *extend(struct wasm_loader *l, enum wasm_kind kind,
                    const void *imports, uint32_t more, size_t size)
{
    size_t count = l->module->imported[kind];
    void *array = wasm_allocate(l, count + more, size);

    return count == 0 ? array : memcpy(array, imports, count * size);
}

static void read_functions(struct wasm_loader *l)
{
    struct wasm_module *m = l->module;
    uint32_t count = wasm_read_count(l, l->limits->functions, "functions");

    m->functions =
        extend(l, WASM_FUNCTION, m->functions, count, sizeof *m->functions);
    while (count-- > 0) {
        add_function(l);
    }
}

static void read_tables(struct wasm_loader *l)
{
    struct wasm_module *m = l->module;
    uint32_t count = wasm_read_count(l, l->limits->tables, "tables");

    m->tables = extend(l, WASM_TABLE, m->tables, count, sizeof *m->tables);
    while (count-- > 0) {
        add_table(l);
    }
}

static void read_memories(struct wasm_loader *l)
{
    for (uint32_t count = wasm_read_u32(l); count > 0; count--) {
        add_memory(l);
    }
}

static struct wasm_constant reference_to(struct wasm_loader *l,
                                         uint32_t function)
{
    l->module->functions[function].referenced = true;
    return (struct wasm_constant){function, OP_ref_func};
}

static struct wasm_constant read_constant(struct wasm_loader *l, char type)
{
    struct wasm_instruction in;
    struct wasm_constant constant;

    wasm_read_instruction(l, &in);
    constant = (struct wasm_constant){in.value, in.code};
    if (in.code == OP_ref_func) {
        constant = reference_to(l, in.x);
        in.type = 'r';
    } else if (in.code == OP_global_get) {
        wasm_require(l,
                     in.x < l->module->imported[WASM_GLOBAL] &&
                         !l->module->globals[in.x].is_mutable,
                     "a constant may only read an imported, immutable global");
        constant.value = in.x;
    } else {
        wasm_require(l,
                     in.code == OP_ref_null ||
                         (in.code >= OP_i32_const && in.code <= OP_f64_const),
                     "constant expression required");
    }
    wasm_require(l, in.type == type, "type mismatch in a constant expression");
    wasm_require(l, wasm_read_byte(l) == OP_end,
                 "a constant expression must be a single instruction");
    return constant;
}

static void read_globals(struct wasm_loader *l)
{
    struct wasm_module *m = l->module;
    uint32_t count = wasm_read_count(l, l->limits->globals, "globals");

    m->globals = extend(l, WASM_GLOBAL, m->globals, count, sizeof *m->globals);
    while (count-- > 0) {
        struct wasm_global *global = add_global(l);

        global->initial = read_constant(l, global->type);
    }
}

static int compare_exports(const void *a, const void *b)
{
    return wasm_name_compare(((const struct wasm_extern *)a)->name,
                             ((const struct wasm_extern *)b)->name);
}

static void read_exports(struct wasm_loader *l)
{
    static const char *const kinds[] = {"function", "table", "memory",
                                        "global"};
    struct wasm_module *m = l->module;
    char shown[64];

    m->export_count = wasm_read_count(l, l->limits->exports, "exports");
    m->exports = wasm_allocate(l, m->export_count, sizeof *m->exports);
    for (uint32_t i = 0; i < m->export_count; i++) {
        struct wasm_extern *export = &m->exports[i];

        export->module = wasm_name_of("");
        export->name = wasm_read_name(l);
        export->kind = read_kind(l);
        export->index =
            wasm_read_index(l, m->count[export->kind], kinds[export->kind]);
        if (export->kind == WASM_FUNCTION) {
            m->functions[export->index].referenced = true;
            export->signature = m->functions[export->index].type->signature;
        }
    }
    qsort(m->exports, m->export_count, sizeof *m->exports, compare_exports);
    for (uint32_t i = 1; i < m->export_count; i++) {
        if (compare_exports(&m->exports[i - 1], &m->exports[i]) == 0) {
            wasm_refuse(l, WASM_INVALID, "duplicate export name \"%s\"",
                        wasm_name_show(m->exports[i].name, shown));
        }
    }
}

static void read_start(struct wasm_loader *l)
{
    struct wasm_module *m = l->module;

    m->has_start = true;
    m->start = wasm_read_index(l, m->count[WASM_FUNCTION], "function");
    wasm_require(l, strcmp(m->functions[m->start].type->signature, ":") == 0,
                 "the start function must not take or return values");
}

static void read_element_segment(struct wasm_loader *l, struct wasm_segment *s)
{
    enum { INACTIVE = 1, EXPLICIT = 2, EXPRESSIONS = 4 };
    const struct wasm_module *m = l->module;
    uint32_t flags = wasm_read_index(l, 8, "element segment kind");
    struct wasm_constant *elements;

    if ((flags & INACTIVE) != 0) {
        s->mode = (flags & EXPLICIT) != 0 ? WASM_DECLARATIVE : WASM_PASSIVE;
    } else {
        s->table = (flags & EXPLICIT) != 0 ? wasm_read_u32(l) : 0;
        wasm_require(l, s->table < m->count[WASM_TABLE], "unknown table");
        s->offset = read_constant(l, 'i');
    }
    s->type = 'r';
    if (flags > EXPRESSIONS) {
        s->type = wasm_read_reference_type(l);
    } else if (flags != 0 && flags != EXPRESSIONS) {
        wasm_require(l, wasm_read_byte(l) == 0, "malformed element kind");
    }
    wasm_require(
        l, s->mode != WASM_ACTIVE || m->tables[s->table].element == s->type,
        "type mismatch between an element segment and its table");
    s->size = wasm_read_count(l, UINT32_MAX, "elements");
    elements = wasm_allocate(l, s->size, sizeof *elements);
    for (uint32_t i = 0; i < s->size; i++) {
        if ((flags & EXPRESSIONS) != 0) {
            elements[i] = read_constant(l, s->type);
        } else {
            elements[i] = reference_to(
                l, wasm_read_index(l, m->count[WASM_FUNCTION], "function"));
        }
    }
    s->elements = elements;
}

static void read_elements(struct wasm_loader *l)
{
    struct wasm_module *m = l->module;

    m->element_count = wasm_read_count(l, l->limits->segments, "segments");
    m->elements = wasm_allocate(l, m->element_count, sizeof *m->elements);
    for (uint32_t i = 0; i < m->element_count; i++) {
        read_element_segment(l, &m->elements[i]);
    }
}

static void read_data_count(struct wasm_loader *l)
{
    l->has_data_count = true;
    l->module->data_count = wasm_read_u32(l);
}

static void read_data(struct wasm_loader *l)
{
    enum { PASSIVE = 1, EXPLICIT = 2 };
    struct wasm_module *m = l->module;
    uint32_t count = wasm_read_count(l, l->limits->segments, "segments");

    wasm_require(l, !l->has_data_count || count == m->data_count,
                 "data count and data section have inconsistent lengths");
    m->data_count = count;
    m->data = wasm_allocate(l, count, sizeof *m->data);
    for (struct wasm_segment *s = m->data; s < m->data + count; s++) {
        uint32_t flags = wasm_read_index(l, 3, "data segment kind");

        if (flags == PASSIVE) {
            s->mode = WASM_PASSIVE;
        } else {
            uint32_t memory = flags == EXPLICIT ? wasm_read_u32(l) : 0;

            wasm_require(l, memory < m->count[WASM_MEMORY], "unknown memory");
            s->offset = read_constant(l, 'i');
        }
        s->size = wasm_read_u32(l);
        s->bytes = wasm_read_bytes(l, s->size);
    }
}

static void read_custom(struct wasm_loader *l)
{
    struct wasm_custom *custom = wasm_allocate(l, 1, sizeof *custom);

    custom->name = wasm_read_name(l);
    custom->size = (size_t)(l->end - l->at);
    custom->bytes = wasm_read_bytes(l, custom->size);
    custom->next = l->module->customs;
    l->module->customs = custom;
}

static void read_sections(struct wasm_loader *l)
{
    /* By section id. The rank gives the order; custom sections have none. */
    static const struct {
        void (*read)(struct wasm_loader *l);
        unsigned rank;
    } sections[] = {
        {read_custom, 0},      {read_types, 1},      {read_imports, 2},
        {read_functions, 3},   {read_tables, 4},     {read_memories, 5},
        {read_globals, 6},     {read_exports, 7},    {read_start, 8},
        {read_elements, 9},    {wasm_read_code, 11}, {read_data, 12},
        {read_data_count, 10},
    };
    unsigned rank = 0;

    while (l->at < l->end) {
        uint8_t id = wasm_read_byte(l);
        const uint8_t *module_end;

        wasm_require(l, id < sizeof sections / sizeof sections[0],
                     "malformed section id");
        if (id != 0) {
            wasm_require(l, sections[id].rank > rank,
                         "section is repeated or out of order");
            rank = sections[id].rank;
        }
        module_end = wasm_enter_part(l);
        sections[id].read(l);
        wasm_leave_part(l, module_end);
    }
}

static void read_module(struct wasm_loader *l, const void *bytes, size_t size)
{
    const struct wasm_module *m = l->module;

    wasm_limit(l, size, l->limits->module_bytes, "bytes in the module");
    wasm_require(l, size >= 8 && memcmp(bytes, "\0asm", 4) == 0,
                 "not a WebAssembly binary: the magic header is missing");
    /* Names and data segments point into this copy. */
    l->start = memcpy(wasm_allocate(l, size, 1), bytes, size);
    l->module->binary = l->start;
    l->module->binary_size = size;
    l->at = l->start + 4;
    l->end = l->start + size;
    l->work_left = WORK_BASE + WORK_PER_BYTE * (uint64_t)size;
    wasm_require(l, memcmp(wasm_read_bytes(l, 4), "\1\0\0\0", 4) == 0,
                 "unknown binary version");
    read_sections(l);
    wasm_require(l,
                 m->ir != NULL ||
                     m->count[WASM_FUNCTION] == m->imported[WASM_FUNCTION],
                 "the code section is missing");
    wasm_require(l, m->data != NULL || m->data_count == 0,
                 "the data section is missing");
}

/* A function of its own, so that no local variable lives across the jump. */
static void try_to_read(struct wasm_loader *l, const void *bytes, size_t size)
{
    if (setjmp(l->escape) == 0) {
        l->module = calloc(1, sizeof *l->module);
        if (l->module == NULL) {
            wasm_refuse(l, WASM_NO_MEMORY, "%s",
                        wasm_status_text(WASM_NO_MEMORY));
        }
        atomic_init(&l->module->references, 1);
        atomic_init(&l->module->submitted, false);
        atomic_init(&l->module->native, NULL);
        l->module->limits = *l->limits;
        l->module->footprint = sizeof *l->module;
        read_module(l, bytes, size);
    }
}

enum wasm_status wasm_module_load(const void *bytes, size_t size,
                                  const struct wasm_limits *limits,
                                  struct wasm_module **module,
                                  struct wasm_error *error)
{
    struct wasm_loader l = {
        .error = error, .limits = limits, .start = bytes, .at = bytes};

    try_to_read(&l, bytes, size);
    while (l.scratch != NULL) {
        struct wasm_allocation *first = l.scratch;

        l.scratch = first->next;
        free(first);
    }
    if (l.status != WASM_OK) {
        wasm_module_free(l.module);
        l.module = NULL;
    }
    *module = l.module;
    return l.status;
}
