/* SPDX-License-Identifier: Apache-2.0
 *
 * guest_script.c - source files, and calls into a language's runtime.
 */
#include "guest_script.h"

#include "prices.h"

#include <string.h>

#define SIZE_DIGITS_MAX 7u

static bool is_digit(uint8_t c)
{
    return c >= '0' && c <= '9';
}

static bool is_name_character(uint8_t c)
{
    return is_digit(c) || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
           c == '_' || c == '-' || c == '.' || c == '/';
}

/* Takes the bytes that `accept` allows, and then `end`. The result is empty if
 * anything else follows them. */
static struct vt_view take_field(struct vt_view *code, bool (*accept)(uint8_t),
                                 size_t limit, uint8_t end)
{
    struct vt_view field = {code->ptr, 0};

    while (field.len < code->len && field.len < limit &&
           accept(field.ptr[field.len])) {
        field.len++;
    }
    if (field.len == code->len || field.ptr[field.len] != end) {
        return (struct vt_view){NULL, 0};
    }
    code->ptr += field.len + 1;
    code->len -= field.len + 1;
    return field;
}

const char *script_next_file(struct vt_view *code, struct script_file *file)
{
    struct vt_view digits = take_field(code, is_digit, SIZE_DIGITS_MAX, ' ');
    size_t size = 0;

    if (digits.len == 0 || (digits.len > 1 && digits.ptr[0] == '0')) {
        return "does not start with its size and a space";
    }
    for (size_t i = 0; i < digits.len; i++) {
        size = size * 10 + (size_t)(digits.ptr[i] - '0');
    }
    file->name = take_field(code, is_name_character, SCRIPT_NAME_MAX, '\n');
    if (file->name.len == 0) {
        return "needs a name of 1 to 128 letters, digits and _-./";
    }
    if (size >= code->len || code->ptr[size] != '\n') {
        return "does not have the size that it states";
    }
    if (memchr(code->ptr, 0, size)) {
        return "contains a zero byte";
    }
    file->text = (struct vt_view){code->ptr, size};
    code->ptr += size + 1;
    code->len -= size + 1;
    return NULL;
}

size_t script_files(struct script *script, struct vt_view code,
                    struct script_file files[SCRIPT_FILES_MAX])
{
    size_t count = 0;

    do {
        const char *problem = count < SCRIPT_FILES_MAX
                                  ? script_next_file(&code, &files[count])
                                  : "is one too many";

        count++;
        if (problem) {
            script->status = guest_trap(
                script->run, "source file %zu of the code %s", count, problem);
            return 0;
        }
    } while (code.len > 0);
    return count;
}

uint64_t script_call(struct script *script, const char *name,
                     const char *signature, uint64_t values[4])
{
    if (script->status == WASM_OK) {
        script->status = wasm_gas_charge(script->run->thread, PRICE_HOST_CALL);
    }
    if (script->status == WASM_OK) {
        script->status = guest_invoke(script->run, name, signature, values);
    }
    return script->status == WASM_OK ? values[0] : 0;
}

uint32_t script_allocate(struct script *script, size_t size)
{
    uint32_t address = (uint32_t)SCRIPT_CALL(script, "malloc", "i:i", size);

    if (address == 0 && script->status == WASM_OK) {
        script->status = guest_trap(script->run, "out of memory");
    }
    return address;
}

void script_write(struct script *script, uint64_t address, const void *bytes,
                  size_t size)
{
    if (script->status == WASM_OK && size > 0) {
        script->status = guest_write(script->run, address, bytes, size);
    }
}

static uint32_t copy_marked(struct script *script, bool marked,
                            struct vt_view text)
{
    uint64_t address = script_allocate(script, marked + text.len + 1);

    script_write(script, address, "!", marked);
    script_write(script, address + marked, text.ptr, text.len);
    script_write(script, address + marked + text.len, "", 1);
    return (uint32_t)address;
}

uint32_t script_copy(struct script *script, struct vt_view text)
{
    return copy_marked(script, false, text);
}

uint32_t script_literal(struct script *script, const char *text)
{
    return script_copy(script,
                       (struct vt_view){(const uint8_t *)text, strlen(text)});
}

struct vt_view script_read(struct script *script, uint64_t address,
                           uint64_t size)
{
    struct vt_view bytes = {NULL, 0};

    if (script->status == WASM_OK) {
        script->status = guest_read(script->run, address, size, &bytes);
    }
    return script->status == WASM_OK ? bytes : (struct vt_view){NULL, 0};
}

uint32_t script_load(struct script *script, uint64_t address)
{
    struct vt_view bytes = script_read(script, address, 4);
    uint32_t word = 0;

    for (size_t i = 0; i < bytes.len; i++) {
        word |= (uint32_t)bytes.ptr[i] << (8 * i);
    }
    return word;
}

void script_store(struct script *script, uint64_t address, uint32_t word)
{
    const uint8_t bytes[] = {(uint8_t)word, (uint8_t)(word >> 8),
                             (uint8_t)(word >> 16), (uint8_t)(word >> 24)};

    script_write(script, address, bytes, sizeof bytes);
}

void script_send(struct script *script, uint32_t operation,
                 struct vt_view request)
{
    if (script->status == WASM_OK) {
        script->status = guest_request(script->run, operation, request);
    }
}

uint32_t script_answer(struct script *script, uint32_t *size)
{
    struct guest_run *run = script->run;

    *size = 0;
    if (script->status != WASM_OK) {
        return 0;
    }
    *size = (uint32_t)run->answer.len + run->answer_is_error;
    return copy_marked(script, run->answer_is_error, run->answer);
}

uint32_t script_request(struct script *script, uint32_t operation,
                        struct vt_view request, uint32_t *size)
{
    script_send(script, operation, request);
    return script_answer(script, size);
}

void script_trap(struct script *script, struct vt_view reason)
{
    if (script->status == WASM_OK) {
        int size =
            (int)(reason.len < GUEST_TEXT_MAX ? reason.len : GUEST_TEXT_MAX);

        script->status =
            guest_trap(script->run, "%.*s", size, (const char *)reason.ptr);
    }
}
