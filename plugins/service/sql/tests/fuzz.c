/* SPDX-License-Identifier: Apache-2.0
 *
 * fuzz.c - the scanner stays within any text, and finds in compact JSON what
 * jansson finds.
 */
#include "fuzz.h"

#include "../scan.h"

#include <jansson.h>

#include <stdlib.h>
#include <string.h>

#define DUMP (JSON_COMPACT | JSON_ENCODE_ANY)

static void require(int condition)
{
    if (!condition) {
        abort();
    }
}

static void scan_anything(struct sql_json any)
{
    struct sql_json part = sql_json_get(any, "a");
    int is_out_of_memory = 0;

    do {
        require(part.len == 0 || (part.text >= any.text &&
                                  part.text + part.len <= any.text + any.len));
        free(sql_json_text(part, &is_out_of_memory));
        (void)sql_json_number(part);
    } while (sql_json_next(any, &part));
}

static void compare_text(struct sql_json found, const json_t *value,
                         const char *dumped)
{
    const char *expected =
        json_is_integer(value) ? dumped : json_string_value(value);
    int is_out_of_memory = 0;
    char *text = sql_json_text(found, &is_out_of_memory);

    if (expected == NULL || (json_is_string(value) &&
                             strlen(expected) < json_string_length(value))) {
        require(text == NULL);
    } else {
        require(text != NULL && strcmp(text, expected) == 0);
    }
    require(!is_out_of_memory);
    free(text);
}

static int is_plain(const char *key)
{
    return key[0] != '\0' &&
           key[strspn(key, "abcdefghijklmnopqrstuvwxyz_")] == '\0';
}

/* NOLINTNEXTLINE(misc-no-recursion): jansson limits the depth */
static void compare(struct sql_json found, json_t *value)
{
    char *dumped = json_dumps(value, DUMP);
    struct sql_json item = {0};
    const char *key;
    json_t *child;
    size_t index;

    require(dumped != NULL && found.len > 0 && found.len == strlen(dumped) &&
            memcmp(found.text, dumped, found.len) == 0);
    compare_text(found, value, dumped);
    free(dumped);
    require(sql_json_pick(found, NULL, 0) == json_is_object(value));
    require(sql_json_get(found, "a").len == 0 ||
            json_object_get(value, "a") != NULL);
    json_object_foreach (value, key, child) {
        if (is_plain(key)) {
            compare(sql_json_get(found, key), child);
        }
    }
    json_array_foreach (value, index, child) {
        require(sql_json_next(found, &item));
        compare(item, child);
    }
    require(!sql_json_next(found, &item));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct sql_json any = {(const char *)data, size};
    json_t *value =
        json_loadb(any.text, size, JSON_DECODE_ANY | JSON_ALLOW_NUL, NULL);
    char *compact = value == NULL ? NULL : json_dumps(value, DUMP);

    scan_anything(any);
    if (compact != NULL) {
        compare((struct sql_json){compact, strlen(compact)}, value);
    }
    free(compact);
    json_decref(value);
    return 0;
}
