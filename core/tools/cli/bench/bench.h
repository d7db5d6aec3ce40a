/* SPDX-License-Identifier: Apache-2.0
 *
 * bench.h - load on a development network and what it costs: transactions are
 * signed beforehand, offered to all nodes, and followed until every node has
 * said that they are final.
 *
 *   fund -> sign -> run (submitters, watchers) -> measure
 */
#ifndef VT_CLI_BENCH_BENCH_H
#define VT_CLI_BENCH_BENCH_H

#include "cli/dev/devnet.h"
#include "cli/progress.h"

#include <pthread.h>
#include <stdatomic.h>

/* The default number of senders, and the most that one key funds. */
#define VT_BENCH_SENDERS 256u
/* Per second, signed when no rate is given. */
#define VT_BENCH_RATE_MAX 20000u
#define VT_BENCH_SIG_LEN 64u
/* The room in `bytes` for each transaction. */
#define VT_BENCH_TX_BYTES 512u

/* One transaction on its way. */
struct vt_bench_tx {
    struct vt_hash id;
    const uint8_t *raw;
    uint32_t len;
    uint32_t sender;
    uint32_t nonce; /* of the mixed workload */
    uint32_t seen;  /* nodes that said final */
    _Atomic uint64_t sent_ns;
    uint64_t final_ns; /* the last node said so */
};

struct vt_bench_account {
    uint8_t sk[64], pk[64];
    struct vt_address address;
    uint32_t next_nonce; /* of the mixed workload */
    int has_final;
};

struct vt_bench {
    struct vt_devnet *net;
    const char *chain;
    uint32_t seconds, rate, window;
    uint64_t spacing_ns; /* if set, from one offer to the next, not `rate` */
    /* Between the nodes, and the median latency of a payment that is alone. */
    uint64_t delay_ns;
    double single_ms;
    int is_binary;     /* POST /submit in place of tx.submit */
    int is_own_enough; /* final at the node that took it, not at all */
    uint32_t clients;  /* nodes that clients use, the first ones */
    const char *stem;  /* of the transfers' scheme */
    const struct vt_signature *scheme; /* of the transfers */
    struct vt_hash chain_id;
    /* With a gas limit, the transfers are calls to this token. */
    uint64_t gas_limit;
    struct vt_address contract;
    uint32_t accounts; /* 0 until the senders are made means the default */
    struct vt_bench_account *senders;
    /* If set, transfer i pays `grant` to payees[i]. */
    const struct vt_bench_account *payees;
    struct vt_amount grant;
    /* If set, it chooses senders and kinds. Else the senders take turns. */
    struct vt_bench_mix *mix;
    struct vt_bench_tx *txs;
    size_t count;
    /* If set, the load has no end: transfer i is signed when its turn comes,
     * and takes the place i % count once the one before it there is final. */
    struct vt_bench_signer *signer;
    /* Offers keep to `rate`, refused ones included, and there is no window. */
    int is_open_loop;
    /* May be NULL. The thread that runs the load calls it 20 times a second. */
    void (*on_tick)(const struct vt_bench *bench, void *ctx);
    void *tick_ctx;
    uint8_t *bytes;
    struct vt_map *by_id;
    _Atomic uint64_t sent, done, refused;
    _Atomic uint32_t senders_used;
    _Atomic uint64_t offers;   /* A transaction counts each time. */
    char refusal[200];         /* the code and the text of the first one */
    _Atomic uint64_t lost;     /* refused for good, counted as done */
    uint64_t start_ns, end_ns; /* offering */
    /* Where a further run continues: `sent`, and each client's next index. */
    uint64_t sent_before;
    size_t resume_at[VT_DEVNET_NODES_MAX];
    uint64_t last_final_ns;
    _Atomic int stop;      /* submitters */
    _Atomic int finish;    /* watchers */
    pthread_mutex_t lock;  /* by_id, seen, final_ns, last_final_ns */
    struct vt_err failure; /* of a thread; code VT_OK = none */
};

/* What the nodes spent between two looks. */
struct vt_bench_cost {
    uint64_t cpu_ns[VT_DEVNET_NODES_MAX]; /* user and system, whole process */
    uint64_t stage_ns[6];                 /* all nodes, by enum vt_stage */
    uint64_t rss_kib[VT_DEVNET_NODES_MAX];
    uint64_t monitor_ns; /* all nodes; a part of cpu_ns */
    uint64_t wire_bytes; /* all nodes, sent on links, before encryption */
    uint32_t precompiled_nodes; /* that have run a contract as native code */
    uint32_t children;          /* processes of the nodes, such as compilers */
};

/* The node that is offered transaction `index`. */
static inline uint32_t vt_bench_node_of(const struct vt_bench *bench,
                                        size_t index)
{
    return (uint32_t)(index % bench->accounts % bench->clients);
}

/* bench_load.c */
vt_status vt_bench_fund(struct vt_bench *bench, const char *key_path,
                        struct vt_registry *registry, struct vt_err *err);
vt_status vt_bench_make_senders(struct vt_bench *bench, struct vt_err *err);
/* Signs `count` transfers, or if that is 0, enough for the rate and the time.
 * With a signer, it only makes their places. */
vt_status vt_bench_sign(struct vt_bench *bench, struct vt_progress *progress,
                        struct vt_err *err);
/* Makes transfer i in its place, without entering it in `by_id`. */
vt_status vt_bench_sign_one(struct vt_bench *bench, size_t i);
void vt_bench_free(struct vt_bench *bench);
/* bench_signer.c, for Schnorr keys only. `new` sets bench->signer, which
 * vt_bench_free frees. Any thread may sign, here for transfer `index`. */
vt_status vt_bench_signer_new(struct vt_bench *bench, struct vt_err *err);
void vt_bench_signer_sign(const struct vt_bench *bench, size_t index,
                          const struct vt_hash *digest,
                          uint8_t out[VT_BENCH_SIG_LEN]);
/* bench_overload.c: runs and reports a load with a signer. Returns an exit
 * code. */
int vt_bench_overload(struct vt_cli *cli, struct vt_bench *bench);
/* bench_run.c: offers for `seconds`, or until SIGINT or SIGTERM, then waits for
 * the rest to become final. Without a rate, it goes on until each sender has
 * had a turn. Another run continues with the next transactions.
 */
vt_status vt_bench_run(struct vt_bench *bench, uint32_t seconds,
                       struct vt_progress *progress, struct vt_err *err);
/* bench_flood.c: subchains beside the measured one are called neighbour1,
 * neighbour2...; the first can be flooded with the same kind of transfers.
 * new funds and signs, start returns at once, end waits until it is over. */
#define VT_BENCH_NEIGHBOUR "neighbour"
struct vt_bench_flood {
    struct vt_bench bench;
    pthread_t thread;
    vt_status status;
    struct vt_err err;
    int started;
};
vt_status vt_bench_flood_new(const struct vt_bench *measured,
                             const char *key_path, struct vt_registry *registry,
                             struct vt_bench_flood **out, struct vt_err *err);
vt_status vt_bench_flood_start(struct vt_bench_flood *f, struct vt_err *err);
vt_status vt_bench_flood_end(struct vt_bench_flood *f, double *out_tps,
                             struct vt_err *err);
void vt_bench_flood_free(struct vt_bench_flood *f); /* NULL is fine */
/* bench_delay.c: makes the nodes, which have not started yet, reach each other
 * with this one-way delay until `free`. *out is freed in any case. */
struct vt_bench_relay;
vt_status vt_bench_relay_new(const struct vt_devnet *net, uint64_t delay_ns,
                             struct vt_bench_relay **out, struct vt_err *err);
void vt_bench_relay_free(struct vt_bench_relay *relay); /* NULL is fine */
/* bench_mixed.c, for at least VT_BENCH_SENDERS funded senders and a deployed
 * token. `new` issues the asset and sets bench->mix, which vt_bench_free frees.
 * vt_bench_sign calls `plan`, and then `sign` from any thread. `check` fails
 * unless all that was offered has succeeded. `report` prints if m is NULL. */
vt_status vt_bench_mix_new(struct vt_bench *bench, struct vt_err *err);
void vt_bench_mix_plan(struct vt_bench *bench);
vt_status vt_bench_mix_sign(struct vt_bench *bench, size_t i);
vt_status vt_bench_mix_check(struct vt_bench *bench, struct vt_err *err);
void vt_bench_mix_report(const struct vt_bench_mix *mix,
                         struct vt_json_maker *m);
/* bench_token.c. `new` builds the token of --language and sets --mode before
 * the nodes start; it returns 0 or an exit code, and *out is freed in any case.
 * `deploy` funds the senders, and sets bench->contract and bench->gas_limit.
 * `check` looks at some receipts after the run, and averages their gas. */
struct vt_bench_token;
int vt_bench_token_new(struct vt_cli *cli, const struct vt_bench *bench,
                       struct vt_bench_token **out);
vt_status vt_bench_token_deploy(struct vt_cli *cli,
                                struct vt_bench_token *token,
                                struct vt_bench *bench, struct vt_err *err);
vt_status vt_bench_token_transfer(const struct vt_bench *bench,
                                  const struct vt_address *to, uint64_t amount,
                                  struct vt_buf *payload);
vt_status vt_bench_token_check(struct vt_bench_token *token,
                               const struct vt_bench *bench, uint64_t *gas_used,
                               struct vt_err *err);
void vt_bench_token_free(struct vt_bench_token *token); /* NULL is fine */
/* bench_cost.c */
vt_status vt_bench_cost_read(const struct vt_bench *bench,
                             struct vt_bench_cost *out, struct vt_err *err);
/* The most memory that a node has now, without the files that it maps. */
uint64_t vt_bench_memory_kib(const struct vt_bench *bench);
/* Processor nanoseconds of one bare verification of these signatures, by the
 * plugin alone, on this thread. */
uint64_t vt_bench_bare_ns(const struct vt_bench *bench);
/* The same for libsecp256k1, with a key that the plugin has parsed before. It
 * is 0 unless the transfers have Schnorr signatures. */
uint64_t vt_bench_library_ns(const struct vt_bench *bench);

#endif
