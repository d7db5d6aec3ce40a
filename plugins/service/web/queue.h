/* SPDX-License-Identifier: Apache-2.0
 *
 * queue.h - a thread for work that may block, such as a database's, so that the
 * server's loop never waits. Jobs run one at a time, in order.
 *
 * Thread: the server's, but for `work`.
 */
#ifndef WEB_QUEUE_H
#define WEB_QUEUE_H

#include <event2/event.h>

/* The owner of a queue must not have more jobs in it. */
#define WEB_JOBS_MAX 64u

struct web_queue;

struct web_queue_args {
    struct event_base *base;
    void (*work)(void *job);   /* on the queue's thread */
    void (*finish)(void *job); /* afterwards, on the loop */
};

/* Returns NULL if there is no memory or no descriptor. */
struct web_queue *web_queue_new(const struct web_queue_args *args);
/* Borrows the job until `finish`. The first one starts the thread, with the
 * caller's signal mask. Returns 0 if that fails. */
int web_queue_put(struct web_queue *queue, void *job);
/* Finishes the jobs that wait. NULL is fine. */
void web_queue_free(struct web_queue *queue);

#endif
