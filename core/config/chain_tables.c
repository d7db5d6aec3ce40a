/* SPDX-License-Identifier: Apache-2.0
 *
 * chain_tables.c - the option tables of a chain's INI.
 */
#include "config/chain_tables.h"

#include <vt/plugin.h>

#define SAME VT_KF_CONSENSUS /* equal on all nodes */

static const struct vt_key chain_keys[] = {
    {"name", VT_T_STRING, VT_KF_REQUIRED | SAME, NULL, "1..32",
     "Name of the chain: lowercase letters, digits, hyphens.", "0.1"},
    {"parent", VT_T_STRING, SAME, "", "0..32",
     "Parent chain; empty for a main chain.", "0.1"},
    {"channel", VT_T_STRING, 0, "", "0..64",
     "Channel its data is published on; empty means the chain's name.", "0.1"},
    {"consensus", VT_T_STRING, VT_KF_REQUIRED, NULL, "1..32",
     "Consensus plugin.", "0.1"},
    {"storage", VT_T_STRING, 0, "leveldb", "1..32",
     "Storage plugin for the state.", "0.1"},
    {"log_storage", VT_T_STRING, 0, "segment", "1..32",
     "Storage plugin for the log of blocks and votes.", "0.1"},
    {"signatures", VT_T_STRING, SAME, "schnorr", "1..160",
     "Signature schemes transactions may use; the first one also signs votes.",
     "0.1"},
    {"engines", VT_T_STRING, SAME, "", "0..160",
     "Virtual machines for contracts; `wasm/2` selects revision 2 of its "
     "rules, `wasm` revision 1.",
     "0.1"},
    {"settlements", VT_T_STRING, SAME, "", "0..160",
     "Settlement adapters for external ledgers.", "0.1"},
    {"genesis_time", VT_T_UINT, VT_KF_REQUIRED | SAME, NULL, "0..4102444800000",
     "Start of the chain, Unix time in milliseconds.", "0.1"},
    {"block_interval", VT_T_DURATION_NS, SAME, "250ms", "10ms..1h",
     "Time unit of the gas emission; it does not pace blocks.", "0.1"},
    {"block_max", VT_T_BYTES, SAME, "2MiB", "16KiB..32MiB", "Largest block.",
     "0.1"},
    {"tx_max", VT_T_BYTES, SAME, "64KiB", "512..64KiB", "Largest transaction.",
     "0.1"},
    {"mempool_bytes", VT_T_BYTES, 0, "64MiB", "64KiB..4GiB",
     "Mempool size in bytes.", "0.1"},
    {"mempool_count", VT_T_UINT, 0, "100000", "16..10000000",
     "Mempool size in transactions.", "0.1"},
    {"mempool_per_sender", VT_T_UINT, 0, "4096", "1..1000000",
     "Pending transactions per sender.", "0.1"},
    {"cpu_max", VT_T_UINT, 0, "0", "0..100000",
     "CPU limit for the chain on this node, in per cent of one core; above it "
     "new transactions wait. 0 is no limit.",
     "0.1"},
    {"send_max", VT_T_BYTES, 0, "0", NULL,
     "Outgoing bytes per second; above it transactions and old blocks wait, "
     "votes and new blocks do not. 0 is no limit.",
     "0.1"},
    {"disk_max", VT_T_BYTES, 0, "0", NULL,
     "Disk quota; above it the chain halts on this node. 0 is no limit.",
     "0.1"},
    {"fee_min", VT_T_UINT, SAME, "0", NULL,
     "Minimum fee per signature, in smallest units of the gas asset.", "0.1"},
    {"time_drift", VT_T_DURATION_NS, SAME, "5s", "10ms..10m",
     "How far a block's time may lie ahead of a node's clock.", "0.1"},
    {"log_check", VT_T_BYTES, 0, "256MiB", NULL,
     "How much of the log's newest part is read and checked at start; 0 is all "
     "of it.",
     "0.1"},
    {"snapshot_lag", VT_T_UINT, 0, "0", "0..1000000000",
     "State sync: a node more than this many blocks behind downloads a proven "
     "snapshot instead of executing all blocks. 0 is never.",
     "0.1"},
    {"approvals", VT_T_UINT, SAME, "0", "0..64",
     "Governors that must approve a change of consensus, validators or "
     "parameters. 0 is more than half of them.",
     "0.1"},
    {"switch_freeze", VT_T_UINT, SAME, "80", "16..100000",
     "Blocks before a switch at which it is confirmed or cancelled; at least "
     "twice the consensus window and 16.",
     "0.1"},
    {"anchor_every", VT_T_UINT, SAME, "0", "0..1000000",
     "Validators anchor every Nth block on the parent chain; 0 is never.",
     "0.1"},
    {"anchor_depth", VT_T_UINT, SAME, "6", "0..1000",
     "Confirmations that a block needs before it is anchored.", "0.1"},
    {"isolation", VT_T_ENUM, 0, "none", "none|process",
     "Run the consensus plugin in a sandboxed process on this node, so that "
     "its failure stops nothing else.",
     "0.1"},
    {"isolation_memory", VT_T_BYTES, 0, "512MiB", "64MiB..64GiB",
     "Memory limit of that process.", "0.1"},
    {"isolation_timeout", VT_T_DURATION_NS, 0, "10s", "50ms..10m",
     "Time limit for one step of that process; then it is restarted.", "0.1"},
    {"rules", VT_T_UINT, SAME, "1", "1..1000000",
     "Rule version that the chain begins with; `vtchain chain upgrade` raises "
     "it later.",
     "0.2"},
};

static const struct vt_key economy_keys[] = {
    {"token", VT_T_STRING, SAME, "BVC", "1..16", "Name of the chain's token.",
     "0.1"},
    {"token_decimals", VT_T_UINT, SAME, "8", "0..18",
     "Decimal places of the token.", "0.1"},
    {"token_supply", VT_T_STRING, SAME, "1000000000", "1..40",
     "Total token supply, all allocated in [genesis].", "0.1"},
    {"burn_rate", VT_T_UINT, SAME, "100", "0..10000000",
     "Part of each token transfer that is burnt, in tenths of a millionth: 100 "
     "is 0.001 %.",
     "0.1"},
    {"burn_max", VT_T_STRING, SAME, "100", "1..40",
     "Maximum burn per transfer, in tokens.", "0.1"},
    {"gas", VT_T_STRING, SAME, "BVG", "1..16", "Name of the gas asset.", "0.1"},
    {"gas_decimals", VT_T_UINT, SAME, "8", "0..18",
     "Decimal places of the gas asset.", "0.1"},
    {"gas_supply", VT_T_STRING, SAME, "1000000000", "1..40",
     "Gas minted over the whole emission.", "0.1"},
    {"emission_years", VT_T_UINT, SAME, "25", "1..1000",
     "Years of 365.25 days until all gas is minted.", "0.1"},
};

static const struct vt_key election_keys[] = {
    {"every", VT_T_UINT, SAME, "0", "0..100000000",
     "Blocks between validator elections; 0 turns them off.", "0.1"},
    {"seats", VT_T_UINT, SAME, "21", "1..400",
     "Validators to elect; the consensus plugin has limits too.", "0.1"},
    {"weights", VT_T_ENUM, SAME, "equal", "equal|stake",
     "Whether validators have equal voting power, or one vote per whole token "
     "staked for them.",
     "0.1"},
    {"candidate_stake", VT_T_STRING, SAME, "1000", "1..40",
     "Minimum self-stake of a validator candidate, in tokens.", "0.1"},
    {"unbond", VT_T_UINT, SAME, "100000", "1..100000000",
     "Unbonding period in blocks; at least three times `every`.", "0.1"},
    {"presence", VT_T_UINT, SAME, "0", "0..90",
     "Per cent of its share of an epoch's blocks that a validator must propose "
     "to be re-elected; 0 is off. For protocols with rotating proposers.",
     "0.1"},
    {"slash", VT_T_UINT, SAME, "50", "0..1000",
     "Thousandths of a validator's self-stake that are slashed for each proven "
     "misbehaviour.",
     "0.1"},
    {"jail", VT_T_UINT, SAME, "10", "0..1000000",
     "Epochs that a slashed validator is jailed, after the current one.",
     "0.1"},
};

static const struct vt_key ledger_keys[] = {
    {"storage", VT_T_STRING, 0, "", "0..32",
     "Storage plugin for this ledger; empty means the chain's storage.", "0.1"},
};

static const struct vt_key channel_keys[] = {
    {"access", VT_T_ENUM, SAME, "open", "open|listed",
     "Read access: open to all, or only validators and the allowlists below. "
     "`vtchain read-policy set` changes all four keys.",
     "0.1"},
    {"organisations", VT_T_STRING, SAME, "", "0..180",
     "Allowed organisations, as certificates name them.", "0.1"},
    {"roles", VT_T_STRING, SAME, "", "0..180",
     "Roles of which such a certificate needs one; empty is any.", "0.1"},
    {"certificates", VT_T_STRING, SAME, "", "0..180",
     "Certificate names that are always allowed.", "0.1"},
};

static const struct vt_key contracts_keys[] = {
    {"gas_price", VT_T_UINT, SAME, "0", "0..1000000000000",
     "Price of a unit of gas that a contract uses, in smallest units of the "
     "gas "
     "asset.",
     "0.1"},
    {"block_gas", VT_T_UINT, SAME, "100000000", "1..1000000000000000",
     "Units of gas that all calls of a block may use together.", "0.1"},
};

static const struct {
    const char *name;
    struct vt_tab table;
} sections[] = {
    {"chain", VT_TAB(chain_keys)},
    {"economy", VT_TAB(economy_keys)},
    {"election", VT_TAB(election_keys)},
    {"ledger.asset", VT_TAB(ledger_keys)},
    {"ledger.contract", VT_TAB(ledger_keys)},
    {"ledger.application", VT_TAB(ledger_keys)},
    {"ledger.log", VT_TAB(ledger_keys)},
    {"channel", VT_TAB(channel_keys)},
    {"contracts", VT_TAB(contracts_keys)},
};

const char *vt_chain_config_table(uint32_t index, struct vt_tab *out_table)
{
    if (index >= sizeof sections / sizeof sections[0]) {
        return NULL;
    }
    *out_table = sections[index].table;
    return sections[index].name;
}
