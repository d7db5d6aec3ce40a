/* SPDX-License-Identifier: Apache-2.0
 *
 * encoding.h - decodes the legacy encodings in which spreadsheets save CSV.
 * Thread: any.
 */
#ifndef VT_CLI_CSV_ENCODING_H
#define VT_CLI_CSV_ENCODING_H

#include "base/buf.h"

/* Appends `raw` as vt_text_decode does, and returns as it does. `encoding` is a
 * name that iconv knows, or "" to choose among Unicode, GB18030 and
 * Windows-1252. *guess is the static name of a legacy encoding that was chosen,
 * or NULL. */
vt_status vt_csv_decode(const char *name, struct vt_view raw,
                        const char *encoding, struct vt_buf *out,
                        const char **guess, struct vt_err *err);

#endif
