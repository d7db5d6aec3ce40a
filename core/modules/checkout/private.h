/* SPDX-License-Identifier: Apache-2.0
 *
 * private.h - shared by the rules of checkouts.
 */
#ifndef VT_MODULES_CHECKOUT_PRIVATE_H
#define VT_MODULES_CHECKOUT_PRIVATE_H

#include "modules/checkout/checkout.h"
#include "modules/checkout/internal.h"

/* Saves a checkout that has changed, and has a timer announce that. */
void vt_checkout_touch(struct vt_exec *x, struct vt_checkout *c);
uint32_t vt_refund_revoke(struct vt_exec *x, const struct vt_checkout *c,
                          struct vt_view name);
/* Cancels every refund that nobody has claimed. */
void vt_refunds_revoke_all(struct vt_exec *x, const struct vt_checkout *c);
/* From now on, what has been refunded does not count towards the price. */
void vt_refunds_deduct_all(struct vt_exec *x, const struct vt_checkout *c);

#endif
