/* SPDX-License-Identifier: Apache-2.0
 *
 * check_sources.c - which seals and which peers a node accepts for old blocks.
 */
#include "archive/sources.h"

#include "base/bytes.h"
#include "base/status.h"
#include "chain/driver/driver.h"
#include "chain/recovery.h"
#include "ledger/rules.h"
#include "unit/suite.h"

static struct vt_err err = VT_ERR_INIT;

START_TEST(a_recovery_seal_needs_a_recovery_and_its_approvals)
{
    static const struct vt_rules rules;
    static struct vt_chain chain;
    struct vt_epoch epoch = {.ground = &chain.epochs.ground, .rules = &rules};
    struct vt_epoch *list[] = {&epoch};
    const uint32_t proposers[] = {0, VT_RECOVERY_PROPOSER};

    chain.epochs = (struct vt_epochs){.list = list, .count = 1};
    (void)pthread_rwlock_init(&chain.epochs.lock, NULL);
    for (size_t i = 0; i < 2; i++) {
        const struct vt_block block = {.header.proposer_index = proposers[i]};

        ck_assert_int_eq(vt_stored_check_seal(&chain, &block,
                                              vt_view_str(VT_RECOVERY_TAG),
                                              &err),
                         VT_E_CORRUPT);
        ck_assert_ptr_nonnull(strstr(err.text, i == 0 ? "the block is not"
                                                      : "0 valid approvals"));
    }
}
END_TEST

static int takes_offer(struct vt_history *h, uint32_t peer)
{
    static const uint8_t id[8] = {1};

    h->exchange.id = 1;
    h->exchange.peer = VT_PEER_ALL;
    h->exchange.is_answered = h->exchange.has_fallback = 0;
    vt_exchange_take(h, peer, vt_view_of(id, sizeof id));
    ck_assert(h->exchange.is_answered ||
              (h->exchange.has_fallback && h->exchange.fallback == peer));
    return h->exchange.is_answered;
}

START_TEST(a_slow_and_short_answer_makes_its_peer_the_last_choice)
{
    static const uint8_t items[] = {1, 0, 0, 0, 'a', 1, 0, 0, 0, 'b'};
    const struct vt_history_request two = {1, VT_HISTORY_RECORDS_UP, 1, 2};
    const struct vt_view one = vt_view_of(items, 5);
    const uint64_t slow_ns = 9000 * VT_NS_PER_MS;
    struct vt_history h = {.lock = PTHREAD_MUTEX_INITIALIZER,
                           .wake = PTHREAD_COND_INITIALIZER};

    ck_assert(!vt_exchange_rate(&h.exchange, 1, &two, vt_view_of(items, 10),
                                slow_ns));
    ck_assert(takes_offer(&h, 1));
    for (uint32_t peer = 0; peer <= VT_SOURCE_SHUNNED_MAX; peer++) {
        ck_assert(vt_exchange_rate(&h.exchange, peer, &two, one, slow_ns));
    }
    ck_assert(takes_offer(&h, 0)); /* The list was full. */
    ck_assert(!takes_offer(&h, 1));
    ck_assert(!vt_exchange_rate(&h.exchange, 1, &two, one, 0));
    ck_assert(takes_offer(&h, 1));
    ck_assert(!takes_offer(&h, 2));
}
END_TEST

START_TEST(only_slow_answers_in_a_row_are_a_problem)
{
    static const uint8_t item[] = {1, 0, 0, 0, 'a'};
    const struct vt_history_request two = {1, VT_HISTORY_RECORDS_DOWN, 77, 2};
    const struct vt_view one = vt_view_of(item, sizeof item);
    const uint64_t slow_ns = 9000 * VT_NS_PER_MS;
    struct vt_exchange x = {0};

    for (unsigned i = 0; i < 3; i++) {
        ck_assert(!vt_exchange_find_delay(&x, x.slow_at_ns, &err));
        ck_assert(vt_exchange_rate(&x, 1, &two, one, slow_ns));
    }
    ck_assert(vt_exchange_find_delay(&x, x.slow_at_ns + slow_ns, &err));
    ck_assert_ptr_nonnull(strstr(err.text, "slow at block 77"));
    ck_assert(!vt_exchange_find_delay(&x, x.slow_at_ns + 2 * slow_ns, &err));
    ck_assert(!vt_exchange_rate(&x, 2, &two, one, 0));
    ck_assert(!vt_exchange_find_delay(&x, x.slow_at_ns, &err));
}
END_TEST

int main(void)
{
    const TTest *const peers[] = {
        a_recovery_seal_needs_a_recovery_and_its_approvals,
        a_slow_and_short_answer_makes_its_peer_the_last_choice,
        only_slow_answers_in_a_row_are_a_problem};
    Suite *suite = suite_create("sources");

    VT_SUITE_ADD(suite, "peers", peers);
    return vt_suite_run(suite);
}
