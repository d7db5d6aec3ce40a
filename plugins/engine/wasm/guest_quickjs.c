/* SPDX-License-Identifier: Apache-2.0
 *
 * guest_quickjs.c - runs JavaScript on the QuickJS of the package quickjs-wasi.
 *
 * The source files are evaluated in order, as ES modules that may import
 * earlier ones by name. The SDK is one of them, and meets this file in four
 * global functions:
 *
 *   vtRequest(operation, text)  is defined here, and returns the answer
 *   vtShortcut(name)            is defined here, and returns a new shortcut;
 *                               see quickjs_values.h
 *   vtCall(...input)            runs one call; it gets no arguments unless the
 *                               input is at most five plain strings
 *   vtExplain(error, file)      optional: says why a file did not load
 *
 * An image is arranged so that its calls touch few blocks; see `evaluate`.
 *
 * The runtime passes JavaScript values as handles. Only those of a request are
 * freed, because everything else happens a bounded number of times.
 */
#include "quickjs_heap.h"

#include "quickjs_values.h"

#include <string.h>

enum { EVALUATE_AS_MODULE = 1 };
enum { PROMISE_PENDING, PROMISE_FULFILLED, PROMISE_REJECTED };

/* Deeper recursion throws a RangeError. The runtime's stack has 1 MiB. */
#define STACK_BYTES (384u << 10)
/* An ordinary call allocates less, so it never pays for growing the memory or
 * for collecting cycles. */
#define SPARE_BYTES (64u << 10)
#define BYTES_BEFORE_COLLECTION (1u << 20)

#define LITERAL(text)                                                          \
    {                                                                          \
        (const uint8_t *)(text), sizeof(text) - 1                              \
    }

static const char call_name[] = "vtCall";
static const char request_name[] = "vtRequest";
static const char shortcut_name[] = "vtShortcut";

/* Converts a value to a string, which *address holds until it is freed. */
static struct vt_view text_of(struct script *s, uint64_t value,
                              uint64_t *address)
{
    *address = SCRIPT_CALL(s, "qjs_get_string", "i:i", value);
    if (*address == 0 && s->status == WASM_OK) {
        s->status = guest_trap(s->run, "a value cannot be converted to text");
    }
    return script_read(s, *address, SCRIPT_CALL(s, "strlen", "i:i", *address));
}

static void trap_with(struct script *s, uint64_t value)
{
    uint64_t address;

    script_trap(s, text_of(s, value, &address));
}

static enum wasm_status request(const struct wasm_host_call *call)
{
    struct script s = {call->context, WASM_OK};
    uint64_t arguments = call->values[4], bits, address;
    uint32_t answer, size;
    struct vt_view text;
    double operation;

    if (call->values[3] != 2) {
        return guest_trap(s.run, "%s takes two arguments", request_name);
    }
    bits =
        SCRIPT_CALL(&s, "qjs_get_float64", "i:F", script_load(&s, arguments));
    memcpy(&operation, &bits, sizeof operation);
    if (!(operation >= 0 && operation <= UINT32_MAX)) {
        return guest_trap(s.run, "%s needs an operation", request_name);
    }
    text = text_of(&s, script_load(&s, arguments + 4), &address);
    answer = script_request(&s, (uint32_t)operation, text, &size);
    SCRIPT_CALL(&s, "qjs_free_cstring", "i:", address);
    call->values[0] = SCRIPT_CALL(&s, "qjs_new_string", "ii:i", answer, size);
    SCRIPT_CALL(&s, "free", "i:", answer);
    return s.status;
}

static uint64_t new_shortcut(struct script *s, uint64_t count,
                             uint64_t arguments)
{
    uint64_t address, function;
    struct vt_view name;

    if (count != 1) {
        s->status = guest_trap(s->run, "%s takes one argument", shortcut_name);
        return 0;
    }
    name = text_of(s, script_load(s, arguments), &address);
    function =
        SCRIPT_CALL(s, "qjs_new_host_function", "iii:i", address, name.len, 0);
    SCRIPT_CALL(s, "qjs_free_cstring", "i:", address);
    return function;
}

static bool is_named(struct vt_view name, const char *text)
{
    return name.len == strlen(text) && memcmp(name.ptr, text, name.len) == 0;
}

/* host_call(name, name size, this, argument count, arguments) */
static enum wasm_status host_call(const struct wasm_host_call *call)
{
    struct script s = {call->context, WASM_OK};
    struct vt_view name = script_read(&s, call->values[0], call->values[1]);
    uint64_t count = call->values[3], arguments = call->values[4];

    if (is_named(name, request_name)) {
        return request(call);
    }
    call->values[0] = is_named(name, shortcut_name)
                          ? new_shortcut(&s, count, arguments)
                          : quickjs_shortcut(&s, name, count, arguments);
    return s.status;
}

/* The time zone is UTC, nothing interrupts, and no module comes from outside.
 */
static enum wasm_status return_zero(const struct wasm_host_call *call)
{
    call->values[0] = 0;
    return WASM_OK;
}

static void define_host_function(struct script *s, const char *text)
{
    uint64_t name = script_literal(s, text);
    uint64_t function =
        SCRIPT_CALL(s, "qjs_new_host_function", "iii:i", name, strlen(text), 2);
    uint64_t global = SCRIPT_CALL(s, "qjs_get_global", ":i", 0);

    SCRIPT_CALL(s, "qjs_set_prop_string", "iii:i", global, name, function);
}

static enum wasm_status initialize(struct guest_run *run)
{
    struct script s = {run, WASM_OK};

    if (SCRIPT_CALL(&s, "qjs_init", ":i", 0) != 0) {
        return guest_trap(run, "QuickJS did not start");
    }
    SCRIPT_CALL(&s, "qjs_set_max_stack_size", "i:", STACK_BYTES);
    define_host_function(&s, request_name);
    define_host_function(&s, shortcut_name);
    return s.status;
}

static uint64_t get_property(struct script *s, uint64_t object,
                             const char *name)
{
    return SCRIPT_CALL(s, "qjs_get_prop_string", "ii:i", object,
                       script_literal(s, name));
}

static uint64_t call_global(struct script *s, const char *name, uint32_t count,
                            uint32_t arguments)
{
    uint64_t global = SCRIPT_CALL(s, "qjs_get_global", ":i", 0);
    uint64_t function = get_property(s, global, name);

    return SCRIPT_CALL(s, "qjs_call", "iiii:i", function, global, count,
                       arguments);
}

/* Looking a name up reaches into tables that grow with the code. So an image
 * keeps the handle of vtCall as the opaque pointer of its context. */
static void keep_entry(struct script *s)
{
    uint64_t global = SCRIPT_CALL(s, "qjs_get_global", ":i", 0);
    uint64_t function = get_property(s, global, call_name);
    uint64_t context = SCRIPT_CALL(s, "qjs_get_context_ptr", ":i", 0);

    SCRIPT_CALL(s, "JS_SetContextOpaque", "ii:", context, function);
}

static uint64_t call_entry(struct script *s, uint32_t count, uint32_t arguments)
{
    uint64_t function = 0, global;

    if (s->run->is_image) {
        function = SCRIPT_CALL(s, "JS_GetContextOpaque", "i:i",
                               SCRIPT_CALL(s, "qjs_get_context_ptr", ":i", 0));
    }
    if (function == 0) {
        return call_global(s, call_name, count, arguments);
    }
    global = SCRIPT_CALL(s, "qjs_get_global", ":i", 0);
    return SCRIPT_CALL(s, "qjs_call", "iiii:i", function, global, count,
                       arguments);
}

static bool is_exception(struct script *s, uint64_t value)
{
    return SCRIPT_CALL(s, "qjs_is_exception", "i:i", value) != 0;
}

static void refuse(struct script *s, uint64_t error, uint32_t name,
                   size_t name_size)
{
    uint32_t arguments = script_allocate(s, 8);
    uint64_t file = SCRIPT_CALL(s, "qjs_new_string", "ii:i", name, name_size);
    uint64_t explanation;

    script_store(s, arguments, (uint32_t)error);
    script_store(s, (uint64_t)arguments + 4, (uint32_t)file);
    explanation = call_global(s, "vtExplain", 2, arguments);
    trap_with(s, is_exception(s, explanation) ? error : explanation);
}

static void evaluate_file(struct script *s, const struct script_file *file)
{
    uint32_t name = script_copy(s, file->name);
    uint32_t text = script_copy(s, file->text);
    uint64_t promise = SCRIPT_CALL(s, "qjs_eval", "iiii:i", text,
                                   file->text.len, name, EVALUATE_AS_MODULE);
    uint64_t state;

    SCRIPT_CALL(s, "free", "i:", text);
    if (is_exception(s, promise)) {
        refuse(s, SCRIPT_CALL(s, "qjs_get_exception", ":i", 0), name,
               file->name.len);
    }
    while (SCRIPT_CALL(s, "qjs_is_job_pending", ":i", 0)) {
        SCRIPT_CALL(s, "qjs_execute_pending_job", ":i", 0);
    }
    state = SCRIPT_CALL(s, "qjs_promise_state", "i:i", promise);
    if (state == PROMISE_REJECTED) {
        refuse(s, SCRIPT_CALL(s, "qjs_promise_result", "i:i", promise), name,
               file->name.len);
    } else if (state != PROMISE_FULFILLED && s->status == WASM_OK) {
        s->status =
            guest_trap(s->run, "%.*s: an await at the top level never ends",
                       (int)file->name.len, (const char *)file->name.ptr);
    }
}

/* QuickJS makes a built-in function when it is first read, and so would make it
 * again in every call. This reads the common ones. */
static const struct script_file built_ins = {
    LITERAL("vt:built-ins"),
    LITERAL("[Array, BigInt, Function, Map, Number, Object, Set, String]"
            ".flatMap((type) => [type, type.prototype])"
            ".concat(JSON, Math, Reflect)"
            ".forEach(Object.getOwnPropertyDescriptors);")};

static enum wasm_status evaluate(struct guest_run *run, struct vt_view code)
{
    struct script s = {run, WASM_OK};
    struct script_file files[SCRIPT_FILES_MAX];
    size_t count = script_files(&s, code, files);
    uint32_t used;

    if (run->is_image) {
        evaluate_file(&s, &built_ins);
    }
    for (size_t i = 0; i < count; i++) {
        /* The last file makes the objects through which every call passes. */
        bool is_apart = run->is_image && i == count - 1;
        struct quickjs_holes holes =
            is_apart ? quickjs_close_holes(&s) : (struct quickjs_holes){0, 0};

        evaluate_file(&s, &files[i]);
        quickjs_reopen_holes(&s, holes);
    }
    if (run->is_image) {
        keep_entry(&s);
    }
    SCRIPT_CALL(&s, "free", "i:", script_allocate(&s, SPARE_BYTES));
    used = (uint32_t)SCRIPT_CALL(&s, "qjs_get_allocated_size", ":i", 0);
    SCRIPT_CALL(&s, "qjs_set_gc_threshold",
                "i:", used + BYTES_BEFORE_COLLECTION);
    return s.status;
}

static enum wasm_status call(struct guest_run *run)
{
    struct script s = {run, WASM_OK};
    uint32_t arguments = 0;
    uint32_t count = quickjs_strings(&s, run->frame->input, &arguments);

    if (is_exception(&s, call_entry(&s, count, arguments))) {
        trap_with(&s, SCRIPT_CALL(&s, "qjs_get_exception", ":i", 0));
    }
    return s.status;
}

static const struct wasm_host_function imports[] = {
    {"env", "host_call", "iiiii:i", host_call, NULL},
    {"env", "host_get_timezone_offset", "ii:i", return_zero, NULL},
    {"env", "host_interrupt", ":i", return_zero, NULL},
    {"env", "host_module_load", "ii:i", return_zero, NULL},
    {"env", "host_module_normalize", "ii:i", return_zero, NULL},
    {"env", "host_promise_rejection", "iii:", return_zero, NULL},
};

const struct guest guest_quickjs = {
    .name = "quickjs",
    .mark = "qjs_init",
    .imports = imports,
    .import_count = sizeof imports / sizeof imports[0],
    .initialize = initialize,
    .evaluate = evaluate,
    .call = call,
};
