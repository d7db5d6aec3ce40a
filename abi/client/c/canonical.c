/* SPDX-License-Identifier: Apache-2.0
 *
 * canonical.c - writes the input of a call in the canonical JSON of the
 * contract ABI. A repeat under a request id must have the bytes of the first
 * attempt, whichever client made it. Whatever does not fit its type stays, for
 * the node to refuse.
 */
#include "client.h"

#include <inttypes.h>
#include <stdio.h>

#define DIGITS "0123456789"
#define HEX_DIGITS DIGITS "abcdefABCDEF"
#define BARE_MAX "9007199254740991"

struct writer {
    vtc_client *client;
    const struct vt_json *interface;
    struct vt_json *status; /* asked for when a value needs it */
    struct vt_buf *out;
    vtc_error *error;
};

static void put_value(struct writer *w, struct vt_view type,
                      const struct vt_json *json);

static void put(struct writer *w, const char *text)
{
    (void)vt_buf_put(w->out, text, strlen(text));
}

static void put_string(struct writer *w, const char *text)
{
    put(w, "\"");
    for (const char *c = text; *c != '\0'; c++) {
        if ((unsigned char)*c < ' ') {
            (void)vt_buf_printf(w->out, "\\u%04x", (unsigned)*c);
        } else {
            put(w, *c == '"' || *c == '\\' ? "\\" : "");
            (void)vt_buf_put(w->out, c, 1);
        }
    }
    put(w, "\"");
}

/* Only a container can be printed, so this prints a list of one. */
static void put_unchanged(struct writer *w, const struct vt_json *json)
{
    SDK_BUF text = VT_BUF_INIT(VT_TX_MAX);
    SDK_JSON list = NULL;
    struct vt_json_maker m;

    vt_json_begin_array(&m);
    vt_json_put(&m, NULL, json);
    list = sdk_end(&m, w->error);
    if (list == NULL || vt_json_print(list, 0, &text) != VT_OK) {
        sdk_fail(w->error, VTC_INPUT, "the arguments exceed %zu bytes",
                 text.max);
        return;
    }
    (void)vt_buf_put(w->out, vt_buf_view(&text).ptr + 1, text.len - 2);
}

static const char *status_text(struct writer *w, const char *path)
{
    if (w->status == NULL) {
        SDK_JSON params = NULL;
        struct vt_json_maker m;

        vt_json_begin(&m);
        params = sdk_end(&m, w->error);
        w->status = sdk_rpc(w->client, "chain.status", params, w->error);
    }
    return vt_json_text_or(w->status, path, "");
}

static int is(struct vt_view type, const char *name)
{
    return vt_view_eq(type, vt_view_str(name));
}

static int is_optional(struct vt_view type)
{
    return type.len > 0 && type.ptr[type.len - 1] == '?';
}

static int is_made_of(const char *text, const char *characters)
{
    return text[strspn(text, characters)] == '\0';
}

static void put_number(struct writer *w, const char *text, int may_be_bare)
{
    const char *digits = text + (text[0] == '-');
    const char *point = digits + strspn(digits, DIGITS);
    const char *quote = "\"";

    if (point == digits ||
        (*point != '\0' && (*point != '.' || point[1] == '\0' ||
                            !is_made_of(point + 1, DIGITS)))) {
        put_string(w, text);
        return;
    }
    while (*digits == '0' && digits + 1 < point) {
        digits++;
    }
    if (may_be_bare && *point == '\0' &&
        (strlen(digits) < strlen(BARE_MAX) ||
         (strlen(digits) == strlen(BARE_MAX) &&
          strcmp(digits, BARE_MAX) <= 0))) {
        quote = "";
    }
    put(w, quote);
    put(w, text[0] == '-' && !is_made_of(digits, "0.") ? "-" : "");
    put(w, digits);
    put(w, quote);
}

static void put_hex(struct writer *w, const char *digits)
{
    put(w, "\"");
    for (const char *c = digits; *c != '\0'; c++) {
        (void)vt_buf_put_u8(w->out, (uint8_t)(*c | 0x20));
    }
    put(w, "\"");
}

static void put_scalar(struct writer *w, struct vt_view type, const char *text)
{
    const char *hex = strncmp(text, "0x", 2) == 0 ? text + 2 : text;
    const int is_id =
        is(type, "asset") && strlen(text) == 64 && is_made_of(text, HEX_DIGITS);
    struct vt_address address;
    char formatted[91] = "";

    if (is(type, "int32") || is(type, "int")) {
        put_number(w, text, 1);
    } else if (is(type, "amount") || is(type, "bigint") ||
               is(type, "decimal")) {
        put_number(w, text, 0);
    } else if (is_id && is_made_of(text, "0")) {
        put_string(w, status_text(w, "token.symbol"));
    } else if (is_id && strcmp(text, sdk_hash_text(&vt_asset_gas).text) == 0) {
        put_string(w, status_text(w, "gas.symbol"));
    } else if (is_id || (is(type, "bytes") && is_made_of(hex, HEX_DIGITS))) {
        put_hex(w, hex);
    } else if (is(type, "address") &&
               vt_address_parse(text, &address, NULL) == VT_OK) {
        (void)vt_address_format(*status_text(w, "parent") != '\0' ? "vs" : "vt",
                                &address, formatted);
        put_string(w, formatted);
    } else {
        put_string(w, text);
    }
}

/* Returns the members of a declaration, or NULL. */
static const struct vt_json *members_of(const struct writer *w,
                                        const char *section,
                                        struct vt_view name, const char *key)
{
    const struct vt_json *all = vt_json_at(w->interface, section);

    for (size_t i = 0; i < vt_json_count(all); i++) {
        if (is(name, vt_json_text_or(vt_json_item(all, i), "name", ""))) {
            return vt_json_at(vt_json_item(all, i), key);
        }
    }
    return NULL;
}

static struct vt_view type_at(const struct vt_json *members, size_t index)
{
    return vt_view_str(
        vt_json_text_or(vt_json_item(members, index), "type", ""));
}

static const char *name_at(const struct vt_json *members, size_t index)
{
    return vt_json_text_or(vt_json_item(members, index), "name", "");
}

static int fits(const struct vt_json *fields, const struct vt_json *json)
{
    size_t known = 0;

    for (size_t i = 0; i < vt_json_count(fields); i++) {
        if (vt_json_at(json, name_at(fields, i)) != NULL) {
            known++;
        } else if (!is_optional(type_at(fields, i))) {
            return 0;
        }
    }
    return known == vt_json_count(json);
}

static void put_record(struct writer *w, struct vt_view type,
                       const struct vt_json *json)
{
    const struct vt_json *fields = members_of(w, "types", type, "fields");

    if (!fits(fields, json)) {
        put_unchanged(w, json);
        return;
    }
    put(w, "{");
    for (size_t i = 0; i < vt_json_count(fields); i++) {
        put(w, i > 0 ? "," : "");
        put_string(w, name_at(fields, i));
        put(w, ":");
        put_value(w, type_at(fields, i), vt_json_at(json, name_at(fields, i)));
    }
    put(w, "}");
}

static void put_value(struct writer *w, struct vt_view type,
                      const struct vt_json *json)
{
    const char *text = vt_json_text_or(json, "", NULL);
    char digits[24];
    int64_t number;

    if (vt_json_is_null(json) && is(type, "asset")) {
        put_string(w, status_text(w, "token.symbol"));
    } else if (vt_json_is_null(json)) {
        put(w, "null");
    } else if (is_optional(type)) {
        put_value(w, vt_view_of(type.ptr, type.len - 1), json);
    } else if (vt_json_is_array(json) && type.len > 2 &&
               type.ptr[type.len - 1] == ']') {
        put(w, "[");
        for (size_t i = 0; i < vt_json_count(json); i++) {
            put(w, i > 0 ? "," : "");
            put_value(w, vt_view_of(type.ptr, type.len - 2),
                      vt_json_item(json, i));
        }
        put(w, "]");
    } else if (vt_json_is_object(json)) {
        put_record(w, type, json);
    } else if (text != NULL) {
        put_scalar(w, type, text);
    } else if ((is(type, "int") || is(type, "amount") || is(type, "bigint") ||
                is(type, "decimal")) &&
               vt_json_get_i64(json, "", &number, NULL) == VT_OK) {
        (void)snprintf(digits, sizeof digits, "%" PRId64, number);
        put_scalar(w, type, digits);
    } else {
        put_unchanged(w, json);
    }
}

void sdk_put_input(vtc_client *client, const struct vt_json *interface,
                   const char *method, const struct vt_json *args,
                   struct vt_buf *out, vtc_error *error)
{
    struct writer w = {client, interface, NULL, out, error};
    const struct vt_json *params =
        members_of(&w, "methods", vt_view_str(method), "params");

    put(&w, "[");
    put_string(&w, method);
    for (size_t i = 0;
         i < vt_json_count(args) || is_optional(type_at(params, i)); i++) {
        put(&w, ",");
        put_value(&w, type_at(params, i), vt_json_item(args, i));
    }
    put(&w, "]");
    vt_json_free(w.status);
}
