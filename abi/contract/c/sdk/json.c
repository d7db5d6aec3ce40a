/* SPDX-License-Identifier: Apache-2.0
 *
 * json.c - writes requests and reads answers. The node sends only canonical
 * JSON, but another contract's result may have any type, so reading checks it.
 */
#include "vtchain.h"

#include <ctype.h>
#include <string.h>

enum { AMOUNT_DIGITS = 39, CHUNK_DIGITS = 9, CHUNK = 1000000000 };
enum { ID_DIGITS = 64 };

static const char hex_digits[] = "0123456789abcdef";

/* ---- Writing ---- */

static char first_buffer[512];
static char *buffer = first_buffer, *end = first_buffer,
            *limit = first_buffer + sizeof first_buffer;

__attribute__((noinline)) static void grow(size_t size)
{
    size_t used = (size_t)(end - buffer), capacity = 2 * (used + size);

    buffer = memcpy(vt_allocate(capacity), buffer, used);
    end = buffer + used;
    limit = buffer + capacity;
}

/* Returns the place for up to `size` bytes. The caller then moves `end`. */
static char *room(size_t size)
{
    if (size > (size_t)(limit - end)) {
        grow(size);
    }
    return end;
}

static void close_string(char *at)
{
    at[0] = '"';
    at[1] = ',';
    end = at + 2;
}

static void write_quoted(const char *text, size_t length)
{
    char *at = room(length + 3);

    *at++ = '"';
    memcpy(at, text, length);
    close_string(at + length);
}

void vt_write_start(void)
{
    buffer[0] = '[';
    end = buffer + 1;
}

vt_bytes vt_written(void)
{
    /* This leaves out the comma after the last bracket. */
    return (vt_bytes){(const uint8_t *)buffer, (size_t)(end - buffer) - 1};
}

void vt_write_again(vt_bytes request)
{
    /* The buffer has held this text before, and never shrinks. */
    memcpy(buffer, request.data, request.length);
    end = buffer + request.length;
    *end++ = ',';
}

bool vt_wrote_twice(size_t middle)
{
    return vt_written().length == 2 * middle &&
           memcmp(buffer + 1, buffer + middle + 1, middle - 1) == 0;
}

void vt_write_raw(const char *text)
{
    while (*text != '\0') {
        *room(1) = *text++;
        end++;
    }
}

void vt_write_close(char bracket)
{
    char *at = room(2);

    if (at[-1] == ',') {
        at--;
    }
    at[0] = bracket;
    at[1] = ',';
    end = at + 2;
}

/* Takes the next character of a name's camelCase form. */
static char next_letter(const char **name)
{
    char c = *(*name)++;

    if (c == '_' && **name >= 'a' && **name <= 'z') {
        return (char)(*(*name)++ - 'a' + 'A');
    }
    return c;
}

void vt_write_sized_name(const char *name, size_t length)
{
    char *at = room(length + 3);

    *at++ = '"';
    while (*name != '\0') {
        *at++ = next_letter(&name);
    }
    close_string(at);
}

void vt_write_field(const char *name)
{
    vt_write_name(name);
    end[-1] = ':';
}

void vt_write_enum(const struct vt_member *values, unsigned count,
                   unsigned value)
{
    if (value >= count) {
        vt_fail_at(vt_where, "TypeError", "the number is no value of its enum");
    }
    vt_write_name(values[value].name);
}

void vt_bool_write(vt_bool value)
{
    vt_write_raw(value ? "true," : "false,");
}

/* Writes the digits so that they end at `at`, and returns their start. Wide
 * divisions are expensive, so most digits come from 32-bit chunks. */
static char *format_digits(char *at, vt_amount value)
{
    while (value > UINT32_MAX) {
        vt_amount rest =
            value > UINT64_MAX ? value / CHUNK : (uint64_t)value / CHUNK;
        uint32_t chunk = (uint32_t)value - (uint32_t)rest * CHUNK;

        for (int i = 0; i < CHUNK_DIGITS; i++, chunk /= 10) {
            *--at = (char)('0' + chunk % 10);
        }
        value = rest;
    }
    uint32_t small = (uint32_t)value;
    do {
        *--at = (char)('0' + small % 10);
        small /= 10;
    } while (small != 0);
    return at;
}

static void write_number(bool negative, vt_amount magnitude)
{
    char text[AMOUNT_DIGITS + 1];
    char *start = format_digits(text + sizeof text, magnitude);

    if (negative) {
        *--start = '-';
    }
    write_quoted(start, (size_t)(text + sizeof text - start));
}

vt_string vt_amount_text(vt_amount amount)
{
    char *text = vt_allocate(AMOUNT_DIGITS + 1);

    text[AMOUNT_DIGITS] = '\0';
    return format_digits(text + AMOUNT_DIGITS, amount);
}

void vt_amount_write(vt_amount value)
{
    write_number(false, value);
}

void vt_int_write(vt_int value)
{
    write_number(value < 0, value < 0 ? 0 - (uint64_t)value : (uint64_t)value);
}

void vt_int32_write(vt_int32 value)
{
    vt_int_write(value);
}

static char *write_hex(char *at, uint8_t byte)
{
    at[0] = hex_digits[byte >> 4];
    at[1] = hex_digits[byte & 15];
    return at + 2;
}

void vt_string_write(vt_string value)
{
    if (value == NULL) {
        vt_write_raw("null,");
        return;
    }
    vt_write_raw("\"");
    for (; *value != '\0'; value++) {
        uint8_t c = (uint8_t)*value;

        if (c < ' ' || c == '"' || c == '\\') {
            vt_write_raw("\\u00");
            end = write_hex(room(2), c);
        } else {
            *room(1) = *value;
            end++;
        }
    }
    close_string(room(2));
}

vt_asset vt_token_name, vt_gas_name;

void vt_asset_write(vt_asset value)
{
    if (vt_token_name == NULL ||
        (value != NULL && strlen(value) != ID_DIGITS)) {
        vt_string_write(value);
    } else if (value == NULL || strspn(value, "0") == ID_DIGITS) {
        vt_string_write(vt_token_name);
    } else if (strncmp(value, "01", 2) == 0 &&
               strspn(value + 2, "0") == ID_DIGITS - 2) {
        vt_string_write(vt_gas_name);
    } else {
        char id[ID_DIGITS + 1];

        for (size_t i = 0; i < sizeof id; i++) {
            id[i] = (char)tolower((unsigned char)value[i]);
        }
        vt_string_write(id);
    }
}

void vt_bytes_write(vt_bytes value)
{
    char *at = room(2 * value.length + 3);

    *at++ = '"';
    for (size_t i = 0; i < value.length; i++) {
        at = write_hex(at, value.data[i]);
    }
    close_string(at);
}

void vt_address_write(vt_address value)
{
    write_quoted(value.text, value.length);
}

/* ---- Reading ---- */

char *vt_input;

static void expect(bool holds, const char *message)
{
    if (!holds) {
        vt_fail_at(vt_where, "TypeError", message);
    }
}

static void finish_value(char *at)
{
    vt_input = at + (*at == ',');
}

bool vt_read_null(void)
{
    if (*vt_input == 'n') {
        finish_value(vt_input + strlen("null"));
        return true;
    }
    /* The last arguments may be absent. */
    return *vt_input == ']';
}

void vt_read_open(char bracket)
{
    expect(*vt_input++ == bracket,
           bracket == '[' ? "expected a list" : "expected a record");
}

bool vt_read_close(char bracket)
{
    if (*vt_input != bracket) {
        return false;
    }
    finish_value(vt_input + 1);
    return true;
}

vt_bool vt_bool_read(void)
{
    bool value = *vt_input == 't';

    expect(value || *vt_input == 'f', "expected a bool");
    finish_value(vt_input + (value ? strlen("true") : strlen("false")));
    return value;
}

static bool is_digit(char c)
{
    return c >= '0' && c <= '9';
}

/* Reads a number, or a string of digits, and returns its magnitude. */
static vt_amount read_number(bool *negative)
{
    const vt_amount tenth = ~(vt_amount)0 / 10;
    bool quoted = *vt_input == '"';
    char *at = vt_input + quoted;
    uint64_t small = 0;

    *negative = *at == '-';
    at += *negative;
    expect(is_digit(*at), "expected an integer");
    while (is_digit(*at) && small < UINT64_MAX / 10) {
        small = small * 10 + (unsigned)(*at++ - '0');
    }
    vt_amount value = small;
    while (is_digit(*at)) {
        expect(value <= tenth &&
                   !__builtin_add_overflow(value * 10, (unsigned)(*at++ - '0'),
                                           &value),
               "the integer is out of range");
    }
    expect(!quoted || *at == '"', "expected an integer");
    finish_value(at + quoted);
    return value;
}

vt_amount vt_amount_read(void)
{
    bool negative;
    vt_amount value = read_number(&negative);

    expect(!negative, "an amount cannot be negative");
    return value;
}

static vt_int read_signed(uint64_t maximum)
{
    bool negative;
    vt_amount magnitude = read_number(&negative);

    expect(magnitude <= maximum + negative, "the integer is out of range");
    return (vt_int)(negative ? 0 - (uint64_t)magnitude : (uint64_t)magnitude);
}

vt_int vt_int_read(void)
{
    return read_signed(INT64_MAX);
}

vt_int32 vt_int32_read(void)
{
    return (vt_int32)read_signed(INT32_MAX);
}

static unsigned hex_value(char c)
{
    expect(is_digit(c) || (c >= 'a' && c <= 'f'), "expected bytes");
    return (unsigned)(is_digit(c) ? c - '0' : c - 'a' + 10);
}

static uint8_t read_hex(const char *at)
{
    unsigned high = hex_value(at[0]);

    return (uint8_t)(high << 4 | hex_value(at[1]));
}

vt_string vt_string_read(void)
{
    char *start = vt_input + 1, *at = start, *out = start;

    expect(*vt_input == '"', "expected a string");
    while (*at != '"') {
        char c = *at++;

        if (c == '\\' && (c = *at++) == 'u') {
            c = (char)read_hex(at + 2);
            at += 4;
            expect(c != '\0', "a string in C cannot contain U+0000");
        }
        *out++ = c;
    }
    *out = '\0';
    finish_value(at + 1);
    return start;
}

vt_asset vt_asset_read(void)
{
    return vt_read_null() ? NULL : vt_string_read();
}

vt_string vt_read_field(void)
{
    vt_string name = vt_string_read();

    vt_input++;
    return name;
}

vt_bytes vt_bytes_read(void)
{
    uint8_t *data = (uint8_t *)vt_input;
    char *at = vt_input + 1;
    size_t length = 0;

    expect(*vt_input == '"', "expected bytes");
    for (; *at != '"'; at += 2) {
        data[length++] = read_hex(at);
    }
    finish_value(at + 1);
    return (vt_bytes){data, length};
}

vt_address vt_address_read(void)
{
    char *start = vt_input + 1, *at = start;

    expect(*vt_input == '"', "expected an address");
    while (*at != '"' && *at != '\\') {
        at++;
    }
    expect(*at == '"', "expected an address");
    *at = '\0';
    finish_value(at + 1);
    return (vt_address){start, (size_t)(at - start)};
}

bool vt_is_name(vt_string text, const char *name)
{
    while (*name != '\0') {
        if (*text++ != next_letter(&name)) {
            return false;
        }
    }
    return *text == '\0';
}

unsigned vt_read_enum(const struct vt_member *values)
{
    vt_string text = vt_string_read();
    unsigned i = 0;

    while (values[i].name != NULL && !vt_is_name(text, values[i].name)) {
        i++;
    }
    expect(values[i].name != NULL, "the string is no value of its enum");
    return i;
}

void vt_skip_value(void)
{
    char *at = vt_input;

    for (int depth = 0; depth > 0 || (*at != ',' && *at != '}'); at++) {
        if (*at == '"') {
            for (at++; *at != '"'; at++) {
                at += *at == '\\';
            }
        }
        depth += (*at == '[' || *at == '{') - (*at == ']' || *at == '}');
    }
    finish_value(at);
}
