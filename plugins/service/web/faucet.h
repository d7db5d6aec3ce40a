/* SPDX-License-Identifier: Apache-2.0
 *
 * faucet.h - hands the wallet's request for test funds to `vtchain dev`. The
 * service has no key and pays nothing itself. Thread: the server's.
 */
#ifndef WEB_FAUCET_H
#define WEB_FAUCET_H

#include "../common/reply.h"

#define WEB_FAUCET_PREFIX "/faucet/"

/* Takes the request over, and leaves `wish`, its CHAIN/ADDRESS, at `path`. */
void web_faucet_ask(struct vt_http_call *request, const char *path,
                    const char *wish);

#endif
