/* SPDX-License-Identifier: Apache-2.0
 *
 * loans.c - see loans.h.
 */
#include "plugin/loans.h"

#include "base/alloc.h"

#include <stdatomic.h>
#include <string.h>
#include <sys/mman.h>

struct room {
    _Atomic int is_taken;
    size_t used;
};

struct vt_loans {
    uint8_t *base;
    size_t room_bytes;
    uint32_t count;
    _Atomic uint32_t next;
    struct room room[];
};

/* Where all of them are; unused rows are empty. */
#define RANGES_MAX 64u
static struct range {
    _Atomic uintptr_t first, last;
} ranges[RANGES_MAX];

static void note_range(uintptr_t first, uintptr_t last)
{
    for (uint32_t i = 0; i < RANGES_MAX; i++) {
        uintptr_t known = 0;

        if (atomic_compare_exchange_strong(&ranges[i].first, &known, first)) {
            atomic_store(&ranges[i].last, last);
            return;
        }
    }
}

int vt_loans_has(const void *address)
{
    for (uint32_t i = 0; i < RANGES_MAX; i++) {
        if ((uintptr_t)address >= atomic_load(&ranges[i].first) &&
            (uintptr_t)address < atomic_load(&ranges[i].last)) {
            return 1;
        }
    }
    return 0;
}

struct vt_loans *vt_loans_new(uint32_t rooms, size_t room_bytes)
{
    struct vt_loans *loans =
        vt_alloc(sizeof *loans + rooms * sizeof loans->room[0]);

    if (loans == NULL) {
        return NULL;
    }
    loans->base = mmap(NULL, rooms * room_bytes, PROT_NONE,
                       MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    if (loans->base == MAP_FAILED) {
        vt_free(loans);
        return NULL;
    }
    loans->room_bytes = room_bytes;
    loans->count = rooms;
    note_range((uintptr_t)loans->base,
               (uintptr_t)loans->base + rooms * room_bytes);
    return loans;
}

static uint8_t *start(const struct vt_loans *loans, int room)
{
    return loans->base + (size_t)room * loans->room_bytes;
}

int vt_loans_open(struct vt_loans *loans)
{
    for (uint32_t tries = 0; tries < loans->count; tries++) {
        const uint32_t room = atomic_fetch_add(&loans->next, 1) % loans->count;

        if (atomic_exchange(&loans->room[room].is_taken, 1) == 0) {
            loans->room[room].used = 0;
            (void)mprotect(start(loans, (int)room), loans->room_bytes,
                           PROT_READ | PROT_WRITE);
            return (int)room;
        }
    }
    return -1;
}

void vt_loans_lend(struct vt_loans *loans, int room, struct vt_view *view)
{
    const size_t need = (view->len + 15u) & ~(size_t)15u;
    struct room *r = room < 0 ? NULL : &loans->room[room];

    if (r == NULL || view->len == 0 || need < view->len ||
        need > loans->room_bytes - r->used) {
        return;
    }
    memcpy(start(loans, room) + r->used, view->ptr, view->len);
    view->ptr = start(loans, room) + r->used;
    r->used += need;
}

void vt_loans_close(struct vt_loans *loans, int room)
{
    if (room >= 0) {
        (void)mprotect(start(loans, room), loans->room_bytes, PROT_NONE);
        atomic_store(&loans->room[room].is_taken, 0);
    }
}
