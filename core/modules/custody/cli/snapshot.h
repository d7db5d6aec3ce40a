/* SPDX-License-Identifier: Apache-2.0
 *
 * snapshot.h - what the chain says about one network at the start of an
 * operator's round, in the form that an adapter takes. The snapshot owns
 * everything that it points to. Thread: main.
 */
#ifndef VT_MODULES_CUSTODY_CLI_SNAPSHOT_H
#define VT_MODULES_CUSTODY_CLI_SNAPSHOT_H

#include <vt/adapter.h>

#include "base/arena.h"
#include "modules/contracts/contracts.h"
#include "modules/custody/cli/lookup.h"

struct vt_custody_snapshot {
    /* Answers of the node. `assets` has those of every network. `queue` lacks
     * the withdrawals that are in a batch. */
    struct vt_json *network, *vault_list, *assets, *queue;
    struct vt_json *vault_proposal, *asset_proposals; /* may be NULL */
    uint32_t number;
    int has_coins;
    uint64_t paused_ms; /* since when the node pauses custody; or 0 */
    int is_restored;    /* by the node's mark or the chain's record */
    int is_recorded;    /* The chain has that record. */
    struct vt_ad_vault vaults[VT_VAULTS_MAX]; /* vault N is at N - 1 */
    uint32_t vault_count;
    struct vt_ad_payout *payouts; /* one for each item of the queue */
    struct vt_tab tokens;         /* as in struct vt_ad_scan */
    struct vt_arena arena;
    int is_malformed; /* an answer lacked something, or memory ran out */
};

/* Returns 0 or an exit code. Free *out in both cases. */
int vt_snapshot_take(struct vt_cli *cli, uint32_t network,
                     struct vt_custody_snapshot *out);
void vt_snapshot_free(struct vt_custody_snapshot *s);

/* These decode a part of an answer, and set is_malformed if they cannot. */
struct vt_view vt_snapshot_bytes(struct vt_custody_snapshot *s,
                                 const struct vt_json *json, const char *path);
struct vt_tab vt_snapshot_coins(struct vt_custody_snapshot *s,
                                const struct vt_json *coins);
struct vt_address vt_snapshot_address(struct vt_custody_snapshot *s,
                                      const struct vt_json *json,
                                      const char *path);
struct vt_hash vt_snapshot_hash(struct vt_custody_snapshot *s,
                                const struct vt_json *json, const char *path);
struct vt_amount vt_snapshot_units(const uint8_t amount_be[32]);
void vt_snapshot_read_vault(struct vt_custody_snapshot *s,
                            const struct vt_json *json,
                            struct vt_ad_vault *out);
/* *out borrows from `json`. Returns 0 or an exit code. */
int vt_snapshot_read_payout(struct vt_cli *cli, struct vt_custody_snapshot *s,
                            const struct vt_json *json,
                            struct vt_ad_payout *out);

/* The place of a payout in the queue, or the queue's length. */
size_t vt_snapshot_find(const struct vt_custody_snapshot *s, uint64_t number);
/* The first slot that the network has not given out. */
uint32_t vt_snapshot_next_slot(const struct vt_custody_snapshot *s);
/* Whether the network's first vault waits for its operators' proofs. */
int vt_snapshot_is_unproven(const struct vt_custody_snapshot *s);
/* The proposal of an asset that has not opened, or NULL. */
const struct vt_json *vt_snapshot_proposal(const struct vt_custody_snapshot *s,
                                           const struct vt_json *asset);
/* Whether an asset is this network's, and whether it has also opened. */
int vt_snapshot_is_own(const struct vt_custody_snapshot *s,
                       const struct vt_json *asset);
int vt_snapshot_is_open(const struct vt_custody_snapshot *s,
                        const struct vt_json *asset);
/* An amount at `path` of an asset's entry. */
struct vt_amount vt_asset_amount(const struct vt_json *asset, const char *path);

/* The network's asset whose member at `path` has this text, or NULL. */
const struct vt_json *vt_snapshot_asset(const struct vt_custody_snapshot *s,
                                        const char *path, const char *text);
/* The vault with the number at `path`, or NULL. */
const struct vt_ad_vault *vt_snapshot_vault(const struct vt_custody_snapshot *s,
                                            const struct vt_json *json,
                                            const char *path);

#endif
