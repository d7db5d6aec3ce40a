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
};

/* Also returns VT_E_DENIED on another network, and VT_E_STATE while the node
 * starts or catches up. */
vt_status btc_node_tip(struct btc_node *node, uint64_t *height,
                       struct vt_err *err);
vt_status btc_node_block_id(struct btc_node *node, uint64_t height,
                            uint8_t id[32], struct vt_err *err);
/* Gives a serialised block, which the caller frees. */
vt_status btc_node_block(struct btc_node *node, const uint8_t id[32],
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
/* Succeeds also if another transaction has spent `coin`, its first input. */
vt_status btc_node_send(struct btc_node *node, const struct btc_buffer *tx,
                        const struct btc_coin *coin, struct vt_err *err);

#endif
