/* SPDX-License-Identifier: Apache-2.0
 *
 * vote_record.c - fuzz target for a stored vote record beside an empty log.
 */
#include "base/bytes.h"
#include "chain/log/vote_record.h"
#include "fuzz/targets.h"
#include "sim/disk.h"

static vt_status save(void *ctx, struct vt_view record, struct vt_err *err)
{
    (void)err;
    return vt_buf_put(ctx, record.ptr, record.len);
}

static enum vt_vote_loss open_once(struct vt_view stored, struct vt_buf *saved)
{
    struct vt_sim_disk *log = vt_sim_disk_new(NULL);
    const struct vt_vote_store store = {stored, VT_VOTES_CURRENT, save, saved};
    const struct vt_chain_args args = {
        .log = {&vt_sim_disk_table, vt_sim_disk_db(log)}, .votes = &store};
    struct vt_vote_record *record = NULL;
    enum vt_vote_loss loss;

    vt_fuzz_must(vt_vote_record_open(&args, &record, NULL) == VT_OK,
                 "a damaged record does not keep a node from starting");
    loss = vt_vote_record_loss(record);
    vt_vote_record_free(record);
    vt_sim_disk_free(log);
    return loss;
}

void vt_fuzz_vote_record(const struct vt_fuzz_target *self,
                         struct vt_view bytes)
{
    struct vt_buf first = VT_BUF_INIT(VT_VOTE_RECORD_MAX);
    struct vt_buf second = VT_BUF_INIT(VT_VOTE_RECORD_MAX);
    const enum vt_vote_loss loss = open_once(bytes, &first);

    (void)self;
    vt_fuzz_must(loss != VT_LOSS_NONE ||
                     (bytes.len >= 8 && vt_get_u64(bytes.ptr) == 0),
                 "only a record without votes vouches for an empty log");
    vt_fuzz_must(open_once(vt_buf_view(&first), &second) == loss &&
                     vt_view_eq(vt_buf_view(&first), vt_buf_view(&second)),
                 "a restart changes neither the verdict nor the record");
    vt_buf_fini(&first);
    vt_buf_fini(&second);
}
