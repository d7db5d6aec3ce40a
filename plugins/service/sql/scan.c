/* SPDX-License-Identifier: Apache-2.0
 *
 * scan.c - see scan.h.
 */
#include "scan.h"

#include <jansson.h>

#include <stdlib.h>
#include <string.h>

/* `at` is the opening quote. Returns what follows the closing one, or `end`. */
static const char *skip_string(const char *at, const char *end)
{
    while ((at = memchr(at + 1, '"', (size_t)(end - at - 1))) != NULL) {
        const char *backslashes = at;

        while (backslashes[-1] == '\\') {
            backslashes--;
        }
        if ((at - backslashes) % 2 == 0) {
            return at + 1;
        }
    }
    return end;
}

/* Returns the separator or bracket that follows a value or a key, or `end`. */
static const char *skip_value(const char *at, const char *end)
{
    size_t depth = 0;

    while (at < end) {
        const int closes = *at == '}' || *at == ']';

        if (depth == 0 && (closes || *at == ',' || *at == ':')) {
            break;
        }
        depth += (size_t)(*at == '{' || *at == '[');
        depth -= (size_t)closes;
        at = *at == '"' ? skip_string(at, end) : at + 1;
    }
    return at;
}

/* Advances to the next key, value or item within the container. */
static int next_part(struct sql_json container, struct sql_json *part)
{
    const char *end = container.text + container.len;
    const char *before =
        part->len == 0 ? container.text : part->text + part->len;

    if (end - before < 2) {
        return 0;
    }
    part->text = before + 1;
    part->len = (size_t)(skip_value(part->text, end) - part->text);
    return part->len > 0;
}

static int starts_with(struct sql_json value, char c)
{
    return value.len > 0 && value.text[0] == c;
}

int sql_json_next(struct sql_json array, struct sql_json *item)
{
    return starts_with(array, '[') && next_part(array, item);
}

static int is_key(struct sql_json quoted, const char *key)
{
    return quoted.len > 2 && quoted.text[1] == key[0] &&
           strlen(key) == quoted.len - 2 &&
           memcmp(quoted.text + 1, key, quoted.len - 2) == 0;
}

int sql_json_pick(struct sql_json object, struct sql_member *members,
                  size_t count)
{
    struct sql_json part = {0};

    for (size_t i = 0; i < count; i++) {
        members[i].value = (struct sql_json){0};
    }
    if (!starts_with(object, '{')) {
        return 0;
    }
    while (next_part(object, &part)) {
        const struct sql_json key = part;

        if (!next_part(object, &part)) {
            return 0;
        }
        for (size_t i = 0; i < count; i++) {
            if (is_key(key, members[i].key)) {
                members[i].value = part;
            }
        }
    }
    return part.text != NULL &&
           part.text + part.len == object.text + object.len - 1 &&
           part.text[part.len] == '}';
}

struct sql_json sql_json_get(struct sql_json object, const char *key)
{
    struct sql_member member = {.key = key};

    (void)sql_json_pick(object, &member, 1);
    return member.value;
}

static char *copy(const char *text, size_t len, int *is_out_of_memory)
{
    char *result = strndup(text, len);

    *is_out_of_memory |= result == NULL;
    return result;
}

/* The node's strings are valid, so only a lack of memory can stop jansson. */
static char *unescape(struct sql_json value, int *is_out_of_memory)
{
    json_t *string = json_loadb(value.text, value.len,
                                JSON_DECODE_ANY | JSON_ALLOW_NUL, NULL);
    const char *text = json_string_value(string);
    char *result = NULL;

    if (text == NULL) {
        *is_out_of_memory = 1;
    } else if (strlen(text) == json_string_length(string)) {
        result = copy(text, strlen(text), is_out_of_memory);
    }
    json_decref(string);
    return result;
}

static int is_digit(char c)
{
    return c >= '0' && c <= '9';
}

static int is_integer(struct sql_json value)
{
    const size_t sign = (size_t)starts_with(value, '-');
    size_t at = sign;

    while (at < value.len && is_digit(value.text[at])) {
        at++;
    }
    return at > sign && at == value.len;
}

static int is_string(struct sql_json value)
{
    return value.len >= 2 && starts_with(value, '"');
}

int sql_json_plain(struct sql_json value, struct sql_json *text)
{
    if (is_string(value)) {
        *text = (struct sql_json){value.text + 1, value.len - 2};
        return memchr(value.text, '\\', value.len) == NULL;
    }
    *text = value;
    return is_integer(value);
}

char *sql_json_text(struct sql_json value, int *is_out_of_memory)
{
    struct sql_json text;

    if (sql_json_plain(value, &text)) {
        return copy(text.text, text.len, is_out_of_memory);
    }
    return is_string(value) ? unescape(value, is_out_of_memory) : NULL;
}

unsigned long long sql_json_number(struct sql_json value)
{
    unsigned long long number = 0;

    for (size_t i = 0; i < value.len && is_digit(value.text[i]); i++) {
        number = number * 10 + (unsigned)(value.text[i] - '0');
    }
    return number;
}
