/* SPDX-License-Identifier: Apache-2.0
 *
 * send.c - evm.send. Clients tell refusals apart by their words, which are
 * therefore those of go-ethereum.
 */
#include "base/status.h"
#include "modules/evm/rpc/rpc.h"
#include "plugin/registry.h"

#include <stdio.h>

struct submission {
    struct vt_hop hop;
    struct vt_buf raw, envelope;
    uint8_t key[VT_ETH_KEY_LEN];
    struct vt_hash id;
    int is_accepted;
    char refusal[VT_API_MESSAGE_MAX];
};

/* Returns NULL if Ethereum has no such refusal. */
static const char *words_for(uint32_t code)
{
    switch (code) {
    case VT_TX_REPLAY:
        return "nonce too low";
    case VT_TX_NONCE_GAP:
        return "nonce too high";
    case VT_TX_POOL_KNOWN:
        return "already known";
    case VT_TX_POOL_UNDERPRICED:
        return "replacement transaction underpriced";
    case VT_TX_FEE_TOO_LOW:
        return "transaction underpriced";
    case VT_TX_NO_FUNDS:
    case VT_TX_NO_FEE_FUNDS:
        return VT_EVM_NO_FUNDS_TEXT;
    case VT_TX_POOL_SENDER_FULL:
        return "account limit exceeded";
    case VT_TX_TOO_LARGE:
        return "oversized data";
    case VT_TX_BAD_SIGNATURE:
        return "invalid sender";
    default:
        return NULL;
    }
}

static void on_verdict(void *ctx, const struct vt_hash *id, uint32_t code,
                       const char *text)
{
    struct submission *s = ctx;
    const char *words = words_for(code);

    s->id = *id;
    s->is_accepted = code == VT_TX_DONE;
    /* That code also stands for a chain that is halted or stopping. */
    if (code == VT_TX_POOL_FULL) {
        (void)snprintf(s->refusal, sizeof s->refusal, "txpool is full: %s",
                       text);
    } else if (!s->is_accepted) {
        (void)snprintf(s->refusal, sizeof s->refusal, "%s",
                       words != NULL ? words : text);
    }
    vt_hop_return(&s->hop);
}

static int ask(struct vt_hop *hop)
{
    struct submission *s = (struct submission *)hop;
    const struct vt_api_chain *chain = hop->chain;
    struct vt_err err = VT_ERR_INIT;
    const vt_status status =
        vt_evm_wrap(chain->rules, &chain->id, vt_buf_view(&s->raw), s->key,
                    &s->envelope, &err);

    if (status != VT_OK) {
        (void)snprintf(s->refusal, sizeof s->refusal, "%s",
                       status == VT_E_INVALID ? err.text
                       : status == VT_E_LIMIT ? words_for(VT_TX_TOO_LARGE)
                                              : vt_status_text(status));
        return 1;
    }
    vt_chain_submit(chain->chain, vt_buf_view(&s->envelope), on_verdict, s);
    return 0;
}

static void tell(struct vt_hop *hop)
{
    const struct submission *s = (struct submission *)hop;
    char hash[2 * VT_HASH_LEN + 4] = "\"0x";

    if (!s->is_accepted) {
        vt_call_fail(hop->call, VT_RPC_REFUSED, "%s", s->refusal);
        return;
    }
    vt_hex_encode(s->id.b, VT_HASH_LEN, hash + 3);
    hash[sizeof hash - 1] = '"';
    vt_call_end_printed(hop->call, vt_view_of(hash, sizeof hash));
}

static void release(struct vt_hop *hop)
{
    vt_buf_fini(&((struct submission *)hop)->raw);
    vt_buf_fini(&((struct submission *)hop)->envelope);
}

static void find_recovery(void *found, const struct vt_module *module)
{
    if (module->signature == NULL || module->isolated != NULL) {
        return;
    }
    for (uint32_t i = 0; i < module->desc.ifaces.count; i++) {
        const struct vt_iface *iface =
            VT_AT(struct vt_iface, module->desc.ifaces, i);

        if (strcmp(iface->id, VT_IF_ETH_RECOVERY) == 0) {
            *(const struct vt_eth_recovery **)found = iface->table;
        }
    }
}

/* Returns NULL, or why the transaction has no sender. The mempool verifies the
 * signature under this key as under one that a client gives. */
static const char *recover_key(const struct vt_rules *rules, struct vt_view raw,
                               uint8_t key[VT_ETH_KEY_LEN])
{
    const struct vt_eth_recovery *recovery = NULL;
    struct vt_eth_tx tx;
    uint8_t hash[32];
    const char *flaw = vt_eth_tx_decode(raw, &tx);

    if (flaw != NULL) {
        return flaw;
    }
    vt_registry_each(find_recovery, (void *)&recovery);
    if (recovery == NULL) {
        return vt_evm_is_on(rules)
                   ? "no signature plugin of this node recovers keys; add "
                     "secp256k1 to chain.signatures, or give sender_key"
                   : vt_tx_code_text(VT_TX_EVM_OFF);
    }
    vt_eth_tx_signing_hash(&tx, hash);
    return recovery->recover(hash, tx.signature, key)
               ? NULL
               : "invalid sender: invalid transaction v, r, s values";
}

void vt_rpc_evm_send(struct vt_call *call, struct vt_args *args)
{
    struct submission job = {
        .hop = {.ask = ask, .tell = tell, .release = release},
        .raw = args->raw,
        .envelope = VT_BUF_INIT(VT_TX_MAX)};
    const char *flaw = NULL;

    if (args->sender_key.len == sizeof job.key) {
        memcpy(job.key, args->sender_key.data, sizeof job.key);
    } else {
        flaw = recover_key(args->chain->rules, vt_buf_view(&job.raw), job.key);
    }
    if (flaw != NULL) {
        vt_call_fail(call, VT_RPC_REFUSED, "%s", flaw);
        return;
    }
    vt_buf_init(&args->raw, 0); /* The job owns the bytes. */
    vt_call_send(call, args->chain, &job.hop, sizeof job);
}
