/* SPDX-License-Identifier: Apache-2.0
 *
 * changes.h - the JSON of a parameter's meaning and values. Thread: any.
 */
#ifndef VT_API_METHODS_CHANGES_H
#define VT_API_METHODS_CHANGES_H

#include "json/json.h"
#include "modules/governance/parameters.h"

/* Adds `meaning`, `reading`, `unit` and `decimals` to the open object, as far
 * as the parameter has them. */
void vt_show_parameter(struct vt_json_maker *m, const struct vt_rules *rules,
                       const char *name, const char *value);

#endif
