/* SPDX-License-Identifier: Apache-2.0
 *
 * chains.h - what the API knows of the node and its chains. What a chain's
 * thread and the loop share is under the lock of struct vt_api_chain.
 * Thread: loop, unless said otherwise.
 */
#ifndef VT_API_CHAINS_H
#define VT_API_CHAINS_H

#include "api/far.h"
#include "api/hop.h"
#include "api/host.h"
#include "base/map.h"
#include "ledger/module.h"
#include "modules/bank/bank.h"

#include <stdatomic.h>

#define VT_API_WAITERS_MAX 4096u /* submitters waiting for final, per chain */
#define VT_API_ASSETS_MAX 4096u  /* that one account.get looks for */
#define VT_API_REFRESH_MS 1000u  /* each chain is looked at */
#define VT_API_SILENT_MS 10000u  /* without a look it is not ready */
/* Sender and nonce: of all transactions with the same one becomes final. */
#define VT_API_PLACE_LEN (VT_ADDRESS_LEN + 8u)

#define VT_API_MARKS 1024U

/* The kinds of calls for which callers take turns. */
enum vt_api_queue {
    VT_QUEUE_BLOCKS,
    VT_QUEUE_ARCHIVED_BLOCKS,
    VT_QUEUE_CONTRACTS,
    VT_QUEUE_ETHEREUM,
    VT_QUEUE_TRACES,
    VT_QUEUE_PAST_STATES,
    VT_QUEUE_COUNT
};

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
    struct vt_api_node *node;
    char name[33];
    struct vt_hop_route route;
    struct vt_chain *chain;
    struct vt_monitor *monitor; /* NULL in a light node */
    struct vt_archive *archive; /* NULL: this node keeps none */
    const struct vt_far *far;   /* not NULL: in place of the chain */
    void *far_ctx;
    _Atomic int far_is_open;       /* its channel policy, as last reported */
    uint64_t revocations_imported; /* see auth.c */
    const struct vt_rules *_Atomic rules; /* of the epoch last seen */
    const struct vt_rules *genesis_rules;
    const struct vt_chain_config *config;
    struct vt_hash id;
    struct vt_turns queues[VT_QUEUE_COUNT];
    uint32_t replays;
    uint32_t is_refreshing; /* a look is under way */
    uint64_t look_turn;     /* see vt_runner_is_look_due */
    int is_attached;        /* the assets that accounts hold are known */
    struct {
        uint64_t height;
        int64_t time_ms;
    } marks[VT_API_MARKS]; /* a ring; see identify.c */
    uint64_t mark_count;
    _Atomic uint32_t subscribers;
    struct {
        struct vt_hop *checking;
        uint64_t held_at;
        uint32_t held_ticks, ahead_ticks;
    } readers;             /* see events/seen.c */
    uint64_t first_height; /* the first block that is new to the API */
    void *modules[VT_LEDGER_MODULES_MAX]; /* see struct vt_module_follower */

    pthread_mutex_t lock;  /* of all below */
    char far_trouble[256]; /* why nobody says anything about it; "" */
    struct vt_snap snap;
    struct vt_map *waiters;   /* see waiters.h */
    uint32_t final_waiters;   /* of them final, for the block above */
    uint64_t first_expiry_ms; /* no waiting request expires earlier */
    int is_closed;            /* takes no more waiters */
    /* The assets besides the native two that an account may hold. */
    struct vt_map *assets_known; /* in the order in which they were found */
    struct vt_buf asset_ids;     /* the same; in ascending order if is_sorted */
    int is_sorted;
};

/* What the API knows of its node. */
struct vt_api_node {
    struct vt_api_args args;
    int is_exposed; /* no caller is trusted for where it connects from */
    uint64_t started_ns;
    int64_t started_ms;
    struct vt_hops hops;
    uint32_t submit_batches; /* under way */

    /* Changed by the loop's thread alone, with lock held for the others. */
    pthread_mutex_t lock;
    struct vt_api_chain *chains[VT_CHAINS_MAX];
    uint32_t chain_count;
};

/* All of a chain but what it is about; VT_E_LIMIT, VT_E_STATE, VT_E_NOMEM as
 * vt_api_add_chain. */
vt_status vt_api_chain_new(struct vt_api_node *node, const char *name,
                           struct vt_api_chain **out);
/* Clients see it from here on. */
void vt_api_chain_add(struct vt_api_node *node, struct vt_api_chain *chain);
/* Clients no longer see it; the caller frees it. NULL if it is unknown. */
struct vt_api_chain *vt_api_chain_take(struct vt_api_node *node,
                                       const struct vt_chain *chain);
struct vt_api_chain *vt_api_chain_find(struct vt_api_node *node,
                                       const char *name);
/* A copy with its own references. */
void vt_api_snap(struct vt_api_chain *chain, struct vt_snap *out);
/* Returns a reader of the last seen state of the chain with this id, or NULL if
 * the node does not run it. Thread: any. */
struct vt_state *vt_api_state_of(struct vt_api_node *node,
                                 const struct vt_hash *id);
void vt_api_snap_fini(struct vt_snap *snap);
struct vt_schemes;
/* Adds the signature schemes that the chain lists now and `schemes` lacks. */
void vt_api_add_schemes(struct vt_api_chain *chain, struct vt_schemes *schemes);
/* Reads only that flag of the last recorded status. Thread: any. */
int vt_api_is_halted(struct vt_api_chain *chain);
/* Looks at the chain. Thread: the chain's. */
void vt_api_look(struct vt_api_chain *chain,
                 const struct vt_chain_event *event);
/* Returns as policy in struct vt_far. Thread: pool. */
vt_status vt_api_refresh_policy(struct vt_api_chain *chain);
/* Asks every chain to be looked at, an idle subchain only when it is due. */
void vt_api_refresh(struct vt_api_node *node);
/* "" when the chain can serve, else why not. */
void vt_api_chain_trouble(struct vt_api_chain *chain, char out[320]);
/* "" when the node is ready, else why not. */
void vt_api_trouble(struct vt_api_node *node, char out[400]);
/* Replaces `name` with the next chain that the node should run but could not
 * open. Begin with an empty name. Returns 0 after the last one. */
int vt_api_next_closed(struct vt_api_node *node, char name[33]);
/* Symbol and decimals of an asset; 0 when there is none of that id. */
int vt_api_asset(struct vt_api_chain *chain, const struct vt_state *state,
                 const struct vt_hash *id, struct vt_asset *out);
/* Copy up to VT_API_ASSETS_MAX ids of assets and return their number: those
 * found first, or the lowest above `after` in ascending order. */
size_t vt_api_first_assets(struct vt_api_chain *chain, struct vt_hash *out);
size_t vt_api_assets_after(struct vt_api_chain *chain,
                           const struct vt_hash *after, struct vt_hash *out);
void vt_api_chain_free(struct vt_api_chain *chain);
/* A final block and the shorter form of what makes it final.
 * Returns as vt_chain_block. Thread: chain. */
vt_status vt_api_read_sealed(struct vt_chain *chain, uint64_t height,
                             struct vt_block **block, struct vt_buf *seal);

#endif
