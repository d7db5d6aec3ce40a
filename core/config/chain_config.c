/* SPDX-License-Identifier: Apache-2.0
 *
 * chain_config.c - reads one chain's INI; rows of plugins wait for the
 * plugin's own table.
 */
#include "config/chain_config.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/items.h"
#include "base/status.h"
#include "config/governed.h"
#include "config/ini.h"
#include "config/value.h"

#include <inttypes.h>
#include <limits.h>
#include <string.h>

/* From 2001 to 2100. */
#define SECONDS_FIRST INT64_C(1000000000)
#define SECONDS_LAST INT64_C(4102444800)

#define ROWS_MAX 1024u

static const char *const kinds[] = {"consensus.", "storage.", "signature.",
                                    "engine.", "settlement."};

static int is_plugin_section(const char *section)
{
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        if (strncmp(section, kinds[i], strlen(kinds[i])) == 0) {
            return 1;
        }
    }
    return 0;
}

/* "<hex public key>[, weight]" */
static vt_status add_validator(struct vt_chain_config *c, char *name,
                               const char *value, const char *where,
                               struct vt_err *err)
{
    size_t hex_len = strcspn(value, ", ");
    const char *rest = value + hex_len + strspn(value + hex_len, ", ");
    struct vt_validator_entry *v;
    int64_t weight = 1;

    if (c->validator_count == VT_MEMBERS_MAX) {
        return vt_err_set(err, VT_E_INVALID, "%s: more than %u validators",
                          where, VT_MEMBERS_MAX);
    }
    for (size_t i = 0; i < c->validator_count; i++) {
        if (strcmp(c->validators[i].name, name) == 0) {
            return vt_err_set(err, VT_E_INVALID,
                              "%s: validator '%s' is listed twice", where,
                              name);
        }
    }
    v = &c->validators[c->validator_count];
    if (hex_len < 2 || hex_len / 2 > sizeof v->pk ||
        vt_hex_decode(value, hex_len, v->pk, hex_len / 2) != 0) {
        return vt_err_set(err, VT_E_INVALID,
                          "%s: validator '%s' needs its public key in "
                          "hexadecimal, perhaps a comma and a weight",
                          where, name);
    }
    if (*rest != '\0' && vt_value_number(VT_T_UINT, "1..1000000000", rest,
                                         &weight, err) != VT_OK) {
        return vt_err_wrap(err, "%s: weight of '%s'", where, name);
    }
    v->pk_len = (uint32_t)(hex_len / 2);
    v->weight = (uint64_t)weight;
    v->name = name;
    c->validator_count++;
    return VT_OK;
}

/* "<amount> <asset>" */
static vt_status add_genesis(struct vt_chain_config *c, char *address,
                             char *value, char *where, struct vt_err *err)
{
    size_t amount_len = strcspn(value, " ");
    char *asset = value + amount_len + strspn(value + amount_len, " ");

    if (amount_len == 0 || *asset == '\0') {
        return vt_err_set(err, VT_E_INVALID,
                          "%s: a genesis row is `address = amount asset`",
                          where);
    }
    if (c->genesis_count == VT_GENESIS_MAX) {
        return vt_err_set(err, VT_E_INVALID, "%s: more than %u genesis rows",
                          where, VT_GENESIS_MAX);
    }
    c->genesis[c->genesis_count++] = (struct vt_genesis_entry){
        address, vt_sections_text(&c->sections, "%.*s", (int)amount_len, value),
        asset, where};
    return VT_OK;
}

/* section is "governors" or "registrars" */
static vt_status add_person(struct vt_people *people, const char *section,
                            char *name, char *address, char *where,
                            struct vt_err *err)
{
    if (people->count == VT_PEOPLE_MAX) {
        return vt_err_set(err, VT_E_INVALID, "%s: more than %u %s", where,
                          VT_PEOPLE_MAX, section);
    }
    for (size_t i = 0; i < people->count; i++) {
        if (strcmp(people->rows[i].name, name) == 0 ||
            strcmp(people->rows[i].address, address) == 0) {
            return vt_err_set(err, VT_E_INVALID,
                              "%s: '%s' is listed twice in [%s]", where, name,
                              section);
        }
    }
    people->rows[people->count++] = (struct vt_person){name, address, where};
    return VT_OK;
}

static vt_status on_row(void *ctx, const char *section, const char *key,
                        const char *value, const char *where,
                        struct vt_err *err)
{
    struct vt_chain_config *c = ctx;
    struct vt_options *options = vt_sections_find(&c->sections, section);
    struct vt_config_row *row =
        vt_sections_add(&c->sections, section, key, value, where, err);

    if (row == NULL) {
        return VT_E_NOMEM;
    }
    if (options != NULL) {
        return vt_options_set(options, key, value, where, err);
    }
    if (strcmp(section, "validators") == 0) {
        return add_validator(c, row->key, value, where, err);
    }
    if (strcmp(section, "genesis") == 0) {
        return add_genesis(c, row->key, row->value, row->where, err);
    }
    if (strcmp(section, "governors") == 0) {
        return add_person(&c->governors, section, row->key, row->value,
                          row->where, err);
    }
    if (strcmp(section, "registrars") == 0) {
        return add_person(&c->registrars, section, row->key, row->value,
                          row->where, err);
    }
    if (strcmp(section, "publishers") == 0) {
        return vt_plugin_rules_add(&c->publishers, key, value, where, err);
    }
    if (is_plugin_section(section)) {
        row->taken = 0;
        return c->plugin_row_count++ < ROWS_MAX
                   ? VT_OK
                   : vt_err_set(err, VT_E_LIMIT,
                                "%s: more than %u plugin options", where,
                                ROWS_MAX);
    }
    return vt_err_set(
        err, VT_E_INVALID,
        "%s: unknown section [%.60s]; a chain has chain, economy, "
        "election, channel, contracts, validators, governors, registrars, "
        "publishers, genesis, ledger.<name>, <kind>.<plugin>",
        where, section);
}

/* The stems in a list with commas. */
static vt_status split(struct vt_sections *s, const char *what,
                       const char *list, uint32_t max, char **out,
                       uint32_t *count, struct vt_err *err)
{
    const char *item;
    size_t len;

    while ((len = vt_item_next(&list, &item)) > 0) {
        if (*count == max) {
            return vt_err_set(err, VT_E_INVALID, "%s: more than %u", what, max);
        }
        out[(*count)++] = vt_sections_text(s, "%.*s", (int)len, item);
    }
    return VT_OK;
}

static vt_status split_engines(struct vt_chain_config *c, struct vt_err *err)
{
    vt_status status = split(&c->sections, "engines", c->engine_list,
                             VT_ENGINES_MAX, c->engines, &c->engine_count, err);

    for (uint32_t i = 0; i < c->engine_count && status == VT_OK; i++) {
        char *slash = strchr(c->engines[i], '/');
        int64_t revision = 1;

        if (slash != NULL) {
            status = vt_value_number(VT_T_UINT, "1..1000000", slash + 1,
                                     &revision, err);
            *slash = '\0';
        }
        if (status != VT_OK) {
            return vt_err_wrap(err, "engines: revision of %s", c->engines[i]);
        }
        c->engine_revisions[i] = (uint64_t)revision;
    }
    return status;
}

static vt_status check_name(const struct vt_chain_config *c, struct vt_err *err)
{
    size_t good = strspn(c->name, "abcdefghijklmnopqrstuvwxyz0123456789-");

    if (c->name[good] != '\0' || c->name[0] < 'a' || c->name[0] > 'z') {
        return vt_err_set(err, VT_E_INVALID,
                          "name '%.40s' must be lowercase letters, digits and "
                          "hyphens, a letter first",
                          c->name);
    }
    return VT_OK;
}

/* `date +%s` gives seconds; a chain from 1970 would mint the gas of all years
 * since then with its first block. */
static vt_status check_time(const struct vt_chain_config *c, struct vt_err *err)
{
    const struct vt_options *o = vt_sections_find(&c->sections, "chain");
    const uint32_t index = (uint32_t)vt_options_index(o, "genesis_time");
    const int64_t time = c->genesis_time_ms;

    return time < SECONDS_FIRST || time > SECONDS_LAST
               ? VT_OK
               : vt_err_set(err, VT_E_INVALID,
                            "%s: genesis_time = %lld are seconds: give "
                            "milliseconds, %lld000",
                            vt_options_origin(o, index), (long long)time,
                            (long long)time);
}

static vt_status check_election(const struct vt_chain_config *c,
                                struct vt_err *err)
{
    const struct vt_election_config *e = &c->election;

    if (e->every > 0 && e->every < 4 * (c->switch_freeze + VT_ELECTION_LEAD)) {
        return vt_err_set(err, VT_E_INVALID,
                          "[election] every is %" PRIu64 ", which is too "
                          "short: give at least %" PRIu64 ", four times "
                          "switch_freeze and %u",
                          e->every, 4 * (c->switch_freeze + VT_ELECTION_LEAD),
                          VT_ELECTION_LEAD);
    }
    if (e->unbond / 3 < e->every) {
        return vt_err_set(err, VT_E_INVALID,
                          "[election] unbond is %" PRIu64
                          ", which is too short: stake must stay slashable for "
                          "two epochs; give at least %" PRIu64,
                          e->unbond, 3 * e->every);
    }
    return VT_OK;
}

/* Turns the options that were read into members, and checks them together. */
static vt_status fill(struct vt_chain_config *c, struct vt_err *err)
{
    if (vt_sections_store(&c->sections, c, err) != VT_OK ||
        check_time(c, err) != VT_OK || check_name(c, err) != VT_OK ||
        check_election(c, err) != VT_OK ||
        split(&c->sections, "signatures", c->scheme_list, VT_SCHEMES_MAX,
              c->schemes, &c->scheme_count, err) != VT_OK ||
        split_engines(c, err) != VT_OK) {
        return VT_E_INVALID;
    }
    if (c->channel[0] == '\0') {
        c->channel = c->name;
    }
    return c->sections.is_out_of_memory
               ? vt_err_set(err, VT_E_NOMEM, "out of memory")
               : VT_OK;
}

/* Exactly one of file and bytes is given. With a base, the bytes amend it. */
static vt_status load(const char *name, const char *dir, const char *bytes,
                      size_t len, const struct vt_chain_config *base,
                      struct vt_chain_config *c, struct vt_err *err)
{
    struct vt_arena *arena = &c->sections.arena;
    const size_t people = VT_PEOPLE_MAX * sizeof(struct vt_person);
    vt_status status =
        vt_sections_init(&c->sections, vt_chain_config_table, dir, err);

    c->path = vt_sections_text(&c->sections, "%s", name);
    c->dir = vt_sections_text(&c->sections, "%s", dir);
    c->validators =
        vt_arena_alloc(arena, VT_MEMBERS_MAX * sizeof *c->validators);
    c->genesis = vt_arena_alloc(arena, VT_GENESIS_MAX * sizeof *c->genesis);
    c->governors.rows = vt_arena_alloc(arena, people);
    c->registrars.rows = vt_arena_alloc(arena, people);
    if (c->validators == NULL || c->genesis == NULL ||
        c->governors.rows == NULL || c->registrars.rows == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "%s: out of memory", name);
    }
    if (status == VT_OK && base != NULL) {
        status =
            vt_governed_merge(base, vt_view_of(bytes, len), on_row, c, err);
    } else if (status == VT_OK) {
        status = bytes == NULL
                     ? vt_ini_read(name, on_row, c, err)
                     : vt_ini_read_text(name, bytes, len, on_row, c, err);
    }
    if (status == VT_OK) {
        status = fill(c, err);
        if (status != VT_OK) {
            (void)vt_err_wrap(err, "%s", name);
        }
    }
    return status;
}

static vt_status load_or_free(const char *name, const char *dir,
                              const char *bytes, size_t len,
                              const struct vt_chain_config *base,
                              struct vt_chain_config **out, struct vt_err *err)
{
    struct vt_chain_config *c = vt_alloc(sizeof *c);
    const vt_status status =
        c == NULL ? VT_E_NOMEM : load(name, dir, bytes, len, base, c, err);

    if (status != VT_OK) {
        vt_chain_config_free(c);
        c = NULL;
    }
    *out = c;
    return status;
}

vt_status vt_chain_config_load(const char *path, struct vt_chain_config **out,
                               struct vt_err *err)
{
    char real[PATH_MAX];
    char dir[PATH_MAX];
    const vt_status status = vt_ini_locate(path, real, dir, err);

    *out = NULL;
    return status == VT_OK ? load_or_free(path, dir, NULL, 0, NULL, out, err)
                           : status;
}

vt_status vt_chain_config_load_text(const char *name, const char *bytes,
                                    size_t len, struct vt_chain_config **out,
                                    struct vt_err *err)
{
    return load_or_free(name, "/", bytes, len, NULL, out, err);
}

vt_status vt_chain_config_amend(const struct vt_chain_config *base,
                                struct vt_view text,
                                struct vt_chain_config **out,
                                struct vt_err *err)
{
    return load_or_free(VT_GOVERNED_ORIGIN, base->dir, (const char *)text.ptr,
                        text.len, base, out, err);
}

void vt_chain_config_free(struct vt_chain_config *c)
{
    if (c != NULL) {
        vt_plugin_rules_fini(&c->publishers);
        vt_sections_fini(&c->sections);
        vt_free(c);
    }
}

vt_status vt_chain_config_options(struct vt_chain_config *config,
                                  const char *section, struct vt_tab table,
                                  struct vt_options **out, struct vt_err *err)
{
    vt_status status = vt_options_new(section, table, config->dir, out, err);

    for (struct vt_config_row *row = config->sections.rows;
         row != NULL && status == VT_OK; row = row->next) {
        if (strcmp(row->section, section) == 0) {
            row->taken = 1;
            status =
                vt_options_set(*out, row->key, row->value, row->where, err);
        }
    }
    if (status == VT_OK) {
        status = vt_options_check(*out, err);
    }
    if (status != VT_OK) {
        vt_options_free(*out);
        *out = NULL;
    }
    return status;
}

vt_status vt_chain_config_finish(const struct vt_chain_config *config,
                                 struct vt_err *err)
{
    for (const struct vt_config_row *row = config->sections.rows; row != NULL;
         row = row->next) {
        if (!row->taken) {
            return vt_err_set(err, VT_E_INVALID,
                              "%s: section [%.60s] belongs to a plugin this "
                              "chain does not use",
                              row->where, row->section);
        }
    }
    return VT_OK;
}
