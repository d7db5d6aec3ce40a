/* SPDX-License-Identifier: Apache-2.0
 *
 * plugin_rules.c - see plugin_rules.h.
 */
#include "config/plugin_rules.h"

#include <vt/plugin.h>

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "config/value.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static vt_status bad_row(const char *id, const char *where, struct vt_err *err)
{
    return vt_err_set(err, VT_E_INVALID,
                      "%s: '%.60s' needs `PUBLISHER PROTOCOL`: the key's 64 "
                      "hex digits or any, then a version or two as 1..2",
                      where, id);
}

static int read_version(const char *text, size_t len, uint32_t *out)
{
    char digits[12] = "";
    int64_t value = 0;

    if (len == 0 || len >= sizeof digits) {
        return 0;
    }
    memcpy(digits, text, len);
    if (vt_value_number(VT_T_UINT, "0..4294967295", digits, &value, NULL) !=
        VT_OK) {
        return 0;
    }
    *out = (uint32_t)value;
    return 1;
}

/* "5" or "5..6" */
static int read_range(const char *text, struct vt_plugin_rule *rule)
{
    const char *dots = strstr(text, "..");
    size_t first = dots == NULL ? strlen(text) : (size_t)(dots - text);
    const char *last = dots == NULL ? text : dots + 2;

    return read_version(text, first, &rule->protocol_min) &&
           read_version(last, strlen(last), &rule->protocol_max) &&
           rule->protocol_min <= rule->protocol_max;
}

static int read_value(const char *value, struct vt_plugin_rule *rule)
{
    size_t len = strcspn(value, " ");

    rule->is_anybody = len == 3 && strncmp(value, "any", 3) == 0;
    if (!rule->is_anybody && vt_hex_decode(value, len, rule->publisher,
                                           sizeof rule->publisher) != 0) {
        return 0;
    }
    return read_range(value + len + strspn(value + len, " "), rule);
}

vt_status vt_plugin_rules_add(struct vt_plugin_rules *rules, const char *id,
                              const char *value, const char *where,
                              struct vt_err *err)
{
    struct vt_plugin_rule rule = {.is_anybody = 0};
    size_t at = 0;

    if (strlen(id) >= sizeof rule.id || !read_value(value, &rule)) {
        return bad_row(id, where, err);
    }
    (void)snprintf(rule.id, sizeof rule.id, "%s", id);
    if (rules->rows == NULL) {
        rules->rows = vt_alloc_array(VT_PLUGIN_RULES_MAX, sizeof *rules->rows);
        if (rules->rows == NULL) {
            return vt_err_set(err, VT_E_NOMEM, "%s: out of memory", where);
        }
    }
    if (rules->count == VT_PLUGIN_RULES_MAX) {
        return vt_err_set(err, VT_E_INVALID, "%s: more than %u plugins", where,
                          VT_PLUGIN_RULES_MAX);
    }
    if (vt_plugin_rules_find(rules, id) != NULL) {
        return vt_err_set(err, VT_E_INVALID, "%s: '%.60s' is listed twice",
                          where, id);
    }
    while (at < rules->count && strcmp(rules->rows[at].id, id) < 0) {
        at++;
    }
    memmove(&rules->rows[at + 1], &rules->rows[at],
            (rules->count - at) * sizeof rule);
    rules->rows[at] = rule;
    rules->count++;
    return VT_OK;
}

void vt_plugin_rules_fini(struct vt_plugin_rules *rules)
{
    vt_free(rules->rows);
}

void vt_plugin_rules_canonical(const struct vt_plugin_rules *rules,
                               struct vt_buf *out)
{
    char hex[65];

    for (size_t i = 0; i < rules->count; i++) {
        const struct vt_plugin_rule *r = &rules->rows[i];

        vt_hex_encode(r->publisher, sizeof r->publisher, hex);
        (void)vt_buf_printf(out, "publishers.%s=%s %" PRIu32 "..%" PRIu32 "\n",
                            r->id, r->is_anybody ? "any" : hex, r->protocol_min,
                            r->protocol_max);
    }
}

const struct vt_plugin_rule *vt_plugin_rules_find(
    const struct vt_plugin_rules *rules, const char *id)
{
    for (size_t i = 0; i < rules->count; i++) {
        if (strcmp(rules->rows[i].id, id) == 0) {
            return &rules->rows[i];
        }
    }
    return NULL;
}
