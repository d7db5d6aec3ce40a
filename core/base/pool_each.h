/* SPDX-License-Identifier: Apache-2.0
 *
 * pool_each.h - a loop whose iterations the workers of a pool help with.
 */
#ifndef VT_BASE_POOL_EACH_H
#define VT_BASE_POOL_EACH_H

#include "base/pool.h"

/* Calls fn(arg, index) once for each index below `count`, on the calling thread
 * and on up to threads - 1 workers, and returns when all calls have. It cannot
 * fail: the caller does whatever no worker takes. Thread: any, including a
 * worker of this pool. */
void vt_pool_each(struct vt_pool *pool, uint32_t threads,
                  void (*fn)(void *arg, size_t index), void *arg, size_t count);

#endif
