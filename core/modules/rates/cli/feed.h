/* SPDX-License-Identifier: Apache-2.0
 *
 * feed.h - reads a price from a JSON document. Arguments are borrowed, and
 * `err` gives the cause of any status but VT_OK. Thread: any.
 */
#ifndef VT_MODULES_RATES_CLI_FEED_H
#define VT_MODULES_RATES_CLI_FEED_H

#include "base/amount.h"

#define VT_FEED_BYTES_MAX (1u << 20)
#define VT_FEED_HEADERS_MAX 64u

/* A header field for the requests to one origin, "https://HOST[:PORT]". */
struct vt_feed_header {
    const char *origin, *name, *value;
};

/* Reads the number, or the string with a number, at a path such as "a.b[0]" or
 * "a[BTC.USD]". It is rounded to the digits of a price. */
vt_status vt_feed_parse(struct vt_view document, const char *path,
                        struct vt_amount *price, struct vt_err *err);
/* The same for a source, "URL#PATH". It waits for at most half a minute. The
 * URL's query may hold a secret, so errors name only its host. */
vt_status vt_feed_fetch(const char *source,
                        const struct vt_feed_header *headers, size_t count,
                        struct vt_amount *price, struct vt_err *err);

#endif
