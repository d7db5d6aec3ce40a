/* SPDX-License-Identifier: Apache-2.0
 *
 * shape.h - the structs of consensus events and effects as bytes: how long each
 * is, which of its members point to more, and how much that may be. Whoever
 * copies one, in this process or to another, asks here.
 */
#ifndef VT_PLUGIN_SHAPE_H
#define VT_PLUGIN_SHAPE_H

#include <vt/consensus.h>
#include <vt/plugin.h>

#define VT_SHAPE_VIEWS 2u
#define VT_SHAPE_SIZE_MAX 256u /* of any of the structs */
#define VT_JOINED_MAX 4096u    /* batches in one block */

struct vt_shape {
    uint32_t size;  /* up to the last member this host knows */
    uint32_t views; /* members of type struct vt_view */
    struct {
        uint32_t at;  /* bytes from the start of the struct */
        uint32_t max; /* bytes it may point to */
    } view[VT_SHAPE_VIEWS];
    const char *name; /* "SEND"; NULL for an unknown event */
    const char *need; /* of an effect: the id that its plugin must list */
};

/* NULL for a type this host does not know. Thread: any. */
const struct vt_shape *vt_shape_of_effect(uint32_t type);
/* Of an event whose type has no struct of its own: that of struct vt_ev. */
const struct vt_shape *vt_shape_of_event(uint32_t type);

/* The shape of the effect that a need stands for, or NULL. */
const struct vt_shape *vt_shape_of_need(const char *id);
/* The entry of a plugin's needs with this id, or NULL. */
const struct vt_need *vt_need_find(struct vt_tab needs, const char *id);

/* View i of such a struct, which may lie anywhere. */
void vt_shape_get(const struct vt_shape *shape, const void *object, uint32_t i,
                  struct vt_view *out);
void vt_shape_set(const struct vt_shape *shape, void *object, uint32_t i,
                  struct vt_view view);

/* May an engine emit this? *more gets the bytes it points to, with the structs
 * of VERIFY's items. Returns VT_OK; VT_E_INVALID for a malformed one;
 * VT_E_LIMIT when it points to too much. */
vt_status vt_effect_check(const struct vt_eff *eff, size_t *more);

#endif
