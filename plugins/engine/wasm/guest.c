/* SPDX-License-Identifier: Apache-2.0
 *
 * guest.c - the table of guests, and the imports and helpers that they share.
 */
#include "guest.h"

#include "guests.h"
#include "opcodes.h"
#include "prices.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define GUEST_ROW(name) &guest_##name,
const struct guest *const guests[] = {&guest_plain, &guest_raw,
                                      GUEST_RUNTIMES(GUEST_ROW) NULL};

const struct guest *guest_recognize(const struct wasm_module *module,
                                    bool is_runtime, bool is_large)
{
    for (const struct guest *const *guest = guests; *guest != NULL; guest++) {
        if (((*guest)->evaluate != NULL) == is_runtime &&
            (*guest)->is_large == is_large &&
            wasm_module_export(module, wasm_name_of((*guest)->mark)) != NULL) {
            return *guest;
        }
    }
    return NULL;
}

/* Appends to a line of printable ASCII. White space becomes one blank. */
static void append(char line[static GUEST_TEXT_MAX + 1], size_t *size,
                   struct vt_view text)
{
    for (size_t i = 0; i < text.len && *size < GUEST_TEXT_MAX; i++) {
        uint8_t byte = text.ptr[i];

        if (byte > ' ') {
            line[(*size)++] = (char)(byte <= '~' ? byte : '?');
        } else if (*size > 0 && line[*size - 1] != ' ') {
            line[(*size)++] = ' ';
        }
    }
    line[*size] = '\0';
}

void guest_print(struct guest_run *run, struct vt_view text)
{
    append(run->printed, &run->printed_size, text);
}

enum wasm_status guest_trap(struct guest_run *run, const char *format, ...)
{
    char text[2 * GUEST_TEXT_MAX] = "";
    va_list arguments;
    size_t size = 0;

    if (run->reason[0] == '\0') {
        va_start(arguments, format);
        (void)vsnprintf(text, sizeof text, format, arguments);
        va_end(arguments);
        append(run->reason, &size,
               (struct vt_view){(const uint8_t *)text, strlen(text)});
    }
    return WASM_TRAP_HOST;
}

void guest_explain(const struct guest_run *run, enum wasm_status status,
                   char message[static GUEST_MESSAGE_BYTES])
{
    bool has_reason = status == WASM_TRAP_HOST && run->reason[0] != '\0';
    size_t printed = status == WASM_OUT_OF_GAS ? 0 : run->printed_size;

    if (printed > 0 && run->printed[printed - 1] == ' ') {
        printed--;
    }
    (void)snprintf(message, GUEST_MESSAGE_BYTES, "%s%s%.*s",
                   has_reason ? run->reason : wasm_status_text(status),
                   printed > 0 ? ": " : "", (int)printed, run->printed);
}

enum wasm_status guest_read(struct guest_run *run, uint64_t address,
                            uint64_t size, struct vt_view *bytes)
{
    enum wasm_status status =
        wasm_memory_charge(run->thread, run->instance, address, size);

    *bytes = (struct vt_view){NULL, 0};
    if (status != WASM_OK) {
        return status;
    }
    *bytes = (struct vt_view){wasm_memory_read(run->instance, address, size),
                              (size_t)size};
    return wasm_gas_charge(run->thread,
                           PRICE_HOST_CALL + size / WASM_BYTES_PER_GAS);
}

enum wasm_status guest_write(struct guest_run *run, uint64_t address,
                             const void *bytes, uint64_t size)
{
    struct vt_view target;
    enum wasm_status status = guest_read(run, address, size, &target);

    if (status == WASM_OK && size > 0) {
        memmove(wasm_memory_write(run->instance, address, size), bytes,
                (size_t)size);
    }
    return status;
}

static const struct wasm_function *find_export(struct guest_run *run,
                                               const char *name,
                                               const char *signature)
{
    struct guest_export found = {name, signature, NULL};

    for (size_t i = 0; i < run->export_count; i++) {
        if (run->exports[i].name == name &&
            run->exports[i].signature == signature) {
            return run->exports[i].function;
        }
    }
    found.function =
        wasm_instance_function(run->instance, wasm_name_of(name), signature);
    if (run->export_count < GUEST_EXPORTS_KEPT) {
        run->exports[run->export_count++] = found;
    }
    return found.function;
}

enum wasm_status guest_invoke(struct guest_run *run, const char *name,
                              const char *signature, uint64_t *values)
{
    const struct wasm_function *function = find_export(run, name, signature);

    if (function == NULL) {
        return guest_trap(run,
                          "the module must export a function \"%s\" with the "
                          "signature \"%s\"",
                          name, signature);
    }
    return wasm_call(run->thread, function, values);
}

enum wasm_status guest_enter_host(struct guest_run *run)
{
    run->answer = (struct vt_view){NULL, 0};
    run->answer_is_error = false;
    if (run->host == NULL) {
        return guest_trap(run, "a contract cannot use the chain while it is "
                               "loaded: move that code into a method");
    }
    if (run->ended) {
        return WASM_UNWIND;
    }
    if (wasm_gas_charge(run->thread, 0) != WASM_OK) {
        return WASM_OUT_OF_GAS;
    }
    run->frame->gas = (int64_t)wasm_gas_left(run->thread);
    return WASM_OK;
}

enum wasm_status guest_leave_host(struct guest_run *run, vt_status status)
{
    int64_t gas = run->frame->gas;

    wasm_gas_set(run->thread, gas > 0 ? (uint64_t)gas : 0);
    if (status != VT_OK) {
        run->answer = (struct vt_view){NULL, 0};
        run->ended = true;
        return WASM_UNWIND;
    }
    return WASM_OK;
}

enum wasm_status guest_request(struct guest_run *run, uint32_t operation,
                               struct vt_view request)
{
    uint32_t verdict = VT_GOOD;
    enum wasm_status status = guest_enter_host(run);

    if (status == WASM_OK) {
        status = guest_leave_host(run, run->host->request(run->frame, operation,
                                                          request, &verdict,
                                                          &run->answer));
        run->answer_is_error = verdict != VT_GOOD;
    }
    return status;
}

static enum wasm_status import_request(const struct wasm_host_call *call)
{
    struct guest_run *run = call->context;
    struct vt_view request;
    enum wasm_status status =
        guest_read(run, call->values[1], call->values[2], &request);

    if (status == WASM_OK) {
        status = guest_request(run, (uint32_t)call->values[0], request);
    }
    call->values[0] = run->answer_is_error ? -run->answer.len : run->answer.len;
    return status;
}

static enum wasm_status import_answer(const struct wasm_host_call *call)
{
    struct guest_run *run = call->context;

    return guest_write(run, call->values[0], run->answer.ptr, run->answer.len);
}

enum wasm_status guest_instantiate(const struct guest *guest,
                                   struct wasm_module *module,
                                   struct wasm_instance **instance,
                                   struct wasm_error *error)
{
    static const struct wasm_host_function shared[] = {
        {"vt", "request", "iii:i", import_request, NULL},
        {"vt", "answer", "i:", import_answer, NULL},
    };
    const struct wasm_imports parts[] = {
        {.functions = guest->imports, .function_count = guest->import_count},
        {.functions = shared, .function_count = sizeof shared / sizeof *shared},
        {.functions = wasi_imports, .function_count = wasi_import_count},
    };
    struct wasm_host_function *all =
        malloc(sizeof shared +
               (guest->import_count + wasi_import_count) * sizeof *all);
    struct wasm_imports imports = {.functions = all};
    enum wasm_status status;

    if (all == NULL) {
        return WASM_NO_MEMORY;
    }
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) {
        for (size_t j = 0; j < parts[i].function_count; j++) {
            all[imports.function_count++] = parts[i].functions[j];
        }
    }
    status = wasm_instance_new(module, &imports, instance, error);
    free(all);
    return status;
}
