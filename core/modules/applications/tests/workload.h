/* SPDX-License-Identifier: Apache-2.0
 *
 * workload.h - the life of applications as transactions for the simulator.
 * Thread: any.
 */
#ifndef VT_MODULES_APPLICATIONS_TESTS_WORKLOAD_H
#define VT_MODULES_APPLICATIONS_TESTS_WORKLOAD_H

#include "wire/tx.h"

/* More rows for the change that introduces rule version 2. */
#define VT_APP_WORKLOAD_RULES                                                  \
    "\nfees.period=1s\nfees.rent=1000\nfees.contract=7\nfees.application=11"   \
    "\nfees.data_reward=30"

/* These work like configure_client and make_tx of sim.h. The package must have
 * a method add(int). */
void vt_app_workload_client(uint32_t index, const char *address,
                            struct vt_buf *ini);
vt_status vt_app_workload(struct vt_view package, struct vt_tx *tx,
                          struct vt_buf *payload);

#endif
