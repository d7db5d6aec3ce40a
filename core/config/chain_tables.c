/* SPDX-License-Identifier: Apache-2.0
 *
 * chain_tables.c - the option tables of a chain's INI.
 */
#include "config/chain_config.h"

#include <vt/plugin.h>

#define SAME VT_KF_CONSENSUS /* equal on all nodes */
#define KEY(...) VT_SETTING(struct vt_chain_config, __VA_ARGS__)

static const struct vt_setting chain_keys[] = {
    KEY(name, "name", VT_T_STRING, VT_KF_REQUIRED | SAME, NULL, "1..32",
        "Name of the chain: lowercase letters, digits, hyphens.", "0.1"),
    KEY(parent, "parent", VT_T_STRING, SAME, "", "0..32",
        "Parent chain; empty for a main chain.", "0.1"),
    KEY(channel, "channel", VT_T_STRING, 0, "", "0..64",
        "Channel its data is published on; empty means the chain's name.",
        "0.1"),
    KEY(consensus, "consensus", VT_T_STRING, VT_KF_REQUIRED, NULL, "1..128",
        "Consensus plugin.", "0.1"),
    KEY(storage, "storage", VT_T_STRING, 0, "leveldb", "1..128",
        "Storage plugin for the state.", "0.1"),
    KEY(log_storage, "log_storage", VT_T_STRING, 0, "segment", "1..128",
        "Storage plugin for the log of blocks and votes.", "0.1"),
    KEY(scheme_list, "signatures", VT_T_STRING, SAME, "schnorr", "1..160",
        "Signature schemes transactions may use; the first one also signs "
        "votes.",
        "0.1"),
    KEY(engine_list, "engines", VT_T_STRING, SAME, "", "0..160",
        "Virtual machines for contracts; `wasm/2` selects revision 2 of its "
        "rules, `wasm` revision 1.",
        "0.1"),
    KEY(settlement_list, "settlements", VT_T_STRING, SAME, "", "0..160",
        "Settlement adapters that new outside networks may use, from rule "
        "version 3; empty allows all.",
        "0.1"),
    KEY(genesis_time_ms, "genesis_time", VT_T_UINT, VT_KF_REQUIRED | SAME, NULL,
        "0..4102444800000",
        "Start of the chain: a date as 2030-01-31T12:00:00Z, or Unix time in "
        "milliseconds.",
        "0.1"),
    KEY(block_interval_ns, "block_interval", VT_T_DURATION_NS, SAME, "250ms",
        "10ms..1h", "Time unit of the gas emission; it does not pace blocks.",
        "0.1"),
    KEY(block_max_bytes, "block_max", VT_T_BYTES, SAME, "2MiB", "16KiB..32MiB",
        "Largest block.", "0.1"),
    KEY(tx_max_bytes, "tx_max", VT_T_BYTES, SAME, "64KiB", "512..64KiB",
        "Largest transaction.", "0.1"),
    KEY(mempool_max_bytes, "mempool_bytes", VT_T_BYTES, 0, "64MiB",
        "64KiB..4GiB", "Mempool size in bytes.", "0.1"),
    KEY(mempool_max_count, "mempool_count", VT_T_UINT, 0, "100000",
        "16..10000000", "Mempool size in transactions.", "0.1"),
    KEY(mempool_per_sender, "mempool_per_sender", VT_T_UINT, 0, "4096",
        "1..1000000", "Pending transactions per sender.", "0.1"),
    KEY(cpu_max_percent, "cpu_max", VT_T_UINT, 0, "0", "0..100000",
        "CPU limit for the chain on this node, in per cent of one core; above "
        "it new transactions wait. 0 is no limit.",
        "0.1"),
    KEY(send_max_bytes, "send_max", VT_T_BYTES, 0, "0", NULL,
        "Outgoing bytes per second; above it transactions and old blocks wait, "
        "votes and new blocks do not. 0 is no limit.",
        "0.1"),
    KEY(disk_max_bytes, "disk_max", VT_T_BYTES, 0, "0", NULL,
        "Disk quota; above it the chain halts on this node. 0 is no limit.",
        "0.1"),
    KEY(fee_min, "fee_min", VT_T_UINT, SAME, "0", NULL,
        "Minimum fee per signature, in smallest units of the gas asset.",
        "0.1"),
    KEY(time_drift_ns, "time_drift", VT_T_DURATION_NS, SAME, "5s", "10ms..10m",
        "How far a block's time may lie ahead of a node's clock.", "0.1"),
    KEY(request_memory_ns, "request_memory", VT_T_DURATION_NS, SAME, "1d",
        "10m..365d",
        "How far ahead a transaction with a caller's request key may expire, "
        "and how long the ledger remembers the key at least.",
        "0.3"),
    KEY(forgets_request_keys, "forget_request_keys", VT_T_BOOL, SAME, "off",
        NULL,
        "Delete request keys after request_memory, so that a later repeat pays "
        "again. Rule version 3 always does.",
        "0.4"),
    KEY(parent_age_max_ns, "parent_age_max", VT_T_DURATION_NS, SAME, "0s",
        "0s..365d",
        "How long a subchain's nodes accept users' transactions while its "
        "parent is away, from rule version 4. 0s is no limit.",
        "0.4"),
    KEY(empty_block_interval_ns, "empty_block_interval", VT_T_DURATION_NS, SAME,
        "2s", "0s..1h",
        "Time between the blocks of an idle chain that has the EVM or "
        "elections, from rule version 4; 0s for none.",
        "0.4"),
    KEY(log_check_bytes, "log_check", VT_T_BYTES, 0, "256MiB", NULL,
        "How much of the log's newest part is read and checked at start; 0 is "
        "all of it.",
        "0.1"),
    KEY(state_cache_bytes, "state_cache", VT_T_BYTES, 0, "40MiB", NULL,
        "Memory for pages of the state; the rest is read from the state store "
        "when it is needed.",
        "0.1"),
    KEY(publishers_epoch, "publishers_epoch", VT_T_UINT, 0, "0", "0..1000000",
        "First epoch in which this node enforces [publishers]. Set it to catch "
        "up with a chain whose governors have replaced a publisher.",
        "0.3"),
    KEY(snapshot_lag, "snapshot_lag", VT_T_UINT, 0, "0", "0..1000000000",
        "State sync: a node more than this many blocks behind downloads a "
        "proven snapshot instead of executing all blocks. With 0 it does so "
        "only if its peers have pruned the blocks.",
        "0.1"),
    KEY(retain_default, "retain", VT_T_STRING, 0, "all", "1..40",
        "History that this node keeps: all, a duration (30d), a number of "
        "blocks (100000 blocks) or a size (20GiB). The state is never pruned.",
        "0.2"),
    KEY(retain_archives, "retain_archives", VT_T_UINT, 0, "1", "0..16",
        "Archives that must hold a block before this node prunes it.", "0.2"),
    KEY(archive_from, "archive_from", VT_T_UINT, 0, "0", NULL,
        "This node's archive does not look for missing blocks below this "
        "height. Set it when they are lost for good.",
        "0.3"),
    KEY(approvals, "approvals", VT_T_UINT, SAME, "0", "0..64",
        "Governors that must approve a change of consensus, validators or "
        "parameters. 0 is more than half of them.",
        "0.1"),
    KEY(switch_freeze, "switch_freeze", VT_T_UINT, SAME, "80", "16..100000",
        "Blocks before a switch at which it is confirmed or cancelled.", "0.1"),
    KEY(anchor_every, "anchor_every", VT_T_UINT, SAME, "0", "0..1000000",
        "Validators anchor every Nth block on the parent chain; 0 is never.",
        "0.1"),
    KEY(anchor_depth, "anchor_depth", VT_T_UINT, SAME, "6", "0..1000",
        "Confirmations that a block needs before it is anchored.", "0.1"),
    KEY(is_isolated, "isolation", VT_T_ENUM, 0, "none", "none|process",
        "Run the consensus plugin in a sandboxed process on this node, so that "
        "its failure stops nothing else.",
        "0.1"),
    KEY(isolation_memory_bytes, "isolation_memory", VT_T_BYTES, 0, "512MiB",
        "64MiB..64GiB", "Memory limit of that process.", "0.1"),
    KEY(isolation_timeout_ns, "isolation_timeout", VT_T_DURATION_NS, 0, "10s",
        "50ms..10m",
        "Time limit for one step of that process; then it is restarted.",
        "0.1"),
    KEY(rule_version, "rules", VT_T_UINT, SAME, "1", "1..1000000",
        "Rule version that the chain begins with; name the newest. A chain "
        "with an older one moves on once all its validators run.",
        "0.2"),
};

static const struct vt_setting economy_keys[] = {
    KEY(token_name, "token", VT_T_STRING, SAME, "BVC", "1..16",
        "Name of the chain's token.", "0.1"),
    KEY(token_decimals, "token_decimals", VT_T_UINT, SAME, "8", "0..18",
        "Decimal places of the token.", "0.1"),
    KEY(token_supply, "token_supply", VT_T_STRING, SAME, "1000000000", "1..40",
        "Total token supply, all allocated in [genesis].", "0.1"),
    KEY(burn_ppm_x10, "burn_rate", VT_T_UINT, SAME, "100", "0..10000000",
        "Part of each token transfer that is burnt, in tenths of a millionth: "
        "100 is 0.001 %.",
        "0.1"),
    KEY(burn_max, "burn_max", VT_T_STRING, SAME, "100", "1..40",
        "Maximum burn per transfer, in tokens.", "0.1"),
    KEY(gas_name, "gas", VT_T_STRING, SAME, "BVG", "1..16",
        "Name of the gas asset.", "0.1"),
    KEY(gas_decimals, "gas_decimals", VT_T_UINT, SAME, "8", "0..18",
        "Decimal places of the gas asset.", "0.1"),
    KEY(gas_supply, "gas_supply", VT_T_STRING, SAME, "1000000000", "1..40",
        "Gas minted over the whole emission.", "0.1"),
    KEY(emission_years, "emission_years", VT_T_UINT, SAME, "25", "1..1000",
        "Years of 365.25 days until all gas is minted.", "0.1"),
};

static const struct vt_setting election_keys[] = {VT_ELECTION_SETTINGS};

#define LEDGER(kind)                                                           \
    KEY(ledger_storage[kind], "storage", VT_T_STRING, 0, "", "0..128",         \
        "Storage plugin for this ledger; empty means the chain's storage.",    \
        "0.1"),                                                                \
        KEY(retain_text[kind], "retain", VT_T_STRING, 0, "", "0..40",          \
            "History of this ledger that the node keeps; empty means the "     \
            "chain's retain.",                                                 \
            "0.2")
static const struct vt_setting ledger_keys[VT_LEDGER_COUNT][2] = {
    {LEDGER(0)}, {LEDGER(1)}, {LEDGER(2)}, {LEDGER(3)}};

static const struct vt_setting channel_keys[] = {
    KEY(access.is_listed, "access", VT_T_ENUM, SAME, "open", "open|listed",
        "Read access: open to all, or only validators and the allowlists "
        "below. `vtchain read-policy set` changes all four keys.",
        "0.1"),
    KEY(access.organisations, "organisations", VT_T_STRING, SAME, "", "0..1024",
        "Allowed organisations, as certificates name them.", "0.1"),
    KEY(access.roles, "roles", VT_T_STRING, SAME, "", "0..1024",
        "Roles of which such a certificate needs one; empty is any.", "0.1"),
    KEY(access.certificates, "certificates", VT_T_STRING, SAME, "", "0..1024",
        "Certificate names that are always allowed.", "0.1"),
};

static const struct vt_setting contracts_keys[] = {
    KEY(gas_price, "gas_price", VT_T_UINT, SAME, "0", "0..1000000000000",
        "Price of a unit of gas that a contract uses, in smallest units of the "
        "gas asset.",
        "0.1"),
    KEY(block_gas, "block_gas", VT_T_UINT, SAME, "100000000",
        "1..1000000000000000",
        "Units of gas that all calls of a block may use together.", "0.1"),
    KEY(code_cache_bytes, "cache", VT_T_BYTES, 0, "512MiB", "1MiB..1024GiB",
        "Memory for loaded contracts on this node. It should hold the 128 that "
        "were loaded last.",
        "0.2"),
};

static const struct vt_setting fee_keys[] = {VT_FEES_SETTINGS};
static const struct vt_setting exit_keys[] = {VT_EXITS_SETTINGS};
static const struct vt_setting permission_keys[] = {VT_PERMISSIONS_SETTINGS};

static const struct {
    const char *name;
    struct vt_tab table;
} sections[] = {
    {"chain", VT_TAB(chain_keys)},
    {"economy", VT_TAB(economy_keys)},
    {"election", VT_TAB(election_keys)},
    {"ledger.asset", VT_TAB(ledger_keys[VT_LEDGER_ASSET])},
    {"ledger.contract", VT_TAB(ledger_keys[VT_LEDGER_CONTRACT])},
    {"ledger.application", VT_TAB(ledger_keys[VT_LEDGER_APPLICATION])},
    {"ledger.log", VT_TAB(ledger_keys[VT_LEDGER_LOG])},
    {"channel", VT_TAB(channel_keys)},
    {"contracts", VT_TAB(contracts_keys)},
    {"fees", VT_TAB(fee_keys)},
    {"exits", VT_TAB(exit_keys)},
    {"permissions", VT_TAB(permission_keys)},
};
_Static_assert(sizeof sections / sizeof sections[0] <= VT_SECTIONS_MAX,
               "raise VT_SECTIONS_MAX");

const char *vt_chain_config_table(uint32_t index, struct vt_tab *out_table)
{
    if (index >= sizeof sections / sizeof sections[0]) {
        return NULL;
    }
    *out_table = sections[index].table;
    return sections[index].name;
}
