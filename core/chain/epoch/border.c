/* SPDX-License-Identifier: Apache-2.0
 *
 * border.c - where one epoch ends and the next begins: what a stranger must see
 * of it. Read from the blocks there, or, where this node's blocks begin later,
 * from what it took over with the state or kept when it pruned them.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "chain/epoch/epochs.h"

#include <string.h>

static vt_status read_kept(const struct vt_store *log, uint64_t epoch,
                           struct vt_buf *out)
{
    struct vt_log_key key;

    vt_log_key_border(epoch, &key);
    return vt_log_read(log, VT_LOG_BORDER, vt_log_key_view(&key), out);
}

vt_status vt_border_read(const struct vt_epochs *epochs, uint64_t epoch,
                         struct vt_buf *out)
{
    const struct vt_store *log = &epochs->ctx->args.log;
    const uint64_t start = epochs->list[epoch]->cs.start_height;
    struct vt_block *last = NULL;
    struct vt_block *first = NULL;
    vt_status status;

    status = vt_log_read_at(log, start, &first, NULL, NULL);
    if (status == VT_OK) {
        status = vt_log_read_at(log, start - 1, &last, NULL, NULL);
    }
    if (status == VT_OK) {
        (void)vt_buf_put_var(out, last->raw_header);
        status = vt_buf_put_var(out, first->header.handoff);
    }
    vt_block_unref(last);
    vt_block_unref(first);
    /* The commit that prunes those blocks stores the border. */
    return status == VT_E_NOTFOUND ? read_kept(log, epoch, out) : status;
}

vt_status vt_border_parent(const struct vt_epochs *epochs, uint64_t epoch,
                           uint64_t start, struct vt_hash *out,
                           struct vt_err *err)
{
    struct vt_buf kept = VT_BUF_INIT(VT_BORDER_MAX);
    struct vt_rd rd;
    vt_status status;

    if (start > epochs->disk->first_height) {
        return vt_log_read_final(&epochs->ctx->args.log, start - 1, out, NULL,
                                 err);
    }
    status = read_kept(&epochs->ctx->args.log, epoch, &kept);
    if (status == VT_OK) {
        vt_rd_init(&rd, vt_buf_view(&kept));
        vt_header_id(vt_rd_var(&rd, VT_BORDER_MAX), out);
        status = rd.failed ? VT_E_CORRUPT : VT_OK;
    }
    vt_buf_fini(&kept);
    return status;
}

/* ---- blocks around the border -------------------------------------------- */

int vt_handover_is_tail(const struct vt_epochs *epochs,
                        const struct vt_state *parent, uint64_t height)
{
    struct vt_epoch_entry entry;
    struct vt_switch sw;

    if (vt_epoch_entry_get(parent, epochs->current->cs.epoch + 1, &entry) ==
        VT_OK) {
        return 1;
    }
    return vt_switch_get(parent, &sw) == VT_OK &&
           sw.phase == VT_SWITCH_SEALING && height > sw.at;
}

uint64_t vt_handover_end(const struct vt_epochs *epochs)
{
    struct vt_epoch_entry entry;
    struct vt_switch sw;

    if (epochs->ctx->tip.state == NULL || epochs->current == NULL) {
        return 0;
    }
    if (vt_epoch_entry_get(epochs->ctx->tip.state,
                           epochs->current->cs.epoch + 1, &entry) == VT_OK) {
        return entry.start_height - 1;
    }
    return vt_switch_get(epochs->ctx->tip.state, &sw) == VT_OK &&
                   sw.phase == VT_SWITCH_SEALING
               ? sw.at
               : 0;
}

static int is_first(const struct vt_epochs *epochs, uint64_t height)
{
    return epochs->current->cs.epoch > 0 &&
           height == epochs->current->cs.start_height;
}

/* An epoch has at least switch_freeze blocks, so none is first and last. */
static int is_last(const struct vt_state *parent, uint64_t height,
                   struct vt_hash *successor)
{
    struct vt_switch sw;

    if (vt_switch_get(parent, &sw) != VT_OK || sw.phase != VT_SWITCH_SEALING ||
        sw.at != height) {
        return 0;
    }
    *successor = sw.digest;
    return 1;
}

static vt_status put_first(const struct vt_epochs *epochs, struct vt_buf *out)
{
    struct vt_buf seal = VT_BUF_INIT(VT_SEAL_MAX);
    struct vt_buf proof = VT_BUF_INIT(VT_SEAL_MAX);
    struct vt_handoff handoff = {.spec = vt_buf_view(&epochs->current->spec)};
    const struct vt_epoch *before = epochs->list[epochs->current->cs.epoch - 1];
    const uint64_t height = epochs->current->cs.start_height - 1;
    struct vt_hash id;
    vt_status status =
        vt_log_read_final(&epochs->ctx->args.log, height, &id, &seal, NULL);

    if (status == VT_OK) {
        status =
            vt_epoch_shorten(before, height, &id, vt_buf_view(&seal), &proof);
    }
    if (status == VT_OK) {
        memcpy(handoff.random, epochs->current->random, 32);
        handoff.proof = vt_buf_view(&proof);
        status = vt_handoff_encode(&handoff, out);
    }
    vt_buf_fini(&seal);
    vt_buf_fini(&proof);
    return status;
}

vt_status vt_handover_handoff(const struct vt_epochs *epochs,
                              const struct vt_state *parent, uint64_t height,
                              struct vt_buf *out)
{
    struct vt_hash successor;

    if (is_first(epochs, height)) {
        return put_first(epochs, out);
    }
    return is_last(parent, height, &successor)
               ? vt_buf_put(out, successor.b, sizeof successor.b)
               : VT_OK;
}

static const char *first_fault(const struct vt_epochs *epochs,
                               const struct vt_header *h)
{
    const struct vt_epoch *e = epochs->current;
    struct vt_err err = VT_ERR_INIT;
    struct vt_handoff handoff;

    if (vt_handoff_decode(h->handoff, &handoff) != VT_OK) {
        return "the handoff of its epoch is malformed";
    }
    if (!vt_view_eq(handoff.spec, vt_buf_view(&e->spec)) ||
        memcmp(handoff.random, e->random, 32) != 0) {
        return "its handoff names another epoch than was agreed";
    }
    if (vt_epoch_seal(epochs->list[e->cs.epoch - 1], 0, h->height - 1,
                      &h->parent, handoff.proof, VT_SEAL_FULL_OR_SHORT,
                      &err) != VT_OK) {
        return "its handoff does not prove that its parent is final";
    }
    return NULL;
}

const char *vt_handover_fault(const struct vt_epochs *epochs,
                              const struct vt_state *parent,
                              const struct vt_header *h)
{
    struct vt_hash successor;

    if (is_first(epochs, h->height)) {
        return first_fault(epochs, h);
    }
    if (is_last(parent, h->height, &successor)) {
        return vt_view_eq(h->handoff,
                          vt_view_of(successor.b, sizeof successor.b))
                   ? NULL
                   : "it ends its epoch and does not name the next one";
    }
    return h->handoff.len == 0 ? NULL : "it has a handoff out of place";
}
