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
    /* Answers of the node. `assets` has those of every network. */
    struct vt_json *network, *vault_list, *assets, *queue;
    uint32_t number;
    int has_coins;
    uint64_t paused_ms; /* since when the node pauses custody; or 0 */
    int is_restored;    /* by the node's mark or the chain's record */
    enum vt_restore_record record;
    struct vt_ad_vault vaults[VT_VAULTS_MAX]; /* vault N is at N - 1 */
    uint32_t vault_count;
    struct vt_ad_payout *payouts; /* one for each item of the queue */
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

/* The network's asset whose member at `path` has this text, or NULL. */
const struct vt_json *vt_snapshot_asset(const struct vt_custody_snapshot *s,
                                        const char *path, const char *text);
/* The vault with the number at `path`, or NULL. */
const struct vt_ad_vault *vt_snapshot_vault(const struct vt_custody_snapshot *s,
                                            const struct vt_json *json,
                                            const char *path);

#endif
