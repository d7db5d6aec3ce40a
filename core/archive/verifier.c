/* SPDX-License-Identifier: Apache-2.0
 *
 * verifier.c - ties old blocks to this node's own chain. A header names the id,
 * the receipts and the state of the block below it, so trust descends from the
 * log's first block. A seal alone would also fit a block of another history.
 */
#include "archive/sources.h"

#include "base/bytes.h"
#include "base/status.h"

/* Of the headers on the way down, it remembers one in so many, and all that are
 * this near. So a gap of 100 million blocks takes 40 MB. */
#define STRIDE VT_HISTORY_ITEMS_MAX

struct vt_commitment vt_commitment_of(const struct vt_header *above)
{
    return (struct vt_commitment){above->height - 1, above->parent,
                                  above->receipts_root, above->state_root};
}

vt_status vt_commitment_read(const struct vt_chain *chain, uint64_t height,
                             struct vt_commitment *out, struct vt_err *err)
{
    struct vt_block *above = NULL;
    const vt_status status =
        vt_stored_block(chain, height + 1, &above, NULL, err);

    if (status == VT_OK) {
        *out = vt_commitment_of(&above->header);
    }
    vt_block_unref(above);
    return status;
}

static vt_status foreign(struct vt_err *err)
{
    return vt_err_set(err, VT_E_CORRUPT,
                      "it is not the block of this node's chain");
}

/* ---- records ------------------------------------------------------------- */

vt_status vt_record_verify(struct vt_view record,
                           const struct vt_commitment *commitment, int is_own,
                           struct vt_archived *out, struct vt_err *err)
{
    vt_status status = vt_archived_decode(record, out, err);

    if (status != VT_OK) {
        return status == VT_E_NOMEM ? status : VT_E_CORRUPT;
    }
    if (!vt_hash_eq(&out->block->id, &commitment->id)) {
        status = foreign(err);
    } else {
        status = vt_archived_check_receipts(out, &commitment->receipts_root);
        (void)vt_err_set(err, status,
                         "its receipts do not fit the next header");
    }
    if (status != VT_OK) {
        vt_archived_fini(out);
    } else if (!is_own) {
        out->effects = 0;
        out->timers = out->postings = out->balances = vt_view_of(NULL, 0);
    }
    return status;
}

struct record_search {
    struct vt_chain *chain;
    const struct vt_commitment *commitment;
    struct vt_archived *out;
};

static vt_status accept_record(void *ctx, struct vt_view item, int is_own,
                               struct vt_err *err)
{
    struct record_search *s = ctx;
    vt_status status =
        vt_record_verify(item, s->commitment, is_own, s->out, err);

    /* The node checked its own seals when it took them. */
    if (status == VT_OK && !is_own) {
        status =
            vt_stored_check_seal(s->chain, s->out->block, s->out->seal, err);
    }
    if (status != VT_OK) {
        vt_archived_fini(s->out);
    }
    return status;
}

static uint32_t limited(uint64_t count)
{
    return count < VT_HISTORY_ITEMS_MAX ? (uint32_t)count
                                        : VT_HISTORY_ITEMS_MAX;
}

vt_status vt_record_fetch(struct vt_history *h, struct vt_source *source,
                          enum vt_history_item item, uint64_t count,
                          const struct vt_commitment *commitment,
                          struct vt_archived *out, struct vt_err *err)
{
    const struct vt_history_request request = {
        .item = item, .height = commitment->height, .count = limited(count)};
    struct record_search search = {h->args.chain, commitment, out};

    memset(out, 0, sizeof *out);
    return vt_source_get(h, source, request, accept_record, &search, err);
}

/* ---- the way down -------------------------------------------------------- */

void vt_verifier_fini(struct vt_verifier *v)
{
    vt_source_fini(&v->headers);
    vt_source_fini(&v->records);
    vt_buf_fini(&v->known);
}

/* Returns NULL if there is none. */
static struct vt_commitment *lowest_known(const struct vt_verifier *v)
{
    return v->known.len == 0 ? NULL
                             : (void *)(v->known.data + v->known.len -
                                        sizeof(struct vt_commitment));
}

static vt_status remember(struct vt_verifier *v,
                          const struct vt_commitment *commitment,
                          struct vt_err *err)
{
    v->known.max = SIZE_MAX;
    if (vt_buf_put(&v->known, commitment, sizeof *commitment) != VT_OK) {
        vt_buf_clear(&v->known);
        return vt_err_set(err, VT_E_NOMEM, "there is no memory");
    }
    return VT_OK;
}

/* Begins right above the height if the log has that block, or else at its first
 * one. Returns VT_E_STATE while the chain has not come so far. */
static vt_status begin_in_log(struct vt_history *h, struct vt_verifier *v,
                              uint64_t height, struct vt_err *err)
{
    const uint64_t first = vt_chain_first_height(h->args.chain);
    struct vt_commitment commitment;
    const vt_status status = vt_commitment_read(
        h->args.chain, height < first ? first - 1 : height, &commitment, err);

    if (status == VT_OK) {
        return remember(v, &commitment, err);
    }
    return status == VT_E_NOTFOUND ? VT_E_STATE : status;
}

/* Replaces a commitment with that of the block below. */
static vt_status accept_header(void *ctx, struct vt_view item, int is_own,
                               struct vt_err *err)
{
    struct vt_commitment *commitment = ctx;
    struct vt_header header;
    struct vt_hash id;

    (void)is_own;
    vt_header_id(item, &id);
    if (!vt_hash_eq(&id, &commitment->id) ||
        vt_header_decode(item, &header, err) != VT_OK) {
        return foreign(err);
    }
    *commitment = vt_commitment_of(&header);
    return VT_OK;
}

static vt_status descend(struct vt_history *h, struct vt_verifier *v,
                         uint64_t height, struct vt_err *err)
{
    struct vt_commitment *lowest = lowest_known(v);
    struct vt_commitment below = *lowest;
    const struct vt_history_request request = {
        .item = VT_HISTORY_HEADERS_DOWN,
        .height = lowest->height,
        .count = limited(lowest->height - height)};
    const vt_status status =
        vt_source_get(h, &v->headers, request, accept_header, &below, err);

    if (status != VT_OK) {
        return status;
    }
    if (lowest->height % STRIDE == 0 || lowest->height - height <= STRIDE) {
        return remember(v, &below, err);
    }
    *lowest = below;
    return VT_OK;
}

vt_status vt_verifier_step(struct vt_history *h, struct vt_verifier *v,
                           uint64_t height, struct vt_progress *progress,
                           struct vt_archived *out, struct vt_err *err)
{
    const struct vt_commitment *lowest;

    memset(out, 0, sizeof *out);
    /* A backfill may have come below what is known here. */
    if (height + 1 >= vt_chain_first_height(h->args.chain) &&
        v->known.len > 0 && lowest_known(v)->height != height) {
        vt_buf_clear(&v->known);
    }
    while ((lowest = lowest_known(v)) != NULL && lowest->height < height) {
        v->known.len -= sizeof *lowest;
    }
    progress->state = progress->state != NULL ? progress->state : "fetching";
    if (lowest == NULL) {
        return begin_in_log(h, v, height, err);
    }
    progress->height = lowest->height;
    if (lowest->height > height) {
        progress->state = "verifying";
        return descend(h, v, height, err);
    }
    progress->state = "fetching";
    v->commitment = *lowest;
    return vt_record_fetch(h, &v->records, VT_HISTORY_RECORDS_UP,
                           VT_HISTORY_ITEMS_MAX, &v->commitment, out, err);
}
