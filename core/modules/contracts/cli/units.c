/* SPDX-License-Identifier: Apache-2.0
 *
 * units.c - reads a unit of wording.ini, and checks it against the interface.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "base/text.h"
#include "base/utf8.h"
#include "modules/contracts/cli/wording.h"
#include "modules/contracts/value.h"

#include <string.h>
#include <strings.h>

#define UNIT_MAX 256u
#define LABEL_MAX 48u
#define WIDE (1u << VT_TYPE_INT | 1u << VT_TYPE_BIGINT)
#define NUMBERS (WIDE | 1u << VT_TYPE_INT32)
#define AMOUNTS (NUMBERS | 1u << VT_TYPE_AMOUNT)

struct unit_reader {
    const struct vt_interface *interface;
    const struct vt_declaration *owner, *view;
    const char *rest;
    struct vt_json_maker m;
    struct vt_err *err;
};

static vt_status read_sent(struct unit_reader *r);
static vt_status read_asset(struct unit_reader *r);
static vt_status read_labels(struct unit_reader *r);

static const struct unit {
    const char *words, *kind;
    uint32_t types; /* a bit for each enum vt_type_kind */
    uint32_t ms;    /* of one step of a duration */
    vt_status (*read)(struct unit_reader *r);
} units[] = {{"token", "token", AMOUNTS, 0, NULL},
             {"sent asset", "sent", AMOUNTS, 0, read_sent},
             {"asset", "asset", AMOUNTS, 0, read_asset},
             {"basis points", "basis_points", NUMBERS, 0, NULL},
             {"milliseconds", "duration", NUMBERS, 1, NULL},
             {"seconds", "duration", NUMBERS, 1000, NULL},
             {"minutes", "duration", NUMBERS, 60000, NULL},
             {"hours", "duration", NUMBERS, 3600000, NULL},
             {"days", "duration", NUMBERS, 86400000, NULL},
             {"time", "time", WIDE, 0, NULL},
             {"count", "count", AMOUNTS, 0, read_labels}};

/* Wallets drop wording with a format character, so a build must refuse those
 * that editors and copying bring along. */
int vt_wording_is_plain(struct vt_view text)
{
    size_t len = 0;

    for (size_t at = 0; at < text.len; at += len) {
        const uint32_t c =
            vt_utf8_next(vt_view_of(text.ptr + at, text.len - at), &len);

        if (c == 0xad || c == 0x61c || c == 0xfeff ||
            (c >= 0x200b && c <= 0x200f) || (c >= 0x2060 && c <= 0x206f)) {
            return 0;
        }
    }
    return vt_utf8_is_plain(text);
}

vt_status vt_wording_no_member(const struct vt_declaration *owner,
                               struct vt_view name, struct vt_err *err)
{
    struct vt_buf names = VT_BUF_INIT(4096);

    for (uint32_t i = 0; i < owner->count; i++) {
        (void)vt_buf_printf(&names, "%s%.*s", i > 0 ? ", " : "",
                            VT_QUOTE(owner->members[i].name));
    }
    (void)vt_err_set(
        err, VT_E_INVALID, "%.*s has no parameter or field '%.*s'; %s%s",
        VT_QUOTE(owner->name), VT_QUOTE(name),
        owner->count > 0 ? "use one of " : "remove it", vt_buf_text(&names));
    vt_buf_fini(&names);
    return VT_E_INVALID;
}

/* ---- words --------------------------------------------------------------- */

static int take(struct unit_reader *r, char mark)
{
    r->rest += strspn(r->rest, " \t");
    if (*r->rest != mark) {
        return 0;
    }
    r->rest += mark != '\0';
    return 1;
}

static struct vt_view take_name(struct unit_reader *r)
{
    const char *start = r->rest + strspn(r->rest, " \t");

    r->rest = start + strcspn(start, " \t().,");
    return vt_view_of(start, (size_t)(r->rest - start));
}

/* Takes the words of a unit in any letter case, with spaces, hyphens or
 * underscores between them. */
static int take_words(struct unit_reader *r, const char *words)
{
    const char *at = r->rest;

    while (*words != '\0') {
        const size_t len = strcspn(words, " ");

        at += at == r->rest ? 0 : strspn(at, " \t-_");
        if (strncasecmp(at, words, len) != 0) {
            return 0;
        }
        at += len;
        words += len + (words[len] == ' ');
    }
    if (*at != '\0' && *at != ' ' && *at != '\t') {
        return 0;
    }
    r->rest = at;
    return 1;
}

/* ---- assets -------------------------------------------------------------- */

static vt_status read_sent(struct unit_reader *r)
{
    return r->owner->flags & VT_METHOD_PAYABLE
               ? VT_OK
               : vt_err_set(r->err, VT_E_INVALID,
                            "nothing is sent with %.*s, which is not a payable "
                            "method; write `token` or `asset NAME`",
                            VT_QUOTE(r->owner->name));
}

static vt_status refuse_call(const struct unit_reader *r)
{
    return vt_err_set(r->err, VT_E_INVALID,
                      "%.*s takes %u arguments; between the parentheses, name "
                      "as many parameters or fields of %.*s, of the same types",
                      VT_QUOTE(r->view->name), r->view->count,
                      VT_QUOTE(r->owner->name));
}

static vt_status read_call(struct unit_reader *r, struct vt_view name)
{
    r->view = vt_declaration_find(&r->interface->methods, name);
    if (r->view == NULL || r->view->result == NULL ||
        (r->view->flags & (VT_METHOD_VIEW | VT_METHOD_INTERNAL)) !=
            VT_METHOD_VIEW) {
        return vt_err_set(r->err, VT_E_INVALID,
                          "the contract has no view '%.*s' with a result; name "
                          "one that returns the asset",
                          VT_QUOTE(name));
    }
    vt_json_put_view(&r->m, "view", name);
    vt_json_open_array(&r->m, "args");
    for (uint32_t i = 0; i < r->view->count; i++) {
        const int has_comma = i == 0 || take(r, ',');
        const struct vt_view argument = take_name(r);
        const struct vt_typed_name *member = vt_member_find(r->owner, argument);

        if (member == NULL && argument.len > 0) {
            return vt_wording_no_member(r->owner, argument, r->err);
        }
        if (member == NULL || !has_comma ||
            !vt_view_eq(member->type->text, r->view->members[i].type->text)) {
            return refuse_call(r);
        }
        vt_json_put_view(&r->m, NULL, argument);
    }
    vt_json_close(&r->m);
    return take(r, ')') ? VT_OK : refuse_call(r);
}

/* Adds a step to the path, and gives the type at its end. */
static vt_status step_into(struct unit_reader *r,
                           const struct vt_declaration *record,
                           struct vt_view name, const struct vt_type **type)
{
    const struct vt_typed_name *member = vt_member_find(record, name);

    if (member == NULL) {
        return vt_wording_no_member(record, name, r->err);
    }
    vt_json_put_view(&r->m, NULL, name);
    *type = vt_type_required(member->type);
    return VT_OK;
}

/* NAME or VIEW(NAME, ...), followed by any number of .FIELD. */
static vt_status read_asset(struct unit_reader *r)
{
    const struct vt_view name = take_name(r);
    const struct vt_type *type = &vt_plain_types[VT_TYPE_ASSET];
    vt_status status = take(r, '(') ? read_call(r, name) : VT_OK;

    if (name.len == 0) {
        return vt_err_set(r->err, VT_E_INVALID,
                          "say which asset: `asset currency` for a parameter "
                          "or field, or `asset lot(id).currency` for a view");
    }
    vt_json_open_array(&r->m, "path");
    if (status == VT_OK && r->view != NULL) {
        type = vt_type_required(r->view->result);
    } else if (status == VT_OK) {
        status = step_into(r, r->owner, name, &type);
    }
    while (status == VT_OK && type->kind == VT_TYPE_RECORD && take(r, '.')) {
        status = step_into(r, type->declaration, take_name(r), &type);
    }
    vt_json_close(&r->m);
    return status != VT_OK || type->kind == VT_TYPE_ASSET
               ? status
               : vt_err_set(r->err, VT_E_INVALID,
                            "'%.*s' leads to the type %.*s; name a value of "
                            "the type asset",
                            VT_QUOTE(name), VT_QUOTE(type->text));
}

/* ---- counts -------------------------------------------------------------- */

static vt_status read_labels(struct unit_reader *r)
{
    static const char *const languages[] = {"en", "zh"};

    for (size_t i = 0; i < 2; i++) {
        const size_t len = strcspn(r->rest, ",");
        const struct vt_view label = vt_text_unquote(vt_view_of(r->rest, len));

        if (label.len == 0 || label.len > LABEL_MAX ||
            !vt_wording_is_plain(label)) {
            return vt_err_set(r->err, VT_E_INVALID,
                              "a count needs an English and a Chinese label of "
                              "up to %u bytes, as in `count seat(s), 座`",
                              LABEL_MAX);
        }
        vt_json_put_view(&r->m, languages[i], label);
        r->rest += len + (i == 0 && r->rest[len] == ',');
    }
    return VT_OK;
}

/* ---- the whole unit ------------------------------------------------------ */

static vt_status read_unit(struct unit_reader *r, const struct unit *unit,
                           const struct vt_typed_name *member)
{
    const struct vt_type *type = member->type;
    vt_status status;

    while (type->item != NULL) {
        type = type->item;
    }
    if ((unit->types & 1u << type->kind) == 0) {
        return vt_err_set(r->err, VT_E_INVALID,
                          "`%s` does not fit %.*s, which has the type %.*s; %s",
                          unit->words, VT_QUOTE(member->name),
                          VT_QUOTE(member->type->text),
                          type->kind == VT_TYPE_RECORD
                              ? "give its fields units under [type.NAME]"
                          : unit->types == WIDE ? "use it for int or bigint"
                          : unit->types == NUMBERS
                              ? "use it for int32, int or bigint"
                              : "use it for amount, int32, int or bigint");
    }
    vt_json_put_text(&r->m, "kind", unit->kind);
    if (unit->ms > 0) {
        vt_json_put_u64(&r->m, "ms", unit->ms);
    }
    status = unit->read == NULL ? VT_OK : unit->read(r);
    return status != VT_OK || take(r, '\0')
               ? status
               : vt_err_set(r->err, VT_E_INVALID,
                            "'%.40s' follows the unit; remove it", r->rest);
}

vt_status vt_unit_parse(const struct vt_interface *interface,
                        const struct vt_declaration *owner,
                        const struct vt_typed_name *member, const char *text,
                        struct vt_json **out,
                        const struct vt_declaration **view, struct vt_err *err)
{
    char folded[UNIT_MAX];
    struct unit_reader r = {
        .interface = interface, .owner = owner, .rest = folded, .err = err};
    const int fits = vt_text_fold(vt_view_str(text), folded, sizeof folded);

    for (size_t i = 0; fits && i < sizeof units / sizeof *units; i++) {
        if (take_words(&r, units[i].words)) {
            vt_status status;

            vt_json_begin(&r.m);
            status = read_unit(&r, &units[i], member);
            r.m.failed = status != VT_OK ? status : r.m.failed;
            *view = r.view;
            return vt_json_end(&r.m, out);
        }
    }
    return vt_err_set(
        err, VT_E_INVALID,
        "unknown unit '%.40s'; use token, sent asset, asset NAME, "
        "basis points, milliseconds, seconds, minutes, hours, "
        "days, time or count LABELS",
        text);
}
