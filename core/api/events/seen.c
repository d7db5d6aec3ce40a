/* SPDX-License-Identifier: Apache-2.0
 *
 * seen.c - see seen.h.
 *
 * Only ids that this node has read from its chain are stored in cursors. So a
 * client can be told of a fork, but cannot make the node report one.
 */
#include "api/events/seen.h"

#include "api/cursor_access.h"
#include "api/pruned.h"
#include "base/bytes.h"
#include "net/problems.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define HEIGHTS_MAX 16u /* of one look-up */
#define NOTHING UINT64_MAX
#define AHEAD_TICKS 10u
#define HELD_TICKS 60u

/* ---- forks --------------------------------------------------------------- */

void vt_cursor_describe(const struct vt_cursor *cursor,
                        char out[VT_FORK_OTHER_SIZE])
{
    const int is_service = vt_cursor_is_service(cursor->name);

    (void)snprintf(out, VT_FORK_OTHER_SIZE, "%s %.63s",
                   is_service ? "service" : "cursor",
                   is_service ? strchr(cursor->name, '.') + 1 : cursor->name);
}

struct vt_fork vt_client_fork(const struct vt_seen *seen,
                              const struct vt_hash *chain_block)
{
    return (struct vt_fork){.effect = VT_FORK_STOPS_READER,
                            .other = "the client",
                            .height = seen->height,
                            .id = *chain_block,
                            .other_id = seen->id};
}

struct vt_fork vt_cursor_fork(const struct vt_cursor *cursor)
{
    struct vt_fork fork = vt_client_fork(&cursor->seen, &cursor->rival);

    vt_cursor_describe(cursor, fork.other);
    return fork;
}

static void report_fork(const struct vt_api_chain *chain,
                        const struct vt_cursor *cursor)
{
    const struct vt_fork fork = vt_cursor_fork(cursor);

    vt_fork_report(chain->name, &fork,
                   "rewind it with events.seek to a height that both share");
}

static void stop_cursor(const struct vt_api_chain *chain,
                        struct vt_cursor *cursor, const struct vt_hash *rival)
{
    cursor->rival = *rival;
    cursor->seen.is_checked = 0;
    report_fork(chain, cursor);
}

void vt_cursor_resolve_fork(const struct vt_api_chain *chain,
                            const struct vt_cursor *cursor)
{
    if (vt_cursor_is_forked(cursor)) {
        const struct vt_fork fork = vt_cursor_fork(cursor);

        vt_fork_resolve(chain->name, fork.effect, fork.other);
    }
}

static void evict_client(struct vt_sub *sub, const struct vt_hash *rival)
{
    const struct vt_fork fork = vt_client_fork(&sub->claim, rival);

    vt_sub_evict_forked(sub, &fork);
}

/* ---- subscribers --------------------------------------------------------- */

static int needs_check(const struct vt_seen *seen)
{
    return vt_seen_is_known(seen) && !seen->is_checked;
}

int vt_sub_is_checked(const struct vt_sub *sub)
{
    return !needs_check(&sub->claim) &&
           (sub->cursor == NULL || !needs_check(&sub->cursor->seen));
}

int vt_seen_chain_fork(const struct vt_api_chain *chain, uint32_t wants,
                       struct vt_fork *out)
{
    return vt_wants_blocks(wants) && vt_fork_of_chain(chain->name, out);
}

int vt_sub_keep_unless_forked(struct vt_sub *sub)
{
    struct vt_fork fork;

    if (sub->cursor != NULL && vt_cursor_is_forked(sub->cursor)) {
        fork = vt_cursor_fork(sub->cursor);
    } else if (!vt_seen_chain_fork(sub->chain, sub->wants, &fork)) {
        return 1;
    }
    vt_sub_evict_forked(sub, &fork);
    return 0;
}

int vt_sub_is_ahead(const struct vt_sub *sub)
{
    const uint64_t newest = vt_events_newest(sub->chain);

    return sub->claim.height > newest ||
           (sub->cursor != NULL && sub->cursor->seen.height > newest);
}

/* Returns the id that the block gives for that height, if it is another one. */
static const struct vt_hash *rival_in(const struct vt_block *block,
                                      const struct vt_seen *seen)
{
    const uint64_t height = block->header.height;
    const struct vt_hash *id = height == seen->height ? &block->id
                               : height == seen->height + 1
                                   ? &block->header.parent
                                   : &seen->id;

    return vt_seen_is_known(seen) && !vt_hash_eq(id, &seen->id) ? id : NULL;
}

int vt_sub_enter(struct vt_sub *sub, const struct vt_block *block)
{
    const struct vt_hash *rival =
        sub->cursor == NULL ? NULL : rival_in(block, &sub->cursor->seen);

    if (rival != NULL) {
        stop_cursor(sub->chain, sub->cursor, rival);
        return vt_sub_keep_unless_forked(sub);
    }
    rival = rival_in(block, &sub->claim);
    if (rival != NULL) {
        evict_client(sub, rival);
        return 0;
    }
    sub->seen = (struct vt_seen){block->header.height, block->id, 1};
    return 1;
}

/* ---- looking blocks up --------------------------------------------------- */

struct lookup {
    struct vt_hop hop;
    struct vt_events *events;
    uint64_t newest;
    size_t count;
    uint64_t heights[HEIGHTS_MAX];
    struct vt_hash ids[HEIGHTS_MAX]; /* zero if the block cannot be read */
};

vt_status vt_seen_look_up(struct vt_chain *chain, uint64_t height,
                          struct vt_hash *out)
{
    struct vt_block *block = NULL;
    vt_status status = vt_chain_block(chain, height, &block, NULL);

    if (status == VT_E_NOTFOUND) {
        status = vt_chain_block(chain, height + 1, &block, NULL);
    }
    if (status == VT_OK) {
        *out =
            block->header.height == height ? block->id : block->header.parent;
        vt_block_unref(block);
    }
    return status;
}

static uint64_t height_to_check(const struct vt_seen *seen)
{
    return needs_check(seen) ? seen->height : NOTHING;
}

/* A plain event id moves a cursor beyond its block, and release 0.2.0 stored
 * none. */
static uint64_t height_to_gain(const struct vt_api_chain *chain,
                               const struct vt_cursor *cursor)
{
    const uint64_t height = vt_place_block(&cursor->at);

    return cursor->at.height > 0 && !needs_check(&cursor->seen) &&
                   (!vt_seen_is_known(&cursor->seen) ||
                    cursor->seen.height < height) &&
                   height + 1 >= vt_chain_first_height(chain->chain)
               ? height
               : NOTHING;
}

static const struct vt_hash *id_at(const struct lookup *l, uint64_t height)
{
    for (size_t i = 0; i < l->count; i++) {
        if (l->heights[i] == height) {
            return &l->ids[i];
        }
    }
    return NULL;
}

static void add_height(struct lookup *l, uint64_t height)
{
    if (height <= l->newest && l->count < HEIGHTS_MAX &&
        id_at(l, height) == NULL) {
        l->heights[l->count++] = height;
    }
}

static int ask(struct vt_hop *hop)
{
    struct lookup *l = VT_CONTAINER(hop, struct lookup, hop);

    for (size_t i = 0; i < l->count; i++) {
        (void)vt_seen_look_up(hop->chain->chain, l->heights[i], &l->ids[i]);
    }
    return 1;
}

/* A block that the node lacks is compared when vt_sub_enter gets the next. */
static int agrees(struct vt_seen *seen, const struct vt_hash *id)
{
    seen->is_checked = vt_hash_is_zero(id) || vt_hash_eq(id, &seen->id);
    return seen->is_checked;
}

/* Returns 1 if the cursor has changed. */
static int update_cursor(const struct lookup *l, struct vt_cursor *cursor)
{
    const uint64_t height = height_to_gain(l->hop.chain, cursor);
    const struct vt_hash *id = id_at(l, height_to_check(&cursor->seen));

    if (id != NULL && !vt_cursor_is_forked(cursor)) {
        if (!agrees(&cursor->seen, id)) {
            stop_cursor(l->hop.chain, cursor, id);
        }
        return 1;
    }
    id = id_at(l, height);
    if (id == NULL || vt_hash_is_zero(id)) {
        return 0;
    }
    /* The next write makes up for a failure. */
    (void)vt_cursors_set(l->events->cursors, cursor, &cursor->at,
                         &(struct vt_seen){height, *id, 1});
    return 1;
}

static void tell(struct vt_hop *hop)
{
    const struct lookup *l = VT_CONTAINER(hop, struct lookup, hop);
    struct vt_cursor *cursor = NULL;
    int has_changed = 0;

    while ((cursor = vt_cursors_following(l->events->cursors, &hop->chain->id,
                                          cursor)) != NULL) {
        has_changed |= update_cursor(l, cursor);
    }
    VT_LIST_FOR_SAFE (item, next, &l->events->subs) {
        struct vt_sub *sub = VT_CONTAINER(item, struct vt_sub, list);
        const struct vt_hash *id = id_at(l, height_to_check(&sub->claim));

        if (sub->chain == hop->chain && id != NULL &&
            !agrees(&sub->claim, id)) {
            evict_client(sub, id);
        }
    }
    vt_events_kick(l->events);
    if (has_changed) {
        vt_seen_check(l->events, hop->chain);
    }
}

void vt_seen_check(struct vt_events *events, struct vt_api_chain *chain)
{
    struct lookup l = {.hop = {.ask = ask,
                               .tell = tell,
                               .holder = &chain->readers.checking,
                               .chain = chain},
                       .events = events,
                       .newest = vt_events_newest(chain)};
    const struct vt_cursor *cursor = NULL;

    if (chain->readers.checking != NULL || chain->far != NULL) {
        return;
    }
    VT_LIST_FOR (item, &events->subs) {
        const struct vt_sub *sub = VT_CONTAINER(item, struct vt_sub, list);

        if (sub->chain == chain) {
            add_height(&l, height_to_check(&sub->claim));
        }
    }
    while ((cursor = vt_cursors_following(events->cursors, &chain->id,
                                          cursor)) != NULL) {
        if (!vt_cursor_is_forked(cursor)) {
            add_height(&l, height_to_check(&cursor->seen));
        }
    }
    while ((cursor = vt_cursors_following(events->cursors, &chain->id,
                                          cursor)) != NULL) {
        add_height(&l, height_to_gain(chain, cursor));
    }
    if (l.count > 0) { /* The clock repeats what cannot be sent. */
        (void)vt_hop_send(&chain->route, &l.hop, sizeof l);
    }
}

void vt_seen_remove_chain(struct vt_events *events,
                          const struct vt_api_chain *chain)
{
    struct vt_cursor *cursor = NULL;

    while (events->cursors != NULL &&
           (cursor = vt_cursors_following(events->cursors, &chain->id,
                                          cursor)) != NULL) {
        cursor->seen.is_checked = 0;
        cursor->rival = (struct vt_hash){{0}};
    }
    vt_fork_resolve(chain->name, VT_FORK_STOPS_READER, NULL);
    (void)vt_problem_resolve(VT_CAUSE_READER, chain->name);
}

/* ---- readers that do not advance ----------------------------------------- */

/* A client may create a cursor for a future height, but that has no block. */
static int is_ahead(const struct vt_cursor *cursor, uint64_t newest)
{
    return vt_cursor_is_service(cursor->name)
               ? vt_place_block(&cursor->at) > newest
               : cursor->seen.height > newest;
}

/* Returns for how many ticks a reader has held pruning at one height. */
static uint32_t count_held(struct vt_api_chain *chain,
                           const struct vt_retention *retention)
{
    const int is_held = strcmp(retention->held_by, VT_HOLD_SUBSCRIBERS) == 0 ||
                        strcmp(retention->held_by, VT_HOLD_INDEXES) == 0;

    if (!is_held || retention->held_at != chain->readers.held_at) {
        chain->readers.held_ticks = 0;
    }
    chain->readers.held_at = retention->held_at;
    return chain->readers.held_ticks++;
}

static void report_held(struct vt_events *events, struct vt_api_chain *chain,
                        const struct vt_retention *retention)
{
    const uint64_t needed = vt_events_needed(events, chain);
    const int is_index = strcmp(retention->held_by, VT_HOLD_INDEXES) == 0;
    char who[VT_FORK_OTHER_SIZE] = "an open subscription";
    const struct vt_cursor *cursor = NULL;

    while ((cursor = vt_cursors_following(events->cursors, &chain->id,
                                          cursor)) != NULL) {
        if (cursor->at.height == needed) {
            vt_cursor_describe(cursor, who);
        }
    }
    vt_problem_report(
        VT_CAUSE_READER, chain->name,
        "%s has held pruning at height %" PRIu64
        " for more than a minute; start its subscriber, or mend its service",
        is_index ? "an index" : who, retention->held_at);
}

void vt_seen_watch(struct vt_events *events, struct vt_api_chain *chain)
{
    const uint64_t newest = vt_events_newest(chain);
    const struct vt_cursor *cursor = NULL;
    const struct vt_cursor *ahead = NULL;
    struct vt_retention retention;
    char who[VT_FORK_OTHER_SIZE];
    uint32_t held_ticks;

    while ((cursor = vt_cursors_following(events->cursors, &chain->id,
                                          cursor)) != NULL) {
        /* Cursors of several owners may share a name, and so a report. */
        if (vt_cursor_is_forked(cursor)) {
            report_fork(chain, cursor);
        }
        ahead = is_ahead(cursor, newest) ? cursor : ahead;
    }
    vt_api_retention(chain, &retention);
    held_ticks = count_held(chain, &retention);
    chain->readers.ahead_ticks =
        ahead == NULL ? 0 : chain->readers.ahead_ticks + 1;
    if (ahead != NULL && chain->readers.ahead_ticks > AHEAD_TICKS) {
        vt_cursor_describe(ahead, who);
        vt_problem_report(
            VT_CAUSE_READER, chain->name,
            "%s has had block %" PRIu64 ", but the chain is at "
            "height %" PRIu64
            "; it gets no events meanwhile. Unless this node is catching up, "
            "the chain was rolled back: rewind the cursor with events.seek to "
            "a height that both histories share",
            who, vt_place_block(&ahead->at), newest);
    } else if (held_ticks > HELD_TICKS) {
        report_held(events, chain, &retention);
    } else {
        (void)vt_problem_resolve(VT_CAUSE_READER, chain->name);
    }
}
