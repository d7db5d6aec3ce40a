/* SPDX-License-Identifier: Apache-2.0
 *
 * image.c - see image.h.
 */
#include "isolate/image.h"

#include "base/bytes.h"
#include "config/chain_config.h"

#include <string.h>

#define ITEMS_MAX 4096u
#define SLOTS_MAX 65536u
#define SCHEME_MAX 64u
#define PK_MAX 64u

/* ---- structs with views -------------------------------------------------- */

static void put_struct(struct vt_buf *out, const struct vt_shape *shape,
                       const void *object)
{
    static const struct vt_view nothing = {NULL, 0};
    size_t at = out->len;

    if (vt_buf_put(out, object, shape->size) != VT_OK) {
        return;
    }
    for (uint32_t i = 0; i < shape->views; i++) {
        struct vt_view view;

        vt_shape_get(shape, object, i, &view);
        vt_shape_set(shape, out->data + at, i, nothing);
        (void)vt_buf_put_var(out, view);
    }
}

/* object has room for VT_SHAPE_SIZE_MAX bytes. */
static void get_struct(struct vt_rd *rd, const struct vt_shape *shape,
                       void *object)
{
    vt_rd_copy(rd, object, shape->size);
    for (uint32_t i = 0; i < shape->views; i++) {
        vt_shape_set(shape, object, i, vt_rd_var(rd, shape->view[i].max));
    }
}

void *vt_image_get_rows(struct vt_rd *rd, struct vt_arena *arena, uint32_t max,
                        size_t size, struct vt_tab *out)
{
    const uint32_t count = vt_rd_u32(rd);
    void *rows = !rd->failed && count <= max
                     ? vt_arena_alloc(arena, (count + 1u) * size)
                     : NULL;

    *out = (struct vt_tab){rows, rows == NULL ? 0 : count, (uint32_t)size};
    rd->failed = rows == NULL;
    return rows;
}

void vt_image_put_event(struct vt_buf *out, const struct vt_ev *ev)
{
    (void)vt_buf_put_u32(out, ev->type);
    put_struct(out, vt_shape_of_event(ev->type), ev);
}

void vt_image_get_event(struct vt_rd *rd, union vt_image_event *ev)
{
    get_struct(rd, vt_shape_of_event(vt_rd_u32(rd)), ev);
}

/* ---- effects ------------------------------------------------------------- */

static void put_items(struct vt_buf *out, struct vt_tab items)
{
    (void)vt_buf_put_u32(out, items.count);
    for (uint32_t i = 0; i < items.count; i++) {
        const struct vt_verify_item *item =
            VT_AT(struct vt_verify_item, items, i);

        (void)vt_buf_put_u32(out, item->member);
        (void)vt_buf_put_u32(out, item->role);
        (void)vt_buf_put_var(out, item->msg);
        (void)vt_buf_put_var(out, item->sig);
    }
}

void vt_image_put_effect(struct vt_buf *out, const struct vt_eff *eff)
{
    const struct vt_shape *shape = vt_shape_of_effect(eff->type);
    struct vt_eff_verify verify;

    (void)vt_buf_put_u32(out, eff->type);
    if (eff->type != VT_EFF_VERIFY) {
        put_struct(out, shape, eff);
        return;
    }
    memcpy(&verify, eff, shape->size);
    put_items(out, verify.items);
    memset(&verify.items, 0, sizeof verify.items);
    put_struct(out, shape, &verify);
}

static void get_items(struct vt_rd *rd, struct vt_arena *arena,
                      struct vt_tab *out)
{
    struct vt_verify_item *items =
        vt_image_get_rows(rd, arena, ITEMS_MAX, sizeof *items, out);

    for (uint32_t i = 0; i < out->count; i++) {
        items[i].member = vt_rd_u32(rd);
        items[i].role = vt_rd_u32(rd);
        items[i].msg = vt_rd_var(rd, VT_CS_MSG_MAX);
        items[i].sig = vt_rd_var(rd, VT_CS_MSG_MAX);
    }
}

void vt_image_get_effect(struct vt_rd *rd, struct vt_arena *arena,
                         union vt_image_effect *eff)
{
    uint32_t type = vt_rd_u32(rd);
    const struct vt_shape *shape = vt_shape_of_effect(type);
    struct vt_tab items = VT_TAB_NONE;

    if (shape == NULL) {
        rd->failed = 1;
        return;
    }
    if (type == VT_EFF_VERIFY) {
        get_items(rd, arena, &items);
    }
    get_struct(rd, shape, eff);
    if (type == VT_EFF_VERIFY) {
        eff->verify.items = items;
    }
    rd->failed = rd->failed || eff->h.type != type;
    eff->h.size = shape->size;
}

/* ---- epochs and headers -------------------------------------------------- */

void vt_image_put_text(struct vt_buf *out, const char *text)
{
    (void)vt_buf_put_u8(out, text != NULL);
    if (text != NULL) {
        (void)vt_buf_put_var(out, vt_view_str(text));
    }
}

const char *vt_image_get_text(struct vt_rd *rd, struct vt_arena *arena,
                              size_t max)
{
    struct vt_view text;
    char *copy;

    if (vt_rd_u8(rd) == 0) {
        return NULL;
    }
    text = vt_rd_var(rd, max);
    copy = vt_arena_alloc(arena, text.len + 1);
    if (copy == NULL ||
        (text.len > 0 && memchr(text.ptr, '\0', text.len) != NULL)) {
        rd->failed = 1;
        return NULL;
    }
    if (text.len > 0) {
        memcpy(copy, text.ptr, text.len);
    }
    return copy;
}

void vt_image_put_epoch(struct vt_buf *out, const struct vt_cs_epoch *e)
{
    (void)vt_buf_put_u64(out, e->epoch);
    (void)vt_buf_put_u64(out, e->start_height);
    (void)vt_buf_put_u64(out, e->end_height);
    (void)vt_buf_put_u32(out,
                         VT_HAS(struct vt_cs_epoch, e, rules) ? e->rules : 1);
    (void)vt_buf_put(out, e->chain_id, 32);
    (void)vt_buf_put(out, e->parent, 32);
    (void)vt_buf_put(out, e->digest, 32);
    (void)vt_buf_put(out, e->beacon, 32);
    vt_image_put_text(out, e->scheme);
    (void)vt_buf_put_u32(out, e->members.count);
    for (uint32_t i = 0; i < e->members.count; i++) {
        const struct vt_member *m = VT_AT(struct vt_member, e->members, i);

        (void)vt_buf_put_u64(out, m->weight);
        (void)vt_buf_put_var(out, m->pk);
    }
}

void vt_image_get_epoch(struct vt_rd *rd, struct vt_arena *arena,
                        struct vt_cs_epoch *e)
{
    struct vt_member *members;

    memset(e, 0, sizeof *e);
    e->size = VT_UPTO(struct vt_cs_epoch, rules);
    e->epoch = vt_rd_u64(rd);
    e->start_height = vt_rd_u64(rd);
    e->end_height = vt_rd_u64(rd);
    e->rules = vt_rd_u32(rd);
    vt_rd_copy(rd, e->chain_id, 32);
    vt_rd_copy(rd, e->parent, 32);
    vt_rd_copy(rd, e->digest, 32);
    vt_rd_copy(rd, e->beacon, 32);
    e->scheme = vt_image_get_text(rd, arena, SCHEME_MAX);
    members = vt_image_get_rows(rd, arena, VT_MEMBERS_MAX, sizeof *members,
                                &e->members);
    for (uint32_t i = 0; i < e->members.count; i++) {
        members[i].index = i;
        members[i].weight = vt_rd_u64(rd);
        members[i].pk = vt_rd_var(rd, PK_MAX);
    }
}

static const struct vt_shape header_shape = {
    .size = VT_UPTO(struct vt_cs_header, payload),
    .views = 1,
    .view = {{(uint32_t)offsetof(struct vt_cs_header, payload), UINT32_MAX}}};

void vt_image_put_header(struct vt_buf *out, const struct vt_cs_header *header)
{
    (void)vt_buf_put_u8(out, header != NULL);
    if (header != NULL) {
        put_struct(out, &header_shape, header);
    }
}

const struct vt_cs_header *vt_image_get_header(struct vt_rd *rd,
                                               struct vt_cs_header *header)
{
    if (vt_rd_u8(rd) == 0) {
        return NULL;
    }
    get_struct(rd, &header_shape, header);
    return header;
}

/* ---- the start of an instance -------------------------------------------- */

void vt_image_put_start(struct vt_buf *out, const struct vt_cs_start *s)
{
    (void)vt_buf_put_u32(out, s->self);
    (void)vt_buf_put(out, s->seed, 32);
    (void)vt_buf_put_u64(out, s->final_height);
    (void)vt_buf_put(out, s->final_id, 32);
    (void)vt_buf_put_var(out, s->final_proof);
    (void)vt_buf_put_var(out, s->handoff);
    (void)vt_buf_put_u32(out,
                         VT_HAS(struct vt_cs_start, s, flags) ? s->flags : 0);
    (void)vt_buf_put_u32(out, s->slots.count);
    for (uint32_t i = 0; i < s->slots.count; i++) {
        const struct vt_slot *slot = VT_AT(struct vt_slot, s->slots, i);

        (void)vt_buf_put_u64(out, slot->slot);
        (void)vt_buf_put_var(out, slot->bytes);
    }
}

void vt_image_get_start(struct vt_rd *rd, struct vt_arena *arena,
                        struct vt_cs_start *s)
{
    struct vt_slot *slots;

    memset(s, 0, sizeof *s);
    s->size = VT_UPTO(struct vt_cs_start, flags);
    s->self = vt_rd_u32(rd);
    vt_rd_copy(rd, s->seed, 32);
    s->final_height = vt_rd_u64(rd);
    vt_rd_copy(rd, s->final_id, 32);
    s->final_proof = vt_rd_var(rd, UINT32_MAX);
    s->handoff = vt_rd_var(rd, UINT32_MAX);
    s->flags = vt_rd_u32(rd);
    slots = vt_image_get_rows(rd, arena, SLOTS_MAX, sizeof *slots, &s->slots);
    for (uint32_t i = 0; i < s->slots.count; i++) {
        slots[i].slot = vt_rd_u64(rd);
        slots[i].bytes = vt_rd_var(rd, VT_CS_SLOT_MAX);
    }
}
