/* SPDX-License-Identifier: Apache-2.0
 *
 * json_file.h - reads JSON files as people save them: in any encoding that
 * base/text.h knows, with any kind of space between the tokens, and perhaps
 * with line comments, trailing commas or the code fence of a chat message.
 *
 * The caller frees *out with vt_json_free. Errors begin with the file's name.
 * Thread: any.
 */
#ifndef VT_JSON_JSON_FILE_H
#define VT_JSON_JSON_FILE_H

#include "json/json.h"

/* Reads a file, or standard input if path is NULL. Returns VT_OK, VT_E_IO,
 * VT_E_INVALID, VT_E_LIMIT or VT_E_NOMEM. */
vt_status vt_json_load(const char *path, size_t max_bytes, struct vt_json **out,
                       struct vt_err *err);
/* The same for the bytes of a file. `name` stands for it in errors. */
vt_status vt_json_load_bytes(const char *name, struct vt_view raw,
                             size_t max_bytes, struct vt_json **out,
                             struct vt_err *err);

#endif
