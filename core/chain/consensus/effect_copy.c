/* SPDX-License-Identifier: Apache-2.0
 *
 * effect_copy.c - an effect is copied whole while the engine emits it: one
 * allocation for the struct and all it points to. What an engine may emit, and
 * how much, says plugin/shape.h.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "chain/consensus/consensus.h"
#include "plugin/shape.h"

#include <string.h>

static uint8_t *take_view(struct vt_view *view, uint8_t *to)
{
    if (view->len > 0) {
        memcpy(to, view->ptr, view->len);
    }
    view->ptr = to;
    return to + view->len;
}

static void take_items(struct vt_effect *e)
{
    struct vt_tab from = e->u.verify.items;
    struct vt_verify_item *items = (struct vt_verify_item *)(void *)e->bytes;
    uint8_t *to = (uint8_t *)(items + from.count);

    for (uint32_t i = 0; i < from.count; i++) {
        items[i] = *VT_AT(struct vt_verify_item, from, i);
        to = take_view(&items[i].msg, to);
        to = take_view(&items[i].sig, to);
    }
    e->u.verify.items.ptr = items;
    e->u.verify.items.stride = (uint32_t)sizeof items[0];
}

vt_status vt_effect_copy(const struct vt_eff *eff, struct vt_effect **out)
{
    const struct vt_shape *shape;
    size_t more;
    vt_status status = vt_effect_check(eff, &more);
    uint8_t *to;

    if (status != VT_OK) {
        return status;
    }
    *out = vt_alloc(sizeof **out + more);
    if (*out == NULL) {
        return VT_E_NOMEM;
    }
    shape = vt_shape_of_effect(eff->type);
    memcpy(&(*out)->u, eff, shape->size);
    vt_list_init(&(*out)->list);
    to = (*out)->bytes;
    for (uint32_t i = 0; i < shape->views; i++) {
        struct vt_view view;

        vt_shape_get(shape, eff, i, &view);
        to = take_view(&view, to);
        vt_shape_set(shape, &(*out)->u, i, view);
    }
    if (eff->type == VT_EFF_VERIFY) {
        take_items(*out);
    }
    return VT_OK;
}
