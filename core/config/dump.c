/* SPDX-License-Identifier: Apache-2.0
 *
 * dump.c - see dump.h.
 */
#include "config/dump.h"

#include <string.h>

#define ORIGIN_COLUMN 40u

/* The core's tables come first. Returns NULL after the last. */
static const struct vt_options *options_at(const struct vt_dump *dump, size_t i)
{
    size_t core = 0;

    while (core < VT_SECTIONS_MAX && dump->sections->options[core] != NULL) {
        core++;
    }
    if (i < core) {
        return dump->sections->options[i];
    }
    return i - core < dump->plugin_count ? dump->plugins[i - core] : NULL;
}

static int has_table(const struct vt_dump *dump,
                     const struct vt_config_row *row)
{
    const struct vt_options *o;

    for (size_t i = 0; (o = options_at(dump, i)) != NULL; i++) {
        if (strcmp(vt_options_section(o), row->section) == 0 &&
            vt_options_key(o, row->key) != NULL) {
            return 1;
        }
    }
    return 0;
}

static struct vt_dump_entry entry_of(const struct vt_options *o, uint32_t i)
{
    const struct vt_key *key = VT_AT(struct vt_key, vt_options_table(o), i);
    const int is_secret = (key->flags & VT_KF_SECRET) != 0;

    return (struct vt_dump_entry){
        .section = vt_options_section(o),
        .key = key->name,
        .value = is_secret ? "(secret)" : vt_options_text(o, i),
        .origin = vt_options_origin(o, i),
        .is_secret = is_secret,
        .is_literal = (key->flags & VT_KF_CONSENSUS) != 0};
}

void vt_dump_each(const struct vt_dump *dump,
                  void (*fn)(void *ctx, const struct vt_dump_entry *entry),
                  void *ctx)
{
    const struct vt_options *o;

    for (size_t i = 0; (o = options_at(dump, i)) != NULL; i++) {
        for (uint32_t k = 0; k < vt_options_table(o).count; k++) {
            const struct vt_dump_entry entry = entry_of(o, k);

            fn(ctx, &entry);
        }
    }
    for (const struct vt_config_row *row = dump->sections->rows; row != NULL;
         row = row->next) {
        const struct vt_dump_entry entry = {.section = row->section,
                                            .key = row->name,
                                            .value = row->value,
                                            .origin = row->where,
                                            .is_literal =
                                                dump->sections->is_literal};

        if (!has_table(dump, row)) {
            fn(ctx, &entry);
        }
    }
}

struct printing {
    struct vt_buf *out;
    const char *section;
};

static void print_entry(void *ctx, const struct vt_dump_entry *entry)
{
    struct printing *p = ctx;
    size_t start;

    if (strcmp(p->section, entry->section) != 0) {
        (void)vt_buf_printf(p->out, "%s[%s]\n",
                            p->section[0] == '\0' ? "" : "\n", entry->section);
        p->section = entry->section;
    }
    start = p->out->len;
    (void)vt_buf_printf(p->out, "%s", entry->is_secret ? "; " : "");
    vt_row_put(entry->key, entry->value, entry->is_literal, p->out);
    for (size_t n = p->out->len - start; n < ORIGIN_COLUMN; n++) {
        (void)vt_buf_put_u8(p->out, ' ');
    }
    (void)vt_buf_printf(p->out, " ; ");
    /* A quote in a file's name could close one that the value leaves open. */
    for (const char *c = entry->origin; *c != '\0'; c++) {
        (void)vt_buf_put_u8(p->out,
                            strchr("\"'\r\n", *c) != NULL ? '?' : (uint8_t)*c);
    }
    (void)vt_buf_put_u8(p->out, '\n');
}

vt_status vt_dump_text(const struct vt_dump *dump, struct vt_buf *out)
{
    struct printing p = {out, ""};

    vt_dump_each(dump, print_entry, &p);
    return out->failed;
}
