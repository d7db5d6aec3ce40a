/* SPDX-License-Identifier: Apache-2.0
 *
 * chain.h - one chain: mempool, blocks, consensus driver, execution, sync,
 * durable log.
 *
 * Everything here runs on the chain's own thread unless it says otherwise; the
 * owner (core/net in a node, core/tools/sim in the simulator) sees to that.
 *
 *   new -> open -> start -> (frame | tick | submit | peer)* -> stop -> free
 *
 * open reads the log and rebuilds what is missing; start gives the engine its
 * START event. After a fatal problem the chain is halted: it answers queries,
 * takes no transactions, and vt_chain_status says why.
 */
#ifndef VT_CHAIN_CHAIN_H
#define VT_CHAIN_CHAIN_H

#include "base/list.h"
#include "chain/parts.h"
#include "chain/recovery.h"
#include "chain/world.h"
#include "config/chain_config.h"
#include "ledger/concern.h"
#include "ledger/ledger.h"
#include "modules/anchors/schema.h"
#include "modules/governance/governance.h"
#include "plugin/host.h"
#include "plugin/signer.h"

struct vt_chain;
struct vt_main_chains;
struct vt_transfer_note;

/* A store opened by the owner: table and handle; closed by the owner after
 * vt_chain_free. */
struct vt_store {
    const struct vt_storage *table;
    struct vt_db *db;
};

/* How far a stored vote record can be trusted. */
enum vt_vote_origin {
    VT_VOTES_COPIED = 0, /* it is missing, or may come from a backup */
    VT_VOTES_LAGGING,    /* a power failure may have undone the last saves */
    VT_VOTES_CURRENT
};

/* Where the owner keeps the vote record, by which a chain notices that its log
 * was restored or emptied. save replaces the record. It runs in vt_chain_open
 * and on the STORE lane, and its failure halts the chain. */
#define VT_VOTE_RECORD_MAX 69632u
struct vt_vote_store {
    struct vt_view stored; /* empty: there is none */
    enum vt_vote_origin origin;
    vt_status (*save)(void *ctx, struct vt_view record, struct vt_err *err);
    void *ctx;
};

/* Everything is borrowed until vt_chain_free. */
struct vt_chain_args {
    struct vt_world *world;
    const struct vt_chain_config *config;
    const struct vt_rules *rules;
    const struct vt_parts *parts; /* of the first epoch */
    const struct vt_parts_maker
        *maker; /* of later ones; NULL: there are none */
    const struct vt_schemes *schemes;
    const struct vt_signer *signer;    /* NULL: observer */
    struct vt_store log;               /* the chain's log, durable */
    const struct vt_vote_store *votes; /* NULL: the log is always trusted */
    /* Written behind, rebuilt from the log when behind; several may name one
     * store. */
    struct vt_store ledger[VT_LEDGER_COUNT];
    const struct vt_recovery *recoveries; /* installed ones, of any chain */
    /* Shared by the chains of a node. NULL: no decisions cross between them. */
    struct vt_main_chains *main_chains;
    uint64_t free_bytes;      /* on their disk, for a migration; 0: not known */
    int keeps_history;        /* for vt_chain_history */
    int keeps_postings;       /* statement.h; the other two imply it */
    int keeps_balances;       /* for vt_chain_balances */
    struct vt_view canonical; /* parameters text, its hash is in headers */
    uint8_t seed[32];         /* for the engine's DRBG and hash tables */
};

vt_status vt_chain_new(const struct vt_chain_args *args, struct vt_chain **out,
                       struct vt_err *err);
/* Read the log, check it (a flipped byte is VT_E_CORRUPT naming height and
 * cure), bring the state store up to date, make the engine. The genesis block
 * is made and stored on first use; a stored genesis that differs from the
 * configured one is VT_E_INVALID naming the key and both values. May take
 * long; progress (may be NULL) gets done and total heights. Thread: init. */
vt_status vt_chain_open(struct vt_chain *chain,
                        void (*progress)(void *ctx, uint64_t done,
                                         uint64_t total),
                        void *ctx, struct vt_err *err);
vt_status vt_chain_start(struct vt_chain *chain, struct vt_err *err);
/* No new work; jobs under way finish; then on_stopped. */
void vt_chain_stop(struct vt_chain *chain, void (*on_stopped)(void *ctx),
                   void *ctx);
/* Returns 1 if empty state stores can be filled again from this log, which is
 * so unless it is pruned. Thread: any. */
int vt_chain_can_rebuild(const struct vt_store *log);
/* NULL is fine. All jobs must have finished. */
void vt_chain_free(struct vt_chain *chain);
/* Stop deciding, for a reason found outside of the chain (its members run
 * other parameters, say). Queries still work; status tells why. */
void vt_chain_halt(struct vt_chain *chain, const char *why);
/* Returns 1 if an I/O error halted the chain, so that reopening it may help. */
int vt_chain_halted_on_io(const struct vt_chain *chain);

/* ---- inputs -------------------------------------------------------------- */

void vt_chain_tick(struct vt_chain *chain);
/* A frame for this chain (chain id already matched). Garbage costs the peer a
 * penalty and nothing else. The frame is borrowed. */
void vt_chain_on_frame(struct vt_chain *chain, uint32_t peer,
                       const struct vt_frame *frame);
void vt_chain_on_peer(struct vt_chain *chain, uint32_t peer, int up);

/* code is a VT_TX_ code; VT_TX_DONE = in the mempool. text explains. Called
 * once per transaction, on the chain's thread, perhaps before submit returns.
 */
typedef void (*vt_submit_fn)(void *ctx, const struct vt_hash *id, uint32_t code,
                             const char *text);
/* raw is copied. */
void vt_chain_submit(struct vt_chain *chain, struct vt_view raw,
                     vt_submit_fn done, void *ctx);
/* The world's search for this token (world.h, work) ended well. */
void vt_chain_worked(struct vt_chain *chain, uint64_t token, uint64_t nonce);
/* Operator's bytes for the engine (ADMIN). */
void vt_chain_admin(struct vt_chain *chain, struct vt_view bytes);
/* The operator ends the pause of a validator that may have lost votes. With
 * `discard` it may also contradict those in its vote record. Returns VT_OK;
 * VT_E_NOTFOUND when there is no pause; VT_E_STATE while the chain is halted,
 * between epochs or loading a snapshot; VT_E_DENIED while it awaits a block
 * (restored.h); VT_E_INVALID if blocks would be undone without `discard`. */
vt_status vt_chain_resume_voting(struct vt_chain *chain, int discard);

/* Makes an unsigned recovery block on the tip; the caller unrefs it. The height
 * in `change` is ignored. Returns VT_E_STATE if the chain is halted or behind,
 * or the reason why this node could not run the next epoch. */
vt_status vt_chain_draft_recovery(const struct vt_chain *chain,
                                  struct vt_tx_switch change,
                                  struct vt_block **out, struct vt_err *err);

/* A final block of the parent chain holds this sender's anchor of a block of
 * ours. All of them are told, in the parent's order, none twice. When members
 * with more than a third of the weight have named the same one on top of the
 * one fixed last, the engine is told (ANCHOR event of the ABI). */
void vt_chain_anchored(struct vt_chain *chain, const struct vt_address *sender,
                       const struct vt_tx_anchor *anchor);
/* An ANCHOR transaction of this node on this chain, about a block of another.
 */
void vt_chain_post_anchor(struct vt_chain *chain,
                          const struct vt_tx_anchor *anchor);

/* This node's word about a state of another chain, a MOVE payload to VOUCH;
 * kept until this chain's ledger has it, or needs none of this node. */
void vt_chain_vouch(struct vt_chain *chain, struct vt_view payload);

/* The payload of a subchain's event VT_CHAIN_DECIDED, for its parent. */
void vt_chain_relay(struct vt_chain *chain, struct vt_view payload);

/* ---- outputs ------------------------------------------------------------- */

enum vt_chain_event_type {
    VT_CHAIN_FINAL = 1, /* block is final and durable here, state applied */
    VT_CHAIN_HALTED = 2,
    VT_CHAIN_TRACE = 3, /* engine's TRACE line, when someone asked for it */
    VT_CHAIN_EVIDENCE = 4,
    VT_CHAIN_EPOCH = 5,    /* another engine or other members from here on */
    VT_CHAIN_ANCHOR = 6,   /* a block is due to be fixed on the parent */
    VT_CHAIN_ALARM = 7,    /* members come to another state than this node */
    VT_CHAIN_STAGE = 8,    /* block, perhaps a batch, came to `stage` */
    VT_CHAIN_LANDED = 9,   /* it goes on from a later block, whose state it took
                              over; those between were never FINAL here */
    VT_CHAIN_DROPPED = 10, /* `tx` leaves the mempool, but others may have it */
    VT_CHAIN_DECIDED = 11, /* the parent lacks the decisions in `payload` */
    VT_CHAIN_NOTE = 12     /* for another chain of the node; see transfers.h */
};

struct vt_chain_event {
    enum vt_chain_event_type type;
    const struct vt_chain *chain;
    struct vt_block *block;            /* FINAL, STAGE: ref it to keep it */
    struct vt_view seal;               /* STAGE: the proof of it */
    uint32_t stage;                    /* STAGE: enum vt_cs_stage */
    const struct vt_receipt *receipts; /* block->header.tx_count of them */
    const struct vt_view *results;     /* the same: see vt_chain_run_result */
    /* FINAL: the state before the block, and its finished execution */
    struct vt_state *parent;
    const struct vt_exec *exec;
    const char *text;      /* HALTED, TRACE, EVIDENCE, EPOCH, ALARM, LANDED */
    uint32_t member, rule; /* EVIDENCE: who broke what, as the engine counts */
    int is_verified;       /* EVIDENCE: the engine's own check convicts, too */
    struct vt_tx_anchor anchor; /* ANCHOR */
    const struct vt_tx *tx;     /* DROPPED */
    uint32_t code;              /* DROPPED: why no block could take it */
    struct vt_view payload;     /* DECIDED */
    /* NOTE: the listener that takes it over sets *note to NULL. */
    struct vt_transfer_note **note;
};

/* TRACE events are published only while on. */
void vt_chain_set_trace(struct vt_chain *chain, int on);

/* ---- queries ------------------------------------------------------------- */

/* done is called once, perhaps before the function returns: when the node has
 * caught up, or two seconds after it started or fell behind. The waiter is
 * borrowed until then. */
struct vt_catch_up_waiter {
    struct vt_list list;
    void (*done)(struct vt_catch_up_waiter *waiter, int is_caught_up);
};
void vt_chain_await_catch_up(struct vt_chain *chain,
                             struct vt_catch_up_waiter *waiter);
/* The same until a subchain has applied what its parent has decided so far, or
 * for five seconds after it has begun to. It wakes an idle subchain. */
void vt_chain_await_decisions(struct vt_chain *chain,
                              struct vt_catch_up_waiter *waiter);
/* Returns 0 if that would not wait. Thread: any. */
int vt_chain_may_lack_decisions(const struct vt_chain *chain);

#define VT_PAUSE_TEXT 256u
struct vt_chain_status {
    char name[33];
    char engine[64];      /* plugin id */
    char engine_stem[64]; /* and the stem of its file */
    struct vt_hash chain_id, params;
    uint64_t final_height, executed_height;
    /* The newest block for Ethereum's tools. It is the one below the executed
     * height if the last block is empty and came before a regular one was due.
     */
    uint64_t paced_height;
    uint64_t first_height; /* blocks from there on are kept here */
    uint64_t head_height;  /* tentative, where the engine announces one */
    struct vt_hash final_id, state_root;
    int64_t final_time_ms;
    /* In force in this epoch; immutable, and valid as long as the chain. */
    const struct vt_chain_config *config;
    const struct vt_rules *rules;
    const struct vt_options *engine_options; /* NULL in a light node */
    const struct vt_electorate *electorate;  /* NULL in a light node */
    uint64_t envelope_max; /* bytes of a transaction besides its payload */
    uint64_t epoch, epoch_start;         /* first height of this epoch */
    struct vt_switch switching;          /* phase 0: none under way; no spec */
    char switch_engine[33];              /* stem of the one that is to come */
    uint64_t switch_ready, switch_total; /* weights */
    char rival_engine[33]; /* what some governors want instead; "": nothing */
    uint64_t rival_at;     /* 0: no switch at all */
    struct vt_hash rival_digest;
    uint64_t txs_total;      /* in final blocks */
    uint64_t evidence_count; /* records of members who lied */
    uint64_t mempool_count, mempool_bytes;
    uint64_t mempool_runnable;   /* those that wait for no missing nonce */
    uint32_t member_count, self; /* VT_PEER_NONE = observer */
    uint32_t peers_up;
    int lacks_quorum;      /* too few validators are in reach */
    int may_be_behind;     /* too few peers have confirmed this node's height */
    int has_lost_blocks;   /* that were final */
    char unreachable[256]; /* validators without a connection, as many as fit */
    char voting_paused[VT_PAUSE_TEXT]; /* why; "": it is not */
    char switch_obstacle[256]; /* why it was not ready for the last switch */
    int awaits_decisions;      /* of its parent, before it takes transactions */
    int has_parent_age;        /* it is a subchain, and its parent is here */
    uint64_t parent_age_ms;    /* for how long the parent has been away */
    int is_parent_too_old;     /* so the node refuses users' transactions */
    int is_upgrading;          /* it has voted for newer rules */
    char upgrade_obstacle[256]; /* why it has not */
    int has_volatile_log;       /* its storage has VT_SF_VOLATILE */
    int syncing;
    uint64_t best_peer_height;
    int halted;
    char halted_why[256];
    struct vt_amount emitted, burned; /* so far */
};
void vt_chain_get_status(const struct vt_chain *chain,
                         struct vt_chain_status *out);
const struct vt_hash *vt_chain_id(const struct vt_chain *chain);
/* As at genesis; the status has those in force. */
const struct vt_chain_config *vt_chain_conf(const struct vt_chain *chain);
const struct vt_rules *vt_chain_rules(const struct vt_chain *chain);
/* Epochs so far, and one of them: who decides from which height on. Strings
 * live as long as the chain. Returns VT_OK, VT_E_NOTFOUND. */
struct vt_epoch_info {
    uint64_t epoch, start_height;
    const char *engine, *version; /* plugin id and release */
    uint32_t member_count;
    const char *const *member_names;
    uint32_t protocol, rules; /* of the plugin, and the rule version */
    int is_recovered;         /* a recovery block began it */
    struct vt_hash parent;    /* the block before its first */
    const struct vt_view *member_keys;
    const uint64_t *member_weights;
    uint8_t attestation_quorum; /* an enum vt_quorum */
};
vt_status vt_chain_epoch(const struct vt_chain *chain, uint64_t epoch,
                         struct vt_epoch_info *out);
/* What leads into a later epoch, for vt_follow_next(), appended: var last
 * header before it, var handoff. Returns VT_OK; VT_E_NOTFOUND for one that has
 * no block yet; VT_E_CORRUPT, VT_E_IO. */
vt_status vt_chain_border(const struct vt_chain *chain, uint64_t epoch,
                          struct vt_buf *out);
/* Evidence against members, by number from 0, in the order found: the first of
 * each epoch, member and kind. It is kept in the log; after a start the
 * engine's pure check has judged it again. count is of this run, with all that
 * says the same. Names live as long as the chain, items until the next input.
 * Returns VT_OK, VT_E_NOTFOUND. */
struct vt_evidence_info {
    uint64_t epoch, count;
    uint32_t member, kind; /* as the engine counts */
    const char *name, *engine;
    int64_t seen_ms;
    int is_verified; /* check_evidence names this member */
    struct vt_view a, b;
};
vt_status vt_chain_evidence(const struct vt_chain *chain, size_t index,
                            struct vt_evidence_info *out);

/* Final block by height or id, with its seal appended to seal (may be NULL).
 * Returns VT_OK and a reference; VT_E_NOTFOUND; VT_E_CORRUPT. */
vt_status vt_chain_block(struct vt_chain *chain, uint64_t height,
                         struct vt_block **out, struct vt_buf *seal);
vt_status vt_chain_block_by_id(struct vt_chain *chain, const struct vt_hash *id,
                               struct vt_block **out, struct vt_buf *seal);

/* Reads a final block from the log, never from memory, and checks it against
 * its hashes. Returns VT_OK and a reference; VT_E_NOTFOUND; VT_E_CORRUPT;
 * VT_E_IO; VT_E_NOMEM. Thread: any. */
vt_status vt_chain_stored_block(const struct vt_chain *chain, uint64_t height,
                                struct vt_block **out);
/* The connection to a validator of the current epoch, and the height that it
 * has reported on it, or 0. */
enum vt_link vt_chain_validator(struct vt_chain *chain, uint32_t index,
                                uint64_t *out_height);

enum vt_tx_where { VT_TX_UNKNOWN = 0, VT_TX_WAITING = 1, VT_TX_FINAL = 2 };
struct vt_tx_status {
    enum vt_tx_where where;
    uint64_t height;
    uint32_t index;
    struct vt_receipt receipt; /* FINAL only */
    uint32_t stage; /* WAITING: enum vt_cs_stage the transaction came to; 0 */
    int may_lag;    /* UNKNOWN: see vt_chain_may_lag */
};
/* Whether the chain may have final blocks that this node has not heard of,
 * because it is halted or has not caught up. Thread: any. */
int vt_chain_may_lag(const struct vt_chain *chain);
vt_status vt_chain_tx(struct vt_chain *chain, const struct vt_hash *id,
                      struct vt_tx_status *out);
/* What the run of a final CONTRACT transaction came to, appended: the bytes
 * that ledger/contract.h decodes; nothing for others. Returns VT_OK,
 * VT_E_NOTFOUND, VT_E_CORRUPT, VT_E_IO. */
vt_status vt_chain_run_result(struct vt_chain *chain, const struct vt_hash *id,
                              struct vt_buf *out);
/* Asks a contract on a worker; done is called once on the chain's thread,
 * result empty unless status is VT_OK (VT_E_NOTFOUND: there is no such
 * contract). Returns VT_OK; VT_E_LIMIT when too many ask, VT_E_STATE while the
 * chain goes from one epoch to the next or stops; done may be told that, too.
 * question is copied, of it input, contract, caller and gas count. The result
 * starts with the u64 height of the state and the u64 time that the code saw,
 * which is the present one.
 *
 * If question->kind is not 0, this simulates the caller's transaction of that
 * kind with the payload question->input. `done` then gets the u32 receipt code,
 * the u64 gas used, a u64 estimate for the gas limit, a u32 length and the
 * run's result, and the u32 number of postings. The first of those follow, each
 * after its struct vt_asset. */
#define VT_TRIAL_POSTINGS_MAX 256u
#define VT_TRIAL_POSTINGS_BYTES                                                \
    (VT_TRIAL_POSTINGS_MAX * (sizeof(struct vt_asset) + VT_POSTING_MAX))
struct vt_contract_question;
typedef void (*vt_answer_fn)(void *ctx, vt_status status,
                             struct vt_view result);
vt_status vt_chain_ask(struct vt_chain *chain,
                       const struct vt_contract_question *question,
                       vt_answer_fn done, void *ctx);
/* The block or batch by which a waiting transaction came to its stage, and the
 * proof, appended. Returns VT_OK with a reference, VT_E_NOTFOUND. */
vt_status vt_chain_tx_stage(struct vt_chain *chain, const struct vt_hash *id,
                            uint32_t *stage, uint32_t *index,
                            struct vt_block **out, struct vt_buf *proof);
struct vt_history_place {
    uint64_t height;
    uint32_t index;
};
struct vt_history_row {
    struct vt_history_place at;
    int64_t time_ms; /* of its block */
    struct vt_receipt receipt;
    uint8_t *raw; /* the transaction */
    size_t raw_len;
};
/* Final transactions that concern this, newest first, before a place (the
 * largest numbers: from the newest on): at most max rows, freed by
 * vt_history_free. Returns VT_OK; VT_E_UNSUPPORTED when no history is
 * kept; VT_E_CORRUPT, VT_E_IO, VT_E_NOMEM. */
vt_status vt_chain_history(const struct vt_chain *chain,
                           const struct vt_concern *concern,
                           struct vt_history_place before,
                           struct vt_history_row *rows, size_t max,
                           size_t *out_count);
void vt_history_free(struct vt_history_row *rows,
                     size_t count); /* Thread: any */

/* Appends the balances that a final block changed (modules/bank/changes.h).
 * Returns VT_OK; VT_E_UNSUPPORTED without keeps_balances; VT_E_NOTFOUND for a
 * block that this node did not execute; VT_E_CORRUPT, VT_E_IO, VT_E_NOMEM. */
vt_status vt_chain_balances(const struct vt_chain *chain, uint64_t height,
                            struct vt_buf *out);
/* Appends vt_timer_results of a final block. Returns as vt_chain_balances, but
 * every node keeps them. */
vt_status vt_chain_timers(const struct vt_chain *chain, uint64_t height,
                          struct vt_buf *out);

/* State after executed_height, with a reference. Safe to read on any thread. */
struct vt_state *vt_chain_state(const struct vt_chain *chain,
                                uint64_t *out_height);
/* Calls on_asset at least once for each issued asset that has been held. Walks
 * no ledger. Returns VT_OK, VT_E_CORRUPT, VT_E_IO. */
vt_status vt_chain_census(const struct vt_chain *chain,
                          void (*on_asset)(void *ctx, const struct vt_hash *id),
                          void *ctx);
/* The newest state that a header holds the root of: the one below the newest
 * block, which out_block gets. References; NULL when the stores are of another
 * release and no block was made since. */
struct vt_state *vt_chain_proven(const struct vt_chain *chain,
                                 struct vt_block **out_block);
/* Nonce the sender's next transaction should have, waiting ones counted. */
uint64_t vt_chain_next_nonce(const struct vt_chain *chain,
                             const struct vt_address *sender);
/* Does the engine of its epoch find its own bytes in the header right on the
 * parent's (NULL: not of the same epoch)? For tests. Returns VT_OK,
 * VT_E_INVALID when not, VT_E_CORRUPT when it is of an epoch to come, or what
 * the engine could not do. Thread: chain. */
vt_status vt_chain_check_header(const struct vt_chain *chain,
                                const struct vt_block *parent,
                                const struct vt_block *block,
                                struct vt_err *err);
/* Does seal make header final, by what the tip's state knows of the epoch's
 * end? For tests and the start. Thread: chain. */
vt_status vt_chain_check_seal(const struct vt_chain *chain,
                              const struct vt_header *header,
                              const struct vt_hash *id, struct vt_view seal,
                              struct vt_err *err);
/* Did a block or batch of the current epoch come to this stage (enum
 * vt_cs_stage)? Returns VT_OK, VT_E_CORRUPT. For tests. Thread: chain. */
vt_status vt_chain_check_stage(const struct vt_chain *chain, uint32_t stage,
                               const struct vt_block *block,
                               struct vt_view proof, struct vt_err *err);
/* The same in fewer bytes, for a stranger, where the engine has such a form,
 * else seal; appended to out. vt_chain_convinces() says 1 for either form when
 * it makes header final. What a chain stores, and its nodes tell each other, is
 * the form vt_chain_check_seal() takes. Thread: chain. */
vt_status vt_chain_short_seal(const struct vt_chain *chain,
                              const struct vt_header *header,
                              const struct vt_hash *id, struct vt_view seal,
                              struct vt_buf *out);
int vt_chain_convinces(const struct vt_chain *chain,
                       const struct vt_header *header, const struct vt_hash *id,
                       struct vt_view seal);
/* Hash of the engine's logical state and the chain's; for the simulator. */
void vt_chain_digest(const struct vt_chain *chain, struct vt_hash *out);

#endif
