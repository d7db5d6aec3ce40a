/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc.h - what the methods evm.* share. They take and return values in the form
 * of Ethereum's JSON-RPC, so that the service `ethrpc` can pass them on.
 *
 *   loop: parse -> chain's thread: prepare -> pool: work ... work -> loop
 *
 * A job belongs to one thread at a time, and keeps its first failure. Arguments
 * are borrowed. Thread: the job's, unless said otherwise.
 */
#ifndef VT_MODULES_EVM_RPC_RPC_H
#define VT_MODULES_EVM_RPC_RPC_H

#include "api/archived.h"
#include "api/methods.h"
#include "base/bytes.h"
#include "modules/evm/private.h"

#define VT_EVM_RESPONSE_MAX (7u << 20) /* bytes of a result */
#define VT_EVM_PAST_STATES 128u        /* kept besides the newest */
#define VT_EVM_CACHED_BLOCKS 16u
#define VT_EVM_SUMMARIES (1u << 17)
#define VT_EVM_BLOOM_LEN 256u
#define VT_EVM_STEP_NS 20000000u /* after which long work yields its turn */

#define VT_EVM_NO_FUNDS_TEXT "insufficient funds for gas * price + value"

/* The gas of Ethereum that covers so much of the chain's. */
static inline uint64_t vt_evm_gas_of(uint64_t gas)
{
    return gas / VT_ETHEREUM_GAS_FACTOR + (gas % VT_ETHEREUM_GAS_FACTOR != 0);
}

/* ---- history.c: final blocks as Ethereum sees them ----------------------- */

struct vt_evm_entry {
    uint64_t gas_used, gas_before;
    size_t log_offset; /* in the block's `logs` */
    uint32_t log_index;
    int has_succeeded;
};

/* It never changes, so threads may share it. */
struct vt_evm_final {
    _Atomic uint32_t references;
    struct vt_block *block;
    const struct vt_rules *rules;
    uint8_t random[32], bloom[VT_EVM_BLOOM_LEN];
    int has_all_logs;   /* The node has its postings and its timers' results. */
    struct vt_buf logs; /* encoded run_events */
    /* Logs that no transaction has made belong to an additional one at the end,
     * the system transaction. One more entry has the totals. */
    uint32_t count;
    struct vt_evm_entry entries[];
};

/* ---- follower.c: what the API keeps for each chain ----------------------- */

/* A state, and the block that a call on it sees. */
struct vt_evm_moment {
    struct vt_state *state; /* NULL: there is none */
    const struct vt_rules *rules;
    struct vt_exec_block context;
    struct vt_hash id;
};

/* Thread: the chain's, but any for `summaries`. */
struct vt_evm_follower {
    struct vt_evm_moment moments[VT_EVM_PAST_STATES + 1]; /* by height */
    struct vt_evm_final *cache[VT_EVM_CACHED_BLOCKS];     /* the same */
    uint64_t stored_height; /* up to here, any thread can read receipts */
    struct vt_list queue;   /* of jobs; only the first may be running */
    uint32_t queue_length;
    int is_running;
    _Atomic uint64_t summaries[VT_EVM_SUMMARIES]; /* see logs.c */
};

/* ---- job.c --------------------------------------------------------------- */

/* A parameter that names a block. Zeros mean the latest. */
struct vt_evm_tag {
    enum { VT_EVM_LATEST, VT_EVM_PENDING, VT_EVM_NUMBER, VT_EVM_HASH } kind;
    uint64_t number;
    struct vt_hash hash;
};

/* The first member of a method's own struct. */
struct vt_evm_job {
    struct vt_hop hop;
    /* On the chain's thread. It may answer at once, and clear `work`. */
    void (*prepare)(struct vt_evm_job *job);
    /* Takes a step, and returns 1 after the last. Other jobs run in between. */
    int (*work)(struct vt_evm_job *job);
    void (*release)(struct vt_evm_job *job); /* may be NULL */
    int is_short; /* The work is not worth a change of thread. */
    struct vt_evm_tag tag;
    struct vt_buf out;

    /* Set for `prepare`. */
    struct vt_evm_follower *follower;
    uint64_t tip;
    /* Set for `work`, after vt_evm_want_state(). */
    struct vt_evm_moment moment;

    /* The rest is private to job.c, follower.c and history.c. */
    struct vt_list list;
    struct vt_job step;
    struct vt_archive_job archive;
    uint64_t deadline_ns;
    int needs_archive, is_done;
    struct vt_buf held; /* pointers to struct vt_evm_final */
    struct vt_evm_final *passing;
    enum vt_rpc_code code; /* 0 unless it has failed */
    int has_reverted;      /* `out` is the revert data */
    char message[VT_API_MESSAGE_MAX];
};

/* Sends a copy of the job, or its failure, and ends the call. Thread: loop. */
void vt_evm_start(struct vt_call *call, const struct vt_args *args,
                  struct vt_evm_job *job, size_t size);
void vt_evm_fail(struct vt_evm_job *job, enum vt_rpc_code code, const char *fmt,
                 ...) __attribute__((format(printf, 3, 4)));
/* Returns 1 if the job has failed, with this status or earlier. */
int vt_evm_fail_on(struct vt_evm_job *job, vt_status status);
void vt_evm_fail_reverted(struct vt_evm_job *job, struct vt_view output);
void vt_evm_answer_null(struct vt_evm_job *job);
/* Runs the next job, unless one is running. Thread: the chain's. */
void vt_evm_resume(struct vt_evm_follower *follower);
/* Fails the waiting jobs. Thread: loop, after the chain's has ended. */
void vt_evm_abandon(struct vt_evm_follower *follower);

/* These are for `prepare`. The first returns 0 if there is no such block. */
int vt_evm_resolve(struct vt_evm_job *job, const struct vt_evm_tag *tag,
                   uint64_t *height);
void vt_evm_want_state(struct vt_evm_job *job, uint64_t height);
/* The same for job->tag. */
void vt_evm_want_tagged_state(struct vt_evm_job *job);
/* Makes these final blocks readable by vt_evm_final_at(). Returns 1 if they are
 * all in memory. */
int vt_evm_want_blocks(struct vt_evm_job *job, uint64_t first, uint64_t last);

/* Returns a block that lasts until the next call, or NULL after a failure. */
const struct vt_evm_final *vt_evm_final_at(struct vt_evm_job *job,
                                           uint64_t height);
/* Returns 0 after it has failed the job. */
int vt_evm_require_logs(struct vt_evm_job *job,
                        const struct vt_evm_final *final);
/* The encoded logs of the transactions from `first` up to `end`. */
struct vt_view vt_evm_logs_of(const struct vt_evm_final *final, uint32_t first,
                              uint32_t end);
void vt_evm_bloom(struct vt_view logs, uint8_t out[VT_EVM_BLOOM_LEN]);
/* Thread: the chain's. */
void vt_evm_cache_blocks(struct vt_evm_job *job);
void vt_evm_release_blocks(struct vt_evm_job *job);
void vt_evm_final_unref(struct vt_evm_final *final); /* NULL is fine */
/* Fills job->moment on a thread of the archive. Returns as the archive did. */
vt_status vt_evm_rebuild_state(struct vt_evm_job *job,
                               struct vt_archive *archive);

/* ---- values.c: Ethereum's JSON ------------------------------------------- */

/* These return 0 and leave `out` alone if the value is absent or null, or after
 * they have failed the job. Words are big-endian. */
int vt_evm_parse_word(struct vt_evm_job *job, const struct vt_json *value,
                      const char *name, uint8_t out[32]);
int vt_evm_parse_u64(struct vt_evm_job *job, const struct vt_json *value,
                     const char *name, uint64_t *out);
int vt_evm_parse_fixed(struct vt_evm_job *job, const struct vt_json *value,
                       const char *name, uint8_t *out, size_t len);
int vt_evm_parse_bytes(struct vt_evm_job *job, const struct vt_json *value,
                       const char *name, struct vt_buf *out);
int vt_evm_parse_tag(struct vt_evm_job *job, const struct vt_json *value,
                     const char *name, struct vt_evm_tag *out);
void vt_evm_fail_param(struct vt_evm_job *job, const char *name,
                       const char *wanted);

/* Results are printed at once, which costs far less than a tree of values and
 * allows any depth. `key` is NULL outside of objects. */
void vt_evm_put_raw(struct vt_buf *out, const char *key, const char *json);
void vt_evm_put_end(struct vt_buf *out, char bracket);
void vt_evm_put_u64(struct vt_buf *out, const char *key, uint64_t number);
void vt_evm_put_amount(struct vt_buf *out, const char *key,
                       struct vt_amount amount);
void vt_evm_put_word(struct vt_buf *out, const char *key,
                     const uint8_t word[32]);
void vt_evm_put_data(struct vt_buf *out, const char *key, const uint8_t *bytes,
                     size_t len);
/* Control characters and invalid UTF-8 are replaced. */
void vt_evm_put_text(struct vt_buf *out, const char *key, struct vt_view text);
/* The text of Solidity's Error(string), or an empty view. */
struct vt_view vt_evm_revert_reason(struct vt_view output);

/* ---- show.c -------------------------------------------------------------- */

/* Any transaction in the form of an Ethereum transaction. */
struct vt_evm_shown_tx {
    struct vt_eth_tx fields; /* borrows from the transaction */
    struct vt_hash hash;
    uint8_t from[VT_ETH_ADDRESS_LEN];
    int is_ethereum;
};

void vt_evm_translate(const struct vt_rules *rules, const struct vt_tx *tx,
                      struct vt_evm_shown_tx *out);
void vt_evm_tx_at(const struct vt_evm_final *final, uint32_t index,
                  struct vt_evm_shown_tx *out);
/* Turns a block's id into the hash of its system transaction, and back. */
struct vt_hash vt_evm_system_hash(const struct vt_hash *id);
struct vt_hash vt_evm_hash_at(const struct vt_evm_final *final, uint32_t index);

void vt_evm_put_block(struct vt_buf *out, const struct vt_evm_final *final,
                      int is_full);
/* `final` is NULL for a pending transaction. */
void vt_evm_put_tx(struct vt_buf *out, const struct vt_evm_shown_tx *tx,
                   const struct vt_evm_final *final, uint32_t index);
void vt_evm_put_receipt(struct vt_buf *out, const struct vt_evm_final *final,
                        uint32_t index);
void vt_evm_put_log(struct vt_buf *out, const struct vt_evm_final *final,
                    uint32_t index, uint32_t log_index,
                    const struct vt_run_event *log);
/* Adds `address`, `topics` and `data` to the open object. */
void vt_evm_put_log_fields(struct vt_buf *out, const uint8_t address[20],
                           struct vt_view topics, struct vt_view data);

/* ---- overrides.c: changes to the state for one call ---------------------- */

struct vt_evm_overrides {
    struct vt_buf accounts, slots, code;
    struct vt_buf hidden; /* the addresses that have `state` */
};

/* `json` may be absent. Release *out even after a failure. */
void vt_evm_parse_overrides(struct vt_evm_job *job, const struct vt_json *json,
                            struct vt_evm_overrides *out);
/* The context borrows from `overrides`. Returns 0 if the job has failed. */
int vt_evm_apply_overrides(struct vt_evm_job *job, struct vt_exec *x,
                           const struct vt_evm_overrides *overrides);
void vt_evm_release_overrides(struct vt_evm_overrides *overrides);

/* ---- blocks.c and call.c ------------------------------------------------- */

/* For `prepare`: returns 0 unless the transaction is final. */
int vt_evm_locate(struct vt_evm_job *job, const struct vt_hash *hash,
                  uint64_t *height, uint32_t *index);

/* A job with the parameters `message` and `at`. */
struct vt_evm_call_job {
    struct vt_evm_job job;
    struct vt_evm_query query;
    struct vt_evm_overrides overrides;
    struct vt_buf input, access_list, authorizations, output;
};

void vt_evm_parse_call(struct vt_evm_call_job *c, const struct vt_args *args,
                       const struct vt_json *overrides);
/* Runs the query once. `tracer` may be NULL. Returns 0 if the job has failed.
 */
int vt_evm_run_call(struct vt_evm_call_job *c, struct vt_evm_tracer *tracer);
void vt_evm_release_call(struct vt_evm_job *job);
/* Why a frame has failed, in the words that Ethereum's clients know. */
struct vt_view vt_evm_failure_text(uint32_t outcome, struct vt_view output);

#endif
