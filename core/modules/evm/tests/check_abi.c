/* SPDX-License-Identifier: Apache-2.0
 *
 * check_abi.c - Solidity's ABI as JSON: published encodings, refusals, and
 * random values of random types. VT_TEST_SEEDS=N runs more seeds.
 */
#include "base/bytes.h"
#include "base/rng.h"
#include "base/status.h"
#include "modules/contracts/value.h"
#include "modules/evm/abi.h"
#include "modules/evm/sim/puppet.h"
#include "unit/suite.h"

#define RECORDS 4u

static const struct vt_rules rules = {
    .version = 3, .token_name = "BVC", .gas_name = "BVG"};
static struct vt_state *state;
static struct vt_ledger_store store;
static struct vt_exec x = {.rules = &rules, .store = &store};
static struct vt_abi abi;
static struct vt_interface *interface;
static struct vt_buf data = VT_BUF_INIT(VT_ABI_BYTES_MAX);
static struct vt_buf json = VT_BUF_INIT(VT_ABI_BYTES_MAX);
static struct vt_buf text = VT_BUF_INIT(VT_ABI_BYTES_MAX);
static struct vt_rng rng;

static void set_up(void)
{
    static const uint8_t seed[16];

    state = vt_state_new();
    vt_store_init(&store, state, seed);
}

static void tear_down(void)
{
    ck_assert_int_eq(store.failed, VT_OK);
    vt_store_fini(&store);
    vt_state_unref(state);
    vt_interface_free(interface);
    interface = NULL;
    vt_buf_fini(&data);
    vt_buf_fini(&json);
    vt_buf_fini(&text);
}

/* The method f has these parameters, which spaces separate. In `types`, an
 * apostrophe stands for a quotation mark. */
static void declare(const char *types, const char *parameters)
{
    struct vt_buf source = VT_BUF_INIT(VT_INTERFACE_MAX);
    struct vt_err err = VT_ERR_INIT;

    (void)vt_buf_printf(&source,
                        "{'name':'T','types':[{'name':'E','values':['a','b']}%s"
                        "],'methods':[{'name':'f','params':[",
                        types);
    for (int i = 0; *parameters != '\0'; i++) {
        const int len = (int)strcspn(parameters, " ");

        (void)vt_buf_printf(&source, "%s{'name':'p%d','type':'%.*s'}",
                            i > 0 ? "," : "", i, len, parameters);
        parameters += len + (parameters[len] == ' ');
    }
    vt_put_literal(&source, "]}]}");
    for (size_t i = 0; i < source.len; i++) {
        source.data[i] = source.data[i] == '\'' ? '"' : source.data[i];
    }
    vt_interface_free(interface);
    ck_assert_msg(vt_interface_parse(vt_buf_view(&source), &interface, &err) ==
                      VT_OK,
                  "%s", err.text);
    vt_buf_fini(&source);
}

static void renew(uint64_t gas)
{
    abi = (struct vt_abi){.x = &x, .gas_max = gas, .err = VT_ERR_INIT};
}

/* Returns the JSON, or the reason for the refusal. */
static const char *read_data(uint64_t gas)
{
    renew(gas);
    vt_buf_clear(&json);
    return vt_abi_read_call(&abi, interface, vt_buf_view(&data), &json)
               ? vt_buf_text(&json)
               : abi.err.text;
}

/* Each word is hexadecimal. It is padded on the left with zeros, or with ones
 * after a minus sign, or on the right after a quotation mark. */
static const char *read_words(const char *signature, const char *words)
{
    vt_buf_clear(&data);
    vt_puppet_put_selector(signature, &data);
    while (*words != '\0') {
        const char mark = *words;
        const char *digits = words + (mark == '-' || mark == '"');
        const size_t len = strcspn(digits, " ");
        uint8_t word[VT_ABI_WORD];

        memset(word, mark == '-' ? UINT8_MAX : 0, sizeof word);
        ck_assert_int_eq(
            vt_hex_decode(digits, len,
                          word + (mark == '"' ? 0 : sizeof word - len / 2),
                          len / 2),
            0);
        (void)vt_buf_put(&data, word, sizeof word);
        words = digits + len + (digits[len] == ' ');
    }
    return read_data(UINT32_MAX);
}

/* The words are an example in Solidity's specification of its ABI. */
START_TEST(nested_lists_are_read)
{
    declare("", "amount[][] string[]");
    ck_assert_str_eq(
        read_words("f(uint256[][],string[])",
                   "40 0140 02 40 a0 02 01 02 01 03 03 60 a0 e0 03 \"6f6e65 03 "
                   "\"74776f 05 \"7468726565"),
        "[\"f\",[[\"1\",\"2\"],[\"3\"]],[\"one\",\"two\",\"three\"]]");
}
END_TEST

START_TEST(optional_parameters_may_be_left_out)
{
    declare("", "int32 E? bool?");
    ck_assert_str_eq(read_words("f(int32)", "-fe"), "[\"f\",-2]");
    ck_assert_str_eq(read_words("f(int32,uint8[])", "07 40 01 01"),
                     "[\"f\",7,\"b\"]");
    ck_assert_str_eq(read_words("f()", ""),
                     "T has no method with the selector 0x26121ff0");
}
END_TEST

START_TEST(other_bytes_are_refused)
{
    static const struct {
        const char *type, *signature, *words, *reason;
    } cases[] = {
        {"bool", "f(bool)", "02", "a bool is 0 or 1"},
        {"bool", "f(bool)", "", "cut short"},
        {"bool", "f(bool)", "01 00", "bytes follow"},
        {"int32", "f(int32)", "80000000", "out of its type's range"},
        {"int", "f(int64)", "-7fffffffffffffff", "out of its type's range"},
        {"amount", "f(uint256)", "0100000000000000000000000000000000", "2^128"},
        {"E", "f(uint8)", "02", "no value with this number"},
        {"address", "f(address)", "\"01", "20 bytes"},
        {"asset", "f(address)", "1002", "no asset"},
        {"string", "f(string)", "20 01 \"ff", "not UTF-8"},
        {"bytes", "f(bytes)", "20 01 \"0101", "not padded"},
        {"bytes", "f(bytes)", "20 -ff", "cut short"},
        {"bytes", "f(bytes)", "40 00 00", "offset"},
        {"bytes[]", "f(bytes[])", "20 02 40 40 00", "p0: item 2: the offset"},
        {"bool[]", "f(bool[])", "20 -ff", "cut short"},
        {"bool?", "f(bool[])", "20 02 01 01", "at most 1 item"}};

    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        const char *reason;

        declare("", cases[i].type);
        reason = read_words(cases[i].signature, cases[i].words);
        ck_assert_msg(strstr(reason, cases[i].reason) != NULL, "%zu: %s", i,
                      reason);
        ck_assert_str_eq(abi.error, "TypeError");
    }
}
END_TEST

static int has_signature(const char *types, const char *parameter)
{
    declare(types, parameter);
    renew(0);
    return vt_abi_signature(&abi, interface->methods.items, 1, &data);
}

START_TEST(types_and_work_are_bounded)
{
    ck_assert(!has_signature(",{'name':'R','fields':[]}", "R[]"));
    ck_assert(!has_signature(
        ",{'name':'R','fields':[{'name':'r','type':'R[]'}]}", "R"));
    /* R11 has 8^11 leaves. */
    for (int level = 1; level < 12; level++) {
        (void)vt_buf_printf(&text, ",{'name':'R%d','fields':[", level);
        for (int i = 0; i < 8; i++) {
            (void)vt_buf_printf(&text, "{'name':'a%d','type':'%s%.0d'}%s", i,
                                level == 1 ? "E" : "R", level - 1,
                                i < 7 ? "," : "]}");
        }
    }
    ck_assert(has_signature(vt_buf_text(&text), "R2"));
    ck_assert(!has_signature(vt_buf_text(&text), "R11"));

    declare("", "bool[]");
    (void)read_words("f(bool[])", "20 03e8");
    for (int i = 0; i < 1000; i++) {
        vt_puppet_put_number(1, &data);
    }
    (void)read_data(10000);
    ck_assert_str_eq(abi.error, "OutOfGas");
    ck_assert_uint_lt(json.len, 200);
}
END_TEST

static int writes(const struct vt_type *type, struct vt_view value)
{
    renew(UINT32_MAX);
    return vt_abi_write_result(&abi, type, value, &data);
}

#define TWO_TO_255_BUT_LAST                                                    \
    "578960446186580977117854925043439539266349923328202820197287920039565648" \
    "1"                                                                        \
    "996"

START_TEST(a_result_must_fit)
{
    const struct vt_type *type = &vt_plain_types[VT_TYPE_BIGINT];

    ck_assert(writes(type, vt_view_str("\"" TWO_TO_255_BUT_LAST "7\"")));
    ck_assert(writes(type, vt_view_str("\"-" TWO_TO_255_BUT_LAST "8\"")));
    ck_assert(!writes(type, vt_view_str("\"" TWO_TO_255_BUT_LAST "8\"")));
    ck_assert(!writes(type, vt_view_str("\"-" TWO_TO_255_BUT_LAST "9\"")));
    ck_assert(!writes(type, vt_view_str("\"" TWO_TO_255_BUT_LAST "700\"")));
    declare("", "int32[]");
    for (int i = 0; i < 3000; i++) {
        vt_put_literal(&text, i == 0 ? "[0" : ",0");
    }
    vt_put_literal(&text, "]");
    ck_assert(
        !writes(interface->methods.items->members->type, vt_buf_view(&text)));
    ck_assert_str_eq(abi.error, "TooLarge");
}
END_TEST

/* ---- random values ------------------------------------------------------- */

#define PICK(list) (list)[vt_rng_below(&rng, sizeof(list) / sizeof *(list))]

/* It may use the first `records` records. */
static void put_random_type(uint64_t records, struct vt_buf *out)
{
    static const char *const plain[] = {
        "bool",   "int32", "int",     "amount", "bigint", "decimal",
        "string", "bytes", "address", "asset",  "E"};
    static const char *const suffixes[] = {"", "", "", "?", "[]", "?[]", "[]?"};

    if (records > 0 && vt_rng_chance(&rng, 1, 2)) {
        (void)vt_buf_printf(out, "R%u", (unsigned)vt_rng_below(&rng, records));
    } else {
        vt_put_literal(out, PICK(plain));
    }
    vt_put_literal(out, PICK(suffixes));
}

static void declare_at_random(void)
{
    vt_buf_clear(&text);
    for (unsigned record = 0; record < RECORDS; record++) {
        (void)vt_buf_printf(&text, ",{'name':'R%u','fields':[", record);
        for (uint64_t left = 1 + vt_rng_below(&rng, 3); left-- > 0;) {
            (void)vt_buf_printf(&text, "{'name':'a%u','type':'",
                                (unsigned)left);
            put_random_type(record, &text);
            vt_put_literal(&text, left > 0 ? "'}," : "'}]}");
        }
    }
    vt_buf_clear(&json);
    put_random_type(RECORDS, &json);
    declare(vt_buf_text(&text), vt_buf_text(&json));
}

static void put_random_scalar(enum vt_type_kind kind, struct vt_buf *out)
{
    static const char *const samples[][3] = {
        [VT_TYPE_BOOL] = {"true", "false", "true"},
        [VT_TYPE_INT32] = {"0", "-2147483648", "2147483647"},
        [VT_TYPE_DECIMAL] = {"\"0\"", "\"-12.50\"", "\"7.0\""},
        [VT_TYPE_STRING] = {"\"\"", "\"\\\"\\u0000\xc3\xa9\"",
                            "\"12345678901234567890123456789012\""},
        [VT_TYPE_ASSET] = {"\"BVC\"", "\"BVG\"", "\"BVC\""},
        [VT_TYPE_ENUM] = {"\"a\"", "\"b\"", "\"a\""}};
    const uint64_t number = vt_rng_u64(&rng) >> vt_rng_below(&rng, 64);
    uint8_t bytes[70];

    vt_rng_fill(&rng, bytes, sizeof bytes);
    if (kind == VT_TYPE_INT) {
        vt_put_json_int(out, (int64_t)number);
    } else if (kind == VT_TYPE_AMOUNT) {
        vt_put_json_amount(out, (struct vt_amount){number, number * bytes[0]});
    } else if (kind == VT_TYPE_BIGINT) {
        (void)vt_buf_printf(out, "\"%s1%0*u\"", bytes[0] % 2 == 0 ? "-" : "",
                            bytes[1] % 76, bytes[2]);
    } else if (kind == VT_TYPE_BYTES) {
        vt_put_json_hex(out, vt_view_of(bytes, number % sizeof bytes));
    } else if (kind == VT_TYPE_ADDRESS) {
        const struct vt_address alias = vt_evm_alias(bytes);

        vt_put_json_address(out, &rules, &alias);
    } else {
        vt_put_literal(out, PICK(samples[kind]));
    }
}

static void put_random_value(const struct vt_type *type, struct vt_buf *out)
{
    const int is_record = type->kind == VT_TYPE_RECORD;
    const uint64_t count =
        is_record ? type->declaration->count : vt_rng_below(&rng, 3);

    if (type->kind == VT_TYPE_OPTIONAL && count == 0) {
        vt_put_literal(out, "null");
    } else if (type->kind == VT_TYPE_OPTIONAL) {
        put_random_value(type->item, out);
    } else if (is_record || type->kind == VT_TYPE_LIST) {
        vt_put_literal(out, is_record ? "{" : "[");
        for (uint64_t i = 0; i < count; i++) {
            (void)vt_buf_put(out, ",", i > 0);
            if (is_record) {
                vt_put_json_text(out, type->declaration->members[i].name);
                vt_put_literal(out, ":");
            }
            put_random_value(is_record ? type->declaration->members[i].type
                                       : type->item,
                             out);
        }
        vt_put_literal(out, is_record ? "}" : "]");
    } else {
        put_random_scalar(type->kind, out);
    }
}

static struct vt_view argument(void)
{
    const size_t start = strlen("[\"f\",");

    return vt_view_of(json.data + start, json.len - start - 1);
}

/* Returns 1 if the changed call is accepted, and so encodes to those bytes. */
static int change_a_byte(const struct vt_type *type)
{
    const size_t at = VT_ABI_SELECTOR_LEN +
                      vt_rng_below(&rng, data.len - VT_ABI_SELECTOR_LEN);
    const uint8_t flipped = (uint8_t)(1u << vt_rng_below(&rng, 8));

    data.data[at] ^= flipped;
    (void)read_data(UINT32_MAX);
    if (abi.error == NULL) {
        vt_buf_clear(&text);
        (void)vt_buf_put(&text, data.data, VT_ABI_SELECTOR_LEN);
        ck_assert(vt_abi_write_result(&abi, type, argument(), &text));
        ck_assert(vt_view_eq(vt_buf_view(&text), vt_buf_view(&data)));
    }
    data.data[at] ^= flipped;
    return abi.error == NULL;
}

START_TEST(each_value_has_one_encoding)
{
    const char *given = getenv("VT_TEST_SEEDS");
    const uint64_t seeds = given == NULL ? 1000 : strtoull(given, NULL, 10);
    uint64_t accepted = 0;

    for (uint64_t seed = 1; seed <= seeds; seed++) {
        const struct vt_type *type;

        vt_rng_init(&rng, seed);
        declare_at_random();
        type = interface->methods.items->members->type;
        if (!vt_abi_signature(&abi, interface->methods.items, 1, &text)) {
            continue;
        }
        vt_buf_clear(&data);
        vt_puppet_put_selector(vt_buf_text(&text), &data);
        vt_buf_clear(&text);
        put_random_value(type, &text);
        ck_assert(writes(type, vt_buf_view(&text)));
        (void)read_data(UINT32_MAX);
        ck_assert_msg(abi.error == NULL &&
                          vt_view_eq(argument(), vt_buf_view(&text)),
                      "%s: %s", vt_buf_text(&text), abi.err.text);
        for (int i = 0; i < 20; i++) {
            accepted += (uint64_t)change_a_byte(type);
        }
    }
    ck_assert(accepted > seeds && accepted < 19 * seeds);
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("abi");
    TCase *cases = tcase_create("abi");

    renew(0);
    tcase_set_timeout(cases, 120);
    tcase_add_checked_fixture(cases, set_up, tear_down);
    tcase_add_test(cases, nested_lists_are_read);
    tcase_add_test(cases, optional_parameters_may_be_left_out);
    tcase_add_test(cases, other_bytes_are_refused);
    tcase_add_test(cases, types_and_work_are_bounded);
    tcase_add_test(cases, a_result_must_fit);
    tcase_add_test(cases, each_value_has_one_encoding);
    suite_add_tcase(suite, cases);
    return vt_suite_run(suite);
}
