/* SPDX-License-Identifier: Apache-2.0
 *
 * sections.c - see sections.h.
 */
#include "config/sections.h"

#include "base/log.h"
#include "base/status.h"
#include "config/ini.h"
#include "config/value.h"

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
    s->stored_count = VT_SECTIONS_MAX;
    s->tail = &s->rows;
    vt_arena_init(&s->arena, ARENA_MAX);
    s->dir = vt_sections_text(s, "%s", dir);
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

static struct vt_config_row *append(struct vt_sections *s,
                                    const struct vt_config_row *from,
                                    struct vt_err *err)
{
    struct vt_config_row *row = vt_arena_dup(&s->arena, from, sizeof *from);

    if (row != NULL) {
        char **const texts[] = {
            &row->section,     &row->key,           &row->name,
            &row->value,       &row->quoted,        &row->literal_section,
            &row->literal_key, &row->literal_value, &row->where};

        for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
            *texts[i] = vt_sections_text(s, "%s", *texts[i]);
        }
    }
    if (row == NULL || s->is_out_of_memory) {
        (void)vt_err_set(err, VT_E_NOMEM, "%s: out of memory", from->where);
        return NULL;
    }
    row->taken = 1;
    *s->tail = row;
    s->tail = &row->next;
    return row;
}

static vt_status keep_row(void *ctx, const struct vt_config_row *row,
                          struct vt_err *err)
{
    struct vt_sections *s = ctx;

    if (s->row_count++ == VT_CONFIG_ROWS_MAX) {
        return vt_err_set(err, VT_E_LIMIT, "%s: more than %u rows", row->where,
                          VT_CONFIG_ROWS_MAX);
    }
    return append(s, row, err) == NULL ? VT_E_NOMEM : VT_OK;
}

vt_status vt_sections_read(struct vt_sections *s, const char *name,
                           struct vt_view raw, struct vt_err *err)
{
    return vt_sections_report(s, vt_ini_scan(name, raw, keep_row, s, err), err);
}

struct vt_config_row *vt_sections_add(struct vt_sections *s,
                                      const char *section, const char *key,
                                      const char *value, const char *where,
                                      struct vt_err *err)
{
    struct vt_config_row row = {.where = vt_sections_text(s, "%s", where),
                                .is_final = 1};

    row.section = row.literal_section = vt_sections_text(s, "%s", section);
    row.key = row.name = row.literal_key = vt_sections_text(s, "%s", key);
    row.value = row.quoted = row.literal_value =
        vt_sections_text(s, "%s", value);
    return append(s, &row, err);
}

struct vt_config_row *vt_sections_row(const struct vt_sections *s,
                                      const char *section, const char *key)
{
    struct vt_config_row *row = s->rows;

    while (row != NULL &&
           (strcmp(row->section, section) != 0 || strcmp(row->key, key) != 0)) {
        row = row->next;
    }
    return row;
}

vt_status vt_sections_report(struct vt_sections *s, vt_status status,
                             const struct vt_err *err)
{
    if (status == VT_OK || status == VT_E_NOMEM || s->report.problem == NULL) {
        return status;
    }
    s->report.problem(s->report.ctx, err->text);
    s->problem_count++;
    return VT_OK;
}

vt_status vt_sections_take(struct vt_sections *s,
                           vt_status (*take)(void *ctx,
                                             struct vt_config_row *row,
                                             struct vt_err *err),
                           void *ctx, struct vt_err *err)
{
    vt_status status = VT_OK;

    for (struct vt_config_row *row = s->rows; row != NULL && status == VT_OK;
         row = row->next) {
        if (!row->is_refused) {
            status = vt_sections_report(s, take(ctx, row, err), err);
        }
    }
    return status;
}

/* The names of the tables come first. Returns NULL after the last. */
static const char *section_at(const struct vt_sections *s,
                              const char *const *lists, uint32_t i)
{
    struct vt_tab table;
    uint32_t count = 0;

    while (s->list(count, &table) != NULL) {
        count++;
    }
    return i < count ? s->list(i, &table) : lists[i - count];
}

vt_status vt_sections_refuse(struct vt_sections *s, struct vt_config_row *row,
                             const char *owner, const char *const *lists,
                             struct vt_err *err)
{
    const char *all = "";
    const char *nearest = NULL;
    size_t least = strlen(row->section) < 4 ? strlen(row->section) : 4;
    const char *name;

    for (struct vt_config_row *r = row; r != NULL; r = r->next) {
        r->is_refused |= strcmp(r->section, row->section) == 0;
    }
    for (uint32_t i = 0; (name = section_at(s, lists, i)) != NULL; i++) {
        const size_t distance = vt_value_distance(row->section, name);

        if (distance < least) {
            least = distance;
            nearest = name;
        }
        all = vt_sections_text(s, "%s%s%s", all, i == 0 ? "" : ", ", name);
    }
    return nearest != NULL
               ? vt_err_set(err, VT_E_INVALID,
                            "%s: unknown section [%.60s], did you mean [%s]?",
                            row->where, row->section, nearest)
               : vt_err_set(err, VT_E_INVALID,
                            "%s: unknown section [%.60s]; a %s has %s",
                            row->where, row->section, owner, all);
}

vt_status vt_sections_require(struct vt_sections *s, const char *name,
                              const struct vt_options *options,
                              struct vt_err *err)
{
    const struct vt_tab table = vt_options_table(options);
    const char *section = vt_options_section(options);
    vt_status status = VT_OK;

    for (uint32_t i = 0; i < table.count && status == VT_OK; i++) {
        const struct vt_key *key = VT_AT(struct vt_key, table, i);

        if ((key->flags & VT_KF_REQUIRED) != 0 &&
            vt_sections_row(s, section, key->name) == NULL) {
            (void)vt_err_set(err, VT_E_INVALID,
                             "%s: [%s] needs the option '%s': %s", name,
                             section, key->name, key->doc);
            status = vt_sections_report(s, VT_E_INVALID, err);
        }
    }
    return status;
}

vt_status vt_sections_options(struct vt_sections *s, const char *name,
                              const char *section, struct vt_tab table,
                              struct vt_options **out, struct vt_err *err)
{
    vt_status status = vt_options_new(section, table, s->dir, out, err);

    for (struct vt_config_row *row = s->rows; row != NULL && status == VT_OK;
         row = row->next) {
        if (strcmp(row->section, section) == 0) {
            row->taken = 1;
            status =
                vt_sections_report(s, vt_sections_set(s, *out, row, err), err);
        }
    }
    if (status == VT_OK) {
        status = vt_sections_require(s, name, *out, err);
    }
    if (status != VT_OK) {
        vt_options_free(*out);
        *out = NULL;
    }
    return status;
}

void vt_sections_log_warnings(struct vt_sections *s)
{
    for (struct vt_config_row *row = s->rows; row != NULL; row = row->next) {
        if (row->warning != NULL) {
            vt_log("config", VT_LOG_WARN, "%s: [%s] %s: %s", row->where,
                   row->section, row->name, row->warning);
            row->warning = NULL;
        }
    }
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

vt_status vt_sections_store(struct vt_sections *s, const char *name,
                            void *config, struct vt_err *err)
{
    vt_status status = VT_OK;
    struct vt_tab table;

    for (uint32_t i = 0; status == VT_OK && s->list(i, &table) != NULL; i++) {
        status = vt_sections_require(s, name, s->options[i], err);
        if (i < s->stored_count) {
            vt_options_store(s->options[i], config);
        }
    }
    return status;
}
