/* SPDX-License-Identifier: Apache-2.0
 *
 * simulated.h - a node in memory, for the faults and limits that anvil lacks.
 * Its pool replaces transactions by the rule of geth.
 */
#ifndef VT_SETTLEMENT_ETHEREUM_TESTS_SIMULATED_H
#define VT_SETTLEMENT_ETHEREUM_TESTS_SIMULATED_H

#include "../node.h"

#define SIMULATED_NONCES 32u
#define SIMULATED_SLOTS 2000u

struct simulated {
    uint64_t chain_id, height, nonce, price, tip;
    uint64_t fork;       /* part of the id of every block */
    uint64_t span_max;   /* of a request for logs */
    uint64_t omitted;    /* events that the vault counts besides `logs` */
    int64_t state_lag;   /* of calls, in blocks */
    int forks_at_logs;   /* the fork changes during that request */
    int is_mining;       /* a transaction is mined at once */
    const char *syncing; /* JSON; NULL if the method is missing */
    const char *refusal; /* of every transaction, or NULL */
    json_t *logs;        /* the answer to every request for logs */
    json_t *transaction, *trace; /* of every log; NULL if refused */
    json_t *transactions;        /* of every block; the same */
    json_t *receipt;             /* the same */
    json_t *block_receipts;      /* of block 101; the same */
    json_t *balances;        /* by address: before block 101, and from it on */
    const char *trace_error; /* its message, if there is no trace */
    uint32_t trace_status;   /* the HTTP status of that error */
    char warning[512];       /* the last line of the adapter's log */
    uint8_t creator[ETH_ADDRESS]; /* storage slot 0 of every account */
    json_t *transfers;     /* the answer to a request for logs with topics */
    const char *finalized; /* JSON of that block; NULL if the tag is unknown */
    const char *returned;  /* by any call of a contract, or NULL */
    const char *throttled; /* the method that gets HTTP 429, or NULL */
    uint64_t time_s;
    /* At each plain address: its ETH, and its balance of every token. */
    uint8_t holdings[SIMULATED_SLOTS][2];
    uint32_t blocked_slot; /* cannot be collected */
    uint32_t heavy_slot;   /* needs more gas than `collect` gives it */
    uint64_t slot_gas;     /* of a new storage slot; 0 refuses calls of code */
    uint64_t balance;      /* of every account */
    unsigned requests, log_requests, offers;
    char offer[4096]; /* the start of the last transaction */
    uint8_t offer_hash[32];
    struct {
        uint64_t tip, price_max;
    } pool[SIMULATED_NONCES];
};

extern struct simulated node;
extern const struct vt_host simulated_host;

void simulated_block(uint64_t height, uint8_t hash[32]);

#endif
