/* SPDX-License-Identifier: Apache-2.0
 *
 * register.h - the database of an authority: which certificates it has issued
 * and revoked. Lines are only ever appended, each synced; README.md has their
 * form. Private to core/identity.
 */
#ifndef VT_IDENTITY_REGISTER_H
#define VT_IDENTITY_REGISTER_H

#include "identity/authority.h"

/* All entries, in the order they were issued. Returns VT_OK and *out (vt_free
 * it); VT_E_CORRUPT with the line; VT_E_IO; VT_E_NOMEM. */
vt_status vt_register_read(const char *path, struct vt_register_entry **out,
                           size_t *out_count, struct vt_err *err);
/* When it returns the line survives a power cut. */
vt_status vt_register_issued(const char *path, int64_t now_ms,
                             const struct vt_cert_info *cert,
                             struct vt_err *err);
vt_status vt_register_revoked(const char *path, int64_t now_ms,
                              const char *serial, const char *reason,
                              struct vt_err *err);

/* The next word of a line, without blanks before it; *at moves behind it.
 * Returns 1, or 0 when there is none or it does not fit. */
int vt_register_word(const char **at, char *out, size_t size);
/* Writes a time as 2026-01-31T12:00:00Z into out, which it returns. */
const char *vt_register_time(int64_t ms, char out[32]);

#endif
