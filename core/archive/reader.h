/* SPDX-License-Identifier: Apache-2.0
 *
 * reader.h - reads the blocks of one chain from an archive, without a node. It
 * writes nothing, and checks only the archive's own checksums. Thread: one at a
 * time.
 */
#ifndef VT_ARCHIVE_READER_H
#define VT_ARCHIVE_READER_H

#include "archive/record.h"
#include "config/node_config.h"

struct vt_archive_reader;

/* Borrows `config`. *last is the newest archived height, or 0 if there is none.
 * That includes lost segments at the end, whose index objects tell their
 * heights. Returns VT_OK, VT_E_INVALID, VT_E_IO, VT_E_CORRUPT or VT_E_NOMEM.
 * The caller closes *out in every case. */
vt_status vt_archive_reader_open(const struct vt_archive_config *config,
                                 const struct vt_hash *chain_id,
                                 struct vt_archive_reader **out, uint64_t *last,
                                 struct vt_err *err);
/* Reading in ascending order is cheapest. Also returns VT_E_NOTFOUND. The
 * caller ends `out` with vt_archived_fini. */
vt_status vt_archive_reader_read(struct vt_archive_reader *reader,
                                 uint64_t height, struct vt_archived *out,
                                 struct vt_err *err);
void vt_archive_reader_close(struct vt_archive_reader *reader); /* or NULL */

#endif
