/* SPDX-License-Identifier: Apache-2.0
 *
 * signer.c - the digest of each purpose, and the choice between a secret in
 * memory and an external key.
 */
#include "plugin/signer.h"

#include "base/bytes.h"
#include "base/status.h"
#include "plugin/external_key.h"
#include "plugin/host.h"

#include <string.h>

static void hash_vote(const char *tag, const struct vt_sign_request *request,
                      struct vt_hash *out)
{
    uint8_t role[4];
    const struct vt_view parts[] = {{request->chain_id, 32},
                                    {request->epoch_digest, 32},
                                    {role, sizeof role},
                                    request->message};

    vt_put_u32(role, request->role);
    vt_hash_tagged(tag, parts, 4, out);
}

vt_status vt_sign_request_complete(struct vt_sign_request *request)
{
    struct vt_hash digest;

    request->size = VT_UPTO(struct vt_sign_request, reserved);
    switch (request->purpose) {
    case VT_SIGN_TRANSACTION:
        vt_tx_sign_hash(request->message, &digest);
        break;
    case VT_SIGN_VOTE:
        hash_vote(VT_VOTE_TAG, request, &digest);
        break;
    case VT_SIGN_VRF:
        hash_vote(VT_VRF_TAG, request, &digest);
        break;
    case VT_SIGN_FILE_PASS:
        vt_hash_tagged("VTC/filepass/1", &request->message, 1, &digest);
        break;
    case VT_SIGN_DIGEST:
        return VT_OK;
    default:
        return VT_E_UNSUPPORTED;
    }
    memcpy(request->digest, digest.b, sizeof digest.b);
    return VT_OK;
}

vt_status vt_signer_sign(const struct vt_signer *signer,
                         const struct vt_sign_request *request, uint8_t *out,
                         uint32_t *out_len, struct vt_err *err)
{
    const struct vt_signature *scheme = signer->scheme;
    struct vt_sign_request complete = *request;
    uint8_t value[32];
    vt_status status;

    if (request->purpose == VT_SIGN_DIGEST ||
        (request->purpose == VT_SIGN_VRF && !vt_scheme_has_vrf(scheme)) ||
        vt_sign_request_complete(&complete) != VT_OK) {
        return vt_err_set(err, VT_E_UNSUPPORTED,
                          "a %s key cannot sign for purpose %u", scheme->scheme,
                          request->purpose);
    }
    if (signer->external != NULL) {
        return vt_external_key_sign(signer->external, &complete, out, out_len,
                                    err);
    }
    if (request->purpose == VT_SIGN_VRF) {
        *out_len = scheme->vrf_len;
        status = scheme->vrf_prove(signer->sk, vt_view_of(complete.digest, 32),
                                   out, value);
    } else {
        status = scheme->sign(signer->sk, complete.digest, out, out_len);
    }
    return status == VT_OK
               ? VT_OK
               : vt_err_set(err, status,
                            "the %s plugin cannot sign with this key",
                            scheme->scheme);
}

vt_status vt_signer_sign_tx(const struct vt_signer *signer, struct vt_buf *tx,
                            struct vt_err *err)
{
    const struct vt_sign_request request = {.purpose = VT_SIGN_TRANSACTION,
                                            .message = vt_buf_view(tx)};
    uint8_t signature[VT_SIGNER_OUTPUT_MAX];
    uint32_t len = 0;
    vt_status status = tx->failed;

    if (status == VT_OK) {
        status = vt_signer_sign(signer, &request, signature, &len, err);
        if (status != VT_OK) {
            return status;
        }
        status = vt_tx_append_sig(tx, vt_view_of(signature, len));
    }
    return status == VT_OK
               ? VT_OK
               : vt_err_set(err, status, "the transaction cannot be signed: %s",
                            vt_status_text(status));
}
