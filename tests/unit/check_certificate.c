/* SPDX-License-Identifier: Apache-2.0
 *
 * check_certificate.c - certificates in the log ledger: who may write them, and
 * that a revocation is numbered and for ever.
 */
#include "unit/suite.h"

#include "base/bytes.h"
#include "modules/certificates/certificates.h"
#include "modules/certificates/quorum.h"
#include "modules/governance/governance.h"
#include "modules/subchains/subchains.h"
#include "plugin/fault_model.h"
#include "support/ledger_box.h"

#include <string.h>

static struct vt_ledger_box box; /* people 0 and 1 are registrars */

static uint32_t say(uint32_t who, uint8_t id, uint8_t state, uint8_t reason)
{
    const struct vt_tx_certificate p = {.state = state,
                                        .reason = reason,
                                        .id = {{id}},
                                        .not_after_ms = 5000 + id,
                                        .roles = 3,
                                        .name = vt_view_str("node1")};
    struct vt_buf payload = VT_BUF_INIT(256);
    uint32_t code;

    ck_assert_int_eq(vt_tx_certificate_encode(&p, &payload), VT_OK);
    code = vt_box_say(&box, who, VT_TX_CERTIFICATE, vt_buf_view(&payload));
    vt_buf_fini(&payload);
    return code;
}

static uint32_t issue(uint32_t who, uint8_t id)
{
    return say(who, id, VT_CERTIFICATE_GOOD, 0);
}

static uint32_t revoke(uint32_t who, uint8_t id)
{
    return say(who, id, VT_CERTIFICATE_REVOKED, 4);
}

static struct vt_certificate get(uint8_t id)
{
    const struct vt_hash hash = {{id}};
    struct vt_certificate c;

    ck_assert_int_eq(vt_certificate_get(box.state, &hash, &c), VT_OK);
    ck_assert_uint_eq(c.not_after_ms, 5000u + id);
    ck_assert_uint_eq(c.roles, 3);
    ck_assert_str_eq(c.name, "node1");
    return c;
}

/* The revoked ones are exactly these, in this order. */
static void revoked_are(const uint8_t *ids, uint64_t count)
{
    struct vt_hash id;
    uint64_t there = 99;

    ck_assert_int_eq(vt_revocation_count_get(box.state, &there), VT_OK);
    ck_assert_uint_eq(there, count);
    for (uint64_t i = 0; i < count; i++) {
        ck_assert_int_eq(vt_revocation_get(box.state, i, &id), VT_OK);
        ck_assert_uint_eq(id.b[0], ids[i]);
    }
    ck_assert_int_eq(vt_revocation_get(box.state, count, &id), VT_E_NOTFOUND);
}

START_TEST(revocations_are_numbered_over_blocks)
{
    static const uint8_t all[] = {7, 9, 8};
    struct vt_certificate c;

    vt_box_begin(&box, "registrars", 2);
    revoked_are(NULL, 0);
    vt_box_open(&box);
    ck_assert_uint_eq(issue(0, 7), VT_TX_DONE);
    ck_assert_uint_eq(issue(1, 8), VT_TX_DONE);
    vt_box_close(&box);
    revoked_are(NULL, 0);
    vt_box_open(&box);
    ck_assert_uint_eq(revoke(0, 7), VT_TX_DONE);
    ck_assert_uint_eq(revoke(1, 9), VT_TX_DONE); /* nobody had recorded it */
    vt_box_close(&box);
    revoked_are(all, 2);
    vt_box_open(&box);
    ck_assert_uint_eq(revoke(1, 8), VT_TX_DONE);
    vt_box_close(&box);
    revoked_are(all, 3);
    c = get(7);
    ck_assert_uint_eq(c.state, VT_CERTIFICATE_REVOKED);
    ck_assert_uint_eq(c.reason, 4);
    ck_assert_uint_eq(c.issued_at, 1);
    ck_assert_uint_eq(c.revoked_at, 2);
    ck_assert_uint_eq(get(9).issued_at, 0);
    vt_box_end(&box);
}
END_TEST

START_TEST(only_its_registrar_writes_about_a_certificate)
{
    vt_box_begin(&box, "registrars", 2);
    vt_box_open(&box);
    ck_assert_uint_eq(issue(2, 7), VT_TX_NOT_REGISTRAR);
    ck_assert_uint_eq(revoke(2, 7), VT_TX_NOT_REGISTRAR);
    ck_assert_uint_eq(issue(0, 7), VT_TX_DONE);
    ck_assert_uint_eq(issue(0, 7), VT_TX_CERT_KNOWN);
    ck_assert_uint_eq(issue(1, 7), VT_TX_OTHER_REGISTRAR);
    ck_assert_uint_eq(revoke(1, 7), VT_TX_OTHER_REGISTRAR);
    vt_box_close(&box);
    ck_assert_uint_eq(get(7).state, VT_CERTIFICATE_GOOD);
    revoked_are(NULL, 0);
    vt_box_end(&box);
}
END_TEST

START_TEST(a_revocation_is_for_ever)
{
    vt_box_begin(&box, "registrars", 2);
    vt_box_open(&box);
    ck_assert_uint_eq(revoke(0, 7), VT_TX_DONE);
    ck_assert_uint_eq(revoke(0, 7), VT_TX_CERT_REVOKED);
    vt_box_close(&box);
    vt_box_open(&box);
    ck_assert_uint_eq(issue(0, 7), VT_TX_CERT_REVOKED);
    vt_box_close(&box);
    revoked_are((const uint8_t[]){7}, 1);
    vt_box_end(&box);
}
END_TEST

START_TEST(a_chain_without_registrars_takes_nothing)
{
    vt_box_begin(&box, NULL, 0);
    vt_box_open(&box);
    ck_assert_uint_eq(revoke(0, 7), VT_TX_NOT_REGISTRAR);
    vt_box_close(&box);
    vt_box_end(&box);
}
END_TEST

START_TEST(malformed_payloads_are_refused)
{
    vt_box_begin(&box, "registrars", 1);
    vt_box_open(&box);
    ck_assert_uint_eq(say(0, 7, 0, 0), VT_TX_BAD_PAYLOAD);
    ck_assert_uint_eq(say(0, 7, 3, 0), VT_TX_BAD_PAYLOAD);
    ck_assert_uint_eq(say(0, 7, VT_CERTIFICATE_GOOD, 1), VT_TX_BAD_PAYLOAD);
    /* 6 is certificateHold, which could be taken back */
    ck_assert_uint_eq(say(0, 7, VT_CERTIFICATE_REVOKED, 6), VT_TX_BAD_PAYLOAD);
    vt_box_close(&box);
    vt_box_end(&box);
}
END_TEST

static uint32_t set_node(const char *name, uint8_t id, uint8_t state)
{
    const struct vt_tx_certificate p = {.state = state,
                                        .id = {{id}},
                                        .not_after_ms = INT64_MAX,
                                        .name = vt_view_str(name)};

    return vt_box_send(&box, 0, VT_TX_CERTIFICATE, &p, NULL);
}

#define REVOKES(name, id, code)                                                \
    ck_assert_uint_eq(set_node(name, id, VT_CERTIFICATE_REVOKED), code)

static void begin_with_validators(uint32_t version)
{
    static const char *const names[] = {"a", "b", "c", "d"};
    static const uint64_t weights[] = {1, 1, 1, 1};

    vt_box_begin(&box, "registrars", 2);
    box.rules->version = version;
    box.now = (struct vt_electorate){
        .members = box.people, .weights = weights, .names = names, .count = 4};
}

START_TEST(no_revocation_takes_the_quorum_away)
{
    const struct vt_tx_participant binding = {
        {{1, 9}}, {{5}}, vt_view_str("staff")};

    begin_with_validators(VT_RULES_KEPT_QUORUM);
    REVOKES("a", 1, VT_TX_DONE);
    REVOKES("b", 2, VT_TX_QUORUM_NEEDS_NODE);
    REVOKES("a", 3, VT_TX_DONE);
    REVOKES("guest", 4, VT_TX_DONE);
    /* After a renewal, the old certificate can go, but not the new one. */
    ck_assert_uint_eq(set_node("b", 5, VT_CERTIFICATE_GOOD), VT_TX_DONE);
    REVOKES("b", 2, VT_TX_DONE);
    REVOKES("b", 5, VT_TX_QUORUM_NEEDS_NODE);
    REVOKES("mistyped", 5, VT_TX_QUORUM_NEEDS_NODE);
    ck_assert_uint_eq(vt_box_send(&box, 0, VT_TX_PARTICIPANT, &binding, NULL),
                      VT_TX_DONE);
    ck_assert_uint_eq(
        vt_box_send(&box, 0, VT_TX_ACCOUNT_REVOCATION, &binding.account, NULL),
        VT_TX_QUORUM_NEEDS_NODE);
    ck_assert_uint_eq(set_node("a", 6, VT_CERTIFICATE_GOOD), VT_TX_DONE);
    box.now.count = 3;
    REVOKES("b", 5, VT_TX_QUORUM_NEEDS_NODE);
    box.now.quorum = VT_QUORUM_MAJORITY;
    REVOKES("b", 5, VT_TX_DONE);
    REVOKES("c", 7, VT_TX_QUORUM_NEEDS_NODE);
    box.rules->version = VT_RULES_KEPT_QUORUM - 1;
    REVOKES("c", 7, VT_TX_DONE);
    vt_box_end(&box);
}
END_TEST

START_TEST(a_revocation_of_version_3_counts_until_a_renewal_is_recorded)
{
    begin_with_validators(3);
    REVOKES("a", 1, VT_TX_DONE);
    ck_assert_uint_eq(set_node("a", 2, VT_CERTIFICATE_GOOD), VT_TX_DONE);
    ck_assert_uint_eq(set_node("a", 2, VT_CERTIFICATE_GOOD), VT_TX_CERT_KNOWN);
    box.rules->version = VT_RULES_KEPT_QUORUM;
    REVOKES("b", 3, VT_TX_QUORUM_NEEDS_NODE);
    REVOKES("guest", 4, VT_TX_DONE);
    REVOKES("b", 3, VT_TX_QUORUM_NEEDS_NODE);
    ck_assert_uint_eq(set_node("a", 2, VT_CERTIFICATE_GOOD), VT_TX_DONE);
    ck_assert_uint_eq(set_node("a", 2, VT_CERTIFICATE_GOOD), VT_TX_CERT_KNOWN);
    REVOKES("b", 3, VT_TX_DONE);
    vt_box_end(&box);
}
END_TEST

static void register_subchain_of(const char *validator)
{
    static const uint8_t key[32];
    const struct vt_switch_member member = {
        vt_view_str(validator), {key, sizeof key}, 1};
    struct vt_buf list = VT_BUF_INIT(VT_TX_MAX);
    struct vt_buf members = VT_BUF_INIT(VT_TX_MAX);

    (void)vt_switch_member_encode(&member, &list);
    (void)vt_tx_switch_encode(
        &(struct vt_tx_switch){.member_count = 1,
                               .members = vt_buf_view(&list)},
        &members);
    ck_assert_uint_eq(
        vt_box_send(&box, 3, VT_TX_SUBCHAIN,
                    &(struct vt_tx_subchain){.act = VT_SUBCHAIN_REGISTER,
                                             .name = vt_view_str("gold"),
                                             .chain = {{1}},
                                             .members = vt_buf_view(&members)},
                    NULL),
        VT_TX_DONE);
    vt_buf_fini(&list);
    vt_buf_fini(&members);
}

START_TEST(only_a_stolen_key_takes_the_quorum_of_a_subchain_away)
{
    begin_with_validators(VT_RULES_KEPT_QUORUM);
    register_subchain_of("node1");
    REVOKES("node1", 1, VT_TX_QUORUM_NEEDS_NODE);
    REVOKES("a", 2, VT_TX_DONE);
    vt_box_open(&box);
    ck_assert_uint_eq(say(0, 1, VT_CERTIFICATE_REVOKED, 1), VT_TX_DONE);
    vt_box_close(&box);
    vt_box_end(&box);
}
END_TEST

START_TEST(no_account_keeps_itself_in_by_registering_a_subchain)
{
    const struct vt_tx_participant binding = {
        {{1, 9}}, {{5}}, vt_view_str("customer")};

    begin_with_validators(VT_RULES_KEPT_QUORUM);
    ck_assert_uint_eq(set_node("alice", 5, VT_CERTIFICATE_GOOD), VT_TX_DONE);
    ck_assert_uint_eq(vt_box_send(&box, 0, VT_TX_PARTICIPANT, &binding, NULL),
                      VT_TX_DONE);
    register_subchain_of("alice");
    REVOKES("alice", 5, VT_TX_QUORUM_NEEDS_NODE);
    ck_assert_uint_eq(
        vt_box_send(&box, 0, VT_TX_ACCOUNT_REVOCATION, &binding.account, NULL),
        VT_TX_DONE);
    vt_box_end(&box);
}
END_TEST

/* The registrars from now on: these people, in any order. */
static uint32_t appoint(uint32_t who, const uint32_t *people, uint32_t count)
{
    struct vt_buf payload = VT_BUF_INIT(VT_REGISTRARS_BYTES);
    struct vt_address list[VT_BOX_PEOPLE];
    const struct vt_tx_registrars p = {
        .count = count, .list = {list[0].b, count * sizeof *list}};
    uint32_t code;

    for (uint32_t i = 0; i < count; i++) {
        uint32_t at = i;

        for (; at > 0 &&
               memcmp(&list[at - 1], &box.people[people[i]], sizeof *list) > 0;
             at--) {
            list[at] = list[at - 1];
        }
        list[at] = box.people[people[i]];
    }
    ck_assert_int_eq(vt_tx_registrars_encode(&p, &payload), VT_OK);
    code = vt_box_say(&box, who, VT_TX_REGISTRARS, vt_buf_view(&payload));
    vt_buf_fini(&payload);
    return code;
}

START_TEST(governors_change_the_registrars)
{
    static const uint32_t one[] = {1};
    static const uint32_t others[] = {2, 0};
    struct vt_tx_registrars wanted;
    struct vt_motion motion;

    vt_box_begin(&box, "governors", 2); /* people 0 and 1, both must agree */
    vt_box_open(&box);
    ck_assert_uint_eq(appoint(2, one, 1), VT_TX_NOT_GOVERNOR);
    ck_assert_uint_eq(appoint(0, one, 1), VT_TX_DONE);
    ck_assert_uint_eq(issue(1, 7), VT_TX_NOT_REGISTRAR);
    vt_box_close(&box);
    ck_assert_int_eq(vt_registrars_next_get(box.state, &motion), VT_OK);
    ck_assert_int_eq(vt_tx_registrars_decode(motion.payload, &wanted), VT_OK);
    ck_assert_uint_eq(wanted.count, 1);
    ck_assert_uint_eq(vt_switch_count_bits(motion.approved), 1);
    vt_box_open(&box);
    ck_assert_uint_eq(appoint(1, one, 1), VT_TX_DONE);
    ck_assert_uint_eq(issue(1, 7), VT_TX_DONE); /* from the next one on */
    vt_box_close(&box);
    vt_box_open(&box);
    ck_assert_uint_eq(appoint(0, others, 2), VT_TX_DONE);
    ck_assert_uint_eq(appoint(1, others, 2), VT_TX_DONE);
    ck_assert_uint_eq(revoke(1, 7), VT_TX_NOT_REGISTRAR);
    /* who recorded it is gone, so the others answer for it */
    ck_assert_uint_eq(revoke(2, 7), VT_TX_DONE);
    vt_box_close(&box);
    revoked_are((const uint8_t[]){7}, 1);
    vt_box_end(&box);
}
END_TEST

int main(void)
{
    const TTest *const certificates[] = {
        revocations_are_numbered_over_blocks,
        only_its_registrar_writes_about_a_certificate,
        a_revocation_is_for_ever,
        a_chain_without_registrars_takes_nothing,
        malformed_payloads_are_refused,
        no_revocation_takes_the_quorum_away,
        a_revocation_of_version_3_counts_until_a_renewal_is_recorded,
        only_a_stolen_key_takes_the_quorum_of_a_subchain_away,
        no_account_keeps_itself_in_by_registering_a_subchain,
        governors_change_the_registrars};
    Suite *suite = suite_create("ledger certificate");

    VT_SUITE_ADD(suite, "certificates", certificates);
    return vt_suite_run(suite);
}
