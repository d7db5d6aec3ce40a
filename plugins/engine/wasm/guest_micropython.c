/* SPDX-License-Identifier: Apache-2.0
 *
 * guest_micropython.c - runs Python on MicroPython's WebAssembly port.
 *
 * The first source file runs as __main__. It is the SDK's loader, and meets
 * this file in one module and three functions:
 *
 *   vt_request(operation, text)  a callable module, which returns the answer
 *   vt_add(name, text)           receives each further file, in order
 *   vt_load()                    loads the contract
 *   vt_call()                    runs one call
 *
 * A function that returns a string refuses the code or traps the call with it.
 *
 * The port was built with Emscripten for a JavaScript host. This file takes
 * that host's place, with one foreign object and no file system.
 */
#include "guest_script.h"

#define HEAP_BYTES                                                             \
    (256u << 10) /* at first; it grows up to the memory's size                 \
                  */
/* Python's frames. Deeper recursion raises a RuntimeError. */
#define STACK_WORDS 2048u

/* Calls through the host cost more time than a plain call, as does unwinding.
 */
#define GAS_INVOKE 100
#define GAS_LONGJMP 100

/* A value crosses the border as three words: its kind and two for the data. */
#define VALUE_BYTES 12u
enum { FROM_EXCEPTION = -1, FROM_INTEGER = 3, FROM_STRING = 5 };
enum { TO_STRING = 5, TO_OBJECT = 7 };

/* Each side numbers the objects that it shows to the other. The first numbers
 * are reserved, and the rest are given out in order. */
enum { REQUEST_OBJECT = 2 };
enum { MAIN_OBJECT = 1, CALL_OBJECT = 2 };

enum { NO_SUCH_SYSTEM_CALL = 52 };

/* The `state` of a guest_run, from begin() to finish(). */
struct step {
    const struct wasm_function *stack_pointer;
};

/* ---- Values ---- */

static void store_value(struct script *s, uint64_t value, uint32_t kind,
                        uint32_t first, uint32_t second)
{
    script_store(s, value, kind);
    script_store(s, value + 4, first);
    script_store(s, value + 8, second);
}

/* The runtime frees the copy. */
static void store_string(struct script *s, uint64_t value, struct vt_view text)
{
    store_value(s, value, TO_STRING, (uint32_t)text.len, script_copy(s, text));
}

static struct vt_view load_string(struct script *s, uint64_t value)
{
    uint32_t size = script_load(s, value + 4);

    return script_read(s, script_load(s, value + 8), size);
}

/* Traps if a result is an exception or a string. */
static void check_result(struct script *s, uint64_t value)
{
    uint32_t kind = script_load(s, value);

    if (kind == (uint32_t)FROM_EXCEPTION || kind == FROM_STRING) {
        script_trap(s, load_string(s, value));
    }
}

/* ---- Imports ---- */

/* call2(object, is a method, first argument, second argument, result) */
static enum wasm_status request(const struct wasm_host_call *call)
{
    struct script s = {call->context, WASM_OK};
    uint64_t number = call->values[2], text = call->values[3];
    uint32_t operation, answer, size;

    if (script_load(&s, number) != FROM_INTEGER ||
        script_load(&s, text) != FROM_STRING) {
        return s.status != WASM_OK
                   ? s.status
                   : guest_trap(s.run, "vt_request takes an int and a str");
    }
    operation = script_load(&s, number + 4);
    answer = script_request(&s, operation, load_string(&s, text), &size);
    store_value(&s, call->values[4], TO_STRING, size, answer);
    return s.status;
}

/* Python raises exceptions with longjmp. Emscripten records its target, and
 * has the host unwind to the innermost `invoke`. */
static enum wasm_status throw_longjmp(const struct wasm_host_call *call)
{
    enum wasm_status status = wasm_gas_charge(call->thread, GAS_LONGJMP);

    return status == WASM_OK ? WASM_UNWIND : status;
}

/* Reads the runtime's stack pointer. This is the hottest path of the file, so
 * the function is looked up once for each step. */
static enum wasm_status stack_pointer(struct guest_run *run, uint64_t *value)
{
    const struct step *step = run->state;

    return step && step->stack_pointer
               ? wasm_call(run->thread, step->stack_pointer, value)
               : guest_trap(run, "the runtime has no stack pointer");
}

/* invoke(index, argument...) calls an element of the table, and catches a
 * longjmp out of it. `data` is the element's signature. */
static enum wasm_status invoke(const struct wasm_host_call *call)
{
    struct script s = {call->context, WASM_OK};
    const char *signature = call->data;
    const struct wasm_function *function = wasm_instance_element(
        call->instance, 0, (uint32_t)call->values[0], signature);
    uint64_t values[5] = {0}, stack = 0;

    if (!function) {
        return WASM_TRAP_SIGNATURE;
    }
    for (size_t i = 0; signature[i] != ':'; i++) {
        values[i] = call->values[i + 1];
    }
    s.status = wasm_gas_charge(call->thread, GAS_INVOKE);
    if (s.status == WASM_OK) {
        s.status = stack_pointer(s.run, &stack);
    }
    if (s.status == WASM_OK) {
        s.status = wasm_call(call->thread, function, values);
    }
    if (s.status == WASM_UNWIND && !s.run->ended) {
        s.status = WASM_OK;
        SCRIPT_CALL(&s, "_emscripten_stack_restore", "i:", stack);
        SCRIPT_CALL(&s, "setThrew", "ii:", 1, 0);
        values[0] = 0;
    }
    call->values[0] = values[0];
    return s.status;
}

/* The clocks stand still, the random seed is fixed, the memory cannot grow,
 * and the foreign object has no attributes. */
static enum wasm_status return_zero(const struct wasm_host_call *call)
{
    call->values[0] = 0;
    return WASM_OK;
}

static enum wasm_status return_not_found(const struct wasm_host_call *call)
{
    call->values[0] = UINT32_MAX;
    return WASM_OK;
}

static enum wasm_status no_system_call(const struct wasm_host_call *call)
{
    call->values[0] = (uint32_t)-NO_SUCH_SYSTEM_CALL;
    return WASM_OK;
}

static enum wasm_status no_javascript(const struct wasm_host_call *call)
{
    return guest_trap(call->context, "Python contracts cannot use JavaScript");
}

static enum wasm_status aborted(const struct wasm_host_call *call)
{
    return guest_trap(call->context, "MicroPython aborted");
}

/* clang-format off */
#define IMPORT(name, signature, run) {"env", name, signature, run, NULL}
#define INVOKE(name, signature)                                                \
    {"env", "invoke_" name, "i" signature, invoke, (char[]){signature}}
/* clang-format on */

static const struct wasm_host_function imports[] = {
    IMPORT("call2", "iiiii:i", request),
    IMPORT("_emscripten_throw_longjmp", ":", throw_longjmp),
    INVOKE("v", ":"),
    INVOKE("vi", "i:"),
    INVOKE("vii", "ii:"),
    INVOKE("viii", "iii:"),
    INVOKE("viiii", "iiii:"),
    INVOKE("i", ":i"),
    INVOKE("ii", "i:i"),
    INVOKE("iii", "ii:i"),
    INVOKE("iiii", "iii:i"),
    INVOKE("iiiii", "iiii:i"),
    INVOKE("iiiiii", "iiiii:i"),
    IMPORT("_abort_js", ":", aborted),
    IMPORT("emscripten_resize_heap", "i:i", return_zero),
    IMPORT("mp_js_random_u32", ":i", return_zero),
    IMPORT("mp_js_ticks_ms", ":i", return_zero),
    IMPORT("mp_js_time_ms", ":F", return_zero),
    IMPORT("has_attr", "ii:i", return_zero),
    IMPORT("lookup_attr", "iii:i", return_zero),
    IMPORT("proxy_js_free_obj", "i:", return_zero),
    IMPORT("js_check_existing", "i:i", return_not_found),
    IMPORT("__syscall_chdir", "i:i", no_system_call),
    IMPORT("__syscall_fstat64", "ii:i", no_system_call),
    IMPORT("__syscall_getcwd", "ii:i", no_system_call),
    IMPORT("__syscall_getdents64", "iii:i", no_system_call),
    IMPORT("__syscall_lstat64", "ii:i", no_system_call),
    IMPORT("__syscall_mkdirat", "iii:i", no_system_call),
    IMPORT("__syscall_newfstatat", "iiii:i", no_system_call),
    IMPORT("__syscall_openat", "iiii:i", no_system_call),
    IMPORT("__syscall_poll", "iii:i", no_system_call),
    IMPORT("__syscall_renameat", "iiii:i", no_system_call),
    IMPORT("__syscall_rmdir", "i:i", no_system_call),
    IMPORT("__syscall_stat64", "ii:i", no_system_call),
    IMPORT("__syscall_statfs64", "iii:i", no_system_call),
    IMPORT("__syscall_unlinkat", "iii:i", no_system_call),
    IMPORT("call0", "ii:", no_javascript),
    IMPORT("call0_kwarg", "iiiiii:", no_javascript),
    IMPORT("call1", "iiii:i", no_javascript),
    IMPORT("calln", "iiiii:i", no_javascript),
    IMPORT("calln_kwarg", "iiiiiiii:", no_javascript),
    IMPORT("create_promise", "ii:", no_javascript),
    IMPORT("js_get_error_info", "iii:", no_javascript),
    IMPORT("js_get_iter", "ii:", no_javascript),
    IMPORT("js_get_proxy_js_ref_info", "i:", no_javascript),
    IMPORT("js_iter_next", "ii:i", no_javascript),
    IMPORT("js_reflect_construct", "iiii:", no_javascript),
    IMPORT("js_subscr_load", "iii:", no_javascript),
    IMPORT("js_subscr_store", "iii:", no_javascript),
    IMPORT("js_then_continue", "iiiii:", no_javascript),
    IMPORT("js_then_reject", "ii:", no_javascript),
    IMPORT("js_then_resolve", "ii:", no_javascript),
    IMPORT("proxy_convert_mp_to_js_then_js_to_js_then_js_to_mp_obj_jsside",
           "i:", no_javascript),
    IMPORT("proxy_convert_mp_to_js_then_js_to_mp_obj_jsside",
           "i:", no_javascript),
    IMPORT("store_attr", "iii:", no_javascript),
};

/* ---- Steps ---- */

static struct script begin(struct guest_run *run, struct step *step)
{
    step->stack_pointer = wasm_instance_function(
        run->instance, wasm_name_of("emscripten_stack_get_current"), ":i");
    run->state = step;
    return (struct script){run, WASM_OK};
}

/* A longjmp that no `invoke` has caught is not the end of a call. */
static enum wasm_status finish(const struct script *s)
{
    s->run->state = NULL;
    return s->status == WASM_UNWIND && !s->run->ended
               ? guest_trap(s->run, "MicroPython did not catch an exception")
               : s->status;
}

static enum wasm_status initialize(struct guest_run *run)
{
    struct step step;
    struct script s = begin(run, &step);
    uint32_t value;

    SCRIPT_CALL(&s, "emscripten_stack_init", ":", 0);
    SCRIPT_CALL(&s, "__wasm_call_ctors", ":", 0);
    SCRIPT_CALL(&s, "mp_js_init", "ii:", STACK_WORDS, HEAP_BYTES);
    SCRIPT_CALL(&s, "proxy_c_init", ":", 0);
    value = script_allocate(&s, VALUE_BYTES);
    store_value(&s, value, TO_OBJECT, REQUEST_OBJECT, 0);
    SCRIPT_CALL(&s, "mp_js_register_js_module",
                "ii:", script_literal(&s, "vt_request"), value);
    SCRIPT_CALL(&s, "mp_js_do_import", "ii:", script_literal(&s, "__main__"),
                value);
    return finish(&s);
}

/* Returns the number of a function of __main__. */
static uint32_t find_function(struct script *s, const char *name)
{
    uint64_t value = script_allocate(s, VALUE_BYTES);

    SCRIPT_CALL(s, "proxy_c_to_js_lookup_attr", "iii:", MAIN_OBJECT,
                script_literal(s, name), value);
    check_result(s, value);
    return script_load(s, value + 4);
}

/* Passes the file's name and text, or nothing if it is NULL. */
static void call_function(struct script *s, uint32_t function,
                          const struct script_file *file)
{
    uint64_t result = script_allocate(s, (size_t)3 * VALUE_BYTES);
    uint64_t arguments = result + VALUE_BYTES;

    if (file) {
        store_string(s, arguments, file->name);
        store_string(s, arguments + VALUE_BYTES, file->text);
    }
    SCRIPT_CALL(s, "proxy_c_to_js_call", "iiii:", function, file ? 2 : 0,
                (uint32_t)arguments, result);
    check_result(s, result);
}

static void execute(struct script *s, struct vt_view text)
{
    uint32_t result = script_allocate(s, VALUE_BYTES);

    SCRIPT_CALL(s, "mp_js_do_exec", "iii:", script_copy(s, text), text.len,
                result);
    check_result(s, result);
}

static enum wasm_status evaluate(struct guest_run *run, struct vt_view code)
{
    struct step step;
    struct script s = begin(run, &step);
    struct script_file files[SCRIPT_FILES_MAX];
    size_t count = script_files(&s, code, files);
    uint32_t add;

    if (count == 0) {
        return finish(&s);
    }
    execute(&s, files[0].text);
    if (find_function(&s, "vt_call") != CALL_OBJECT && s.status == WASM_OK) {
        s.status = guest_trap(run, "vt_call is not a function of its own");
    }
    add = find_function(&s, "vt_add");
    for (size_t i = 1; i < count; i++) {
        call_function(&s, add, &files[i]);
    }
    call_function(&s, find_function(&s, "vt_load"), NULL);
    /* The port collects garbage only when the host enters it. Without this,
     * every call would begin by collecting what loading left behind. */
    execute(&s, (struct vt_view){NULL, 0});
    return finish(&s);
}

static enum wasm_status call(struct guest_run *run)
{
    struct step step;
    struct script s = begin(run, &step);

    call_function(&s, CALL_OBJECT, NULL);
    return finish(&s);
}

#define TEXT(number) #number
#define PRICE(name, gas) "micropython." name " " TEXT(gas) "\n"

const struct guest guest_micropython = {
    .name = "micropython",
    .mark = "mp_js_init",
    .imports = imports,
    .import_count = sizeof imports / sizeof imports[0],
    .prices = PRICE("invoke", GAS_INVOKE) PRICE("longjmp", GAS_LONGJMP),
    .initialize = initialize,
    .evaluate = evaluate,
    .call = call,
};
