/* SPDX-License-Identifier: Apache-2.0
 *
 * image.h - what crosses between node and plugin host, as bytes and back: the
 * structs of vt/consensus.h and vt/settlement.h with all they point to.
 * Pointers stay behind. What is read borrows from the message. Private to
 * core/isolate.
 *
 * Readers set rd->failed for whatever is out of bounds; the caller looks once
 * at the end.
 */
#ifndef VT_ISOLATE_IMAGE_H
#define VT_ISOLATE_IMAGE_H

#include <vt/settlement.h>

#include "base/arena.h"
#include "base/buf.h"
#include "plugin/shape.h"

/* Bytes of all that one effect may point to. */
#define VT_IMAGE_EFFECT_MAX (UINT32_C(16) << 20)

/* Reads a count of at most max and returns that many zeroed rows in arena, as
 * *out describes them. After a failure, out has no rows. */
void *vt_image_get_rows(struct vt_rd *rd, struct vt_arena *arena, uint32_t max,
                        size_t size, struct vt_tab *out);

union vt_image_event {
    struct vt_ev h;
    uint8_t room[VT_SHAPE_SIZE_MAX];
};
void vt_image_put_event(struct vt_buf *out, const struct vt_ev *ev);
void vt_image_get_event(struct vt_rd *rd, union vt_image_event *ev);

union vt_image_effect {
    struct vt_eff h;
    struct vt_eff_verify verify;
    struct vt_eff_metric metric;
    uint8_t room[VT_SHAPE_SIZE_MAX];
};
/* eff passed vt_effect_check(). */
void vt_image_put_effect(struct vt_buf *out, const struct vt_eff *eff);
/* VERIFY's items lie in arena. */
void vt_image_get_effect(struct vt_rd *rd, struct vt_arena *arena,
                         union vt_image_effect *eff);

/* An epoch; its members lie in arena. cfg is for the reader to set. */
void vt_image_put_epoch(struct vt_buf *out, const struct vt_cs_epoch *epoch);
void vt_image_get_epoch(struct vt_rd *rd, struct vt_arena *arena,
                        struct vt_cs_epoch *epoch);

/* NULL is fine. */
void vt_image_put_header(struct vt_buf *out, const struct vt_cs_header *header);
/* Returns header, or NULL for NULL. */
const struct vt_cs_header *vt_image_get_header(struct vt_rd *rd,
                                               struct vt_cs_header *header);

/* What create() gets beside the epoch; slots lie in arena. */
void vt_image_put_start(struct vt_buf *out, const struct vt_cs_start *start);
void vt_image_get_start(struct vt_rd *rd, struct vt_arena *arena,
                        struct vt_cs_start *start);

void vt_image_put_request(struct vt_buf *out,
                          const struct vt_st_request *request);
void vt_image_get_request(struct vt_rd *rd, struct vt_st_request *request);
void vt_image_put_note(struct vt_buf *out, const struct vt_st_note *note);
void vt_image_get_note(struct vt_rd *rd, struct vt_st_note *note);

/* Text that ends with a NUL; NULL stays NULL. */
void vt_image_put_text(struct vt_buf *out, const char *text);
const char *vt_image_get_text(struct vt_rd *rd, struct vt_arena *arena,
                              size_t max);

#endif
