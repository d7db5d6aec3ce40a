/* SPDX-License-Identifier: Apache-2.0
 *
 * holds.c - transfers under way as holds of their senders. A chain never learns
 * that a transfer has arrived, so its entry alone is no hold. The list reads
 * the owner's transfers to each peer, newest first, and looks them up in its
 * state. Those from before rule version 3 are in no index, so it then reads
 * them for all accounts.
 */
#include "base/bytes.h"
#include "modules/moves/internal.h"

#include <string.h>

#define POSITION_LEN (VT_HASH_LEN + 8u) /* the peer's id and a number */

static const struct vt_hold_kind move = {
    "move", VT_HOLD_BY_NUMBER, "move finish {id} --to-chain {peer}",
    "The validators complete it, or refund it after its deadline. Anybody "
    "else can do so too, and must under rule version 3."};

static const struct vt_hold_kind deposit_to_closed = {
    "move", VT_HOLD_BY_NUMBER, "exit claim {peer} {owner}",
    "The subchain is closed. Anybody can have it refunded with an exit claim."};

static const struct vt_hold_kind *kind_for(struct vt_hold_search *search,
                                           const struct vt_hold_peer *peer)
{
    struct vt_exit_status status;

    return vt_exit_status_load(search->store, &peer->id, &status) &&
                   status.phase == VT_EXIT_CLOSED
               ? &deposit_to_closed
               : &move;
}

static int has_arrived(struct vt_hold_search *search,
                       const struct vt_hold_peer *peer, uint64_t number)
{
    struct vt_moved_arrived arrived;
    const vt_status status =
        vt_moved_arrived_get(peer->state, &search->chain_id, number, &arrived);

    (void)vt_store_fail(search->store,
                        status == VT_E_NOTFOUND ? VT_OK : status);
    return status == VT_OK;
}

static void add_move(struct vt_hold_search *search,
                     const struct vt_hold_peer *peer, uint64_t number,
                     struct vt_holds *out)
{
    struct vt_hold hold = {
        .beneficiary = search->owner, .number = number, .peer = peer->name};
    struct vt_moved moved;

    if (!vt_moved_load(search->store, &peer->id, number, &moved) ||
        !vt_address_eq(&moved.sender, &search->owner) ||
        (moved.flags & VT_MOVED_RETURNED) != 0 ||
        has_arrived(search, peer, number)) {
        return;
    }
    hold.kind = kind_for(search, peer);
    hold.asset = moved.asset;
    if ((moved.flags & VT_MOVED_HOME) != 0) {
        vt_moved_asset(&peer->id, &moved.asset, &hold.asset);
    }
    hold.amount = moved.amount;
    hold.until_ms = hold.kind == &move ? moved.until_ms : 0;
    vt_holds_add(out, hold);
}

static void list_indexed(struct vt_hold_search *search)
{
    struct vt_sent_move sent;
    struct vt_holds holds;
    struct vt_scan scan;
    struct vt_view after;
    int has_room = vt_hold_source_begin(search, 0, &after);

    vt_sent_move_seek(&search->owner, &(struct vt_hash){{0}}, 0, VT_ADDRESS_LEN,
                      &scan);
    if (after.len == POSITION_LEN) {
        memcpy(scan.key.bytes + VT_ADDRESS_LEN, after.ptr, after.len);
        scan.has_started = 1;
    }
    while (has_room && vt_sent_move_next(search->store, &scan, &sent)) {
        holds.count = 0;
        for (size_t i = 0; i < search->peer_count; i++) {
            if (vt_hash_eq(&search->peers[i].id, &sent.chain)) {
                add_move(search, &search->peers[i], sent.number, &holds);
            }
        }
        has_room = vt_hold_source_add(
            search, vt_view_of(scan.key.bytes + VT_ADDRESS_LEN, POSITION_LEN),
            &holds);
    }
}

/* Lists the unindexed ones with numbers below `end`. Returns 0 if the page is
 * full. */
static int list_moves(struct vt_hold_search *search,
                      const struct vt_hold_peer *peer, uint64_t end)
{
    uint8_t position[POSITION_LEN];
    struct vt_holds holds;
    uint64_t number;
    int has_room = 1;

    if (!vt_unindexed_moves_load(search->store, &peer->id, &number)) {
        vt_moved_count_load(search->store, &peer->id, 0, &number);
    }
    number = number < end ? number : end;
    memcpy(position, peer->id.b, VT_HASH_LEN);
    while (has_room && number > 0) {
        holds.count = 0;
        add_move(search, peer, --number, &holds);
        vt_put_u64(position + VT_HASH_LEN, number);
        has_room = vt_hold_source_add(
            search, vt_view_of(position, sizeof position), &holds);
    }
    return has_room;
}

/* Returns the peer with the lowest id above this one, or NULL. */
static const struct vt_hold_peer *peer_after(
    const struct vt_hold_search *search, const struct vt_hash *id)
{
    const struct vt_hold_peer *best = NULL;

    for (size_t i = 0; i < search->peer_count; i++) {
        const struct vt_hold_peer *peer = &search->peers[i];

        if (memcmp(&peer->id, id, sizeof *id) > 0 &&
            (best == NULL || memcmp(&peer->id, &best->id, sizeof *id) < 0)) {
            best = peer;
        }
    }
    return best;
}

static void list_unindexed(struct vt_hold_search *search)
{
    const struct vt_hold_peer *peer;
    struct vt_hash last = {{0}};
    struct vt_view after;
    uint64_t end = 0;
    int has_room = vt_hold_source_begin(search, 1, &after);

    if (after.len == POSITION_LEN) {
        memcpy(last.b, after.ptr, VT_HASH_LEN);
        end = vt_get_u64(after.ptr + VT_HASH_LEN);
    }
    for (size_t i = 0; has_room && i < search->peer_count; i++) {
        if (vt_hash_eq(&search->peers[i].id, &last)) {
            has_room = list_moves(search, &search->peers[i], end);
        }
    }
    while (has_room && (peer = peer_after(search, &last)) != NULL) {
        has_room = list_moves(search, peer, UINT64_MAX);
        last = peer->id;
    }
}

void vt_moves_list_holds(struct vt_hold_search *search)
{
    list_indexed(search);
    list_unindexed(search);
}
