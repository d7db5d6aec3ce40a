/* SPDX-License-Identifier: Apache-2.0
 *
 * compatibility.c - checks that an upgrade keeps a contract's methods and
 * stored types. Named types are compared by name, each once, so the work is
 * linear however they refer to each other.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "modules/contracts/value.h"

#define TYPES_MAX 256u

struct comparison {
    const struct vt_interface *old, *next;
    struct vt_err *err;
    /* The old types that a method or a storage reaches, in the order found. */
    const struct vt_declaration *reached[TYPES_MAX];
    uint8_t is_reached[TYPES_MAX];
    uint32_t count;
};

static int keeps_type(struct comparison *c, const struct vt_type *old,
                      const struct vt_type *next)
{
    const struct vt_view was = old == NULL ? vt_view_str("nothing") : old->text;
    const struct vt_view is =
        next == NULL ? vt_view_str("nothing") : next->text;

    if ((old == NULL) != (next == NULL) || !vt_view_eq(was, is)) {
        (void)vt_err_set(c->err, VT_E_INVALID, "%.*s became %.*s",
                         VT_QUOTE(was), VT_QUOTE(is));
        return 0;
    }
    while (old != NULL && old->item != NULL) {
        old = old->item;
    }
    if (old != NULL && old->declaration != NULL &&
        !c->is_reached[old->declaration - c->old->types.items]) {
        c->is_reached[old->declaration - c->old->types.items] = 1;
        c->reached[c->count++] = old->declaration;
    }
    return 1;
}

static int breaks(struct comparison *c, const char *what, struct vt_view name)
{
    (void)vt_err_set(c->err, VT_E_INVALID, "%s%.*s", what, VT_QUOTE(name));
    return 0;
}

/* Parameters are passed by position, so their names may change. */
static int keeps_members(struct comparison *c, const struct vt_declaration *old,
                         const struct vt_declaration *next, int has_names)
{
    for (uint32_t i = 0; i < old->count; i++) {
        const struct vt_typed_name *was = &old->members[i];

        if (i == next->count ||
            (has_names && !vt_view_eq(was->name, next->members[i].name))) {
            return breaks(c, "it drops or moves ", was->name);
        }
        if (!keeps_type(c, was->type, next->members[i].type)) {
            return 0;
        }
    }
    for (uint32_t i = old->count; i < next->count; i++) {
        const struct vt_typed_name *added = &next->members[i];

        if (added->type != NULL && added->type->kind != VT_TYPE_OPTIONAL) {
            return breaks(c, "it adds the required ", added->name);
        }
    }
    return 1;
}

static int keeps(struct comparison *c, const char *kind,
                 const struct vt_declaration *old,
                 const struct vt_declarations *list)
{
    const uint32_t kept_flags = VT_METHOD_VIEW | VT_DECLARATION_ENUM;
    const struct vt_declaration *next = vt_declaration_find(list, old->name);
    const struct vt_view none = vt_view_str("");
    int is_kept;

    if (next == NULL) {
        is_kept = breaks(c, "it is missing", none);
    } else if ((old->flags ^ next->flags) & kept_flags) {
        is_kept = breaks(c,
                         list == &c->next->types
                             ? "it changes between record and enum"
                             : "its view flag changes",
                         none);
    } else if (list == &c->next->storage && old->count != next->count) {
        is_kept = breaks(c, "its key has another number of parts", none);
    } else {
        is_kept = keeps_members(c, old, next, list == &c->next->types) &&
                  keeps_type(c, old->result, next->result);
    }
    if (!is_kept) {
        (void)vt_err_wrap(c->err, "%s %.*s", kind, VT_QUOTE(old->name));
    }
    return is_kept;
}

vt_status vt_interface_check_upgrade(const struct vt_interface *old,
                                     const struct vt_interface *next,
                                     struct vt_err *err)
{
    struct comparison c = {.old = old, .next = next, .err = err};
    int is_kept = 1;

    for (uint32_t i = 0; is_kept && i < old->methods.count; i++) {
        const struct vt_declaration *method = &old->methods.items[i];

        is_kept = vt_view_eq(method->name, vt_view_str("init")) ||
                  vt_view_eq(method->name, vt_view_str("migrate")) ||
                  keeps(&c, "method", method, &next->methods);
    }
    for (uint32_t i = 0; is_kept && i < old->storage.count; i++) {
        is_kept = keeps(&c, "storage", &old->storage.items[i], &next->storage);
    }
    for (uint32_t i = 0; is_kept && i < c.count; i++) {
        is_kept = keeps(&c, "type", c.reached[i], &next->types);
    }
    return is_kept ? VT_OK : VT_E_INVALID;
}
