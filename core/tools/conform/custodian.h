/* SPDX-License-Identifier: Apache-2.0
 *
 * custodian.h - the host of an adapter's custody functions under test: three
 * operators, their vaults, and the outside node that they believe they ask.
 * Private to core/tools/conform.
 *
 * A test sets the arguments in the struct and names a call. Results are zeroed
 * copies, so two of them can be compared as bytes.
 */
#ifndef VT_CONFORM_CUSTODIAN_H
#define VT_CONFORM_CUSTODIAN_H

#include "base/rng.h"
#include "conform/trial.h"

#define VT_CUSTODIAN_OPERATORS 3u
#define VT_CUSTODIAN_THRESHOLD 2u
#define VT_CUSTODIAN_SLOTS 3u /* of a vault */
#define VT_CUSTODIAN_EVENTS_MAX 8u

enum vt_node_mode {
    VT_NODE_FORBIDDEN, /* a request fails the test */
    VT_NODE_AWAY,
    VT_NODE_GARBAGE,
    VT_NODE_CUT, /* the first half of the test ledger's answer */
    VT_NODE_REAL /* the test ledger */
};

enum vt_custody_call {
    VT_CALL_TIP,
    VT_CALL_ADDRESS,
    VT_CALL_SCAN, /* repeated until it has read all blocks */
    VT_CALL_QUOTE,
    VT_CALL_SIGN,
    VT_CALL_AUDIT,
    VT_CALL_FINAL_HEIGHT, /* a call that the adapter lacks is VT_E_INVALID */
    VT_CALL_COSTS,
    VT_CALL_PENDING,
    VT_CALL_UNSPENT,
    VT_CALL_SEND, /* from here on, they change the ledger */
    VT_CALL_COLLECT,
    VT_CALL_DEPLOY,
    VT_CALL_PUBLIC_KEY
};

struct vt_seen_coin {
    uint8_t amount_be[32], id[VT_AD_ID_MAX];
    uint32_t id_len, slot;
};

struct vt_seen_event {
    uint32_t kind, slot;
    uint64_t number;
    uint8_t amount_be[32];
    char token[VT_AD_TEXT_SIZE], reference[VT_AD_TEXT_SIZE];
    uint8_t id[VT_AD_ID_MAX];
    uint64_t id_len;
    /* Zero if the adapter's events lack them. */
    uint64_t height;
    uint32_t wait, change_count, spent_count, output_count;
    struct vt_seen_coin change[VT_AD_CHANGE_MAX], spent[VT_AD_CHANGE_MAX];
    char recipient[VT_AD_TEXT_SIZE]; /* of the first output */
};

struct vt_custody_result {
    uint64_t number; /* a height, or a rate */
    uint64_t is_reorganised;
    uint8_t block[32], found_be[32];
    char address[VT_AD_TEXT_SIZE], memo[VT_AD_TEXT_SIZE];
    char plain[VT_AD_TEXT_SIZE];
    struct vt_ad_costs costs;
    uint8_t bytes[VT_AD_SIGNATURE_MAX]; /* a key, locator or signature */
    uint64_t len;
    struct vt_seen_event events[VT_CUSTODIAN_EVENTS_MAX];
    uint64_t event_count;
};

struct vt_custodian {
    struct vt_trial *t;
    const struct vt_host *host;
    const struct vt_cfg *cfg;
    struct vt_ad *operators[VT_CUSTODIAN_OPERATORS];
    uint8_t secrets[VT_CUSTODIAN_OPERATORS][32];
    struct vt_rng rng;
    struct vt_err err;

    enum vt_node_mode node;
    uint32_t requests; /* since the test last set it to 0 */
    uint32_t fault_at; /* that request meets `fault`; 0: none */
    enum vt_node_mode fault;
    uint32_t requests_in_a_call; /* bounded, so that a loop ends */
    vt_status put_status;        /* what scan's `put` returns */

    /* Two vaults of the same operators. The second has them in reverse. */
    uint8_t keys[VT_CUSTODIAN_OPERATORS][VT_AD_KEY_MAX];
    struct vt_view key_views[2][VT_AD_KEYS_MAX];
    uint8_t locators[2][VT_AD_ID_MAX];
    struct vt_ad_vault vaults[2];

    /* The arguments of the calls, and the last result. */
    const struct vt_ad_vault *vault; /* of the calls that take one */
    uint32_t slot;                   /* of address and collect */
    struct vt_ad_scan scan;
    struct vt_ad_payout payout;
    struct vt_ad_coin coins[VT_AD_COINS_MAX]; /* of payout and audit */
    uint8_t coin_ids[VT_AD_COINS_MAX][VT_AD_ID_MAX];
    struct vt_view signatures[VT_AD_KEYS_MAX];
    struct vt_custody_result result;
};

/* Starts three operators behind the validating host, with the keys of both
 * vaults and a sweep between them as the payout. The node is forbidden. Skips
 * the test if the adapter has no custody. The result lives as long as the test.
 */
struct vt_custodian *vt_custodian_begin(struct vt_trial *t);
/* The same operators with other secrets, which depend on `salt`. */
void vt_custodian_new_keys(struct vt_custodian *c, uint64_t salt);
/* Replaces an operator's instance with a fresh one, from its secret. */
vt_status vt_custodian_open(struct vt_custodian *c, uint32_t who);
void vt_custodian_end(struct vt_custodian *c);

const char *vt_custody_call_name(enum vt_custody_call call);
vt_status vt_custodian_call(struct vt_custodian *c, uint32_t who,
                            enum vt_custody_call call);
/* The same, but a failure ends the test. */
const struct vt_custody_result *vt_custodian_must(struct vt_custodian *c,
                                                  uint32_t who,
                                                  enum vt_custody_call call);
/* Appends a coin to the payout, if the ledger has coins. */
void vt_custodian_add_coin(struct vt_custodian *c, uint32_t slot,
                           uint64_t amount, struct vt_view id);
/* A whole coin of the asset, but at least 1000 smallest units. */
uint64_t vt_custodian_unit(const struct vt_custodian *c);
void vt_custodian_put_amount(uint8_t out_be[32], uint64_t amount);

/* One short life for life.c, on a host whose network only echoes. */
vt_status vt_custodian_live(struct vt_trial *t, const struct vt_host *host,
                            const struct vt_cfg *cfg, struct vt_err *err);

#endif
