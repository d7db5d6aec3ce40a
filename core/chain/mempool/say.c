/* SPDX-License-Identifier: Apache-2.0
 *
 * say.c - what a node itself has to tell its chain, as transactions signed
 * with its own key: that it is ready, that a member cheated.
 */
#include "base/bytes.h"
#include "base/log.h"
#include "chain/mempool/intake.h"

static void on_submitted(void *ctx, const struct vt_hash *id, uint32_t code,
                         const char *text)
{
    const struct vt_intake *in = ctx;

    (void)id;
    if (code != VT_TX_DONE && code != VT_TX_POOL_KNOWN) {
        VT_CTX_LOG(in->ctx, VT_LOG_WARN,
                   "a message of this node to the chain was refused: %s", text);
    }
}

int vt_say_tx(struct vt_intake *in, struct vt_tx *tx, vt_submit_fn done,
              void *ctx)
{
    const struct vt_signer *signer = in->ctx->args.signer;
    struct vt_buf raw = VT_BUF_INIT(VT_TX_MAX);
    uint8_t sig[VT_TX_SIG_MAX];
    uint32_t sig_len = sizeof sig;
    struct vt_hash hash;
    int said = 0;

    tx->version = VT_TX_VERSION;
    tx->chain_id = in->ctx->chain_id;
    tx->scheme = (uint8_t)signer->scheme->code;
    tx->pk = signer->pk;
    (void)vt_tx_encode_unsigned(tx, &raw);
    vt_tx_sign_hash(vt_buf_view(&raw), &hash);
    if (raw.failed == VT_OK &&
        signer->scheme->sign(signer->sk, hash.b, sig, &sig_len) == VT_OK &&
        vt_tx_append_sig(&raw, vt_view_of(sig, sig_len)) == VT_OK) {
        vt_submit(in, vt_buf_view(&raw), 1, done, ctx);
        said = 1;
    }
    vt_buf_fini(&raw);
    return said;
}

int vt_say(struct vt_intake *in, uint16_t kind, struct vt_view payload,
           uint64_t valid_until)
{
    const struct vt_signer *signer = in->ctx->args.signer;
    struct vt_tx tx = {
        .valid_until = valid_until, .kind = kind, .payload = payload};
    struct vt_address address;
    struct vt_account account;

    vt_address_from_key((uint8_t)signer->scheme->code, signer->pk, &address);
    if (vt_account_get(in->ctx->tip.state, &address, &account) != VT_OK ||
        vt_submit_next_nonce(in, &address) != account.nonce) {
        return 0;
    }
    tx.nonce = account.nonce;
    return vt_say_tx(in, &tx, on_submitted, in);
}
