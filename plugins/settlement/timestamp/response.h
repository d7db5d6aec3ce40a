/* SPDX-License-Identifier: Apache-2.0
 *
 * response.h - parses and verifies a TimeStampResp of RFC 3161.
 *
 * OpenSSL's TS_RESP reads the token as PKCS#7, which has neither RSA-PSS nor
 * signers that are named by key identifier. This code reads it as CMS.
 * Thread: any.
 */
#ifndef VT_SETTLEMENT_TIMESTAMP_RESPONSE_H
#define VT_SETTLEMENT_TIMESTAMP_RESPONSE_H

#include "token.h"

#include <openssl/ts.h>

/* Returns the content of a granted token whose signature leads to a pinned
 * certificate; free it with TS_TST_INFO_free. Otherwise returns NULL with the
 * reason in why, and may leave errors in OpenSSL's queue. */
TS_TST_INFO *timestamp_open_response(struct vt_view response,
                                     const struct timestamp_pins *pins,
                                     char why[TOKEN_WHY_MAX]);

#endif
