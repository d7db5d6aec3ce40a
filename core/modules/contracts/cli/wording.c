/* SPDX-License-Identifier: Apache-2.0
 *
 * wording.c - reads wording.ini and [customers], and adds them to an interface.
 */
#include "modules/contracts/cli/wording.h"

#include "base/bytes.h"
#include "base/status.h"
#include "base/text.h"
#include "base/typed.h"
#include "config/ini.h"
#include "modules/contracts/contracts.h"
#include "modules/contracts/value.h"

#include <string.h>

#define LANGUAGES 2u
#define MARK_SIZE (VT_SENTENCE_MAX + 64) /* a part of a sentence and a name */
#define MEMORY_MAX (32u << 20)

static const char *const languages[LANGUAGES] = {"en", "zh"};

/* What the files say about one declaration or member. */
struct note {
    struct note *next;
    const void *subject;
    const char *where; /* of its last sentence or `notify` */
    const char *sentence[LANGUAGES];
    const struct vt_typed_name *notify;
    struct vt_json *unit;
    int is_for_customers;
};

struct wording {
    struct vt_interface *interface;
    struct vt_arena arena;
    struct note *notes;
    int has_customers;
};

static struct note *find_note(const struct wording *w, const void *subject)
{
    struct note *note = w->notes;

    while (note != NULL && note->subject != subject) {
        note = note->next;
    }
    return note;
}

/* Returns NULL if memory has run out. */
static struct note *note_on(struct wording *w, const void *subject)
{
    struct note *note = find_note(w, subject);

    if (note == NULL) {
        note = vt_arena_alloc(&w->arena, sizeof *note);
        if (note != NULL) {
            *note = (struct note){.next = w->notes, .subject = subject};
            w->notes = note;
        }
    }
    return note;
}

static const char *keep(struct wording *w, struct vt_view text)
{
    char *copy = vt_arena_alloc(&w->arena, text.len + 1);

    if (copy != NULL) {
        memcpy(copy, text.ptr, text.len);
        copy[text.len] = '\0';
    }
    return copy;
}

static vt_status no_memory(struct vt_err *err)
{
    return vt_err_set(err, VT_E_NOMEM, "out of memory");
}

static vt_status set_twice(struct vt_err *err)
{
    return vt_err_set(err, VT_E_INVALID, "it is set twice; remove one line");
}

/* Finds one of the declarations that have all of `flags`, or lists them. */
static const struct vt_declaration *find_named(
    const struct vt_declarations *list, const char *noun, uint32_t flags,
    struct vt_view name, struct vt_err *err)
{
    const struct vt_declaration *found = vt_declaration_find(list, name);
    struct vt_buf names = VT_BUF_INIT(16384);

    if (found != NULL &&
        (found->flags & (flags | VT_DECLARATION_ENUM)) == flags) {
        return found;
    }
    for (uint32_t i = 0; i < list->count; i++) {
        if ((list->items[i].flags & (flags | VT_DECLARATION_ENUM)) == flags) {
            (void)vt_buf_printf(&names, "%s%.*s",
                                names.len > 0 ? ", " : "use one of ",
                                VT_QUOTE(list->items[i].name));
        }
    }
    (void)vt_err_set(err, VT_E_INVALID, "the contract has no %s '%.*s'; %s",
                     noun, VT_QUOTE(name),
                     names.len > 0 ? vt_buf_text(&names) : "remove it");
    vt_buf_fini(&names);
    return NULL;
}

/* ---- [customers] --------------------------------------------------------- */

static vt_status read_customers(void *ctx, const struct vt_config_row *row,
                                struct vt_err *err)
{
    struct wording *w = ctx;
    const int is_views = strcmp(row->key, "views") == 0;
    const char *list = row->value;
    const char *word;
    size_t len;

    if (strcmp(row->section, "customers") != 0) {
        return VT_OK;
    }
    if (!is_views && strcmp(row->key, "events") != 0) {
        return vt_err_set(
            err, VT_E_INVALID,
            "%s: unknown key '%.40s'; [customers] has views and events",
            row->where, row->name);
    }
    w->has_customers = 1;
    while ((len = vt_typed_word(&list, &word)) > 0) {
        const struct vt_declaration *d =
            is_views ? find_named(&w->interface->methods, "view",
                                  VT_METHOD_VIEW, vt_view_of(word, len), err)
                     : find_named(&w->interface->events, "event", 0,
                                  vt_view_of(word, len), err);
        struct note *note = d == NULL ? NULL : note_on(w, d);

        if (note == NULL) {
            return d == NULL ? vt_err_wrap(err, "%s: %s", row->where, row->key)
                             : no_memory(err);
        }
        note->is_for_customers = 1;
    }
    return VT_OK;
}

/* ---- sentences ----------------------------------------------------------- */

/* A path is a member's name, and then those of fields that are always there. */
static vt_status check_path(const struct vt_declaration *d, struct vt_view path,
                            struct vt_err *err)
{
    const uint8_t *dot = memchr(path.ptr, '.', path.len);
    const struct vt_view name =
        vt_view_of(path.ptr, dot == NULL ? path.len : (size_t)(dot - path.ptr));
    const struct vt_typed_name *member = vt_member_find(d, name);

    if (member == NULL) {
        return (d->flags & VT_METHOD_PAYABLE) &&
                       vt_view_eq(path, vt_view_str(VT_SENTENCE_SENT))
                   ? VT_OK
                   : vt_wording_no_member(d, name, err);
    }
    if (dot == NULL) {
        return VT_OK;
    }
    return member->type->kind == VT_TYPE_RECORD
               ? check_path(member->type->declaration,
                            vt_view_of(dot + 1, path.len - name.len - 1), err)
               : vt_err_set(err, VT_E_INVALID,
                            "%.*s has the type %.*s; name it as a whole",
                            VT_QUOTE(name), VT_QUOTE(member->type->text));
}

static vt_status check_marks(const struct vt_declaration *d, const char *text,
                             struct vt_err *err)
{
    int is_in_clause = 0;
    int has_placeholder = 0;

    for (; *(text += strcspn(text, "{}[]")) != '\0'; text++) {
        const struct vt_view path =
            vt_view_of(text + 1, strcspn(text + 1, "{}"));

        if (*text == '[' && !is_in_clause) {
            is_in_clause = 1;
            has_placeholder = 0;
        } else if (*text == ']' && is_in_clause && has_placeholder) {
            is_in_clause = 0;
        } else if (*text != '{' || text[1 + path.len] != '}') {
            break;
        } else if (check_path(d, path, err) != VT_OK) {
            (void)vt_err_wrap(err, "unknown placeholder");
            return VT_E_INVALID;
        } else {
            has_placeholder = 1;
            text += path.len + 1;
        }
    }
    return *text == '\0' && !is_in_clause
               ? VT_OK
               : vt_err_set(err, VT_E_INVALID,
                            "a brace or a bracket is out of place; write a "
                            "value as {NAME}, "
                            "and words that need one as [words {NAME}]");
}

/* Returns 1, with the start of its placeholder in `mark`, if the text lacks a
 * member. `mark` has `len` bytes of that already. */
static int find_missing(const struct vt_declaration *d, const char *text,
                        char mark[MARK_SIZE], size_t len)
{
    for (uint32_t i = 0; i < d->count; i++) {
        const struct vt_typed_name *member = &d->members[i];
        const size_t end = len + member->name.len;

        memcpy(mark + len, member->name.ptr, member->name.len);
        memcpy(mark + end, "}", 2);
        if (strstr(text, mark) != NULL) {
            continue;
        }
        mark[end] = '.';
        if (member->type->kind != VT_TYPE_RECORD ||
            strstr(text, mark) == NULL) {
            mark[end] = '\0';
            return 1;
        }
        if (find_missing(member->type->declaration, text, mark, end + 1)) {
            return 1;
        }
    }
    return 0;
}

/* People sign a method's sentence, so it must tell all that they send. */
vt_status vt_sentence_check(const struct vt_declaration *d, int is_method,
                            const char *text, struct vt_err *err)
{
    const struct vt_view whole = vt_view_str(text);
    char mark[MARK_SIZE] = "{";
    const char *missing = NULL;

    if (whole.len == 0 || whole.len > VT_SENTENCE_MAX ||
        !vt_wording_is_plain(whole)) {
        return vt_err_set(err, VT_E_INVALID,
                          "write one line of 1 to %u bytes, without tabs, "
                          "invisible characters or changes of direction",
                          VT_SENTENCE_MAX);
    }
    if (check_marks(d, text, err) != VT_OK) {
        return VT_E_INVALID;
    }
    if (is_method && find_missing(d, text, mark, 1)) {
        missing = mark + 1;
    } else if ((d->flags & VT_METHOD_PAYABLE) &&
               strstr(text, "{" VT_SENTENCE_SENT "}") == NULL) {
        missing = VT_SENTENCE_SENT;
    }
    return missing == NULL
               ? VT_OK
               : vt_err_set(err, VT_E_INVALID,
                            "the sentence leaves out {%.100s}; add it, and put "
                            "quotes around a sentence that has ; or #",
                            missing);
}

static vt_status read_sentence(struct wording *w,
                               const struct vt_declaration *d, int is_method,
                               const struct vt_config_row *row,
                               struct vt_err *err)
{
    struct note *note = note_on(w, d);
    const char **text =
        note == NULL ? NULL
                     : &note->sentence[strcmp(row->key, languages[0]) != 0];

    if (text == NULL || *text != NULL) {
        return text == NULL ? no_memory(err) : set_twice(err);
    }
    /* `value` would lose the quotes around words between commas. */
    *text = keep(w, vt_text_trim(vt_text_unquote(vt_view_str(row->quoted))));
    note->where = keep(w, vt_view_str(row->where));
    return *text == NULL || note->where == NULL
               ? no_memory(err)
               : vt_sentence_check(d, is_method, *text, err);
}

/* ---- units and notices --------------------------------------------------- */

static vt_status read_notify(struct wording *w, const struct vt_declaration *d,
                             const struct vt_config_row *row,
                             struct vt_err *err)
{
    struct note *note = note_on(w, d);

    if (note == NULL || note->notify != NULL) {
        return note == NULL ? no_memory(err) : set_twice(err);
    }
    note->notify = vt_member_find(d, vt_view_str(row->value));
    note->where = keep(w, vt_view_str(row->where));
    if (note->notify == NULL) {
        return vt_wording_no_member(d, vt_view_str(row->value), err);
    }
    if (vt_type_required(note->notify->type)->kind != VT_TYPE_ADDRESS) {
        return vt_err_set(
            err, VT_E_INVALID,
            "%s has the type %.*s; name a field that holds an address",
            row->value, VT_QUOTE(note->notify->type->text));
    }
    return note->where == NULL ? no_memory(err) : VT_OK;
}

static vt_status read_unit(struct wording *w, const struct vt_declaration *d,
                           struct vt_view name, const char *text,
                           struct vt_err *err)
{
    const struct vt_typed_name *member = vt_member_find(d, name);
    struct note *note = member == NULL ? NULL : note_on(w, member);
    const struct vt_declaration *view = NULL;
    vt_status status;

    if (note == NULL) {
        return member == NULL ? vt_wording_no_member(d, name, err)
                              : no_memory(err);
    }
    if (note->unit != NULL) {
        return set_twice(err);
    }
    status =
        vt_unit_parse(w->interface, d, member, text, &note->unit, &view, err);
    if (status != VT_OK || view == NULL || !w->has_customers) {
        return status;
    }
    note = find_note(w, view);
    return note != NULL && note->is_for_customers
               ? VT_OK
               : vt_err_set(err, VT_E_INVALID,
                            "a customer's wallet may not ask %.*s; add it to "
                            "`views` under [customers] in contract.ini",
                            VT_QUOTE(view->name));
}

/* ---- rows ---------------------------------------------------------------- */

enum section { METHOD, EVENT, TYPE, SECTIONS };

static const struct {
    const char *prefix, *noun, *keys;
    const char *list, *members; /* in the interface */
} sections[SECTIONS] = {
    {"method.", "method", "en, zh and unit.PARAMETER", "methods", "params"},
    {"event.", "event", "en, zh, notify and unit.FIELD", "events", "fields"},
    {"type.", "record", "unit.FIELD", "types", "fields"}};

static const struct vt_declarations *list_of(const struct wording *w,
                                             enum section s)
{
    return s == METHOD  ? &w->interface->methods
           : s == EVENT ? &w->interface->events
                        : &w->interface->types;
}

static vt_status read_key(struct wording *w, enum section s,
                          const struct vt_declaration *d,
                          const struct vt_config_row *row, struct vt_err *err)
{
    static const char unit[] = "unit.";

    if (strncmp(row->key, unit, strlen(unit)) == 0) {
        return read_unit(w, d, vt_view_str(row->name + strlen(unit)),
                         row->value, err);
    }
    if (s != TYPE && (strcmp(row->key, languages[0]) == 0 ||
                      strcmp(row->key, languages[1]) == 0)) {
        return read_sentence(w, d, s == METHOD, row, err);
    }
    return s == EVENT && strcmp(row->key, "notify") == 0
               ? read_notify(w, d, row, err)
               : vt_err_set(err, VT_E_INVALID, "unknown key; [%sNAME] has %s",
                            sections[s].prefix, sections[s].keys);
}

static vt_status read_row(void *ctx, const struct vt_config_row *row,
                          struct vt_err *err)
{
    for (enum section s = METHOD; s < SECTIONS; s++) {
        const size_t len = strlen(sections[s].prefix);
        const struct vt_declaration *d;

        if (strncmp(row->section, sections[s].prefix, len) != 0) {
            continue;
        }
        d = find_named(list_of(ctx, s), sections[s].noun, 0,
                       vt_text_trim(vt_view_str(row->section + len)), err);
        if (d == NULL) {
            return vt_err_wrap(err, "%s", row->where);
        }
        return read_key(ctx, s, d, row, err) == VT_OK
                   ? VT_OK
                   : vt_err_wrap(err, "%s: %.60s", row->where, row->name);
    }
    return vt_err_set(err, VT_E_INVALID,
                      "%s: unknown section [%.60s]; use [method.NAME], "
                      "[event.NAME] or [type.NAME]",
                      row->where, row->section);
}

static vt_status check_languages(const struct wording *w, struct vt_err *err)
{
    for (const struct note *note = w->notes; note != NULL; note = note->next) {
        for (size_t i = 0; note->where != NULL && i < LANGUAGES; i++) {
            if (note->sentence[i] == NULL) {
                return vt_err_set(err, VT_E_INVALID,
                                  "%s: this section needs a sentence in both "
                                  "languages; add `%s = ...`",
                                  note->where, languages[i]);
            }
        }
    }
    return VT_OK;
}

/* ---- the new interface --------------------------------------------------- */

static void put_note(struct vt_json_maker *m, const struct note *note)
{
    if (note == NULL) {
        return;
    }
    if (note->is_for_customers) {
        vt_json_put_bool(m, "customers", 1);
    }
    if (note->sentence[0] != NULL) {
        vt_json_open_object(m, "sentence");
        for (size_t i = 0; i < LANGUAGES; i++) {
            vt_json_put_text(m, languages[i], note->sentence[i]);
        }
        vt_json_close(m);
    }
    if (note->notify != NULL) {
        vt_json_put_view(m, "notify", note->notify->name);
    }
    if (note->unit != NULL) {
        vt_json_put(m, "unit", note->unit);
    }
}

/* A member that is put again keeps its place, so that an interface without
 * wording keeps its bytes. */
static void put_section(struct vt_json_maker *m, const struct wording *w,
                        enum section s, const struct vt_json *interface)
{
    const struct vt_json *list = vt_json_at(interface, sections[s].list);

    if (list == NULL) {
        return;
    }
    vt_json_open_array(m, sections[s].list);
    for (uint32_t i = 0; i < list_of(w, s)->count; i++) {
        const struct vt_declaration *d = &list_of(w, s)->items[i];
        const struct vt_json *members =
            vt_json_at(vt_json_item(list, i), sections[s].members);

        vt_json_open_object(m, NULL);
        vt_json_put_members(m, vt_json_item(list, i));
        if (members != NULL) {
            vt_json_open_array(m, sections[s].members);
            for (uint32_t n = 0; n < d->count; n++) {
                vt_json_open_object(m, NULL);
                vt_json_put_members(m, vt_json_item(members, n));
                put_note(m, find_note(w, &d->members[n]));
                vt_json_close(m);
            }
            vt_json_close(m);
        }
        put_note(m, find_note(w, d));
        vt_json_close(m);
    }
    vt_json_close(m);
}

static vt_status read_files(struct wording *w, struct vt_view settings,
                            struct vt_view wording, struct vt_err *err)
{
    vt_status status = VT_OK;

    if (settings.len > 0) {
        status = vt_ini_scan("contract.ini", settings, read_customers, w, err);
    }
    if (status == VT_OK && wording.len > 0) {
        status = vt_ini_scan("wording.ini", wording, read_row, w, err);
    }
    return status == VT_OK ? check_languages(w, err) : status;
}

static vt_status write_interface(const struct wording *w, const char *name,
                                 const struct vt_json *interface,
                                 struct vt_json **out, struct vt_err *err)
{
    struct vt_buf text = VT_BUF_INIT(VT_INTERFACE_MAX);
    struct vt_json_maker m;

    vt_json_begin(&m);
    vt_json_put_members(&m, interface);
    for (enum section s = METHOD; s < SECTIONS; s++) {
        put_section(&m, w, s, interface);
    }
    if (vt_json_end(&m, out) != VT_OK) {
        return no_memory(err);
    }
    if (w->notes != NULL && vt_json_print(*out, 0, &text) != VT_OK) {
        vt_json_free(*out);
        *out = NULL;
        (void)vt_err_set(err, VT_E_LIMIT,
                         "%s: with its wording, the interface exceeds %u "
                         "bytes; shorten the sentences or the help texts",
                         name, VT_INTERFACE_MAX);
    }
    vt_buf_fini(&text);
    return *out == NULL ? VT_E_LIMIT : VT_OK;
}

vt_status vt_wording_apply(struct vt_view settings, struct vt_view wording,
                           const struct vt_json *interface,
                           struct vt_json **out, struct vt_err *err)
{
    struct vt_buf text = VT_BUF_INIT(VT_TOKENS_TEXT_MAX);
    struct wording w = {0};
    vt_status status =
        vt_json_print(interface, 0, &text) == VT_OK
            ? vt_interface_parse(vt_buf_view(&text), &w.interface, err)
            : no_memory(err);

    *out = NULL;
    vt_arena_init(&w.arena, MEMORY_MAX);
    if (status == VT_OK) {
        status = read_files(&w, settings, wording, err);
    }
    if (status == VT_OK) {
        status = write_interface(
            &w, wording.len > 0 ? "wording.ini" : "contract.ini", interface,
            out, err);
    }
    for (const struct note *note = w.notes; note != NULL; note = note->next) {
        vt_json_free(note->unit);
    }
    vt_arena_fini(&w.arena);
    vt_interface_free(w.interface);
    vt_buf_fini(&text);
    return status;
}
