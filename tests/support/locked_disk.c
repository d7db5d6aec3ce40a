/* SPDX-License-Identifier: Apache-2.0
 *
 * locked_disk.c - see locked_disk.h.
 */
#include "support/locked_disk.h"

#include "sim/disk.h"

#include <pthread.h>

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct vt_storage table;

static vt_status unlock(vt_status status)
{
    (void)pthread_mutex_unlock(&lock);
    return status;
}

static vt_status get(struct vt_db_tx *tx, uint32_t space, struct vt_view key,
                     struct vt_view *value)
{
    (void)pthread_mutex_lock(&lock);
    return unlock(vt_sim_disk_table.get(tx, space, key, value));
}

static vt_status seek(struct vt_db_cursor *cursor, struct vt_view from,
                      struct vt_view *key, struct vt_view *value)
{
    (void)pthread_mutex_lock(&lock);
    return unlock(vt_sim_disk_table.seek(cursor, from, key, value));
}

static vt_status step(struct vt_db_cursor *cursor, int32_t direction,
                      struct vt_view *key, struct vt_view *value)
{
    (void)pthread_mutex_lock(&lock);
    return unlock(vt_sim_disk_table.step(cursor, direction, key, value));
}

static vt_status commit(struct vt_db_tx *tx, uint32_t flags, struct vt_err *err)
{
    (void)pthread_mutex_lock(&lock);
    return unlock(vt_sim_disk_table.commit(tx, flags, err));
}

static void fill_table(void)
{
    table = vt_sim_disk_table;
    table.get = get;
    table.seek = seek;
    table.step = step;
    table.commit = commit;
}

const struct vt_storage *locked_disk_table(void)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;

    (void)pthread_once(&once, fill_table);
    return &table;
}
