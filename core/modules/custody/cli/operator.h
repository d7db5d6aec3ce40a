/* SPDX-License-Identifier: Apache-2.0
 *
 * operator.h - one operator of one network. It works in rounds, each of which
 * starts from what the chain says, so it stores nothing and may be killed at
 * any point. A step that fails says why and is tried again in the next round.
 * Thread: main.
 */
#ifndef VT_MODULES_CUSTODY_CLI_OPERATOR_H
#define VT_MODULES_CUSTODY_CLI_OPERATOR_H

#include "modules/custody/cli/adapter.h"
#include "modules/custody/cli/snapshot.h"

/* Of one kind in one round, so that a flood does not hold up the other work. */
#define VT_REPORTS_MAX 50u
/* How far beyond the depth an operator looks for a reorganisation's effects. */
#define VT_REORGANISED_BLOCKS 100u
#define VT_UNOWNED_MAX 10u
#define VT_HELD_BYTES_MAX ((size_t)64 << 20)

/* How far the outside ledger has been read. During the pause after a restore,
 * and while a payout is held, this may be ahead of the progress on the chain.
 * It is only a cache. */
struct vt_reading {
    uint64_t premises; /* a digest of what decides which events are found */
    uint64_t height;
    struct vt_hash block;
    /* The first deposits to slots that the chain has not given out. */
    char unowned[VT_UNOWNED_MAX][400];
    uint32_t unowned_count;
};

/* What an operator sees of a deposit or a payout that is not final. */
struct vt_sighting {
    uint8_t reason;  /* enum vt_note_reason; 0 for funds that get no note */
    uint32_t slot;   /* of a deposit */
    uint64_t number; /* of a payout; 0 for a deposit */
    uint64_t height;
    struct vt_amount units;
    uint8_t id[VT_AD_ID_MAX]; /* of a deposit; an undone payout's owner */
    uint32_t id_len;
    char token[VT_AD_TEXT_SIZE], reference[VT_AD_TEXT_SIZE];
    char problem[VT_PROBLEM_MAX + 1];
};

/* The blocks after the reading, which are not final. It is only a cache. */
struct vt_preview {
    uint64_t height;
    struct vt_hash block;
    struct vt_buf mined;   /* of struct vt_sighting */
    struct vt_buf unmined; /* the same, of the current round */
    /* This round has asked for all that is pending, and has had the newest
     * block, or has failed to catch up with it for many rounds. */
    int is_current;
    uint32_t behind_count; /* of such rounds */
};

/* What an asset's vaults had more or less than expected, in several rounds. */
struct vt_difference {
    struct vt_hash asset;
    struct vt_amount more, less;
    uint32_t count;
};

/* A second reading of final blocks, after the books and the vaults differed. */
struct vt_rereading {
    uint64_t from, height, until;
    uint64_t ended_ms;
    struct vt_buf differences; /* of struct vt_difference */
    uint32_t fruitless_count; /* since the last one that had something to say */
    uint64_t next_listing_ms; /* before which no vault's coins are listed */
};

/* Recent payouts that a reorganisation has removed. It is only a cache. */
struct vt_undoing {
    int is_suspected;
    uint64_t tip, time_ms; /* of the last search */
    struct vt_buf payouts; /* their numbers, as uint64_t */
    /* The entries that lie in older blocks than they say, and a digest of the
     * entries for which those blocks were searched. */
    struct vt_buf older;
    uint64_t older_premises;
};

struct vt_operator {
    struct vt_cli *cli;
    struct vt_cli_adapter adapter;
    uint64_t bump_after_ms, handover_ms, audit_every_ms;
    struct vt_buf known_troubles; /* those of the round before */
    struct vt_reading reading;
    struct vt_buf held; /* the payouts that this reading leaves out; watch.c */
    size_t held_turn;
    struct vt_preview preview;
    struct vt_rereading rereading;
    struct vt_undoing undoing;
    /* The adapter has checked the withdrawals up to this number, and can never
     * pay those in `unpayable`, which has a struct vt_sighting for each. */
    uint64_t checked_through;
    struct vt_buf unpayable;

    /* Of the current round. */
    struct vt_custody_snapshot now;
    uint64_t time_ms, tip;
    uint64_t final_height; /* by the depth, and by the ledger's own finality */
    struct vt_json *free_coins; /* of vault `free_coins_vault`; events.c */
    uint64_t free_coins_vault;
    struct vt_buf troubles; /* one on each line */
    int is_reorganised;     /* a block that it had read is gone */
    uint32_t stray_count;   /* of those that it has reported */
    int awaits_others;      /* a reading has stopped, and goes on later */
    int has_acted;          /* so the next round may have work at once */
};

/* ---- operator.c ---------------------------------------------------------- */

void vt_operator_round(struct vt_operator *op);
/* Frees what the rounds have added to an operator that was zeroed. */
void vt_operator_fini(struct vt_operator *op);
/* Fills op->reading up to the last final block, and sends nothing. Any key will
 * do. Returns 0 after a warning if it cannot. */
int vt_operator_survey(struct vt_operator *op);
/* Logs a trouble, unless the round before had it too. */
void vt_operator_warn(struct vt_operator *op, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));
/* Returns 1 for VT_OK or 0. Otherwise they warn, and return 0. */
int vt_operator_check(struct vt_operator *op, vt_status status,
                      const struct vt_err *err, const char *what);
int vt_operator_check_node(struct vt_operator *op, int exit_code);
/*
 * Sends this record as a transaction, waits until it is final, and logs the
 * action that `fmt` describes. Returns VT_TX_DONE, the code of a refusal, or
 * VT_TX_NODE_FAILURE if the outcome is unknown. It warns of every refusal but
 * those that mean that others were faster or that the time has not come.
 */
uint32_t vt_operator_send(struct vt_operator *op, uint16_t kind,
                          const void *record, const char *fmt, ...)
    __attribute__((format(printf, 4, 5)));
/* Whether the chain pays this network's withdrawals in batches. */
int vt_operator_has_batches(const struct vt_operator *op);
/* Whether this payout waits for the operators to approve it alone. */
int vt_operator_starts_alone(const struct vt_operator *op,
                             const struct vt_ad_payout *payout);
/* The item of a list whose `account` is this operator, or NULL. */
const struct vt_json *vt_operator_own(const struct vt_operator *op,
                                      const struct vt_json *list);
/* Its place among the keys of a vault, or UINT32_MAX. */
uint32_t vt_operator_place(const struct vt_operator *op,
                           const struct vt_ad_vault *vault);
int vt_asset_is_paused(const struct vt_json *asset);
/* Whether a payout has not changed for this long. */
int vt_operator_has_waited(const struct vt_operator *op,
                           const struct vt_json *payout, uint64_t ms);

/* ---- checks.c ------------------------------------------------------------ */

/* Proves the operator's key for a proposed vault, or says what is wrong.
 * Returns whether that vault lists its account. */
int vt_operator_prove(struct vt_operator *op);
void vt_operator_check_asset(struct vt_operator *op,
                             const struct vt_json *asset);
/* Copies an adapter's error, as far as the chain takes it. */
void vt_problem_set(char out[VT_PROBLEM_MAX + 1], const char *text);

/* ---- events.c ------------------------------------------------------------ */

typedef vt_status vt_take_event_fn(void *ctx, const struct vt_ad_event *event);

void vt_operator_name_addresses(struct vt_operator *op);
/* These get the operator as `ctx`. The first two return VT_OK once the chain
 * has the event or will never take it. */
vt_take_event_fn vt_operator_report_event;
vt_take_event_fn vt_operator_report_outcome; /* only those of payouts */
/* Remembers a deposit that would be credited if its slot had an account. */
vt_take_event_fn vt_operator_note_unowned;
vt_status vt_operator_report_stray(struct vt_operator *op,
                                   const struct vt_ad_event *event);
/* Whether funds are so far below their asset's minimum that reporting them
 * would let anybody spend the operators' fees. They count as surplus. */
int vt_operator_is_dust(const struct vt_operator *op, const char *token,
                        struct vt_amount units);
int vt_operator_has_waiting_payout(const struct vt_operator *op);
/* Whether the reading must stop, so that a waiting payout can start. */
int vt_operator_must_yield(const struct vt_operator *op);

/* ---- watch.c ------------------------------------------------------------- */

/* Completes a scan of these blocks and payouts, for the adapter. It borrows
 * from the snapshot and from `vaults`. */
struct vt_ad_scan vt_operator_range(const struct vt_operator *op,
                                    struct vt_ad_scan range,
                                    struct vt_tab payouts,
                                    struct vt_ad_vault vaults[VT_VAULTS_MAX]);
/* Asks the adapter for some of those blocks. */
vt_status vt_operator_read(struct vt_operator *op, struct vt_ad_scan range,
                           struct vt_tab payouts, vt_take_event_fn *take,
                           void *ctx, struct vt_ad_scanned *done,
                           struct vt_err *err);
/* The payouts that have started and are not held, in the snapshot's memory. */
struct vt_tab vt_operator_started(struct vt_operator *op);
/* Keeps the stored progress below a payout that this operator has reported. */
void vt_operator_hold_reported(struct vt_operator *op, uint64_t number);
/* Reports the events of the outside blocks that have become final. */
void vt_operator_scan(struct vt_operator *op);
int vt_operator_find_unowned(struct vt_operator *op);
void vt_operator_release(struct vt_operator *op, const struct vt_json *asset);

/* ---- pending.c ----------------------------------------------------------- */

#define VT_SIGHTINGS_BYTES_MAX (4 * VT_NOTES_MAX * sizeof(struct vt_sighting))
#define VT_SIGHTINGS_FOR(one, buffer)                                          \
    for (const struct vt_sighting *(one) = (const void *)(buffer)->data;       \
         (one) != NULL &&                                                      \
         (const uint8_t *)(one) < (buffer)->data + (buffer)->len;              \
         (one)++)

/* Brings op->preview up to date. */
void vt_operator_preview(struct vt_operator *op);
/* Adds why a payout waits to this round's preview. */
void vt_operator_remark(struct vt_operator *op, uint64_t number,
                        enum vt_note_reason reason, const char *problem);
/* Makes the chain's notes say what the preview has, and collects the funds at
 * plain addresses. */
void vt_operator_publish(struct vt_operator *op);

/* ---- pay.c --------------------------------------------------------------- */

/* With accounts, asks whether the vault has used the payout's number. Returns 0
 * after a warning if that is unknown. */
int vt_operator_ask_used(struct vt_operator *op,
                         const struct vt_ad_payout *payout, int *is_used);
void vt_operator_approve(struct vt_operator *op);
enum vt_start {
    VT_START_NONE,     /* no payout can start with the present funds */
    VT_START_APPROVED, /* one awaits the approval of other operators */
    VT_START_FAILED    /* this operator has to try again */
};

/* Approves only the payouts that wait. */
enum vt_start vt_operator_start_waiting(struct vt_operator *op);
void vt_operator_pay(struct vt_operator *op);
/* Signs a payout, and sends it once it has enough signatures. */
void vt_operator_pay_one(struct vt_operator *op, const struct vt_json *json,
                         const struct vt_ad_payout *payout);
void vt_operator_sweep(struct vt_operator *op, const struct vt_json *asset);

/* ---- batching.c ---------------------------------------------------------- */

/* Gives the adapter's present fees. Returns 0 after a warning if it cannot. */
int vt_operator_costs(struct vt_operator *op, const struct vt_ad_vault *vault,
                      struct vt_outside_costs *out);
/* Quotes the fees of an asset, and votes for its next batch. */
void vt_operator_batch(struct vt_operator *op, const struct vt_json *asset);
/* Gives a batch the fee limit that it would have at a higher rate. */
void vt_operator_next_limit(struct vt_operator *op, struct vt_ad_payout *batch);

/* ---- balance.c ----------------------------------------------------------- */

/* Compares all that the vaults hold with the books, and starts a second reading
 * if they differ. */
void vt_operator_balance(struct vt_operator *op, const struct vt_json *asset);
/* The oldest block that such a reading can reach from `height`. */
uint64_t vt_operator_reach(const struct vt_operator *op, uint64_t height);
/* Goes on with that reading. */
void vt_operator_reread(struct vt_operator *op);

/* ---- undone.c ------------------------------------------------------------ */

/* After a reorganisation below the depth, sends the payouts again that it has
 * removed, and reports the deposits. */
void vt_operator_mend(struct vt_operator *op);

/* ---- audit.c ------------------------------------------------------------- */

/* Asks the adapter's `audit`. Returns 0 after a warning if it fails. */
int vt_operator_count(struct vt_operator *op, const struct vt_ad_audit *audit,
                      struct vt_amount *found);
struct vt_amount vt_coins_sum(struct vt_tab coins);
/* a - b, or zero. */
struct vt_amount vt_amount_excess(struct vt_amount a, struct vt_amount b);
/* With `only_if_whole`, a shortfall is logged but not reported. */
void vt_operator_audit(struct vt_operator *op, const struct vt_json *asset,
                       int only_if_whole);
/* Whether the started payouts of an asset have all their coins. It warns of
 * those that have not. */
int vt_operator_audit_payouts(struct vt_operator *op,
                              const struct vt_json *asset);

#endif
