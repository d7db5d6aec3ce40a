/* SPDX-License-Identifier: Apache-2.0
 *
 * neutral.h - converts between the library's JSON and that of the scenario, in
 * which an integer is "12n" and bytes are "0x00ff". A returned json_t is the
 * caller's, except that of `named`.
 */
#ifndef VT_ABI_CLIENT_C_TESTS_NEUTRAL_H
#define VT_ABI_CLIENT_C_TESTS_NEUTRAL_H

#include <jansson.h>

#include <vtchain-client.h>

const char *text(const json_t *object, const char *key);
uint32_t number(const json_t *object, const char *key);
/* Finds the object with this name in a list. */
json_t *named(const json_t *list, const char *name);
/* Frees `old` and returns `next`. */
json_t *replace(json_t *old, json_t *next);
/* Takes over the value. */
json_t *from_value(vtc_value *value, vtc_error *error);
json_t *from_borrowed(const vtc_value *value, vtc_error *error);
/* Returns a member as the library's JSON, which lives until the next call. */
const char *argument(const json_t *request, const char *key);

/* These mark the strings that hold integers or bytes, in place. `types` are the
 * records of the schema or the types of an interface. */
void mark(const json_t *types, const char *type, json_t *value);
void mark_fields(const json_t *types, const json_t *declared, json_t *value);
/* Returns a copy in which also those are marked that need no type for it. */
json_t *to_neutral(json_t *json);

#endif
