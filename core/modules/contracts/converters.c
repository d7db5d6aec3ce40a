/* SPDX-License-Identifier: Apache-2.0
 *
 * converters.c - finds the methods that convert rows, by their names.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "modules/contracts/contracts.h"
#include "modules/contracts/migration.h"
#include "modules/contracts/value.h"

#define NAME_SIZE 49u

/* Each language spells names in its own way. */
static void simplify(struct vt_view name, char out[NAME_SIZE])
{
    size_t len = 0;

    for (size_t i = 0; i < name.len; i++) {
        const uint8_t c = name.ptr[i];

        if (c != '_') {
            out[len++] = (char)(c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c);
        }
    }
    out[len] = '\0';
}

int vt_is_same_converter(struct vt_view a, struct vt_view b)
{
    char first[NAME_SIZE];
    char second[NAME_SIZE];

    simplify(a, first);
    simplify(b, second);
    return strcmp(first, second) == 0;
}

/* Takes the storage's name from "migrateNameV2". Returns the version, or 0 if
 * the name has another form. */
static uint32_t split_name(struct vt_view name, char storage[NAME_SIZE])
{
    static const char start[] = "migrate";
    char text[NAME_SIZE];
    uint32_t version = 0;
    char *mark;

    simplify(name, text);
    mark = strrchr(text, 'v');
    if (strncmp(text, start, sizeof start - 1) != 0 || mark == NULL ||
        mark < text + sizeof start) {
        return 0;
    }
    for (const char *at = mark + 1; *at != '\0'; at++) {
        if (*at < '0' || *at > '9' || version > VT_DATA_VERSION_MAX) {
            return 0;
        }
        version = 10 * version + (uint32_t)(*at - '0');
    }
    *mark = '\0';
    memcpy(storage, text + sizeof start - 1,
           (size_t)(mark - text) + 2 - sizeof start);
    return version;
}

/* Returns NULL unless exactly one storage has this simplified name. */
static struct vt_declaration *find_storage(const struct vt_interface *interface,
                                           const char *wanted)
{
    struct vt_declaration *found = NULL;
    uint32_t count = 0;

    for (uint32_t i = 0; i < interface->storage.count; i++) {
        char name[NAME_SIZE];

        simplify(interface->storage.items[i].name, name);
        if (strcmp(name, wanted) == 0) {
            found = &interface->storage.items[i];
            count++;
        }
    }
    return count == 1 ? found : NULL;
}

static int takes_row(const struct vt_declaration *method,
                     const struct vt_declaration *storage)
{
    int has_key = method->count == storage->count + 1;

    for (uint32_t i = 0; has_key && i < storage->count; i++) {
        has_key = vt_view_eq(method->members[i].type->text,
                             storage->members[i].type->text);
    }
    return has_key;
}

static int returns_row(const struct vt_declaration *method,
                       const struct vt_declaration *storage)
{
    const struct vt_type *result = method->result;

    if (result != NULL && result->kind == VT_TYPE_OPTIONAL) {
        result = result->item;
    }
    return result != NULL && vt_view_eq(result->text, storage->result->text);
}

/* These return NULL, or what is wrong. */
static const char *check_signature(const struct vt_declaration *method,
                                   const struct vt_declaration *storage)
{
    if ((method->flags & (VT_METHOD_INTERNAL | VT_METHOD_VIEW)) !=
        VT_METHOD_INTERNAL) {
        return "must be internal, and no view";
    }
    if (!takes_row(method, storage)) {
        return "must take the parts of the storage's key, and the old value";
    }
    return returns_row(method, storage)
               ? NULL
               : "must return the storage's value type, which may be optional";
}

static const char *attach(const struct vt_declaration *method,
                          struct vt_declaration *storage)
{
    if (storage == NULL) {
        return "must have the name of exactly one storage in its own";
    }
    if (storage->converter != NULL) {
        return "is the second one of its storage";
    }
    storage->converter = method;
    return check_signature(method, storage);
}

/* Returns the storage without a converter for which a method seems to be meant,
 * or NULL. The signature must fit, and the name decides among several. */
static const struct vt_declaration *guess_storage(
    const struct vt_interface *interface, const struct vt_declaration *method)
{
    const struct vt_declaration *found = NULL;
    char name[NAME_SIZE];

    simplify(method->name, name);
    for (uint32_t i = 0; i < interface->storage.count; i++) {
        const struct vt_declaration *storage = &interface->storage.items[i];
        char own[NAME_SIZE];

        if (storage->converter != NULL || !takes_row(method, storage) ||
            !returns_row(method, storage)) {
            continue;
        }
        simplify(storage->name, own);
        if (found == NULL || strstr(name, own) != NULL) {
            found = storage;
        }
    }
    return found;
}

static vt_status propose_name(const struct vt_declaration *method,
                              const struct vt_declaration *storage,
                              uint32_t version, struct vt_err *err)
{
    const char first = (char)storage->name.ptr[0];

    return vt_err_set(err, VT_E_INVALID,
                      "%.*s looks like a converter, but would not run: name it "
                      "migrate%c%.*sV%u, with data_version = %u",
                      VT_QUOTE(method->name),
                      first >= 'a' && first <= 'z' ? first - 'a' + 'A' : first,
                      (int)storage->name.len - 1,
                      (const char *)storage->name.ptr + 1, version, version);
}

/* An ordinary method may have a converter's signature by chance, so it takes
 * more signs: two if the upgrade uses up a data version, and else all three. */
static int has_signs_of_converter(const struct vt_upgrade *u,
                                  const struct vt_declaration *method)
{
    const int is_new =
        vt_declaration_find(&u->old->methods, method->name) == NULL;
    const int is_internal = (method->flags & VT_METHOD_INTERNAL) != 0;
    char name[NAME_SIZE];
    int signs;

    /* The storage of an earlier converter may have been dropped. */
    if (method->converts_to > 0 || (method->flags & VT_METHOD_VIEW) != 0 ||
        (!is_new && split_name(method->name, name) > 0)) {
        return 0;
    }
    simplify(method->name, name);
    signs = is_new + is_internal + (strstr(name, "migrate") == name);
    return signs >= (u->raises_version ? 2 : 3);
}

vt_status vt_upgrade_check_names(const struct vt_upgrade *u, uint32_t version,
                                 struct vt_err *err)
{
    for (uint32_t i = 0; i < u->next->methods.count; i++) {
        const struct vt_declaration *method = &u->next->methods.items[i];
        const struct vt_declaration *storage =
            has_signs_of_converter(u, method) ? guess_storage(u->next, method)
                                              : NULL;

        if (storage != NULL) {
            return propose_name(method, storage, version, err);
        }
    }
    return VT_OK;
}

int vt_interface_find_converters(struct vt_interface *interface,
                                 struct vt_err *err)
{
    for (uint32_t i = 0; i < interface->methods.count; i++) {
        struct vt_declaration *method = &interface->methods.items[i];
        char name[NAME_SIZE];
        const uint32_t version = split_name(method->name, name);
        struct vt_declaration *storage =
            version == 0 ? NULL : find_storage(interface, name);
        const char *problem = NULL;

        if (storage != NULL && (method->flags & VT_METHOD_INTERNAL) != 0) {
            method->converts_to = version;
        }
        if (interface->data_version > 0 && version >= interface->data_version) {
            problem = version > interface->data_version
                          ? "is for a later version; raise data_version"
                          : attach(method, storage);
        }
        if (problem != NULL && storage == NULL &&
            guess_storage(interface, method) != NULL) {
            (void)propose_name(method, guess_storage(interface, method),
                               interface->data_version, err);
            return 0;
        }
        if (problem != NULL) {
            (void)vt_err_set(err, VT_E_INVALID, "the converter %.*s %s",
                             VT_QUOTE(method->name), problem);
            return 0;
        }
    }
    return 1;
}
