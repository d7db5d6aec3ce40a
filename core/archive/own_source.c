/* SPDX-License-Identifier: Apache-2.0
 *
 * own_source.c - headers, records and parts of states from this node's own log
 * and archive.
 */
#include "archive/sources.h"

#include "archive/snapshots.h"
#include "base/bytes.h"
#include "base/status.h"
#include "chain/statement.h"

/* A record must fit a frame of a segment. Larger lists are left to a replay. */
#define EFFECT_MAX ((size_t)32 << 20)

typedef vt_status read_effect_fn(const struct vt_chain *chain, uint64_t height,
                                 enum vt_block_effect effect,
                                 struct vt_buf *out);

static void put_effects(struct vt_buf *out, const struct vt_chain *chain,
                        uint64_t height, read_effect_fn *read_effect)
{
    struct vt_buf lists[] = {VT_BUF_INIT(EFFECT_MAX), VT_BUF_INIT(EFFECT_MAX),
                             VT_BUF_INIT(EFFECT_MAX)};
    const size_t count = sizeof lists / sizeof lists[0];
    struct vt_archived found = {.effects = vt_stored_effects(chain, height)};

    for (uint32_t i = 0; i < count; i++) {
        const enum vt_block_effect effect = (enum vt_block_effect)(1u << i);

        if ((found.effects & effect) != 0 &&
            read_effect(chain, height, effect, &lists[i]) != VT_OK) {
            found.effects &= ~(uint32_t)effect;
        }
    }
    /* A list that was pruned meanwhile has read as an empty one. */
    found.effects &= vt_stored_effects(chain, height);
    found.timers = vt_buf_view(&lists[0]);
    found.postings = vt_buf_view(&lists[1]);
    found.balances = vt_buf_view(&lists[2]);
    vt_archived_put_effects(out, &found);
    for (size_t i = 0; i < count; i++) {
        vt_buf_fini(&lists[i]);
    }
}

void vt_archived_put_stored_effects(struct vt_buf *out,
                                    const struct vt_chain *chain,
                                    uint64_t height)
{
    put_effects(out, chain, height, vt_stored_effect);
}

static vt_status read_newest_effect(const struct vt_chain *chain,
                                    uint64_t height,
                                    enum vt_block_effect effect,
                                    struct vt_buf *out)
{
    if (effect == VT_BLOCK_TIMERS) {
        return vt_chain_timers(chain, height, out);
    }
    return effect == VT_BLOCK_POSTINGS ? vt_chain_postings(chain, height, out)
                                       : vt_chain_balances(chain, height, out);
}

void vt_archived_put_newest_effects(struct vt_buf *out,
                                    const struct vt_chain *chain,
                                    uint64_t height)
{
    put_effects(out, chain, height, read_newest_effect);
}

static vt_status put_stored_receipts(const struct vt_chain *chain,
                                     const struct vt_block *block,
                                     struct vt_buf *out)
{
    struct vt_buf result = VT_BUF_INIT(VT_RUN_RESULT_MAX);
    vt_status status = vt_stored_has_receipts(chain, &block->id);

    for (uint32_t i = 0; i < block->header.tx_count && status == VT_OK; i++) {
        struct vt_receipt receipt;

        vt_buf_clear(&result);
        status = vt_stored_receipt(chain, &block->txs[i].id, &receipt, &result);
        vt_archived_put_receipt(out, &receipt, vt_buf_view(&result));
    }
    vt_buf_fini(&result);
    return status;
}

static vt_status read_log(const struct vt_chain *chain,
                          const struct vt_history_request *request,
                          int is_for_peer, struct vt_buf *out,
                          struct vt_err *err)
{
    struct vt_buf seal = VT_BUF_INIT(VT_SEAL_MAX);
    struct vt_block *block = NULL;
    vt_status status =
        vt_stored_block(chain, request->height, &block, &seal, err);

    if (status == VT_OK && request->item == VT_HISTORY_HEADERS_DOWN) {
        (void)vt_buf_put(out, block->raw_header.ptr, block->raw_header.len);
    } else if (status == VT_OK) {
        vt_archived_put_block(out, block, vt_buf_view(&seal));
        status = put_stored_receipts(chain, block, out);
        if (status != VT_OK) {
            (void)vt_err_set(err, status, "the state store cannot be read");
        } else if (!is_for_peer) {
            vt_archived_put_stored_effects(out, chain, request->height);
        }
    }
    vt_block_unref(block);
    vt_buf_fini(&seal);
    return status;
}

static vt_status read_archive(struct vt_archive *archive,
                              struct vt_cursor *cursor,
                              const struct vt_history_request *request,
                              int is_for_peer, struct vt_buf *out,
                              struct vt_err *err)
{
    struct vt_archived found;
    const vt_status status =
        vt_archive_record(archive, cursor, request->height, &found, err);

    if (status == VT_OK && request->item == VT_HISTORY_HEADERS_DOWN) {
        (void)vt_buf_put(out, found.block->raw_header.ptr,
                         found.block->raw_header.len);
    } else if (status == VT_OK) {
        found.effects = is_for_peer ? 0 : found.effects;
        vt_archived_encode(&found, out);
    }
    vt_archived_fini(&found);
    return status;
}

vt_status vt_own_read(struct vt_history *h, enum vt_own_source where,
                      struct vt_cursor *cursor,
                      const struct vt_history_request *request, int is_for_peer,
                      struct vt_buf *out, struct vt_err *err)
{
    const int is_state = request->item == VT_HISTORY_STATE_PART;
    vt_status status = VT_E_NOTFOUND;

    vt_buf_clear(out);
    if (where == VT_OWN_LOG && !is_state) {
        status = read_log(h->args.chain, request, is_for_peer, out, err);
    } else if (where == VT_OWN_ARCHIVE && h->archive != NULL) {
        status = is_state ? vt_snapshots_put_part(&h->archive->catalog,
                                                  request->height,
                                                  request->count - 1, out, err)
                          : read_archive(h->archive, cursor, request,
                                         is_for_peer, out, err);
    }
    return status == VT_OK && out->failed != VT_OK
               ? vt_err_set(err, out->failed, "a block cannot be copied: %s",
                            vt_status_text(out->failed))
               : status;
}

int vt_own_may_have(struct vt_history *h,
                    const struct vt_history_request *request)
{
    struct vt_contents archived = {0};
    struct vt_retention retention;

    if (h->archive != NULL) {
        archived = vt_catalog_contents(&h->archive->catalog);
    }
    if (request->item == VT_HISTORY_STATE_PART) {
        return archived.snapshots.count > 0;
    }
    vt_chain_retention(h->args.chain, &retention);
    return request->height <= archived.segments.newest.last ||
           request->height >= (request->item == VT_HISTORY_HEADERS_DOWN
                                   ? retention.first_height
                                   : retention.complete_from);
}
