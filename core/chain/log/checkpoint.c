/* SPDX-License-Identifier: Apache-2.0
 *
 * checkpoint.c - see checkpoint.h. The bytes are described in README.md.
 */
#include "chain/log/checkpoint.h"

#include "base/bytes.h"
#include "base/status.h"
#include "chain/log/behind_space.h"
#include "chain/log/pages.h"

#include <inttypes.h>

#define CHECKPOINT_KEY "checkpoint"
#define CHECKPOINT_LEN (136u + VT_STATE_HEAD_LEN)
#define INDEXED_KEY "indexed"
#define INDEXED_LEN 40u
#define REPORT_EVERY 65536u /* entries */

static vt_status read_row(const struct vt_store *ledger, const char *key,
                          struct vt_buf *out)
{
    const vt_status status = vt_log_read(&ledger[VT_LEDGER_ASSET], STATE_META,
                                         vt_view_str(key), out);

    return status == VT_E_LIMIT || (status == VT_OK && out->len != out->max)
               ? VT_E_CORRUPT
               : status;
}

vt_status vt_checkpoint_read(const struct vt_store *ledger,
                             struct vt_checkpoint *out)
{
    struct vt_buf value = VT_BUF_INIT(CHECKPOINT_LEN);
    const vt_status status = read_row(ledger, CHECKPOINT_KEY, &value);
    struct vt_rd rd;

    memset(out, 0, sizeof *out);
    vt_rd_init(&rd, vt_buf_view(&value));
    out->tip.height = vt_rd_u64(&rd);
    vt_rd_copy(&rd, out->tip.id.b, 32);
    out->tip.time_ms = (int64_t)vt_rd_u64(&rd);
    vt_rd_copy(&rd, out->state_root.b, 32);
    vt_rd_copy(&rd, out->tip.receipts_root.b, 32);
    out->tip.txs_total = vt_rd_u64(&rd);
    (void)vt_rd_amount(&rd); /* Release 0.2.0 kept the sum of all gas here. */
    vt_rd_copy(&rd, out->head, sizeof out->head);
    vt_buf_fini(&value);
    return status;
}

void vt_checkpoint_put(struct vt_writer *w, const struct vt_checkpoint *point)
{
    const struct vt_tip *tip = &point->tip;
    struct vt_buf value = VT_BUF_INIT(CHECKPOINT_LEN);
    struct vt_hash root;

    vt_state_root(tip->state, &root);
    (void)vt_buf_put_u64(&value, tip->height);
    (void)vt_buf_put(&value, tip->id.b, 32);
    (void)vt_buf_put_u64(&value, (uint64_t)tip->time_ms);
    (void)vt_buf_put(&value, root.b, 32);
    (void)vt_buf_put(&value, tip->receipts_root.b, 32);
    (void)vt_buf_put_u64(&value, tip->txs_total);
    (void)vt_buf_put_amount(&value, vt_amount_u64(0));
    vt_state_put_head(tip->state, &value);
    vt_writer_put_buf(w, STATE_META, vt_view_str(CHECKPOINT_KEY), &value);
    vt_buf_fini(&value);
}

void vt_indexed_put(struct vt_writer *w, const struct vt_tip *tip)
{
    uint8_t value[INDEXED_LEN];

    vt_put_u64(value, tip->height);
    memcpy(value + 8, tip->id.b, 32);
    vt_writer_put(w, STATE_META, vt_view_str(INDEXED_KEY),
                  vt_view_of(value, sizeof value));
}

vt_status vt_indexed_read(const struct vt_store *ledger, struct vt_tip *out)
{
    struct vt_buf value = VT_BUF_INIT(INDEXED_LEN);
    const vt_status status = read_row(ledger, INDEXED_KEY, &value);

    if (status == VT_OK) {
        out->height = vt_get_u64(value.data);
        memcpy(out->id.b, value.data + 8, 32);
    }
    vt_buf_fini(&value);
    return status;
}

/* ---- verifying ----------------------------------------------------------- */

struct tally {
    void (*progress)(void *ctx, uint64_t done, uint64_t total);
    void *ctx;
    uint64_t done, total;
};

static int count_entry(void *ctx, const struct vt_hash *key,
                       struct vt_view value)
{
    struct tally *t = ctx;

    (void)key;
    (void)value;
    if (++t->done % REPORT_EVERY == 0 && t->progress != NULL) {
        t->progress(t->ctx, t->done, t->total);
    }
    return 0;
}

/* Reading a page checks it. */
static vt_status read_all(const struct vt_state *state, struct tally *t,
                          uint64_t height, struct vt_err *err)
{
    for (enum vt_ledger_kind i = 0; i < VT_LEDGER_COUNT; i++) {
        t->total += vt_state_weight(state, i);
    }
    for (enum vt_ledger_kind i = 0; i < VT_LEDGER_COUNT; i++) {
        vt_state_walk(state, i, count_entry, t);
        if (vt_state_failure(state) != VT_OK) {
            return vt_err_set(err, vt_state_failure(state),
                              "a page of the %s ledger at block %" PRIu64
                              " cannot be read: %s",
                              vt_ledger_names[i], height,
                              vt_status_text(vt_state_failure(state)));
        }
    }
    if (t->progress != NULL) {
        t->progress(t->ctx, t->total, t->total);
    }
    return VT_OK;
}

vt_status vt_checkpoint_verify(const struct vt_store *ledger,
                               void (*progress)(void *ctx, uint64_t done,
                                                uint64_t total),
                               void *ctx, struct vt_err *err)
{
    struct tally tally = {.progress = progress, .ctx = ctx};
    struct vt_pages pages = {.ledger = ledger};
    struct vt_checkpoint point;
    vt_status status = vt_checkpoint_read(ledger, &point);

    if (status != VT_OK) {
        return vt_err_set(err, status,
                          "the state's checkpoint cannot be read: %s",
                          vt_status_text(status));
    }
    status = vt_pages_open(&pages, &point, err);
    if (status == VT_OK) {
        status = read_all(point.tip.state, &tally, point.tip.height, err);
    }
    vt_state_unref(point.tip.state);
    vt_pages_close(&pages);
    return status;
}
