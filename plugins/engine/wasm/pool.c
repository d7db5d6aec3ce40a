/* SPDX-License-Identifier: Apache-2.0
 *
 * pool.c - every idle instance is on its shelf and in one list by age.
 */
#include "pool.h"

#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>

/* Each instance is a mapping, and a process may have only so many. It also
 * reserves up to 85 MiB of addresses, which a 32-bit process is short of. */
#define INSTANCES_MAX (SIZE_MAX > UINT32_MAX ? 2048u : 8u)
/* Enough for the deepest nesting of calls, and a few calls beside it. */
#define THREADS_MAX 24u

struct pool_entry {
    LIST_ENTRY(pool_entry) on_shelf;
    TAILQ_ENTRY(pool_entry) by_age;
    struct wasm_instance *instance;
    size_t bytes;
};

struct pool {
    pthread_mutex_t lock;
    TAILQ_HEAD(, pool_entry) entries; /* the oldest first */
    size_t count;
    _Atomic uint64_t bytes;
    uint64_t max_bytes;
    struct wasm_thread *threads[THREADS_MAX];
    size_t thread_count;
};

struct pool *pool_new(uint64_t bytes)
{
    struct pool *pool = malloc(sizeof *pool);

    if (pool != NULL) {
        *pool = (struct pool){.lock = PTHREAD_MUTEX_INITIALIZER,
                              .max_bytes = bytes};
        TAILQ_INIT(&pool->entries);
    }
    return pool;
}

void pool_free(struct pool *pool)
{
    if (pool == NULL) {
        return;
    }
    for (size_t i = 0; i < pool->thread_count; i++) {
        wasm_thread_free(pool->threads[i]);
    }
    pthread_mutex_destroy(&pool->lock);
    free(pool);
}

uint64_t pool_bytes(const struct pool *pool)
{
    return pool->bytes;
}

/* The caller holds the lock. */
static struct wasm_instance *remove_entry(struct pool *pool,
                                          struct pool_entry *entry)
{
    struct wasm_instance *instance = entry->instance;

    LIST_REMOVE(entry, on_shelf);
    TAILQ_REMOVE(&pool->entries, entry, by_age);
    pool->count--;
    pool->bytes -= entry->bytes;
    free(entry);
    return instance;
}

struct wasm_instance *pool_take(struct pool *pool, struct pool_shelf *shelf)
{
    struct wasm_instance *instance = NULL;

    pthread_mutex_lock(&pool->lock);
    if (!LIST_EMPTY(shelf)) {
        /* NOLINTNEXTLINE(*unix.Malloc): it misses what LIST_REMOVE updates. */
        instance = remove_entry(pool, LIST_FIRST(shelf));
    }
    pthread_mutex_unlock(&pool->lock);
    return instance;
}

/* Calls pay for filling lazy memory, but not for a new instance. So such an
 * instance first loses only its memory. The caller holds the lock. */
static bool trim(struct pool *pool, struct pool_entry *entry)
{
    if (!wasm_instance_trim(entry->instance)) {
        return false;
    }
    pool->bytes -= entry->bytes;
    entry->bytes = wasm_instance_footprint(entry->instance);
    pool->bytes += entry->bytes;
    TAILQ_REMOVE(&pool->entries, entry, by_age);
    TAILQ_INSERT_TAIL(&pool->entries, entry, by_age);
    return true;
}

void pool_put(struct pool *pool, struct pool_shelf *shelf,
              struct wasm_instance *instance)
{
    struct pool_entry *entry = malloc(sizeof *entry);

    if (entry == NULL) {
        wasm_instance_free(instance);
        return;
    }
    entry->instance = instance;
    entry->bytes = wasm_instance_footprint(instance);
    pthread_mutex_lock(&pool->lock);
    LIST_INSERT_HEAD(shelf, entry, on_shelf);
    TAILQ_INSERT_TAIL(&pool->entries, entry, by_age);
    pool->count++;
    pool->bytes += entry->bytes;
    while (pool->bytes > pool->max_bytes || pool->count > INSTANCES_MAX) {
        /* NOLINTNEXTLINE(*unix.Malloc): the same for TAILQ_REMOVE. */
        if (trim(pool, TAILQ_FIRST(&pool->entries))) {
            continue;
        }
        /* NOLINTNEXTLINE(*unix.Malloc): the same for TAILQ_REMOVE. */
        instance = remove_entry(pool, TAILQ_FIRST(&pool->entries));
        /* Unmapping is slow, and other calls need not wait for it. */
        pthread_mutex_unlock(&pool->lock);
        wasm_instance_free(instance);
        pthread_mutex_lock(&pool->lock);
    }
    pthread_mutex_unlock(&pool->lock);
}

void pool_clear(struct pool *pool, struct pool_shelf *shelf)
{
    for (struct wasm_instance *i; (i = pool_take(pool, shelf)) != NULL;) {
        wasm_instance_free(i);
    }
}

struct wasm_thread *pool_take_thread(struct pool *pool)
{
    struct wasm_thread *thread = NULL;

    pthread_mutex_lock(&pool->lock);
    if (pool->thread_count > 0) {
        thread = pool->threads[--pool->thread_count];
    }
    pthread_mutex_unlock(&pool->lock);
    return thread != NULL ? thread
                          : wasm_thread_new(&wasm_default_limits, NULL);
}

void pool_put_thread(struct pool *pool, struct wasm_thread *thread)
{
    pthread_mutex_lock(&pool->lock);
    if (thread != NULL && pool->thread_count < THREADS_MAX) {
        pool->threads[pool->thread_count++] = thread;
        thread = NULL;
    }
    pthread_mutex_unlock(&pool->lock);
    wasm_thread_free(thread);
}
