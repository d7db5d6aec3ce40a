/* SPDX-License-Identifier: Apache-2.0
 *
 * values.c - see values.h. JSON is rewritten as text, because a JSON library
 * would round long numbers and drop the scale of decimals.
 */
#include "modules/contracts/cli/values.h"

#include "base/bech32.h"
#include "base/bytes.h"
#include "base/text.h"
#include "base/typed.h"
#include "cli/scoped.h"
#include "json/json.h"
#include "modules/contracts/value.h"

#include <stdio.h>

#define NAME_MAX_BYTES 64u

static const struct vt_type *required(const struct vt_type *type)
{
    while (type != NULL && type->kind == VT_TYPE_OPTIONAL) {
        type = type->item;
    }
    return type;
}

static int is_kind(const struct vt_type *type, enum vt_type_kind kind)
{
    return type != NULL && type->kind == kind;
}

static void put_string(const char *text, struct vt_buf *out)
{
    (void)vt_buf_put_u8(out, '"');
    for (const uint8_t *c = (const uint8_t *)text; *c != '\0'; c++) {
        if (*c < ' ' || *c == '"' || *c == '\\') {
            (void)vt_buf_printf(out, "\\u%04x", *c);
        } else {
            (void)vt_buf_put_u8(out, *c);
        }
    }
    (void)vt_buf_put_u8(out, '"');
}

static int put_asset(const struct vt_word_reader *reader, const char *symbol,
                     struct vt_buf *out)
{
    const struct vt_hash *id = reader->find_asset == NULL
                                   ? NULL
                                   : reader->find_asset(reader->ctx, symbol);
    char hex[2 * VT_HASH_LEN + 1];

    if (id != NULL) {
        vt_hex_encode(id->b, VT_HASH_LEN, hex);
        put_string(hex, out);
    }
    return id != NULL;
}

/* Returns 0 and writes nothing unless the text names a value of this type. */
static int put_named(const struct vt_word_reader *reader,
                     const struct vt_type *type, struct vt_view text,
                     struct vt_buf *out)
{
    char name[NAME_MAX_BYTES + 1];
    char shown[VT_BECH32_TEXT_MAX];
    struct vt_address address;

    (void)snprintf(name, sizeof name, "%.*s", VT_VIEW_ARGS(text));
    if (is_kind(type, VT_TYPE_ASSET)) {
        return put_asset(reader, name, out);
    }
    /* An address always means itself, even if a key has it as its name. */
    if (!is_kind(type, VT_TYPE_ADDRESS) || text.len > NAME_MAX_BYTES ||
        vt_address_parse(name, &address, NULL) == VT_OK ||
        (vt_address_read(name, &address, NULL) != VT_OK &&
         !reader->find(reader->ctx, name, &address))) {
        return 0;
    }
    (void)vt_address_format("vt", &address, shown);
    put_string(shown, out);
    return 1;
}

static const struct vt_type *field_type(const struct vt_type *record,
                                        struct vt_view name)
{
    if (record == NULL || record->kind != VT_TYPE_RECORD) {
        return NULL;
    }
    for (uint32_t i = 0; i < record->declaration->count; i++) {
        if (vt_view_eq(record->declaration->members[i].name, name)) {
            return required(record->declaration->members[i].type);
        }
    }
    return NULL;
}

/* The text between the quotes of the JSON string at `text`. */
static struct vt_view string_at(const char *text)
{
    size_t len = 1;

    while (text[len] != '\0' && text[len] != '"') {
        len += text[len] == '\\' && text[len + 1] != '\0' ? 2 : 1;
    }
    return vt_view_of(text + 1, len - 1);
}

/* Copies JSON, and replaces names where the type expects an address or asset.
 */
static void put_json(const struct vt_word_reader *reader,
                     const struct vt_type *type, const char *text,
                     struct vt_buf *out)
{
    const struct vt_type *open[VT_JSON_DEPTH_MAX + 1] = {NULL};
    size_t depth = 0;

    for (size_t len = 1; *text != '\0'; text += len, len = 1) {
        if (*text == '"') {
            const struct vt_view content = string_at(text);

            len = content.len + 1 + (text[content.len + 1] == '"');
            if (text[len + strspn(text + len, " \t\r\n")] == ':') {
                type = field_type(open[depth], content);
            } else if (put_named(reader, type, content, out)) {
                continue;
            }
        } else if ((*text == '[' || *text == '{') &&
                   depth < VT_JSON_DEPTH_MAX) {
            open[++depth] = type;
        } else if ((*text == ']' || *text == '}') && depth > 0) {
            depth--;
        }
        if (*text == '[' ||
            (*text == ',' && is_kind(open[depth], VT_TYPE_LIST))) {
            type = is_kind(open[depth], VT_TYPE_LIST)
                       ? required(open[depth]->item)
                       : NULL;
        }
        (void)vt_buf_put(out, text, len);
    }
}

/* Returns a number, boolean or address in the spelling that the chain accepts,
 * and any other word as it is. */
static const char *clean_word(const struct vt_type *type, const char *word,
                              char out[VT_TYPED_SIZE + 1])
{
    char folded[VT_TYPED_SIZE];
    struct vt_address address;
    size_t sign;
    int is_on;

    if (type == NULL || word[0] == '"' ||
        !vt_text_fold(vt_view_str(word), folded, sizeof folded)) {
        return word;
    }
    sign = folded[0] == '-';
    memcpy(out, folded, strlen(folded) + 1);
    switch (type->kind) {
    case VT_TYPE_BOOL:
        return vt_typed_bool(folded, &is_on, NULL) != VT_OK ? word
               : is_on                                      ? "true"
                                                            : "false";
    case VT_TYPE_INT32:
    case VT_TYPE_INT:
    case VT_TYPE_AMOUNT:
    case VT_TYPE_BIGINT:
    case VT_TYPE_DECIMAL:
        return vt_typed_decimal(folded + sign,
                                type->kind == VT_TYPE_DECIMAL ? VT_TYPED_SIZE
                                                              : 0,
                                out + sign, NULL) == VT_OK
                   ? out
                   : word;
    case VT_TYPE_ADDRESS:
        return vt_address_parse(out, &address, NULL) == VT_OK ? out : word;
    default:
        return word;
    }
}

void vt_word_to_json(const struct vt_word_reader *reader,
                     const struct vt_type *type, const char *typed,
                     struct vt_buf *out)
{
    const struct vt_type *inner = required(type);
    char clean[VT_TYPED_SIZE + 1];
    const char *word = clean_word(inner, typed, clean);
    const int is_text = is_kind(inner, VT_TYPE_STRING);
    const int is_null =
        strcmp(word, "null") == 0 && (inner != type || !is_text);
    const int is_bool =
        !is_text && !is_kind(inner, VT_TYPE_ENUM) &&
        (strcmp(word, "true") == 0 || strcmp(word, "false") == 0);
    const int is_json = word[0] == '"'
                            ? reader->has_quotes || !is_text
                            : (word[0] == '[' || word[0] == '{') && !is_text;

    if (is_null || is_bool || is_json) {
        put_json(reader, inner, word, out);
    } else if (!put_named(reader, inner, vt_view_str(word), out)) {
        put_string(word, out); /* Every kind of number accepts a string. */
    }
}

void vt_words_to_json(const struct vt_word_reader *reader, const char *first,
                      const struct vt_declaration *declaration,
                      const char *const *words, size_t count,
                      struct vt_buf *out)
{
    (void)vt_buf_put_u8(out, '[');
    if (first != NULL) {
        put_string(first, out);
    }
    for (size_t i = 0; i < count; i++) {
        if (i > 0 || first != NULL) {
            (void)vt_buf_put_u8(out, ',');
        }
        vt_word_to_json(reader,
                        declaration != NULL && i < declaration->count
                            ? declaration->members[i].type
                            : NULL,
                        words[i], out);
    }
    (void)vt_buf_put_u8(out, ']');
}

/* ---- comparing without an interface -------------------------------------- */

static int is_same_scalar(const struct vt_word_reader *reader,
                          const struct vt_token *typed,
                          const struct vt_token *sent)
{
    SCOPED_BUF a = VT_BUF_INIT(VT_TOKENS_TEXT_MAX);
    SCOPED_BUF b = VT_BUF_INIT(VT_TOKENS_TEXT_MAX);
    struct vt_address meant;
    struct vt_address address;

    if ((typed->kind == VT_TOKEN_NULL) != (sent->kind == VT_TOKEN_NULL)) {
        return 0;
    }
    vt_token_put_text(typed, &a);
    vt_token_put_text(sent, &b);
    return a.failed == VT_OK && b.failed == VT_OK &&
           (vt_view_eq(vt_buf_view(&a), vt_buf_view(&b)) ||
            (vt_address_parse(vt_buf_text(&b), &address, NULL) == VT_OK &&
             (vt_address_parse(vt_buf_text(&a), &meant, NULL) == VT_OK ||
              reader->find(reader->ctx, vt_buf_text(&a), &meant)) &&
             vt_address_eq(&meant, &address)));
}

/* Walks both values in order. A record may leave out fields that are null.
 * VT_TOKENS_DEPTH_MAX limits the recursion. */
/* NOLINTNEXTLINE(misc-no-recursion) */
static int is_same_value(const struct vt_word_reader *reader,
                         const struct vt_token *typed,
                         const struct vt_token *sent)
{
    const struct vt_token *item = sent + 1;
    const struct vt_token *given = typed + 1;
    const int is_record = sent->kind == VT_TOKEN_OBJECT;
    uint32_t found = 0;

    if (typed->kind < VT_TOKEN_ARRAY && sent->kind < VT_TOKEN_ARRAY) {
        return is_same_scalar(reader, typed, sent);
    }
    for (uint32_t i = 0; typed->kind == sent->kind && i < sent->count; i++) {
        if (found < typed->count &&
            (!is_record || vt_view_eq(given->text, item->text))) {
            if (!is_same_value(reader, given + is_record, item + is_record)) {
                return 0;
            }
            given = vt_token_next(given + is_record);
            found++;
        } else if (!is_record || item[1].kind != VT_TOKEN_NULL) {
            return 0;
        }
        item = vt_token_next(item + is_record);
    }
    return typed->kind == sent->kind && found == typed->count;
}

static int spells(const struct vt_word_reader *reader,
                  const struct vt_type *type, const char *word,
                  const struct vt_token *sent)
{
    SCOPED_BUF json = VT_BUF_INIT(VT_TOKENS_TEXT_MAX);
    SCOPED_BUF tokens = VT_TOKENS_INIT;
    const struct vt_token *typed;

    vt_word_to_json(reader, type, word, &json);
    return vt_tokens_parse(vt_buf_view(&json), &tokens, &typed, NULL) ==
               VT_OK &&
           is_same_value(reader, typed, sent);
}

int vt_words_spell(const struct vt_word_reader *reader,
                   const char *const *words, size_t count, struct vt_view input)
{
    SCOPED_BUF tokens = VT_TOKENS_INIT;
    const struct vt_token *root;
    const struct vt_token *sent;

    if (vt_tokens_parse(input, &tokens, &root, NULL) != VT_OK ||
        root->kind != VT_TOKEN_ARRAY || root->count < count) {
        return 0;
    }
    sent = root + 1;
    for (size_t i = 0; i < root->count; i++, sent = vt_token_next(sent)) {
        const int is_same =
            i >= count ? sent->kind == VT_TOKEN_NULL
                       : spells(reader, &vt_plain_types[VT_TYPE_STRING],
                                words[i], sent) ||
                             spells(reader, NULL, words[i], sent);

        if (!is_same) {
            return 0;
        }
    }
    return 1;
}

/* ---- descriptions -------------------------------------------------------- */

void vt_signature_text(const struct vt_declaration *declaration,
                       struct vt_buf *out)
{
    (void)vt_buf_printf(out, "%.*s(", VT_VIEW_ARGS(declaration->name));
    for (uint32_t i = 0; i < declaration->count; i++) {
        const struct vt_typed_name *member = &declaration->members[i];

        (void)vt_buf_printf(out, "%s", i > 0 ? ", " : "");
        (void)vt_buf_put(out, member->name.ptr, member->name.len);
        if (member->type != NULL) {
            (void)vt_buf_printf(out, "%s%.*s", member->name.len > 0 ? ": " : "",
                                VT_VIEW_ARGS(member->type->text));
        }
    }
    (void)vt_buf_put_u8(out, ')');
    if (declaration->result != NULL) {
        (void)vt_buf_printf(out, " -> %.*s",
                            VT_VIEW_ARGS(declaration->result->text));
    }
}

void vt_names_text(const struct vt_declarations *list, struct vt_buf *out)
{
    for (uint32_t i = 0; i < list->count; i++) {
        (void)vt_buf_printf(out, "%s%.*s", i > 0 ? ", " : "",
                            VT_VIEW_ARGS(list->items[i].name));
    }
    (void)vt_buf_printf(out, "%s", list->count == 0 ? "none" : "");
}
