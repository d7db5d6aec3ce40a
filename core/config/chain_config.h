/* SPDX-License-Identifier: Apache-2.0
 *
 * chain_config.h - one chain's INI: sections chain, economy, election,
 * channel, contracts, validators, governors, registrars, publishers, genesis,
 * ledger.<name>, <kind>.<stem>.
 *
 * The sections of plugins are kept as rows until the plugin is loaded and its
 * own table known; vt_chain_config_options() then types them. A row of a
 * section nobody asked for is an error found by vt_chain_config_finish().
 */
#ifndef VT_CONFIG_CHAIN_CONFIG_H
#define VT_CONFIG_CHAIN_CONFIG_H

#include "base/amount.h"
#include "config/params.h"
#include "config/plugin_rules.h"
#include "config/retention.h"
#include "config/sections.h"

#define VT_MEMBERS_MAX 400u
#define VT_GENESIS_MAX 4096u
#define VT_SCHEMES_MAX 8u
#define VT_ENGINES_MAX 8u

enum vt_ledger_kind {
    VT_LEDGER_ASSET = 0,
    VT_LEDGER_CONTRACT = 1,
    VT_LEDGER_APPLICATION = 2,
    VT_LEDGER_LOG = 3,
    VT_LEDGER_COUNT = 4
};
extern const char *const vt_ledger_names[VT_LEDGER_COUNT];

/* [validators] name = <public key hex>[, weight] */
struct vt_validator_entry {
    char *name;
    uint8_t pk[64];
    uint32_t pk_len;
    uint64_t weight;
};

/* [genesis] <address> = <amount> <asset> */
struct vt_genesis_entry {
    char *address; /* Bech32m text, checked by the ledger */
    char *amount;  /* decimal text */
    char *asset;   /* "BVC" */
    char *where;   /* file:line */
};

/* Rows `name = <address>`: [governors], [registrars] */
#define VT_PEOPLE_MAX 64u
struct vt_person {
    char *name, *address; /* Bech32m text, checked by the ledger */
    char *where;          /* file:line */
};
struct vt_people {
    struct vt_person *rows; /* VT_PEOPLE_MAX places */
    size_t count;
};

/* Heights between an election and the freeze, in which the elected say that
 * they are ready. */
#define VT_ELECTION_LEAD 64u

/* [channel]: who may receive the chain's data at first; lists have commas */
struct vt_channel_config {
    int is_listed;
    char *organisations, *roles, *certificates;
};

/* Its strings and lists belong to its sections. */
struct vt_chain_config {
    char *path, *dir;
    /* [chain] */
    char *name;                    /* ^[a-z][a-z0-9-]{0,31}$ */
    char *parent;                  /* "" for the main chain */
    char *channel;                 /* default: name */
    char *consensus;               /* stem */
    char *storage;                 /* stem of the state stores' default */
    char *log_storage;             /* stem of the chain's log, "segment" */
    char *schemes[VT_SCHEMES_MAX]; /* stems, the first also signs votes */
    uint32_t scheme_count;
    char *engines[VT_ENGINES_MAX]; /* stems of virtual machines */
    uint64_t engine_revisions[VT_ENGINES_MAX];
    uint32_t engine_count;
    char *scheme_list, *engine_list, *settlement_list; /* as written */
    uint32_t rule_version; /* that the chain begins with */
    int64_t genesis_time_ms;
    uint64_t block_interval_ns; /* emission slot and heartbeat unit */
    uint64_t block_max_bytes;
    uint64_t tx_max_bytes;
    uint64_t mempool_max_bytes, mempool_max_count, mempool_per_sender;
    uint64_t cpu_max_percent; /* of one processor, 0 = no limit */
    uint64_t send_max_bytes;  /* a second, 0 = no limit */
    uint64_t disk_max_bytes;  /* 0 = no limit */
    uint64_t fee_min;         /* smallest units of the gas asset */
    uint64_t time_drift_ns;   /* how far a header may lie in the future */
    uint64_t log_check_bytes; /* read and checked at start, 0 = all */
    uint64_t state_cache_bytes;
    uint64_t snapshot_lag;  /* blocks behind, then a state; 0 = never */
    uint64_t switch_freeze; /* heights before an epoch's end */
    uint64_t approvals;     /* of governors, 0 = more than half */
    uint64_t anchor_every;  /* heights named on the parent, 0 = none */
    uint64_t anchor_depth;  /* blocks on top of one before it is named */
    int is_isolated;        /* the engine has a process of its own */
    uint64_t isolation_memory_bytes, isolation_timeout_ns;
    uint64_t request_memory_ns;
    uint32_t forgets_request_keys;
    uint64_t parent_age_max_ns; /* 0 = no limit */
    uint64_t empty_block_interval_ns;
    /* [economy] */
    char *token_name;        /* "BVC" */
    uint32_t token_decimals; /* 8 */
    char *token_supply;      /* decimal text, whole supply in genesis */
    uint64_t burn_ppm_x10;   /* tenths of a millionth: 100 = 0.001 % */
    char *burn_max;          /* decimal text, "100" */
    char *gas_name;          /* "BVG" */
    uint32_t gas_decimals;   /* 8 */
    char *gas_supply;        /* "1000000000" */
    uint64_t emission_years; /* 25 */
    /* [election] */
    struct vt_election_config election;
    /* [channel] */
    struct vt_channel_config access;
    /* [contracts] */
    uint64_t gas_price; /* of a unit, smallest units of the gas asset */
    uint64_t code_cache_bytes;
    uint64_t block_gas; /* units all calls of a block may use */
    struct vt_fee_config fees;
    struct vt_exit_config exits;
    struct vt_permission_config permissions;
    /* [validators], [genesis] */
    struct vt_validator_entry *validators;
    size_t validator_count, validator_cap;
    struct vt_genesis_entry *genesis;
    size_t genesis_count, genesis_cap;
    struct vt_people governors;  /* agree to other members, engines */
    struct vt_people registrars; /* record and revoke nodes' certificates */
    struct vt_plugin_rules publishers;
    uint64_t publishers_epoch; /* the first in which this node enforces them */
    /* [ledger.<kind>] storage = stem, "" = chain's default */
    char *ledger_storage[VT_LEDGER_COUNT];
    /* What this node keeps of each ledger, as written and as read. */
    char *retain_default, *retain_text[VT_LEDGER_COUNT];
    struct vt_retain retain[VT_LEDGER_COUNT];
    uint64_t retain_archives; /* that must hold a block before it is pruned */
    uint64_t archive_from;    /* the archive looks for no block below */
    struct vt_sections sections; /* every row that it was read from */
    size_t plugin_row_count;
};

vt_status vt_chain_config_load(const char *path, struct vt_chain_config **out,
                               struct vt_err *err);
/* The same from memory; name stands for the path. */
vt_status vt_chain_config_load_text(const char *name, const char *text,
                                    size_t len, struct vt_chain_config **out,
                                    struct vt_err *err);
/* Loads a file and hands all its problems to `report`, as do the functions
 * below for *out. If there were any, only the members that tables set and
 * `sections` are valid, and required strings may be NULL. Returns VT_OK and
 * *out, VT_E_IO or VT_E_NOMEM. */
vt_status vt_chain_config_inspect(const char *path,
                                  struct vt_config_report report,
                                  struct vt_chain_config **out,
                                  struct vt_err *err);
/* Makes a new configuration from `base` and the rows of an INI text, as
 * governed.h describes. The caller frees *out, which borrows nothing. */
vt_status vt_chain_config_amend(const struct vt_chain_config *base,
                                struct vt_view text,
                                struct vt_chain_config **out,
                                struct vt_err *err);
void vt_chain_config_free(struct vt_chain_config *config);

/* A plugin that a chain uses. `kind` is as in the names of sections. */
struct vt_plugin_use {
    const char *kind, *stem;
};
#define VT_PLUGIN_USES_MAX                                                     \
    (1u + VT_LEDGER_COUNT + VT_SCHEMES_MAX + VT_ENGINES_MAX)
/* Lists the stores, signature schemes and virtual machines, possibly with
 * repeats, and returns their number. The stems borrow from `config`. Only an
 * epoch knows the consensus plugin, because a switch replaces it. */
size_t vt_chain_config_plugins(const struct vt_chain_config *config,
                               struct vt_plugin_use out[VT_PLUGIN_USES_MAX]);
/* Returns 1 if that list has the stem. */
int vt_chain_config_uses(const struct vt_chain_config *config,
                         const char *stem);

/* Returns 1 if some ledger does not retain all. */
int vt_chain_config_prunes(const struct vt_chain_config *config);
/* Appends the rows of an INI that other nodes of the chain need, too: without
 * comments, storage, limits of the node's own. name stands for the path.
 * Returns VT_OK; VT_E_INVALID for what is no INI; VT_E_LIMIT. */
vt_status vt_chain_config_shared(const char *name, const char *text, size_t len,
                                 struct vt_buf *out, struct vt_err *err);
/* The same from a file, or VT_E_IO. VT_CHAIN_SHARED_MAX bytes are enough. */
#define VT_CHAIN_SHARED_MAX (2u << 20)
vt_status vt_chain_config_shared_file(const char *path, struct vt_buf *out,
                                      struct vt_err *err);

/* Type the rows of section "<kind>.<stem>" with the plugin's own table.
 * Returns VT_OK and *out (caller frees). */
vt_status vt_chain_config_options(struct vt_chain_config *config,
                                  const char *section, struct vt_tab table,
                                  struct vt_options **out, struct vt_err *err);
/* After all plugins took theirs: left-over sections are errors. */
vt_status vt_chain_config_finish(struct vt_chain_config *config,
                                 struct vt_err *err);

/*
 * Canonical text of all that must be equal on all nodes: chain and economy
 * keys flagged consensus, validators and governors in order, publishers,
 * genesis rows, plugin ids and protocol versions, plugin keys flagged
 * consensus. `extra` is what the caller knows of the loaded plugins
 * ("plugin.consensus=org.vtchain.pbft protocol 1\n" lines and
 * vt_options_consensus() output), already sorted. The hash of the text is the
 * chain's parameters hash.
 */
vt_status vt_chain_config_canonical(const struct vt_chain_config *config,
                                    struct vt_view extra, struct vt_buf *out);

const char *vt_chain_config_table(uint32_t index, struct vt_tab *out_table);

/* First difference of two canonical texts as "key: ours X, chain Y"; empty
 * when equal. */
void vt_chain_config_diff(struct vt_view ours, struct vt_view theirs, char *out,
                          size_t len);

#endif
