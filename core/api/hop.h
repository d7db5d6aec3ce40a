/* SPDX-License-Identifier: Apache-2.0
 *
 * hop.h - a job that goes from the loop to a chain's thread and back. It
 * belongs to one side at a time. Thread: loop, unless said otherwise.
 */
#ifndef VT_API_HOP_H
#define VT_API_HOP_H

#include "api/turns.h"
#include "base/list.h"
#include "net/links.h"

#include <pthread.h>

#define VT_API_HOPS_MAX 4096u /* questions under way to chains */

/* All jobs of one API. */
struct vt_hops {
    struct vt_loop *loop;
    uint32_t count; /* under way */
    uint32_t count_with_turns;
    int is_stopping;
    int is_in_burst;
    struct vt_runner *unwoken; /* It has jobs of that burst; may be NULL. */
    pthread_mutex_t lock;      /* of the two below */
    struct vt_list returned;   /* struct vt_hop */
    int is_told;               /* the loop will look */
};

/* Where the jobs of one chain run: on the pool if there is no runner. */
struct vt_hop_route {
    struct vt_hops *hops;
    struct vt_runner *runner;
    struct vt_pool *pool;
};

/* The first member of a job's struct, and aligned like one for the cast. */
struct vt_hop {
    /* On the chain's thread. Returns 1 when the answer is there, 0 when
     * vt_hop_return comes later. */
    _Alignas(uint64_t) int (*ask)(struct vt_hop *hop);
    /* Back on the loop, not when the API is stopping. May be NULL. */
    void (*tell)(struct vt_hop *hop);
    /* Called last, to free what the job owns. May be NULL. Thread: loop, or
     * where vt_api_free is. */
    void (*release)(struct vt_hop *hop);
    /* May be NULL. Returns 1 when the hop was taken back from where it waits:
     * it will not return. */
    int (*take_back)(struct vt_hop *hop);
    /* Both may be NULL. While the job is under way, *holder points to it and
     * *counter is one higher. */
    struct vt_hop **holder;
    uint32_t *counter;
    /* May be NULL. The job then waits there for the turn of turn.claimant. */
    struct vt_turns *turns;
    struct vt_turn turn;
    bool is_excess; /* Its caller has had its share, so it is refused. */
    /* For the callbacks; hop.c does not look at them. */
    struct vt_api_chain *chain;
    struct vt_call *call;

    struct vt_hop_route route;
    struct vt_list list;
};

/* Sends a copy of the `size` bytes of a job, which takes over what the job
 * owns. Returns VT_OK; VT_E_LIMIT or VT_E_NOMEM after releasing the job. */
vt_status vt_hop_send(const struct vt_hop_route *route, struct vt_hop *job,
                      size_t size);
/* The jobs that are sent between these two calls reach their chain together, so
 * that it checks their signatures as one batch. Both belong in one callback. */
void vt_hops_begin_burst(struct vt_hops *hops);
void vt_hops_end_burst(struct vt_hops *hops);
/* Thread: any. */
void vt_hop_return(struct vt_hop *hop);
/* Nobody waits for it any more: its holder becomes NULL. A job that has not had
 * its turn is freed. */
void vt_hop_forget(struct vt_hop *hop);
/* Frees what came back. */
void vt_hops_drain(struct vt_hops *hops);

#endif
