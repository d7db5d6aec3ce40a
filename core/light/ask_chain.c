/* SPDX-License-Identifier: Apache-2.0
 *
 * ask_chain.c - block.get and chain.borders: headers and what is between
 * epochs, from what is kept or from a data node.
 */
#include "light/inside.h"

#include "base/status.h"

#include <inttypes.h>

#define BORDERS_MAX 64u

struct block_get {
    const struct vt_json *params;
    struct vt_buf header, seal;
};

static vt_status get_block(struct vt_ask *ask, void *what)
{
    struct block_get *b = what;
    const struct vt_json *id = vt_json_at(b->params, "id");
    struct vt_head head;
    struct vt_json_maker m;
    uint64_t height = 0;
    vt_status status;

    vt_ask_params(ask, &m);
    if (id != NULL) {
        vt_json_put(&m, "id", id);
    } else {
        height = vt_json_u64_or(b->params, "height", 0);
        vt_json_put_u64(&m, "height", height);
    }
    vt_json_put_u64(&m, "count", 0);
    status = vt_ask_block(ask, &m, &head, &b->header, &b->seal);
    return status == VT_OK && id == NULL && head.height != height
               ? vt_err_set(&ask->err, VT_E_CORRUPT,
                            "asked for block %" PRIu64
                            " it showed block %" PRIu64,
                            height, head.height)
               : status;
}

/* The newest one, or what was asked for; 1 when its bytes are here. */
static int is_kept(struct vt_light *light, struct block_get *b)
{
    struct vt_head head = {.height = 0};
    struct vt_hash id;
    int by_id = vt_json_get_hash(b->params, "id", &id, NULL) == VT_OK;

    if (!by_id && vt_json_at(b->params, "height") != NULL) {
        head.height = vt_json_u64_or(b->params, "height", 0);
    } else if (!vt_heads_get(light, by_id ? &id : NULL, &head)) {
        return 0;
    }
    return vt_heads_bytes(light, head.height, &b->header, &b->seal);
}

void vt_light_block_get(struct vt_light *light, const struct vt_json *params,
                        struct vt_far_answer *out)
{
    struct block_get b = {.params = params};
    struct vt_json_maker m;
    struct vt_header h;
    struct vt_hash id;

    vt_buf_init(&b.header, VT_HEADER_MAX);
    vt_buf_init(&b.seal, VT_SEAL_MAX);
    if ((is_kept(light, &b) ||
         vt_sources_ask(light, get_block, &b, out) == VT_OK) &&
        vt_header_decode(vt_buf_view(&b.header), &h, NULL) == VT_OK) {
        vt_header_id(vt_buf_view(&b.header), &id);
        vt_json_begin(&m);
        vt_show_header(&m, light->setup->rules, &h, &id);
        vt_json_put_hex(&m, "header", vt_buf_view(&b.header));
        vt_json_put_hex(&m, "proof", vt_buf_view(&b.seal));
        vt_json_open_array(&m, "txs");
        vt_json_close(&m);
        vt_far_finish(out, &m);
    }
    vt_buf_fini(&b.header);
    vt_buf_fini(&b.seal);
}

void vt_light_borders(struct vt_light *light, const struct vt_json *params,
                      struct vt_far_answer *out)
{
    uint64_t count = vt_json_u64_or(params, "count", BORDERS_MAX);
    struct vt_json_maker m;

    vt_json_begin_array(&m);
    vt_trail_borders(light, vt_json_u64_or(params, "first", 1),
                     count < BORDERS_MAX ? count : BORDERS_MAX, &m);
    vt_far_finish(out, &m);
}
