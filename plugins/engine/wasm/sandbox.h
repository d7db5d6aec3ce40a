/* SPDX-License-Identifier: Apache-2.0
 *
 * sandbox.h - confines the calling thread, and so every process that it starts.
 * This cannot be undone, and does not affect the other threads.
 */
#ifndef VT_WASM_SANDBOX_H
#define VT_WASM_SANDBOX_H

/* Allows only `folder`, and reading the system's programs, libraries and
 * headers and those installed with `program`. Returns 0 or an errno value. It
 * does nothing unless wasm_compiler_can_hide_files(). */
int wasm_sandbox_files(const char *program, const char *folder);

/* Forbids sockets, and reaching processes outside the caller's own group.
 * Returns 0 or an errno value. */
int wasm_sandbox_calls(void);

#endif
