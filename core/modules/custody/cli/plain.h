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
    uint32_t only_slot; /* 0 for all of the vault's */
    /* Hears of each slot with funds, perhaps more than once. It may add slots
     * to the vault. */
    void (*on_slot)(void *ctx, uint32_t slot);
    void *ctx;
    uint64_t patience_ns; /* how long the collections may take to be mined */
};

/* Collects at the operator's cost, until the addresses are empty. An adapter or
 * a vault without plain addresses has nothing to collect. Returns VT_OK, or a
 * failure with a text in err. */
vt_status vt_plain_collect_all(const struct vt_plain_search *search,
                               struct vt_err *err);

#endif
