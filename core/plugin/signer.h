/* SPDX-License-Identifier: Apache-2.0
 *
 * signer.h - signs with a key, whether its secret is in memory or behind a
 * signer plugin. Thread: any, but a call on an external key blocks for up to
 * its timeout.
 */
#ifndef VT_PLUGIN_SIGNER_H
#define VT_PLUGIN_SIGNER_H

#include <vt/signature.h>
#include <vt/signer.h>

#include "base/buf.h"

struct vt_external_key; /* plugin/external_key.h */

/* Everything is borrowed. Exactly one of sk and external is set. */
struct vt_signer {
    const struct vt_signature *scheme;
    const uint8_t *sk;
    struct vt_view pk;
    struct vt_external_key *external;
};

/* Sets the request's size, and its digest unless that is given by
 * VT_SIGN_DIGEST. Returns VT_OK, or VT_E_UNSUPPORTED for an unknown purpose. */
vt_status vt_sign_request_complete(struct vt_sign_request *request);

/* Writes the signature to out, which has room for scheme->sig_max bytes, or for
 * scheme->vrf_len with VT_SIGN_VRF. The request need not be complete. Returns
 * VT_OK; VT_E_UNSUPPORTED for VT_SIGN_DIGEST and without a VRF; the scheme's
 * failure; or as vt_external_key_sign. err may be NULL. */
vt_status vt_signer_sign(const struct vt_signer *signer,
                         const struct vt_sign_request *request, uint8_t *out,
                         uint32_t *out_len, struct vt_err *err);
/* Appends the signature to an unsigned transaction. Returns as vt_signer_sign,
 * or the buffer's failure. */
vt_status vt_signer_sign_tx(const struct vt_signer *signer, struct vt_buf *tx,
                            struct vt_err *err);

#endif
