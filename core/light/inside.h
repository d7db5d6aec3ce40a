/* SPDX-License-Identifier: Apache-2.0
 *
 * inside.h - what the files of an ordinary node's chain share. Private to
 * core/light. Thread: pool, several at a time, unless said otherwise.
 */
#ifndef VT_LIGHT_INSIDE_H
#define VT_LIGHT_INSIDE_H

#include "api/client.h"
#include "api/codes.h"
#include "api/show.h"
#include "chain/epoch/follow.h"
#include "chain/setup.h"
#include "identity/trust.h"
#include "light/light.h"
#include "light/proof.h"
#include "modules/bank/bank.h"

#include <pthread.h>
#include <stdio.h>

#define VT_HEADS_MAX 256u       /* headers kept */
#define VT_HEADS_BYTES 524288u  /* and their bytes */
#define VT_LIGHT_ASSETS_MAX 64u /* whose decimals are remembered */
#define VT_LIGHT_CALL_MS 4000u  /* for a data node to answer */
#define VT_LIGHT_ANSWER_MAX 4194304u

/* ---- data nodes: source.c ------------------------------------------------ */

struct vt_source {
    char name[65], address[128];
    uint64_t rest_until_ns;         /* it is not asked before */
    uint64_t rest_ns;               /* how long the last time */
    _Atomic uint64_t height;        /* of the newest block it has shown */
    _Atomic uint64_t compare_at_ns; /* see forks.c */
    uint64_t calls;
    uint32_t lies;
    int is_up;
    int was_listed, is_removed; /* in [peers], and from there by a reload */
    char fault[160];            /* the last thing that was wrong */
};

/* One question to one data node. */
struct vt_ask {
    struct vt_light *light;
    struct vt_source *source;
    struct vt_client *client;
    struct vt_err err;
    struct vt_json *result; /* see vt_ask_finish */
    int is_comparing;       /* headers are verified, but not kept */
    uint32_t waits;         /* for a block that proves the newest state */
    bool is_stale;          /* a later block has changed what it proves */
};

/* A call on behalf of a question. params is ended here. Returns as
 * vt_client_call. */
vt_status vt_ask_call(struct vt_ask *ask, const char *method,
                      struct vt_json_maker *params, uint32_t wait_ms,
                      struct vt_json **out);
/* Ends m. If status is VT_OK, its value becomes the result of vt_sources_ask.
 * Returns status or VT_E_NOMEM. */
vt_status vt_ask_finish(struct vt_ask *ask, struct vt_json_maker *m,
                        vt_status status);
/* params {chain: ...}, open for more. */
void vt_ask_params(const struct vt_ask *ask, struct vt_json_maker *m);

/*
 * Asks data nodes one after the other until fn says VT_OK. fn says what was
 * wrong in ask->err: VT_E_DENIED the node refuses, VT_E_IO it does not answer,
 * VT_E_STATE it is behind, all else: it does not tell the truth. Returns VT_OK;
 * else out has code and message, the node's own when all that could be asked
 * refuse.
 */
typedef vt_status (*vt_ask_fn)(struct vt_ask *ask, void *what);
vt_status vt_sources_ask(struct vt_light *light, vt_ask_fn fn, void *what,
                         struct vt_far_answer *out);
/* The same without this one (may be NULL), whose turn it stays. */
vt_status vt_sources_ask_other(struct vt_light *light,
                               const struct vt_source *than, vt_ask_fn fn,
                               void *what, struct vt_far_answer *out);
/* Another one has shown that what it answered before is not the truth. */
void vt_source_blame(struct vt_light *light, struct vt_source *source,
                     const char *why);
/* The same with each that is not resting; goes on after VT_OK. Returns how many
 * said so. */
size_t vt_sources_each(struct vt_light *light, vt_ask_fn fn, void *what);
/* Returns source_count for an unknown address. With the lock held. */
size_t vt_source_find(const struct vt_light *light, const char *address);
/* Nobody is left to ask, and of each why. */
void vt_sources_tell(struct vt_light *light, struct vt_far_answer *out);
/* An error of the caller's own. */
void vt_far_fail(struct vt_far_answer *out, int code, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));
/* Back to nothing said. */
void vt_far_forget(struct vt_far_answer *out);
/* m's value, ended, is the result. */
void vt_far_finish(struct vt_far_answer *out, struct vt_json_maker *m);

/* ---- access: policy.c ---------------------------------------------------- */

/* Sets the files with which source is called; args borrows them from light. */
void vt_light_credentials(struct vt_light *light,
                          const struct vt_source *source,
                          struct vt_client_args *args);
/* Implements policy of struct vt_far; ctx is the struct vt_light. */
vt_status vt_light_policy(void *ctx);

/* ---- more data nodes: learn.c -------------------------------------------- */

/* The network's authority, where its file is. Thread: main. */
vt_status vt_light_trust(struct vt_light *light, struct vt_err *err);
/* Once a minute, looks into the directory. */
void vt_light_learn(struct vt_light *light);

/* ---- headers: trail.c, heads.c ------------------------------------------- */

/* A header that is final, and what shows it. */
struct vt_head {
    uint64_t height, epoch, exec_height;
    int64_t time_ms;
    uint32_t tx_count;
    struct vt_hash id, state_root;
    uint64_t seen_ns; /* 0: in another run */
    size_t header_len, seal_len;
    uint8_t *bytes; /* header, seal */
};

/* block.get with these params, which are ended here, and is the block that
 * comes final? Returns VT_OK and *out without bytes, VT_E_CORRUPT, what the
 * call says. Header and seal are kept, and appended to the buffers (each may be
 * NULL). */
vt_status vt_ask_block(struct vt_ask *ask, struct vt_json_maker *params,
                       struct vt_head *out, struct vt_buf *header,
                       struct vt_buf *seal);
/* The same for a header without its seal, which is asked for if need be. */
vt_status vt_trail_prove(struct vt_ask *ask, struct vt_view header,
                         struct vt_head *out);
/* Makes all epochs up to this one known. */
vt_status vt_trail_reach(struct vt_ask *ask, uint64_t epoch);
/* chain.borders from what is kept. */
void vt_trail_borders(struct vt_light *light, uint64_t first, uint64_t count,
                      struct vt_json_maker *m);
/* What was kept in another run. Thread: main. */
vt_status vt_trail_open(struct vt_light *light, struct vt_err *err);
/* Writes the borders that the disk had refused. */
void vt_trail_retry(struct vt_light *light);
void vt_trail_close(struct vt_light *light);

/* All but seen_ns and bytes. */
void vt_head_fill(struct vt_head *out, const struct vt_header *header,
                  const struct vt_hash *id);
/* Takes over header and seal as copies. */
void vt_heads_add(struct vt_light *light, const struct vt_head *head,
                  struct vt_view header, struct vt_view seal);
/* By id (NULL: the newest). Returns 1 and a copy without bytes. */
int vt_heads_get(struct vt_light *light, const struct vt_hash *id,
                 struct vt_head *out);
/* A header's bytes by height, appended. Returns 1 when it is kept. */
int vt_heads_bytes(struct vt_light *light, uint64_t height,
                   struct vt_buf *header, struct vt_buf *seal);
/* Returns 1 and the id of the header that is kept for this height. */
int vt_heads_id_at(struct vt_light *light, uint64_t height,
                   struct vt_hash *out);
void vt_heads_forget(struct vt_light *light, uint64_t height);
/* What others have shown for longer than lag_ns: who is below is behind. */
uint64_t vt_heads_settled(struct vt_light *light);
void vt_heads_load(struct vt_light *light);
void vt_heads_save(struct vt_light *light);
void vt_heads_free(struct vt_light *light);

/* ---- other histories: forks.c -------------------------------------------- */

/* Compares a verified header with those that are kept. Returns VT_OK,
 * VT_E_CORRUPT after reporting a fork, or what a call says. */
vt_status vt_forks_check_header(struct vt_ask *ask, const struct vt_head *head,
                                const struct vt_hash *parent);
/* Asks the others for the newest block of a data node that is behind. Returns
 * VT_E_STATE, or VT_E_CORRUPT after reporting a fork. */
vt_status vt_forks_check_laggard(struct vt_ask *ask,
                                 const struct vt_head *head);
/* Withdraws a report about the data node. */
void vt_forks_note_agreement(const struct vt_ask *ask);
/* Returns 1, and marks the status as halted, if a fork has stopped the chain.
 */
int vt_forks_fill_status(const struct vt_light *light,
                         struct vt_chain_status *out);

/* ---- the chain ----------------------------------------------------------- */

struct vt_light {
    struct vt_light_args args;
    _Atomic int is_stopping;
    char dir[4096];
    struct vt_setup *setup;
    struct vt_proof_ground ground;
    struct vt_hash params;

    pthread_mutex_t follow_lock; /* of the three below */
    struct vt_follow *follow;
    FILE *borders;           /* what leads from epoch to epoch */
    struct vt_buf unwritten; /* bytes that belong at its end */

    pthread_mutex_t lock;   /* of all below */
    struct vt_trust *trust; /* NULL: no other data nodes are looked for */
    uint64_t learn_at_ns;
    struct vt_source sources[VT_PEERS_MAX];
    _Atomic size_t source_count; /* only grows: read without the lock, too */
    _Atomic size_t turn; /* who answered well is asked first the next time */
    struct vt_head heads[VT_HEADS_MAX]; /* by height, the newest last */
    size_t head_count, head_bytes;
    uint64_t saved_ns;
    struct {
        struct vt_hash id;
        struct vt_asset asset;
    } assets[VT_LIGHT_ASSETS_MAX];
    size_t asset_count;
};

/* Methods: ask_account.c, ask_tx.c, ask_history.c, ask_chain.c. */
typedef void vt_light_method(struct vt_light *light,
                             const struct vt_json *params,
                             struct vt_far_answer *out);
vt_light_method vt_light_account_get;
vt_light_method vt_light_balance_get;
vt_light_method vt_light_asset_get;
vt_light_method vt_light_tx_get;
vt_light_method vt_light_tx_list;
vt_light_method vt_light_tx_proof;
vt_light_method vt_light_tx_submit;
vt_light_method vt_light_block_get;
vt_light_method vt_light_borders;
struct vt_query;
void vt_light_look_up(struct vt_light *light, const struct vt_query *query,
                      const struct vt_json *params, struct vt_far_answer *out);
/* ask_tx.c: where the node that is asked proves the transaction of a row of
 * tx.list to be. After VT_OK finish with vt_tx_proven_fini. */
struct vt_tx_proven;
vt_status vt_light_prove_tx(struct vt_ask *ask, const struct vt_json *row,
                            struct vt_tx_proven *out);
/* ask_account.c: how many transactions an account has sent, proven. */
vt_status vt_light_nonce(struct vt_ask *ask, const char *address_text,
                         const struct vt_address *address, uint64_t *out);
/* ask_account.c: vt_address_has_signed, proven. It needs VT_RULES_ADDRESSES. */
vt_status vt_light_has_signed(struct vt_ask *ask,
                              const struct vt_address *address, bool *out);
/* Is a node whose newest block has this height behind the others? Returns
 * VT_OK, VT_E_STATE. */
vt_status vt_light_not_behind(struct vt_ask *ask, uint64_t height);

#endif
