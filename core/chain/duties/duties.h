/* SPDX-License-Identifier: Apache-2.0
 *
 * duties.h - the part of a chain that makes this node's own transactions:
 * readiness, evidence, anchors and moves. Private to core/chain. One thread.
 */
#ifndef VT_CHAIN_DUTIES_DUTIES_H
#define VT_CHAIN_DUTIES_DUTIES_H

#include "chain/duties/attestations.h"
#include "chain/duties/transfers.h"
#include "chain/facts.h"
#include "chain/pipeline/pipeline.h"
#include "modules/moves/exit.h"
#include "modules/moves/moves.h"

/* Towards the next epoch. */
struct vt_readiness {
    struct vt_hash tried;   /* digest this node was tried for */
    struct vt_epoch *next;  /* of that digest, if this node can run it */
    struct vt_err obstacle; /* why it has not sent READY */
    int has_reported;       /* READY is repeated without further checks */
    uint64_t grace_end_ns;  /* see vt_readiness_in_grace() */
};

/* Towards the newest rule version. */
struct vt_upgrade {
    uint32_t version;       /* for which this node votes; 0: none */
    uint64_t retry_ns;      /* after a failure */
    struct vt_err obstacle; /* why it does not vote */
};

/* Blocks of this chain on its parent. */
#define VT_CLAIMS_MAX 16u
#define VT_SUBCHAINS_MAX 1024u /* that one node runs */
struct vt_claim {
    uint64_t height; /* 0: a free place */
    struct vt_hash id;
    uint64_t weight;
};
struct vt_anchors {
    uint64_t told; /* height, to the node */
    uint64_t fixed;
    struct vt_hash fixed_id;
    uint64_t epoch;                /* of what follows */
    uint64_t last[VT_MEMBERS_MAX]; /* height each member named */
    struct vt_claim claims[VT_CLAIMS_MAX];
    /* This node's newest anchor of each subchain, until the ledger has it. */
    struct vt_tx_anchor *waiting; /* height 0: free */
    size_t waiting_count, waiting_cap;
};

/* Assets between this chain and others. */
struct vt_shown {
    uint64_t height;
    struct vt_state *state; /* after it; NULL: a free place */
};
struct vt_moves {
    struct vt_kept_states kept;
    struct vt_attestations attestations;
    int has_caught_up; /* with its peers, since this chain started */
    /* Facts wait apart from the states, so that they displace none. */
    struct vt_told_fact parent; /* all zero until it is told */
    struct vt_buf facts;        /* the others, the oldest first */
};

/* What vt_attest_successions() wrote on a subchain. */
struct vt_successions {
    struct vt_hash chain;
    struct vt_buf votes; /* empty: a free place */
    int is_known;        /* the ledger has the newest epoch */
};
/* Heights after which a waiting attestation or succession is signed anew. */
#define VT_ATTESTATION_LIFETIME 64u

/* States of this subchain that are attested without a transaction asking. */
#define VT_CHECKPOINTS_PENDING 4u
struct vt_checkpoints {
    struct vt_exit_demand demand;
    int64_t previous_ms;     /* the time of the newest block */
    int64_t ledger_timer_ms; /* of the tip's state; 0: none */
    uint64_t changed_height; /* of the last block with work */
    uint64_t height;         /* of the last checkpoint */
    uint64_t count;
    struct vt_shown pending[VT_CHECKPOINTS_PENDING];
    struct vt_shown attested; /* the newest that the parent has accepted */
};

struct vt_relaying {
    uint64_t wake_peers_ns; /* when this node next asks the others to vote */
    uint64_t known_above;   /* the last own decision, once the parent has it */
};

#define VT_EVIDENCE_MAX 256u /* records; the oldest goes */
/* Bytes of one of the two items, and of both: they fit a transaction. */
#define VT_EVIDENCE_ITEM_MAX VT_CS_FLAW_MAX
#define VT_EVIDENCE_BOTH_MAX (VT_TX_MAX - 512u)

struct vt_evidence_record {
    uint64_t epoch, count;
    uint32_t member, kind;
    int64_t seen_ms;
    int is_convicting;
    uint8_t *items; /* a, then b */
    size_t a_len, b_len;
    /* towards the ledger, offence.c */
    uint64_t retry_height; /* after a refusal */
    int is_settled;        /* it is there, or will never be */
};

struct vt_evidence_book {
    struct vt_evidence_record *records; /* oldest first */
    size_t count;
};

struct vt_duties {
    struct vt_ctx *ctx;
    const struct vt_disk *disk;
    const struct vt_epochs *epochs;
    struct vt_engine *engine;
    struct vt_intake *intake;
    const struct vt_pipeline *pipe;
    struct vt_readiness readiness;
    struct vt_upgrade upgrade;
    struct vt_evidence_book evidence;
    struct vt_anchors anchors;
    struct vt_moves moves;
    struct vt_transfers transfers;
    struct vt_successions *successions;
    size_t succession_count, succession_cap;
    struct vt_checkpoints checkpoints;
    struct vt_relaying relaying;
};

/* ---- readiness.c --------------------------------------------------------- */
/* Sends READY for a scheduled switch once this node can take part in it. */
void vt_readiness_report(struct vt_duties *duties, const struct vt_switch *sw);
/* Returns 1 while too few validators have reported and the others still have
 * time. Empty blocks would then only bring the count nearer. Call it after
 * vt_readiness_report(). */
int vt_readiness_in_grace(struct vt_duties *duties, const struct vt_switch *sw);
/* Readiness has been counted: logs why this node was not ready, if so. */
void vt_readiness_end(struct vt_duties *duties, uint64_t at);
void vt_readiness_reset(struct vt_duties *duties);

/* ---- upgrade.c ----------------------------------------------------------- */
/* Votes for the newest rule version that all validators can run. `phase` is
 * 0, or that of a switch that is only proposed. Returns 1 if the vote waits for
 * the first block. */
int vt_upgrade_follow(struct vt_duties *duties, enum vt_switch_phase phase);

/* ---- offence.c ----------------------------------------------------------- */
/* The state moved, or there is new evidence: says what the ledger does not know
 * yet. */
void vt_offences_follow(struct vt_duties *duties);

/* ---- moves.c ------------------------------------------------------------- */
/* Says what this node has to say about other chains. */
void vt_moves_follow(struct vt_duties *duties);
void vt_moves_fini(struct vt_duties *duties);
/* As vt_chain_vouch(). */
void vt_moves_vouch(struct vt_duties *duties, struct vt_view payload);
/* As vt_chain_post_confirmation(). */
void vt_moves_confirm(struct vt_duties *duties, struct vt_view confirmation);
/* As vt_chain_post_facts(). */
void vt_moves_learn(struct vt_duties *duties, struct vt_view list);

/* ---- decisions.c --------------------------------------------------------- */
/* On a subchain, relays decisions from and to its parent. */
void vt_decisions_follow(struct vt_duties *duties);
/* On a main chain, shows its tip to its subchains. */
void vt_decisions_show(const struct vt_duties *duties);
/* As vt_chain_relay(). */
void vt_decisions_vote(struct vt_duties *duties, struct vt_view payload);

/* ---- successions.c ------------------------------------------------------- */
/* Votes for the epochs of subchains that the ledger has not heard of. */
void vt_successions_follow(struct vt_duties *duties);
void vt_successions_fini(struct vt_duties *duties);
/* As vt_chain_post_successions(). */
void vt_successions_post(struct vt_duties *duties, struct vt_view votes);

/* ---- checkpoints.c ------------------------------------------------------- */
/* The block is the tip. */
void vt_checkpoints_note(struct vt_duties *duties,
                         const struct vt_block *block);
/* Takes the time of the ledger's next timer. Returns when the chain next needs
 * a block for that or for a checkpoint, or 0. */
int64_t vt_checkpoints_plan(struct vt_duties *duties, int64_t ledger_timer_ms);
/* As vt_attest_on_demand(). The caller then plans again. */
void vt_checkpoints_demand(struct vt_duties *duties,
                           const struct vt_exit_demand *demand);
/* Returns the borrowed state after this height, or NULL if it is not kept. */
struct vt_state *vt_checkpoints_find(const struct vt_duties *duties,
                                     uint64_t height);
/* Returns 1 if the state that the parent has accepted is not in this history,
 * as after a restore. Attesting this one too could pay a withdrawal twice. */
int vt_checkpoints_have_forked(const struct vt_duties *duties,
                               const struct vt_exit_root *accepted);
void vt_checkpoints_fini(struct vt_duties *duties);

/* ---- anchors.c ----------------------------------------------------------- */
/* Tip or head moved: is a block due on the parent? */
void vt_anchors_follow(struct vt_duties *duties);
/* Sends the subchains' anchors that the ledger lacks. */
void vt_anchors_send(struct vt_duties *duties);
void vt_anchors_fini(struct vt_duties *duties);
/* As vt_chain_anchored() and vt_chain_post_anchor(). */
void vt_anchors_count(struct vt_duties *duties, const struct vt_address *sender,
                      const struct vt_tx_anchor *anchor);
void vt_anchors_post(struct vt_duties *duties,
                     const struct vt_tx_anchor *anchor);

/* ---- evidence.c ---------------------------------------------------------- */
/* What a record says, borrowed from it. */
void vt_evidence_of(const struct vt_evidence_record *record,
                    struct vt_tx_evidence *out);
/* Read what the log has and judge it again; records of epochs this node does
 * not know are left out. Returns VT_OK, VT_E_NOMEM, VT_E_CORRUPT, VT_E_IO. */
vt_status vt_evidence_open(struct vt_duties *duties, struct vt_err *err);
void vt_evidence_fini(struct vt_evidence_book *book);
/* Judge what the engine of the current epoch says, and remember it when it is
 * news. Returns 1 when the engine's own check convicts the member it named. */
int vt_evidence_add(struct vt_duties *duties, const struct vt_eff_evidence *e,
                    int *out_is_new);

#endif
