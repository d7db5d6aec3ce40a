/* SPDX-License-Identifier: Apache-2.0
 *
 * plain.h - moves funds from plain addresses into their vault, for commands
 * that wait for the result. Arguments are borrowed. Thread: main.
 */
#ifndef VT_MODULES_CUSTODY_CLI_PLAIN_H
#define VT_MODULES_CUSTODY_CLI_PLAIN_H

#include "modules/custody/cli/adapter.h"

struct vt_plain_search {
    const struct vt_cli_adapter *adapter;
    const struct vt_ad_vault *vault;
    const char *token;
    uint32_t only_slot;       /* 0 for all of the vault's */
    uint32_t from_slot;       /* Lower ones are left out. */
    struct vt_amount minimum; /* Less is dust, and stays where it is. */
    /* Hears of each slot with funds or dust, perhaps more than once. It may add
     * slots to the vault. */
    void (*on_slot)(void *ctx, uint32_t slot);
    void *ctx;
    uint64_t patience_ns; /* how long the collections may take to be mined */
};

/* Surveys the plain addresses once, and collects what they hold then, at the
 * operator's cost. *dust_count is the number of those that hold dust. An
 * adapter or a vault without plain addresses has nothing to collect. Returns
 * VT_OK, or a failure with a text in err, after which some may still hold
 * funds. */
vt_status vt_plain_collect_all(const struct vt_plain_search *search,
                               uint32_t *dust_count, struct vt_err *err);

#endif
