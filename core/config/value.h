/* SPDX-License-Identifier: Apache-2.0
 *
 * value.h - one option's text to a number or bytes, and its range; for
 * core/config and, of words alone, the command line.
 */
#ifndef VT_CONFIG_VALUE_H
#define VT_CONFIG_VALUE_H

#include <vt/plugin.h>

/* The size of a buffer for any option's text. */
#define VT_VALUE_SIZE 1025u

/* Numbers as their unit's smallest step; enum values as their position. This
 * strict grammar must not change: transactions carry parameters in it, through
 * vt_options_set. Pass text from a file or an argument through vt_value_clean
 * first. */
vt_status vt_value_number(uint32_t type, const char *range, const char *text,
                          int64_t *out, struct vt_err *err);
/* Rewrites a value as people type it (base/typed.h) in the strict grammar:
 * "0.5 S" becomes "500ms", "PBFT" the enum's own word, "0xAB" "AB". Strings,
 * paths and text that is strict already are copied unchanged. Returns VT_OK, or
 * VT_E_INVALID for a malformed, ambiguous or out-of-range value. Thread: any.
 */
vt_status vt_value_clean(uint32_t type, const char *range, const char *text,
                         char out[VT_VALUE_SIZE], struct vt_err *err);
/* vt_value_number for a value as people type it. Thread: any. */
vt_status vt_value_read(uint32_t type, const char *range, const char *text,
                        int64_t *out, struct vt_err *err);
/* Is number inside "low..high" of range (NULL: always)? err names the range. */
vt_status vt_value_check_range(uint32_t type, const char *range, int64_t number,
                               const char *text, struct vt_err *err);
/* "int", "duration" ... */
const char *vt_value_type_name(uint32_t type);
/* Edit distance, for suggestions. */
size_t vt_value_distance(const char *a, const char *b);

#endif
