/* SPDX-License-Identifier: Apache-2.0
 *
 * exercise.h - what must hold for any bytes that are offered as a module.
 */
#ifndef VT_WASM_TESTS_EXERCISE_H
#define VT_WASM_TESTS_EXERCISE_H

#include "runtime.h"

/* Loads the bytes and returns the status. If they are a module, it also calls
 * each export twice, with a reset in between. Aborts unless a refusal has a
 * message, the IR stays within its frames and functions, and the two calls
 * agree. */
enum wasm_status exercise_module(const uint8_t *bytes, size_t size);

#endif
