/* SPDX-License-Identifier: Apache-2.0
 *
 * check_values.c - the canonical forms of docs/contract-abi.md, and the order
 * of storage keys.
 */
#include "base/rng.h"
#include "base/status.h"
#include "modules/contracts/tests/harness.h"
#include "modules/contracts/value.h"

#include <inttypes.h>

static const struct vt_rules rules = {.token_name = "BVC", .gas_name = "BVG"};

static const struct {
    enum vt_type_kind kind;
    const char *given, *canonical; /* NULL if it is refused */
} values[] = {
    {VT_TYPE_BOOL, " true ", "true"},
    {VT_TYPE_BOOL, "1", NULL},
    {VT_TYPE_BOOL, "truex", NULL},
    {VT_TYPE_INT32, "'-2147483648'", "-2147483648"},
    {VT_TYPE_INT32, "2147483648", NULL},
    {VT_TYPE_INT32, "-0", "0"},
    {VT_TYPE_INT32, "01", NULL},
    {VT_TYPE_INT32, "'007'", "7"},
    {VT_TYPE_INT32, "1.0", NULL},
    {VT_TYPE_INT32, "1e3", NULL},
    {VT_TYPE_INT32, "''", NULL},
    {VT_TYPE_INT32, "'-'", NULL},
    {VT_TYPE_INT, "'9007199254740991'", "9007199254740991"},
    {VT_TYPE_INT, "-9007199254740992", "'-9007199254740992'"},
    {VT_TYPE_INT, "9223372036854775808", NULL},
    {VT_TYPE_AMOUNT, "340282366920938463463374607431768211455",
     "'340282366920938463463374607431768211455'"},
    {VT_TYPE_AMOUNT, "340282366920938463463374607431768211456", NULL},
    {VT_TYPE_AMOUNT, "-1", NULL},
    {VT_TYPE_DECIMAL, "-0.50", "'-0.50'"},
    {VT_TYPE_DECIMAL, "'-00.00'", "'0.00'"},
    {VT_TYPE_DECIMAL, "'1.'", NULL},
    {VT_TYPE_DECIMAL, "'.5'", NULL},
    {VT_TYPE_STRING, "'\\n\\/\\u0041\\u00e9\\ud83d\\ude00\\u0022\\\\'",
     "'\\u000a/A\xc3\xa9\xf0\x9f\x98\x80\\'\\\\'"},
    {VT_TYPE_STRING, "'\\ud83d'", NULL},
    {VT_TYPE_STRING, "'\\ude00'", NULL},
    {VT_TYPE_STRING, "'\xc0\x80'", NULL},
    {VT_TYPE_STRING, "'\t'", NULL},
    {VT_TYPE_STRING, "'a", NULL},
    {VT_TYPE_BYTES, "'0xAb'", "'ab'"},
    {VT_TYPE_BYTES, "'abc'", NULL},
    {VT_TYPE_ADDRESS, "'vs1qxjuyccrwswsched0ltdzl9uhnaje7xmnursftxb'", NULL},
    {VT_TYPE_ASSET, "null", "'BVC'"},
    {VT_TYPE_ASSET, "'BTC'", NULL},
    {VT_TYPE_ASSET,
     "'0100000000000000000000000000000000000000000000000000000000000000'",
     "'BVG'"}};

START_TEST(values_have_one_canonical_form)
{
    for (size_t i = 0; i < sizeof values / sizeof values[0]; i++) {
        struct vt_buf out = VT_BUF_INIT(256);
        struct vt_err err = VT_ERR_INIT;
        const vt_status status =
            vt_value_check(&rules, &vt_plain_types[values[i].kind],
                           vt_view_str(expand(values[i].given)), &out, &err);

        ck_assert_msg(status ==
                          (values[i].canonical == NULL ? VT_E_INVALID : VT_OK),
                      "%s: %s", values[i].given, err.text);
        if (status == VT_OK) {
            ck_assert_str_eq(vt_buf_text(&out), expand(values[i].canonical));
        }
        vt_buf_fini(&out);
    }
}
END_TEST

/* The parser skips eight plain bytes at a time. */
START_TEST(every_byte_is_judged_at_every_place_of_a_string)
{
    struct vt_buf tokens = VT_TOKENS_INIT;

    for (size_t place = 1; place < 20; place++) {
        for (unsigned byte = 0; byte < 256; byte++) {
            uint8_t text[] = "\"zzzzzzzzzzzzzzzzzzzzzzzz\"";
            const struct vt_token *root;

            text[place] = (uint8_t)byte;
            ck_assert_int_eq(vt_tokens_parse(vt_view_of(text, sizeof text - 1),
                                             &tokens, &root, NULL) == VT_OK,
                             byte >= 0x20 && byte < 0x80 && byte != '"' &&
                                 byte != '\\');
        }
    }
    vt_buf_fini(&tokens);
}
END_TEST

START_TEST(a_known_address_does_not_vouch_for_a_similar_one)
{
    struct vt_buf out = VT_BUF_INIT(256);

    for (unsigned i = 0; i < 100; i++) {
        const struct vt_address address = {{1, (uint8_t)(i % 3 + i / 10)}};
        struct vt_checker c = {.rules = &rules};
        struct vt_token token = {.kind = VT_TOKEN_STRING};
        struct vt_address read;

        vt_buf_clear(&out);
        vt_put_json_address(&out, &rules, &address);
        token.text = vt_view_of(out.data + 1, out.len - 2);
        ck_assert(vt_read_address(&c, &token, &read));
        ck_assert(vt_address_eq(&read, &address));
        token.text.len--;
        ck_assert(!vt_read_address(&c, &token, &read));
        token.text.len++;
        out.data[1 + i % token.text.len] ^= 1;
        ck_assert(!vt_read_address(&c, &token, &read));
    }
    vt_buf_fini(&out);
}
END_TEST

START_TEST(an_address_gets_the_prefix_of_its_chain)
{
    const char *given = "'VS1QXJUYCCRWSWSCHED0LTDZL9UHNAJE7XMNURSFTXA'";
    struct vt_buf out = VT_BUF_INIT(256);
    struct vt_err err = VT_ERR_INIT;

    ck_assert_int_eq(vt_value_check(&rules, &vt_plain_types[VT_TYPE_ADDRESS],
                                    vt_view_str(expand(given)), &out, &err),
                     VT_OK);
    ck_assert_uint_eq(out.len, strlen(given));
    ck_assert_mem_eq(out.data, "\"vt1qxjuyccrwswsched0ltdzl9uhnaje7xm", 36);
    vt_buf_fini(&out);
}
END_TEST

START_TEST(malformed_interfaces_are_refused_with_the_place)
{
    static const char *const cases[][2] = {
        {"{}", "expected a name"},
        {"{'name':'A','method':[]}", "only known keys"},
        {"{'name':'A','name':'B'}", "each once"},
        {"{'name':'A','errors':[{'name':'E'},{'name':'E'}]}",
         "errors: expected a name that is not used"},
        {"{'name':'A','types':[{'name':'int','values':[]}]}", "types: int: "},
        {"{'name':'A','storage':[{'name':'s','value':'int?'}]}",
         "s: expected a value that is not optional"},
        {"{'name':'A','storage':[{'name':'s','key':['decimal'],'value':'int'}]"
         "}",
         "part of a key"},
        {"{'name':'A','methods':[{'name':'m','params':[{'name':'p'}]}]}",
         "methods: m: p: "},
        {"[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[", "32 levels"}};

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct vt_interface *interface;
        struct vt_err err = VT_ERR_INIT;

        ck_assert_int_eq(vt_interface_parse(vt_view_str(expand(cases[i][0])),
                                            &interface, &err),
                         VT_E_INVALID);
        ck_assert_msg(strstr(err.text, cases[i][1]) != NULL, "%s", err.text);
    }
}
END_TEST

START_TEST(integer_keys_sort_by_value)
{
    struct vt_typed_name part = {.type = &vt_plain_types[VT_TYPE_INT]};
    const struct vt_declaration storage = {
        .name = vt_view_str("s"), .members = &part, .count = 1};
    struct vt_buf keys[2] = {VT_BUF_INIT(64), VT_BUF_INIT(64)};
    int64_t numbers[2] = {0, 0};
    struct vt_rng rng;

    vt_rng_init(&rng, 24);
    for (size_t i = 0; i < 5000; i++) {
        const int64_t magnitude =
            (int64_t)(vt_rng_u64(&rng) >> (1 + vt_rng_below(&rng, 63)));
        struct vt_err err = VT_ERR_INIT;
        char text[32];

        numbers[i % 2] = vt_rng_chance(&rng, 1, 2) ? magnitude : -magnitude;
        (void)snprintf(text, sizeof text, "[%" PRId64 "]", numbers[i % 2]);
        vt_buf_clear(&keys[i % 2]);
        ck_assert_int_eq(vt_storage_key_encode(&rules, &storage,
                                               vt_view_str(text), &keys[i % 2],
                                               &err),
                         VT_OK);
        ck_assert(i == 0 || (numbers[0] < numbers[1]) ==
                                (vt_view_cmp(vt_buf_view(&keys[0]),
                                             vt_buf_view(&keys[1])) < 0));
    }
    vt_buf_fini(&keys[0]);
    vt_buf_fini(&keys[1]);
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        values_have_one_canonical_form,
        every_byte_is_judged_at_every_place_of_a_string,
        a_known_address_does_not_vouch_for_a_similar_one,
        an_address_gets_the_prefix_of_its_chain,
        malformed_interfaces_are_refused_with_the_place,
        integer_keys_sort_by_value};
    Suite *suite = suite_create("contract values");

    VT_SUITE_ADD(suite, "values", tests);
    return vt_suite_run(suite);
}
