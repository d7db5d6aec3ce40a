/* SPDX-License-Identifier: Apache-2.0
 *
 * names.c - from what people type to a plugin's name; see search.h.
 */
#include "config.h"

#include "base/file.h"
#include "config/value.h"
#include "plugin/loader.h"
#include "plugin/search.h"

#include <stdio.h>
#include <string.h>

struct id_search {
    const char *id, *last_part;
    char *name;
    bool is_last_part_taken;
};

/* A plugin's file contains its id. */
static bool contains(const char *path, const char *id)
{
    struct vt_buf file = VT_BUF_INIT(VT_PLUGIN_FILE_MAX);
    const bool is_found =
        vt_file_read(path, &file) == 0 && file.len > 0 &&
        memmem(file.data, file.len, id, strlen(id) + 1) != nullptr;

    vt_buf_fini(&file);
    return is_found;
}

/* A file may mention another plugin's id, so the usual name wins. */
static void compare_id(void *ctx, const char *name, const char *path,
                       const struct vt_plugin *builtin)
{
    struct id_search *s = ctx;
    const bool is_usual = strcmp(name, s->last_part) == 0;

    s->is_last_part_taken |= is_usual;
    if ((is_usual || s->name[0] == '\0') &&
        (builtin != nullptr ? strcmp(builtin->id, s->id) == 0
                            : contains(path, s->id))) {
        (void)snprintf(s->name, VT_PLUGIN_NAME_SIZE, "%s", name);
    }
}

const char *vt_registry_name(const struct vt_registry *registry,
                             const char *typed, char room[VT_PLUGIN_NAME_SIZE])
{
    const char *dot = strrchr(typed, '.');
    struct id_search s = {.id = typed, .name = room};

    if (dot == nullptr || strchr(typed, '/') != nullptr ||
        strcmp(dot, ".so") == 0) {
        return typed;
    }
    s.last_part = dot + 1;
    room[0] = '\0';
    vt_registry_walk(registry, compare_id, &s);
    if (room[0] == '\0' && !s.is_last_part_taken &&
        vt_stem_valid(s.last_part)) {
        (void)snprintf(room, VT_PLUGIN_NAME_SIZE, "%s", s.last_part);
    }
    return room[0] == '\0' ? typed : room;
}

struct nearest {
    const char *typed;
    size_t distance;
    char *name;
};

static void compare_name(void *ctx, const char *name, const char *,
                         const struct vt_plugin *)
{
    struct nearest *n = ctx;
    const size_t distance = vt_value_distance(n->typed, name);

    if (distance < n->distance) {
        n->distance = distance;
        (void)snprintf(n->name, VT_PLUGIN_NAME_SIZE, "%s", name);
    }
}

void vt_registry_suggest(const struct vt_registry *registry, const char *typed,
                         char out[VT_PLUGIN_NAME_SIZE])
{
    /* Swapped letters are two edits, and more would fit any short name. */
    struct nearest n = {typed, strlen(typed) < 4 ? 2 : 3, out};

    out[0] = '\0';
    vt_registry_walk(registry, compare_name, &n);
}
