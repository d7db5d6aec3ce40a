/* SPDX-License-Identifier: Apache-2.0
 *
 * node.h - what the adapter asks of Bitcoin Core or Litecoin Core. It needs no
 * wallet and no index. Arguments are borrowed. Unless noted, a function returns
 * as outside_call does. Thread: pool, one call at a time.
 */
#ifndef VT_SETTLEMENT_BITCOIN_NODE_H
#define VT_SETTLEMENT_BITCOIN_NODE_H

#include "../common/rpc.h"
#include "payout.h"

#define BTC_URL_MAX 512u
#define BTC_PATH_MAX 1024u

struct btc_node {
    struct outside_rpc rpc;
    const struct btc_network *network;
    char url[BTC_URL_MAX + 1];
    char cookie_file[BTC_PATH_MAX + 1]; /* or "" */
    uint64_t target; /* blocks until a payout should be mined */
    uint64_t fallback_rate;
    uint64_t tip; /* as btc_node_tip last gave it */
};

/* What the blocks and the mempool together leave of an output. */
struct btc_output_state {
    int is_unspent, is_mined, is_coinbase;
};

/* Takes over `params`. The caller releases *result. */
vt_status btc_node_call(struct btc_node *node, const char *method,
                        json_t *params, json_t **result, struct vt_err *err);
/* Returns 1 if the last call failed because the node lacks that method, or its
 * whitelist does. */
int btc_node_lacks_method(const struct btc_node *node);
/* Sets the error for a malformed answer. Returns VT_E_IO. */
vt_status btc_node_malformed(const char *method, struct vt_err *err);

/* Also returns VT_E_DENIED on another network, and VT_E_STATE while the node
 * starts or catches up. */
vt_status btc_node_tip(struct btc_node *node, uint64_t *height,
                       struct vt_err *err);
vt_status btc_node_block_id(struct btc_node *node, uint64_t height,
                            uint8_t id[32], struct vt_err *err);
/* Gives a serialised block, which the caller frees. */
vt_status btc_node_block(struct btc_node *node, const uint8_t id[32],
                         uint8_t **bytes, size_t *len, struct vt_err *err);

/* The same for a transaction of the mempool. *bytes is NULL if it has left. */
vt_status btc_node_tx(struct btc_node *node, const uint8_t id[32],
                      uint8_t **bytes, size_t *len, struct vt_err *err);

/* The rate that gets a transaction mined in time. */
vt_status btc_node_rate(struct btc_node *node, uint64_t *rate,
                        struct vt_err *err);
/* The rate that a replacement must add. */
vt_status btc_node_increment(struct btc_node *node, uint64_t *rate,
                             struct vt_err *err);

/* Tells whether the blocks leave this coin unspent, with its amount and, unless
 * that is NULL, with this script. */
vt_status btc_node_has_coin(struct btc_node *node, const struct btc_coin *coin,
                            const struct btc_script *script, int *has_coin,
                            struct vt_err *err);
vt_status btc_node_output(struct btc_node *node, const uint8_t txid[32],
                          uint64_t index, struct btc_output_state *out,
                          struct vt_err *err);
vt_status btc_node_coin(struct btc_node *node, const struct btc_coin *coin,
                        struct btc_output_state *out, struct vt_err *err);
/* Succeeds also if another transaction has spent `coin`, its first input. */
vt_status btc_node_send(struct btc_node *node, const struct btc_buffer *tx,
                        const struct btc_coin *coin, struct vt_err *err);

#endif
