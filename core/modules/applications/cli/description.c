/* SPDX-License-Identifier: Apache-2.0
 *
 * description.c - reads and checks a description. Only its names reach the
 * generated source, and they are restricted to letters and digits.
 */
#include "modules/applications/cli/description.h"

#include "base/bytes.h"
#include "base/status.h"
#include "base/utf8.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#define LABEL_MAX 200u
#define CHOICES_MAX                                                            \
    256u /* in all; more could overfill a contract's interface */
#define ITEMS_MAX VT_DESCRIPTION_LIST_MAX

static const struct vt_described_type types[] = {
    {"text", "string", "checkText", {"\"First\"", "\"Second\""}},
    {"integer", "int", NULL, {"7", "42"}},
    {"decimal", "decimal", NULL, {"\"12.50\"", "\"0.75\""}},
    {"boolean", "bool", NULL, {"true", "false"}},
    {"address", "address", NULL, {"\"carol\"", "\"dave\""}},
    {"date", "string", "checkDate", {"\"2027-01-15\"", "\"2028-02-29\""}},
    {"choice", NULL, NULL, {NULL, NULL}}};

/* Whether a list such as "a, b" has this word. */
static int is_among(const char *word, const char *list)
{
    while (*list != '\0') {
        const size_t len = strcspn(list, ",");

        if (len == strlen(word) && strncmp(list, word, len) == 0) {
            return 1;
        }
        list += len + strspn(list + len, ", ");
    }
    return 0;
}

static vt_status check_keys(const struct vt_json *object, const char *known,
                            struct vt_err *err)
{
    if (!vt_json_is_object(object)) {
        return vt_err_set(err, VT_E_INVALID, "write an object with the keys %s",
                          known);
    }
    for (size_t i = 0; i < vt_json_count(object); i++) {
        const char *key = "";

        (void)vt_json_member(object, i, &key);
        if (!is_among(key, known)) {
            return vt_err_set(err, VT_E_INVALID,
                              "unknown key '%.40s'; there are %s", key, known);
        }
    }
    return VT_OK;
}

static int is_label_text(const struct vt_json *json)
{
    const char *text = vt_json_text_or(json, "", "");

    return text[0] != '\0' && strlen(text) <= LABEL_MAX &&
           vt_utf8_is_plain(vt_view_str(text));
}

static vt_status check_label(const struct vt_json *object, const char *key,
                             struct vt_err *err)
{
    const struct vt_json *label = vt_json_at(object, key);

    if (vt_json_is_null(label) || is_label_text(label) ||
        (vt_json_count(label) == 2 && is_label_text(vt_json_at(label, "en")) &&
         is_label_text(vt_json_at(label, "zh")))) {
        return VT_OK;
    }
    return vt_err_set(err, VT_E_INVALID,
                      "%s: write one line of 1 to %u bytes, or an object with "
                      "such a line for each of en and zh",
                      key, LABEL_MAX);
}

static vt_status add_name(const char *text, struct vt_described_names *names,
                          struct vt_err *err)
{
    static const char reserved[] =
        "null, constructor, hasOwnProperty, "
        "isPrototypeOf, propertyIsEnumerable, toJSON, toLocaleString, "
        "toString, valueOf";
    static const char letters[] = "abcdefghijklmnopqrstuvwxyz"
                                  "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
    struct vt_described_name *name = &names->at[names->count];
    const size_t len = strlen(text);

    if (text[0] < 'a' || text[0] > 'z' || len > VT_DESCRIPTION_NAME_MAX ||
        strspn(text, letters) != len) {
        return vt_err_set(err, VT_E_INVALID,
                          "the name '%.40s' must start with a-z and have up to "
                          "%u letters and digits, as in bestBefore; put other "
                          "text into the label",
                          text, VT_DESCRIPTION_NAME_MAX);
    }
    if (is_among(text, reserved)) {
        return vt_err_set(err, VT_E_INVALID,
                          "the name '%s' is reserved; choose another", text);
    }
    for (size_t i = 0; i < names->count; i++) {
        if (strcmp(names->at[i].text, text) == 0) {
            return vt_err_set(err, VT_E_INVALID,
                              "the name '%s' is used twice; choose another",
                              text);
        }
    }
    name->text = text;
    memcpy(name->capital, text, len + 1);
    name->capital[0] = (char)toupper((unsigned char)text[0]);
    names->count++;
    return VT_OK;
}

/* An item is an object with these keys, or only its name. */
static vt_status read_name(const struct vt_json *item, const char *keys,
                           struct vt_described_names *out, struct vt_err *err)
{
    const char *text = vt_json_text_or(item, "", NULL);

    if (text == NULL && (check_keys(item, keys, err) != VT_OK ||
                         check_label(item, "label", err) != VT_OK ||
                         vt_json_get_text(item, "name", &text, err) != VT_OK)) {
        return VT_E_INVALID;
    }
    return add_name(text, out, err);
}

static vt_status read_names(const struct vt_json *object, const char *key,
                            size_t max, const char *keys,
                            struct vt_described_names *out, struct vt_err *err)
{
    const struct vt_json *list = vt_json_at(object, key);
    const size_t count = vt_json_count(list);

    if (!vt_json_is_array(list) || count == 0 || count > max) {
        return vt_err_set(err, VT_E_INVALID,
                          "%s: write a list of 1 to %zu items", key, max);
    }
    for (size_t i = 0; i < count; i++) {
        if (read_name(vt_json_item(list, i), keys, out, err) != VT_OK) {
            return vt_err_wrap(err, "%s[%zu]", key, i);
        }
    }
    return VT_OK;
}

/* Returns 0 for an unknown name. */
static uint32_t rule_bit(const struct vt_described_names *roles,
                         const char *name)
{
    static const char *const built_in[] = {"anyone", "owner", "creator"};

    for (size_t i = 0; i < sizeof built_in / sizeof *built_in; i++) {
        if (strcmp(name, built_in[i]) == 0) {
            return VT_RULE_ANYONE << i;
        }
    }
    for (size_t i = 0; i < roles->count; i++) {
        if (strcmp(name, roles->at[i].text) == 0) {
            return 1u << i;
        }
    }
    return 0;
}

/* Leaves *rule as it is if the key is absent. */
static vt_status read_rule(const struct vt_description *d,
                           const struct vt_json *object, const char *key,
                           uint32_t *rule, struct vt_err *err)
{
    const struct vt_json *list = vt_json_at(object, key);

    if (vt_json_is_null(list)) {
        return VT_OK;
    }
    if (vt_json_get_array(object, key, &list, err) != VT_OK) {
        return VT_E_INVALID;
    }
    *rule = 0;
    for (size_t i = 0; i < vt_json_count(list); i++) {
        const char *name = vt_json_text_or(vt_json_item(list, i), "", "");
        const uint32_t bit = rule_bit(&d->roles, name);

        if (bit == 0) {
            return vt_err_set(err, VT_E_INVALID,
                              "%s[%zu]: '%.40s' is not anyone, owner, creator "
                              "or a name from roles",
                              key, i, name);
        }
        *rule |= bit;
    }
    return VT_OK;
}

static vt_status read_field(const struct vt_description *d,
                            const struct vt_json *json,
                            struct vt_described_field *out, struct vt_err *err)
{
    const char *type = vt_json_text_or(json, "type", "");

    for (size_t i = 0; i < sizeof types / sizeof *types; i++) {
        out->type = strcmp(type, types[i].name) == 0 ? &types[i] : out->type;
    }
    if (out->type == NULL) {
        return vt_err_set(err, VT_E_INVALID,
                          "type: '%.40s' is not text, integer, decimal, "
                          "boolean, address, date or choice",
                          type);
    }
    if (out->type->abi != NULL &&
        vt_json_count(vt_json_at(json, "values")) > 0) {
        return vt_err_set(err, VT_E_INVALID,
                          "values: only the type choice has them");
    }
    if ((out->type->abi == NULL &&
         read_names(json, "values", ITEMS_MAX, "name, label", &out->choices,
                    err) != VT_OK) ||
        (vt_json_at(json, "optional") != NULL &&
         vt_json_get_bool(json, "optional", &out->is_optional, err) != VT_OK)) {
        return VT_E_INVALID;
    }
    return read_rule(d, json, "change", &out->change, err);
}

static vt_status read_record(const struct vt_description *d,
                             const struct vt_json *json,
                             struct vt_described_record *out,
                             struct vt_err *err)
{
    const struct vt_json *fields = vt_json_at(json, "fields");
    uint32_t change = VT_RULE_CREATOR;

    out->create = VT_RULE_ANYONE;
    if (read_rule(d, json, "create", &out->create, err) != VT_OK ||
        read_rule(d, json, "change", &change, err) != VT_OK ||
        read_names(json, "fields", ITEMS_MAX,
                   "name, label, type, values, optional, change",
                   &out->field_names, err) != VT_OK) {
        return VT_E_INVALID;
    }
    if (out->create == 0 || (out->create & VT_RULE_CREATOR) != 0) {
        return vt_err_set(err, VT_E_INVALID,
                          "create: list anyone, owner or names from roles");
    }
    for (size_t i = 0; i < out->field_names.count; i++) {
        out->fields[i].change = change;
        if (read_field(d, vt_json_item(fields, i), &out->fields[i], err) !=
            VT_OK) {
            return vt_err_wrap(err, "fields[%zu]", i);
        }
    }
    return VT_OK;
}

static vt_status read_roles(const struct vt_json *json,
                            struct vt_described_names *out, struct vt_err *err)
{
    const struct vt_json *list = vt_json_at(json, "roles");

    if (vt_json_is_null(list) ||
        (vt_json_is_array(list) && vt_json_count(list) == 0)) {
        return VT_OK;
    }
    if (read_names(json, "roles", ITEMS_MAX, "name, label", out, err) !=
        VT_OK) {
        return VT_E_INVALID;
    }
    for (size_t i = 0; i < out->count; i++) {
        if (rule_bit(out, out->at[i].text) >= VT_RULE_ANYONE) {
            return vt_err_set(err, VT_E_INVALID,
                              "roles[%zu]: '%s' is built in; leave it out", i,
                              out->at[i].text);
        }
    }
    return VT_OK;
}

/* Methods are named after a record and a field, so the field lineCount of the
 * record order would clash with the field count of orderLine. */
static vt_status check_clash(const struct vt_description *d, size_t first,
                             size_t second, struct vt_err *err)
{
    const struct vt_described_names *fields[] = {
        &d->records[first].field_names, &d->records[second].field_names};
    char names[2][2 * VT_DESCRIPTION_NAME_MAX + 1];

    for (size_t i = 0; i < fields[0]->count * fields[1]->count; i++) {
        const struct vt_described_name *field =
            &fields[1]->at[i / fields[0]->count];

        (void)snprintf(names[0], sizeof names[0], "%s%s",
                       d->record_names.at[first].capital,
                       fields[0]->at[i % fields[0]->count].capital);
        (void)snprintf(names[1], sizeof names[1], "%s%s",
                       d->record_names.at[second].capital, field->capital);
        if (strcmp(names[0], names[1]) == 0) {
            return vt_err_set(err, VT_E_INVALID,
                              "records[%zu] has a method set%s too; rename "
                              "the field '%s'",
                              first, names[1], field->text);
        }
    }
    return VT_OK;
}

static vt_status check_size(const struct vt_description *d, struct vt_err *err)
{
    size_t count = 0;

    for (size_t i = 0; i < d->record_names.count; i++) {
        for (size_t field = 0; field < ITEMS_MAX; field++) {
            count += d->records[i].fields[field].choices.count;
        }
    }
    return count <= CHOICES_MAX
               ? VT_OK
               : vt_err_set(err, VT_E_INVALID,
                            "records: the choices have %zu values in all, and "
                            "the limit is %u; make some of them text",
                            count, CHOICES_MAX);
}

vt_status vt_description_read(const struct vt_json *json,
                              struct vt_description *out, struct vt_err *err)
{
    const struct vt_json *records = vt_json_at(json, "records");

    if (check_keys(json, "title, roles, records", err) != VT_OK ||
        check_label(json, "title", err) != VT_OK ||
        read_roles(json, &out->roles, err) != VT_OK ||
        read_names(json, "records", VT_DESCRIPTION_RECORDS_MAX,
                   "name, label, fields, create, change", &out->record_names,
                   err) != VT_OK) {
        return VT_E_INVALID;
    }
    for (size_t i = 0; i < out->record_names.count; i++) {
        vt_status status =
            read_record(out, vt_json_item(records, i), &out->records[i], err);

        for (size_t before = 0; before < i && status == VT_OK; before++) {
            status = check_clash(out, before, i, err);
        }
        if (status != VT_OK) {
            (void)vt_err_wrap(err, "records[%zu]", i);
            return VT_E_INVALID;
        }
    }
    return check_size(out, err);
}
