/* SPDX-License-Identifier: Apache-2.0
 *
 * speculate.h - optimistic parallel execution of a block's metered
 * transactions. It changes no result, only the time; README.md says why.
 */
#ifndef VT_LEDGER_SPECULATE_H
#define VT_LEDGER_SPECULATE_H

#include "ledger/ledger.h"

#include <stdatomic.h>

/* The threads that a chain may use, and how well that went. Its owner zeroes it
 * and sets the members up to `ctx`. Several blocks may use it at once. */
struct vt_speculator {
    uint32_t threads; /* at least 2 */
    int is_eager;     /* For tests: it speculates even where that is a loss. */
    /* Calls fn(arg, index) once for each index below `count`, in any order and
     * on any threads, and returns when all calls have. */
    void (*run_each)(struct vt_speculator *speculator,
                     void (*fn)(void *arg, size_t index), void *arg,
                     size_t count);
    /* Counts the results of those calls. Thread: any. */
    void (*report)(struct vt_speculator *speculator, size_t adopted,
                   size_t discarded);
    void *ctx;

    /* How many waves in a row paid, or if negative, did not. */
    atomic_int streak;
    _Atomic int64_t pause_gas; /* to be used in order before the next wave */
};

/* Announces that vt_exec_tx will be called with the elements of `txs`, in order
 * and with no others; the caller may stop early. `txs` must last for those
 * calls, and the speculator until vt_exec_finish or vt_exec_free. Call it at
 * most once for a block. It does nothing if `exec` is NULL. Without a
 * speculator or without memory, it only lets a large state be read ahead. */
void vt_exec_expect(struct vt_exec *exec, struct vt_speculator *speculator,
                    const struct vt_tx *txs, size_t count);

#endif
