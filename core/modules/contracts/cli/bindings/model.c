/* SPDX-License-Identifier: Apache-2.0
 *
 * model.c - describes an interface as the JSON that the templates read.
 */
#include "base/bytes.h"
#include "base/map.h"
#include "base/status.h"
#include "base/text.h"
#include "base/utf8.h"
#include "cli/scoped.h"
#include "modules/contracts/cli/bindings/bindings.h"
#include "modules/contracts/cli/values.h"

#include <ctype.h>
#include <stdio.h>

#define NAME_BYTES_MAX 48u
#define TYPE_BYTES_MAX 64u
#define TYPES_MAX 256u
#define NESTING_MAX 8u /* of lists and optionals in one type */
#define HELP_BYTES_MAX 1024u

enum progress { UNSEEN, BEGUN, DONE };

struct model {
    const struct vt_interface *interface;
    /* The interface as JSON, because the parsed one has no help texts. */
    const struct vt_json *json;
    struct vt_json_maker m;
    struct vt_map *containers;
    enum progress records[TYPES_MAX];
    struct vt_err *err;
};

/* ---- names --------------------------------------------------------------- */

/* "ERC20Token" and "URLList" have two words each. */
static int begins_word(struct vt_view name, size_t i)
{
    if (i == 0 || name.ptr[i - 1] == '_') {
        return 1;
    }
    return isupper(name.ptr[i]) &&
           (!isupper(name.ptr[i - 1]) ||
            (i + 1 < name.len && islower(name.ptr[i + 1])));
}

/* Every spelling begins with a letter, and none ends with an underscore. The
 * templates rely on that for their own identifiers. */
static void put_spellings(struct model *model, struct vt_view name)
{
    char snake[2 * NAME_BYTES_MAX + 2] = "x";
    char upper[sizeof snake] = "X";
    char joined[sizeof snake] = "X";
    size_t len = 0;
    size_t joined_len = 0;

    for (size_t i = 0; i < name.len; i++) {
        const int c = name.ptr[i];

        if (c == '_') {
            continue;
        }
        if (len == 0 && isdigit(c)) {
            len = joined_len = 1;
        } else if (len > 0 && begins_word(name, i)) {
            snake[len] = upper[len] = '_';
            len++;
        }
        snake[len] = (char)tolower(c);
        upper[len++] = (char)toupper(c);
        joined[joined_len++] =
            (char)(begins_word(name, i) ? toupper(c) : tolower(c));
    }
    vt_json_put_view(&model->m, "name", name);
    vt_json_put_text(&model->m, "snake", snake);
    vt_json_put_text(&model->m, "upper", upper);
    vt_json_put_text(&model->m, "pascal", joined);
    joined[0] = snake[0];
    vt_json_put_text(&model->m, "camel", joined);
}

/* A label tells one thing from all others, and stands for it in errors. */
static void put_label(struct model *model, const char *what,
                      struct vt_view name)
{
    char label[2 * TYPE_BYTES_MAX];

    (void)snprintf(label, sizeof label, "the %s '%.*s'", what,
                   VT_VIEW_ARGS(name));
    vt_json_put_text(&model->m, "label", label);
}

/* Makes it one line, without characters that a compiler may take as its end. */
static void put_help(struct model *model, const struct vt_json *object)
{
    struct vt_view help =
        vt_text_trim(vt_view_str(vt_json_text_or(object, "help", "")));
    SCOPED_BUF line = VT_BUF_INIT(HELP_BYTES_MAX);

    while (help.len > 0 && line.failed == VT_OK) {
        size_t len;

        (void)vt_utf8_next(help, &len);
        if (vt_text_space(help) > 0 ||
            !vt_utf8_is_plain(vt_view_of(help.ptr, len))) {
            (void)vt_buf_put_u8(&line, ' ');
        } else {
            (void)vt_buf_put(&line, help.ptr, len);
        }
        help = vt_view_of(help.ptr + len, help.len - len);
    }
    if (line.len > 0) {
        vt_json_put_view(&model->m, "help", vt_text_trim(vt_buf_view(&line)));
    }
}

/* ---- types --------------------------------------------------------------- */

static const char *kind_name(enum vt_type_kind kind)
{
    static const char *const names[] = {
        [VT_TYPE_BOOL] = "bool",         [VT_TYPE_INT32] = "int32",
        [VT_TYPE_INT] = "int",           [VT_TYPE_AMOUNT] = "amount",
        [VT_TYPE_BIGINT] = "bigint",     [VT_TYPE_DECIMAL] = "decimal",
        [VT_TYPE_STRING] = "string",     [VT_TYPE_BYTES] = "bytes",
        [VT_TYPE_ADDRESS] = "address",   [VT_TYPE_ASSET] = "asset",
        [VT_TYPE_OPTIONAL] = "optional", [VT_TYPE_LIST] = "list",
        [VT_TYPE_RECORD] = "record",     [VT_TYPE_ENUM] = "enum"};

    return names[kind];
}

static void put_type(struct model *model, const char *key,
                     const struct vt_type *type)
{
    const struct vt_type *innermost = type;
    unsigned depth = 0;
    char digits[16];

    for (; innermost->item != NULL; innermost = innermost->item) {
        depth++;
    }
    if (depth > NESTING_MAX) {
        (void)vt_err_set(model->err, VT_E_INVALID,
                         "the type '%.*s' nests more than %u lists and "
                         "optionals; put some of them into a record",
                         VT_VIEW_ARGS(type->text), NESTING_MAX);
        return;
    }
    (void)snprintf(digits, sizeof digits, "%u", depth);
    vt_json_open_object(&model->m, key);
    put_label(model, "type", type->text);
    vt_json_put_text(&model->m, "kind", kind_name(type->kind));
    vt_json_put_bool(&model->m, kind_name(type->kind), 1);
    vt_json_put_view(&model->m, "text", type->text);
    vt_json_put_text(&model->m, "depth", digits);
    vt_json_put_bool(&model->m, "plain", innermost->declaration == NULL);
    if (type->item != NULL) {
        put_type(model, "item", type->item);
    } else if (type->declaration != NULL) {
        put_spellings(model, type->text);
    }
    vt_json_close(&model->m);
}

/* Adds each list and optional of this type, unless it is there already. */
static void put_containers(struct model *model, const struct vt_type *type)
{
    for (; type != NULL && type->item != NULL; type = type->item) {
        char key[TYPE_BYTES_MAX] = {0};
        void *seen = NULL;

        memcpy(key, type->text.ptr, type->text.len);
        if (vt_map_put(model->containers, key, model, &seen) != VT_OK) {
            (void)vt_err_set(model->err, VT_E_NOMEM, "out of memory");
        } else if (seen == NULL) {
            put_type(model, NULL, type);
        }
    }
}

static void put_containers_of(struct model *model,
                              const struct vt_declarations *list)
{
    for (uint32_t i = 0; i < list->count; i++) {
        const struct vt_declaration *d = &list->items[i];

        for (uint32_t n = 0; n < d->count; n++) {
            put_containers(model, d->members[n].type);
        }
        put_containers(model, d->result);
    }
}

/* ---- declarations -------------------------------------------------------- */

/* Opens the object of a declaration, which the caller closes. */
static void open_declaration(struct model *model, const char *what,
                             const struct vt_declarations *list, uint32_t index)
{
    const struct vt_declaration *d = &list->items[index];
    char text[2 * NAME_BYTES_MAX + 2];

    (void)snprintf(text, sizeof text, "%ss[%u]", what, index);
    vt_json_open_object(&model->m, NULL);
    put_label(model, what, d->name);
    put_spellings(model, d->name);
    put_help(model, vt_json_at(model->json, text));
    vt_json_put_bool(&model->m, "payable", (d->flags & VT_METHOD_PAYABLE) != 0);
    if (d->result != NULL) {
        put_type(model, "result", d->result);
    }
    vt_json_open_array(&model->m, "members");
    for (uint32_t i = 0; i < d->count; i++) {
        const struct vt_typed_name *member = &d->members[i];

        (void)snprintf(text, sizeof text, "%.*s.%.*s", VT_VIEW_ARGS(d->name),
                       VT_VIEW_ARGS(member->name));
        vt_json_open_object(&model->m, NULL);
        put_label(model, "name", vt_view_str(text));
        put_spellings(model, member->name);
        if (member->type != NULL) {
            put_type(model, "of", member->type);
        }
        vt_json_close(&model->m);
    }
    vt_json_close(&model->m);
}

static void put_enums(struct model *model)
{
    const struct vt_declarations *types = &model->interface->types;

    vt_json_open_array(&model->m, "enums");
    for (uint32_t i = 0; i < types->count; i++) {
        if ((types->items[i].flags & VT_DECLARATION_ENUM) == 0) {
            continue;
        }
        if (types->items[i].count == 0) {
            (void)vt_err_set(model->err, VT_E_INVALID,
                             "the enum '%.*s' has no values; give it one",
                             VT_VIEW_ARGS(types->items[i].name));
        }
        open_declaration(model, "type", types, i);
        vt_json_put_text(&model->m, "kind", "enum");
        vt_json_close(&model->m);
        model->records[i] = DONE;
    }
    vt_json_close(&model->m);
}

/* A record follows those that it contains, which is the order that C needs. */
static void put_record(struct model *model, uint32_t index)
{
    const struct vt_declarations *types = &model->interface->types;
    const struct vt_declaration *d = &types->items[index];

    if (model->records[index] == BEGUN) {
        (void)vt_err_set(model->err, VT_E_INVALID,
                         "the record '%.*s' contains itself, so it has no "
                         "values; make that field optional or a list",
                         VT_VIEW_ARGS(d->name));
    }
    if (model->records[index] != UNSEEN) {
        return;
    }
    model->records[index] = BEGUN;
    for (uint32_t i = 0; i < d->count; i++) {
        const struct vt_type *type = d->members[i].type;

        if (type->kind == VT_TYPE_RECORD) {
            put_record(model, (uint32_t)(type->declaration - types->items));
        }
    }
    model->records[index] = DONE;
    open_declaration(model, "type", types, index);
    vt_json_put_text(&model->m, "kind", "record");
    vt_json_close(&model->m);
}

static void put_structs(struct model *model)
{
    const struct vt_interface *interface = model->interface;

    vt_json_open_array(&model->m, "structs");
    for (uint32_t i = 0; i < interface->types.count; i++) {
        put_record(model, i);
    }
    for (uint32_t i = 0; i < interface->events.count; i++) {
        open_declaration(model, "event", &interface->events, i);
        vt_json_put_text(&model->m, "kind", "record");
        vt_json_put_bool(&model->m, "event", 1);
        vt_json_close(&model->m);
    }
    vt_json_close(&model->m);
    vt_json_put_bool(&model->m, "has_events", interface->events.count > 0);
}

/* Leaves out the methods that no client can call. */
static void put_methods(struct model *model, const char *key, uint32_t flags)
{
    const struct vt_declarations *methods = &model->interface->methods;

    vt_json_open_array(&model->m, key);
    for (uint32_t i = 0; i < methods->count; i++) {
        const struct vt_declaration *d = &methods->items[i];

        if ((d->flags & (VT_METHOD_VIEW | VT_METHOD_INTERNAL)) == flags &&
            !vt_view_eq(d->name, vt_view_str("init")) &&
            !vt_view_eq(d->name, vt_view_str("migrate"))) {
            open_declaration(model, "method", methods, i);
            vt_json_close(&model->m);
        }
    }
    vt_json_close(&model->m);
}

static void put_package(struct model *model, const char *package)
{
    static const char letters[] = "abcdefghijklmnopqrstuvwxyz"
                                  "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_";

    vt_json_open_array(&model->m, "package");
    for (const char *rest = package; *rest != '\0';) {
        const size_t len = strspn(rest, letters);

        if (!isalpha((uint8_t)*rest) ||
            (rest[len] != '\0' && (rest[len] != '.' || rest[len + 1] == 0))) {
            (void)vt_err_set(model->err, VT_E_INVALID,
                             "--package '%.60s': give names that begin with a "
                             "letter, with dots between them",
                             package);
            break;
        }
        vt_json_open_object(&model->m, NULL);
        vt_json_put_view(&model->m, "name", vt_view_of(rest, len));
        vt_json_close(&model->m);
        rest += len + (rest[len] == '.');
    }
    vt_json_close(&model->m);
}

vt_status vt_bindings_model(const struct vt_interface *interface,
                            const char *package, struct vt_json **out,
                            struct vt_err *err)
{
    static const uint8_t seed[16];
    struct model model = {
        .interface = interface,
        .containers = vt_map_new(TYPE_BYTES_MAX, interface->text.len, seed),
        .err = err};
    SCOPED_JSON json = NULL;
    vt_status status;

    if (model.containers == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "out of memory");
    }
    /* This parser refuses a help text with U+0000, which costs only comments.
     */
    (void)vt_json_parse(interface->text, interface->text.len, &json, NULL);
    model.json = json;
    err->code = VT_OK;
    vt_json_begin(&model.m);
    put_label(&model, "contract", interface->name);
    put_spellings(&model, interface->name);
    put_help(&model, json);
    put_package(&model, package);
    put_enums(&model);
    put_structs(&model);
    put_methods(&model, "calls", 0);
    put_methods(&model, "views", VT_METHOD_VIEW);
    vt_json_open_array(&model.m, "containers");
    put_containers_of(&model, &interface->types);
    put_containers_of(&model, &interface->methods);
    put_containers_of(&model, &interface->events);
    vt_json_close(&model.m);
    vt_map_free(model.containers);
    status = vt_json_end(&model.m, out);
    return status == VT_OK
               ? err->code
               : vt_err_set(err, status, "%s", vt_status_text(status));
}
