/* SPDX-License-Identifier: Apache-2.0
 *
 * entry.c - the export that runs a method, or describes the interface.
 */
#include "vtchain.h"

#include <string.h>

enum { KINDS = VT_KIND_INDEX + 1 };

static struct vt_declaration *declarations[KINDS];
bool vt_is_reentrant;

void vt_declare(struct vt_declaration *declaration)
{
    struct vt_declaration **place = &declarations[declaration->kind];

    for (; *place != NULL; place = &(*place)->next) {
        /* Several files may include the same header. */
        if (strcmp((*place)->name, declaration->name) == 0 &&
            strcmp((*place)->where, declaration->where) == 0) {
            return;
        }
    }
    *place = declaration;
    vt_is_reentrant |= (declaration->flags & VT_REENTRANT) != 0;
}

static void write_type_name(const struct vt_type *type)
{
    if (type->inner != NULL) {
        write_type_name(type->inner);
    }
    vt_write_raw(type->text);
}

static void write_type(const char *before, const struct vt_type *type)
{
    vt_write_raw(before);
    vt_write_raw("\"");
    write_type_name(type);
    vt_write_raw("\",");
}

static void write_members(const struct vt_declaration *d)
{
    static const char *const keys[KINDS] = {[VT_KIND_RECORD] = "fields",
                                            [VT_KIND_ENUM] = "values",
                                            [VT_KIND_STORAGE] = "key",
                                            [VT_KIND_METHOD] = "params",
                                            [VT_KIND_EVENT] = "fields"};

    vt_write_field(keys[d->kind]);
    vt_write_raw("[");
    for (const struct vt_member *m = d->members; m->name != NULL; m++) {
        if (d->kind == VT_KIND_ENUM) {
            vt_write_name(m->name);
        } else if (d->kind == VT_KIND_STORAGE) {
            write_type("", m->type);
        } else {
            vt_write_raw("{\"name\":");
            vt_write_name(m->name);
            write_type("\"type\":", m->type);
            vt_write_close('}');
        }
    }
    vt_write_close(']');
}

static void write_index(const struct vt_declaration *d)
{
    vt_write_raw("{\"name\":");
    vt_write_name(d->name);
    vt_write_field("unique");
    vt_bool_write(d->is_unique);
    vt_write_raw("\"fields\":[");
    for (const struct vt_member *m = d->members; m != NULL && m->name != NULL;
         m++) {
        vt_write_name(m->name);
    }
    vt_write_close(']');
    vt_write_close('}');
}

/* Rule version 2 would refuse even an empty list. */
static void write_indexes(const char *map)
{
    bool has_any = false;

    for (const struct vt_declaration *d = declarations[VT_KIND_INDEX];
         d != NULL; d = d->next) {
        if (strcmp(d->map, map) == 0) {
            vt_write_raw(has_any ? "" : "\"indexes\":[");
            write_index(d);
            has_any = true;
        }
    }
    if (has_any) {
        vt_write_close(']');
    }
}

static void write_declaration(const struct vt_declaration *d)
{
    static const char *const flags[] = {"view", "payable", "reentrant",
                                        "internal"};

    vt_write_raw("{\"name\":");
    if (d->kind <= VT_KIND_ENUM || d->kind == VT_KIND_ERROR) {
        vt_string_write(d->name);
    } else {
        vt_write_name(d->name);
    }
    if (d->members != NULL) {
        write_members(d);
    }
    if (d->kind == VT_KIND_STORAGE) {
        write_indexes(d->name);
    }
    if (d->result != NULL) {
        write_type(d->kind == VT_KIND_STORAGE ? "\"value\":" : "\"returns\":",
                   d->result);
    }
    for (unsigned i = 0; i < sizeof flags / sizeof *flags; i++) {
        if (d->flags & 1U << i) {
            vt_write_field(flags[i]);
            vt_bool_write(true);
        }
    }
    vt_write_close('}');
}

static void write_list(const char *key, unsigned first, unsigned last)
{
    vt_write_field(key);
    vt_write_raw("[");
    for (unsigned kind = first; kind <= last; kind++) {
        for (const struct vt_declaration *d = declarations[kind]; d != NULL;
             d = d->next) {
            write_declaration(d);
        }
    }
    vt_write_close(']');
}

static void return_interface(void)
{
    vt_write_start();
    vt_write_raw("{\"language\":\"c\",\"name\":");
    vt_string_write(vt_contract_name);
    write_list("types", VT_KIND_RECORD, VT_KIND_ENUM);
    write_list("storage", VT_KIND_STORAGE, VT_KIND_STORAGE);
    write_list("methods", VT_KIND_METHOD, VT_KIND_METHOD);
    write_list("events", VT_KIND_EVENT, VT_KIND_EVENT);
    write_list("errors", VT_KIND_ERROR, VT_KIND_ERROR);
    vt_write_close('}');
    vt_request(VT_OP_RETURN);
}

__attribute__((export_name("vt_call"))) void vt_run(void)
{
    vt_write_start();
    vt_request(VT_OP_INPUT);
    /* A deployment without `init` has no input. */
    if (*vt_input != '[' || vt_input[1] == ']') {
        return;
    }
    vt_read_open('[');
    vt_string name = vt_string_read();

    for (const struct vt_declaration *d = declarations[VT_KIND_METHOD];
         d != NULL; d = d->next) {
        if (vt_is_name(name, d->name)) {
            vt_where = d->where;
            d->invoke();
            /* A method with a result has ended the call already. */
            if (vt_entries != NULL) {
                vt_entries->flush(NULL, VT_FLUSH_ALL);
            }
            return;
        }
    }
    if (strcmp(name, "$interface") != 0) {
        vt_fail_at("", "UnknownMethod", name);
    }
    return_interface();
}
