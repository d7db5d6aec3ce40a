/* SPDX-License-Identifier: Apache-2.0
 *
 * state_disks.c - see state_disks.h.
 */
#include "support/state_disks.h"

#include "base/bytes.h"
#include "base/status.h"

#include <check.h>

static void on_commit(void *ctx)
{
    struct state_disks *d = ctx;

    if (d->fuse == 0 || --d->fuse > 0) {
        return;
    }
    d->has_failed = 1;
    for (unsigned i = 0; i < d->count; i++) {
        if (d->fault == STATE_DISK_FULL) {
            vt_sim_disk_set_full(d->disk[i], 1);
        } else {
            vt_sim_disk_freeze(d->disk[i]);
        }
    }
}

void state_disks_init(struct state_disks *d, unsigned count)
{
    const struct vt_sim_disk_watch watch = {.on_commit = on_commit, .ctx = d};

    *d = (struct state_disks){.count = count};
    for (unsigned i = 0; i < VT_LEDGER_COUNT; i++) {
        if (i < count) {
            d->disk[i] = vt_sim_disk_new(&watch);
            ck_assert_ptr_nonnull(d->disk[i]);
        }
        d->ledger[i] = i < count ? (struct vt_store){&vt_sim_disk_table,
                                                     vt_sim_disk_db(d->disk[i])}
                                 : d->ledger[i - count];
    }
}

void state_disks_fini(struct state_disks *d)
{
    for (unsigned i = 0; i < d->count; i++) {
        vt_sim_disk_free(d->disk[i]);
    }
}

void state_disks_restart(struct state_disks *d, struct vt_rng *rng)
{
    for (unsigned i = 0; i < d->count; i++) {
        vt_sim_disk_set_full(d->disk[i], 0);
        vt_sim_disk_cut(d->disk[i], rng);
    }
    d->fuse = 0;
    d->has_failed = 0;
}

static vt_status count_row(void *ctx, struct vt_view key, struct vt_view value,
                           struct vt_err *err)
{
    (void)key;
    (void)value;
    (void)err;
    ++*(uint64_t *)ctx;
    return VT_OK;
}

uint64_t state_disks_rows(const struct state_disks *d, uint32_t space)
{
    struct vt_err err = VT_ERR_INIT;
    uint64_t rows = 0;

    for (unsigned i = 0; i < d->count; i++) {
        ck_assert_int_eq(vt_log_walk(&d->ledger[i], space, vt_view_of(NULL, 0),
                                     count_row, &rows, &err),
                         VT_OK);
    }
    return rows;
}
