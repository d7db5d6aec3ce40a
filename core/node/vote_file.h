/* SPDX-License-Identifier: Apache-2.0
 *
 * vote_file.h - the file that holds a validator's vote record for one chain.
 *
 * The file names its own inode, so that a copy from a backup is recognised.
 * Open and close it on one thread, while the chain is not running.
 */
#ifndef VT_NODE_VOTE_FILE_H
#define VT_NODE_VOTE_FILE_H

#include "chain/chain.h"

struct vt_vote_file;

/* Reads the chain's record and points chain->votes to it until the file is
 * closed. It lies in the first writable one of the folders KEY_PATH.votes,
 * DATA_DIR.votes and DATA_DIR/.votes, and moves there from the others. With a
 * NULL key_path or a log in memory no file is touched. Returns VT_OK, VT_E_IO
 * or VT_E_NOMEM; the caller closes *out in each case. */
vt_status vt_vote_file_open(const char *key_path, const char *data_dir,
                            struct vt_chain_args *chain,
                            struct vt_vote_file **out, struct vt_err *err);
/* The highest final block that the record names, or 0. It
 * changes nothing. */
uint64_t vt_vote_file_height(const char *key_path, const char *data_dir,
                             const struct vt_chain_status *chain);
/* NULL is fine. */
void vt_vote_file_close(struct vt_vote_file *file);

#endif
