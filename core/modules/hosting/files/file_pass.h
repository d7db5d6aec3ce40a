/* SPDX-License-Identifier: Apache-2.0
 *
 * file_pass.h - a download pass shows a data node which account asks for a
 * private file. docs/private-files.md has its format.
 *
 * Arguments are borrowed. Thread: any.
 */
#ifndef VT_MODULES_HOSTING_FILES_FILE_PASS_H
#define VT_MODULES_HOSTING_FILES_FILE_PASS_H

#include "chain/chain.h"

#define VT_FILE_PASS_BYTES_MAX (8u + 2u + VT_TX_PK_MAX + VT_TX_SIG_MAX)

struct vt_file_pass {
    /* Hexadecimal, perhaps with a dot and an account; "" is none. */
    char text[2 * (VT_FILE_PASS_BYTES_MAX + VT_ADDRESS_LEN) + 2];
};

/* Makes a pass that lasts a day. Returns VT_OK, or the scheme's error with an
 * empty pass. */
vt_status vt_file_pass_make(const struct vt_signer *signer, const char *chain,
                            const struct vt_hash *file, int64_t now_ms,
                            struct vt_file_pass *out);

/* Names the account, for a key that has taken it over. */
void vt_file_pass_add_account(struct vt_file_pass *pass,
                              const struct vt_address *account);
/* Cuts that name off; *out is all zero without one. Returns 0 if it is
 * malformed. The caller must check that the signer owns the account. */
int vt_file_pass_take_account(struct vt_file_pass *pass,
                              struct vt_address *out);

/* Returns 1, with the address of the key that signed it, if the text is a pass
 * for this file in one of these schemes, and has not expired. */
int vt_file_pass_check(struct vt_view text, const struct vt_schemes *schemes,
                       const char *chain, const struct vt_hash *file,
                       int64_t now_ms, struct vt_address *out);

#endif
