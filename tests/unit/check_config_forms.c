/* SPDX-License-Identifier: Apache-2.0
 *
 * check_config_forms.c - a chain's INI makes the same chain however it is
 * typed, saved, dumped or shared, and a chain that may exist keeps its id.
 */
#include "unit/suite.h"

#include "base/bytes.h"
#include "base/status.h"
#include "config/chain_config.h"
#include "config/dump.h"
#include "config/ini.h"
#include "support/ini_writer.h"

#include <inttypes.h>
#include <string.h>

#define SEEDS 100u
#define TEXT_MAX (1u << 20)
#define HEAD "[chain]\nname = a\nconsensus = b\ngenesis_time = 1767225600000\n"

struct reading {
    struct vt_buf parameters; /* the text that the id is made of */
    struct vt_buf dump;
    struct vt_buf warnings;
    size_t rows; /* of the dump that do not have their default */
};

static void count_row(void *ctx, const struct vt_dump_entry *entry)
{
    ((struct reading *)ctx)->rows += strcmp(entry->origin, "default") != 0;
}

static struct reading read_chain(struct vt_buf *text)
{
    struct reading r = {VT_BUF_INIT(TEXT_MAX), VT_BUF_INIT(TEXT_MAX),
                        VT_BUF_INIT(TEXT_MAX), 0};
    struct vt_options *plugin = NULL;
    struct vt_dump dump = {.plugins = &plugin, .plugin_count = 1};
    struct vt_chain_config *c = NULL;
    struct vt_err err = VT_ERR_INIT;

    ck_assert_msg(vt_chain_config_load_text("it's.ini", vt_buf_text(text),
                                            text->len, &c, &err) == VT_OK &&
                      vt_chain_config_options(c, VT_INI_WRITER_PLUGIN,
                                              vt_ini_writer_plugin_keys,
                                              &plugin, &err) == VT_OK,
                  "%s in:\n%.3000s", err.text, vt_buf_text(text));
    dump.sections = &c->sections;
    (void)vt_chain_config_canonical(c, vt_view_str(""), &r.parameters);
    ck_assert_int_eq(vt_options_consensus(plugin, &r.parameters), VT_OK);
    ck_assert_int_eq(vt_dump_text(&dump, &r.dump), VT_OK);
    vt_dump_each(&dump, count_row, &r);
    for (const struct vt_config_row *row = c->sections.rows; row != NULL;
         row = row->next) {
        (void)vt_buf_printf(&r.warnings, "%s",
                            row->warning == NULL ? "" : row->warning);
    }
    vt_options_free(plugin);
    vt_chain_config_free(c);
    return r;
}

static void forget(struct reading *r)
{
    vt_buf_fini(&r->parameters);
    vt_buf_fini(&r->dump);
    vt_buf_fini(&r->warnings);
}

static void expect_chain(const struct reading *wanted, struct vt_buf *text,
                         const char *what, uint64_t seed)
{
    struct reading r = read_chain(text);
    char diff[300];

    vt_chain_config_diff(vt_buf_view(&r.parameters),
                         vt_buf_view(&wanted->parameters), diff, sizeof diff);
    ck_assert_msg(vt_view_eq(vt_buf_view(&r.parameters),
                             vt_buf_view(&wanted->parameters)),
                  "seed %" PRIu64 ", %s: %s", seed, what, diff);
    forget(&r);
}

START_TEST(a_dump_and_a_shared_copy_are_the_same_chain)
{
    for (uint64_t seed = 0; seed < 3 * (uint64_t)SEEDS; seed++) {
        struct vt_buf text = VT_BUF_INIT(TEXT_MAX);
        struct vt_buf shared = VT_BUF_INIT(TEXT_MAX);
        const size_t rows =
            vt_ini_write(seed, (enum vt_ini_style)(seed % 3), &text);
        struct reading r = read_chain(&text);

        ck_assert_uint_eq(r.rows, rows);
        expect_chain(&r, &r.dump, "dump", seed);
        ck_assert_int_eq(vt_chain_config_shared("x.ini", vt_buf_text(&text),
                                                text.len, &shared, NULL),
                         VT_OK);
        expect_chain(&r, &shared, "shared", seed);
        forget(&r);
        vt_buf_fini(&text);
        vt_buf_fini(&shared);
    }
}
END_TEST

START_TEST(every_spelling_is_the_same_chain)
{
    for (uint64_t seed = 0; seed < SEEDS; seed++) {
        struct vt_buf strict = VT_BUF_INIT(TEXT_MAX);
        struct vt_buf other = VT_BUF_INIT(TEXT_MAX);
        struct reading r;

        (void)vt_ini_write(seed, VT_INI_STRICT, &strict);
        r = read_chain(&strict);
        ck_assert_str_eq(vt_buf_text(&r.warnings), "");
        (void)vt_ini_write(seed, VT_INI_TYPED, &other);
        expect_chain(&r, &other, "typed", seed);
        other.len = 0;
        (void)vt_buf_put(&other, "\xff\xfe", 2);
        for (size_t i = 0; i < strict.len; i++) {
            (void)vt_buf_put_u8(&other, strict.data[i]);
            (void)vt_buf_put_u8(&other, 0);
        }
        expect_chain(&r, &other, "UTF-16", seed);
        forget(&r);
        vt_buf_fini(&strict);
        vt_buf_fini(&other);
    }
}
END_TEST

#define LISTED "[channel]\naccess = listed\n"

/* Chains may exist with the ids of the first rows. */
static const struct {
    const char *rows, *parameter, *warning;
} ids[] = {
    {"[economy]\ngas = BVG # fees\n", "gas=BVG # fees\n", "the comment"},
    {"[economy]\ngas = \"BVG\"\n", "gas=\"BVG\"\n", "the quotes"},
    {"[economy]\ngas = \"B ;G\"\n", "gas=\"B\n", "the quotes"},
    {"[economy]\ngas = BVG\u00a0\n", "gas=BVG\u00a0\n", "no-break"},
    {"[economy]\ngas = BVG ; fees\n", "gas=BVG\n", ""},
    {"[economy]\nburn_max = 1.250\n", "burn_max=1.250\n", ""},
    {"parent = ''\n", "parent=''\n", "the quotes"},
    {"settlements = A # b\n", "settlements=A # b\n", "the comment"},
    {"signatures = a,b\n", "signatures=a,b\n", ""},
    {"[governors]\n\"Al\" = vt1q\n", "00.\"Al\"=vt1q\n", "the quotes"},
    {"[economy]\ntoken = 'T'\n[genesis]\nvt1q = 5 'T'\n", "=5 'T'\n", "quotes"},
    {"[channel]\naccess = listed\nroles = a # b\n", "roles=a # b\n", "comment"},
    {"[channel]\naccess = listed\norganisations = Acme Co., Ltd.\n",
     "=Acme Co., Ltd.\n", "two names"},
    {"[channel]\naccess = listed\norganisations = \"Acme Co., Ltd.\"\n",
     "=\"Acme Co., Ltd.\"\n", "does not admit"},
    {LISTED "certificates = \"node5\"\n", "=\"node5\"\n", "admit `node5`"},
    {LISTED "roles = data, 'ordinary'\n", "=data, 'ordinary'\n", "the quotes"},
    {LISTED "certificates = \"a, b\"\n", "=\"a, b\"\n", "admit `a, b`"},
    {LISTED "certificates = \"\"\n", "certificates=\"\"\n", "the quotes"},
    {LISTED "organisations = O'Neil ,B\n", "=O'Neil ,B\n", ""},
    {"tx_max = 1 KiB\n" LISTED "roles = 'data' # a\n", "='data'\n", "quotes"},
    {"rules = 2\n" LISTED "certificates = \"a\"\n", "=\"a\"\n", "write `a`"},
    {"rules = 3\n" LISTED "roles = \u201ca\u201d\n", "=\u201ca\u201d\n",
     "write `a`"},
    {"rules = 3\n" LISTED "roles = a,\u00a0b\n", "=a,\u00a0b\n", "no-break"},
    {"rules = 3\n" LISTED "organisations = \"A, B\", C\n", "=\"A, B\", C\n",
     ""},
    {"rules = 3\n" LISTED "certificates = \"a, b\"\n", "=\"a, b\"\n",
     "write `a, b`"},
    {"[consensus.sample]\nmotto = 'x'\n", "motto='x'\n", "the quotes"},
    /* A node's own settings have no say. */
    {"Mempool_Bytes = 16 MB\n[economy]\ngas = 'G'\n", "gas='G'\n", "quotes"},
    /* No chain was made from the literal reading of these. */
    {"tx_max = 1KiB # a\n[economy]\ngas = BVG # b\n", "gas=BVG\n", ""},
    {"[economy]\ngas = BVG # pays all the fees\n", "gas=BVG\n", ""},
    {"[economy]\ntoken = 'T'\n[genesis]\nvt1q = 5 T\n", "token=T\n", ""},
    {"[genesis]\nvt1q = 1,000,000 bvc # all\n", "=1000000 BVC\n", ""},
    {"signatures = \uff41\uff0cb\n", "signatures=a,b\n", ""},
    {"signatures = \"A\", 'b'\n", "signatures=a, b\n", ""}};

START_TEST(a_chain_that_may_exist_keeps_its_id)
{
    for (size_t i = 0; i < sizeof ids / sizeof ids[0]; i++) {
        struct vt_buf text = VT_BUF_INIT(TEXT_MAX);
        struct reading r;

        (void)vt_buf_printf(&text, HEAD "%s", ids[i].rows);
        r = read_chain(&text);
        ck_assert_msg(strstr(vt_buf_text(&r.parameters), ids[i].parameter),
                      "%s gives %s", ids[i].rows, vt_buf_text(&r.parameters));
        ck_assert_msg(strstr(vt_buf_text(&r.warnings), ids[i].warning) &&
                          (r.warnings.len == 0) == (ids[i].warning[0] == '\0'),
                      "%s warns '%s'", ids[i].rows, vt_buf_text(&r.warnings));
        expect_chain(&r, &r.dump, "dump", i);
        forget(&r);
        vt_buf_fini(&text);
    }
}
END_TEST

/* Every release must accept the same transactions. */
START_TEST(an_amendment_has_the_strict_grammar)
{
    static const char *const changes[] = {
        "[chain]\nfee_min = 5\n", "[chain]\nfee_min = 5 # five\n",
        "[chain]\nfee_min = 1,000,000\n", "[Chain]\nfee_min = 5\n"};
    static const char text[] = HEAD "Block_Max = 1 MB\n[governors]\nAl = a\n";
    struct vt_chain_config *base;
    struct vt_chain_config *c;
    struct vt_err err = VT_ERR_INIT;

    ck_assert_int_eq(
        vt_chain_config_load_text("x.ini", text, strlen(text), &base, &err),
        VT_OK);
    for (size_t i = 0; i < sizeof changes / sizeof changes[0]; i++) {
        ck_assert_int_eq(
            vt_chain_config_amend(base, vt_view_str(changes[i]), &c, &err),
            i == 0 ? VT_OK : VT_E_INVALID);
        if (c != NULL) {
            ck_assert_uint_eq(c->block_max_bytes, 1000000);
            ck_assert_str_eq(c->governors.rows[0].name, "Al");
            /* A node keeps one of these for every amendment of a chain. */
            ck_assert_uint_lt(c->sections.arena.used_bytes, 16384);
        }
        vt_chain_config_free(c);
    }
    vt_chain_config_free(base);
}
END_TEST

static vt_status put_strict(void *out, const char *section, const char *key,
                            const char *value, const char *where,
                            struct vt_err *err)
{
    (void)err;
    return vt_buf_printf(out, "%s|%s|%s|%s\n", where, section, key, value);
}

static vt_status put_literal(void *out, const struct vt_config_row *row,
                             struct vt_err *err)
{
    return put_strict(out, row->literal_section, row->literal_key,
                      row->literal_value, row->where, err);
}

/* One byte of U+4E0A is that of a line feed. */
START_TEST(carriage_returns_end_lines_in_utf16_too)
{
    static const uint16_t text[] = u"\ufeff[s]\rcity = \u4e0a\u6d77\r";
    struct vt_buf rows = VT_BUF_INIT(TEXT_MAX);

    ck_assert_int_eq(vt_ini_scan("f",
                                 vt_view_of(text, sizeof text - sizeof *text),
                                 put_literal, &rows, NULL),
                     VT_OK);
    ck_assert_ptr_nonnull(strstr(vt_buf_text(&rows), "\u4e0a\u6d77"));
    vt_buf_fini(&rows);
}
END_TEST

START_TEST(the_literal_reading_is_that_of_libinih)
{
    static const char *const pieces[] = {"a", "B",  " ", "\t", ";",      "#",
                                         "=", ":",  "'", "\"", "\u00a0", ",",
                                         "]", "\r", "[", " ;"};
    uint64_t state = 1;
    unsigned accepted = 0;

    for (unsigned round = 0; round < 8000; round++) {
        struct vt_buf text = VT_BUF_INIT(TEXT_MAX);
        struct vt_buf strict = VT_BUF_INIT(TEXT_MAX);
        struct vt_buf literal = VT_BUF_INIT(TEXT_MAX);

        (void)vt_buf_printf(&text, "[s]\n%sk", round % 4 == 0 ? "[" : "");
        for (unsigned i = 0; i < 9; i++) {
            state = state * UINT64_C(6364136223846793005) + 1;
            (void)vt_buf_printf(&text, "%s", pieces[state >> 60]);
        }
        (void)vt_buf_printf(&text, "\nlast = 1\n");
        if (vt_ini_read_text("f", vt_buf_text(&text), text.len, put_strict,
                             &strict, NULL) == VT_OK) {
            ck_assert_int_eq(vt_ini_scan("f", vt_buf_view(&text), put_literal,
                                         &literal, NULL),
                             VT_OK);
            ck_assert_str_eq(vt_buf_text(&literal), vt_buf_text(&strict));
            accepted++;
        }
        vt_buf_fini(&text);
        vt_buf_fini(&strict);
        vt_buf_fini(&literal);
    }
    ck_assert_uint_gt(accepted, 2000);
}
END_TEST

int main(void)
{
    const TTest *tests[] = {a_dump_and_a_shared_copy_are_the_same_chain,
                            every_spelling_is_the_same_chain,
                            a_chain_that_may_exist_keeps_its_id,
                            an_amendment_has_the_strict_grammar,
                            carriage_returns_end_lines_in_utf16_too,
                            the_literal_reading_is_that_of_libinih};
    Suite *suite = suite_create("core/config forms");

    VT_SUITE_ADD(suite, "forms", tests);
    return vt_suite_run(suite);
}
