/* SPDX-License-Identifier: Apache-2.0
 *
 * exec.c - executes one block on one parent version: nonces and fees, effects,
 * receipts, timers, the modules' end_block hooks, and one update of each tree.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "ledger/dispatch.h"
#include "ledger/exec_count.h"
#include "ledger/internal.h"
#include "ledger/lookahead.h"
#include "ledger/posting_tree.h"
#include "ledger/request.h"
#include "ledger/salt.h"
#include "ledger/timer.h"

#define MEMORY_MAX ((size_t)1 << 30)
/* So few that the processor's cache keeps their pages until they execute. */
#define PREFETCH_TXS 15u
#define VALIDATED_WRITES_SINCE 3u

/* The context that modules see, and the kernel's own data behind it. */
struct execution {
    struct vt_exec context;
    struct vt_ledger_store store;
    struct vt_state *parent;
    struct vt_lookahead *lookahead; /* NULL if all calls run in order */
    /* The expected transactions that are still to be read ahead. */
    const struct vt_tx *unread;
    size_t unread_count;
    size_t count;
    struct vt_buf receipts; /* `count` times struct vt_receipt */
    struct vt_buf leaves;   /* their hashes */
    struct vt_buf results;  /* views into the arena */
    struct vt_arena arena;
    struct vt_state_change *changes[VT_LEDGER_COUNT];
    size_t change_count[VT_LEDGER_COUNT];
    struct vt_hash entropy; /* for salts */
    int has_step;
    struct vt_posting_step step;
};

vt_status vt_exec_new(const struct vt_rules *rules, struct vt_state *parent,
                      const struct vt_exec_block *block, struct vt_exec **out)
{
    struct execution *e = vt_alloc(sizeof *e);

    *out = (struct vt_exec *)e;
    if (e == NULL) {
        return VT_E_NOMEM;
    }
    e->context = (struct vt_exec){.rules = rules,
                                  .block = *block,
                                  .store = &e->store,
                                  .result = VT_BUF_INIT(VT_RUN_RESULT_MAX)};
    e->parent = vt_state_ref(parent);
    vt_store_init(&e->store, parent,
                  block->seed == NULL ? block->chain_id.b : block->seed);
    e->store.validates = rules->version >= VALIDATED_WRITES_SINCE;
    e->context.block.seed = e->store.seed;
    vt_buf_init(&e->receipts, MEMORY_MAX);
    vt_buf_init(&e->leaves, MEMORY_MAX);
    vt_buf_init(&e->results, MEMORY_MAX);
    vt_arena_init(&e->arena, MEMORY_MAX);
    return VT_OK;
}

void vt_exec_expect(struct vt_exec *x, struct vt_speculator *speculator,
                    const struct vt_tx *txs, size_t count)
{
    struct execution *e = (struct execution *)x;

    if (x == NULL || count <= 1) {
        return;
    }
    if (vt_state_exceeds_cache(e->parent)) {
        e->unread = txs;
        e->unread_count = count;
    }
    if (speculator != NULL && x->rules->machines != NULL) {
        e->lookahead = vt_lookahead_new(x, speculator, txs, count);
    }
}

void vt_ledger_prefetch(const struct vt_state *state,
                        const struct vt_tx *const *txs, const uint8_t *verdicts,
                        size_t count)
{
    for (size_t i = 0; i < vt_ledger_module_count; i++) {
        if (vt_ledger_modules[i].prefetch != NULL) {
            vt_ledger_modules[i].prefetch(state, txs, verdicts, count);
        }
    }
}

static void read_ahead(struct execution *e)
{
    const struct vt_tx *group[PREFETCH_TXS] = {NULL};
    size_t count = 0;

    for (; count < PREFETCH_TXS && e->unread_count > 0; e->unread_count--) {
        group[count++] = e->unread++;
    }
    vt_ledger_prefetch(e->parent, group, NULL, count);
}

static void post_gas(struct vt_exec *x, struct vt_party from,
                     struct vt_party to, struct vt_amount amount,
                     enum vt_reason reason)
{
    vt_store_post(x->store, &(struct vt_posting){.from = from,
                                                 .to = to,
                                                 .asset = vt_asset_gas,
                                                 .amount = amount,
                                                 .cause.reason = reason});
}

static void announce_sender(struct vt_exec *x, const struct vt_tx *tx)
{
    for (size_t i = 0; i < vt_ledger_module_count; i++) {
        if (vt_ledger_modules[i].on_signed != NULL) {
            vt_ledger_modules[i].on_signed(x, tx);
        }
    }
}

/* Moves the gas asset of the account's other forms to this one. */
static void gather_gas(struct vt_exec *x, const struct vt_address *address)
{
    struct vt_forms forms;

    vt_forms_load(x->rules, x->store, address, &forms);
    for (uint32_t i = 1; i < forms.count; i++) {
        struct vt_account from;
        struct vt_account to;
        struct vt_amount amount;

        vt_account_load(x->store, &forms.items[i], &from);
        amount = from.gas;
        if (vt_amount_is_zero(amount)) {
            continue;
        }
        vt_account_load(x->store, address, &to);
        from.gas = vt_amount_u64(0);
        to.gas = vt_amount_add_or_max(to.gas, amount);
        vt_account_save(x->store, &forms.items[i], &from);
        vt_account_save(x->store, address, &to);
        post_gas(x, vt_party_at(&forms.items[i], from.gas),
                 vt_party_at(address, to.gas), amount, VT_REASON_TRANSFER);
    }
}

uint32_t vt_exec_charge(struct vt_exec *x, const struct vt_dispatch *d)
{
    const struct vt_tx *tx = d->tx;
    const int has_nonce = !vt_tx_has_request_id(tx);
    size_t posted = x->store->postings.len;
    struct vt_account account;
    uint32_t code;

    vt_account_load(x->store, &tx->sender, &account);
    code = vt_dispatch_check_envelope(x, d, &account);
    if (code == VT_TX_DONE && has_nonce && tx->nonce > account.nonce) {
        code = VT_TX_NONCE_GAP;
    }
    if (code == VT_TX_DONE && d->type != NULL && d->type->fits != NULL) {
        code = d->type->fits(x, tx);
    }
    if (code != VT_TX_DONE) {
        return code;
    }
    announce_sender(x, tx);
    /* An Ethereum transaction pays a part of its fee after it has run. */
    if ((vt_address_eq(&x->payer, &tx->sender) &&
         vt_amount_cmp(account.gas, tx->fee) < 0) ||
        tx->version == VT_TX_VERSION_ETHEREUM) {
        gather_gas(x, &tx->sender);
    }
    if (x->store->postings.len != posted) {
        posted = x->store->postings.len;
        vt_account_load(x->store, &tx->sender, &account);
    }
    account.nonce += (uint64_t)has_nonce;
    if (!vt_address_eq(&x->payer, &tx->sender)) {
        vt_account_save(x->store, &tx->sender, &account);
        vt_account_load(x->store, &x->payer, &account);
    }
    /* Both amounts are parts of the bounded gas supply. */
    (void)!vt_amount_add(x->fees, tx->fee, &x->fees);
    (void)!vt_amount_sub(account.gas, tx->fee, &account.gas);
    vt_account_save(x->store, &x->payer, &account);
    post_gas(x, vt_party_at(&x->payer, account.gas), VT_FEES, tx->fee,
             VT_REASON_FEE);
    (void)vt_dispatch_spend(x, tx, posted);
    return VT_TX_DONE;
}

void vt_exec_mark_rotated(struct vt_exec *x, const struct vt_address *address,
                          int is_rotated)
{
    struct vt_account account;

    vt_account_load(x->store, address, &account);
    account.is_rotated = is_rotated;
    vt_account_save(x->store, address, &account);
}

void vt_exec_set_nonce(struct vt_exec *x, const struct vt_address *address,
                       uint64_t nonce)
{
    struct vt_account account;

    vt_account_load(x->store, address, &account);
    account.nonce = nonce;
    vt_account_save(x->store, address, &account);
}

void vt_exec_refund(struct vt_exec *x, struct vt_amount amount)
{
    struct vt_account payer;

    if (!vt_amount_is_zero(amount)) {
        vt_account_load(x->store, &x->payer, &payer);
        (void)!vt_amount_add(payer.gas, amount, &payer.gas);
        (void)!vt_amount_sub(x->fees, amount, &x->fees);
        (void)!vt_amount_sub(x->receipt.fee, amount, &x->receipt.fee);
        vt_account_save(x->store, &x->payer, &payer);
        post_gas(x, VT_FEES, vt_party_at(&x->payer, payer.gas), amount,
                 VT_REASON_FEE_REFUND);
    }
}

/* Returns unused gas and the unused part of the charge. The fee covered both.
 */
static void settle_fee(struct vt_exec *x, const struct vt_tx *tx)
{
    struct vt_amount refund = vt_amount_add_or_max(
        vt_tx_gas_price(x->rules, tx, tx->gas_limit - x->receipt.gas_used),
        vt_tx_charge(x->rules, tx));
    const size_t posted = x->store->postings.len;

    (void)!vt_amount_sub(refund, x->listed, &refund);
    (void)!vt_amount_sub(refund, x->spent, &refund);
    (void)!vt_amount_sub(x->fees, x->spent, &x->fees);
    (void)!vt_amount_add(x->listed_fees, x->listed, &x->listed_fees);
    vt_exec_refund(x, refund);
    (void)vt_dispatch_spend(x, tx, posted);
    post_gas(x, VT_FEES, VT_ESCROW, x->spent, VT_REASON_USE_FEE);
}

static void add_receipt(struct execution *e)
{
    struct vt_exec *x = &e->context;
    struct vt_view result = {NULL, x->result.len};

    vt_store_fail(x->store, x->result.failed);
    if (result.len > 0) {
        vt_run_result_hash(vt_buf_view(&x->result), &x->receipt.result);
        result.ptr = vt_arena_dup(&e->arena, x->result.data, result.len);
        vt_store_fail(x->store, result.ptr == NULL ? VT_E_NOMEM : VT_OK);
    }
    vt_store_fail(x->store,
                  vt_buf_put(&e->receipts, &x->receipt, sizeof x->receipt));
    vt_store_fail(x->store, vt_buf_put(&e->results, &result, sizeof result));
    e->count++;
}

static _Thread_local struct vt_exec_count counted;

struct vt_exec_count vt_exec_counted(void)
{
    return counted;
}

vt_status vt_exec_tx(struct vt_exec *x, const struct vt_tx *tx, uint32_t *code)
{
    struct execution *e = (struct execution *)x;
    struct vt_lookahead *lookahead = e->lookahead;
    struct vt_dispatch d;

    if (tx == e->unread) {
        read_ahead(e);
    }
    x->store->origin = (struct vt_posting_origin){VT_POSTED_BY_TRANSACTION,
                                                  (uint32_t)e->count};
    vt_dispatch_init(&d, x->rules, tx);
    *code = vt_exec_charge(x, &d);
    if (*code == VT_TX_DONE) {
        x->receipt = (struct vt_receipt){.tx = tx->id, .fee = tx->fee};
        vt_buf_clear(&x->result);
        *code = x->receipt.code = lookahead == NULL
                                      ? vt_dispatch_execute(x, &d)
                                      : vt_lookahead_execute(lookahead, &d);
        settle_fee(x, tx);
        if (d.is_decoded && d.type->settle != NULL) {
            (void)d.type->settle(x, tx, &d.payload);
        }
        if (vt_tx_has_request_id(tx)) {
            vt_request_remember(x, tx, (uint32_t)e->count);
        }
        vt_salt_absorb(&e->entropy, tx->raw);
        counted.txs++;
        counted.gas += x->receipt.gas_used;
        add_receipt(e);
        vt_store_commit(x->store);
    }
    if (x->store->failed != VT_OK) {
        *code = vt_dispatch_failure(x);
    }
    return x->store->failed;
}

void vt_exec_trace(struct vt_exec *x, struct vt_trace *trace)
{
    x->trace = trace;
}

static vt_status receipts_root(struct execution *e, struct vt_hash *out)
{
    void *leaves = vt_buf_grow(&e->leaves, e->count * sizeof *out);

    if (leaves == NULL) {
        return e->leaves.failed;
    }
    vt_receipt_leaves((const void *)e->receipts.data, e->count, leaves);
    return vt_merkle_root(leaves, e->count, out);
}

/* Returns NULL if the store fails. */
static struct vt_state *update_ledger(struct execution *e,
                                      struct vt_state *state,
                                      enum vt_ledger_kind ledger)
{
    const size_t count =
        vt_store_changes(&e->store, ledger, &e->changes[ledger]);
    struct vt_state *next = NULL;

    e->change_count[ledger] = count;
    if (e->store.failed != VT_OK) {
        return NULL;
    }
    if (ledger == VT_LEDGER_ASSET &&
        e->context.rules->version >= VT_RULES_SALTS) {
        return vt_salt_update(&e->context, &e->entropy, state,
                              e->changes[ledger], count);
    }
    vt_store_fail(&e->store, vt_state_update(state, ledger, e->changes[ledger],
                                             count, &next));
    return next;
}

static_assert(VT_LEDGER_ASSET < VT_LEDGER_LOG, "salting writes to the log");

static struct vt_state *next_state(struct execution *e)
{
    struct vt_state *state = vt_state_ref(e->parent);

    for (enum vt_ledger_kind i = 0; i < VT_LEDGER_COUNT && state != NULL; i++) {
        struct vt_state *next = update_ledger(e, state, i);

        vt_state_unref(state);
        state = next;
    }
    return state;
}

vt_status vt_exec_finish(struct vt_exec *x, struct vt_state **out,
                         const struct vt_receipt **receipts, size_t *count,
                         struct vt_hash *root)
{
    struct execution *e = (struct execution *)x;

    vt_lookahead_free(e->lookahead);
    e->lookahead = NULL;
    x->store->origin = (struct vt_posting_origin){VT_POSTED_BY_BLOCK, 0};
    x->has_activity = e->receipts.len > 0;
    vt_requests_forget(x);
    /* A recovery block has its parent's time, by which postings are ordered. */
    if (x->block.recovery.len == 0 ||
        x->rules->version < VT_RULES_POSTING_TREE) {
        vt_timers_run(x);
    }
    for (size_t i = vt_ledger_module_count; i-- > 0;) {
        const struct vt_ledger_module *module = &vt_ledger_modules[i];

        if (module->end_block != NULL && module->since <= x->rules->version) {
            module->end_block(x);
        }
    }
    /* Outside of a transaction's effect there is nothing to roll back. */
    vt_store_fail(x->store,
                  x->store->has_invalid_write ? VT_E_INTERNAL : VT_OK);
    e->has_step = vt_posting_tree_commit(x, (const void *)e->receipts.data,
                                         (uint32_t)e->count, &e->step);
    if (x->store->failed == VT_OK) {
        vt_store_fail(x->store, receipts_root(e, root));
    }
    *out = next_state(e);
    *receipts = (const void *)e->receipts.data;
    *count = *out == NULL ? 0 : e->count;
    return x->store->failed;
}

void vt_exec_changes(const struct vt_exec *x, enum vt_ledger_kind ledger,
                     const struct vt_state_change **changes, size_t *count)
{
    const struct execution *e = (const struct execution *)x;

    *changes = e->changes[ledger];
    *count = e->change_count[ledger];
}

const struct vt_view *vt_exec_results(const struct vt_exec *x)
{
    return (const void *)((const struct execution *)x)->results.data;
}

struct vt_view vt_exec_postings(const struct vt_exec *x)
{
    return vt_buf_view(&x->store->postings);
}

const struct vt_posting_step *vt_exec_posting_step(const struct vt_exec *x)
{
    const struct execution *e = (const struct execution *)x;

    return e->has_step ? &e->step : NULL;
}

void vt_exec_free(struct vt_exec *x)
{
    struct execution *e = (struct execution *)x;

    if (e != NULL) {
        vt_lookahead_free(e->lookahead);
        vt_dispatch_release(x);
        vt_buf_fini(&e->receipts);
        vt_buf_fini(&e->leaves);
        vt_buf_fini(&e->results);
        vt_arena_fini(&e->arena);
        vt_state_unref(e->parent);
        vt_free(e);
    }
}
