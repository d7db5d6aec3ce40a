/* SPDX-License-Identifier: Apache-2.0
 *
 * interface.c - parses the interface description of a contract.
 */
#include "modules/contracts/interface.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "modules/contracts/contracts.h"
#include "modules/contracts/value.h"

#define LIST_MAX 256u
#define NAME_BYTES_MAX 48u
#define TYPE_BYTES_MAX 64u
#define MEMORY_MAX (16u << 20)

#define PLAIN(kind, name)                                                      \
    {                                                                          \
        kind, {(const uint8_t *)(name), sizeof(name) - 1}, NULL, NULL          \
    }
const struct vt_type vt_plain_types[VT_TYPE_OPTIONAL] = {
    PLAIN(VT_TYPE_BOOL, "bool"),       PLAIN(VT_TYPE_INT32, "int32"),
    PLAIN(VT_TYPE_INT, "int"),         PLAIN(VT_TYPE_AMOUNT, "amount"),
    PLAIN(VT_TYPE_BIGINT, "bigint"),   PLAIN(VT_TYPE_DECIMAL, "decimal"),
    PLAIN(VT_TYPE_STRING, "string"),   PLAIN(VT_TYPE_BYTES, "bytes"),
    PLAIN(VT_TYPE_ADDRESS, "address"), PLAIN(VT_TYPE_ASSET, "asset")};

struct reader {
    struct vt_interface *interface;
    struct vt_checker check; /* only its error is used */
    int has_no_memory, allows_data;
};

/* One of the five lists. `keys` has a space before and after each key. */
struct section {
    const char *name, *keys;
    struct vt_declarations *list;
    int (*read)(struct reader *r, const struct vt_token *object,
                struct vt_declaration *d);
};

static int refuse(struct reader *r, const struct vt_token *token,
                  const char *expected)
{
    (void)vt_check_fail(&r->check, token, expected);
    return 0;
}

static int in_place(struct reader *r, struct vt_view name)
{
    (void)vt_err_wrap(r->check.err, "%.*s", VT_QUOTE(name));
    return 0;
}

static void *allocate(struct reader *r, size_t size)
{
    void *memory = vt_arena_alloc(&r->interface->arena, size == 0 ? 1 : size);

    r->has_no_memory |= memory == NULL;
    return memory;
}

/* ---- objects, lists and names -------------------------------------------- */

/* Returns the first value under that key, or NULL. */
static const struct vt_token *get(const struct vt_token *object,
                                  struct vt_view key)
{
    const struct vt_token *name = object + 1;

    for (uint32_t i = 0; i < object->count; i++) {
        if (vt_view_eq(name->text, key)) {
            return name + 1;
        }
        name = vt_token_next(name + 1);
    }
    return NULL;
}

static const struct vt_token *member(const struct vt_token *object,
                                     const char *key)
{
    return get(object, vt_view_str(key));
}

static int is_listed(const char *keys, struct vt_view key)
{
    while (keys[1] != '\0') {
        const size_t len = strcspn(++keys, " ");

        if (vt_view_eq(vt_view_of(keys, len), key)) {
            return 1;
        }
        keys += len;
    }
    return 0;
}

static int read_name(struct reader *r, const struct vt_token *token,
                     struct vt_view *out)
{
    int is_good = token != NULL && token->kind == VT_TOKEN_STRING &&
                  token->text.len > 0 && token->text.len <= NAME_BYTES_MAX;

    for (size_t i = 0; is_good && i < token->text.len; i++) {
        const uint8_t c = token->text.ptr[i];

        is_good = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
                  c == '_' || (i > 0 && c >= '0' && c <= '9');
    }
    if (!is_good) {
        return refuse(r, token,
                      "a name of 1 to 48 letters, digits and underscores");
    }
    *out = token->text;
    return 1;
}

static int read_object(struct reader *r, const struct vt_token *object,
                       const char *keys, struct vt_view *name)
{
    const struct vt_token *key = object + 1;

    if (object->kind != VT_TOKEN_OBJECT) {
        return refuse(r, object, "an object");
    }
    for (uint32_t i = 0; i < object->count; i++, key = vt_token_next(key + 1)) {
        const int is_text = is_listed(" name help language ", key->text);

        if ((!is_text && !is_listed(keys, key->text)) ||
            get(object, key->text) != key + 1) {
            return refuse(r, key, "only known keys, each once");
        }
        if (is_text && key[1].kind != VT_TOKEN_STRING) {
            return refuse(r, key + 1, "a string");
        }
    }
    return read_name(r, member(object, "name"), name);
}

/* An absent list is empty. Returns zeroed room for its items, or NULL. */
static void *read_list(struct reader *r, const struct vt_token *list,
                       uint32_t max, size_t item_size, uint32_t *count)
{
    if (list != NULL && list->kind != VT_TOKEN_ARRAY) {
        (void)refuse(r, list, "a list");
        return NULL;
    }
    *count = list == NULL ? 0 : list->count;
    if (*count > max) {
        (void)vt_err_set(r->check.err, VT_E_INVALID,
                         "expected at most %u entries, but got %u", max,
                         *count);
        return NULL;
    }
    return allocate(r, *count * item_size);
}

/* ---- types --------------------------------------------------------------- */

static const struct vt_type *plain_type(struct vt_view name)
{
    for (size_t i = 0; i < VT_TYPE_OPTIONAL; i++) {
        if (vt_view_eq(vt_plain_types[i].text, name)) {
            return &vt_plain_types[i];
        }
    }
    return NULL;
}

static size_t suffix_len(struct vt_view text, const char *suffix)
{
    const size_t len = strlen(suffix);

    return text.len > len && memcmp(text.ptr + text.len - len, suffix, len) == 0
               ? len
               : 0;
}

static const struct vt_type *parse_type(struct reader *r, struct vt_view text)
{
    const size_t optional = suffix_len(text, "?");
    const size_t suffix = optional + suffix_len(text, "[]");
    struct vt_type *type;

    if (plain_type(text) != NULL) {
        return plain_type(text);
    }
    type = allocate(r, sizeof *type);
    if (type == NULL || suffix_len(text, "??") > 0) {
        return NULL;
    }
    type->text = text;
    if (suffix > 0) {
        type->kind = optional > 0 ? VT_TYPE_OPTIONAL : VT_TYPE_LIST;
        type->item = parse_type(r, vt_view_of(text.ptr, text.len - suffix));
        return type->item == NULL ? NULL : type;
    }
    type->declaration = vt_declaration_find(&r->interface->types, text);
    if (type->declaration == NULL) {
        return NULL;
    }
    type->kind = type->declaration->flags & VT_DECLARATION_ENUM
                     ? VT_TYPE_ENUM
                     : VT_TYPE_RECORD;
    return type;
}

static int read_type(struct reader *r, const struct vt_token *token,
                     const struct vt_type **out)
{
    *out = token != NULL && token->kind == VT_TOKEN_STRING &&
                   token->text.len <= TYPE_BYTES_MAX
               ? parse_type(r, token->text)
               : NULL;
    return *out != NULL || refuse(r, token, "a built-in or declared type");
}

/* ---- declarations -------------------------------------------------------- */

/* The chain checks only the shape of wording, so that a new unit or language
 * needs no rule version. Whoever shows it must treat it as foreign text. */
static int read_wording(struct reader *r, const struct vt_token *token)
{
    return token == NULL || token->kind == VT_TOKEN_OBJECT ||
           refuse(r, token, "an object");
}

static int read_member(struct reader *r, const struct vt_token *item,
                       struct vt_declaration *d, struct vt_typed_name *m)
{
    if (d->flags & VT_DECLARATION_ENUM
            ? !read_name(r, item, &m->name)
            : !read_object(r, item, r->allows_data ? " type unit " : " type ",
                           &m->name)) {
        return 0;
    }
    for (const struct vt_typed_name *other = d->members; other < m; other++) {
        if (vt_view_eq(other->name, m->name)) {
            return refuse(r, item, "a name that is not used yet");
        }
    }
    return (d->flags & VT_DECLARATION_ENUM) != 0 ||
           (read_type(r, member(item, "type"), &m->type) &&
            read_wording(r, member(item, "unit"))) ||
           in_place(r, m->name);
}

static int read_members(struct reader *r, const struct vt_token *list,
                        struct vt_declaration *d)
{
    const struct vt_token *item = list;

    d->members = read_list(
        r, list, d->flags & VT_DECLARATION_ENUM ? LIST_MAX : VT_FIELDS_MAX,
        sizeof *d->members, &d->count);
    for (uint32_t i = 0; d->members != NULL && i < d->count; i++) {
        item = i == 0 ? list + 1 : vt_token_next(item);
        if (!read_member(r, item, d, &d->members[i])) {
            return 0;
        }
    }
    return d->members != NULL;
}

static int read_fields(struct reader *r, const struct vt_token *object,
                       struct vt_declaration *d)
{
    return read_members(r, member(object, "fields"), d);
}

static int read_flag(struct reader *r, const struct vt_token *token,
                     uint32_t flag, struct vt_declaration *d)
{
    if (token != NULL && token->kind != VT_TOKEN_BOOL) {
        return refuse(r, token, "true or false");
    }
    d->flags |= token != NULL && token->text.ptr[0] == 't' ? flag : 0;
    return 1;
}

static int read_notify(struct reader *r, const struct vt_token *name,
                       const struct vt_declaration *d)
{
    const struct vt_typed_name *field =
        name->kind == VT_TOKEN_STRING ? vt_member_find(d, name->text) : NULL;

    return (field != NULL &&
            vt_type_required(field->type)->kind == VT_TYPE_ADDRESS) ||
           refuse(r, name, "the name of a field that holds an address");
}

static int read_event(struct reader *r, const struct vt_token *object,
                      struct vt_declaration *d)
{
    const struct vt_token *notify = member(object, "notify");

    vt_event_topic(d->name, &d->topic);
    return read_fields(r, object, d) &&
           read_flag(r, member(object, "customers"), VT_DECLARATION_CUSTOMERS,
                     d) &&
           read_wording(r, member(object, "sentence")) &&
           (notify == NULL || read_notify(r, notify, d));
}

static int read_named_type(struct reader *r, const struct vt_token *object,
                           struct vt_declaration *d)
{
    const struct vt_token *values = member(object, "values");

    if (plain_type(d->name) != NULL) {
        return refuse(r, member(object, "name"), "no built-in type's name");
    }
    if ((values == NULL) == (member(object, "fields") == NULL)) {
        return refuse(r, object, "either \"fields\" or \"values\"");
    }
    return values == NULL ? read_fields(r, object, d)
                          : read_members(r, values, d);
}

static int can_be_key(enum vt_type_kind kind)
{
    return kind == VT_TYPE_ENUM ||
           (kind < VT_TYPE_OPTIONAL && kind != VT_TYPE_BIGINT &&
            kind != VT_TYPE_DECIMAL);
}

/* Without a name, the field is the value itself. */
static int read_indexed_field(struct reader *r, const struct vt_token *name,
                              const struct vt_type *value,
                              struct vt_typed_name *out)
{
    const struct vt_declaration *record =
        value->kind == VT_TYPE_RECORD ? value->declaration : NULL;

    out->type = name == NULL ? value : NULL;
    for (uint32_t i = 0; name != NULL && record != NULL && i < record->count;
         i++) {
        if (name->kind == VT_TOKEN_STRING &&
            vt_view_eq(name->text, record->members[i].name)) {
            *out = record->members[i];
        }
    }
    if (out->type != NULL && out->type->kind == VT_TYPE_OPTIONAL) {
        out->type = out->type->item;
    }
    return (out->type != NULL && can_be_key(out->type->kind)) ||
           refuse(r, name,
                  "a field of the value whose type can be part of a key");
}

static int read_index(struct reader *r, const struct vt_token *object,
                      const struct vt_declaration *storage,
                      struct vt_declaration *d)
{
    const struct vt_token *fields = member(object, "fields");
    uint32_t count = 0;

    if (read_list(r, fields, VT_KEY_PARTS_MAX, 0, &count) == NULL) {
        return 0;
    }
    d->count = (count == 0 ? 1 : count) + storage->count;
    d->members = allocate(r, d->count * sizeof *d->members);
    for (uint32_t i = 0; d->members != NULL && i < d->count; i++) {
        if (i + storage->count >= d->count) {
            d->members[i] = storage->members[i + storage->count - d->count];
        } else if (!read_indexed_field(r, count == 0 ? NULL : &fields[1 + i],
                                       storage->result, &d->members[i])) {
            return 0;
        }
    }
    return d->members != NULL &&
           read_flag(r, member(object, "unique"), VT_INDEX_UNIQUE, d);
}

static int name_index(struct reader *r, struct vt_view storage,
                      struct vt_view name, struct vt_declaration *d)
{
    uint8_t *text = allocate(r, storage.len + 1 + name.len);

    if (text != NULL) {
        memcpy(text, storage.ptr, storage.len);
        text[storage.len] = '.';
        memcpy(text + storage.len + 1, name.ptr, name.len);
        d->name = vt_view_of(text, storage.len + 1 + name.len);
    }
    return text != NULL;
}

static int read_indexes(struct reader *r, const struct vt_token *list,
                        struct vt_declaration *d)
{
    const struct vt_token *item = list;
    uint32_t count = 0;

    d->indexes = read_list(r, list, d->count == 0 ? 0 : VT_INDEXES_MAX,
                           sizeof *d->indexes, &count);
    for (; d->indexes != NULL && d->index_count < count; d->index_count++) {
        struct vt_declaration *index = &d->indexes[d->index_count];
        struct vt_view name;

        item = d->index_count == 0 ? list + 1 : vt_token_next(item);
        if (!read_object(r, item, " fields unique ", &name)) {
            return 0;
        }
        if (vt_storage_find_index(d, name) != NULL) {
            return refuse(r, member(item, "name"),
                          "a name that is not used yet");
        }
        if (!name_index(r, d->name, name, index) ||
            !read_index(r, item, d, index)) {
            return in_place(r, name);
        }
    }
    return d->indexes != NULL;
}

static int read_storage(struct reader *r, const struct vt_token *object,
                        struct vt_declaration *d)
{
    const struct vt_token *indexes = member(object, "indexes");
    const struct vt_token *key = member(object, "key");
    const struct vt_token *value = member(object, "value");

    d->members =
        read_list(r, key, VT_KEY_PARTS_MAX, sizeof *d->members, &d->count);
    for (uint32_t i = 0; d->members != NULL && i < d->count; i++) {
        /* The earlier parts were strings, which are one token each. */
        if (!read_type(r, &key[1 + i], &d->members[i].type)) {
            return 0;
        }
        if (!can_be_key(d->members[i].type->kind)) {
            return refuse(r, &key[1 + i], "a type that can be part of a key");
        }
    }
    return d->members != NULL && read_type(r, value, &d->result) &&
           (d->result->kind != VT_TYPE_OPTIONAL ||
            refuse(r, value, "a value that is not optional")) &&
           (indexes == NULL || read_indexes(r, indexes, d) ||
            in_place(r, vt_view_str("indexes")));
}

static int read_method(struct reader *r, const struct vt_token *object,
                       struct vt_declaration *d)
{
    /* In the order of enum vt_declaration_flag. */
    static const char *const flags[] = {"view", "payable", "reentrant",
                                        "internal"};
    const struct vt_token *returns = member(object, "returns");

    for (uint32_t i = 0; i < sizeof flags / sizeof flags[0]; i++) {
        if (!read_flag(r, member(object, flags[i]), 1u << i, d)) {
            return 0;
        }
    }
    if ((d->flags & VT_METHOD_VIEW) && (d->flags & VT_METHOD_PAYABLE)) {
        return refuse(r, object, "either \"view\" or \"payable\"");
    }
    if (!read_flag(r, member(object, "customers"), VT_DECLARATION_CUSTOMERS,
                   d)) {
        return 0;
    }
    if ((d->flags & VT_DECLARATION_CUSTOMERS) && !(d->flags & VT_METHOD_VIEW)) {
        return refuse(r, object, "\"customers\" only on a view");
    }
    return read_wording(r, member(object, "sentence")) &&
           read_members(r, member(object, "params"), d) &&
           (returns == NULL || returns->kind == VT_TOKEN_NULL ||
            read_type(r, returns, &d->result));
}

/* All names come first, so that a type may refer to a later one. */
static int read_section(struct reader *r, const struct vt_token *list,
                        const struct section *s)
{
    struct vt_declarations *out = s->list;
    const struct vt_token *item = list;
    uint32_t count = 0;

    out->items = read_list(r, list, LIST_MAX, sizeof *out->items, &count);
    for (; out->items != NULL && out->count < count; out->count++) {
        struct vt_declaration *d = &out->items[out->count];

        item = out->count == 0 ? list + 1 : vt_token_next(item);
        if (!read_object(r, item, s->keys, &d->name)) {
            return 0;
        }
        if (vt_declaration_find(out, d->name) != NULL) {
            return refuse(r, member(item, "name"),
                          "a name that is not used yet");
        }
        d->flags = member(item, "values") == NULL ? 0 : VT_DECLARATION_ENUM;
    }
    for (uint32_t i = 0; i < out->count; i++) {
        item = i == 0 ? list + 1 : vt_token_next(item);
        if (!s->read(r, item, &out->items[i])) {
            return in_place(r, out->items[i].name);
        }
    }
    return out->items != NULL;
}

static int read_data_version(struct reader *r, const struct vt_token *token)
{
    uint32_t *version = &r->interface->data_version;
    int is_good = token->kind == VT_TOKEN_NUMBER;

    for (size_t i = 0; is_good && i < token->text.len; i++) {
        const uint32_t digit = (uint32_t)token->text.ptr[i] - '0';

        *version = 10 * *version + digit;
        is_good = digit <= 9 && *version > 0 && *version <= VT_DATA_VERSION_MAX;
    }
    return is_good || refuse(r, token, "a data_version from 1 to 1000000");
}

static int read_interface(struct reader *r, const struct vt_token *root)
{
    struct vt_interface *i = r->interface;
    const struct section sections[] = {
        {"types", " fields values ", &i->types, read_named_type},
        {"storage", r->allows_data ? " key value indexes " : " key value ",
         &i->storage, read_storage},
        {"methods",
         r->allows_data ? " params returns view payable reentrant internal "
                          "customers sentence "
                        : " params returns view payable reentrant internal ",
         &i->methods, read_method},
        {"events",
         r->allows_data ? " fields customers sentence notify " : " fields ",
         &i->events, read_event},
        {"errors", " ", &i->errors, read_fields}};

    if (!read_object(r, root,
                     r->allows_data
                         ? " types storage methods events errors data_version "
                         : " types storage methods events errors ",
                     &i->name)) {
        return 0;
    }
    for (size_t n = 0; n < sizeof sections / sizeof sections[0]; n++) {
        if (!read_section(r, member(root, sections[n].name), &sections[n])) {
            return in_place(r, vt_view_str(sections[n].name));
        }
    }
    return (member(root, "data_version") == NULL ||
            read_data_version(r, member(root, "data_version"))) &&
           (!r->allows_data || vt_interface_find_converters(i, r->check.err));
}

vt_status vt_interface_parse(struct vt_view text, struct vt_interface **out,
                             struct vt_err *err)
{
    return vt_interface_parse_under(VT_RULES_NEWEST, text, out, err);
}

vt_status vt_interface_parse_under(uint32_t rule_version, struct vt_view text,
                                   struct vt_interface **out,
                                   struct vt_err *err)
{
    struct reader r = {.interface = vt_alloc(sizeof **out),
                       .check.err = err,
                       .allows_data = rule_version >= VT_RULES_CONTRACT_DATA};
    struct vt_buf tokens = VT_TOKENS_INIT;
    const struct vt_token *root = nullptr;
    vt_status status;

    *out = NULL;
    if (r.interface == NULL) {
        return VT_E_NOMEM;
    }
    vt_arena_init(&r.interface->arena, MEMORY_MAX);
    if (text.len > 0 && text.len <= VT_TOKENS_TEXT_MAX) {
        text.ptr = vt_arena_dup(&r.interface->arena, text.ptr, text.len);
    }
    r.interface->text = text;
    status = text.len > 0 && text.ptr == NULL
                 ? VT_E_NOMEM
                 : vt_tokens_parse(text, &tokens, &root, err);
    if (status == VT_OK && !read_interface(&r, root)) {
        status = r.has_no_memory ? VT_E_NOMEM : VT_E_INVALID;
    }
    vt_buf_fini(&tokens);
    if (status != VT_OK) {
        vt_interface_free(r.interface);
        return status;
    }
    *out = r.interface;
    return VT_OK;
}

void vt_interface_free(struct vt_interface *interface)
{
    if (interface != NULL) {
        vt_arena_fini(&interface->arena);
        vt_free(interface);
    }
}

const struct vt_declaration *vt_declaration_find(
    const struct vt_declarations *list, struct vt_view name)
{
    for (uint32_t i = 0; i < list->count; i++) {
        if (vt_view_eq(list->items[i].name, name)) {
            return &list->items[i];
        }
    }
    return NULL;
}

const struct vt_typed_name *vt_member_find(const struct vt_declaration *d,
                                           struct vt_view name)
{
    for (uint32_t i = 0; i < d->count; i++) {
        if (vt_view_eq(d->members[i].name, name)) {
            return &d->members[i];
        }
    }
    return NULL;
}

const struct vt_declaration *vt_storage_find_index(
    const struct vt_declaration *storage, struct vt_view name)
{
    const size_t start = storage->name.len + 1;

    for (uint32_t i = 0; i < storage->index_count; i++) {
        const struct vt_view whole = storage->indexes[i].name;

        if (vt_view_eq(vt_view_of(whole.ptr + start, whole.len - start),
                       name)) {
            return &storage->indexes[i];
        }
    }
    return NULL;
}
