/* SPDX-License-Identifier: Apache-2.0
 *
 * waits.h - why deposits and withdrawals are not finished, and what one costs.
 * It only reads, for the API and the monitor. Arguments are borrowed, and
 * failed reads are recorded in the store. Thread: the store's.
 */
#ifndef VT_MODULES_CUSTODY_WAITS_H
#define VT_MODULES_CUSTODY_WAITS_H

#include "modules/custody/custody.h"

/* After this long, a step that needs only the operators is late. */
#define VT_STEP_LATE_MS UINT64_C(1800000)
/* After this long, so is one that needs outside blocks. */
#define VT_BLOCKS_LATE_MS UINT64_C(21600000)
/* A working operator counts the vaults at least twice as often. */
#define VT_SILENCE_MAX_MS UINT64_C(7200000)
#define VT_WAIT_TEXT_SIZE 400u

enum vt_wait_kind {
    VT_WAIT_ADDRESS,
    VT_WAIT_DEPOSIT,
    VT_WAIT_STRAY,
    VT_WAIT_WITHDRAWAL,
    VT_WAIT_MERGE,
    VT_WAIT_SWEEP,
    VT_WAIT_KINDS
};
extern const char *const vt_wait_kind_names[VT_WAIT_KINDS];

enum vt_wait_reason {
    VT_WHY_NO_ADDRESS,
    VT_WHY_VAULT_UNPROVEN,
    VT_WHY_ASSET_UNCHECKED,
    VT_WHY_TOO_FEW_OPERATORS,
    VT_WHY_PAUSED,
    VT_WHY_IN_MEMPOOL,
    VT_WHY_UNCOLLECTED,
    VT_WHY_CONFIRMING,
    VT_WHY_FINALITY,
    VT_WHY_REPORTING,
    VT_WHY_DAILY_LIMIT,
    VT_WHY_RELEASING,
    VT_WHY_BELOW_MINIMUM,
    VT_WHY_UNLISTED_TOKEN,
    VT_WHY_NO_ACCOUNT,
    VT_WHY_UNCLAIMED,
    VT_WHY_APPROVING,
    VT_WHY_FEE_BELOW_QUOTE,
    VT_WHY_AWAITING_CHANGE,
    VT_WHY_MERGING,
    VT_WHY_TOO_MANY_COINS,
    VT_WHY_RETIRED_VAULT,
    VT_WHY_VAULT_SHORT,
    VT_WHY_SIGNING,
    VT_WHY_SENDING,
    VT_WHY_FEE_TOO_LOW,
    VT_WHY_NO_GAS,
    VT_WHY_UNPAYABLE,
    VT_WHY_HELD,
    VT_WHY_UNDONE,
    VT_WAIT_REASONS
};

/* Something that is not finished. Zero and "" stand for what it lacks. */
struct vt_wait {
    enum vt_wait_kind kind;
    enum vt_wait_reason reason;
    const struct vt_network *network;
    const struct vt_outside_asset *asset; /* NULL for an unlisted token */
    struct vt_address account;
    uint64_t number, batch;
    uint32_t slot;
    struct vt_amount units;
    const char *token, *to, *reference;
    const char *problem;         /* in an operator's words */
    struct vt_address reporter;  /* the operator that saw it outside */
    uint64_t confirmations;      /* if it has a reference */
    uint32_t have, need;         /* signatures or operators */
    uint32_t vault;              /* that its command is about */
    struct vt_amount fee_max;    /* of a payout */
    struct vt_amount fee_wanted; /* a limit that would let it go on */
    int can_cancel;
    int is_left; /* at a plain address, where the operators leave it */
    uint64_t since_ms, late_ms;
    int is_late;
};

/* Where a search goes on. All zero is the start. */
struct vt_wait_place {
    uint8_t source, network;
    uint8_t key[VT_ENTRY_KEY_MAX];
    size_t key_len;
};

struct vt_wait_search {
    struct vt_ledger_store *store;
    uint64_t time_ms;
    const struct vt_address *account; /* NULL for all */
    /* It stops after that many entries, or after the entry that gave that many
     * results. Only an undone batch gives more than one. */
    uint32_t reads_max, count_max;
    void (*visit)(void *context, const struct vt_wait *wait);
    void *context;
};

/* Visits what waits from *place on. Returns 1 if it has stopped early, and then
 * moves *place. */
int vt_waits_find(const struct vt_wait_search *search,
                  struct vt_wait_place *place);

/* ---- wait_words.c -------------------------------------------------------- */

const char *vt_wait_reason_name(enum vt_wait_reason reason);
/* How long it may wait for this reason; 0 if it waits for its owner or a day.
 */
uint64_t vt_wait_patience_ms(enum vt_wait_reason reason);
/* A sentence that says why it waits. */
void vt_wait_text(const struct vt_wait *wait, char out[VT_WAIT_TEXT_SIZE]);
/* The words after `vtchain` that lead on or back, or "". `account` is the text
 * of its account. */
void vt_wait_forward(const struct vt_wait *wait, const char *account,
                     char out[VT_WAIT_TEXT_SIZE]);
void vt_wait_back(const struct vt_wait *wait, const char *account,
                  char out[VT_WAIT_TEXT_SIZE]);

/* ---- waits.c: the operators ---------------------------------------------- */

/* The newest outside block that an operator has seen. */
uint64_t vt_network_tip(const struct vt_network *network);
/* Sets bit i if operator i has fallen behind the others, or has been quiet for
 * too long. */
uint32_t vt_silent_operators(struct vt_ledger_store *store,
                             const struct vt_network *network,
                             uint64_t time_ms);

/* ---- quote.c ------------------------------------------------------------- */

struct vt_withdrawal_quote {
    int is_live;                /* or else it is the asset's withdrawal fee */
    struct vt_amount fee;       /* of a transaction of its own, with merges */
    struct vt_amount limit_min; /* the least with which it starts */
    struct vt_amount limit; /* with a margin, as far as the balance allows */
    uint32_t coins, merges;
    struct vt_outside_costs costs;
    /* The most that the balance can withdraw, and the limit for that. */
    struct vt_amount amount_max, amount_max_limit;
};

/* `balance` may be NULL. */
void vt_withdrawal_quote(struct vt_ledger_store *store,
                         const struct vt_outside_asset *asset,
                         struct vt_amount amount,
                         const struct vt_amount *balance, uint64_t time_ms,
                         struct vt_withdrawal_quote *out);
/* What the daily limit leaves of one of the asset's two daily sums. */
struct vt_amount vt_daily_room(const struct vt_outside_asset *asset,
                               struct vt_amount sum, uint64_t time_ms);

/* A suggested fee limit is this many times the quoted fee. */
#define VT_FEE_MARGIN 2u

#endif
