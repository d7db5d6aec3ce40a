/* SPDX-License-Identifier: Apache-2.0
 *
 * compound.h - transactions with several actions or a sponsor. Arguments are
 * borrowed, and nothing here can fail. Thread: any.
 */
#ifndef VT_MODULES_COMPOUND_COMPOUND_H
#define VT_MODULES_COMPOUND_COMPOUND_H

#include "ledger/ledger.h"
#include "modules/compound/schema.h"

/* Takes the next action from the list of a compound transaction `tx`, as a
 * transaction with the same envelope. Returns 0 at the end of the list. */
int vt_compound_take(const struct vt_tx *tx, struct vt_view *actions,
                     struct vt_tx *out);
int vt_tx_is_sponsored(const struct vt_tx *tx);
/* Whether its kind has the flag, or that of one of its actions. */
int vt_tx_or_action_has_flag(const struct vt_tx *tx, uint32_t flag);

/* The formats and histories of the schema. */
void vt_describe_action(const struct vt_describe *d, const char *key,
                        uint16_t kind, struct vt_view payload);
void vt_concerns_actions(const struct vt_concerns *d, struct vt_view actions);
void vt_concerns_sponsor(const struct vt_concerns *d,
                         struct vt_address sponsor);

#endif
