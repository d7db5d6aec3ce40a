/* SPDX-License-Identifier: Apache-2.0
 *
 * check_request.c - the ledger's memory of request ids.
 */
#include "base/bytes.h"
#include "config/governed.h"
#include "ledger/request.h"
#include "modules/bank/bank.h"
#include "modules/contracts/contracts.h"
#include "support/ledger_box.h"
#include "unit/suite.h"

#define DAY_MS UINT64_C(86400000)
#define TOO_MUCH UINT64_MAX

static struct vt_ledger_box box;
static struct vt_buf payload;

static void begin(void)
{
    vt_box_begin(&box, NULL, 0);
    box.rules->version = VT_RULES_REQUEST_IDS;
    vt_buf_init(&payload, VT_TX_MAX);
}

static void end(void)
{
    vt_buf_fini(&payload);
    vt_box_end(&box);
}

/* The time of the open block, or else of the last one. */
static uint64_t now_ms(void)
{
    return 1000000 + box.height;
}

/* It is valid until the next call. */
static struct vt_tx order(enum vt_tx_guard guard, uint64_t id, uint64_t amount,
                          uint64_t expires_ms)
{
    const struct vt_tx_transfer p = {.to = box.people[1],
                                     .amount = vt_amount_u64(amount)};
    struct vt_tx tx = {.version = VT_TX_VERSION_3,
                       .scheme = 1,
                       .guard = (uint8_t)guard,
                       .nonce = VT_TX_NO_NONCE,
                       .expires_ms = expires_ms,
                       .kind = VT_TX_TRANSFER,
                       .sender = box.people[0]};

    vt_put_u64(tx.request_id.b, id);
    vt_put_u64(tx.id.b, expires_ms);
    vt_buf_clear(&payload);
    ck_assert_int_eq(vt_tx_transfer_encode(&p, &payload), VT_OK);
    tx.payload = vt_buf_view(&payload);
    return tx;
}

static uint32_t run(struct vt_tx tx)
{
    uint32_t code = 0;

    ck_assert_int_eq(vt_exec_tx(box.exec, &tx, &code), VT_OK);
    return code;
}

static uint32_t run_in_block(struct vt_tx tx)
{
    uint32_t code;

    vt_box_open(&box);
    code = run(tx);
    vt_box_close(&box);
    return code;
}

static uint32_t admit(struct vt_tx tx)
{
    return vt_request_admit(box.rules, box.state, &tx, (int64_t)now_ms(),
                            (int64_t)now_ms());
}

/* An empty block after so long. */
static void pass(uint64_t ms)
{
    box.gap_ms = ms - 1;
    vt_box_open(&box);
    vt_box_close(&box);
}

static struct vt_account account_of(uint32_t who)
{
    struct vt_account account;

    ck_assert_int_eq(vt_account_get(box.state, &box.people[who], &account),
                     VT_OK);
    return account;
}

START_TEST(one_transaction_runs_for_each_sender_and_id)
{
    const uint64_t soon = now_ms() + 1000;
    struct vt_tx other;
    struct vt_request_entry first;

    vt_box_open(&box);
    ck_assert_uint_eq(run(order(VT_GUARD_REQUEST_KEY, 1, 7, soon)), VT_TX_DONE);
    ck_assert_uint_eq(run(order(VT_GUARD_REQUEST_KEY, 2, 7, soon)), VT_TX_DONE);
    ck_assert_uint_eq(run(order(VT_GUARD_REQUEST_KEY, 2, 7, soon + 1)),
                      VT_TX_REQUEST_REPEATED);
    vt_box_close(&box);
    ck_assert_uint_eq(run_in_block(order(VT_GUARD_RANDOM_ID, 2, 7, soon)),
                      VT_TX_REQUEST_REPEATED);
    ck_assert_uint_eq(run_in_block(order(VT_GUARD_REQUEST_KEY, 2, 8, soon)),
                      VT_TX_REQUEST_CONFLICT);
    ck_assert_uint_eq(account_of(1).token.lo, 14);
    ck_assert_uint_eq(account_of(0).nonce, 0);

    other = order(VT_GUARD_REQUEST_KEY, 2, 7, soon);
    ck_assert_int_eq(vt_request_entry_get(box.state, &other.sender,
                                          &other.request_id, &first),
                     VT_OK);
    ck_assert(vt_hash_eq(&first.tx, &other.id));
    ck_assert(first.height == 1 && first.index == 1);
    other.sender = box.people[1];
    ck_assert_uint_eq(run_in_block(other), VT_TX_DONE);
}
END_TEST

START_TEST(a_failure_uses_up_its_id)
{
    struct vt_tx tx = order(VT_GUARD_REQUEST_KEY, 1, TOO_MUCH, now_ms() + 99);
    struct vt_request_entry first;

    ck_assert_uint_eq(run_in_block(tx), VT_TX_NO_FUNDS);
    ck_assert_uint_eq(run_in_block(tx), VT_TX_REQUEST_REPEATED);
    ck_assert_int_eq(
        vt_request_entry_get(box.state, &tx.sender, &tx.request_id, &first),
        VT_OK);
    ck_assert_uint_eq(first.code, VT_TX_NO_FUNDS);
}
END_TEST

START_TEST(a_void_attempt_leaves_its_id_free)
{
    struct vt_tx tx = order(VT_GUARD_REQUEST_KEY, 1, 7, now_ms() + 99);

    tx.fee = vt_amount_u64(TOO_MUCH);
    ck_assert_uint_eq(run_in_block(tx), VT_TX_NO_FEE_FUNDS);
    tx.fee = vt_amount_u64(0);
    ck_assert_uint_eq(run_in_block(tx), VT_TX_DONE);
}
END_TEST

START_TEST(the_expiry_is_bounded_on_both_sides)
{
    const uint64_t lifetimes[] = {0, VT_RANDOM_ID_LIFETIME_MS, DAY_MS};

    vt_box_open(&box);
    for (uint64_t i = VT_GUARD_RANDOM_ID; i <= VT_GUARD_REQUEST_KEY; i++) {
        const enum vt_tx_guard guard = (enum vt_tx_guard)i;
        const uint64_t last = now_ms() + lifetimes[i];

        ck_assert_uint_eq(run(order(guard, i, 7, now_ms() - 1)),
                          VT_TX_REQUEST_EXPIRED);
        ck_assert_uint_eq(run(order(guard, i, 7, last + 1)),
                          VT_TX_REQUEST_TOO_EARLY);
        ck_assert_uint_eq(run(order(guard, i, 7, now_ms())), VT_TX_DONE);
        ck_assert_uint_eq(run(order(guard, 10 + i, 7, last)), VT_TX_DONE);
    }
    vt_box_close(&box);
}
END_TEST

START_TEST(older_rules_do_not_know_the_envelope)
{
    struct vt_tx tx = order(VT_GUARD_RANDOM_ID, 1, 7, now_ms() + 99);

    box.rules->version = VT_RULES_REQUEST_IDS - 1;
    ck_assert_uint_eq(run_in_block(tx), VT_TX_BAD_ENCODING);
    tx.guard = VT_GUARD_NONCE;
    tx.nonce = 0;
    ck_assert_uint_eq(run_in_block(tx), VT_TX_BAD_ENCODING);
    box.rules->version++;
    ck_assert_uint_eq(run_in_block(tx), VT_TX_DONE);
    ck_assert_uint_eq(account_of(0).nonce, 1);
}
END_TEST

START_TEST(a_key_is_remembered_for_the_governed_time)
{
    ck_assert_uint_eq(
        run_in_block(order(VT_GUARD_REQUEST_KEY, 1, 7, now_ms() + 99)),
        VT_TX_DONE);
    pass(DAY_MS);
    pass(1);
    ck_assert_uint_eq(admit(order(VT_GUARD_REQUEST_KEY, 1, 7, now_ms() + 99)),
                      VT_TX_REQUEST_REPEATED);
    pass(1);
    ck_assert_uint_eq(admit(order(VT_GUARD_REQUEST_KEY, 1, 7, now_ms() + 99)),
                      VT_TX_DONE);
}
END_TEST

static uint32_t admit_key(uint64_t id)
{
    return admit(order(VT_GUARD_REQUEST_KEY, id, 7, now_ms() + 99));
}

/* Key 1 is from before the upgrade. */
START_TEST(a_key_is_remembered_for_good_unless_the_governors_object)
{
    for (uint64_t id = 1; id <= 3; id++) {
        ck_assert_uint_eq(
            run_in_block(order(VT_GUARD_REQUEST_KEY, id, 7, now_ms() + 99)),
            VT_TX_DONE);
        box.rules->version = VT_RULES_LASTING_KEYS;
        pass(400 * DAY_MS);
        pass(1);
    }
    for (uint64_t id = 1; id <= 3; id++) {
        ck_assert_uint_eq(admit_key(id), VT_TX_REQUEST_REPEATED);
    }
    box.rules->forgets_request_keys = 1;
    pass(1);
    ck_assert_uint_eq(admit_key(1), VT_TX_DONE);
    ck_assert_uint_eq(admit_key(3), VT_TX_DONE);
}
END_TEST

START_TEST(a_late_question_is_answered_once_keys_are_kept)
{
    const uint64_t first = now_ms() + 99;

    ck_assert_uint_eq(run_in_block(order(VT_GUARD_REQUEST_KEY, 1, 7, first)),
                      VT_TX_DONE);
    pass(2 * DAY_MS);
    pass(1);
    box.rules->version = VT_RULES_LASTING_KEYS;
    pass(9 * DAY_MS);
    ck_assert_uint_eq(admit(order(VT_GUARD_REQUEST_KEY, 1, 7, first + DAY_MS)),
                      VT_TX_REQUEST_FORGOTTEN);
    ck_assert_uint_eq(
        admit(order(VT_GUARD_REQUEST_KEY, 2, 7, first + 3 * DAY_MS)),
        VT_TX_REQUEST_EXPIRED);
}
END_TEST

START_TEST(what_has_run_is_never_called_expired)
{
    const uint64_t soon = now_ms() + 99;

    ck_assert_uint_eq(run_in_block(order(VT_GUARD_RANDOM_ID, 1, 7, soon)),
                      VT_TX_DONE);
    pass(DAY_MS);
    ck_assert_uint_eq(admit(order(VT_GUARD_RANDOM_ID, 1, 7, soon)),
                      VT_TX_REQUEST_REPEATED);
    ck_assert_uint_eq(admit(order(VT_GUARD_RANDOM_ID, 2, 7, soon)),
                      VT_TX_REQUEST_EXPIRED);
    pass(1);
    ck_assert_uint_eq(admit(order(VT_GUARD_RANDOM_ID, 1, 7, soon)),
                      VT_TX_REQUEST_FORGOTTEN);
    ck_assert_uint_eq(admit(order(VT_GUARD_RANDOM_ID, 2, 7, soon + 1)),
                      VT_TX_REQUEST_EXPIRED);
    ck_assert(vt_tx_code_is_void(
        run_in_block(order(VT_GUARD_RANDOM_ID, 1, 7, soon))));
}
END_TEST

START_TEST(a_retry_of_a_forgotten_key_is_not_called_expired)
{
    const uint64_t first = now_ms() + 99;
    const uint64_t retry = first + 60000;

    ck_assert_uint_eq(run_in_block(order(VT_GUARD_REQUEST_KEY, 1, 7, first)),
                      VT_TX_DONE);
    ck_assert_uint_eq(admit(order(VT_GUARD_REQUEST_KEY, 1, 7, retry)),
                      VT_TX_REQUEST_REPEATED);
    pass(DAY_MS + 1);
    pass(1);
    ck_assert_uint_eq(admit(order(VT_GUARD_REQUEST_KEY, 1, 7, retry)),
                      VT_TX_REQUEST_FORGOTTEN);
    ck_assert_uint_eq(admit(order(VT_GUARD_REQUEST_KEY, 2, 7, now_ms() - 1)),
                      VT_TX_REQUEST_EXPIRED);
}
END_TEST

/* Each block brings more ids than its end deletes. */
START_TEST(the_state_stays_flat_under_load)
{
    const uint64_t per_block = 2 * (uint64_t)VT_REQUESTS_FORGOTTEN_PER_BLOCK;
    const uint64_t before = vt_state_count(box.state, VT_LEDGER_LOG);
    uint64_t count = 0;
    uint64_t id = 0;

    for (int block = 0; block < 20; block++) {
        box.gap_ms = VT_REQUEST_GRACE_MS;
        vt_box_open(&box);
        for (uint64_t i = 0; i < per_block; i++, id++) {
            ck_assert_uint_eq(
                run(order(VT_GUARD_RANDOM_ID, id, 7, now_ms() + id % 1000)),
                VT_TX_DONE);
        }
        vt_box_close(&box);
        count = vt_state_count(box.state, VT_LEDGER_LOG);
        ck_assert_uint_le(count, before + 2 + 3 * per_block);
    }
    pass(DAY_MS);
    /* The queue and the posting tree stay. */
    while (count > before + 2) {
        const uint64_t last = vt_state_count(box.state, VT_LEDGER_LOG);

        pass(1);
        count = vt_state_count(box.state, VT_LEDGER_LOG);
        ck_assert(count < last &&
                  last - count <= VT_REQUESTS_FORGOTTEN_PER_BLOCK);
    }
}
END_TEST

START_TEST(each_deployment_has_its_own_address)
{
    const struct vt_tx_invoke deploy = {.act = VT_INVOKE_DEPLOY};
    const struct vt_tx first = order(VT_GUARD_REQUEST_KEY, 1, 7, 1);
    const struct vt_tx later = order(VT_GUARD_REQUEST_KEY, 1, 7, 2 * DAY_MS);
    const struct vt_address a = vt_tx_invoke_target(&first, &deploy);
    const struct vt_address b = vt_tx_invoke_target(&later, &deploy);

    ck_assert(!vt_address_eq(&a, &b));
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        one_transaction_runs_for_each_sender_and_id,
        a_failure_uses_up_its_id,
        a_void_attempt_leaves_its_id_free,
        the_expiry_is_bounded_on_both_sides,
        older_rules_do_not_know_the_envelope,
        a_key_is_remembered_for_the_governed_time,
        a_key_is_remembered_for_good_unless_the_governors_object,
        a_late_question_is_answered_once_keys_are_kept,
        what_has_run_is_never_called_expired,
        a_retry_of_a_forgotten_key_is_not_called_expired,
        the_state_stays_flat_under_load,
        each_deployment_has_its_own_address};
    Suite *suite = suite_create("core/ledger request ids");
    TCase *tcase = tcase_create("request ids");

    tcase_add_checked_fixture(tcase, begin, end);
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        tcase_add_test(tcase, tests[i]);
    }
    suite_add_tcase(suite, tcase);
    return vt_suite_run(suite);
}
