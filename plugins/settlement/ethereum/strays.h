/* SPDX-License-Identifier: Apache-2.0
 *
 * strays.h - finds the tokens that reached a vault by a plain transfer. The
 * rules of node.h apply.
 */
#ifndef VT_SETTLEMENT_ETHEREUM_STRAYS_H
#define VT_SETTLEMENT_ETHEREUM_STRAYS_H

#include "answer.h"
#include "node.h"

/* A growing list. Its owner frees `at`. */
struct eth_logs {
    struct eth_log *at;
    size_t count, room;
};

/* Returns VT_OK or VT_E_NOMEM. */
vt_status eth_add_log(struct eth_logs *logs, const struct eth_log *log,
                      struct vt_err *err);

/* The valid addresses among a scan's tokens, as a new array. It is NULL if
 * there is no memory. */
json_t *eth_scan_tokens(const struct vt_ad_scan *scan);

/*
 * `transfers` are the logs of `tokens` with one of `vaults` as the recipient,
 * and `logs` has the vaults' own of the same blocks, in order. It adds the
 * strays to these, in order. Returns VT_E_IO if one of the own is missing.
 */
vt_status eth_add_strays(struct vt_ad *ad, const json_t *vaults,
                         const json_t *tokens, const struct eth_logs *transfers,
                         struct eth_logs *logs, struct vt_err *err);

#endif
