/* SPDX-License-Identifier: Apache-2.0
 *
 * posting_steps.c - stores the steps of the posting tree, and finds them there
 * or in the blocks that are not written yet.
 */
#include "chain/log/posting_steps.h"

#include "base/bytes.h"
#include "chain/log/behind_queue.h"
#include "ledger/posting_tree.h"

/* The first byte of a key; the lower ones are in posting_rows.h. */
enum row_kind { NUMBER_BY_HEIGHT = 16, STEP_BY_NUMBER };

#define KEY_LEN 9u
#define FAILURE "the posting tree's rows"
#define STEP_MAX (sizeof(struct vt_posting_step))

static struct vt_view key_of(enum row_kind kind, uint64_t number,
                             uint8_t out[KEY_LEN])
{
    out[0] = (uint8_t)kind;
    vt_put_u64be(out + 1, number);
    return vt_view_of(out, KEY_LEN);
}

void vt_posting_step_put(struct vt_writer *w,
                         const struct vt_behind_block *done)
{
    const struct vt_posting_step *step = vt_exec_posting_step(done->exec);
    struct vt_buf value = VT_BUF_INIT(STEP_MAX);
    uint8_t key[KEY_LEN];
    uint8_t number[8];

    if (step == NULL) {
        return;
    }
    vt_put_u64(number, step->before.blocks);
    vt_writer_put(w, STATE_POSTINGS,
                  key_of(NUMBER_BY_HEIGHT, done->block->header.height, key),
                  vt_view_of(number, sizeof number));
    (void)vt_buf_put(&value, step->leaf.b, VT_HASH_LEN);
    vt_writer_fail(w, vt_posting_tree_encode(&step->before, &value), FAILURE);
    vt_writer_put(w, STATE_POSTINGS,
                  key_of(STEP_BY_NUMBER, step->before.blocks, key),
                  vt_buf_view(&value));
    vt_buf_fini(&value);
}

static vt_status read_number(const struct vt_store *store, uint64_t height,
                             uint64_t *out)
{
    struct vt_buf value = VT_BUF_INIT(sizeof *out);
    uint8_t key[KEY_LEN];
    vt_status status = vt_log_read(
        store, STATE_POSTINGS, key_of(NUMBER_BY_HEIGHT, height, key), &value);

    if (status == VT_OK && value.len != sizeof *out) {
        status = VT_E_CORRUPT;
    }
    *out = status == VT_OK ? vt_get_u64(value.data) : 0;
    vt_buf_fini(&value);
    return status;
}

void vt_posting_step_delete(struct vt_writer *w, uint64_t height)
{
    uint8_t key[KEY_LEN];
    uint64_t number;
    const vt_status status = read_number(w->store, height, &number);

    if (status == VT_OK) {
        vt_writer_del(w, STATE_POSTINGS, key_of(STEP_BY_NUMBER, number, key));
        vt_writer_del(w, STATE_POSTINGS, key_of(NUMBER_BY_HEIGHT, height, key));
    } else if (status != VT_E_NOTFOUND) {
        vt_writer_fail(w, status, FAILURE);
    }
}

static vt_status read_step(const struct vt_store *store, uint64_t number,
                           struct vt_posting_step *out)
{
    struct vt_buf value = VT_BUF_INIT(STEP_MAX);
    uint8_t key[KEY_LEN];
    vt_status status = vt_log_read(store, STATE_POSTINGS,
                                   key_of(STEP_BY_NUMBER, number, key), &value);
    struct vt_rd rd;

    vt_rd_init(&rd, vt_buf_view(&value));
    vt_rd_copy(&rd, out->leaf.b, VT_HASH_LEN);
    if (status == VT_OK && (rd.failed ||
                            vt_posting_tree_decode(vt_view_of(rd.ptr, rd.left),
                                                   &out->before) != VT_OK ||
                            out->before.blocks != number)) {
        status = VT_E_CORRUPT;
    }
    vt_buf_fini(&value);
    return status;
}

static vt_status find_step(const void *context, uint64_t number,
                           struct vt_posting_step *out)
{
    const struct vt_behind *behind = context;

    VT_LIST_FOR (item, &behind->pending) {
        const struct vt_posting_step *step = vt_exec_posting_step(
            VT_CONTAINER(item, struct pending, list)->done.exec);

        if (step != NULL && step->before.blocks == number) {
            *out = *step;
            return VT_OK;
        }
    }
    return read_step(&behind->ctx->args.ledger[VT_LEDGER_ASSET], number, out);
}

static vt_status find_number(const struct vt_behind *behind, uint64_t height,
                             uint64_t *out)
{
    const struct vt_exec *exec = vt_behind_unwritten(behind, height);
    const struct vt_posting_step *step;

    if (exec == NULL) {
        return read_number(&behind->ctx->args.ledger[VT_LEDGER_ASSET], height,
                           out);
    }
    step = vt_exec_posting_step(exec);
    *out = step == NULL ? 0 : step->before.blocks;
    return step == NULL ? VT_E_NOTFOUND : VT_OK;
}

vt_status vt_behind_posting_path(const struct vt_behind *behind,
                                 uint64_t height, uint64_t blocks,
                                 uint64_t *number, struct vt_merkle_branch *out)
{
    struct vt_posting_step step;
    vt_status status = behind->ctx->args.keeps_history
                           ? find_number(behind, height, number)
                           : VT_E_UNSUPPORTED;

    if (status == VT_OK) {
        status = find_step(behind, *number, &step);
    }
    return status == VT_OK
               ? vt_posting_tree_path(&step, blocks, find_step, behind, out)
               : status;
}
