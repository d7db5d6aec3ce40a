/* SPDX-License-Identifier: Apache-2.0
 *
 * validate.h - type-checks function bodies, one instruction at a time.
 */
#ifndef VT_WASM_VALIDATE_H
#define VT_WASM_VALIDATE_H

#include "instruction.h"

/* The IR has 16 bits for a slot. */
#define WASM_FRAME_SLOTS_MAX 65535u

struct wasm_validator;

/* The loader owns the validator. Its position is the code section's start. */
struct wasm_validator *wasm_validator_new(struct wasm_loader *l);
void wasm_validate_begin(struct wasm_validator *v,
                         const struct wasm_code *code);
/* Returns false after the function's last instruction. */
bool wasm_validate(struct wasm_validator *v, const struct wasm_instruction *in);
/* The locals plus the greatest height of the operand stack. This is what a
 * call of the function counts against the limit on stack slots. */
uint32_t wasm_validator_slots(const struct wasm_validator *v);

/* Bounds for the stacks of operands and blocks in the rest of the section. */
size_t wasm_operand_capacity(const struct wasm_loader *l);
size_t wasm_block_capacity(const struct wasm_loader *l);

#endif
