/* SPDX-License-Identifier: Apache-2.0
 *
 * check_query.c - the parser of index queries.
 */
#include "../query.h"
#include "fuzz.h"
#include "unit/suite.h"

#include <stdio.h>
#include <string.h>

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

static const struct {
    const char *target;
    const char *params; /* joined with | */
} accepted[] = {
    {"main/status", ""},
    {"main/transactions", "999999999999999999|999999999|51|"},
    {"main/transactions?count=200&from=7.0&kind=a%27b", "a'b|7|0|201|"},
    {"main/transactions?subject=vt1x&from=7.0", "vt1x|7|0|51|"},
    {"main/events?from=3.2.1", "3|2|1|51|"},
    {"main/events?contract=c&from=3.2.1", "c|3|2|1|51|"},
    {"main/events?name=N&contract=c&from=3.2.1", "c|N|3|2|1|51|"},
    {"main/holders?asset=00&from=012.vt1x", "00|012|vt1x|51|"},
    {"main/assets", "||51|"},
    {"main/assets?symbol=GoLd", "gold|||51|"},
    {"main/assets?name=%E9%87%91&from=ab.c.d", "\xe9\x87\x91|ab|c.d|51|"},
    {"main/series?span_ms=60000&count=1", "60000|1|"},
};

static const char *const refused[][2] = {
    {"main", "the path"},
    {"/status", "the path"},
    {"a\"b/status", "the path"},
    {"main/blocks", "no such query"},
    {"main/holders", "missing"},
    {"main/events?name=N", "missing"},
    {"main/assets?count=1&count=2", "repeated"},
    {"main/assets?colour=red", "unknown"},
    {"main/assets?name", "NAME=VALUE"},
    {"main/assets?name=a%00b", "NAME=VALUE"},
    {"main/assets?name=%ff", "UTF-8"},
    {"main/assets?count=0", "count"},
    {"main/assets?count=201", "count"},
    {"main/transactions?from=7", "from"},
    {"main/transactions?from=7.-1", "from"},
    {"main/transactions?from=7.2147483648", "from"},
    {"main/series?span_ms=1&from=1", "from"},
    {"main/series?span_ms=9223372036854775808", "span_ms"},
};

START_TEST(parameters_are_bound_in_order)
{
    for (size_t i = 0; i < COUNT(accepted); i++) {
        struct web_query query;
        char joined[256] = "";

        ck_assert_pstr_eq(web_query_parse(accepted[i].target, &query), NULL);
        for (int k = 0; k < query.param_count; k++) {
            const size_t len = strlen(joined);

            (void)snprintf(joined + len, sizeof joined - len, "%s|",
                           query.params[k]);
        }
        ck_assert_str_eq(query.chain, "main");
        ck_assert_str_eq(joined, accepted[i].params);
    }
}
END_TEST

START_TEST(a_refusal_names_the_flaw)
{
    for (size_t i = 0; i < COUNT(refused); i++) {
        struct web_query query;
        const char *flaw = web_query_parse(refused[i][0], &query);

        ck_assert_msg(flaw != NULL && strstr(flaw, refused[i][1]) != NULL,
                      "%s: %s", refused[i][0],
                      flaw == NULL ? "accepted" : flaw);
    }
}
END_TEST

START_TEST(whatever_is_accepted_runs)
{
    static const char alphabet[] = "/?&=.%09af'\"\\ \xff";
    uint32_t seed = 27;

    for (size_t round = 0; round < 20000; round++) {
        char target[128];
        const size_t len =
            (size_t)snprintf(target, sizeof target, "%s",
                             accepted[round % COUNT(accepted)].target);

        for (size_t edit = 0; edit < round / COUNT(accepted) % 3; edit++) {
            seed = seed * 1664525U + 1013904223U;
            target[(seed >> 8) % len] =
                alphabet[(seed >> 24) % sizeof alphabet];
        }
        (void)LLVMFuzzerTestOneInput((const uint8_t *)target, len);
    }
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {parameters_are_bound_in_order,
                                  a_refusal_names_the_flaw,
                                  whatever_is_accepted_runs};
    Suite *suite = suite_create("service/web");

    VT_SUITE_ADD(suite, "queries", tests);
    return vt_suite_run(suite);
}
