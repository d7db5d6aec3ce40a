/* SPDX-License-Identifier: Apache-2.0
 *
 * limits.c - the parameters that data nodes need.
 */
#include "modules/hosting/private.h"

/* The file's id, and a piece and its path with their lengths. */
#define PROOF_BYTES                                                            \
    (VT_HASH_LEN + 2u + VT_PIECE_BYTES + 1u + VT_PIECE_PATH_MAX * VT_HASH_LEN)

void vt_hosting_check_rules(struct vt_rules_change *change)
{
    struct vt_hosting_period period;
    struct vt_hosted_file file;
    struct vt_scan scan;

    vt_hosting_period_load(change->store, &period);
    vt_hosted_file_seek(&(struct vt_hash){{0}}, 0, &scan);
    if (period.node_count > 0 ||
        vt_hosted_file_next(change->store, &scan, &file)) {
        vt_change_needs_payload(change, PROOF_BYTES,
                                "the proofs of hosted files");
    }
}
