/* SPDX-License-Identifier: Apache-2.0
 *
 * engine.h - what the files of the engine share: its state, and its messages.
 *
 * Everything that is sent, signed or written down starts with the same 48
 * bytes, numbers little-endian: height, view, id of a block.
 *
 *   PROMISE  those and a number; also what the one slot holds
 *   PROPOSE  those, with the block attached
 *   VOTE     those and a signature of them
 */
#ifndef NEWPLUGIN_ENGINE_H
#define NEWPLUGIN_ENGINE_H

#include <vt/vt.h>

#define MEMBERS_MAX 64u
#define SIG_MAX 256u
#define HEAD_LEN 48u
#define PROMISE_LEN 56u
#define PROOF_MAX (8u + (MEMBERS_MAX / 2u + 1u) * (3u + SIG_MAX))
#define PROMISE 1u /* numbers of messages */
#define PROPOSE 2u
#define VOTE 3u
#define VOTE_ROLE 1u
#define PROMISE_SLOT 1u

/* What a member stands by, after any crash: it takes no part in a view below
 * this one, and it keeps a block that may be final already. */
struct promise {
    uint64_t height, view;
    uint64_t kept; /* view in which it took the block, plus one; 0: no block */
    uint8_t id[32];
};

struct vote {
    uint8_t id[32];
    uint8_t sig[SIG_MAX];
    uint32_t sig_len;   /* 0: none */
    uint64_t verifying; /* token; 0: it is good */
};

/* What is known of a member in this view, at this height. */
struct member {
    struct promise said; /* height 0: nothing yet */
    struct vote vote;
};

/* The one block that can be decided in this view. */
struct block {
    uint8_t id[32];
    int is_there, is_held, is_valid, is_empty;
};

struct vt_cs {
    const struct vt_host *host;
    const struct vt_svc_log *log; /* may be NULL */
    const struct vt_svc_crypto *crypto;
    uint64_t timeout_ns, settle_ns; /* options */
    uint32_t self, n, quorum;
    struct promise mine; /* its height is the one being decided */
    uint8_t parent[32];
    struct block block;
    struct member members[MEMBERS_MAX];
    int is_leading;       /* a majority follows this view */
    uint64_t applied;     /* height the host has for good */
    uint64_t last_height; /* of the epoch, once that is known */
    uint64_t waiting;     /* transactions */
    int is_settled;       /* no transactions since the last empty block */
    /* one request at a time is under way */
    uint64_t tokens, asked, asked_ns;
    int is_executing;       /* it is a BUILD or VALIDATE, perhaps repeated */
    uint64_t exec_since_ns; /* when that was first asked */
    uint64_t exec_ns;       /* how long the last one took at this height */
    int is_resting;    /* the host could not: not before the next tick */
    uint64_t since_ns; /* of the last progress */
    uint32_t tries;    /* views since then */
    uint64_t sync_height;
    uint64_t proven; /* height of the proof */
    uint8_t proof[PROOF_MAX];
    uint32_t proof_len;
    uint64_t now_ns; /* of this step, as the next one */
    struct vt_out *out;
};

/* steps.c */
void engine_begin(struct vt_cs *c, uint64_t height, const uint8_t parent[32]);
/* This is the block of the present view. */
void engine_take(struct vt_cs *c, const uint8_t id[32]);
vt_status engine_step(struct vt_cs *c, const struct vt_ev *ev,
                      struct vt_out *out);

/* effects.c: what the host is told and asked */
void tell_host(struct vt_cs *c, uint32_t type, uint64_t token,
               const uint8_t id[32]);
void tell_final(struct vt_cs *c, uint32_t type, uint64_t height,
                const uint8_t id[32]);
uint64_t ask(struct vt_cs *c);
void build(struct vt_cs *c);
void fetch(struct vt_cs *c);
void sign(struct vt_cs *c);
void verify(struct vt_cs *c, uint32_t from, const uint8_t head[HEAD_LEN]);
void write_promise(struct vt_cs *c);
void send_promise(struct vt_cs *c);
void send_proposal(struct vt_cs *c);
void send_vote(struct vt_cs *c);
void catch_up(struct vt_cs *c, uint64_t height);
void tick_later(struct vt_cs *c);

/* proof.c: bytes, and what strangers can check */
void put_number(uint8_t *p, uint64_t v);
uint64_t get_number(const uint8_t *p);
void put_head(uint8_t out[HEAD_LEN], uint64_t height, uint64_t view,
              const uint8_t id[32]);
void put_promise(uint8_t out[PROMISE_LEN], const struct promise *p);
/* Returns 0 when these are no promise. */
int get_promise(struct vt_view bytes, struct promise *out);
/* Writes the votes of a majority for the block into c->proof. */
void make_proof(struct vt_cs *c);
vt_status engine_check_proof(const struct vt_host *host,
                             const struct vt_cs_epoch *epoch, uint64_t height,
                             const uint8_t id[32], struct vt_view proof,
                             uint32_t *verdict, struct vt_err *err);
vt_status engine_digest(const struct vt_cs *c, uint8_t out[32]);

#endif
