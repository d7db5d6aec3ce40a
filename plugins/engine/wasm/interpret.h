/* SPDX-License-Identifier: Apache-2.0
 *
 * interpret.h - the interpreter of the IR.
 */
#ifndef VT_WASM_INTERPRET_H
#define VT_WASM_INTERPRET_H

#include "thread.h"

/* Like wasm_invoke, for a function with a body whose frame fits the room. */
enum wasm_status wasm_interpret(struct wasm_thread *thread,
                                const struct wasm_function *function);

#endif
