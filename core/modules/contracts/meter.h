/* SPDX-License-Identifier: Apache-2.0
 *
 * meter.h - gas, events and a result for the actions of other modules.
 *
 * A kind with the flags `metered` and `action` runs under a meter: its own,
 * that of a compound transaction, or that of the contract that calls it.
 * Functions that return a code give VT_TX_DONE or the error with which the
 * action must fail. Ownership and threads are as in ledger/module.h.
 */
#ifndef VT_MODULES_CONTRACTS_METER_H
#define VT_MODULES_CONTRACTS_METER_H

#include "ledger/module.h"

/* Without a meter, the `execute` hook returns vt_meter_run, which calls the
 * hook again under one. The other functions need a running meter. */
int vt_meter_is_running(const struct vt_exec *x);
uint32_t vt_meter_run(struct vt_exec *x, const struct vt_tx *tx);
/* The same for a module's own timer, which pays nothing and must emit little.
 * Its events, if it has any, reach subscribers as the `timer` with this id. */
uint32_t vt_meter_run_timer(struct vt_exec *x, const struct vt_tx *tx,
                            uint64_t id);

uint64_t vt_meter_gas_left(const struct vt_exec *x);
uint32_t vt_meter_spend(struct vt_exec *x, uint64_t gas);
void vt_meter_return(struct vt_exec *x, struct vt_amount result);

/* Exactly one value is set. A NULL name ends a list. */
struct vt_event_field {
    const char *name, *text;
    const struct vt_amount *amount;
    const struct vt_address *address;
};
/* Emits an event in the form of a contract's, at the same price. */
uint32_t vt_meter_emit(struct vt_exec *x, const struct vt_address *source,
                       const char *name, const struct vt_event_field *fields);

#endif
