/* SPDX-License-Identifier: Apache-2.0
 *
 * Error texts. None of them ever holds the URL.
 */
#ifndef POSTGRES_REPORT_H
#define POSTGRES_REPORT_H

#include <vt/status.h>

#include "connection.h"

/* Writes "PLACE: TEXT" to err, which may be NULL. Returns status. */
vt_status pg_fail(struct vt_err *err, vt_status status, const char *place,
                  const char *format, ...)
    __attribute__((format(printf, 4, 5)));

/* Describes the last failure of a connection and its cure. Returns VT_E_CORRUPT
 * if the server found damage, and otherwise VT_E_IO. */
vt_status pg_fail_connection(struct vt_err *err, const char *place,
                             const struct pg_connection *c);

#endif
