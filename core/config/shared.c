/* SPDX-License-Identifier: Apache-2.0
 *
 * shared.c - the part of a chain's INI that is everybody's business. What a
 * node stores where, and how much it spends on the chain, is its own: a
 * stranger's INI must not say it.
 */
#include "config/chain_config.h"

#include <vt/plugin.h>

#include "base/status.h"
#include "config/ini.h"

#include <string.h>

struct sharing {
    struct vt_buf *out;
    char section[96];
};

static int is_own_section(const char *section)
{
    return strncmp(section, "storage.", 8) == 0 ||
           strncmp(section, "ledger.", 7) == 0;
}

/* Keys of [chain] that each node sets for itself. One that is not known is
 * kept: whoever reads the result refuses it with a suggestion. */
static int is_own_key(const char *key)
{
    struct vt_tab table;

    (void)vt_chain_config_table(0, &table);
    for (uint32_t i = 0; i < table.count; i++) {
        const struct vt_key *k = VT_AT(struct vt_key, table, i);

        if (strcmp(k->name, key) == 0) {
            return (k->flags & VT_KF_CONSENSUS) == 0 &&
                   strcmp(key, "consensus") != 0 && strcmp(key, "channel") != 0;
        }
    }
    return 0;
}

static vt_status on_row(void *ctx, const char *section, const char *key,
                        const char *value, const char *where,
                        struct vt_err *err)
{
    struct sharing *s = ctx;

    if (is_own_section(section) ||
        (strcmp(section, "chain") == 0 && is_own_key(key))) {
        return VT_OK;
    }
    if (strlen(section) >= sizeof s->section) {
        return vt_err_set(err, VT_E_INVALID,
                          "%s: the section's name is too "
                          "long",
                          where);
    }
    if (strcmp(section, s->section) != 0) {
        (void)vt_buf_printf(s->out, "[%s]\n", section);
        memcpy(s->section, section, strlen(section) + 1);
    }
    return vt_buf_printf(s->out, "%s = %s\n", key, value) == VT_OK
               ? VT_OK
               : vt_err_set(err, s->out->failed,
                            "%s: more than %zu bytes without comments", where,
                            s->out->max);
}

vt_status vt_chain_config_shared(const char *name, const char *text, size_t len,
                                 struct vt_buf *out, struct vt_err *err)
{
    struct sharing s = {.out = out};

    return vt_ini_read_text(name, text, len, on_row, &s, err);
}
