/* SPDX-License-Identifier: Apache-2.0
 *
 * headers.h - the file of `rates feed --headers`. Each line is "ORIGIN NAME:
 * VALUE", so that a secret reaches only its own provider. Thread: main.
 */
#ifndef VT_MODULES_RATES_CLI_HEADERS_H
#define VT_MODULES_RATES_CLI_HEADERS_H

#include "cli/cli.h"
#include "identity/secret.h"
#include "modules/rates/cli/feed.h"

struct vt_feed_headers {
    struct vt_secret *text; /* The rows point into it. */
    struct vt_feed_header rows[VT_FEED_HEADERS_MAX];
    size_t count;
};

/* An empty path gives no rows. Errors never quote the file. Returns 0 or an
 * exit code; free out->text in both cases. */
int vt_feed_headers_read(struct vt_cli *cli, const char *path,
                         struct vt_feed_headers *out);

#endif
