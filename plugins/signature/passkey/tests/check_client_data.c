/* SPDX-License-Identifier: Apache-2.0
 *
 * check_client_data.c - the rules for clientDataJSON, on examples and on
 * generated objects.
 */
#include "../client_data.h"
#include "base/bytes.h"
#include "base/rng.h"
#include "fuzz.h"
#include "unit/suite.h"

#include <string.h>

#define TYPE "\"type\":\"webauthn.get\""
#define ZEROS "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
#define CHALLENGE "\"challenge\":\"" ZEROS "\""
#define TEXT_MAX 2048u

static const uint8_t zero[32];

static const struct {
    int matches;
    const char *json;
} examples[] = {
    {1, "{" TYPE "," CHALLENGE "}"},
    {1, " {\n" CHALLENGE " , \"type\" :\t\"webauthn.get\" }\r\n"},
    {1, "{\"a\":{\"type\":1,\"b\":[\"}\"]}," TYPE "," CHALLENGE "}"},
    {0, ""},
    {0, "{}"},
    {0, "[" TYPE "," CHALLENGE "]"},
    {0, "{" TYPE "," CHALLENGE "]"},
    {0, "{" TYPE "," CHALLENGE ",}"},
    {0, "{" TYPE "," CHALLENGE "}x"},
    {0, "{" TYPE " " CHALLENGE "}"},
    {0, "{" TYPE "," CHALLENGE ",\"a\":\"\\"},
    {0, "{" TYPE ",\"challenge\":\"" ZEROS "=\"}"},
    {0, "{" TYPE ",\"challenge\":[\"" ZEROS "\"]}"},
    {0, "{" TYPE ",\"challenge\":\"a\"," CHALLENGE "}"},
    {0, "{\"type\":\"webauthn.create\"," CHALLENGE "}"},
    {0, "{\"type\":\"webauthn\\u002eget\"," CHALLENGE "}"},
};

START_TEST(examples_get_their_verdicts)
{
    ck_assert_int_eq(
        passkey_client_data_matches(vt_view_str(examples[_i].json), zero),
        examples[_i].matches);
}
END_TEST

static void append(char *text, const char *more)
{
    const size_t len = strlen(text);

    ck_assert_uint_lt(len + strlen(more), TEXT_MAX);
    memcpy(text + len, more, strlen(more) + 1);
}

/* Writes an object of random members. Returns 1 if it should match. */
static int generate(struct vt_rng *rng, char *text)
{
    static const char *const members[] = {
        TYPE,
        CHALLENGE,
        "\"origin\":\"https:\\/\\/bank.example\"",
        "\"crossOrigin\":false",
        "\"\":-1.5e3",
        "\"nested\":{" TYPE "," CHALLENGE "}",
        "\"list\":[[],{\"a\":\"]\"},null]",
        "\"quoted\":\"\\\",\\\"type\\\":\\\"webauthn.get\\\\\"",
        "\"types\":\"\xc3\xa9\"",
    };
    const uint64_t count = 1 + vt_rng_below(rng, 8);
    unsigned uses[sizeof members / sizeof members[0]] = {0};

    text[0] = '\0';
    for (uint64_t i = 0; i < count; i++) {
        const uint64_t pick = vt_rng_below(rng, sizeof uses / sizeof uses[0]);

        append(text, i == 0 ? "{" : ",");
        append(text, vt_rng_chance(rng, 1, 4) ? " \n" : "");
        append(text, members[pick]);
        uses[pick]++;
    }
    append(text, "}");
    return uses[0] == 1 && uses[1] == 1;
}

START_TEST(only_one_type_and_one_challenge_match)
{
    static const uint8_t other[32] = {[31] = 1};
    char text[TEXT_MAX];
    struct vt_rng rng;
    unsigned matched = 0;

    vt_rng_init(&rng, 1);
    for (int round = 0; round < 2000; round++) {
        const int matches = generate(&rng, text);
        const struct vt_view json = vt_view_str(text);
        const size_t place = (size_t)vt_rng_below(&rng, json.len);

        ck_assert_msg(passkey_client_data_matches(json, zero) == matches, "%s",
                      text);
        ck_assert(!passkey_client_data_matches(json, other));
        ck_assert(!passkey_client_data_matches(vt_view_of(text, place), zero));
        matched += (unsigned)matches;
        vt_rng_fill(&rng, text + place, 1);
        (void)LLVMFuzzerTestOneInput(json.ptr, json.len);
    }
    ck_assert_uint_gt(matched, 100);
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("client_data");
    TCase *tcase = tcase_create("rules");

    tcase_set_timeout(tcase, 60);
    tcase_add_loop_test(tcase, examples_get_their_verdicts, 0,
                        sizeof examples / sizeof examples[0]);
    tcase_add_test(tcase, only_one_type_and_one_challenge_match);
    suite_add_tcase(suite, tcase);
    return vt_suite_run(suite);
}
