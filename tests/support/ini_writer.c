/* SPDX-License-Identifier: Apache-2.0
 *
 * ini_writer.c - see ini_writer.h.
 */
#include "support/ini_writer.h"

#include "config/chain_config.h"
#include "config/value.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define TEXT_SIZE 256u
#define COUNT(array) (sizeof(array) / sizeof((array)[0]))
#define PICK(state, array) (array)[below(state, COUNT(array))]
#define SAME VT_KF_CONSENSUS

static const struct vt_key plugin_keys[] = {
    {"flag", VT_T_BOOL, SAME, "no", NULL, "A bool.", "0.1"},
    {"offset", VT_T_INT, SAME, "0", "-5000..5000", "An int.", "0.1"},
    {"size", VT_T_BYTES, SAME, "1KiB", "1KiB..8GiB", "A size.", "0.1"},
    {"pace", VT_T_DURATION_NS, SAME, "1s", "1ms..2d", "A time.", "0.1"},
    {"mode", VT_T_ENUM, SAME, "off", "off|warn", "A word.", "0.1"},
    {"motto", VT_T_STRING, SAME, "none", "0..40", "A string.", "0.2"},
    {"salt", VT_T_HEX, SAME, "", NULL, "Bytes.", "0.1"},
    {"folder", VT_T_PATH, 0, "", NULL, "A path.", "0.1"}};
const struct vt_tab vt_ini_writer_plugin_keys = VT_TAB(plugin_keys);

struct writer {
    uint64_t values; /* the same in each style */
    uint64_t forms;
    enum vt_ini_style style;
    struct vt_buf *out;
    size_t rows;
};

static uint64_t below(uint64_t *state, uint64_t limit)
{
    *state = *state * UINT64_C(6364136223846793005) + 1442695040888963407u;
    return (*state >> 20) % limit;
}

static int may_vary(struct writer *w)
{
    return w->style == VT_INI_TYPED && below(&w->forms, 2) == 0;
}

static void put_cased(struct writer *w, const char *text, int has_case)
{
    const int is_upper = !has_case && may_vary(w);

    for (; *text != '\0'; text++) {
        (void)vt_buf_put_u8(
            w->out, (uint8_t)(is_upper ? toupper((uint8_t)*text) : *text));
    }
}

static void put_section(struct writer *w, const char *name)
{
    (void)vt_buf_printf(w->out, may_vary(w) ? "\n# a = \"b\n [ " : "[");
    put_cased(w, name, 0);
    (void)vt_buf_printf(w->out, may_vary(w) ? "] # c\r\n" : "]\n");
}

enum { KEY_HAS_CASE = 1, VALUE_HAS_CASE = 2, NO_QUOTES = 4 };

static void put_row(struct writer *w, const char *key, const char *value,
                    unsigned flags)
{
    static const char *const gaps[] = {"", " ", "\t", "\u00a0", " \u3000"};
    static const char *const quotes[][2] = {
        {"\"", "\""}, {"'", "'"}, {"\u201c", "\u201d"}};
    static const char *const ends[] = {"\r",        " # it's 5", "\t; a \"b",
                                       "\u00a0# c", " ; \xe9",   "\u200b"};
    const char *const *quote = (flags & NO_QUOTES) == 0 && may_vary(w)
                                   ? PICK(&w->forms, quotes)
                                   : NULL;

    (void)vt_buf_printf(w->out, "%s", may_vary(w) ? PICK(&w->forms, gaps) : "");
    put_cased(w, key, (flags & KEY_HAS_CASE) != 0);
    (void)vt_buf_printf(w->out, "%s",
                        may_vary(w) ? PICK(&w->forms, gaps) : " ");
    (void)vt_buf_printf(w->out, "=%s%s",
                        may_vary(w) ? PICK(&w->forms, gaps) : " ",
                        quote == NULL ? "" : quote[0]);
    put_cased(w, value, (flags & VALUE_HAS_CASE) != 0);
    (void)vt_buf_printf(w->out, "%s%s\n", quote == NULL ? "" : quote[1],
                        may_vary(w) ? PICK(&w->forms, ends) : "");
    w->rows++;
}

/* Writes text that is free to choose, and that enters the chain's id. */
static void make_name(struct writer *w, const char *stem, int is_ascii,
                      char *out)
{
    static const char *const odd[][2] = {
        {"", " # x"}, {"\"", "\""},         {"'", ""},     {"\"", " ;\""},
        {"a,'", "'"}, {"\u201c", "\u201d"}, {"", "\u00a0"}};
    static const char *const plain[2] = {"", ""};
    const char *const *around =
        w->style == VT_INI_ODD
            ? odd[below(&w->forms, COUNT(odd) - (is_ascii ? 2 : 0))]
            : plain;

    (void)snprintf(out, TEXT_SIZE, "%s%s%" PRIu64 "%s", around[0], stem,
                   below(&w->values, 100), around[1]);
}

static void make_number(struct writer *w, const struct vt_key *key, char *out)
{
    const char *range = key->range == NULL ? "0..1000000" : key->range;
    int64_t low = 0;
    int64_t high = 0;
    int64_t number;

    (void)snprintf(out, TEXT_SIZE, "%.*s", (int)strcspn(range, "."), range);
    (void)vt_value_number(key->type, NULL, out, &low, NULL);
    (void)vt_value_number(key->type, NULL, strstr(range, "..") + 2, &high,
                          NULL);
    number = low + (int64_t)below(&w->values, (uint64_t)(high - low) + 1);
    if (key->type == VT_T_DURATION_NS) {
        (void)snprintf(out, TEXT_SIZE, "%" PRId64 "%sns", number,
                       may_vary(w) ? " " : "");
    } else if (number >= 1000 && may_vary(w)) {
        (void)snprintf(out, TEXT_SIZE, "%" PRId64 "_%03" PRId64, number / 1000,
                       number % 1000);
    } else {
        (void)snprintf(out, TEXT_SIZE, "%" PRId64, number);
    }
}

/* Keys whose values must fit a grammar or other keys. */
static const struct {
    const char *key, *strict, *typed;
    unsigned flags;
} fixed[] = {{"name", "main", "main", VALUE_HAS_CASE},
             {"consensus", "sample", "sample", 0},
             {"storage", "lmdb", "lmdb", 0},
             {"log_storage", "segment", "segment", 0},
             {"signatures", "schnorr, ed25519", "'schnorr'\uff0c \"ed25519\"",
              NO_QUOTES},
             {"engines", "wasm/2", "wasm/2", 0},
             {"genesis_time", "1740830400000", "2025-03-01T13:00:00+01:00", 0},
             {"retain", "100000 blocks", "100000 blocks", 0},
             {"every", "500000", "500,000", 0},
             {"unbond", "2000000", "2 000 000", 0},
             {"token_supply", "1000000", "1,000,000", 0},
             {"gas_supply", "2000000.50", "2,000,000.50", 0},
             {"burn_max", "1000", "1_000", 0},
             {"candidate_stake", "12", "12", 0},
             {"token", "BVC", "BVC", VALUE_HAS_CASE},
             {"token_decimals", "8", "8", 0},
             {"gas_decimals", "6", "6", 0},
             {"access", "listed", "listed", 0},
             {"parent", "root", "root", VALUE_HAS_CASE},
             {"anchor_every", "1000", "1,000", 0},
             {"isolation", "process", "process", 0},
             {"parent_age_max", "0s", "0 s", 0},
             {"transact", "customer, bank", "'customer', \"bank\"",
              VALUE_HAS_CASE | NO_QUOTES},
             {"deploy", "bank", "bank", VALUE_HAS_CASE},
             {"register_assets", "bank", "bank", VALUE_HAS_CASE},
             {"create_chains", "bank", "bank", VALUE_HAS_CASE},
             /* Under rule version 1, the quotes below draw a warning. */
             {"rules", "2", "2", 0},
             {"organisations", "\"Acme Co., Ltd.\", Beta",
              "\"Acme Co., Ltd.\", Beta", VALUE_HAS_CASE | NO_QUOTES}};

static void put_option(struct writer *w, const struct vt_key *key)
{
    char text[TEXT_SIZE];
    unsigned flags = 0;

    for (size_t i = 0; i < COUNT(fixed); i++) {
        if (strcmp(fixed[i].key, key->name) == 0) {
            put_row(w, key->name,
                    may_vary(w) ? fixed[i].typed : fixed[i].strict,
                    fixed[i].flags);
            return;
        }
    }
    if (below(&w->values, 4) == 0) {
        return;
    }
    if (key->type == VT_T_STRING || key->type == VT_T_PATH) {
        /* In a [channel] list, quotes enter the id and only ASCII was valid. */
        const int is_list = strcmp(key->name, "roles") == 0 ||
                            strcmp(key->name, "certificates") == 0;

        make_name(w, "x", is_list, text);
        flags = is_list ? VALUE_HAS_CASE | NO_QUOTES : VALUE_HAS_CASE;
    } else if (key->type == VT_T_ENUM || key->type == VT_T_BOOL) {
        (void)snprintf(text, sizeof text, "%s",
                       key->range == NULL ? "on"
                                          : strrchr(key->range, '|') + 1);
    } else if (key->type == VT_T_HEX) {
        (void)snprintf(text, sizeof text, "%sAb01", may_vary(w) ? "0x" : "");
        flags = VALUE_HAS_CASE;
    } else {
        make_number(w, key, text);
    }
    put_row(w, key->name, text, flags);
}

static void put_table(struct writer *w, const char *name, struct vt_tab table)
{
    put_section(w, name);
    for (uint32_t i = 0; i < table.count; i++) {
        put_option(w, VT_AT(struct vt_key, table, i));
    }
}

/* A name cannot hold the beginning of a comment. */
static void put_named(struct writer *w, const char *stem, const char *value,
                      unsigned flags)
{
    char name[TEXT_SIZE];

    make_name(w, stem, 0, name);
    name[strcspn(name, ";")] = '\0';
    put_row(w, name, value, flags | KEY_HAS_CASE);
}

static void put_lists(struct writer *w)
{
    static const char *const stems[] = {"Ann", "ann", "Bo"};
    char text[TEXT_SIZE];

    for (uint64_t i = below(&w->values, 3); i < COUNT(stems); i++) {
        const char *prefix = may_vary(w) ? "0x" : "";

        put_section(w, "validators");
        (void)snprintf(text, sizeof text, "%s%064" PRIx64 ", %" PRIu64, prefix,
                       below(&w->values, UINT32_MAX), i + 1);
        put_named(w, stems[i], text, 0);
        (void)snprintf(text, sizeof text, "vt1q%" PRIu64, i);
        put_section(w, "governors");
        put_named(w, stems[i], text, VALUE_HAS_CASE);
        put_section(w, "registrars");
        put_named(w, stems[i], text, VALUE_HAS_CASE);
        put_section(w, "genesis");
        put_row(w, text, may_vary(w) ? "1 000 000\u00a0BVC" : "1000000 BVC",
                KEY_HAS_CASE);
        put_section(w, "publishers");
        (void)snprintf(text, sizeof text, "%s%064" PRIx64 " 1..2", prefix, i);
        put_named(w, stems[i], i == 2 ? "any 3" : text, 0);
    }
}

size_t vt_ini_write(uint64_t seed, enum vt_ini_style style, struct vt_buf *out)
{
    struct writer w = {seed, ~seed, style, out, 0};
    struct vt_tab table;
    const char *name;

    for (uint32_t i = 0; (name = vt_chain_config_table(i, &table)); i++) {
        put_table(&w, name, table);
    }
    put_table(&w, VT_INI_WRITER_PLUGIN, vt_ini_writer_plugin_keys);
    put_lists(&w);
    return w.rows;
}
