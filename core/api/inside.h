/* SPDX-License-Identifier: Apache-2.0
 *
 * inside.h - the inside of struct vt_api and what its files call each other
 * by. Private to core/api. Thread: loop, unless said otherwise.
 *
 * What a chain's thread and the loop share is under the lock of struct
 * vt_api_chain; a question travels to the chain's thread and back as a struct
 * vt_hop and belongs to one side at a time.
 */
#ifndef VT_API_INSIDE_H
#define VT_API_INSIDE_H

#include "api/api.h"
#include "api/auth.h"
#include "api/codes.h"
#include "api/cursors.h"
#include "api/far.h"
#include "api/http.h"
#include "api/params.h"
#include "base/heap.h"
#include "base/list.h"
#include "base/map.h"
#include "json/json.h"
#include "modules/bank/bank.h"

#include <pthread.h>
#include <stdatomic.h>

#define VT_API_BATCH_MAX 64u       /* calls in one request */
#define VT_API_VALUES_MAX 8192u    /* JSON values in one request */
#define VT_API_ID_MAX 128u         /* bytes of a call's id */
#define VT_API_ANSWER_MAX 8388608u /* bytes of the answer to a request */
#define VT_API_HOPS_MAX 4096u      /* questions under way to chains */
#define VT_API_WAITERS_MAX 4096u   /* submitters waiting for final, per chain */
#define VT_API_BLOCK_READS_MAX 8u  /* blocks being read, per chain */
#define VT_API_REPLAYS_MAX 4u      /* and for subscribers */
#define VT_API_ASSETS_MAX 4096u    /* assets account.get looks for */
#define VT_API_CALL_MS 10000u      /* for a chain to answer */
#define VT_API_REFRESH_MS 1000u    /* each chain is looked at */
#define VT_API_SILENT_MS 10000u    /* without a look it is not ready */
#define VT_API_IDS_MAX 10000u /* transactions of block.get, as ids */
#define VT_API_TXS_MAX 1000u  /* and decoded */

/* ---- chains: chains.c ---------------------------------------------------- */

/* What was last seen of a chain. */
struct vt_snap {
    struct vt_chain_status status;
    uint64_t taken_ns;      /* 0: nothing was seen yet */
    struct vt_state *state; /* after status.executed_height */
    /* The newest state that a header proves, and that header's block; may be
     * NULL, see vt_chain_proven. */
    struct vt_state *below;
    struct vt_block *tip;
};

struct vt_api_chain {
    struct vt_api *api;
    char name[33];
    struct vt_runner *runner;
    struct vt_chain *chain;
    const struct vt_far *far; /* not NULL: in place of the two above */
    void *far_ctx;
    struct vt_pool *far_pool;
    _Atomic int far_is_open;       /* its channel policy, as last reported */
    uint64_t revocations_imported; /* see auth.c */
    const struct vt_rules *rules;
    const struct vt_chain_config *config;
    struct vt_hash id;
    uint32_t block_reads, replays;
    int is_refreshing; /* a look is under way */
    /* supply of the gas asset at one moment of the chain's time */
    struct vt_amount gas_supply;
    int64_t gas_time_ms;
    int is_attached; /* the two above are known */
    _Atomic uint32_t subscribers;

    pthread_mutex_t lock;  /* of all below */
    char far_trouble[256]; /* why nobody says anything about it; "" */
    struct vt_snap snap;
    struct vt_map *waiters; /* see waiters.h */
    uint32_t final_waiters; /* of them final, for the block above */
    int is_closed;          /* takes no more waiters */
    struct vt_map *assets_known;
    struct vt_hash *assets; /* other than the native two, some are held */
    size_t asset_count;
};

/* All of a chain but what it is about; VT_E_LIMIT, VT_E_STATE, VT_E_NOMEM as
 * vt_api_add_chain. */
vt_status vt_api_chain_new(struct vt_api *api, const char *name,
                           struct vt_api_chain **out);
/* Clients see it from here on. */
void vt_api_chain_add(struct vt_api *api, struct vt_api_chain *chain);
struct vt_api_chain *vt_api_chain_find(struct vt_api *api, const char *name);
/* A copy with its own references. */
void vt_api_snap(struct vt_api_chain *chain, struct vt_snap *out);
void vt_api_snap_fini(struct vt_snap *snap);
/* Looks at the chain. Thread: the chain's. */
void vt_api_look(struct vt_api_chain *chain,
                 const struct vt_chain_event *event);
/* The same of one that is far. Thread: its pool. */
void vt_api_look_far(struct vt_api_chain *chain);
/* Asks every chain to be looked at. */
void vt_api_refresh(struct vt_api *api);
/* "" when the chain can serve, else why not. */
void vt_api_chain_trouble(struct vt_api_chain *chain, char out[320]);
/* "" when the node is ready, else why not. */
void vt_api_trouble(struct vt_api *api, char out[400]);
/* Symbol and decimals of an asset; 0 when there is none of that id. */
int vt_api_asset(struct vt_api_chain *chain, const struct vt_state *state,
                 const struct vt_hash *id, struct vt_asset *out);
/* hrp of the chain's addresses. */
const char *vt_api_hrp(const struct vt_api_chain *chain);
void vt_api_chain_free(struct vt_api_chain *chain);

/* ---- questions: hop.c ---------------------------------------------------- */

struct vt_call;

struct vt_hop {
    struct vt_list list;
    struct vt_api_chain *chain;
    struct vt_call *call; /* who waits; NULL: nobody, or not any more */
    int is_call;          /* tell only while call is there */
    /* On the chain's thread. Returns 1 when the answer is there, 0 when
     * vt_hop_return comes later. */
    int (*ask)(struct vt_hop *hop);
    /* Back on the loop, not when the API is stopping. May be NULL. */
    void (*tell)(struct vt_hop *hop);
    /* The last one called. Thread: loop, or where vt_api_free is. */
    void (*free)(struct vt_hop *hop);
    /* May be NULL. Returns 1 when the hop was taken back from where it waits:
     * it will not return. */
    int (*take_back)(struct vt_hop *hop);
};

/* Returns VT_OK: the hop is on its way and comes back; VT_E_LIMIT: it is still
 * the caller's. */
vt_status vt_hop_send(struct vt_hop *hop);
/* Thread: any. */
void vt_hop_return(struct vt_hop *hop);
/* Nobody waits for it any more. */
void vt_hop_forget(struct vt_hop *hop);
/* Frees what came back. */
void vt_hops_drain(struct vt_api *api);

/* ---- calls: rpc.c -------------------------------------------------------- */

/* A request under way. */
struct vt_batch {
    struct vt_list list; /* of the API */
    struct vt_api *api;
    struct vt_http_call *http;
    struct vt_caller caller;
    struct vt_list calls; /* open ones */
    uint32_t calls_begun;
    int is_array;
    int is_reading; /* more calls may come */
    struct vt_buf out;
};

/* Answers the request when nothing of it is open any more. */
void vt_batch_finish(struct vt_batch *batch);

struct vt_call {
    struct vt_list list; /* of the batch */
    struct vt_batch *batch;
    struct vt_api *api;
    struct vt_json *id; /* NULL: a notification */
    struct vt_hop *hop; /* under way for it */
    struct vt_heap_item deadline;
    int has_stages; /* a tx.submit: when time is over it tells how far it is */
};
/* Is it a tx.submit that the mempool took? How far it came, what for it waits.
 */
int vt_call_is_received(const struct vt_call *call, const char **out_stage,
                        const char **out_wanted);

/* Send a hop on behalf of a call and wait at most timeout_ms. The hop is taken
 * over in any case; when it cannot be sent the call is answered. */
void vt_call_send(struct vt_call *call, struct vt_hop *hop,
                  struct vt_api_chain *chain, uint32_t timeout_ms);
/* Each ends the call. result: open an object or array named "result", fill and
 * close it in between. */
void vt_call_begin(struct vt_call *call, struct vt_json_maker *m);
void vt_call_end(struct vt_call *call, struct vt_json_maker *m);
void vt_call_fail(struct vt_call *call, enum vt_rpc_code code, const char *fmt,
                  ...) __attribute__((format(printf, 3, 4)));
/* An error with data: put members between, then vt_call_end. */
void vt_call_begin_fail(struct vt_call *call, struct vt_json_maker *m,
                        enum vt_rpc_code code, const char *message);
void vt_call_end_fail(struct vt_call *call, struct vt_json_maker *m);

/* Fails the call for one parameter, or with an empty name for all. */
void vt_call_fail_param(struct vt_call *call, const char *name,
                        const char *allowed, const char *message);
/* Fails the call for a chain that is unknown or hidden from the caller. */
void vt_call_fail_no_chain(struct vt_call *call, const char *name);
/* Returns 1 if the caller has a right on a chain; otherwise fails the call. */
int vt_call_require(struct vt_call *call, uint32_t right, const char *chain);

vt_status vt_rpc_metrics(struct vt_api *api);
void vt_rpc_on_call(struct vt_api *api, const struct vt_caller *caller,
                    struct vt_http_call *http);
/* Answers everything that is open. */
void vt_rpc_stop(struct vt_api *api);
void vt_rpc_on_clock(struct vt_api *api);

/* The call is about a chain that is far: far.c. */
void vt_rpc_far(struct vt_call *call, const struct vt_args *args);

/* rpc_proof.c: a final block and the shorter form of what makes it final.
 * Returns as vt_chain_block. Thread: chain. */
vt_status vt_api_read_sealed(struct vt_chain *chain, uint64_t height,
                             struct vt_block **block, struct vt_buf *seal);

/* waiters.c: submitters of what this event makes final, or of a chain that is
 * halted now. Thread: the chain's. */
void vt_api_waiters_on_event(struct vt_api_chain *chain,
                             const struct vt_chain_event *event);

/* ---- subscribers: events.c ----------------------------------------------- */

struct vt_events;

vt_status vt_events_new(struct vt_api *api, struct vt_events **out);
void vt_events_on_call(struct vt_events *events, const struct vt_caller *caller,
                       struct vt_http_call *http);
/* Thread: the chain's. */
void vt_events_on_event(struct vt_events *events, struct vt_api_chain *chain,
                        const struct vt_chain_event *event);
/* Every VT_API_REFRESH_MS. */
void vt_events_on_clock(struct vt_events *events);
/* The chain is gone: so are its subscribers. Its thread has ended. */
void vt_events_remove_chain(struct vt_events *events,
                            const struct vt_api_chain *chain);
/* Ends all streams. */
void vt_events_stop(struct vt_events *events);
void vt_events_free(struct vt_events *events);

/* ---- pages: pages.c ------------------------------------------------------ */

void vt_page_metrics(struct vt_api *api, const struct vt_caller *caller,
                     struct vt_http_call *http);
void vt_page_health(struct vt_api *api, const struct vt_caller *caller,
                    struct vt_http_call *http);
void vt_page_ready(struct vt_api *api, const struct vt_caller *caller,
                   struct vt_http_call *http);
void vt_page_index(struct vt_http_call *http, int status);

/* ---- the API ------------------------------------------------------------- */

/* A chain of the INI that the node does not run. */
struct vt_api_refused {
    char name[33];
    char why[248];
};

struct vt_api {
    struct vt_api_args args;
    struct vt_auth auth;
    struct vt_api_refused refused[VT_CHAINS_MAX]; /* set before the loop runs */
    size_t refused_count;
    struct vt_cursors *cursors;
    uint64_t started_ns;
    int64_t started_ms;
    struct vt_http *http;
    struct vt_events *events;
    struct vt_feed *feeds[VT_SERVICES_MAX]; /* see feeds.h */
    uint32_t feed_count;
    struct event *clock;    /* refresh */
    struct event *deadline; /* of calls */
    struct vt_heap deadlines;
    struct vt_list batches;
    size_t held_bytes; /* of answers in batches that are not complete */
    uint32_t hops_out;
    int is_stopping;
    uint32_t *metric_calls, metric_errors; /* one for each method */
    struct vt_json *openrpc; /* parsed at the first rpc.discover */

    /* Changed by the loop's thread alone, with lock held for the others. */
    struct vt_api_chain *chains[VT_CHAINS_MAX];
    uint32_t chain_count;

    pthread_mutex_t lock;    /* of the two below, too */
    struct vt_list returned; /* struct vt_hop */
    int is_told;             /* the loop will look */
};

#endif
