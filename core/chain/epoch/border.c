/* SPDX-License-Identifier: Apache-2.0
 *
 * border.c - where one epoch ends and the next begins: what a stranger must see
 * of it. Read from the blocks there, or, where this node's blocks begin later,
 * from what it took over with the state.
 */
#include "base/bytes.h"
#include "chain/inside.h"

#include <string.h>

static vt_status read_kept(const struct vt_store *log, uint64_t epoch,
                           struct vt_buf *out)
{
    struct vt_log_key key;

    vt_log_key_border(epoch, &key);
    return vt_log_read(log, VT_LOG_BORDER, vt_log_key_view(&key), out);
}

static vt_status read_block(const struct vt_store *log, uint64_t height,
                            struct vt_block **out)
{
    struct vt_hash id;
    vt_status status = vt_log_read_final(log, height, &id, NULL, NULL);

    return status == VT_OK ? vt_log_read_block(log, height, &id, out, NULL)
                           : status;
}

vt_status vt_border_read(const struct vt_chain *chain, uint64_t epoch,
                         struct vt_buf *out)
{
    const struct vt_store *log = &chain->args.log;
    const uint64_t start = chain->epochs[epoch]->cs.start_height;
    struct vt_block *last = NULL;
    struct vt_block *first = NULL;
    vt_status status;

    if (start <= chain->base_height) {
        return read_kept(log, epoch, out);
    }
    status = read_block(log, start, &first);
    if (status == VT_OK) {
        status = read_block(log, start - 1, &last);
    }
    if (status == VT_OK) {
        (void)vt_buf_put_var(out, last->raw_header);
        status = vt_buf_put_var(out, first->header.handoff);
    }
    vt_block_unref(last);
    vt_block_unref(first);
    return status;
}

vt_status vt_border_parent(const struct vt_chain *chain, uint64_t epoch,
                           uint64_t start, struct vt_hash *out,
                           struct vt_err *err)
{
    struct vt_buf kept = VT_BUF_INIT(VT_BORDER_MAX);
    struct vt_rd rd;
    vt_status status;

    if (start > chain->base_height) {
        return vt_log_read_final(&chain->args.log, start - 1, out, NULL, err);
    }
    status = read_kept(&chain->args.log, epoch, &kept);
    if (status == VT_OK) {
        vt_rd_init(&rd, vt_buf_view(&kept));
        vt_header_id(vt_rd_var(&rd, VT_BORDER_MAX), out);
        status = rd.failed ? VT_E_CORRUPT : VT_OK;
    }
    vt_buf_fini(&kept);
    return status;
}

vt_status vt_chain_border(const struct vt_chain *chain, uint64_t epoch,
                          struct vt_buf *out)
{
    return epoch == 0 || epoch >= chain->epoch_count
               ? VT_E_NOTFOUND
               : vt_border_read(chain, epoch, out);
}
