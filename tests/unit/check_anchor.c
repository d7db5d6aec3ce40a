/* SPDX-License-Identifier: Apache-2.0
 *
 * check_anchor.c - blocks of other chains in the log ledger: who said what, and
 * that nobody names a height twice.
 */
#include "unit/suite.h"

#include "base/bytes.h"
#include "modules/anchors/schema.h"
#include "support/ledger_box.h"

static struct vt_ledger_box box;

static uint32_t say_raw(uint32_t who, struct vt_view payload)
{
    return vt_box_say(&box, who, VT_TX_ANCHOR, payload);
}

static uint32_t say(uint32_t who, uint8_t chain, uint64_t at, uint8_t id)
{
    struct vt_tx_anchor p = {.chain = {{chain}}, .height = at, .id = {{id}}};
    struct vt_buf payload = VT_BUF_INIT(256);
    uint32_t code;

    ck_assert_int_eq(vt_tx_anchor_encode(&p, &payload), VT_OK);
    code = say_raw(who, vt_buf_view(&payload));
    vt_buf_fini(&payload);
    return code;
}

static void has(uint32_t who, uint8_t chain, uint64_t at, uint8_t id,
                uint64_t here)
{
    struct vt_hash other = {{chain}};
    struct vt_anchor a;

    ck_assert_int_eq(vt_anchor_get(box.state, &other, &box.people[who], &a),
                     VT_OK);
    ck_assert_uint_eq(a.height, at);
    ck_assert_uint_eq(a.id.b[0], id);
    ck_assert_uint_eq(a.at, here);
}

START_TEST(the_last_word_of_each_sender_is_kept)
{
    struct vt_hash other = {{9}};
    struct vt_anchor a;

    vt_box_begin(&box, NULL, 0);
    vt_box_open(&box);
    ck_assert_uint_eq(say(0, 7, 100, 1), VT_TX_DONE);
    ck_assert_uint_eq(say(1, 7, 100, 2), VT_TX_DONE); /* another opinion */
    ck_assert_uint_eq(say(0, 8, 50, 3), VT_TX_DONE);
    vt_box_close(&box);
    has(0, 7, 100, 1, 1);
    has(1, 7, 100, 2, 1);
    has(0, 8, 50, 3, 1);
    vt_box_open(&box);
    ck_assert_uint_eq(say(0, 7, 200, 4), VT_TX_DONE);
    vt_box_close(&box);
    has(0, 7, 200, 4, 2);
    has(1, 7, 100, 2, 1);
    ck_assert_int_eq(vt_anchor_get(box.state, &other, &box.people[0], &a),
                     VT_E_NOTFOUND);
    vt_box_end(&box);
}
END_TEST

START_TEST(nobody_names_a_height_twice_or_goes_back)
{
    vt_box_begin(&box, NULL, 0);
    vt_box_open(&box);
    ck_assert_uint_eq(say(0, 7, 100, 1), VT_TX_DONE);
    ck_assert_uint_eq(say(0, 7, 100, 2), VT_TX_ANCHOR_ORDER);
    ck_assert_uint_eq(say(0, 7, 99, 2), VT_TX_ANCHOR_ORDER);
    vt_box_close(&box);
    vt_box_open(&box);
    ck_assert_uint_eq(say(0, 7, 100, 2), VT_TX_ANCHOR_ORDER);
    ck_assert_uint_eq(say(0, 7, 101, 2), VT_TX_DONE);
    vt_box_close(&box);
    has(0, 7, 101, 2, 2);
    vt_box_end(&box);
}
END_TEST

START_TEST(a_malformed_anchor_or_one_of_the_chain_itself_is_refused)
{
    uint8_t bytes[113] = {7};

    vt_box_begin(&box, NULL, 0);
    vt_box_open(&box);
    ck_assert_uint_eq(say_raw(0, vt_view_of(bytes, 111)), VT_TX_BAD_PAYLOAD);
    ck_assert_uint_eq(say_raw(0, vt_view_of(bytes, 113)), VT_TX_BAD_PAYLOAD);
    ck_assert_uint_eq(say_raw(0, vt_view_of(bytes, 112)), VT_TX_BAD_PAYLOAD);
    bytes[32] = 5; /* a height, and on top of none with an id */
    bytes[90] = 1;
    ck_assert_uint_eq(say_raw(0, vt_view_of(bytes, 112)), VT_TX_BAD_PAYLOAD);
    bytes[72] = 5; /* on top of one as high */
    ck_assert_uint_eq(say_raw(0, vt_view_of(bytes, 112)), VT_TX_BAD_PAYLOAD);
    ck_assert_uint_eq(say(0, 0, 5, 1), VT_TX_BAD_PAYLOAD);
    vt_box_close(&box);
    vt_box_end(&box);
}
END_TEST

int main(void)
{
    const TTest *const anchors[] = {
        the_last_word_of_each_sender_is_kept,
        nobody_names_a_height_twice_or_goes_back,
        a_malformed_anchor_or_one_of_the_chain_itself_is_refused};
    Suite *suite = suite_create("ledger anchor");

    VT_SUITE_ADD(suite, "anchors", anchors);
    return vt_suite_run(suite);
}
