/* SPDX-License-Identifier: Apache-2.0
 *
 * canonical.c - one text of everything that must be equal on all nodes, and
 * the first difference between two such texts.
 */
#include "config/chain_config.h"

#include "base/bytes.h"

#include <stdio.h>
#include <string.h>

static void put_people(const char *section, const struct vt_people *people,
                       struct vt_buf *out)
{
    for (size_t i = 0; i < people->count; i++) {
        const struct vt_person *p = &people->rows[i];

        (void)vt_buf_printf(out, "%s.%02zu.%s=%s\n", section, i, p->name,
                            p->address);
    }
}

static int is_open_to_anybody(const struct vt_permission_config *p)
{
    return strcmp(p->transact, "anybody") == 0 &&
           strcmp(p->deploy, "anybody") == 0 &&
           strcmp(p->register_assets, "anybody") == 0 &&
           strcmp(p->create_chains, "anybody") == 0;
}

vt_status vt_chain_config_canonical(const struct vt_chain_config *config,
                                    struct vt_view extra, struct vt_buf *out)
{
    char pk[129];

    (void)vt_options_consensus(vt_sections_find(&config->sections, "chain"),
                               out);
    (void)vt_options_consensus(vt_sections_find(&config->sections, "economy"),
                               out);
    (void)vt_options_consensus(vt_sections_find(&config->sections, "election"),
                               out);
    if (config->access.is_listed) {
        (void)vt_options_consensus(
            vt_sections_find(&config->sections, "channel"), out);
    }
    /* From rule version 2, compound transactions use gas without any VM. */
    if (config->engine_count > 0 || config->rule_version >= 2) {
        (void)vt_options_consensus(
            vt_sections_find(&config->sections, "contracts"), out);
    }
    if (config->rule_version >= 2) {
        (void)vt_options_consensus(vt_sections_find(&config->sections, "fees"),
                                   out);
    }
    if (config->rule_version >= 3) {
        (void)vt_options_consensus(vt_sections_find(&config->sections, "exits"),
                                   out);
    }
    if (!is_open_to_anybody(&config->permissions)) {
        (void)vt_options_consensus(
            vt_sections_find(&config->sections, "permissions"), out);
    }
    for (size_t i = 0; i < config->validator_count; i++) {
        const struct vt_validator_entry *v = &config->validators[i];

        vt_hex_encode(v->pk, v->pk_len, pk);
        (void)vt_buf_printf(out, "validators.%03zu.%s=%s,%llu\n", i, v->name,
                            pk, (unsigned long long)v->weight);
    }
    put_people("governors", &config->governors, out);
    put_people("registrars", &config->registrars, out);
    vt_plugin_rules_canonical(&config->publishers, out);
    for (size_t i = 0; i < config->genesis_count; i++) {
        const struct vt_genesis_entry *g = &config->genesis[i];

        (void)vt_buf_printf(out, "genesis.%04zu.%s=%s %s\n", i, g->address,
                            g->amount, g->asset);
    }
    return vt_buf_put(out, extra.ptr, extra.len);
}

/* The line starting at *at, without its newline; moves *at behind it. */
static struct vt_view take_line(struct vt_view text, size_t *at)
{
    const uint8_t *start = text.ptr + *at;
    size_t left = text.len - *at;
    const uint8_t *end = left == 0 ? NULL : memchr(start, '\n', left);
    size_t len = end == NULL ? left : (size_t)(end - start);

    *at += len + (end != NULL);
    return vt_view_of(start, len);
}

static struct vt_view key_of(struct vt_view line)
{
    const uint8_t *eq = line.len == 0 ? NULL : memchr(line.ptr, '=', line.len);

    return vt_view_of(line.ptr,
                      eq == NULL ? line.len : (size_t)(eq - line.ptr));
}

/* The value of key in text; 0 when there is no such line. */
static int find_value(struct vt_view text, struct vt_view key,
                      struct vt_view *value)
{
    for (size_t at = 0; at < text.len;) {
        struct vt_view line = take_line(text, &at);

        if (vt_view_eq(key_of(line), key) && line.len > key.len) {
            *value = vt_view_of(line.ptr + key.len + 1, line.len - key.len - 1);
            return 1;
        }
    }
    return 0;
}

void vt_chain_config_diff(struct vt_view ours, struct vt_view theirs, char *out,
                          size_t len)
{
    struct vt_view value;

    out[0] = '\0';
    for (size_t at = 0; at < ours.len;) {
        struct vt_view line = take_line(ours, &at);
        struct vt_view key = key_of(line);
        struct vt_view mine;

        if (!find_value(ours, key, &mine)) {
            continue;
        }
        if (!find_value(theirs, key, &value)) {
            (void)snprintf(out, len, "%.*s: ours %.*s, chain has none",
                           (int)key.len, (const char *)key.ptr, (int)mine.len,
                           (const char *)mine.ptr);
            return;
        }
        if (!vt_view_eq(mine, value)) {
            (void)snprintf(out, len, "%.*s: ours %.*s, chain %.*s",
                           (int)key.len, (const char *)key.ptr, (int)mine.len,
                           (const char *)mine.ptr, (int)value.len,
                           (const char *)value.ptr);
            return;
        }
    }
    for (size_t at = 0; at < theirs.len;) {
        struct vt_view line = take_line(theirs, &at);
        struct vt_view key = key_of(line);

        if (line.len > key.len && !find_value(ours, key, &value)) {
            (void)snprintf(out, len, "%.*s: ours none, chain %.*s",
                           (int)key.len, (const char *)key.ptr,
                           (int)(line.len - key.len - 1),
                           (const char *)line.ptr + key.len + 1);
            return;
        }
    }
}
