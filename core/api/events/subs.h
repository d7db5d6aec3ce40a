/* SPDX-License-Identifier: Apache-2.0
 *
 * subs.h - one subscriber of a chain's events, and the list of all.
 * Private to core/api; thread: loop.
 */
#ifndef VT_API_EVENTS_SUBS_H
#define VT_API_EVENTS_SUBS_H

#include "api/chains.h"
#include "api/cursors.h"
#include "api/events/wish.h"
#include "ledger/posting.h"
#include "net/forks.h"

#define VT_BACKLOG_MAX 524288u /* bytes a subscriber may be behind */
#define VT_BACKLOG_LOW 65536u  /* more is read and made below this */
/* transactions whose receipts are read at once */
#define VT_TOLD_WINDOW 1000u
#define VT_HOLD_INDEXES "indexes"
#define VT_TOO_SLOW "too slow: reconnect with Last-Event-ID to continue"

struct vt_events {
    struct vt_api_node *node;
    struct vt_cursors *cursors;  /* NULL until the API starts */
    struct vt_list subs, asleep; /* see watch.h */
    uint32_t count, ticks;
    struct event *kick; /* somebody has taken all it was sent */
    struct {
        struct event *over; /* pending until the loop has polled again */
        uint64_t end_ns, used_at_ns;
        bool was_too_short;
    } slice; /* of the loop's time; see vt_sub_has_time */
    uint32_t metric_count, metric_evicted, metric_reads;

    pthread_mutex_t lock; /* of the three below */
    struct vt_list feed;
    uint32_t feed_count;
    int is_told;
};

/* A block, and what became of the transactions from `first` to before `end`. */
struct vt_told {
    struct vt_block *block;
    struct vt_buf seal; /* for proofs */
    uint32_t first, end;
    struct vt_receipt receipts[VT_TOLD_WINDOW];
    struct vt_buf runs;               /* of contracts, one after the other */
    uint32_t run_end[VT_TOLD_WINDOW]; /* where each ends in it */
    struct vt_buf balances;           /* for an index, with the last window */
    struct vt_view balances_unsent;
    struct vt_buf timers; /* their results, also with the last window */
    struct vt_view timers_unsent;
    uint32_t timers_taken;
    int has_postings;       /* this window or an earlier one has read them */
    struct vt_buf postings; /* until the subscriber takes them over */
    struct vt_told *later;  /* what follows, if it was read ahead; owned */
};

/* An event: data is JSON in one line. */
struct vt_event_text {
    const char *name, *id;
    struct vt_view data;
};

/* Who takes a subscriber's events: a client over HTTP, or a plugin. */
struct vt_taker {
    size_t (*backlog)(void *ctx); /* bytes not taken yet */
    vt_status (*put)(void *ctx, const struct vt_event_text *event);
    void (*end)(void *ctx);       /* nothing more comes; ctx is gone */
    int (*is_allowed)(void *ctx); /* may it still subscribe? NULL: always */
    void (*heartbeat)(void *ctx); /* may be NULL */
    /* May be NULL. The position is good, or will take long to check. Returns 1
     * if the subscriber is still there. */
    int (*begin)(void *ctx);
    bool is_paced; /* It may take events as fast as the loop can make them. */
    /* May be NULL. It then gets what was read, instead of events. */
    void (*sift)(void *ctx, const struct vt_told *told);
};

struct vt_sub {
    struct vt_list list;
    struct vt_events *events;
    struct vt_api_chain *chain;
    const struct vt_taker *taker;
    void *ctx;
    uint32_t wants; /* VT_WANT_ bits */
    int wants_proof;
    int filters_accounts;
    struct vt_contract_filter contracts;
    int wants_calls; /* see struct vt_wish */
    int has_begun;
    int has_caught_up; /* with the chain, at some tick of the clock */
    uint32_t ticks;    /* of the clock since it subscribed */
    /* While it is being evicted: the reason, and perhaps one of these two. */
    const char *eviction;
    const struct vt_fork *fork;
    int lacks_block;
    /* The block that its client named, the newest one that it has entered, and
     * the one that it had entered at `sent`. */
    struct vt_seen claim, seen, sent_seen;
    int must_ack;  /* its cursor moves to `next` once the claim is checked */
    int is_in_gap; /* its next block must come from the history */
    int skips_postings;     /* nobody had them for one of its blocks */
    struct vt_place next;   /* the first it has not got */
    struct vt_place sent;   /* behind the last event it was sent */
    struct vt_hop *reading; /* on its way to the chain's thread and back */
    struct vt_told *told;   /* a block of which it gets event after event */
    struct vt_buf postings; /* all of that block, for all its windows */
    /* Those that no transaction or timer has shown yet, and those that have not
     * been an event yet. */
    struct vt_posting_reader unshown, unsent;
    size_t missed;    /* bytes of live events since it took one of the past */
    uint64_t finding; /* the number of the last one that it got */
    struct vt_cursor *cursor; /* NULL: it remembers by itself */
    struct vt_viewer viewer;
    struct vt_watch *watch; /* NULL: it reads every block */
    struct vt_list in_watch;
    uint64_t quiet_from; /* The watch has found nothing for it from there on. */
    bool is_asleep;
    bool was_served; /* so it goes behind the others */
};

/* Counts and starts the subscriber, whose events, chain, taker, ctx and wish
 * are set: at its cursor, where the wish says, or with the next block. NULL: no
 * memory, or too many cursors; ctx is still the caller's. */
struct vt_sub *vt_sub_new(struct vt_events *events, struct vt_api_chain *chain,
                          const struct vt_wish *wish,
                          const struct vt_taker *taker, void *ctx);
void vt_sub_free(struct vt_sub *sub);
/* Ends it with words about why, which go into JSON as they are. */
void vt_sub_evict(struct vt_sub *sub, const char *why);
/* Ends it because nobody has its next block. */
void vt_sub_evict_pruned(struct vt_sub *sub);
void vt_sub_evict_forked(struct vt_sub *sub, const struct vt_fork *fork);
/* The block of an event that it is being sent; unknown if there is none. */
struct vt_seen vt_sub_block_of(const struct vt_sub *sub, const char *id);
/* The lowest height that a subscriber or a cursor of the chain still needs and
 * can get, or VT_HOLD_NONE. */
uint64_t vt_events_needed(struct vt_events *events,
                          const struct vt_api_chain *chain);
/* Whether it may be sent another event before the loop looks at its sockets.
 * Otherwise it is advanced after that. */
bool vt_sub_has_time(struct vt_sub *sub);
/* Returns 1 when the subscriber is still there. */
int vt_sub_send(struct vt_sub *sub, const struct vt_event_text *event,
                const struct vt_place *behind);
int vt_sub_send_halted(struct vt_sub *sub, struct vt_view data);
/* Sends the active findings that it has not got yet. */
void vt_sub_send_findings(struct vt_sub *sub);
/* Evicts a subscriber that has lost its right. Returns 1 if it is still there.
 */
int vt_sub_keep_if_allowed(struct vt_sub *sub);
void vt_told_free(struct vt_told *told);
/* Its cursor's subscriber acknowledges all before this place. `seen` is a block
 * that the node has read, or unknown. Returns VT_OK, VT_E_IO. */
vt_status vt_events_ack(struct vt_events *events, struct vt_cursor *cursor,
                        const struct vt_place *at, const struct vt_seen *seen);
/* Ends the subscriber, if there is one, puts the cursor before the block of
 * this height, and marks it as sought. Returns VT_OK, VT_E_IO. */
vt_status vt_events_seek(struct vt_events *events, struct vt_cursor *cursor,
                         uint64_t height);
/* Ends the subscriber, if there is one, and removes the cursor. Returns VT_OK,
 * VT_E_IO. */
vt_status vt_events_forget(struct vt_events *events, struct vt_cursor *cursor);
/* Whether a subscriber is connected under this cursor. */
int vt_events_is_followed(struct vt_events *events,
                          const struct vt_cursor *cursor);
/* The taker has room again. Thread: loop, also from inside of put. */
void vt_events_kick(struct vt_events *events);
uint64_t vt_events_newest(struct vt_api_chain *chain);

#endif
