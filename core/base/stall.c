/* SPDX-License-Identifier: Apache-2.0
 *
 * stall.c - see stall.h.
 */
#include "base/stall.h"

#include "base/log.h"

#include <stdatomic.h>

#define SLOTS 64u

/* Each has its own cache line, so that threads do not slow each other. */
static struct slot {
    _Alignas(64) const char *_Atomic format; /* NULL while it is free */
    atomic_uint seconds;
} slots[SLOTS];

static _Thread_local struct slot *held;
static _Thread_local unsigned depth;
static _Thread_local unsigned preferred; /* the slot that it had last */

void vt_stall_enter(const char *format)
{
    if (depth++ > 0) {
        return;
    }
    for (unsigned tried = 0; tried < SLOTS; tried++) {
        struct slot *slot = &slots[preferred];
        const char *expected = NULL;

        if (atomic_compare_exchange_strong(&slot->format, &expected, format)) {
            held = slot;
            return;
        }
        preferred = (preferred + 1) % SLOTS;
    }
}

void vt_stall_leave(void)
{
    if (--depth == 0 && held != NULL) {
        atomic_store_explicit(&held->seconds, 0, memory_order_relaxed);
        atomic_store_explicit(&held->format, NULL, memory_order_release);
        held = NULL;
    }
}

void vt_stall_tick(void)
{
    for (struct slot *slot = slots; slot < slots + SLOTS; slot++) {
        const char *format = atomic_load(&slot->format);
        const unsigned seconds =
            format == NULL ? 0 : atomic_fetch_add(&slot->seconds, 1) + 1;

        if (seconds > 0 && seconds % VT_STALL_SECONDS == 0) {
            vt_log("contracts", VT_LOG_ERROR,
                   "a contract call on the virtual machine for %s has run for "
                   "%u s, and its chain may be stalled. The VM probably has a "
                   "loop that uses no gas: run `vtchain plugin check "
                   "--conformance` on it and install a fixed release",
                   format, seconds);
        }
    }
}
