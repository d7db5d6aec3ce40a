/* SPDX-License-Identifier: Apache-2.0
 *
 * loader.c - refusals, allocation and the primitives of the binary format.
 */
#include "loader.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

void wasm_refuse(struct wasm_loader *l, enum wasm_status status,
                 const char *format, ...)
{
    char *text = l->error->text;
    size_t room = sizeof l->error->text;
    size_t offset = (size_t)((l->in_function ? l->item : l->at) - l->start);
    va_list arguments;
    int used;

    if (l->in_function) {
        used =
            snprintf(text, room,
                     "function %" PRIu32 ", byte 0x%zx: ", l->function, offset);
    } else {
        used = snprintf(text, room, "byte 0x%zx: ", offset);
    }
    va_start(arguments, format);
    (void)vsnprintf(text + used, room - (size_t)used, format, arguments);
    va_end(arguments);
    l->status = status;
    longjmp(l->escape, 1);
}

void wasm_limit(struct wasm_loader *l, uint64_t value, uint64_t limit,
                const char *what)
{
    if (value > limit) {
        wasm_refuse(l, WASM_OVER_LIMIT,
                    "too many %s: %" PRIu64 ", but the limit is %" PRIu64, what,
                    value, limit);
    }
}

void wasm_spend(struct wasm_loader *l, uint64_t values)
{
    if (values > l->work_left) {
        wasm_refuse(l, WASM_OVER_LIMIT,
                    "too many locals, arguments and results for a module of "
                    "this size: declare fewer locals or shorten signatures");
    }
    l->work_left -= values;
}

static void *own(struct wasm_loader *l, struct wasm_allocation **list,
                 size_t count, size_t size, bool zeroed)
{
    struct wasm_allocation *block = NULL;

    if (count <= (SIZE_MAX - sizeof *block) / size) {
        size_t total = sizeof *block + count * size;

        block = zeroed ? calloc(1, total) : malloc(total);
    }
    if (block == NULL) {
        wasm_refuse(l, WASM_NO_MEMORY, "%s", wasm_status_text(WASM_NO_MEMORY));
    }
    block->next = *list;
    *list = block;
    return block->data;
}

void *wasm_allocate(struct wasm_loader *l, size_t count, size_t size)
{
    l->module->footprint += sizeof(struct wasm_allocation) + count * size;
    return own(l, &l->module->allocations, count, size, true);
}

void *wasm_scratch(struct wasm_loader *l, size_t count, size_t size)
{
    return own(l, &l->scratch, count, size, false);
}

const uint8_t *wasm_read_bytes(struct wasm_loader *l, size_t size)
{
    const uint8_t *bytes = l->at;

    wasm_require(l, size <= (size_t)(l->end - l->at), "unexpected end");
    l->at += size;
    return bytes;
}

uint8_t wasm_read_byte(struct wasm_loader *l)
{
    wasm_require(l, l->at < l->end, "unexpected end");
    return *l->at++;
}

/* Reads LEB128. The unused bits of the last possible byte must be zeros, or
 * copies of the sign. */
static uint64_t read_integer(struct wasm_loader *l, unsigned bits,
                             bool is_signed)
{
    uint64_t value = 0;
    unsigned shift = 0;
    unsigned byte;

    do {
        byte = wasm_read_byte(l);
        if (bits - shift <= 7) {
            unsigned used = bits - shift - is_signed;
            unsigned rest = byte >> used;

            wasm_require(l, byte < 0x80, "integer representation too long");
            wasm_require(l, rest == 0 || (is_signed && rest == 0x7fu >> used),
                         "integer too large");
        }
        value |= (uint64_t)(byte & 0x7f) << shift;
        shift += 7;
    } while (byte >= 0x80);
    if (is_signed && shift < 64 && (byte & 0x40) != 0) {
        value |= UINT64_MAX << shift;
    }
    return value;
}

uint32_t wasm_read_u32(struct wasm_loader *l)
{
    if (l->at < l->end && *l->at < 0x80) {
        return *l->at++;
    }
    return (uint32_t)read_integer(l, 32, false);
}

int64_t wasm_read_signed(struct wasm_loader *l, unsigned bits)
{
    return (int64_t)read_integer(l, bits, true);
}

uint32_t wasm_read_index(struct wasm_loader *l, uint32_t count,
                         const char *what)
{
    uint32_t index = wasm_read_u32(l);

    if (index >= count) {
        wasm_refuse(l, WASM_INVALID, "unknown %s %" PRIu32, what, index);
    }
    return index;
}

uint32_t wasm_read_count(struct wasm_loader *l, uint32_t limit,
                         const char *what)
{
    uint32_t count = wasm_read_u32(l);

    if (count > (size_t)(l->end - l->at)) {
        wasm_refuse(l, WASM_INVALID, "unexpected end: %" PRIu32 " %s announced",
                    count, what);
    }
    wasm_limit(l, count, limit, what);
    return count;
}

/* The length of the well-formed UTF-8 sequence at `text`, or 0. */
static size_t utf8_length(const uint8_t *text, size_t size)
{
    static const uint32_t smallest[] = {0, 0, 0x80, 0x800, 0x10000};
    size_t length = text[0] >= 0xf0 ? 4 : text[0] >= 0xe0 ? 3 : 2;
    uint32_t point = text[0] & (0x7fu >> length);

    if (text[0] < 0x80) {
        return 1;
    }
    if (text[0] < 0xc0 || text[0] >= 0xf8 || length > size) {
        return 0;
    }
    for (size_t i = 1; i < length; i++) {
        if ((text[i] & 0xc0) != 0x80) {
            return 0;
        }
        point = point << 6 | (text[i] & 0x3fu);
    }
    if (point < smallest[length] || point > 0x10ffff ||
        (point >= 0xd800 && point <= 0xdfff)) {
        return 0;
    }
    return length;
}

struct wasm_name wasm_read_name(struct wasm_loader *l)
{
    size_t size = wasm_read_u32(l);
    const uint8_t *text = wasm_read_bytes(l, size);

    for (size_t i = 0; i < size;) {
        size_t length = utf8_length(text + i, size - i);

        wasm_require(l, length != 0, "malformed UTF-8 encoding in a name");
        i += length;
    }
    return (struct wasm_name){(const char *)text, size};
}

char wasm_read_value_type(struct wasm_loader *l)
{
    uint8_t code = wasm_read_byte(l);

    switch (code) {
    case 0x7f:
        return 'i';
    case 0x7e:
        return 'I';
    case 0x7d:
        return 'f';
    case 0x7c:
        return 'F';
    case 0x70:
        return 'r';
    case 0x6f:
        return 'e';
    case 0x7b:
        wasm_refuse(l, WASM_INVALID, "v128 is not supported: disable SIMD");
    default:
        wasm_refuse(l, WASM_INVALID, "malformed value type 0x%02x", code);
    }
}

char wasm_read_reference_type(struct wasm_loader *l)
{
    char type = wasm_read_value_type(l);

    wasm_require(l, type == 'r' || type == 'e', "malformed reference type");
    return type;
}

const uint8_t *wasm_enter_part(struct wasm_loader *l)
{
    const uint8_t *outer_end = l->end;
    uint32_t size = wasm_read_u32(l);

    l->at = wasm_read_bytes(l, size);
    l->end = l->at + size;
    return outer_end;
}

void wasm_leave_part(struct wasm_loader *l, const uint8_t *outer_end)
{
    wasm_require(l, l->at == l->end, "section or function size mismatch");
    l->end = outer_end;
}
