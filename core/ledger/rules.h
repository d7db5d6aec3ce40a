/* SPDX-License-Identifier: Apache-2.0
 *
 * rules.h - inside of struct vt_rules. For the kernel and its modules.
 */
#ifndef VT_LEDGER_RULES_H
#define VT_LEDGER_RULES_H

#include "ledger/ledger.h"
#include "wire/names.h"

struct genesis_row {
    struct vt_address address;
    struct vt_amount token, gas;
};

struct vt_rules {
    uint32_t version;
    int is_pinned; /* Only the governors may raise the version. */
    char token_name[VT_SYMBOL_MAX + 1], gas_name[VT_SYMBOL_MAX + 1];
    uint32_t token_decimals, gas_decimals;
    struct vt_amount token_supply, gas_supply;
    struct vt_amount burn_max;
    uint64_t burn_rate;          /* tenths of a millionth */
    struct vt_amount gas_minted; /* what the emission hands out */
    int64_t genesis_time_ms;
    uint64_t interval_ns; /* one emission slot */
    uint64_t slots;       /* of the whole emission */
    struct vt_amount fee_min;
    uint64_t tx_max; /* bytes; the mempool enforces it */
    uint64_t request_memory_ms;
    int forgets_request_keys;
    int64_t empty_block_ms;       /* 0: an idle chain makes no blocks */
    uint64_t gas_price;           /* smallest units of the gas asset */
    uint64_t block_gas;           /* all calls of a block together */
    struct vt_machines *machines; /* borrowed; NULL: no contracts */
    struct genesis_row *genesis;
    size_t genesis_count;
    struct vt_address *governors; /* none: the epoch's members */
    uint32_t governor_count;
    struct vt_address *registrars; /* of certificates; none: nobody */
    uint32_t registrar_count;
    uint32_t approvals; /* 0: more than half of the governors */
    int is_subchain;    /* nothing is registered below it */
    uint64_t freeze;    /* heights before the end where a switch is settled */
    uint32_t bundled_schemes; /* a bit for the code of each that is listed */
    int has_other_schemes;    /* whose codes this release does not know */
    char settlements[161]; /* [chain] settlements, as written */
    /* For the labels of assets; no rule may depend on them. */
    char chain_name[VT_CHAIN_NAME_MAX + 1], parent_name[VT_CHAIN_NAME_MAX + 1];
    struct election_rules election;
    struct fee_rules fees;
    struct exit_rules exits;
    struct permission_rules permissions;
    struct vt_buf channel; /* the policy a chain begins with */
};

#endif
