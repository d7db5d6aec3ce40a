/* SPDX-License-Identifier: Apache-2.0
 *
 * node.h - an instance of the adapter, and its questions to the node.
 *
 * The functions fail as outside_call does, and with VT_E_IO if an answer is
 * malformed. They take over `params`; everything else is borrowed. `err` is
 * never NULL. Thread: pool, one call at a time.
 */
#ifndef VT_SETTLEMENT_ETHEREUM_NODE_H
#define VT_SETTLEMENT_ETHEREUM_NODE_H

#include "../common/rpc.h"
#include "encode.h"

#define ETH_URL_MAX 512
#define ETH_GWEI UINT64_C(1000000000)
/* As many transactions of one account as geth's pool promises to keep. */
#define ETH_PENDING_MAX 16u
/* After so many failures, a relayed payout is judged without its trace. */
#define ETH_TRACE_ATTEMPTS 30u
/* More than the open payouts of a network. */
#define ETH_UNTRACED_MAX 1024u

struct eth_untraced {
    uint64_t number;
    uint32_t failures;
};

/* What was last sent with a nonce. Forgetting it costs only a fee bump. */
struct eth_sent {
    int is_used;
    uint64_t nonce, height;
    uint8_t subject[32];
    uint8_t hash[32]; /* zero if the pool has one from before a restart */
    int is_at_cap;    /* its price could not be raised */
};

/* How many blocks the node gives logs for at once. */
struct eth_span {
    uint64_t blocks;
    uint32_t successes; /* with that many, since the last refusal */
};

/* The values of the option `finality`. */
enum eth_finality { ETH_FINALITY_AUTO, ETH_FINALITY_YES, ETH_FINALITY_NO };

struct eth_log;
struct eth_watch;

struct vt_ad {
    struct outside_rpc rpc;
    char url[ETH_URL_MAX + 1];
    uint64_t chain_id;
    uint64_t log_blocks;
    struct eth_span span;
    enum eth_finality finality;
    int has_warned_of_finality, has_warned_of_numbering;
    struct eth_watch *watch; /* NULL before the first `pending` */
    uint64_t price_cap;      /* in wei per gas */
    /* A ring of the payouts whose trace has failed. */
    struct eth_untraced untraced[ETH_UNTRACED_MAX];
    uint64_t untraced_count;
    char relayed[256 + 3]; /* the option, between two spaces */
    struct eth_key key;
    struct eth_sent sent[ETH_PENDING_MAX]; /* indexed by nonce, as a ring */
};

/* Returns VT_E_IO, with a text that names the method. */
vt_status eth_malformed(struct vt_err *err, const char *method);
/* Returns VT_E_IO, with a text that names the blocks whose logs are missing. */
vt_status eth_omitted(struct vt_err *err, uint64_t first, uint64_t last);
void eth_warn(const struct vt_ad *ad, const char *line);

vt_status eth_ask_u64(struct vt_ad *ad, const char *method, json_t *params,
                      uint64_t *out, struct vt_err *err);
vt_status eth_ask_quantity(struct vt_ad *ad, const char *method, json_t *params,
                           uint8_t out_be[32], struct vt_err *err);
/* The parameters that ask about an account in the newest block. */
json_t *eth_about(const uint8_t account[ETH_ADDRESS]);

struct eth_call {
    const uint8_t *from; /* an address, or NULL */
    const uint8_t *to;   /* NULL to run `data` as code */
    const struct eth_bytes *data;
    /* 0 leaves the limit to the node. Under EIP-8037, gas above 2^24 pays for
     * new state in spite of any limit that a contract sets for its calls. So
     * only a call with a lower limit shows what a transaction would do. */
    uint32_t gas;
};

/* Calls a function that returns `count` words, in the newest block. Returns
 * VT_E_INVALID if there is no contract, or it reverts. */
vt_status eth_ask_words(struct vt_ad *ad, struct eth_call call, uint8_t *words,
                        size_t count, struct vt_err *err);
/* The same for one word. */
vt_status eth_ask_contract(struct vt_ad *ad, const uint8_t to[ETH_ADDRESS],
                           const struct eth_bytes *data, uint8_t word[32],
                           struct vt_err *err);
/* Gives an array of the logs after `height`, up to and including `until`, which
 * the caller releases. It takes over `filter`. */
vt_status eth_ask_logs(struct vt_ad *ad, uint64_t height, uint64_t until,
                       json_t *filter, json_t **logs, struct vt_err *err);
/* Gives the receipt of a log's transaction, which the caller releases. It is
 * NULL if the node has none, or refuses to give it. */
vt_status eth_ask_receipt(struct vt_ad *ad, const struct eth_log *log,
                          json_t **receipt, struct vt_err *err);
/* The first topic of a token's transfer, as a new reference, or NULL. */
json_t *eth_transfer_topic(void);
vt_status eth_ask_block(struct vt_ad *ad, uint64_t height, uint8_t hash[32],
                        struct vt_err *err);
/* Returns VT_E_DENIED if the node is on another network. */
vt_status eth_check_network(struct vt_ad *ad, struct vt_err *err);

/* `tip` and `final_height` of struct vt_adapter. */
vt_status eth_tip(struct vt_ad *ad, uint64_t *height, struct vt_err *err);
vt_status eth_final_height(struct vt_ad *ad, uint64_t *height,
                           struct vt_err *err);

#endif
