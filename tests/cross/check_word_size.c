/* SPDX-License-Identifier: Apache-2.0
 *
 * check_word_size.c - results that must not depend on the processor's word
 * size. `make check-cross` also runs these tests on 32-bit ARM.
 */
#include "base/amount.h"
#include "base/bytes.h"
#include "base/rng.h"
#include "base/u128.h"
#include "identity/cert_make.h"
#include "isolate/talk.h"
#include "unit/suite.h"

#include <sys/socket.h>
#include <sys/types.h>
#include <unistd.h>

_Static_assert(sizeof(off_t) == 8, "files may exceed 2 GiB without config.h");

/* Words of every magnitude, often with halves that provoke carries. */
static uint64_t random_word(struct vt_rng *rng)
{
    static const uint64_t halves[] = {0, 1, 0x7fffffff, 0x80000000, 0xffffffff};
    const uint64_t word = vt_rng_u64(rng);

    if (vt_rng_chance(rng, 1, 3)) {
        return halves[word % 5] << 32 | halves[word / 5 % 5];
    }
    return word >> vt_rng_below(rng, 64);
}

START_TEST(portable_arithmetic_equals_native_arithmetic)
{
    struct vt_rng rng;
    unsigned wrong = 0;

    vt_rng_init(&rng, 1);
    for (int i = 0; i < 200000; i++) {
        const uint64_t a = random_word(&rng);
        const uint64_t b = random_word(&rng);
        const uint64_t c = random_word(&rng);
        const struct vt_u128 n = vt_u128_mul_add_portable(a, b, c);
        uint64_t rest;

#ifdef __SIZEOF_INT128__
        wrong +=
            ((vt_native_u128)n.hi << 64 | n.lo) != (vt_native_u128)a * b + c;
#endif
        /* Division must undo the product, in both versions. */
        if (c < b) {
            wrong += vt_u128_div_portable(n, b, &rest) != a || rest != c;
            wrong += vt_u128_div(n, b, &rest) != a || rest != c;
        }
    }
    ck_assert_uint_eq(wrong, 0);
}
END_TEST

START_TEST(the_largest_amount_is_exact)
{
    const struct vt_amount largest = {UINT64_MAX, UINT64_MAX};
    struct vt_amount result;
    char text[64];

    vt_amount_format(largest, 0, text);
    ck_assert_str_eq(text, "340282366920938463463374607431768211455");
    ck_assert(vt_amount_mul_div(largest, UINT64_MAX - 1, UINT64_MAX, &result));
    vt_amount_format(result, 0, text);
    ck_assert_str_eq(text, "340282366920938463444927863358058659838");
    ck_assert(!vt_amount_add(largest, vt_amount_u64(1), &result));
    ck_assert(!vt_amount_mul_div(largest, UINT64_MAX, UINT64_MAX - 1, &result));
}
END_TEST

START_TEST(certificate_dates_go_beyond_2038)
{
    static const struct {
        const char *text;
        int64_t seconds;
    } dates[] = {{"19691231235959Z", -1},
                 {"20380119031408Z", INT64_C(2147483648)},
                 {"99991231235959Z", INT64_C(253402300799)}};
    ASN1_TIME *date = ASN1_TIME_new();

    for (size_t i = 0; i < sizeof dates / sizeof dates[0]; i++) {
        ck_assert(ASN1_TIME_set_string(date, dates[i].text));
        ck_assert_int_eq(vt_cert_time_ms(date), dates[i].seconds * 1000);
    }
    ASN1_TIME_free(date);
}
END_TEST

START_TEST(a_message_length_near_4_gib_does_not_wrap)
{
    uint8_t head[8] = {0};
    struct vt_talk talk;
    struct vt_rd body;
    uint32_t kind;
    int ends[2];

    ck_assert_int_eq(socketpair(AF_UNIX, SOCK_STREAM, 0, ends), 0);
    vt_put_u32(head, UINT32_MAX - 3);
    ck_assert_int_eq(write(ends[1], head, sizeof head), 8);
    (void)close(ends[1]);
    vt_talk_init(&talk, ends[0], 1024, 1024);
    ck_assert_int_eq(vt_talk_receive(&talk, 0, &kind, &body), VT_E_LIMIT);
    vt_talk_fini(&talk);
}
END_TEST

int main(void)
{
    const TTest *tests[] = {portable_arithmetic_equals_native_arithmetic,
                            the_largest_amount_is_exact,
                            certificate_dates_go_beyond_2038,
                            a_message_length_near_4_gib_does_not_wrap};
    Suite *suite = suite_create("word size");

    VT_SUITE_ADD(suite, "word size", tests);
    return vt_suite_run(suite);
}
