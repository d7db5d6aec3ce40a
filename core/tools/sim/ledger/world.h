/* SPDX-License-Identifier: Apache-2.0
 *
 * world.h - the inside of a ledger simulation. Private to this folder.
 */
#ifndef VT_SIM_LEDGER_WORLD_H
#define VT_SIM_LEDGER_WORLD_H

#include "ledger/module.h"
#include "sim/cluster.h"
#include "sim/ledger/run.h"

#define LSIM_ACCOUNTS_MAX 32u
#define LSIM_VOTES_MAX (2 * VT_LSIM_STEPS_MAX)
#define LSIM_PENDING_MAX 64u
#define LSIM_TEXTS 8u
#define LSIM_SLOTS_MAX (2 * VT_SIM_NODES_MAX) /* nodes and their twins */
#define LSIM_NOTES_MAX (1u << 20)
/* What each user has at genesis, in smallest units. */
#define LSIM_TOKENS INT64_C(100000000)
#define LSIM_GAS INT64_C(1000000000000)
#define LSIM_BURN_RATE 100000u /* at genesis */

struct lsim_funds {
    int64_t total, held, may_spend;
    /* A digest of the holds that the list must have, in any order. */
    uint64_t listed;
};

struct lsim_account {
    struct vt_address address;
    char name[32];
    struct lsim_funds funds[VT_LSIM_ASSETS_MAX];
};

struct lsim_vote {
    uint64_t subject, payload; /* digests; subject 0 marks a free place */
    struct vt_address sender;
};

struct lsim_chain {
    struct vt_lsim_chain shown; /* first, so that the pointers convert */
    struct lsim_world *world;
    uint32_t index;
    struct vt_sim_args args;
    struct vt_sim_result result;
    struct sim_cluster cluster;
    uint8_t was_up[VT_SIM_NODES_MAX]; /* after the last event */
    /* A state must not outlive its node, so it is released while events run. */
    struct vt_state *state;
    struct vt_chain *reader; /* that has given the state */
    uint64_t state_height;
    struct vt_ledger_store store;
    void *data[VT_LEDGER_MODULES_MAX];
    /* Sets of what was final: ids, and senders with their request ids. */
    struct vt_map *final_ids, *final_requests;
    struct vt_map *credits; /* each address and asset that a posting has paid */
    uint64_t credited_height;
    struct vt_address node_accounts[VT_SIM_NODES_MAX];
    const struct vt_lsim_outcome *outcome; /* that is being predicted */
    struct lsim_account accounts[LSIM_ACCOUNTS_MAX];
    uint32_t account_count;
    struct lsim_vote votes[LSIM_VOTES_MAX];
    struct lsim_vote decisions[LSIM_VOTES_MAX]; /* the last on each subject */
};

/* A transaction that a client keeps submitting. */
struct lsim_pending {
    struct lsim_chain *chain; /* NULL marks a free place */
    struct vt_buf raw;
    struct vt_tx tx; /* borrows from `raw` */
    enum vt_lsim_actor signer;
    uint32_t code, refusal;
    uint64_t retry_ns, give_up_ns;
    uint64_t known_parent_height; /* as in struct vt_lsim_chain */
};

struct lsim_world {
    struct vt_lsim_scenario *scenario;
    const struct vt_lsim_args *args;
    struct vt_lsim_result *result;
    struct lsim_chain chains[VT_LSIM_CHAINS_MAX];
    uint32_t chain_count; /* that exist so far */
    struct vt_signature cheap_scheme;
    struct vt_main_chains *main_chains[LSIM_SLOTS_MAX]; /* of each node */
    uint64_t now_ns;
    vt_status failed;    /* the run is void */
    struct vt_buf notes; /* from one chain of a node to another */
    struct vt_buf transfer_notes;
    struct vt_rng note_rng; /* chooses those of them that are lost */
    struct lsim_pending pending[LSIM_PENDING_MAX];
    uint64_t request_count, submission_count;
    const struct vt_lsim_step *step; /* the current one */
    enum vt_lsim_twist twist;        /* until an offer has used it */
    char stranded[200];              /* the first claim of the last check */
    char texts[LSIM_TEXTS][400];
    uint32_t text_count;
};

/* Draws the steps of a seed. */
struct lsim_dealer {
    struct vt_rng rng;
    struct vt_lsim_selection enabled;
    struct vt_lsim_step last;
    /* The certain generators that have had no step yet. */
    struct vt_lsim_step opening[VT_LSIM_GENERATORS_MAX];
    uint32_t opening_count;
};

/* One NAME:TYPE of a generator. */
struct lsim_parameter {
    struct vt_view name, type;
};

extern const char *const vt_lsim_chain_names[VT_LSIM_CHAINS_MAX];
extern const char *const vt_lsim_actor_names[VT_LSIM_ACTORS];

static inline struct lsim_chain *vt_lsim_inside(struct vt_lsim_chain *c)
{
    return (struct lsim_chain *)(void *)c;
}

static inline int vt_lsim_is_over(const struct lsim_world *w)
{
    return w->failed != VT_OK || w->result->violation[0] != '\0';
}

/* setup.c */
vt_status vt_lsim_world_start(struct lsim_world *w, struct vt_err *err);
/* Creates the chains up to this index that do not exist yet, and waits for the
 * parts' first transactions. Returns false if the run is over. */
bool vt_lsim_add_chains(struct lsim_world *w, uint32_t last);
/* Checks the clusters for the last time, and frees them. */
void vt_lsim_world_end(struct lsim_world *w);

/* world.c */
/* The listener of a cluster. `ctx` is its chain. */
void vt_lsim_on_event(void *ctx, struct sim_node *node,
                      const struct vt_chain_event *event);
/* Ends the run if the cluster has failed or has found a violation. */
void vt_lsim_take_verdict(struct lsim_chain *c);
/* Waits until each chain can be read, and brings the model up to date. */
void vt_lsim_read_states(struct lsim_world *w);
/* Waits until the correct nodes of each chain are up, and have one state. */
void vt_lsim_await_nodes(struct lsim_world *w);
/* Lets a moment pass, and brings the model up to date. */
void vt_lsim_tick(struct lsim_world *w);
/* Whether clients can trust this node and it has all blocks that they know. */
int vt_lsim_is_current(const struct lsim_chain *c, const struct sim_node *node);
/* The height that the parent has on every node of this subchain. */
uint64_t vt_lsim_common_parent_height(const struct lsim_chain *c);
void vt_lsim_say(struct lsim_world *w, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));

/* clients.c */
void vt_lsim_clients_tick(struct lsim_world *w);
/* Returns NULL unless a client waits for this transaction. */
struct lsim_pending *vt_lsim_pending_of(struct lsim_chain *c,
                                        const struct vt_tx *tx);
/* Returns NULL for a kind that this build lacks. */
struct vt_lsim_count *vt_lsim_count_of(struct lsim_world *w, uint16_t kind);

/* model.c */
void vt_lsim_model_start(struct lsim_chain *c);
/* Feeds the model with the reader's blocks up to this height. */
void vt_lsim_model_follow(struct lsim_chain *c, uint64_t height);
/* Returns NULL if the model lacks the account or the asset. */
struct lsim_funds *vt_lsim_funds_of(struct vt_lsim_chain *c,
                                    const struct vt_address *owner,
                                    const struct vt_hash *id);
/* Compares the model with every chain's state, and sets w->stranded. */
void vt_lsim_model_check(struct lsim_world *w);

/* addresses.c */
void vt_lsim_note_credits(struct lsim_chain *c, struct vt_view postings);
/* Requires a key or an exit for every balance. */
void vt_lsim_check_balances(struct lsim_chain *c);

/* holds.c */
/* Compares each account's list of holds with what the parts have reported. */
void vt_lsim_check_holds(struct lsim_chain *c);

/* steps.c */
int vt_lsim_parameter_at(const struct vt_lsim_generator *generator,
                         uint32_t index, struct lsim_parameter *out);
/* Cuts the next piece off a list. Returns 0 at its end. */
int vt_lsim_take(struct vt_view *list, char separator, struct vt_view *out);

/* generate.c */
/* Also sets the scenario's numbers of subchains. */
void vt_lsim_dealer_init(struct lsim_dealer *d, struct vt_lsim_scenario *s,
                         const struct vt_lsim_selection *selection);
/* Returns 0 if no generator fits any chain. */
int vt_lsim_deal(struct lsim_dealer *d, struct lsim_world *w,
                 struct vt_lsim_step *out);

#endif
