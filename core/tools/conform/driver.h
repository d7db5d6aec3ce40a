/* SPDX-License-Identifier: Apache-2.0
 *
 * driver.h - what an adapter's author says about its outside ledger in the
 * option rows "ledger.*", and the author's command that drives a test ledger.
 * docs/plugins.md describes both. Private to core/tools/conform.
 */
#ifndef VT_CONFORM_DRIVER_H
#define VT_CONFORM_DRIVER_H

#include "conform/trial.h"

/* Indexes into vt_driver_keys and the trial's `ledger`. */
enum vt_driver_key {
    VT_DRIVER_NETWORK,
    VT_DRIVER_COINS,
    VT_DRIVER_DECIMALS,
    VT_DRIVER_TOKEN,
    VT_DRIVER_LOCATOR,
    VT_DRIVER_HOSTS,
    VT_DRIVER_COMMAND
};
extern const struct vt_tab vt_driver_keys;

/* Runs the command with a verb and up to three arguments; NULL ends them early.
 * Returns the first line of its output, valid until the next call. If the
 * command fails, so does the test. */
const char *vt_driver_run(struct vt_trial *t, const char *verb, const char *a,
                          const char *b, const char *c);

#endif
