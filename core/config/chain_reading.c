/* SPDX-License-Identifier: Apache-2.0
 *
 * chain_reading.c - chooses between the two readings of a chain's INI, and
 * rewrites dates, amounts, keys and lists in the strict grammar.
 */
#include "config/chain_reading.h"

#include "base/bytes.h"
#include "base/status.h"
#include "base/text.h"
#include "base/typed.h"
#include "config/chain_config.h"
#include "config/value.h"

#include <fnmatch.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#define DIGITS "0123456789"
#define HEX_DIGITS DIGITS "abcdefABCDEF"
/* The longest [channel] list that was ever valid in the literal reading. */
#define LITERAL_LIST_MAX 180u

enum form {
    FORM_TABLE,     /* the row of its table says everything */
    FORM_TEXT,      /* any text */
    FORM_WORDS,     /* names of plugins */
    FORM_ADAPTERS,  /* the same, but any text was valid */
    FORM_TIME,      /* a date or milliseconds */
    FORM_TOKENS,    /* an amount of the token */
    FORM_GAS,       /* an amount of gas */
    FORM_NAMES,     /* a list in which quotes have a meaning */
    FORM_VALIDATOR, /* name = key[, weight] */
    FORM_PERSON,    /* name = address */
    FORM_PUBLISHER, /* id = key versions */
    FORM_GENESIS    /* address = amount asset */
};

static const struct {
    const char *section, *key; /* patterns */
    enum form form;
} forms[] = {{"chain", "parent", FORM_TEXT},
             {"chain", "consensus", FORM_WORDS},
             {"chain", "*storage", FORM_WORDS},
             {"chain", "signatures", FORM_WORDS},
             {"chain", "engines", FORM_WORDS},
             {"chain", "settlements", FORM_ADAPTERS},
             {"chain", "genesis_time", FORM_TIME},
             {"ledger.*", "storage", FORM_WORDS},
             {"economy", "token", FORM_TEXT},
             {"economy", "gas", FORM_TEXT},
             {"economy", "token_supply", FORM_TOKENS},
             {"economy", "burn_max", FORM_TOKENS},
             {"economy", "gas_supply", FORM_GAS},
             {"election", "candidate_stake", FORM_TOKENS},
             {"permissions", "*", FORM_WORDS},
             {"channel", "organisations", FORM_NAMES},
             {"channel", "roles", FORM_NAMES},
             {"channel", "certificates", FORM_NAMES},
             {"validators", "*", FORM_VALIDATOR},
             {"governors", "*", FORM_PERSON},
             {"registrars", "*", FORM_PERSON},
             {"publishers", "*", FORM_PUBLISHER},
             {"genesis", "*", FORM_GENESIS}};

static enum form form_of(const struct vt_config_row *row)
{
    for (size_t i = 0; i < sizeof forms / sizeof forms[0]; i++) {
        if (fnmatch(forms[i].section, row->section, 0) == 0 &&
            fnmatch(forms[i].key, row->key, 0) == 0) {
            return forms[i].form;
        }
    }
    return FORM_TABLE;
}

static int has_free_name(enum form form)
{
    return form == FORM_VALIDATOR || form == FORM_PERSON ||
           form == FORM_PUBLISHER;
}

int vt_chain_is_plugin_section(const char *section)
{
    static const char *const kinds[] = {"consensus.", "storage.", "signature.",
                                        "engine.", "settlement."};

    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        if (strncmp(section, kinds[i], strlen(kinds[i])) == 0) {
            return 1;
        }
    }
    return 0;
}

/* An unknown key is not local: whoever reads it refuses it with a suggestion.
 */
int vt_chain_is_local_key(const char *name)
{
    struct vt_tab table;

    (void)vt_chain_config_table(0, &table);
    for (uint32_t i = 0; i < table.count; i++) {
        const struct vt_key *key = VT_AT(struct vt_key, table, i);

        if (strcmp(key->name, name) == 0) {
            return (key->flags & VT_KF_CONSENSUS) == 0 &&
                   strcmp(name, "consensus") != 0 &&
                   strcmp(name, "channel") != 0;
        }
    }
    return 0;
}

int vt_chain_is_local_row(const struct vt_config_row *row)
{
    return strcmp(row->section, "chain") == 0
               ? vt_chain_is_local_key(row->key)
               : strncmp(row->section, "storage.", 8) == 0 ||
                     strncmp(row->section, "ledger.", 7) == 0;
}

static const char *setting(const struct vt_sections *s, const char *section,
                           const char *key, int is_literal)
{
    const struct vt_config_row *row = vt_sections_row(s, section, key);

    if (row == NULL) {
        return vt_options_key(vt_sections_find(s, section), key)->defval;
    }
    return is_literal ? row->literal_value : row->value;
}

/* ---- Is the literal reading valid? ---- */

static int consists_of(const char *text, const char *characters)
{
    return text[strspn(text, characters)] == '\0';
}

static int is_printable_ascii(const char *text)
{
    while (*text >= ' ' && *text <= '~') {
        text++;
    }
    return *text == '\0';
}

static int is_literal_genesis(const struct vt_sections *s, const char *text)
{
    const char *end = text + strspn(text, DIGITS ".");
    const char *asset = end + strspn(end, " ");

    return asset > end &&
           (strcmp(asset, setting(s, "economy", "token", 1)) == 0 ||
            strcmp(asset, setting(s, "economy", "gas", 1)) == 0);
}

static int is_literal_option(const struct vt_config_row *row,
                             const struct vt_key *key, enum form form)
{
    const char *text = row->literal_value;
    int64_t number;

    if (key->type != VT_T_STRING) {
        return vt_value_number(key->type, key->range, text, &number, NULL) ==
               VT_OK;
    }
    return vt_value_check_range(VT_T_UINT, key->range, (int64_t)strlen(text),
                                text, NULL) == VT_OK &&
           (form != FORM_TABLE || strcmp(text, row->value) == 0);
}

/* It must say yes to every row that the strict parsers accept. Where it says
 * yes to another one, the file is refused in the strict parser's words. */
static int is_literal_value(const struct vt_sections *s,
                            const struct vt_config_row *row, enum form form)
{
    const char *text = row->literal_value;

    switch (form) {
    case FORM_WORDS:
        return consists_of(text, "abcdefghijklmnopqrstuvwxyz_/, -" DIGITS);
    case FORM_TOKENS:
    case FORM_GAS:
        return consists_of(text, DIGITS ".") &&
               strchr(text, '.') == strrchr(text, '.');
    case FORM_NAMES:
        return strcmp(setting(s, "channel", "access", 1), "listed") == 0
                   ? is_printable_ascii(text) &&
                         strlen(text) <= LITERAL_LIST_MAX
                   : consists_of(text, ", ");
    case FORM_VALIDATOR:
        text += strspn(text, HEX_DIGITS);
        return consists_of(text + strspn(text, ", "), DIGITS);
    case FORM_PERSON:
        return strcmp(text, row->value) == 0;
    case FORM_PUBLISHER:
        text += strncmp(text, "any", 3) == 0 ? 3 : 0;
        return consists_of(text, HEX_DIGITS ". -");
    case FORM_GENESIS:
        return strcmp(row->literal_key, row->name) == 0 &&
               is_literal_genesis(s, text);
    default:
        return 1;
    }
}

static int is_literal_row(const struct vt_sections *s,
                          const struct vt_config_row *row)
{
    const enum form form = form_of(row);
    const struct vt_options *options = vt_sections_find(s, row->section);
    const struct vt_key *key =
        options == NULL ? NULL : vt_options_key(options, row->key);
    const int enters_id = key != NULL ? (key->flags & VT_KF_CONSENSUS) != 0 ||
                                            strcmp(row->key, "consensus") == 0
                                      : form != FORM_TABLE;

    if (!enters_id) {
        return 1;
    }
    return strcmp(row->literal_section, row->section) == 0 &&
           (key == NULL || (strcmp(row->literal_key, row->key) == 0 &&
                            is_literal_option(row, key, form))) &&
           is_literal_value(s, row, form);
}

/* ---- The ordinary reading ---- */

/* Leaves text that is no number to the strict parser, which refuses it. */
static vt_status clean_amount(struct vt_sections *s, char **text, int is_gas,
                              struct vt_err *err)
{
    const char *key = is_gas ? "gas_decimals" : "token_decimals";
    char digits[VT_TYPED_SIZE];
    struct vt_amount amount;
    int64_t decimals = 0;
    vt_status status;

    if (vt_value_read(VT_T_UINT, "0..18", setting(s, "economy", key, 0),
                      &decimals, NULL) != VT_OK ||
        vt_amount_parse(*text, (uint32_t)decimals, &amount, NULL) == VT_OK) {
        return VT_OK;
    }
    status = vt_typed_decimal(*text, (uint32_t)decimals, digits, err);
    if (status == VT_OK) {
        *text = vt_sections_text(s, "%s", digits);
    }
    return status == VT_E_NOTFOUND ? VT_OK : status;
}

static vt_status clean_time(struct vt_sections *s, struct vt_config_row *row,
                            struct vt_err *err)
{
    int64_t ms = 0;
    const vt_status status = vt_typed_time(row->value, &ms, err);

    if (status == VT_OK) {
        row->value = vt_sections_text(s, "%" PRId64, ms);
    }
    return status;
}

/* Rewrites the key that a validator's or publisher's row begins with. */
static void clean_key_row(struct vt_sections *s, struct vt_config_row *row,
                          enum form form)
{
    const char *rest = row->value;
    const char *word;
    const size_t len = vt_typed_word(&rest, &word);
    char *key = vt_sections_text(s, "%.*s", (int)len, word);
    char hex[VT_VALUE_SIZE];
    char more[VT_VALUE_SIZE];
    char number[VT_VALUE_SIZE];

    vt_row_lower(key, '\0');
    if (vt_value_clean(VT_T_HEX, NULL, key, hex, NULL) != VT_OK) {
        (void)snprintf(hex, sizeof hex, "%s", key);
    }
    if (!vt_text_fold(vt_view_str(rest), more, sizeof more)) {
        return;
    }
    rest = more + strspn(more, ", ");
    if (form == FORM_VALIDATOR &&
        vt_value_clean(VT_T_UINT, NULL, rest, number, NULL) == VT_OK) {
        rest = number;
    }
    row->value = vt_sections_text(s, "%s%s%s", hex,
                                  rest[0] == '\0'          ? ""
                                  : form == FORM_VALIDATOR ? ", "
                                                           : " ",
                                  rest);
}

/* Returns the length of what precedes the asset's name at the end of text, or
 * 0. `compare` decides whether letter case counts. */
static size_t before_asset(const char *text, const char *asset,
                           int (*compare)(const char *, const char *))
{
    const size_t len = strlen(text);
    const size_t start = len - strlen(asset);
    size_t amount;

    if (len <= strlen(asset) || compare(text + start, asset) != 0) {
        return 0;
    }
    amount = vt_text_trim(vt_view_of(text, start)).len;
    return amount > 0 && strchr(DIGITS, text[amount - 1]) != NULL ? amount : 0;
}

/* The amount may contain spaces, so the row is split at the asset's name. */
static vt_status clean_genesis(struct vt_sections *s, struct vt_config_row *row,
                               struct vt_err *err)
{
    for (int i = 0; i < 4; i++) {
        const int is_gas = i % 2;
        const char *asset = setting(s, "economy", is_gas ? "gas" : "token", 0);
        const size_t len =
            before_asset(row->value, asset, i < 2 ? strcmp : strcasecmp);

        if (len > 0) {
            char *amount = vt_sections_text(s, "%.*s", (int)len, row->value);
            const vt_status status = clean_amount(s, &amount, is_gas, err);

            row->value = vt_sections_text(s, "%s %s", amount, asset);
            return status;
        }
    }
    return VT_OK;
}

static vt_status clean_row(struct vt_sections *s, struct vt_config_row *row,
                           struct vt_err *err)
{
    const enum form form = form_of(row);

    switch (form) {
    case FORM_WORDS:
    case FORM_ADAPTERS:
        vt_sections_clean_words(s, row, ", ");
        return VT_OK;
    case FORM_TIME:
        return clean_time(s, row, err);
    case FORM_TOKENS:
    case FORM_GAS:
        return clean_amount(s, &row->value, form == FORM_GAS, err);
    case FORM_NAMES:
        row->value = row->value[0] == '\0' ? row->value : row->quoted;
        row->is_final = 1;
        return strstr(row->value, " ;") == NULL &&
                       strstr(row->value, "\t;") == NULL
                   ? VT_OK
                   : vt_err_set(err, VT_E_INVALID,
                                "a name cannot have a semicolon after a space");
    case FORM_VALIDATOR:
    case FORM_PUBLISHER:
        clean_key_row(s, row, form);
        return VT_OK;
    case FORM_GENESIS:
        return clean_genesis(s, row, err);
    default:
        return VT_OK;
    }
}

/* ---- The literal reading ---- */

static void keep_row(struct vt_sections *s, struct vt_config_row *row)
{
    const enum form form = form_of(row);

    if (vt_chain_is_local_row(row)) {
        (void)clean_row(s, row, NULL);
        return;
    }
    if (has_free_name(form) && strcmp(row->literal_key, row->name) != 0) {
        vt_sections_warn_of_id(s, row, row->literal_key, row->name);
        row->name = row->literal_key;
    }
    if (form == FORM_NAMES) {
        if (strcmp(row->literal_value, row->quoted) != 0) {
            vt_sections_warn_of_id(s, row, row->literal_value, row->quoted);
        }
        row->is_final = 1;
    }
    if (form == FORM_NAMES || form == FORM_GENESIS) {
        row->value = row->literal_value;
    }
}

vt_status vt_chain_reading_settle(struct vt_sections *s, struct vt_err *err)
{
    vt_status status = VT_OK;
    int is_literal = 1;

    for (struct vt_config_row *row = s->rows; row != NULL; row = row->next) {
        vt_row_lower(row->section, '\0');
    }
    for (const struct vt_config_row *row = s->rows; row != NULL && is_literal;
         row = row->next) {
        is_literal = is_literal_row(s, row);
    }
    for (struct vt_config_row *row = s->rows; row != NULL && status == VT_OK;
         row = row->next) {
        if (is_literal) {
            keep_row(s, row);
        } else if (clean_row(s, row, err) != VT_OK) {
            (void)vt_err_wrap(err, "%s: option '%.60s'", row->where, row->name);
            row->is_refused = 1;
            status = vt_sections_report(s, VT_E_INVALID, err);
        }
    }
    s->is_literal = is_literal;
    return status;
}
