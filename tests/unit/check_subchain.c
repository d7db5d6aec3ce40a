/* SPDX-License-Identifier: Apache-2.0
 *
 * check_subchain.c - chains registered on another one: once each, changed by
 * their owner alone, over when they are archived.
 */
#include "unit/suite.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "modules/governance/governance.h"
#include "modules/subchains/subchains.h"
#include "support/ledger_box.h"

#include <stdio.h>

static struct vt_ledger_box box;

/* A registration with one member; id 0 is none. */
static struct vt_tx_subchain chain(const char *name, uint8_t id,
                                   struct vt_buf *members)
{
    static const uint8_t pk[32] = {9};
    const struct vt_switch_member member = {.name = vt_view_str("node1"),
                                            .pk = vt_view_of(pk, sizeof pk),
                                            .weight = 1};
    struct vt_buf list = VT_BUF_INIT(256);
    struct vt_tx_switch p = {.member_count = 1};

    (void)vt_switch_member_encode(&member, &list);
    p.members = vt_buf_view(&list);
    ck_assert_int_eq(vt_tx_switch_encode(&p, members), VT_OK);
    vt_buf_fini(&list);
    return (struct vt_tx_subchain){.act = VT_SUBCHAIN_REGISTER,
                                   .name = vt_view_str(name),
                                   .chain = {{id}},
                                   .ini = vt_view_str("[chain]\n"),
                                   .members = vt_buf_view(members)};
}

static uint32_t say(uint32_t who, const struct vt_tx_subchain *p)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    uint32_t code;

    ck_assert_int_eq(vt_tx_subchain_encode(p, &payload), VT_OK);
    code = vt_box_say(&box, who, VT_TX_SUBCHAIN, vt_buf_view(&payload));
    vt_buf_fini(&payload);
    return code;
}

static uint32_t add(uint32_t who, const char *name, uint8_t id)
{
    struct vt_buf members = VT_BUF_INIT(512);
    struct vt_tx_subchain p = chain(name, id, &members);
    uint32_t code = say(who, &p);

    vt_buf_fini(&members);
    return code;
}

static uint32_t guests(uint32_t who, enum vt_subchain_act act,
                       const char *const *names, uint32_t count)
{
    struct vt_buf list = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_subchain p = {
        .act = act, .name = vt_view_str("gold"), .guest_count = count};
    uint32_t code;

    for (uint32_t i = 0; i < count; i++) {
        (void)vt_buf_put_var(&list, vt_view_str(names[i]));
    }
    p.guests = vt_buf_view(&list);
    code = say(who, &p);
    vt_buf_fini(&list);
    return code;
}

static void begin(void)
{
    vt_box_begin(&box, NULL, 0);
}

static void end(void)
{
    vt_box_end(&box);
}

/* ---- tests --------------------------------------------------------------- */

START_TEST(a_name_and_an_id_are_taken_once)
{
    struct vt_view name;
    uint64_t count;

    vt_box_open(&box);
    ck_assert_uint_eq(add(0, "gold", 7), VT_TX_DONE);
    ck_assert_uint_eq(add(1, "gold", 8), VT_TX_CHAIN_EXISTS);
    vt_box_close(&box);
    vt_box_open(&box);
    ck_assert_uint_eq(add(1, "silver", 7), VT_TX_CHAIN_EXISTS);
    ck_assert_uint_eq(add(1, "self", 0), VT_TX_CHAIN_EXISTS);
    ck_assert_uint_eq(add(1, "silver", 9), VT_TX_DONE);
    vt_box_close(&box);
    ck_assert_int_eq(vt_subchain_count_get(box.state, &count), VT_OK);
    ck_assert_uint_eq(count, 2);
    ck_assert_int_eq(vt_subchain_name_get(box.state, 1, &name), VT_OK);
    ck_assert(vt_view_eq(name, vt_view_str("silver")));
    ck_assert_int_eq(vt_subchain_name_get(box.state, 2, &name), VT_E_NOTFOUND);
}
END_TEST

START_TEST(its_owner_says_who_may_run_it)
{
    static const char *const some[] = {"node5", "node6", "node5"};
    struct vt_subchain s;

    vt_box_open(&box);
    ck_assert_uint_eq(guests(0, VT_SUBCHAIN_INVITE, some, 1), VT_TX_NO_CHAIN);
    ck_assert_uint_eq(add(0, "gold", 7), VT_TX_DONE);
    ck_assert_uint_eq(guests(1, VT_SUBCHAIN_INVITE, some, 1), VT_TX_NOT_OWNER);
    ck_assert_uint_eq(guests(0, VT_SUBCHAIN_INVITE, some, 3), VT_TX_DONE);
    ck_assert_uint_eq(guests(0, VT_SUBCHAIN_INVITE, some, 1), VT_TX_DONE);
    vt_box_close(&box);
    ck_assert_int_eq(vt_subchain_get(box.state, vt_view_str("gold"), &s),
                     VT_OK);
    ck_assert_uint_eq(s.what.guest_count, 2);
    ck_assert_int_eq(vt_subchain_admits(&s, vt_view_str("node1")), 2);
    ck_assert_int_eq(vt_subchain_admits(&s, vt_view_str("node6")), 1);
    ck_assert_int_eq(vt_subchain_admits(&s, vt_view_str("node7")), 0);
    vt_box_open(&box);
    ck_assert_uint_eq(guests(0, VT_SUBCHAIN_DISMISS, some, 1), VT_TX_DONE);
    vt_box_close(&box);
    ck_assert_int_eq(vt_subchain_get(box.state, vt_view_str("gold"), &s),
                     VT_OK);
    ck_assert_int_eq(vt_subchain_admits(&s, vt_view_str("node5")), 0);
    ck_assert_int_eq(vt_subchain_admits(&s, vt_view_str("node6")), 1);
    ck_assert(vt_view_eq(s.what.ini, vt_view_str("[chain]\n")));
}
END_TEST

START_TEST(an_archived_chain_stays_as_it_is)
{
    static const char *const some[] = {"node5"};
    const struct vt_tx_subchain over = {.act = VT_SUBCHAIN_ARCHIVE,
                                        .name = vt_view_str("gold")};
    struct vt_subchain s;

    vt_box_open(&box);
    ck_assert_uint_eq(add(0, "gold", 7), VT_TX_DONE);
    ck_assert_uint_eq(say(1, &over), VT_TX_NOT_OWNER);
    ck_assert_uint_eq(say(0, &over), VT_TX_DONE);
    ck_assert_uint_eq(say(0, &over), VT_TX_CHAIN_ARCHIVED);
    ck_assert_uint_eq(guests(0, VT_SUBCHAIN_INVITE, some, 1),
                      VT_TX_CHAIN_ARCHIVED);
    ck_assert_uint_eq(add(0, "gold", 8), VT_TX_CHAIN_EXISTS);
    vt_box_close(&box);
    ck_assert_int_eq(vt_subchain_get(box.state, vt_view_str("gold"), &s),
                     VT_OK);
    ck_assert(s.is_archived);
}
END_TEST

START_TEST(there_is_an_end_to_guests)
{
    char names[VT_SUBCHAIN_GUESTS_MAX + 1][8];
    const char *list[VT_SUBCHAIN_GUESTS_MAX + 1];

    for (uint32_t i = 0; i <= VT_SUBCHAIN_GUESTS_MAX; i++) {
        (void)snprintf(names[i], sizeof names[i], "n%u", i);
        list[i] = names[i];
    }
    vt_box_open(&box);
    ck_assert_uint_eq(add(0, "gold", 7), VT_TX_DONE);
    ck_assert_uint_eq(
        guests(0, VT_SUBCHAIN_INVITE, list, VT_SUBCHAIN_GUESTS_MAX),
        VT_TX_DONE);
    ck_assert_uint_eq(
        guests(0, VT_SUBCHAIN_INVITE, list + VT_SUBCHAIN_GUESTS_MAX, 1),
        VT_TX_GUESTS_FULL);
    vt_box_close(&box);
}
END_TEST

START_TEST(a_subchain_has_none)
{
    struct vt_err err = VT_ERR_INIT;

    box.config->parent = vt_sections_text(&box.config->sections, "main");
    vt_rules_free(box.rules);
    ck_assert_int_eq(vt_rules_new(box.config, &box.rules, &err), VT_OK);
    vt_box_open(&box);
    ck_assert_uint_eq(add(0, "gold", 7), VT_TX_NOT_MAIN);
    vt_box_close(&box);
}
END_TEST

START_TEST(malformed_payloads_are_refused)
{
    struct vt_buf members = VT_BUF_INIT(512);
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_subchain p = chain("gold", 7, &members);
    struct vt_tx_subchain back;

    ck_assert_int_eq(vt_tx_subchain_encode(&p, &payload), VT_OK);
    for (size_t len = 0; len < payload.len; len++) {
        ck_assert_int_eq(
            vt_tx_subchain_decode(vt_view_of(payload.data, len), &back),
            VT_E_CORRUPT);
    }
    ck_assert_int_eq(vt_tx_subchain_decode(vt_buf_view(&payload), &back),
                     VT_OK);
    payload.data[5] = 'G'; /* of the name */
    ck_assert_int_eq(vt_tx_subchain_decode(vt_buf_view(&payload), &back),
                     VT_E_CORRUPT);
    vt_buf_fini(&payload);
    vt_buf_fini(&members);
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {a_name_and_an_id_are_taken_once,
                                  its_owner_says_who_may_run_it,
                                  an_archived_chain_stays_as_it_is,
                                  there_is_an_end_to_guests,
                                  a_subchain_has_none,
                                  malformed_payloads_are_refused};
    Suite *suite = suite_create("subchain");
    TCase *tcase = tcase_create("registry");

    tcase_add_checked_fixture(tcase, begin, end);
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        tcase_add_test(tcase, tests[i]);
    }
    suite_add_tcase(suite, tcase);
    return vt_suite_run(suite);
}
