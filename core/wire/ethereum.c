/* SPDX-License-Identifier: Apache-2.0
 *
 * ethereum.c - see ethereum.h.
 */
#include "wire/ethereum.h"

#include <vt/signature.h>

#include "base/bytes.h"
#include "base/status.h"

#define CHAIN_ID_LEAST (UINT64_C(1) << 44)

uint64_t vt_ethereum_chain_id(const struct vt_hash *chain_id)
{
    return CHAIN_ID_LEAST + vt_get_u64(chain_id->b) % CHAIN_ID_LEAST;
}

vt_status vt_ethereum_encode(const struct vt_tx *tx, struct vt_buf *out)
{
    (void)vt_buf_put_u16(out, VT_TX_VERSION_ETHEREUM);
    (void)vt_buf_put(out, tx->chain_id.b, VT_HASH_LEN);
    (void)vt_buf_put(out, tx->pk.ptr, tx->pk.len);
    (void)vt_buf_put_amount(out, tx->fee);
    return vt_buf_put(out, tx->payload.ptr, tx->payload.len);
}

vt_status vt_ethereum_parse(struct vt_rd *rd, struct vt_tx *out,
                            struct vt_err *err)
{
    struct vt_eth_tx inner;
    const char *flaw;

    vt_rd_copy(rd, out->chain_id.b, VT_HASH_LEN);
    out->pk = vt_rd_bytes(rd, VT_ETH_KEY_LEN);
    out->fee = vt_rd_amount(rd);
    out->payload = vt_rd_bytes(rd, rd->left);
    flaw = rd->failed ? "the envelope is cut short"
                      : vt_eth_tx_decode(out->payload, &inner);
    if (flaw != NULL) {
        return vt_err_set(err, VT_E_CORRUPT, "%s", flaw);
    }
    if (inner.chain_id != vt_ethereum_chain_id(&out->chain_id)) {
        return vt_err_set(err, VT_E_CORRUPT, "invalid chain id for signer");
    }
    if (inner.nonce >= VT_TX_NO_NONCE) {
        return vt_err_set(err, VT_E_CORRUPT, "nonce too high");
    }
    if (inner.gas_limit > INT64_MAX / VT_ETHEREUM_GAS_FACTOR) {
        return vt_err_set(err, VT_E_CORRUPT, "exceeds block gas limit");
    }
    out->scheme = VT_SCHEME_SECP256K1;
    out->kind = VT_TX_KIND_ETHEREUM;
    out->nonce = inner.nonce;
    out->gas_limit = inner.gas_limit * VT_ETHEREUM_GAS_FACTOR;
    vt_tx_set_sender(out, NULL);
    return VT_OK;
}
