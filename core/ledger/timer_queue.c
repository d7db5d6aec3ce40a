/* SPDX-License-Identifier: Apache-2.0
 *
 * timer_queue.c - fair queueing of timers on two levels: owners, and the queues
 * of one owner.
 *
 * Within a block, whoever has used least goes next. Between blocks, the state
 * keeps a waiting line for each level. A timer that did not fit keeps its place
 * in both lines, so it is eventually the first of a block, which always fits.
 */
#include "ledger/timer_queue.h"

#include "base/alloc.h"
#include "ledger/internal.h"

/* There is one line of owners, and a line of queues for each owner. */
enum level { OWNERS, QUEUES };
#define LINE_PREFIX (1 + VT_ADDRESS_LEN)
#define QUEUE_PREFIX (VT_ADDRESS_LEN + sizeof(uint16_t))

static const struct vt_address nobody;

static uint64_t not_before_now(const struct vt_exec *x, uint64_t time_ms)
{
    return x->block.time_ms > 0 && time_ms < (uint64_t)x->block.time_ms
               ? (uint64_t)x->block.time_ms
               : time_ms;
}

static int is_due(const struct vt_exec *x, uint64_t time_ms)
{
    return x->block.time_ms >= 0 && time_ms <= (uint64_t)x->block.time_ms;
}

static int first_in_line(struct vt_ledger_store *store, enum level level,
                         const struct vt_address *owner, struct vt_scan *scan,
                         struct vt_timer_turn *out)
{
    vt_timer_turn_seek((uint8_t)level, owner, 0, 0, LINE_PREFIX, scan);
    return vt_timer_turn_next(store, scan, out);
}

static int first_in_queue(struct vt_ledger_store *store,
                          const struct vt_timer_turn *queue,
                          struct vt_timer_slot *out)
{
    struct vt_scan scan;

    vt_timer_slot_seek(&queue->address, queue->kind, 0, 0, QUEUE_PREFIX, &scan);
    return vt_timer_slot_next(store, &scan, out);
}

/* ---- the waiting lines --------------------------------------------------- */

/* `first_ms` is when the member has a timer to run, or NULL if it has none. It
 * joins a line at the present time at the earliest, so an old timer cannot
 * overtake those that wait. */
static void line_up(struct vt_exec *x, enum level level,
                    const struct vt_address *owner, struct vt_timer_turn turn,
                    const uint64_t *first_ms, int goes_last)
{
    struct vt_ledger_store *store = x->store;
    const uint8_t line = (uint8_t)level;
    struct vt_timer_place place;

    if (vt_timer_place_load(store, line, &turn.address, turn.kind, &place)) {
        if (first_ms != NULL && !goes_last &&
            not_before_now(x, *first_ms) == not_before_now(x, place.ready_ms)) {
            return;
        }
        vt_timer_turn_delete(store, line, owner, place.ready_ms, place.ticket);
    }
    if (first_ms == NULL) {
        vt_timer_place_delete(store, line, &turn.address, turn.kind);
        return;
    }
    place.owner = *owner;
    place.ready_ms = turn.ready_ms = not_before_now(x, *first_ms);
    vt_timer_tickets_load(store, &place.ticket);
    vt_timer_tickets_save(store, place.ticket + 1);
    vt_timer_place_save(store, line, &turn.address, turn.kind, &place);
    vt_timer_turn_save(store, line, owner, place.ready_ms, place.ticket, &turn);
}

/* A queue stays in the line that it has joined until it is empty. */
static struct vt_address owner_of(struct vt_ledger_store *store,
                                  const struct vt_timer_turn *queue)
{
    struct vt_timer_place place;

    return vt_timer_place_load(store, QUEUES, &queue->address, queue->kind,
                               &place) ||
                   vt_timer_owner_load(store, &queue->address, &place.owner)
               ? place.owner
               : queue->address;
}

/* Called after a change of the timer's queue. */
static void update_lines(struct vt_exec *x, const struct vt_timer *timer,
                         int queue_goes_last, int owner_goes_last)
{
    const struct vt_timer_turn queue = {.address = timer->sender,
                                        .kind = timer->kind};
    const struct vt_address owner = owner_of(x->store, &queue);
    struct vt_timer_slot slot;
    struct vt_timer_turn first;
    struct vt_scan scan;

    line_up(x, QUEUES, &owner, queue,
            first_in_queue(x->store, &queue, &slot) ? &slot.due_ms : NULL,
            queue_goes_last);
    line_up(x, OWNERS, &nobody, (struct vt_timer_turn){.address = owner},
            first_in_line(x->store, QUEUES, &owner, &scan, &first)
                ? &first.ready_ms
                : NULL,
            owner_goes_last);
}

void vt_timer_queue_put(struct vt_exec *x, const struct vt_timer *timer)
{
    vt_queued_timer_save(x->store, timer->number, timer);
    vt_timer_slot_save(x->store, &timer->sender, timer->kind, timer->due_ms,
                       timer->number,
                       &(struct vt_timer_slot){timer->due_ms, timer->number});
    update_lines(x, timer, 0, 0);
}

static void erase(struct vt_ledger_store *store, const struct vt_timer *timer)
{
    vt_queued_timer_delete(store, timer->number);
    vt_timer_slot_delete(store, &timer->sender, timer->kind, timer->due_ms,
                         timer->number);
}

void vt_timer_queue_remove(struct vt_exec *x, uint64_t due_ms, uint64_t number)
{
    struct vt_timer timer;

    if (vt_queued_timer_load(x->store, number, &timer) &&
        timer.due_ms == due_ms) {
        erase(x->store, &timer);
        update_lines(x, &timer, 0, 0);
    }
}

int vt_timer_queues_next(struct vt_ledger_store *store, uint64_t *due_ms)
{
    struct vt_timer_turn first;
    struct vt_scan scan;

    if (!first_in_line(store, OWNERS, &nobody, &scan, &first)) {
        return 0;
    }
    *due_ms = first.ready_ms;
    return 1;
}

/* ---- one block ----------------------------------------------------------- */

struct queue_share {
    struct vt_timer_turn turn;
    uint64_t used;
    int is_active; /* It may have another timer for this block. */
};

struct owner_share {
    struct queue_share queues[VT_TIMER_QUEUES_PER_OWNER];
    uint32_t active_count;
    uint64_t used;
};

static void find_due_queues(struct vt_exec *x, const struct vt_address *address,
                            struct owner_share *owner)
{
    struct vt_timer_turn turn;
    struct vt_scan scan;

    for (int has_turn = first_in_line(x->store, QUEUES, address, &scan, &turn);
         has_turn && is_due(x, turn.ready_ms) &&
         owner->active_count < VT_TIMER_QUEUES_PER_OWNER;
         has_turn = vt_timer_turn_next(x->store, &scan, &turn)) {
        owner->queues[owner->active_count++] =
            (struct queue_share){.turn = turn, .is_active = 1};
    }
}

/* Returns how many owners it has found. */
static size_t find_due_owners(struct vt_exec *x, struct owner_share *owners)
{
    struct vt_timer_turn turn;
    struct vt_scan scan;
    size_t count = 0;

    for (int has_turn = first_in_line(x->store, OWNERS, &nobody, &scan, &turn);
         has_turn && is_due(x, turn.ready_ms) && count < VT_TIMERS_PER_BLOCK;
         has_turn = vt_timer_turn_next(x->store, &scan, &turn)) {
        find_due_queues(x, &turn.address, &owners[count++]);
    }
    return count;
}

/* Both return NULL if none is active. A tie goes to the first in line. */
static struct owner_share *next_owner(struct owner_share *owners, size_t count)
{
    struct owner_share *least = NULL;

    for (struct owner_share *o = owners; o < owners + count; o++) {
        if (o->active_count > 0 && (least == NULL || o->used < least->used)) {
            least = o;
        }
    }
    return least;
}

static struct queue_share *next_queue(struct owner_share *owner)
{
    struct queue_share *least = NULL;

    for (size_t i = 0; i < VT_TIMER_QUEUES_PER_OWNER; i++) {
        struct queue_share *q = &owner->queues[i];

        if (q->is_active && (least == NULL || q->used < least->used)) {
            least = q;
        }
    }
    return least;
}

/* Returns 1 if a timer ran. Otherwise the queue is done with this block. */
static int serve(struct vt_exec *x, struct owner_share *owner,
                 struct queue_share *queue)
{
    const int is_first_run = queue->used == 0;
    struct vt_timer_slot slot;
    struct vt_timer timer;
    uint64_t cost;

    if (!first_in_queue(x->store, &queue->turn, &slot) ||
        !is_due(x, slot.due_ms) ||
        !vt_queued_timer_load(x->store, slot.number, &timer) ||
        !vt_timer_fits(x, &timer)) {
        queue->is_active = 0;
        owner->active_count--;
        return 0;
    }
    erase(x->store, &timer);
    /* An owner keeps its place until its longest waiting queue has run, or its
     * small timers could keep a large one from ever being first. */
    update_lines(x, &timer, is_first_run,
                 is_first_run && queue == owner->queues);
    x->receipt.gas_used = 0;
    vt_timer_execute(x, &timer);
    /* The number of timers is limited too, so none is free. */
    cost = x->receipt.gas_used + x->rules->block_gas / VT_TIMERS_PER_BLOCK + 1;
    queue->used += cost;
    owner->used += cost;
    return 1;
}

void vt_timer_queues_run(struct vt_exec *x)
{
    const struct vt_receipt last = x->receipt;
    uint32_t left = VT_TIMERS_PER_BLOCK;
    struct owner_share *owners;
    struct owner_share *owner;
    uint64_t due_ms;
    size_t count;

    if (!vt_timer_queues_next(x->store, &due_ms) || !is_due(x, due_ms)) {
        return;
    }
    owners = vt_alloc_array(VT_TIMERS_PER_BLOCK, sizeof *owners);
    if (owners == NULL) {
        vt_store_fail(x->store, VT_E_NOMEM);
        return;
    }
    count = find_due_owners(x, owners);
    while (left > 0 && (owner = next_owner(owners, count)) != NULL) {
        left -= (uint32_t)serve(x, owner, next_queue(owner));
    }
    vt_free(owners);
    x->receipt = last;
}
