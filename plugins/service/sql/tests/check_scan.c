/* SPDX-License-Identifier: Apache-2.0
 *
 * check_scan.c - the scanner of events.
 */
#include "../scan.h"
#include "fuzz.h"
#include "unit/suite.h"

#include <stdlib.h>
#include <string.h>

static const char sample[] =
    "{\"memo\":\"\\\",\\\"to\\\":\\\\\",\"run\":{\"to\":1,\"a\":[[],{},\"]}\"]}"
    ","
    "\"to\":\"vt1\",\"nul\":\"a\\u0000\",\"n\":-12,\"a\":[0.5,null,\"\",812]}";

START_TEST(text_and_inner_objects_do_not_pass_for_members)
{
    const struct sql_json object = {sample, strlen(sample)};
    int is_out_of_memory = 0;
    char *memo = sql_json_text(sql_json_get(object, "memo"), &is_out_of_memory);
    char *to = sql_json_text(sql_json_get(object, "to"), &is_out_of_memory);

    ck_assert_pstr_eq(memo, "\",\"to\":\\");
    ck_assert_pstr_eq(to, "vt1");
    ck_assert_uint_eq(sql_json_get(object, "t").len, 0);
    ck_assert_uint_eq(sql_json_number((struct sql_json){"8129", 3}), 812);
    free(memo);
    free(to);
}
END_TEST

START_TEST(a_truncated_object_is_refused)
{
    for (size_t len = 0; len <= strlen(sample); len++) {
        ck_assert_int_eq(sql_json_pick((struct sql_json){sample, len}, NULL, 0),
                         len == strlen(sample));
    }
}
END_TEST

START_TEST(it_agrees_with_jansson)
{
    static const char alphabet[] = "{}[]:,\"\\a1-";
    uint32_t seed = 26;

    for (size_t round = 0; round < 20000; round++) {
        uint8_t text[sizeof sample - 1];

        memcpy(text, sample, sizeof text);
        for (size_t edit = 0; edit < round % 4; edit++) {
            seed = seed * 1664525U + 1013904223U;
            text[(seed >> 8) % sizeof text] =
                (uint8_t)alphabet[(seed >> 24) % sizeof alphabet];
        }
        (void)LLVMFuzzerTestOneInput(text, sizeof text);
    }
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        text_and_inner_objects_do_not_pass_for_members,
        a_truncated_object_is_refused, it_agrees_with_jansson};
    Suite *suite = suite_create("service/sql");

    VT_SUITE_ADD(suite, "scan", tests);
    return vt_suite_run(suite);
}
