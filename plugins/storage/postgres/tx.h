/* SPDX-License-Identifier: Apache-2.0
 *
 * Transactions and cursors. vt/storage.h states their contract.
 */
#ifndef POSTGRES_TX_H
#define POSTGRES_TX_H

#include "changes.h"
#include "store.h"

struct vt_db_tx {
    struct vt_db *db;
    struct vt_db_tx *older, *newer;
    uint64_t snapshot; /* the last commit that it sees */
    int is_writer;
    struct pg_changes changes;
    struct pg_value *values; /* those that get has handed out */
};

vt_status pg_tx_begin(struct vt_db *db, uint32_t flags, struct vt_db_tx **out,
                      struct vt_err *err);
vt_status pg_tx_get(struct vt_db_tx *tx, uint32_t space, struct vt_view key,
                    struct vt_view *value);
vt_status pg_tx_put(struct vt_db_tx *tx, uint32_t space, struct vt_view key,
                    struct vt_view value);
vt_status pg_tx_del(struct vt_db_tx *tx, uint32_t space, struct vt_view key);
vt_status pg_tx_commit(struct vt_db_tx *tx, uint32_t flags, struct vt_err *err);
void pg_tx_abort(struct vt_db_tx *tx);

vt_status pg_cursor_open(struct vt_db_tx *tx, uint32_t space,
                         struct vt_db_cursor **out);
vt_status pg_cursor_seek(struct vt_db_cursor *cursor, struct vt_view from,
                         struct vt_view *key, struct vt_view *value);
vt_status pg_cursor_step(struct vt_db_cursor *cursor, int32_t direction,
                         struct vt_view *key, struct vt_view *value);
void pg_cursor_close(struct vt_db_cursor *cursor);

#endif
