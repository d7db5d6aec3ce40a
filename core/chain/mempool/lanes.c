/* SPDX-License-Identifier: Apache-2.0
 *
 * lanes.c - a hash of its sender gives a transaction its place among the lanes:
 * first a shard, then a lane in it, and from there on around.
 */
#include "chain/mempool/lanes.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "wire/frame.h"

#define SEAT_LEN 4u /* u16 shard, u16 lane */

static int take_seats(struct vt_lanes *lanes, struct vt_view seats)
{
    for (uint32_t m = 0; m < lanes->count; m++) {
        const uint8_t *at = seats.ptr + (size_t)SEAT_LEN * m;

        lanes->member[m].shard = vt_get_u16(at);
        lanes->member[m].lane = vt_get_u16(at + 2);
        if (lanes->member[m].shard >= lanes->shards) {
            return 0;
        }
    }
    for (uint32_t m = 0; m < lanes->count; m++) {
        struct vt_lane_seat *lane = &lanes->member[m];

        for (uint32_t i = 0; i < lanes->count; i++) {
            lane->lanes += lanes->member[i].shard == lane->shard;
        }
        if (lane->lane >= lane->lanes) {
            return 0;
        }
    }
    return 1;
}

vt_status vt_lanes_new(const struct vt_eff_lanes *said, uint32_t members,
                       struct vt_lanes **out)
{
    struct vt_lanes *lanes;

    if (members == 0 || said->shards == 0 ||
        said->seats.len != (size_t)SEAT_LEN * members) {
        return VT_E_INVALID;
    }
    lanes = vt_alloc(sizeof *lanes + members * sizeof lanes->member[0]);
    if (lanes == NULL) {
        return VT_E_NOMEM;
    }
    lanes->shards = said->shards;
    lanes->count = members;
    lanes->wait_ns = said->lane_wait_ns;
    for (uint32_t m = 0; m < members; m++) {
        vt_buf_init(&lanes->member[m].out.frame, VT_FRAME_MAX);
    }
    if (!take_seats(lanes, said->seats)) {
        vt_lanes_free(lanes);
        return VT_E_INVALID;
    }
    *out = lanes;
    return VT_OK;
}

void vt_lanes_free(struct vt_lanes *lanes)
{
    for (uint32_t m = 0; lanes != NULL && m < lanes->count; m++) {
        vt_buf_fini(&lanes->member[m].out.frame);
    }
    vt_free(lanes);
}

uint64_t vt_lane_key(struct vt_pooled *p)
{
    struct vt_hash hash;

    if (!p->has_lane) {
        vt_hash_bytes("VTC/lane/1", &p->tx.sender, sizeof p->tx.sender, &hash);
        p->lane_key = vt_get_u64(hash.b);
        p->has_lane = 1;
    }
    return p->lane_key;
}

static uint64_t steps(uint64_t from, uint32_t to, uint32_t around)
{
    return (to + around - from % around) % around;
}

uint64_t vt_lane_away(uint64_t key, const struct vt_eff_batch *own)
{
    return steps(key, own->shard, own->shards) * own->lanes +
           steps(key / own->shards, own->lane, own->lanes);
}

static uint64_t turn_of(const struct vt_lanes *lanes, uint64_t key, uint32_t m)
{
    const struct vt_lane_seat *lane = &lanes->member[m];

    return steps(key, lane->shard, lanes->shards) * lanes->count +
           steps(key / lanes->shards, lane->lane, lane->lanes);
}

uint64_t vt_lanes_before(const struct vt_lanes *lanes, uint64_t key,
                         uint32_t member)
{
    uint64_t turn = turn_of(lanes, key, member);
    uint64_t before = 0;

    for (uint32_t m = 0; m < lanes->count && turn > 0; m++) {
        before += lanes->member[m].is_up && turn_of(lanes, key, m) < turn;
    }
    return before;
}

uint32_t vt_lanes_owner(const struct vt_lanes *lanes, uint64_t key)
{
    uint32_t owner = VT_PEER_NONE;
    uint64_t least = UINT64_MAX;

    for (uint32_t m = 0; m < lanes->count; m++) {
        uint64_t turn = turn_of(lanes, key, m);

        if (lanes->member[m].is_up && turn < least) {
            least = turn;
            owner = m;
        }
    }
    return owner;
}
