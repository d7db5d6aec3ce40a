/* SPDX-License-Identifier: Apache-2.0
 *
 * schema.c - looks up and lists the generated records.
 */
#include "schema.h"

#include "internal.h"

const struct sdk_record *sdk_record_named(const char *prefix, const char *name,
                                          vtc_error *error)
{
    const size_t skip = strlen(prefix);

    if (!sdk_given(name, "the name of the record", error)) {
        return NULL;
    }
    for (const struct sdk_record *r = sdk_records; r->name != NULL; r++) {
        if (strncmp(r->name, prefix, skip) == 0 &&
            strcmp(r->name + skip, name) == 0) {
            return r;
        }
    }
    sdk_fail(error, VTC_INPUT,
             "there is no %s '%.60s'; the reference pages of the modules list "
             "them",
             skip > 0 ? "kind of transaction" : "record", name);
    return NULL;
}

const struct sdk_record *sdk_record_of_type(const struct vt_record_type *type)
{
    const struct sdk_record *record = sdk_records;

    while (record->type != type) {
        record++;
    }
    return record;
}

const struct sdk_record *sdk_record_of_kind(uint16_t kind)
{
    for (const struct sdk_record *r = sdk_records; r->name != NULL; r++) {
        if (r->kind == kind && kind != 0) {
            return r;
        }
    }
    return NULL;
}

int sdk_is_type(const struct sdk_field *field, const char *type)
{
    return strcmp(field->type, type) == 0;
}

static void put_fields(struct vt_json_maker *m, const struct sdk_record *record)
{
    vt_json_open_array(m, "fields");
    for (uint32_t i = 0; i < record->type->field_count; i++) {
        const struct vt_record_type *of = record->type->fields[i].record;

        vt_json_open_object(m, NULL);
        vt_json_put_text(m, "name", record->fields[i].name);
        vt_json_put_text(m, "type", record->fields[i].type);
        if (of != NULL) {
            vt_json_put_text(m, "of", sdk_record_of_type(of)->name);
        }
        vt_json_close(m);
    }
    vt_json_close(m);
}

vtc_value *vtc_schema(vtc_error *error)
{
    struct vt_json_maker m;

    vt_json_begin_array(&m);
    for (const struct sdk_record *r = sdk_records; r->name != NULL; r++) {
        vt_json_open_object(&m, NULL);
        vt_json_put_text(&m, "name", r->name);
        if (r->kind != 0) {
            vt_json_put_text(&m, "kind", r->type->name);
        }
        put_fields(&m, r);
        vt_json_close(&m);
    }
    return sdk_owned(sdk_end(&m, error));
}
