/* SPDX-License-Identifier: Apache-2.0
 *
 * utc.h - shows a time in UTC, also beyond 2038 where time_t has 32 bits.
 * Thread: any.
 */
#ifndef VT_BASE_UTC_H
#define VT_BASE_UTC_H

#include <stdint.h>

#define VT_UTC_SIZE 32u

/* Writes milliseconds since 1970 as "2030-01-31T12:00:00Z", with `separator` in
 * place of the T. A time beyond the year 9999 gives "". Returns out. */
char *vt_utc_format(int64_t ms, char separator, char out[VT_UTC_SIZE]);

/* Where a reader may cut that text. */
#define VT_UTC_MINUTES_LEN 16u
#define VT_UTC_SECONDS_LEN 19u

#endif
