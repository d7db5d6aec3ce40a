/* SPDX-License-Identifier: Apache-2.0
 *
 * lookahead.c - runs the effects of the next calls at once, each on a fork of
 * the block's store. Such a group is a wave. The block then goes on in order,
 * and adopts each result whose reads are still current.
 */
#include "ledger/lookahead.h"

#include "base/alloc.h"
#include "ledger/internal.h"

/* Costs and gains are estimated in gas, so that no clock is read. */
#define CALL_COST 20000u /* of a fork, and of handing it to a thread */
#define ENTRY_COST 4000u /* of checking one entry */
#define GAIN_PER_LOSS 4u /* what a wave must adopt to have paid */
#define GAS_LIMIT_MIN 200000u
#define LOSS_MAX (UINT64_C(1) << 40)
/* Each wave that pays doubles the next, from 2 to 16 calls for each thread.
 * Each that does not doubles the pause, from 4 to 128 times its loss. */
#define STREAK_MAX 3
#define STREAK_MIN (-6)

struct call {
    const struct vt_tx *tx;
    struct vt_exec context;
    struct vt_ledger_store store;
    uint32_t code;
    int is_adopted;
};

struct wave {
    /* The fees of the calls are paid here in advance, so that a call that reads
     * its sender's account is likely to find what it will find in its turn. */
    struct vt_ledger_store prepaid;
    size_t count, next;
    struct call calls[];
};

struct vt_lookahead {
    struct vt_exec *x;
    struct vt_speculator *speculator;
    const struct vt_tx *unseen, *end; /* what no wave has considered yet */
    uint64_t gas_left;                /* of the block */
    struct wave *wave;                /* NULL between waves */
};

struct vt_lookahead *vt_lookahead_new(struct vt_exec *x,
                                      struct vt_speculator *speculator,
                                      const struct vt_tx *txs, size_t count)
{
    struct vt_lookahead *l = vt_alloc(sizeof *l);

    if (l != NULL) {
        *l = (struct vt_lookahead){.x = x,
                                   .speculator = speculator,
                                   .unseen = txs,
                                   .end = txs + count,
                                   .gas_left = x->rules->block_gas};
    }
    return l;
}

/* ---- whether it pays ----------------------------------------------------- */

static int may_be_heavy(const struct vt_speculator *s, const struct vt_tx *tx)
{
    return (tx->gas_limit >= GAS_LIMIT_MIN || s->is_eager) &&
           vt_tx_has_flag(tx, VT_KIND_METERED);
}

static int is_paused(const struct vt_speculator *s)
{
    return !s->is_eager && s->pause_gas > 0;
}

/* Blocks that run at once may overwrite each other's verdicts, harmlessly. */
static void judge(struct vt_speculator *s, uint64_t gain, uint64_t loss)
{
    int streak = s->streak;

    if (gain / GAIN_PER_LOSS >= loss) {
        s->streak = streak < 0 ? 0 : streak + (streak < STREAK_MAX);
        return;
    }
    streak = streak > 0 ? -1 : streak - (streak > STREAK_MIN);
    s->streak = streak;
    s->pause_gas =
        (int64_t)((loss < LOSS_MAX ? loss : LOSS_MAX) << (1 - streak));
}

/* ---- a wave -------------------------------------------------------------- */

static void add_call(struct wave *wave, const struct vt_exec *from,
                     const struct vt_tx *tx)
{
    struct call *call = &wave->calls[wave->count++];

    call->tx = tx;
    call->context = (struct vt_exec){.rules = from->rules,
                                     .block = from->block,
                                     .store = &call->store,
                                     .payer = from->payer,
                                     .receipt = {.tx = tx->id, .fee = tx->fee},
                                     .result = VT_BUF_INIT(VT_RUN_RESULT_MAX)};
    vt_store_fork(&call->store, from->store);
}

/* Assumes that the sender's transactions in between will take their nonces. */
static int prepay(struct vt_exec *plan, const struct vt_tx *tx)
{
    struct vt_account sender;
    struct vt_dispatch d;

    vt_account_load(plan->store, &tx->sender, &sender);
    if (!vt_tx_has_request_id(tx) && sender.nonce < tx->nonce) {
        sender.nonce = tx->nonce;
        vt_account_save(plan->store, &tx->sender, &sender);
    }
    vt_dispatch_init(&d, plan->rules, tx);
    return vt_exec_charge(plan, &d) == VT_TX_DONE;
}

/* All gas limits together must fit into the block. So no call runs that the
 * block has no gas for, and a wave wastes at most the time of one block. */
static void fill_wave(struct vt_lookahead *l, const struct vt_tx *first,
                      size_t width)
{
    struct wave *wave = l->wave;
    struct vt_exec plan = *l->x;
    uint64_t gas = l->gas_left - first->gas_limit;

    plan.store = &wave->prepaid;
    vt_store_fork(plan.store, l->x->store);
    add_call(wave, l->x, first);
    for (l->unseen = first + 1; l->unseen < l->end && wave->count < width;
         l->unseen++) {
        const struct vt_tx *tx = l->unseen;

        if (!may_be_heavy(l->speculator, tx)) {
            continue;
        }
        if (tx->gas_limit > gas) {
            break;
        }
        if (prepay(&plan, tx)) {
            gas -= tx->gas_limit;
            add_call(wave, &plan, tx);
        }
    }
}

static void run_call(void *arg, size_t index)
{
    struct call *call = &((struct wave *)arg)->calls[index];
    struct vt_dispatch d;

    vt_dispatch_init(&d, call->context.rules, call->tx);
    call->code = vt_dispatch_execute(&call->context, &d);
    vt_store_fail(&call->store, call->context.result.failed);
}

static void free_wave(struct vt_lookahead *l)
{
    for (size_t i = 0; i < l->wave->count; i++) {
        vt_dispatch_release(&l->wave->calls[i].context);
    }
    vt_store_fini(&l->wave->prepaid);
    vt_free(l->wave);
    l->wave = NULL;
}

/* Leaves l->wave NULL if `first` has no company. */
static void begin_wave(struct vt_lookahead *l, const struct vt_tx *first)
{
    struct vt_speculator *s = l->speculator;
    const int streak = s->streak;
    const size_t most = (size_t)s->threads << (1 + (streak > 0 ? streak : 0));
    const size_t left = (size_t)(l->end - first);
    const size_t width = most < left ? most : left;

    l->wave = vt_alloc(sizeof *l->wave + width * sizeof(struct call));
    if (l->wave == NULL) {
        return;
    }
    fill_wave(l, first, width);
    if (l->wave->count < 2) {
        free_wave(l);
    } else {
        s->run_each(s, run_call, l->wave, l->wave->count);
    }
    /* A call that failed runs again, but a failed read condemns the state. */
    vt_store_fail(l->x->store, vt_state_failure(l->x->store->parent));
}

static void end_wave(struct vt_lookahead *l)
{
    const struct wave *wave = l->wave;
    uint64_t gain = 0;
    uint64_t loss = 0;
    size_t adopted = 0;

    for (const struct call *c = wave->calls; c < wave->calls + wave->count;
         c++) {
        *(c->is_adopted ? &gain : &loss) += c->context.receipt.gas_used;
        loss += CALL_COST + ENTRY_COST * (uint64_t)vt_store_touched(&c->store);
        adopted += (size_t)c->is_adopted;
    }
    judge(l->speculator, gain, loss);
    l->speculator->report(l->speculator, adopted, wave->count - adopted);
    free_wave(l);
}

/* ---- in order ------------------------------------------------------------ */

/* Returns NULL if the wave has none for `tx`. It passes over the calls that
 * turned out to be void. */
static struct call *take_call(struct wave *wave, const struct vt_tx *tx)
{
    while (wave->next < wave->count && wave->calls[wave->next].tx < tx) {
        wave->next++;
    }
    return wave->next < wave->count && wave->calls[wave->next].tx == tx
               ? &wave->calls[wave->next++]
               : NULL;
}

static int adopt(struct vt_exec *x, struct call *call)
{
    const struct vt_exec *ran = &call->context;

    if (!vt_store_adopt(x->store, &call->store)) {
        return 0;
    }
    for (size_t i = 0; i < vt_ledger_module_count; i++) {
        if (ran->scratch[i] != NULL) {
            vt_ledger_modules[i].merge(x, ran->scratch[i]);
        }
    }
    x->listed = ran->listed;
    x->spent = ran->spent;
    x->receipt = ran->receipt;
    (void)vt_buf_put(&x->result, ran->result.data, ran->result.len);
    call->is_adopted = 1;
    return 1;
}

uint32_t vt_lookahead_execute(struct vt_lookahead *l,
                              const struct vt_dispatch *d)
{
    struct vt_speculator *s = l->speculator;
    struct vt_exec *x = l->x;
    struct call *call;
    uint32_t code;
    uint64_t gas;

    if (!may_be_heavy(s, d->tx) || x->trace != NULL) {
        return vt_dispatch_execute(x, d);
    }
    if (l->wave != NULL && d->tx >= l->unseen) {
        end_wave(l);
    }
    if (d->tx >= l->unseen && d->tx->gas_limit <= l->gas_left &&
        !is_paused(s)) {
        begin_wave(l, d->tx);
    }
    call = l->wave == NULL ? NULL : take_call(l->wave, d->tx);
    code =
        call != NULL && adopt(x, call) ? call->code : vt_dispatch_execute(x, d);
    gas = x->receipt.gas_used;
    l->gas_left -= gas < l->gas_left ? gas : l->gas_left;
    if (is_paused(s)) {
        s->pause_gas -= (int64_t)gas;
    }
    return code;
}

void vt_lookahead_free(struct vt_lookahead *l)
{
    if (l != NULL && l->wave != NULL) {
        end_wave(l);
    }
    vt_free(l);
}
