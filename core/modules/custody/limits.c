/* SPDX-License-Identifier: Apache-2.0
 *
 * limits.c - the parameters that the operators need.
 */
#include "modules/custody/private.h"

/* The owner, the number, the attempt and the length of the signature. */
#define SIGN_FIELDS (VT_ADDRESS_LEN + 8u + 4u + 2u)

void vt_custody_check_rules(struct vt_rules_change *change)
{
    struct vt_custody_counts counts;

    vt_custody_counts_load(change->store, &counts);
    if (counts.networks > 0) {
        vt_change_needs_payload(change, SIGN_FIELDS + VT_PAYOUT_SIGNATURE_MAX,
                                "the signatures of custody's payouts");
    }
}
