/* SPDX-License-Identifier: Apache-2.0
 *
 * feeds.c - see feeds.h. What a plugin was given and has not taken is its
 * backlog, as unsent bytes are that of a client over HTTP.
 */
#include "api/events/feeds.h"

#include "api/events/indexed.h"
#include "api/events/past.h"
#include "api/events/seen.h"
#include "api/show.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/items.h"
#include "base/log.h"
#include "base/status.h"
#include "base/utf8.h"
#include "chain/retention.h"
#include "net/problems.h"

#include <inttypes.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define CHAINS_LEN 256u
#define FAILURE_SIZE 256u
#define PROGRESS_TICKS 10u
#define NO_SEEK UINT64_MAX
#define NOT_TOLD UINT64_MAX
/* An index gets this much more than a client before it must take some, so that
 * it has work while the loop is busy. */
#define INDEX_AHEAD_BYTES 1048576u

/* An event that is not safe yet. */
struct given {
    struct vt_list list;
    uint64_t number;
    size_t bytes;
    struct vt_place behind;
    struct vt_seen block;
    uint32_t generation; /* of the cursor */
};

/* One chain's events for one plugin. */
struct outlet {
    struct vt_feed *feed;
    struct vt_api_chain *chain; /* of the subscription; else NULL */
    struct vt_sub *sub;         /* valid while chain is set */
    char name[33];
    struct vt_hash id;
    struct vt_list given; /* oldest first */
    size_t bytes;
    uint64_t taken_height; /* an index has taken all blocks below it */
    uint64_t last_ignored; /* the last event that was given before a seek */
    /* Evictions without an event in between, and the reason for the last. */
    uint32_t evictions;
    char eviction[FAILURE_SIZE];
    int is_forked;
    uint32_t gap_ticks;
};

struct vt_feed {
    struct vt_sv_feed door;
    struct vt_events *events;
    struct vt_wish wish;
    char chains[CHAINS_LEN];
    const struct vt_service *table; /* NULL: not begun */
    struct vt_sv *sv;
    uint64_t count; /* events given */
    struct outlet *outlets[VT_CHAINS_MAX];
    uint32_t outlet_count;
    _Atomic uint64_t taken;
    _Atomic int is_told;   /* the loop will look at it */
    _Atomic uint64_t seek; /* the height that an index asked for, or NO_SEEK */
    _Atomic uint64_t stored; /* the height that an index told, or NOT_TOLD */
    char name[VT_FEED_NAME_SIZE];
    char path[4096 + 1 + VT_FEED_NAME_SIZE];
    int is_of_group;
    pthread_mutex_t lock; /* of failure and fork */
    char failure[FAILURE_SIZE];
    int has_fork; /* the failure of an index is this fork */
    struct vt_fork fork;
};

static void apply_seek(struct vt_feed *feed);

static int is_index(const struct vt_feed *feed)
{
    return (feed->wish.wants & VT_WANT_INDEX) != 0;
}

/* ---- what is safe -------------------------------------------------------- */

static void drop_first(struct outlet *outlet)
{
    struct given *g = VT_CONTAINER(outlet->given.next, struct given, list);

    outlet->bytes -= g->bytes;
    vt_list_remove(&g->list);
    vt_free(g);
}

static void settle(struct outlet *outlet, uint64_t taken)
{
    struct vt_events *events = outlet->feed->events;
    struct given last = {.number = 0};
    struct vt_cursor *cursor;

    while (!vt_list_empty(&outlet->given)) {
        const struct given *g =
            VT_CONTAINER(outlet->given.next, struct given, list);

        if (g->number > taken) {
            break;
        }
        last = *g;
        drop_first(outlet);
    }
    if (last.behind.height > outlet->taken_height &&
        last.number > outlet->last_ignored &&
        atomic_load(&outlet->feed->seek) == NO_SEEK) {
        outlet->taken_height = last.behind.height;
    }
    cursor = last.behind.height == 0 || is_index(outlet->feed)
                 ? NULL
                 : vt_cursors_find(events->cursors, &outlet->id,
                                   outlet->feed->wish.cursor);
    if (cursor != NULL && cursor->generation == last.generation) {
        /* a write that fails is made up for by the next */
        (void)vt_events_ack(events, cursor, &last.behind, &last.block);
    }
}

static void on_taken(void *arg)
{
    struct vt_feed *feed = arg;
    uint64_t taken;

    atomic_store(&feed->is_told, 0);
    taken = atomic_load(&feed->taken);
    if (feed->events->node->hops.is_stopping) {
        return;
    }
    for (uint32_t i = 0; i < feed->outlet_count; i++) {
        settle(feed->outlets[i], taken);
    }
    apply_seek(feed);
    vt_events_kick(feed->events);
}

static struct vt_feed *feed_of(const struct vt_sv_feed *door)
{
    /* the plugin has a view of its own struct, which the host made */
    return VT_CONTAINER((struct vt_sv_feed *)(uintptr_t)door, struct vt_feed,
                        door);
}

static void wake_loop(struct vt_feed *feed)
{
    if (atomic_exchange(&feed->is_told, 1) == 0 &&
        vt_loop_post(feed->events->node->args.loop, on_taken, feed) != VT_OK) {
        atomic_store(&feed->is_told, 0); /* the clock looks, too */
    }
}

static void take(const struct vt_sv_feed *door, uint64_t number)
{
    struct vt_feed *feed = feed_of(door);
    uint64_t known = atomic_load(&feed->taken);

    while (number > known &&
           !atomic_compare_exchange_weak(&feed->taken, &known, number)) {
    }
    wake_loop(feed);
}

/* An index needs the blocks that it seeks, even before it has stored that. */
static void seek(const struct vt_sv_feed *door, uint64_t height)
{
    struct vt_feed *feed = feed_of(door);
    uint64_t told = atomic_load(&feed->stored);

    while (told != NOT_TOLD && height < told &&
           !atomic_compare_exchange_weak(&feed->stored, &told, height)) {
    }
    if (is_index(feed)) {
        atomic_store(&feed->seek, height);
        wake_loop(feed);
    }
}

static void stored(const struct vt_sv_feed *door, uint64_t height)
{
    atomic_store(&feed_of(door)->stored, height);
}

/* ---- failures ------------------------------------------------------------ */

static void report(const struct vt_sv_feed *door, const char *failure)
{
    struct vt_feed *feed = feed_of(door);

    (void)pthread_mutex_lock(&feed->lock);
    vt_utf8_clean(vt_view_str(failure), feed->failure, sizeof feed->failure);
    feed->has_fork = 0;
    (void)pthread_mutex_unlock(&feed->lock);
}

static void forked(const struct vt_sv_feed *door, uint64_t height,
                   const uint8_t chain_block[32], const uint8_t index_block[32])
{
    struct vt_feed *feed = feed_of(door);

    (void)pthread_mutex_lock(&feed->lock);
    feed->has_fork = 1;
    feed->fork.height = height;
    memcpy(feed->fork.id.b, chain_block, VT_HASH_LEN);
    memcpy(feed->fork.other_id.b, index_block, VT_HASH_LEN);
    (void)pthread_mutex_unlock(&feed->lock);
}

/* A group keeps the index of a chain that has ended, in case it returns. */
static int is_dormant(const struct vt_feed *feed)
{
    const struct vt_api_node *node = feed->events->node;

    for (uint32_t i = 0; feed->is_of_group && i < node->chain_count; i++) {
        if (node->chains[i] != NULL &&
            strcmp(node->chains[i]->name, feed->chains) == 0) {
            return 0;
        }
    }
    return feed->is_of_group;
}

/* Returns what the plugin has reported, or else why subscribing again has not
 * brought it any further. */
static const char *failure_of(const struct vt_feed *feed)
{
    for (uint32_t i = 0; i < feed->outlet_count && feed->failure[0] == '\0';
         i++) {
        if (feed->outlets[i]->is_forked) {
            return "it has stopped at a fork; see the status of its chains";
        }
        if (feed->outlets[i]->evictions > 1) {
            return feed->outlets[i]->eviction;
        }
    }
    return feed->failure;
}

static void watch_index(struct outlet *outlet)
{
    struct vt_feed *feed = outlet->feed;
    struct vt_fork fork;

    (void)pthread_mutex_lock(&feed->lock);
    fork = feed->fork;
    outlet->is_forked = feed->has_fork && !is_dormant(feed);
    (void)pthread_mutex_unlock(&feed->lock);
    fork.effect = VT_FORK_STOPS_READER;
    (void)snprintf(fork.other, sizeof fork.other, "service %.70s", feed->name);
    if (outlet->is_forked) {
        vt_fork_report(outlet->name, &fork, "rebuild the index");
    } else {
        vt_fork_resolve(outlet->name, fork.effect, fork.other);
    }
}

static void watch(struct outlet *outlet)
{
    const struct vt_feed *feed = outlet->feed;
    const struct vt_sub *sub = outlet->chain == NULL ? NULL : outlet->sub;
    const struct vt_cursor *cursor =
        vt_cursors_find(feed->events->cursors, &outlet->id, feed->wish.cursor);

    if (is_index(feed)) {
        watch_index(outlet);
    } else {
        outlet->is_forked = cursor != NULL && vt_cursor_is_forked(cursor);
    }
    /* It may work again without an event that it wants. */
    if (sub != NULL && sub->ticks > 1 &&
        (!sub->is_in_gap || vt_seen_is_known(&sub->seen))) {
        outlet->evictions = 0;
    }
    if (sub != NULL && sub->is_in_gap &&
        outlet->gap_ticks++ % PROGRESS_TICKS == 0 && outlet->evictions < 2) {
        vt_log("api", VT_LOG_INFO,
               "%s: service %s is at block %" PRIu64 " of %" PRIu64
               ", and reads what this node lacks from archives or peers",
               outlet->name, feed->name, sub->next.height,
               vt_events_newest(sub->chain));
    }
}

/* The failures of all services are one problem of the node. */
static void publish_failures(const struct vt_feeds *feeds)
{
    char text[VT_PROBLEM_MESSAGE_MAX] = "";

    for (uint32_t i = 0; i < feeds->count; i++) {
        struct vt_feed *feed = feeds->list[i];
        const size_t len = strlen(text);

        (void)pthread_mutex_lock(&feed->lock);
        if (failure_of(feed)[0] != '\0' && !is_dormant(feed)) {
            (void)snprintf(text + len, sizeof text - len, "%sservice %s: %s",
                           len == 0 ? "" : "; ", feed->name, failure_of(feed));
        }
        (void)pthread_mutex_unlock(&feed->lock);
    }
    if (text[0] == '\0') {
        (void)vt_problem_resolve(VT_CAUSE_SERVICE, VT_WHOLE_NODE);
    } else {
        vt_problem_report(VT_CAUSE_SERVICE, VT_WHOLE_NODE, "%s", text);
    }
}

/* ---- as a subscriber ----------------------------------------------------- */

static size_t backlog(void *ctx)
{
    const struct outlet *outlet = ctx;
    const size_t ahead = is_index(outlet->feed) ? INDEX_AHEAD_BYTES : 0;

    return outlet->bytes > ahead ? outlet->bytes - ahead : 0;
}

static vt_status give(struct outlet *outlet, const struct vt_event_text *event)
{
    struct vt_feed *feed = outlet->feed;
    struct vt_sv_event what = {.size = VT_UPTO(struct vt_sv_event, data),
                               .number = feed->count + 1,
                               .chain = outlet->name,
                               .name = event->name,
                               .id = event->id,
                               .data = event->data};
    struct given *g = vt_alloc(sizeof *g);
    vt_status status =
        g == NULL ? VT_E_NOMEM : feed->table->put(feed->sv, &what);

    if (status != VT_OK) {
        vt_free(g);
        return status;
    }
    g->number = ++feed->count;
    g->bytes = event->data.len;
    (void)vt_place_read(event->id, &g->behind);
    if (!is_index(feed)) {
        g->block = vt_sub_block_of(outlet->sub, event->id);
        g->generation = outlet->sub->cursor->generation;
    }
    outlet->bytes += g->bytes;
    vt_list_append(&outlet->given, &g->list);
    return VT_OK;
}

/* Only an index learns that it was cut off; the others resume at a cursor. */
static vt_status put(void *ctx, const struct vt_event_text *event)
{
    struct outlet *outlet = ctx;
    const int is_evicted = strcmp(event->name, "evicted") == 0;
    const vt_status status =
        is_evicted && !is_index(outlet->feed) ? VT_OK : give(outlet, event);

    if (is_evicted) {
        outlet->evictions++;
        (void)snprintf(outlet->eviction, sizeof outlet->eviction, "%s%s",
                       outlet->sub->eviction,
                       outlet->sub->lacks_block && !is_index(outlet->feed)
                           ? "; connect one that has, or skip the gap with "
                             "events.seek"
                           : "");
    } else if (status == VT_OK) {
        outlet->evictions = 0;
    }
    return status;
}

static void end(void *ctx)
{
    ((struct outlet *)ctx)->chain = NULL; /* the clock subscribes again */
}

static const struct vt_taker to_plugin = {
    .backlog = backlog, .put = put, .end = end};

/* ---- subscribing --------------------------------------------------------- */

static int is_listed(const char *list, const char *name)
{
    const char *item;
    size_t len;

    while ((len = vt_item_next(&list, &item)) > 0) {
        if (len == strlen(name) && memcmp(item, name, len) == 0) {
            return 1;
        }
    }
    return 0;
}

static struct outlet *outlet_of(struct vt_feed *feed,
                                const struct vt_api_chain *chain)
{
    struct outlet *outlet;

    for (uint32_t i = 0; i < feed->outlet_count; i++) {
        if (vt_hash_eq(&feed->outlets[i]->id, &chain->id)) {
            return feed->outlets[i];
        }
    }
    outlet =
        feed->outlet_count == VT_CHAINS_MAX ? NULL : vt_alloc(sizeof *outlet);
    if (outlet != NULL) {
        outlet->feed = feed;
        outlet->id = chain->id;
        (void)snprintf(outlet->name, sizeof outlet->name, "%s", chain->name);
        vt_list_init(&outlet->given);
        feed->outlets[feed->outlet_count++] = outlet;
    }
    return outlet;
}

static vt_status give_start(struct outlet *outlet, struct vt_api_chain *chain)
{
    struct vt_buf data = VT_BUF_INIT(VT_SHOW_EVENT_MAX);
    struct vt_event_text event = {.name = "start", .id = ""};
    vt_status status;

    vt_indexed_start(chain, outlet->feed->wish.from.height, &data);
    event.data = vt_buf_view(&data);
    status = data.failed == VT_OK ? give(outlet, &event) : data.failed;
    vt_buf_fini(&data);
    return status;
}

/* Until then the API does not know the chain's heights. */
static int has_looked(struct vt_api_chain *chain)
{
    int result;

    (void)pthread_mutex_lock(&chain->lock);
    result = chain->snap.taken_ns != 0;
    (void)pthread_mutex_unlock(&chain->lock);
    return result;
}

static int follows(const struct vt_feed *feed, const struct vt_api_chain *chain)
{
    return feed->table != NULL && chain != NULL && chain->far == NULL &&
           (feed->chains[0] == '\0' || is_listed(feed->chains, chain->name));
}

/* A service subscribes only at a tick of the clock, and the node may stop
 * before that. After a failure, the subscription makes the cursor. */
static void add_cursor(const struct vt_feed *feed,
                       const struct vt_api_chain *chain)
{
    struct vt_cursors *cursors = feed->events->cursors;
    struct vt_cursor *unused;

    if (follows(feed, chain) && !is_index(feed) && cursors != NULL &&
        vt_cursors_find(cursors, &chain->id, feed->wish.cursor) == NULL) {
        (void)vt_cursors_add(cursors, &chain->id, feed->wish.cursor,
                             &(struct vt_place){chain->first_height, 0},
                             &unused);
    }
}

void vt_feeds_on_chain(struct vt_feeds *feeds, const struct vt_api_chain *chain)
{
    for (uint32_t i = 0; i < feeds->count; i++) {
        add_cursor(feeds->list[i], chain);
    }
}

static void subscribe(struct vt_feed *feed, struct vt_api_chain *chain)
{
    struct vt_wish wish = feed->wish;
    struct outlet *outlet;
    struct vt_sub *sub;
    struct vt_fork fork;

    if (!follows(feed, chain) || !has_looked(chain) ||
        vt_seen_chain_fork(chain, wish.wants, &fork)) {
        return;
    }
    outlet = outlet_of(feed, chain);
    if (outlet == NULL || outlet->chain != NULL ||
        (outlet->is_forked && !is_index(feed)) ||
        outlet->bytes >= VT_BACKLOG_LOW) {
        return;
    }
    if (is_index(feed) && give_start(outlet, chain) != VT_OK) {
        return;
    }
    if (!is_index(feed) && outlet->sub == NULL) {
        wish.from = (struct vt_place){chain->first_height, 0};
        wish.has_from = 1;
    }
    outlet->chain = chain;
    sub = vt_sub_new(feed->events, chain, &wish, &to_plugin, outlet);
    outlet->sub = sub;
    if (sub == NULL) {
        outlet->chain = NULL;
    } else {
        vt_sub_advance(sub);
    }
}

/* It waits for the plugin to take its backlog, so that "start" has room. */
static void apply_seek(struct vt_feed *feed)
{
    for (uint32_t i = 0; i < feed->outlet_count; i++) {
        struct outlet *outlet = feed->outlets[i];
        struct vt_api_chain *chain = outlet->chain;

        if (atomic_load(&feed->seek) == NO_SEEK ||
            outlet->bytes >= VT_BACKLOG_LOW) {
            return;
        }
        feed->wish.from.height = atomic_exchange(&feed->seek, NO_SEEK);
        outlet->taken_height = feed->wish.from.height;
        outlet->last_ignored = feed->count;
        if (chain != NULL) {
            vt_sub_free(outlet->sub);
            end(outlet);
            subscribe(feed, chain);
        }
    }
}

/* An index keeps its place in its own database, not in a cursor. Until it has
 * told that place, it may need every block. One of another history has no use
 * for the blocks after its place. One of ABI 1.1 cannot tell what it has
 * stored, so what it has taken must do. */
static uint64_t needed_by_index(const struct vt_feed *feed,
                                const struct vt_api_chain *chain)
{
    const uint64_t told = atomic_load(&feed->stored);

    for (uint32_t k = 0; k < feed->outlet_count; k++) {
        const struct outlet *outlet = feed->outlets[k];

        if (!vt_hash_eq(&outlet->id, &chain->id)) {
            continue;
        }
        if (outlet->is_forked) {
            return VT_HOLD_NONE;
        }
        return told != NOT_TOLD ? told : outlet->taken_height;
    }
    return is_listed(feed->chains, chain->name) ? 0 : VT_HOLD_NONE;
}

static uint64_t needed_by_indexes(const struct vt_feeds *feeds,
                                  const struct vt_api_chain *chain)
{
    uint64_t lowest = VT_HOLD_NONE;

    for (uint32_t i = 0; i < feeds->count; i++) {
        const struct vt_feed *feed = feeds->list[i];
        const uint64_t height =
            is_index(feed) ? needed_by_index(feed, chain) : VT_HOLD_NONE;

        lowest = height < lowest ? height : lowest;
    }
    return lowest;
}

static void hold_pruning(const struct vt_feeds *feeds)
{
    const struct vt_api_node *node = feeds->events->node;

    for (uint32_t k = 0; k < node->chain_count; k++) {
        const struct vt_api_chain *chain = node->chains[k];

        if (chain != NULL && chain->far == NULL) {
            (void)vt_chain_hold(chain->chain, VT_HOLD_INDEXES,
                                needed_by_indexes(feeds, chain));
            (void)vt_chain_hold(chain->chain, VT_HOLD_SUBSCRIBERS,
                                vt_events_needed(feeds->events, chain));
        }
    }
}

void vt_feeds_on_clock(struct vt_feeds *feeds)
{
    const struct vt_api_node *node = feeds->events->node;

    for (uint32_t k = 0; k < node->chain_count && feeds->on_chain != NULL;
         k++) {
        if (node->chains[k] != NULL && node->chains[k]->far == NULL) {
            feeds->on_chain(feeds->ctx, node->chains[k]->name);
        }
    }
    for (uint32_t i = 0; i < feeds->count; i++) {
        struct vt_feed *feed = feeds->list[i];

        on_taken(feed);
        for (uint32_t k = 0; k < feed->outlet_count; k++) {
            watch(feed->outlets[k]);
        }
        for (uint32_t k = 0; k < node->chain_count; k++) {
            subscribe(feed, node->chains[k]);
        }
    }
    publish_failures(feeds);
    hold_pruning(feeds);
}

/* ---- life ---------------------------------------------------------------- */

vt_status vt_feed_args_check(const struct vt_feed_args *args,
                             struct vt_err *err)
{
    if (!vt_cursor_name_ok(args->name) || strlen(args->name) > 40) {
        return vt_err_set(err, VT_E_INVALID,
                          "service '%.60s': a name is 1..40 of A-Z a-z 0-9 . _ "
                          "-",
                          args->name);
    }
    if (vt_wish_types(args->events) == 0) {
        return vt_err_set(err, VT_E_INVALID,
                          "service '%s': events '%.60s': they are some "
                          "of " VT_EVENT_TYPES,
                          args->name, args->events);
    }
    if ((args->is_index || args->has_endpoints) &&
        strpbrk(args->chains, ", ") != NULL) {
        return vt_err_set(
            err, VT_E_INVALID,
            "service '%s': chains: %s one chain; add "
            "a service for each, or write " VT_EACH_CHAIN " for all",
            args->name,
            args->is_index ? "an index holds" : "its methods and routes serve");
    }
    if (!args->is_index && !args->has_endpoints &&
        strcmp(args->chains, VT_EACH_CHAIN) == 0) {
        return vt_err_set(
            err, VT_E_INVALID,
            "service '%s': chains: only an index takes " VT_EACH_CHAIN
            "; leave it empty for all",
            args->name);
    }
    return strlen(args->chains) < CHAINS_LEN
               ? VT_OK
               : vt_err_set(err, VT_E_INVALID,
                            "service '%s': chains: more than %u characters",
                            args->name, CHAINS_LEN - 1);
}

static void make_door(struct vt_feed *feed)
{
    const char *dir = feed->events->node->args.config->data_dir;

    if (dir != NULL) {
        (void)snprintf(feed->path, sizeof feed->path, "%.4096s/%s", dir,
                       feed->name);
    }
    feed->door = (struct vt_sv_feed){.size = VT_UPTO(struct vt_sv_feed, stored),
                                     .taken = take,
                                     .report = report,
                                     .seek = seek,
                                     .path = feed->path,
                                     .forked = forked,
                                     .stored = stored};
    atomic_init(&feed->seek, NO_SEEK);
    atomic_init(&feed->stored, NOT_TOLD);
    (void)pthread_mutex_init(&feed->lock, NULL);
}

vt_status vt_feed_new(struct vt_feeds *feeds, const struct vt_feed_args *args,
                      struct vt_feed **out, struct vt_err *err)
{
    struct vt_feed *feed;
    vt_status status = vt_feed_args_check(args, err);

    if (status != VT_OK) {
        return status;
    }
    if (feeds->count == VT_FEEDS_MAX) {
        return vt_err_set(err, VT_E_LIMIT, "more than %u services",
                          VT_FEEDS_MAX);
    }
    feed = vt_alloc(sizeof *feed);
    if (feed == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a service");
    }
    feed->events = feeds->events;
    feed->is_of_group = args->is_of_group;
    (void)snprintf(feed->name, sizeof feed->name, "%s%s%s", args->name,
                   args->is_of_group ? "-" : "",
                   args->is_of_group ? args->chains : "");
    make_door(feed);
    feed->wish.wants_proof = args->wants_proof;
    if (args->is_index) {
        feed->wish.wants = VT_WANT_INDEX | VT_WANT_FINAL | VT_WANT_TRANSACTION |
                           VT_WANT_TIMER |
                           (args->indexes_postings ? VT_WANT_POSTING : 0u);
        feed->wish.has_from = 1;
    } else {
        feed->wish.wants = vt_wish_types(args->events);
        feed->wish.filters_accounts = args->filters_accounts;
        (void)snprintf(feed->wish.cursor, sizeof feed->wish.cursor,
                       "service.%s", args->name);
    }
    (void)snprintf(feed->chains, sizeof feed->chains, "%s", args->chains);
    feeds->list[feeds->count++] = feed;
    *out = feed;
    return VT_OK;
}

const char *vt_feed_name(const struct vt_feed *feed)
{
    return feed->name;
}

const struct vt_sv_feed *vt_feed_door(struct vt_feed *feed)
{
    return &feed->door;
}

void vt_feed_begin(struct vt_feed *feed, const struct vt_service *table,
                   struct vt_sv *sv)
{
    const struct vt_api_node *node = feed->events->node;

    feed->sv = sv;
    feed->table = table->put == NULL ? NULL : table;
    for (uint32_t k = 0; k < node->chain_count; k++) {
        add_cursor(feed, node->chains[k]);
    }
}

static void outlet_free(struct outlet *outlet)
{
    while (!vt_list_empty(&outlet->given)) {
        drop_first(outlet);
    }
    vt_free(outlet);
}

void vt_feed_free(struct vt_feed *feed)
{
    if (feed == NULL) {
        return;
    }
    for (uint32_t i = 0; i < feed->outlet_count; i++) {
        outlet_free(feed->outlets[i]);
    }
    (void)pthread_mutex_destroy(&feed->lock);
    vt_free(feed);
}
