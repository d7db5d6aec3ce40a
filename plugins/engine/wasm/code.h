/* SPDX-License-Identifier: Apache-2.0
 *
 * code.h - the code section.
 */
#ifndef VT_WASM_CODE_H
#define VT_WASM_CODE_H

#include "loader.h"

/* Validates every function body and translates it to the module's IR. */
void wasm_read_code(struct wasm_loader *l);

#endif
