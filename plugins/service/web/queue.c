/* SPDX-License-Identifier: Apache-2.0
 *
 * queue.c - see queue.h. Two pipes carry pointers to jobs between the threads.
 * They never fill, because few jobs exist.
 */
#include "queue.h"

#include <fcntl.h>
#include <pthread.h>
#include <stdlib.h>
#include <unistd.h>

enum { READ_END, WRITE_END };

struct web_queue {
    struct web_queue_args args;
    int todo[2], done[2];
    struct event *on_done;
    pthread_t thread;
    int is_running;
};

static int send_job(int fd, void *job)
{
    return write(fd, (void *)&job, sizeof job) == sizeof job;
}

static void *receive_job(int fd)
{
    void *job = NULL;

    return read(fd, (void *)&job, sizeof job) == sizeof job ? job : NULL;
}

static void *run_jobs(void *queue)
{
    const struct web_queue *q = queue;
    void *job;

    while ((job = receive_job(q->todo[READ_END])) != NULL) {
        q->args.work(job);
        (void)send_job(q->done[WRITE_END], job);
    }
    return NULL;
}

static void finish_jobs(evutil_socket_t fd, short what, void *queue)
{
    const struct web_queue *q = queue;
    void *job;

    (void)what;
    while ((job = receive_job(fd)) != NULL) {
        q->args.finish(job);
    }
}

struct web_queue *web_queue_new(const struct web_queue_args *args)
{
    struct web_queue *q = malloc(sizeof *q);

    if (q == NULL) {
        return NULL;
    }
    *q = (struct web_queue){.args = *args, .todo = {-1, -1}, .done = {-1, -1}};
    if (pipe2(q->todo, O_CLOEXEC) == 0 &&
        pipe2(q->done, O_CLOEXEC | O_NONBLOCK) == 0) {
        q->on_done = event_new(args->base, q->done[READ_END],
                               EV_READ | EV_PERSIST, finish_jobs, q);
    }
    if (q->on_done == NULL || event_add(q->on_done, NULL) != 0) {
        web_queue_free(q);
        return NULL;
    }
    return q;
}

int web_queue_put(struct web_queue *queue, void *job)
{
    queue->is_running =
        queue->is_running ||
        pthread_create(&queue->thread, NULL, run_jobs, queue) == 0;
    return queue->is_running && send_job(queue->todo[WRITE_END], job);
}

void web_queue_free(struct web_queue *queue)
{
    if (queue == NULL) {
        return;
    }
    if (queue->is_running) {
        (void)send_job(queue->todo[WRITE_END], NULL);
        (void)pthread_join(queue->thread, NULL);
        finish_jobs(queue->done[READ_END], 0, queue);
    }
    if (queue->on_done != NULL) {
        event_free(queue->on_done);
    }
    for (int end = READ_END; end <= WRITE_END; end++) {
        (void)close(queue->todo[end]);
        (void)close(queue->done[end]);
    }
    free(queue);
}
