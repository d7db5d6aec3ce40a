/* SPDX-License-Identifier: Apache-2.0
 *
 * intake.h - the part of a chain that holds transactions until they are
 * final: on their way in, in the mempool, and out to peers. Private to
 * core/chain. One thread.
 */
#ifndef VT_CHAIN_MEMPOOL_INTAKE_H
#define VT_CHAIN_MEMPOOL_INTAKE_H

#include "chain/blocks.h"
#include "chain/consensus/consensus.h"
#include "chain/main_chains.h"
#include "chain/mempool/lanes.h"

/* Ready transactions that wait for this node's own lane, at most. */
#define VT_KEPT_MAX 4096u

/* This node's own transactions, of which one at a time is being verified. */
struct vt_own_txs {
    int is_submitting;
    int has_more;          /* a duty had to wait for that */
    uint32_t code;         /* of the last submission */
    struct vt_hash intent; /* of the last one that went to an external signer */
    uint64_t due_ns; /* when the duties look again; UINT64_MAX: at no time */
};

/* On a subchain; see gate.c. */
struct vt_gate {
    /* The parent's last decision when the chain last had all. Any thread. */
    _Atomic uint64_t known;
    uint32_t known_rules;
    int is_closed;
    int has_opened;         /* since the engine last heard of transactions */
    uint64_t round_last;    /* the last decision of the present round */
    uint64_t round_from_ns; /* when that round began */
    uint64_t cleared_ns;    /* what was received before this time may pass */
    struct vt_list waiters, next_waiters; /* for this round, and the next */
};

struct vt_intake {
    struct vt_ctx *ctx;
    const struct vt_epochs *epochs;
    const struct vt_engine *engine;
    const struct vt_blocks *blocks; /* what is in them waits no longer */
    struct vt_mempool *pool;
    struct vt_lanes *lanes; /* as the engine said with LANES, or NULL */
    struct vt_list waiting; /* struct arrival */
    size_t waiting_count, waiting_bytes;
    struct vt_map *unverified; /* short id -> vt_tx, waiting or in a job */
    uint32_t jobs;
    size_t verifying_count; /* the transactions in those jobs */
    uint64_t burst_end_ns;  /* of the present backlog; 0: there is none */
    struct vt_outlet all;   /* for all members */
    uint64_t regossip_at_ns;
    uint64_t adopt_at_ns; /* the next search for an overdue batch */
    uint64_t spare_ns;    /* the world wants us to wait until then; 0: no */
    size_t sweep_at;      /* the position of the next vt_unpayable_sweep() */
    int is_anew;          /* an epoch began: others make the blocks now */
    struct vt_own_txs own;
    struct vt_gate gate;
};

/* ---- submit.c ------------------------------------------------------------ */
void vt_submit_frame(struct vt_intake *in, uint32_t peer,
                     struct vt_view payload);
/* Send what gathered, start verifying what waits. */
void vt_submit_flush(struct vt_intake *in);
/* What had to wait for its turn on the processors goes on. */
void vt_submit_tick(struct vt_intake *in, uint64_t now_ns);
void vt_submit_drop_all(struct vt_intake *in);
/* A transaction by short id, verified or not; NULL if none is held. It is
 * borrowed until the next change of the intake. */
const struct vt_tx *vt_intake_find(const struct vt_intake *in,
                                   const uint8_t *short_id);
/* After a jump to a later state: drops the requests that ran in between. */
void vt_submit_drop_used_requests(struct vt_intake *in);
/* Put a dropped block's transactions back. */
void vt_submit_readd(struct vt_intake *in, const struct vt_block *block);
/* Adds the transactions of a batch that are still admissible. Their signatures
 * are verified first, unless this node has verified the batch. */
void vt_submit_adopt(struct vt_intake *in, const struct vt_candidate *batch);
/* As vt_chain_submit() and vt_chain_next_nonce(). A backlog does not keep out
 * what this node has signed itself. */
void vt_submit(struct vt_intake *in, struct vt_view raw, int is_own,
               vt_submit_fn done, void *ctx);
uint64_t vt_submit_next_nonce(const struct vt_intake *in,
                              const struct vt_address *sender);
/* The next block, as far as admission can foresee it. */
struct vt_exec_block vt_intake_next_block(const struct vt_intake *in);
/* Whether this subchain has closed, and admits nothing any more. */
int vt_intake_is_closed(const struct vt_intake *in);
uint64_t vt_submit_deadline(const struct vt_intake *in);
/* Returns VT_OK, VT_E_NOMEM. vt_intake_fini() follows a failure, too. */
vt_status vt_intake_init(struct vt_intake *in, struct vt_engine *engine,
                         const struct vt_blocks *blocks);
void vt_intake_fini(struct vt_intake *in);

/* ---- admission.c --------------------------------------------------------- */
/* Returns VT_TX_DONE if checking its signature is worthwhile, else the code. */
uint32_t vt_admission_check(struct vt_intake *in, const struct vt_tx *tx);
/* The `back` of its struct vt_mempool_arrival. */
struct vt_amount vt_admission_back(const struct vt_intake *in,
                                   const struct vt_tx *tx);

/* ---- gate.c -------------------------------------------------------------- */
/* Somebody uses the chain: compares it with its parent's decisions. */
void vt_gate_update(struct vt_intake *in);
/* Whether a block or a batch may take this transaction now. */
int vt_gate_passes(const struct vt_intake *in, const struct vt_pooled *p);
/* Whether a decision that the chain has yet to apply may undo this refusal. */
bool vt_gate_may_undo(const struct vt_intake *in, uint32_t code);
/* Returns VT_TX_DONE, or a refusal that follows from the parent's state. */
uint32_t vt_gate_admit(const struct vt_intake *in, const struct vt_tx *tx);
/* Fills the fields of the status that are about the parent. */
void vt_gate_status(const struct vt_intake *in, struct vt_chain_status *out);
/* As vt_chain_await_decisions(). */
void vt_gate_await(struct vt_intake *in, struct vt_catch_up_waiter *waiter);
/* Tells all waiters that the chain has not caught up. */
void vt_gate_release(struct vt_intake *in);
/* This chain as vt_decisions_pending() sees it; it borrows the tip's state. */
struct vt_decision_party vt_intake_party(const struct vt_intake *in);

/* ---- custody_pause.c ----------------------------------------------------- */
/* Returns VT_TX_DONE, or the code and text of a refusal. */
uint32_t vt_custody_pause_check(const struct vt_intake *in,
                                const struct vt_tx *tx, char text[200]);

/* ---- unpayable.c --------------------------------------------------------- */
/* Returns the code with which to tell a client of the refusal `code`. */
uint32_t vt_refusal_cause(const struct vt_intake *in, const struct vt_tx *tx,
                          uint32_t code);
/* Removes a transaction that no block can take for the reason `code`, and tells
 * those who wait for it. */
void vt_intake_drop(struct vt_intake *in, const struct vt_hash *id,
                    uint32_t code);
/* Drops `p`, and returns 1, if its fee can no longer be paid. */
int vt_unpayable_drop(struct vt_intake *in, const struct vt_pooled *p);
/* Whether the next sweep would drop the transaction with this nonce. */
int vt_unpayable_holds(const struct vt_intake *in,
                       const struct vt_address *sender, uint64_t nonce);
/* Drops everything once no block takes transactions any more. */
void vt_intake_drop_if_closed(struct vt_intake *in);
/* Whether a transaction that has passed no admission is its sender's own. */
int vt_intake_is_authorized(const struct vt_intake *in, const struct vt_tx *tx);
/* Drops the transactions whose nonces this state has used. */
void vt_intake_rebase(struct vt_intake *in, const struct vt_state *state);
/* Drops the transactions of the keys that this block, the tip, has ended, and
 * those whose nonces its authorizations (EIP-7702) have used. */
void vt_intake_drop_ended_keys(struct vt_intake *in,
                               const struct vt_block *block);
/* Checks the next part of the mempool. */
void vt_unpayable_sweep(struct vt_intake *in);

/* ---- batched.c: transactions in the batches of others -------------------- */
/* Is it a batch that is expected in a block? */
int vt_batched_is_pending(const struct vt_candidate *c);
/* Continues a sender's run from `nonce`, which the mempool lacks. */
uint64_t vt_batched_next_nonce(const struct vt_intake *in,
                               const struct vt_address *sender, uint64_t nonce);
void vt_batched_arrived(struct vt_intake *in, struct vt_candidate *c);
void vt_batched_tick(struct vt_intake *in, uint64_t now_ns);

/* ---- gossip.c: transactions for other members ---------------------------- */
/* Who makes blocks must get it. */
void vt_gossip_add(struct vt_intake *in, struct vt_pooled *p);
/* The same of what came from a client or an observer just now. */
void vt_gossip_client(struct vt_intake *in, struct vt_pooled *p);
/* Does what clients bring go into a batch of this node? */
int vt_gossip_has_own_lane(const struct vt_intake *in);
void vt_gossip_flush(struct vt_intake *in);
/* Old ones again. */
void vt_gossip_tick(struct vt_intake *in, uint64_t now_ns);
/* Takes the lanes that the engine has named; NULL: that engine is gone. */
void vt_gossip_lanes(struct vt_intake *in, struct vt_lanes *lanes);
void vt_gossip_peer(struct vt_intake *in, uint32_t peer, int up);
/* An engine began: the next tick sends what clients brought again. */
void vt_gossip_anew(struct vt_intake *in);

/* ---- say.c --------------------------------------------------------------- */
/* All but the last three need a signer. A duty calls the first two after each
 * block and whenever vt_say_is_due(), until the ledger shows the effect. They
 * sign only if the transaction is not waiting already, and return VT_TX_DONE
 * unless it was refused for a reason that lasts. */

/* Without a fee. One of each kind waits at a time, because the first may take
 * away the next one's waiver. */
uint32_t vt_say(struct vt_intake *in, uint16_t kind, struct vt_view payload,
                uint64_t valid_until);
/* Whether vt_say() would send nothing, because an earlier message waits. */
bool vt_say_is_pending(struct vt_intake *in, uint16_t kind);
/* With the minimum fee. */
uint32_t vt_say_paid(struct vt_intake *in, uint16_t kind,
                     struct vt_view payload);
/* Without a fee and under a request id, so that any number can wait, and hold
 * up nothing else. It does nothing if one with this id waits, or if the ledger
 * would refuse it. The caller sets its own time to repeat it. */
void vt_say_request(struct vt_intake *in, uint16_t kind, struct vt_view payload,
                    const struct vt_hash *request_id);
/* Returns VT_TX_DONE if the ledger would take this from the node without a fee,
 * or else its reason. */
uint32_t vt_say_rehearse(const struct vt_intake *in, uint16_t kind,
                         struct vt_view payload);
struct vt_address vt_say_address(const struct vt_intake *in);
/* Returns 1, once, when the duties should look again. */
int vt_say_is_due(struct vt_intake *in, uint64_t now_ns);
/* Make that so at the next tick, or after this delay at the latest. */
void vt_say_soon(struct vt_intake *in);
void vt_say_within(struct vt_intake *in, uint64_t delay_ns);

#endif
