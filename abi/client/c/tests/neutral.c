/* SPDX-License-Identifier: Apache-2.0
 *
 * neutral.c - the scenario's form of values.
 */
#include "neutral.h"

#include <stdlib.h>
#include <string.h>

/* NOLINTBEGIN(misc-no-recursion) */

const char *text(const json_t *object, const char *key)
{
    return json_string_value(json_object_get(object, key));
}

uint32_t number(const json_t *object, const char *key)
{
    return (uint32_t)json_integer_value(json_object_get(object, key));
}

json_t *named(const json_t *list, const char *name)
{
    for (size_t i = 0; name != NULL && i < json_array_size(list); i++) {
        if (strcmp(text(json_array_get(list, i), "name"), name) == 0) {
            return json_array_get(list, i);
        }
    }
    return NULL;
}

json_t *replace(json_t *old, json_t *next)
{
    json_decref(old);
    return next;
}

json_t *from_value(vtc_value *value, vtc_error *error)
{
    char *printed = value == NULL ? NULL : vtc_value_json(value, error);
    json_t *json = printed ? json_loads(printed, JSON_DECODE_ANY, NULL) : NULL;

    free(printed);
    vtc_value_free(value);
    return json;
}

json_t *from_borrowed(const vtc_value *value, vtc_error *error)
{
    return from_value(vtc_value_copy(value), error);
}

/* Returns a copy with `convert` applied to the value and all its parts. */
static json_t *map(json_t *json, json_t *(*convert)(json_t *))
{
    json_t *copy = json_copy(json);

    for (size_t i = 0; i < json_array_size(json); i++) {
        json_array_set_new(copy, i, map(json_array_get(json, i), convert));
    }
    for (void *at = json_object_iter(json); at != NULL;
         at = json_object_iter_next(json, at)) {
        json_object_set_new(copy, json_object_iter_key(at),
                            map(json_object_iter_value(at), convert));
    }
    return copy == NULL ? NULL : convert(copy);
}

static json_t *mark_untyped(json_t *json)
{
    if (json_is_integer(json)) {
        return replace(json, json_sprintf("%lldn", json_integer_value(json)));
    }
    return text(json, "hex") != NULL
               ? replace(json, json_sprintf("0x%s", text(json, "hex")))
               : json;
}

json_t *to_neutral(json_t *json)
{
    return map(json, mark_untyped);
}

static json_t *unmark(json_t *json)
{
    const char *s = json_is_string(json) ? json_string_value(json) : "";
    const size_t digits = strspn(s, "-0123456789");

    if (digits > 0 && strcmp(s + digits, "n") == 0) {
        return replace(json, json_stringn(s, digits));
    }
    return strncmp(s, "0x", 2) == 0 ? replace(json, json_string(s + 2)) : json;
}

const char *argument(const json_t *request, const char *key)
{
    static char printed[1 << 20];
    json_t *plain = map(json_object_get(request, key), unmark);

    memset(printed, 0, sizeof printed);
    (void)json_dumpb(plain, printed, sizeof printed - 1, 0);
    json_decref(plain);
    return printed;
}

void mark(const json_t *types, const char *type, json_t *value)
{
    char base[64];

    (void)snprintf(base, sizeof base, "%.*s", (int)strcspn(type, "[?"), type);
    for (size_t i = 0; i < json_array_size(value); i++) {
        mark(types, base, json_array_get(value, i));
    }
    if (json_is_object(value)) {
        mark_fields(types, named(types, base), value);
    } else if (json_is_string(value)) {
        const int is_integer = !strcmp(base, "amount") ||
                               !strcmp(base, "int") ||
                               !strcmp(base, "bigint") || !strcmp(base, "u64");
        json_t *marked =
            json_sprintf("%s%s%s", strcmp(base, "bytes") == 0 ? "0x" : "",
                         json_string_value(value), is_integer ? "n" : "");

        json_string_set(value, json_string_value(marked));
        json_decref(marked);
    }
}

/* Inside another record, one with a single plain field is that field's value.
 */
static const char *type_of(const json_t *types, const json_t *field)
{
    json_t *fields = json_object_get(named(types, text(field, "of")), "fields");

    if (json_array_size(fields) == 1 &&
        !text(json_array_get(fields, 0), "of")) {
        return text(json_array_get(fields, 0), "type");
    }
    return text(field, fields == NULL ? "type" : "of");
}

void mark_fields(const json_t *types, const json_t *declared, json_t *value)
{
    const json_t *fields = json_object_get(declared, "fields");

    for (size_t i = 0; i < json_array_size(fields); i++) {
        const json_t *field = json_array_get(fields, i);

        mark(types, type_of(types, field),
             json_object_get(value, text(field, "name")));
    }
}

/* NOLINTEND(misc-no-recursion) */
