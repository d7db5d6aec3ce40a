/* SPDX-License-Identifier: Apache-2.0
 *
 * guest_script.h - what the runtimes of scripting languages share.
 *
 * The code of such a contract is a list of source files. Each is written as
 *
 *     SIZE NAME newline TEXT newline
 *
 * SIZE counts the bytes of TEXT, in decimal without leading zeros, and one
 * space follows it. NAME has 1 to 128 letters, digits and characters of _-./
 * and TEXT has no zero byte. There are 1 to 256 files.
 *
 * Nothing here owns memory of the host, and all of it is a consensus rule.
 */
#ifndef VT_WASM_GUEST_SCRIPT_H
#define VT_WASM_GUEST_SCRIPT_H

#include "guest.h"

#define SCRIPT_NAME_MAX 128u
#define SCRIPT_FILES_MAX 256u

/* Both views point into the code. */
struct script_file {
    struct vt_view name, text;
};

/* Takes the first file off *code. Returns NULL, or what is wrong with it. */
const char *script_next_file(struct vt_view *code, struct script_file *file);

/* A series of uses of a runtime's exports. After the first failure, which
 * `status` keeps, the functions below do nothing and return zeros. So callers
 * check once, at the end. Addresses are in the runtime's memory. Never use two
 * of them as arguments of one call: compilers differ in their order. */
struct script {
    struct guest_run *run;
    enum wasm_status status;
};

/* Checks the whole list, and returns the number of its files. */
size_t script_files(struct script *script, struct vt_view code,
                    struct script_file files[SCRIPT_FILES_MAX]);

/* Calls an export with up to four arguments, and returns its result. */
#define SCRIPT_CALL(script, name, signature, ...)                              \
    script_call(script, name, signature, (uint64_t[4]){__VA_ARGS__})
uint64_t script_call(struct script *script, const char *name,
                     const char *signature, uint64_t values[4]);

/* These return memory from the runtime's malloc, and trap if it has none.
 * Texts are followed by a zero byte. */
uint32_t script_allocate(struct script *script, size_t size);
uint32_t script_copy(struct script *script, struct vt_view text);
uint32_t script_literal(struct script *script, const char *text);

struct vt_view script_read(struct script *script, uint64_t address,
                           uint64_t size);
void script_write(struct script *script, uint64_t address, const void *bytes,
                  size_t size);
uint32_t script_load(struct script *script, uint64_t address);
void script_store(struct script *script, uint64_t address, uint32_t word);

/* Performs an operation, and copies its answer like script_copy. An error has
 * an exclamation mark in front. */
uint32_t script_request(struct script *script, uint32_t operation,
                        struct vt_view request, uint32_t *size);
/* The two halves of that. The first leaves the answer in the run. */
void script_send(struct script *script, uint32_t operation,
                 struct vt_view request);
uint32_t script_answer(struct script *script, uint32_t *size);

/* Refuses the code or traps the call. */
void script_trap(struct script *script, struct vt_view reason);

#endif
