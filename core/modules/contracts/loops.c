/* SPDX-License-Identifier: Apache-2.0
 *
 * loops.c - see loops.h.
 */
#include "modules/contracts/loops.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "wire/ethereum.h"

#include <string.h>

/* Each batch and each removal is an access to the state, so the limits of a
 * call tree keep them far below this. */
#define MEMORY_MAX (256u << 20)
#define GAS_LINK 10u /* for following one pointer */

struct removal {
    struct removal *previous; /* of any row */
    const struct removal *previous_of_row;
    struct vt_view entry;
    size_t time; /* before it */
    int is_undone;
};

struct vt_loops {
    struct vt_arena arena;
    struct vt_buf batches; /* pointers, in the order of their numbers */
    struct vt_map *rows;   /* row_id -> the row's last removal */
    struct removal *last;  /* that was not undone */
    size_t time;
};

/* ---- memory -------------------------------------------------------------- */

/* Most call trees have no loop, and so note nothing. NULL without memory. */
static struct vt_loops *loops_of(struct vt_run *run)
{
    struct vt_loops *loops = run->loops;

    if (loops == NULL && (loops = vt_alloc(sizeof *loops)) != NULL) {
        run->loops = loops;
        vt_arena_init(&loops->arena, MEMORY_MAX);
        vt_buf_init(&loops->batches, MEMORY_MAX);
        loops->rows = vt_map_new(32, VT_RUN_SLOTS_MAX, run->x->block.seed);
    }
    return loops == NULL || loops->rows == NULL ? NULL : loops;
}

void vt_loops_free(struct vt_loops *loops)
{
    if (loops != NULL) {
        vt_arena_fini(&loops->arena);
        vt_buf_fini(&loops->batches);
        vt_map_free(loops->rows);
        vt_free(loops);
    }
}

/* Makes the view refer to a copy. Returns 0 without memory. */
static int keep_view(struct vt_loops *loops, struct vt_view *view)
{
    return view->len == 0 || (view->ptr = vt_arena_dup(&loops->arena, view->ptr,
                                                       view->len)) != NULL;
}

/* ---- removals ------------------------------------------------------------ */

/* The result has one length, as the keys of a map must. */
static struct vt_hash row_id(const struct vt_frame *f,
                             const struct vt_declaration *index,
                             struct vt_view row)
{
    uint8_t text[VT_ADDRESS_LEN + 2 * VT_STORAGE_KEY_MAX + 1];
    uint8_t *name = text + VT_ADDRESS_LEN;
    struct vt_hash id;

    memcpy(text, f->context->self.b, VT_ADDRESS_LEN);
    memcpy(name, index->name.ptr, index->name.len);
    name[index->name.len] = 0;
    memcpy(name + index->name.len + 1, row.ptr, row.len);
    vt_keccak256(
        vt_view_of(text, VT_ADDRESS_LEN + index->name.len + 1 + row.len), id.b);
    return id;
}

void vt_loops_note_removal(struct vt_frame *f,
                           const struct vt_declaration *index,
                           struct vt_view row, struct vt_view entry)
{
    struct vt_loops *loops = f->context->run->loops;
    struct removal *removal;
    struct vt_hash id;

    if (loops == NULL || entry.len == 0) {
        return;
    }
    removal = vt_arena_alloc(&loops->arena, sizeof *removal);
    if (removal == NULL || !keep_view(loops, &entry)) {
        vt_store_fail(f->x->store, VT_E_NOMEM);
        return;
    }
    id = row_id(f, index, row);
    *removal = (struct removal){.previous = loops->last,
                                .previous_of_row = vt_map_get(loops->rows, &id),
                                .entry = entry,
                                .time = loops->time++};
    loops->last = removal;
    vt_store_fail(f->x->store, vt_map_put(loops->rows, &id, removal, NULL));
}

size_t vt_loops_time(const struct vt_loops *loops)
{
    return loops == NULL ? 0 : loops->time;
}

/* Time itself goes on, because the batches of the failed call stay. */
void vt_loops_undo(struct vt_loops *loops, size_t time)
{
    while (loops != NULL && loops->last != NULL && loops->last->time >= time) {
        loops->last->is_undone = 1;
        loops->last = loops->last->previous;
    }
}

/* ---- batches ------------------------------------------------------------- */

/* Both ends are included, and are given in the direction of the loop. */
static int lies_between(const struct vt_batch *batch, struct vt_view entry,
                        struct vt_view first, struct vt_view last)
{
    return vt_view_cmp(entry, batch->is_reverse ? last : first) >= 0 &&
           vt_view_cmp(entry, batch->is_reverse ? first : last) <= 0;
}

void vt_batch_begin(const struct vt_frame *f, uint32_t number,
                    struct vt_view after, int is_reverse, struct vt_batch *out)
{
    const struct vt_loops *loops = f->context->run->loops;
    const size_t size = sizeof(void *);
    const size_t count = loops == NULL ? 0 : loops->batches.len / size;
    const struct vt_batch *previous;

    *out = (struct vt_batch){.contract = f->context->self,
                             .after = after,
                             .time = vt_loops_time(loops),
                             .number = (uint32_t)count + 1,
                             .is_reverse = is_reverse};
    if (number == 0 || number > count) {
        return;
    }
    memcpy(&previous, loops->batches.data + (number - 1) * size, size);
    if (vt_address_eq(&previous->contract, &out->contract) &&
        previous->is_reverse == is_reverse &&
        lies_between(previous, after, previous->first, previous->last)) {
        out->previous = previous;
        out->start = previous->start;
    }
}

/* An SDK asks again after each write, so at the time of a removal the loop
 * stood at the cursor of the next batch. */
int vt_batch_has_passed(struct vt_frame *f, const struct vt_batch *batch,
                        const struct vt_declaration *index, struct vt_view row)
{
    const struct vt_loops *loops = f->context->run->loops;
    const struct removal *removal;
    uint64_t gas = VT_GAS_READ;
    int has_passed = 0;
    struct vt_hash id;

    if (batch->previous == NULL || loops->last == NULL) {
        return 0;
    }
    id = row_id(f, index, row);
    removal = vt_map_get(loops->rows, &id);
    while (!has_passed && removal != NULL && batch->previous != NULL) {
        gas += GAS_LINK;
        if (removal->time < batch->previous->time) {
            batch = batch->previous;
            continue;
        }
        has_passed =
            !removal->is_undone &&
            lies_between(batch, removal->entry, batch->start, batch->after);
        removal = removal->previous_of_row;
    }
    (void)vt_frame_charge(f, gas);
    return has_passed;
}

void vt_batch_keep(struct vt_frame *f, const struct vt_batch *batch)
{
    struct vt_loops *loops = loops_of(f->context->run);
    struct vt_batch *kept =
        loops == NULL ? NULL
                      : vt_arena_dup(&loops->arena, batch, sizeof *batch);

    if (kept == NULL || !keep_view(loops, &kept->after) ||
        !keep_view(loops, &kept->first) || !keep_view(loops, &kept->last)) {
        vt_store_fail(f->x->store, VT_E_NOMEM);
        return;
    }
    if (kept->previous == NULL) {
        kept->start = kept->first;
    }
    vt_store_fail(f->x->store,
                  vt_buf_put(&loops->batches, &kept, sizeof(void *)));
}
