/* SPDX-License-Identifier: Apache-2.0
 *
 * json_members.h - a flat JSON object as one expression:
 *
 *     vt_cli_query(cli, "hosting.file", &answer, AS_HASH("id", &id));
 *
 * Values are borrowed, and fail as in json/json.h. A member whose key is NULL
 * is left out. Thread: any.
 */
#ifndef VT_CLI_JSON_MEMBERS_H
#define VT_CLI_JSON_MEMBERS_H

#include "json/json.h"
#include "wire/tx.h"

struct vt_json_entry {
    enum {
        VT_JSON_END,
        VT_JSON_TEXT,
        VT_JSON_NUMBER,
        VT_JSON_BOOL,
        VT_JSON_HASH,
        VT_JSON_HEX,
        VT_JSON_ADDRESS,
        VT_JSON_VALUE,
        VT_JSON_ALL
    } kind;
    const char *key;
    union {
        const char *text;
        uint64_t number;
        const struct vt_hash *hash;
        struct vt_view bytes;
        const struct vt_address *address;
        const struct vt_json *json;
    };
};

/* clang-format off */
#define AS_TEXT(key, value) {VT_JSON_TEXT, key, {.text = (value)}}
#define AS_NUMBER(key, value) {VT_JSON_NUMBER, key, {.number = (value)}}
#define AS_BOOL(key, value) {VT_JSON_BOOL, key, {.number = (value) != 0}}
#define AS_HASH(key, value) {VT_JSON_HASH, key, {.hash = (value)}}
#define AS_HEX(key, value) {VT_JSON_HEX, key, {.bytes = (value)}}
#define AS_ADDRESS(key, value) {VT_JSON_ADDRESS, key, {.address = (value)}}
#define AS_JSON(key, value) {VT_JSON_VALUE, key, {.json = (value)}}
/* Left out if the text is NULL. */
#define IF_TEXT(key, value) AS_TEXT((value) != NULL ? (key) : NULL, value)
#define MEMBERS_OF(object) {VT_JSON_ALL, "", {.json = (object)}}
#define NO_MEMBERS {.kind = VT_JSON_END}
#define VT_JSON_LIST(...) (const struct vt_json_entry[]){__VA_ARGS__, NO_MEMBERS}
/* clang-format on */

/* Adds the members to the object that m has open. */
void vt_json_put_list(struct vt_json_maker *m,
                      const struct vt_json_entry *list);
/* An object with these members. The caller frees it; NULL after a failure. */
#define vt_json_object(...) vt_json_object_of(VT_JSON_LIST(__VA_ARGS__))
struct vt_json *vt_json_object_of(const struct vt_json_entry *list);
/* Adds an object with these members. */
#define vt_json_put_object(m, key, ...)                                        \
    vt_json_put_object_of(m, key, VT_JSON_LIST(__VA_ARGS__))
void vt_json_put_object_of(struct vt_json_maker *m, const char *key,
                           const struct vt_json_entry *list);

#endif
