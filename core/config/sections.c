/* SPDX-License-Identifier: Apache-2.0
 *
 * sections.c - see sections.h.
 */
#include "config/sections.h"

#include "base/status.h"

#include <stdio.h>
#include <string.h>

/* More than the limits on the rows of all sections allow together. */
#define ARENA_MAX ((size_t)64 << 20)

vt_status vt_sections_init(struct vt_sections *s, vt_section_fn list,
                           const char *dir, struct vt_err *err)
{
    vt_status status = VT_OK;
    const char *name;
    struct vt_tab table;

    s->list = list;
    s->tail = &s->rows;
    vt_arena_init(&s->arena, ARENA_MAX);
    for (uint32_t i = 0; status == VT_OK && (name = list(i, &table)); i++) {
        status = vt_options_new(name, table, dir, &s->options[i], err);
    }
    return status;
}

void vt_sections_fini(struct vt_sections *s)
{
    for (uint32_t i = 0; i < VT_SECTIONS_MAX; i++) {
        vt_options_free(s->options[i]);
    }
    vt_arena_fini(&s->arena);
}

char *vt_sections_text(struct vt_sections *s, const char *fmt, ...)
{
    static char empty[1];
    va_list args;
    size_t size;
    char *text;

    va_start(args, fmt);
    size = (size_t)vsnprintf(NULL, 0, fmt, args) + 1;
    va_end(args);
    text = vt_arena_alloc(&s->arena, size);
    if (text == NULL) {
        s->is_out_of_memory = 1;
        return empty;
    }
    va_start(args, fmt);
    (void)vsnprintf(text, size, fmt, args);
    va_end(args);
    return text;
}

struct vt_config_row *vt_sections_add(struct vt_sections *s,
                                      const char *section, const char *key,
                                      const char *value, const char *where,
                                      struct vt_err *err)
{
    const struct vt_config_row row = {.section =
                                          vt_sections_text(s, "%s", section),
                                      .key = vt_sections_text(s, "%s", key),
                                      .value = vt_sections_text(s, "%s", value),
                                      .where = vt_sections_text(s, "%s", where),
                                      .taken = 1};
    struct vt_config_row *copy = vt_arena_dup(&s->arena, &row, sizeof row);

    if (copy == NULL || s->is_out_of_memory) {
        (void)vt_err_set(err, VT_E_NOMEM, "%s: out of memory", where);
        return NULL;
    }
    *s->tail = copy;
    s->tail = &copy->next;
    return copy;
}

struct vt_options *vt_sections_find(const struct vt_sections *s,
                                    const char *section)
{
    const char *name;
    struct vt_tab table;

    for (uint32_t i = 0; (name = s->list(i, &table)); i++) {
        if (strcmp(name, section) == 0) {
            return s->options[i];
        }
    }
    return NULL;
}

vt_status vt_sections_store(const struct vt_sections *s, void *config,
                            struct vt_err *err)
{
    vt_status status = VT_OK;
    struct vt_tab table;

    for (uint32_t i = 0; status == VT_OK && s->list(i, &table) != NULL; i++) {
        status = vt_options_check(s->options[i], err);
        vt_options_store(s->options[i], config);
    }
    return status;
}
