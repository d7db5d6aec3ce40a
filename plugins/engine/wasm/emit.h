/* SPDX-License-Identifier: Apache-2.0
 *
 * emit.h - prints a module's IR as C.
 */
#ifndef VT_WASM_EMIT_H
#define VT_WASM_EMIT_H

#include "plan.h"

#include <stdio.h>

#define WASM_ENTRY_SYMBOL "wasm_entry"

/* The lines of native.h and what it includes, up to a NULL. */
extern const char *const wasm_prelude[];

/* The SHA-256 of the engine's source, in hexadecimal. */
extern const char wasm_engine_hash[];

/* Prints one self-contained file. Only numbers are taken from the module, so it
 * cannot inject code. With `interprets`, its functions only call the
 * interpreter. Returns false without memory or if writing fails. */
bool wasm_emit(const struct wasm_plan *plan, uint32_t unit, bool interprets,
               FILE *out);

#endif
