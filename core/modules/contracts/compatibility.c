/* SPDX-License-Identifier: Apache-2.0
 *
 * compatibility.c - checks that an upgrade keeps a contract's methods and
 * stored types. Named types are compared by name, each once, so the work is
 * linear however they refer to each other. It also decides whether an upgrade
 * migrates.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "modules/contracts/contracts.h"
#include "modules/contracts/migration.h"
#include "modules/contracts/value.h"

#define TYPES_MAX 256u
/* A confirmed input is {"confirmed":["migrate",argument...]}. */
#define CONFIRMED "{\"confirmed\":"

struct comparison {
    const struct vt_interface *old, *next;
    struct vt_err *err;
    /* The old types that a method or a storage reaches, in the order found. */
    const struct vt_declaration *reached[TYPES_MAX];
    uint8_t is_reached[TYPES_MAX];
    uint32_t count;
    int converts; /* The converters of `next` will run. */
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
                  ((c->converts && next->converter != NULL) ||
                   keeps_type(c, old->result, next->result));
    }
    if (!is_kept) {
        (void)vt_err_wrap(c->err, "%s %.*s", kind, VT_QUOTE(old->name));
    }
    return is_kept;
}

static int keeps_reached_types(struct comparison *c)
{
    int is_kept = 1;

    for (uint32_t i = 0; is_kept && i < c->count; i++) {
        is_kept = keeps(c, "type", c->reached[i], &c->next->types);
    }
    return is_kept;
}

/* The next version need not keep such a method. */
static int is_for_one_version(const struct vt_interface *interface,
                              const struct vt_declaration *method)
{
    return vt_view_eq(method->name, vt_view_str("init")) ||
           vt_view_eq(method->name, vt_view_str("migrate")) ||
           (interface->data_version > 0 && method->converts_to > 0);
}

vt_status vt_interface_check_upgrade(const struct vt_interface *old,
                                     const struct vt_interface *next,
                                     struct vt_err *err)
{
    struct comparison c = {.old = old, .next = next, .err = err};
    int is_kept = 1;

    for (uint32_t i = 0; is_kept && i < old->methods.count; i++) {
        const struct vt_declaration *method = &old->methods.items[i];

        is_kept = is_for_one_version(old, method) ||
                  keeps(&c, "method", method, &next->methods);
    }
    for (uint32_t i = 0; is_kept && i < old->storage.count; i++) {
        is_kept = keeps(&c, "storage", &old->storage.items[i], &next->storage);
    }
    return is_kept && keeps_reached_types(&c) ? VT_OK : VT_E_INVALID;
}

int vt_interface_keeps_inputs(const struct vt_interface *old,
                              const struct vt_interface *next)
{
    struct vt_err err = VT_ERR_INIT;
    struct comparison c = {.old = old, .next = next, .err = &err};

    for (uint32_t i = 0; i < old->methods.count; i++) {
        const struct vt_declaration *was = &old->methods.items[i];
        const struct vt_declaration *is =
            vt_declaration_find(&next->methods, was->name);

        if (!is_for_one_version(old, was) &&
            (was->flags & VT_METHOD_VIEW) == 0 &&
            (is == NULL || (is->flags & VT_METHOD_VIEW) != 0 ||
             !keeps_members(&c, was, is, 0))) {
            return 0;
        }
    }
    return keeps_reached_types(&c);
}

/* ---- migrations ---------------------------------------------------------- */

static const struct vt_declaration *find_migrate(
    const struct vt_interface *interface)
{
    return vt_declaration_find(&interface->methods, vt_view_str("migrate"));
}

static int has_migrate(const struct vt_interface *interface)
{
    return find_migrate(interface) != NULL;
}

static uint32_t version_of(const struct vt_interface *interface)
{
    return interface->data_version == 0 ? 1 : interface->data_version;
}

/* A new data version may change the methods, and every empty storage. */
static int keeps_rows(const struct vt_upgrade *u, struct vt_err *err)
{
    struct comparison c = {
        .old = u->old, .next = u->next, .err = err, .converts = 1};

    for (uint32_t i = 0; i < u->old->storage.count; i++) {
        const struct vt_declaration *storage = &u->old->storage.items[i];

        if (!u->is_empty(u->ctx, storage) &&
            !keeps(&c, "storage", storage, &u->next->storage)) {
            return 0;
        }
    }
    return keeps_reached_types(&c);
}

static int has_same_parameters(const struct vt_declaration *old,
                               const struct vt_declaration *next)
{
    int is_same = old != NULL && old->count == next->count;

    for (uint32_t i = 0; is_same && i < old->count; i++) {
        is_same =
            vt_view_eq(old->members[i].type->text, next->members[i].type->text);
    }
    return is_same;
}

/* Returns a converter that is new, but for a data version that has passed. */
static const struct vt_declaration *find_late_converter(
    const struct vt_upgrade *u)
{
    for (uint32_t i = 0; i < u->next->methods.count; i++) {
        const struct vt_declaration *method = &u->next->methods.items[i];
        int is_late = method->converts_to > 0 &&
                      method->converts_to < u->next->data_version;

        for (uint32_t k = 0; is_late && k < u->old->methods.count; k++) {
            const struct vt_declaration *old = &u->old->methods.items[k];

            is_late = old->converts_to != method->converts_to ||
                      !vt_is_same_converter(old->name, method->name);
        }
        if (is_late) {
            return method;
        }
    }
    return NULL;
}

/* Returns a method that is new, but that only a higher data version would run.
 */
static const struct vt_declaration *find_idle_method(const struct vt_upgrade *u)
{
    for (uint32_t i = 0; i < u->next->methods.count; i++) {
        const struct vt_declaration *method = &u->next->methods.items[i];
        const struct vt_declaration *old =
            vt_declaration_find(&u->old->methods, method->name);
        int is_new = old == NULL && method->converts_to >= version_of(u->next);

        /* Another language may spell the same converter differently. */
        for (uint32_t k = 0; is_new && k < u->next->storage.count; k++) {
            const struct vt_declaration *next = &u->next->storage.items[k];
            const struct vt_declaration *was =
                next->converter == method
                    ? vt_declaration_find(&u->old->storage, next->name)
                    : NULL;

            is_new = was == NULL || was->converter == NULL;
        }
        if (is_new || (u->next->data_version > 0 &&
                       vt_view_eq(method->name, vt_view_str("migrate")) &&
                       !has_same_parameters(old, method))) {
            return method;
        }
    }
    return NULL;
}

/* Without a data version, nothing tells a new `migrate` from one that was left
 * in the source. The first upgrade of a package to itself can only be meant to
 * run it. */
static int may_repeat_migrate(const struct vt_upgrade *u)
{
    return u->former_version > 1 ||
           (has_migrate(u->old) && (u->versions > 1 || !u->is_same_package));
}

static vt_status check_versions(const struct vt_upgrade *u, struct vt_err *err)
{
    const uint32_t version = version_of(u->old);
    /* Code that the contract has had before may return with its converters. */
    const int returns = u->former_version > 0 && u->next->data_version > 0;
    const struct vt_declaration *idle =
        u->raises_version || returns ? NULL : find_idle_method(u);
    const struct vt_declaration *late = returns ? NULL : find_late_converter(u);

    if (!u->raises_version && version_of(u->next) != version) {
        return vt_err_set(err, VT_E_INVALID,
                          "the data has version %u, so data_version must be %u "
                          "or %u, but it is %u",
                          version, version, version + 1, version_of(u->next));
    }
    if (idle != NULL) {
        return vt_err_set(
            err, VT_E_INVALID,
            "the new method %.*s would not run: a migration needs "
            "data_version = %u",
            VT_QUOTE(idle->name), version + 1);
    }
    if (late != NULL) {
        return vt_err_set(err, VT_E_INVALID,
                          "the new converter %.*s would not run: remove it, or "
                          "name it for data_version = %u",
                          VT_QUOTE(late->name), version + 1);
    }
    if (u->runs_migrate && !u->raises_version && may_repeat_migrate(u)) {
        return vt_err_set(err, VT_E_INVALID,
                          "migrate may convert the data a second time: remove "
                          "it, or set data_version = 2 and use --run-migrate "
                          "if it must run");
    }
    return returns || u->next->data_version == 0
               ? VT_OK
               : vt_upgrade_check_names(u, version + 1, err);
}

uint32_t vt_upgrade_judge(struct vt_upgrade *u, struct vt_err *err)
{
    u->raises_version = version_of(u->next) == version_of(u->old) + 1;
    u->runs_migrate = has_migrate(u->next) &&
                      (u->raises_version || u->next->data_version == 0);
    if (check_versions(u, err) != VT_OK) {
        return VT_TX_BAD_MIGRATION;
    }
    return (u->raises_version
                ? keeps_rows(u, err)
                : u->runs_migrate ||
                      vt_interface_check_upgrade(u->old, u->next, err) == VT_OK)
               ? VT_TX_DONE
               : VT_TX_INCOMPATIBLE;
}

void vt_upgrade_confirm(struct vt_buf *input)
{
    const size_t len = input->len;
    const size_t mark = sizeof CONFIRMED - 1;

    if (len > 0 && vt_buf_put(input, CONFIRMED "}", mark + 1) == VT_OK) {
        memmove(input->data + mark, input->data, len);
        memcpy(input->data, CONFIRMED, mark);
    }
}

uint32_t vt_upgrade_judge_input(const struct vt_interface *old,
                                const struct vt_interface *next,
                                struct vt_view *input, struct vt_err *err)
{
    const size_t mark = sizeof CONFIRMED - 1;
    const int is_confirmed = input->len > mark &&
                             memcmp(input->ptr, CONFIRMED, mark) == 0 &&
                             input->ptr[input->len - 1] == '}';

    if (is_confirmed) {
        *input = vt_view_of(input->ptr + mark, input->len - mark - 1);
    }
    if (!has_migrate(next) || next->data_version == 0) {
        return VT_TX_DONE;
    }
    if (next->data_version == version_of(old) + 1 && has_migrate(old) &&
        !is_confirmed) {
        (void)vt_err_set(err, VT_E_INVALID,
                         "the deployed code has a migrate too, so it may "
                         "convert the data a second time: remove it, or use "
                         "--run-migrate if it must run");
        return VT_TX_BAD_MIGRATION;
    }
    /* Only an argument puts a comma into ["migrate"]. */
    if (next->data_version == version_of(old) && input->len > 0 &&
        memchr(input->ptr, ',', input->len) != NULL) {
        (void)vt_err_set(err, VT_E_INVALID,
                         "migrate would not run with these arguments: leave "
                         "them out, or set data_version = %u if it must run",
                         next->data_version + 1);
        return VT_TX_BAD_MIGRATION;
    }
    return VT_TX_DONE;
}
