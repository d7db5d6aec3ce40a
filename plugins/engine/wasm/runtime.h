/* SPDX-License-Identifier: Apache-2.0
 *
 * runtime.h - the public interface of a deterministic, metered engine for
 * WebAssembly 2.0 without SIMD.
 *
 * Threads: modules, snapshots and compilers may be shared freely. A
 * wasm_thread, an instance and the instances linked to it are used by one
 * thread at a time.
 *
 * Ownership: every object has a free function, which accepts NULL. Modules and
 * snapshots are reference-counted, so they may be freed while instances use
 * them. Pointers that a function returns live as long as the object asked.
 *
 * Values: each is a uint64_t. An i32 or the bits of an f32 are zero-extended;
 * the null reference is 0. A signature lists the parameters, a colon and the
 * results, one letter each: i i32, I i64, f f32, F f64, r funcref,
 * e externref. So "iI:i" is (i32, i64) -> i32, and ":" has neither.
 */
#ifndef VT_WASM_RUNTIME_H
#define VT_WASM_RUNTIME_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define WASM_PAGE_BYTES 65536u
#define WASM_ARITY_MAX 1000u /* parameters, and results, of one signature */
#define WASM_LARGE_MODULE_BYTES (32u << 20)
#define WASM_GAS_MAX (UINT64_C(1) << 62)

struct wasm_module;
struct wasm_instance;
struct wasm_function;
struct wasm_snapshot;
struct wasm_thread;
struct wasm_compiler;

enum wasm_status {
    WASM_OK,
    /* A fault of this machine, and the only status on which nodes can differ.
     * It must never become the result of a transaction. */
    WASM_NO_MEMORY,
    WASM_INVALID,
    WASM_OVER_LIMIT,
    WASM_UNLINKABLE,
    /* A host function abandons the running call and keeps the unused gas:
     * for revert, exit and longjmp. Every status below consumes all gas. */
    WASM_UNWIND,
    WASM_OUT_OF_GAS,
    WASM_TRAP_HOST,
    WASM_TRAP_STACK,
    WASM_TRAP_UNREACHABLE,
    WASM_TRAP_MEMORY,
    WASM_TRAP_TABLE,
    WASM_TRAP_UNDEFINED_ELEMENT,
    WASM_TRAP_NULL_ELEMENT,
    WASM_TRAP_SIGNATURE,
    WASM_TRAP_DIVIDE_BY_ZERO,
    WASM_TRAP_OVERFLOW,
    WASM_TRAP_CONVERSION
};

const char *wasm_status_text(enum wasm_status status);

struct wasm_error {
    char text[256]; /* place and cause, in printable ASCII */
};

/* These are consensus rules: all nodes of a chain must use the same. */
struct wasm_limits {
    uint32_t module_bytes;
    uint32_t function_bytes;
    uint32_t types;
    uint32_t imports;
    uint32_t exports;
    uint32_t functions;
    uint32_t globals;
    uint32_t segments;       /* element segments, and data segments */
    uint32_t tables;         /* 65,535 at most */
    uint32_t table_entries;  /* of each table, at first and after growing */
    uint32_t pages;          /* of the memory, at first and after growing */
    uint32_t locals;         /* of a function, with its parameters */
    uint32_t operands;       /* stack height; with the locals 65,535 at most */
    uint32_t nesting;        /* of blocks */
    uint32_t branch_targets; /* of a br_table */
    /* A thread traps with WASM_TRAP_STACK beyond these. */
    uint32_t call_depth;
    uint32_t stack_slots; /* locals and operands of all active functions */
    uint32_t reentries;   /* nested uses of wasm_call */
};

extern const struct wasm_limits wasm_default_limits;
/* For the interpreter of a whole language. A thread's limits are the same. */
extern const struct wasm_limits wasm_large_limits;

/* ---- Modules ---- */

enum wasm_kind { WASM_FUNCTION, WASM_TABLE, WASM_MEMORY, WASM_GLOBAL };

/* UTF-8 that is not terminated and may contain zero bytes. */
struct wasm_name {
    const char *text;
    size_t size;
};

struct wasm_name wasm_name_of(const char *text);

/* An import or an export. */
struct wasm_extern {
    struct wasm_name module; /* empty for an export */
    struct wasm_name name;
    enum wasm_kind kind;
    uint32_t index;        /* among all definitions of its kind */
    const char *signature; /* NULL unless it is a function */
};

/* Copies, validates and translates a binary module. Fails with WASM_INVALID,
 * WASM_OVER_LIMIT or WASM_NO_MEMORY, and then fills in `error`. */
enum wasm_status wasm_module_load(const void *bytes, size_t size,
                                  const struct wasm_limits *limits,
                                  struct wasm_module **module,
                                  struct wasm_error *error);
void wasm_module_free(struct wasm_module *module);

/* Imports are in the module's order, exports in the order of their names. */
const struct wasm_extern *wasm_module_imports(const struct wasm_module *module,
                                              size_t *count);
const struct wasm_extern *wasm_module_exports(const struct wasm_module *module,
                                              size_t *count);
/* How many definitions of a kind it has, with the imported ones. */
uint32_t wasm_module_count(const struct wasm_module *module,
                           enum wasm_kind kind);
/* In bytes. A call may run through this much code between two tests of gas. */
size_t wasm_module_longest_function(const struct wasm_module *module);
/* The export with that name, or NULL. */
const struct wasm_extern *wasm_module_export(const struct wasm_module *module,
                                             struct wasm_name name);
/* The contents of the first custom section with that name, or NULL. */
const uint8_t *wasm_module_section(const struct wasm_module *module,
                                   struct wasm_name name, size_t *size);
/* The bytes that the module occupies, for callers that keep a cache. */
size_t wasm_module_footprint(const struct wasm_module *module);
/* An upper bound of that, which depends only on the module's bytes. */
uint64_t wasm_module_weight(const struct wasm_module *module);

/* ---- Threads: the gas and the stacks that calls run on ---- */

/* Returns NULL without memory. A call needs up to 1 MiB of the native stack,
 * plus the frames of host functions; calls that these make on other
 * wasm_threads share that MiB. `context` is for host functions. */
struct wasm_thread *wasm_thread_new(const struct wasm_limits *limits,
                                    void *context);
void wasm_thread_free(struct wasm_thread *thread);
void wasm_thread_set_context(struct wasm_thread *thread, void *context);
/* Makes the thread ignore native code, to compare the modes or to trace. */
void wasm_thread_interpret(struct wasm_thread *thread, bool always);
/* Where the last call failed, as byte offsets into the modules, innermost
 * first and 32 at most. Only interpreted functions are listed. */
const uint32_t *wasm_thread_trace(const struct wasm_thread *thread,
                                  size_t *count);

/* Gas above WASM_GAS_MAX is cut off. A host function may also set the gas, to
 * give a nested call a smaller budget or to continue after it has trapped. */
void wasm_gas_set(struct wasm_thread *thread, uint64_t gas);
uint64_t wasm_gas_left(const struct wasm_thread *thread);
/* Returns WASM_OK or WASM_OUT_OF_GAS. Charge before doing the work. */
enum wasm_status wasm_gas_charge(struct wasm_thread *thread, uint64_t gas);

/* Calls a function with the thread's gas. `values` holds the arguments and
 * receives the results, so it has room for the longer of the two lists. After
 * a trap the instance is half updated: reset it before it is used again. */
enum wasm_status wasm_call(struct wasm_thread *thread,
                           const struct wasm_function *function,
                           uint64_t *values);

/* ---- Imports ---- */

struct wasm_host_call {
    struct wasm_thread *thread;
    struct wasm_instance *instance; /* the one that imports the function */
    void *context;                  /* of the thread */
    void *data;                     /* of the wasm_host_function */
    uint64_t *values;               /* the arguments, and then the results */
};

/* A host function may charge gas, access memory and use wasm_call. Any status
 * but WASM_OK ends the innermost wasm_call with that status. */
struct wasm_host_function {
    const char *module;
    const char *name;
    const char *signature;
    enum wasm_status (*run)(const struct wasm_host_call *call);
    void *data;
};

/* Offers all exports of an instance under a module name. Instances that are
 * linked refer to each other: once one is freed, none may be called. */
struct wasm_provider {
    struct wasm_name module;
    struct wasm_instance *instance;
};

/* Whatever is not listed here cannot be imported. The first match wins. */
struct wasm_imports {
    const struct wasm_host_function *functions;
    size_t function_count;
    const struct wasm_provider *providers;
    size_t provider_count;
};

/* ---- Instances ---- */

/* Links and allocates an instance, without running anything. `imports` may be
 * NULL and is not kept. Fails with WASM_UNLINKABLE or WASM_NO_MEMORY, and then
 * fills in `error`. Start or reset the instance before calling it. */
enum wasm_status wasm_instance_new(struct wasm_module *module,
                                   const struct wasm_imports *imports,
                                   struct wasm_instance **instance,
                                   struct wasm_error *error);
void wasm_instance_free(struct wasm_instance *instance);
/* Makes a new instance copy each block of memory from its snapshot only at the
 * first use, which costs more gas. Reset it next; it cannot be started. */
void wasm_instance_make_lazy(struct wasm_instance *instance);
/* Gives the memory of a lazy instance back to the system, right after a
 * snapshot or a reset. Returns false if there was nothing to give. */
bool wasm_instance_trim(struct wasm_instance *instance);
/* The bytes that the instance occupies after a snapshot or a reset. */
size_t wasm_instance_footprint(const struct wasm_instance *instance);
/* Charges for the memory and the tables, applies the active segments and runs
 * the start function. Fails like wasm_call. */
enum wasm_status wasm_instance_start(struct wasm_thread *thread,
                                     struct wasm_instance *instance);

/* These return NULL if there is no such function or its signature differs.
 * A NULL signature accepts any. */
const struct wasm_function *wasm_instance_function(
    const struct wasm_instance *instance, struct wasm_name name,
    const char *signature);
const struct wasm_function *wasm_instance_element(
    const struct wasm_instance *instance, uint32_t table, uint32_t index,
    const char *signature);
/* The value of an exported global of that type (a letter), or NULL. */
uint64_t *wasm_instance_global(struct wasm_instance *instance,
                               struct wasm_name name, char type);

/* These return NULL if the range is out of bounds. Memory never moves. Write
 * only to ranges from wasm_memory_write, or a reset will miss the change. Read
 * only within the range, and charge first: lazy memory is filled here. */
const uint8_t *wasm_memory_read(const struct wasm_instance *instance,
                                uint64_t address, uint64_t size);
uint8_t *wasm_memory_write(struct wasm_instance *instance, uint64_t address,
                           uint64_t size);
/* Charges for the blocks of a range, as loads and stores do. Returns WASM_OK,
 * WASM_OUT_OF_GAS, or WASM_TRAP_MEMORY if it is out of bounds. */
enum wasm_status wasm_memory_charge(struct wasm_thread *thread,
                                    struct wasm_instance *instance,
                                    uint64_t address, uint64_t size);
uint64_t wasm_memory_size(const struct wasm_instance *instance);
/* The bytes written since the last snapshot or reset, in whole KiB. It is the
 * same in both modes. */
uint64_t wasm_memory_dirty(const struct wasm_instance *instance);

/* ---- Snapshots ---- */

/* Records memory, tables, globals and dropped segments while no call runs. A
 * lazy instance shares unchanged memory with its last snapshot.
 * Fails with WASM_NO_MEMORY, or with WASM_UNLINKABLE if the instance imports
 * from or refers to another instance. */
enum wasm_status wasm_snapshot_take(struct wasm_instance *instance,
                                    struct wasm_snapshot **snapshot);
void wasm_snapshot_free(struct wasm_snapshot *snapshot);
size_t wasm_snapshot_footprint(const struct wasm_snapshot *snapshot);
uint64_t wasm_snapshot_pages(const struct wasm_snapshot *snapshot);
/* The bytes that it takes to bring a new instance into the recorded state,
 * without memory that it shares; and those for a lazy instance. Both are the
 * same on all machines, so the caller can charge for them. */
uint64_t wasm_snapshot_weight(const struct wasm_snapshot *snapshot);
uint64_t wasm_snapshot_lazy_weight(const struct wasm_snapshot *snapshot);
/* Gives any instance of the same module the recorded state. Returning to the
 * snapshot that it last had copies only what was written since. Fails with
 * WASM_NO_MEMORY, or with WASM_UNLINKABLE for another module or an instance
 * that imports from another. */
enum wasm_status wasm_instance_reset(struct wasm_instance *instance,
                                     struct wasm_snapshot *snapshot);

/* Writes what an instance has changed between two snapshots, as in delta.c. The
 * caller frees the bytes. Returns NULL without memory. */
uint8_t *wasm_snapshot_diff(const struct wasm_snapshot *base,
                            const struct wasm_snapshot *later, size_t *size);
/* The reverse, for untrusted bytes. The result shares unchanged memory with the
 * base. Fails with WASM_NO_MEMORY, or with WASM_INVALID and `error`. */
enum wasm_status wasm_snapshot_patch(struct wasm_snapshot *base,
                                     const uint8_t *bytes, size_t size,
                                     struct wasm_snapshot **snapshot,
                                     struct wasm_error *error);

/* ---- Precompiled mode ---- */

#define WASM_UNIT_SIZE 6000u /* instructions of the IR */
#define WASM_LIBRARY_NAME_BYTES (64 + sizeof ".so")

enum wasm_stage { WASM_BEGUN, WASM_ADVANCED, WASM_ENDED };

/* A compilation has succeeded if it ends with all units done. */
struct wasm_progress {
    enum wasm_stage stage;
    const char *module; /* the start of its SHA-256 */
    size_t bytes;
    uint32_t units;
    uint32_t units_done;
    uint32_t interpreted; /* functions that are too large to compile */
    uint64_t cpu_ms;
};

/* Only the strings are copied. The functions may run on any thread. */
struct wasm_compiler_options {
    /* Without either of these, only existing native code is used. */
    const char *program;   /* the C compiler, gcc or clang, found in PATH */
    const char *directory; /* the cache; created, and writable by nobody else */
    uint64_t cache_bytes;  /* beyond this, the least recently used files go */
    uint32_t queue_length;
    uint32_t unit_size;   /* of a translation unit; normally WASM_UNIT_SIZE */
    uint32_t jobs;        /* units that are compiled at once; 0 means 1 */
    uint32_t cpu_seconds; /* for a whole module */
    /* Limits for each compiler process. */
    uint32_t wall_seconds;
    uint32_t memory_mib;
    uint32_t niceness;
    bool may_run_unconfined; /* where seccomp fails, as under an emulator */
    /* Hashing and loading libraries belong to the embedder. The last three
     * behave like dlopen with RTLD_NOW | RTLD_LOCAL, dlsym and dlclose. A path
     * without a slash names an installed library, which is tried first. */
    void (*sha256)(const void *bytes, size_t size, uint8_t digest[32]);
    void *(*open)(void *context, const char *path);
    void *(*symbol)(void *library, const char *name);
    int (*close)(void *library);
    /* Optional, and never called at the same time. `report` says why a module
     * stays interpreted. */
    void (*report)(void *context, const char *module, const char *problem);
    void (*progress)(void *context, const struct wasm_progress *progress);
    void *context;
};

bool wasm_compiler_is_installed(const char *program);
/* Whether the kernel has Landlock. Otherwise the compiler can reach all files
 * of this user. */
bool wasm_compiler_can_hide_files(void);

/* Compiles a module for installing, on this thread and without loading it. The
 * library is `name` in the directory. On failure it fills in `error`. */
bool wasm_compile(const struct wasm_compiler_options *options,
                  const struct wasm_module *module,
                  char name[static WASM_LIBRARY_NAME_BYTES],
                  struct wasm_error *error);

/* Starts the background thread. Returns NULL and fills in `error` if it cannot
 * or the directory is unfit. */
struct wasm_compiler *wasm_compiler_new(
    const struct wasm_compiler_options *options, struct wasm_error *error);
/* Stops a running compilation. Modules keep the native code that they have. */
void wasm_compiler_free(struct wasm_compiler *compiler);
/* Gives a module that was just loaded its native code, and returns true, if
 * that is installed or cached. An interrupted compilation is queued again. */
bool wasm_compiler_find(struct wasm_compiler *compiler,
                        struct wasm_module *module);
/* Queues a module and returns at once; false means that the queue is full. A
 * module is tried only once. Calls that start after it is ready run natively,
 * with the same results, traps and gas. */
bool wasm_compiler_submit(struct wasm_compiler *compiler,
                          struct wasm_module *module);
/* Blocks until the queue is empty and nothing is being compiled. */
void wasm_compiler_wait(struct wasm_compiler *compiler);
bool wasm_module_is_native(const struct wasm_module *module);

#endif
