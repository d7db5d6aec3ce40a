/* SPDX-License-Identifier: Apache-2.0
 *
 * check_lanes.c - each transaction has one lane whatever node looks, the next
 * one's turn comes when its member is out of reach, and what an engine says
 * about lanes is checked.
 */
#include "unit/suite.h"

#include "base/bytes.h"
#include "chain/mempool/lanes.h"

#include <string.h>

#define MEMBERS 7u
#define KEYS 200u

/* Shards of four and three, places in them not in member order. */
static const uint16_t seats[MEMBERS][2] = {{1, 2}, {0, 3}, {0, 0}, {1, 0},
                                           {0, 1}, {1, 1}, {0, 2}};
static const uint32_t sizes[2] = {4, 3};

static vt_status make(uint16_t seat[MEMBERS][2], uint32_t shards,
                      uint32_t members, struct vt_lanes **out)
{
    uint8_t bytes[4 * MEMBERS];
    struct vt_eff_lanes said = {.shards = shards,
                                .seats = vt_view_of(bytes, sizeof bytes)};

    for (uint32_t m = 0; m < MEMBERS; m++) {
        vt_put_u16(bytes + 4u * m, seat[m][0]);
        vt_put_u16(bytes + 4u * m + 2, seat[m][1]);
    }
    return vt_lanes_new(&said, members, out);
}

static struct vt_lanes *lanes_of_all(void)
{
    struct vt_lanes *lanes = NULL;
    uint16_t copy[MEMBERS][2];

    memcpy(copy, seats, sizeof copy);
    ck_assert_int_eq(make(copy, 2, MEMBERS, &lanes), VT_OK);
    for (uint32_t m = 0; m < MEMBERS; m++) {
        lanes->member[m].is_up = 1;
    }
    return lanes;
}

static uint64_t key_of(uint32_t i)
{
    return i * UINT64_C(0x9e3779b97f4a7c15);
}

START_TEST(each_has_one_turn)
{
    struct vt_lanes *lanes = lanes_of_all();
    uint32_t owned[MEMBERS] = {0};

    for (uint32_t i = 0; i < KEYS; i++) {
        uint32_t owner = vt_lanes_owner(lanes, key_of(i));
        uint32_t turns = 0;

        ck_assert_uint_lt(owner, MEMBERS);
        owned[owner]++;
        for (uint32_t m = 0; m < MEMBERS; m++) {
            struct vt_eff_batch own = {.shard = seats[m][0],
                                       .shards = 2,
                                       .lane = seats[m][1],
                                       .lanes = sizes[seats[m][0]]};

            turns |= 1u << vt_lanes_before(lanes, key_of(i), m);
            /* who was told of no lanes but its own finds the same owner */
            ck_assert_int_eq(vt_lane_away(key_of(i), &own) == 0, m == owner);
        }
        ck_assert_uint_eq(turns, (1u << MEMBERS) - 1);
        ck_assert_uint_eq(vt_lanes_before(lanes, key_of(i), owner), 0);
    }
    for (uint32_t m = 0; m < MEMBERS; m++) {
        ck_assert_uint_gt(owned[m], 0);
    }
    vt_lanes_free(lanes);
}
END_TEST

START_TEST(the_next_one_takes_over)
{
    struct vt_lanes *lanes = lanes_of_all();

    for (uint32_t i = 0; i < KEYS; i++) {
        uint32_t first = vt_lanes_owner(lanes, key_of(i));
        uint32_t second;

        lanes->member[first].is_up = 0;
        second = vt_lanes_owner(lanes, key_of(i));
        ck_assert_uint_ne(second, first);
        ck_assert_uint_eq(vt_lanes_before(lanes, key_of(i), second), 0);
        /* of the same shard, while that has members */
        ck_assert_uint_eq(seats[second][0], seats[first][0]);
        lanes->member[first].is_up = 1;
        ck_assert_uint_eq(vt_lanes_before(lanes, key_of(i), second), 1);
    }
    for (uint32_t m = 0; m < MEMBERS; m++) {
        lanes->member[m].is_up = 0;
    }
    ck_assert_uint_eq(vt_lanes_owner(lanes, 1), VT_PEER_NONE);
    vt_lanes_free(lanes);
}
END_TEST

START_TEST(nonsense_is_refused)
{
    struct vt_lanes *lanes = NULL;
    uint16_t seat[MEMBERS][2];

    memcpy(seat, seats, sizeof seat);
    ck_assert_int_eq(make(seat, 2, MEMBERS - 1, &lanes), VT_E_INVALID);
    ck_assert_int_eq(make(seat, 2, 0, &lanes), VT_E_INVALID);
    ck_assert_int_eq(make(seat, 0, MEMBERS, &lanes), VT_E_INVALID);
    ck_assert_int_eq(make(seat, 1, MEMBERS, &lanes), VT_E_INVALID);
    seat[1][1] = 4; /* a shard of four has places 0 to 3 */
    ck_assert_int_eq(make(seat, 2, MEMBERS, &lanes), VT_E_INVALID);
    ck_assert_ptr_null(lanes);
}
END_TEST

static Suite *suite(void)
{
    const TTest *const tests[] = {each_has_one_turn, the_next_one_takes_over,
                                  nonsense_is_refused};
    Suite *s = suite_create("core/chain/lanes");

    VT_SUITE_ADD(s, "lanes", tests);
    return s;
}

int main(void)
{
    return vt_suite_run(suite());
}
