/* SPDX-License-Identifier: Apache-2.0
 *
 * adapter.h - the stable interface "vt.settlement/1": adapters to outside
 * ledgers, for deposits, withdrawals and anchors.
 *
 * Funds lie in vaults on the outside ledger, and `threshold` of a vault's keys
 * move them. Each operator runs one instance against its own outside node. The
 * chain keeps all state, and the host passes in what a call needs. An instance
 * may cache, but it must work from nothing after a crash at any point.
 *
 * Operators agree by comparing bytes. For the same outside ledger, every
 * instance must give the same addresses and events, and must build the same
 * outside transaction from the same payout.
 *
 * An amount is a big-endian number of smallest units, below 2^128. A token is
 * the text that names an asset on the outside ledger, or "" for its own coin.
 * All arguments are borrowed for the call. Calls of one instance never overlap.
 * The types of settlement.h are part of this interface. Since ABI 1.1.
 *
 * The conformance tests also require:
 *  - Different secrets give different keys, whichever byte differs.
 *  - A call that needs the outside node fails if that is away or answers
 *    garbage, and reports no event. It asks a bounded number of times, and a
 *    failed allocation or request never gives a wrong result.
 *  - `address` refuses a threshold of 0 or above the number of keys, and a
 *    malformed key.
 *  - Each deposit has its own id, which stays when it is mined again. `scan`
 *    reports only the blocks that it was asked for, and does not go on from one
 *    that a reorganisation has replaced.
 *  - `send` counts a signature only for its own key and this version of the
 *    payout, and reports nothing if there are too few.
 *  - final_height is never above the tip. `pending` names a transaction as
 *    `scan` does, and leaves out what has been mined. Funds at a plain address
 *    are a deposit only once they are collected.
 */
#ifndef VT_ADAPTER_H
#define VT_ADAPTER_H

#include <vt/settlement.h>

VT_BEGIN_DECLS

#define VT_IF_ADAPTER "vt.settlement/1"
/* The table of x.net/1. Outside a sandbox, an answer may have 64 MiB. A URL
 * may contain a percent-encoded user and password. */
#define VT_SVC_HTTP "vt.net/1"

#define VT_AD_KEYS_MAX 15u        /* of one vault */
#define VT_AD_KEY_MAX 96u         /* bytes of a public key */
#define VT_AD_ID_MAX 64u          /* bytes of a locator or an event's id */
#define VT_AD_COINS_MAX 16u       /* of one payout */
#define VT_AD_SIGNATURE_MAX 2048u /* bytes of an operator's signature */
#define VT_AD_TEXT_SIZE 128u      /* printable ASCII and a NUL */

/* In vt_adapter.flags: `open` accepts a signer. Since ABI 1.2. */
#define VT_ADF_SIGNER 1u
/* In vt_adapter.flags, for a ledger with coins: a payout may have `outputs`,
 * `costs` is not NULL, and `scan` reports VT_AD_SPENT. Since ABI 1.2. */
#define VT_ADF_BATCH 2u
#define VT_AD_OUTPUTS_MAX 250u /* recipients of one payout */
#define VT_AD_CHANGE_MAX 4u    /* coins of one payout's change */

struct vt_ad;

/*
 * An operator's secp256k1 key that the adapter never sees, such as one in a
 * hardware security module. It has no child keys. The table stays valid until
 * `close`, and is used only within calls of the instance. Since ABI 1.2.
 *
 * public_key  writes the compressed point. It works while the signer is away.
 *             Returns VT_OK, or a failure with a text in err. Thread: any.
 * sign        writes the ECDSA signature of a digest: r and s, big-endian. It
 *             may differ with each call, s may be high, and there is no
 *             recovery bit. Returns VT_OK; VT_E_IO, with a text in err, if the
 *             signer is away or refuses. Thread: pool.
 */
struct vt_ad_signer {
    uint32_t size;
    uint32_t reserved;
    vt_status (*public_key)(const struct vt_ad_signer *self, uint8_t point[33],
                            struct vt_err *err) VT_ANY;
    vt_status (*sign)(const struct vt_ad_signer *self, const uint8_t digest[32],
                      uint8_t signature[64], struct vt_err *err) VT_POOL;
};

/* One operator on one outside ledger. */
struct vt_ad_args {
    uint32_t size;
    uint32_t reserved;
    const char *network; /* its CAIP-2 id, such as "eip155:1" */
    uint8_t secret[32];  /* random; all of the operator's keys come from it */
    /* NULL unless the adapter has VT_ADF_SIGNER; ask VT_HAS first. With a
     * signer, `secret` is public and only differs for each chain and network,
     * so no key may come from it. Since ABI 1.2. */
    const struct vt_ad_signer *signer;
};

/* A slot is a number that ties a deposit to an account. No two vaults of a
 * network share one. A vault's first slot is its own, for change. */
struct vt_ad_vault {
    uint32_t size;
    uint32_t threshold;
    uint32_t first_slot, slot_count;
    struct vt_tab keys;     /* of struct vt_view, as public_key wrote them */
    struct vt_view locator; /* as deploy wrote it, or empty */
};

/* Where a person pays into a slot. */
struct vt_ad_address {
    uint32_t size;
    uint32_t reserved;
    char address[VT_AD_TEXT_SIZE];
    char memo[VT_AD_TEXT_SIZE]; /* what the payment must quote, or "" */
    /* If `address` needs a memo, another address that takes plain transfers,
     * or "". Ask VT_HAS first. Since ABI 1.2. */
    char plain[VT_AD_TEXT_SIZE];
};

/* An unspent output. Ledgers with accounts have none. */
struct vt_ad_coin {
    uint32_t size;
    uint32_t slot;
    uint8_t amount_be[32];
    struct vt_view id; /* of the event that brought it */
};

/* One recipient of an outside transaction. Since ABI 1.2. */
struct vt_ad_output {
    uint32_t size;
    uint32_t reserved;
    uint8_t amount_be[32];
    const char *address;
};

/*
 * A payment out of a vault: a withdrawal to `address`, or a sweep into the own
 * slot of `to_vault`. Only `rate` and `fee_max_be` ever change, and of all its
 * versions at most one may take effect.
 *
 * With coins, it spends them all. The recipient gets the amount exactly, the
 * fee is at most fee_max, and the rest is change. A sweep's amount is the sum
 * of its coins, and the fee comes out of it. With accounts, the vault pays just
 * the amount, and the operator who sends it pays the fee.
 *
 * A batch is a withdrawal with `outputs`, whose sum is its amount, and without
 * `address`. Its change is split into `change_count` coins that differ by less
 * than that many units, or into fewer if they would be dust.
 *
 * If a payout's fee_max is replaced by the fee that one of its versions paid,
 * and its rate is not lowered, the result is that version's transaction.
 */
struct vt_ad_payout {
    uint32_t size;
    uint32_t reserved;
    uint64_t number; /* unique on the chain */
    uint64_t rate;   /* the agreed result of quote; 0 before it has started */
    uint8_t amount_be[32], fee_max_be[32];
    const char *token;
    const char *address; /* "" for a sweep */
    const struct vt_ad_vault *vault;
    const struct vt_ad_vault *to_vault; /* NULL for a withdrawal */
    struct vt_tab coins;                /* of struct vt_ad_coin */
    /* Only with VT_ADF_BATCH; ask VT_HAS first. Since ABI 1.2. */
    struct vt_tab outputs; /* of struct vt_ad_output; empty unless a batch */
    uint32_t change_count;
};

/* The parts of a fee at one rate, in smallest units. Their sum for a payout is
 * at least its fee. Since ABI 1.2. */
struct vt_ad_costs {
    uint32_t size;
    uint32_t reserved;
    uint64_t rate;   /* as `quote` gives it for a payout that has not started */
    uint64_t base;   /* for a transaction */
    uint64_t input;  /* for each coin that it spends */
    uint64_t output; /* for each recipient, and each coin of its change */
};

/* The blocks after `height`, up to and including `until`. */
struct vt_ad_scan {
    uint32_t size;
    uint32_t reserved;
    uint64_t height, until;
    uint8_t block[32];     /* the id that block `height` had; zero if unknown */
    struct vt_tab vaults;  /* of struct vt_ad_vault, oldest first */
    struct vt_tab payouts; /* of struct vt_ad_payout: those under way */
    /* 1 if a restore of the chain may have undone payouts. Their signatures
     * stay valid, and any later payout may have the number of one of them. Ask
     * VT_HAS first. Since ABI 1.2. */
    uint32_t is_after_restore;
    /* Of struct vt_view: the chain's tokens on this network, without the
     * ledger's own coin. A host without this member gets no VT_AD_STRAY and no
     * VT_AD_SPENT. Ask VT_HAS first. Since ABI 1.2. */
    struct vt_tab tokens;
};

struct vt_ad_scanned {
    uint32_t size;
    uint32_t is_reorganised; /* 1: that block is gone, and nothing was read */
    uint64_t height; /* the last block read: at least one, perhaps not all */
    uint8_t block[32];
};

enum vt_ad_event_kind {
    VT_AD_DEPOSIT = 1, /* into a slot that is not a vault's own */
    VT_AD_PAID = 2,    /* a payout took effect */
    VT_AD_FAILED = 3,  /* it never will, and its funds are still in the vault */
    /* Funds for no account, described like a deposit into the vault's own slot.
     * What a vault sends to a vault's own slot is no stray. Since ABI 1.2. */
    VT_AD_STRAY = 4,
    /* A transaction spent coins of a vault, and is none of the scan's payouts.
     * `slot` is that vault's own, and the amount is the fee. Since ABI 1.2. */
    VT_AD_SPENT = 5
};

/* Why an event of `pending` is in no block. Others may come. Since ABI 1.2. */
enum vt_ad_wait {
    VT_AD_IN_MEMPOOL = 1,
    VT_AD_UNCOLLECTED = 2, /* at a plain address; see `collect` */
    VT_AD_FEE_TOO_LOW = 3, /* a payout, at the limit of what it may pay */
    VT_AD_NO_GAS = 4       /* a payout that this operator cannot afford */
};

struct vt_ad_event {
    uint32_t size;
    uint32_t kind; /* enum vt_ad_event_kind; others may come */
    uint32_t slot; /* of a deposit */
    uint32_t reserved;
    uint64_t number; /* of a payout */
    /* What a deposit added to the vault. For a payout, what the vaults lost
     * besides a withdrawal's amount: its fee, or what a token kept. With
     * accounts and VT_AD_FEE_TOO_LOW, a fee limit that would do, or zero if no
     * limit would. Give it a margin of a quarter. */
    uint8_t amount_be[32];
    const char *token;     /* of a deposit */
    const char *reference; /* the outside transaction, for people */
    /* Names a deposit, also if it is mined again in another block, or a
     * payout's change. Empty for a payout without change. */
    struct vt_view id;
    /* Ask VT_HAS before reading these. Since ABI 1.2. */
    uint64_t height; /* of its block, or 0 */
    /* Of struct vt_ad_coin: the coins that a batch or VT_AD_SPENT has paid to
     * vaults' own slots, in the transaction's order. `id` is then empty. */
    struct vt_tab change;
    /* Of struct vt_ad_coin: the coins of VT_AD_SPENT. Their amounts may be
     * zero, because a block need not tell them. The fee is then zero too. */
    struct vt_tab spent;
    struct vt_tab outputs; /* of struct vt_ad_output: its other recipients */
    uint32_t wait;         /* enum vt_ad_wait, in `pending`; otherwise 0 */
};

/* Funds of one asset at the plain addresses of a vault. Since ABI 1.2. */
struct vt_ad_collection {
    uint32_t size;
    uint32_t reserved;
    const char *token;
    const struct vt_ad_vault *vault;
    struct vt_tab slots; /* of uint32_t */
};

/* What a vault should hold of one asset. */
struct vt_ad_audit {
    uint32_t size;
    uint32_t decimals;
    const char *token;
    const struct vt_ad_vault *vault;
    struct vt_tab coins; /* of struct vt_ad_coin */
};

/*
 * An adapter has `anchors`, or the functions from `open` on, or both. Of those
 * functions only `deploy` may be NULL. Any of them may fail with a text in err:
 * VT_E_IO if the outside node is away or its answer is malformed, VT_E_DENIED
 * if it refuses or is on another network, VT_E_INVALID if an argument cannot be
 * right for this ledger, or VT_E_NOMEM. The host asks again later.
 *
 * open        makes an instance, without asking the outside node. Returns VT_OK
 *             and *out. Thread: init.
 * close       Returns nothing. Thread: init.
 * public_key  writes the operator's key, which depends only on the secret and
 *             the signer. It asks no node. Returns VT_OK. Thread: pool.
 * deploy      creates a vault with these keys and this threshold on the outside
 *             ledger, at the operator's cost, and writes its locator. NULL if
 *             the keys alone make a vault. Returns VT_OK. Thread: pool.
 * tip         gives the height of the outside node's newest block. The host
 *             calls it at the start of every round. Returns VT_OK; VT_E_STATE
 *             while that node catches up. Thread: pool.
 * address     fills *out for a slot of a vault. Returns VT_OK; VT_E_INVALID
 *             unless exactly the vault's keys and threshold control it.
 *             Thread: pool.
 * scan        passes the events of some blocks to `put`, and fills *out. A
 *             reorganisation during the call must not mix two histories.
 *             Returns VT_OK, or the first failure of put. Thread: pool.
 * quote       gives the rate, above zero and in the adapter's own unit, at
 *             which the operator would pay. For a payout that has started, it
 *             is the payout's rate, unless a higher one would replace a
 *             transaction that is not mined yet. Returns VT_OK; VT_E_INVALID
 *             for a payout that can never be made. Thread: pool.
 * sign        writes the operator's signature of this version of the payout.
 *             Returns VT_OK; VT_E_INVALID if `address` would refuse to_vault.
 *             Thread: pool.
 * send        submits the payout, unless the outside ledger has it already.
 *             `signatures` has a struct vt_view for each of the vault's keys,
 *             which may be empty or false. The host repeats the call until scan
 *             reports the payout. Returns VT_OK; VT_E_STATE if too few of the
 *             signatures are valid. Thread: pool.
 * audit       gives the sum of those coins that no block has spent or, with
 *             accounts, the vault's balance. Returns VT_OK; VT_E_INVALID if
 *             the token is unknown or has other decimals. Thread: pool.
 *
 * The remaining functions are those of ABI 1.2. Ask VT_HAS first; each may be
 * NULL.
 *
 * final_height gives the newest block that the ledger itself calls final, or
 *             UINT64_MAX if it has no such notion. The host waits for both this
 *             and the network's depth. Returns VT_OK. Thread: pool.
 * costs       fills *out for the payouts of a vault. Returns VT_OK.
 *             Thread: pool.
 * pending     passes what is on its way but in no block to `put`: deposits, and
 *             the scan's payouts as VT_AD_PAID, each with its `wait`. The
 *             scan's blocks do not matter. A call does bounded work, so an
 *             event may show only after some calls, and then in every call
 *             while it lasts. Operators need not agree on these. Returns VT_OK,
 *             or the first failure of put. Thread: pool.
 * collect     submits, at the operator's cost, a transaction that moves the
 *             funds into the vault, unless one is on its way. `scan` then
 *             reports a deposit for each slot. Returns VT_OK. Thread: pool.
 * unspent     passes each coin that the vault's slots hold to `put`, as a
 *             deposit with its height. It may take minutes. NULL with accounts.
 *             Returns VT_OK; VT_E_STATE while the outside node is busy with
 *             another listing; or the first failure of put. Thread: pool.
 */
struct vt_adapter {
    uint32_t size;
    uint32_t flags;                      /* VT_ADF_ */
    const struct vt_settlement *anchors; /* may be NULL */
    vt_status (*open)(const struct vt_host *host, const struct vt_cfg *cfg,
                      const struct vt_ad_args *args, struct vt_ad **out,
                      struct vt_err *err) VT_INIT;
    void (*close)(struct vt_ad *ad) VT_INIT;
    vt_status (*public_key)(struct vt_ad *ad, struct vt_sink *key,
                            struct vt_err *err) VT_POOL;
    vt_status (*deploy)(struct vt_ad *ad, const struct vt_ad_vault *vault,
                        struct vt_sink *locator, struct vt_err *err) VT_POOL;
    vt_status (*tip)(struct vt_ad *ad, uint64_t *height,
                     struct vt_err *err) VT_POOL;
    vt_status (*address)(struct vt_ad *ad, const struct vt_ad_vault *vault,
                         uint32_t slot, struct vt_ad_address *out,
                         struct vt_err *err) VT_POOL;
    vt_status (*scan)(struct vt_ad *ad, const struct vt_ad_scan *scan,
                      vt_status (*put)(void *ctx,
                                       const struct vt_ad_event *event),
                      void *ctx, struct vt_ad_scanned *out,
                      struct vt_err *err) VT_POOL;
    vt_status (*quote)(struct vt_ad *ad, const struct vt_ad_payout *payout,
                       uint64_t *rate, struct vt_err *err) VT_POOL;
    vt_status (*sign)(struct vt_ad *ad, const struct vt_ad_payout *payout,
                      struct vt_sink *signature, struct vt_err *err) VT_POOL;
    vt_status (*send)(struct vt_ad *ad, const struct vt_ad_payout *payout,
                      struct vt_tab signatures, struct vt_err *err) VT_POOL;
    vt_status (*audit)(struct vt_ad *ad, const struct vt_ad_audit *audit,
                       uint8_t found_be[32], struct vt_err *err) VT_POOL;
    vt_status (*final_height)(struct vt_ad *ad, uint64_t *height,
                              struct vt_err *err) VT_POOL;
    vt_status (*costs)(struct vt_ad *ad, const struct vt_ad_vault *vault,
                       struct vt_ad_costs *out, struct vt_err *err) VT_POOL;
    vt_status (*pending)(struct vt_ad *ad, const struct vt_ad_scan *scan,
                         vt_status (*put)(void *ctx,
                                          const struct vt_ad_event *event),
                         void *ctx, struct vt_err *err) VT_POOL;
    vt_status (*collect)(struct vt_ad *ad,
                         const struct vt_ad_collection *collection,
                         struct vt_err *err) VT_POOL;
    vt_status (*unspent)(struct vt_ad *ad, const struct vt_ad_vault *vault,
                         vt_status (*put)(void *ctx,
                                          const struct vt_ad_event *event),
                         void *ctx, struct vt_err *err) VT_POOL;
};

VT_END_DECLS
#endif
