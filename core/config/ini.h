/* SPDX-License-Identifier: Apache-2.0
 *
 * ini.h - reads INI text into rows.
 *
 * vt_ini_scan and vt_ini_read take files as people save them. vt_ini_read_text
 * takes the text inside transactions, whose grammar is part of the protocol.
 * All refuse more than 1 MiB and keys outside a section. Rows are valid during
 * the callback only. Thread: any.
 */
#ifndef VT_CONFIG_INI_H
#define VT_CONFIG_INI_H

#include "config/row.h"

#define VT_INI_FILE_MAX 1048576u

/* Returns VT_OK to go on; anything else stops the parse and is returned. */
typedef vt_status (*vt_ini_row_fn)(void *ctx, const char *section,
                                   const char *key, const char *value,
                                   const char *where, struct vt_err *err);

typedef vt_status (*vt_ini_scan_fn)(void *ctx, const struct vt_config_row *row,
                                    struct vt_err *err);

/* Passes both readings of each row to fn. The bytes are those of the file
 * `name` if raw.ptr is NULL. Returns VT_OK; VT_E_IO; VT_E_NOMEM; VT_E_INVALID
 * with "name:line: reason"; what fn returns. */
vt_status vt_ini_scan(const char *name, struct vt_view raw, vt_ini_scan_fn fn,
                      void *ctx, struct vt_err *err);
/* The same for a file, with the ordinary reading only. */
vt_status vt_ini_read(const char *path, vt_ini_row_fn fn, void *ctx,
                      struct vt_err *err);
/* The strict grammar, and the only door to libinih: UTF-8, lines of up to 199
 * bytes, and the literal reading. Returns VT_OK or VT_E_INVALID. */
vt_status vt_ini_read_text(const char *name, const char *text, size_t len,
                           vt_ini_row_fn fn, void *ctx, struct vt_err *err);
/* The absolute path of a file and its folder, in PATH_MAX bytes each. Returns
 * VT_OK, or VT_E_IO if the file does not exist. */
vt_status vt_ini_locate(const char *path, char *real, char *dir,
                        struct vt_err *err);

#endif
