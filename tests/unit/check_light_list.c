/* SPDX-License-Identifier: Apache-2.0
 *
 * check_light_list.c - the forms of an address in tx.list on a light node.
 *
 * The linker replaces a light node's questions and proofs. Block 1 has two
 * equal transfers, which each of two data nodes lists or leaves out.
 */
#include <vt/signature.h>

#include "ledger/rules.h"
#include "light/inside.h"
#include "light/tx_proof.h"
#include "support/ledger_box.h"
#include "unit/suite.h"

enum { FIRST = 1, SECOND = 2, BOTH = 3 };
enum {
    CONTRACT = 0,
    NATIVE = VT_SCHEME_SCHNORR,
    MADE_UP = VT_SCHEME_P256,
    ALIAS = VT_SCHEME_SECP256K1
};

static struct vt_ledger_box box;
static struct vt_light light;
static struct vt_address paid;
static int listing, blamed; /* sets of data nodes */
static int signing_proofs;

static struct vt_address form(uint8_t scheme)
{
    return (struct vt_address){{scheme, 7}};
}

static int bit_of(const struct vt_source *source)
{
    return source == &light.sources[0] ? FIRST : SECOND;
}

static vt_status ask_source(size_t index, vt_ask_fn fn, void *what,
                            struct vt_far_answer *out)
{
    struct vt_ask ask = {.light = &light, .source = &light.sources[index]};
    const vt_status status =
        (blamed & bit_of(ask.source)) != 0 ? VT_E_IO : fn(&ask, what);

    blamed |= status == VT_OK ? 0 : bit_of(ask.source);
    out->result = ask.result;
    return status;
}

typeof(vt_sources_ask) ask_first __asm__("__wrap_vt_sources_ask");
vt_status ask_first(struct vt_light *, vt_ask_fn fn, void *what,
                    struct vt_far_answer *out)
{
    return ask_source(0, fn, what, out);
}

typeof(vt_sources_ask_other) ask_second __asm__("__wrap_vt_sources_ask_other");
vt_status ask_second(struct vt_light *, const struct vt_source *, vt_ask_fn fn,
                     void *what, struct vt_far_answer *out)
{
    return ask_source(1, fn, what, out);
}

typeof(vt_source_blame) blame __asm__("__wrap_vt_source_blame");
void blame(struct vt_light *, struct vt_source *source, const char *)
{
    blamed |= bit_of(source);
}

typeof(vt_ask_call) give_page __asm__("__wrap_vt_ask_call");
vt_status give_page(struct vt_ask *ask, const char *,
                    struct vt_json_maker *params, uint32_t,
                    struct vt_json **out)
{
    const struct vt_view page =
        vt_view_str((listing & bit_of(ask->source)) != 0
                        ? "{\"txs\":[{\"height\":1,\"index\":1},"
                          "{\"height\":1,\"index\":0}]}"
                        : "{\"txs\":[]}");

    ck_assert_int_eq(vt_json_end(params, out), VT_OK);
    vt_json_free(*out);
    return vt_json_parse(page, page.len, out, NULL);
}

typeof(vt_light_prove_tx) prove __asm__("__wrap_vt_light_prove_tx");
vt_status prove(struct vt_ask *, const struct vt_json *row,
                struct vt_tx_proven *out)
{
    const struct vt_tx_transfer p = {.to = paid, .amount = {1, 0}};
    vt_status status;

    *out = (struct vt_tx_proven){.raw = VT_BUF_INIT(VT_TX_MAX),
                                 .height = 1,
                                 .index = vt_json_u64_or(row, "index", 0)};
    status = vt_tx_transfer_encode(&p, &out->raw);
    out->tx = (struct vt_tx){.version = VT_TX_VERSION,
                             .scheme = VT_SCHEME_SCHNORR,
                             .kind = VT_TX_TRANSFER,
                             .sender = box.people[0],
                             .payload = vt_buf_view(&out->raw)};
    return status;
}

typeof(vt_light_has_signed) has_signed __asm__("__wrap_vt_light_has_signed");
vt_status has_signed(struct vt_ask *, const struct vt_address *address,
                     bool *out)
{
    signing_proofs++;
    *out = address->b[0] == NATIVE;
    return VT_OK;
}

typeof(vt_follow_rules) give_rules __asm__("__wrap_vt_follow_rules");
const struct vt_rules *give_rules(const struct vt_follow *)
{
    return box.rules;
}

static void begin(void)
{
    static struct vt_setup setup;

    vt_box_begin(&box, NULL, 0);
    box.rules->version = VT_RULES_ADDRESSES;
    setup = (struct vt_setup){.config = box.config, .rules = box.rules};
    light.setup = &setup;
    light.sources[0].height = light.sources[1].height = 1;
    ck_assert_int_eq(pthread_mutex_init(&light.follow_lock, NULL), 0);
}

static void end(void)
{
    (void)pthread_mutex_destroy(&light.follow_lock);
    vt_box_end(&box);
}

/* Returns the data nodes that the light node blames. It asks for a later page,
 * which need not have the account's own transactions. */
static int list(uint8_t asked, uint8_t recipient, int listed_by)
{
    const struct vt_address address = form(asked);
    struct vt_far_answer answer = {0};
    char text[91];
    struct vt_json *params;
    struct vt_json_maker m;

    paid = form(recipient);
    listing = listed_by;
    blamed = signing_proofs = 0;
    (void)vt_address_format("vt", &address, text);
    vt_json_begin(&m);
    vt_json_put_text(&m, "address", text);
    vt_json_put_text(&m, "before", "2");
    ck_assert_int_eq(vt_json_end(&m, &params), VT_OK);
    vt_light_tx_list(&light, params, &answer);
    vt_json_free(answer.result);
    vt_json_free(params);
    return blamed;
}

START_TEST(a_light_node_takes_the_rows_of_every_form)
{
    ck_assert_int_eq(list(ALIAS, CONTRACT, BOTH), 0);
    ck_assert_int_eq(list(ALIAS, NATIVE, BOTH), 0);
    ck_assert_int_eq(list(NATIVE, ALIAS, BOTH), 0);
    ck_assert_int_eq(list(NATIVE, MADE_UP, BOTH), FIRST);
}
END_TEST

START_TEST(a_node_that_leaves_out_a_form_is_blamed)
{
    ck_assert_int_eq(list(NATIVE, NATIVE, _i), BOTH ^ _i);
    ck_assert_int_eq(list(NATIVE, ALIAS, _i), BOTH ^ _i);
    ck_assert_int_eq(list(ALIAS, NATIVE, _i), BOTH ^ _i);
}
END_TEST

START_TEST(no_node_is_blamed_for_a_form_that_it_need_not_list)
{
    ck_assert_int_eq(list(ALIAS, MADE_UP, _i), 0);
    ck_assert_int_eq(signing_proofs, 1);
    ck_assert_int_eq(list(MADE_UP, ALIAS, _i), 0);
    box.rules->version = 3;
    ck_assert_int_eq(list(NATIVE, ALIAS, _i), 0);
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("light node");
    TCase *tc = tcase_create("tx.list");

    tcase_add_checked_fixture(tc, begin, end);
    tcase_add_test(tc, a_light_node_takes_the_rows_of_every_form);
    tcase_add_loop_test(tc, a_node_that_leaves_out_a_form_is_blamed, FIRST,
                        BOTH);
    tcase_add_loop_test(tc, no_node_is_blamed_for_a_form_that_it_need_not_list,
                        FIRST, BOTH);
    suite_add_tcase(suite, tc);
    return vt_suite_run(suite);
}
