/* SPDX-License-Identifier: Apache-2.0
 *
 * recovery_plan.h - the payouts that empty a network's vaults, and their
 * signatures. A plan passes between machines, so nothing in it is trusted.
 * Functions return 0 or an exit code, and borrow their arguments. Thread: main.
 *
 * Its `terms` never change: `recovery` (the recovery file), `to`, `slot_count`
 * (of the newest vault, as far as it was searched), `fee_factor`, `payouts` and
 * `left`. Its `signatures` has a list for each outside key, with a text for
 * each payout.
 */
#ifndef VT_MODULES_CUSTODY_CLI_RECOVERY_PLAN_H
#define VT_MODULES_CUSTODY_CLI_RECOVERY_PLAN_H

#include "modules/custody/cli/adapter.h"
#include "modules/custody/cli/recovery_file.h"

#define VT_PLAN_FORMAT "vtchain-custody-plan/1"
/* A chain counts its payouts from 1, so it never gets here. JSON can hold it.
 */
#define VT_PLAN_FIRST_NUMBER (UINT64_C(1) << 52)
/* With coins, this rate is above any real one. So a payout pays exactly its fee
 * limit, and no change stays in the vault. */
#define VT_PLAN_RATE (UINT64_C(1) << 44)
#define VT_PLAN_FEE_FACTOR_MAX 1000u
#define VT_PLAN_DECIMALS_MAX 20u /* the most that vt_amount_format writes */

struct vt_planned_payout {
    const struct vt_json *json;
    struct vt_ad_payout payout;
    uint32_t decimals;
    int is_in_units; /* Nothing confirms `decimals`, so they are not used. */
    struct vt_amount amount, fee;
    struct vt_view signatures[VT_AD_KEYS_MAX]; /* in the vault's order */
};

struct vt_recovery_plan {
    struct vt_json *json;
    struct vt_recovery_file file;
    const char *to;
    uint64_t fee_factor;
    struct vt_planned_payout *payouts;
    size_t count;
};

enum vt_plan_state {
    VT_PLAN_OPEN,    /* The vault has the payout's funds. */
    VT_PLAN_DONE,    /* They have left it. */
    VT_PLAN_OUTDATED /* Some have, or the vault has others now. */
};

/* ---- recovery_plan.c ----------------------------------------------------- */

/* Free *out in both cases. */
int vt_recovery_plan_read(struct vt_cli *cli, const char *path,
                          struct vt_recovery_plan *out);
/* Accepts a zeroed one. */
void vt_recovery_plan_free(struct vt_recovery_plan *plan);
/* Adds the signatures of another copy of the plan, in memory. */
int vt_recovery_plan_merge(struct vt_cli *cli, struct vt_recovery_plan *plan,
                           const char *path);
/* Writes the plan with the signatures that it has now. */
int vt_recovery_plan_write(struct vt_cli *cli,
                           const struct vt_recovery_plan *plan,
                           const char *path);
/* A hash of the terms, which people can compare. */
struct vt_hash vt_recovery_plan_id(const struct vt_recovery_plan *plan);
/* The place of a key in a vault, or UINT32_MAX. */
uint32_t vt_recovery_place(const struct vt_ad_vault *vault, struct vt_view key);

/* ---- recovery_funds.c ---------------------------------------------------- */

/* Finds the funds, collects those at plain addresses, and gives the terms of a
 * plan, which the caller frees. It reads the options of `recover plan`, and may
 * add slots to the file's newest vault. */
int vt_recovery_plan_make(struct vt_cli *cli, struct vt_cli_adapter *adapter,
                          struct vt_recovery_file *file, const char *to,
                          struct vt_json **out);
/* With coins: lists the vaults again. *vault is the number of the first one
 * from which a new plan would pay, or 0 if only dust remains. */
int vt_recovery_find_remains(struct vt_cli *cli, struct vt_cli_adapter *adapter,
                             struct vt_recovery_plan *plan, uint64_t *vault);
/* These ask the outside node, and return as the adapter does. */
vt_status vt_recovery_ask_state(const struct vt_cli_adapter *adapter,
                                const struct vt_planned_payout *p,
                                enum vt_plan_state *out, struct vt_err *err);
/* What a payout of this many coins, without change, costs at present. */
vt_status vt_recovery_ask_fee(const struct vt_cli_adapter *adapter,
                              const struct vt_ad_payout *payout,
                              struct vt_amount *out, struct vt_err *err);

#endif
