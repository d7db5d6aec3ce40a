/* SPDX-License-Identifier: Apache-2.0
 *
 * notice.h - what a node says it serves of a chain, and where: an entry of the
 * directory. It travels signed with the key of the node's certificate
 * (identity/signed.h).
 */
#ifndef VT_WIRE_NOTICE_H
#define VT_WIRE_NOTICE_H

#include "base/buf.h"
#include "base/hash.h"

#define VT_NOTICE_TAG "VTC/notice/1"
#define VT_NOTICE_ADDRESS_MAX 127u

struct vt_notice {
    struct vt_hash chain_id;
    uint32_t roles;        /* enum vt_role; what it does for this chain */
    uint64_t first_height; /* it has all blocks from there on */
    int64_t issued_ms, expires_ms;           /* Unix time */
    char address[VT_NOTICE_ADDRESS_MAX + 1]; /* of its API, host:port */
};

/* Can others be told this address? host:port, printable, without spaces. */
int vt_notice_address_ok(const char *address);

/* Returns VT_OK, VT_E_INVALID for an address that is none, VT_E_NOMEM. */
vt_status vt_notice_encode(const struct vt_notice *notice, struct vt_buf *out);
/* Returns VT_OK, VT_E_CORRUPT. */
vt_status vt_notice_decode(struct vt_view bytes, struct vt_notice *out);

#endif
