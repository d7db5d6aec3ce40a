/* SPDX-License-Identifier: Apache-2.0
 *
 * ownership.h - the two steps in which an object changes its owner.
 *
 * An object is named by the kind of transaction that hands it over, and by a
 * subject such as its name. Its module keeps the owner. Ownership of arguments,
 * threads and errors are as in ledger/module.h.
 */
#ifndef VT_MODULES_OWNERSHIP_OWNERSHIP_H
#define VT_MODULES_OWNERSHIP_OWNERSHIP_H

#include "ledger/ledger.h"
#include "modules/ownership/schema.h"

/* The values of `act` in each of those kinds. */
enum vt_ownership_act { VT_OWNERSHIP_OFFER = 1, VT_OWNERSHIP_ACCEPT };

struct vt_ownership_step {
    uint8_t act;
    struct vt_view subject;
    struct vt_address owner;
    struct vt_address to; /* An offer to zeros withdraws the open one. */
    uint32_t not_owner;   /* the module's refusal of anybody but the owner */
};

/* Takes the step of a transaction. If that is an acceptance and VT_TX_DONE is
 * returned, the caller must make the sender the owner. */
uint32_t vt_ownership_take(struct vt_exec *x, const struct vt_tx *tx,
                           const struct vt_ownership_step *step);
/* Ends any offer. Call it when the owner changes or ends in another way. */
void vt_ownership_end_offer(struct vt_exec *x, uint16_t kind,
                            struct vt_view subject);
/* Adds `offered_to` while there is an offer. It needs d->state. */
void vt_describe_offer(const struct vt_describe *d, uint16_t kind,
                       struct vt_view subject);

#endif
