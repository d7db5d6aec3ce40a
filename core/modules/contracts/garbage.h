/* SPDX-License-Identifier: Apache-2.0
 *
 * garbage.h - what the rest of this module tells the garbage collector.
 * Ownership, threads and errors are as in ledger/module.h.
 */
#ifndef VT_MODULES_CONTRACTS_GARBAGE_H
#define VT_MODULES_CONTRACTS_GARBAGE_H

#include "modules/contracts/internal.h"

/* Queues an item after a delay. Sets its due time and its number, which no
 * other item has. */
void vt_garbage_add(struct vt_exec *x, struct vt_garbage *item,
                    uint64_t delay_ms);
/* Stores a file, and queues it if no contract uses it. */
void vt_garbage_keep_file(struct vt_exec *x, const struct vt_hash *id,
                          struct vt_code_file *file);
/* Counts one contract more (1) or less (-1) that uses a file. A zero id is
 * ignored. */
void vt_garbage_count_use(struct vt_exec *x, const struct vt_hash *id,
                          int change);
/* Deletes an upload now and its pieces later. */
void vt_garbage_drop_upload(struct vt_exec *x, const struct vt_address *sender,
                            const struct vt_hash *id,
                            const struct vt_code_upload *upload);

#endif
