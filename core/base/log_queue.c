/* SPDX-License-Identifier: Apache-2.0
 *
 * log_queue.c - see log_queue.h.
 *
 * A line is written at once while there is room, so a crash loses none. The
 * descriptor must stay blocking, because other processes share its flags.
 */
#include "base/log_queue.h"

#include "base/buf.h"
#include "base/log.h"
#include "base/pool.h"

#include <poll.h>
#include <pthread.h>
#include <stdio.h>
#include <time.h>
#include <unistd.h>

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t drained = PTHREAD_COND_INITIALIZER;
static struct vt_buf queue = VT_BUF_INIT(VT_LOG_QUEUE_MAX);
static unsigned long dropped;
static bool is_draining; /* a thread writes the queue, and then ends */

static void *drain(void *)
{
    (void)pthread_mutex_lock(&lock);
    while (queue.len > 0 || dropped > 0) {
        struct vt_buf taken = queue;
        const unsigned long lost = dropped;

        vt_buf_init(&queue, VT_LOG_QUEUE_MAX);
        dropped = 0;
        (void)pthread_mutex_unlock(&lock);
        vt_log_write((const char *)taken.data, taken.len);
        vt_buf_fini(&taken);
        if (lost > 0) {
            char line[VT_LOG_LINE_SIZE];
            char text[80];

            (void)snprintf(text, sizeof text,
                           "%lu lines were dropped, because nobody read them",
                           lost);
            vt_log_write(line, vt_log_format("log", VT_LOG_WARN, text, line));
        }
        (void)pthread_mutex_lock(&lock);
    }
    is_draining = false;
    (void)pthread_cond_broadcast(&drained);
    (void)pthread_mutex_unlock(&lock);
    return nullptr;
}

/* If no thread can start, the next line tries again. */
static void start_draining(void)
{
    pthread_t thread;
    sigset_t before;

    vt_thread_block_signals(&before);
    is_draining = pthread_create(&thread, nullptr, drain, nullptr) == 0;
    (void)pthread_sigmask(SIG_SETMASK, &before, nullptr);
    if (is_draining) {
        (void)pthread_detach(thread);
    }
}

/* A pipe or a socket that is writable has room for more than a line. */
static bool has_room(void)
{
    struct pollfd out = {.fd = STDERR_FILENO, .events = POLLOUT};

    return poll(&out, 1, 0) > 0;
}

static void write_or_queue(const char *line, size_t len)
{
    (void)pthread_mutex_lock(&lock);
    if (!is_draining && queue.len == 0 && dropped == 0 && has_room()) {
        vt_log_write(line, len);
    } else {
        /* After one failure the buffer takes no more, so the gap is one. */
        dropped += vt_buf_put(&queue, line, len) != VT_OK;
        if (!is_draining) {
            start_draining();
        }
    }
    (void)pthread_mutex_unlock(&lock);
}

void vt_log_flush(void)
{
    struct timespec end;
    int error = 0;

    (void)timespec_get(&end, TIME_UTC);
    end.tv_sec++;
    (void)pthread_mutex_lock(&lock);
    while (is_draining && error == 0) {
        error = pthread_cond_timedwait(&drained, &lock, &end);
    }
    (void)pthread_mutex_unlock(&lock);
}

void vt_log_use_queue(void)
{
    vt_log_set_writer(write_or_queue);
}
