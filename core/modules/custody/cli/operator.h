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

struct vt_operator {
    struct vt_cli *cli;
    struct vt_cli_adapter adapter;
    uint64_t bump_after_ms, handover_ms, audit_every_ms;
    struct vt_buf known_troubles; /* those of the round before */
    struct vt_reading reading;
    struct vt_buf held; /* the payouts that this reading leaves out; watch.c */
    size_t held_turn;

    /* Of the current round. */
    struct vt_custody_snapshot now;
    uint64_t time_ms, tip;
    struct vt_buf troubles; /* one on each line */
    int is_reorganised;     /* a block that it had read is gone */
    int has_acted;          /* so the next round may have work at once */
};

/* ---- operator.c ---------------------------------------------------------- */

void vt_operator_round(struct vt_operator *op);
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

/* ---- watch.c ------------------------------------------------------------- */

void vt_operator_name_addresses(struct vt_operator *op);
/* Reports the events of the outside blocks that have become final. */
void vt_operator_scan(struct vt_operator *op);
int vt_operator_find_unowned(struct vt_operator *op);
void vt_operator_release(struct vt_operator *op, const struct vt_json *asset);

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
void vt_operator_sweep(struct vt_operator *op, const struct vt_json *asset);

/* ---- audit.c ------------------------------------------------------------- */

/* With `only_if_whole`, a shortfall is logged but not reported. */
void vt_operator_audit(struct vt_operator *op, const struct vt_json *asset,
                       int only_if_whole);
/* Whether the started payouts of an asset have all their coins. It warns of
 * those that have not. */
int vt_operator_audit_payouts(struct vt_operator *op,
                              const struct vt_json *asset);

#endif
