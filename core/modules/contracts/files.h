/* SPDX-License-Identifier: Apache-2.0
 *
 * files.h - uploaded packages and runtimes. Thread: any.
 */
#ifndef VT_MODULES_CONTRACTS_FILES_H
#define VT_MODULES_CONTRACTS_FILES_H

#include "modules/contracts/contracts.h"

/* The rule version that brought images and runtimes above VT_CODE_FILE_MAX. */
#define VT_RULES_IMAGES 3u

/* Appends a file to `out`. Returns 0 if there is no such file; other failures
 * are the store's. */
int vt_code_file_read(struct vt_ledger_store *store, const struct vt_hash *id,
                      struct vt_buf *out);

/* Reads the package of a contract into the empty `bytes`, which *out borrows.
 * Returns VT_OK; VT_E_NOTFOUND if there is no such contract, if it is retired,
 * or if it runs on a draft VM; or a read error. */
vt_status vt_contract_package(const struct vt_state *state,
                              const struct vt_address *contract,
                              struct vt_buf *bytes, struct vt_package *out);

#endif
