/* SPDX-License-Identifier: Apache-2.0
 *
 * support.h - what the test programs and the benchmark share. These functions
 * end the program if they fail.
 */
#ifndef VT_WASM_TESTS_SUPPORT_H
#define VT_WASM_TESTS_SUPPORT_H

#include "runtime.h"

/* Options that compile with $WASM_CC, or else cc, and print any problem. */
struct wasm_compiler_options test_compiler_options(const char *directory);
struct wasm_compiler *test_compiler(
    const struct wasm_compiler_options *options);
/* Gives the module its native code. */
void test_compile(struct wasm_compiler *compiler, struct wasm_module *module);

/* FNV-1a in place of SHA-256, so that a cross build needs no OpenSSL. */
void test_digest(const void *bytes, size_t size, uint8_t digest[32]);

/* The CPU time of this thread. */
double test_cpu_seconds(void);

/* Reads a whole file. The caller frees the result. */
uint8_t *test_read_file(const char *path, size_t *size);
/* Assembles the text format with wat2wasm. The caller frees the result. */
uint8_t *test_assemble(const char *text, size_t *size);
struct wasm_module *test_load(const uint8_t *bytes, size_t size,
                              const struct wasm_limits *limits);

/* A new temporary folder, and its removal with all that it holds. */
char *test_folder_new(void);
void test_folder_free(char *folder);

/* Ends the program as a skipped test if a tool is not installed. */
void test_need(const char *program);
_Noreturn void test_die(const char *what, const char *why);

/* A call needs 1 MiB. TSan keeps nearly as much of its own on each stack. */
#ifdef __SANITIZE_THREAD__
#define SMALLEST_STACK (2u << 20)
#else
#define SMALLEST_STACK (1u << 20)
#endif

#endif
