/* SPDX-License-Identifier: Apache-2.0
 *
 * governed.c - merges a change of parameters into a chain's configuration.
 */
#include "config/governed.h"

#include "base/status.h"

#include <stdio.h>
#include <string.h>

#define NAME_SIZE 160u

/* Every node must accept the same changes, so this list is a consensus rule. A
 * name that ends in a dot stands for all that begin with it. */
static const char *const governed[] = {"chain.rules",
                                       "chain.fee_min",
                                       "chain.block_max",
                                       "chain.tx_max",
                                       "chain.approvals",
                                       "chain.engines",
                                       "chain.settlements",
                                       "economy.burn_rate",
                                       "economy.burn_max",
                                       "election.",
                                       "contracts.block_gas",
                                       "contracts.gas_price",
                                       "fees.",
                                       "governors.",
                                       "engine."};

/* These join the list in VT_RULES_PLUGINS. */
static const char *const governed_plugins[] = {"chain.signatures",
                                               "chain.request_memory", "exits.",
                                               "permissions.", "publishers."};

static const char *const other_commands[][2] = {
    {"chain.consensus", "chain switch"},
    {"consensus.", "chain switch"},
    {"validators.", "chain add-validator"},
    {"registrars.", "registrars set"},
    {"channel.", "read-policy set"}};

struct merge {
    const struct vt_chain_config *base;
    struct vt_buf seen; /* "\nNAME\n" for each row of the change */
    vt_ini_row_fn fn;
    void *ctx;
};

static int matches(const char *pattern, const char *section, const char *key)
{
    const size_t len = strlen(pattern);
    char name[NAME_SIZE];

    (void)snprintf(name, sizeof name, "%s.%s", section, key);
    return strncmp(name, pattern, len + (pattern[len - 1] != '.')) == 0;
}

/* These join the list in VT_RULES_LASTING_KEYS. */
static bool is_governed_from_4(const char *section, const char *key)
{
    return matches("chain.forget_request_keys", section, key) ||
           matches("chain.parent_age_max", section, key) ||
           matches("chain.empty_block_interval", section, key);
}

/* Names of governors differ by letter case, so this compares `name`. */
static int is_removable(const struct vt_config_row *row, const char *section,
                        const char *name)
{
    while (row != NULL && (strcmp(row->section, section) != 0 ||
                           strcmp(row->name, name) != 0)) {
        row = row->next;
    }
    return row != NULL && (strcmp(section, "governors") == 0 ||
                           strcmp(section, "publishers") == 0);
}

int vt_is_governed(uint32_t version, const char *section, const char *key)
{
    for (size_t i = 0; i < sizeof governed / sizeof governed[0]; i++) {
        if (matches(governed[i], section, key)) {
            return 1;
        }
    }
    for (size_t i = 0; i < sizeof governed_plugins / sizeof governed_plugins[0];
         i++) {
        if (matches(governed_plugins[i], section, key)) {
            return version >= VT_RULES_PLUGINS;
        }
    }
    return version >= VT_RULES_LASTING_KEYS && is_governed_from_4(section, key);
}

/* Transactions change the channel, so the INI is out of date. Older rules have
 * no request keys, exits or permissions, and their list stays as their release
 * gave it. */
static int is_listed(const struct vt_chain_config *config, const char *section,
                     const struct vt_key *key)
{
    return (key->flags & VT_KF_CONSENSUS) != 0 &&
           strcmp(section, "channel") != 0 &&
           (config->rule_version >= VT_RULES_LASTING_KEYS ||
            !is_governed_from_4(section, key->name)) &&
           (config->rule_version >= VT_RULES_PLUGINS ||
            (!matches("chain.request_memory", section, key->name) &&
             !matches("exits.", section, key->name) &&
             !matches("permissions.", section, key->name)));
}

void vt_governed_list(const struct vt_chain_config *config, vt_ini_row_fn fn,
                      void *ctx)
{
    const char *section;
    struct vt_tab table;

    for (uint32_t i = 0; (section = vt_chain_config_table(i, &table)); i++) {
        for (uint32_t k = 0; k < table.count; k++) {
            const struct vt_key *key = VT_AT(struct vt_key, table, k);
            const struct vt_config_row *row =
                vt_sections_row(&config->sections, section, key->name);

            if (is_listed(config, section, key)) {
                (void)fn(ctx, section, key->name,
                         row != NULL ? row->value : key->defval, "", NULL);
            }
        }
    }
    for (size_t i = 0; i < config->governors.count; i++) {
        const struct vt_person *p = &config->governors.rows[i];

        (void)fn(ctx, "governors", p->name, p->address, "", NULL);
    }
    for (const struct vt_config_row *row = config->sections.rows; row != NULL;
         row = row->next) {
        if (strcmp(row->section, "publishers") == 0) {
            (void)fn(ctx, row->section, row->name, row->value, "", NULL);
        }
    }
}

static vt_status refuse(const char *section, const char *key,
                        struct vt_err *err)
{
    if (vt_is_governed(VT_RULES_LASTING_KEYS, section, key)) {
        return vt_err_set(err, VT_E_INVALID,
                          "%s.%s is fixed before rule version %u; run `vtchain "
                          "chain upgrade` first",
                          section, key,
                          vt_is_governed(VT_RULES_PLUGINS, section, key)
                              ? VT_RULES_PLUGINS
                              : VT_RULES_LASTING_KEYS);
    }
    for (size_t i = 0; i < sizeof other_commands / sizeof *other_commands;
         i++) {
        if (matches(other_commands[i][0], section, key)) {
            return vt_err_set(err, VT_E_INVALID,
                              "%s.%s is changed with `vtchain %s`", section,
                              key, other_commands[i][1]);
        }
    }
    return vt_err_set(err, VT_E_INVALID,
                      "%s.%s is not a parameter that governors can change; "
                      "`vtchain chain params` lists them",
                      section, key);
}

static int was_seen(struct merge *m, const char *section, const char *key)
{
    char line[2 * NAME_SIZE];

    (void)snprintf(line, sizeof line, "\n%s.%s\n", section, key);
    return strstr(vt_buf_text(&m->seen), line) != NULL;
}

static vt_status on_change(void *ctx, const char *section, const char *key,
                           const char *value, const char *where,
                           struct vt_err *err)
{
    struct merge *m = ctx;
    char name[NAME_SIZE];

    (void)where; /* The user typed names, and knows no line numbers. */
    (void)snprintf(name, sizeof name, "%s.%s", section, key);
    if (!vt_is_governed(m->base->rule_version, section, key)) {
        return refuse(section, key, err);
    }
    if (was_seen(m, section, key)) {
        return vt_err_set(err, VT_E_INVALID, "%s is given twice", name);
    }
    if (vt_buf_printf(&m->seen, "\n%s.%s\n", section, key) != VT_OK) {
        return vt_err_set(err, m->seen.failed, "%s: out of memory", name);
    }
    if (value[0] != '\0') {
        return m->fn(m->ctx, section, key, value, name, err);
    }
    return is_removable(m->base->sections.rows, section, key)
               ? VT_OK
               : vt_err_set(err, VT_E_INVALID,
                            "%s needs a value; only the name of a current "
                            "governor or pinned plugin may have none, which "
                            "removes it",
                            name);
}

vt_status vt_governed_merge(const struct vt_chain_config *base,
                            struct vt_view text, vt_ini_row_fn fn, void *ctx,
                            struct vt_err *err)
{
    struct merge m = {base, VT_BUF_INIT(1u << 20), fn, ctx};
    vt_status status =
        vt_ini_read_text(VT_GOVERNED_ORIGIN, (const char *)text.ptr, text.len,
                         on_change, &m, err);

    for (const struct vt_config_row *row = base->sections.rows;
         row != NULL && status == VT_OK; row = row->next) {
        if (!was_seen(&m, row->section, row->name)) {
            status =
                fn(ctx, row->section, row->name, row->value, row->where, err);
        }
    }
    vt_buf_fini(&m.seen);
    return status;
}
