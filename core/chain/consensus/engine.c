/* SPDX-License-Identifier: Apache-2.0
 *
 * engine.c - an engine's epoch, and its life from what was persisted to the
 * end.
 */
#include "chain/consensus/consensus.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"

#include <string.h>

#define SLOTS_MAX 65536u

void vt_engine_setup(struct vt_engine *engine, const struct vt_epochs *epochs)
{
    engine->ctx = epochs->ctx;
    engine->epochs = epochs;
    vt_list_init(&engine->events);
    vt_list_init(&engine->effects);
}

vt_status vt_engine_init(struct vt_engine *engine, int is_paused,
                         struct vt_err *err)
{
    const size_t kept = offsetof(struct vt_engine, table);
    struct vt_epoch *epoch = engine->epochs->current;

    memset((char *)engine + kept, 0, sizeof *engine - kept);
    engine->ctx->frame_epoch = epoch->cs.epoch;
    engine->of = epoch;
    engine->table = epoch->parts->consensus;
    engine->epoch = epoch->cs;
    engine->members = epoch->members;
    engine->self = epoch->self;
    engine->is_paused = is_paused;
    vt_list_init(&engine->events);
    vt_list_init(&engine->effects);
    vt_heap_init(&engine->deadlines, VT_ENGINE_TIMERS_MAX);
    engine->timers =
        vt_map_new(8, VT_ENGINE_TIMERS_MAX, engine->ctx->args.seed);
    engine->slot_sizes = vt_map_new(8, SLOTS_MAX, engine->ctx->args.seed);
    engine->out.size = VT_UPTO(struct vt_out, emit);
    engine->out.ctx = engine;
    engine->out.emit = vt_engine_emit;
    return engine->timers == NULL || engine->slot_sizes == NULL
               ? vt_err_set(err, VT_E_NOMEM, "no memory for the engine")
               : vt_engine_check_signer(engine, err);
}

/* ---- waking up with what was persisted ----------------------------------- */

struct slots {
    struct vt_engine *engine;
    struct vt_slot *list;
    size_t count, cap;
};

int vt_engine_note_slot(struct vt_engine *engine, uint64_t slot, size_t bytes)
{
    uint8_t key[8];
    uintptr_t size = bytes + 1u;
    void *old;

    vt_put_u64(key, slot);
    if (vt_map_put(engine->slot_sizes, key, (void *)size, &old) != VT_OK) {
        return 0;
    }
    engine->slot_bytes += bytes;
    engine->slot_bytes -= old == NULL ? 0 : (uintptr_t)old - 1u;
    return 1;
}

static vt_status take_slot(void *ctx, struct vt_view key, struct vt_view value,
                           struct vt_err *err)
{
    struct slots *s = ctx;
    struct vt_slot *slot;

    if (key.len != 16 || vt_get_u64be(key.ptr) != s->engine->epoch.epoch) {
        return VT_E_NOTFOUND;
    }
    slot = vt_grow(s->list, sizeof *slot, s->count, &s->cap, 64);
    if (slot != NULL) {
        s->list = slot;
        slot += s->count++;
        slot->slot = vt_get_u64be(key.ptr + 8);
        slot->bytes = vt_view_of(vt_memdup(value.ptr, value.len), value.len);
    }
    if (slot == NULL || slot->bytes.ptr == NULL ||
        !vt_engine_note_slot(s->engine, slot->slot, value.len)) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for the engine");
    }
    return VT_OK;
}

static void slots_free(struct slots *s)
{
    for (size_t i = 0; i < s->count; i++) {
        vt_free((void *)(uintptr_t)s->list[i].bytes.ptr);
    }
    vt_free(s->list);
}

/* proof: seal of the newest final block, which may be the epoch's parent. */
static vt_status create(struct vt_engine *engine, const struct slots *slots,
                        struct vt_view proof, struct vt_err *err)
{
    static const struct vt_view none = {NULL, 0};
    const struct vt_parts *parts = engine->of->parts;
    int is_new = engine->ctx->tip.height < engine->epoch.start_height;
    struct vt_cs_start start = {
        .size = VT_UPTO(struct vt_cs_start, handoff),
        .self = engine->self,
        .epoch = &engine->epoch,
        .final_height = engine->ctx->tip.height,
        .final_proof = is_new ? none : proof,
        .handoff = is_new ? proof : none,
    };

    start.slots.ptr = slots->list;
    start.slots.count = (uint32_t)slots->count;
    start.slots.stride = (uint32_t)sizeof slots->list[0];
    memcpy(start.seed, engine->ctx->args.seed, sizeof start.seed);
    memcpy(start.final_id, engine->ctx->tip.id.b, 32);
    return engine->table->create(parts->host, &parts->cfg, &start, &engine->cs,
                                 err);
}

vt_status vt_engine_open(struct vt_engine *engine, struct vt_err *err)
{
    struct vt_buf proof = VT_BUF_INIT(VT_SEAL_MAX);
    struct slots slots = {.engine = engine};
    struct vt_log_key from;
    struct vt_hash id;
    vt_status status;

    vt_log_key_slot(engine->epoch.epoch, 0, &from);
    status = vt_log_walk(&engine->ctx->args.log, VT_LOG_SLOT,
                         vt_log_key_view(&from), take_slot, &slots, err);
    if (status == VT_OK && engine->ctx->tip.height > 0) {
        status = vt_log_read_final(&engine->ctx->args.log,
                                   engine->ctx->tip.height, &id, &proof, err);
    }
    if (status == VT_OK) {
        status = create(engine, &slots, vt_buf_view(&proof), err);
    }
    slots_free(&slots);
    vt_buf_fini(&proof);
    return status;
}

void vt_engine_fini(struct vt_engine *engine)
{
    if (engine->cs != NULL) {
        engine->table->destroy(engine->cs);
        engine->cs = NULL;
    }
    vt_sign_queue_cancel(engine->ctx, engine);
    vt_engine_forget(engine);
    vt_heap_fini(&engine->deadlines);
    vt_map_free(engine->timers);
    vt_map_free(engine->slot_sizes);
    /* a chain whose next epoch cannot begin here is freed with none */
    engine->timers = NULL;
    engine->slot_sizes = NULL;
}
