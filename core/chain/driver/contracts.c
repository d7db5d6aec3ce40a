/* SPDX-License-Identifier: Apache-2.0
 *
 * contracts.c - what contracts say, without a transaction: they run on a
 * worker, on the newest state, and change nothing.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "chain/driver/driver.h"
#include "chain/stored.h"
#include "ledger/module.h"
#include "modules/accounts/accounts.h"
#include "modules/contracts/contracts.h"

#define HEAD_MAX 44u /* bytes of the numbers in an answer; see chain.h */

struct question {
    struct vt_list list; /* in chain->questions; the first one runs */
    struct vt_job job;
    struct vt_chain *chain;
    struct vt_contract_question about;
    uint8_t *input;
    struct vt_state *state;
    struct vt_buf result;
    vt_status status;
    vt_answer_fn done;
    void *ctx;
};

static int is_simulation(const struct question *q)
{
    return q->about.kind != 0;
}

static void question_free(struct question *q)
{
    vt_list_remove(&q->list);
    vt_state_unref(q->state);
    vt_buf_fini(&q->result);
    vt_free(q->input);
    vt_free(q);
}

static void answer(struct question *q)
{
    q->done(q->ctx, q->status,
            q->status == VT_OK ? vt_buf_view(&q->result) : vt_view_of(NULL, 0));
    question_free(q);
}

/* The fee is that of the trial's gas limit, so its postings would mislead. */
static int take_posting(struct vt_view *list, struct vt_posting *out)
{
    while (vt_posting_take(list, out)) {
        if (out->cause.reason != VT_REASON_FEE &&
            out->from.kind != VT_PARTY_FEES) {
            return 1;
        }
    }
    return 0;
}

/* The assets go along, because the trial may have registered them. */
static void put_postings(struct vt_exec *x, struct vt_buf *out)
{
    struct vt_view list = vt_exec_postings(x);
    struct vt_posting posting;
    uint32_t count = 0;

    while (take_posting(&list, &posting)) {
        count++;
    }
    (void)vt_buf_put_u32(out, count);
    list = vt_exec_postings(x);
    for (count = 0;
         count < VT_TRIAL_POSTINGS_MAX && take_posting(&list, &posting);
         count++) {
        struct vt_asset asset = {0};

        (void)vt_bank_asset(x, &posting.asset, &asset);
        (void)vt_buf_put(out, &asset, sizeof asset);
        vt_posting_put(out, &posting);
    }
}

/* The caller is lent the fee, because a fee for the highest gas limit may be
 * more than it owns. */
static vt_status execute(struct question *q, struct vt_exec *x)
{
    const uint64_t block_gas = vt_rules_block_gas(x->rules);
    struct vt_trace trace = {.steps = VT_BUF_INIT(0)};
    struct vt_tx tx = {.version = VT_TX_VERSION,
                       .chain_id = q->about.chain_id,
                       .scheme = VT_SCHEME_SCHNORR,
                       .sender = q->about.caller,
                       .kind = q->about.kind,
                       .gas_limit = q->about.gas,
                       .payload = q->about.input};
    struct vt_account sender = {0};
    struct vt_account_keys keys;
    uint32_t code = VT_TX_DONE;
    uint64_t estimate;
    vt_status status = vt_account_get(q->state, &tx.sender, &sender);

    /* The trial is signed by whichever key owns the account now. */
    vt_keys_of(x->store, &tx.sender, &keys);
    tx.signer = keys.key;
    tx.nonce = sender.nonce;
    tx.fee = vt_tx_fee_min(x->rules, &tx);
    (void)vt_bank_credit(x, &tx.sender, &vt_asset_gas, tx.fee, VT_CAUSE(FEE));
    vt_exec_trace(x, &trace);
    if (status == VT_OK) {
        status = vt_exec_tx(x, &tx, &code);
    }
    vt_exec_trace(x, NULL);
    estimate = vt_trace_estimate(&trace, x->receipt.gas_used);
    (void)vt_buf_put_u32(&q->result, code);
    (void)vt_buf_put_u64(&q->result, x->receipt.gas_used);
    (void)vt_buf_put_u64(&q->result,
                         estimate < block_gas ? estimate : block_gas);
    (void)vt_buf_put_u32(&q->result, (uint32_t)x->result.len);
    (void)vt_buf_put(&q->result, x->result.data, x->result.len);
    put_postings(x, &q->result);
    vt_buf_fini(&trace.steps);
    /* If a module is missing, the code names it. */
    return status != VT_OK && x->missing == NULL ? status : q->result.failed;
}

static vt_status simulate(struct question *q, const struct vt_rules *rules)
{
    const struct vt_exec_block block = {
        .chain_id = q->about.chain_id,
        .height = q->about.height,
        .time_ms = q->about.time_ms,
        .parent_time_ms = q->about.time_ms,
        .now = q->chain->epochs.current->electorate,
        .seed = q->about.seed};
    struct vt_exec *x = NULL;
    vt_status status = vt_exec_new(rules, q->state, &block, &x);

    if (status == VT_OK) {
        status = execute(q, x);
    }
    vt_exec_free(x);
    return status;
}

static void run(struct vt_job *job)
{
    struct question *q = VT_CONTAINER(job, struct question, job);
    const struct vt_rules *rules = vt_epochs_rules(&q->chain->epochs);

    q->status = is_simulation(q)
                    ? simulate(q, rules)
                    : vt_contract_ask(rules, q->state, &q->about, &q->result);
}

/* Blocks go first: whoever waits for all jobs to end is not kept waiting. */
static int may_run(const struct vt_chain *chain)
{
    return !chain->ctx.is_suspended && !chain->ctx.is_stopping;
}

vt_status vt_stored_run(struct vt_chain *chain, struct vt_job *job,
                        void (*fn)(struct vt_job *job),
                        void (*finish)(struct vt_job *job))
{
    return may_run(chain) ? vt_ctx_run(&chain->ctx, VT_LANE_POOL, job,
                                       VT_STAGE_EXECUTE, fn, finish)
                          : VT_E_STATE;
}

static void next(struct vt_chain *chain);

static void done(struct vt_job *job)
{
    struct question *q = VT_CONTAINER(job, struct question, job);
    struct vt_chain *chain = q->chain;

    answer(q);
    next(chain);
}

static vt_status start(struct question *q)
{
    struct vt_chain *chain = q->chain;
    struct vt_world *world = chain->ctx.args.world;
    const int64_t now_ms = world->ops->wall_ms(world);
    const int64_t last_ms = chain->ctx.tip.time_ms;

    q->about.chain_id = chain->ctx.chain_id;
    q->about.height = chain->ctx.tip.height + (uint64_t)is_simulation(q);
    q->about.seed = chain->ctx.args.seed;
    /* The last block of an idle chain may be old. */
    q->about.time_ms = now_ms > last_ms ? now_ms : last_ms;
    (void)vt_buf_put_u64(&q->result, chain->ctx.tip.height);
    (void)vt_buf_put_u64(&q->result, (uint64_t)q->about.time_ms);
    q->state = vt_state_ref(chain->ctx.tip.state);
    return vt_stored_run(chain, &q->job, run, done);
}

static void next(struct vt_chain *chain)
{
    while (!vt_list_empty(&chain->questions)) {
        struct question *q =
            VT_CONTAINER(chain->questions.next, struct question, list);

        q->status = start(q);
        if (q->status == VT_OK) {
            return;
        }
        answer(q);
    }
}

vt_status vt_chain_ask(struct vt_chain *chain,
                       const struct vt_contract_question *question,
                       vt_answer_fn tell, void *ctx)
{
    struct question *q = vt_alloc(sizeof *q);
    vt_status status = VT_OK;

    if (q == NULL) {
        return VT_E_LIMIT;
    }
    vt_list_init(&q->list);
    vt_buf_init(&q->result,
                VT_RUN_RESULT_MAX + HEAD_MAX + VT_TRIAL_POSTINGS_BYTES);
    q->chain = chain;
    q->about = *question;
    q->input = vt_memdup(question->input.ptr, question->input.len);
    q->about.input = vt_view_of(q->input, question->input.len);
    q->done = tell;
    q->ctx = ctx;
    if (q->input == NULL) {
        status = VT_E_LIMIT;
    } else if (vt_list_empty(&chain->questions)) {
        status = start(q);
    }
    if (status != VT_OK) {
        question_free(q);
        return status;
    }
    vt_list_append(&chain->questions, &q->list);
    return VT_OK;
}

vt_status vt_chain_run_result(struct vt_chain *chain, const struct vt_hash *id,
                              struct vt_buf *out)
{
    struct vt_tx_status where;

    return vt_behind_find_tx(chain->disk.behind, id, &where, out);
}
