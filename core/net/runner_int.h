/* SPDX-License-Identifier: Apache-2.0
 *
 * runner_int.h - the runner's inside, shared by its files. Private to core/net.
 */
#ifndef VT_NET_RUNNER_INT_H
#define VT_NET_RUNNER_INT_H

#include "base/queue.h"
#include "ledger/speculate.h"
#include "net/budget.h"
#include "net/inbox.h"
#include "net/miner.h"
#include "net/runner.h"

#include <semaphore.h>
#include <stdatomic.h>

#define VT_STORE_JOBS_MAX 1024u

/* A job on its way: from run() to its done(). */
struct vt_item_job {
    struct vt_item item;
    struct vt_runner *runner;
    struct vt_job *job;
    int is_here; /* its fn runs on the chain's thread, when it is taken */
};

struct vt_runner {
    struct vt_world world; /* first: a world is a runner */
    char name[33];
    char save_dir[4096]; /* "" = nowhere */
    struct vt_pool *pool;
    struct vt_links *links;
    void (*on_event)(void *ctx, const struct vt_chain_event *event);
    void *ctx;
    struct vt_chain *chain;
    uint32_t miners;        /* threads */
    struct vt_miner *miner; /* made with the first search */
    struct vt_speculator speculator;
    struct vt_inbox inbox;
    struct vt_pool *store;  /* the lane whose jobs run one after the other */
    struct vt_pool *signer; /* made for the first job of its lane */
    /* In place of `store` for a chain that gives way, whose `thread` is
     * inbox.task. */
    struct vt_task *store_task;
    struct vt_queue *store_jobs;
    struct vt_item stop_item;
    pthread_t thread;
    int started; /* the thread is to be joined */
    int gives_way;
    _Atomic uint32_t touching; /* workers that still have the inbox in hand */

    _Atomic uint64_t spent_ns;   /* processor time not booked in cpu yet */
    _Atomic uint64_t weighed_ns; /* and in share */
    _Atomic int is_greedy;       /* it had more than its share */

    _Atomic uint64_t active_ns; /* when more than a look last happened */
    uint64_t look_offset_ns;    /* spreads the looks at idle chains */

    /* start hands over its result, and a task tells of its end */
    sem_t start_done;
    vt_status start_status;
    struct vt_err start_err;

    /* the chain's thread only */
    uint64_t wake_ns;
    uint64_t unsent_since_ns; /* 0 = nothing queued since the last flush */
    uint64_t booked_cpu_ns;
    struct vt_budget cpu;
    struct vt_budget share; /* of one that gives way */
    uint32_t jobs_out;
    struct vt_item *spare_jobs; /* of struct vt_item_job, to use again */
    int has_begun, has_ended, was_active;
    int stopping, stopped;

    uint32_t cpu_metric[VT_STAGE_COUNT];
    uint32_t adopted_metric, discarded_metric;
};

extern const struct vt_world_ops vt_runner_world_ops;

/* runner_jobs.c */
vt_status vt_runner_run_job(struct vt_runner *runner, enum vt_lane lane,
                            struct vt_job *job);
/* The function of store_task. */
uint64_t vt_runner_run_store_jobs(void *arg);
/* Lets up to so many workers run the contract calls of one block. */
void vt_runner_lend_threads(struct vt_runner *runner, uint32_t threads);
/* On the chain's thread: a job came back. */
void vt_runner_job_done(struct vt_runner *runner, struct vt_item_job *item);

/* runner_save.c */
void vt_runner_save(const struct vt_runner *runner, const char *name,
                    struct vt_view bytes, char where[256]);

/* Processor time of any of its threads. */
void vt_runner_spend(struct vt_runner *runner, uint64_t ns);
/* What the chain's thread did since the last call was this. */
void vt_runner_book(struct vt_runner *runner, enum vt_stage stage);

/* For links: frames of the runner's chain, as for vt_inbox_put_frames, and
 * peers that came or went. Thread: any. */
void vt_runner_frames(struct vt_runner *runner, struct vt_item *list);
void vt_runner_peer(struct vt_runner *runner, uint32_t peer, int up);

/* route.c: `link` of chain/world.h. Thread: any. */
enum vt_link vt_route_link(struct vt_links *links,
                           const struct vt_hash *chain_id, const char *name);
/* The greeting's mark for the newest rule version that a node can run. */
#define VT_RULES_MARK "+rules"
/* As vt_world_ops.rules_of. Thread: any. */
uint32_t vt_route_rules(struct vt_links *links, const struct vt_hash *chain_id,
                        const char *name);

#endif
