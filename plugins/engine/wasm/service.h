/* SPDX-License-Identifier: Apache-2.0
 *
 * service.h - the instructions on tables, segments and ranges of memory, which
 * the interpreter and native code share.
 */
#ifndef VT_WASM_SERVICE_H
#define VT_WASM_SERVICE_H

#include "runtime.h"

/* Runs opcode `code_and_y & 0xffff` with the immediates x and y. `values` holds
 * the operands and receives the result. Gas that depends on a size is charged
 * before anything else happens. */
enum wasm_status wasm_service(struct wasm_thread *thread,
                              struct wasm_instance *instance, uint32_t x,
                              uint32_t code_and_y, uint64_t *values);

#endif
