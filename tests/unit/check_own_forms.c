/* SPDX-License-Identifier: Apache-2.0
 *
 * check_own_forms.c - which forms of an address are a signed-in account's.
 */
#include <vt/signature.h>

#include "api/methods.h"
#include "api/own/own.h"
#include "unit/suite.h"

/* Whether the signed-in account is shown a stranger's transfer to `to`. */
static bool sees(struct vt_address account, struct vt_address to)
{
    struct vt_json *whole;
    struct vt_json *part;
    struct vt_json_maker m;
    char text[91];
    size_t count;

    (void)vt_address_format("vt", &to, text);
    vt_json_begin(&m);
    vt_json_open_array(&m, "txs");
    vt_json_open_object(&m, NULL);
    vt_json_open_object(&m, "tx");
    vt_json_put_text(&m, "kind", "transfer");
    vt_json_put_text(&m, "to", text);
    ck_assert_int_eq(vt_json_end(&m, &whole), VT_OK);
    vt_json_begin(&m);
    ck_assert(
        vt_own_trim_history(&(struct vt_own){.account = &account}, whole, &m));
    ck_assert_int_eq(vt_json_end(&m, &part), VT_OK);
    count = vt_json_count(vt_json_at(part, "result.txs"));
    vt_json_free(part);
    vt_json_free(whole);
    return count == 1;
}

START_TEST(a_customer_sees_the_payments_to_her_forms_only)
{
    const struct vt_address native = {{VT_SCHEME_SCHNORR, 7}};
    const struct vt_address alias = {{VT_SCHEME_SECP256K1, 7}};
    const struct vt_address made_up = {{VT_SCHEME_P256, 7}};
    const struct vt_address contract = {{0, 7}};
    const struct vt_address stranger = {{VT_SCHEME_SECP256K1, 8}};

    ck_assert(sees(native, native));
    ck_assert(sees(native, alias));
    ck_assert(sees(alias, made_up));
    ck_assert(!sees(native, made_up));
    ck_assert(!sees(alias, contract));
    ck_assert(!sees(native, stranger));
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        a_customer_sees_the_payments_to_her_forms_only};
    Suite *suite = suite_create("own");

    VT_SUITE_ADD(suite, "forms", tests);
    return vt_suite_run(suite);
}
