/* SPDX-License-Identifier: Apache-2.0
 *
 * tests_service.c - services: they never wait for the other system, say only of
 * events they have that these are safe, and keep no more than they have room
 * for.
 */
#include "conform/courier.h"

#include "base/bytes.h"
#include "base/status.h"
#include "conform/hooks.h"

#include <inttypes.h>
#include <stdatomic.h>

#define EVENTS 2000u
#define PATIENCE_MS 2000u /* the other system may be away for hours */
#define FLOOD_BYTES (UINT64_C(1) << 30)
#define LARGE 65536u
#define LIVES 50u

static uint64_t ms_since(uint64_t begin_ms)
{
    const uint64_t now_ms = vt_trial_own_ms();

    return now_ms > begin_ms ? now_ms - begin_ms : 0;
}

static void never_waits_for_the_other_system(struct vt_trial *t)
{
    struct vt_courier c;
    uint64_t begin = vt_trial_own_ms();

    vt_courier_begin(&c, t, NULL);
    VT_EXPECT(t, ms_since(begin) < PATIENCE_MS, "create takes %" PRIu64 " ms",
              ms_since(begin));
    begin = vt_trial_own_ms();
    for (uint32_t i = 0; i < EVENTS; i++) {
        (void)vt_courier_put(&c, 200);
    }
    VT_EXPECT(t, ms_since(begin) < PATIENCE_MS,
              "%u events take %" PRIu64 " ms of the chain's thread", EVENTS,
              ms_since(begin));
    vt_courier_end(&c);
}

/* What was taken is judged in the feed's own function: see courier.c. */
static void tells_the_truth_of_what_is_safe(struct vt_trial *t)
{
    struct vt_courier c;

    for (uint32_t life = 0; life < 5 * vt_trial_rounds(t); life++) {
        vt_courier_begin(&c, t, NULL);
        for (uint32_t i = 0; i < EVENTS / 10; i++) {
            (void)vt_courier_put(&c, 20 + 7 * (size_t)i);
        }
        vt_courier_pause(20);
        vt_courier_end(&c);
    }
}

static void keeps_what_it_has_room_for(struct vt_trial *t)
{
    struct vt_courier c;
    uint64_t waiting = 0;

    vt_courier_begin(&c, t, NULL);
    for (uint64_t sum = 0; sum < FLOOD_BYTES; sum += LARGE) {
        if (vt_courier_put(&c, LARGE) == VT_E_LIMIT) {
            break; /* well done */
        }
        waiting = c.put - atomic_load(&c.taken);
        VT_EXPECT(t, waiting * LARGE < FLOOD_BYTES / 2,
                  "%" PRIu64 " MiB wait in its memory, and it takes more",
                  waiting * LARGE >> 20);
    }
    vt_courier_end(&c);
}

/* What its libraries take is theirs; what it takes itself ends with it. */
static void gives_back_what_its_lives_take(struct vt_trial *t)
{
    struct vt_courier c;
    int64_t blocks = 0;

    vt_hooks_install(t);
    for (uint32_t life = 0; life <= LIVES; life++) {
        blocks = life == 1 ? vt_hooks_blocks() : blocks; /* it is warm by now */
        vt_courier_begin(&c, t, NULL);
        for (uint32_t i = 0; i < 20; i++) {
            (void)vt_courier_put(&c, 200);
        }
        vt_mock_api_exercise(&c.api, life == 1);
        vt_courier_end(&c);
    }
    blocks = vt_hooks_blocks() - blocks;
    VT_EXPECT(t, blocks <= 0,
              "keeps %" PRId64 " blocks of memory from %u lives", blocks,
              LIVES);
}

/* The second pass shows that cancelled requests leave the service working, and
 * the third leaves calls open for the shutdown. */
static void responds_to_every_request(struct vt_trial *t)
{
    struct vt_courier c;

    vt_courier_begin(&c, t, NULL);
    vt_mock_api_exercise(&c.api, 0);
    vt_mock_api_exercise(&c.api, 1);
    vt_mock_api_exercise(&c.api, 0);
    vt_courier_end(&c);
}

#define SERVICE VT_FOR(VT_KIND_SERVICE), 0, 0
const struct vt_conform_test vt_tests_service[] = {
    VT_TEST(never_waits_for_the_other_system, "R46", 5, SERVICE),
    VT_TEST(tells_the_truth_of_what_is_safe, "R46", 5, SERVICE),
    VT_TEST(keeps_what_it_has_room_for, "R46", 5, SERVICE),
    VT_TEST(responds_to_every_request, "R46", 5, SERVICE),
    VT_TEST(gives_back_what_its_lives_take, "R29", 5, SERVICE),
    {0}};
