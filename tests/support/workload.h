/* SPDX-License-Identifier: Apache-2.0
 *
 * workload.h - seeded blocks of valid and invalid transactions of every kind
 * that rule version 1 has.
 *
 * The payloads are written byte by byte, so the same source compiles against
 * release 877ebae (with -DRELEASE). Any local failure aborts. Thread: one.
 */
#ifndef VT_TESTS_SUPPORT_WORKLOAD_H
#define VT_TESTS_SUPPORT_WORKLOAD_H

#include "base/rng.h"
#ifdef RELEASE
#include "ledger/contract.h"
#include "ledger/move.h"
#else
#include "modules/bank/bank.h"
#include "modules/contracts/contracts.h"
#include "modules/governance/governance.h"
#include "modules/moves/moves.h"
#include "modules/staking/staking.h"
#endif

#define VT_WORKLOAD_PEOPLE 6u
#define VT_WORKLOAD_TXS 12u

struct vt_workload {
    struct vt_chain_config *config;
    struct vt_rules *rules;
    /* The last block, the states around it, and what it came to. */
    struct vt_exec_block block;
    struct vt_tx txs[VT_WORKLOAD_TXS];
    uint32_t codes[VT_WORKLOAD_TXS];
    struct vt_state *parent, *state;
    struct vt_hash receipts_root;

    struct vt_rng rng;
    struct vt_machines *machines;
    struct vt_state *remote; /* the other chain of cross-chain transfers */
    struct vt_buf payloads[VT_WORKLOAD_TXS];
    struct vt_address people[VT_WORKLOAD_PEOPLE], contracts[4];
    struct vt_view keys[VT_WORKLOAD_PEOPLE];
    uint64_t nonces[VT_WORKLOAD_PEOPLE];
};

/* The seed also selects the chain's parameters. */
void vt_workload_init(struct vt_workload *w, uint64_t seed);
void vt_workload_step(struct vt_workload *w);
void vt_workload_fini(struct vt_workload *w);

/* A VM that makes random host calls. Its input is a seed and addresses. */
extern const struct vt_vm_engine vt_workload_vm;

#endif
