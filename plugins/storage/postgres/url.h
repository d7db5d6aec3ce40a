/* SPDX-License-Identifier: Apache-2.0
 *
 * From a URL to a session on the host that accepts writes.
 */
#ifndef POSTGRES_URL_H
#define POSTGRES_URL_H

#include <libpq-fe.h>

#include <stddef.h>

/* Returns NULL if libpq accepts the URL, or a cure that does not quote it. */
const char *pg_url_problem(const char *url);

/* Tries each host, beginning with number *first, and sets *first to the one
 * that answered. Returns NULL if none did; `causes` then has the reason of
 * each. */
PGconn *pg_url_connect(const char *url, size_t *first, char *causes,
                       size_t size);

#endif
