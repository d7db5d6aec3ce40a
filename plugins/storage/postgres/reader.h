/* SPDX-License-Identifier: Apache-2.0
 *
 * Reads through a pool of connections. A read holds a connection for one round
 * trip, so any number of transactions can be open.
 */
#ifndef POSTGRES_READER_H
#define POSTGRES_READER_H

#include "store.h"

/* Runs a statement whose result starts with the head, and retries after a lost
 * connection. The caller frees *out with PQclear. Returns VT_OK, VT_E_CORRUPT
 * or VT_E_IO; a failure is also logged, and err may be NULL. Any thread. */
vt_status pg_read(struct vt_db *db, enum pg_statement statement, int count,
                  const struct vt_view *params, PGresult **out,
                  struct vt_err *err);

#endif
