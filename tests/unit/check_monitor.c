/* SPDX-License-Identifier: Apache-2.0
 *
 * check_monitor.c - the list of findings, the reader of traces, and the check
 * of invariants. tests/system/net_monitor.sh plants the other faults.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/log.h"
#include "base/rng.h"
#include "chain/driver/driver.h"
#include "monitor/inside.h"
#include "support/ledger_box.h"
#include "unit/suite.h"

#include <stdio.h>

static struct vt_findings *findings;
static unsigned log_lines;

static void count_line(void *ctx, uint32_t level, const char *subsystem,
                       const char *line)
{
    (void)ctx;
    (void)level;
    (void)line;
    log_lines += strcmp(subsystem, "monitor") == 0;
}

static void begin(void)
{
    vt_log_set_sink(count_line, NULL);
    log_lines = 0;
    findings = vt_findings_new("main", 0);
    ck_assert_ptr_nonnull(findings);
}

static void report(enum vt_finding_kind kind, unsigned cause)
{
    char text[16];

    (void)snprintf(text, sizeof text, "%u", cause);
    vt_findings_report(
        findings, &(struct vt_report){.kind = kind, .cause = vt_view_str(text)},
        "a\033[2Jb");
}

static struct vt_findings_summary summary(void)
{
    struct vt_findings_summary out;

    vt_findings_summarise(findings, &out);
    return out;
}

START_TEST(repeated_reports_are_one_finding)
{
    struct vt_finding f;

    begin();
    for (int i = 0; i < 3; i++) {
        report(VT_FINDING_CALL_FAILED, 1);
        report(VT_FINDING_PEER_DOWN, 1);
    }
    ck_assert_uint_eq(log_lines, 2);
    ck_assert(vt_findings_next(findings, 0, &f));
    ck_assert_uint_eq(f.count, 3);
    ck_assert_str_eq(f.message, "a?[2Jb");
    ck_assert(vt_findings_next(findings, 1, &f));
    ck_assert_uint_eq(f.count, 1); /* a condition that still lasts */

    vt_findings_resolve(findings, VT_FINDING_PEER_DOWN, NULL, "2");
    ck_assert_uint_eq(summary().by_severity[VT_SEVERITY_WARNING], 1);
    vt_findings_resolve(findings, VT_FINDING_PEER_DOWN, NULL, "1");
    ck_assert_uint_eq(summary().by_severity[VT_SEVERITY_WARNING], 0);
    ck_assert(!vt_findings_next(findings, 1, &f));
    report(VT_FINDING_PEER_DOWN, 1);
    ck_assert(vt_findings_next(findings, 2, &f));
    ck_assert_uint_eq(f.count, 2);
    vt_findings_free(findings);
}
END_TEST

START_TEST(a_flood_pushes_out_only_its_own_kind)
{
    static struct vt_finding page[50];
    uint64_t before = UINT64_MAX;
    size_t total = 0;
    int has_more = 1;

    begin();
    report(VT_FINDING_BLOCK_DAMAGED, 0);
    for (unsigned i = 1; i < 1000; i++) {
        report(VT_FINDING_CALL_FAILED, 0); /* in use, so it stays */
        report(VT_FINDING_CALL_FAILED, i);
    }
    ck_assert_uint_eq(summary().dropped, 1000 - VT_FINDINGS_PER_KIND);
    ck_assert_uint_eq(summary().by_duty[VT_DUTY_EXCEPTIONS],
                      VT_FINDINGS_PER_KIND);
    ck_assert_uint_eq(log_lines, 1 + 20 + 1);
    while (has_more) {
        const size_t count =
            vt_findings_page(findings, before, page, 50, &has_more);

        for (size_t i = count; i-- > 0; before = page[i].number) {
            ck_assert_uint_lt(page[i].number, before);
        }
        total += count;
    }
    ck_assert_uint_eq(total, 1 + VT_FINDINGS_PER_KIND);
    ck_assert_int_eq(page[0].kind, VT_FINDING_BLOCK_DAMAGED);
    ck_assert_uint_eq(page[1].count, 999);
    vt_findings_free(findings);
}
END_TEST

static void expect_step(const char *line, const char *expected)
{
    struct vt_view lines = vt_view_str(line);
    struct vt_json *step = vt_trace_take_step(&lines);
    struct vt_buf text = VT_BUF_INIT(1024);

    ck_assert_ptr_nonnull(step);
    ck_assert_uint_eq(lines.len, 0);
    ck_assert_int_eq(vt_json_print(step, 0, &text), VT_OK);
    ck_assert_str_eq(vt_buf_text(&text), expected);
    vt_json_free(step);
    vt_buf_fini(&text);
}

#define HEAD "{\"step\":\"put\",\"depth\":1,\"gas\":7,"
#define NESTED(x) "[[[[[[[[" x "]]]]]]]]"

START_TEST(steps_stay_readable)
{
    expect_step(HEAD "\"old\":[-340282366920938463463374607431768211455,1]}\n",
                HEAD
                "\"old\":[\"-340282366920938463463374607431768211455\",1]}");
    expect_step(HEAD "\"old\":\"\\\" 12345678901234567 \\\\u0000\\u0000\"}\n",
                HEAD
                "\"old\":\"\\\" 12345678901234567 \\\\u0000\xef\xbf\xbd\"}");
    expect_step(HEAD "\"old\":" NESTED(NESTED(NESTED(NESTED("")))) "}\n",
                HEAD "\"omitted\":true}");
}
END_TEST

/* Whatever a string holds, the numbers around it keep their digits. */
START_TEST(random_strings_and_numbers_survive)
{
    static const char *const pieces[] = {
        "\\\"", "\\\\", "\\u0000", "u0000", "1234567890", "e", ",", "]"};
    struct vt_buf text = VT_BUF_INIT(4096);
    struct vt_rng rng;

    vt_rng_init(&rng, 24);
    for (int i = 0; i < 2000; i++) {
        const uint64_t number = vt_rng_u64(&rng) >> vt_rng_below(&rng, 64);
        struct vt_json *json;
        char digits[24];

        vt_buf_clear(&text);
        (void)snprintf(digits, sizeof digits, "%llu",
                       (unsigned long long)number);
        (void)vt_buf_printf(&text, "[\"");
        for (uint64_t n = vt_rng_below(&rng, 12); n > 0; n--) {
            (void)vt_buf_printf(&text, "%s", pieces[vt_rng_below(&rng, 8)]);
        }
        (void)vt_buf_printf(&text, "\",%s]", digits);
        json = vt_contract_json(vt_buf_view(&text));
        ck_assert_msg(vt_json_count(json) == 2, "%s", vt_buf_text(&text));
        if (strlen(digits) > 15) {
            ck_assert_str_eq(vt_json_text_or(json, "[1]", ""), digits);
        } else {
            ck_assert_uint_eq(vt_json_u64_or(json, "[1]", UINT64_MAX), number);
        }
        vt_json_free(json);
    }
    vt_buf_fini(&text);
}
END_TEST

/* No transaction can break an invariant, so the scan gets a forged state. */
START_TEST(a_violated_invariant_is_found)
{
    struct vt_monitor *m = vt_alloc(sizeof *m);
    struct vt_state *empty = vt_state_new();
    struct vt_ledger_box box;
    struct vt_finding f;

    begin();
    vt_box_begin(&box, NULL, 0);
    ck_assert_ptr_nonnull(m);
    (void)pthread_mutex_init(&m->lock, NULL);
    m->findings = findings;
    for (int is_forged = 1; is_forged >= 0; is_forged--) {
        m->view = (struct vt_chain_view){.state = is_forged ? empty : box.state,
                                         .rules = box.rules};
        for (int i = 0; i < VT_SCANS; i++) {
            vt_scans_step(m);
        }
        ck_assert_int_eq(vt_findings_next(findings, 0, &f), is_forged);
    }
    ck_assert_int_eq(f.kind, VT_FINDING_INVARIANT_VIOLATED);
    ck_assert_str_eq(f.message,
                     "the token balances do not add up to the supply");
    vt_findings_free(findings);
    vt_state_unref(empty);
    vt_box_end(&box);
    vt_free(m);
}
END_TEST

/* An older view would keep the pages alive that the block replaced. */
START_TEST(the_view_follows_a_block_without_contracts)
{
    static struct vt_chain chain;
    static struct vt_monitor m = {.chain = &chain,
                                  .lock = PTHREAD_MUTEX_INITIALIZER};
    struct vt_block block = {.header.height = 8};
    struct vt_state *old = vt_state_new();
    struct vt_ledger_box box;
    struct vt_hash expected;
    struct vt_hash seen;

    vt_box_begin(&box, NULL, 0);
    chain.ctx.tip = (struct vt_tip){.height = 7, .state = old};
    vt_view_update(&m, 3, NULL);
    vt_box_open(&box);
    chain.ctx.tip = (struct vt_tip){.height = 8, .state = box.state};
    vt_monitor_on_event(&m, &(struct vt_chain_event){.type = VT_CHAIN_FINAL,
                                                     .block = &block,
                                                     .exec = box.exec});
    ck_assert_uint_eq(m.view.height, 8);
    ck_assert_uint_eq(m.view.first_height, 3);
    ck_assert_ptr_eq(m.view.rules, box.rules);
    vt_state_root(box.state, &expected);
    vt_state_root(m.view.state, &seen);
    ck_assert(vt_hash_eq(&seen, &expected));
    ck_assert_uint_eq(m.recent.end, 0);
    vt_state_unref(m.view.state);
    vt_state_unref(old);
    vt_box_close(&box);
    vt_box_end(&box);
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {repeated_reports_are_one_finding,
                                  a_flood_pushes_out_only_its_own_kind,
                                  steps_stay_readable,
                                  random_strings_and_numbers_survive,
                                  a_violated_invariant_is_found,
                                  the_view_follows_a_block_without_contracts};
    Suite *suite = suite_create("monitor");

    VT_SUITE_ADD(suite, "monitor", tests);
    return vt_suite_run(suite);
}
