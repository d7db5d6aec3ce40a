/* SPDX-License-Identifier: Apache-2.0
 *
 * instruction.h - one decoded WebAssembly instruction.
 */
#ifndef VT_WASM_INSTRUCTION_H
#define VT_WASM_INSTRUCTION_H

#include "loader.h"

/* clang-format off */
#define WASM_OPCODE_NAME(code, name, ...) OP_##name = (code),
enum {
    WASM_SPECIAL_OPS(WASM_OPCODE_NAME)
    WASM_SERVICE_OPS(WASM_OPCODE_NAME)
};
/* clang-format on */

/* The list of opcodes.h that an instruction is in. */
enum wasm_group {
    GROUP_NONE,
    GROUP_SPECIAL,
    GROUP_SERVICE,
    GROUP_LOAD,
    GROUP_STORE,
    GROUP_COMPARE,
    GROUP_INTEGER,
    GROUP_BINARY,
    GROUP_UNARY
};

struct wasm_opcode {
    const char *name;
    const char *signature; /* NULL in GROUP_SPECIAL */
    uint16_t ir;
    uint16_t opposite; /* the IR of the opposite comparison */
    uint8_t group;
    uint8_t immediate;
    uint8_t width;
    uint8_t gas;
};

extern const struct wasm_opcode wasm_opcodes[WASM_OPCODE_COUNT];

/* Indices into the module are checked. Labels and locals are not. */
struct wasm_instruction {
    uint16_t code;
    const struct wasm_opcode *opcode;
    uint32_t x;     /* the first index, the offset, or the number of labels */
    uint32_t y;     /* the second index */
    uint64_t value; /* of a constant */
    char type;      /* of a constant, a typed select or a table's entries */
    const struct wasm_type *signature; /* of a block or a call */
    const uint32_t *labels;            /* of br_table: x, and the default */
};

void wasm_read_instruction(struct wasm_loader *l, struct wasm_instruction *in);

#endif
