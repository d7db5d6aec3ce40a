/* SPDX-License-Identifier: Apache-2.0
 *
 * quickjs_values.c - a handle is the address of a JSValue, which has its number
 * or pointer in the low 32 bits and its tag in the high ones. These layouts
 * belong to the build of QuickJS that abi/contract/fetch-runtimes pins. Another
 * one may be misread, but on every node alike and within its own memory.
 */
#include "quickjs_values.h"

#include <string.h>

/* From quickjs.h. A short BigInt has 32 bits, and a rope is a string too. */
enum {
    TAG_BIG_INT = -9,
    TAG_STRING = -7,
    TAG_ROPE = -6,
    TAG_INT = 0,
    TAG_SHORT_BIG_INT = 7
};

/* From struct JSString. Its first word is the length, with the top bit set if
 * characters have 16 bits. The kind is 0 if they follow the header. */
#define STRING_HEADER_BYTES 24u
#define STRING_KIND_BITS 0x30000000u

#define TEXT_MAX 512u
#define STRINGS_MAX 5u
#define DIGITS_MAX 18u       /* always fit 64 bits */
#define NUMBER_DIGITS_MAX 9u /* the same for 32 bits */

struct value {
    uint32_t handle;
    int32_t number, tag;
};

struct json {
    uint8_t bytes[TEXT_MAX];
    size_t size;
};

static bool is_digit(uint8_t c)
{
    return c >= '0' && c <= '9';
}

static uint8_t is_special(uint8_t c)
{
    return (uint8_t)(c - ' ') > '~' - ' ' || c == '"' || c == '\\';
}

/* Compilers turn the loop of a fixed length into vector instructions. */
static bool is_plain(struct vt_view text)
{
    uint8_t found = 0;
    size_t at = 0;

    for (; at + 16 <= text.len; at += 16) {
        for (size_t i = 0; i < 16; i++) {
            found |= is_special(text.ptr[at + i]);
        }
    }
    for (; at < text.len; at++) {
        found |= is_special(text.ptr[at]);
    }
    return found == 0;
}

/* Returns TEXT_MAX bytes of the runtime's memory, the same throughout a call.
 * The reset after the call takes them back. */
static uint32_t scratch(struct script *s)
{
    if (s->run->scratch == 0) {
        s->run->scratch = script_allocate(s, TEXT_MAX);
    }
    return s->run->scratch;
}

/* ---- From values to JSON ---- */

static uint32_t word_at(struct vt_view bytes, size_t offset)
{
    const uint8_t *at;

    if (bytes.len < offset + 4) {
        return 0; /* the script has failed */
    }
    at = bytes.ptr + offset;
    return at[0] | (uint32_t)at[1] << 8 | (uint32_t)at[2] << 16 |
           (uint32_t)at[3] << 24;
}

static struct value argument(struct script *s, uint64_t list, uint64_t index)
{
    uint32_t handle = word_at(script_read(s, list + 4 * index, 4), 0);
    struct vt_view bytes = script_read(s, handle, 8);

    return (struct value){handle, (int32_t)word_at(bytes, 0),
                          (int32_t)word_at(bytes, 4)};
}

/* Appends an item and a comma. Returns false if they do not fit. */
static bool put_item(struct json *out, struct vt_view text, bool is_quoted)
{
    uint8_t *at = out->bytes + out->size;

    if (text.len + 3 > sizeof out->bytes - out->size) {
        return false;
    }
    *at = '"';
    at += is_quoted;
    if (text.len > 0) {
        memcpy(at, text.ptr, text.len);
    }
    at += text.len;
    *at = '"';
    at += is_quoted;
    *at++ = ',';
    out->size = (size_t)(at - out->bytes);
    return true;
}

static bool put_number(struct json *out, int64_t number, bool is_quoted)
{
    uint8_t digits[sizeof "-2147483648"];
    uint8_t *end = digits + sizeof digits;
    uint8_t *at = end;
    int64_t rest = number < 0 ? -number : number;

    do {
        *--at = (uint8_t)('0' + rest % 10);
        rest /= 10;
    } while (rest > 0);
    if (number < 0) {
        *--at = '-';
    }
    return put_item(out, (struct vt_view){at, (size_t)(end - at)}, is_quoted);
}

static bool put_text(struct script *s, struct json *out, uint32_t handle)
{
    uint32_t size_at = scratch(s);
    uint64_t address =
        SCRIPT_CALL(s, "qjs_get_string_len", "ii:i", handle, size_at);
    uint32_t size = script_load(s, size_at);
    struct vt_view text = script_read(s, address, size < TEXT_MAX ? size : 0);
    bool done = address != 0 && size < TEXT_MAX && is_plain(text) &&
                put_item(out, text, true);

    SCRIPT_CALL(s, "qjs_free_cstring", "i:", address);
    return done;
}

/* A string that holds its own 8-bit characters needs no call of the runtime. */
static bool put_string(struct script *s, struct json *out, struct value value)
{
    uint64_t address = (uint32_t)value.number;
    struct vt_view header = script_read(s, address, STRING_HEADER_BYTES);
    uint32_t size = word_at(header, 0);
    struct vt_view text;

    if (size >= TEXT_MAX || (word_at(header, 4) & STRING_KIND_BITS) != 0) {
        return put_text(s, out, value.handle);
    }
    text = script_read(s, address + STRING_HEADER_BYTES, size);
    return s->status == WASM_OK && is_plain(text) && put_item(out, text, true);
}

/* Like JSON.stringify with the SDK's toJSON, it writes a BigInt as a string. */
static bool put_value(struct script *s, struct json *out, struct value value)
{
    switch (value.tag) {
    case TAG_INT:
    case TAG_SHORT_BIG_INT:
        return put_number(out, value.number, value.tag != TAG_INT);
    case TAG_STRING:
        return put_string(s, out, value);
    case TAG_BIG_INT:
    case TAG_ROPE:
        return put_text(s, out, value.handle);
    default:
        return false;
    }
}

static bool put_list(struct script *s, struct json *out, struct vt_view start,
                     uint64_t count, uint64_t list)
{
    if (start.len == 0 || start.len >= sizeof out->bytes) {
        return false;
    }
    memcpy(out->bytes, start.ptr, start.len);
    out->size = start.len;
    for (uint64_t i = 0; i < count; i++) {
        if (!put_value(s, out, argument(s, list, i))) {
            return false;
        }
    }
    out->size -= out->bytes[out->size - 1] == ',';
    out->bytes[out->size++] = ']';
    return true;
}

/* ---- From JSON to values ---- */

/* Takes the quotes off a string. Returns false for anything else. */
static bool unquote(struct vt_view *text)
{
    if (text->len < 2 || text->ptr[0] != '"' ||
        text->ptr[text->len - 1] != '"') {
        return false;
    }
    *text = (struct vt_view){text->ptr + 1, text->len - 2};
    return true;
}

static uint64_t new_string(struct script *s, struct vt_view text)
{
    uint32_t address = scratch(s);

    script_write(s, address, text.ptr, text.len);
    return SCRIPT_CALL(s, "qjs_new_string", "ii:i", address, text.len);
}

/* Returns 0 unless the text is a short integer. */
static uint64_t new_bigint(struct script *s, struct vt_view text)
{
    size_t sign = text.len > 0 && text.ptr[0] == '-';
    uint64_t bits = 0;

    if (text.len == sign || text.len - sign > DIGITS_MAX) {
        return 0;
    }
    for (size_t i = sign; i < text.len; i++) {
        if (!is_digit(text.ptr[i])) {
            return 0;
        }
        bits = bits * 10 + (uint64_t)(text.ptr[i] - '0');
    }
    bits = sign ? 0 - bits : bits;
    return SCRIPT_CALL(s, "qjs_new_big_int64", "ii:i", (uint32_t)bits,
                       bits >> 32);
}

/* Returns 0 if the answer is left to the SDK. */
static uint64_t convert(struct script *s, struct vt_view answer, uint32_t kind)
{
    bool is_string;

    if (answer.len == 4 && memcmp(answer.ptr, "null", 4) == 0) {
        return SCRIPT_CALL(s, "qjs_get_undefined", ":i", 0);
    }
    is_string = unquote(&answer);
    if (kind == QUICKJS_BIGINT) {
        return new_bigint(s, answer);
    }
    return kind == QUICKJS_STRING && is_string && answer.len <= TEXT_MAX &&
                   is_plain(answer)
               ? new_string(s, answer)
               : 0;
}

/* Returns the number of strings, or 0 if the text is anything else. */
static uint32_t split(struct vt_view json, struct vt_view strings[STRINGS_MAX])
{
    const uint8_t *at = json.ptr;

    if (json.len < 2 || json.len > TEXT_MAX || *at != '[') {
        return 0;
    }
    for (uint32_t count = 0; count < STRINGS_MAX && at[1] == '"'; count++) {
        const uint8_t *last = json.ptr + json.len - 1;
        const uint8_t *quote =
            at + 2 < last ? memchr(at + 2, '"', (size_t)(last - at - 2)) : NULL;

        if (quote == NULL) {
            return 0;
        }
        strings[count] = (struct vt_view){at + 2, (size_t)(quote - at - 2)};
        at = quote + 1;
        if (!is_plain(strings[count]) || *at != (at == last ? ']' : ',')) {
            return 0;
        }
        if (at == last) {
            return count + 1;
        }
    }
    return 0;
}

uint32_t quickjs_strings(struct script *script, struct vt_view json,
                         uint32_t *values)
{
    struct vt_view strings[STRINGS_MAX];
    uint32_t count = split(json, strings);

    *values = count > 0 ? script_allocate(script, 4 * (size_t)count) : 0;
    for (uint64_t i = 0; i < count; i++) {
        uint64_t string = new_string(script, strings[i]);

        script_store(script, *values + 4 * i, (uint32_t)string);
    }
    return count;
}

/* ---- Shortcuts ---- */

/* Takes a number and the space after it off a shortcut's name. */
static uint32_t take_number(struct script *s, struct vt_view *name)
{
    uint32_t number = 0;
    size_t i = 0;

    while (i < name->len && i < NUMBER_DIGITS_MAX && is_digit(name->ptr[i])) {
        number = number * 10 + (uint32_t)(name->ptr[i++] - '0');
    }
    if (i > 0 && i < name->len && name->ptr[i] == ' ') {
        *name = (struct vt_view){name->ptr + i + 1, name->len - i - 1};
    } else if (s->status == WASM_OK) {
        s->status = guest_trap(s->run, "the name of a shortcut must start with "
                                       "three numbers");
    }
    return number;
}

static uint64_t delegate(struct script *s, uint32_t index, uint64_t count,
                         uint64_t arguments)
{
    uint32_t name = script_literal(s, "vtGeneral");
    uint64_t global = SCRIPT_CALL(s, "qjs_get_global", ":i", 0);
    uint64_t list = SCRIPT_CALL(s, "qjs_get_prop_string", "ii:i", global, name);
    uint64_t function =
        SCRIPT_CALL(s, "qjs_get_prop_uint32", "ii:i", list, index);
    uint64_t result = SCRIPT_CALL(s, "qjs_call", "iiii:i", function, global,
                                  count, arguments);

    SCRIPT_CALL(s, "qjs_free_value", "i:", function);
    SCRIPT_CALL(s, "qjs_free_value", "i:", list);
    SCRIPT_CALL(s, "qjs_free_value", "i:", global);
    SCRIPT_CALL(s, "free", "i:", name);
    return result;
}

static uint64_t delegate_answer(struct script *s, uint32_t index)
{
    uint32_t size;
    uint32_t answer = script_answer(s, &size);
    uint64_t text = SCRIPT_CALL(s, "qjs_new_string", "ii:i", answer, size);
    uint32_t list = script_allocate(s, 4);
    uint64_t result;

    SCRIPT_CALL(s, "free", "i:", answer);
    script_store(s, list, (uint32_t)text);
    result = delegate(s, index, 1, list);
    SCRIPT_CALL(s, "free", "i:", list);
    SCRIPT_CALL(s, "qjs_free_value", "i:", text);
    return result;
}

uint64_t quickjs_shortcut(struct script *script, struct vt_view name,
                          uint64_t count, uint64_t arguments)
{
    struct guest_run *run = script->run;
    uint32_t operation = take_number(script, &name);
    uint32_t kind = take_number(script, &name);
    uint32_t index = take_number(script, &name);
    struct json request;
    uint64_t result = 0;

    /* While code is loaded, the SDK refuses with the place in the source. */
    if (run->host == NULL ||
        !put_list(script, &request, name, count, arguments)) {
        return delegate(script, index, count, arguments);
    }
    script_send(script, operation,
                (struct vt_view){request.bytes, request.size});
    if (script->status == WASM_OK && !run->answer_is_error) {
        result = convert(script, run->answer, kind);
    }
    return result != 0 ? result : delegate_answer(script, index + 1);
}
