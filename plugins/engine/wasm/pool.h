/* SPDX-License-Identifier: Apache-2.0
 *
 * pool.h - the instances and wasm_threads that wait for a call. The pool is a
 * cache: what it holds never changes a result.
 *
 * Threads: any. Ownership: the pool owns what it is given, until it is taken.
 */
#ifndef VT_WASM_POOL_H
#define VT_WASM_POOL_H

#include "runtime.h"

#include <sys/queue.h>

struct pool;
struct pool_entry;

/* The idle instances of one piece of code. All zeros is an empty shelf. */
LIST_HEAD(pool_shelf, pool_entry);

/* Returns NULL without memory. */
struct pool *pool_new(uint64_t bytes);
/* All shelves must be empty. It accepts NULL. */
void pool_free(struct pool *pool);
uint64_t pool_bytes(const struct pool *pool);

/* Returns NULL if the shelf is empty. */
struct wasm_instance *pool_take(struct pool *pool, struct pool_shelf *shelf);
/* Keeps an instance that has been reset, and frees the least recently used
 * ones if the pool is full. */
void pool_put(struct pool *pool, struct pool_shelf *shelf,
              struct wasm_instance *instance);
void pool_clear(struct pool *pool, struct pool_shelf *shelf);

/* Returns an idle thread, a new one, or NULL without memory. */
struct wasm_thread *pool_take_thread(struct pool *pool);
void pool_put_thread(struct pool *pool, struct wasm_thread *thread);

#endif
