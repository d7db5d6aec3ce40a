/* SPDX-License-Identifier: Apache-2.0
 *
 * shape.c - see shape.h.
 */
#include "plugin/shape.h"

#include "config/chain_config.h"
#include "wire/block.h"

#include <string.h>

#define ITEMS_MAX 4096u
#define TEXT_MAX 4096u

/* A struct without views, or one that ends with the last of its views. */
#define PLAIN(T, last) .size = VT_UPTO(struct T, last)
#define VIEW(i, T, member, most)                                               \
    .view[i] = {(uint32_t)offsetof(struct T, member), (most)}
#define ONE(T, a, a_max) PLAIN(T, a), .views = 1, VIEW(0, T, a, a_max)
#define TWO(T, a, a_max, b, b_max)                                             \
    PLAIN(T, b), .views = 2, VIEW(0, T, a, a_max), VIEW(1, T, b, b_max)
#define EFFECT(id, ...)                                                        \
    [VT_EFF_##id] = {.name = #id, .need = VT_NEED_##id, __VA_ARGS__}
#define EVENT(id, ...) [VT_EV_##id] = {.name = #id, __VA_ARGS__}

static const struct vt_shape effects[] = {
    EFFECT(PERSIST, ONE(vt_eff_persist, bytes, VT_CS_SLOT_MAX)),
    EFFECT(SEND, ONE(vt_eff_send, msg, VT_CS_MSG_MAX)),
    EFFECT(TIMER, PLAIN(vt_eff_timer, delay_ns)),
    EFFECT(BUILD, ONE(vt_eff_build, payload, VT_HEADER_PAYLOAD_MAX)),
    EFFECT(VALIDATE, PLAIN(vt_eff_block, id)),
    EFFECT(SIGN, ONE(vt_eff_sign, msg, VT_CS_MSG_MAX)),
    EFFECT(VERIFY, PLAIN(vt_eff_verify, items)),
    EFFECT(STORE, PLAIN(vt_eff_block, id)),
    EFFECT(COMMIT, ONE(vt_eff_commit, proof, VT_SEAL_MAX)),
    EFFECT(FETCH, ONE(vt_eff_fetch, holders, VT_MEMBERS_MAX / 8u + 1u)),
    EFFECT(PENALIZE, ONE(vt_eff_accuse, reason, TEXT_MAX)),
    EFFECT(EVIDENCE, TWO(vt_eff_evidence, a, VT_CS_MSG_MAX, b, VT_CS_MSG_MAX)),
    EFFECT(SEALED, ONE(vt_eff_commit, proof, VT_SEAL_MAX)),
    EFFECT(HALT, ONE(vt_eff_text, text, TEXT_MAX)),
    EFFECT(HEAD, PLAIN(vt_eff_head, id)),
    EFFECT(REQUEUE, PLAIN(vt_eff_block, id)),
    EFFECT(SYNC, PLAIN(vt_eff_head, id)),
    EFFECT(WORK, ONE(vt_eff_work, header, VT_CS_MSG_MAX)),
    EFFECT(METRIC, PLAIN(vt_eff_metric, value)),
    EFFECT(TRACE, ONE(vt_eff_text, text, TEXT_MAX)),
    EFFECT(PROVE, ONE(vt_eff_prove, msg, VT_CS_MSG_MAX)),
    EFFECT(BATCH, ONE(vt_eff_batch, payload, VT_HEADER_PAYLOAD_MAX)),
    EFFECT(JOIN, TWO(vt_eff_join, payload, VT_HEADER_PAYLOAD_MAX, batches,
                     32u * VT_JOINED_MAX)),
    EFFECT(PLACE, PLAIN(vt_eff_block, id)),
    EFFECT(STAGE, ONE(vt_eff_stage, proof, VT_SEAL_MAX)),
    EFFECT(LANES, ONE(vt_eff_lanes, seats, 4u * VT_MEMBERS_MAX)),
};

/* What the host writes itself has no other limit than its length's type. */
#define ANY UINT32_MAX
#define DONE ONE(vt_ev_done, data, ANY)
#define BLOCK TWO(vt_ev_block, payload, ANY, flaw, ANY)

static const struct vt_shape events[] = {
    EVENT(START, PLAIN(vt_ev, wall_ms)),
    EVENT(TIMER, PLAIN(vt_ev_timer, timer)),
    EVENT(RECV, ONE(vt_ev_recv, msg, ANY)),
    EVENT(PERSISTED, DONE),
    EVENT(SIGNED, DONE),
    EVENT(VERIFIED, DONE),
    EVENT(BUILT, BLOCK),
    EVENT(VALIDATED, BLOCK),
    EVENT(FETCHED, BLOCK),
    EVENT(APPLIED, PLAIN(vt_ev_applied, state_root)),
    EVENT(PEER, PLAIN(vt_ev_peer, up)),
    EVENT(TXS, PLAIN(vt_ev_txs, size_bytes)),
    EVENT(MORE, PLAIN(vt_ev, wall_ms)),
    EVENT(SEAL, PLAIN(vt_ev_seal, successor)),
    EVENT(ADMIN, ONE(vt_ev_bytes, data, ANY)),
    EVENT(WORKED, DONE),
    EVENT(ANCHOR, PLAIN(vt_ev_anchor, id)),
    EVENT(PROVED, DONE),
};

const struct vt_shape *vt_shape_of_effect(uint32_t type)
{
    return type < sizeof effects / sizeof effects[0] && effects[type].size > 0
               ? &effects[type]
               : NULL;
}

const struct vt_shape *vt_shape_of_event(uint32_t type)
{
    static const struct vt_shape bare = {PLAIN(vt_ev, wall_ms)};

    type &= ~VT_EV_CRITICAL;
    return type < sizeof events / sizeof events[0] && events[type].size > 0
               ? &events[type]
               : &bare;
}

const struct vt_shape *vt_shape_of_need(const char *id)
{
    for (size_t i = 0; i < sizeof effects / sizeof effects[0]; i++) {
        if (effects[i].need != NULL && strcmp(effects[i].need, id) == 0) {
            return &effects[i];
        }
    }
    return NULL;
}

const struct vt_need *vt_need_find(struct vt_tab needs, const char *id)
{
    for (uint32_t i = 0; i < needs.count; i++) {
        if (strcmp(VT_AT(struct vt_need, needs, i)->id, id) == 0) {
            return VT_AT(struct vt_need, needs, i);
        }
    }
    return NULL;
}

void vt_shape_get(const struct vt_shape *shape, const void *object, uint32_t i,
                  struct vt_view *out)
{
    memcpy(out, (const uint8_t *)object + shape->view[i].at, sizeof *out);
}

void vt_shape_set(const struct vt_shape *shape, void *object, uint32_t i,
                  struct vt_view view)
{
    memcpy((uint8_t *)object + shape->view[i].at, &view, sizeof view);
}

/* VERIFY points to an array of structs that point further. */
static vt_status check_items(const struct vt_eff *eff, size_t *more)
{
    struct vt_eff_verify v;

    memcpy(&v, eff, VT_UPTO(struct vt_eff_verify, items));
    if (v.items.count > ITEMS_MAX ||
        v.items.stride < VT_UPTO(struct vt_verify_item, sig)) {
        return VT_E_INVALID;
    }
    for (uint32_t i = 0; i < v.items.count; i++) {
        const struct vt_verify_item *item =
            VT_AT(struct vt_verify_item, v.items, i);

        if (item->msg.len > VT_CS_MSG_MAX || item->sig.len > VT_CS_MSG_MAX) {
            return VT_E_LIMIT;
        }
        *more += sizeof *item + item->msg.len + item->sig.len;
    }
    return VT_OK;
}

vt_status vt_effect_check(const struct vt_eff *eff, size_t *more)
{
    const struct vt_shape *shape = vt_shape_of_effect(eff->type);

    *more = 0;
    if (shape == NULL || eff->size < shape->size || eff->reserved != 0) {
        return VT_E_INVALID;
    }
    for (uint32_t i = 0; i < shape->views; i++) {
        struct vt_view view;

        vt_shape_get(shape, eff, i, &view);
        if (view.len > shape->view[i].max) {
            return VT_E_LIMIT;
        }
        *more += view.len;
    }
    return eff->type == VT_EFF_VERIFY ? check_items(eff, more) : VT_OK;
}
