/* SPDX-License-Identifier: Apache-2.0
 *
 * server.h - answers the requests of the plugin `remote`, whose README.md has
 * the protocol. Thread: loop.
 */
#ifndef VT_CLI_SIGNER_SERVER_H
#define VT_CLI_SIGNER_SERVER_H

#include "api/server.h"
#include "cli/signer/guard.h"
#include "cli/signer/lease.h"
#include "identity/certs.h"
#include "identity/ecdsa.h"
#include "plugin/signer.h"

#define VT_SIGNER_REQUEST_HEAD_LEN 104u
#define VT_SIGNER_BODY_MAX (VT_SIGNER_REQUEST_HEAD_LEN + VT_SIGNER_MESSAGE_MAX)

struct vt_served_key {
    char name[VT_NODE_NAME_MAX + 1];
    struct vt_signer signer;
    struct vt_signer_guard *guard;
    struct vt_lease lease;
    struct vt_ecdsa_key *custody; /* if set, in place of the three above */
    uint8_t custody_pk[VT_ECDSA_PK_LEN];
};

/* All borrowed. */
struct vt_signer_server {
    struct vt_served_key *keys;
    size_t key_count;
    const char *clients; /* certificate names, separated by commas or spaces */
};

/* For on_call of struct vt_http_args; ctx is the struct vt_signer_server. */
void vt_signer_server_on_call(void *ctx, struct vt_http_call *call);

#endif
