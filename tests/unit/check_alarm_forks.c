/* SPDX-License-Identifier: Apache-2.0
 *
 * check_alarm_forks.c - a chain that its engine has halted still proves a fork,
 * and lets its peer prove it.
 *
 * Two nodes make different blocks. The linker redirects what they send to
 * inboxes, so that the test decides when they meet.
 */
#include "base/alloc.h"
#include "base/list.h"
#include "chain/conflicts.h"
#include "chain/context.h"
#include "support/event_reader.h"
#include "support/solo_node.h"
#include "unit/suite.h"

#include <pthread.h>
#include <string.h>
#include <time.h>

#define VALIDATOR 0u

struct message {
    struct vt_list list;
    uint8_t kind;
    size_t len;
    uint8_t bytes[];
};

static struct side {
    struct solo_node *node;
    uint32_t peer; /* what it takes the other node for */
    struct vt_list inbox;
    unsigned answers; /* frames of blocks that it has received */
    struct vt_fork fork;
} sides[2];

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct vt_chain *senders[2]; /* NULL while the link is down */

vt_status send_to_inbox(struct vt_ctx *ctx, uint32_t peer, uint8_t kind,
                        uint32_t klass,
                        struct vt_view payload) __asm__("__wrap_vt_ctx_send");

vt_status send_to_inbox(struct vt_ctx *ctx, uint32_t peer, uint8_t kind,
                        uint32_t klass, struct vt_view payload)
{
    (void)peer;
    (void)klass;
    (void)pthread_mutex_lock(&lock);
    if (ctx->chain == senders[0] || ctx->chain == senders[1]) {
        struct message *message = vt_alloc(sizeof *message + payload.len);

        message->kind = kind;
        message->len = payload.len;
        memcpy(message->bytes, payload.ptr, payload.len);
        vt_list_append(&sides[ctx->chain == senders[0]].inbox, &message->list);
    }
    (void)pthread_mutex_unlock(&lock);
    return VT_OK;
}

static struct message *take_message(struct side *side)
{
    struct message *message = NULL;

    (void)pthread_mutex_lock(&lock);
    if (!vt_list_empty(&side->inbox)) {
        message = VT_CONTAINER(side->inbox.next, struct message, list);
        vt_list_remove(&message->list);
    }
    (void)pthread_mutex_unlock(&lock);
    return message;
}

/* On the chain's thread, like the next one. */
static void receive(void *arg)
{
    struct side *side = arg;
    struct vt_chain *chain = solo_chain(side->node);
    struct message *message;

    while ((message = take_message(side)) != NULL) {
        const struct vt_frame frame = {
            .kind = message->kind,
            .payload = vt_view_of(message->bytes, message->len)};

        vt_chain_on_frame(chain, side->peer, &frame);
        side->answers += frame.kind == VT_FRAME_BLOCKS;
        vt_free(message);
    }
    if (vt_chain_stopped_at(chain) != NULL) {
        side->fork = vt_chain_stopped_at(chain)->fork;
    }
}

static void link_up(void *arg)
{
    struct side *side = arg;

    (void)pthread_mutex_lock(&lock);
    senders[side - sides] = solo_chain(side->node);
    (void)pthread_mutex_unlock(&lock);
    vt_chain_on_peer(solo_chain(side->node), side->peer, 1);
    receive(side);
}

static void start_side(struct side *side, uint32_t peer, unsigned blocks,
                       int is_alarmed)
{
    *side =
        (struct side){.node = solo_start(&(struct solo_args){0}), .peer = peer};
    vt_list_init(&side->inbox);
    solo_blocks(side->node, blocks);
    if (is_alarmed) {
        solo_tell(side->node, "halt");
    }
}

static void meet(void)
{
    solo_on_chain(sides[0].node, link_up, &sides[0]);
    solo_on_chain(sides[1].node, link_up, &sides[1]);
}

static void exchange(void)
{
    (void)nanosleep(&(struct timespec){.tv_nsec = 2000000}, NULL);
    solo_on_chain(sides[0].node, receive, &sides[0]);
    solo_on_chain(sides[1].node, receive, &sides[1]);
}

static void await_fork(const struct side *side)
{
    while (side->fork.height == 0) {
        exchange();
    }
    ck_assert_uint_eq(side->fork.height, 1);
}

static void tear_down(void)
{
    (void)pthread_mutex_lock(&lock);
    senders[0] = senders[1] = NULL;
    (void)pthread_mutex_unlock(&lock);
    exchange();
    solo_stop(sides[0].node);
    solo_stop(sides[1].node);
}

START_TEST(both_sides_stop_at_the_first_conflict)
{
    static const unsigned blocks[][2] = {{6, 2}, {2, 6}, {4, 4}};

    start_side(&sides[0], VALIDATOR, blocks[_i][0], _i == 2);
    start_side(&sides[1], VALIDATOR, blocks[_i][1], 1);
    meet();
    await_fork(&sides[0]);
    await_fork(&sides[1]);
    ck_assert(vt_hash_eq(&sides[0].fork.id, &sides[1].fork.other_id));
    ck_assert(vt_hash_eq(&sides[1].fork.id, &sides[0].fork.other_id));
    tear_down();
}
END_TEST

START_TEST(a_peer_that_is_not_believed_is_told_of_its_fork)
{
    start_side(&sides[0], VALIDATOR, 2, 0);
    start_side(&sides[1], VT_PEER_OBSERVER, 6, 1);
    meet();
    await_fork(&sides[0]);
    ck_assert_uint_eq(sides[1].fork.height, 0);
    tear_down();
}
END_TEST

START_TEST(a_peer_that_lacks_the_block_is_asked_again)
{
    start_side(&sides[0], VALIDATOR, 0, 0);
    start_side(&sides[1], VALIDATOR, 4, 1);
    meet();
    while (sides[1].answers == 0) {
        exchange();
    }
    solo_blocks(sides[0].node, 6);
    await_fork(&sides[1]);
    tear_down();
}
END_TEST

/* A stream that opens just as the chain halts may get that event twice, so the
 * cause tells the events apart, and not their count. */
static void await_halt(struct reader *subscriber, const char *cause)
{
    while (strstr(subscriber->text, cause) == NULL) {
        ck_assert(reader_listen(subscriber, 10));
    }
    ck_assert_uint_gt(subscriber->halted, 0);
}

static void await_alarm(struct reader *subscriber, const struct side *side)
{
    ck_assert_int_eq(reader_open(subscriber, solo_endpoint(side->node),
                                 "chain=main&types=halted", ""),
                     200);
    await_halt(subscriber, "raised an alarm");
}

/* In the second case the peer cannot show a block of that height. */
START_TEST(an_alarm_comes_before_a_decided_block_is_published)
{
    static const unsigned blocks[][2] = {{6, 0}, {2, 2}};
    struct reader subscriber;

    start_side(&sides[0], VALIDATOR, blocks[_i][0], _i == 1);
    start_side(&sides[1], VALIDATOR, blocks[_i][1], 0);
    solo_tell(sides[1].node, "block and halt");
    await_alarm(&subscriber, &sides[1]);
    reader_close(&subscriber);
    meet();
    await_fork(&sides[1]);
    tear_down();
}
END_TEST

START_TEST(a_subscriber_learns_that_the_alarm_was_a_fork)
{
    struct reader subscriber;

    start_side(&sides[0], VALIDATOR, 2, 0);
    start_side(&sides[1], VALIDATOR, 2, 1);
    await_alarm(&subscriber, &sides[1]);
    meet();
    await_fork(&sides[1]);
    await_halt(&subscriber, "fork: two different blocks");
    reader_close(&subscriber);
    tear_down();
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("core/chain/sync");
    TCase *alarms = tcase_create("alarms");

    tcase_set_timeout(alarms, 60);
    tcase_add_loop_test(alarms, both_sides_stop_at_the_first_conflict, 0, 3);
    tcase_add_test(alarms, a_peer_that_is_not_believed_is_told_of_its_fork);
    tcase_add_test(alarms, a_peer_that_lacks_the_block_is_asked_again);
    tcase_add_test(alarms, a_subscriber_learns_that_the_alarm_was_a_fork);
    tcase_add_loop_test(
        alarms, an_alarm_comes_before_a_decided_block_is_published, 0, 2);
    suite_add_tcase(suite, alarms);
    return vt_suite_run(suite);
}
