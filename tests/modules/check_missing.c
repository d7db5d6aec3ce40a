/* SPDX-License-Identifier: Apache-2.0
 *
 * check_missing.c - a ledger without the optional modules computes no result
 * for anything that needs one.
 */
#include "base/status.h"
#include "ledger/missing.h"
#include "ledger/timer.h"
#include "modules/compound/schema.h"
#include "modules/contracts/request.h"
#include "modules/contracts/tests/harness.h"

static const struct {
    const char *name;
    uint16_t kind;
    enum vt_ledger_kind ledger;
    uint8_t tag;
} modules[] = {{"module hosting", 45, VT_LEDGER_LOG, 57},
               {"module applications", 50, VT_LEDGER_APPLICATION, 7},
               {"module rates", 53, VT_LEDGER_LOG, 62},
               {"module exchange", 54, VT_LEDGER_ASSET, 8},
               {"module custody", 64, VT_LEDGER_LOG, 71},
               {"module invoices", 82, VT_LEDGER_LOG, 100}};
#define MODULES (sizeof modules / sizeof modules[0])

static struct vt_tx transaction(uint16_t kind, struct vt_view payload)
{
    return (struct vt_tx){.version = 1,
                          .scheme = 1,
                          .nonce = h.box.nonces[0],
                          .kind = kind,
                          .gas_limit = h.box.gas_limit,
                          .sender = h.box.people[0],
                          .payload = payload};
}

static void expect_no_state(const char *name)
{
    const struct vt_receipt *receipts;
    struct vt_state *state;
    struct vt_hash root;
    size_t count;

    ck_assert_int_eq(
        vt_exec_finish(h.box.exec, &state, &receipts, &count, &root),
        VT_E_UNSUPPORTED);
    ck_assert_ptr_null(state);
    ck_assert_ptr_nonnull(
        strstr(vt_exec_failure_text(h.box.exec, VT_E_UNSUPPORTED), name));
    vt_exec_free(h.box.exec);
}

static void expect_stop(struct vt_tx tx, const char *name)
{
    uint32_t code;

    vt_box_open(&h.box);
    ck_assert_int_eq(vt_exec_tx(h.box.exec, &tx, &code), VT_E_UNSUPPORTED);
    expect_no_state(name);
}

static void expect_refusal_and_stop(struct vt_tx tx, const char *name)
{
    const uint32_t code =
        vt_ledger_admit_to(h.box.rules, h.box.state,
                           &(struct vt_exec_block){.chain_id = tx.chain_id,
                                                   .height = h.box.height + 1},
                           &tx);

    ck_assert_str_eq(vt_tx_code_name(code), "module_missing");
    ck_assert_ptr_nonnull(strstr(vt_tx_code_text(code), name));
    expect_stop(tx, name);
}

START_TEST(a_transaction_an_action_or_a_timer_stops_the_block)
{
    harness_begin();
    for (size_t i = 0; i < MODULES; i++) {
        struct vt_buf actions = VT_BUF_INIT(VT_TX_MAX);
        struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
        struct vt_tx_compound compound = {.count = 2};

        expect_refusal_and_stop(transaction(modules[i].kind, vt_view_str("")),
                                modules[i].name);

        (void)vt_action_encode(&(struct vt_action){.kind = VT_TX_TRANSFER},
                               &actions);
        (void)vt_action_encode(&(struct vt_action){.kind = modules[i].kind},
                               &actions);
        compound.actions = vt_buf_view(&actions);
        ck_assert_int_eq(vt_tx_compound_encode(&compound, &payload), VT_OK);
        expect_refusal_and_stop(
            transaction(VT_TX_COMPOUND, vt_buf_view(&payload)),
            modules[i].name);
        vt_buf_fini(&actions);
        vt_buf_fini(&payload);

        vt_box_open(&h.box);
        vt_timer_add(h.box.exec, &(struct vt_timer){.kind = modules[i].kind});
        expect_no_state(modules[i].name);
    }
    harness_end();
}
END_TEST

START_TEST(a_kind_that_no_node_would_execute_stays_unknown)
{
    harness_begin();
    vt_box_open(&h.box);
    ck_assert_uint_eq(vt_box_say(&h.box, 0, 9999, vt_view_str("")),
                      VT_TX_UNKNOWN_KIND);
    h.box.rules->version = 1;
    ck_assert_uint_eq(vt_box_say(&h.box, 0, modules[0].kind, vt_view_str("")),
                      VT_TX_UNKNOWN_KIND);
    vt_box_close(&h.box);
    harness_end();
}
END_TEST

START_TEST(a_contract_cannot_catch_the_lack_of_a_module)
{
    struct vt_tx_invoke call = {.act = VT_INVOKE_CALL,
                                .input = vt_view_str("[\"run\",0]")};
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);

    harness_begin();
    deploy(0);
    h.contracts[1] = vt_address_ledger;
    ck_assert_uint_eq(run("call [$B,['no_such_action']]"), VT_TX_DONE);
    ck_assert_ptr_nonnull(strstr(vt_buf_text(&h.answers), "UnknownMethod"));

    h.scripts[0] = "call [$B,['order_cancel',1]]";
    call.contract = h.contracts[0];
    ck_assert_int_eq(vt_tx_invoke_encode(&call, &payload), VT_OK);
    expect_stop(transaction(VT_TX_INVOKE, vt_buf_view(&payload)),
                "module exchange");
    vt_buf_fini(&payload);
    harness_end();
}
END_TEST

START_TEST(a_state_with_an_entry_of_the_module_is_refused)
{
    struct vt_err err = VT_ERR_INIT;

    harness_begin();
    deploy(0);
    ck_assert_int_eq(vt_missing_check_state(h.box.state, &err), VT_OK);
    for (size_t i = 0; i < MODULES; i++) {
        struct vt_state_change entry = {{{1}}, {&modules[i].tag, 1}};
        struct vt_state *state;

        ck_assert_int_eq(
            vt_state_update(h.box.state, modules[i].ledger, &entry, 1, &state),
            VT_OK);
        ck_assert_int_eq(vt_missing_check_state(state, &err), VT_E_UNSUPPORTED);
        ck_assert_ptr_nonnull(strstr(err.text, modules[i].name));
        vt_state_unref(state);
    }
    harness_end();
}
END_TEST

START_TEST(the_fee_schedule_needs_no_optional_module)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_rules *rules;

    harness_begin();
    h.box.config->fees.data_share = 37;
    ck_assert_int_eq(vt_rules_new(h.box.config, &rules, &err), VT_OK);
    ck_assert_uint_eq(rules->fees.data_share, 37);
    vt_rules_free(rules);
    harness_end();
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        a_transaction_an_action_or_a_timer_stops_the_block,
        a_kind_that_no_node_would_execute_stays_unknown,
        a_contract_cannot_catch_the_lack_of_a_module,
        a_state_with_an_entry_of_the_module_is_refused,
        the_fee_schedule_needs_no_optional_module};
    Suite *suite = suite_create("missing");

    VT_SUITE_ADD(suite, "missing", tests);
    return vt_suite_run(suite);
}
