/* SPDX-License-Identifier: Apache-2.0
 *
 * libraries.c - see libraries.h. It follows the search of ld.so(8), but only
 * through folders that begin with $ORIGIN. What it does not find is not beside
 * the private copy, so a mistake here never loads an unchecked file.
 */
#include "config.h"

#include "plugin/libraries.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "plugin/loader.h"

#include <limits.h>
#include <link.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

/* A file whose dependencies are looked for. */
struct object {
    struct vt_view entries, strings; /* of its dynamic section */
    const char *name;                /* as in struct vt_library */
    const struct object *loader;     /* NULL for the plugin */
};

struct search {
    const struct vt_registry_policy *policy;
    const char *plugin; /* its path */
    struct vt_libraries *found;
    struct vt_err *err;
};

/* ---- the dynamic section ------------------------------------------------- */

/* The file's bytes from the first segment of this type, or from this address if
 * the type is PT_LOAD. */
static struct vt_view segment(struct vt_view file, uint32_t type,
                              uint64_t address)
{
    ElfW(Ehdr) head;
    ElfW(Phdr) ph;

    memcpy(&head, file.ptr, sizeof head);
    for (size_t i = 0; i < head.e_phnum; i++) {
        uint64_t skip;

        memcpy(&ph, file.ptr + head.e_phoff + i * sizeof ph, sizeof ph);
        skip = type == PT_LOAD ? address - ph.p_vaddr : 0;
        if (ph.p_type == type && skip < ph.p_filesz) {
            return vt_view_of(file.ptr + ph.p_offset + skip,
                              (size_t)(ph.p_filesz - skip));
        }
    }
    return vt_view_of(nullptr, 0);
}

/* Finds the next entry with this tag from *at on, and moves *at past it. */
static bool next_entry(const struct object *o, int64_t tag, size_t *at,
                       uint64_t *out)
{
    ElfW(Dyn) entry = {.d_tag = DT_NEEDED};

    while (entry.d_tag != DT_NULL && o->entries.len - *at >= sizeof entry) {
        memcpy(&entry, o->entries.ptr + *at, sizeof entry);
        *at += sizeof entry;
        if (entry.d_tag == tag) {
            *out = entry.d_un.d_val;
            return true;
        }
    }
    return false;
}

/* The same for an entry that names a string. Returns NULL if there is none. */
static const char *next_text(const struct object *o, int64_t tag, size_t *at)
{
    uint64_t offset;

    return next_entry(o, tag, at, &offset) && offset < o->strings.len &&
                   memchr(o->strings.ptr + offset, 0,
                          o->strings.len - (size_t)offset) != nullptr
               ? (const char *)o->strings.ptr + offset
               : nullptr;
}

/* ---- where the linker looks ---------------------------------------------- */

static int folder_len(const char *path)
{
    const char *slash = strrchr(path, '/');

    return slash == nullptr ? 0 : (int)(slash - path) + 1;
}

static void locate(const struct search *s, const char *name, char out[PATH_MAX])
{
    (void)snprintf(out, PATH_MAX, "%.*s%s", folder_len(s->plugin), s->plugin,
                   name);
}

/* Whether `path` begins with the $ORIGIN of `o` and exists. Then `name` is its
 * path from the plugin's folder. */
static bool exists(const struct search *s, const struct object *o,
                   const char *path, char name[PATH_MAX])
{
    const size_t len = strcspn(path, "/");
    char whole[PATH_MAX];

    if (!vt_view_eq(vt_view_of(path, len), vt_view_str("$ORIGIN")) &&
        !vt_view_eq(vt_view_of(path, len), vt_view_str("${ORIGIN}"))) {
        return false;
    }
    (void)snprintf(name, PATH_MAX, "%.*s%s", folder_len(o->name), o->name,
                   path + len + strspn(path + len, "/"));
    locate(s, name, whole);
    return access(whole, F_OK) == 0;
}

static bool find_in(const struct search *s, const struct object *o,
                    const char *folders, const char *needed,
                    char name[PATH_MAX])
{
    while (folders != nullptr && *folders != '\0') {
        const size_t len = strcspn(folders, ":");
        char path[PATH_MAX];

        (void)snprintf(path, sizeof path, "%.*s/%s", (int)len, folders, needed);
        if (exists(s, o, path, name)) {
            return true;
        }
        folders += len + (folders[len] == ':');
    }
    return false;
}

/* A RUNPATH serves only its own file. An RPATH is inherited. */
static bool find(const struct search *s, const struct object *o,
                 const char *needed, char name[PATH_MAX])
{
    const char *runpath = next_text(o, DT_RUNPATH, &(size_t){0});

    if (strchr(needed, '/') != nullptr) {
        return exists(s, o, needed, name);
    }
    if (runpath != nullptr) {
        return find_in(s, o, runpath, needed, name);
    }
    while (o != nullptr &&
           !find_in(s, o, next_text(o, DT_RPATH, &(size_t){0}), needed, name)) {
        o = o->loader;
    }
    return o != nullptr;
}

/* ---- reading ------------------------------------------------------------- */

/* The linker loads one library of each name. */
static bool is_found(const struct vt_libraries *found, const char *name)
{
    for (size_t i = 0; i < found->count; i++) {
        const char *other = found->at[i].name;

        if (strcmp(other + folder_len(other), name + folder_len(name)) == 0) {
            return true;
        }
    }
    return false;
}

static vt_status add(const struct search *s, const char *name)
{
    struct vt_libraries *found = s->found;
    const size_t used = strlen(found->rows);
    struct vt_library *library;
    char path[PATH_MAX];
    struct vt_hash hash;
    char hex[65];
    vt_status status;

    if (found->count == VT_LIBRARIES_MAX ||
        strlen(name) >= VT_LIBRARY_NAME_SIZE || strchr(name, '\n') != nullptr) {
        return vt_refuse(
            s->err, VT_E_LIMIT, s->plugin, "libraries",
            "at most %u private libraries are allowed, with one-line paths "
            "of under %u bytes: link some statically or rename them",
            VT_LIBRARIES_MAX, VT_LIBRARY_NAME_SIZE);
    }
    library = &found->at[found->count++];
    memcpy(library->name, name, strlen(name) + 1);
    locate(s, name, path);
    status = vt_file_check(s->policy, path, s->err);
    if (status == VT_OK) {
        status = vt_shared_object_read(path, library, s->err);
    }
    if (status == VT_OK) {
        vt_hash_plain(library->bytes, library->len, &hash);
        vt_hex_encode(hash.b, sizeof hash.b, hex);
        (void)snprintf(found->rows + used, sizeof found->rows - used,
                       VT_MANIFEST_LIBRARY "%s %s\n", hex, name);
    }
    return status;
}

static struct object object_of(struct vt_view file, const char *name,
                               const struct object *loader)
{
    struct object o = {.entries = segment(file, PT_DYNAMIC, 0),
                       .name = name,
                       .loader = loader};
    uint64_t address;

    if (next_entry(&o, DT_STRTAB, &(size_t){0}, &address)) {
        o.strings = segment(file, PT_LOAD, address);
    }
    return o;
}

/* Breadth first, like the linker. objects[i + 1] is library i. */
vt_status vt_libraries_read(const struct vt_registry_policy *policy,
                            const char *path, struct vt_view bytes,
                            struct vt_libraries *out, struct vt_err *err)
{
    const struct search s = {policy, path, out, err};
    struct object objects[VT_LIBRARIES_MAX + 1] = {
        object_of(bytes, "", nullptr)};

    for (size_t i = 0; i <= out->count; i++) {
        char name[PATH_MAX];
        const char *needed;
        size_t at = 0;

        while ((needed = next_text(&objects[i], DT_NEEDED, &at)) != nullptr) {
            const struct vt_library *added = &out->at[out->count];
            vt_status status;

            if (!find(&s, &objects[i], needed, name) || is_found(out, name)) {
                continue;
            }
            status = add(&s, name);
            if (status != VT_OK) {
                return status;
            }
            objects[out->count] = object_of(
                vt_view_of(added->bytes, added->len), added->name, &objects[i]);
        }
    }
    return VT_OK;
}

vt_status vt_libraries_of(const char *path, struct vt_libraries *out,
                          struct vt_err *err)
{
    const struct vt_registry_policy policy = {.trust_any_owner = 1};
    struct vt_library plugin = {};
    vt_status status = vt_shared_object_read(path, &plugin, err);

    if (status == VT_OK) {
        status = vt_libraries_read(
            &policy, path, vt_view_of(plugin.bytes, plugin.len), out, err);
    }
    vt_free(plugin.bytes);
    return status;
}

void vt_libraries_fini(struct vt_libraries *libraries)
{
    for (size_t i = 0; i < libraries->count; i++) {
        vt_free(libraries->at[i].bytes);
    }
}

unsigned vt_libraries_ascent(const struct vt_libraries *libraries)
{
    unsigned most = 0;

    for (size_t i = 0; i < libraries->count; i++) {
        unsigned count = 0;

        for (const char *up = libraries->at[i].name;
             (up = strstr(up, "../")) != nullptr; up++) {
            count++;
        }
        most = count > most ? count : most;
    }
    return most;
}
