/* SPDX-License-Identifier: Apache-2.0
 *
 * check_wording.c - wording.ini and [customers], and the members that they add
 * to an interface.
 */
#include "base/bytes.h"
#include "base/rng.h"
#include "base/status.h"
#include "modules/contracts/cli/wording.h"
#include "unit/suite.h"

#include <stdio.h>
#include <string.h>

#define TEXT_MAX 65536u

static const char shop[] =
    "{'name':'Shop','types':[{'name':'Terms','fields':["
    "{'name':'currency','type':'asset'},{'name':'start','type':'amount'}]}],"
    "'methods':[{'name':'terms','view':true,'returns':'Terms?','params':["
    "{'name':'id','type':'int'}]},"
    "{'name':'bid','payable':true,'params':[{'name':'id','type':'int'},"
    "{'name':'maxPrice','type':'amount?'}]},"
    "{'name':'open','params':[{'name':'note','type':'string'},"
    "{'name':'terms','type':'Terms'},{'name':'days','type':'int32'}]}],"
    "'events':[{'name':'Outbid','fields':[{'name':'who','type':'address'},"
    "{'name':'at','type':'int'}]}]}";

/* Writes JSON that is spelled with apostrophes. */
static struct vt_view spell(const char *text, struct vt_buf *out)
{
    vt_buf_clear(out);
    for (; *text != '\0'; text++) {
        (void)vt_buf_put_u8(out, *text == '\'' ? '"' : (uint8_t)*text);
    }
    return vt_buf_view(out);
}

static struct vt_json *json_of(const char *text)
{
    struct vt_buf spelled = VT_BUF_INIT(TEXT_MAX);
    struct vt_json *json = NULL;

    ck_assert_int_eq(
        vt_json_parse(spell(text, &spelled), TEXT_MAX, &json, NULL), VT_OK);
    vt_buf_fini(&spelled);
    return json;
}

/* Returns NULL after a refusal. */
static struct vt_json *apply(const char *settings, struct vt_view wording,
                             struct vt_err *err)
{
    struct vt_json *plain = json_of(shop);
    struct vt_json *out = NULL;

    (void)vt_wording_apply(vt_view_str(settings), wording, plain, &out, err);
    vt_json_free(plain);
    return out;
}

static void expect_at(const struct vt_json *json, const char *path,
                      const char *text)
{
    struct vt_json *wanted = json_of(text);

    ck_assert_msg(vt_json_equal(vt_json_at(json, path), wanted), "%s is not %s",
                  path, text);
    vt_json_free(wanted);
}

static vt_status parse_under(uint32_t rules, struct vt_view text)
{
    struct vt_interface *interface = NULL;
    struct vt_err err = VT_ERR_INIT;
    const vt_status status =
        vt_interface_parse_under(rules, text, &interface, &err);

    vt_interface_free(interface);
    return status;
}

/* A chain accepts it, and as an upgrade in both directions. */
static void expect_compatible(const struct vt_json *worded)
{
    struct vt_buf text = VT_BUF_INIT(TEXT_MAX);
    struct vt_interface *both[2];
    struct vt_err err = VT_ERR_INIT;

    ck_assert_int_eq(vt_interface_parse(spell(shop, &text), &both[0], &err),
                     VT_OK);
    vt_buf_clear(&text);
    ck_assert_int_eq(vt_json_print(worded, 0, &text), VT_OK);
    ck_assert_int_eq(vt_interface_parse(vt_buf_view(&text), &both[1], &err),
                     VT_OK);
    ck_assert_int_eq(vt_interface_check_upgrade(both[0], both[1], &err), VT_OK);
    ck_assert_int_eq(vt_interface_check_upgrade(both[1], both[0], &err), VT_OK);
    vt_interface_free(both[0]);
    vt_interface_free(both[1]);
    vt_buf_fini(&text);
}

static const char whole[] =
    "[type.Terms]\nunit.start = asset currency\n"
    "[method.bid]\nen = \"Bid {$sent} for #{id}[, up to {maxPrice}]\"\n"
    "zh = {id}：{$sent}，{maxPrice}\nunit.maxPrice = asset terms(id).currency\n"
    "[method.open]\nen = Say \"{note}\", \"so\": {terms.start} "
    "{terms.currency} {days}\n"
    "zh = {note}{terms}{days}\nunit.days = count day(s)，天\n"
    "[event.Outbid]\nen = Outbid\nzh = 被超过\nunit.at = Time\nnotify = who\n";

START_TEST(the_files_become_members)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_json *out = apply(
        "[contract]\nname = x\n[customers]\nviews = terms\nevents = Outbid\n",
        vt_view_str(whole), &err);

    ck_assert_msg(out != NULL, "%s", err.text);
    expect_at(out, "types[0].fields[1].unit",
              "{'kind':'asset','path':['currency']}");
    expect_at(
        out, "methods[1].params[1].unit",
        "{'kind':'asset','view':'terms','args':['id'],'path':['currency']}");
    expect_at(out, "methods[2].params[2].unit",
              "{'kind':'count','en':'day(s)','zh':'天'}");
    expect_at(out, "methods[1].sentence",
              "{'en':'Bid {$sent} for #{id}[, up to "
              "{maxPrice}]','zh':'{id}：{$sent}，{maxPrice}'}");
    ck_assert_str_eq(
        vt_json_text_or(out, "methods[2].sentence.en", ""),
        "Say \"{note}\", \"so\": {terms.start} {terms.currency} {days}");
    expect_at(
        out, "events[0]",
        "{'name':'Outbid','fields':[{'name':'who','type':'address'},"
        "{'name':'at','type':'int','unit':{'kind':'time'}}],'customers':true,"
        "'sentence':{'en':'Outbid','zh':'被超过'},'notify':'who'}");
    ck_assert(vt_json_bool_or(out, "methods[0].customers", 0));
    ck_assert_ptr_null(vt_json_at(out, "methods[1].customers"));
    expect_compatible(out);
    vt_json_free(out);
}
END_TEST

START_TEST(an_interface_without_wording_keeps_its_bytes)
{
    struct vt_buf before = VT_BUF_INIT(TEXT_MAX);
    struct vt_buf after = VT_BUF_INIT(TEXT_MAX);
    struct vt_err err = VT_ERR_INIT;
    struct vt_json *out =
        apply("[contract]\nname = x\n", vt_view_str("; later\n"), &err);

    ck_assert_int_eq(vt_json_print(out, 0, &after), VT_OK);
    ck_assert(vt_view_eq(spell(shop, &before), vt_buf_view(&after)));
    vt_json_free(out);
    vt_buf_fini(&before);
    vt_buf_fini(&after);
}
END_TEST

START_TEST(faults_are_refused_with_place_cause_and_cure)
{
    /* contract.ini, wording.ini, and a part of the message */
    static const char *const cases[][3] = {
        {"", "[method.buy]\nen = x",
         "wording.ini:2: the contract has no method 'buy'; use one of terms, "
         "bid, open"},
        {"", "[event.bid]\nen = x", "no event 'bid'; use one of Outbid"},
        {"", "[methods.bid]\nen = x", ":2: unknown section [methods.bid]; use"},
        {"", "[method.bid]\nfr = x", ":2: fr: unknown key; [method.NAME] has"},
        {"", "[method.bid]\nunit.maxprice = token",
         "field 'maxprice'; use one of id, maxPrice"},
        {"", "[method.bid]\n\nunit.id = euro",
         ":3: unit.id: unknown unit 'euro'; use"},
        {"", "[method.bid]\nunit.id = time zone", "'zone' follows the unit"},
        {"", "[method.bid]\nunit.id = time\nunit.id = days",
         ":3: unit.id: it is set twice"},
        {"", "[method.bid]\nunit.maxPrice = days",
         "the type amount?; use it for int32"},
        {"", "[method.open]\nunit.note = token", "does not fit note"},
        {"", "[method.open]\nunit.terms = token", "under [type.NAME]"},
        {"", "[method.open]\nunit.days = time", "use it for int or bigint"},
        {"", "[method.open]\nunit.days = sent asset", "not a payable method"},
        {"", "[method.open]\nunit.days = count days", "and a Chinese label"},
        {"", "[method.open]\nunit.days = asset", "say which asset"},
        {"", "[method.open]\nunit.days = asset terms.start",
         "the type amount; name"},
        {"", "[method.open]\nunit.days = asset bid(days)", "no view 'bid'"},
        {"", "[method.open]\nunit.days = asset terms(days).currency",
         "of the same types"},
        {"", "[method.bid]\nunit.id = asset terms().currency",
         "terms takes 1 arguments"},
        {"", "[method.bid]\nen = {id} {price}",
         "unknown placeholder: bid has no"},
        {"", "[method.bid]\nen = {id.x}", "name it as a whole"},
        {"", "[method.open]\nen = {$sent}", "unknown placeholder"},
        {"", "[method.bid]\nen = {id} {$sent}",
         ":2: en: the sentence leaves out {maxPrice}; add"},
        {"", "[method.bid]\nen = {id} {maxPrice}", "leaves out {$sent}"},
        {"", "[method.bid]\nen = {$sent} {maxPrice} #{id}",
         "put quotes around"},
        {"", "[method.open]\nzh = {note} {terms.start} {days}",
         "leaves out {terms.currency}"},
        {"", "[method.terms]\nen = {id", "out of place"},
        {"", "[method.terms]\nen = {id} [always]", "out of place"},
        {"", "[method.terms]\nen = [[{id}]]", "out of place"},
        {"", "[method.terms]\nen = a\xe2\x80\xa8{id}", "write one line"},
        {"", "[method.terms]\nen = a\xe2\x80\x8f{id}", "changes of direction"},
        {"", "[method.terms]\nen = {id}",
         ":2: this section needs a sentence in both languages; add `zh"},
        {"", "[event.Outbid]\nnotify = who", "add `en"},
        {"", "[event.Outbid]\nnotify = at", "a field that holds an address"},
        {"[customers]\nviews = bid", "",
         "contract.ini:2: views: the contract has no view 'bid'; use one of "
         "terms"},
        {"[customers]\nmethods = terms", "", "has views and events"},
        {"[customers]\nevents = Outbid", whole, "may not ask terms; add it"}};

    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct vt_err err = VT_ERR_INIT;

        ck_assert_msg(apply(cases[i][0], vt_view_str(cases[i][1]), &err) ==
                              NULL &&
                          strstr(err.text, cases[i][2]) != NULL,
                      "%s: %s", cases[i][1], err.text);
    }
}
END_TEST

START_TEST(only_rule_version_3_knows_the_members)
{
    static const struct {
        const char *list, *members;
        vt_status status;
    } cases[] = {
        {"methods", "'view':true,'customers':true", VT_OK},
        {"methods", "'sentence':{'fr':1}", VT_OK},
        {"methods", "'params':[{'name':'p','type':'int','unit':{}}]", VT_OK},
        {"types", "'fields':[{'name':'p','type':'int','unit':{}}]", VT_OK},
        {"events", "'customers':false", VT_OK},
        {"events", "'sentence':{}", VT_OK},
        {"events", "'fields':[{'name':'p','type':'address?'}],'notify':'p'",
         VT_OK},
        {"methods", "'customers':true", VT_E_INVALID},
        {"methods", "'sentence':'text'", VT_E_INVALID},
        {"methods", "'notify':'p'", VT_E_INVALID},
        {"methods", "'params':[{'name':'p','type':'int','unit':'days'}]",
         VT_E_INVALID},
        {"events", "'fields':[{'name':'p','type':'int'}],'notify':'p'",
         VT_E_INVALID},
        {"errors", "'sentence':{}", VT_E_INVALID}};
    struct vt_buf spelled = VT_BUF_INIT(TEXT_MAX);
    char text[256];

    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        (void)snprintf(text, sizeof text, "{'name':'A','%s':[{'name':'x',%s}]}",
                       cases[i].list, cases[i].members);
        ck_assert_msg(parse_under(2, spell(text, &spelled)) == VT_E_INVALID &&
                          parse_under(3, vt_buf_view(&spelled)) ==
                              cases[i].status,
                      "%s", text);
    }
    vt_buf_fini(&spelled);
}
END_TEST

/* A random sentence is accepted exactly if it names all of the call. */
START_TEST(an_accepted_sentence_leaves_nothing_out)
{
    static const char *const parts[] = {
        "{note}",           "{days}",       "{terms}", "{terms.start}",
        "{terms.currency}", "[ or {days}]", " 借 ",    "note"};
    struct vt_buf text = VT_BUF_INIT(TEXT_MAX);
    unsigned accepted = 0;
    struct vt_rng rng;

    vt_rng_init(&rng, 52);
    for (size_t round = 0; round < 2000; round++) {
        struct vt_err err = VT_ERR_INIT;
        struct vt_json *out;
        unsigned used = 0;

        vt_buf_clear(&text);
        (void)vt_buf_printf(&text,
                            "[method.open]\nzh = {note}{terms}{days}\nen = Do");
        for (uint64_t n = vt_rng_below(&rng, 12); n > 0; n--) {
            const unsigned part =
                (unsigned)vt_rng_below(&rng, sizeof parts / sizeof *parts);

            used |= 1u << part;
            (void)vt_buf_printf(&text, "%s", parts[part]);
        }
        out = apply("", vt_buf_view(&text), &err);
        ck_assert_msg((out != NULL) == ((used & 1) && (used & (2 | 32)) &&
                                        ((used & 4) || (used & 24) == 24)),
                      "%s: %s", vt_buf_text(&text), err.text);
        accepted += out != NULL;
        vt_json_free(out);
    }
    ck_assert_uint_gt(accepted, 200);
    vt_buf_fini(&text);
}
END_TEST

START_TEST(a_damaged_file_is_refused_with_its_line_or_gives_a_valid_interface)
{
    static const char marks[] = "{}[]().,=;#\"$ \n\t\xff";
    unsigned accepted = 0;
    struct vt_rng rng;

    vt_rng_init(&rng, 53);
    for (size_t round = 0; round < 4000; round++) {
        struct vt_err err = VT_ERR_INIT;
        char text[sizeof whole];
        struct vt_json *out;

        memcpy(text, whole, sizeof whole);
        for (uint64_t n = 1 + vt_rng_below(&rng, 2); n > 0; n--) {
            text[vt_rng_below(&rng, sizeof whole - 1)] =
                marks[vt_rng_below(&rng, sizeof marks - 1)];
        }
        out = apply("", vt_view_str(text), &err);
        if (out != NULL) {
            expect_compatible(out);
        } else {
            ck_assert_msg(strncmp(err.text, "wording.ini:", 12) == 0 &&
                              err.text[12] >= '1' && err.text[12] <= '9',
                          "%s", err.text);
        }
        accepted += out != NULL;
        vt_json_free(out);
    }
    ck_assert(accepted > 20 && accepted < 2000);
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        the_files_become_members,
        an_interface_without_wording_keeps_its_bytes,
        faults_are_refused_with_place_cause_and_cure,
        only_rule_version_3_knows_the_members,
        an_accepted_sentence_leaves_nothing_out,
        a_damaged_file_is_refused_with_its_line_or_gives_a_valid_interface};
    Suite *suite = suite_create("contract wording");

    VT_SUITE_ADD(suite, "wording", tests);
    return vt_suite_run(suite);
}
