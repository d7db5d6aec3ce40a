/* SPDX-License-Identifier: Apache-2.0
 *
 * recovery.h - a block that the governors make final after the validators have
 * lost their quorum for good. docs/recovery.md has the procedure.
 *
 * A recovery block is empty and ends its epoch. It has no proposer, and its
 * payload is the switch to the next epoch. Its seal is VT_RECOVERY_TAG followed
 * by approvals, each with a u32 length. An approval is that switch as a signed
 * transaction whose chain id is the block's id, so no chain would execute it.
 *
 * The seal alone convinces nobody: a node accepts only the recoveries that its
 * operator has installed. All functions may be called from any thread.
 */
#ifndef VT_CHAIN_RECOVERY_H
#define VT_CHAIN_RECOVERY_H

#include "json/json.h"
#include "ledger/ledger.h"
#include "modules/governance/recovery.h"
#include "plugin/host.h"

#define VT_RECOVERY_TAG "VTC/recovery/1"
#define VT_RECOVERY_FILE_MAX (2u * (VT_HEADER_MAX + VT_SEAL_MAX) + 1024u)
#define VT_RECOVERIES_MAX 256u /* files in one folder */

struct vt_recovery {
    struct vt_recovery *next;
    struct vt_block *block;
    struct vt_buf seal;
};

/* Returns NULL if the list has no such recovery. */
const struct vt_recovery *vt_recovery_find(const struct vt_recovery *list,
                                           const struct vt_hash *block);
const struct vt_recovery *vt_recovery_at(const struct vt_recovery *list,
                                         const struct vt_hash *chain,
                                         uint64_t height);

/* Fills in everything of an approval but its sender and signature. */
void vt_recovery_approval(const struct vt_block *block, struct vt_tx *out);
/* Takes the next approval from what follows the tag. Returns 0 at the end, or
 * if the next one is malformed or approves something else. */
int vt_recovery_take(const struct vt_block *block, struct vt_view *rest,
                     struct vt_tx *out);
int vt_seal_is_recovery(struct vt_view seal);
/* Returns what follows the tag, or all of a seal that has none. */
struct vt_view vt_recovery_approvals(struct vt_view seal);
/* Returns VT_E_CORRUPT with the reason unless enough governors have signed. */
vt_status vt_recovery_verify(const struct vt_block *block, struct vt_view seal,
                             const struct vt_rules *rules,
                             const struct vt_electorate *now,
                             const struct vt_schemes *schemes,
                             struct vt_err *err);

/* ---- recovery_file.c ----------------------------------------------------- */

/* Adds the members of a recovery file to an open object. */
void vt_recovery_to_json(const struct vt_block *block, struct vt_view seal,
                         struct vt_json_maker *m);
/* These three put what they read in front of *list, which the caller frees.
 * They check the form but no signature, and return VT_E_INVALID, VT_E_IO or
 * VT_E_LIMIT with the reason. */
vt_status vt_recovery_from_json(const struct vt_json *json,
                                struct vt_recovery **list, struct vt_err *err);
vt_status vt_recovery_load(const char *path, struct vt_recovery **list,
                           struct vt_err *err);
/* `path` is one file or a folder of them; it need not exist. */
vt_status vt_recoveries_load(const char *path, struct vt_recovery **list,
                             struct vt_err *err);
void vt_recoveries_free(struct vt_recovery *list);

#endif
