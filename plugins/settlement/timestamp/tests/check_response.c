/* SPDX-License-Identifier: Apache-2.0
 *
 * check_response.c - damaged and refusing time-stamp responses.
 */
#include "../token.h"
#include "fuzz.h"
#include "unit/suite.h"

#include <string.h>

START_TEST(no_damaged_byte_changes_what_a_stamp_says)
{
    const struct timestamp_pins *pins = NULL;
    const struct vt_view known = timestamp_known(&pins);
    uint8_t damaged[1024];
    uint32_t seed = 3161;

    ck_assert_uint_le(known.len, sizeof damaged);
    for (size_t at = 0; at < known.len; at++) {
        seed = seed * 1664525U + 1013904223U;
        memcpy(damaged, known.ptr, known.len);
        damaged[at] ^= (uint8_t)(1 + (seed >> 16) % 255);
        (void)LLVMFuzzerTestOneInput(damaged, known.len);
        (void)LLVMFuzzerTestOneInput(known.ptr, at);
    }
}
END_TEST

static const struct {
    const char *der;
    size_t len;
    const char *why;
} refusals[] = {
    {"\x30\x05\x30\x03\x02\x01\x00", 7, "it is malformed"}, /* no token */
    {"\x30\x05\x30\x03\x02\x01\x03", 7, "status waiting"},
    {"\x30\x05\x30\x03\x02\x01\x09", 7, "status unknown"},
    {"\x30\x13\x30\x11\x02\x01\x02\x30\x05\x0c\x03no\n"
     "\x03\x05\x06\x00\x02\x00\x40",
     21, "status rejection, timeNotAvailable, systemFailure: no?"},
};

START_TEST(a_refusal_gives_status_failure_and_text)
{
    const struct timestamp_pins pins = {.count = 0};
    const uint8_t digest[32] = {0};
    char text[TOKEN_TEXT_MAX];
    char why[TOKEN_WHY_MAX];

    for (size_t i = 0; i < sizeof refusals / sizeof refusals[0]; i++) {
        const struct vt_view der = {(const uint8_t *)refusals[i].der,
                                    refusals[i].len};

        ck_assert(!timestamp_verify(der, digest, &pins, text, why));
        ck_assert_str_eq(why, refusals[i].why);
    }
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {no_damaged_byte_changes_what_a_stamp_says,
                                  a_refusal_gives_status_failure_and_text};
    Suite *suite = suite_create("settlement/timestamp");

    VT_SUITE_ADD(suite, "responses", tests);
    return vt_suite_run(suite);
}
