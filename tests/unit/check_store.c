/* SPDX-License-Identifier: Apache-2.0
 *
 * check_store.c - failed reads, savepoints, ordered scans and timers.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "ledger/internal.h"
#include "ledger/query.h"
#include "ledger/timer.h"
#include "modules/notary/schema.h"
#include "support/ledger_box.h"
#include "support/workload.h"
#include "unit/suite.h"

#include <stdio.h>

/* ---- failures ------------------------------------------------------------ */

/* Executes the last block again with its nth operation failing. Either it fails
 * as a whole, or every result is the same. */
static vt_status replay(const struct vt_workload *w, void (*fail_at)(uint64_t),
                        uint64_t n)
{
    const struct vt_receipt *receipts;
    struct vt_state *parent;
    struct vt_state *next;
    struct vt_hash roots[3];
    struct vt_exec *x;
    size_t count;
    vt_status status;
    int codes_agree = 1;

    ck_assert_int_eq(
        vt_state_update(w->parent, VT_LEDGER_LOG, NULL, 0, &parent), VT_OK);
    ck_assert_int_eq(vt_exec_new(w->rules, parent, &w->block, &x), VT_OK);
    fail_at(n);
    for (size_t i = 0; i < VT_WORKLOAD_TXS; i++) {
        uint32_t code;

        status = vt_exec_tx(x, &w->txs[i], &code);
        codes_agree &=
            code == (status == VT_OK ? w->codes[i] : VT_TX_NODE_FAILURE);
    }
    status = vt_exec_finish(x, &next, &receipts, &count, &roots[0]);
    fail_at(0);
    ck_assert(codes_agree);
    if (status == VT_OK) {
        vt_state_root(next, &roots[1]);
        vt_state_root(w->state, &roots[2]);
        ck_assert(vt_hash_eq(&roots[0], &w->receipts_root) &&
                  vt_hash_eq(&roots[1], &roots[2]));
        ck_assert_int_eq(vt_state_failure(parent), VT_OK);
    } else {
        ck_assert(next == NULL && count == 0);
    }
    vt_state_unref(next);
    vt_state_unref(parent);
    vt_exec_free(x);
    return status;
}

START_TEST(a_read_error_at_any_call_never_changes_a_receipt)
{
    struct vt_workload w;
    uint64_t injected = 0;

    for (uint64_t seed = 1; seed <= 3; seed++) {
        vt_workload_init(&w, seed);
        while (w.block.height < 200) {
            vt_workload_step(&w);
            for (uint64_t n = 1; replay(&w, vt_state_fail_read_at, n) != VT_OK;
                 n++) {
                injected++;
            }
            ck_assert_pstr_eq(vt_ledger_violation(w.rules, w.state), NULL);
        }
        vt_workload_fini(&w);
    }
    ck_assert_uint_gt(injected, 10000);
}
END_TEST

START_TEST(a_failed_allocation_never_changes_a_receipt)
{
    struct vt_workload w;
    uint64_t injected = 0;

    vt_workload_init(&w, 2);
    while (w.block.height < 40) {
        vt_workload_step(&w);
        for (uint64_t n = 1; n < 120; n++) {
            injected += replay(&w, vt_alloc_fail_at, n) != VT_OK;
        }
    }
    vt_workload_fini(&w);
    ck_assert_uint_gt(injected, 2000);
}
END_TEST

START_TEST(a_read_error_never_admits_or_blames_a_transaction)
{
    struct vt_workload w;

    vt_workload_init(&w, 1);
    while (w.block.height < 200) {
        vt_workload_step(&w);
        for (uint64_t n = 1; n < 5; n++) {
            struct vt_state *state;
            uint32_t code;

            ck_assert_int_eq(
                vt_state_update(w.parent, VT_LEDGER_LOG, NULL, 0, &state),
                VT_OK);
            vt_state_fail_read_at(n);
            code = vt_ledger_admit_to(w.rules, state, &w.block, &w.txs[0]);
            vt_state_fail_read_at(0);
            ck_assert_int_eq(code == VT_TX_NODE_FAILURE,
                             n == 1 || vt_state_failure(state) != VT_OK);
            vt_state_unref(state);
        }
    }
    vt_workload_fini(&w);
}
END_TEST

/* ---- scans and savepoints ------------------------------------------------ */

#define KEYS 3000u /* enough for three levels of pages */

static struct vt_ledger_box box;

/* The timer queue serves as the collection; rule version 1 never runs it. */
static struct vt_entry_type collection;

static struct vt_scan scan_from(uint64_t key, size_t prefix_len)
{
    struct vt_scan scan;

    vt_timer_seek(key / 300, key, prefix_len, &scan);
    scan.key.type = &collection;
    return scan;
}

static void set_key(uint16_t *model, uint64_t key, uint16_t value)
{
    const struct vt_timer timer = {.number = key, .kind = value};
    const struct vt_scan at = scan_from(key, 0);

    model[key] = value;
    vt_index_put(box.exec->store, &at.key, value == 0 ? NULL : &timer);
}

static void check_scan(const uint16_t *model, uint64_t from, int has_prefix)
{
    const uint64_t end = has_prefix ? (from / 300 + 1) * 300 : KEYS;
    struct vt_scan scan = scan_from(from, has_prefix ? 8 : 0);
    struct vt_timer found;

    while (from < end &&
           (model[from] == 0 ||
            (vt_timer_next(box.exec->store, &scan, &found) &&
             found.number == from && found.kind == model[from]))) {
        from++;
    }
    ck_assert_uint_eq(from, end);
    ck_assert(!vt_timer_next(box.exec->store, &scan, &found));
}

static void compare_with_a_model(int is_in_index)
{
    uint16_t model[KEYS] = {0};
    uint16_t saved[4][KEYS];
    size_t savepoints[4];
    struct vt_rng rng;

    collection = vt_timer_entry_type;
    collection.is_in_index = (uint8_t)is_in_index;
    vt_rng_init(&rng, 1);
    vt_box_begin(&box, NULL, 0);
    for (uint16_t round = 1; round <= 30; round++) {
        vt_box_open(&box);
        for (size_t level = 0; level < 4; level++) {
            const uint64_t start = vt_rng_below(&rng, KEYS);
            const uint64_t stride = 1 + 36 * vt_rng_below(&rng, 2);
            const uint16_t value = vt_rng_chance(&rng, round, 45) ? 0 : round;

            memcpy(saved[level], model, sizeof model);
            savepoints[level] = vt_store_savepoint(box.exec->store);
            for (uint64_t i = 0; i < 200; i++) {
                set_key(model, (start + i * stride) % KEYS, value);
            }
        }
        for (size_t level = 4; level-- > 0 && vt_rng_chance(&rng, 1, 2);) {
            vt_store_rollback(box.exec->store, savepoints[level]);
            memcpy(model, saved[level], sizeof model);
        }
        check_scan(model, 0, 0);
        check_scan(model, vt_rng_below(&rng, KEYS), 1);
        vt_box_close(&box);
    }
    vt_box_open(&box);
    for (uint64_t key = 0; key < KEYS; key++) {
        set_key(model, key * 7 % KEYS, 0);
    }
    vt_box_close(&box);
    /* Only the page counter is left. */
    ck_assert_uint_eq(vt_state_count(box.state, VT_LEDGER_LOG), 1);
    vt_box_end(&box);
}

START_TEST(scans_and_nested_savepoints_agree_with_a_model)
{
    compare_with_a_model(0);
    compare_with_a_model(1);
}
END_TEST

START_TEST(an_overlong_key_fails_the_store)
{
    static const uint8_t name[VT_ENTRY_KEY_MAX + 1];
    uint64_t value;

    vt_box_begin(&box, NULL, 0);
    vt_box_open(&box);
    vt_index_pages_save(box.exec->store, vt_view_of(name, VT_ENTRY_KEY_MAX), 1);
    ck_assert(vt_index_pages_load(box.exec->store,
                                  vt_view_of(name, VT_ENTRY_KEY_MAX), &value));
    ck_assert(!vt_index_pages_load(box.exec->store,
                                   vt_view_of(name, sizeof name), &value));
    vt_index_pages_save(box.exec->store, vt_view_of(name, sizeof name), 1);
    ck_assert_int_eq(box.exec->store->failed, VT_E_LIMIT);
    vt_exec_free(box.exec);
    vt_box_end(&box);
}
END_TEST

START_TEST(the_invariants_notice_tokens_from_nowhere)
{
    vt_box_begin(&box, NULL, 0);
    vt_box_open(&box);
    vt_bank_credit(box.exec, &box.people[1], &vt_asset_token, vt_amount_u64(1),
                   VT_CAUSE(REWARD));
    vt_box_close(&box);
    ck_assert_pstr_eq(vt_ledger_violation(box.rules, box.state),
                      "the token balances do not add up to the supply");
    vt_box_end(&box);
}
END_TEST

/* ---- values out of range ------------------------------------------------- */

static void save_overlong_timer(struct vt_exec *x)
{
    static const uint8_t bytes[VT_TIMER_PAYLOAD_MAX + 1];

    vt_timer_save(x->store, 0, 0,
                  &(struct vt_timer){.payload = {bytes, sizeof bytes}});
}

/* The linker puts this faulty hook in place of the notary's. */
vt_payload_hook faulty_execute __asm__("__wrap_vt_notarize_execute");

uint32_t faulty_execute(struct vt_exec *x, const struct vt_tx *tx,
                        const void *payload)
{
    (void)tx, (void)payload;
    vt_timer_count_save(x->store, 7);
    save_overlong_timer(x);
    return VT_TX_DONE;
}

static vt_status finish_block(void)
{
    const struct vt_receipt *receipts;
    struct vt_state *next;
    struct vt_hash root;
    size_t count;
    const vt_status status =
        vt_exec_finish(box.exec, &next, &receipts, &count, &root);

    vt_state_unref(next);
    vt_exec_free(box.exec);
    return status;
}

START_TEST(a_value_out_of_range_fails_only_its_transaction_from_version_3)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    uint64_t count;

    (void)vt_tx_notarize_encode(&(struct vt_tx_notarize){0}, &payload);
    for (uint32_t version = 2; version <= 3; version++) {
        vt_box_begin(&box, NULL, 0);
        box.rules->version = version;
        vt_box_open(&box);
        ck_assert_uint_eq(
            vt_box_say(&box, 0, VT_TX_NOTARIZE, vt_buf_view(&payload)),
            version == 2 ? VT_TX_DONE : VT_TX_INVALID_WRITE);
        ck_assert_int_eq(vt_timer_count_load(box.exec->store, &count),
                         version == 2);
        ck_assert_int_eq(finish_block(), version == 2 ? VT_E_CORRUPT : VT_OK);
        vt_box_end(&box);
    }
    vt_buf_fini(&payload);
}
END_TEST

START_TEST(outside_a_transaction_it_fails_the_block_before_it_is_stored)
{
    vt_box_begin(&box, NULL, 0);
    box.rules->version = 3;
    vt_box_open(&box);
    save_overlong_timer(box.exec);
    ck_assert_int_eq(finish_block(), VT_E_INTERNAL);
    vt_box_end(&box);
}
END_TEST

/* ---- timers -------------------------------------------------------------- */

/* The box dates block n at this time. */
#define TIME_OF(n) (1000000 + (n))

static uint32_t pay_later(uint64_t due_ms, size_t from, size_t to)
{
    const struct vt_tx_transfer p = {.to = box.people[to], .amount = {1, 0}};
    struct vt_timer timer = {
        .due_ms = due_ms, .sender = box.people[from], .kind = VT_TX_TRANSFER};
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    uint32_t code;

    ck_assert_int_eq(vt_tx_transfer_encode(&p, &payload), VT_OK);
    timer.payload = vt_buf_view(&payload);
    code = vt_timer_set(box.exec, &timer);
    vt_buf_fini(&payload);
    return code;
}

static struct vt_account account_after_block(size_t who)
{
    struct vt_account account;

    vt_box_close(&box);
    ck_assert_int_eq(vt_account_get(box.state, &box.people[who], &account),
                     VT_OK);
    vt_box_open(&box);
    return account;
}

START_TEST(timers_wait_for_the_block_after_a_recovery_from_version_3)
{
    for (uint32_t version = 2; version <= 3; version++) {
        vt_box_begin(&box, NULL, 0);
        box.rules->version = version;
        vt_box_open(&box);
        ck_assert_uint_eq(pay_later(TIME_OF(1), 0, 1), VT_TX_DONE);
        box.exec->block.recovery = vt_view_str("a switch");
        ck_assert_uint_eq(account_after_block(1).token.lo, version == 2);
        ck_assert_uint_eq(account_after_block(1).token.lo, 1);
        vt_box_close(&box);
        vt_box_end(&box);
    }
}
END_TEST

START_TEST(timers_run_once_in_order_and_within_the_block_limit)
{
    vt_box_begin(&box, NULL, 0);
    vt_box_open(&box);
    ck_assert_uint_eq(pay_later(0, 0, 1), VT_TX_UNKNOWN_KIND);
    box.rules->version = 2;
    /* Account 1 can pay only after it was paid, and only once. */
    pay_later(TIME_OF(3), 1, 2);
    pay_later(TIME_OF(3), 1, 0);
    pay_later(TIME_OF(2), 0, 1);
    for (uint32_t i = 0; i < VT_TIMERS_PER_BLOCK + 2; i++) {
        ck_assert_uint_eq(pay_later(TIME_OF(4), 0, 1), VT_TX_DONE);
    }
    vt_timer_cancel(box.exec, TIME_OF(4), 3);
    box.height++; /* Skipping block 2 makes the first three due together. */
    ck_assert_uint_eq(account_after_block(1).token.lo, 0);
    ck_assert_int_eq(vt_timers_next(box.state), TIME_OF(2));
    ck_assert_uint_eq(account_after_block(2).token.lo, 1);
    ck_assert_uint_eq(account_after_block(1).token.lo, VT_TIMERS_PER_BLOCK);
    ck_assert_uint_eq(account_after_block(1).token.lo, VT_TIMERS_PER_BLOCK + 1);
    ck_assert_int_eq(vt_timers_next(box.state), 0);
    vt_box_close(&box);
    vt_box_end(&box);
}
END_TEST

START_TEST(a_timer_is_prepaid)
{
    vt_box_begin(&box, NULL, 0);
    box.rules->version = 2;
    box.rules->fee_min = vt_amount_u64(5);
    vt_box_open(&box);
    vt_bank_credit(box.exec, &box.people[1], &vt_asset_gas, vt_amount_u64(7),
                   VT_CAUSE(REWARD));
    ck_assert_uint_eq(pay_later(TIME_OF(9), 1, 2), VT_TX_DONE);
    ck_assert_uint_eq(pay_later(TIME_OF(9), 1, 2), VT_TX_NO_FUNDS);
    ck_assert_uint_eq(account_after_block(1).gas.lo, 2);
    ck_assert_uint_eq(account_after_block(0).gas.lo, 5);
    vt_box_close(&box);
    vt_box_end(&box);
}
END_TEST

/* ---- queries ------------------------------------------------------------- */

static void describe_timer(const struct vt_describe *d, const void *value)
{
    vt_describe_number(d, "number", ((const struct vt_timer *)value)->number);
}

/* Looks up timer 1 at time 9, or scans one page of the timers at that time.
 * Returns the JSON, or "failed". */
static const char *query_timers(int is_scan, const struct vt_view *after,
                                uint64_t failing_read)
{
    static char text[128];
    const struct vt_field_type parts[] = {
        {.name = "due_ms", .width = 8, .max = UINT64_MAX},
        {.name = is_scan ? NULL : "number", .width = 8, .max = UINT64_MAX},
        {.name = NULL}};
    const struct vt_query query = {.entry = &vt_timer_entry_type,
                                   .parts = parts,
                                   .describe = describe_timer};
    struct vt_buf printed = VT_BUF_INIT(sizeof text);
    struct vt_state *state;
    struct vt_json_maker m;
    struct vt_entry_key key;
    struct vt_json *json;

    vt_json_begin(&m);
    vt_json_put_u64(&m, "due_ms", TIME_OF(9));
    vt_json_put_text(&m, "number", "1");
    ck_assert_int_eq(vt_json_end(&m, &json), VT_OK);
    ck_assert_int_eq(vt_query_key(&query, json, &key, NULL), VT_OK);
    vt_json_free(json);
    ck_assert_int_eq(vt_state_update(box.state, VT_LEDGER_LOG, NULL, 0, &state),
                     VT_OK);
    vt_state_fail_read_at(failing_read);
    vt_json_begin(&m);
    if (is_scan) {
        vt_query_scan(&query, &key, after, 2,
                      &(struct vt_describe){.json = &m, .state = state});
    } else {
        vt_query_get(&query, &key,
                     &(struct vt_describe){.json = &m, .state = state});
    }
    vt_state_fail_read_at(0);
    if (vt_json_end(&m, &json) == VT_OK) {
        ck_assert_int_eq(vt_json_print(json, 0, &printed), VT_OK);
        vt_json_free(json);
    }
    (void)snprintf(text, sizeof text, "%s",
                   printed.len > 0 ? vt_buf_text(&printed) : "failed");
    vt_buf_fini(&printed);
    vt_state_unref(state);
    return text;
}

START_TEST(a_query_pages_within_its_prefix_and_reports_failed_reads)
{
    static const uint8_t one[8] = {[7] = 1};

    vt_box_begin(&box, NULL, 0);
    box.rules->version = 2;
    ck_assert_str_eq(query_timers(0, NULL, 0), "{\"value\":null}");
    ck_assert_str_eq(query_timers(0, NULL, 1), "failed");
    vt_box_open(&box);
    for (uint64_t i = 0; i < 5; i++) { /* The last two lie around the prefix. */
        pay_later(TIME_OF(i < 3 ? 9 : 2 * i + 2), 0, 1);
    }
    vt_box_close(&box);
    ck_assert_str_eq(query_timers(0, NULL, 0), "{\"value\":{\"number\":1}}");
    ck_assert_str_eq(query_timers(1, NULL, 0),
                     "{\"items\":[{\"number\":0},{\"number\":1}],"
                     "\"next\":\"0000000000000001\"}");
    ck_assert_str_eq(query_timers(1, &(struct vt_view){one, 8}, 0),
                     "{\"items\":[{\"number\":2}],\"next\":null}");
    for (uint64_t n = 1; n <= 4; n++) { /* one index page and three entries */
        ck_assert_str_eq(query_timers(1, NULL, n), "failed");
    }
    vt_box_end(&box);
}
END_TEST

START_TEST(a_number_must_fit_its_field)
{
    const struct vt_field_type byte = {
        .name = "n", .width = 1, .min = 1, .max = UINT64_MAX};
    static const char *const bad[] = {
        "", "0", "256", "-1", "1.5", "0x1", "18446744073709551617"};
    struct vt_field_value value;

    ck_assert_int_eq(vt_field_parse(&byte, "255", &value, NULL), VT_OK);
    ck_assert_uint_eq(value.number, 255);
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        ck_assert_int_eq(vt_field_parse(&byte, bad[i], &value, NULL),
                         VT_E_INVALID);
    }
}
END_TEST

/* ---- codecs -------------------------------------------------------------- */

/* Appends bytes that follow the layout, with small numbers and short texts.
 * The schema's nesting bounds the recursion. */
/* NOLINTNEXTLINE(misc-no-recursion) */
static void put_plausible(const struct vt_record_type *type, struct vt_rng *rng,
                          struct vt_buf *out)
{
    uint64_t variant = 0;

    (void)vt_buf_put(out, &type->tag, type->tag != 0);
    for (uint32_t i = 0; i < type->field_count; i++) {
        const struct vt_field_type *f = &type->fields[i];
        const int is_fixed =
            f->layout == VT_LAYOUT_FIXED || f->layout == VT_LAYOUT_AMOUNT;
        const uint8_t fill = (uint8_t) "\0aaA"[vt_rng_below(rng, 4)];
        uint64_t n = f->min + vt_rng_below(rng, 1 + vt_rng_below(rng, 6));
        uint8_t number[8];

        if (f->values != NULL && f->values[0].value > UINT8_MAX) {
            n = f->values[0]
                    .value; /* Chance would never find a magic number. */
        }
        variant = i == 0 ? n : variant;
        if (f->variants != 0 && (f->variants >> variant % 32 & 1) == 0) {
            continue;
        }
        vt_put_u64(number, n);
        if (is_fixed || f->layout == VT_LAYOUT_RECORD) {
            n = is_fixed ? f->size : 1;
        } else {
            (void)vt_buf_put(out, number, f->width);
        }
        for (; n > 0 && f->layout != VT_LAYOUT_INTEGER; n--) {
            if (f->record != NULL) {
                put_plausible(f->record, rng, out);
            } else {
                (void)vt_buf_put_u8(out, fill);
            }
        }
    }
}

/* Every other input has a changed byte. */
static size_t count_round_trips(const struct vt_record_type *type,
                                struct vt_rng *rng)
{
    struct vt_buf input = VT_BUF_INIT(65536);
    struct vt_buf again = VT_BUF_INIT(65536);
    size_t accepted = 0;

    for (int i = 0; i < 2000; i++) {
        union vt_any_record value;
        struct vt_view rest;

        vt_buf_clear(&input);
        put_plausible(type, rng, &input);
        if (i % 2 == 1 && input.len > 0) {
            input.data[vt_rng_below(rng, input.len)] =
                (uint8_t) "\1\2\4\377"[vt_rng_below(rng, 4)];
        }
        rest = vt_buf_view(&input);
        vt_buf_clear(&again);
        if (vt_record_take(type, &rest, &value)) {
            if (vt_record_encode(type, &value, &again) != VT_OK ||
                !vt_view_eq(vt_buf_view(&again),
                            vt_view_of(input.data, input.len - rest.len))) {
                ck_abort_msg("%s has two encodings", type->name);
            }
            accepted++;
        }
    }
    vt_buf_fini(&input);
    vt_buf_fini(&again);
    return accepted;
}

START_TEST(every_record_has_one_encoding)
{
    struct vt_rng rng;

    vt_rng_init(&rng, 1);
    for (size_t i = 0; vt_record_types[i] != NULL; i++) {
        ck_assert_msg(count_round_trips(vt_record_types[i], &rng) > 0,
                      "no input was a valid %s", vt_record_types[i]->name);
    }
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        a_read_error_at_any_call_never_changes_a_receipt,
        a_failed_allocation_never_changes_a_receipt,
        a_read_error_never_admits_or_blames_a_transaction,
        scans_and_nested_savepoints_agree_with_a_model,
        an_overlong_key_fails_the_store,
        a_value_out_of_range_fails_only_its_transaction_from_version_3,
        outside_a_transaction_it_fails_the_block_before_it_is_stored,
        the_invariants_notice_tokens_from_nowhere,
        timers_run_once_in_order_and_within_the_block_limit,
        timers_wait_for_the_block_after_a_recovery_from_version_3,
        a_timer_is_prepaid,
        a_query_pages_within_its_prefix_and_reports_failed_reads,
        a_number_must_fit_its_field,
        every_record_has_one_encoding};
    Suite *suite = suite_create("ledger store");

    VT_SUITE_ADD(suite, "store", tests);
    return vt_suite_run(suite);
}
