/* SPDX-License-Identifier: Apache-2.0
 *
 * lower.h - translates validated instructions into the module's IR.
 */
#ifndef VT_WASM_LOWER_H
#define VT_WASM_LOWER_H

#include "instruction.h"

struct wasm_lowering;

/* The loader owns the result. Its position is the code section's start. */
struct wasm_lowering *wasm_lowering_new(struct wasm_loader *l);
void wasm_lower_begin(struct wasm_lowering *w, struct wasm_code *code);
void wasm_lower(struct wasm_lowering *w, const struct wasm_instruction *in);
void wasm_lower_end(struct wasm_lowering *w, struct wasm_code *code,
                    uint32_t slots);
/* Resolves the calls once all functions are translated. */
void wasm_lower_link(struct wasm_lowering *w);

#endif
