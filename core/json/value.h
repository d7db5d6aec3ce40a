/* SPDX-License-Identifier: Apache-2.0
 *
 * value.h - reads JSON text of any type. Thread: any.
 */
#ifndef VT_JSON_VALUE_H
#define VT_JSON_VALUE_H

#include "json/json.h"

/* Like vt_json_parse, but also accepts a lone string, number, boolean or null.
 * Returns VT_OK and *out, which the caller frees; VT_E_INVALID; VT_E_LIMIT for
 * VT_JSON_DEPTH_MAX levels or more; VT_E_NOMEM. */
vt_status vt_json_parse_value(struct vt_view text, struct vt_json **out);

#endif
