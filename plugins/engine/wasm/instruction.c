/* SPDX-License-Identifier: Apache-2.0
 *
 * instruction.c - decodes an opcode and its immediates.
 */
#include "instruction.h"

#include <string.h>

enum immediate {
    IMM_none,
    IMM_block,
    IMM_index,
    IMM_labels,
    IMM_function,
    IMM_type_table,
    IMM_types,
    IMM_global,
    IMM_i32,
    IMM_i64,
    IMM_f32,
    IMM_f64,
    IMM_reference,
    IMM_address,
    IMM_memory,
    IMM_memory_memory,
    IMM_data,
    IMM_data_memory,
    IMM_table,
    IMM_table_table,
    IMM_element,
    IMM_element_table
};

#define T_i32 "i"
#define T_i64 "I"
#define T_f32 "f"
#define T_f64 "F"
#define T_b32 "f"
#define T_b64 "F"

/* clang-format off */
#define ROW(code, id, cost, ...)                                               \
    [code] = {.name = #id, .gas = (cost), __VA_ARGS__},
#define SPECIAL(code, id, cost, imm)                                           \
    ROW(code, id, cost, .group = GROUP_SPECIAL, .immediate = IMM_##imm)
#define SERVICE(code, id, cost, imm, types)                                    \
    ROW(code, id, cost, .group = GROUP_SERVICE, .immediate = IMM_##imm,        \
        .signature = (types))
#define LOAD(code, id, cost, type, bytes, expression)                          \
    ROW(code, id, cost, .group = GROUP_LOAD, .immediate = IMM_address,         \
        .ir = IR_##id, .width = (bytes), .signature = "i:" T_##type)
#define STORE(code, id, cost, type, bytes)                                     \
    ROW(code, id, cost, .group = GROUP_STORE, .immediate = IMM_address,        \
        .ir = IR_##id, .width = (bytes), .signature = "i" T_##type ":")
#define COMPARE(code, id, cost, type, other, expression)                       \
    ROW(code, id, cost, .group = GROUP_COMPARE, .ir = IR_##id,                 \
        .opposite = IR_##other, .signature = T_##type T_##type ":i")
#define INTEGER(code, id, cost, type, expression)                              \
    ROW(code, id, cost, .group = GROUP_INTEGER, .ir = IR_##id,                 \
        .signature = T_##type T_##type ":" T_##type)
#define BINARY(code, id, cost, from, to, expression)                           \
    ROW(code, id, cost, .group = GROUP_BINARY, .ir = IR_##id,                  \
        .signature = T_##from T_##from ":" T_##to)
#define DIVIDE(code, id, cost, type, check, expression)                        \
    BINARY(code, id, cost, type, type, expression)
#define UNARY(code, id, cost, from, to, expression)                            \
    ROW(code, id, cost, .group = GROUP_UNARY, .ir = IR_##id,                   \
        .signature = T_##from ":" T_##to)

const struct wasm_opcode wasm_opcodes[WASM_OPCODE_COUNT] = {
    WASM_SPECIAL_OPS(SPECIAL)
    WASM_SERVICE_OPS(SERVICE)
    WASM_LOAD_OPS(LOAD)
    WASM_STORE_OPS(STORE)
    WASM_COMPARE_OPS(COMPARE)
    WASM_INTEGER_OPS(INTEGER)
    WASM_DIVIDE_OPS(DIVIDE)
    WASM_FLOAT_OPS(BINARY)
    WASM_UNARY_OPS(UNARY)
    WASM_TRUNCATE_OPS(UNARY)
};
/* clang-format on */

static const struct wasm_type *read_block_type(struct wasm_loader *l)
{
    static const char letters[] = "iIfFre";
    static const struct wasm_type empty = {":", "", 0, 0, 0};
    static const struct wasm_type single[] = {
        {":i", "i", 0, 1, 0}, {":I", "I", 0, 1, 0}, {":f", "f", 0, 1, 0},
        {":F", "F", 0, 1, 0}, {":r", "r", 0, 1, 0}, {":e", "e", 0, 1, 0}};
    uint8_t first = wasm_read_byte(l);
    int64_t index;

    if (first == 0x40) {
        return &empty;
    }
    l->at--;
    if (first > 0x40 && first < 0x80) {
        return &single[strchr(letters, wasm_read_value_type(l)) - letters];
    }
    index = wasm_read_signed(l, 33);
    wasm_require(l, index >= 0 && index < l->module->type_count,
                 "unknown block type");
    return &l->module->types[index];
}

static void read_labels(struct wasm_loader *l, struct wasm_instruction *in)
{
    uint32_t *labels;

    in->x = wasm_read_count(l, l->limits->branch_targets, "branch targets");
    labels = wasm_scratch(l, (size_t)in->x + 1, sizeof *labels);
    for (size_t i = 0; i <= in->x; i++) {
        labels[i] = wasm_read_u32(l);
    }
    in->labels = labels;
}

static uint64_t read_float(struct wasm_loader *l, unsigned width)
{
    const uint8_t *bytes = wasm_read_bytes(l, width);
    uint64_t bits = 0;

    for (unsigned i = 0; i < width; i++) {
        bits |= (uint64_t)bytes[i] << 8 * i;
    }
    return bits;
}

static void require_memory(struct wasm_loader *l)
{
    wasm_require(l, l->module->count[WASM_MEMORY] > 0, "unknown memory 0");
}

static void read_memory(struct wasm_loader *l)
{
    wasm_require(l, wasm_read_byte(l) == 0, "zero byte expected");
    require_memory(l);
}

static void read_address(struct wasm_loader *l, struct wasm_instruction *in)
{
    uint32_t alignment = wasm_read_u32(l);

    in->x = wasm_read_u32(l);
    require_memory(l);
    wasm_require(l, alignment < 4 && 1u << alignment <= in->opcode->width,
                 "alignment must not be larger than natural");
}

static uint32_t read_data(struct wasm_loader *l)
{
    wasm_require(l, l->has_data_count, "data count section required");
    return wasm_read_index(l, l->module->data_count, "data segment");
}

/* Reads a table index. If the instruction has a type, the table must match. */
static uint32_t read_table(struct wasm_loader *l, struct wasm_instruction *in)
{
    uint32_t index = wasm_read_index(l, l->module->count[WASM_TABLE], "table");
    char element = l->module->tables[index].element;

    wasm_require(l, in->type == '\0' || in->type == element,
                 "type mismatch: the table holds another kind of reference");
    in->type = element;
    return index;
}

/* Reads the immediates that name a memory, a table or a segment. */
static void read_storage(struct wasm_loader *l, struct wasm_instruction *in)
{
    const struct wasm_module *m = l->module;

    switch (in->opcode->immediate) {
    case IMM_memory_memory:
        read_memory(l);
        read_memory(l);
        break;
    case IMM_data:
        in->x = read_data(l);
        break;
    case IMM_data_memory:
        in->x = read_data(l);
        read_memory(l);
        break;
    case IMM_table:
        in->x = read_table(l, in);
        break;
    case IMM_table_table:
        in->x = read_table(l, in);
        in->y = read_table(l, in);
        break;
    case IMM_element:
        in->x = wasm_read_index(l, m->element_count, "element segment");
        break;
    case IMM_element_table:
        in->x = wasm_read_index(l, m->element_count, "element segment");
        in->type = m->elements[in->x].type;
        in->y = read_table(l, in);
        break;
    case IMM_type_table:
        in->x = wasm_read_index(l, m->type_count, "type");
        in->signature = &m->types[in->x];
        in->type = 'r';
        in->y = read_table(l, in);
        break;
    default:
        read_memory(l);
    }
}

static void read_immediate(struct wasm_loader *l, struct wasm_instruction *in)
{
    const struct wasm_module *m = l->module;

    switch (in->opcode->immediate) {
    case IMM_none:
        break;
    case IMM_block:
        in->signature = read_block_type(l);
        break;
    case IMM_index:
        in->x = wasm_read_u32(l);
        break;
    case IMM_labels:
        read_labels(l, in);
        break;
    case IMM_function:
        in->x = wasm_read_index(l, m->count[WASM_FUNCTION], "function");
        in->signature = m->functions[in->x].type;
        break;
    case IMM_types:
        wasm_require(l, wasm_read_u32(l) == 1, "invalid result arity");
        in->type = wasm_read_value_type(l);
        break;
    case IMM_global:
        in->x = wasm_read_index(l, m->count[WASM_GLOBAL], "global");
        in->type = m->globals[in->x].type;
        break;
    case IMM_i32:
        in->type = 'i';
        in->value = (uint32_t)wasm_read_signed(l, 32);
        break;
    case IMM_i64:
        in->type = 'I';
        in->value = (uint64_t)wasm_read_signed(l, 64);
        break;
    case IMM_f32:
        in->type = 'f';
        in->value = read_float(l, 4);
        break;
    case IMM_f64:
        in->type = 'F';
        in->value = read_float(l, 8);
        break;
    case IMM_reference:
        in->type = wasm_read_reference_type(l);
        break;
    case IMM_address:
        read_address(l, in);
        break;
    default:
        read_storage(l, in);
    }
}

void wasm_read_instruction(struct wasm_loader *l, struct wasm_instruction *in)
{
    uint64_t code;

    l->item = l->at;
    code = wasm_read_byte(l);
    if (code == 0xfc) {
        code = 0x100 + (uint64_t)wasm_read_u32(l);
    }
    wasm_require(l, code != 0xfd, "vector instruction: disable SIMD");
    if (code >= WASM_OPCODE_COUNT || wasm_opcodes[code].group == GROUP_NONE) {
        wasm_refuse(l, WASM_INVALID,
                    "illegal opcode 0x%02x: only WebAssembly 2.0 is supported",
                    *l->item);
    }
    *in = (struct wasm_instruction){.code = (uint16_t)code,
                                    .opcode = &wasm_opcodes[code]};
    read_immediate(l, in);
}
