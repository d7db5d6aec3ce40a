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
#include "base/typed.h"
#include "base/utc.h"
#include "config/chain_reading.h"
#include "config/governed.h"
#include "config/ini.h"
#include "config/value.h"

#include <inttypes.h>
#include <limits.h>
#include <string.h>

/* From 2001 to 2100. */
#define SECONDS_FIRST INT64_C(1000000000)
#define SECONDS_LAST INT64_C(4102444800)

/* No chain began before the year 2000. */
#define PLAUSIBLE_MS INT64_C(946684800000)

#define ROWS_MAX 1024u

const char *const vt_ledger_names[VT_LEDGER_COUNT] = {"asset", "contract",
                                                      "application", "log"};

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
    v = vt_grow(c->validators, sizeof *v, c->validator_count,
                &c->validator_cap, 4);
    if (v == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "%s: out of memory", where);
    }
    c->validators = v;
    v += c->validator_count;
    memset(v, 0, sizeof *v);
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
    struct vt_genesis_entry *rows;

    if (amount_len == 0 || *asset == '\0') {
        return vt_err_set(err, VT_E_INVALID,
                          "%s: a genesis row is `address = amount asset`",
                          where);
    }
    if (c->genesis_count == VT_GENESIS_MAX) {
        return vt_err_set(err, VT_E_INVALID, "%s: more than %u genesis rows",
                          where, VT_GENESIS_MAX);
    }
    rows = vt_grow(c->genesis, sizeof *rows, c->genesis_count, &c->genesis_cap,
                   4);
    if (rows == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "%s: out of memory", where);
    }
    c->genesis = rows;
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

static vt_status take_row(void *ctx, struct vt_config_row *row,
                          struct vt_err *err)
{
    static const char *const lists[] = {"validators", "governors", "registrars",
                                        "publishers", "genesis",   NULL};
    struct vt_chain_config *c = ctx;
    const char *section = row->section;
    struct vt_options *options = vt_sections_find(&c->sections, section);

    if (options != NULL || vt_chain_is_plugin_section(section)) {
        row->name = row->key;
    }
    if (options != NULL) {
        return vt_sections_set(&c->sections, options, row, err);
    }
    if (strcmp(section, "validators") == 0) {
        return add_validator(c, row->name, row->value, row->where, err);
    }
    if (strcmp(section, "genesis") == 0) {
        return add_genesis(c, row->name, row->value, row->where, err);
    }
    if (strcmp(section, "governors") == 0) {
        return add_person(&c->governors, section, row->name, row->value,
                          row->where, err);
    }
    if (strcmp(section, "registrars") == 0) {
        return add_person(&c->registrars, section, row->name, row->value,
                          row->where, err);
    }
    if (strcmp(section, "publishers") == 0) {
        return vt_plugin_rules_add(&c->publishers, row->name, row->value,
                                   row->where, err);
    }
    if (!vt_chain_is_plugin_section(section)) {
        return vt_sections_refuse(&c->sections, row, "chain", lists, err);
    }
    row->taken = 0;
    return c->plugin_row_count++ < ROWS_MAX
               ? VT_OK
               : vt_err_set(err, VT_E_LIMIT, "%s: more than %u plugin options",
                            row->where, ROWS_MAX);
}

static vt_status take_amended_row(void *ctx, const char *section,
                                  const char *key, const char *value,
                                  const char *where, struct vt_err *err)
{
    struct vt_chain_config *c = ctx;
    struct vt_config_row *row =
        vt_sections_add(&c->sections, section, key, value, where, err);

    return row == NULL ? VT_E_NOMEM : take_row(c, row, err);
}

static vt_status take_file(struct vt_chain_config *c, struct vt_view raw,
                           struct vt_err *err)
{
    struct vt_sections *s = &c->sections;
    vt_status status = vt_sections_read(s, c->path, raw, err);

    if (status == VT_OK) {
        status = vt_chain_reading_settle(s, err);
    }
    return status == VT_OK ? vt_sections_take(s, take_row, c, err) : status;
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

/* Governors might think that it covers all subchains of this chain. */
static vt_status check_parent_age(const struct vt_chain_config *c,
                                  struct vt_err *err)
{
    return c->parent_age_max_ns == 0 || c->parent[0] != '\0'
               ? VT_OK
               : vt_err_set(err, VT_E_INVALID,
                            "a main chain has no parent: set "
                            "chain.parent_age_max on each subchain");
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

/* Such a chain may exist, and a node that joins it must get the same id. */
static void doubt_time(struct vt_chain_config *c)
{
    const int64_t ms = c->genesis_time_ms;
    const char *digits = vt_sections_text(&c->sections, "%" PRId64, ms);
    const char *meant = vt_sections_text(&c->sections, "%.4s-%.2s-%.2s", digits,
                                         digits + strnlen(digits, 4),
                                         digits + strnlen(digits, 6));
    char date[VT_UTC_SIZE];
    int64_t unused;

    if (ms >= PLAUSIBLE_MS) {
        return;
    }
    vt_sections_row(&c->sections, "chain", "genesis_time")->warning =
        vt_sections_text(
            &c->sections,
            "%s counts milliseconds since 1970 and means %.10s, so the first "
            "block mints the gas of all the years since. Leave it if the chain "
            "exists; for a new chain write a date, such as %s",
            digits, vt_utc_format(ms, 'T', date),
            vt_typed_time(meant, &unused, NULL) == VT_OK ? meant
                                                         : "2030-01-31");
}

/* Under rule version 1, quotes and unusual spaces are part of a name. Later
 * they only enter the id, and an organisation with a comma needs its quotes. */
static void doubt_spelling(struct vt_chain_config *c, struct vt_config_row *row)
{
    struct vt_buf plain = VT_BUF_INIT(2 * (size_t)VT_INI_LINE_MAX);
    const int may_quote =
        c->rule_version >= 2 && strcmp(row->key, "organisations") == 0;
    const int differs = vt_typed_names_respell(row->value, may_quote, &plain);

    if (differs && c->rule_version >= 2) {
        row->warning = vt_sections_text(
            &c->sections,
            "`%.200s` enters the chain's id with %s. Leave it if the chain "
            "exists; for a new chain write `%.200s`",
            row->value, vt_row_surplus(row->value), vt_buf_text(&plain));
    } else if (differs) {
        row->warning = vt_sections_text(
            &c->sections,
            "`%.200s` is read as it stands, with %s, so under rule version 1 "
            "it does not admit `%.200s`. The list is part of the chain's id: "
            "correct a chain that exists with `vtchain read-policy set`, and "
            "for a new chain write plain names or raise [chain] rules",
            row->value, vt_row_surplus(row->value), vt_buf_text(&plain));
    }
    vt_buf_fini(&plain);
}

static void doubt_names(struct vt_chain_config *c)
{
    for (struct vt_config_row *row = c->sections.rows; row != NULL;
         row = row->next) {
        struct vt_err doubt = VT_ERR_INIT;

        if (strcmp(row->section, "channel") != 0 || row->warning != NULL) {
            continue;
        }
        if (vt_typed_names_doubt(row->value, &doubt)) {
            row->warning = vt_sections_text(
                &c->sections,
                "%s. The list is part of the chain's id, so correct a chain "
                "that exists with `vtchain read-policy set`",
                doubt.text);
        } else {
            doubt_spelling(c, row);
        }
    }
}

/* A chain that exists may have such a row in its id, so it is not refused. */
static void doubt_effects(struct vt_chain_config *c)
{
    static const char listed[] = "access = listed; anybody may read this chain";
    const struct {
        const char *section, *key;
        bool has_effect;
        const char *needs;
    } keys[] = {
        {"chain", "anchor_every", c->parent[0] != '\0', "a parent"},
        {"chain", "anchor_depth", c->anchor_every > 0, "anchor_every"},
        {"chain", "isolation_memory", c->is_isolated, "isolation = process"},
        {"chain", "isolation_timeout", c->is_isolated, "isolation = process"},
        {"channel", "organisations", c->access.is_listed, listed},
        {"channel", "roles", c->access.is_listed, listed},
        {"channel", "certificates", c->access.is_listed, listed}};

    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        struct vt_config_row *row =
            vt_sections_row(&c->sections, keys[i].section, keys[i].key);
        const struct vt_key *key = vt_options_key(
            vt_sections_find(&c->sections, keys[i].section), keys[i].key);

        if (row != nullptr && row->warning == nullptr && !keys[i].has_effect &&
            strcmp(row->value, key->defval) != 0) {
            row->warning = vt_sections_text(
                &c->sections, "it has no effect without %s", keys[i].needs);
        }
    }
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

static vt_status read_retain(struct vt_chain_config *c, const char *section,
                             const char *text, struct vt_retain *out,
                             struct vt_err *err)
{
    const struct vt_options *o = vt_sections_find(&c->sections, section);

    if (vt_retain_read(text, out, err) == VT_OK) {
        return VT_OK;
    }
    return vt_err_wrap(
        err, "%s",
        vt_options_origin(o, (uint32_t)vt_options_index(o, "retain")));
}

static vt_status read_retention(struct vt_chain_config *c, struct vt_err *err)
{
    struct vt_retain common;
    vt_status status = read_retain(c, "chain", c->retain_default, &common, err);

    for (int k = 0; k < VT_LEDGER_COUNT && status == VT_OK; k++) {
        const char *section =
            vt_sections_text(&c->sections, "ledger.%s", vt_ledger_names[k]);

        if (c->retain_text[k][0] == '\0') {
            c->retain_text[k] = c->retain_default;
            c->retain[k] = common;
        } else if (!c->sections.is_out_of_memory) {
            status =
                read_retain(c, section, c->retain_text[k], &c->retain[k], err);
        }
    }
    return status;
}

int vt_chain_config_prunes(const struct vt_chain_config *config)
{
    for (int k = 0; k < VT_LEDGER_COUNT; k++) {
        if (config->retain[k].unit != VT_RETAIN_ALL) {
            return 1;
        }
    }
    return 0;
}

size_t vt_chain_config_plugins(const struct vt_chain_config *config,
                               struct vt_plugin_use out[VT_PLUGIN_USES_MAX])
{
    size_t count = 0;

    for (uint32_t i = 0; i < VT_LEDGER_COUNT; i++) {
        const char *own = config->ledger_storage[i];

        out[count++] = (struct vt_plugin_use){
            "storage", own[0] != '\0' ? own : config->storage};
    }
    out[count++] = (struct vt_plugin_use){"storage", config->log_storage};
    for (uint32_t i = 0; i < config->scheme_count; i++) {
        out[count++] = (struct vt_plugin_use){"signature", config->schemes[i]};
    }
    for (uint32_t i = 0; i < config->engine_count; i++) {
        out[count++] = (struct vt_plugin_use){"engine", config->engines[i]};
    }
    return count;
}

int vt_chain_config_uses(const struct vt_chain_config *config, const char *stem)
{
    struct vt_plugin_use uses[VT_PLUGIN_USES_MAX];
    const size_t count = vt_chain_config_plugins(config, uses);

    for (size_t i = 0; i < count; i++) {
        if (strcmp(uses[i].stem, stem) == 0) {
            return 1;
        }
    }
    return 0;
}

/* Checks the members together, and derives the others. */
static vt_status fill(struct vt_chain_config *c, struct vt_err *err)
{
    if (check_time(c, err) != VT_OK || check_name(c, err) != VT_OK ||
        check_parent_age(c, err) != VT_OK || check_election(c, err) != VT_OK ||
        read_retention(c, err) != VT_OK ||
        split(&c->sections, "signatures", c->scheme_list, VT_SCHEMES_MAX,
              c->schemes, &c->scheme_count, err) != VT_OK ||
        split_engines(c, err) != VT_OK) {
        return VT_E_INVALID;
    }
    doubt_time(c);
    doubt_names(c);
    doubt_effects(c);
    if (c->channel[0] == '\0') {
        c->channel = c->name;
    }
    return c->sections.is_out_of_memory
               ? vt_err_set(err, VT_E_NOMEM, "out of memory")
               : VT_OK;
}

struct source {
    const char *name, *dir;
    struct vt_view text;                /* ptr is NULL: read the file `name` */
    const struct vt_chain_config *base; /* if given, the text amends it */
    struct vt_config_report report;
};

static vt_status load(const struct source *from, struct vt_chain_config *c,
                      struct vt_err *err)
{
    const char *name = from->name;
    struct vt_arena *arena = &c->sections.arena;
    const size_t people = VT_PEOPLE_MAX * sizeof(struct vt_person);
    vt_status status =
        vt_sections_init(&c->sections, vt_chain_config_table, from->dir, err);

    c->sections.report = from->report;
    c->path = vt_sections_text(&c->sections, "%s", name);
    c->dir = vt_sections_text(&c->sections, "%s", from->dir);
    c->governors.rows = vt_arena_alloc(arena, people);
    c->registrars.rows = vt_arena_alloc(arena, people);
    if (c->governors.rows == NULL || c->registrars.rows == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "%s: out of memory", name);
    }
    if (status == VT_OK) {
        status = from->base == NULL
                     ? take_file(c, from->text, err)
                     : vt_governed_merge(from->base, from->text,
                                         take_amended_row, c, err);
    }
    if (status == VT_OK) {
        status = vt_sections_store(&c->sections, name, c, err);
    }
    if (status == VT_OK && c->sections.problem_count == 0) {
        status = fill(c, err);
        if (status != VT_OK && err != NULL &&
            strncmp(err->text, name, strlen(name)) != 0) {
            (void)vt_err_wrap(err, "%s", name);
        }
    }
    return vt_sections_report(&c->sections, status, err);
}

static vt_status load_or_free(const struct source *from,
                              struct vt_chain_config **out, struct vt_err *err)
{
    struct vt_chain_config *c = vt_alloc(sizeof *c);
    const vt_status status = c == NULL ? VT_E_NOMEM : load(from, c, err);

    if (status != VT_OK) {
        vt_chain_config_free(c);
        c = NULL;
    }
    *out = c;
    return status;
}

vt_status vt_chain_config_inspect(const char *path,
                                  struct vt_config_report report,
                                  struct vt_chain_config **out,
                                  struct vt_err *err)
{
    char real[PATH_MAX];
    char dir[PATH_MAX];
    const struct source from = {.name = path, .dir = dir, .report = report};
    const vt_status status = vt_ini_locate(path, real, dir, err);

    *out = NULL;
    return status == VT_OK ? load_or_free(&from, out, err) : status;
}

vt_status vt_chain_config_load(const char *path, struct vt_chain_config **out,
                               struct vt_err *err)
{
    return vt_chain_config_inspect(path, (struct vt_config_report){NULL, NULL},
                                   out, err);
}

vt_status vt_chain_config_load_text(const char *name, const char *bytes,
                                    size_t len, struct vt_chain_config **out,
                                    struct vt_err *err)
{
    const struct source from = {
        .name = name, .dir = "/", .text = vt_view_of(len ? bytes : "", len)};

    return load_or_free(&from, out, err);
}

vt_status vt_chain_config_amend(const struct vt_chain_config *base,
                                struct vt_view text,
                                struct vt_chain_config **out,
                                struct vt_err *err)
{
    const struct source from = {.name = VT_GOVERNED_ORIGIN,
                                .dir = base->dir,
                                .text = text,
                                .base = base};

    return load_or_free(&from, out, err);
}

void vt_chain_config_free(struct vt_chain_config *c)
{
    if (c != NULL) {
        vt_plugin_rules_fini(&c->publishers);
        vt_sections_fini(&c->sections);
        vt_free(c->validators);
        vt_free(c->genesis);
        vt_free(c);
    }
}

vt_status vt_chain_config_options(struct vt_chain_config *config,
                                  const char *section, struct vt_tab table,
                                  struct vt_options **out, struct vt_err *err)
{
    return vt_sections_options(&config->sections, config->path, section, table,
                               out, err);
}

vt_status vt_chain_config_finish(struct vt_chain_config *config,
                                 struct vt_err *err)
{
    const char *reported = "";
    vt_status status = VT_OK;

    for (const struct vt_config_row *row = config->sections.rows;
         row != NULL && status == VT_OK; row = row->next) {
        if (!row->taken && strcmp(row->section, reported) != 0) {
            reported = row->section;
            (void)vt_err_set(err, VT_E_INVALID,
                             "%s: section [%.60s] belongs to a plugin this "
                             "chain does not use: name it in [chain] or remove "
                             "the section",
                             row->where, row->section);
            status = vt_sections_report(&config->sections, VT_E_INVALID, err);
        }
    }
    return status;
}
