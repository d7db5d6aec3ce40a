/* SPDX-License-Identifier: Apache-2.0
 *
 * transfer.c - see transfer.h.
 */
#include "cli/backup/transfer.h"

#include "cli/backup/diff.h"
#include "cli/backup/report.h"
#include "cli/progress.h"
#include "node/disk.h"

#include <inttypes.h>

#define MIB (UINT64_C(1) << 20)
#define COMMIT_BYTES (4 * MIB)
/* A backend's index and framing for one record, generously. */
#define RECORD_OVERHEAD 72u

struct run {
    struct vt_transfer *transfer;
    const struct vt_cli *cli;
    struct vt_dump source;
    struct vt_stores to;
    /* The open write transaction. */
    const struct vt_store *store;
    struct vt_db_tx *tx;
    uint64_t tx_bytes;
};

static vt_status commit(struct run *r, struct vt_err *err)
{
    struct vt_db_tx *tx = r->tx;

    r->tx = NULL;
    r->tx_bytes = 0;
    return tx == NULL ? VT_OK
                      : r->store->table->commit(tx, VT_COMMIT_SYNC, err);
}

static vt_status put(void *sink, uint32_t space,
                     const struct vt_dump_record *record, struct vt_err *err)
{
    struct run *r = sink;
    const struct vt_store *store =
        &r->to.set.at[vt_dump_owner(space, record->key.ptr[0])];
    vt_status status = VT_OK;

    if (r->tx != NULL &&
        (store->db != r->store->db || r->tx_bytes >= COMMIT_BYTES)) {
        status = commit(r, err);
    }
    if (status == VT_OK && r->tx == NULL) {
        r->store = store;
        status = store->table->begin(store->db, VT_TX_RW, &r->tx, err);
    }
    if (status != VT_OK) {
        return status;
    }
    r->tx_bytes += record->key.len + record->value.len + RECORD_OVERHEAD;
    status = store->table->put(r->tx, space % VT_DUMP_STATE, record->key,
                               record->value);
    return status == VT_OK
               ? VT_OK
               : vt_err_set(err, status, "the new store refuses a record: %s",
                            vt_status_text(status));
}

/* Reads the source once. */
static vt_status pass(struct run *r, const char *label, struct vt_diff *diff,
                      struct vt_err *err)
{
    const struct vt_transfer *t = r->transfer;
    struct vt_progress progress;
    vt_status status;

    vt_progress_begin_logged(&progress, r->cli, label, t->bytes, "bytes");
    diff->read = vt_diff_read_dump;
    diff->source = &r->source;
    diff->progress = vt_report_bytes;
    diff->ctx = &progress;
    status = vt_diff_run(diff, t->has_log ? 0 : VT_DUMP_STATE,
                         t->has_state ? VT_DUMP_SPACES : VT_DUMP_STATE, err);
    diff->ctx = NULL;
    vt_progress_end(&progress);
    return status;
}

static vt_status check_room(struct run *r, const char *dir, struct vt_err *err)
{
    struct vt_diff diff = {0};
    struct vt_disk_space space;
    const vt_status status = pass(r, "measuring", &diff, err);
    const uint64_t needed =
        diff.bytes + diff.bytes / 10 + diff.changes * RECORD_OVERHEAD + MIB;

    r->transfer->bytes = diff.bytes;
    r->transfer->records = diff.changes;
    if (status != VT_OK || vt_cli_flag(r->cli, "no_room_check") ||
        !vt_disk_space(dir, &space) || space.free_bytes >= needed) {
        return status;
    }
    return vt_err_set(err, VT_E_IO,
                      "the copy needs about %" PRIu64 " MiB, and %" PRIu64
                      " MiB are free; make room in %s",
                      needed / MIB + 1, space.free_bytes / MIB, dir);
}

static vt_status open_target(struct run *r, struct vt_err *err)
{
    return vt_stores_open(
        &r->to, r->transfer->has_log ? VT_STORE_LOG : VT_STORE_LEDGER,
        r->transfer->has_state ? VT_STORE_COUNT : VT_STORE_LEDGER, err);
}

static vt_status copy(struct run *r, struct vt_err *err)
{
    struct vt_diff diff = {.change = put, .sink = r};
    vt_status status = open_target(r, err);

    if (status == VT_OK) {
        status = pass(r, "copying", &diff, err);
    }
    if (status == VT_OK) {
        status = commit(r, err);
    } else if (r->tx != NULL) {
        r->store->table->abort(r->tx);
    }
    vt_stores_close(&r->to);
    return status;
}

static vt_status compare(struct run *r, struct vt_err *err)
{
    struct vt_dump copied = {0};
    struct vt_diff diff = {.old = &copied};
    vt_status status = open_target(r, err);

    if (status == VT_OK) {
        status = vt_dump_begin(&copied, &r->to.set, err);
    }
    if (status == VT_OK) {
        status = pass(r, "comparing", &diff, err);
    }
    vt_dump_end(&copied);
    return status == VT_OK && diff.changes > 0
               ? vt_err_set(err, VT_E_IO,
                            "%" PRIu64 " records of the copy differ from their "
                            "source; check the disk and the storage plugin",
                            diff.changes)
               : status;
}

vt_status vt_transfer_run(struct vt_transfer *transfer,
                          const struct vt_stopped_chain *chain,
                          struct vt_err *err)
{
    struct run r = {.transfer = transfer,
                    .cli = chain->node->cli,
                    .to = {.setup = transfer->setup, .dir = chain->staging}};
    vt_status status = vt_stopped_stage(chain, err);

    if (status == VT_OK) {
        status = vt_dump_begin(&r.source, &transfer->from, err);
    }
    if (status == VT_OK) {
        status = check_room(&r, chain->dir, err);
    }
    if (status == VT_OK) {
        status = copy(&r, err);
    }
    if (status == VT_OK) {
        status = compare(&r, err);
    }
    vt_dump_end(&r.source);
    vt_stores_fini(&r.to);
    return status;
}
